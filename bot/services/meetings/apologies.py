"""Follow up a member's apologies: ask for an alternate, a proxy or their views, and who will take the chair."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.meetings import sets_agenda
from bot.rules.decision.quorum import Quorum
from bot.rules.decision.quorum_questions import find_needed_in_person
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.items import too_late
from bot.services.checks.fields import FieldErrors, check_words, clean_text
from bot.services.meetings.quorum import quorum_at
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.cover import drop_wider_proxies, lasts, list_current_cover, list_meeting_cover
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, unfit_at
from bot.services.participants.presiding import find_absentees, find_expected_chair
from bot.services.participants.proxy_instructions import add_unheld, apply_instructions, has_lodged_votes
from bot.services.participants.seats import list_vacated_seats
from bot.services.results.roll import assemble_roll
from bot.services.results.voters import Voter, map_reserves
from bot.services.shared_writes.meeting_messages import retell_at, tell_at
from bot.services.shared_writes.messages import retire_request
from bot.services.shared_writes.proxy_messages import has_apologies_message, will_confirm_apologies
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from storage.facts import Act, Mandate, MandateKind, OfferState, SittingState
from storage.facts.around_meetings import ViewShared
from storage.queries.inbox import service_result
from storage.transaction import Transaction

WORDS_LIMIT = 1500


@dataclass(frozen=True, slots=True, kw_only=True)
class ShareView:
    """An absent member's views on one agenda item, or on the whole agenda if `item` is empty."""

    act: Act
    meeting: str
    words: str
    item: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ViewGiven:
    meeting: str
    seat: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Absent:
    """The cover arranged for an absent member. `alternates` lists those who accepted or, if none has, those asked."""

    seat: str
    alternates: tuple[str, ...]
    accepted: bool
    proxy: bool
    view: bool
    mandates: tuple[Mandate, ...] = ()
    """Every deputy and proxy for the meeting, including those who have not yet accepted."""
    absent_holders: tuple[str, ...] = ()
    """Those who have this member's free proxy but have sent apologies, so that it is no cover."""
    proxy_givers: tuple[str, ...] = ()
    """Those whose free proxy this member holds."""
    absent_deputies: tuple[str, ...] = ()
    """The deputies who have sent apologies themselves. They are not among `alternates`."""
    busy_deputies: tuple[str, ...] = ()
    """The member's named deputies who cover this meeting for someone else."""
    has_votes: bool = False
    """The member has a proxy, and has lodged votes."""
    voter: Voter | None = None
    """Who casts their vote on business that they left open, if they have a deputy and a proxy in reserve."""

    @property
    def awaited(self) -> str:
        """The first person who was asked for cover, as long as no one has accepted."""
        is_covered = any(mandate.state is OfferState.ACCEPTED for mandate in self.mandates)
        return self.mandates[0].person if self.mandates and not is_covered else ""


def arranged(tx: Transaction, house: MeetingFacts, seat: str) -> Absent:
    """Return the alternates, proxy and shared views that are in place for a seat at this meeting."""
    cover = drop_wider_proxies(list_meeting_cover(tx, house.meeting, with_requests=True))
    live = [mandate for mandate in cover if mandate.seat == seat]
    free = [mandate for mandate in cover if mandate.kind is MandateKind.PROXY and mandate.instruction is None]
    unusable = [mandate for mandate in free if mandate.seat == seat and sent_apologies(tx, house, mandate.person)]
    named = [mandate for mandate in live if mandate.kind is MandateKind.ALTERNATE]
    excused = tuple(mandate.person for mandate in named if sent_apologies(tx, house, mandate.person))
    named = [mandate for mandate in named if mandate.person not in excused]
    accepted = [mandate for mandate in named if mandate.state is OfferState.ACCEPTED]
    proxies = [mandate for mandate in live if mandate in free and mandate not in unusable]
    return Absent(
        seat=seat,
        voter=_forecast_reserve(tx, house, accepted, proxies),
        has_votes=any(has_lodged_votes(tx, mandate) for mandate in live),
        alternates=tuple(mandate.person for mandate in accepted or named),
        accepted=bool(accepted),
        mandates=tuple(live),
        proxy=any(mandate.kind is MandateKind.PROXY and mandate not in unusable for mandate in live),
        view=any(view.seat == seat for view in tx.all(ViewShared, meeting=house.meeting.id)),
        absent_holders=tuple(mandate.person for mandate in unusable),
        absent_deputies=excused,
        busy_deputies=() if live else _list_busy_deputies(tx, house, seat, cover),
        proxy_givers=tuple(m.given_by for m in free if m.holder == seat and m.state is OfferState.ACCEPTED),
    )


