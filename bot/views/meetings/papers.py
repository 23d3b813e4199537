"""A meeting's Papers page, and the forms and messages that add, send and erase its papers."""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime

from bot.documents.writers.uploads import ENDINGS, MAX_MEGABYTES
from bot.rules.parsing.text import LINK_LIMIT
from bot.services.agenda.items import list_links, list_withdrawals
from bot.services.agenda.papers import MAX_UPLOADS, list_item_uploads
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.papers import ItemPaper
from bot.services.checks.fields import REASON_LIMIT
from bot.services.checks.visibility import Shown
from bot.text import HOME_ZONE, Words, own, plainly, strong
from bot.views.components import form
from bot.views.components.blocks import (
    OPTIONS,
    Block,
    Message,
    actions,
    asking_first,
    button,
    context,
    row_button,
    section,
)
from bot.views.components.form import Field, question
from bot.views.components.message_parts import renders
from bot.views.decisions.layout import join_facts
from bot.views.decisions.opening import describe_file
from bot.views.meetings.items import listed_title, needs_agreement
from bot.views.meetings.notice import render_message, state_of, which
from storage.facts.uploads import Upload

TITLE = 150
FILES = "files."
"""An item's ID follows this in the name of the field for its papers."""
ITEMS_ON_FORM = 20
"""Slack documents no limit on a form's file fields, but large forms are reported to fail."""


def render_files_form(brief: MeetingBrief, words: Words, page: int = 0) -> Block:
    """Render the form with a file field for each item. Nothing is preset, and each file's name becomes its title."""
    entries = [entry for entry in brief.items if entry.item.id in brief.around.papers.mine]
    meeting, first = brief.meeting.id, page * ITEMS_ON_FORM
    pages = [("earlier", page - 1)] * (page > 0) + [("later", page + 1)] * (first + ITEMS_ON_FORM < len(entries))
    turns = [
        button(f"agenda.papers-page~{way}", words.say(f"button-{way}-items"), f"{meeting} {to}") for way, to in pages
    ]
    blocks = [which(brief, words), context(words.say("upload-files", most=MAX_MEGABYTES))]
    blocks.append(actions("other", *turns, button("agenda.paper-link", words.say("button-paper-link"), meeting)))
    blocks += [context(words.say("upload-files.pages"))] if turns else []
    for entry in entries[first : first + ITEMS_ON_FORM]:
        hint = "" if entry.confidential is None else words.say("upload-confidential")
        field = Field(name=FILES + entry.item.id, label=listed_title(entry, brief, words), hint=hint, optional=True)
        blocks.append(form.file(field, *ENDINGS, most=MAX_UPLOADS))
    return form.sheet("agenda.papers", "add-papers", blocks, words, about=meeting)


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
    """Return the button that adds papers, if the reader can add one to any item."""
    label = words.say("submit-paper" if words.is_away else "submit-add-papers")
    return [button("agenda.paper", label, brief.meeting.id)] if brief.around.papers.mine else []


def count_uploads(entry: ItemBrief, words: Words) -> list[str]:
    """Return a line that counts an item's uploaded papers, if it has any. Their titles stay out of messages."""
    count = 0 if entry.is_withheld else len(list_item_uploads(entry.item, entry.about))
    return [words.say("uploads-count", count=count)] if count else []


