"""Render the Minutes page, and the messages sent as minutes are drafted, circulated and approved."""

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING

from bot.services.common.visibility import Shown
from bot.services.read_models.as_recorded import list_awaited_under
from bot.text import Words, linked, own, person
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    Message,
    actions,
    button,
    context,
    paragraph,
    primary,
    rich,
    section,
    top_text,
)
from bot.views.components.files import file_button
from bot.views.components.form import modal
from bot.views.components.from_paper import block_of, blocks_of, lines_of
from bot.views.components.message_data import renders
from bot.views.components.pages import not_found, page
from bot.views.components.shortened import fit_in_modal
from bot.views.decisions.entries import describe_cost_answer
from bot.views.meetings.buttons import minutes_button
from bot.views.meetings.confidences import mark
from bot.views.meetings.meeting import heading, render_message
from bot.views.minutes.copies import copy_button, copying_blocks, copying_lines
from bot.views.minutes.notes import untranslated
from bot.views.minutes.own_file import list_download_buttons, own_file_button, render_file_status
from bot.views.papers.in_short import in_short
from bot.views.papers.minute_write_ups import describe_outside_approval
from bot.views.papers.stored_minutes import current_minutes

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

WHERE = 1_000
MAX_COST_ANSWERS = 20
MAX_NAMED = 60
"""The most motions whose titles fit in a summary."""
MAX_SUMMARY_BYTES = 3000
"""What a notification's text, and so an email, can hold besides the heading."""
WORDING_LIMITS = (2900, 1000, 600, 400, 300, 200, 150, 110, 80)
"""While a summary is too long, the wordings above each of these lengths in turn give way to their references."""
Data = Mapping[str, object]


