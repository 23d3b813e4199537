"""Let an officer record a member's apologies, or start or end their cover.

The member is always told. A change of cover needs a reason, and a second officer is told too.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.parts import Terms
from bot.services.alternates.chairs_deputy import can_propose_deputy
from bot.services.alternates.cover import record_ending, settle_cover
from bot.services.alternates.cover_list import list_officer_roles
from bot.services.alternates.mandate_answers import MandateEnded
from bot.services.alternates.mandate_periods import PERIOD, UNTIL_BACK, Span, meet, read_span
from bot.services.alternates.mandates import end, list_ending_with, record_choice, seat_in
from bot.services.alternates.messages import describe_deputy, find_deputy, list_left_out, warn_of_absence
from bot.services.alternates.vote_cover import end_nomination
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text
from bot.services.checks.permissions import check_role, check_timing, not_met
from bot.services.meetings.absences import (
    AbsenceRecorded,
    ask_for_returned_votes,
    build_absence,
    describe_period,
    lock_meetings_ahead,
    lock_running_meeting,
    store_absence,
)
from bot.services.meetings.apologies import ask_absent, sent_apologies
from bot.services.meetings.attendance import Noted, has_attended, note, note_reply, noted, own_place
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.body_roles import in_charge
from bot.services.participants.cover import (
    ENDED_ON_REQUEST,
    describe_missed_meetings,
    has_expired,
    lasts,
    list_meeting_cover,
)
from bot.services.participants.decision_roles import acting_for, seats_of
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.shared_writes.meeting_messages import tell_at
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse_at, refuse_in, refuse_unknown
from bot.services.shared_writes.sittings import change
from storage.facts import (
    Act,
    Body,
    Decision,
    DecisionState,
    Mandate,
    MandateKind,
    Nomination,
    OfferState,
    PresenceState,
    SittingState,
)
from storage.facts.absences import CoverAnswer
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordAbsence:
    """`first` and `last` are ISO dates. Without them, the absence starts now and lasts until the member is back."""

    act: Act
    body: str
    member: str
    reason: str
    first: str = ""
    last: str = ""

    @property
    def scope(self) -> str:
        return PERIOD if self.last else UNTIL_BACK

    @property
    def meeting(self) -> str:
        return ""


@dataclass(frozen=True, slots=True, kw_only=True)
class EndCoverAsOfficer:
    """`cover` is the ID of a mandate, or of a deputy's nomination for one vote."""

    act: Act
    cover: str
    reason: str


def record_absence(tx: Transaction, command: RecordAbsence) -> AbsenceRecorded | Refusal | FieldErrors:
    """Record that a member is away: their own deputy covers, if they have one, and their apologies are sent.

    The officer never chooses the deputy, because that would let them give away the member's vote.
    """
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    if (finding := check_role("absence-recording", list_officer_roles(tx, body, tx.act.person), terms)) is not None:
        return refuse_in(tx, "absence-recording", finding, body=body.id)
    ahead = lock_meetings_ahead(tx, body.id)
    tx.lock_mandates(body.id)
    seat, reason = seat_in(tx, body, terms, command.member), _read_reason(command.reason)
    if isinstance(seat, Finding) or command.member == command.act.person:
        return FieldErrors(errors={"member": Finding(code="absent-not-a-member", met=False, reading="entry")})
    span = read_span(tx, body, command, tx.now(), standing=True)
    if isinstance(span, FieldErrors):
        return span
    if isinstance(reason, FieldErrors):
        return reason
    meetings = [meeting for meeting in ahead if span.ends_at and meet(tx, span, Span(meeting=meeting.meeting.id))]
    if (absence := build_absence(tx, body, command.member, span, meetings, first=command.first)) is None:
        raise ValueError("an officer's form always gives a member and a period")

    store_absence(tx, replace(absence, reason=reason))
    settle_cover(tx, body.id, confirmed=command.member)  # The receipt below names the deputy.
    for meeting in meetings:
        _send_apologies(tx, meeting, seat, command.member)
    has_warned = warn_of_absence(tx, body, command.member, span)
    deputy = find_deputy(tx, absence)
    facts = {"given_by": command.member, "person": deputy.person if deputy else "", **describe_period(absence)}
    on_record = {"mandate": deputy.id if deputy else "", "of_seat": seat, "reason": tx.text(reason)}
    tx.log(body.id, "slack:absence:recorded", facts | on_record)
    facts |= describe_missed_meetings(tx, absence) | {"reason": reason, "meetings": absence.meetings}
    _tell(tx, "absence-recorded", body, absence.id, facts, cover=describe_deputy(tx, absence))
    return AbsenceRecorded(
        zone=terms.time_zone,
        asked=facts["person"],
        is_covered=deputy is not None and deputy.state is OfferState.ACCEPTED,
        apologies=tuple(meeting.meeting.held_at for meeting in meetings),
        left_out=list_left_out(tx, absence),
        has_warned_givers=has_warned,
        needs_deputy=body.id if seat == terms.chair and can_propose_deputy(tx, body) else "",
    )


