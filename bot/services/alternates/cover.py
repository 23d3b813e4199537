"""Work out which named deputy should cover each absence, and bring a committee's cover into line with that.

This is how a named deputy is called. Other services store an absence or a choice, and `settle_cover` acts on it.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import groupby

from bot.rules.conduct.actors import are_deputies_voteless
from bot.rules.decision.quorum_questions import find_named_in_quorum
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.alternates.applied_mandates import leave_vote, list_ended_for, rejoin_vote
from bot.services.alternates.mandate_periods import Span, meet, span_of
from bot.services.alternates.mandates import cannot_act, end, record_choice, start_cover
from bot.services.alternates.messages import refresh_mandate_messages, tell_mandate, told_of
from bot.services.alternates.vote_cover import check_nominee, nominations_for, proxies_of, store_nomination
from bot.services.checks.permissions import check_timing, not_met
from bot.services.matters.headings import find_scope
from bot.services.matters.interests import get_interest_id, list_ruled_out
from bot.services.participants.attendance import load_attendance_list
from bot.services.participants.cover import (
    NOT_NEEDED,
    Wishes,
    combine_choices,
    is_attending,
    is_in_force,
    lasts,
    list_absences,
    list_current_cover,
    list_meeting_choices,
    list_meeting_cover,
    list_register,
)
from bot.services.participants.meeting_facts import was_observed
from bot.services.participants.recusals import list_deputy_rulings
from bot.services.shared_writes.meeting_messages import send_missed_notices
from bot.services.shared_writes.messages import notify_about_body
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from bot.services.shared_writes.ruling_requests import forward_body_requests
from storage.facts import (
    Act,
    AgendaItem,
    Body,
    Decision,
    ItemConflict,
    ItemState,
    Mandate,
    MandateKind,
    Meeting,
    Nomination,
    OfferState,
    SittingState,
)
from storage.facts.absences import Absence, CoverAnswer, CoverChoice
from storage.message_keys import make_key
from storage.transaction import Transaction

HELD = "cover-held"
"""The kind of message that asks a member to start cover that rests on their deputy's own entry."""


@dataclass(frozen=True, slots=True, kw_only=True)
class OpenMeeting:
    """A meeting that is not yet due to start, or is being run live."""

    meeting: Meeting
    is_ahead: bool
    apologies: frozenset[str]
    present: frozenset[str]
    rulings: tuple[ItemConflict, ...]
    """The rulings on its items that let a deputy vote."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CoverFacts:
    """One member's facts. `deputies` are those who can be called, in order, and `cover` includes requests."""

    body: Body
    member: str
    now: datetime
    deputies: tuple[Mandate, ...]
    cover: tuple[Mandate, ...]
    absences: tuple[Absence, ...]
    choices: tuple[CoverChoice, ...]
    meetings: tuple[OpenMeeting, ...]
    votes: tuple[Decision, ...]
    is_named_in_quorum: bool
    """A proxy then never keeps their named deputy away, because the quorum needs someone in their place."""

    @property
    def arranged(self) -> list[Mandate]:
        """The member's own arrangements, to which a named deputy gives way."""
        own = (cover for cover in self.cover if not cover.called_for)
        return [cover for cover in own if cover.kind is MandateKind.ALTERNATE or not self.is_named_in_quorum]

    def list_choices(self, subjects: Collection[str]) -> list[CoverChoice]:
        return [choice for choice in self.choices if choice.subject in subjects]

    def list_absences_over(self, meeting: Meeting) -> list[Absence]:
        return [absence for absence in self.absences if absence.includes(meeting.held_at)]

    def will_attend(self, meeting: Meeting) -> bool:
        return is_attending(self.choices, meeting.id, {away.id for away in self.list_absences_over(meeting)})

    def will_miss(self, entry: OpenMeeting) -> bool:
        if self.member in entry.apologies:
            return True
        is_on_leave = any(away.keeps_from(entry.meeting) for away in self.absences)
        return is_on_leave and not self.will_attend(entry.meeting)

    def read_period_wishes(self, absences: Collection[Absence]) -> Wishes:
        """An officer's entry of nothing but a meeting's day is the same absence as apologies for that meeting."""
        choices = self.list_choices({absence.id for absence in absences})
        if all(away.recorded_by != self.member and away.is_one_day for away in absences):
            meetings = (entry.meeting for entry in self.meetings)
            that_day = (meeting for meeting in meetings if any(away.includes(meeting.held_at) for away in absences))
            choices += [choice for meeting in that_day for choice in list_meeting_choices(self.choices, meeting.id)]
        return combine_choices(choices, is_refused=any(map(self._is_from_earlier_release, absences)))

    def read_meeting_wishes(self, entry: OpenMeeting) -> Wishes:
        """A choice about the meeting itself outweighs one about a period that includes it, in either order."""
        meeting, absences = entry.meeting, self.list_absences_over(entry.meeting)
        is_entered = bool(self.list_choices({meeting.id})) or any(meeting.id in away.meeting_ids for away in absences)
        is_earlier = self.member in entry.apologies and not is_entered
        is_earlier = is_earlier or any(map(self._is_from_earlier_release, absences))
        general = self.list_choices({absence.id for absence in absences})
        return combine_choices([*general, *list_meeting_choices(self.choices, meeting.id)], is_refused=is_earlier)

    def _is_from_earlier_release(self, absence: Absence) -> bool:
        """Releases before 0.7.0 did not store "No one", so their absences without cover count as that."""
        return not self.list_choices({absence.id}) and all(cover.id != absence.cover for cover in self.cover)