def offer_uploads(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that opens the Papers page, if the meeting has any uploaded papers."""
    has_uploads = any(entry.has_minutes_file or list_item_uploads(entry.item, entry.about) for entry in brief.items)
    return [button("papers.show", words.say("paper-papers"), brief.meeting.id)] if has_uploads else []


def describe_added(added_at: datetime, brief: MeetingBrief, words: Words) -> str:
    """Say when one paper was added, and whether that was late."""
    key = "paper-added-late" if brief.around.papers.is_late(added_at) else "upload-added"
    return words.say(key, day=words.past(added_at, brief.meeting.zone))


def describe_changes(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    """Say how many of an item's papers were added late or withdrawn on each day.

    Titles are left out, because an upload's title stays out of messages and can be erased.
    """
    added = [*(at for _, at in list_links(entry.item) if at), *entry.uploaded_at]
    late = [] if entry.is_withheld else list(filter(brief.around.papers.is_late, added))
    return [*_count_by_day("papers-added-late", late, brief, words), *describe_withdrawals(entry, brief, words)]


def describe_withdrawals(entry: ItemBrief, brief: MeetingBrief, words: Words) -> list[str]:
    return _count_by_day("papers-withdrawn", [] if entry.is_withheld else list_withdrawals(entry.item), brief, words)


def _count_by_day(key: str, times: Iterable[datetime], brief: MeetingBrief, words: Words) -> list[str]:
    days = Counter(words.past(at, brief.meeting.zone) for at in sorted(times))
    return [words.say(key, count=count, day=day) for day, count in days.items()]


def offer_update(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that tells members of changes, unless they must be agreed first."""
    is_changed = brief.sitting.agenda_edited_at is not None or brief.around.papers.are_unsent
    is_due = is_changed and not needs_agreement(brief)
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


def render_papers(brief: MeetingBrief, papers: Sequence[ItemPaper], words: Words, outcome: str = "") -> Block:
    """Render the pack's buttons, then each item's uploaded papers. `outcome` says what the last action did."""
    blocks = [which(brief, words), *([section(outcome)] if outcome else [])]
    if Shown.AGENDA in brief.shown:
        label = words.say("button-pack-part-one" if brief.part_two else "button-pack")
        both = button("papers.pack-both", words.say("button-pack-both-parts"), brief.meeting.id)
        first = button("papers.pack", label, brief.meeting.id)
        blocks.append(actions("pack", first, both if brief.has_part_two else None, *offer_update(brief, words)))
    for entry in brief.items:
        if under_item := [paper for paper in papers if paper.item == entry.item.id]:
            blocks.append(section(strong(listed_title(entry, brief, words))))
            blocks += [block for paper in under_item for block in _render_paper(brief, paper, words)]
    blocks += [] if papers else [context(words.say("uploads-none"))]
    title, close, rest = words.say("title-page-papers"), words.say("close-page"), words.say("uploads-cut")
    return form.modal("page.papers", title, blocks, close=close, about=brief.meeting.id, rest=rest)


def _render_paper(brief: MeetingBrief, paper: ItemPaper, words: Words) -> list[Block]:
    title, value = own(paper.upload.title, TITLE), f"{brief.meeting.id} {paper.item} {paper.upload.id}"
    if paper.minutes_of:
        value = f"{brief.meeting.id} {paper.minutes_of}"
    apart = "upload-not-in-pack.no-room" if paper.left_out == "no-room" else "upload-not-in-pack"
    apart = "" if paper.is_in_pack else words.say(apart)
    added = "" if paper.minutes_of else describe_added(paper.upload.added_at, brief, words)
    facts = join_facts(describe_file(paper.upload, words), added, apart)
    lines = [title, facts, "" if paper.is_open else words.say("upload-confidential")]
    if paper.minutes_of:
        return [section(*lines, accessory=row_button("papers.minutes", "button-file", value, title, words))]
    download = row_button("papers.get", "button-file", value, title, words)
    if paper.item not in brief.around.papers.mine or not paper.upload.item:
        return [section(*lines, accessory=download)]
    remove, label = row_button("papers.remove", "button-remove-paper", value, title, words), "button-remove-paper"
    remove = asking_first(remove, *map(words.say, (label, "upload-remove-sure", label, "close-form")))
    return [section(*lines), actions(f"paper.{paper.item}.{paper.upload.id}", download, remove)]


def choose_to_erase(body: str, uploads: Sequence[Upload], words: Words, skip: int = 0, zone: str = HOME_ZONE) -> Block:
    """Render the form that chooses a paper to erase, from those after the first `skip`. It leads to a preview."""
    choices = [
        (upload.id, plainly(words.say("colon", label=words.past(upload.added_at, zone), said=own(upload.title, TITLE))))
        for upload in uploads[skip:]
    ]
    blocks = [form.chosen(question("paper", "column-paper", words), choices[:OPTIONS])]
    if len(choices) > OPTIONS:
        blocks.append(
            actions("older", button("papers.erase", words.say("button-older-papers"), f"{body} {skip + OPTIONS}"))
        )
    title, submit, close = map(words.say, ("title-erase-paper", "submit-erase-preview", "close-form"))
    return form.modal("papers.erase", title, blocks, submit=submit, close=close, about=body)


def preview_paper_erasure(upload: Upload, words: Words, zone: str = HOME_ZONE) -> Block:
    """Render what erasing a paper removes and what it leaves, and ask for the reason."""
    added = words.say("upload-added", day=words.past(upload.added_at, zone))
    blocks = [
        section(strong(own(upload.title, TITLE)), describe_file(upload, words), added),
        *([section(words.say("upload-erase-minutes"))] if upload.meeting and not upload.item else []),
        form.typed(question("reason", "upload-erase-reason", words), most=REASON_LIMIT),
        section(words.say("upload-erase-preview"), words.say("upload-erase-stays")),
    ]
    title, submit, close = map(words.say, ("title-erase-paper", "submit-erase", "close-form"))
    return form.modal("papers.erase-now", title, blocks, submit=submit, close=close, about=f"{upload.body} {upload.id}")
