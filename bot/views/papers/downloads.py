"""The list of documents that can be downloaded, the form that chooses one, and the text that goes with its file."""

import re
import unicodedata
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any, Literal, cast

from bot.documents.model import Book, Paper
from bot.documents.model.kept import unpacked
from bot.exports import for_export
from bot.services.briefs.documents import OF_REGISTERS, WITH_PART_ONE, Document, DocumentBrief
from bot.services.briefs.editions import NoticeBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.documents.downloads import Offer
from bot.services.documents.minutes import LANGUAGES
from bot.services.registers.evidence import EvidenceBrief
from bot.services.registers.financial_log import FinancialLog
from bot.services.registers.registers import Registers
from bot.services.registers.scope import Asked
from bot.services.shared_writes.files import Tongue
from bot.text import Words, own
from bot.text import words as get_words
from bot.text.marks import escape
from bot.views.components import form
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    fitted,
    in_pieces,
    message,
    note,
    paragraph,
    rich,
    weight,
)
from bot.views.components.documents import blocks_of
from bot.views.components.form import question
from bot.views.components.message_parts import renders, text_of
from bot.views.papers import agenda, minutes
from bot.views.papers.decision_notice import notice
from bot.views.papers.financial_log import financial_log
from bot.views.papers.layout import NAME, add_verification_code, list_redrafts, paper_of, redraft, runs
from bot.views.papers.parent_reports import report
from bot.views.papers.registers import registers
from bot.views.papers.stored_minutes import current_minutes, get_words_of
from bot.views.papers.workbooks import earlier_workbook, name_currency
from storage.facts import MinutesState

Form = Literal["word", "pdf", "workbook", "csv", "json", "zip"]
MAX_TITLE = 80
OF_WORDS: tuple[Form, ...] = ("word", "pdf")
OF_TABLES: tuple[Form, ...] = ("workbook", "csv", "json")

MAX_OPTION_NAME, MAX_OPTIONS = 30, 100
PARTS, PART_ONE, BOTH_PARTS = "parts", "one", "both"
LOG_PARTS = "log-parts"
"""A log has its own field, so that its preset answer is never kept for the minutes."""
OF_DAYS = frozenset(OF_REGISTERS)
"""The documents that cover any period chosen by the user."""

MAX_COMMENT_NAME, CHANGED = 100, 600
SCOPE = "missing_scope"


def evidence(brief: EvidenceBrief, words: Words) -> Paper:
    """Return a document with no content, whose title and status label the evidence archive."""
    query, title = brief.asked, words.say("document-evidence")
    body, day = own(query.body.name, NAME), words.date(query.now, query.terms.time_zone)
    return Paper(
        title=title,
        subtitle=day,
        body=body,
        status=words.say("evidence-for-whom"),
        lang=f"{words.language}-GB",
        foot=words.say("paper-foot", body=body, title=title, day=day),
        page_of=words.say("paper-page", page="{page}", pages="{pages}"),
        at=query.now,
        parts=(),
    )


@dataclass(frozen=True, slots=True)
class Kind:
    """A document type: `draw` renders its content, and `forms` lists its file formats, the default first."""

    draw: Callable[[Any, Words], Paper | Book]
    forms: tuple[Form, ...] = OF_WORDS


DOCUMENTS: Mapping[Document, Kind] = {
    Document.AGENDA: Kind(agenda.agenda),
    Document.PACK: Kind(agenda.pack),
    Document.MINUTES: Kind(current_minutes),
    Document.NOTE: Kind(minutes.note),
    Document.NOTICE: Kind(notice),
    Document.REPORT: Kind(report),
    Document.LOG: Kind(financial_log, OF_TABLES),
    **dict.fromkeys(OF_REGISTERS, Kind(registers, OF_TABLES)),
    Document.EARLIER: Kind(earlier_workbook, ("workbook",)),
    Document.EVIDENCE: Kind(evidence, ("zip",)),
}


