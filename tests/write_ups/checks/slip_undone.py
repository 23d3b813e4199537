"""The secretary makes a slip by the time of the first motion, and undoes it before anyone is sent it."""

import tempfile
from collections import Counter
from dataclasses import dataclass, replace
from datetime import timedelta
from pathlib import Path
from random import Random

from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.corrections.confirming import get_preview
from bot.services.corrections.drafts import (
    ChangeRecordedInterest,
    DraftChange,
    DraftVotes,
    DraftWording,
    change_recorded_interest,
    draft_change,
    draft_votes,
    draft_wording,
    list_drafts,
)
from bot.services.corrections.options import list_business
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import TakeItem, take_item
from bot.services.results.earlier_matters import SAME
from bot.services.results.roll import load_as_held
from storage.facts import PresenceState
from storage.facts.record_corrections import AttendanceChange, HowDecided, ResultChange, SeatVote
from tests.model.counting import PMG
from tests.model.reference import SECRETARY
from tests.write_ups.comparing import Differences, read_consequences
from tests.write_ups.corrected import run_verifiers
from tests.write_ups.description import Meeting, Motion
from tests.write_ups.entering import INTEREST, describe_motion, name_deputy
from tests.write_ups.player import Player
from tests.write_ups.stories import Story
from tests.write_ups.written import read_written

CHANGING_A_COUNT = frozenset({"wrong row", "same matter", "count", "second person"})
"""These are slips only if the count showed no one's proxy vote."""


@dataclass(frozen=True, kw_only=True)
class Typed:
    """What the secretary enters, up to and including the first motion."""

    meeting: Meeting
    motion: Motion
    item: str
    declarer: str
    """A member who declares an interest aloud, in the item `declared_in`."""
    declared_in: str
    ruling: Ruling | None
    leaver: str = ""
    same_as: str = ""
    """The item that the motion is said to be the same matter as."""


def describe_truth(story: Story) -> Typed:
    business = story.business[0]
    return Typed(
        meeting=story.meeting,
        motion=business.motions[0],
        item=business.subject,
        declarer=_list_disinterested(story)[-1],
        declared_in=business.subject,
        ruling=Random(business.motions[0].subject).choice((Ruling.WITHDRAW, Ruling.TAKE_PART, None)),
    )


def _list_disinterested(story: Story) -> list[str]:
    return [seat for seat in story.meeting.present[1:] if all(row.withdrawn != seat for row in story.business)]


def list_slips(story: Story, truth: Typed) -> dict[str, Typed]:
    """Return one example of each kind of slip that can be made in this story."""
    meeting, motion = truth.meeting, truth.motion
    member, other_item = _list_disinterested(story)[0], story.business[1].subject
    slips = {
        "wording": replace(truth, motion=replace(motion, text="Something else approved.")),
        "wrong row": replace(truth, item=other_item),
        "same matter": replace(truth, same_as=other_item),
        "ruling": replace(truth, ruling=Ruling.SPEAK),
    }
    if member != truth.declarer:
        present = tuple(seat for seat in meeting.present if seat != member)
        slips["wrongly absent"] = replace(truth, meeting=replace(meeting, present=present))
        slips["wrongly left"] = replace(truth, leaver=member)
        if truth.ruling:
            slips["interest of another member"] = replace(truth, declarer=member)
    if truth.ruling:
        slips["interest in another item"] = replace(truth, declared_in=other_item)
    if away := sorted(set(meeting.committee.seats) - {*meeting.present, *meeting.deputised}):
        slips["wrongly present"] = replace(truth, meeting=replace(meeting, present=(*meeting.present, away[0])))
    if meeting.deputised:
        ticks = {"present": (*meeting.present, meeting.deputised[0]), "deputised": meeting.deputised[1:]}
        slips["member for deputy"] = replace(truth, meeting=replace(meeting, named=meeting.deputised, **ticks))
    if motion.hands:
        side = "against" if motion.hands[meeting.committee.chair] == "for" else "for"
        slips["count"] = replace(truth, motion=replace(motion, hands=dict.fromkeys(motion.hands, side)))
    voters = set(meeting.committee.voters).intersection(meeting.present) - {truth.declarer, story.business[0].withdrawn}
    if meeting.committee is PMG and motion.hands and any(motion.hands[seat] == "against" for seat in voters):
        slips["second person"] = replace(truth, motion=replace(motion, hands=dict.fromkeys(motion.hands, "for")))
    if motion.pounds:
        slips["cost"] = replace(truth, motion=replace(motion, pounds=motion.pounds * 10))
    if meeting.ratification and not meeting.ratification.ratified:  # A mistaken refusal is sent at once.
        answer = replace(meeting.ratification, ratified=True)
        slips["ratification"] = replace(truth, meeting=replace(meeting, ratification=answer))
    return slips


