"""Work out whether a matter is unfinished and which agenda it belongs on, and enter the item that continues it."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import takewhile
from typing import Any
from zoneinfo import ZoneInfo

from bot.rules.calendar.duties import Due
from bot.rules.decision.outcome import is_referred_to_parent
from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.agenda.items import date_links, enter_item, is_automatic, is_withdrawn, lies_ahead, names_matters
from bot.services.agenda.order import is_listed, place_item
from bot.services.agenda.schedule import Schedule, ScheduledMeeting
from bot.services.checks.permissions import not_met
from bot.services.matters.headings import (
    find_by_number,
    find_followed_heading,
    find_scope,
    label_items,
    list_parts,
    map_numbers,
    strip_marks,
)
from bot.services.matters.interests import has_interest
from bot.services.matters.resemblance import Wording
from bot.services.participants.attendance_history import had_quorum
from bot.services.participants.meeting_facts import MeetingFacts, date_decision, list_held
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.disputes import is_disputed
from bot.services.results.earlier_matters import Doubt, Links, NewBusiness, find_links
from bot.services.results.outcomes import (
    A_WORD,
    SETTLED,
    UNDECIDED,
    attempt_at,
    ended,
    list_later_votes,
    list_motions,
    opened_again,
    put_before,
)
from bot.services.results.referrals import (
    PASSED_ON,
    RETURNING,
    ended_dispute,
    find_deciding_motion,
    find_passing_result,
    goes_to_dispute,
    has_moved,
    is_continuation,
    is_taken_over,
    list_moved_versions,
    list_referrals,
)
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from bot.services.shared_writes.matter_questions import record_links
from bot.services.shared_writes.proxy_messages import tell_proxy_voters
from storage.facts import AgendaItem, Decision, ItemKind, ItemState, Meeting, SittingState, StandingItem, StepKind
from storage.transaction import Transaction

CARRIED = frozenset({ItemState.DEFERRED, ItemState.REFERRED, ItemState.ACCEPTED, ItemState.PROPOSED})
"""The states of an item that is not settled, and so moves to the next agenda."""


def next_agenda(tx: Transaction, house: MeetingFacts) -> MeetingFacts | None:
    """Return the next called meeting that can take this meeting's unfinished business, or None."""
    return next_after(tx, house.body.id, house.meeting.held_at)


def next_after(tx: Transaction, body: str, at: datetime) -> MeetingFacts | None:
    """Return the body's first meeting after `at` that is neither closed nor limited to its notice, or None."""
    for meeting in tx.meetings(body, after=at):
        later = load_meeting(tx, meeting.id)
        if later is not None and later.sitting.closed_at is None and not names_matters(later):
            return later
    return None


def bring(
    tx: Transaction,
    house: MeetingFacts,
    now: datetime,
    *,
    title: str,
    words: str = "",
    papers: str = "",
    late: bool = False,
    confidential: str | None = None,
    matter: str = "",
    label: str | None = None,
    is_placed: bool = True,
) -> AgendaItem:
    """Enter an item that someone proposes, in `matter` if that is given. Otherwise it starts a matter of its own."""
    earlier = find_namesake(tx, house, lambda item: item.matter == matter) if matter else None
    if earlier is not None and confidential is None:
        confidential = get_carried_confidentiality(earlier, house.meeting.id)
    return enter_item(
        tx,
        house,
        now,
        title=title,
        words=words,
        papers=papers,
        late=late,
        decision="" if earlier is None else last_tried(tx, earlier),
        confidential=confidential,
        matter=matter,
        label=label,
        is_placed=is_placed,
    )


def get_carried_confidentiality(earlier: AgendaItem, meeting: str) -> str | None:
    """Return why business that returns to this meeting is confidential, or None if it is open or is not returning."""
    return earlier.confidential if earlier.meeting != meeting or is_automatic(earlier) else None


def has_title(item: AgendaItem, title: str) -> bool:
    """Return whether an item has this title, or had it before it was renamed."""
    return any(known.casefold() == title.casefold() for known in item.titles)


