"""Record the "I'm away" and "Name your deputy" forms, each in one transaction, and end an absence.

When a member comes back their cover ends, votes already cast stand, and a named deputy stays named.
"""

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from zoneinfo import ZoneInfo

from bot.rules.conduct.actors import asks_for_authority
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice
from bot.services.alternates.at_meetings import AskToReturn, ReturnAsked, ask_to_return
from bot.services.alternates.chairs_deputy import close_needless_request
from bot.services.alternates.cover import (
    choose_deputy,
    choose_no_one,
    hand_over_cover,
    list_coming_absences,
    load_cover_facts,
    settle_cover,
)
from bot.services.alternates.lodged_votes import can_instruct
from bot.services.alternates.mandate_answers import MandateEnded, found_mandate
from bot.services.alternates.mandate_periods import (
    MEETING,
    NAMED,
    PERIOD,
    STANDING,
    UNTIL_BACK,
    Span,
    meet,
    read_span,
    span_of,
)
from bot.services.alternates.mandates import (
    GiveStandingProxy,
    MandateGiven,
    NameAlternate,
    check_deputy,
    end,
    end_absences,
    find_deputy_cover,
    give_standing_proxy,
    mark_report_ended,
    name_alternate,
    record_choice,
)
from bot.services.alternates.messages import (
    describe_deputy,
    get_confirmation_kind,
    tell_mandate,
    warn_of_absence,
    warn_of_missed_vote,
)
from bot.services.alternates.nominations import AlternateNominated, NominateAlternate, nominate_alternate
from bot.services.alternates.stand_ins import (
    NameStandIn,
    NameVoteStandIn,
    StandInNamed,
    VoteStandInNamed,
    name_stand_in,
    name_vote_stand_in,
)
from bot.services.checks.fields import FieldErrors, read_day
from bot.services.checks.permissions import check_timing, not_met
from bot.services.decisions.proposals import warn_proposers
from bot.services.meetings.apologies import ShareView, ViewGiven, sent_apologies, share_view
from bot.services.meetings.attendance import NoteSelf, note_self
from bot.services.meetings.proxy_votes import ProxyVotesLodged, check_items, lodge_own_votes, update_open_motions
from bot.services.participants.cover import (
    ENDED_ON_REQUEST,
    describe_missed_meetings,
    is_current,
    is_in_force,
    lasts,
    list_absences,
    list_cover_at,
    list_current_cover,
    list_meeting_cover,
    list_register,
)
from bot.services.participants.meeting_facts import TOGETHER, MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.participants.proxy_instructions import find_instructions
from bot.services.participants.viewers import LIVE_OFFER_STATES
from bot.services.results.rules_input import load_facts
from bot.services.results.voters import owing
from bot.services.results.write_ups import has_card
from bot.services.shared_writes.messages import notify, notify_about_body
from bot.services.shared_writes.proxy_messages import has_apologies_message
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.services.shared_writes.ruling_requests import forward_all_requests
from bot.services.votes.proxies import GiveProxy, ProxyGiven, give_proxy
from bot.services.votes.statements import ShareViews, Stated, share_views
from storage.facts import Act, Body, Mandate, Nomination, OfferState, PresenceState, SittingState
from storage.facts.absences import Absence, CoverAnswer
from storage.queries.inbox import service_result
from storage.transaction import Transaction

VOTE = "vote"
DEPUTY, PROXY, NO_ONE = "deputy", "proxy", "none"
STAND_IN = "stand-in"
"""The cover in which another member stands in for the Chair on one vote."""
VIEWS_ONLY = "views"
"""In place of a type of cover, for a member who came to share views. It leaves their cover as it is."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportAbsence:
    """`target` is `vote:ID`, `meeting:ID` or `period`. `person` is the deputy, proxy holder or stand-in.

    A deputy for a period without a `last` day is a standing deputy or, with `until_back`, covers until the member
    is back. With no cover, such a period always lasts until then.
    `chair` is the member who will take the chair.
    """

    act: Act
    body: str
    target: str
    cover: str = NO_ONE
    person: str = ""
    instruction: Choice | None = None
    authority: bool | None = None
    seat: str = ""
    place: int = 0
    first: str = ""
    last: str = ""
    chair: str = ""
    views: str = ""
    item: str = ""
    until_back: bool = False
    answers: Mapping[str, str] = field(default_factory=dict)
    """For a proxy at a meeting, a `Choice` or `NO_VOTE` for each item on the form, or "" to leave it open."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AbsenceRecorded:
    """`request` is a new request for cover, as `nomination:ID`, `proxy:ID` or `mandate:ID`."""

    zone: str
    asked: str = ""
    asked_name: str = ""
    request: str = ""
    is_covered: bool = False
    """The deputy was named, or had already accepted for this absence, so was not asked again."""
    is_standing: bool = False
    is_signatory: bool = False
    chair: str = ""
    chair_name: str = ""
    shared_views: bool = False
    apologies: tuple[datetime, ...] = ()
    left_out: tuple[datetime, ...] = ()
    """The meetings that the deputy does not cover, because the member has made another choice for them."""
    has_message: bool = False
    """The member gets a direct message about the request or apologies, which is updated as they change."""
    keeps_cover: bool = False
    """No cover was chosen, but a deputy or proxy was already in place for the meeting."""
    needs_deputy: str = ""
    """The committee's ID, if its secretary can now ask the members to name the Chair's deputy."""
    has_warned_givers: bool = False
    """Members whose free proxy this person holds between meetings were told of the absence."""
    is_period: bool = False
    """An absence for a period was stored."""
    begins_at: datetime | None = None
    ends_at: datetime | None = None
    proxy_votes: int | None = None
    """How many agenda items have a proxy vote. None unless a proxy was chosen for a meeting."""
    stand_in: str = ""


