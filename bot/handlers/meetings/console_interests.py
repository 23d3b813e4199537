"""Record, from "Run meeting", an interest that a member declared aloud."""

from __future__ import annotations

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import make_meeting_handler, respond_to_meeting_form
from bot.handlers.votes.declaring import render_declaration
from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaration_options import DeclarationQuery
from bot.services.conflicts.recording import InterestRecorded, RecordInterest, record_interest
from bot.services.console.commands import AskToDeclare, ask_to_declare
from bot.text import person
from bot.views.console.interest_form import render_declarer
from bot.views.people.declaration_form import MEETING


async def submit_interest(desk: HandlerContext, tap: Interaction) -> Answer:
    if "kind" not in tap.all_entered:
        return await choose_declarer(desk, tap)
    command = RecordInterest(
        act=tap.act,
        item=tap.entered("item"),
        person=tap.entered("member"),
        kind=tap.entered("kind"),
        nature=tap.entered("nature"),
        ruling=Ruling(tap.entered("ruling")) if tap.entered("ruling") else None,
    )
    result = await desk.run(record_interest, command)
    if not isinstance(result, InterestRecorded):
        return await respond_to_meeting_form(desk, tap, result, "")
    key = _choose_confirmation(result, tap.act.person)
    return await respond_to_meeting_form(desk, tap, result, key, who=person(result.asked or command.person))


def _choose_confirmation(result: InterestRecorded, recorder: str) -> str:
    if result.asked not in (None, recorder):
        return "console-interest-done.waiting"
    if result.is_after_decision:
        return "console-interest-done.late"
    return "console-interest-done.again" if result.was_declared else "console-interest-done"


async def choose_declarer(desk: HandlerContext, tap: Interaction) -> Answer:
    """Submit 0.2.0's form, which only names a member. They declare the interest themselves, in their own form."""
    member = tap.entered("member")
    if member == tap.act.person:
        query, about = DeclarationQuery(act=tap.act, meeting=tap.value), {"about": f"{MEETING}:{tap.value}"}
        return {"response_action": "update", "view": await render_declaration(desk, tap, query, about)}
    result = await desk.run(ask_to_declare, AskToDeclare(act=tap.act, meeting=tap.value, person=member))
    return await respond_to_meeting_form(desk, tap, result, "console-declare-asked", who=person(member))


ACTIONS = {"console.declare": make_meeting_handler(render_declarer, "item")}
VIEWS = {"console.declare": submit_interest}
