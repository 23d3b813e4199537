"""Take back a motion that was entered wrongly, and enter it again through the same services as the first time."""

from collections.abc import Callable
from dataclasses import dataclass, replace

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.items import list_applied
from bot.services.checks.fields import FieldErrors, copy_details
from bot.services.console.commands import OpenItem, ProgressSet, SetProgress, open_item, set_progress
from bot.services.console.notes import TypedHands, preset_hands
from bot.services.console.steps import HANDS, Stage, find_step
from bot.services.corrections.confirming import put_slip_right
from bot.services.corrections.drafts import build_draft, load_for_correction
from bot.services.corrections.meeting_record import list_own_votes, map_choices
from bot.services.corrections.slips import is_slip
from bot.services.ledger.spending import NO_BUDGET
from bot.services.matters.interests import list_item_interests
from bot.services.meetings.motions import AGREED, DecisionPut, PutDecision
from bot.services.meetings.same_matter import list_joins, list_safeguarded_matters
from bot.services.meetings.write_up_attendance import keep_list
from bot.services.participants.confidentiality import can_read_decision, is_item_hidden
from bot.services.participants.meeting_facts import ItemQuery, MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, open_at, unfit_at
from bot.services.results.earlier_matters import FIELD_PREFIX
from bot.services.results.facts import DecisionFacts
from bot.services.results.how_reached import is_recorded_vote, map_corrected_support, was_agreed_without_count
from bot.services.results.outcomes import find_rescinded, list_motions
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.refusals import refuse_unknown
from bot.services.votes.show_of_hands import NO_VOTE, HandsEntered, HandsQuery, find_count_form, find_show_of_hands
from storage.facts import Act, AgendaItem, Decision, DecisionState, Tabled
from storage.facts.record_corrections import HowDecided, Preview, ResultChange
from storage.queries.inbox import service_result
from storage.transaction import Transaction

_FORM_FIELDS = ("text", "amount", "money", FIELD_PREFIX)
"""What "Change decision" can ask about. Any other question is left to the item's own steps."""


@dataclass(frozen=True, slots=True, kw_only=True)
class EnteredMotion:
    meeting: str
    decision: Decision
    form: PutDecision
    """The answers that put it, except for its cost."""
    way: str
    is_slip: bool
    can_enter_again: bool
    has_own_votes: bool = False


def list_entered(tx: Transaction, query: ItemQuery) -> list[EnteredMotion]:
    """List an item's decided motions that the actor may read. With a motion's ID, list only that one."""
    named = tx.tabled(query.about)
    item = tx.item(named.item if named else query.about)
    meeting = load_meeting(tx, item.meeting, lock=False) if item else None
    person = tx.act.person
    if item is None or meeting is None or unfit_at(tx, "item", meeting, person) or is_item_hidden(tx, item.id, person):
        return []
    return [
        _describe(tx, meeting, item, motion, tabled)
        for motion in list_motions(tx, item)
        if query.about in (item.id, motion.id) and motion.state is DecisionState.CLOSED
        if can_read_decision(tx, motion, person) and (tabled := tx.tabled(motion.id))
    ]


def _describe(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, motion: Decision, tabled: Tabled
) -> EnteredMotion:
    facts = load_facts(tx, motion)
    is_uncounted = was_agreed_without_count(tx, motion) if motion.correction else tabled.counted is False
    can_remove = is_slip(tx, meeting, [ResultChange(decision=motion.id, how=HowDecided.NOT_PUT)], Preview())
    return EnteredMotion(
        meeting=item.meeting,
        decision=motion,
        form=_drop_joined(tx, item, motion, _rebuild_form(tx, meeting, motion, tabled)),
        way=AGREED if is_uncounted or (facts.room and facts.room.agreed) else HANDS,
        is_slip=can_remove,
        can_enter_again=can_remove and is_meeting_as_it_was(tx, meeting, item, motion),
        has_own_votes=bool(list_own_votes(tx, facts)),
    )


