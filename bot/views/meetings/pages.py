"""Pages for meetings: the agenda, the list of meetings, and a meeting that is not in progress."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, strong
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    Message,
    actions,
    bounded,
    button,
    context,
    header,
    note,
    paragraph,
    rich,
    section,
    spaced,
    top_text,
)
from bot.views.components.callers import name_awaited
from bot.views.components.form import modal
from bot.views.decisions.buttons import each_about
from bot.views.meetings.agenda import describe_item
from bot.views.meetings.agenda_controls import render_controls, render_item_menu
from bot.views.meetings.agenda_rows import needs_agreement, render_rows
from bot.views.meetings.agenda_status import can_run, describe_next, describe_status, may_agree
from bot.views.meetings.buttons import minutes_button
from bot.views.meetings.consent import describe_consent
from bot.views.meetings.forecast import describe_forecast
from bot.views.meetings.items import listed_title
from bot.views.meetings.meeting import (
    coming,
    get_reply,
    heading,
    kind_of,
    render_buttons,
    render_opening_words,
    state_of,
    where,
)
from bot.views.meetings.moving import offer_change
from bot.views.meetings.papers import papers_lines
from bot.views.meetings.proxy_votes import warn_of_votes
from bot.views.meetings.recalled import recalled
from bot.views.meetings.standing_down import describe_who_cancels, offer_cancelling
from bot.views.meetings.who_is_there import presence

if TYPE_CHECKING:
    from bot.services.read_models.meeting import MeetingBrief

MAX_MEETINGS = 8

MAX_LATE_ITEMS = 5


def not_in_progress(brief: MeetingBrief, words: Words, notice: str = "") -> Block:
    """Render "Run meeting" for a meeting that cannot be started yet, or is over."""
    blocks = [context(notice)] if notice else []
    blocks += [header(heading(brief, words)), rich(paragraph(state_of(brief, words)))]
    if brief.begins_at is not None:
        start = words.say("meeting-begins", moment=words.deadline(brief.begins_at, brief.meeting.zone))
        agenda = button("agenda.show", words.say("button-agenda"), brief.meeting.id)
        blocks += [rich(paragraph(start)), actions("ahead", agenda)]
    else:
        row = [button("minutes.show", words.say("title-minutes"), brief.meeting.id)]
        unsent = brief.sitting.state == "closed" and brief.sitting.minutes == "none"
        if unsent and brief.reader is not None and brief.reader.may_run:
            row += [minutes_button(name, brief.meeting.id, words) for name in ("notes", "send")]
        blocks.append(actions("minutes", *row))
    return _render_page("meeting.run", words.say("title-run"), blocks, brief, words)


def agenda(brief: MeetingBrief, words: Words, said: str = "", *, showing: str = "", is_asked: bool = False) -> Block:
    """Render the Agenda page, where it is both read and edited.

    `said` is the outcome of the last action. `is_asked` means that others have been asked to agree the agenda.
    """
    words = words.naming(brief.held)
    is_waiting = is_asked and needs_agreement(brief)
    status = describe_status(brief, words, is_waiting=is_waiting)
    lines = [kind_of(brief, words), *where(brief, words), status, *papers_lines(brief, words)]
    if brief.reader is not None and brief.reader.may_run and brief.sitting.state == "called":
        lines += [*presence(brief, words, seats=False), *describe_forecast(brief, words)]
    rows = render_rows(
        brief,
        words,
        lambda entry: describe_item(entry, brief, words),
        lambda entry: render_item_menu(entry, brief, words),
        showing=showing,
    )
    blocks = [section(said)] if said else []
    blocks += [header(heading(brief, words)), rich(*(paragraph(line) for line in spaced(lines)))]
    blocks += _render_apologies(brief, words)
    blocks += render_opening_words(brief)
    blocks += rows or [rich(paragraph(words.say("agenda-empty")))]
    blocks += recalled(brief, words)[:1]  # Its button is among the controls.
    blocks.append(render_controls(brief, words, is_waiting=is_waiting))
    notice = [] if brief.notice is None else [words.finding(brief.notice, brief.terms)]
    notes = [describe_next(brief, words, is_waiting=is_waiting), *(describe_consent(brief, words) or notice)]
    blocks += [context(line) for line in notes if line]
    return _render_page("page.agenda", words.say("title-agenda"), blocks, brief, words)


def _render_apologies(brief: MeetingBrief, words: Words) -> list[Block]:
    """Show the reader's own apologies, with the button that withdraws them."""
    if get_reply(brief) != "apologies" or brief.missed:
        return []
    reply, buttons = coming(brief, words)
    return [section(reply, accessory=buttons[0])] if reply else []