def find_namesake(tx: Transaction, house: MeetingFacts, is_same: Callable[[AgendaItem], bool]) -> AgendaItem | None:
    """Return the same item, if it is in dispute, on this agenda, or waiting for a meeting."""
    schedule = Schedule(tx, house.body)
    in_dispute = filter(None, (_find_motion_item(tx, decision) for decision in disputed(tx, house.body.id)))
    recent = [item for entry in schedule.list_recent() for item in tx.items(entry.meeting.id)]
    namesakes = [
        item
        for item in (*recent, *in_dispute)
        if item.kind is ItemKind.MATTER and is_same(item) and not is_withdrawn(item)
    ]
    # An older item that was deferred is no longer waiting if a later one has dealt with its matter.
    for item in reversed({item.matter: item for item in namesakes}.values()):
        is_ahead = schedule.by_id[item.meeting].ended_at is None
        is_waiting = item.state in CARRIED and (not is_ahead or item.matter != item.id or not lies_ahead(item))
        if is_waiting or item.meeting == house.meeting.id or list_referrals(tx, item.matter, PASSED_ON):
            return item
    return None


def disputed(tx: Transaction, body: str) -> list[Decision]:
    """Return the body's decisions that went to the dispute procedure and that no later vote has settled."""
    return [decision for decision in tx.unsettled(body) if goes_to_dispute(tx, decision)]


def _find_motion_item(tx: Transaction, decision: Decision) -> AgendaItem | None:
    tabled = tx.tabled(decision.id)
    return None if tabled is None else tx.item(tabled.item)


def take_off(tx: Transaction, house: MeetingFacts, item: AgendaItem) -> None:
    """Take an item off an agenda because it has moved or no longer applies. No one is recorded as leaving it off."""
    tx.update_item(item.id, state=ItemState.NOT_TAKEN, settled_at=tx.now())
    place_item(tx, item)
    tx.log(house.body.id, "slack:agenda:item-left-out", {"item": item.id})
    tell_proxy_voters(tx, item)


def stood_there(tx: Transaction, meeting: Meeting, item: AgendaItem) -> bool:
    """Return whether the item's matter was on the agenda of the given meeting."""
    earlier = (other for other in tx.matter_items(item.matter) if other.meeting == meeting.id)
    return any(other.kind is ItemKind.MATTER and not is_withdrawn(other) for other in earlier)


def last_tried(tx: Transaction, item: AgendaItem) -> str:
    """Return the ID of the last motion under an item, or else of the decision that the item is about."""
    tried = list_motions(tx, item)
    return tried[-1].id if tried else item.decision


@dataclass(frozen=True, slots=True, kw_only=True)
class Move:
    """A change to the agendas for one piece of business."""

    remove: tuple[AgendaItem, ...] = ()
    to: str = ""
    """The ID of the meeting that needs an item for it. Empty if none does."""
    source: AgendaItem | None = None
    """The unfinished item to copy there."""
    kind: ItemKind = ItemKind.MATTER
    standing: str = ""
    about: Decision | None = None
    """The decision to ratify, note or confirm there."""
    replaced_by: AgendaItem | None = None
    """The existing item that replaces the removed ones."""
    task: Due | None = None
    """The task in the terms that the new item is for."""
    is_proposed: bool = False
    """Whether the acting user chose the meeting. The new item is then theirs, and may be late."""
    is_late: bool = False