class SlipPlayer(Player):
    """Enters `typed`, and then changes whatever differs from `truth`. No change may need a reason."""

    recorder = SECRETARY

    def __init__(self, story: Story, truth: Typed, typed: Typed) -> None:
        super().__init__(story)
        self.truth = truth
        self.typed = typed
        self.answers: dict[str, str] = {}

    def enter_agenda(self) -> None:
        super().enter_agenda()
        self.entry.described = self.typed.meeting

    def put_motion(self, item: str, motion: Motion) -> None:
        if motion != self.truth.motion:
            super().put_motion(item, motion)
            return
        entry, typed = self.entry, self.typed
        resumes_at, refusals = entry.database.now + timedelta(minutes=1), list(entry.refusals)
        if typed.leaver:
            entry.require(note_others, NoteOthers, SECRETARY, meeting=entry.meeting, seats={typed.leaver: "left"})
        if typed.ruling:
            self.interest = entry.require(record_interest, RecordInterest, SECRETARY, **self._describe_interest(typed))
        self.answers = {self.items[typed.same_as]: SAME} if typed.same_as else {}
        super().put_motion(self.items[typed.item], typed.motion)
        self.answers = {}
        self._undo_attendance()
        self._undo_interest()
        self._undo_ratification()
        self._undo_motion()
        if motion.subject not in self.motions:
            entry.refusals = refusals
            entry.require(take_item, TakeItem, SECRETARY, item=item, reopen=True)
            super().put_motion(item, motion)
        else:
            self.break_tie(self.motions[motion.subject])
        entry.database.now = resumes_at

    def submit(self, service, command_class, /, **form):
        return super().submit(service, command_class, same_matter=self.answers, **form)

    def _describe_interest(self, typed: Typed) -> dict:
        return INTEREST | {"item": self.items[typed.declared_in], "person": typed.declarer, "ruling": typed.ruling}

    def _undo_attendance(self) -> None:
        right, wrong = self.truth.meeting, self.typed.meeting
        for seat in filter(None, {self.typed.leaver, *(set(right.present) ^ set(wrong.present))}):
            person, state = seat, PresenceState.PRESENT
            if seat in right.deputised:
                person, state = name_deputy(seat), PresenceState.ACTING
            elif seat not in right.present:
                state = PresenceState.APOLOGIES if seat in self.story.proxy_holders else PresenceState.EXPECTED
            self._change(AttendanceChange(seat=seat, person=person, state=state, has_left=False))

    def _undo_interest(self) -> None:
        right = self._describe_interest(self.truth)
        if right != self._describe_interest(self.typed):
            self._save(change_recorded_interest, ChangeRecordedInterest, conflict=self.interest.conflict, **right)

    def _undo_ratification(self) -> None:
        right = self.truth.meeting.ratification
        if right != self.typed.meeting.ratification:
            how = HowDecided.AGREED if right.ratified else HowDecided.REFUSED
            self._change(ResultChange(decision=self.entry.to_ratify, how=how))

    def _undo_motion(self) -> None:
        right, wrong = self.truth.motion, self.typed.motion
        if (decision := self.motions.get(right.subject)) is None:
            return
        if self.typed.item != self.truth.item or self.typed.same_as:
            self._change(ResultChange(decision=self.motions.pop(right.subject), how=HowDecided.NOT_PUT))
        elif wrong.hands != right.hands:
            tx = self.entry.database.read()
            listed = list_business(tx, load_as_held(tx, tx.meeting(self.entry.meeting)), SECRETARY)
            hands = next(row.hands for row in listed if row.decision.id == decision)
            votes = tuple(self._get_vote(decision, voter.seat) for hand in hands for voter in hand.voters)
            self._change(ResultChange(decision=decision, how=HowDecided.COUNTED, votes=votes))
        elif wrong != right:
            form = {name: describe_motion(right)[name] for name in ("text", "decision_class", "amount")}
            self._save(draft_wording, DraftWording, decision=decision, title="", **form)

    def _get_vote(self, decision: str, seat: str) -> SeatVote:
        return SeatVote(decision=decision, seat=seat, choice=Choice(self.truth.motion.hands[seat]))

    def _change(self, change) -> None:
        self._save(draft_change, DraftChange, meeting=self.entry.meeting, change=change)

    def _save(self, service, command_class, /, **form) -> None:
        entry = self.entry
        drafted = entry.require(service, command_class, SECRETARY, **form)
        if drafted.needs_votes:
            missing = get_preview(list_drafts(entry.database.read(), entry.meeting, SECRETARY)).missing
            votes = tuple(self._get_vote(vote.decision, vote.seat) for vote in missing)
            drafted = entry.require(draft_votes, DraftVotes, SECRETARY, meeting=entry.meeting, votes=votes)
        assert drafted.is_saved, "the slip needed a reason"


def prepare(story: Story) -> tuple[Story, Typed] | None:
    """Put business with a motion first. Return None if there is none, or no one is left to declare an interest."""
    story = replace(story, business=tuple(sorted(story.business, key=lambda business: not business.motions)))
    return (story, describe_truth(story)) if story.business[0].motions and _list_disinterested(story) else None


def compare(story: Story, kind: str = "") -> Differences | None:
    """Try a slip of this kind, or a random one. Return None if the true first motion can't be put."""
    if (prepared := prepare(story)) is None:
        return None
    story, truth = prepared
    slips = list_slips(story, truth)
    kind = kind or Random(str(story.business)).choice(sorted(slips))
    if kind in CHANGING_A_COUNT:
        story = replace(story, business=tuple(replace(business, proxy_votes={}) for business in story.business))
    control = SlipPlayer(story, truth, truth)
    expected = _play(control)
    if truth.motion.subject not in control.motions:
        return None
    variant = SlipPlayer(story, truth, slips[kind])
    found = _play(variant)
    with tempfile.TemporaryDirectory() as folder:
        found["verifiers"] = run_verifiers(variant.entry, Path(folder)) or None
    pairs = {part: (expected.get(part), found.get(part)) for part in expected | found}
    return {f"{kind}: {part}": _drop_shared_lines(*pair) for part, pair in pairs.items() if pair[0] != pair[1]}


def _play(player: SlipPlayer) -> dict:
    player.play()
    return read_consequences(player) | read_written(player.entry)


def _drop_shared_lines(expected, found) -> tuple:
    if isinstance(expected, Counter) and isinstance(found, Counter):
        return list(expected - found), list(found - expected)
    return expected, found
