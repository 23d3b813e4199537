"""Start and end mandates, which let a deputy or proxy act for a member on more than one decision."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace

from bot.rules.conduct.actors import asks_for_authority, may_be_free, may_send, named_until, outsider
from bot.rules.conduct.votes import find_barring_seat, may_deputise_from, may_give_proxy, may_nominate_alternate
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel, Choice
from bot.rules.terms.offices import list_own_seats
from bot.rules.terms.parts import Terms
from bot.services.alternates.address_checks import request_address_checks
from bot.services.alternates.applied_mandates import LIMIT, join_open_votes
from bot.services.alternates.mandate_periods import Span, meet, read_span, span_of
from bot.services.alternates.messages import (
    find_givers_at_risk,
    on_record,
    refresh_mandate_messages,
    retire_replaced_requests,
    tell_mandate,
)
from bot.services.alternates.stand_ins import NameStandIn, StandInNamed, name_stand_in
from bot.services.alternates.vote_cover import end_nomination, end_proxy, seat_settled
from bot.services.checks.fields import FieldErrors, reject_field
from bot.services.checks.permissions import check_timing, not_met
from bot.services.participants.attendance_history import sent_enough
from bot.services.participants.body_roles import in_charge, may_sit, offices_of
from bot.services.participants.contacts import plain_name
from bot.services.participants.cover import (
    ENDED_ON_REQUEST,
    MEMBER_LEFT,
    NOT_NEEDED,
    RENEWED,
    WITHDRAWN,
    has_expired,
    is_in_force,
    lasts,
    list_absences,
    list_asked_deputies,
    list_current_cover,
    list_meeting_cover,
    list_register,
)
from bot.services.participants.decision_roles import actor_without_seat, is_meeting_over, seat_held
from bot.services.participants.meeting_roles import days_off
from bot.services.participants.recusals import list_asked_about, recusals_on
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.shared_writes.meeting_messages import send_missed_notices
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.services.shared_writes.ruling_requests import forward_body_requests
from bot.services.shared_writes.set_aside_votes import end_set_aside
from storage.facts import Act, Body, Decision, DecisionState, Mandate, MandateKind, Nomination, OfferState
from storage.facts.absences import Absence, CoverAnswer, CoverChoice
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

People = tuple[tuple[str, str], ...]
"""The ID and name of each person."""


def record_choice(
    tx: Transaction,
    body: str,
    member: str,
    subject: str,
    answer: CoverAnswer,
    *,
    deputy: str | None = None,
    authority: bool | None = None,
) -> None:
    """Store an entry. Only a member can choose a deputy, even if the choice waited for that deputy to accept."""
    choice = CoverChoice(
        team=tx.team,
        id=tx.new_id(),
        body=body,
        member=member,
        subject=subject,
        answer=answer,
        deputy=deputy,
        authority=authority,
        said_by=member if answer is CoverAnswer.DEPUTY else tx.act.person,
        at=tx.now(),
    )
    tx.add(choice)


@dataclass(frozen=True, slots=True, kw_only=True)
class NameAlternate:
    """Command to name an alternate. `seat` is needed only if the member holds several.

    `place` is the alternate's rank, where 1 is first and 0 is last. `authority` says whether they may vote, if the
    terms ask.
    """

    act: Act
    body: str
    person: str
    scope: str
    seat: str = ""
    meeting: str = ""
    first: str = ""
    last: str = ""
    place: int = 0
    authority: bool | None = None
    is_with_apologies: bool = False
    """Whether the message about the member's apologies will confirm this cover."""
    takes_over: bool | None = None
    """For the scope NAMED, whether they are to cover the member's present absences once they accept."""
    will_cover: bool = False
    """For the scope NAMED, whether their request should say that accepting starts cover."""


@dataclass(frozen=True, slots=True, kw_only=True)
class GiveStandingProxy:
    """Command to give a proxy for one meeting or a period. If `instruction` is None, the holder chooses how to vote."""

    act: Act
    body: str
    holder_person: str
    scope: str
    instruction: Choice | None
    seat: str = ""
    meeting: str = ""
    first: str = ""
    last: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MandateGiven:
    mandate: str
    body: str
    kind: MandateKind
    seat: str
    person: str