def _read_reason(typed: str) -> str | FieldErrors:
    reason = clean_text(typed, lines=True)
    error = check_words(reason, name="reason", limit=REASON_LIMIT)
    return reason if error is None else FieldErrors(errors={"reason": error})


def _send_apologies(tx: Transaction, meeting: MeetingFacts, seat: str, member: str) -> None:
    if not sent_apologies(tx, meeting, member):
        meeting = meeting if meeting.stored else change(tx, meeting, called_at=tx.now())
        note(tx, meeting, seat, member, PresenceState.APOLOGIES, tx.now())
        settle_cover(tx, meeting.body.id, confirmed=member)  # The message below confirms any new cover.
        ask_absent(tx, meeting, seat, member, is_for_period=True)
        noted(tx, meeting)


def end_cover_as_officer(tx: Transaction, command: EndCoverAsOfficer) -> MandateEnded | Refusal | FieldErrors:
    """End someone else's cover, or remove their named deputy. Votes already cast stand, including by proxy."""
    cover = tx.mandate(command.cover) or tx.get(Nomination, command.cover)
    body = tx.body(cover.body) if cover else None
    if cover is None or body is None:
        return refuse_unknown("no-such-offer")
    roles = list_officer_roles(tx, body, command.act.person)
    if (finding := check_role("cover-ending", roles, tx.terms(body.terms))) is not None:
        return refuse_in(tx, "cover-ending", finding, body=body.id)
    if isinstance(reason := _read_reason(command.reason), FieldErrors):
        return reason
    if isinstance(cover, Mandate):
        member, kind, finding = cover.given_by, cover.kind, _end_mandate(tx, body, cover)
    else:
        member, kind, finding = cover.nominated_by, MandateKind.ALTERNATE, _end_nomination(tx, body, cover)
    if finding is not None:
        return refuse_in(tx, "cover-ending", finding, body=body.id)
    facts = {"cover": cover.id, "given_by": member, "person": cover.person}
    tx.log(body.id, "slack:cover:ended-by-officer", {**facts, "of_seat": cover.seat, "reason": tx.text(reason)})
    _tell(tx, "cover-ended-by-officer", body, tx.new_id(), {**facts, "reason": reason})
    settle_cover(tx, body.id)  # It can return votes to the member.
    ask_for_returned_votes(tx, body.id, member, cover.id)
    return MandateEnded(mandate=cover.id, body=body.id, kind=kind, seat=cover.seat)


def _end_mandate(tx: Transaction, body: Body, mandate: Mandate) -> Finding | None:
    meeting, terms = lock_running_meeting(tx, body.id), tx.terms(body.terms)
    tx.lock_mandates(body.id)
    mandate = tx.mandate(mandate.id) or mandate
    if (finding := _check_can_end(tx, terms, mandate)) is not None:
        return finding
    ending = list_ending_with(tx, mandate)
    if meeting is not None and not any(_applies_at(meeting, cover) for cover in ending):
        meeting = None
    if meeting is not None:
        seats = (*meeting.seats_of(tx.act.person), *(s for s, who in meeting.there.items() if who == tx.act.person))
        if not meeting.terms.voters.isdisjoint(seats):
            return not_met(terms, "cover-in-own-meeting", "alternates")
    singles = _list_single_votes(tx, mandate)
    for decision in tx.unsettled(body.id):
        applies = decision.id in singles or any(_applies_to(tx, decision, cover) for cover in ending)
        if applies and _has_vote(tx, decision):
            return not_met(terms, "cover-in-own-vote", "alternates", ref=decision.ref)
    for cover in ending:
        end(tx, body, cover, ENDED_ON_REQUEST, keeps_votes=True)
        record_ending(tx, cover, is_refusal=True)
    for nomination in _list_single_votes(tx, mandate).values():  # Only motions at a meeting are left.
        _end_nomination(tx, body, nomination)
    if meeting is not None and meeting.there.get(mandate.seat) == mandate.person:
        note(tx, meeting, mandate.seat, mandate.person, PresenceState.LEFT, tx.now())
        noted(tx, meeting)
    return None