def list_cover_facts(tx: Transaction, body: Body, member: str = "") -> Iterator[CoverFacts]:
    """Yield the facts of `member`, or else of each member who has a deputy or has asked for one."""
    mandates = list_current_cover(tx, body.id, with_requests=True)
    members = {member} if member else {m.given_by for m in mandates if m.kind is MandateKind.ALTERNATE}
    if not members:
        return
    now = tx.now()
    meetings = tuple(_list_open_meetings(tx, body.id, now))
    absences = [absence for absence in tx.absences(body.id) if not absence.is_over(now)]
    votes = tuple(
        vote
        for vote in tx.unsettled(body.id)
        if vote.channel is Channel.REMOTE and check_timing("nomination", vote, now) is None
    )
    subjects = [absence.id for absence in absences] + [vote.id for vote in votes]
    subjects += [entry.meeting.id for entry in meetings]
    subjects += [get_interest_id(ruling) for entry in meetings for ruling in entry.rulings]
    choices = tx.cover_choices(subjects)
    named, holders = find_named_in_quorum(tx.terms(body.terms)), tx.holders(body.id)
    for person in sorted(members):
        own = [mandate for mandate in mandates if mandate.given_by == person]
        yield CoverFacts(
            body=body,
            member=person,
            now=now,
            deputies=tuple(m for m in own if m.state is OfferState.ACCEPTED and not m.is_for_absence),
            cover=tuple(mandate for mandate in own if not mandate.only_when_away),
            absences=tuple(absence for absence in absences if absence.person == person),
            choices=tuple(choice for choice in choices if choice.member == person),
            meetings=meetings,
            votes=votes,
            is_named_in_quorum=person in map(holders.get, named),
        )


def load_cover_facts(tx: Transaction, body: Body, member: str) -> CoverFacts:
    return next(list_cover_facts(tx, body, member))


def _list_open_meetings(tx: Transaction, body: str, now: datetime) -> Iterator[OpenMeeting]:
    sittings = {sitting.meeting: sitting for sitting in tx.sittings_at_hand(body)}
    for meeting in tx.meetings_at_hand(body):
        sitting = sittings.get(meeting.id)
        is_ahead = now < meeting.held_at and (sitting is None or sitting.state is SittingState.CALLED)
        is_live = sitting is not None and sitting.state is SittingState.SITTING and was_observed(meeting, sitting, now)
        if not (is_ahead or is_live):
            continue
        attendance = load_attendance_list(tx, meeting.id, tx.holders(body))
        yield OpenMeeting(
            meeting=meeting,
            is_ahead=is_ahead,
            apologies=frozenset(attendance.apologies.values()),
            present=frozenset(attendance.present.values()),
            rulings=tuple(list_deputy_rulings(tx, meeting.id)),
        )


