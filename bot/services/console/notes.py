"""Save notes, motions and votes as they are typed in "Run meeting", perhaps by two people at once.

Slack does not say what a screen held when it was closed, so drafts are kept as they change.
"""

import json
from collections.abc import Mapping
from dataclasses import asdict, dataclass, replace

from bot.rules.facts.findings import Refusal
from bot.services.agenda.notes import (
    Saving,
    can_write_notes,
    check_notes,
    forget_notes,
    is_joined,
    list_added_lines,
    merge_notes,
    save_draft,
    store_draft,
    store_note,
)
from bot.services.checks.fields import FieldErrors
from bot.services.console.steps import find_step
from bot.services.minutes.corrections import AmendNotes, NotesAmended, amend_notes
from bot.services.participants.confidentiality import is_item_hidden
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, lock_item, unfit_at
from bot.services.shared_writes.refusals import refuse_at, refuse_unknown
from bot.services.votes.show_of_hands import HandsEntered
from storage.facts import Act, SittingState
from storage.facts.note_drafts import NoteDraft
from storage.transaction import Transaction

# Keep notes, motions and votes as they are typed, because Slack does not say what a screen held when it was closed.
# A draft is overwritten in place and is no part of the record, so the audit log gets one entry however long the typing.


@dataclass(frozen=True, slots=True, kw_only=True)
class TypedMotion:
    """The motion's fields on the screen for the step whose key is `step`."""

    step: str
    text: str
    cost: str
    is_edited: bool
    """They differ from what the screen was rendered with."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TypedHands:
    """A show of hands on the screen for the step whose key is `step`: the numbers by field, or else the names."""

    step: str
    numbers: Mapping[str, str]
    names: HandsEntered


@dataclass(frozen=True, slots=True, kw_only=True)
class KeepDraft:
    """`item` is empty before the meeting starts. `shown` and `typed` are as in `SaveNotes`."""

    act: Act
    meeting: str
    item: str
    shown: str
    typed: str
    motion: TypedMotion | None = None
    hands: TypedHands | None = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveDrafts:
    act: Act


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftsSaved:
    has_joined_notes: bool = False
    refused: tuple[str, ...] = ()
    """What the person had added in each draft that could not be saved."""


def keep_draft(tx: Transaction, command: KeepDraft) -> None:
    """Replace the person's draft for an item, unless Slack has already delivered a later one."""
    person, stamp = command.act.person, command.act.action_ts
    meeting = load_meeting(tx, command.meeting)
    if meeting is None:
        return
    blank = NoteDraft(
        team=tx.team, person=person, meeting=command.meeting, item=command.item, stamp="", shown="", typed=""
    )
    earlier = find_draft(tx, person, command.meeting, command.item) or blank
    if stamp and stamp < earlier.stamp:
        return
    saved = earlier.saved if earlier.shown == command.shown else None
    draft = replace(earlier, stamp=stamp, shown=command.shown, typed=command.typed, saved=saved)
    if (motion := command.motion) is not None and _should_keep_motion(tx, meeting, earlier, motion):
        draft = replace(draft, motion_text=motion.text, motion_cost=motion.cost)
    if (hands := command.hands) is not None and can_write_notes(tx, meeting, command.item, person):
        step = find_step(tx, meeting)
        if step.key == hands.step:
            draft = replace(draft, hands=json.dumps({"decision": step.decision, **asdict(hands)}))
    store_draft(tx, draft)


def _should_keep_motion(tx: Transaction, meeting: MeetingFacts, earlier: NoteDraft, motion: TypedMotion) -> bool:
    """Typing on an out-of-date screen is ignored, so that a motion that has been put is never offered again."""
    if earlier.motion_text is None and not motion.is_edited:
        return False
    if (earlier.motion_text, earlier.motion_cost) == (motion.text, motion.cost):
        return False
    return can_write_notes(tx, meeting, earlier.item, earlier.person) and find_step(tx, meeting).key == motion.step


def find_motion_draft(tx: Transaction, reader: str, meeting: str, item: str) -> NoteDraft | None:
    """Return the reader's draft of a motion under an item, or else the latest of anyone else's."""
    drafts = [draft for draft in tx.note_drafts_at(meeting) if draft.item == item and draft.motion_text is not None]
    return max(drafts, key=lambda draft: (draft.person == reader, draft.stamp), default=None)


