"""Bring one decision's electorate and ballots into line with the departures that were entered late."""

from dataclasses import replace

from bot.services.decisions.interests import reseat_interests
from bot.services.participants.cover import HOLDER_LEFT
from bot.services.results.facts import DEPARTED, find_naming
from bot.services.results.rules_input import load_departed_votes, load_facts
from bot.services.results.voters import find_member_covered
from bot.services.shared_writes.messages import notify, refresh_card
from bot.services.shared_writes.set_aside_votes import list_stakes, tell_restored
from storage.facts import CastBallotFact, Decision
from storage.facts.departures import Departure, map_reseated
from storage.transaction import Transaction

DEPARTURES_CHANGED, BALLOT_COPIED = "slack:decision:departures", "slack:ballot:copied"


def apply_to_open_vote(tx: Transaction, vote: Decision, departures: tuple[Departure, ...]) -> None:
    """Store the departures on a vote that the caller has locked, and tell those whose votes stop or start counting."""
    before, stakes = load_facts(tx, vote), list_stakes(tx, vote)
    members = {ballot.id: find_member_covered(tx, vote, ballot) for ballot in before.ballots}
    if not store_departures(tx, vote, departures):
        return
    reseat_interests(tx, vote)
    after = load_facts(tx, vote)
    left = {row.person for row in departures}
    kept = {(ballot.cast_by, ballot.cast_at) for ballot in after.ballots}
    for ballot in before.ballots:
        if (ballot.cast_by, ballot.cast_at) not in kept:
            _tell_set_aside(tx, vote, ballot, None if members[ballot.id] in left else members[ballot.id])
    counted = {proxy.id for proxy in after.proxies_in_force}
    for proxy in before.proxies_in_force:
        if proxy.id not in counted and proxy.lodged_by not in left:
            data = {"proxy": proxy.id, "why": HOLDER_LEFT, "seat": proxy.grantor}
            notify(tx, "proxy-void", vote, proxy.lodged_by, f"{proxy.id}:{tx.new_id()}", data=data)
    had = {(ballot.cast_by, ballot.cast_at) for ballot in before.ballots}
    moved = {ballot.id for ballot in after.ballots if (ballot.cast_by, ballot.cast_at) in had}
    tell_restored(tx, vote, (stake for stake in list_stakes(tx, vote) - stakes if stake.source not in moved))
    refresh_card(tx, vote)


def _tell_set_aside(tx: Transaction, vote: Decision, ballot: CastBallotFact, member: str | None) -> None:
    """Tell the voter, and any `member` for whom they deputised."""
    data, about = {"ballot": ballot.id, "seat": ballot.seat, "why": DEPARTED}, f"{vote.id}:{ballot.id}"
    notify(tx, "ballot-void", vote, ballot.cast_by, about, data=data)
    if member is not None:
        notify(tx, "ballot-void", vote, member, about, data=data | {"deputy": ballot.cast_by})


def store_departures(tx: Transaction, decision: Decision, departures: tuple[Departure, ...]) -> bool:
    """Store and log the departures that affect a decision, and return whether they have changed.

    A ballot that counts again is stored as a copy, because it may have been replaced, or belong in another seat.
    """
    cast = tx.ballots(decision.id, live_only=False)
    seated = {(elector.seat, elector.person) for elector in tx.frozen_electorate(decision.id)}
    voters = {ballot.cast_by for ballot in cast} | {row.person for row in tx.statements(decision.id)}
    voters |= {proxy.lodged_by for proxy in tx.proxies(decision.id)} | {v.cast_by for v in tx.proxy_votes(decision.id)}
    voters |= {nomination.nominated_by for nomination in tx.nominations(decision=decision.id)}
    voters |= {naming.by} if (naming := find_naming(tx, decision)) else set()
    departures = tuple(
        row if (row.seat, row.person) in seated else replace(row, is_before=False, successor=None)
        for row in departures
        if row.person in voters or (row.is_before and (row.seat, row.person) in seated)
    )
    if departures == tx.departures(decision.id):
        return False
    chosen = load_departed_votes(tx, decision, departures).choose_ballots(cast)
    tx.set_departures(decision.id, departures)
    counted = {(ballot.id, ballot.seat) for ballot in chosen if ballot.live}
    voided = [ballot for ballot in cast if ballot.live and (ballot.id, ballot.seat) not in counted]
    for ballot in voided:
        tx.void_ballots(decision.id, ballot.seat, DEPARTED)
    data = {"people": [row.person for row in departures], "seats": map_reseated(departures)}
    tx.log(decision.body, DEPARTURES_CHANGED, data | {"voided": [row.id for row in voided]}, decision=decision.id)
    for ballot in chosen:
        if tx.live_ballot(decision.id, ballot.seat) is None:
            _copy_ballot(tx, decision, ballot)
    return True


def _copy_ballot(tx: Transaction, decision: Decision, ballot: CastBallotFact) -> None:
    copy = tx.add_ballot(replace(ballot, id=tx.new_ballot_ref(), live=True, ended=""))
    for recorded in tx.recorded_votes(decision.id):
        if recorded.ballot == ballot.id:
            tx.add(replace(recorded, ballot=copy.id, seat=copy.seat))
    data = {"ballot": copy.id, "original": ballot.id, "seat": copy.seat}
    tx.log(decision.body, BALLOT_COPIED, data, decision=decision.id)