# Work out which named deputy should cover each of a member's absences, and what must change. This only reads.
# Cover follows from two facts: the member will be away, and has a named deputy. The member's own arrangements and
# choices come first. Cover that is already right is left alone, so a plan is empty once it has been carried out.


@dataclass(slots=True)
class CoverPlan:
    """The changes to one member's cover. What is new has no ID yet."""

    starting: list[Mandate] = field(default_factory=list)
    ending: list[Mandate] = field(default_factory=list)
    changing: list[Mandate] = field(default_factory=list)
    """Cover for a period, with the exceptions that it should now have."""
    held: list[Mandate] = field(default_factory=list)
    """Cover that only the member can start, because it rests on the deputy's own entry."""
    nominating: list[Nomination] = field(default_factory=list)
    """The next deputy on each vote that a deputy has handed back."""


def plan_cover(tx: Transaction, facts: CoverFacts) -> CoverPlan:
    plan = CoverPlan()
    if not facts.choices and not any(cover.called_for for cover in facts.cover):
        return plan
    periods = _plan_periods(tx, facts, plan)
    for entry in facts.meetings:
        if entry.is_ahead or (facts.now < entry.meeting.held_at and facts.member in entry.apologies):  # Started early.
            periods = _plan_meeting(tx, facts, plan, entry, periods)
        _plan_items(tx, facts, plan, entry, periods)
    for vote in facts.votes:
        periods = _plan_vote(tx, facts, plan, vote, periods)
    plan.starting += [cover for cover in periods if not cover.id]
    plan.changing += [cover for cover in periods if cover.id and cover not in facts.cover]
    return plan


def _choose_deputy(
    tx: Transaction,
    facts: CoverFacts,
    plan: CoverPlan,
    wishes: Wishes,
    span: Span,
    *,
    subject: str,
    current: Iterable[Mandate] = (),
    item: AgendaItem | None = None,
) -> Mandate | None:
    """Return the deputy's cover for a span, which is new unless it is one of `current`.

    The member's choice comes first, then a deputy who already covers it, and then the first named deputy who is free.
    """
    if wishes.is_refused:
        return None
    serving = {cover.person: cover for cover in current}
    chosen = wishes.chosen.deputy if wishes.chosen else None
    own = {cover.id for cover in facts.cover}
    for named in sorted(facts.deputies, key=lambda named: (named.person != chosen, named.person not in serving)):
        authority = wishes.chosen.authority if wishes.chosen and named.person == chosen else named.authority
        if named.person in wishes.declined or (item and not _can_vote_on(tx, facts, item, named.person, authority)):
            continue
        cover = serving.get(named.person)
        if cover is not None and (named.person != chosen or cover.authority == authority):
            return cover
        if cannot_act(tx, facts.body, named.seat, named.person, span, ignoring=own) is not None:
            continue
        cover = replace(_build_cover(facts, named, span, wishes), called_for=subject, authority=authority)
        cover = replace(cover, item=item.id if item else None)
        if wishes.entered_by != {named.person}:
            return cover
        plan.held.append(cover)
        return None
    return None


def _build_cover(facts: CoverFacts, named: Mandate, span: Span, wishes: Wishes) -> Mandate:
    return Mandate(
        team=named.team,
        id="",
        body=named.body,
        kind=MandateKind.ALTERNATE,
        seat=named.seat,
        person=named.person,
        given_by=named.given_by,
        given_at=facts.now,
        rank=named.rank,
        meeting=span.meeting,
        begins_at=span.begins_at,
        ends_at=span.ends_at,
        state=OfferState.ACCEPTED,
        recorded_by=None if facts.member in wishes.entered_by else min(wishes.entered_by, default=None),
    )


