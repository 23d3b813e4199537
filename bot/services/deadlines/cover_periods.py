"""Move open votes and requests between a member and their deputy or proxy, as a period begins or ends."""

from bot.rules.conduct.meetings import sets_agenda
from bot.services.alternates.applied_mandates import LIMIT, BeginMandates, apply_period_proxies, begin_mandates
from bot.services.alternates.chairs_deputy import close_needless_request
from bot.services.alternates.cover import settle_cover
from bot.services.alternates.mandates import retire_past_absences
from bot.services.alternates.messages import retire_past_cover
from bot.services.alternates.vote_cover import end_nomination, end_proxy
from bot.services.decisions.proposals import reassign_proposals, warn_proposers
from bot.services.meetings.rescheduling import ask_those_awaited
from bot.services.participants.decision_roles import find_expired_mandate
from bot.services.participants.meeting_roles import list_periods_ever
from bot.services.petitions.meeting_requests import reassign_requests
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import owing
from bot.services.shared_writes.messages import notify
from bot.services.shared_writes.ruling_requests import forward_all_requests
from storage.facts import Decision, DecisionState, Nomination, OfferState
from storage.transaction import Transaction

PERIOD_OVER = "period-over"


def update_cover(tx: Transaction, command: BeginMandates) -> bool:
    """Bring deputies and proxies up to date, after a period has begun or ended or the facts have changed."""
    tx.lock_mandates(command.body)
    listed = tx.decisions(body=command.body, state=DecisionState.OPEN, limit=LIMIT)
    locked = (tx.lock_decision(ident, exclusive=True) for ident in sorted(decision.id for decision in listed))
    ended = [(decision, _end_expired(tx, decision)) for decision in locked if decision is not None]
    settle_cover(tx, command.body)  # The steps below apply any cover that this starts.
    begin_mandates(tx, command)
    for decision, nominations in ended:
        apply_period_proxies(tx, decision)
        _ask_members_again(tx, decision, nominations)
    retire_past_cover(tx, command.body)
    retire_past_absences(tx, command.body)
    forward_all_requests(tx, command.body)
    _pass_on_officers_requests(tx, command.body)
    warn_proposers(tx, command.body)
    return True


def _pass_on_officers_requests(tx: Transaction, body_id: str) -> None:
    """Send an absent officer's unanswered requests to their deputy, and take them back once the cover is over."""
    if (body := tx.body(body_id)) is None:
        return
    close_needless_request(tx, body)
    terms, holders = tx.terms(body.terms), tx.holders(body_id)
    officers = set(map(holders.get, terms.may_preside))
    deputies = sorted({cover.person for cover in list_periods_ever(tx, body_id, terms) if cover.given_by in officers})
    for deputy in deputies:
        reassign_proposals(tx, body_id, deputy)
        reassign_requests(tx, body_id, leaver=deputy)
    awaited = {*officers, *map(holders.get, sets_agenda(terms))}
    if deputies or any(absence.person in awaited for absence in tx.absences(body_id)):
        ask_those_awaited(tx, body_id, deputies)


def _end_expired(tx: Transaction, decision: Decision) -> list[Nomination]:
    """End each deputy and free proxy whose period is over and who has not voted. Return the deputies."""
    if decision.closes_at is None or decision.closes_at <= tx.now():
        return []
    facts = load_facts(tx, decision)
    voted = {(ballot.seat, ballot.cast_by) for ballot in facts.ballots}
    proxies = [
        proxy for proxy in facts.proxies_in_force if not proxy.instruction and find_expired_mandate(tx, decision, proxy)
    ]
    deputies = [
        nomination
        for nomination in facts.nominations
        if nomination.state is OfferState.ACCEPTED and (nomination.seat, nomination.person) not in voted
        if find_expired_mandate(tx, decision, nomination)
    ]
    for proxy in proxies:
        end_proxy(tx, decision, proxy, PERIOD_OVER)
    for nomination in deputies:
        end_nomination(tx, decision, nomination, PERIOD_OVER)
    return deputies


def _ask_members_again(tx: Transaction, decision: Decision, ended: list[Nomination]) -> None:
    """Ask each member whose deputy was asked in their place, if the vote is now theirs to cast."""
    owed = owing(tx.terms_on(decision), load_facts(tx, decision)) if ended else ()
    for nomination in ended:
        if (nomination.seat, nomination.nominated_by) in owed:
            data = {"nomination": nomination.id, "why": PERIOD_OVER, "seat": nomination.seat}
            notify(tx, "alternate-ended", decision, nomination.nominated_by, nomination.id, data=data)
