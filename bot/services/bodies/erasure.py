"""Preview and erase words, an uploaded paper or a person who has left.

The audit log says who did it and why, and still verifies. It neither finds nor changes what its user may not read.
"""

import hashlib
import re
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime

from bot.documents.model import Paper
from bot.documents.model.kept import said_in, unpacked
from bot.documents.model.sheets import Book
from bot.rules.facts.findings import Finding, Refusal
from bot.services.agenda.papers import (
    GONE,
    can_read_upload,
    detach_from_votes,
    detach_upload,
    list_items_with,
    note_paper_change,
)
from bot.services.bodies.erasure_scope import build_scope, find_scope, list_searchers
from bot.services.bodies.profiles import unlink_account
from bot.services.checks.fields import (
    REASON_LIMIT,
    TEXT_LIMIT,
    FieldErrors,
    check_words,
    clean_text,
    entry_error,
    wrong_fields,
)
from bot.services.checks.permissions import check_role
from bot.services.decisions.editing import record_changed_papers, tell_of_change
from bot.services.minutes.stored import Erasure, erase_from_minutes, erase_from_paper, find_in_minutes
from bot.services.participants.body_roles import bodies_for, get_officer_roles, has_active_part
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_roles import load_meeting
from bot.services.results.earlier_matters import can_read
from bot.services.shared_writes.files import recall_erased_files, recall_erased_paper, recall_files_with
from bot.services.shared_writes.refusals import refuse_in, refuse_unknown
from storage.facts import Act, Body, Decision, DecisionState
from storage.facts.between import SentUp
from storage.facts.uploads import Upload
from storage.proof.erasing import Erased
from storage.proof.matching import ELLIPSIS, Phrase, list_json_text
from storage.proof.scope import Scope
from storage.proof.searching import Cell, Plan, Target
from storage.proof.text_columns import COPIES
from storage.queries.inbox import service_result
from storage.transaction import Transaction

CONTEXT = 30
"""The number of characters shown on each side of a match."""
KINDS = {
    "decision": ("decisions", "earlierdecisions", "fundings", "ratifications", "signatures", "tableddecisions"),
    "comment": (
        "ballots",
        "comments",
        "denials",
        "money_words",
        "recorded_votes",
        "statements",
        "steps",
        "viewsshared",
    ),
    "interest": ("conflicts", "interests", "item_conflicts", "matterrulings"),
    "agenda": ("agendaitems", "uploads"),
    "meeting": ("corrections", "minutescopies", "movings", "presences", "recordcorrections", "sittings"),
    "action": ("actionpoints", "dutiesdone"),
    "proposal": ("matterquestions", "petitions", "proposals"),
    "membership": (
        "absences",
        "addresschanges",
        "appointments",
        "contacts",
        "drafts",
        "handovers",
        "parents",
        "subgroups",
        "versions",
    ),
    "budget": ("budgetmoves", "budgets"),
    "translation": ("translations",),
}
"""The tables behind each type of place. Any other table is shown as `other`."""
_KIND_OF = {table: kind for kind, tables in KINDS.items() for table in tables}
_QUOTED = frozenset({("decisions", "title"), ("decisions", "text"), ("agendaitems", "title"), ("agendaitems", "words")})
"""The only text that a preview quotes. Other text has its own rules about who may read it."""

FEWEST = 4
"""The minimum length of any text but a name. Shorter words, such as "the", appear almost everywhere."""
_COMMON_WORD = re.compile(
    "all|am|an|and|any|are|as|at|be|but|by|for|had|has|he|her|his|if|in|is|it|its|no|not|of|on|or|our|she|the|to|was"
    "|we|who|yes|you|dr|mr|mrs|ms|ac|ag|ar|ei|eu|fel|gan|mae|na|neu|nid|yn|yng|ym|yr|yw",
    re.IGNORECASE,
)
ERASED = "record:erased"
"""The type of the audit event, after its source."""

PAPER_ERASED = "record:paper-erased"