class LaterStepRefusedError(Exception):
    """One part of the form was refused after another had been written. Raising this rolls both back."""

    def __init__(self, result: Refusal | FieldErrors) -> None:
        super().__init__()
        self.result = result


def report_absence(tx: Transaction, command: ReportAbsence) -> AbsenceRecorded | Refusal | FieldErrors:
    """Record every part of the form, or none. Raises LaterStepRefusedError unless the first part is the one refused."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    kind, _, target_id = command.target.partition(":")
    outcome: AbsenceRecorded | Refusal | FieldErrors
    if kind == VOTE:
        outcome = _report_missed_vote(tx, body, command, target_id)
    else:
        outcome = _report_time_away(tx, body, command)
    if not isinstance(outcome, AbsenceRecorded):
        return outcome
    outcome = replace(outcome, has_warned_givers=_warn_proxy_givers(tx, body, command))
    names = {person: user.name for person, user in tx.people([outcome.asked, outcome.chair]).items()}
    outcome = replace(outcome, has_message=outcome.has_message or bool(outcome.request))
    return replace(outcome, asked_name=names.get(outcome.asked, ""), chair_name=names.get(outcome.chair, ""))


def _report_missed_vote(
    tx: Transaction, body: Body, command: ReportAbsence, decision: str
) -> AbsenceRecorded | Refusal | FieldErrors:
    outcome = AbsenceRecorded(zone=tx.terms(body.terms).time_zone)
    deputy = _find_deputy_for_vote(tx, command, decision)
    if deputy is not None:
        outcome = replace(outcome, asked=deputy.person, is_covered=deputy.state is OfferState.ACCEPTED)
    return _run_steps(tx, body, outcome, _run_vote_steps(tx, command, decision, is_new=deputy is None))


def _report_time_away(tx: Transaction, body: Body, command: ReportAbsence) -> AbsenceRecorded | Refusal | FieldErrors:
    """Record an absence from a meeting or for a period. A named deputy is called by `settle_cover`, not asked here."""
    request = _build_deputy_request(tx, body, command)
    span = read_span(tx, body, request, tx.now(), standing=True)
    if isinstance(span, FieldErrors):
        return span
    meetings = _lock_meetings(tx, body, span)
    tx.lock_mandates(body.id)
    absence = build_absence(tx, body, command.act.person, span, meetings, first=command.first)
    subject = absence.id if absence else _find_meeting_ahead(tx, span, meetings)
    deputy = find_deputy_cover(tx, request, span) if command.cover == DEPUTY else None
    named = _find_named_deputy(tx, body, command) if subject and (deputy is None or deputy.called_for) else None
    if named and not deputy and (problem := check_deputy(tx, body, named.seat, request, span)) is not None:
        return problem

    blank = AbsenceRecorded(
        zone=tx.terms(body.terms).time_zone,
        asked=deputy.person if deputy else "",
        is_covered=deputy is not None and deputy.state is OfferState.ACCEPTED,
        apologies=tuple(meeting.meeting.held_at for meeting in meetings),
        is_standing=request.scope == STANDING,
        has_message=any(_will_confirm(tx, meeting) for meeting in meetings),
    )
    request = replace(request, is_with_apologies=bool(span.meeting) and blank.has_message)
    steps = _run_meeting_steps(tx, command, request, meetings, is_new=not (deputy or named))
    outcome = _run_steps(tx, body, blank, steps, is_with_apologies=request.is_with_apologies)
    if not isinstance(outcome, AbsenceRecorded):
        return outcome
    if absence is not None:
        arranged = deputy.id if deputy and not named else outcome.request.partition(":")[2]
        absence = replace(absence, cover=arranged or None)
        store_absence(tx, absence)
    _replace_earlier_cover(tx, body, span, outcome.request, named)
    if subject and command.cover != VIEWS_ONLY:
        _record_choices(tx, body, command, subject, named)

    earlier = {cover.id for cover in list_current_cover(tx, body.id)}
    if (refusal := _send_apologies(tx, body, span, meetings)) is not None:
        if subject or outcome != blank:
            raise LaterStepRefusedError(refusal)
        return refusal
    current = list_current_cover(tx, body.id, with_requests=True)
    cover = [m for m in current if m.given_by == command.act.person and meet(tx, span_of(m), span)]
    called = next((m for m in cover if m.called_for and m.id not in earlier and command.cover != PROXY), None)
    if called is not None:
        outcome = replace(outcome, asked=called.person, is_covered=True, request=f"mandate:{called.id}")
    if absence is None:
        is_covered = any(lasts(m, held_at, span.meeting) for m in cover for held_at in outcome.apologies)
        return replace(outcome, keeps_cover=is_covered and command.cover in (NO_ONE, VIEWS_ONLY))
    has_message = called is not None or _confirm_period(tx, body, absence, outcome)
    return replace(outcome, has_message=has_message, is_period=True, begins_at=span.begins_at, ends_at=span.ends_at)


def _run_steps(
    tx: Transaction, body: Body, outcome: AbsenceRecorded, steps: Iterator[object], *, is_with_apologies: bool = False
) -> AbsenceRecorded | Refusal | FieldErrors:
    for index, result in enumerate(steps):
        if isinstance(result, Refusal | FieldErrors):
            if index:
                raise LaterStepRefusedError(result)
            return result
        outcome = _add_result(outcome, result)
        is_covered = confirm_request(tx, body, result, is_with_apologies=is_with_apologies)
        outcome = replace(outcome, is_covered=is_covered or outcome.is_covered)
    return outcome


def _find_meeting_ahead(tx: Transaction, span: Span, meetings: list[MeetingFacts]) -> str:
    """Return the ID of the one meeting that a member will miss, if it is not yet due to start."""
    if not (span.meeting and meetings and meetings[0].seats_of(tx.act.person)):
        return ""
    is_ahead = tx.now() < meetings[0].meeting.held_at and tx.act.person not in meetings[0].there.values()
    return span.meeting if is_ahead else ""


def _find_named_deputy(tx: Transaction, body: Body, command: ReportAbsence) -> Mandate | None:
    """Return the naming of the deputy whom the member chose on the form, if there is one."""
    register = list_register(tx, body.id, command.seat, command.person) if command.person else []
    return next((named for named in register if command.cover == DEPUTY and named.given_by == tx.act.person), None)


def _record_choices(tx: Transaction, body: Body, command: ReportAbsence, subject: str, named: Mandate | None) -> None:
    """Store the choice of cover. "No one" from a member who has no deputy lets one who is named later cover."""
    member = command.act.person
    if subject == command.target.partition(":")[2]:  # An absence for a period has stored this already.
        record_choice(tx, body.id, member, subject, CoverAnswer.AWAY)
    has_deputy = any(m.given_by == member and not m.is_for_absence for m in list_current_cover(tx, body.id))
    if named is not None:
        authority = command.authority if asks_for_authority(tx.terms(body.terms)) else None
        choose_deputy(tx, named, subject, authority)
    elif command.cover == NO_ONE and has_deputy:
        choose_no_one(tx, body.id, subject)


def _send_apologies(tx: Transaction, body: Body, span: Span, meetings: list[MeetingFacts]) -> Refusal | None:
    """Call any named deputy and send apologies, so that officers are not warned of an empty chair that is filled."""
    unsent = [meeting for meeting in meetings if not sent_apologies(tx, meeting, tx.act.person)]
    if not (span.meeting and unsent):  # New apologies for one meeting call the deputy, and confirm that.
        settle_cover(tx, body.id)
    for meeting in unsent:
        apologies = NoteSelf(act=tx.act, meeting=meeting.meeting.id, state=PresenceState.APOLOGIES)
        if isinstance(result := note_self(tx, apologies, is_for_period=not span.meeting), Refusal):
            return result
    return None


def _replace_earlier_cover(tx: Transaction, body: Body, span: Span, request: str, named: Mandate | None) -> None:
    """End the member's own deputy or proxy for this one meeting, if they have asked someone else to be that instead."""
    meeting = tx.meeting(span.meeting) if span.meeting else None
    cover = list_meeting_cover(tx, meeting, with_requests=True) if meeting else []
    own = [mandate for mandate in cover if mandate.given_by == tx.act.person and mandate.meeting]
    new = named or next((mandate for mandate in own if f"mandate:{mandate.id}" == request), None)
    for mandate in own:
        if (
            new
            and mandate.id != new.id
            and (mandate.seat, mandate.kind) == (new.seat, new.kind)
            and not mandate.called_for
        ):
            end(tx, body, mandate, ENDED_ON_REQUEST)


