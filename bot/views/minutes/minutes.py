"""The Minutes page, and the messages, forms and emails that send, copy, approve and release minutes."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from bot.documents.model import Heading, Paper, Para
from bot.documents.model.paper import Part
from bot.services.briefs.documents import LetterBrief
from bot.services.briefs.editions import list_awaited_under
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.meeting_lists import NamedMeeting
from bot.services.checks.visibility import Shown
from bot.services.minutes.copies import SEND, Recipient
from bot.text import Words, clean, linked, own, person, words
from bot.views.components import form
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    Message,
    actions,
    bullets,
    button,
    context,
    fit_in_modal,
    paragraph,
    primary,
    rich,
    section,
    top_text,
)
from bot.views.components.documents import block_of, blocks_of, file_button, lines_of
from bot.views.components.form import modal, question
from bot.views.components.message_parts import Data, renders
from bot.views.components.pages import not_found, page
from bot.views.decisions.confirming import describe_cost_answer
from bot.views.meetings.confidentiality import mark
from bot.views.meetings.notice import heading, minutes_button, render_message, which
from bot.views.minutes.corrections import untranslated
from bot.views.minutes.own_minutes import list_download_buttons, list_routes, own_file_button, render_file_status
from bot.views.papers.layout import NAME, runs
from bot.views.papers.minute_parts import describe_outside_approval
from bot.views.papers.minute_summaries import in_short
from bot.views.papers.minutes import note
from bot.views.papers.stored_minutes import current_minutes

MAX_CONTACT_NAME = 100

WHERE = 1_000
MAX_COST_ANSWERS = 20
MAX_NAMED = 60
"""The most motions whose titles fit in a summary."""
MAX_SUMMARY_BYTES = 3000
"""What a notification's text, and so an email, can hold besides the heading."""
WORDING_LIMITS = (2900, 1000, 600, 400, 300, 200, 150, 110, 80)
"""While a summary is too long, the wordings above each of these lengths in turn give way to their references."""

WAYS = ("email", "post", "hand")
PIECE, MAX_PIECES, MAX_RECIPIENT_NAME = 2900, 12, 100

SAID = 300
_ADDRESS_FAULTS = frozenset({"no-address", "bad-address", "full"})
"""The failures that the secretary can fix. The rest are for the administrator."""


def copying_lines(brief: MeetingBrief, words: Words) -> list[str]:
    """Return lines on who must get a copy of the minutes, by when, and who has one.

    The list is empty if the terms of reference require no copies.
    """
    about = brief.around.copying
    if about is None:
        return []
    office = office_called(about.office, words)
    if about.due is None:
        return [words.say("copies-once-approved", office=office)]
    lines = [words.say("copies-due", office=office, day=words.due(about.due))]
    if about.late:
        lines.append(words.say("copies-late"))
    if not about.recipients:
        lines.append(words.say("copies-nobody", office=office))
    for recipient in about.recipients:
        if recipient.copied_at is None or recipient.way is None:
            lines.append(words.say("copy-going" if recipient.going else "copy-missing", who=named(recipient)))
            continue
        day = words.past(recipient.copied_at, brief.meeting.zone)
        lines.append(words.say("copy-sent", who=named(recipient), day=day, way=words.say(f"copy-way-{recipient.way}")))
    return lines


def copying_blocks(brief: MeetingBrief, words: Words) -> list[Block]:
    """Render the Minutes page's section on copies, with a button to send them for those who run meetings."""
    lines = copying_lines(brief, words)
    if not lines:
        return []
    blocks = [rich(paragraph(words.say("copies-label"), bold=True), bullets(lines))]
    about = brief.around.copying
    if (
        about is not None
        and about.missing
        and about.due is not None
        and brief.reader is not None
        and brief.reader.may_run
    ):
        blocks.append(actions("copies", copy_button(brief, words)))
    return blocks


def copy_button(brief: MeetingBrief, words: Words) -> Block:
    return button("minutes.copy", words.say("button-copy-minutes"), brief.meeting.id)


def office_called(office: str, words: Words) -> str:
    """Return the display name of the office that the terms of reference say must receive copies."""
    key = f"office-{office}"
    return words.say(key) if words.has(key) else own(office, 60)


