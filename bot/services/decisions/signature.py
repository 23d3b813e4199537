"""Ask the signatory to sign a decision that was carried, and record their signature or refusal.

A chair's action or an urgent vote is chased within hours, so that it is signed on the same day.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from bot.rules.conduct.meetings import GROUP, may_sign
from bot.rules.conduct.votes import veto_ends
from bot.rules.days.dates import DAY, moment_at
from bot.rules.days.reminders import URGENT_UNTIL, is_quiet, morning, woken
from bot.rules.facts.findings import Finding, Refusal, Waiting
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import check_permission, not_met
from bot.services.decisions.spending_notices import list_spending_proposers
from bot.services.matters.kept_out import is_kept_out
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.attendance import not_sent
from bot.services.participants.contacts import clocks_of, list_outside
from bot.services.participants.decision_roles import ROLE_SIGNATORY, offices
from bot.services.participants.seats import signing_under
from bot.services.results.disputes import disputed, waits_for
from bot.services.results.facts import DecisionFacts, get_body, is_casting_vote_disowned, is_decided_alone
from bot.services.results.outcomes import outcome_now
from bot.services.results.periods import is_signature_urgent
from bot.services.results.rules_input import load_facts
from bot.services.results.signatories import naming_of, to_be_signed
from bot.services.results.write_ups import find_release_time, list_held_batches
from bot.services.shared_writes.messages import (
    announce,
    find_first_asked,
    notify,
    refresh_requests,
    refresh_result,
    send_request,
)
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.terms.countries import bank_holidays
from storage.facts import Act, Body, Decision, DecisionState, OfferState, Signature
from storage.message_keys import make_key, name_repeat
from storage.queries.inbox import service_result
from storage.transaction import Transaction

REQUEST, UNSIGNED = "signature-request", "unsigned"
REPEATED = 4
"""The maximum number of repeat requests to sign a chair's action."""

AGAIN = timedelta(hours=2)
TIMES = REPEATED - 1
"""The maximum number of repeat requests on one day. One more is sent the next morning."""
DECIDER_AFTER, AT_LEAST = timedelta(hours=4), timedelta(hours=1)
EVENING = time(19, 30)
"""The latest time at which the person who decided is notified on the same day."""
STALE = timedelta(hours=6)
"""A message that is overdue by this much, for example after downtime, is dropped."""
OVER = 3 * DAY
"""All follow-up messages fall within this period after the first request."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Sign:
    """A request to sign or, if `signed` is False, to decline with a reason.

    A signatory may sign after declining, but a signature is final.
    """

    act: Act
    decision: str
    signed: bool
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Signed:
    decision: str
    ref: str
    title: str
    signed: bool


def sign(tx: Transaction, command: Sign) -> Signed | Refusal | FieldErrors:
    """Record a signature or a refusal to sign. The current outcome reflects it, and the stored one is kept."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    facts = load_facts(tx, decision)
    now = tx.now()
    finding = _check_may_sign(tx, facts, command.act.person, now)
    if finding is not None:
        return refuse(tx, "signature", finding, decision)
    reason = clean_text(command.reason, lines=True)
    problem = check_words(reason, name="reason", limit=REASON_LIMIT, required=not command.signed)
    if problem is not None:
        return FieldErrors(errors={"reason": problem})

    signature = Signature(
        team=command.act.team,
        decision=decision.id,
        person=command.act.person,
        signed=command.signed,
        reason=reason,
        at=now,
    )
    store_signature(tx, facts, signature)
    return Signed(decision=decision.id, ref=decision.ref, title=decision.title, signed=command.signed)


def store_signature(tx: Transaction, facts: DecisionFacts, signature: Signature) -> None:
    """Store, log and announce a signatory's answer. The caller has checked it, and holds the decision's lock."""
    decision, reason = facts.decision, signature.reason
    tx.add(signature)
    data = {"person": signature.person, "signed": signature.signed}
    logged_reason = tx.text(reason) if reason else None
    action = "given" if signature.signed else "declined"
    tx.log(decision.body, f"slack:signature:{action}", {**data, "reason": logged_reason}, decision=decision.id)

    _announce_signature(tx, facts, {**data, "reason": reason, "at": signature.at.isoformat()}, signature.at)


