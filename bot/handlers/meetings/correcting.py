"""Slack handlers for "Correct minutes": draft changes, save them, answer a request, reopen and settle."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.console_answers import render_current
from bot.handlers.core.meeting_answers import confirm_meeting_form, respond_to_meeting_form
from bot.handlers.core.stored_minutes import (
    answer_corrections_and_store,
    drop_correction_and_store,
    save_corrections_and_store,
    settle_and_store,
)
from bot.handlers.meetings.correcting_forms import read_change, read_number
from bot.rules.facts.findings import Refusal
from bot.services.common.fields import FieldErrors
from bot.services.corrections.drafts import (
    AcceptObjection,
    CorrectionsSaved,
    DiscardChange,
    Drafted,
    SaveCorrections,
    accept_objection,
    discard_change,
)
from bot.services.corrections.reopening import MeetingReopened
from bot.services.corrections.settling import DoubtSettled, SettleDoubt
from bot.services.corrections.waiting import AnswerCorrections, CorrectionsAnswered, DropCorrection
from bot.services.read_models.correcting import CorrectingQuery, read_correcting
from bot.views.components import pages
from bot.views.corrections import overview
from bot.views.corrections.forms import ChangeForm
from bot.views.corrections.settling import ACCEPT, render_doubt
from bot.views.corrections.wording import name_decision
from bot.views.votes import refused

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Any

    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import Act


async def _read(desk: HandlerContext, tap: Interaction, meeting: str) -> MeetingBrief | None:
    query = CorrectingQuery(act=tap.act, meeting=meeting, reader=tap.act.person, channel=tap.channel)
    return await desk.read(read_correcting, query)


async def _render(
    desk: HandlerContext,
    tap: Interaction,
    meeting: str,
    kind: str = "",
    entered: Mapping[str, str] | None = None,
    *,
    said: str = "",
) -> Mapping[str, Any]:
    """Render the form of one kind or, without one, the overview. Missing votes are asked for first."""
    brief, words = await _read(desk, tap, meeting), await desk.words(tap)
    if brief is None or brief.correcting is None:
        return pages.not_found(words)
    correcting = brief.correcting
    if correcting.problem is not None and (kind or not correcting.waiting.corrections):
        return pages.receipt(words.say(said), words) if said else refused.page(correcting.problem, brief, words)
    if kind and correcting.options is not None:
        return ChangeForm(brief, correcting.options, entered or {}, words).render(kind)
    return overview.render_overview(brief, words, words.say(said) if said else "")


async def _render_next(desk: HandlerContext, tap: Interaction, result: Drafted) -> Mapping[str, Any]:
    """After a draft has changed, ask for any votes that it needs, and otherwise show the preview."""
    kind = "votes" if result.needs_votes else ""
    return await _render(desk, tap, result.meeting, kind, said="correct-stale" if result.is_stale and not kind else "")


async def open_overview(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.open_modal(tap, await _render(desk, tap, tap.value))
    return None


async def go_back(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.update_modal(tap, await _render(desk, tap, tap.value))
    return None


async def open_form(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, kind, subject, *_ = (*tap.value.split(" "), "", "")
    await desk.update_modal(tap, await _render(desk, tap, meeting, kind, {"subject": subject}))
    return None


async def open_entry(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open one of the forms on top of "Run meeting"."""
    meeting, kind, subject, *_ = (*tap.value.split(" ", 2), "", "")
    await desk.open_modal(tap, await _render(desk, tap, meeting, kind, {"subject": subject}))
    return None


async def pick(desk: HandlerContext, tap: Interaction) -> Answer:
    """Redraw a form for the person or motion that was chosen in it. An answer about another motion is dropped."""
    meeting, _, kind = str(tap.view.get("private_metadata", "")).partition(" ")
    subject, how = tap.entered("subject"), tap.view.get("state", {}).get("values", {}).get("how", {})
    is_current = any(action.endswith(f"~{subject}") for action in how)
    entered = {"subject": subject, "how": tap.entered("how") if is_current else ""}
    await desk.update_modal(tap, await _render(desk, tap, meeting, kind, entered))
    return None