@dataclass(frozen=True, slots=True, kw_only=True)
class Place:
    """Some text of one type. `ref` is its decision's reference, and `held_at` the time of its meeting."""

    kind: str
    count: int = 1
    ref: str = ""
    held_at: datetime | None = None
    excerpt: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Remains:
    """What an erasure leaves. The fields are those of `Plan`, and `fixed` says where else the words appear."""

    log_entries: tuple[datetime, ...] = ()
    similar: int = 0
    other_interests: int = 0
    fixed: tuple[str, ...] = ()
    """`terms` for the committee's name or terms of reference, and `name` for someone's name in Slack.

    `papers` means that there are uploaded papers, which are not searched. `parent` means that a report took the words
    to a parent committee's agenda, which only its own officers can change.
    """
    searchers: tuple[str, ...] | None = None
    """The names of the other officers who can search what its user may not read. None if an administrator asked."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ErasurePreview:
    """`token` identifies the request and the places, so that exactly what was shown can be confirmed."""

    body: str
    body_name: str
    zone: str
    places: tuple[Place, ...]
    remains: Remains
    token: str


def list_places(
    tx: Transaction, plan: Plan, minutes: Mapping[str, set[str]], papers: Mapping[str, list[str]]
) -> tuple[Place, ...]:
    """Group the changes by type, decision and meeting. Those in other bodies are only counted.

    A copy doesn't always say what it is a copy of, so it is left out if it could be of something that is hidden.
    """
    target = plan.target
    uncounted = {"", *target.scope.partly_hidden} if tx.act.person else set()
    counts: Counter[tuple[str, str, str]] = Counter({("name", "", ""): 1} if target.all_names else {})
    excerpts: dict[tuple[str, str, str], str] = {}
    for cell in (cell for cell in plan.cells if cell.table not in COPIES and (cell.body or not tx.act.person)):
        if cell.body not in ("", target.body):
            counts["elsewhere", "", ""] += 1
            continue
        is_hidden = not _can_read(tx, cell)
        kind = "confidential" if is_hidden else _KIND_OF.get(cell.table, "other")
        # Even the place of an interest or a comment would say something about the person who wrote it.
        is_located = kind in ("decision", "agenda", "meeting")
        group = (kind, cell.decision if kind == "decision" else "", cell.meeting if is_located else "")
        counts[group] += 1
        if not is_hidden and (cell.table, cell.column) in _QUOTED and not excerpts.get(group):
            excerpts[group] = _excerpt(cell.old, Phrase(*target.words.texts, *target.names.texts))
    for body, meetings in minutes.items():
        counts.update(
            ("minutes", "", meeting) if body == target.body else ("elsewhere", "", "") for meeting in sorted(meetings)
        )
    counts["document", "", ""] = sum(len(trees) for body, trees in papers.items() if body not in uncounted)
    if not +counts:
        logged = sum(len(marks) for body, marks in plan.marks.items() if body or not tx.act.person)
        counts["copy", "", ""] = sum(cell.body not in uncounted for cell in plan.cells) + logged
    places = (_make_place(tx, group, count, excerpts.get(group, "")) for group, count in counts.items() if count)
    return tuple(sorted(places, key=lambda place: (place.kind != "name", not place.excerpt)))


def _make_place(tx: Transaction, group: tuple[str, str, str], count: int, excerpt: str) -> Place:
    decision, meeting = tx.decision(group[1]) if group[1] else None, tx.meeting(group[2]) if group[2] else None
    ref, held_at = decision.ref if decision else "", meeting.held_at if meeting else None
    return Place(kind=group[0], count=count, ref=ref, held_at=held_at, excerpt=excerpt)


def _can_read(tx: Transaction, cell: Cell) -> bool:
    """A terminal searches everything, but shows nothing confidential."""
    subjects = (tx.decision(cell.decision) if cell.decision else None, tx.item(cell.item) if cell.item else None)
    return all(can_read(tx, subject, tx.act.person) for subject in subjects if subject is not None)


def _excerpt(text: str, phrase: Phrase) -> str:
    match = phrase.pattern.search(text)
    if match is None:
        return ""
    start, end = max(0, match.start() - CONTEXT), min(match.end(), match.start() + 4 * CONTEXT) + CONTEXT
    return (ELLIPSIS if start else "") + " ".join(text[start:end].split()) + (ELLIPSIS if end < len(text) else "")


def list_remains(tx: Transaction, body: Body, plan: Plan) -> Remains:
    target = plan.target
    wanted = Phrase(*target.words.texts, *target.names.texts)
    terms = "\0".join((body.name, *list_json_text(tx.terms_as_written(body.terms))))
    names = "\0".join(person.name for person in tx.everybody() if person.id != target.person)
    has_uploads = any(tx.uploads(other.id) for other in (tx.bodies() if target.person else (body,)))
    items = (
        tx.item(sent.item) for sent in tx.all(SentUp, body=body.id) if _is_searched_in_parent(tx, sent, target.scope)
    )
    is_in_parent = any(target.words.is_in(f"{item.title}\0{item.words}") for item in items if item is not None)
    places = {
        "terms": wanted.is_in(terms),
        "name": target.words.is_in(names),
        "papers": has_uploads,
        "parent": is_in_parent,
    }
    return Remains(
        log_entries=tuple(sorted(plan.log_entries)),
        similar=plan.similar,
        other_interests=plan.other_interests,
        fixed=tuple(where for where, stays in places.items() if stays),
        searchers=list_searchers(tx, body, target.scope) if tx.act.person else None,
    )


def _is_searched_in_parent(tx: Transaction, sent: SentUp, scope: Scope) -> bool:
    person = tx.act.person
    return bool(sent.item) and sent.id not in scope.hidden and not (person and is_item_hidden(tx, sent.item, person))


def make_token(request: tuple[str, ...], plan: Plan) -> str:
    """Return a hash of an erasure request and the places that it affects, for confirming a preview.

    Copies are left out, because messages and stored responses come and go while someone reads the preview.
    """
    cells = [(cell.table, cell.column, cell.decision, cell.meeting) for cell in plan.cells if cell.table not in COPIES]
    return hashlib.sha256(repr((request, cells)).encode()).hexdigest()[:24]


@dataclass(frozen=True, slots=True, kw_only=True)
class Erase:
    """Erase `words`, a `person`, or both, and show `instead` in their place.

    On a terminal the act has no person, and anyone who can run the program may erase.
    """

    act: Act
    body: str
    words: str
    person: str
    reason: str
    instead: str
    is_repeat: bool = False
    """A restore is repeating an erasure. It was checked then, and the backup may still have the person as a member."""
    hidden: tuple[str, ...] = ()
    partly_hidden: tuple[str, ...] = ()
    """These are the IDs of a repeated erasure's first `Scope`."""
    token: str = ""
    """The token of the preview that was confirmed. If the preview would now differ, nothing is erased."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class WordsErased:
    body: str
    places: int
    remains: Remains = field(default_factory=Remains)
    zone: str = "Europe/London"


@dataclass(frozen=True, slots=True, kw_only=True)
class _Prepared:
    preview: ErasurePreview
    plan: Plan
    reason: str
    papers: dict[str, list[str]]
    """By body: the commitments to issued documents that contain the text."""
    minutes: dict[str, Erasure]
    """By body: what to erase from its stored minutes."""


def preview_erasure(tx: Transaction, command: Erase) -> ErasurePreview | FieldErrors | Refusal:
    """Return what `erase` would change and what it would leave, or why it would refuse."""
    body = tx.body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return Refusal(finding=bar)
    prepared = _prepare(tx, body, command)
    return prepared if isinstance(prepared, FieldErrors) else prepared.preview


def erase(tx: Transaction, command: Erase) -> WordsErased | FieldErrors | Refusal:
    """Erase the text wherever it is stored or shown, and log who did it and why."""
    body = tx.lock_body(command.body)
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    prepared = _prepare(tx, body, command)
    if isinstance(prepared, FieldErrors):
        return prepared
    preview = prepared.preview
    if command.token not in ("", preview.token):
        return FieldErrors(errors={"words": entry_error(code="erase-changed")})

    for tree in (tree for trees in prepared.papers.values() for tree in trees):
        tx.forget_text(tree)
    for ident, erasure in prepared.minutes.items():
        erase_from_minutes(tx, ident, erasure)
    unlink_account(tx, command.person)
    erased = tx.apply_erasure(prepared.plan)
    renamed = {cell.row["id"] for cell in prepared.plan.cells if cell.table == "uploads"}
    for ident in sorted({body.id, *erased.bodies, *prepared.papers}):
        recall_erased_files(tx, ident, renamed)
    target = prepared.plan.target
    if body.id in target.scope.partly_hidden:  # A document that was not searched may have the readable words too.
        recall_files_with(tx, body.id, [*target.words.texts, *target.names.texts])

    places = sum(place.count for place in preview.places)
    _log_erasure(tx, prepared, erased, places)
    return WordsErased(body=body.id, places=places, remains=preview.remains, zone=preview.zone)


def _log_erasure(tx: Transaction, prepared: _Prepared, erased: Erased, places: int) -> None:
    """The scope is logged, so that a restore can repeat the erasure within it."""
    target = prepared.plan.target
    data: dict[str, object] = {"reason": tx.text(prepared.reason), "person": target.person or None}
    event = f"{'slack' if tx.act.person else 'terminal'}:{ERASED}"
    for decision in sorted(erased.decisions):
        tx.log(target.body, event, data, decision=decision)
    if target.scope.hidden:
        data |= {"hidden": sorted(target.scope.hidden), "partly_hidden": sorted(target.scope.partly_hidden)}
    tx.log(target.body, event, {**data, "places": places, "meetings": sorted(erased.meetings)})
    # Each body's own log must account for its missing texts. A new event also expires the body's cached tasks.
    for other in sorted({*erased.bodies, *prepared.papers} - {target.body}):
        tx.log(other, "system:record:name-erased", {"person": target.person or None, "by_body": target.body})


def check_authority(tx: Transaction, body: Body) -> Finding | None:
    terms, person = tx.terms(body.terms), tx.act.person
    return check_role("erasure", get_officer_roles(tx, body.id, terms, person), terms) if person else None


def _prepare(tx: Transaction, body: Body, command: Erase) -> _Prepared | FieldErrors:
    words, reason = clean_text(command.words, lines=True), clean_text(command.reason)
    if not command.is_repeat and (errors := _check_fields(tx, words, command.person, reason)) is not None:
        return errors
    if command.is_repeat:
        scope = build_scope(tx, command.hidden, command.partly_hidden)
    else:
        scope = find_scope(tx, tx.bodies() if command.person else [body], tx.act.person)
    target = tx.describe_target(body.id, words, command.person, command.instead, scope)
    if target.names.is_in(reason):
        if tx.act.person:
            return FieldErrors(errors={"reason": entry_error(code="erase-repeated")})
        # A script cannot correct its reason, and earlier versions accepted one with the name in it.
        reason = target.names.replace(reason, ELLIPSIS)
        target = replace(target, instead=target.names.replace(target.instead, ELLIPSIS))

    plan = tx.plan_erasure(target)
    erasures = _list_erasures(tx, target, words)
    papers = {ident: trees for ident, erasure in erasures.items() if (trees := _find_papers(tx, ident, erasure, scope))}
    minutes = {ident: find_in_minutes(tx, ident, erasure) for ident, erasure in erasures.items()}
    places = list_places(tx, plan, minutes, papers)
    remains = list_remains(tx, body, plan)
    if not places:
        return FieldErrors(errors={"words": _explain_no_match(remains)})
    preview = ErasurePreview(
        body=body.id,
        body_name=body.name,
        zone=tx.terms(body.terms).time_zone,
        places=places,
        remains=remains,
        token=make_token((body.id, words, command.person, reason), plan),
    )
    return _Prepared(preview=preview, plan=plan, reason=reason, papers=papers, minutes=erasures)


def _explain_no_match(remains: Remains) -> Finding:
    is_limited, searchers = remains.searchers is not None, remains.searchers or ()
    if remains.log_entries:
        return entry_error(code="erase-only-in-log", is_limited=is_limited, searchers=searchers)
    return entry_error(code="erase-nothing", is_limited=is_limited, searchers=searchers)


def _list_erasures(tx: Transaction, target: Target, words: str) -> dict[str, Erasure]:
    """Words and interests are erased from this body's documents, and a name from every body's."""
    known = tx.person(target.person) if target.all_names else None
    name = Erasure(
        instead=target.instead,
        person=target.person,
        name=known.name if known and known.name in target.all_names.texts else "",
        full_names=tuple(target.names.texts),
        hidden=target.scope.hidden,
    )
    others = {other.id: name for other in tx.bodies()} if known else {}
    return others | {target.body: replace(name, words=words, interests=True)}


def _find_papers(tx: Transaction, body: str, erasure: Erasure, scope: Scope) -> list[str]:
    """Return the commitments to the issued documents that contain any of the text. These are deleted whole."""
    known = tx.person(erasure.person) if erasure.person else None
    trees = []
    for tree in dict.fromkeys(tx.papers_kept(body)):
        if (stored := tx.text_of(tree)) is None:
            continue
        paper = unpacked(stored)
        if body in scope.partly_hidden and _may_be_confidential(paper):
            continue
        name = tx.name_at(known, paper.at) if known else ""
        phrase = Phrase(erasure.words, *erasure.full_names, "" if name.startswith("[") else name)
        # Stored minutes keep a name from before their own date, and a layout may split words into paragraphs.
        if phrase.is_in(said_in(paper)) or (isinstance(paper, Paper) and erase_from_paper(paper, erasure) != paper):
            trees.append(tree)
    return trees


def _may_be_confidential(document: Paper | Book) -> bool:
    """A workbook's marking is only part of its title."""
    return isinstance(document, Book) or bool(document.marking)