def drawn(brief: DocumentBrief, words: Words, joined: Collection[str] = (), link: str = "") -> Paper | Book:
    """Render the requested document in one language.

    A text document gets a verification code, except stored approved minutes, which must not change. `joined` and `link`
    are as in `agenda.Uploaded`.
    """
    uploaded = agenda.Uploaded(brief.uploads, joined, link)
    render: Callable[[Any, Words], Paper | Book]
    match brief.document:
        case Document.PAPER:
            render = _describe_upload
        case Document.MINUTES if brief.is_for_editing:
            return minutes.build_for_editing(cast("MeetingBrief", brief.about), words)
        case Document.PACK if brief.enclosures or brief.uploads:
            render = partial(agenda.pack, enclosures=brief.enclosures, uploaded=uploaded)
        case Document.AGENDA if brief.uploads:
            render = partial(agenda.agenda, uploaded=uploaded)
        case _:
            render = DOCUMENTS[brief.document].draw
    about: Any = brief.about  # Each document has its own type of data.
    document = render(about, words.in_currency(brief.currency))
    if isinstance(document, Book):
        document = name_currency(document, brief.currency)
    stored = brief.about.stored if isinstance(brief.about, MeetingBrief) else None
    is_fixed = brief.document is Document.MINUTES and stored is not None and stored.is_approved
    return (
        add_verification_code(document, brief.checked, words)
        if isinstance(document, Paper) and not is_fixed
        else document
    )


def _describe_upload(about: MeetingBrief | Asked, words: Words) -> Paper:
    """Return the text that is stored when a paper is issued. It omits the title, so that erasure leaves no trace."""
    if isinstance(about, MeetingBrief):
        return paper_of(about, "paper", "", [], words)
    title, body, lang = words.say("document-paper"), own(about.body.name, NAME), f"{words.language}-GB"
    return Paper(title=title, subtitle="", body=body, status="", lang=lang, foot="", page_of="", at=about.now, parts=())


def file_name(brief: DocumentBrief, words: Words, ending: str, *, is_original: bool = False) -> str:
    """Return an ASCII file name such as `cluster-2027-01-14-minutes.docx`, in the document's language.

    `is_original` names a secretary's own file of minutes, instead of the note that goes with it.
    """
    words = for_export(words)
    paper = brief.uploads[0] if brief.document is Document.PAPER and brief.uploads else None
    label = words.say(f"file-{brief.document}")
    if brief.document is Document.MINUTES and isinstance(brief.about, MeetingBrief):
        draft = brief.about.sitting.minutes is MinutesState.DRAFT
        label += f"-{words.say('file-draft', number=len(list_redrafts(brief.about)) + 1)}" if draft else ""
        label += f"-{words.say('download-name-revised')}" if draft and brief.about.has_outdated_draft else ""
        label += f"-{words.say('file-note')}" if brief.about.file is not None and not is_original else ""
    if paper is not None:
        label += f"-{paper.upload.title[:MAX_TITLE] if paper.is_open else paper.upload.id}"
        label += "" if paper.is_open else f"-{words.say('download-name-confidential')}"
    elif is_original and (file := brief.minutes_file) is not None:
        label += f"-{words.say('download-name-confidential')}" if file.is_suspended else ""
    elif brief.part_two:
        label += f"-{words.say('download-name-both-parts')}"
    elif brief.part_one or (isinstance(brief.about, MeetingBrief) and brief.about.part_two):
        label += f"-{words.say('download-name-part-one')}"
    elif isinstance(brief.about, FinancialLog | Registers | NoticeBrief) and brief.about.is_confidential:
        label += f"-{words.say('download-name-confidential')}"
    elif isinstance(brief.about, EvidenceBrief) and brief.about.is_confidential:
        label = f"{words.say('download-name-confidential')}-{label}"  # Scripts look for `*-evidence.zip`.
    plain = unicodedata.normalize("NFKD", f"{brief.body.key}-{brief.day}-{label}").encode("ascii", "ignore").decode()
    return f"{re.sub(r'[^a-z0-9]+', '-', plain.lower()).strip('-')}.{ending}"


def has_name_of_part_two(name: str) -> bool:
    """Return whether a file still has the name that `file_name` gives to one with Part II."""
    marks = (for_export(get_words(language)).say("download-name-both-parts") for language in LANGUAGES)
    return any(mark in name.lower() for mark in marks)


def value_of(offer: Offer) -> str:
    """Return the menu value for a document: its type, then the ID of its subject or else of its body."""
    return f"{offer.document} {offer.about or f'={offer.body.id}'}"