def plan_matter(tx: Transaction, schedule: Schedule, matter: str) -> Move:
    """Return what must change so that an unfinished matter is on the next agenda once, and a finished one on none."""
    items = [item for item in tx.matter_items(matter) if item.kind is ItemKind.MATTER and not is_withdrawn(item)]
    pending = [item for item in items if is_pending(tx, schedule, item)]
    history = [item for item in items if item not in pending and _is_history(schedule, item, items)]
    latest = _select_latest(tx, schedule, history)
    sources = [item for item in latest if _is_awaiting_meeting(tx, schedule, item)] or _find_ended_dispute(tx, history)
    if not sources:
        is_finished = any(not item.left_off_by for item in latest)
        carried = (item for item in pending if is_automatic(item) and not item.task)
        unasked = [item for item in carried if not is_sent_to_meeting(tx, tx.decision(item.decision))]
        obsolete = (item for item in pending if (is_finished and item in unasked) or _is_overtaken(tx, item))
        return Move(remove=tuple(item for item in obsolete if not _was_due_at_meeting(tx, schedule, item)))

    source = _combine_items(tx, sources)
    last = _find_last_deferral(schedule, history, sources[-1]) or sources[-1]
    target = _find_next_meeting(schedule, last, [_find_doubted_motion(tx, item) for item in sources])
    copies = [item for item in pending if is_automatic(item) or _is_copy_of(item, source)]
    in_time = [item for item in pending if item.state is ItemState.ACCEPTED and _is_no_later(schedule, item, target)]
    too_soon = [item for item in copies if is_automatic(item) and _is_too_soon(schedule.by_id[item.meeting], last)]
    if in_time := [item for item in in_time if item not in too_soon]:
        survivor = min(in_time, key=lambda item: (schedule.by_id[item.meeting].meeting.held_at, is_automatic(item)))
        return Move(
            remove=tuple(item for item in copies if item != survivor and is_automatic(item)), replaced_by=survivor
        )
    if target is None or any(item.meeting == target.meeting.id and item.left_off_by for item in items):
        return Move(remove=tuple(too_soon))
    if all(_can_await_confirmer(tx, item, target) for item in sources):
        return Move()
    # Papers and guests may have been added to a copy since the matter was last discussed.
    newest = max(
        (item for item in items if _is_copy_of(item, source)), key=lambda item: item.proposed_at, default=source
    )
    return Move(remove=tuple(copies), to=target.meeting.id, source=replace(newest, decision=last_tried(tx, source)))


def plan_referral(tx: Transaction, schedule: Schedule, decision: Decision) -> Move:
    """Return the first item for a vote between meetings that goes to a meeting. `plan_matter` then follows it.

    The item for a vote that was to be confirmed is taken off if the confirmation comes after all.
    """
    matters = (item for item in tx.matter_items(decision.matter) if item.kind is ItemKind.MATTER)
    items = [item for item in matters if item.decision == decision.id and not is_withdrawn(item)]
    if not is_sent_to_meeting(tx, decision):
        own = (item for item in items if is_automatic(item) and was_to_be_confirmed(decision))
        return Move(remove=tuple(item for item in own if is_pending(tx, schedule, item)))
    if items:
        return Move()
    closed_at = decision.closed_at or decision.opened_at
    target = next(
        (entry for entry in schedule.list_receiving(decision.matter) if entry.meeting.held_at > closed_at), None
    )
    if target is None or (has_time_to_confirm(tx, decision, target) and _has_confirmer(tx, decision)):
        return Move()
    return Move(to=target.meeting.id, about=decision)


def was_to_be_confirmed(decision: Decision) -> bool:
    """Return whether a decision waited for confirmation when it closed."""
    return decision.outcome is not None and Waiting.CONFIRMATION in decision.outcome.waiting_for


def _has_confirmer(tx: Transaction, decision: Decision) -> bool:
    return _lacks_confirmation(tx, decision) and bool(list_confirmers(tx, load_facts(tx, decision)))


def is_sent_to_meeting(tx: Transaction, decision: Decision | None) -> bool:
    """Return whether a vote between meetings was referred, deferred or not confirmed, and nothing is decided since."""
    if decision is None or decision.channel is not Channel.REMOTE or (outcome := ended(tx, decision)) is None:
        return False
    is_sent_on = outcome.result in (Result.REFERRED, Result.DEFERRED) and not is_referred_to_parent(outcome)
    if not (is_sent_on or _lacks_confirmation(tx, decision)):
        return False
    later = _list_opened_since(tx.matter_decisions(decision.matter), decision.closed_at or decision.opened_at)
    if is_sent_on:
        later = [other for other in later if is_continuation(tx, other, decision)]
    return not (opened_again(tx, decision) or _has_settled(tx, later))