def name_alternate(tx: Transaction, command: NameAlternate) -> MandateGiven | StandInNamed | Refusal | FieldErrors:
    """Ask someone to deputise for a meeting, a period or until further notice. It takes effect once they accept.

    With the scope NAMED it only names them, and cover that is asked of them later needs no acceptance.

    A member cannot occupy a second seat, so if the Chair names another member for a meeting, that member chairs it
    instead.
    """
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    now, terms = tx.now(), tx.terms(body.terms)
    seat = seat_in(tx, body, terms, command.act.person, command.seat)
    if isinstance(seat, Finding):
        return refuse_in(tx, "alternate-naming", seat, body=body.id)
    span = read_span(tx, body, command, now, standing=True)
    if isinstance(span, FieldErrors):
        return span
    if terms.stand_in is not None and seat == terms.chair and _is_another_member(tx, body, command):
        if span.meeting is None:
            return reject_field("scope", "stand-in-for-a-meeting")
        return name_stand_in(tx, NameStandIn(act=command.act, meeting=span.meeting, person=command.person))
    if (problem := check_deputy(tx, body, seat, command, span)) is not None:
        return problem
    if (span.meeting or span.begins_at) and (cover := find_deputy_cover(tx, command, span)) is not None:
        return MandateGiven(mandate=cover.id, body=body.id, kind=cover.kind, seat=cover.seat, person=cover.person)
    if span.meeting is not None:
        record_choice(tx, body.id, command.act.person, span.meeting, CoverAnswer.AWAY)
    return _add_deputy(tx, body, seat, command, span)


def check_deputy(
    tx: Transaction, body: Body, seat: str, command: NameAlternate, span: Span
) -> Refusal | FieldErrors | None:
    """Return why a member can't have this deputy. Cover for which a named deputy was called gives way to it."""
    if asks_for_authority(tx.terms(body.terms)) and command.authority is None:
        return reject_field("authority", "authority-missing")
    called = {m.id for m in list_current_cover(tx, body.id) if m.called_for and m.given_by == command.act.person}
    finding = cannot_act(tx, body, seat, command.person, span, ignoring=called)
    return None if finding is None else refuse_in(tx, "alternate-naming", finding, body=body.id)


def find_deputy_cover(tx: Transaction, command: NameAlternate, span: Span) -> Mandate | None:
    """Return the same deputy's cover, or the member's earlier request to them, if it includes the whole span."""
    wanted = (command.act.person, command.person, command.authority)
    for mandate in list_current_cover(tx, command.body, MandateKind.ALTERNATE, with_requests=True):
        is_same = (mandate.given_by, mandate.person, mandate.authority) == wanted
        if is_same and command.seat in ("", mandate.seat) and _is_span_covered(tx, mandate, span):
            return mandate
    return None


def _is_span_covered(tx: Transaction, mandate: Mandate, span: Span) -> bool:
    if span.meeting is not None:
        meeting = tx.meeting(span.meeting)
        return meeting is not None and lasts(mandate, meeting.held_at, meeting.id)
    lasts_to_end = mandate.ends_at is None or (span.ends_at is not None and span.ends_at <= mandate.ends_at)
    return lasts_to_end and lasts(mandate, span.begins_at or tx.now(), None)


def _add_deputy(tx: Transaction, body: Body, seat: str, command: NameAlternate, span: Span) -> MandateGiven:
    now, terms = tx.now(), tx.terms(body.terms)
    mandate = Mandate(
        team=body.team,
        id=tx.new_id(),
        body=body.id,
        kind=MandateKind.ALTERNATE,
        seat=seat,
        person=command.person,
        given_by=command.act.person,
        given_at=now,
        authority=command.authority if asks_for_authority(terms) else None,
        rank=_allocate_rank(tx, body, seat, command.place),
        meeting=span.meeting,
        begins_at=span.begins_at,
        ends_at=span.ends_at,
        only_when_away=span.only_when_away,
        takes_over=command.takes_over if span.only_when_away else None,
    )
    if mandate.is_for_absence and list_register(tx, body.id, seat, mandate.person):
        return start_cover(tx, body, mandate, is_with_apologies=command.is_with_apologies)
    return offer_mandate(tx, body, mandate, "slack:alternate:named", will_cover=command.will_cover)