def bar_to_signing(terms: Terms, facts: DecisionFacts, person: str) -> Finding | None:
    """Return why a signatory may not sign this decision (they are recused, or took part in it), or None."""
    by = next((elector.seat for elector in facts.electorate if elector.person == person), ROLE_SIGNATORY)
    alone = facts.decision.channel is Channel.URGENT and facts.decision.opened_by == person
    recused = (by,) if _is_recused(facts, person) else ()
    finding = may_sign(
        terms, by=by, decided_by=by if alone else GROUP, recused=recused, voted=_has_taken_part(facts, person)
    )
    return None if finding.met else finding


def _is_recused(facts: DecisionFacts, person: str) -> bool:
    """Return whether a person is barred by an interest of their own, or by a ruling on a seat they hold or act in.

    An interest of their own that has no ruling yet also bars them.
    """
    own = any(c.declared_by == person and (c.ruling is None or c.ruling.recuses) for c in facts.conflicts)
    seats = {elector.seat for elector in facts.electorate if elector.person == person}
    seats |= {seat for seat, holder in facts.holders.items() if holder == person}
    seats |= {n.seat for n in facts.nominations if n.person == person and n.state is OfferState.ACCEPTED}
    return own or not seats.isdisjoint(facts.recused)


def _has_taken_part(facts: DecisionFacts, person: str) -> bool:
    """Return whether a person took part in the decision by a ballot, a proxy, a casting vote or consent.

    Agreement without a vote at a meeting includes everyone present in a member's seat. Anyone whom the member did not
    send took no part.
    """
    room, seats, strangers = facts.room, {elector.seat for elector in facts.electorate}, not_sent(facts.sendings)
    voted = {ballot.cast_by for ballot in facts.ballots if (ballot.seat, ballot.cast_by) not in strangers}
    voted |= {vote.cast_by for vote in facts.proxy_votes}
    voted |= {proxy.lodged_by for proxy in facts.proxies_in_force if proxy.grantor in facts.count_voters}
    voted |= {voter for seat, voter in facts.count_voters.items() if (seat, voter) not in strangers}
    voted |= {proxy.lodged_by for proxy in facts.proxies_in_force if proxy.instruction is not None}
    voted |= {response.person for response in facts.consensus.values()} if facts.consenting else set()
    agreed = room.there.items() if room and room.agreed else ()
    voted |= {attendee for seat, attendee in agreed if seat in seats and (seat, attendee) not in strangers}
    return person in voted or (
        facts.casting is not None and facts.casting.person == person and not is_casting_vote_disowned(facts)
    )


def signatories(tx: Transaction, terms: Terms, facts: DecisionFacts) -> tuple[str, ...]:
    """Return the authorised signatories who may sign this decision, in the order in which they were named."""
    signing = signing_under(tx, facts.decision.body, terms)
    named = (person for person in signing if not is_kept_out(tx, facts.decision, person))
    return tuple(person for person in named if bar_to_signing(terms, facts, person) is None)


def ask_signatories(tx: Transaction, facts: DecisionFacts) -> None:
    """Queue a request to each eligible signatory, if the outcome is waiting for a signature and is not disputed.

    If no one is eligible, tell the chair and the people who name signatories, once. The veto period starts when the
    first request is made.
    """
    if Waiting.SIGNATURE not in waits_for(tx, facts):
        return
    decision = facts.decision
    terms = tx.terms_on(decision)
    eligible = signatories(tx, terms, facts)
    send_request(tx, REQUEST, decision, eligible)
    if eligible and decision.veto_until is None:
        _start_veto(tx, decision, find_release_time(tx, decision) or tx.now())
    if not eligible:
        body = get_body(tx, decision)
        people = {*naming_of(tx, body, terms).people, *list_acting_chairs(tx, body, decision)}
        for person in sorted(people):
            notify(tx, "signatory-missing", decision, person, decision.id)


def _start_veto(tx: Transaction, decision: Decision, asked_at: datetime) -> None:
    terms = tx.terms_on(decision)
    if (until := veto_ends(terms, asked_at, bank_holidays(terms.holidays, asked_at.year))) is not None:
        tx.update_decision(decision.id, veto_until=until)