def _check_can_end(tx: Transaction, terms: Terms, mandate: Mandate) -> Finding | None:
    if mandate.state not in LIVE_OFFER_STATES or has_expired(tx, mandate):
        return not_met(terms, "cover-over", "alternates")
    return None


def _list_single_votes(tx: Transaction, mandate: Mandate) -> dict[str | None, Nomination]:
    """Return, by decision, a named deputy's cover for single open votes. It ends when they are removed."""
    nominations = tx.open_nominations_of(mandate.person) if mandate.only_when_away else ()
    wanted = (mandate.body, mandate.seat, mandate.given_by, None)
    return {n.decision: n for n in nominations if (n.body, n.seat, n.nominated_by, n.mandate) == wanted}


def _end_nomination(tx: Transaction, body: Body, nomination: Nomination) -> Finding | None:
    decision, terms = tx.lock_decision(nomination.decision or "", exclusive=True), tx.terms(body.terms)
    nomination = tx.get(Nomination, nomination.id) or nomination
    if decision is None or nomination.state not in LIVE_OFFER_STATES or check_timing("ballot", decision, tx.now()):
        return not_met(terms, "cover-over", "alternates")
    if _has_vote(tx, decision):
        return not_met(terms, "cover-in-own-vote", "alternates", ref=decision.ref)
    end_nomination(tx, decision, nomination, ENDED_ON_REQUEST)
    record_choice(tx, body.id, nomination.nominated_by, decision.id, CoverAnswer.NO_ONE)
    return None


def _has_vote(tx: Transaction, decision: Decision) -> bool:
    """Return whether the officer has a vote on an open decision. Being ruled out makes them no more impartial."""
    if decision.state is not DecisionState.OPEN:
        return False
    seats = (*seats_of(tx, decision, tx.act.person), *acting_for(tx, decision, tx.act.person))
    return not tx.terms_on(decision).voters.isdisjoint(seats)


def _applies_at(meeting: MeetingFacts, cover: Mandate) -> bool:
    """Return whether cover is for this meeting, or is what lets a deputy sit there."""
    if cover.only_when_away:
        return meeting.there.get(cover.seat) != cover.given_by
    return lasts(cover, meeting.meeting.held_at, meeting.meeting.id)


def _applies_to(tx: Transaction, decision: Decision, cover: Mandate) -> bool:
    """Return whether cover applies to an open vote, or will before it closes."""
    applied = {offer.mandate for offer in tx.nominations(decision=decision.id) if offer.state is OfferState.ACCEPTED}
    applied |= {proxy.mandate for proxy in tx.proxies(decision.id) if proxy.state is OfferState.ACCEPTED}
    starts_in_time = bool(cover.begins_at and decision.closes_at and cover.begins_at < decision.closes_at)
    return cover.id in applied or starts_in_time


def _tell(
    tx: Transaction,
    kind: str,
    body: Body,
    about: str,
    facts: dict[str, str],
    *,
    cover: Mapping[str, object] | None = None,
) -> None:
    """Tell the member and a second officer: a secretary or, failing that, the first who may take the chair.

    The deputy is the second officer only if there is no other.
    """
    terms, holders = tx.terms(body.terms), tx.holders(body.id)
    people = {"member": facts["given_by"], "name": facts["person"], "officer": tx.act.person}
    officers = (*sorted(in_charge(tx, body.id, terms)[1]), *map(holders.get, terms.may_preside))
    others = [officer for officer in officers if officer and officer not in (facts["given_by"], tx.act.person)]
    second = min(others, key=lambda officer: officer == facts["person"], default="")
    names = {key: user.name if (user := tx.person(person)) else "" for key, person in people.items()}
    data = {**facts, **names, "by": tx.act.person, "body": body.name, "body_id": body.id, "zone": terms.time_zone}
    for person in filter(None, (facts["given_by"], second)):
        notify_about_body(tx, kind, body, person, about, data={**data, **(cover or {}), "to": person, "report": about})


