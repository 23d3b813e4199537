"""Who is away, and which deputies and proxies are current, in force at a moment, or cover a meeting."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from bot.rules.days.dates import day_of
from bot.rules.terms.parts import Terms
from storage.facts import Mandate, MandateKind, Meeting, OfferState, SittingState
from storage.facts.absences import Absence, CoverAnswer, CoverChoice
from storage.transaction import Transaction

ENDED_ON_REQUEST = "ended"
"""The reason stored when a person ends cover. Unlike a change of terms, this also applies to open votes."""
NOT_NEEDED = "not-needed"
"""The reason stored when a deputy is released, because the member will attend or has other cover."""
WITHDRAWN = "withdrawn"
"""The reason stored when a member ends their proxy for a meeting, and their lodged votes go with it."""
RENEWED = "renewed"
"""The reason stored when a proxy gives way to another that has the same holder."""
MEMBER_LEFT, HOLDER_LEFT = "member-left", "holder-left"
"""The reasons stored when the person who gave cover leaves, and when the person who held it does."""
MEETING_LENGTH = timedelta(days=1)
"""How long after its start a meeting counts as over, if no one ran it in Quorate."""


# Which deputies and proxies are current, in force at a moment, or cover a meeting.
# Storage also returns cover whose period or meeting is over, so services read it through this module.


def list_current_cover(
    tx: Transaction, body: str, kind: MandateKind | None = None, *, with_requests: bool = False
) -> list[Mandate]:
    """Return the accepted cover that is not over, including named deputies and any that lies ahead."""
    return [
        mandate
        for mandate in tx.mandates(body, kind)
        if is_current(tx, mandate)
        or (with_requests and mandate.state is OfferState.OFFERED and not has_lapsed(tx, mandate))
    ]


def list_register(tx: Transaction, body: str, seat: str = "", person: str = "") -> list[Mandate]:
    """Return the named deputies in order of rank, optionally for one seat or person. Being named covers nothing."""
    return [
        mandate
        for mandate in tx.mandates(body, MandateKind.ALTERNATE)
        if mandate.only_when_away and seat in ("", mandate.seat) and person in ("", mandate.person)
        if is_current(tx, mandate)
    ]


def list_cover_ended_after(tx: Transaction, body: str, at: datetime) -> list[Mandate]:
    """Return the cover and named deputies that stood accepted at a past moment, and have been ended since."""
    return [
        mandate
        for mandate in tx.mandates_ever(body)
        if mandate.answered_at and mandate.ended_at and mandate.answered_at <= at < mandate.ended_at
    ]


def is_absence_recorded(tx: Transaction, body: str, seat: str, at: datetime) -> bool:
    """Return whether a member was away at a moment on an officer's word, even if that cover has ended since."""
    return any(
        mandate.recorded_by and mandate.seat == seat and is_in_force(mandate, at) and at <= (mandate.ended_at or at)
        for mandate in tx.mandates_ever(body)
    )


def list_cover_at(
    tx: Transaction, body: str, at: datetime, kind: MandateKind | None = None, *, meeting: str | None = None
) -> list[Mandate]:
    """Return the accepted cover whose period includes a moment, and any that was given for `meeting`."""
    return [mandate for mandate in list_accepted_cover(tx, body, kind) if lasts(mandate, at, meeting)]


def list_meeting_cover(
    tx: Transaction, meeting: Meeting, kind: MandateKind | None = None, *, with_requests: bool = False
) -> list[Mandate]:
    """Return the accepted cover for a meeting, or for a period that includes its start."""
    return [
        mandate
        for mandate in tx.mandates(meeting.body, kind)
        if (with_requests or mandate.state is OfferState.ACCEPTED) and lasts(mandate, meeting.held_at, meeting.id)
    ]


def drop_wider_proxies(cover: Iterable[Mandate]) -> list[Mandate]:
    """Return the cover for one meeting or moment, keeping only the narrowest of each member's accepted proxies.

    One for a meeting is narrower than any period. Of two that are equally long, the later applies.
    """

    def measure(proxy: Mandate) -> timedelta:
        return proxy.ends_at - proxy.begins_at if proxy.begins_at and proxy.ends_at else timedelta()

    cover = list(cover)
    proxies = [m for m in cover if m.kind is MandateKind.PROXY and m.state is OfferState.ACCEPTED]
    widest_first = sorted(proxies, key=lambda proxy: (-measure(proxy), proxy.given_at))
    narrowest = {(proxy.seat, proxy.given_by): proxy for proxy in widest_first}
    return [m for m in cover if m not in proxies or m is narrowest[m.seat, m.given_by]]