def list_choices(view: Mapping[str, Any]) -> set[str]:
    """Return the value of each document that an open form offers."""
    menus = (block["element"] for block in view["blocks"] if block["block_id"].partition("~")[0] == "what")
    return {option["value"] for menu in menus for option in menu["options"]}


def asking(
    offers: Sequence[Offer],
    words: Words,
    *,
    about: str = "",
    wanted: str = "",
    entered: Mapping[str, str] | None = None,
) -> Block:
    """Render the form for downloading a document.

    `about` is the meeting or decision that the form was opened from, `wanted` is the preselected document, and
    `entered` holds the values filled in so far.
    """
    typed, several = entered or {}, len({offer.body.id for offer in offers}) > 1
    values = {value_of(offer): offer for offer in offers[:MAX_OPTIONS]}
    wanted = typed.get("what") or next(
        (value for value in values if f"{value} ".startswith(f"{wanted} ")), next(iter(values))
    )
    chosen = values.get(wanted) or offers[0]
    choices = [(value, _label_offer(offer, words, several=several)) for value, offer in values.items()]
    document_field = form.Field(name="what", label=words.say("file-what"), action="file.what")
    blocks = [form.chosen(document_field, choices, entered=value_of(chosen), at_once=True)]
    if chosen.document in OF_DAYS:
        for name in ("since", "until"):
            field = question(name, f"file-{name}", words, optional=True)
            blocks.append(form.day(field, entered=typed.get(name, "")))
    if chosen.years:
        blocks.append(_ask_for_year(chosen, typed.get("year", ""), words))
    if chosen.has_part_two:
        blocks.append(_ask_for_parts(chosen, words))
    forms = DOCUMENTS[chosen.document].forms
    if chosen.document is Document.EVIDENCE:
        blocks.append(rich(paragraph(f"{words.say('evidence-for-whom')}.")))
        return form.sheet("file", "file", blocks, words, about=about)
    kinds = [(kind, words.say(f"form-{kind}")) for kind in forms]
    file_format = typed.get("form", "") if typed.get("form") in forms else forms[0]
    blocks.append(form.chosen(question("form", "file-form", words), kinds, entered=file_format))
    tongues = [(option.value, words.say(f"file-in-{option.value}")) for option in Tongue]
    tongue = typed.get("tongue") or Tongue.MINE.value
    blocks.append(form.chosen(question("tongue", "file-tongue", words), tongues, entered=tongue))
    return form.sheet("file", "file", blocks, words, about=about)


def _ask_for_year(offer: Offer, entered: str, words: Words) -> Block:
    """Ask for the financial year. Each option's value is the year's first day."""
    month = offer.year_start_month
    choices = {date(year, month, 1).isoformat(): _name_year(year, month, words) for year in offer.years}
    preset = entered if entered in choices else date(offer.current_year, month, 1).isoformat()
    return form.chosen(question("year", "file-year", words), choices.items(), entered=preset)


def _name_year(year: int, start_month: int, words: Words) -> str:
    if start_month == 1:
        return str(year)
    return words.say("file-year-choice", first=str(year), last=f"{(year + 1) % 100:02}")


def _ask_for_parts(offer: Offer, words: Words) -> Block:
    choices = [
        (PART_ONE, words.say("download-part-one"), ""),
        (BOTH_PARTS, words.say("download-both-parts"), words.say("download-both-parts.gloss")),
    ]
    name, preset = (LOG_PARTS, BOTH_PARTS) if offer.document in WITH_PART_ONE else (PARTS, PART_ONE)
    return form.picked(form.Field(name=name, label=words.say("download-parts")), choices, entered=preset)


def _label_offer(offer: Offer, words: Words, *, several: bool) -> str:
    """Return a document's menu label, with the meeting's date or the decision's reference.

    The body is named too if the user belongs to `several`.
    """
    label = words.say(f"document-{offer.document}")
    if offer.held_at is not None:
        label = words.say("file-of-day", what=label, day=words.past(offer.held_at, offer.zone))
    if offer.ref:
        label = words.say("file-of-decision", what=label, ref=offer.ref)
    return words.say("file-of-body", body=own(offer.body.name, MAX_OPTION_NAME), what=label) if several else label