async def submit_change(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, kind = tap.value.partition(" ")
    brief = await _read(desk, tap, meeting)
    options = brief.correcting.options if brief is not None and brief.correcting is not None else None
    call = read_change(tap, meeting, kind, options) if options is not None else None
    if call is None:  # The form has not filled in yet, or the reader may no longer use it.
        return {"response_action": "update", "view": await _render(desk, tap, meeting, kind, tap.all_entered)}
    result = call if isinstance(call, FieldErrors) else await desk.run(*call)
    return await respond_to_draft(desk, tap, result, meeting)


async def respond_to_draft(desk: HandlerContext, tap: Interaction, result: object, meeting: str) -> Answer:
    """Close the form if its change was a slip. Otherwise go on to any missing votes, or the preview."""
    if isinstance(result, Drafted) and result.is_saved:
        done = await _describe_slip(desk, tap, result)
        return await confirm_meeting_form(desk, tap, done, meeting, motion=tap.entered("subject"))
    if isinstance(result, Drafted):
        return {"response_action": "update", "view": await _render_next(desk, tap, result)}
    if isinstance(result, MeetingReopened):
        return {"response_action": "update", "view": await render_current(desk, tap, meeting=meeting)}
    return await respond_to_meeting_form(desk, tap, result, "", meeting)


async def _describe_slip(desk: HandlerContext, tap: Interaction, slip: Drafted) -> str:
    """Confirm the change, and name any result that it altered, apart from the one that the form was about."""
    words = await desk.words(tap)
    others = [decision for decision in slip.changed_results if decision != tap.entered("subject")]
    if others and (brief := await _read(desk, tap, slip.meeting)) is not None:
        return words.say("slip-changed-results", count=len(others), first=name_decision(brief, others[0], words))
    return words.say("slip-changed")


async def _show_draft(desk: HandlerContext, tap: Interaction, result: object) -> Answer:
    if isinstance(result, Drafted):
        await desk.update_modal(tap, await _render_next(desk, tap, result))
    elif isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
    return None


async def discard(desk: HandlerContext, tap: Interaction) -> Answer:
    command = DiscardChange(act=tap.act_on_page, correction=tap.value)
    return await _show_draft(desk, tap, await desk.run(discard_change, command))


async def accept(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, key = tap.value.partition(" ")
    command = AcceptObjection(act=tap.act_on_page, meeting=meeting, key=key)
    return await _show_draft(desk, tap, await desk.run(accept_objection, command))


async def save(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, shown = tap.value.partition(" ")
    command = SaveCorrections(act=tap.act, meeting=meeting, reason=tap.entered("reason"), shown=shown)
    result = await desk.run(save_corrections_and_store, command)
    if isinstance(result, Drafted):
        return {"response_action": "update", "view": await _render_next(desk, tap, result)}
    key = "correct-saved-waiting" if isinstance(result, CorrectionsSaved) and result.is_waiting else "correct-saved"
    return await respond_to_meeting_form(desk, tap, result, key, meeting)


async def _show_answer(desk: HandlerContext, tap: Interaction, result: object, key: str) -> Answer:
    """A request is redrawn by the outbox, and a refusal of one arrives as a message."""
    if tap.view.get("type") == "modal" and isinstance(result, CorrectionsAnswered):
        await desk.update_modal(tap, await _render(desk, tap, result.meeting, said=key))
    elif tap.view.get("type") == "modal" and isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
    return None


def _get_act(tap: Interaction) -> Act:
    return tap.act_on_page if tap.view.get("type") == "modal" else tap.act


async def confirm(desk: HandlerContext, tap: Interaction, *, agrees: bool = True) -> Answer:
    meeting, _, shown = tap.value.partition(" ")
    command = AnswerCorrections(act=_get_act(tap), meeting=meeting, shown=shown, agrees=agrees)
    return await _show_answer(desk, tap, await desk.run(answer_corrections_and_store, command), "correct-answered")


async def oppose(desk: HandlerContext, tap: Interaction) -> Answer:
    return await confirm(desk, tap, agrees=False)


async def drop(desk: HandlerContext, tap: Interaction) -> Answer:
    result = await desk.run(drop_correction_and_store, DropCorrection(act=_get_act(tap), correction=tap.value))
    return await _show_answer(desk, tap, result, "correct-dropped")


async def open_doubt(desk: HandlerContext, tap: Interaction) -> Answer:
    """Open the first doubt that the meeting in progress can settle about the meeting whose ID is the button's value."""
    brief, words = await _read(desk, tap, tap.value), await desk.words(tap)
    options = brief.correcting.options if brief is not None and brief.correcting is not None else None
    if brief is None or options is None or not options.doubts:
        await desk.open_modal(tap, pages.receipt(words.say("settle-nothing"), words))
    elif options.settling_problem is not None:
        await desk.open_modal(tap, refused.page(options.settling_problem, brief, words))
    else:
        await desk.open_modal(tap, render_doubt(brief, options.doubts[0], words))
    return None


async def settle(desk: HandlerContext, tap: Interaction) -> Answer:
    meeting, _, key = tap.value.partition(" ")
    command = SettleDoubt(
        act=tap.act,
        meeting=meeting,
        key=key,
        accepts=tap.entered("answer") == ACCEPT,
        votes=read_number(tap.entered("votes")),
        note=tap.entered("note"),
    )
    result = await desk.run(settle_and_store, command)
    shown = result.by_meeting if isinstance(result, DoubtSettled) else meeting
    return await respond_to_meeting_form(desk, tap, result, "settle-doubt-done", shown)


ACTIONS = {
    "correct.open": open_overview,
    "correct.back": go_back,
    "correct.form": open_form,
    "correct.entry": open_entry,
    "correct.pick": pick,
    "correct.discard": discard,
    "correct.accept": accept,
    "correct.confirm": confirm,
    "correct.oppose": oppose,
    "correct.drop": drop,
    "correct.settle": open_doubt,
}
VIEWS = {"correct.save": save, "correct.change": submit_change, "correct.settle": settle}