def is_meeting_as_it_was(tx: Transaction, meeting: MeetingFacts, item: AgendaItem, motion: Decision) -> bool:
    """Return whether a motion that was put now would have this one's voters, chair, rulings and place in its item."""
    if motion.closed_at is None or open_at(tx, item.meeting) or tx.matter_decisions(motion.matter)[-1].id != motion.id:
        return False
    if any(meeting.holders.get(elector.seat) != elector.person for elector in tx.electorate(motion.id)):
        return False
    moments = [chairing.at for chairing in tx.chairings(item.meeting) if chairing.item in (None, item.id)]
    moments += [interest.ruled_at or interest.declared_at for interest in list_item_interests(tx, item)]
    there = tx.present_seats(item.meeting, until=motion.closed_at)
    return there == meeting.there and all(moment <= motion.closed_at for moment in moments)


def _rebuild_form(tx: Transaction, meeting: MeetingFacts, motion: Decision, tabled: Tabled) -> PutDecision:
    funding = tx.funding(motion)
    rescinded = find_rescinded(tx, motion)
    corrected = map_corrected_support(list_applied(tx, meeting.sitting))
    supporters = corrected.get(motion.id, tuple((tabled.supported_by or "").split(",")))
    budget = funding.budget if funding and funding.budget else NO_BUDGET
    return PutDecision(
        act=tx.act,
        item=tabled.item,
        title=motion.own_title,
        text=motion.text,
        decision_class=motion.decision_class,
        budget=budget if motion.amount_pence else "",
        project=funding.project if funding else "",
        **copy_details(motion),
        looked_at=tabled.looked_at or "",
        supported_by=supporters or ("",),
        replaces=rescinded.id if rescinded else motion.again_of or "",
        rescinds=rescinded is not None,
        is_different_question=any(proxy.set_aside_by for proxy in tx.proxies(motion.id)),
        covers=tuple((tabled.covers or "").split()) if tabled.covers_chosen else None,
    )


def _drop_joined(tx: Transaction, item: AgendaItem, motion: Decision, form: PutDecision) -> PutDecision:
    """Removing a motion separates the matters that it joined, so what it replaces there is asked again."""
    for join in list_joins(tx, item, motion.id) if form.replaces else ():
        if join.was_in.get(form.replaces) != join.was_in[item.id]:
            return replace(form, replaces="", rescinds=False)
    return form