def _plan_periods(tx: Transaction, facts: CoverFacts, plan: CoverPlan) -> list[Mandate]:
    """Return the deputies' cover for periods as it should be. A period's dates are fixed, so a change replaces it."""
    periods = [cover for cover in facts.cover if cover.begins_at and cover.kind is MandateKind.ALTERNATE]
    called = [cover for cover in periods if cover.called_for]
    wanted = {
        begins: _choose_for_period(tx, facts, plan, Span(begins_at=begins, ends_at=ends), called)
        for begins, ends in _divide_time(facts)
    }
    in_room = {person for entry in facts.meetings for person in entry.present}
    for cover in called:
        if cover.person not in in_room and any(is_in_force(cover, at) and wanted[at] != cover for at in wanted):
            plan.ending.append(cover)
    kept = [cover for cover in periods if cover not in plan.ending]

    pieces: list[Mandate | None] = []
    for begins, ends in _divide_time(facts):
        piece = wanted[begins]
        if piece is None or any(is_in_force(cover, begins) for cover in kept):
            pieces.append(None)
        else:
            pieces.append(replace(piece, id="", given_at=facts.now, begins_at=begins, ends_at=ends, exceptions=None))
    runs = (list(run) for _, run in groupby(pieces, key=_identify_run))
    return [*kept, *(replace(run[0], ends_at=run[-1].ends_at) for run in runs if run[0] and run[-1])]


def _identify_run(piece: Mandate | None) -> tuple[str, bool | None, str | None] | None:
    return (piece.person, piece.authority, piece.recorded_by) if piece else None


def _divide_time(facts: CoverFacts) -> Iterator[tuple[datetime, datetime | None]]:
    """Yield the stretches of time from now on in which no absence or cover begins or ends."""
    bounds = {moment for absence in facts.absences for moment in (absence.begins_at, absence.ends_at)}
    bounds |= {moment for cover in facts.cover for moment in (cover.begins_at, cover.ends_at)}
    later = sorted(moment for moment in bounds if moment and moment > facts.now)
    yield from zip([facts.now, *later], [*later, None], strict=True)


def _choose_for_period(
    tx: Transaction, facts: CoverFacts, plan: CoverPlan, span: Span, called: list[Mandate]
) -> Mandate | None:
    at = span.begins_at or facts.now
    absences = [absence for absence in facts.absences if absence.includes(at)]
    linked = {absence.cover for absence in absences}
    arranged = (cover for cover in facts.arranged if cover.begins_at or cover.id in linked)
    if not absences or any(is_in_force(cover, at) for cover in arranged):
        return None
    wishes = facts.read_period_wishes(absences)
    subject = wishes.chosen.subject if wishes.chosen else absences[0].id
    current = [cover for cover in called if is_in_force(cover, at)]
    return _choose_deputy(tx, facts, plan, wishes, span, subject=subject, current=current)


def _plan_meeting(
    tx: Transaction, facts: CoverFacts, plan: CoverPlan, entry: OpenMeeting, periods: list[Mandate]
) -> list[Mandate]:
    """Plan the cover for a coming meeting, and return `periods` with the meeting left out of those that give way."""
    meeting = entry.meeting
    given = [cover for cover in facts.cover if cover.meeting == meeting.id and not cover.item]
    spanning = [cover for cover in periods if is_in_force(cover, meeting.held_at)]
    if facts.will_attend(meeting):
        plan.ending += [cover for cover in given if cover.kind is MandateKind.ALTERNATE]
        return _set_exception(periods, meeting.id, spanning)

    called = [cover for cover in given if cover.called_for]
    entered = list_meeting_choices(facts.choices, meeting.id)
    specific = combine_choices(entered)
    arranged = [cover for cover in given if cover in facts.arranged and not _is_put_in_reserve(cover, specific)]
    is_arranged = any(lasts(cover, meeting.held_at, meeting.id) for cover in facts.arranged)
    cover = None
    if not arranged and (specific.chosen or not is_arranged):
        current = [*(cover for cover in spanning if cover.called_for), *(called if facts.will_miss(entry) else ())]
        if current or facts.will_miss(entry):
            wishes, span = facts.read_meeting_wishes(entry), Span(meeting=meeting.id)
            # An absence that is held tells the member once, and not again for each of its meetings.
            holding = plan if entered else CoverPlan()
            cover = _choose_deputy(tx, facts, holding, wishes, span, subject=meeting.id, current=current)
    plan.ending += [other for other in called if other != cover]
    if cover is not None and cover.meeting and not cover.id:
        plan.starting.append(cover)

    has_own_choice = bool(entered) and bool(arranged or specific.is_refused or specific.chosen)
    giving_way = [other for other in spanning if other.called_for or (other.presumed and has_own_choice)]
    return _set_exception(periods, meeting.id, [other for other in giving_way if other != cover])