def list_item_cover(tx: Transaction, body: str, meeting: str) -> list[Mandate]:
    """Return the deputies who are called for single items of a meeting."""
    deputies = list_accepted_cover(tx, body, MandateKind.ALTERNATE)
    return [mandate for mandate in deputies if mandate.item and mandate.meeting == meeting]


def list_accepted_cover(tx: Transaction, body: str, kind: MandateKind | None = None) -> list[Mandate]:
    """Return the accepted cover that no one has ended, even if it is over. This alone gives no one a right."""
    return [mandate for mandate in tx.mandates(body, kind) if mandate.state is OfferState.ACCEPTED]


def list_cover_requests(tx: Transaction, body: str, *, lapsed: bool = False) -> list[Mandate]:
    """Return the requests that can still be answered or, with `lapsed`, those that no longer can."""
    requests = (mandate for mandate in tx.mandates(body) if mandate.state is OfferState.OFFERED)
    return [mandate for mandate in requests if has_lapsed(tx, mandate) == lapsed]


def list_past_cover(tx: Transaction, body: str, *, meeting: str = "", member: str = "") -> list[Mandate]:
    """Return cover in any state whose time is over or whose member has left, optionally for one meeting or member."""
    return [
        mandate
        for mandate in tx.mandates_ever(body)
        if meeting in ("", mandate.meeting) and member in ("", mandate.given_by)
        if not is_current(tx, replace(mandate, state=OfferState.ACCEPTED))
    ]


def list_failed_cover(tx: Transaction, body: str, seat: str) -> list[Mandate]:
    """Return a seat's cover that was declined or ended."""
    states = (OfferState.DECLINED, OfferState.ENDED)
    return [mandate for mandate in tx.mandates_ever(body) if mandate.seat == seat and mandate.state in states]


def list_meetings_left_out(tx: Transaction, mandate: Mandate) -> list[datetime]:
    """Return when the meetings are that a period leaves out, unless the same deputy covers them separately."""
    if not mandate.exceptions:
        return []
    own = (cover for cover in tx.mandates_of(mandate.person) if cover.given_by == mandate.given_by and not cover.item)
    meetings = map(tx.meeting, mandate.exception_ids - {cover.meeting for cover in own if cover.kind is mandate.kind})
    return sorted(meeting.held_at for meeting in meetings if meeting)


def list_cover_moments(tx: Transaction, body: str) -> list[datetime]:
    """Return when each period was accepted, begins or was ended, when any cover expires, and absences' bounds."""
    mandates = tx.mandates_ever(body)
    covered = {mandate.meeting for mandate in mandates if mandate.meeting}
    meetings = tx.meetings_ever(body) if covered else ()
    periods = [mandate for mandate in mandates if mandate.begins_at and mandate.state is OfferState.ACCEPTED]
    return [
        *(moment for mandate in periods for moment in (mandate.begins_at, mandate.answered_at) if moment),
        *(moment for absence in tx.absences(body) for moment in (absence.begins_at, absence.ends_at) if moment),
        *(mandate.ends_at for mandate in mandates if mandate.ends_at),
        *(mandate.ended_at for mandate in mandates if mandate.begins_at and mandate.ended_at),
        *(meeting.held_at + MEETING_LENGTH for meeting in meetings if meeting.id in covered),
    ]


def list_asked_deputies(tx: Transaction, body: str) -> list[tuple[str, str]]:
    """Return (seat, person) for those asked to deputise, even for a time that is over, to suggest them again."""
    return [(mandate.seat, mandate.person) for mandate in tx.mandates(body, MandateKind.ALTERNATE)]


def list_deputies_ever(tx: Transaction, body: str) -> set[str]:
    """Return everyone who has been asked to deputise, whatever became of it."""
    return {mandate.person for mandate in tx.mandates_ever(body) if mandate.kind is MandateKind.ALTERNATE}