def is_unfinished(tx: Transaction, item: AgendaItem, *, is_over: bool) -> bool:
    """Return whether an item goes to another meeting, by its result as it is now and by what the meeting said.

    `is_over` says whether its own meeting is over. Until then, an item that has not been dealt with stays there.
    """
    motions = [motion for motion in list_motions(tx, item) if motion.outcome is not None]
    current = [motion for motion in motions if not is_taken_over(tx, motion, motions)]
    if any(find_passing_result(tx, motion) in RETURNING for motion in current):
        return True
    if is_over and _has_referral(tx, item):
        return True
    others = [motion for motion in motions if not _is_for_others_to_decide(tx, motion)]
    if any(_lacks_confirmation(tx, motion) or is_disputed(tx, motion) for motion in others):
        return is_over
    if lies_ahead(item) and not is_over:
        return False
    if any(_find_late_result(tx, motion, item) in UNDECIDED for motion in current if motion in others):
        return True
    if any(motion not in others for motion in current) or (motions and _find_late_result(tx, motions[-1], item)):
        return False
    heading = None if motions else _find_followed(tx, item)
    if heading is not None and (_is_formality(heading) or not is_unfinished(tx, heading, is_over=is_over)):
        return False
    if item.state is ItemState.ACCEPTED and not motions and label_items(tx.items(item.meeting))[item.id].is_heading:
        return _goes_with_parts(tx, item)
    return item.state in CARRIED and find_deciding_motion(tx, item) is None


def _find_followed(tx: Transaction, item: AgendaItem) -> AgendaItem | None:
    return find_followed_heading(item, tx.items(item.meeting)) if item.heading else None


def _is_formality(item: AgendaItem) -> bool:
    """These are often left open although the meeting got past them."""
    return item.kind is ItemKind.DECLARATIONS or item.standing == StandingItem.WELCOME


def _goes_with_parts(tx: Transaction, heading: AgendaItem) -> bool:
    """A heading's parts are its business, so it is carried over only if the meeting reached none of them."""
    has_business = any(part.kind is ItemKind.MATTER for part in list_parts(tx.items(heading.meeting), heading.id))
    return bool(heading.has_current_numbering) and has_business and not _has_reached_part(tx, heading)


def _has_reached_part(tx: Transaction, heading: AgendaItem) -> bool:
    parts = list_parts(tx.items(heading.meeting), heading.id)
    return any(not lies_ahead(part) or list_motions(tx, part) or find_deciding_motion(tx, part) for part in parts)