def meetings(briefs: tuple[MeetingBrief, ...], words: Words, calls: str = "", *, asks: str = "") -> Message:
    """Render the list of meetings.

    `calls` is the body in which the reader may call a meeting, and `asks` the one in which they may request one.
    """
    text = [] if briefs else [words.say("meetings-none")]
    blocks = [header(words.say("title-page-meetings")), *map(section, text)]
    for index, brief in enumerate(briefs[:MAX_MEETINGS]):
        title = heading(brief, words)
        is_ahead = brief.sitting.state == "called" and not brief.missed
        facts = [kind_of(brief, words), "" if is_ahead else state_of(brief, words)]
        text += [title, *facts]
        buttons = each_about(_list_meeting_buttons(brief, words, is_ahead=is_ahead), title, words)
        blocks += [section(strong(title), *facts), render_buttons(f"meeting.{index}", buttons)]
    notes = dict.fromkeys(describe_who_cancels(brief, words) for brief in briefs[:MAX_MEETINGS])
    blocks += [context(" ".join(filter(None, notes)))] if any(notes) else []
    if calls:
        blocks.append(actions("call", button("meeting.call", words.say("title-call"), calls)))
    elif asks:
        blocks.append(actions("ask", button("petition.ask", words.say("title-petition-ask"), asks)))
    return Message(top_text(text), blocks)


def _list_meeting_buttons(brief: MeetingBrief, words: Words, *, is_ahead: bool) -> list[Block]:
    meeting = brief.meeting.id
    buttons = [button("agenda.show", words.say("button-agenda"), meeting)]
    if brief.sitting.state == "closed":
        buttons.append(button("minutes.show", words.say("title-minutes"), meeting))
    elif brief.reader is not None and brief.reader.may_run and can_run(brief):
        buttons.append(button("meeting.run", words.say("button-run"), meeting))
    buttons += offer_change(brief, words)
    buttons += coming(brief, words)[1] if is_ahead else []
    return [*buttons, *offer_cancelling(brief, words, with_day=True)]


def meant(briefs: tuple[MeetingBrief, ...], action: str, words: Words, lead: str = "which-meeting") -> Message:
    """Ask which meeting a command refers to. Each row's button carries out the command."""
    label, rows = words.say("button-choose-meeting"), []
    for index, brief in enumerate(briefs[:MAX_MEETINGS]):
        title = heading(brief, words)
        choose = button(action, label, brief.meeting.id, words.say("colon", label=label, said=title))
        rows.append({**section(title, accessory=choose), "block_id": f"meant.{index}"})
    return note([words.say(lead)], *rows)


def _render_page(name: str, title: str, blocks: list[Block], brief: MeetingBrief, words: Words) -> Block:
    shown = bounded(blocks, BLOCKS_IN_MODAL, words.say("cut-agenda"))
    return modal(name, title, shown, close=words.say("close-page"), about=brief.meeting.id)


def waiting(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the late items that await agreement, with buttons if the reader can agree them."""
    late = [entry for entry in brief.items if entry.item.state == "proposed"]
    if not late:
        return []
    seats = [name_awaited(brief, seat, words) for seat in brief.agenda_waits]
    facts = {"items": words.listing([listed_title(entry, brief, words) for entry in late[:MAX_LATE_ITEMS]])}
    text = words.say("late-waiting", people=words.listing(seats), **facts) if seats else words.say("late-now", **facts)
    blocks = [rich(paragraph(text))]
    reader = brief.reader
    if reader is None or not (reader.sets_agenda or (not seats and may_agree(brief))):
        return blocks
    agree = button("agenda.agree", words.say("button-next-agenda"), brief.meeting.id)
    leave_out = button("agenda.leave-out", words.say("button-leave-out"), late[0].item.id)
    return [
        *blocks,
        actions("late", agree, warn_of_votes(leave_out, late[0], brief, words) if len(late) == 1 else None),
    ]
