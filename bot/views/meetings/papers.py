"""Render the form, status lines, buttons and message for a meeting's papers."""

from __future__ import annotations

from collections import Counter
from typing import TYPE_CHECKING

from bot.rules.parsing.links import LINK_LIMIT
from bot.services.agenda.paper_dates import list_links, list_withdrawals
from bot.services.agenda.upload_readers import list_item_uploads
from bot.views.components import form
from bot.views.components.blocks import Block, Message, asking_first, button
from bot.views.components.form import Field, question
from bot.views.components.message_data import renders
from bot.views.meetings.agenda_rows import needs_agreement
from bot.views.meetings.items import listed_title
from bot.views.meetings.meeting import render_message, state_of, which
from bot.writers.uploads import ENDINGS, MAX_MEGABYTES

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping
    from datetime import datetime

    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

TITLE = 150


def adding(brief: MeetingBrief, words: Words, *, reads_files: bool = False) -> Block:
    """Render the form that adds a paper to an agenda item, as a link or, with `reads_files`, as a file."""
    items = [
        (entry.item.id, listed_title(entry, brief, words))
        for entry in brief.items
        if entry.item.id in brief.around.papers.mine
    ]
    fields = [
        form.chosen(Field(name="item", label=words.say("column-item")), items),
        form.typed(question("title", "paper-title", words), most=TITLE),
    ]
    if reads_files:
        file = question("file", "upload-file", words, optional=True, own={"most": str(MAX_MEGABYTES)})
        fields.append(form.file(file, *ENDINGS))
    link = question("link", "upload-or-link" if reads_files else "paper-link", words, optional=reads_files)
    fields.append(form.typed(link, most=LINK_LIMIT))
    return form.sheet("agenda.paper", "paper", [which(brief, words), *fields], words, about=brief.meeting.id)


def papers_lines(brief: MeetingBrief, words: Words) -> list[str]:
    """Say that the papers went out late, if they did."""
    papers = brief.around.papers
    return [words.say("papers-late", days=papers.late, cited=words.cited(papers.clause))] if papers.late else []


def offer_adding(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that adds a paper, if the reader can add one to any item."""
    return [button("agenda.paper", words.say("submit-paper"), brief.meeting.id)] if brief.around.papers.mine else []


def offer_sending(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that sends the papers, if the reader can send them now."""
    if not brief.around.papers.sends:
        return []
    label = words.say("button-papers-out")
    send = button("agenda.papers-out", label, brief.meeting.id)
    return [asking_first(send, label, words.say("papers-out-sure"), label, words.say("close-form"))]


def count_uploads(entry: ItemBrief, words: Words) -> list[str]:
    """Return a line that counts an item's uploaded papers, if it has any. Their titles stay out of messages."""
    count = 0 if entry.is_withheld else len(list_item_uploads(entry.item, entry.about))
    return [words.say("uploads-count", count=count)] if count else []


def offer_uploads(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that opens the Papers page, if the meeting has any uploaded papers."""
    has_uploads = any(list_item_uploads(entry.item, entry.about) for entry in brief.items)
    return [button("papers.show", words.say("paper-papers"), brief.meeting.id)] if has_uploads else []


def describe_added(added_at: datetime, brief: MeetingBrief, words: Words) -> str:
    """Say when one paper was added, and whether that was late."""
    key = "paper-added-late" if brief.around.papers.is_late(added_at) else "upload-added"
    return words.say(key, day=words.past(added_at, brief.meeting.zone))


def describe_changes(entry: ItemBrief, brief: MeetingBrief, words: Words, *, in_full: bool = False) -> list[str]:
    """Say how many of an item's papers were added late or withdrawn on each day. `in_full` is for the minutes.

    Titles are left out, because an upload's title stays out of messages and can be erased.
    """
    added = [*(at for _, at in list_links(entry.item) if at), *entry.uploaded_at]
    late = [] if entry.is_withheld else list(filter(brief.around.papers.is_late, added))
    lines = _count_by_day("papers-added-late", late, brief, words, in_full=in_full)
    return [*lines, *describe_withdrawals(entry, brief, words, in_full=in_full)]


def describe_withdrawals(entry: ItemBrief, brief: MeetingBrief, words: Words, *, in_full: bool = False) -> list[str]:
    times = [] if entry.is_withheld else list_withdrawals(entry.item)
    return _count_by_day("papers-withdrawn", times, brief, words, in_full=in_full)


def _count_by_day(
    key: str, times: Iterable[datetime], brief: MeetingBrief, words: Words, *, in_full: bool
) -> list[str]:
    days = Counter((words.date if in_full else words.past)(at, brief.meeting.zone) for at in sorted(times))
    return [words.say(key, count=count, day=day) for day, count in days.items()]


def offer_update(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that tells members of changes, unless something else must be sent or agreed first."""
    is_due = brief.sitting.agenda_edited_at is not None and not (brief.around.papers.sends or needs_agreement(brief))
    can_send = brief.reader is not None and brief.reader.edits_agenda
    return [button("agenda.send", words.say("button-send-update"), brief.meeting.id)] if is_due and can_send else []


@renders("papers-changed")
def render_papers_changed(brief: MeetingBrief, _data: Mapping[str, object], words: Words) -> Message:
    """Offer to tell members that the papers have changed since the agenda was sent."""
    if brief.sitting.agenda_edited_at is None:
        return render_message(brief, words, words.say("headline-papers-told"))
    headline, meeting = words.say("headline-papers-changed"), brief.meeting.id
    if brief.sitting.state != "called":
        return render_message(brief, words, headline, [state_of(brief, words)])
    agenda = button("agenda.show", words.say("button-agenda"), meeting)
    buttons = [*offer_update(brief, words), agenda]
    return render_message(brief, words, headline, [words.say("papers-not-told")], buttons)


@renders("paper-not-in-pack")
def render_not_in_pack(brief: MeetingBrief, data: Mapping[str, object], words: Words) -> Message:
    """Tell the secretary that a PDF can't go into the pack. The Papers page names it, to those who may read it."""
    papers = button("papers.show", words.say("title-page-papers"), brief.meeting.id)
    why = words.say(f"upload-{data.get('left_out', 'not-copied')}")
    return render_message(brief, words, words.say("headline-not-in-pack"), [why], [papers])