@dataclass(frozen=True, slots=True, kw_only=True)
class RecordApologies:
    """`people` are members, and may include the secretary."""

    act: Act
    meeting: str
    people: tuple[str, ...]
    removed: tuple[str, ...] = ()
    """The members whose apologies the secretary entered in error."""


def list_possible_absentees(tx: Transaction, query: MeetingQuery) -> tuple[tuple[str, str], ...]:
    """Return the ID and name of each other member whose apologies the user can record."""
    meeting, reader = load_meeting(tx, query.meeting, lock=False), query.act.person
    if meeting is None or unfit_at(tx, "apologies", meeting, reader) is not None:
        return ()
    members = {person for person in meeting.holders.values() if person and not sent_apologies(tx, meeting, person)}
    return _add_names(tx, members - {reader})


def list_removable_apologies(tx: Transaction, query: MeetingQuery) -> tuple[tuple[str, str], ...]:
    """Return the ID and name of each member whose apologies the user can remove."""
    meeting = load_meeting(tx, query.meeting, lock=False)
    if meeting is None or unfit_at(tx, "apologies", meeting, query.act.person) is not None:
        return ()
    return _add_names(tx, _find_removable(tx, meeting))


def _find_removable(tx: Transaction, meeting: MeetingFacts) -> set[str]:
    """Only apologies that someone else entered can be removed, and not those that came with an absence or a proxy."""
    if meeting.sitting.state is not SittingState.CALLED:
        return set()
    entries = load_attendance_list(tx, meeting.meeting.id, meeting.holders).entries
    recorded = {e.person for e in entries if e.state is PresenceState.APOLOGIES and e.recorded_by != e.person}
    on_leave = {absence.person for absence in tx.absences(meeting.body.id) if meeting.meeting.id in absence.meeting_ids}
    givers = {proxy.given_by for proxy in list_meeting_cover(tx, meeting.meeting, MandateKind.PROXY)}
    return recorded.intersection(meeting.holders.values()) - on_leave - givers


def _add_names(tx: Transaction, people: set[str]) -> tuple[tuple[str, str], ...]:
    profiles = tx.people(people)
    named = ((person, profiles[person].name if person in profiles else "") for person in people)
    return tuple(sorted(named, key=lambda entry: (entry[1].casefold(), entry[0])))


def record_apologies(tx: Transaction, command: RecordApologies) -> Noted | Refusal | FieldErrors:
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return refuse_unknown("no-such-meeting-here")
    if (finding := unfit_at(tx, "apologies", meeting, command.act.person)) is not None:
        return refuse_at(tx, "apologies", finding, meeting)
    if (problem := _check_people(meeting, command)) is not None:
        return FieldErrors(errors={"people": problem})
    if not meeting.stored:
        meeting = change(tx, meeting, called_at=tx.now())
    for person in sorted(_find_removable(tx, meeting).intersection(command.removed)):
        seat, state = own_place(tx, meeting, person, PresenceState.EXPECTED)
        note_reply(tx, meeting, seat, person, state, tx.now())
        tell_at(tx, "absent-asked", meeting, person, tx.new_id(), seat=seat)
    for person in dict.fromkeys(command.people):
        if not (sent_apologies(tx, meeting, person) or has_attended(tx, meeting, person)):
            _record(tx, meeting, person)
    return noted(tx, meeting)


def _check_people(meeting: MeetingFacts, command: RecordApologies) -> Finding | None:
    is_valid = (command.people or command.removed) and {*meeting.holders.values(), command.act.person}.issuperset(
        command.people
    )
    return None if is_valid else not_met(meeting.terms, "apologies-for-members", "membership")


def _record(tx: Transaction, meeting: MeetingFacts, person: str) -> None:
    seat, state = own_place(tx, meeting, person, PresenceState.APOLOGIES)
    note_reply(tx, meeting, seat, person, state, tx.now())
    ask_absent(tx, meeting, seat, person)
