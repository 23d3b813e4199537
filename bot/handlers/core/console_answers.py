"""Renders the "Run meeting" screen from the current facts, in answer to any request."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.handlers.core.context import get_meeting_below, get_position_below
from bot.rules.facts.findings import Refusal
from bot.services.console.reading import read_console
from bot.services.console.steps import Stage
from bot.services.people.meeting_facts import MeetingQuery
from bot.views.components import pages
from bot.views.components.boxes import read_boxes
from bot.views.console.parts import Entered
from bot.views.console.position import Mode, Position
from bot.views.console.screen import read_position, read_step, render_console
from bot.views.console.write_up import render_write_up, resolve_position
from bot.views.meetings.show_of_hands import read_show_of_hands
from bot.views.votes.refused import knowing

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.handlers.core.context import HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.views.components.blocks import Block


def read_entered(tap: Interaction) -> Entered:
    return Entered(values=tap.all_entered, hands=read_show_of_hands(tap.view), nonce=read_step(tap.view)[1])


def find_position(tap: Interaction) -> Position:
    """Return where the reader was in the screen. If they are only now opening it, a write-up starts on its agenda."""
    if read_step(tap.view)[0]:
        return read_position(tap.view)
    return get_position_below(tap) if get_meeting_below(tap) else Position(Mode.AGENDA)


async def render_current(
    desk: HandlerContext,
    tap: Interaction,
    result: object = None,
    *,
    done: str = "",
    meeting: str = "",
    entered: Entered | None = None,
    position: Position | None = None,
    preset: Mapping[str, str] | None = None,
) -> Block:
    """Render the meeting's current step, below the reason if `result` is a refusal, and otherwise below `done`.

    What the reader had entered is kept only if the step is still the one that they entered it for. `position`
    moves them within a write-up, and `preset` answers fields of the step there.
    """
    query = MeetingQuery(act=tap.act, meeting=meeting or tap.view.get("private_metadata", ""), channel=tap.channel)
    console, words = await desk.read(read_console, query), await desk.words(tap)
    if console is None:
        return pages.not_found(words)
    if isinstance(result, Refusal):
        named = knowing(words, console.meeting)
        explain = named.finding if tap.warning else named.reason  # With a warning, the notes were recorded.
        done = explain(result.finding, console.meeting.terms)
    done = "\n".join(filter(None, (done, tap.warning)))
    entered = (entered or read_entered(tap)) if read_step(tap.view)[0] == console.step.key else Entered()
    request = tap.act.request[:8]
    entered = replace(entered, nonce=entered.nonce or request, request=request, boxes=read_boxes(tap.view))
    position = resolve_position(console, position or find_position(tap))
    stage = console.step.stage if console.step.item == position.item else None
    if position.how and stage is Stage.MOTION:
        preset = preset or {"how": position.how}
    if stage not in (Stage.DECLARATIONS, Stage.RULING, Stage.CHAIR, Stage.LIST):
        position = replace(position, how="")
    entered = replace(entered, position=position, values=preset or entered.values)
    is_agenda = position.mode is Mode.AGENDA and console.step.stage is not Stage.START
    return (render_write_up if is_agenda else render_console)(console, words, entered, done)


async def redraw_console(desk: HandlerContext, tap: Interaction, result: object = None, *, done: str = "") -> bool:
    """Replace the open modal with the current step. Return False if it could not be shown."""
    return await desk.update_modal(tap, await render_current(desk, tap, result, done=done))
