"""Declaring a conflict on a decision or an agenda item, and the ruling of whoever presides."""

from __future__ import annotations

from bot.handlers.core.answers import make_modal_handler, respond_to_form
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import RUN, refresh_current_modal, respond_to_meeting_form
from bot.handlers.votes.open_votes import (
    declare_on_chosen_votes,
    list_chosen_votes,
    read_open_votes,
    respond_with_receipt,
)
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.common.fields import FieldErrors
from bot.services.conflicts.abstaining import AskedToAbstain, AskToAbstain, ask_to_abstain
from bot.services.conflicts.changed_rulings import ChangeRuling, RulingQuery, change_ruling, find_ruling_to_change
from bot.services.conflicts.items_ahead import ItemsQuery, items_to_declare_on
from bot.services.conflicts.on_decisions import (
    ConflictDeclared,
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.conflicts.on_items import (
    DeclareOnItem,
    ItemConflictDeclared,
    RuleOnItem,
    declare_on_item,
    rule_on_item,
)
from bot.services.people.meeting_facts import ItemQuery
from bot.services.read_models.meeting import meeting_of_item
from bot.services.read_models.register import BriefQuery, brief
from bot.text import Words, person
from bot.views.components import fields, pages
from bot.views.meetings import item_conflicts
from bot.views.votes import abstaining, decision_forms, earlier_rulings, rulings

_RULINGS = {f"conflict.rule.{ruling.value}": ruling for ruling in Ruling}


def _votes(tap: Interaction) -> bool:
    """Whether somebody who declares a conflict votes all the same; asked only where the terms leave it to them."""
    return fields.VOTES.get(tap.entered("votes"), False)


async def declare(desk: HandlerContext, tap: Interaction) -> Answer:
    facts = {name: tap.entered(name) for name in ("kind", "nature")}
    command = DeclareConflict(act=tap.act, decision=tap.value, votes=_votes(tap), **facts)
    result = await desk.run(declare_conflict, command)
    if not isinstance(result, ConflictDeclared):
        return await respond_to_form(desk, tap, result, "")
    if result.ruling is not None:
        words = await desk.words(tap)
        return await respond_with_receipt(desk, tap, [words.say(f"own-ruling-done-{result.ruling.value}")])
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, reader=tap.act.person, outlook=False))
    said = await desk.words(tap)
    told = rulings.declared(result.asked, result.asked_as, about.terms if about else None, said)
    return await respond_with_receipt(desk, tap, [told])


async def rule(desk: HandlerContext, tap: Interaction) -> Answer:
    ruling = _RULINGS[tap.name]
    if await _ask_for_reason(desk, tap, ruling):
        return None
    on_run_meeting = tap.view.get("callback_id") == RUN
    act = tap.act_on_page if on_run_meeting else tap.act
    result = await desk.run(rule_on_conflict, RuleOnConflict(act=act, conflict=tap.value, ruling=ruling))
    if on_run_meeting:
        await refresh_current_modal(desk, tap, result, "run-ruling-done")
    return None


async def _ask_for_reason(desk: HandlerContext, tap: Interaction, ruling: Ruling) -> bool:
    """Open the form if this tap would change a ruling from an earlier occasion, and return whether it was opened."""
    current = await desk.read(find_ruling_to_change, RulingQuery(act=tap.act, conflict=tap.value))
    if current is None or not current.needs_reason or current.ruling is ruling:
        return False
    await desk.open_modal(tap, earlier_rulings.render_form(current, await desk.words(tap)))
    return True


async def open_ruling_form(desk: HandlerContext, tap: Interaction) -> Answer:
    current = await desk.read(find_ruling_to_change, RulingQuery(act=tap.act, conflict=tap.value))
    await desk.open_modal(tap, earlier_rulings.render_form(current, await desk.words(tap)))
    return None


async def submit_ruling_form(desk: HandlerContext, tap: Interaction) -> Answer:
    ruling = _RULINGS.get(f"conflict.rule.{tap.entered('ruling')}")
    if ruling is None:
        return {"response_action": "errors", "errors": {"ruling": (await desk.words(tap)).say("change-ruling-choose")}}
    command = ChangeRuling(act=tap.act, conflict=tap.value, ruling=ruling, reason=tap.entered("reason"))
    return await respond_to_form(desk, tap, await desk.run(change_ruling, command), "change-ruling-done")