def start_cover(tx: Transaction, body: Body, mandate: Mandate, *, is_with_apologies: bool = False) -> MandateGiven:
    """Store cover by a named deputy, which needs no second acceptance."""
    mandate = replace(mandate, state=OfferState.ACCEPTED, answered_at=tx.now(), presumed=True)
    given = offer_mandate(tx, body, mandate, "slack:alternate:named")
    if not is_with_apologies:
        tell_mandate(tx, "mandate-answered", body, mandate, mandate.given_by)
    put_into_effect(tx, mandate)
    return given


def put_into_effect(tx: Transaction, mandate: Mandate) -> None:
    """Pass open votes, rulings and notices to someone whose cover has just been accepted."""
    join_open_votes(tx, mandate.body)
    forward_body_requests(tx, mandate.body)
    send_missed_notices(tx, mandate.body, mandate.person)


def _is_another_member(tx: Transaction, body: Body, command: NameAlternate) -> bool:
    return command.person != command.act.person and command.person in tx.holders(body.id).values()


def give_standing_proxy(tx: Transaction, command: GiveStandingProxy) -> MandateGiven | Refusal | FieldErrors:
    """Ask a member to hold a proxy for a meeting or a period. Where two overlap, the narrower applies."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    now, terms = tx.now(), tx.terms(body.terms)
    seat = seat_in(tx, body, terms, command.act.person, command.seat)
    if isinstance(seat, Finding):
        return refuse_in(tx, "proxy-for-a-time", seat, body=body.id)
    span = read_span(tx, body, command, now, standing=False)
    if isinstance(span, FieldErrors):
        return span
    holder = _find_holder_seat(tx, body, seat, command, span)
    if isinstance(holder, Finding):
        return refuse_in(tx, "proxy-for-a-time", holder, body=body.id)
    mandate = Mandate(
        team=body.team,
        id=tx.new_id(),
        body=body.id,
        kind=MandateKind.PROXY,
        seat=seat,
        person=command.holder_person,
        given_by=command.act.person,
        given_at=now,
        holder=holder,
        instruction=command.instruction,
        meeting=span.meeting,
        begins_at=span.begins_at,
        ends_at=span.ends_at,
    )
    return offer_mandate(tx, body, mandate, "slack:proxy:given")


def offer_mandate(
    tx: Transaction, body: Body, mandate: Mandate, event: str, *, will_cover: bool = False
) -> MandateGiven:
    tx.add_mandate(mandate)
    tx.log(body.id, event, on_record(tx, mandate))
    details = {"will_cover": True} if will_cover else {}
    tell_mandate(tx, "mandate-offer", body, mandate, mandate.person, anew=False, **details)
    refresh_mandate_messages(tx, body, mandate)
    retire_replaced_requests(tx, mandate)
    request_address_checks(tx, body.id)
    return MandateGiven(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, person=mandate.person)


def seat_in(tx: Transaction, body: Body, terms: Terms, person: str, meant: str = "") -> str | Finding:
    """Return the seat in which the person counts today, or a finding if they have none.

    If `meant` is given, it must be one of their seats.
    """
    own_seats = list_own_seats(terms, tx.holders(body.id), person)
    if meant:
        return meant if meant in own_seats else not_met(terms, "not-your-seat", "membership", seat=meant)
    if own_seats:
        return own_seats[0]
    acts = next((m for m in list_current_cover(tx, body.id, MandateKind.ALTERNATE) if m.person == person), None)
    if acts is not None:
        return may_nominate_alternate(terms, by=acts.seat, person=person, acting=True)
    return outsider(terms, actor_without_seat(tx, body.id, person)) or not_met(
        terms, "not-a-voting-member", "membership"
    )


def cannot_act(
    tx: Transaction, body: Body, seat: str, person: str, span: Span, *, but: str = "", ignoring: Collection[str] = ()
) -> Finding | None:
    """Return why the person cannot be the seat's alternate during `span`, or None.

    `but` is the request that they are accepting. The mandates in `ignoring` are no obstacle either.
    """
    terms = tx.terms(body.terms)
    if not may_sit(tx.person(person)):
        return not_met(terms, "not-in-workspace", "alternates", person=person)
    own_seats = (name for name, holder in sorted(tx.holders(body.id).items()) if holder == person)
    barring_seat = find_barring_seat(terms, own_seats, seat)
    current = list_current_cover(tx, body.id, MandateKind.ALTERNATE, with_requests=True)
    alike = [m for m in current if m.person == person and m.id not in (but, *ignoring)]
    if span.only_when_away and any(m.seat == seat and not m.is_for_absence for m in alike):
        return not_met(terms, "already-your-deputy", "alternates", person=person)
    named = [m for m in alike if meet(tx, span_of(m), span)]
    others = (*(m.seat for m in named if m.seat != seat), *_list_covered_in_votes(tx, body, seat, person, span))
    finding = may_nominate_alternate(terms, by=seat, person=person, holds_seat=barring_seat, acts_for=others)
    if not finding.met:
        return finding
    if named:
        return not_met(terms, "already-named", "alternates", person=person)
    meeting = tx.meeting(span.meeting) if span.meeting is not None else None
    if meeting is None:
        return None
    until = None if but else named_until(terms, meeting.held_at, days_off(terms, meeting.held_at))
    named_at = min((m.given_at for m in list_register(tx, body.id, seat, person)), default=tx.now())
    finding = may_send(terms, named=named_at, until=until)
    return sent_enough(tx, terms, meeting, seat) if finding.met else finding


def _list_covered_in_votes(tx: Transaction, body: Body, seat: str, person: str, span: Span) -> Iterator[str]:
    """Yield the other seats that a person covers on open votes in which, during `span`, `seat` would need them too."""
    member = tx.holders(body.id).get(seat) or ""
    for nomination in tx.open_nominations_of(person) if span.meeting is None and not span.only_when_away else ():
        is_other = nomination.body == body.id and nomination.seat != seat and nomination.mandate is None
        vote = tx.decision(nomination.decision) if is_other and nomination.decision else None
        if vote is None or vote.closes_at is None or any(tx.live_ballots_for(vote.id, seat, member)):
            continue
        if span.begins_at is None or span.begins_at < vote.closes_at:
            yield nomination.seat


def _find_holder_seat(tx: Transaction, body: Body, seat: str, command: GiveStandingProxy, span: Span) -> str | Finding:
    """Return the seat of the member who is to hold the proxy, or the reason why the proxy is not allowed."""
    terms = tx.terms(body.terms)
    if command.instruction is None and not (free := may_be_free(terms, by=seat)).met:
        return free
    holder = seat_in(tx, body, terms, command.holder_person)
    if isinstance(holder, Finding):
        return not_met(terms, "holder-has-no-seat", "proxies", person=command.holder_person)
    return cannot_carry(tx, body, seat, holder, span) or holder


def cannot_carry(tx: Transaction, body: Body, seat: str, holder: str, span: Span, *, but: str = "") -> Finding | None:
    """Return why `holder` cannot hold the proxy for `seat` during `span`, or None. `but` is a mandate to ignore."""
    terms = tx.terms(body.terms)
    current = list_current_cover(tx, body.id, MandateKind.PROXY, with_requests=True)
    overlapping = [m for m in current if m.id != but and meet(tx, span_of(m), span)]
    if span.meeting is not None and (meeting := tx.meeting(span.meeting)) is not None:  # It may be written up later.
        past = list_meeting_cover(tx, meeting, MandateKind.PROXY)
        overlapping += [m for m in past if m.id != but and m not in overlapping and has_expired(tx, m)]
    if any(m.seat == holder for m in overlapping):
        return not_met(terms, "proxy-chain", "proxies", seat=holder)
    carried = [m for m in overlapping if m.state is OfferState.ACCEPTED and m.seat != seat]
    held_count = len({m.seat for m in carried if m.holder == holder})
    finding = may_give_proxy(terms, by=seat, holder=holder, holder_has=held_count)
    return None if finding.met else finding


def _allocate_rank(tx: Transaction, body: Body, seat: str, place: int) -> int:
    """Return the rank for a seat's new alternate, moving later ones down to make room. A `place` of 0 means last."""
    mandates = [m for m in tx.mandates(body.id, MandateKind.ALTERNATE) if m.seat == seat]
    last = max((m.rank for m in mandates), default=0) + 1
    if not 1 <= place < last:
        return last
    for mandate in mandates:
        if mandate.rank >= place:
            tx.update_mandate(mandate.id, rank=mandate.rank + 1)
    return place