def _check_fields(tx: Transaction, words: str, person: str, reason: str) -> FieldErrors | None:
    errors = {"reason": check_words(reason, name="reason", limit=REASON_LIMIT)}
    if words or not person:
        errors["words"] = check_words(words, name="words", limit=TEXT_LIMIT)
        if errors["words"] is None and len(words) < FEWEST and not _may_be_name(words):
            errors["words"] = entry_error(code="erase-too-short")
    if errors.get("words") is None and Phrase(words).is_in(reason):
        errors["reason"] = entry_error(code="erase-repeated")
    # Someone who was entered by address would lose their only way to a role that is coming, or to a single meeting.
    is_expected = tx.addresses_ever(person) and any(has_active_part(tx, body.id, person) for body in tx.bodies())
    if person and (is_expected or bodies_for(tx, person)):
        errors["person"] = entry_error(code="erase-still-here")
    return wrong_fields(errors)


def _may_be_name(text: str) -> bool:
    """Return whether a short text could be a name, such as Ann, Huw or Li. Some scripts have no capitals."""
    return len(text) > 1 and text.isalpha() and not text[0].islower() and not _COMMON_WORD.fullmatch(text)


@dataclass(frozen=True, slots=True, kw_only=True)
class ErasePaper:
    """The act has no person when a restore repeats the erasure. `first_by` is then who made it."""

    act: Act
    body: str
    paper: str = ""
    reason: str = ""
    first_by: str = ""


