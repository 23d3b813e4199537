"""Store a meeting's minutes for every kind of reader: the draft when it is sent, and that draft when approved."""

import hashlib
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Protocol

from bot.documents.model import Paper
from bot.documents.model.kept import packed
from bot.rules.terms.interests import NOT_DESCRIBED
from bot.services.briefs.editions import (
    EditionBrief,
    as_recorded,
    find_issued_minutes,
    list_agenda_decisions,
    list_awaited,
    list_decisions,
    list_editions,
    list_items,
    without_later_disputes,
)
from bot.services.briefs.meeting import MeetingBrief, meeting_brief, unredacted_brief
from bot.services.briefs.stored_minutes import is_current, is_only_confirmed, list_results
from bot.services.checks.visibility import Readers
from bot.services.interests.publication import is_publishable
from bot.services.matters.interests import get_interest_id
from bot.services.minutes.actions import find_confidential, find_cutoff, list_as_minuted, list_reported
from bot.services.minutes.corrections import find_minor_corrections
from bot.services.minutes.stored import (
    Copy,
    Edition,
    Nature,
    Source,
    StoredMinutes,
    describe_reopening,
    find_stored,
    list_confidential_items,
    list_in_doubt,
    list_stored,
    load_copy,
    log_stored,
    make_placeholder,
    save_copy,
)
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts, MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.services.registers.scope import Asked, names_told
from bot.services.results.checkpoints import latest_checkpoint
from bot.services.results.meeting_records import DraftUpdate, MinutesFile
from bot.services.shared_writes.meeting_messages import ask_about_file
from storage.facts import Act, Checkpoint, Conflict, ItemConflict, MinutesState
from storage.transaction import Transaction

LANGUAGES = ("en", "cy")


class Renderer(Protocol):
    """The rendering that storage needs. `bot.views.papers.stored_minutes` provides it."""

    def render_draft(self, edition: EditionBrief, language: str) -> Paper: ...

    def render_note(self, edition: EditionBrief, language: str, sha256: str) -> Paper: ...

    def has_same_record(self, note: Paper, other: Paper) -> bool: ...

    def update_corrections(self, paper: Paper, edition: EditionBrief, language: str) -> Paper: ...

    def render_in_first_layout(self, edition: EditionBrief, language: str) -> Paper: ...

    def mark_approved(self, paper: Paper, brief: MeetingBrief, checkpoint: Checkpoint | None) -> Paper: ...

    def change_approval_date(self, paper: Paper, brief: MeetingBrief) -> Paper: ...

    def mark_as_earlier(self, paper: Paper, source: Source, *, is_confidential: bool) -> Paper: ...

    def describe_withheld(self, language: str) -> str: ...


@dataclass(frozen=True, slots=True, kw_only=True)
class UnstoredQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class StoreEarlierMinutes:
    act: Act
    meeting: str


def store_minutes(tx: Transaction, meeting: str, *, renderer: Renderer) -> None:
    """Store the draft that is being sent or corrected, or mark it as approved. The caller has locked the meeting.

    Minutes that are marked already get the date of the approval that has replaced a void one.
    """
    brief = _load_brief(tx, meeting)
    if brief is not None:
        omitted = find_minor_corrections(tx, meeting) if _is_approved(brief) else ()
        _store(tx, brief, find_stored(tx, brief.body.id, meeting), renderer, omitted)


def store_new_draft(tx: Transaction, meeting: str, *, file: MinutesFile | None, renderer: Renderer) -> None:
    """Store a draft that is `file` with Quorate's note, or else Quorate's own text, whichever the last one was."""
    brief = _load_brief(tx, meeting)
    if brief is not None:
        log_stored(tx, brief.body.id, _render_drafts(tx, brief, renderer, file))


def list_unstored(tx: Transaction, query: UnstoredQuery) -> list[str]:
    """List the meetings whose minutes were sent or approved without being stored, such as before an upgrade."""
    is_approved = {stored.meeting: stored.is_approved for stored in list_stored(tx, query.body)}
    return [
        sitting.meeting
        for sitting in tx.sittings(query.body)
        if sitting.minutes is not MinutesState.NONE
        and is_approved.get(sitting.meeting) is not (sitting.minutes is MinutesState.APPROVED)
        and (meeting := tx.meeting(sitting.meeting)) is not None
        and not meeting.earlier
    ]