_ITEM_RULINGS = {f"item.rule.{ruling.value}": ruling for ruling in Ruling}


async def ask_for_item(desk: HandlerContext, tap: Interaction) -> Answer:
    """`/quorate declare item`, or the button below an agenda: the form with the items of the meetings ahead."""
    items = await desk.read(items_to_declare_on, ItemsQuery(act=tap.act, meeting=tap.value, channel=tap.channel))
    await desk.open_modal(tap, item_conflicts.declaring(items, await desk.words(tap), await read_open_votes(desk, tap)))
    return None


async def declare_for_item(desk: HandlerContext, tap: Interaction) -> Answer:
    facts = {name: tap.entered(name) for name in ("item", "kind", "nature")}
    result = await desk.run(declare_on_item, DeclareOnItem(act=tap.act, votes=_votes(tap), **facts))
    if isinstance(result, FieldErrors) or (isinstance(result, Refusal) and not list_chosen_votes(tap)):
        return await respond_to_form(desk, tap, result, "")
    on_votes = await declare_on_chosen_votes(desk, tap)
    return await respond_with_receipt(
        desk, tap, [_describe_item_result(result, await desk.words(tap)), *on_votes.lines]
    )


def _describe_item_result(result: ItemConflictDeclared | Refusal, words: Words) -> str:
    if isinstance(result, Refusal):
        return words.finding(result.finding, None)
    if result.ruling is not None:
        return words.say(f"own-ruling-done-{result.ruling.value}")
    if result.asked is None:
        return words.say("item-declared-nobody")
    return words.say("item-declared-done", who=person(result.asked))


async def rule_for_item(desk: HandlerContext, tap: Interaction) -> Answer:
    ruling = _ITEM_RULINGS[tap.name]
    if not await _ask_for_reason(desk, tap, ruling):
        await desk.run(rule_on_item, RuleOnItem(act=tap.act, conflict=tap.value, ruling=ruling))
    return None


async def ask_abstain(desk: HandlerContext, tap: Interaction) -> Answer:
    """The form for whoever presides, about a decision or the agenda item that is being taken."""
    said = await desk.words(tap)
    found = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    if found is not None:
        seats = (seat.id for seat in found[0].terms.seats if seat.votes and seat.id not in found[1].recused)
        title = found[1].about.title if found[1].about else found[1].item.title
        await desk.open_modal(
            tap, abstaining.asking(tap.value, title, seats, found[0].terms, said.naming(found[0].held))
        )
        return None
    about = await desk.read(brief, BriefQuery(act=tap.act, decision=tap.value, reader=tap.act.person, outlook=False))
    if about is None:
        await desk.open_modal(tap, pages.not_found(said))
        return None
    voting = (one.seat for one in about.seats if not one.recused and one.seat in about.terms.voters)
    await desk.open_modal(tap, abstaining.asking(tap.value, about.title, voting, about.terms, said.naming(about.held)))
    return None


async def abstain(desk: HandlerContext, tap: Interaction) -> Answer:
    command = AskToAbstain(act=tap.act, about=tap.value, seat=tap.entered("seat"), reason=tap.entered("reason"))
    result = await desk.run(ask_to_abstain, command)
    found = await desk.read(meeting_of_item, ItemQuery(act=tap.act, about=tap.value))
    who = person(result.person) if isinstance(result, AskedToAbstain) else ""
    if found is not None:
        return await respond_to_meeting_form(desk, tap, result, "abstain-done", found[0].meeting.id, who=who)
    return await respond_to_form(desk, tap, result, "abstain-done", who=who)


ACTIONS = {
    "abstain.ask": ask_abstain,
    "conflict.declare": make_modal_handler(decision_forms.conflict),
    **dict.fromkeys(_RULINGS, rule),
    "item.conflict": ask_for_item,
    **dict.fromkeys(_ITEM_RULINGS, rule_for_item),
    "ruling.change": open_ruling_form,
}
VIEWS = {
    "abstain.ask": abstain,
    "conflict.declare": declare,
    "item.declare": declare_for_item,
    "ruling.change": submit_ruling_form,
}