def _confirm_period(tx: Transaction, body: Body, absence: Absence, outcome: AbsenceRecorded) -> bool:
    """Confirm an absence's dates, cover and apologies in one message. Return False if it sent no apologies."""
    if not absence.meeting_ids:
        return False
    member = absence.person
    if outcome.request and (cover := tx.mandate(absence.cover or "")):
        tell_mandate(tx, get_confirmation_kind(cover), body, cover, member, anew=True)
        return True
    data = {
        **describe_period(absence),
        **describe_missed_meetings(tx, absence),
        **describe_deputy(tx, absence),
        "is_self_reported": True,
        "body": body.name,
        "zone": outcome.zone,
    }
    notify_about_body(tx, "absence-recorded", body, member, absence.id, data=data)
    return True


def build_absence(
    tx: Transaction, body: Body, member: str, span: Span, meetings: list[MeetingFacts], *, first: str
) -> Absence | None:
    """Describe a member's absence for a period, before its apologies are sent. Return None for any other span."""
    if span.begins_at is None or member not in tx.holders(body.id).values():
        return None
    earlier = {ident for absence in list_absences(tx, body.id, member) for ident in absence.meeting_ids}
    excused = (m.meeting.id for m in meetings if m.meeting.id in earlier or not sent_apologies(tx, m, member))
    return Absence(
        team=body.team,
        id=tx.new_id(),
        body=body.id,
        person=member,
        begins_at=span.begins_at,
        ends_at=span.ends_at,
        recorded_by=tx.act.person,
        meetings=",".join(excused),
        first_day=day.isoformat() if isinstance(day := read_day(first), date) else None,
    )