def _is_put_in_reserve(cover: Mandate, wishes: Wishes) -> bool:
    """Return whether this is a proxy, and its member has since asked for a named deputy as well."""
    return cover.kind is MandateKind.PROXY and wishes.chosen is not None and wishes.chosen.at > cover.given_at


def _set_exception(periods: list[Mandate], subject: str, leaving_out: list[Mandate]) -> list[Mandate]:
    """Return the periods, with a meeting or vote left out of those in `leaving_out` and of no others."""
    result = []
    for cover in periods:
        exceptions = cover.exception_ids | {subject} if cover in leaving_out else cover.exception_ids - {subject}
        result.append(replace(cover, exceptions=",".join(sorted(exceptions)) or None))
    return result


def _plan_items(
    tx: Transaction, facts: CoverFacts, plan: CoverPlan, entry: OpenMeeting, periods: list[Mandate]
) -> None:
    """Plan the cover for each item on which a ruling lets a deputy vote. A heading's cover includes its parts."""
    meeting = entry.meeting
    called = [cover for cover in facts.cover if cover.meeting == meeting.id and cover.item]
    rulings = {ruling.item: ruling for ruling in entry.rulings if ruling.declared_by == facts.member}
    if not (called or rulings):
        return
    remaining = [cover for cover in (*facts.cover, *plan.starting) if not cover.begins_at and cover not in plan.ending]
    proxies = [cover for cover in facts.cover if cover.begins_at and cover.kind is MandateKind.PROXY]
    whole = [cover for cover in (*remaining, *periods, *proxies) if lasts(cover, meeting.held_at, meeting.id)]
    deputies = {cover.person for cover in whole if cover.kind is MandateKind.ALTERNATE}
    is_covered = bool(deputies) or any(cover in facts.arranged for cover in whole)
    is_settled = is_covered or (facts.will_miss(entry) and facts.read_meeting_wishes(entry).is_refused)
    kept: list[Mandate] = []
    for item in tx.items(meeting.id):
        ruling, current = rulings.get(item.id), [cover for cover in called if cover.item == item.id]
        if ruling is None or item.state is ItemState.NOT_TAKEN:
            continue
        choices = facts.list_choices({get_interest_id(ruling)})
        if item.state is not ItemState.ACCEPTED:
            kept += current
        elif is_settled:
            kept += [cover for cover in current if cover.person in deputies]
        elif choices and not any(heading.id in rulings for heading in find_scope(tx, item).headings):
            span, subject = Span(meeting=meeting.id), get_interest_id(ruling)
            wishes = combine_choices(choices)
            cover = _choose_deputy(tx, facts, plan, wishes, span, subject=subject, current=current, item=item)
            if cover is not None and cover.id:
                kept.append(cover)
            elif cover is not None and cover.person not in entry.present:
                plan.starting.append(cover)
    plan.ending += [cover for cover in called if cover not in kept]


def _can_vote_on(tx: Transaction, facts: CoverFacts, item: AgendaItem, deputy: str, authority: bool | None) -> bool:  # noqa: FBT001 - a stored answer
    has_vote = authority is not False and not are_deputies_voteless(tx.terms(facts.body.terms))
    return has_vote and deputy not in list_ruled_out(tx, item.matter)


def _plan_vote(
    tx: Transaction, facts: CoverFacts, plan: CoverPlan, vote: Decision, periods: list[Mandate]
) -> list[Mandate]:
    """Plan the cover for an open vote, and return `periods` with the vote left out of those that give way."""
    called = [cover for cover in periods if cover.called_for]
    wishes = combine_choices(facts.list_choices({vote.id}))
    seats = tx.elector_seats(vote.id, facts.member) if called or wishes.declined else ()
    if not seats or any(tx.live_ballots_for(vote.id, seats[0], facts.member)):
        return periods
    nominations = [nomination for seat in seats for nomination in nominations_for(tx, vote, seat)]
    has_proxy = any(proxy.instruction is None for seat in seats for proxy in proxies_of(tx, vote, seat))
    arranged = {nomination.person for nomination in nominations if nomination.mandate is None}
    is_proxied = has_proxy and not facts.is_named_in_quorum
    giving_way = [
        cover for cover in called if is_proxied or arranged - {cover.person} or cover.person in wishes.declined
    ]
    is_covered = any(cover not in giving_way and is_in_force(cover, facts.now) for cover in called)
    is_away = bool(wishes.entered_by) or any(is_in_force(cover, facts.now) for cover in called)
    if wishes.declined and is_away and not (wishes.is_refused or nominations or has_proxy or is_covered):
        plan.nominating += _list_next_deputies(tx, facts, vote, wishes, seats)[:1]
    return _set_exception(periods, vote.id, giving_way)