def bring_vetoes_forward(tx: Transaction, body: str, meeting: str) -> None:
    """Count each veto period from now, because the requests that a meeting has held are about to be sent."""
    for entry in (entry for batch in list_held_batches(tx, body, meeting) for entry in batch.entries):
        motion = tx.decision(entry)
        if motion is not None and motion.veto_until is not None and find_release_time(tx, motion) is not None:
            _start_veto(tx, motion, tx.now())


def ask_anew(tx: Transaction, body: Body) -> None:
    """Mark each result that awaits a signature as changed, so that a body's new signatories are asked."""
    for decision in to_be_signed(tx, body):
        facts = load_facts(tx, decision)
        if Waiting.SIGNATURE in waits_for(tx, facts):
            refresh_result(tx, decision)


def _check_may_sign(tx: Transaction, facts: DecisionFacts, person: str, now: datetime) -> Finding | None:
    """Return why this person cannot sign the decision now, or None if they can."""
    decision = facts.decision
    terms = tx.terms_on(decision)
    roles = offices(tx, decision, terms, person)
    finding = check_permission("signature", roles, decision=decision, terms=terms, now=now)
    if finding is not None:
        return finding
    if facts.signature is not None and facts.signature.signed:
        return not_met(terms, "already-signed", "signature", person=facts.signature.person)
    if facts.signature is None and decision.veto_until is not None and now >= decision.veto_until:
        return not_met(terms, "veto-too-late", "signature", ref=decision.ref)
    outcome = outcome_now(tx, facts)
    if outcome is None or Waiting.SIGNATURE not in outcome.waiting_for:
        result = outcome.result.value if outcome else ""
        return not_met(terms, "no-signature-wanted", "signature", ref=decision.ref, result=result)
    return bar_to_signing(terms, facts, person) or disputed(tx, facts, "signature")


def _announce_signature(tx: Transaction, facts: DecisionFacts, data: Mapping[str, object], now: datetime) -> None:
    """Update the result, and tell the Chair and proposers. Only a refusal is also a new message in the channel."""
    decision = facts.decision
    about = f"{decision.id}:{now.isoformat()}"
    if not data["signed"]:
        announce(tx, "signature-given", decision, data, about=about)
    chairs = list_acting_chairs(tx, get_body(tx, decision), decision)
    decider = decision.opened_by if is_decided_alone(tx, decision) and not data["signed"] else None
    proposers = _list_proposers_to_tell(tx, facts, is_signed=bool(data["signed"]))
    for recipient in sorted({*chairs, *filter(None, [decider]), *proposers} - {tx.act.person}):
        notify(tx, "signature-given", decision, recipient, about, data=data)
    redraw_signing(tx, facts)


def _list_proposers_to_tell(tx: Transaction, facts: DecisionFacts, *, is_signed: bool) -> list[str]:
    """Return the proposers who need a message about the signatory's answer.

    A member by email is left out if `refresh_result` will email them the result, which gives the same news. It does
    so unless they have the result already, and this is a signature with no refusal before it.
    """
    decision = facts.decision
    emailed = set(list_outside(tx, decision.body))
    if is_signed and facts.signature is None:
        emailed = {person for person in emailed if tx.posted_at(make_key("result-notice", decision.id, person)) is None}
    return [person for person in list_spending_proposers(tx, decision) if person not in emailed]


def redraw_signing(tx: Transaction, facts: DecisionFacts) -> None:
    """Refresh each request for the decision's signature."""
    decision = facts.decision
    refresh_requests(tx, REQUEST, decision, signatories(tx, tx.terms_on(decision), facts))


@dataclass(frozen=True, slots=True, kw_only=True)
class AskAgain:
    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Step:
    """A follow-up message: repeat number `again` to a signatory or, if `again` is 0, a notice to the decider."""

    person: str
    again: int
    at: datetime

    def key(self, decision: str) -> str:
        """Return the outbox key that deduplicates this message."""
        if self.again:
            return make_key(REQUEST, name_repeat(decision, self.again), self.person)
        return make_key(UNSIGNED, decision, self.person)


