"""The "Change decision" form, which opens from an item while its meeting is open."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.decisions.funding import sum_written
from bot.services.meetings.running import can_reopen
from bot.text import own
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, row_button, section
from bot.views.components.form import Field
from bot.views.console.motions import SLACK
from bot.views.console.parts import render_quote
from bot.views.console.screen import number_item
from bot.views.meetings.forms import AMOUNT, TEXT, list_way_choices
from storage.facts import ItemKind, ItemState

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.console.entered_motions import EnteredMotion
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Decision

CALLBACK = "console.change"
MAX_LISTED, MAX_WORDING = 90, 100


def render_change_decision(
    entries: Sequence[EnteredMotion], brief: MeetingBrief, words: Words, questions: Sequence[Block] = ()
) -> Block:
    """`questions` are those that the new wording or cost has raised."""
    words = words.naming(brief.held).in_currency(brief.terms.currency)
    entry = entries[0]
    submit = ""
    if len(entries) > 1:
        blocks = [
            section(words.say("slip-which")),
            *(_offer(other.decision, brief, words) for other in entries[-MAX_LISTED:]),
        ]
    elif entry.can_enter_again:
        blocks = [*questions, *_ask_again(entry, brief, words), *_offer_removal(entry, brief, words)]
        submit = words.say("submit-save")
    else:
        blocks = [
            render_quote(entry.decision.text),
            *_offer_corrections(entry, words),
            *_offer_removal(entry, brief, words),
        ]
    return form.modal(
        CALLBACK,
        words.say("change-decision"),
        blocks,
        close=words.say("close-page"),
        submit=submit,
        about=entry.form.item if len(entries) > 1 else entry.decision.id,
    )


def write_cost(motion: Decision, brief: MeetingBrief, words: Words) -> str:
    """Return a motion's cost as it would be typed."""
    return words.say("cost-not-stated") if motion.lacks_cost else sum_written(motion.amount_pence, brief.terms.currency)


def _offer(motion: Decision, brief: MeetingBrief, words: Words) -> Block:
    wording = own(motion.text, MAX_WORDING)
    return section(
        wording,
        write_cost(motion, brief, words),
        accessory=row_button("console.change", "change-decision", motion.id, wording, words),
    )


def _ask_again(entry: EnteredMotion, brief: MeetingBrief, words: Words) -> list[Block]:
    offered = (item for _, item in brief.agenda if item.item.id == entry.form.item or _takes_motion(item))
    items = [(item.item.id, number_item(item, brief, words)) for item in offered]
    ways = [way for way in list_way_choices(brief, words) if way[0] != SLACK]
    cost = Field(name="amount", label=words.say("open-amount"), optional=True)
    return [
        form.typed(Field(name="text", label=words.say("put-text")), entered=entry.decision.text, lines=True, most=TEXT),
        form.typed(cost, entered=write_cost(entry.decision, brief, words), most=AMOUNT),
        form.picked(
            Field(name="how", label=words.say("consensus-asked"), hint=words.say("slip-count-next")),
            ways,
            entered=entry.way,
        ),
        form.chosen(Field(name="item", label=words.say("slip-item")), items, entered=entry.form.item, most=len(items)),
    ]


def _takes_motion(entry: ItemBrief) -> bool:
    is_open = entry.item.state is ItemState.ACCEPTED or can_reopen(entry.item, (put.outcome for put in entry.put))
    return is_open and entry.item.kind is ItemKind.MATTER and not entry.is_withheld


def _offer_corrections(entry: EnteredMotion, words: Words) -> list[Block]:
    rows = []
    for kind in ("result", "support") if entry.has_own_votes else ("result", "wording", "support"):
        what = words.say(f"correct-what-{kind}")
        value = f"{entry.meeting} {kind} {entry.decision.id}"
        rows.append(section(what, accessory=row_button("correct.entry", "button-correct", value, what, words)))
    return rows


def _offer_removal(entry: EnteredMotion, brief: MeetingBrief, words: Words) -> list[Block]:
    if not entry.is_slip:
        return [context(words.say("slip-is-correction"))]
    remove = button("console.remove-decision", words.say("slip-remove"), entry.decision.id)
    moving = [] if entry.can_enter_again else [context(words.say("slip-enter-again"))]
    has_notes = any(row.item.note for row in brief.items if row.item.id == entry.form.item)
    notes = [section(words.say("slip-notes-stay"))] if has_notes else []
    return [*notes, actions("remove", remove), *moving, context(words.say("slip-unsent"))]