def store_earlier_minutes(tx: Transaction, command: StoreEarlierMinutes, *, renderer: Renderer) -> bool:
    """Store minutes that `list_unstored` found. Return False if another process has done so since."""
    tx.lock_meeting(command.meeting)
    brief = _load_brief(tx, command.meeting)
    if brief is None:
        return False
    stored, is_approved = find_stored(tx, brief.body.id, command.meeting), _is_approved(brief)
    if stored is not None and (stored.is_approved or not is_approved):
        return False
    if stored is None and is_approved:
        _store_from_before(tx, brief, renderer)
    else:
        _store(tx, brief, stored, renderer, omitted=())  # If they are approved already, they keep their text.
    return True


def _load_brief(tx: Transaction, meeting: str) -> MeetingBrief | None:
    """Load a meeting's unredacted brief, or return None if its minutes were not written in Quorate."""
    facts = load_meeting(tx, meeting, lock=False)
    if facts is None or facts.meeting.earlier:
        return None
    return _restore_actions(tx, unredacted_brief(tx, facts))


def _restore_actions(tx: Transaction, brief: MeetingBrief) -> MeetingBrief:
    """Undo the changes to actions that were the log moving on, and not corrections of these minutes."""
    meeting, closed_at = brief.meeting, brief.sitting.closed_at
    if closed_at is None or find_cutoff(tx, meeting) is None:
        return brief
    known = list_as_minuted(tx, meeting)
    actions = tuple(action for action in known if action.meeting == meeting.id)
    earlier = list_reported(tx, known, meeting, closed_at)
    owners = tx.people({action.owner for action in (*actions, *earlier) if action.owner})
    return replace(
        brief,
        actions=actions,
        minuted=replace(brief.minuted, earlier=earlier, confidential_actions=find_confidential(tx, known)),
        names={**{ident: owner.name for ident, owner in owners.items()}, **brief.names},
    )


def _is_approved(brief: MeetingBrief) -> bool:
    return brief.sitting.minutes is MinutesState.APPROVED


def _store(
    tx: Transaction, brief: MeetingBrief, draft: StoredMinutes | None, renderer: Renderer, omitted: Collection[str]
) -> None:
    file = draft.file if draft is not None else None
    if draft is not None and draft.is_approved:
        stored = _revise_copies(tx, draft, lambda paper, *_: renderer.change_approval_date(paper, brief))
    elif draft is not None and is_current(tx, draft):
        if not _is_approved(brief):
            return  # A numbered draft keeps its words. A request that was declined is noted beneath it.
        stored = _approve(tx, draft, brief, renderer, omitted)
    elif not _is_approved(brief):
        stored = _render_drafts(tx, _number_next_draft(brief, draft), renderer, file)
        if draft is not None and file is not None:
            stored = replace(stored, file=_check_note(tx, file, draft, stored, renderer))
    else:
        # No stored draft applies, so members have been reading one that is rendered from the record.
        sitting = replace(brief.sitting, minutes=MinutesState.DRAFT, minutes_approved_at=None)
        draft = _render_drafts(tx, replace(brief, sitting=sitting), renderer, file)
        stored = _approve(tx, draft, brief, renderer, omitted)
        for commitment in {commitment for edition in draft.editions for commitment in edition.hashes.values()}:
            tx.forget_text(commitment)  # These are never logged, so an erasure would not find them.
    log_stored(tx, brief.body.id, stored)


def _number_next_draft(brief: MeetingBrief, last: StoredMinutes | None) -> MeetingBrief:
    """Count the draft that replaces `last`, unless a correction that was accepted since then already does."""
    accepted = [row.id for row in brief.corrections if row.taken]
    if last is None or any(name not in last.corrections for name in accepted):
        return brief
    update = DraftUpdate(made=brief.now.isoformat(), corrections=len(accepted))
    return replace(brief, minuted=replace(brief.minuted, updates=(*last.updates, update)))


def _check_note(
    tx: Transaction, file: MinutesFile, before: StoredMinutes, after: StoredMinutes, renderer: Renderer
) -> MinutesFile:
    """Ask once whether to replace the file or keep it, if the note that goes with it has changed."""
    old, new, meeting = _load_part_one(tx, before), _load_part_one(tx, after), load_meeting(tx, after.meeting)
    if file.is_note_changed or meeting is None or tx.upload(file.upload) is None:
        return file
    if is_only_confirmed(tx, before, after):
        return file
    if old is not None and new is not None and renderer.has_same_record(old.unpack(), new.unpack()):
        return file
    ask_about_file(tx, meeting, file)
    return replace(file, is_note_changed=True)