def is_only_passed_on(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether an item was carried to its meeting and not dealt with there, so that it is as it was before."""
    if not is_automatic(item) or item.state not in CARRIED:
        return False
    if item.state is ItemState.ACCEPTED and item.has_current_numbering and _has_reached_part(tx, item):
        return False
    if (heading := _find_followed(tx, item)) is not None and not is_unfinished(tx, heading, is_over=True):
        return False
    return not list_motions(tx, item) and find_deciding_motion(tx, item) is None


def _has_referral(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether a referral on an item's matter, from its meeting or earlier, still stands.

    If no one was asked about it, as before 0.5.0, a meeting could also end it by finishing the item with no motion.
    """
    referrals = list_referrals(tx, item.matter)
    meeting = tx.meeting(item.meeting) if referrals else None
    if meeting is None or item.left_off_by:
        return False
    if not any(motion.was_asked for motion in list_motions(tx, item)):
        referrals = [referral for referral in referrals if referral.was_asked]
    own = {tabled.decision for tabled in tx.tabled_at(meeting.id)}
    return any(referral.id in own or date_decision(tx, referral) <= meeting.held_at for referral in referrals)


def _is_for_others_to_decide(tx: Transaction, motion: Decision) -> bool:
    outcome = ended(tx, replace(motion, hold=None))
    return outcome is not None and (is_referred_to_parent(outcome) or outcome.result is Result.DISPUTED)


def _find_late_result(tx: Transaction, motion: Decision, item: AgendaItem) -> Result | None:
    """Return a motion's result if that became known only after the meeting had recorded its item's outcome."""
    outcome = ended(tx, replace(motion, hold=None))
    if outcome is None or not outcome.waiting_for.isdisjoint(A_WORD) or not _is_result_late(tx, motion, item):
        return None
    return outcome.result


def _lacks_confirmation(tx: Transaction, motion: Decision) -> bool:
    """Return whether the record of a motion is unconfirmed or void, and the motion has not been put again."""
    outcome = ended(tx, replace(motion, hold=None))
    if outcome is None or outcome.unchecked_rules:  # Putting it again would not help, so it has an item of its own.
        return False
    return (Waiting.CONFIRMATION in outcome.waiting_for or outcome.is_void) and not list_later_votes(tx, motion)


def _find_doubted_motion(tx: Transaction, item: AgendaItem) -> Decision | None:
    """Return an item's first unconfirmed or disputed motion, unless the meeting passed the item on anyway."""
    motions = [motion for motion in list_motions(tx, item) if motion.outcome is not None]
    if item.state in (ItemState.DEFERRED, ItemState.REFERRED) or list_referrals(tx, item.matter):
        return None
    return next((motion for motion in motions if _lacks_confirmation(tx, motion) or is_disputed(tx, motion)), None)


def _can_await_confirmer(tx: Transaction, item: AgendaItem, target: ScheduledMeeting) -> bool:
    """Return whether an item is unfinished only until someone confirms its results, and they still have time to."""
    motions = [motion for motion in list_motions(tx, item) if motion.outcome is not None]
    waiting = [motion for motion in motions if _lacks_confirmation(tx, motion)]
    if not waiting or item.state in (ItemState.DEFERRED, ItemState.REFERRED) or list_referrals(tx, item.matter):
        return False
    if any(is_disputed(tx, motion) for motion in motions):
        return False
    return all(has_time_to_confirm(tx, motion, target) and _has_confirmer(tx, motion) for motion in waiting)


def has_time_to_confirm(tx: Transaction, decision: Decision, target: ScheduledMeeting) -> bool:
    """Return whether a result that is to be confirmed can stay off the next agenda for now.

    It can until the task is due, by when its owner has been reminded, or until that agenda is sent or taken.
    """
    since, sitting = decision.closed_at or decision.opened_at, target.sitting
    posts = map(datetime.fromisoformat, (sitting.agenda_posts or "").split()) if sitting else ()
    agreed_at = sitting.agenda_agreed_at if sitting else None
    is_sent = any(at is not None and at >= since for at in (agreed_at, *posts))
    is_due = tx.now() >= since + timedelta(days=tx.terms_on(decision).ladder.within)
    return not (is_due or is_sent or target.state is SittingState.SITTING)


def _is_result_late(tx: Transaction, motion: Decision, item: AgendaItem) -> bool:
    """Return whether the meeting recorded an item's outcome before it knew the motion's result."""
    if motion.outcome is None or motion.outcome.waiting_for.isdisjoint(A_WORD):
        return False
    facts = load_facts(tx, motion)
    # A casting vote that is declined or lapses settles nothing, so it does not undo a deferral, even once confirmed.
    kinds = (
        (StepKind.CASTING,) if motion.outcome.result is Result.TIED else (StepKind.CASTING, StepKind.ENTRY_CONFIRMED)
    )
    answered_at = [
        *(answer.at for answers in (facts.sendings, facts.denials) for answer in answers),
        *(step.at for step in facts.steps if step.kind in kinds),
        *(conflict.ruled_at for conflict in facts.conflicts if conflict.ruled_at),
    ]
    return item.settled_at is None or any(at >= item.settled_at for at in answered_at)


def is_pending(tx: Transaction, schedule: Schedule, item: AgendaItem) -> bool:
    """Return whether an item is still to be taken, at a meeting that is not over."""
    return schedule.by_id[item.meeting].ended_at is None and lies_ahead(item) and not list_motions(tx, item)


def _is_history(schedule: Schedule, item: AgendaItem, items: Sequence[AgendaItem]) -> bool:
    """Return whether an item counts in its matter's history.

    One that was left off counts only once the meeting has begun, and if no other item there covers the matter.
    """
    if not item.left_off_by:
        return True
    entry = schedule.by_id[item.meeting]
    is_ahead = entry.ended_at is None and entry.state is SittingState.CALLED
    return not is_ahead and all(other.left_off_by for other in items if other.meeting == item.meeting)


def _select_latest(tx: Transaction, schedule: Schedule, history: Sequence[AgendaItem]) -> list[AgendaItem]:
    """Return the items of the last meeting that dealt with the matter, ignoring copies that were only passed on."""
    passed_on = [item for item in history if is_only_passed_on(tx, item)]
    relevant = [item for item in history if item not in passed_on] or history
    entries = (schedule.by_id[item.meeting] for item in relevant)
    last = max(entries, key=lambda entry: (entry.ended_at or tx.now(), entry.meeting.held_at), default=None)
    return [item for item in relevant if last is not None and item.meeting == last.meeting.id]


def _find_last_deferral(schedule: Schedule, history: Sequence[AgendaItem], source: AgendaItem) -> AgendaItem | None:
    """Return the item with which a later meeting last passed the matter on, if one has."""
    held_at = {item.id: schedule.by_id[item.meeting].meeting.held_at for item in history}
    deferred = (item for item in history if item.state in (ItemState.DEFERRED, ItemState.REFERRED))
    later = (item for item in deferred if held_at[item.id] > held_at[source.id])
    return max(later, key=lambda item: held_at[item.id], default=None)


def _was_due_at_meeting(tx: Transaction, schedule: Schedule, item: AgendaItem) -> bool:
    """Return whether an item's business was decided after its meeting, or at it under a heading or part."""
    entry = schedule.by_id[item.meeting]
    held_at = entry.meeting.held_at
    own = {tabled.decision for tabled in tx.tabled_at(item.meeting)}
    for decision in tx.matter_decisions(item.matter):
        if any(version.id in own for version in list_moved_versions(tx, decision)):
            return True
        is_later = decision.id not in own and date_decision(tx, decision) > held_at
        if is_later and (decision.opened_at > held_at or not entry.could_hear_of(decision)):
            return True
    return False


def _is_awaiting_meeting(tx: Transaction, schedule: Schedule, item: AgendaItem) -> bool:
    """Return whether an item is unfinished, and no later decision has settled its matter."""
    ended_at = schedule.by_id[item.meeting].ended_at
    if not is_unfinished(tx, item, is_over=ended_at is not None):
        return False
    if list_referrals(tx, item.matter):
        return True
    decisions = tx.matter_decisions(item.matter)
    if motions := list_motions(tx, item):
        later = decisions[[decision.id for decision in decisions].index(motions[-1].id) + 1 :]
        return not (_has_settled(tx, later) or any(has_moved(tx, motion) for motion in motions))
    return not _has_settled(tx, _list_opened_since(decisions, item.settled_at or ended_at or tx.now()))


def _is_overtaken(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether the vote that an item was to repeat has been repeated elsewhere since, with a result.

    An item about a chair's action that has since been withdrawn is not needed either.
    """
    earlier = tx.decision(item.decision) if item.decision else None
    if earlier is not None and earlier.withdrawn_at is not None:
        return earlier.withdrawn_at >= item.proposed_at
    return earlier is not None and _has_settled(tx, _list_opened_since(opened_again(tx, earlier), item.proposed_at))


def _list_opened_since(decisions: Iterable[Decision], since: datetime) -> list[Decision]:
    return [decision for decision in decisions if decision.opened_at >= since]


def _has_settled(tx: Transaction, decisions: Iterable[Decision]) -> bool:
    outcomes = (ended(tx, decision) for decision in decisions)
    return any(outcome and outcome.result in SETTLED and outcome.result is not Result.TIED for outcome in outcomes)


def _find_ended_dispute(tx: Transaction, history: Sequence[AgendaItem]) -> list[AgendaItem]:
    """Return the disputed item if the dispute procedure has ended and no meeting has dealt with the matter since."""
    for item in history:
        for motion in list_motions(tx, item):
            end = ended_dispute(tx, motion) if goes_to_dispute(tx, motion) else None
            others = (other for other in history if other != item and other.state not in CARRIED)
            if end is not None and all((other.settled_at or other.proposed_at) < end.at for other in others):
                return [item]
    return []


def _combine_items(tx: Transaction, items: Sequence[AgendaItem]) -> AgendaItem:
    """Return one item for all of a matter's unfinished items at a meeting, losing none of their text or papers."""
    last_voted = next((item for item in reversed(items) if list_motions(tx, item)), items[-1])
    papers = "\n".join(dict.fromkeys(line for item in items for line in item.papers.splitlines()))
    return replace(
        last_voted,
        words="\n".join(dict.fromkeys(item.words for item in items if item.words)),
        papers=papers,
        link_dates=date_links(papers, items, None),
        uploads=" ".join(dict.fromkeys(ident for item in items for ident in item.uploads.split())),
        confidential=next((item.confidential for item in items if item.confidential is not None), None),
    )


def _is_copy_of(item: AgendaItem, source: AgendaItem) -> bool:
    """Return whether an item is a later copy of `source`.

    The text is compared, because earlier releases recorded the person who closed the meeting as a copy's proposer.
    """
    is_same = source.title in item.titles and item.words == source.words
    return is_same and item.meeting != source.meeting and item.proposed_at >= source.proposed_at


def _is_no_later(schedule: Schedule, item: AgendaItem, target: ScheduledMeeting | None) -> bool:
    return target is None or schedule.by_id[item.meeting].meeting.held_at <= target.meeting.held_at


def _is_too_soon(entry: ScheduledMeeting, item: AgendaItem) -> bool:
    day = entry.meeting.held_at.astimezone(ZoneInfo(entry.meeting.zone)).date()
    return day.isoformat() < (item.deferred_until or "")


def _find_next_meeting(
    schedule: Schedule, item: AgendaItem, doubted: Sequence[Decision | None]
) -> ScheduledMeeting | None:
    """Return the first meeting after the item's, or one on an earlier day that was called after it was cancelled.

    It skips any meeting before the day to which the item was deferred. `doubted` has, for each unfinished item on the
    matter, the motion whose record is all that is left to settle. No meeting can do that before it was entered.
    """
    origin = schedule.by_id[item.meeting]
    cancelled_at = origin.ended_at if origin.state is SittingState.STOOD_DOWN else None
    for entry in schedule.list_receiving(item.matter):
        if _is_too_soon(entry, item) or all(motion and not entry.could_hear_of(motion) for motion in doubted):
            continue
        called_at = entry.sitting.called_at if entry.sitting and entry.sitting.called_by else None
        if entry.meeting.held_at > origin.meeting.held_at or (cancelled_at and called_at and called_at >= cancelled_at):
            return entry
    return None


def add_linked_item(tx: Transaction, meeting: MeetingFacts, now: datetime, links: Links, **fields: Any) -> AgendaItem:
    """Enter an item in the matter that `links` gives it. `fields` are passed to `bring`."""
    item = bring(tx, meeting, now, matter=links.matter, **fields)
    record_links(tx, meeting.body, links, item, tx.act.person)
    return item


def find_links_unasked(tx: Transaction, meeting: MeetingFacts, title: str, words: str = "") -> Links:
    """Return the links of an item that arrives without a form in which to ask about them."""
    return find_item_links(tx, NewBusiness(body=meeting.body.id, person=tx.act.person, wording=Wording(title, words)))


def find_line_links(tx: Transaction, meeting: MeetingFacts, title: str, heading: str = "") -> Links:
    """Return the links of a line of an agenda, whose title may be one that comes up at every meeting."""
    new = NewBusiness(
        body=meeting.body.id, person=tx.act.person, wording=Wording(title), may_recur=True, heading=heading
    )
    return find_item_links(tx, new)


def find_numbered_heading(items: Sequence[AgendaItem], number: str) -> str:
    """Return the ID of the item that a new item with this number would be under, or ""."""
    return find_by_number(strip_marks(number), map_numbers(label_items(items))) or ""


def find_item_links(tx: Transaction, new: NewBusiness) -> Links:
    """Link an item to at most one matter, preferring one with interests. The Chair is asked about any others."""
    links = find_links(tx, replace(new, is_item=True))
    same = sorted(links.same, key=lambda earlier: not earlier.interests)
    others = (Doubt(earlier=earlier, denied=False, conflicted=False) for earlier in same[1:])
    return replace(links, same=tuple(same[:1]), doubts=(*links.doubts, *others))


def attempt_now(
    tx: Transaction, house: MeetingFacts, item: AgendaItem, decision_class: str, among: Sequence[Decision] | None = None
) -> int:
    """Return the attempt number for a motion under this item. `among` is as in `attempt_at`.

    It goes up by one if the matter was inquorate last time and the terms allow a lower quorum at the next meeting.
    """
    attempt, terms = attempt_at(tx, item, among), house.terms
    fallback = terms.quorum_of(terms.decision_class(decision_class), Channel.MEETING).fallback
    if attempt > 1 or fallback is None or not fallback.at_next_meeting:
        return attempt
    return attempt + _was_inquorate(tx, house, item, decision_class)


def _was_inquorate(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, decision_class: str) -> bool:
    """Return whether the matter's last vote was inquorate, or it was on the agenda of an inquorate last meeting."""
    before = tx.decision(put_before(tx, item))
    outcome = None if before is None else ended(tx, before)
    if outcome is not None:
        return outcome.result is Result.INQUORATE
    last = [previous for previous in list_held(tx, meeting.body.id) if previous.held_at < meeting.meeting.held_at][-1:]
    return any(
        stood_there(tx, previous, item)
        and not had_quorum(tx, meeting.terms, previous.id, meeting.holders, of=decision_class)
        for previous in last
    )


def check_carried_over(tx: Transaction, terms: Terms, item: AgendaItem) -> Finding | None:
    """Of the business that was carried over, only what is ordinary and was not reached can be removed."""
    if _is_carried_over(tx, item) and not _was_only_unreached(tx, item):
        return not_met(terms, "item-carried-over", "meeting")
    return check_remover(tx, terms, item)


def check_remover(tx: Transaction, terms: Terms, item: AgendaItem) -> Finding | None:
    """No one can remove carried-over business if they have an interest in it, its headings or its parts."""
    related = (item, *find_scope(tx, item).headings, *list_parts(tx.items(item.meeting), item.id))
    if _is_carried_over(tx, item) and any(has_interest(tx, other.matter, tx.act.person) for other in related):
        return not_met(terms, "removal-by-interested", "meeting")
    return None


def _is_carried_over(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether this is the only item here for a matter that an earlier meeting or vote left unfinished."""
    if item.kind is not ItemKind.MATTER:
        return False
    if any(other.meeting == item.meeting and is_listed(other) for other in _list_others(tx, item)):
        return False
    return (
        is_automatic(item) or bool(item.decision) or any(last.state in CARRIED for last in _list_earlier(tx, item)[-1:])
    )


def _was_only_unreached(tx: Transaction, item: AgendaItem) -> bool:
    """Return whether no meeting, vote or sub-committee has passed a matter on since it was last dealt with."""
    if item.decision or list_referrals(tx, item.matter):
        return False
    since = list(takewhile(lambda other: other.state is not ItemState.DONE, reversed(_list_earlier(tx, item))))
    from_below = {sent.item for sent in tx.sent_here(item.body)}
    if not (since or item.task) or not from_below.isdisjoint(other.id for other in (item, *since)):
        return False
    return all(
        (lies_ahead(other) or other.state is ItemState.NOT_TAKEN) and not list_motions(tx, other) for other in since
    )


def _list_others(tx: Transaction, item: AgendaItem) -> list[AgendaItem]:
    return [other for other in tx.matter_items(item.matter) if other.id != item.id and other.kind is item.kind]


def _list_earlier(tx: Transaction, item: AgendaItem) -> list[AgendaItem]:
    others = _list_others(tx, item)
    return [other for other in others if other.meeting != item.meeting and other.proposed_at <= item.proposed_at]