def minutes_blocks(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the full minutes as Slack blocks, with the same content as the downloadable files."""
    return blocks_of(current_minutes(brief, words))


def minutes(brief: MeetingBrief, words: Words, said: str = "") -> Block:
    """Render the Minutes page with the buttons that the reader may use. `said` confirms the last action."""
    words = words.in_currency(brief.terms.currency)
    reader, state = brief.reader, brief.sitting.minutes.value
    if Shown.MINUTES not in brief.shown:
        return page(words, "minutes", [heading(brief, words), words.say("minutes-of-members")])
    if brief.meeting.earlier or (state == "none" and Shown.NOTES not in brief.shown):
        return page(words, "minutes", [heading(brief, words), *_explain_absence(brief, words)])
    blocks: list[Block] = []
    row: list[Block] = []
    closed = brief.sitting.state == "closed"
    if reader is not None and closed and not brief.sitting.has_approved_minutes:
        row += [correct_button(brief, words)] if reader.may_run else []
        if reader.may_run and state == "none":
            row.append(minutes_button("send", brief.meeting.id, words))
            blocks += [context(warning) for warning in untranslated(brief, words)]
        row += [own_file_button(brief.meeting.id, words)] if reader.may_run and brief.file is None else []
        if reader.belongs:
            row.append(button("minutes.correct", words.say("title-correct"), brief.meeting.id))
    if closed:
        row.append(file_button("minutes", brief.meeting.id, words))
    if reader is not None and reader.may_run and state == "approved" and brief.sitting.released_at is None:
        row.append(minutes_button("release", brief.meeting.id, words))
        blocks += [context(words.say("minutes-release-publishes"))] if brief.body.public else []
    if brief.sitting.released_at is not None:
        day = words.past(brief.sitting.released_at, brief.meeting.zone)
        blocks.append(rich(paragraph(words.say("minutes-released-on", day=day))))
    blocks += copying_blocks(brief, words)
    row += mark(brief, words) if closed else []
    if row:
        blocks.append(actions("minutes", *row))
    text = [*([context(said)] if said else []), *render_file_status(brief, words), *minutes_blocks(brief, words)]
    bound = [*fit_in_modal(text, BLOCKS_IN_MODAL - len(blocks), words.say("minutes-cut")), *blocks]
    return modal(
        "page.minutes", words.say("title-minutes"), bound, close=words.say("close-page"), about=brief.meeting.id
    )


def correct_button(brief: MeetingBrief, words: Words) -> Block:
    return button("correct.open", words.say("button-correct-minutes"), brief.meeting.id)


def _explain_absence(brief: MeetingBrief, words: Words) -> list[str]:
    """Say that the minutes are still being written, or where imported minutes can be read."""
    if not brief.meeting.earlier:
        return [words.say("minutes-being-written")]
    where = linked(own(brief.sitting.place, WHERE))
    text = words.say("minutes-before")
    return [text, words.say("minutes-before-where", where=where)] if where else [text]


@renders("minutes-ready")
def ready(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask the secretary, and the person who closed the meeting, to check and send the draft minutes."""
    meeting, state = brief.meeting.id, brief.sitting.minutes.value
    if outside := describe_outside_approval(brief, words):
        return render_message(brief, words, words.say("title-minutes"), [outside])
    if brief.reader is not None and not brief.reader.may_run:
        return render_message(brief, words, words.say("title-minutes"), [words.say("minutes-others")])
    lines, buttons = [], [button("minutes.show", words.say("title-minutes"), meeting)]
    upload = own_file_button(meeting, words, has_file=brief.file is not None)
    headline = f"headline-minutes-{state}"
    if state == "none":
        if any(map(list_awaited_under, brief.items)):
            lines.append(words.say("minutes-await-confirmation"))
        elif data.get("is_confirmed"):
            headline = "headline-minutes-confirmed"
        lines += untranslated(brief, words)
        buttons += [upload, primary(minutes_button("send", meeting, words)), correct_button(brief, words)]
    elif state == "draft":
        buttons += [correct_button(brief, words), *([upload] if brief.file is not None else [])]
    if brief.around.copying is not None and brief.around.copying.missing:
        lines += copying_lines(brief, words)[:1]
        buttons.append(copy_button(brief, words))
    buttons.append(file_button("minutes", meeting, words))
    if (check := brief.around.check) is not None:
        lines += [words.say("check-noted", check=check.words)] if check.noted else []
        buttons.append(button("minutes.code", words.say("title-verification-code"), meeting))
    return render_message(brief, words, words.say(headline), lines, buttons)


def render_verification_code(brief: MeetingBrief, words: Words) -> Block:
    """Render the page with a closed meeting's verification code, and the button that marks it as kept."""
    check = brief.around.check
    if check is None:
        return not_found(words)
    code = words.say("check-noted" if check.noted else "check-ask", check=check.words)
    view = page(words, "verification-code", [heading(brief, words), code, words.say("check-purpose")])
    if not check.noted:
        view["blocks"].append(actions("code", button("minutes.witness", words.say("button-witness"), brief.meeting.id)))
    return view


@renders("minutes-draft")
def draft(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Ask a member to check the draft minutes. Once they are approved, say so instead."""
    if brief.sitting.minutes == "approved":
        return approved(brief, data, words)
    if outside := describe_outside_approval(brief, words):
        return render_message(brief, words, words.say("title-minutes"), [outside])
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    correct = button("minutes.correct", words.say("title-correct"), brief.meeting.id)
    if download := list_download_buttons(brief, words):
        buttons = [*download, correct, show]
    else:
        buttons = [primary(show), correct, file_button("minutes", brief.meeting.id, words)]
    return render_message(brief, words, words.say("headline-check-minutes"), [words.say("minutes-please")], buttons)


@renders("minutes-approved")
def approved(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Announce that the minutes are approved."""
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    buttons = [show, *(list_download_buttons(brief, words) or [file_button("minutes", brief.meeting.id, words)])]
    return render_message(brief, words, words.say("headline-minutes-approved"), (), buttons)


@renders("meeting-over")
def over(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Give the channel a summary of the meeting, with the note of decisions to download."""
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    row = actions("minutes", file_button("note", brief.meeting.id, words), show)
    return render_summary(brief, words, words.say("headline-summary"), row)


def render_summary(brief: MeetingBrief, words: Words, headline: str, *rows: Block) -> Message:
    """Summarise a meeting. It names every motion if they fit, because most have no cards in the channel."""
    is_in_full = sum(len(item.put) or 1 for item in brief.items) <= MAX_NAMED
    for most in WORDING_LIMITS:
        summary = in_short(brief, words, is_abridged=not is_in_full, is_current=True, most=most)
        if len(" ".join(lines_of(summary)).encode()) <= MAX_SUMMARY_BYTES:
            break
    approved = (item.minutes_of for item in brief.items if item.minutes_approved and item.minutes_of)
    approvals = [words.say("summary-approved", date=words.past(held.held_at, held.zone)) for held in approved]
    text = [words.say("colon", label=headline, said=heading(brief, words)), *lines_of(summary), *approvals]
    blocks = [*render_message(brief, words, headline, approvals).blocks, block_of(summary)]
    return Message(top_text(text), [*blocks, *_render_cost_answers(brief, words), *rows])


def _render_cost_answers(brief: MeetingBrief, words: Words) -> list[Block]:
    """Show who said that a motion which names an amount involves no spending, as the form promises."""
    motions = (put.decision for item in brief.items for put in item.put if put.outcome is not None)
    lines = [
        words.say("colon", label=motion.ref, said=describe_cost_answer(motion, person(motion.cost_confirmed_by), words))
        for motion in motions
        if motion.cost_confirmed_by and not motion.amount_pence
    ]
    return [section(*lines[:MAX_COST_ANSWERS])] if lines else []
