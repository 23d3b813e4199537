"""Read what was entered for a motion, and how its recorder can change it while the meeting is open."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.services.common.fields import copy_details
from bot.services.console.ways import HANDS
from bot.services.corrections.business import list_own_votes
from bot.services.corrections.slips import is_slip
from bot.services.matters.shared_interests import list_item_interests
from bot.services.meetings.joined_matters import list_joins
from bot.services.meetings.tabling import AGREED, PutDecision
from bot.services.people.at_meeting import load_meeting, open_at, unfit_at
from bot.services.people.confidence import can_read_decision, is_item_hidden
from bot.services.read_models.corrected_items import list_applied
from bot.services.record.chosen_budget import NO_BUDGET
from bot.services.record.named_votes import was_agreed_without_count
from bot.services.record.outcomes import find_rescinded, list_motions
from bot.services.record.proposers import map_corrected_support
from bot.services.record.rules_input import load_facts
from storage.facts import DecisionState
from storage.facts.record_corrections import HowDecided, Preview, ResultChange

if TYPE_CHECKING:
    from bot.services.people.meeting_facts import ItemQuery, MeetingFacts
    from storage.facts import AgendaItem, Decision, Tabled
    from storage.transaction import Transaction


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