def preset_hands(tx: Transaction, meeting: str, item: str, decision: str, hands: TypedHands) -> None:
    """Fill in a motion's show of hands, as if the actor had typed it."""
    blank = NoteDraft(team=tx.team, person=tx.act.person, meeting=meeting, item=item, shown="", typed="", stamp="")
    draft = find_draft(tx, tx.act.person, meeting, item) or blank
    store_draft(tx, replace(draft, hands=json.dumps({"decision": decision, **asdict(hands)})))


def find_hands_draft(tx: Transaction, reader: str, meeting: str, decision: str) -> TypedHands | None:
    """Return the reader's draft of the votes on a motion, or else the latest of anyone else's."""
    drafts = sorted(tx.note_drafts_at(meeting), key=lambda draft: (draft.person == reader, draft.stamp), reverse=True)
    for stored in (json.loads(draft.hands) for draft in drafts if draft.hands):
        if stored["decision"] == decision:
            exceptions = {answer: tuple(keys) for answer, keys in stored["names"]["exceptions"].items()}
            names = HandsEntered(**{**stored["names"], "exceptions": exceptions})
            return TypedHands(step=stored["step"], numbers=stored["numbers"], names=names)
    return None


def find_draft(tx: Transaction, person: str, meeting: str, item: str) -> NoteDraft | None:
    return next(
        (draft for draft in tx.all(NoteDraft, person=person) if (draft.meeting, draft.item) == (meeting, item)), None
    )


def has_drafts(tx: Transaction, query: SaveDrafts) -> bool:
    return any(draft.has_notes for draft in tx.all(NoteDraft, person=query.act.person))


def save_drafts(tx: Transaction, command: SaveDrafts) -> DraftsSaved:
    """Move the person's drafts into their items' notes. A draft for a meeting that has not started waits."""
    person, has_joined, refused = command.act.person, False, []
    for listed in tx.all(NoteDraft, person=person):
        meeting = load_meeting(tx, listed.meeting)
        draft = find_draft(tx, person, listed.meeting, listed.item)  # Read it again under the meeting's lock.
        if draft is None or (meeting is not None and meeting.sitting.state is SittingState.CALLED):
            continue
        forget_notes(tx, draft)
        saving = save_draft(tx, meeting, draft) if meeting is not None else Saving.REFUSED
        has_joined |= saving is Saving.JOINED
        if saving is Saving.REFUSED and (added := list_added_lines(draft.base, draft.typed)):
            refused.append("\n".join(added))
    return DraftsSaved(has_joined_notes=has_joined, refused=tuple(refused))


@dataclass(frozen=True, slots=True, kw_only=True)
class SaveNotes:
    """`shown` is the field's text when it was rendered, and `typed` is its text now."""

    act: Act
    item: str
    shown: str
    typed: str


def save_notes(tx: Transaction, command: SaveNotes) -> NotesAmended | Refusal | FieldErrors:
    """Merge the typed notes into an item's stored notes, and save them.

    Notes can still be saved after someone else has closed the meeting, until the draft minutes are sent.
    """
    item, meeting = lock_item(tx, command.item)
    if item is None or meeting is None or is_item_hidden(tx, item.id, command.act.person):
        return refuse_unknown("no-such-meeting-here")
    draft = find_draft(tx, command.act.person, item.meeting, item.id)
    base = draft.base if draft is not None and draft.shown == command.shown else command.shown
    notes = merge_notes(base, command.typed, str(item.note))
    if (error := check_notes(notes)) is not None:
        return FieldErrors(errors={"note": error})
    result: NotesAmended | Refusal | FieldErrors
    if meeting.sitting.state is SittingState.CLOSED:
        typed, shown = {item.id: command.typed}, {f"note.{item.id}": base}
        result = amend_notes(tx, AmendNotes(act=command.act, meeting=item.meeting, notes=typed, shown=shown))
    elif (finding := unfit_at(tx, "item", meeting, command.act.person)) is not None:
        result = refuse_at(tx, "item", finding, meeting)
    else:
        has_joined = is_joined(notes, command.typed, item.note)
        result = NotesAmended(
            meeting=item.meeting, changed=int(store_note(tx, item, notes)), has_joined_notes=has_joined
        )
    if draft is not None and isinstance(result, NotesAmended):
        forget_notes(tx, draft)
    return result
