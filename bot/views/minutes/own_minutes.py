"""Render the forms, buttons and message for a secretary's own file of minutes."""

from collections.abc import Mapping
from dataclasses import replace

from bot.documents.writers.uploads import MAX_MEGABYTES
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.stored_minutes import FileBrief
from bot.services.documents.minutes import Contents
from bot.services.documents.own_minutes import ENDINGS
from bot.services.minutes.corrections import WORDS_LIMIT
from bot.text import Words, own, person
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    asking_first,
    bullets,
    button,
    paragraph,
    primary,
    rich,
    section,
)
from bot.views.components.documents import block_of
from bot.views.components.form import Field, question
from bot.views.components.message_parts import renders
from bot.views.decisions.opening import describe_file
from bot.views.meetings.items import cite_items, is_named_by_heading
from bot.views.meetings.notice import minutes_button, render_message, which
from bot.views.minutes.actions import point
from bot.views.papers.minute_summaries import in_short

TITLE = 100
MAX_NAMED = 30
MAX_ACTIONS = 40
UPLOAD_FORM = "minutes.own"


def own_file_button(meeting: str, words: Words, *, has_file: bool = False, correction: str = "") -> Block:
    """Return the button that uploads minutes. With `correction`, the upload accepts that request."""
    label = words.say("button-replace-minutes" if has_file else "button-own-minutes")
    return button("minutes.own", label, f"{meeting} {correction}".strip())