def _forecast_reserve(
    tx: Transaction, meeting: MeetingFacts, deputies: Sequence[Mandate], proxies: Sequence[Mandate]
) -> Voter | None:
    """Return a seat's voter if one of these deputies comes, and that would leave one of these proxies in reserve."""
    accepted = [proxy for proxy in proxies if proxy.state is OfferState.ACCEPTED]
    if not (deputies and accepted):
        return None
    mandates = apply_instructions(tx, [*deputies, *accepted], meeting.meeting.id, None)
    for deputy in sorted(deputies, key=lambda deputy: (deputy.meeting is None, deputy.begins_at is None)):
        roll = assemble_roll(replace(meeting, there={deputy.seat: deputy.person}), mandates=mandates)
        if voter := next(iter(map_reserves(meeting.terms, roll.facts).values()), None):
            return voter
    return None


def _list_busy_deputies(tx: Transaction, meeting: MeetingFacts, seat: str, cover: Sequence[Mandate]) -> tuple[str, ...]:
    serving = {mandate.person for mandate in cover if mandate.kind is MandateKind.ALTERNATE}
    named = list_current_cover(tx, meeting.body.id, MandateKind.ALTERNATE) if serving else ()
    return tuple(m.person for m in named if m.seat == seat and not m.is_for_absence and m.person in serving)


def has_arranged_cover(tx: Transaction, meeting: MeetingFacts, seat: str) -> bool:
    """Return whether an absent member has a deputy or proxy, has shared their views, or has named someone to chair."""
    cover = arranged(tx, meeting, seat)
    has_stand_in = seat == meeting.terms.chair and bool(meeting.holders.get(meeting.stand_in))
    return bool(cover.alternates) or cover.proxy or cover.view or has_stand_in


def load_absent(tx: Transaction, meeting: MeetingFacts) -> dict[str, Absent]:
    """Return the cover of each member who has sent apologies or will be away, by seat."""
    apologies = load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies
    others = sorted(find_absentees(tx, meeting).difference(apologies.values()))
    seats = [*apologies, *(seat for member in others for seat in meeting.seats_of(member)[:1])]
    return {seat: arranged(tx, meeting, seat) for seat in seats if seat in meeting.holders}


def list_requests(absent: Mapping[str, Absent]) -> list[Mandate]:
    """Return the absent members' unanswered requests for cover, except to deputies who have sent apologies."""
    return [
        mandate
        for cover in absent.values()
        for mandate in cover.mandates
        if mandate.state is OfferState.OFFERED and mandate.person not in cover.absent_deputies
    ]