def store_absence(tx: Transaction, absence: Absence) -> None:
    """Store an absence, pass on the rulings that wait for the member, and warn those whose proposals must wait."""
    tx.lock_mandates(absence.body)
    tx.add(absence)
    record_choice(tx, absence.body, absence.person, absence.id, CoverAnswer.AWAY)
    facts = {"absence": absence.id, "given_by": absence.person, **describe_period(absence)}
    tx.log(absence.body, "slack:absence:stored", facts)
    forward_all_requests(tx, absence.body)
    warn_proposers(tx, absence.body)


def describe_period(absence: Absence) -> dict[str, str]:
    return {name: at.isoformat() for name, at in (("begins_at", absence.begins_at), ("ends_at", absence.ends_at)) if at}


def _warn_proxy_givers(tx: Transaction, body: Body, command: ReportAbsence) -> bool:
    """Warn those whose proxy the absent member holds, and return whether any were. Views alone are not an absence."""
    kind, _, target_id = command.target.partition(":")
    if kind == VOTE:
        vote = tx.decision(target_id) if command.cover != NO_ONE else None
        return vote is not None and warn_of_missed_vote(tx, vote, command.act.person)
    span = read_span(tx, body, _build_deputy_request(tx, body, command), tx.now(), standing=True)
    return isinstance(span, Span) and warn_of_absence(tx, body, command.act.person, span)


def _will_confirm(tx: Transaction, meeting: MeetingFacts) -> bool:
    """Return whether the person's apologies for this meeting will get a new direct message."""
    is_member_ahead = meeting.sitting.state is SittingState.CALLED and tx.act.person in meeting.holders.values()
    is_new = is_member_ahead and not sent_apologies(tx, meeting, tx.act.person)
    return is_new and not has_apologies_message(tx, meeting.meeting.id, tx.act.person)