def list_download_buttons(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the buttons that deliver the file and Quorate's note, if the minutes are a file."""
    if brief.file is None or brief.file.is_erased:
        return []
    download = primary(button("minutes.download", words.say("button-download-minutes"), brief.meeting.id))
    return [download, button("minutes.note", words.say("button-minutes-note"), brief.meeting.id)]


def list_routes(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the ways to get the minutes out. The first two are for minutes that are still Quorate's own text."""
    meeting = brief.meeting.id
    edit = [primary(button("minutes.word", words.say("button-edit-in-word"), meeting)), own_file_button(meeting, words)]
    send = [minutes_button("send", meeting, words)] if brief.sitting.minutes == "none" else []
    return [*edit, *send] if brief.file is None else send


def render_file_status(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the top of the Minutes page: the file, anything to decide about it, and its public copy."""
    file = brief.file
    if file is None:
        return []
    may_run = brief.reader is not None and brief.reader.may_run and brief.sitting.state == "closed"
    lines, buttons = [], []
    if file.upload is not None:
        facts = {"title": own(file.upload.title, TITLE), "facts": describe_file(file.upload, words)}
        lines.append(words.say("minutes-file-is", **facts))
        buttons += list_download_buttons(brief, words)
    elif not file.is_suspended:
        lines.append(words.say("minutes-file-erased" if file.is_erased else "minutes-file-committee-only"))
    lines += _list_doubts(file, words, may_run=may_run)
    if may_run:
        buttons += _list_answers(brief, file, words)
    if may_run and brief.sitting.minutes == "approved":
        lines.append(words.say(f"public-copy-{_describe_public_copy(file)}"))
        label = words.say("button-change-public-copy" if file.has_public_copy else "button-add-public-copy")
        buttons.append(button("minutes.public-copy", label, brief.meeting.id))
    return [section(*lines), *([actions("minutes-file", *buttons)] if buttons else [])]


def _describe_public_copy(file: FileBrief) -> str:
    if not file.has_public_copy:
        return "none"
    return "suspended" if file.is_public_copy_suspended else "added"


def _list_doubts(file: FileBrief, words: Words, *, may_run: bool) -> list[str]:
    lines = [words.say("minutes-file-suspended")] if file.is_suspended else []
    return [*lines, words.say("minutes-note-changed")] if file.is_note_changed and may_run else lines


def _list_answers(brief: MeetingBrief, file: FileBrief, words: Words) -> list[Block]:
    meeting, buttons = brief.meeting.id, []
    if not brief.sitting.has_approved_minutes:
        buttons.append(own_file_button(meeting, words, has_file=True))
    if file.is_suspended or file.is_note_changed:
        buttons.append(button("minutes.keep-file", words.say("button-keep-minutes"), meeting))
    return buttons


@renders("minutes-file-question")
def render_question(brief: MeetingBrief, data: Mapping[str, object], words: Words) -> Message:
    """Ask the secretary to replace her file or keep it. Once that is settled, say so."""
    file, show = brief.file, button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    if data.get("is_replaced"):
        return render_message(brief, words, words.say("title-minutes"), [words.say("minutes-file-asked-again")], [show])
    may_run = brief.reader is None or brief.reader.may_run
    lines = _list_doubts(file, words, may_run=True) if file is not None and may_run else []
    if file is None or not lines:
        return render_message(brief, words, words.say("title-minutes"), [words.say("minutes-file-settled")], [show])
    lines += [words.say("public-copy-suspended")] if file.is_public_copy_suspended else []
    buttons = [*_list_answers(brief, file, words), show]
    return render_message(brief, words, words.say("headline-check-minutes-file"), lines, buttons)


def render_upload_form(brief: MeetingBrief, contents: Contents, words: Words, correction: str = "") -> Block:
    """Render the form that sends a file as the next draft."""
    hint = words.say("minutes-file-field.hint", most=MAX_MEGABYTES)
    blocks = [
        which(brief, words),
        *_list_record(brief, words),
        form.file(Field(name="file", label=words.say("minutes-file-field"), hint=hint), *ENDINGS),
    ]
    if correction:
        blocks.append(section(words.say("minutes-file-accepts")))
    elif brief.sitting.minutes == "draft":
        summary = question("summary", "minutes-file-summary", words, optional=True)
        blocks.append(form.typed(summary, lines=True, most=WORDS_LIMIT))
    blocks += _ask_about_part_two(brief, contents, words)
    if brief.file is not None and not correction:
        label = words.say("button-quorate-draft")
        texts = (label, words.say("quorate-draft-sure"), words.say("send-minutes-yes"), words.say("close-form"))
        blocks.append(
            actions("quorate-draft", asking_first(button("minutes.drop-file", label, brief.meeting.id), *texts))
        )
    return form.sheet(UPLOAD_FORM, "own-minutes", blocks, words, about=f"{brief.meeting.id} {correction}".strip())


def _list_record(brief: MeetingBrief, words: Words) -> list[Block]:
    """List Part I's decisions and actions, because one that was added only in Word would never reach the log."""
    part_one = {entry.item.id for _, entry in brief.part_one}
    recorded = [point(action, words) for action in brief.actions if not action.item or action.item in part_one]
    if len(recorded) > MAX_ACTIONS:
        recorded[MAX_ACTIONS:] = [words.say("paper-more", count=len(recorded) - MAX_ACTIONS)]
    if closed := sum(bool(action.item) and action.item not in part_one for action in brief.actions):
        recorded.append(words.say("minutes-file-record.part-two", count=closed))
    listed = bullets(recorded) if recorded else paragraph(words.say("minutes-file-record.no-actions"))
    decided = in_short(
        replace(brief, actions=()), words, is_abridged=len(part_one) > MAX_NAMED, is_current=True, most=TITLE
    )
    return [
        section(words.say("minutes-file-record")),
        block_of(decided),
        rich(paragraph(words.say("paper-actions"), bold=True), listed),
        actions("record", button("meeting.action", words.say("title-action"), brief.meeting.id)),
    ]


def render_keep_form(brief: MeetingBrief, contents: Contents, words: Words) -> Block:
    blocks = [which(brief, words), *_ask_about_part_two(brief, contents, words)]
    return form.sheet("minutes.keep-file", "keep-minutes", blocks, words, about=brief.meeting.id)


def _ask_about_part_two(brief: MeetingBrief, contents: Contents, words: Words) -> list[Block]:
    value = contents.name_confirmation(is_public=False)
    if not value:
        return []
    field = Field(name="confirmed", label=words.say("minute-part-two"), hint=words.say("minutes-file-part-two.hint"))
    listed = rich(paragraph(words.say("minutes-file-leave-out"), bold=True), bullets(_list_confidential(brief, words)))
    return [listed, form.ticked(field, [(value, words.say("minutes-file-part-two"), "")])]


def _list_confidential(brief: MeetingBrief, words: Words) -> list[str]:
    """Give no titles, because the reader may be ruled out of an item."""
    labels = {entry.item.id: brief.label(at) for at, entry in brief.part_two if not is_named_by_heading(entry, brief)}
    numbers = [label.cited for label in labels.values() if label.is_numbered]
    items = [words.say("leave-out-items", numbers=words.listing(numbers), count=len(numbers))] if numbers else []
    if unnumbered := [ident for ident, label in labels.items() if not label.is_numbered]:
        items.append(cite_items(unnumbered, brief, words))
    return [*items, words.say("leave-out-earlier")]


def render_public_copy_form(brief: MeetingBrief, contents: Contents, words: Words, *, reads_files: bool) -> Block:
    """Render the form that gives outsiders and the site a PDF. It lists what the PDF must leave out."""
    file = brief.file
    can_reuse = file is not None and file.upload is not None and file.upload.ending == "pdf"
    remove = button("minutes.remove-copy", words.say("button-remove-public-copy"), brief.meeting.id)
    removal = [actions("public-copy", remove)] if file is not None and file.has_public_copy else []
    if not reads_files and not can_reuse:
        blocks = [section(words.say("minutes-file-no-uploads")), *removal]
        return form.modal("page.public-copy", words.say("title-public-copy"), blocks, close=words.say("close-page"))
    hint = words.say("public-copy-field.reuse" if can_reuse else "public-copy-field.hint", most=MAX_MEGABYTES)
    field = Field(name="file", label=words.say("public-copy-field"), hint=hint, optional=can_reuse)
    lines = _list_confidential(brief, words) if contents.confidential else []
    declarers = list(dict.fromkeys(declarer for _, declarer in contents.withheld))
    lines += [words.say("leave-out-interests", who=_name_people(declarers, words))] if declarers else []
    if unnamed := list(contents.unnamed):
        lines.append(words.say("leave-out-names", who=_name_people(unnamed, words), count=len(unnamed)))
    lines.append(words.say("leave-out-votes"))
    choice = (contents.name_confirmation(is_public=True), words.say("public-copy-confirm"), "")
    listed = rich(paragraph(words.say("minutes-file-leave-out"), bold=True), bullets(lines))
    confirmation = form.ticked(question("confirmed", "public-copy-check", words), [choice])
    if reads_files:
        fields = [form.file(field, "pdf"), listed, confirmation]
    else:
        fields = [section(words.say("public-copy-reused")), confirmation, listed]
    blocks = [which(brief, words), *fields, *removal]
    return form.sheet("minutes.public-copy", "public-copy", blocks, words, about=brief.meeting.id)


def _name_people(people: list[str], words: Words) -> str:
    rest = [words.say("paper-more", count=len(people) - MAX_NAMED)] if len(people) > MAX_NAMED else []
    return words.listing([*map(person, people[:MAX_NAMED]), *rest])


def render_no_uploads(words: Words) -> Block:
    return pages.page(words, "own-minutes", [words.say("minutes-file-no-uploads")])