def forecast_quorum(
    tx: Transaction, meeting: MeetingFacts, absent: Mapping[str, Absent], assumed: Sequence[Mandate] = ()
) -> Quorum:
    """Return the quorum if everyone else attends, with the accepted cover and any that is `assumed` to be accepted."""
    vacated = list_vacated_seats(tx, meeting.meeting)
    meeting = replace(meeting, holders={**meeting.holders, **dict.fromkeys(vacated)})
    absent = {seat: cover for seat, cover in absent.items() if seat not in vacated}
    away = {meeting.holders[seat] for seat in absent}
    members = {person for person in meeting.holders.values() if person and person not in away}
    there = {seat: person for person in sorted(members) for seat in meeting.seats_of(person)[:1]}
    there |= {seat: cover.alternates[0] for seat, cover in absent.items() if cover.accepted}
    there |= {mandate.seat: mandate.person for mandate in assumed if mandate.kind is MandateKind.ALTERNATE}
    there = {seat: person for seat, person in there.items() if seat not in vacated}
    chair = next((seat for seat in (meeting.stand_in, *meeting.officers.values()) if seat in there), "")
    expected = replace(meeting, there=there, sitting=replace(meeting.sitting, presiding=chair))
    accepted = list_meeting_cover(tx, meeting.meeting)
    accepted += [replace(mandate, state=OfferState.ACCEPTED) for mandate in assumed if mandate not in accepted]
    accepted = drop_wider_proxies(mandate for mandate in accepted if mandate.seat not in vacated)
    if meeting.terms.proxies is not None and meeting.terms.proxies.counts_as_present:
        accepted = add_unheld(tx, accepted, meeting.meeting, meeting.holders)
    mandates = apply_instructions(tx, accepted, meeting.meeting.id, None)
    return quorum_at(meeting.terms, expected, record=assemble_roll(expected, mandates=mandates).to_record())


def will_be_inquorate(
    tx: Transaction, meeting: MeetingFacts, absent: Mapping[str, Absent], assumed: Sequence[Mandate] = ()
) -> bool:
    return forecast_quorum(tx, meeting, absent, assumed).met is False


def _ends_quorum(tx: Transaction, meeting: MeetingFacts, seat: str) -> bool:
    """Return whether this member's apologies lose the quorum, even if every request for cover is accepted."""
    absent = load_absent(tx, meeting)
    if not will_be_inquorate(tx, meeting, absent, list_requests(absent)):
        return False
    others = {other: cover for other, cover in absent.items() if other != seat}
    return not will_be_inquorate(tx, meeting, others, list_requests(others))


def is_cover_shown(mandate: Mandate, meeting: str, held_at: datetime, *, is_away: bool) -> bool:
    """Return whether to show a member this cover beside a meeting. A standing deputy matters only if they are away."""
    return lasts(mandate, held_at, meeting) and (is_away or mandate.is_for_absence)


def ask_absent(
    tx: Transaction,
    house: MeetingFacts,
    seat: str,
    person: str,
    *,
    is_for_period: bool = False,
    is_repeat: bool = False,
) -> None:
    """Follow up a member's apologies by asking about cover. Warn officers if that leaves no chair, or no quorum.

    An absence for a period confirms all its apologies at once, so its member gets only the warning.
    `is_repeat` means that the member's apologies already stood.
    """
    if house.holders.get(seat) != person or house.sitting.state is not SittingState.CALLED:
        return
    if not is_for_period and not will_confirm_apologies(tx, house.meeting.id, person):
        retell_at(tx, "absent-asked", house, person, seat=seat)
    if is_for_period and _needs_warning(tx, house, seat):
        retell_at(tx, "absent-asked", house, person, seat=seat, is_warning=True)
    if not is_repeat and has_apologies_message(tx, house.meeting.id, person):
        # An edit to the message about their earlier apologies would not notify the member.
        is_recorded = person != tx.act.person and not is_for_period
        if is_recorded or _ends_quorum(tx, house, seat):
            tell_at(tx, "absent-asked", house, person, tx.new_id(), seat=seat)
    chairs = map(house.holders.get, (*house.terms.may_preside[:1], house.stand_in))
    if person in chairs and not chair_is_covered(tx, house):
        tx.log(house.body.id, "slack:meeting:chair-absent", {"meeting": house.meeting.id, "of_seat": seat})
    elif seat not in find_needed_in_person(house.terms):
        return
    for officer in _find_officers_to_warn(tx, house, person):
        if not is_repeat:
            retire_request(tx, "chair-absent", house.meeting.id, officer)
        retell_at(tx, "chair-absent", house, officer, seat=seat)