def named(one: Recipient) -> str:
    """Return a recipient's Slack mention, or else their name and email address."""
    if one.person:
        return person(one.person)
    return own(f"{one.name} ({one.email})" if one.email else one.name, MAX_CONTACT_NAME)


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
        row += [*list_routes(brief, words), correct_button(brief, words)] if reader.may_run else []
        if reader.may_run and state == "none":
            blocks += [context(warning) for warning in untranslated(brief, words)]
        if reader.belongs:
            row.append(button("minutes.correct", words.say("title-correct"), brief.meeting.id))
    if closed:
        row.append(file_button("minutes", brief.meeting.id, words))
    if reader is not None and reader.may_run and brief.sitting.has_approved_text and brief.sitting.released_at is None:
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
        buttons = [*list_routes(brief, words), *buttons, correct_button(brief, words)]
    elif state == "draft":
        buttons += [correct_button(brief, words), *([upload] if brief.file is not None else [])]
    if brief.around.copying is not None and brief.around.copying.missing:
        lines += copying_lines(brief, words)[:1]
        buttons.append(copy_button(brief, words))
    buttons.append(file_button("minutes", meeting, words))
    if (check := brief.around.check) is not None:
        lines += [words.say("check-noted", check=check.words)] if check.noted else []
        buttons.append(button("minutes.code", words.say("title-verification-code"), meeting))
    return _render_status(brief, words, headline, lines, buttons)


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
        buttons = [download[0], correct, *download[1:], show]
    else:
        buttons = [primary(show), correct, file_button("minutes", brief.meeting.id, words)]
    return render_message(brief, words, words.say("headline-check-minutes"), [words.say("minutes-please")], buttons)