def end_absences(tx: Transaction, body: Body, absences: Sequence[Absence]) -> None:
    """End one member's absences at their word. Tell the officers who recorded them, and those whose proxy they hold."""
    if not absences:
        return
    member, recipients = absences[0].person, set[str]()
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
    for absence in absences:
        _end(tx, body, absence, ENDED_ON_REQUEST)
        recipients |= {absence.recorded_by} & (chairs | secretaries)
        recipients |= find_givers_at_risk(tx, body, member, Span(begins_at=absence.begins_at, ends_at=absence.ends_at))
    data = {"given_by": member, "member": user.name if (user := tx.person(member)) else "", "body": body.name}
    for person in sorted(recipients - {member}):
        notify_about_body(tx, "absence-ended", body, person, absences[0].id, data=data)
    forward_body_requests(tx, body.id)


def end_leavers_absences(tx: Transaction, body_id: str, person: str) -> None:
    """End the absences of someone who has just left a seat, unless they hold another."""
    if person not in tx.holders(body_id).values() and (body := tx.body(body_id)) is not None:
        for absence in list_absences(tx, body_id, person):
            _end(tx, body, absence, MEMBER_LEFT)


def retire_past_absences(tx: Transaction, body: str) -> None:
    """Take I'm back off the messages about absences whose last day has passed. Nothing new is sent."""
    for absence in tx.absences(body):
        for report in filter(None, (absence.cover, absence.id)) if absence.is_over(tx.now()) else ():
            message = tx.message(make_key("absence-recorded", report, absence.person))
            if message is not None and message.data and not message.data.get("has_ended"):
                tx.amend_message(message.key, {"has_ended": True, "has_passed": True})


