"""Change or remove a decision from "Run meeting", and go back from a show of hands."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.core.answers import read_matter_answers
from bot.handlers.core.console_answers import redraw_console
from bot.handlers.core.context import get_meeting_below, get_position_below
from bot.handlers.core.meeting_answers import (
    confirm_meeting_form,
    open_meeting_modal,
    read_meeting_brief,
    refresh_parent_modal,
    respond_to_meeting_form,
)
from bot.handlers.core.motion_services import choose_service
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel
from bot.services.common.fields import FieldErrors
from bot.services.common.refusals import refuse_stale
from bot.services.console.entered_motions import list_entered, move_form
from bot.services.console.entering_again import (
    EnterAgain,
    RemoveMotion,
    enter_again,
    go_back_to_motion,
    remove_motion,
)
from bot.services.decisions.decision_types import fit_type_to_cost
from bot.services.meetings.tabling import DecisionPut
from bot.services.people.meeting_facts import ItemQuery
from bot.services.record.matter_links import FIELD_PREFIX
from bot.views.components import pages
from bot.views.console.change_decision import render_change_decision, write_cost
from bot.views.console.earlier_decisions import render_earlier_decisions
from bot.views.console.motions import suggest_class
from bot.views.console.position import Mode, Position
from bot.views.decisions.money import MONEY, commits
from bot.views.decisions.same_matter import render_question

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from typing import Any

    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.services.console.entered_motions import EnteredMotion
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from bot.views.components.blocks import Block


async def _read(desk: HandlerContext, tap: Interaction) -> tuple[list[EnteredMotion], MeetingBrief | None]:
    entries = await desk.read(list_entered, ItemQuery(act=tap.act, about=tap.value))
    return entries, await read_meeting_brief(desk, tap, entries[0].meeting) if entries else None


async def _render(desk: HandlerContext, tap: Interaction, questions: Sequence[Block] = ()) -> Mapping[str, Any]:
    entries, brief = await _read(desk, tap)
    words = await desk.words(tap)
    return (
        render_change_decision(entries, brief, words, questions)
        if brief
        else pages.receipt(words.say("slip-gone"), words)
    )


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    """The button names a motion, an item or the whole meeting."""
    if tap.value == tap.view.get("private_metadata"):
        await open_meeting_modal(desk, tap, render_earlier_decisions, "item")
    else:
        await desk.open_modal(tap, await _render(desk, tap))
    return None


async def save(desk: HandlerContext, tap: Interaction) -> Answer:
    entries, brief = await _read(desk, tap)
    words = await desk.words(tap)
    result: object
    if brief is not None and entries[0].can_enter_again:
        words = words.in_currency(brief.terms.currency)
        result = await desk.run(enter_again, _read_command(tap, entries[0], brief))
    else:  # It may have been announced while the form was open.
        result = await desk.run(refuse_stale, RemoveMotion(act=tap.act, decision=tap.value))
    if isinstance(result, Refusal) and result.finding.code == "step-changed":
        return {"response_action": "update", "view": await _render(desk, tap)}
    if isinstance(result, FieldErrors) and (questions := _list_questions(tap, result, words)):
        return {"response_action": "update", "view": await _render(desk, tap, questions)}
    key = "slip-changed" if isinstance(result, DecisionPut) and result.result else "slip-finish"
    meeting = get_meeting_below(tap)
    position = Position(Mode.ITEM, tap.entered("item")) if get_position_below(tap).mode else Position()
    if isinstance(result, Refusal | FieldErrors):
        return await respond_to_meeting_form(desk, tap, result, key, meeting)
    motion = result.decision if isinstance(result, DecisionPut) else ""
    return await confirm_meeting_form(desk, tap, words.say(key), meeting, position, motion=motion)


def _read_command(tap: Interaction, entry: EnteredMotion, brief: MeetingBrief) -> EnterAgain:
    """A motion that gains or loses its cost takes the type that fits. If there is a choice, its own step asks."""
    amount, money = tap.entered("amount").strip(), tap.entered(MONEY)
    kind = entry.form.decision_class
    if bool(amount) != entry.decision.names_spending and len(brief.terms.classes) > 1:
        kind = suggest_class(brief.terms, has_cost=bool(amount))
    item = next((row.item for row in brief.items if row.item.id == tap.entered("item")), None)
    motion = replace(
        move_form(entry.form, item) if item else entry.form,
        text=tap.entered("text"),
        amount=amount,
        money=money,
        decision_class=kind and fit_type_to_cost(brief.terms, Channel.MEETING, kind, amount, money),
        same_matter=read_matter_answers(tap),
    )
    chosen = choose_service(brief.terms, motion, tap.entered("how")) if kind else None
    service, motion = chosen or (None, motion)
    return EnterAgain(act=tap.act, decision=entry.decision.id, service=service, motion=motion)


def _list_questions(tap: Interaction, result: FieldErrors, words: Words) -> list[Block]:
    """Return any new questions, followed by those that the form already has above its wording."""
    shown = [block.get("block_id") for block in tap.view["blocks"]]
    new: list[Block] = []
    for name, finding in result.errors.items():
        if name == MONEY and name not in shown:
            new.append(commits(finding, words))
        elif name.startswith(FIELD_PREFIX) and name not in shown:
            new += render_question(name, finding, words)
    return [*new, *tap.view["blocks"][: shown.index("text")]] if new else []


async def remove(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(remove_motion, RemoveMotion(act=tap.act_on_page, decision=tap.value))
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await _render(desk, tap))
        return None
    words = await desk.words(tap)
    await refresh_parent_modal(desk, tap, words.say("slip-removed"), get_meeting_below(tap))
    await desk.update_modal(tap, pages.receipt(words.say("slip-removed"), words))
    return None


async def leave_hands(desk: HandlerContext, tap: Interaction) -> Answer:
    brief = await read_meeting_brief(desk, tap, str(tap.view.get("private_metadata", "")))
    words = await desk.words(tap)
    notice = ""
    if brief is not None and brief.open_votes and (motion := brief.open_votes[0].decision).id == tap.value:
        command = RemoveMotion(act=tap.act_on_page, decision=motion.id, cost=write_cost(motion, brief, words))
        if isinstance(await desk.run(go_back_to_motion, command), Refusal):
            notice = words.say("slip-back-refused")
    await redraw_console(desk, tap, done=notice)
    return None


ACTIONS = {"console.change": open_form, "console.remove-decision": remove, "console.leave-hands": leave_hands}
VIEWS = {"console.change": save}