@renders("minutes-approved")
def approved(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Announce that the minutes are approved."""
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    buttons = [show, *(list_download_buttons(brief, words) or [file_button("minutes", brief.meeting.id, words)])]
    return _render_status(brief, words, "headline-minutes-approved", [], buttons)


def _render_status(brief: MeetingBrief, words: Words, headline: str, lines: list[str], buttons: list[Block]) -> Message:
    """Give the minutes' status under the key `headline`, unless their approval has proved to have had no quorum."""
    if brief.sitting.needs_new_approval:
        headline, lines = "title-minutes", [words.say("stored-minutes-inquorate"), *lines]
    elif outside := describe_outside_approval(brief, words):
        headline, lines = "title-minutes", [outside, *lines]
    return render_message(brief, words, words.say(headline), lines, buttons)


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
    approvals = [
        words.say(
            "summary-approved.void" if item.is_approval_void else "summary-approved",
            date=words.past(held.held_at, held.zone),
        )
        for item in brief.items
        if item.minutes_approved and (held := item.minutes_of)
    ]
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


def copying(about: NamedMeeting, words: Words, *, mails: bool = False, text: str = "") -> Block:
    """Render the form that records who was sent a copy of the minutes and how, above the text to send.

    `mails` is whether Quorate can send email. `text` is the document that an email would carry, so that both routes
    send the same thing.
    """
    words = words.in_currency(about.brief.terms.currency)
    brief, wanted = about.brief, about.brief.around.copying
    missing = wanted.missing if wanted is not None else ()
    mails = mails and any(not recipient.person for recipient in missing)
    by_mail = "-mail" if mails else ""
    recipients = [(recipient.key, _label_recipient(recipient, about)) for recipient in missing]
    cut = _split_text(clean(text) or plain_minutes(about, words))
    lines = copying_lines(brief, words)
    blocks: list[Block] = [which(brief, words), *(rich(paragraph(due)) for due in lines[:1])]
    blocks.append(form.several(question("recipients", f"copy-recipients{by_mail}", words), recipients))
    ways = [(way, words.say(f"copy-way-{way}{'-sent' if mails else ''}"), "") for way in WAYS]
    ways = [(SEND, words.say("copy-way-send"), ""), *ways] if mails else ways
    blocks.append(form.picked(question("way", f"copy-way{by_mail}", words), ways, entered=ways[0][0]))
    blocks += [rich(bullets(lines[1:]))] if lines[1:] else []
    if brief.file is not None and brief.file.has_public_copy and not brief.file.is_public_copy_suspended:
        blocks.append(rich(paragraph(words.say("copy-public-copy"))))
    blocks.append(rich(paragraph(words.say("copy-text"), bold=True)))
    blocks += [_render_preformatted(piece) for piece in cut[:MAX_PIECES]]
    if len(cut) > MAX_PIECES:
        blocks.append(context(words.say("cut-agenda")))
    name = "copy-by-mail" if mails else "copy-minutes"
    return form.sheet("minutes.copy", name, blocks, words, about=brief.meeting.id)


def plain_minutes(about: NamedMeeting, words: Words) -> str:
    """Return the text for people outside the committee: the note of decisions until the minutes are approved."""
    brief = about.outside or about.brief
    is_approved = brief.sitting.has_approved_text
    blocks = minutes_blocks(brief, words) if is_approved else blocks_of(note(brief, words))
    parts = ("\n".join(_extract_lines(block, {**about.names, **brief.names})) for block in blocks)
    return clean("\n\n".join(parts))


def _extract_lines(block: Mapping[str, Any], names: Mapping[str, str]) -> Iterator[str]:
    if block["type"] == "header":
        yield str(block["text"]["text"])
    for part in block.get("elements", ()) if block["type"] == "rich_text" else ():
        if part["type"] == "rich_text_list":
            yield from (f"- {_flatten(item['elements'], names)}" for item in part["elements"])
        else:
            yield _flatten(part["elements"], names).rstrip("\n")


def _flatten(elements: Sequence[Mapping[str, Any]], names: Mapping[str, str]) -> str:
    return "".join(
        str(names.get(element["user_id"], element["user_id"]))
        if element["type"] == "user"
        else str(element.get("text", ""))
        for element in elements
    )


def _split_text(text: str) -> list[str]:
    """Split text into pieces that fit in a Slack block, breaking between lines where possible."""
    parts = [""]
    for line in text.split("\n"):
        for at in range(0, max(len(line), 1), PIECE):
            piece = line[at : at + PIECE]
            if len(parts[-1]) + len(piece) + 1 > PIECE:
                parts.append(piece)
            else:
                parts[-1] = f"{parts[-1]}\n{piece}" if parts[-1] else piece
    return parts


def _render_preformatted(text: str) -> Block:
    return rich({"type": "rich_text_preformatted", "elements": [{"type": "text", "text": text or "–"}]})


def _label_recipient(recipient: Recipient, about: NamedMeeting) -> str:
    return (
        own(about.names.get(recipient.person, recipient.person), MAX_RECIPIENT_NAME)
        if recipient.person
        else own(f"{recipient.name} ({recipient.email})", 70)
    )


@renders("minutes-released")
def released(brief: MeetingBrief, _data: Data, words: Words) -> Message:
    """Tell the channel that all members can read the approved minutes."""
    show = button("minutes.show", words.say("title-minutes"), brief.meeting.id)
    return _render_status(brief, words, "headline-minutes-released", [], [show])


def languages(brief: LetterBrief) -> tuple[str, str]:
    """Return the email's two languages in order: English first for an English-only body, otherwise Welsh."""
    return ("en", "cy") if brief.enclosed.body.language == "en" else ("cy", "en")


def subject(brief: LetterBrief) -> str:
    """Return the email's subject line in both languages."""
    return " / ".join(_format_subject(brief, words(language)) for language in languages(brief))


def letter(brief: LetterBrief) -> Paper:
    """Build the covering email in both languages: what is attached, why, and how to change the recipient."""
    first, second = (words(language) for language in languages(brief))
    second_lang = f"{second.language}-GB"
    heading = Heading(level=1, runs=runs(_format_subject(brief, second), second, lang=second_lang))
    return Paper(
        title=_format_subject(brief, first),
        subtitle="",
        body="",
        status="",
        lang=f"{first.language}-GB",
        foot="",
        page_of="",
        at=brief.held_at,
        parts=(*_build_paragraphs(brief, first, ""), heading, *_build_paragraphs(brief, second, second_lang)),
    )


def _format_subject(brief: LetterBrief, words: Words) -> str:
    return words.say(f"letter-subject-{_get_kind(brief)}", **_get_facts(brief, words))


def _build_paragraphs(brief: LetterBrief, words: Words, lang: str) -> list[Part]:
    facts, office = _get_facts(brief, words), office_called(brief.office, words)
    sentences = [
        words.say(_choose_opening(brief), **facts),
        words.say("letter-why", office=office, cited=words.cited(brief.clause)),
        words.say("letter-ask", body=facts["body"]),
    ]
    return [Para(runs=runs(sentence, words, lang=lang)) for sentence in sentences]


def _choose_opening(brief: LetterBrief) -> str:
    if not brief.has_own_minutes:
        return f"letter-{_get_kind(brief)}"
    return "letter-minutes-file" if brief.enclosed.minutes_file else "letter-minutes-note"


def _get_kind(brief: LetterBrief) -> str:
    return "minutes" if brief.approved else "note"


def _get_facts(brief: LetterBrief, words: Words) -> dict[str, str]:
    return {"body": own(brief.enclosed.body.name, NAME), "date": words.date(brief.held_at, brief.zone)}


@renders("copies-refused")
def refused(brief: MeetingBrief, data: Mapping[str, object], words: Words) -> Message | None:
    """Tell the secretariat whose copy of the minutes could not be emailed, and why.

    Return None if all of those recipients have since been sent a copy.
    """
    copying, reported = brief.around.copying, data.get("refused")
    missing = {recipient.key: recipient for recipient in copying.missing} if copying is not None else {}
    failures = [failure for failure in (reported if isinstance(reported, list) else ()) if failure[0] in missing]
    if not failures:
        return None
    lines = [
        words.say("copies-refused-line", who=named(missing[contact]), why=_describe_failure(why, detail, words))
        for contact, why, detail in failures
    ]
    waiting = listed if isinstance(listed := data.get("waiting"), list) else []
    causes = {why for contact, why, _ in failures if contact not in waiting}
    if any(contact in waiting for contact, _, _ in failures):
        lines.append(words.say("copies-refused-next-waiting"))
    if causes & _ADDRESS_FAULTS:
        lines.append(words.say("copies-refused-next"))
    if causes - _ADDRESS_FAULTS:
        lines.append(words.say("copies-refused-next-administrator"))
    return render_message(brief, words, words.say("headline-not-emailed"), lines, [copy_button(brief, words)])


def _describe_failure(why: str, detail: str, words: Words) -> str:
    reason = words.say(f"copies-refused-{why}")
    return words.say("copies-refused-said", why=reason, said=own(detail, SAID)) if detail else reason