def mark_report_ended(tx: Transaction, body: Body, member: str, report: str, *, has_left: bool = False) -> None:
    """Make the member's message about an absence say that it has ended, without I'm back."""
    if (message := tx.message(make_key("absence-recorded", report, member))) is not None and message.data:
        facts = {**message.data, "has_ended": True, "has_left": has_left}
        notify_about_body(tx, "absence-recorded", body, member, report, data=facts, anew=True)


def mark_cover_ended(tx: Transaction, body: Body, cover: Mandate) -> None:
    """Update the member's message about an absence that an officer recorded. It keeps I'm back while they are away."""
    member, message = cover.given_by, tx.message(make_key("absence-recorded", cover.id, cover.given_by))
    absence = next((away for away in list_absences(tx, body.id, member) if away.cover == cover.id), None)
    if absence is None or message is None or not message.data:
        mark_report_ended(tx, body, member, cover.id)
        return
    facts = {**message.data, "mandate": "", "report": absence.id}
    notify_about_body(tx, "absence-recorded", body, member, cover.id, data=facts, anew=True)


def _end(tx: Transaction, body: Body, absence: Absence, why: str) -> None:
    tx.update(Absence, absence.id, ended_at=tx.now())
    tx.log(body.id, "slack:absence:ended", {"absence": absence.id, "given_by": absence.person, "why": why})
    for report in filter(None, (absence.cover, absence.id)):
        mark_report_ended(tx, body, absence.person, report, has_left=why == MEMBER_LEFT)


def list_ending_with(tx: Transaction, mandate: Mandate) -> list[Mandate]:
    """Return a mandate and, if it names a deputy, the cover that they hold only because they were named."""
    cover = list_current_cover(tx, mandate.body) if mandate.only_when_away else []
    return [mandate, *(m for m in cover if m.presumed and (m.seat, m.person) == (mandate.seat, mandate.person))]


def end(
    tx: Transaction,
    body: Body,
    mandate: Mandate,
    why: str,
    *,
    keeps_votes: bool = False,
    is_still_away: bool = False,
) -> None:
    """End a mandate and the nominations and proxies that it gave on open decisions, and notify both people."""
    end_for_later(tx, body, mandate, why, keeps_votes=keeps_votes, is_still_away=is_still_away)
    end_on_open_votes(tx, mandate, why, keeps_votes=keeps_votes)


