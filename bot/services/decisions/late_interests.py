"""Warn of an interest or bar that is found after a decision, if the result rests on that member. The count stands."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta
from typing import TYPE_CHECKING

from bot.rules.decision.entitled import set_aside_lost_votes
from bot.rules.engine.decide import judge_votes
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel, Ruling
from bot.services.common.messages import notify
from bot.services.common.write_ups import find_release_time
from bot.services.decisions.proposals import may_open_some
from bot.services.matters.headings import list_governed_motions
from bot.services.matters.interests import get_interest_id, has_interest
from bot.services.matters.shared_interests import list_current_interests, list_heading_matters, list_part_matters
from bot.services.people.chairs_deputy import list_arranging_actors
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.recusals import has_declared, list_declared_on
from bot.services.record.disputes import list_successors
from bot.services.record.participants import list_participants
from bot.services.record.rules_input import build_record, load_facts
from storage.facts import DecisionState

if TYPE_CHECKING:
    from bot.services.record.facts import DecisionFacts
    from storage.facts import AgendaItem, Decision, Meeting
    from storage.queries.outbox import StatusMessage
    from storage.transaction import Transaction

KIND = "interest-after-decision"
TIME_TO_ANSWER = timedelta(minutes=15)


def warn_of_decisive_votes(tx: Transaction, matter: str, member: str) -> None:
    """Tell the Chair and signatories of each decision on the matter that would differ without the member."""
    for decision in _list_standing(tx, matter):
        if not has_declared(tx, decision.id, member):
            _warn_if_decisive(tx, decision, member)


def warn_of_later_bars(tx: Transaction, matter: str) -> None:
    """Give that warning for each bar that a decision on the matter, its parts or its headings was taken without.

    No one is told twice about one member and decision, so a ruling that follows a late declaration adds nothing.
    """
    for related in (matter, *list_part_matters(tx, matter), *list_heading_matters(tx, matter)):
        for decision in _list_standing(tx, related):
            known = set(map(get_interest_id, list_declared_on(tx, decision.id)))
            for interest in list_current_interests(tx, decision):
                if interest.recuses and interest.id not in known:
                    _warn_if_decisive(tx, decision, interest.declared_by, interest.ruling)


def hold_warnings(tx: Transaction, item: AgendaItem) -> None:
    """Delay the warnings just given about an item, while its recorder is asked when the member stood back.

    Without an answer, they go out with the result itself, or soon if that has been announced.
    """
    soon = tx.now() + TIME_TO_ANSWER
    for motion in list_governed_motions(tx, item):
        tx.hold_about(motion.id, KIND, max(soon, find_release_time(tx, motion) or soon))


def release_warnings(tx: Transaction, item: AgendaItem, member: str) -> None:
    tx.release_messages([warning.key for warning in _list_warnings(tx, item, member)])


def discard_warnings(tx: Transaction, item: AgendaItem, member: str) -> None:
    """Drop the held warnings about a member, because a correction now says what they did."""
    if warnings := _list_warnings(tx, item, member):
        tx.discard_held_messages([warning.key for warning in warnings])


def release_warnings_at_close(tx: Transaction, meeting: Meeting) -> None:
    """Send any warnings that are still held. The meeting itself can no longer vote again."""
    for tabled in tx.tabled_at(meeting.id):
        for warning in tx.status_messages(tabled.decision, KIND):
            if warning.data.get("offer") == "meeting":
                offer = _choose_offer(tx, meeting.body, warning.to)
                tx.replace_message_data(warning.key, {**warning.data, "offer": offer})
            tx.release_messages([warning.key])


def _list_warnings(tx: Transaction, item: AgendaItem, member: str) -> list[StatusMessage]:
    warnings = (row for motion in list_governed_motions(tx, item) for row in tx.status_messages(motion.id, KIND))
    return [warning for warning in warnings if warning.data.get("member") == member]


def _list_standing(tx: Transaction, matter: str) -> list[Decision]:
    closed = (decision for decision in tx.matter_decisions(matter) if decision.current_state is DecisionState.CLOSED)
    return [decision for decision in closed if not list_successors(tx, decision)]


def _warn_if_decisive(tx: Transaction, decision: Decision, member: str, bar: Ruling | None = None) -> None:
    facts = load_facts(tx, decision).as_confirmed
    bars_deputy = bar not in (None, Ruling.SEND_ALTERNATE)
    if (result := _find_result_resting_on(tx, facts, member, bars_deputy=bars_deputy)) is not None:
        _warn(tx, decision, member, is_carried=result is Result.CARRIED, is_barred=bar is not None)


def _find_result_resting_on(tx: Transaction, facts: DecisionFacts, member: str, *, bars_deputy: bool) -> Result | None:
    """Return the result if barring the member would have changed it.

    In a secret ballot every voter is tried, so that the warning doesn't show how this one voted.
    """
    terms, record, closed_at = tx.terms_on(facts.decision), build_record(facts), facts.decision.closed_at
    outcome = judge_votes(terms, record, at=closed_at)
    result = outcome.result
    participants = [participant for participant in list_participants(tx, terms, facts, outcome) if participant.seat]
    seats = {
        participant.seat
        for participant in participants
        if participant.person == member and (bars_deputy or not participant.through_deputy)
    }
    if not seats or result not in (Result.CARRIED, Result.LOST):
        return None
    used = {participant.seat for participant in participants}
    trials = [{seat} for seat in used] if terms.ballots.shown == "never" else [seats]
    barred = (set_aside_lost_votes(record, replace(record, recused=record.recused | trial)) for trial in trials)
    return result if any(judge_votes(terms, other, at=closed_at).result is not result for other in barred) else None


def _warn(tx: Transaction, decision: Decision, member: str, *, is_carried: bool, is_barred: bool) -> None:
    terms, holders = tx.terms_on(decision), tx.holders(decision.body)
    officers = filter(None, map(holders.get, terms.may_preside))
    chair = next((person for person in officers if not has_interest(tx, decision.matter, person)), None)
    tabled = tx.tabled(decision.id)
    is_in_session = tabled is not None and tabled.meeting == tx.sitting_now(decision.body)
    offered = (chair,) if chair else tx.officers(decision.body, SECRETARIAT)
    about = {"member": member, "is_barred": is_barred}
    for person in offered:
        data = {**about, "offer": "meeting" if is_in_session else _choose_offer(tx, decision.body, person)}
        notify(tx, KIND, decision, person, f"{decision.id}:{member}", data=data)
    is_signed_for = terms.decision_class(decision.judged_as).needs_signature and not decision.rescinds
    if is_carried and terms.signature is not None and is_signed_for:
        for person in set(tx.officers(decision.body, terms.signature.office)).difference(offered):
            notify(tx, KIND, decision, person, f"{decision.id}:{member}", data={**about, "offer": ""})


def _choose_offer(tx: Transaction, body_id: str, person: str) -> str:
    """Offer a vote between meetings to someone who may start one, and the next agenda to anyone else."""
    body = tx.body(body_id)
    terms = tx.terms(body.terms) if body else None
    capacities = list_arranging_actors(tx, body_id, terms, person) if terms else ()
    return (
        "vote" if terms and any(may_open_some(terms, actor, Channel.REMOTE).met for actor in capacities) else "agenda"
    )