def confirm_request(tx: Transaction, body: Body, result: object, *, is_with_apologies: bool = False) -> bool:
    """Queue the member's copy of a new request for cover, or return True if it needed no answer.

    A request that comes with apologies for one meeting is confirmed in the message about those.
    """
    member = tx.act.person
    if isinstance(result, MandateGiven) and (mandate := tx.mandate(result.mandate)) is not None:
        if mandate.presumed:
            return True
        if not is_with_apologies:
            tell_mandate(tx, "cover-requested", body, mandate, member)
    elif isinstance(result, AlternateNominated) and (decision := tx.decision(result.decision)) is not None:
        if list_register(tx, body.id, result.seat, result.person):
            return True
        data = {"nomination": result.nomination, "signs": result.signs}
        notify(tx, "cover-requested", decision, member, result.nomination, data=data)
    elif isinstance(result, ProxyGiven) and (decision := tx.decision(result.decision)) is not None:
        if result.instruction is not None:
            return True
        notify(tx, "cover-requested", decision, member, result.proxy, data={"proxy": result.proxy})
    return False


def _run_vote_steps(tx: Transaction, command: ReportAbsence, decision: str, *, is_new: bool) -> Iterator[object]:
    act, person = command.act, command.person
    if command.cover == DEPUTY and is_new:
        nomination = NominateAlternate(act=act, decision=decision, person=person, authority=command.authority)
        yield nominate_alternate(tx, nomination)
    if command.cover == PROXY:
        proxy = GiveProxy(act=act, decision=decision, holder_person=person, instruction=command.instruction)
        yield give_proxy(tx, proxy)
    if command.cover == STAND_IN:
        yield name_vote_stand_in(tx, NameVoteStandIn(act=act, decision=decision, person=person))
    if command.views.strip() or command.cover == NO_ONE:
        yield share_views(tx, ShareViews(act=act, decision=decision, words=command.views))


def _run_meeting_steps(
    tx: Transaction, command: ReportAbsence, request: NameAlternate, meetings: list[MeetingFacts], *, is_new: bool
) -> Iterator[object]:
    """Record each arrangement on the form for an absence from meetings, and yield its result."""
    act = command.act
    if command.cover == DEPUTY and is_new:
        yield name_alternate(tx, request)
    if command.cover == PROXY:
        yield from _run_proxy_steps(tx, command, request, meetings[0] if request.meeting and meetings else None)
    if request.meeting and command.chair:
        yield name_stand_in(tx, NameStandIn(act=act, meeting=request.meeting, person=command.chair))
    if request.meeting and command.views.strip():
        yield share_view(tx, ShareView(act=act, meeting=request.meeting, words=command.views, item=command.item))


def _run_proxy_steps(
    tx: Transaction, command: ReportAbsence, request: NameAlternate, meeting: MeetingFacts | None
) -> Iterator[object]:
    """Give a proxy, unless the same one is already in force, and lodge the votes on a meeting's items."""
    tx.lock_mandates(command.body)
    earlier = find_instructions(tx, meeting.meeting, command.act.person) if meeting else None
    mandate = earlier.mandate if earlier else None
    current = earlier.answers if earlier else {}
    if meeting and (errors := check_items(tx, meeting, command.act.person, command.answers, current)):
        yield errors
    instruction = command.instruction if request.meeting else None
    wanted = (command.person, instruction, OfferState.ACCEPTED)
    given: object = None
    if mandate is None or (mandate.person, mandate.instruction, mandate.state) != wanted:
        proxy = GiveStandingProxy(
            act=command.act,
            body=command.body,
            holder_person=command.person,
            scope=request.scope,
            instruction=instruction,
            seat=command.seat,
            meeting=request.meeting,
            first=command.first,
            last=command.last,
        )
        given = give_standing_proxy(tx, proxy)
        mandate = tx.mandate(given.mandate) if isinstance(given, MandateGiven) else None
    lodged = lodge_own_votes(tx, meeting, mandate, command.answers) if meeting and mandate else None
    if meeting and earlier and instruction not in (None, earlier.mandate.instruction) and can_instruct(tx, meeting):
        current_votes = find_instructions(tx, meeting.meeting, command.act.person) or earlier
        update_open_motions(tx, meeting, earlier, current_votes)
    yield from (result for result in (given, lodged) if result is not None)


def _build_deputy_request(tx: Transaction, body: Body, command: ReportAbsence) -> NameAlternate:
    """Build the request for a deputy, for one meeting, for a period or as a standing deputy.

    A standing deputy starts at once, so a later first day makes it a period, which needs its last day.
    """
    meeting = command.target.partition(":")[2]
    today = tx.now().astimezone(ZoneInfo(tx.terms(body.terms).time_zone)).date().isoformat()
    scope = MEETING if meeting else PERIOD
    if scope == PERIOD and command.cover == DEPUTY and not command.last:
        scope = UNTIL_BACK if command.until_back else STANDING if command.first <= today else PERIOD
    if scope == PERIOD and command.cover == NO_ONE and not command.last:
        scope = UNTIL_BACK
    return NameAlternate(
        act=command.act,
        body=command.body,
        person=command.person,
        scope=scope,
        seat=command.seat,
        meeting=meeting,
        first=command.first,
        last=command.last,
        place=command.place,
        authority=command.authority,
    )


