"""Show the check of a pasted agenda in the form that it was pasted into, and read the answers."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.handlers.core.check_step import rehearse
from bot.handlers.core.meeting_answers import respond_to_meeting_form
from bot.services.common.fields import FieldErrors
from bot.services.meetings.agenda_check import (
    PART_TWO_REASON,
    ROLE_PREFIX,
    ROLES,
    ROW_PREFIX,
    UNCHECKED,
    LineAnswers,
)
from bot.services.meetings.agenda_editing import AddItems
from bot.services.meetings.drafts import DraftMeeting
from bot.services.read_models.agenda_check import describe_check
from bot.views.meetings.agenda_check import PAGES, START, add_check
from storage.facts.proposals import PART_TWO

if TYPE_CHECKING:
    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.rules.facts.findings import Finding
    from bot.services.meetings.calling import CallMeeting
    from bot.services.read_models.agenda_check import AgendaCheckBrief
    from bot.views.components.blocks import Block


def read_line_answers(tap: Interaction) -> LineAnswers:
    """Return the answers on this page of the check, with those that it carries from the other pages."""
    blocks = {block.get("block_id", ""): block for block in tap.view.get("blocks", ())}
    version = next((name.removeprefix(START) for name in blocks if name.startswith(START)), "")
    carried = blocks[PAGES]["elements"][0]["value"].partition(" ")[2] if PAGES in blocks else ""
    shown = {name.removeprefix(ROW_PREFIX): tap.entered(name) for name in blocks if name.startswith(ROW_PREFIX)}
    roles = {ROLE_PREFIX + line: role for role in ROLES for line in tap.entered(role).split(",") if line}
    return LineAnswers(
        version=version,
        chosen={**LineAnswers.decode(carried).chosen, **shown, **roles},
        part_two=tuple(filter(None, tap.entered(PART_TWO).split(","))),
        part_two_reason=tap.entered(PART_TWO_REASON),
    )


def find_shown_row(tap: Interaction) -> str:
    """Return the key of a row on the page of the check that is open, or "" if it has none."""
    return next((name.removeprefix(ROW_PREFIX) for name in tap.all_entered if name.startswith(ROW_PREFIX)), "")


async def ask_about_lines(
    desk: HandlerContext, tap: Interaction, command: AddItems | CallMeeting, result: object
) -> Answer:
    """Show the page of the check that the service's result calls for. Return None if it calls for none."""
    errors = result.errors if isinstance(result, FieldErrors) else {}
    wrong_rows = [name for name in errors if name.startswith(ROW_PREFIX)]
    if on_page := tap.all_entered.keys() & wrong_rows:
        shown = FieldErrors(errors={name: errors[name] for name in wrong_rows if name in on_page})
        return await respond_to_meeting_form(desk, tap, shown, "")
    if wrong_rows:
        view = await render_check(desk, tap, command, wrong_rows[0].removeprefix(ROW_PREFIX), errors[wrong_rows[0]])
    elif any(error.code == UNCHECKED for error in errors.values()):
        view = await render_check(desk, tap, command)
    else:
        return None
    return {"response_action": "update", "view": view} if view else None


async def render_check(
    desk: HandlerContext,
    tap: Interaction,
    command: AddItems | CallMeeting,
    showing: str = "",
    error: Finding | None = None,
) -> Block | None:
    """Render the open form with the page that has the row `showing`, and any error in that row."""
    brief = await rehearse(desk, describe_check, command)
    if brief is None:
        return None
    words = await desk.words(tap)
    answers = command.line_answers or LineAnswers()
    message = words.field_error(error, brief.meeting.terms) if error else ""
    submit = _name_button(command, brief)
    return add_check(tap.view, brief, answers, words, submit=submit, showing=showing, error=message)


def _name_button(command: AddItems | CallMeeting, brief: AgendaCheckBrief) -> str:
    if isinstance(command, AddItems):
        return "submit-add-items"
    if isinstance(command, DraftMeeting):
        return "submit-draft-meeting"
    return "submit-enter-meeting" if brief.check.meeting.sitting.outside_notice else "submit-call"