def _load_part_one(tx: Transaction, stored: StoredMinutes) -> Copy | None:
    editions = (edition for edition in stored.editions if edition.readers is Readers.MEMBERS and not edition.part_two)
    return load_copy(tx, next(editions).hashes[LANGUAGES[0]])


def _render_drafts(tx: Transaction, brief: MeetingBrief, renderer: Renderer, file: MinutesFile | None) -> StoredMinutes:
    render = renderer.render_draft if file is None else partial(renderer.render_note, sha256=file.sha256)
    editions = []
    for edition in list_editions(tx, brief):
        natures = _collect_natures(edition.source)
        numbers = {nature.interest: number for number, nature in enumerate(natures)}
        marked = replace(edition, brief=_insert_placeholders(edition.brief, numbers))
        copies = {
            language: Copy(
                tree=packed(render(marked, language)),
                natures={str(number): nature for number, nature in enumerate(natures)},
                withheld=renderer.describe_withheld(language),
            )
            for language in LANGUAGES
        }
        editions.append(_save_edition(tx, edition, copies))
    return replace(_describe(tx, as_recorded(brief), editions), awaited=list_awaited(brief), file=file)


def _approve(
    tx: Transaction, draft: StoredMinutes, brief: MeetingBrief, renderer: Renderer, omitted: Collection[str]
) -> StoredMinutes:
    """Bring a draft's list of corrections up to date, and mark it approved. The rest stays as it was sent.

    `omitted` has the IDs of the corrections to leave out of the list.
    """
    checkpoint = latest_checkpoint(tx, brief.body.id)
    agenda = {decision.id for decision in list_agenda_decisions(brief)}
    sources = {_identify(edition, agenda): edition for edition in list_editions(tx, brief)} if brief.corrections else {}

    def approve_copy(paper: Paper, edition: Edition, language: str) -> Paper:
        source = sources.get(_identify(edition, agenda))
        if source is not None and source.brief.corrections:
            listed = tuple(row for row in source.brief.corrections if row.id not in omitted)
            source = replace(source, brief=replace(source.brief, corrections=listed))
            paper = renderer.update_corrections(paper, source, language)
        return renderer.mark_approved(paper, brief, checkpoint)

    corrections = tuple(correction.id for correction in brief.corrections)
    return replace(_revise_copies(tx, draft, approve_copy), is_approved=True, corrections=corrections)


def _revise_copies(
    tx: Transaction, stored: StoredMinutes, revise: Callable[[Paper, Edition, str], Paper]
) -> StoredMinutes:
    """Save a new copy of each edition in each language, and return the minutes with the new hashes."""

    def revise_copy(edition: Edition, language: str) -> str:
        copy = load_copy(tx, edition.hashes[language])
        if copy is None:
            return edition.hashes[language]  # It has been altered, and stays unreadable.
        return save_copy(tx, replace(copy, tree=packed(revise(copy.unpack(), edition, language))))

    editions = tuple(
        replace(edition, hashes={language: revise_copy(edition, language) for language in edition.hashes})
        for edition in stored.editions
    )
    return replace(stored, editions=editions)


def _identify(edition: Edition | EditionBrief, agenda: set[str]) -> tuple[object, ...]:
    """Only the agenda's decisions count, because a stored draft's financial log may have had others than today's."""
    return edition.readers, edition.part_two, edition.items, frozenset(agenda.intersection(edition.decisions))


def _store_from_before(tx: Transaction, brief: MeetingBrief, renderer: Renderer) -> None:
    """Store minutes that were approved before drafts were stored: as they were issued, or else as they stand."""
    brief, checkpoint = without_later_disputes(brief), latest_checkpoint(tx, brief.body.id)
    brief = replace(brief, minuted=replace(brief.minuted, stopped=()))  # Those minutes never reported it.
    editions = []
    for edition in list_editions(tx, brief):
        copies = {}
        for language in LANGUAGES:
            issued = find_issued_minutes(tx, brief, edition, language)
            paper, source = issued or (renderer.render_in_first_layout(edition, language), Source.RECONSTRUCTED)
            paper = renderer.mark_approved(paper, brief, checkpoint)
            paper = renderer.mark_as_earlier(paper, source, is_confidential=edition.part_two)
            copies[language] = Copy(tree=packed(paper))
        editions.append(_save_edition(tx, edition, copies))
    log_stored(tx, brief.body.id, replace(_describe(tx, brief, editions), is_approved=True))