def _needs_warning(tx: Transaction, meeting: MeetingFacts, seat: str) -> bool:
    """Return whether an absent member must hear more about a meeting than that their apologies were sent."""
    if seat in find_needed_in_person(meeting.terms) or _ends_quorum(tx, meeting, seat):
        return True
    absent = arranged(tx, meeting, seat)
    if absent.alternates:
        return False
    if seat in meeting.terms.may_preside[:1] and not chair_is_covered(tx, meeting):
        return True
    # A deputy for a period has a warning of their own.
    is_deputy_away = any(cover.is_standing and cover.person in absent.absent_deputies for cover in absent.mandates)
    return not absent.proxy and (is_deputy_away or meeting.named_until is not None)


def sent_apologies(tx: Transaction, house: MeetingFacts, person: str) -> bool:
    """Return whether the person has sent apologies for the meeting."""
    return person in load_attendance_list(tx, house.meeting.id, house.holders).apologies.values()


def welcome_back(tx: Transaction, house: MeetingFacts, seat: str, person: str) -> None:
    """Update the follow-up message and the empty-chair warning after a member withdraws their apologies."""
    if house.holders.get(seat) != person:
        return
    retell_at(tx, "absent-asked", house, person, seat=seat)


def _find_officers_to_warn(tx: Transaction, meeting: MeetingFacts, chair: str) -> tuple[str, ...]:
    """Return who to warn of an empty chair: others who may chair or set the agenda, or else the secretariat."""
    seats = (*meeting.terms.may_preside, *sets_agenda(meeting.terms))
    people = dict.fromkeys(holder for seat in seats if (holder := meeting.holders.get(seat)) not in {None, chair})
    return tuple(filter(None, people)) or tx.officers(meeting.body.id, SECRETARIAT)


def chair_is_covered(tx: Transaction, house: MeetingFacts) -> bool:
    """Return whether someone who may chair, or was named to, will be there or has a confirmed alternate."""
    away = find_absentees(tx, house)
    eligible = [seat for seat in (*house.officers.values(), house.stand_in) if house.holders.get(seat) is not None]
    return any(house.holders[seat] not in away or arranged(tx, house, seat).accepted for seat in eligible)


def share_view(tx: Transaction, command: ShareView) -> ViewGiven | Refusal | FieldErrors:
    """Store an absent member's views, which the chair sees when the item is taken. They do not count as a vote."""
    meeting = load_meeting(tx, command.meeting)
    item = tx.item(command.item) if command.item else None
    if meeting is None or (command.item and (item is None or item.meeting != meeting.meeting.id)):
        return refuse_unknown("no-such-meeting-here")
    person = command.act.person
    finding: Finding | None = unfit_at(tx, "view-shared", meeting, person)
    if finding is None and item is not None:
        finding = too_late(meeting, item)
    if finding is not None:
        return refuse_at(tx, "view-shared", finding, meeting)
    words = clean_text(command.words, lines=True)
    if (error := check_words(words, name="text", limit=WORDS_LIMIT)) is not None:
        return FieldErrors(errors={"words": error})

    seat = meeting.seats_of(person)[0]
    view = ViewShared(
        team=tx.team,
        id=tx.new_id(),
        meeting=meeting.meeting.id,
        item=command.item,
        seat=seat,
        person=person,
        words=words,
        at=tx.now(),
    )
    tx.add(view)
    data = {"meeting": meeting.meeting.id, "item": command.item, "of_seat": seat, "words": tx.text(words)}
    tx.log(meeting.body.id, "slack:meeting:view-shared", data)
    chair = find_expected_chair(tx, meeting)

    if chair is not None and chair != person:
        tell_at(tx, "view-given", meeting, chair, view.id, view=view.id)
    if seat in load_attendance_list(tx, meeting.meeting.id, meeting.holders).apologies:
        retell_at(tx, "absent-asked", meeting, person, seat=seat)
    return ViewGiven(meeting=meeting.meeting.id, seat=seat)
