"""Work out which named deputy should cover each of a member's absences, and what must change. This only reads.

Cover follows from two facts: the member will be away, and has a named deputy. The member's own arrangements and
choices come first. Cover that is already right is left alone, so a plan is empty once it has been carried out.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field, replace
from datetime import datetime
from itertools import groupby

from bot.rules.conduct.acting import are_deputies_voteless
from bot.services.alternates.applied_mandates import list_ended_for
from bot.services.alternates.cover_facts import CoverFacts, OpenMeeting
from bot.services.alternates.mandate_spans import Span
from bot.services.alternates.mandates import cannot_act
from bot.services.alternates.offers import nominations_for, proxies_of
from bot.services.alternates.vote_deputies import check_nominee
from bot.services.common.cover import is_in_force, lasts
from bot.services.matters.headings import find_scope
from bot.services.matters.interests import get_interest_id, list_ruled_out
from bot.services.people.cover_choices import Wishes, combine_choices, list_meeting_choices
from storage.facts import AgendaItem, Decision, ItemState, Mandate, MandateKind, Nomination, OfferState
from storage.transaction import Transaction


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
    arranged = (cover for cover in facts.cover if not cover.called_for and (cover.begins_at or cover.id in linked))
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
    arranged = [cover for cover in given if not cover.called_for]
    entered = list_meeting_choices(facts.choices, meeting.id)
    specific = combine_choices(entered)
    is_arranged = any(not cover.called_for and lasts(cover, meeting.held_at, meeting.id) for cover in facts.cover)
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
    is_settled = bool(whole) or (facts.will_miss(entry) and facts.read_meeting_wishes(entry).is_refused)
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
    giving_way = [
        cover for cover in called if has_proxy or arranged - {cover.person} or cover.person in wishes.declined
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
