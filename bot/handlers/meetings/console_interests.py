"""Record, from "Run meeting", an interest that a member declared aloud."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import (
    make_meeting_handler,
    open_meeting_modal,
    refresh_parent_modal,
    respond_to_meeting_form,
)
from bot.handlers.core.out_of_date import answer_out_of_date
from bot.handlers.core.stored_minutes import backdate_interest_and_store
from bot.handlers.meetings.correcting import respond_to_draft
from bot.rules.facts.record import Ruling
from bot.services.conflicts.recording import (
    ConfirmLateInterest,
    InterestRecorded,
    RecordInterest,
    confirm_late_interest,
    record_interest,
)
from bot.services.corrections.drafts import CorrectionsSaved, Drafted
from bot.services.corrections.interest_changes import ChangeRecordedInterest, change_recorded_interest
from bot.services.corrections.late_entries import BackdateInterest
from bot.text import person
from bot.views.console.interest_form import BEFORE, NONE, WHEN, render_change, render_declarer, render_when


async def submit_interest(desk: HandlerContext, tap: Interaction) -> Answer:
    if WHEN in tap.all_entered:
        return await _submit_when(desk, tap)
    if "kind" not in tap.all_entered:  # The form once only named a member.
        return await answer_out_of_date(desk, tap)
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
    if result.is_after_decision:
        words = await desk.words(tap)
        await refresh_parent_modal(desk, tap, words.say("console-interest-done.late"))
        return {"response_action": "update", "view": render_when(tap.value, command.item, command.person, words)}
    key = _choose_confirmation(result, tap.act.person)
    return await respond_to_meeting_form(desk, tap, result, key, who=person(result.asked or command.person))


async def _submit_when(desk: HandlerContext, tap: Interaction) -> Answer:
    """Count the item again if the member stood back before its decision."""
    when, _, about = tap.entered(WHEN).partition(" ")
    item, _, member = about.partition(" ")
    if when != BEFORE:
        await desk.run(confirm_late_interest, ConfirmLateInterest(act=tap.act, item=item, person=member))
        return await respond_to_meeting_form(desk, tap, None, "console-interest-done.late")
    reason = (await desk.words(tap)).say("console-when-before.reason")
    command = BackdateInterest(act=tap.act, item=item, person=member, reason=reason)
    result = await desk.run(backdate_interest_and_store, command)
    if isinstance(result, Drafted):
        return await respond_to_draft(desk, tap, result, result.meeting)
    is_waiting = isinstance(result, CorrectionsSaved) and result.is_waiting
    key = "console-interest-done.to-confirm" if is_waiting else "console-interest-done.recounted"
    return await respond_to_meeting_form(desk, tap, result, key, who=person(member))


async def open_change(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, conflict = tap.value.partition(" ")
    await open_meeting_modal(desk, replace(tap, value=meeting), partial(render_change, conflict=conflict), "item")
    return None


async def submit_change(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, conflict = tap.value.partition(" ")
    command = ChangeRecordedInterest(
        act=tap.act,
        conflict=conflict,
        item=tap.entered("item"),
        person=tap.entered("member"),
        kind=tap.entered("kind"),
        nature=tap.entered("nature"),
        ruling=None if tap.entered("ruling") == NONE else Ruling(tap.entered("ruling")),
    )
    return await respond_to_draft(desk, tap, await desk.run(change_recorded_interest, command), meeting)


def _choose_confirmation(result: InterestRecorded, recorder: str) -> str:
    if result.asked not in (None, recorder):
        return "console-interest-done.waiting"
    return "console-interest-done.again" if result.was_declared else "console-interest-done"


ACTIONS = {"console.declare": make_meeting_handler(render_declarer, "item"), "console.change-interest": open_change}
VIEWS = {"console.declare": submit_interest, "console.change-interest": submit_change}