def title_of(brief: DocumentBrief, document: Paper | Book) -> str:
    """Return the title shown for a document's file in a Slack message. A notice's subtitle is its decision's title."""
    if isinstance(brief.about, NoticeBrief) and brief.is_confidential:
        return f"{document.title}: {brief.about.decision.decision.ref}"
    return f"{document.title}: {document.subtitle}" if isinstance(document, Paper) else document.title


def name_document(brief: DocumentBrief, document: Paper | Book, *, has_original: bool) -> str:
    """Return what a delivery is called. The text that goes with a secretary's own file is only its note."""
    if has_original and brief.document is Document.MINUTES and isinstance(document, Paper):
        return get_words_of(document).say("document-minutes")
    return document.title


def comment(brief: DocumentBrief, first: Paper | Book, changed: str, *, has_original: bool) -> str:
    """Return the text posted above uploaded files: the body, title, status and what has changed."""
    heading = f"{first.body}: {name_document(brief, first, has_original=has_original)}"
    heading = f"{heading}. {first.status}." if isinstance(first, Paper) and first.status else f"{heading}."
    return escape("\n".join(filter(None, (heading, changed))))


def changed_since(brief: DocumentBrief, data: Mapping[str, object], words: Words) -> str:
    """Describe the accepted correction that caused the minutes to be sent again, or return ""."""
    change = redraft(brief.about, data, words) if isinstance(brief.about, MeetingBrief) else None
    return "" if change is None else "".join(run.words for run in runs(change[1], words))


@renders("file")
def elsewhere(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    """Render the message sent instead of a file that could not be made or uploaded.

    It gives the reason, or private download links, or else any text to copy and the command that the operator can run.
    """
    if reason := text_of(data, "reason"):
        return note([words.say("file-not-made", reason=reason)])
    facts = {
        "what": own(text_of(data, "what"), MAX_COMMENT_NAME),
        "body": own(text_of(data, "body_name"), MAX_COMMENT_NAME),
    }
    changed = [own(change, CHANGED)] if (change := text_of(data, "changed")) else []
    new = [rich(paragraph(*changed))] if changed else []
    links = data.get("links")
    if isinstance(links, list) and links:
        lead = words.say("file-at-address", **facts, hours=24)
        link_list: list[Block] = [
            {"type": "rich_text_list", "style": "bullet", "elements": [_render_link(*link) for link in links]}
        ]
        yours = words.say("file-address-yours")
        return message([*changed, lead, yours], [*new, rich(paragraph(lead)), rich(*link_list), rich(paragraph(yours))])
    lead = words.say("file-as-text" if data.get("tree") else "file-by-command", **facts)
    command = words.say("file-command")
    command_block: Block = {
        "type": "rich_text_preformatted",
        "elements": [{"type": "text", "text": text_of(data, "command")}],
    }
    document = unpacked(text_of(data, "tree")) if data.get("tree") else None
    text = [piece for block in blocks_of(document) for piece in in_pieces(block)] if isinstance(document, Paper) else []
    above, below = [*new, rich(paragraph(lead))], [rich(paragraph(command)), rich(command_block)]
    room = TEXT_IN_MESSAGE - sum(map(weight, (*above, *below)))
    return message(
        [*changed, lead], [*above, *fitted(text, BLOCKS_IN_MESSAGE - 4, room, words.say("cut-agenda")), *below]
    )


def render_recalled(languages: Sequence[Words]) -> Message:
    """Render what replaces the message of a file that was deleted."""
    return note([words.say("file-recalled") for words in languages])


@renders("files-barred")
def barred(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    """Render the one-off notice to the secretariat that Slack refuses files, and how to fix that."""
    fix_key = "files-barred-scope" if text_of(data, "why") == SCOPE else "files-barred-settings"
    return note([words.say("files-unavailable"), words.say(fix_key)])


def _render_link(name: str, address: str) -> Block:
    """Render a file's name and its link. The address is written out so the reader can see where it leads."""
    label: Block = {"type": "text", "text": f"{name}: "}
    return {"type": "rich_text_section", "elements": [label, {"type": "link", "url": address, "text": address}]}