def _list_next_deputies(
    tx: Transaction, facts: CoverFacts, vote: Decision, wishes: Wishes, seats: tuple[str, ...]
) -> list[Nomination]:
    """Return a nomination for each named deputy who could take a vote, and has not given it up or lost it."""
    replaced = list_ended_for(tx, vote, "replaced")
    asked = wishes.declined | {n.person for n in tx.nominations(decision=vote.id) if n.id not in replaced}
    nominations = (
        Nomination(
            team=vote.team,
            id="",
            body=vote.body,
            decision=vote.id,
            seat=named.seat,
            person=named.person,
            nominated_by=facts.member,
            nominated_at=facts.now,
            authority=named.authority,
        )
        for named in facts.deputies
        if named.only_when_away and named.seat in seats and named.person not in asked and named.authority is not False
    )
    return [nomination for nomination in nominations if check_nominee(tx, vote, tx.terms_on(vote), nomination) is None]


def settle_cover(tx: Transaction, body_id: str, *, confirmed: str = "") -> None:
    """Start, end and adjust named deputies' cover. Running it again changes nothing and sends nothing.

    It runs before each commit, and in the periodic check. `confirmed` is a member whose new cover the caller will
    confirm in a message of its own.
    """
    # A deputy whom one member releases may be free for another, so there is a second round.
    for _ in range(2):
        members = _list_unsettled_members(tx, body_id)
        if not members or (body := tx.body(body_id)) is None:
            return
        tx.lock_mandates(body_id)
        for member in members:
            facts = load_cover_facts(tx, body, member)
            _carry_out(tx, facts, _plan_news(tx, facts), is_confirmed=member == confirmed)


def has_unsettled_cover(tx: Transaction, body_id: str) -> bool:
    return bool(_list_unsettled_members(tx, body_id))


def _list_unsettled_members(tx: Transaction, body_id: str) -> list[str]:
    body = tx.body(body_id)
    everyone = list_cover_facts(tx, body) if body else ()
    return [facts.member for facts in everyone if _plan_news(tx, facts) != CoverPlan()]


def _plan_news(tx: Transaction, facts: CoverFacts) -> CoverPlan:
    """Return the plan, without the held cover of which the member has been told."""
    plan = plan_cover(tx, facts)
    held = (cover for cover in plan.held if not tx.has_message(make_key(HELD, _name_hold(cover), facts.member)))
    return replace(plan, held=list(held))


def _name_hold(cover: Mandate) -> str:
    return f"{cover.called_for}:{cover.person}"


def _carry_out(tx: Transaction, facts: CoverFacts, plan: CoverPlan, *, is_confirmed: bool) -> None:
    body = facts.body
    for cover in plan.ending:
        end(tx, body, cover, NOT_NEEDED)
    for cover in plan.starting:
        new = replace(cover, id=tx.new_id())
        start_cover(tx, body, new, is_with_apologies=is_confirmed)
    for cover in plan.changing:
        _change_exceptions(tx, facts, cover)
    for nomination in plan.nominating:
        if (vote := tx.lock_decision(nomination.decision or "", exclusive=True)) is not None:
            store_nomination(tx, vote, replace(nomination, id=tx.new_id()))
    for cover in plan.held:
        data = {**told_of(tx, body, cover), "subject": cover.called_for}
        notify_about_body(tx, HELD, body, facts.member, _name_hold(cover), data=data)


