"""A body's own Word file, into which its papers are written: handed in, tried at once on a real paper, taken away."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.services.common.fields import clean_text
from bot.services.common.permissions import check_role
from bot.services.common.refusals import refuse_in, refuse_unknown
from bot.services.people.in_body import body_asked
from bot.services.people.places import roles_in
from bot.services.read_models.asking import AskFile, owe_file
from bot.services.read_models.documents import Document, DocumentQuery, document
from storage.facts import Act
from storage.facts.issued import Letterhead
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from storage.facts import Body
    from storage.transaction import Transaction

MAX_NAME_LENGTH = 100


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepLetterhead:
    """`data`: a Word file that can be one; empty: the body has none any more. Nobody acts on a terminal."""

    act: Act
    body: str
    name: str = ""
    data: bytes = b""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class LetterheadKept:
    """`shown`: the document that whoever gave it gets in it at once, if there is one yet."""

    body: str
    shown: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterheadQuery:
    """The letterhead of the body `body`, by its key or id, or of the one that meets in `channel`."""

    act: Act
    body: str = ""
    channel: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class LetterheadBrief:
    """`may_change`: whoever asks may hand one in; `there`: None where the body has none."""

    body: Body
    may_change: bool
    there: Letterhead | None


def letterhead_of(tx: Transaction, query: LetterheadQuery) -> LetterheadBrief | None:
    """Whether a body has a letterhead; None where there is no such body for whoever asks."""
    body = body_asked(tx, query.body, query.channel)
    if body is None:
        return None
    terms = tx.terms(body.terms)
    roles = roles_in(tx, body.id, terms, query.act.person)
    return LetterheadBrief(
        body=body, may_change=check_role("letterhead", roles, terms) is None, there=tx.letterhead(body.id)
    )


def letterhead_file(tx: Transaction, query: LetterheadQuery) -> bytes | None:
    """The file into which a body's papers are written, whoever asks."""
    there = tx.letterhead(query.body)
    return there.data if there is not None else None


def keep_letterhead(tx: Transaction, command: KeepLetterhead) -> LetterheadKept | Refusal:
    """From now on the body's Word files are written into this one, or into ours again."""
    body, person = tx.lock_body(command.body), command.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    terms = tx.terms(body.terms)
    finding = check_role("letterhead", roles_in(tx, body.id, terms, person), terms) if person else None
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
    made = Letterhead(
        team=tx.team, id=tx.new_id(), body=body.id, name=name, data=command.data, given_by=person, given_at=tx.now()
    )
    tx.add_letterhead(made)
    tx.log(body.id, f"{source}:letterhead:given", {"letterhead": made.id, "name": tx.text(name)})
    return LetterheadKept(body=body.id, shown=_show(tx, command.act, body, made.id) if person else "")


def _show(tx: Transaction, act: Act, body: Body, ident: str) -> str:
    """Bring whoever gave it the last minutes in it; before the first meeting, its agenda."""
    for one in (Document.MINUTES, Document.AGENDA):
        query = DocumentQuery(act=act, document=one, body=body.id)
        if not isinstance(document(tx, query), Refusal):
            owe_file(tx, AskFile(act=act, query=query, forms=("word",)), ident)
            return one.value
    return ""