def is_current(tx: Transaction, mandate: Mandate) -> bool:
    """Return whether cover is accepted and not over, and its member is in post. It may still lie ahead."""
    if mandate.state is not OfferState.ACCEPTED or tx.holders(mandate.body).get(mandate.seat) != mandate.given_by:
        return False
    return not has_expired(tx, mandate)


def has_expired(tx: Transaction, mandate: Mandate) -> bool:
    """Return whether the period or meeting that cover was for is over, whatever became of the cover."""
    if mandate.meeting is None:
        return mandate.ends_at is not None and mandate.ends_at <= tx.now()
    states = {sitting.meeting: sitting.state for sitting in tx.sittings_at_hand(mandate.body)}
    state = states.get(mandate.meeting, SittingState.CALLED)
    if state is not SittingState.CALLED:
        return state is not SittingState.SITTING
    return all(meeting.id != mandate.meeting for meeting in tx.meetings(mandate.body, tx.now() - MEETING_LENGTH))


def has_lapsed(tx: Transaction, mandate: Mandate) -> bool:
    """Return whether a request for cover is still unanswered although its time is over or its member has left."""
    if mandate.state is not OfferState.OFFERED:
        return False
    return not is_current(tx, replace(mandate, state=OfferState.ACCEPTED))


def is_in_force(mandate: Mandate, at: datetime) -> bool:
    """Return whether a standing nomination, or one for a period, covers a moment. One for a meeting never does."""
    if mandate.only_when_away:
        return False
    started = mandate.begins_at is None or mandate.begins_at <= at
    return mandate.meeting is None and started and (mandate.ends_at is None or at < mandate.ends_at)


def lasts(mandate: Mandate, at: datetime, meeting: str | None) -> bool:
    """Return whether a mandate applies to a decision opened at `at`, which is put to `meeting` if one is given."""
    if mandate.meeting is not None:
        return mandate.meeting == meeting and mandate.item is None
    return is_in_force(mandate, at) and meeting not in mandate.exception_ids


@dataclass(frozen=True, slots=True, kw_only=True)
class Wishes:
    """What the entries about one absence add up to."""

    is_refused: bool = False
    """No named deputy is to be called."""
    chosen: CoverChoice | None = None
    """The member's own choice among their named deputies."""
    declined: frozenset[str] = frozenset()
    """The deputies who are not to be asked again."""
    entered_by: frozenset[str] = frozenset()
    """Those on whose word the member is away."""


def combine_choices(choices: Iterable[CoverChoice], *, is_refused: bool = False) -> Wishes:
    """Combine entries in order. Recording an absence again never undoes a choice about its cover."""
    wishes = Wishes(is_refused=is_refused)
    for choice in choices:
        if choice.answer in (CoverAnswer.AWAY, CoverAnswer.DEPUTY):
            wishes = replace(wishes, entered_by=wishes.entered_by | {choice.said_by})
        if choice.answer is CoverAnswer.DEPUTY:
            wishes = replace(wishes, is_refused=False, chosen=choice, declined=wishes.declined - {choice.deputy})
        elif choice.answer is CoverAnswer.NO_ONE:
            wishes = replace(wishes, is_refused=True, chosen=None)
        elif choice.answer is CoverAnswer.DECLINED and choice.deputy:
            wishes = replace(wishes, declined=wishes.declined | {choice.deputy})
    return wishes


def list_meeting_choices(choices: Sequence[CoverChoice], meeting: str) -> list[CoverChoice]:
    """Return one member's entries about a meeting since they last said that they would attend it."""
    current: list[CoverChoice] = []
    for choice in choices:
        if choice.subject == meeting:
            current = [] if choice.answer is CoverAnswer.ATTENDING else [*current, choice]
    return current


def is_attending(choices: Sequence[CoverChoice], meeting: str, absences: Collection[str]) -> bool:
    """Return whether a member said that they will attend, since their apologies and these absences were entered."""
    replies = [
        choice.answer
        for choice in choices
        if choice.subject == meeting or choice.subject in absences
        if choice.answer in (CoverAnswer.AWAY, CoverAnswer.ATTENDING)
    ]
    return replies[-1:] == [CoverAnswer.ATTENDING]