def list_erasable(tx: Transaction, query: ErasePaper) -> tuple[Upload, ...] | Refusal:
    """Return the body's papers that the user may read and erase, newest first."""
    if (body := tx.body(query.body)) is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return Refusal(finding=bar)
    return tuple(upload for upload in reversed(tx.uploads(body.id)) if can_read_upload(tx, upload, tx.act.person))


def erase_paper(tx: Transaction, command: ErasePaper) -> WordsErased | FieldErrors | Refusal:
    """Delete a paper, its title, and the stored text of each agenda and pack that listed it."""
    body, person = tx.lock_body(command.body), tx.act.person
    if body is None:
        return refuse_unknown("no-such-body")
    if (bar := check_authority(tx, body)) is not None:
        return refuse_in(tx, "erasure", bar, body=body.id)
    upload, reason = tx.upload(command.paper), clean_text(command.reason)
    if upload is None or upload.body != body.id or (person and not can_read_upload(tx, upload, person)):
        return GONE
    title = Phrase(upload.title)
    error = check_words(reason, name="reason", limit=REASON_LIMIT)
    if person and (error or title.is_in(reason)):
        return FieldErrors(errors={"reason": error or Finding(code="erase-repeated", met=False, reading="entry")})

    for item in list_items_with(tx, upload):
        if (meeting := load_meeting(tx, item.meeting)) is not None:
            note_paper_change(tx, meeting, tx.item(item.id) or item, withdrawn=1)
        detach_upload(tx, tx.item(item.id) or item, upload)
    vote = tx.lock_decision(upload.decision, exclusive=True) if upload.decision else None
    if vote is not None:
        _note_removal(tx, vote, upload, person or command.first_by)
    detach_from_votes(tx, upload)
    for tree in tx.agendas_issued_since(upload):
        if (stored := tx.text_of(tree)) is not None and title.is_in(said_in(unpacked(stored))):
            tx.forget_text(tree)
    recall_erased_paper(tx, upload)
    tx.forget_text(upload.mark)
    tx.delete_upload(upload.id)
    data = {"upload": upload.id, "reason": tx.text(reason)}
    named_in = vote.id if vote is not None and vote.has_changed_papers else None  # Its request to sign is updated.
    tx.log(body.id, f"{'slack' if person else 'terminal'}:{PAPER_ERASED}", data, decision=named_in)
    return WordsErased(body=body.id, places=1)


def _note_removal(tx: Transaction, vote: Decision, upload: Upload, by: str) -> None:
    if not by or vote.state is not DecisionState.OPEN or upload.id not in (vote.uploads or "").split():
        return
    record_changed_papers(tx, vote, [upload.id], is_removal=True, by=by)
    if tx.act.person:  # After a restore, members have already been told.
        tell_of_change(tx, vote, is_removal=True)
