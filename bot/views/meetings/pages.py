"""The Agenda page with its buttons and menus, the list of meetings, and a meeting that is not in progress."""

from collections.abc import Iterator

from bot.services.agenda.automatic_items import is_typed_minutes
from bot.services.agenda.order import is_listed, list_group, list_with_parts
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.visibility import WITHHELD, Shown
from bot.services.meetings.agenda_editing import OWN_KINDS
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
    menu,
    more_menu,
    note,
    paragraph,
    primary,
    rich,
    section,
    spaced,
    top_text,
)
from bot.views.components.documents import file_button
from bot.views.components.form import modal
from bot.views.components.labels import name_awaited
from bot.views.decisions.buttons import each_about
from bot.views.meetings.agenda import (
    can_edit,
    can_run,
    describe_item,
    describe_next,
    describe_status,
    has_business,
    may_agree,
)
from bot.views.meetings.apologies import describe_forecast
from bot.views.meetings.attendance import invite
from bot.views.meetings.confidentiality import mark
from bot.views.meetings.items import ITEMS_ON_PAGE, listed_title, needs_agreement, recalled, render_rows
from bot.views.meetings.notice import (
    away_button,
    coming,
    describe_consent,
    get_reply,
    heading,
    kind_of,
    minutes_button,
    nothing_to_declare,
    render_buttons,
    render_opening_words,
    state_of,
    where,
)
from bot.views.meetings.papers import offer_adding, offer_update, offer_uploads, papers_lines
from bot.views.meetings.proxy_votes import offer_recording, warn_of_votes
from bot.views.meetings.quorum import presence
from bot.views.meetings.rescheduling import describe_who_cancels, offer_cancelling, offer_change

MAX_BUTTONS = 3
"""A long agenda has up to two more, which turn its pages."""

MAX_MEETINGS = 8

MAX_LATE_ITEMS = 5


def render_controls(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> list[Block]:
    """Render the reader's most useful buttons, with the next step highlighted, and a menu of the rest."""
    steps = list(_list_steps(brief, words, is_waiting=is_waiting))
    choices = [*map(primary, steps[:1]), *steps[1:], *_list_usual(brief, words), *_list_occasional(brief, words)]
    if not choices:  # Slack refuses an empty row.
        return []
    if len(choices) == MAX_BUTTONS + 1 and len(brief.items) <= ITEMS_ON_PAGE:  # A menu of one would save nothing.
        return [actions("agenda", *choices)]
    return [actions("agenda", *choices[:MAX_BUTTONS], more_menu(words.say("details-more"), *choices[MAX_BUTTONS:]))]


def _list_steps(brief: MeetingBrief, words: Words, *, is_waiting: bool) -> Iterator[Block]:
    """Yield what is waiting for the reader. These must fit among the buttons, as a menu can't ask for confirmation."""
    meeting = brief.meeting.id
    if can_edit(brief) and brief.is_agenda_past:
        if brief.reader is not None and brief.reader.may_run:
            yield button("meeting.run", words.say("button-held"), meeting)
        return
    if brief.reader is not None and brief.reader.may_run and can_run(brief):
        yield button("meeting.run", words.say("button-run"), meeting)
    if _is_asked_to_agree(brief):
        yield button("agenda.agree", words.say("button-agree-agenda"), meeting)
    elif can_edit(brief) and brief.items and needs_agreement(brief) and not is_waiting:
        key = "button-send-agenda" if brief.sitting.agenda_agreed_at is None else "button-send-update"
        yield button("agenda.send", words.say(key), meeting)
    yield from offer_update(brief, words)


def _is_asked_to_agree(brief: MeetingBrief) -> bool:
    """A secretary who needs no one else's agreement sends the agenda instead, which has the same effect."""
    reader = brief.reader
    if reader is None or not has_business(brief):
        return False
    if brief.agenda_waits:
        return reader.sets_agenda
    is_sender = reader.edits_agenda and not reader.seats
    return needs_agreement(brief) and may_agree(brief) and not is_sender


def _list_usual(brief: MeetingBrief, words: Words) -> Iterator[Block]:
    reader = brief.reader
    if can_edit(brief):
        yield button("agenda.add-items", words.say("title-add-items"), brief.meeting.id)
    yield from offer_adding(brief, words)
    yield from offer_uploads(brief, words)
    if brief.around.mine:
        yield nothing_to_declare(brief, words)
    if not can_edit(brief) and (reader is None or reader.adds):
        yield button("agenda.add", words.say("submit-item"), brief.meeting.id)
    if reader is not None and reader.seats and brief.sitting.state == "called":
        yield away_button(brief, words)
    if reader is not None and words.is_away and brief.sitting.state == "sitting":  # Slack has this in the channel.
        yield button("meeting.leave", words.say("button-leave"), brief.meeting.id)
    if Shown.AGENDA in brief.shown:
        yield file_button("agenda", brief.meeting.id, words)


def _list_occasional(brief: MeetingBrief, words: Words) -> Iterator[Block]:
    if can_edit(brief):
        yield button("agenda.heading", words.say("button-agenda-heading"), brief.meeting.id)
        yield button("agenda.add", words.say("button-add-detailed-item"), brief.meeting.id)
    yield from invite(brief, words)
    yield from mark(brief, words)
    yield from offer_recording(brief, words)
    if brief.around.marks:
        yield button("matters.show", words.say("title-matters"), brief.body.id)
    yield from offer_change(brief, words)
    yield from offer_cancelling(brief, words)


def render_item_menu(entry: ItemBrief, brief: MeetingBrief, words: Words) -> Block | None:
    """Render the menu beside an item, for a reader who can edit it."""
    item = entry.item
    if not can_edit(brief) or item.title == WITHHELD or item.state not in ("accepted", "proposed"):
        return None
    part = list_group([sibling.item for sibling in brief.items], item) if is_listed(item) else [item]
    is_own, reader = item.kind in OWN_KINDS, brief.reader
    may_mark = is_own and reader is not None and (reader.is_officer or reader.person == item.proposed_by)
    choices = {
        "edit-item": True,
        "move-up": item != part[0],
        "move-down": part[-1] not in list_with_parts(part, item),
        "part-two" if item.confidential is None else "part-one": may_mark,
        "remove": is_own or is_typed_minutes(entry.minutes_of),
    }
    shown = (name for name, applies in choices.items() if applies)
    return menu(*(button(f"agenda.{name}", words.say(f"button-agenda-{name}"), item.id) for name in shown))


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
    blocks += render_controls(brief, words, is_waiting=is_waiting)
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