def _save_edition(tx: Transaction, edition: EditionBrief, copies: Mapping[str, Copy]) -> Edition:
    return Edition(
        readers=edition.readers,
        part_two=edition.part_two,
        items=edition.items,
        decisions=edition.decisions,
        hashes={language: save_copy(tx, copy) for language, copy in copies.items()},
    )


def _describe(tx: Transaction, brief: MeetingBrief, editions: list[Edition]) -> StoredMinutes:
    return StoredMinutes(
        meeting=brief.meeting.id,
        is_approved=False,
        editions=tuple(editions),
        confidential_items=list_confidential_items(tx, brief.meeting.id),
        corrections=tuple(correction.id for correction in brief.corrections),
        results=list_results(brief.items),
        in_doubt=list_in_doubt(tx, brief.meeting.id),
        updates=brief.minuted.updates,
        reopened=describe_reopening(brief.sitting),
    )


def _collect_natures(brief: MeetingBrief) -> list[Nature]:
    declarations = (entry for entry in list_declarations(brief) if entry.nature not in ("", NOT_DESCRIBED))
    natures = {
        get_interest_id(entry): Nature(interest=get_interest_id(entry), person=entry.declared_by, words=entry.nature)
        for entry in declarations
    }
    return list(natures.values())


def list_declarations(brief: MeetingBrief) -> Iterator[Conflict | ItemConflict]:
    for item in brief.items:
        yield from item.declared
        yield from (conflict for put in item.put for conflict in put.conflicts)


def _insert_placeholders(brief: MeetingBrief, numbers: Mapping[str, int]) -> MeetingBrief:
    def mark[Declared: (Conflict, ItemConflict)](entries: tuple[Declared, ...]) -> tuple[Declared, ...]:
        return tuple(
            replace(entry, nature=make_placeholder(numbers[key]))
            if (key := get_interest_id(entry)) in numbers
            else entry
            for entry in entries
        )

    items = tuple(
        replace(
            item,
            declared=mark(item.declared),
            put=tuple(replace(put, conflicts=mark(put.conflicts)) for put in item.put),
        )
        for item in brief.items
    )
    return replace(brief, items=items)


@dataclass(frozen=True, slots=True, kw_only=True)
class Contents:
    """A meeting's business, divided into what a file may describe and what it must leave out."""

    items: tuple[str, ...]
    decisions: tuple[str, ...]
    interests: tuple[str, ...]
    """Those whose details may be published."""
    confidential: tuple[str, ...]
    """The confidential items and decisions, including earlier items whose actions are reported."""
    withheld: tuple[tuple[str, str], ...]
    """Each interest whose details may not be published, with the person who declared it."""
    unnamed: tuple[str, ...]
    """Those who attended and are not named in public."""

    def name_confirmation(self, *, is_public: bool) -> str:
        """Return the value of the box that confirms this list, or "" if there is nothing to confirm."""
        listed = (self.confidential, self.withheld, self.unnamed) if is_public else self.confidential
        return hashlib.sha256(repr(listed).encode()).hexdigest()[:16] if listed else ""


def list_contents(tx: Transaction, meeting: MeetingFacts) -> Contents:
    whole = unredacted_brief(tx, meeting)
    items = {item: is_item_hidden(tx, item, "") for item in list_items(whole)}
    decisions = {decision.id: decision.confidential is not None for decision in list_decisions(whole)}
    declarers = {get_interest_id(entry): entry.declared_by for entry in list_declarations(whole)}
    public = tuple(key for key in sorted(declarers) if is_publishable(tx, key))
    attended = {stay.person for stay in whole.attendance.stays}
    asked = Asked(body=whole.body, terms=whole.terms, now=whole.now, readers=Readers.PUBLIC)
    return Contents(
        items=tuple(item for item, is_confidential in items.items() if not is_confidential),
        decisions=tuple(decision for decision, is_confidential in decisions.items() if not is_confidential),
        interests=public,
        confidential=tuple(sorted(key for key, is_confidential in (items | decisions).items() if is_confidential)),
        withheld=tuple(sorted((key, person) for key, person in declarers.items() if key not in public)),
        unnamed=tuple(sorted(tx.people(attended).keys() - names_told(tx, asked, attended).keys())),
    )


def read_contents(tx: Transaction, query: MeetingQuery) -> tuple[MeetingBrief, Contents] | None:
    """Return a meeting as the user may see it, with its contents, or None if they may not see it."""
    brief, meeting = meeting_brief(tx, query), load_meeting(tx, query.meeting, lock=False)
    return None if brief is None or meeting is None else (brief, list_contents(tx, meeting))