def _change_exceptions(tx: Transaction, facts: CoverFacts, cover: Mandate) -> None:
    """Take meetings and votes out of a deputy's period, or put them back, and tell the deputy."""
    before = next(earlier for earlier in facts.cover if earlier.id == cover.id)
    changed = before.exception_ids ^ cover.exception_ids
    tx.update_mandate(cover.id, exceptions=cover.exceptions)
    data = {"mandate": cover.id, "of_seat": cover.seat, "exceptions": sorted(cover.exception_ids)}
    tx.log(cover.body, "slack:alternate:changed", data)
    for meeting in (entry.meeting for entry in facts.meetings if entry.meeting.id in changed):
        if is_in_force(cover, meeting.held_at):
            tell_of_meeting(tx, facts.body, cover, meeting)
    for vote in sorted(vote.id for vote in facts.votes if vote.id in changed):
        if vote in cover.exception_ids:
            leave_vote(tx, vote, cover)
        else:
            rejoin_vote(tx, vote, cover)
    tell_mandate(tx, "mandate-offer", facts.body, cover, cover.person, anew=True)
    refresh_mandate_messages(tx, facts.body, cover)
    forward_body_requests(tx, cover.body)
    send_missed_notices(tx, cover.body, cover.person)


def tell_of_meeting(tx: Transaction, body: Body, cover: Mandate, meeting: Meeting) -> None:
    """Tell a deputy whether their period now includes a meeting, unless they cover it separately."""
    others = (other for other in list_meeting_cover(tx, meeting, MandateKind.ALTERNATE) if other.id != cover.id)
    if any((other.person, other.given_by) == (cover.person, cover.given_by) for other in others):
        return
    data = told_of(tx, body, replace(cover, meeting=meeting.id, begins_at=None, ends_at=None, exceptions=None))
    del data["meeting_id"]  # This is news about one date, so it must not follow the meeting to another.
    data["is_needed"] = lasts(cover, meeting.held_at, meeting.id)
    notify_about_body(tx, "cover-changed", body, cover.person, tx.new_id(), data=data)


@dataclass(frozen=True, slots=True, kw_only=True)
class StartHeldCover:
    """`subject` is the absence, meeting or interest that `person`, the member's named deputy, entered."""

    act: Act
    body: str
    subject: str
    person: str


@dataclass(frozen=True, slots=True, kw_only=True)
class ComingAbsence:
    """A present or coming absence: a period, or apologies for a meeting outside one."""

    subject: str
    span: Span
    deputies: tuple[str, ...]
    has_proxy: bool
    is_refused: bool
    has_begun: bool = False

    @property
    def needs_asking(self) -> bool:
        """Whether a newly named deputy covers it only if the member says so."""
        return bool(self.deputies) or (self.is_refused and not self.has_proxy)

    @property
    def is_waiting(self) -> bool:
        """Whether a newly named deputy covers it in any case."""
        return not (self.deputies or self.has_proxy or self.is_refused)


def list_coming_absences(tx: Transaction, facts: CoverFacts) -> list[ComingAbsence]:
    absences = []
    for absence in facts.absences:
        span = Span(begins_at=absence.begins_at, ends_at=absence.ends_at)
        cover = [mandate for mandate in facts.cover if mandate.begins_at and meet(tx, span_of(mandate), span)]
        period = _describe(facts, absence.id, span, cover, is_refused=facts.read_period_wishes([absence]).is_refused)
        absences.append(replace(period, has_begun=absence.includes(facts.now)))
    for entry in facts.meetings:
        meeting = entry.meeting
        is_own = not facts.list_absences_over(meeting) or facts.list_choices({meeting.id})
        if entry.is_ahead and facts.member in entry.apologies and is_own:
            span = Span(meeting=meeting.id)
            cover = [m for m in facts.cover if m.is_for_absence and not m.item and meet(tx, span_of(m), span)]
            is_refused = facts.read_meeting_wishes(entry).is_refused
            absences.append(_describe(facts, meeting.id, span, cover, is_refused=is_refused))
    return absences


