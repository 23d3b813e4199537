"""Store, preview and remove a body's letterhead: the Word file used as the template for its documents."""

from dataclasses import dataclass

from bot.rules.facts.findings import Finding, Refusal
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.fields import clean_text
from bot.services.checks.permissions import check_role
from bot.services.documents.downloads import AskFile, owe_file
from bot.services.participants.body_roles import get_officer_roles
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body
from storage.facts.issued import Letterhead
from storage.queries.inbox import service_result
from storage.transaction import Transaction

MAX_NAME_LENGTH = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepLetterhead:
    """A request to set a letterhead. `data` is a valid Word file, or empty to remove the letterhead.

    On the command line, `act` has no person.
    """

    act: Act
    body: str
    name: str = ""
    data: bytes = b""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LetterheadKept:
    """The result of setting a letterhead. `shown` is the type of document sent as a preview, if there is one."""

    body: str
    shown: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterheadQuery:
    act: Act
    body: str


def read_body_name(tx: Transaction, query: LetterheadQuery) -> str:
    body = tx.body(query.body)
    return body.name if body else ""


def letterhead_file(tx: Transaction, query: LetterheadQuery) -> bytes | None:
    """Return the bytes of a body's letterhead, if it has one, without checking permissions."""
    letterhead = tx.letterhead(query.body)
    return letterhead.data if letterhead is not None else None


def keep_letterhead(tx: Transaction, command: KeepLetterhead) -> LetterheadKept | Refusal:
    """Set a body's letterhead and queue a preview, or remove the letterhead if no data is given."""
    body, person = tx.lock_body(command.body), command.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("letterhead", get_officer_roles(tx, body.id, terms, person), terms) if person else None
    before = tx.letterhead(body.id)
    if finding is None and before is None and not command.data:
        finding = Finding(code="no-letterhead", met=False, reading="register")
    if finding is not None:
        return refuse_in(tx, "letterhead", finding, body=body.id)

    source = "slack" if person else "terminal"
    if before is not None:
        tx.end_letterhead(before.id, tx.now())
    if not command.data:
        tx.log(body.id, f"{source}:letterhead:ended", {"letterhead": before.id if before else None})
        return LetterheadKept(body=body.id)
    name = clean_text(command.name)[:MAX_NAME_LENGTH]
    letterhead = Letterhead(
        team=tx.team, id=tx.new_id(), body=body.id, name=name, data=command.data, given_by=person, given_at=tx.now()
    )
    tx.add(letterhead)
    tx.log(body.id, f"{source}:letterhead:given", {"letterhead": letterhead.id, "name": tx.text(name)})
    return LetterheadKept(body=body.id, shown=_queue_preview(tx, command.act, body, letterhead.id) if person else "")


def _queue_preview(tx: Transaction, act: Act, body: Body, ident: str) -> str:
    """Queue the last minutes, or else an agenda, on the new letterhead. Return the type of document queued."""
    for kind in (Document.MINUTES, Document.AGENDA):
        query = DocumentQuery(act=act, document=kind, body=body.id)
        if not isinstance(document(tx, query), Refusal):
            owe_file(tx, AskFile(act=act, query=query, forms=("word",)), ident)
            return kind.value
    return ""