def _lock_meetings(tx: Transaction, body: Body, span: Span) -> list[MeetingFacts]:
    """Return the meetings to send apologies for. They are locked before the mandates, as when a motion is put."""
    if span.meeting is not None:
        return [meeting for meeting in [load_meeting(tx, span.meeting)] if meeting is not None]
    if span.ends_at is None:
        return []
    scheduled = (m for m in tx.meetings(body.id, after=tx.now()) if m.held_at < span.ends_at)
    meetings = (load_meeting(tx, m.id) for m in scheduled if span.begins_at is None or span.begins_at <= m.held_at)
    return [
        meeting
        for meeting in meetings
        if meeting is not None and meeting.sitting.state is SittingState.CALLED
        if unfit_at(tx, "presence", meeting, tx.act.person) is None
    ]


def _find_deputy_for_vote(tx: Transaction, command: ReportAbsence, decision: str) -> Nomination | None:
    """Return the request that this one would repeat. Replacing it would leave the member uncovered meanwhile."""
    wanted = (DEPUTY, command.act.person, command.person, command.authority)
    live = (n for n in tx.nominations(decision=decision) if n.state in LIVE_OFFER_STATES)
    return next((n for n in live if (command.cover, n.nominated_by, n.person, n.authority) == wanted), None)


def _add_result(outcome: AbsenceRecorded, result: object) -> AbsenceRecorded:
    match result:
        case AlternateNominated():
            request = f"nomination:{result.nomination}"
            return replace(outcome, asked=result.person, request=request, is_signatory=result.signs)
        case ProxyGiven():
            return replace(outcome, asked=result.holder_person, request=f"proxy:{result.proxy}")
        case MandateGiven():
            return replace(outcome, asked=result.person, request=f"mandate:{result.mandate}")
        case ProxyVotesLodged():
            return replace(outcome, proxy_votes=result.count, has_message=outcome.has_message or result.count > 0)
        case StandInNamed():
            return replace(outcome, chair=result.person)
        case VoteStandInNamed():
            return replace(outcome, stand_in=result.person)
        case Stated() | ViewGiven():
            return replace(outcome, shared_views=True)
        case _:
            return outcome


@dataclass(frozen=True, slots=True, kw_only=True)
class NameDeputy:
    """`votes` holds the IDs of the open votes that the deputy is also to cover."""

    act: Act
    body: str
    person: str
    seat: str = ""
    authority: bool | None = None
    votes: tuple[str, ...] = ()
    takes_over: bool | None = None
    """Whether they are to cover the present absences for which the member has another deputy, or chose no one."""


def name_deputy(tx: Transaction, command: NameDeputy) -> AbsenceRecorded | Refusal | FieldErrors:
    """Ask someone to be the member's named deputy. Raises LaterStepRefusedError if one of the votes is refused."""
    body, act, person = tx.body(command.body), command.act, command.person
    if body is None:
        return refuse_unknown("no-such-body")
    tx.lock_mandates(body.id)
    earlier = _find_naming(tx, command) if command.votes or command.takes_over else None
    if earlier is None:
        absences = list_coming_absences(tx, load_cover_facts(tx, body, act.person))
        naming = NameAlternate(
            act=act,
            body=body.id,
            person=person,
            scope=NAMED,
            seat=command.seat,
            authority=command.authority,
            place=1,
            takes_over=command.takes_over,
            will_cover=any(away.is_waiting or (command.takes_over and away.needs_asking) for away in absences),
        )
        named = name_alternate(tx, naming)
        if isinstance(named, Refusal | FieldErrors):
            return named
        confirm_request(tx, body, named)
    elif command.takes_over:
        _take_over(tx, body, earlier)
    name = deputy.name if (deputy := tx.person(person)) else ""
    outcome = AbsenceRecorded(zone=tx.terms(body.terms).time_zone, asked=person, asked_name=name, has_message=True)
    for vote in sorted(command.votes):
        absence = ReportAbsence(
            act=act, body=body.id, target=f"{VOTE}:{vote}", cover=DEPUTY, person=person, authority=command.authority
        )
        result = report_absence(tx, absence)
        if not isinstance(result, AbsenceRecorded):
            raise LaterStepRefusedError(result)
        outcome = result
    return outcome