def find_away(tx: Transaction, body: str, meeting: Meeting | None = None) -> set[str]:
    """Return the members who are away now, or who will be for a meeting.

    Cover for a period or a meeting counts too, because it can be given without an absence. A standing deputy does not.
    Someone who has since said that they will attend the meeting is not away for it.
    """
    at, meeting_id = (meeting.held_at, meeting.id) if meeting else (tx.now(), None)
    absences = [away for away in tx.absences(body) if away.includes(at)]
    absent = {away.person for away in absences if meeting is None or away.keeps_from(meeting)}
    covered = {cover.given_by for cover in list_cover_at(tx, body, at, meeting=meeting_id) if cover.is_for_absence}
    members = covered | {person for person in absent if person in tx.holders(body).values()}
    if meeting is None or not members:
        return members
    ids = [absence.id for absence in absences]
    choices = tx.cover_choices([meeting.id, *ids])
    return {
        member for member in members if not is_attending([c for c in choices if c.member == member], meeting.id, ids)
    }


def find_away_since_start(tx: Transaction, meeting: Meeting, began_at: datetime) -> set[str]:
    """Return the people whose absence covers a meeting's day, but was entered too late to send apologies."""
    zone, start = ZoneInfo(meeting.zone), min(began_at, meeting.held_at)
    day = day_of(meeting.held_at, zone).isoformat()
    late = (away for away in tx.absences(meeting.body) if away.begins_at >= start and not away.is_over(meeting.held_at))
    return {away.person for away in late if (away.first_day or day_of(away.begins_at, zone).isoformat()) <= day}


def can_vice_chair_act(tx: Transaction, body: str, terms: Terms) -> bool:
    """Return whether chair's action has passed to the Vice Chair, because the Chair is away or the office is vacant."""
    if not terms.is_reserve_for_chair(terms.vice_chair):
        return False
    chair = tx.holders(body).get(terms.chair or "")
    return chair is None or chair in find_away(tx, body)


def list_absences(tx: Transaction, body: str, member: str) -> list[Absence]:
    """Return a member's absences that are not over, including any that lie ahead."""
    return [absence for absence in tx.absences(body) if absence.person == member and not absence.is_over(tx.now())]


def describe_missed_meetings(tx: Transaction, absence: Absence) -> dict[str, str]:
    """Return the message data that says which meetings an absence sent apologies for."""
    times = sorted(meeting.held_at for meeting in map(tx.meeting, absence.meeting_ids) if meeting)
    return {"apologies": " ".join(at.isoformat() for at in times)}


def find_uncovered_absence(tx: Transaction, body: str, member: str) -> Absence | None:
    """Return the member's present absence that ends last, unless they have cover for it or are waiting for some."""
    present = [absence for absence in list_absences(tx, body, member) if absence.includes(tx.now())]
    if not present:
        return None
    if any(is_in_force(cover, tx.now()) for cover in _list_periods(tx, body, member)):
        return None
    return max(present, key=lambda absence: (absence.ends_at is None, absence.ends_at or tx.now()))


def list_planned_absences(tx: Transaction, body: str, member: str) -> list[Absence]:
    """Return the member's absences that have not begun and start with no cover, given or asked for, earliest first."""
    ahead = [absence for absence in list_absences(tx, body, member) if absence.begins_at > tx.now()]
    periods = _list_periods(tx, body, member) if ahead else []
    uncovered = (absence for absence in ahead if not any(is_in_force(cover, absence.begins_at) for cover in periods))
    by_dates = {(absence.begins_at, absence.ends_at): absence for absence in uncovered}  # Two people may enter one.
    return sorted(by_dates.values(), key=lambda absence: absence.begins_at)


def _list_periods(tx: Transaction, body: str, member: str) -> list[Mandate]:
    """Return the member's cover for periods, including requests and a standing deputy whom they chose for one."""
    linked = {absence.cover for absence in list_absences(tx, body, member)}
    given = (cover for cover in tx.mandates_of(member) if (cover.body, cover.given_by) == (body, member))
    return [cover for cover in given if cover.begins_at or cover.id in linked]