def asked_again_at(decided: datetime, zone: ZoneInfo) -> tuple[datetime, ...]:
    """Return the times at which to repeat a signature request: after two hours, then up to twice more that day.

    Quiet hours are avoided. A final request follows the next morning, unless the first was already held overnight.
    """
    first = woken(decided + AGAIN, zone, URGENT_UNTIL)
    day = first.astimezone(zone).date()
    times = (first + n * AGAIN for n in range(TIMES))
    same_day = tuple(at for at in times if not is_quiet(at, zone, URGENT_UNTIL) and at.astimezone(zone).date() == day)
    overnight = day > decided.astimezone(zone).date()
    return same_day if overnight else (*same_day, morning(day + DAY, zone))


def decider_told_at(decided: datetime, zone: ZoneInfo) -> datetime:
    """Return when to tell the person who decided that no one has signed.

    This is four hours after the decision, brought forward to the evening or delayed until morning to avoid the night.
    """
    at, evening = decided + DECIDER_AFTER, moment_at(decided.astimezone(zone).date(), EVENING, zone)
    return evening if decided + AT_LEAST <= evening < at else woken(at, zone, URGENT_UNTIL)


def steps_of(tx: Transaction, decision: Decision) -> tuple[Step, ...]:
    """Return the schedule of follow-up messages for an urgent signature, earliest first, or else nothing."""
    closed = decision.closed_at
    if decision.state is not DecisionState.CLOSED or closed is None or decision.channel is Channel.MEETING:
        return ()
    if not is_signature_urgent(tx.terms_on(decision), decision):
        return ()
    signing = signing_under(tx, decision.body, tx.terms_on(decision))
    asked_at = find_first_asked(tx, REQUEST, decision, signing) or closed
    if tx.now() > asked_at + OVER:
        return ()
    facts = load_facts(tx, decision)
    if Waiting.SIGNATURE not in waits_for(tx, facts):
        return ()
    return tuple(sorted(_build_steps(tx, facts, asked_at), key=lambda step: (step.at, step.person)))


def _build_steps(tx: Transaction, facts: DecisionFacts, asked_at: datetime) -> Iterator[Step]:
    decision = facts.decision
    terms = tx.terms_on(decision)
    signers = _list_signers(tx, facts)
    for person in signers:
        zone = clocks_of(tx.person(person), terms)
        yield from (Step(person=person, again=n, at=at) for n, at in enumerate(asked_again_at(asked_at, zone), start=1))
    if signers:
        zone = clocks_of(tx.person(decision.opened_by), terms)
        yield Step(person=decision.opened_by, again=0, at=decider_told_at(asked_at, zone))


def _list_signers(tx: Transaction, facts: DecisionFacts) -> tuple[str, ...]:
    """Return the eligible signatories, except one who has declined."""
    declined = facts.signature.person if facts.signature is not None and not facts.signature.signed else ""
    return tuple(person for person in signatories(tx, tx.terms_on(facts.decision), facts) if person != declined)


def due_steps(tx: Transaction, decision: Decision) -> tuple[Step, ...]:
    """Return the follow-up messages that are due and not yet queued. If a person has several, keep the latest."""
    now, last = tx.now(), dict[tuple[str, bool], Step]()
    for step in steps_of(tx, decision):
        if step.at <= now < step.at + STALE:
            last[step.person, step.again > 0] = step
    return tuple(step for step in last.values() if tx.posted_at(step.key(decision.id)) is None)


def ask_again(tx: Transaction, command: AskAgain) -> int:
    """Queue the follow-up messages that are due for an urgent signature, and return their number."""
    decision = tx.decision(command.decision)
    if decision is None:
        return 0
    steps = due_steps(tx, decision)
    for step in steps:
        if step.again:
            notify(tx, REQUEST, decision, step.person, name_repeat(decision.id, step.again), data={"again": step.again})
        else:
            signers = _list_signers(tx, load_facts(tx, decision))
            notify(tx, UNSIGNED, decision, step.person, decision.id, data={"asked": list(signers)})
    return len(steps)