def move_form(form: PutDecision, item: AgendaItem) -> PutDecision:
    """Drop the answers that were about another item."""
    if form.item == item.id:
        return form
    return replace(
        form, item=item.id, papers=item.papers, replaces="", rescinds=False, is_different_question=False, covers=None
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class RemoveMotion:
    """`cost` is the motion's cost as it would be typed, for going back to it."""

    act: Act
    decision: str
    cost: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class EnterAgain:
    """Replace `decision` by running `service` with `motion`. With no service, stop at the motion's step."""

    act: Act
    decision: str
    service: Callable[[Transaction, PutDecision], object] | None
    motion: PutDecision


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MotionRemoved:
    item: str


def remove_motion(tx: Transaction, command: RemoveMotion) -> MotionRemoved | Refusal:
    tabled = tx.tabled(command.decision)
    if tabled is None:
        return refuse_unknown("no-such-decision")
    meeting = load_for_correction(tx, tabled.meeting)
    if isinstance(meeting, Refusal):
        return meeting
    motion = tx.lock_decision(command.decision, exclusive=True)
    draft = build_draft(tx, meeting.meeting, ResultChange(decision=command.decision, how=HowDecided.NOT_PUT))
    if motion is None or motion.state is DecisionState.WITHDRAWN or not put_slip_right(tx, meeting, [draft]):
        return refuse_unknown("step-changed")
    return MotionRemoved(item=tabled.item)


def go_back_to_motion(tx: Transaction, command: RemoveMotion) -> MotionRemoved | Refusal:
    """Leave a show of hands that has not been entered, and offer the motion's wording and cost again."""
    motion = tx.decision(command.decision)
    if motion is None or motion.state is not DecisionState.OPEN:
        return refuse_unknown("step-changed")
    removed = remove_motion(tx, command)
    if isinstance(removed, MotionRemoved):
        tx.update_item(
            removed.item, progress=Stage.DISCUSSION.value, motion_text=str(motion.text), motion_cost=command.cost
        )
    return removed


def enter_again(tx: Transaction, command: EnterAgain) -> DecisionPut | ProgressSet | Refusal | FieldErrors:
    """After a refusal or an error, the earlier entry stands."""
    tabled = tx.tabled(command.decision)
    if tabled is None or tx.lock_meeting(tabled.meeting) is None:
        return refuse_unknown("no-such-decision")
    with tx.rehearse() as trial:
        result = _replace(trial, command, tabled.item)
    return result if isinstance(result, Refusal | FieldErrors) else _replace(tx, command, tabled.item)


def _replace(tx: Transaction, command: EnterAgain, under: str) -> DecisionPut | ProgressSet | Refusal | FieldErrors:
    earlier = tx.decision(command.decision)
    item = tx.item(under)
    meeting = load_meeting(tx, item.meeting) if item else None
    if earlier is None or item is None or meeting is None or not is_meeting_as_it_was(tx, meeting, item, earlier):
        return refuse_unknown("step-changed")
    facts = load_facts(tx, earlier)
    is_recorded = is_recorded_vote(tx, earlier)
    if command.motion.item == item.id:  # A matter that is named with no answer is asked about, whatever the wording.
        answers = {**dict.fromkeys(list_safeguarded_matters(tx, item, earlier.id), ""), **command.motion.same_matter}
        command = replace(command, motion=replace(command.motion, same_matter=answers))
    if isinstance(removed := remove_motion(tx, RemoveMotion(act=command.act, decision=earlier.id)), Refusal):
        return removed
    if command.motion.item == item.id:  # It keeps its place in the order in which items were taken.
        tx.update_item(item.id, first_settled_at=item.first_settled_at or item.settled_at)
    result = _put(tx, command, item.meeting, is_same_item=command.motion.item == item.id)
    if isinstance(result, DecisionPut) and not result.result:
        hands = _copy_hands(tx, facts, result.decision, is_recorded=is_recorded)
        preset_hands(tx, item.meeting, command.motion.item, result.decision, hands)
    return result


def _put(
    tx: Transaction, command: EnterAgain, ident: str, *, is_same_item: bool
) -> DecisionPut | ProgressSet | Refusal | FieldErrors:
    act, motion = command.act, command.motion
    if isinstance(opened := open_item(tx, OpenItem(act=act, item=motion.item)), Refusal):
        return opened
    if is_same_item and (item := tx.item(motion.item)) and (meeting := load_meeting(tx, ident)):
        keep_list(tx, meeting, item)
    waiting = set_progress(
        tx, SetProgress(act=act, item=motion.item, stage=Stage.MOTION, text=motion.text, cost=motion.amount)
    )
    meeting = load_meeting(tx, ident)
    if not isinstance(waiting, ProgressSet) or meeting is None or command.service is None:
        return waiting
    if find_step(tx, meeting).stage is not Stage.MOTION:
        return waiting
    result = command.service(tx, motion)
    if isinstance(result, FieldErrors) and all(name.startswith(_FORM_FIELDS) for name in result.errors):
        return result
    return result if isinstance(result, DecisionPut | Refusal) else waiting


def _copy_hands(tx: Transaction, earlier: DecisionFacts, motion: str, *, is_recorded: bool) -> TypedHands:
    """Fill in the new show of hands from the earlier one, for the recorder to check or change."""
    blank = TypedHands(step="", numbers={}, names=HandsEntered())
    listed = find_show_of_hands(tx, HandsQuery(act=tx.act, decision=motion))
    if isinstance(listed, Refusal):
        return blank
    if earlier.unnamed is not None and (form := find_count_form(tx, listed)) is not None:
        figures = zip(Choice, earlier.unnamed.figures, strict=True)
        return replace(blank, numbers={form.name_field(side): str(count) for side, count in figures})
    choices = {seat: choice.value for (seat, _), choice in map_choices(earlier).items()}
    if not choices:
        return blank
    own = {hand.key: choices.get(hand.key, NO_VOTE) for hand in listed.hands if not hand.is_proxy}
    sides = set(own.values()) - {Choice.FOR.value}
    names = HandsEntered(
        fingerprint=listed.fingerprint,
        most=Choice.FOR.value,
        exceptions={side: tuple(key for key, choice in own.items() if choice == side) for side in sides},
        proxies={hand.key: choices.get(hand.key, NO_VOTE) for hand in listed.hands if hand.is_proxy},
        is_recorded=is_recorded,
    )
    return replace(blank, names=names)