def end_on_open_votes(tx: Transaction, mandate: Mandate, why: str, *, keeps_votes: bool = False) -> None:
    """End what a mandate gave on open decisions. With `keeps_votes`, a free proxy that was cast still counts."""
    listed = tx.decisions(body=mandate.body, state=DecisionState.OPEN, limit=LIMIT)
    for decision_id in sorted(decision.id for decision in listed):
        decision = tx.lock_decision(decision_id, exclusive=True)
        if decision is not None and decision.state is DecisionState.OPEN and not is_meeting_over(tx, decision):
            _end_on_decision(tx, decision, mandate, why, keeps_votes=keeps_votes)
    if why in (ENDED_ON_REQUEST, WITHDRAWN, NOT_NEEDED) and mandate.is_for_absence:
        forward_body_requests(tx, mandate.body)
        if list_register(tx, mandate.body, mandate.seat):  # A ruling may still let the named deputy vote.
            join_open_votes(tx, mandate.body)


def end_for_later(
    tx: Transaction,
    body: Body,
    mandate: Mandate,
    why: str,
    *,
    keeps_votes: bool = False,
    is_still_away: bool = False,
) -> None:
    """End a mandate for future decisions only, and notify both people.

    `is_still_away` tells a member who ended it that their absence continues.
    """
    now = tx.now()
    tx.update_mandate(mandate.id, state=OfferState.ENDED, ended_at=now, why=why)
    ended = replace(mandate, state=OfferState.ENDED, ended_at=now, why=why)
    data = {"mandate": mandate.id, "of_seat": mandate.seat, "why": why}
    tx.log(body.id, f"slack:{mandate.kind.value}:ended", data)
    recipients = {mandate.person, mandate.given_by, tx.act.person} - {""}
    if why == "replaced":  # The new holder ended it by accepting, and needs no news of that.
        recipients = {mandate.person, mandate.given_by} - {""}
    if why == NOT_NEEDED:  # The member's own messages are updated, or say who covers instead.
        recipients = {mandate.person}
    if why == RENEWED:  # The same person still holds it.
        recipients = set()
    if mandate.state is OfferState.OFFERED:  # The request itself, and the member's copy, will say that it has ended.
        has_copy = tx.posted_at(make_key("cover-requested", mandate.id, tx.act.person)) is not None
        recipients -= {mandate.person, tx.act.person if has_copy else ""}
    for person in sorted(recipients):
        tell_mandate(
            tx,
            "mandate-ended",
            body,
            ended,
            person,
            why=why,
            was=mandate.state.value,
            by=tx.act.person,
            keeps_votes=keeps_votes,
            is_still_away=is_still_away,
        )
    refresh_mandate_messages(tx, body, ended)
    tell_mandate(tx, "mandate-offer", body, ended, mandate.person, anew=True)
    was_told = not mandate.presumed or tx.has_message(make_key("mandate-answered", mandate.id, mandate.given_by))
    if mandate.state is OfferState.ACCEPTED and was_told:
        tell_mandate(tx, "mandate-answered", body, ended, mandate.given_by, anew=True)
    if mandate.recorded_by and mandate.kind is MandateKind.ALTERNATE:
        mark_cover_ended(tx, body, mandate)
    if mandate.change_offered:
        tell_mandate(tx, "standing-question", body, ended, mandate.given_by, anew=True)


def is_ended_with(tx: Transaction, decision: Decision, nomination: Nomination, mandate: Mandate) -> bool:
    """Return whether ending a mandate also ends cover that its deputy was given for one vote between meetings.

    It does if the deputy is removed. It does if a present absence ends too, unless a ruling gave them the vote.
    """
    is_same = (nomination.seat, nomination.person, nomination.state) == (mandate.seat, mandate.person, mandate.state)
    if not is_same or nomination.mandate is not None or decision.channel is Channel.MEETING:
        return False
    if mandate.only_when_away:
        return True
    is_away = mandate.state is OfferState.ACCEPTED and mandate.is_for_absence and is_in_force(mandate, tx.now())
    return is_away and nomination.seat not in recusals_on(tx, decision.id).for_alternates