def _describe(facts: CoverFacts, subject: str, span: Span, cover: list[Mandate], *, is_refused: bool) -> ComingAbsence:
    return ComingAbsence(
        subject=subject,
        span=span,
        deputies=tuple(dict.fromkeys(mandate.person for mandate in cover if mandate.kind is MandateKind.ALTERNATE)),
        has_proxy=any(mandate.kind is MandateKind.PROXY for mandate in cover if mandate in facts.arranged),
        is_refused=is_refused,
    )


def hand_over_cover(tx: Transaction, body: Body, named: Mandate) -> None:
    """Give a named deputy the member's present absences, in place of other deputies. Proxies stay."""
    facts = load_cover_facts(tx, body, named.given_by)
    absences = [absence for absence in list_coming_absences(tx, facts) if absence.needs_asking]
    for cover in facts.cover:
        is_other = cover.kind is MandateKind.ALTERNATE and cover.is_for_absence and cover.person != named.person
        if is_other and not cover.called_for and any(meet(tx, span_of(cover), away.span) for away in absences):
            end(tx, body, cover, NOT_NEEDED)
    items = [cover.called_for for cover in facts.cover if cover.item and cover.called_for]
    for subject in (*(absence.subject for absence in absences), *items):
        choose_deputy(tx, named, subject, named.authority)


def choose_deputy(tx: Transaction, named: Mandate, subject: str, authority: bool | None) -> None:  # noqa: FBT001 - a form's answer
    """Record that a member wants one of their named deputies to cover an absence."""
    record_choice(tx, named.body, named.given_by, subject, CoverAnswer.DEPUTY, deputy=named.person, authority=authority)
    data = {"given_by": named.given_by, "subject": subject, "person": named.person}
    tx.log(named.body, "slack:cover:chosen", data)


def choose_no_one(tx: Transaction, body: str, subject: str) -> None:
    """Record that the acting member wants no named deputy to cover an absence."""
    record_choice(tx, body, tx.act.person, subject, CoverAnswer.NO_ONE)
    tx.log(body, "slack:cover:chosen", {"given_by": tx.act.person, "subject": subject, "person": None})


def record_ending(tx: Transaction, cover: Mandate, *, is_refusal: bool) -> list[str]:
    """Record why cover has ended, and return the absences that it was for.

    After a refusal nothing restarts. Otherwise the next named deputy is asked.
    """
    subjects = _list_subjects(tx, cover)
    for subject in subjects:
        if is_refusal:
            record_choice(tx, cover.body, cover.given_by, subject, CoverAnswer.NO_ONE)
        else:
            record_choice(tx, cover.body, cover.given_by, subject, CoverAnswer.DECLINED, deputy=cover.person)
    return subjects


def _list_subjects(tx: Transaction, cover: Mandate) -> list[str]:
    """Return the absences, meeting or interest that cover was for."""
    if cover.meeting:
        return [cover.called_for or cover.meeting]
    absences = list_absences(tx, cover.body, cover.given_by) if cover.is_for_absence else []
    linked = [absence.id for absence in absences if absence.cover == cover.id and not cover.called_for]
    spans = {absence.id: Span(begins_at=absence.begins_at, ends_at=absence.ends_at) for absence in absences}
    return linked or [absence for absence, span in spans.items() if meet(tx, span_of(cover), span)]


def start_held_cover(tx: Transaction, command: StartHeldCover) -> Refusal | None:
    """Let a member start the cover that their deputy's own entry could not."""
    body, member = tx.body(command.body), command.act.person
    key = make_key(HELD, f"{command.subject}:{command.person}", member)
    if body is None or not tx.has_message(key):
        return refuse_unknown("no-such-offer")
    tx.lock_mandates(body.id)
    facts = load_cover_facts(tx, body, member)
    named = next((m for m in list_register(tx, body.id, person=command.person) if m.given_by == member), None)
    subjects = {absence.subject for absence in list_coming_absences(tx, facts)}
    subjects |= {get_interest_id(ruling) for entry in facts.meetings for ruling in entry.rulings}
    if named is None or command.subject not in subjects:
        finding = not_met(tx.terms(body.terms), "offer-ended", "alternates", state="over")
        return refuse_in(tx, "alternate-naming", finding, body=body.id)
    choose_deputy(tx, named, command.subject, named.authority)
    tx.amend_message(key, {"is_answered": True})
    return None