def _find_naming(tx: Transaction, command: NameDeputy) -> Mandate | None:
    """Return the member's earlier request to the same person to be their deputy."""
    for mandate in list_current_cover(tx, command.body, with_requests=True):
        is_same = (mandate.given_by, mandate.person) == (command.act.person, command.person)
        if is_same and not mandate.is_for_absence and command.seat in ("", mandate.seat):
            return mandate
    return None


def _take_over(tx: Transaction, body: Body, named: Mandate) -> None:
    """Give the member's present absences to a deputy who was named before, or do so once they accept."""
    if named.state is OfferState.ACCEPTED:
        hand_over_cover(tx, body, named)
        settle_cover(tx, body.id)  # The caller reports absences from votes against this cover.
        return
    tx.update_mandate(named.id, takes_over=True)
    tx.log(body.id, "slack:alternate:changed", {"mandate": named.id, "of_seat": named.seat, "takes_over": True})
    tell_mandate(tx, "mandate-offer", body, named, named.person, anew=True, will_cover=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class ComeBack:
    """`mandate` is the cover for the absence."""

    act: Act
    mandate: str


@dataclass(frozen=True, slots=True, kw_only=True)
class EndUncoveredAbsence:
    """`report` is the ID of the absence. A button from before absences were stored has only its `meetings` to go by."""

    act: Act
    body: str
    report: str
    meetings: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AbsenceCancelled:
    """The absence had not begun."""

    absence: str


def end_uncovered_absence(
    tx: Transaction, command: EndUncoveredAbsence
) -> MandateEnded | AbsenceCancelled | ReturnAsked | Refusal | None:
    """End an absence that has no cover of its own, and withdraw the apologies that it sent.

    Apologies stay for any meeting for which the member has arranged other cover.
    """
    body, member = tx.body(command.body), command.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    lock_running_meeting(tx, body.id)
    meetings = lock_meetings_ahead(tx, body.id)
    tx.lock_mandates(body.id)
    if (absence := tx.get(Absence, command.report)) is None:
        _withdraw_apologies(tx, meetings, command.meetings, ())
        mark_report_ended(tx, body, member, command.report)
        return None
    if (absence.body, absence.person) != (body.id, member):
        return refuse_unknown("no-such-offer")
    if absence.is_over(tx.now()):
        return refuse_in(tx, "mandate-end", not_met(tx.terms(body.terms), "absence-over", "alternates"), body=body.id)
    is_present = absence.includes(tx.now())
    if is_present and (in_force := _list_cover_now(tx, body.id, member)):
        return come_back(tx, ComeBack(act=command.act, mandate=in_force[0].id))
    absences = _list_present_absences(tx, body.id, member) if is_present else _list_same_absences(tx, absence)
    end_absences(tx, body, absences)
    close_needless_request(tx, body)
    _withdraw_apologies(tx, meetings, [ident for away in absences for ident in away.meeting_ids], absences)
    return None if is_present else AbsenceCancelled(absence=absence.id)


def _list_cover_now(tx: Transaction, body: str, member: str) -> list[Mandate]:
    return [cover for cover in list_cover_at(tx, body, tx.now()) if cover.given_by == member and cover.is_for_absence]


def _list_present_absences(tx: Transaction, body: str, member: str) -> list[Absence]:
    """The member and an officer may each have recorded the same absence."""
    return [absence for absence in list_absences(tx, body, member) if absence.includes(tx.now())]


def _list_same_absences(tx: Transaction, absence: Absence) -> list[Absence]:
    dates = (absence.begins_at, absence.ends_at)
    return [
        other for other in list_absences(tx, absence.body, absence.person) if (other.begins_at, other.ends_at) == dates
    ]


def _withdraw_apologies(
    tx: Transaction, meetings: list[MeetingFacts], sent_for: Collection[str], ended: Collection[Absence]
) -> None:
    for meeting in meetings:
        if meeting.meeting.id in sent_for and _is_away_uncovered(tx, meeting, ended):
            coming = NoteSelf(act=tx.act, meeting=meeting.meeting.id, state=PresenceState.EXPECTED)
            note_self(tx, coming, is_for_period=True)


def come_back(tx: Transaction, command: ComeBack) -> MandateEnded | ReturnAsked | Refusal:
    """End all the member's cover for this absence, and withdraw the apologies that it sent.

    If the deputy is in the member's place at a meeting, ask the chair instead, because a seat passes back only
    between items.
    """
    mandate = tx.mandate(command.mandate)
    if mandate is None or mandate.given_by != command.act.person or mandate.begins_at is None:
        return refuse_unknown("no-such-offer")
    running, meetings = lock_running_meeting(tx, mandate.body), lock_meetings_ahead(tx, mandate.body)
    if (locked := found_mandate(tx, mandate.id)) is None:
        return refuse_unknown("no-such-offer")
    mandate, body = locked
    if not is_current(tx, mandate):
        return refuse_in(tx, "mandate-end", not_met(tx.terms(body.terms), "cover-over", "alternates"), body=body.id)
    begins_at = max(mandate.begins_at or tx.now(), tx.now())
    in_force = _list_cover_now(tx, body.id, mandate.given_by)
    ending = in_force if mandate in in_force else [mandate]
    for cover in ending:
        if running is not None and cover in in_force and running.there.get(cover.seat) == cover.person:
            return ask_to_return(tx, AskToReturn(act=command.act, mandate=cover.id))
    for cover in ending:
        end(tx, body, cover, ENDED_ON_REQUEST, keeps_votes=True)
    absences = [
        absence
        for absence in list_absences(tx, body.id, mandate.given_by)
        if absence.cover == mandate.id or ((mandate in in_force or mandate.called_for) and absence.includes(begins_at))
    ]
    end_absences(tx, body, absences)
    sent_for = [meeting.meeting.id for meeting in meetings if _is_in_periods(meeting, ending)]
    _withdraw_apologies(
        tx, meetings, [*sent_for, *(ident for away in absences for ident in away.meeting_ids)], absences
    )
    settle_cover(tx, body.id)  # It can return votes to the member.
    ask_for_returned_votes(tx, body.id, mandate.given_by, mandate.id)
    is_ahead = mandate not in in_force
    return MandateEnded(mandate=mandate.id, body=body.id, kind=mandate.kind, seat=mandate.seat, was_ahead=is_ahead)


def ask_for_returned_votes(tx: Transaction, body: str, member: str, cover: str) -> None:
    """Ask a member for each open vote that was with the deputy whose mandate or nomination, `cover`, has ended."""
    ended = tx.mandate(cover)
    for vote in tx.unsettled(body):
        if check_timing("ballot", vote, tx.now()) is not None:
            continue
        was_covered = any(
            cover in (offer.id, offer.mandate) or (ended is not None and _has_ended_since(offer, ended))
            for offer in tx.nominations(decision=vote.id)
        )
        for seat, person in owing(tx.terms_on(vote), load_facts(tx, vote)) if was_covered else ():
            if person != member:
                continue
            if vote.channel is not Channel.MEETING:
                notify(tx, "reminder", vote, member, f"{vote.id}:{seat}:{cover}", data={"seat": seat})
            elif has_card(tx, vote):  # This is the request that arriving sends, so they don't get two.
                notify(tx, "reminder", vote, member, f"{vote.id}:{seat}", data={"seat": seat})


def _has_ended_since(offer: Nomination, mandate: Mandate) -> bool:
    is_since = bool(offer.answered_at and mandate.ended_at and offer.answered_at >= mandate.ended_at)
    return is_since and (offer.seat, offer.state) == (mandate.seat, OfferState.ENDED)


def _is_in_periods(meeting: MeetingFacts, ended: list[Mandate]) -> bool:
    """Only a period with a last day sends apologies."""
    return any(cover.ends_at and is_in_force(cover, meeting.meeting.held_at) for cover in ended)


def _is_away_uncovered(tx: Transaction, meeting: MeetingFacts, ended: Collection[Absence]) -> bool:
    """Cover for which a deputy was called goes with the `ended` absences, so it is no reason to keep apologies."""
    member, gone = tx.act.person, {meeting.meeting.id, *(absence.id for absence in ended)}
    others = (cover for cover in list_meeting_cover(tx, meeting.meeting, with_requests=True) if cover.is_for_absence)
    has_own_apologies = any(choice.member == member for choice in tx.cover_choices([meeting.meeting.id]))
    for cover in others:
        if cover.given_by == member and (cover.called_for not in gone or (cover.meeting and has_own_apologies)):
            return False
    return sent_apologies(tx, meeting, member)


def lock_running_meeting(tx: Transaction, body: str) -> MeetingFacts | None:
    """Return the meeting that is under way, unless it is only being written up afterwards."""
    meeting = load_meeting(tx, meeting_id) if (meeting_id := tx.sitting_now(body)) else None
    now = tx.now()
    return meeting if meeting is not None and now <= meeting.meeting.held_at + TOGETHER else None


def lock_meetings_ahead(tx: Transaction, body: str) -> list[MeetingFacts]:
    """Return the meetings that have not started. Lock them before the mandates, as when a motion is put."""
    meetings = (load_meeting(tx, meeting.id) for meeting in tx.meetings(body, after=tx.now()))
    return [meeting for meeting in meetings if meeting is not None and meeting.sitting.state is SittingState.CALLED]
