"""Choose the open papers and minutes that go with an email, for a committee that has asked for that.

An email can't be recalled, so it has only what its reader could download at that moment, and nothing confidential.
"""

from dataclasses import dataclass

from bot.rules.facts.findings import Refusal
from bot.services.briefs.documents import Document, DocumentBrief, DocumentQuery, build_paper_query, document
from bot.services.documents.downloads import needs_note
from bot.services.shared_writes.files import ORIGINAL
from storage.facts import Act, OutboxMessage
from storage.transaction import Transaction

MAX_ATTACHED_BYTES = 7_000_000
"""Once it is encoded, this stays under the 10 MB that many mail servers allow."""
_WITH_MINUTES = frozenset({"minutes-draft", "minutes-redrafted", "minutes-approved", "minutes-released"})


@dataclass(frozen=True, slots=True, kw_only=True)
class AttachmentsQuery:
    """`act.person` is the reader."""

    act: Act
    message: OutboxMessage


@dataclass(frozen=True, slots=True, kw_only=True)
class Attachment:
    brief: DocumentBrief
    form: str

    @property
    def size(self) -> int:
        """The size of an uploaded file. One that Quorate writes is small, and counts as nothing."""
        file = self.brief.minutes_file
        upload = file.upload if file else next((paper.upload for paper in self.brief.uploads), None)
        return upload.size if upload and self.form == ORIGINAL else 0


def list_attachments(tx: Transaction, query: AttachmentsQuery) -> list[Attachment]:
    """Return the files for a message, in the order of the agenda. The caller leaves out any that don't fit."""
    kind, data, body = query.message.kind, query.message.data, tx.body(query.message.body)
    if body is None or not body.attaches_files:
        return []
    if kind == "agenda":
        return _list_papers(tx, query.act, str(data["meeting"]))
    if kind in _WITH_MINUTES:
        return _list_files(tx, DocumentQuery(act=query.act, document=Document.MINUTES, about=str(data["meeting"])))
    return []


def _list_papers(tx: Transaction, act: Act, meeting: str) -> list[Attachment]:
    pack = document(tx, DocumentQuery(act=act, document=Document.PACK, about=meeting))
    papers = () if isinstance(pack, Refusal) else pack.uploads
    return [file for paper in papers for file in _list_files(tx, build_paper_query(act, meeting, paper))]


def _list_files(tx: Transaction, query: DocumentQuery) -> list[Attachment]:
    brief = document(tx, query)
    if isinstance(brief, Refusal) or brief.is_confidential:
        return []
    is_paper = brief.document is Document.PAPER
    forms = [ORIGINAL] if is_paper or brief.minutes_file else []
    forms += ["pdf"] if not is_paper and needs_note(tx, brief) else []
    return [Attachment(brief=brief, form=form) for form in forms]