def _end_on_decision(tx: Transaction, decision: Decision, mandate: Mandate, why: str, *, keeps_votes: bool) -> None:
    """End a mandate's effect on one open decision.

    An alternate's vote stands, though they can no longer change it. So does an instructed vote. A free proxy's vote
    is kept or ended in the same way whether or not a ruling has set it aside.
    """
    for nomination in tx.nominations(decision=decision.id):
        is_single = why == ENDED_ON_REQUEST and is_ended_with(tx, decision, nomination, mandate)
        if not (is_single or nomination.mandate == mandate.id) or nomination.state not in LIVE_OFFER_STATES:
            continue
        live = tx.live_ballot(decision.id, nomination.seat)
        if live is None or live.cast_by != nomination.person:
            end_nomination(tx, decision, nomination, why)
        elif is_single:
            tx.attach_nomination(nomination.id, mandate.id)
    chosen = {vote.proxy for vote in tx.proxy_votes(decision.id)}
    for proxy in tx.proxies(decision.id):
        is_kept = proxy.instruction is not None or (keeps_votes and proxy.id in chosen)
        if proxy.mandate == mandate.id and proxy.state in LIVE_OFFER_STATES and not is_kept:
            end_proxy(tx, decision, proxy, why)
    if not keeps_votes and (given := {proxy.id for proxy in tx.proxies(decision.id) if proxy.mandate == mandate.id}):
        end_set_aside(tx, decision, {vote.id for vote in tx.proxy_votes_ever(decision.id) if vote.proxy in given}, why)


@dataclass(frozen=True, slots=True, kw_only=True)
class CandidatesQuery:
    """`decision` is the decision's ID."""

    act: Act
    decision: str


def who_can_be_sent(tx: Transaction, query: CandidatesQuery) -> People | Finding:
    """Return the people who could deputise for the user on a decision, or the reason why no one can now."""
    decision = tx.decision(query.decision)
    if decision is None:
        return ()
    terms, person = tx.terms_on(decision), query.act.person
    seat = seat_held(tx, decision, terms, person)
    if isinstance(seat, Finding):
        return seat
    barred = check_timing("nomination", decision, tx.now()) or seat_settled(tx, decision, terms, seat)
    if barred is not None or not (barred := may_nominate_alternate(terms, by=seat, person="anybody")).met:
        return barred
    ruled = recusals_on(tx, decision.id)
    if seat in ruled.barred({}, acting=True) or (person in ruled.people and seat not in ruled.for_alternates):
        return not_met(terms, "recused", "conflicts", by=seat)
    return candidates(tx, decision.body, seat, {*ruled.people, *_list_unavailable(tx, decision, terms, seat)})


def candidates(tx: Transaction, body: str, seat: str, busy: Collection[str | None] = ()) -> People:
    """List the people who could deputise for a seat, leaving out those who are `busy`.

    The seat's previous deputies come first, then other members' deputies, then everyone else by name. People with
    another role in the body come last, because a signatory cannot sign what they voted on.
    """
    stored_body = tx.body(body)
    offices = offices_of(tx.terms(stored_body.terms)) if stored_body else ()
    with_role = {*tx.attendees(body).values(), *(who for office in offices for who in tx.officers(body, office))}
    named = [(nomination.seat, nomination.person) for nomination in tx.nominations(body=body)]
    named += list_asked_deputies(tx, body)
    own_deputies = {person for covered, person in named if covered == seat}
    past_deputies = {person for _, person in named}
    terms = tx.terms(stored_body.terms) if stored_body else None
    holders = tx.holders(body).items()
    members = {who for own_seat, who in holders if terms is None or not may_deputise_from(terms, own_seat, seat)}
    left_out = {*members, *busy}
    free = [user for user in tx.everybody() if may_sit(user) and user.id not in left_out]
    free.sort(
        key=lambda user: (
            user.id not in own_deputies,
            user.id not in past_deputies,
            user.id in with_role,
            plain_name(user.name),
        )
    )
    return tuple((user.id, user.name) for user in free)


def _list_unavailable(tx: Transaction, decision: Decision, terms: Terms, seat: str) -> set[str | None]:
    """Return who cannot deputise on this decision: its electors, other members' deputies, and the seat's ruler.

    The ruler is the person asked to rule on an interest declared for the seat.
    """
    electors = (elector for elector in tx.electorate(decision.id) if elector.seat in terms.seat_by_id)
    sat = {elector.person for elector in electors if not may_deputise_from(terms, elector.seat, seat)}
    acting = {n.person for n in tx.nominations(decision=decision.id) if n.seat != seat and n.state in LIVE_OFFER_STATES}
    return sat | acting | list_asked_about(tx, decision.id, seat)
