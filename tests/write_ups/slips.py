"""Slips that a secretary makes in entering a meeting, and the corrections that put each right."""

from dataclasses import dataclass, replace
from random import Random
from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from bot.services.corrections.confirming import (
    AnswerCorrections,
    answer_corrections,
    fingerprint,
    get_preview,
    list_confirmers,
    list_waiting,
)
from bot.services.corrections.drafts import (
    DraftChange,
    DraftVotes,
    DraftWording,
    SaveCorrections,
    draft_change,
    draft_votes,
    draft_wording,
    list_drafts,
    save_corrections,
)
from bot.services.corrections.interests import map_rulers
from bot.services.corrections.options import list_business
from bot.services.results.roll import load_as_held
from storage.facts import ItemKind, PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    HowDecided,
    InterestChange,
    ResultChange,
    SeatVote,
)
from tests.model.counting import CLUSTER, PCPG, PMG
from tests.support.services.world import terms_data
from tests.write_ups.entering import INTEREST, SECRETARY, name_deputy

if TYPE_CHECKING:
    from collections.abc import Iterator

    from tests.write_ups.description import Meeting, Motion
    from tests.write_ups.entering import Entry


def list_seats_by_motion(meeting: Meeting) -> list[set[str]]:
    """Return the members who were in the room for each motion."""
    room, rooms = set(meeting.present), []
    for motion in meeting.motions:
        room = (room | set(motion.arrivals)) - set(motion.leavers)
        rooms.append(room)
    return rooms


def fill_room(meeting: Meeting) -> Meeting:
    """Bring in all but one of those who never came, where the quorum is so strict that little would be decided."""
    came = set(meeting.present).union(meeting.deputised, *list_seats_by_motion(meeting))
    away = [seat for seat in meeting.committee.seats if seat not in came]
    return meeting if meeting.committee is CLUSTER else replace(meeting, present=(*meeting.present, *away[:-1]))


def vote_by_organisation(meeting: Meeting) -> Meeting:
    """Give the members of an organisation one answer, so that it does not depend on which of them were ticked."""
    first: dict[str, str] = {}
    seats = terms_data(meeting.committee.name)["seats"]
    speaker = {seat["id"]: first.setdefault(str(seat.get("organisations") or seat["id"]), seat["id"]) for seat in seats}
    motions = (
        replace(
            motion,
            hands=motion.hands and {seat: motion.hands.get(speaker[seat], own) for seat, own in motion.hands.items()},
        )
        for motion in meeting.motions
    )
    return replace(meeting, motions=tuple(motions)) if meeting.committee is PCPG else meeting


def add_interests(seed: int, meeting: Meeting) -> Meeting:
    """Have a member withdraw from some of the motions."""
    random, motions = Random(f"interests {seed}"), []
    for motion, room in zip(meeting.motions, list_seats_by_motion(meeting), strict=True):
        others = sorted(room - {meeting.committee.chair})
        motions.append(
            replace(motion, withdrawn=random.choice(others)) if others and random.random() < 0.25 else motion
        )
    return replace(meeting, motions=tuple(motions))


def _change_motion(meeting: Meeting, index: int, **changes) -> Meeting:
    motions = list(meeting.motions)
    motions[index] = replace(motions[index], **changes)
    return replace(meeting, motions=tuple(motions))


def _list_slips(random: Random, meeting: Meeting) -> Iterator[tuple[str, Meeting]]:
    """Yield one example of each kind of slip that can be made in entering this meeting."""
    committee, index = meeting.committee, random.randrange(len(meeting.motions))
    motion, rooms = meeting.motions[index], list_seats_by_motion(meeting)
    came = set(meeting.present).union(*rooms)
    special = {committee.chair, meeting.chaired_by, *(other.withdrawn for other in meeting.motions)}
    stayed = sorted(set(meeting.present).intersection(*rooms) - special)
    if away := sorted(set(committee.seats) - came - set(meeting.deputised)):
        yield "ticked by mistake", replace(meeting, present=(*meeting.present, random.choice(away)))
    if stayed:
        seat = random.choice(stayed)
        yield "left off", replace(meeting, present=tuple(other for other in meeting.present if other != seat))
        yield "left early", _change_motion(meeting, index, leavers=(*motion.leavers, seat))
        if not motion.withdrawn:
            yield "interest added", _change_motion(meeting, index, withdrawn=seat)
    if motion.leavers:
        yield "departure missed", _change_motion(meeting, index, leavers=())
    if motion.withdrawn:
        yield "interest missed", _change_motion(meeting, index, withdrawn="")
    if meeting.deputised:
        yield (
            "deputy left off",
            replace(meeting, deputised=meeting.deputised[1:], named=(*meeting.deputised, *meeting.named)),
        )
    yield from _list_slips_in_motion(random, meeting, index)
    if meeting.ratification is not None:
        mistaken = replace(meeting.ratification, ratified=not meeting.ratification.ratified)
        yield "ratification", replace(meeting, ratification=mistaken)
    if (vice := committee.vice_chair) in stayed:
        yield "chair", replace(meeting, chaired_by=vice)


def _list_slips_in_motion(random: Random, meeting: Meeting, index: int) -> Iterator[tuple[str, Meeting]]:
    committee, motion = meeting.committee, meeting.motions[index]
    if motion.hands is not None:
        seat = random.choice(sorted(list_seats_by_motion(meeting)[index]))
        other = "against" if motion.hands[seat] == "for" else "for"
        yield "one hand", _change_motion(meeting, index, hands={**motion.hands, seat: other})
        yield "wrong side", _change_motion(meeting, index, hands=dict.fromkeys(motion.hands, "against"))
    if committee is not PMG:
        hands = dict.fromkeys(committee.seats, "for") if motion.hands is None else None
        yield "vote or consensus", _change_motion(meeting, index, hands=hands)
    if committee is CLUSTER:
        yield "cost", _change_motion(meeting, index, pounds=random.choice((0, motion.pounds * 10 or 500)))
    yield "wording", _change_motion(meeting, index, text=f"{motion.subject} postponed.")


def make_slips(seed: int, meeting: Meeting) -> tuple[Meeting, list[str]]:
    """Return the meeting as it is entered with one to three slips, and their names."""
    random, names = Random(f"slips {seed}"), []
    for _ in range(random.randint(1, 3)):
        name, meeting = random.choice(list(_list_slips(random, meeting)))
        names.append(name)
    return meeting, names


@dataclass
class Corrector:
    """The secretary, who compares what she entered with what happened."""

    entry: Entry
    truth: Meeting

    def correct(self) -> None:
        entered = self.entry.described
        self._correct_attendance()
        if entered.chaired_by:
            self._draft(ChairChange(seat=self.entry.chair))
        if self.truth.ratification != entered.ratification:
            how = HowDecided.AGREED if self.truth.ratification.ratified else HowDecided.REFUSED
            self._draft(ResultChange(decision=self.entry.to_ratify, how=how))
        for wrong, right in zip(entered.motions, self.truth.motions, strict=True):
            self._correct_motion(wrong, right)
        self._give_missing_votes()
        self._save()

    def _draft(self, change) -> None:
        self.entry.require(draft_change, DraftChange, SECRETARY, meeting=self.entry.meeting, change=change)

    def _find_item(self, motion: Motion | None) -> str:
        items = self.entry.database.read().items(self.entry.meeting)
        wanted = (ItemKind.MATTER, motion.subject) if motion else (ItemKind.RATIFICATION, "Locum")
        return next(item.id for item in items if (item.kind, item.title) == wanted)

    def _list_missed(self, meeting: Meeting, seat: str) -> list[Motion | None]:
        """A ratification, which is None here, comes before the motions."""
        rooms = [set(meeting.present), *list_seats_by_motion(meeting)]
        business = list(zip((None, *meeting.motions), rooms, strict=True))[meeting.ratification is None :]
        return [motion for motion, room in business if seat not in room]

    def _correct_attendance(self) -> None:
        entered, count = self.entry.described, len(self.truth.motions) + bool(self.truth.ratification)
        for seat in self.truth.committee.seats:
            wrong, right = (
                [*map(self._find_item, self._list_missed(meeting, seat))] for meeting in (entered, self.truth)
            )
            if len(right) == count and wrong != right:
                self._draft(AttendanceChange(seat=seat, person=seat, state=PresenceState.EXPECTED))
            elif wrong != right:
                self._draft(AttendanceChange(seat=seat, person=seat, state=PresenceState.PRESENT, missed=tuple(right)))
        for seat in sorted(set(self.truth.deputised) - set(entered.deputised)):
            self._draft(AttendanceChange(seat=seat, person=name_deputy(seat), state=PresenceState.ACTING))

    def _correct_motion(self, wrong: Motion, right: Motion) -> None:
        tx, item = self.entry.database.read(), self._find_item(right)
        if wrong.withdrawn and wrong.withdrawn != right.withdrawn:
            self._draft(InterestChange(item=item, person=wrong.withdrawn, ruling=None))
        if right.withdrawn and wrong.withdrawn != right.withdrawn:
            declared = {"interest_kind": INTEREST["kind"], "nature": INTEREST["nature"], "ruling": INTEREST["ruling"]}
            self._draft(InterestChange(item=item, person=right.withdrawn, **declared))
        listed = list_business(tx, load_as_held(tx, tx.meeting(self.entry.meeting)), SECRETARY)
        business = next(row for row in listed if row.decision.stored_title == right.subject)
        ident = business.decision.id
        if (wrong.pounds, wrong.text) != (right.pounds, right.text):
            cost = {"decision_class": "financial" if right.pounds else "ordinary", "amount": str(right.pounds or "")}
            words = {"title": right.subject, "text": f"{right.subject} approved."}
            self.entry.require(draft_wording, DraftWording, SECRETARY, decision=ident, **words, **cost)
        if right.hands is None and wrong.hands is not None:
            self._draft(ResultChange(decision=ident, how=HowDecided.AGREED))
        elif right.hands is not None:
            votes = tuple(
                SeatVote(decision=ident, seat=voter.seat, choice=Choice(right.hands[hand.key]))
                for hand in business.hands
                for voter in hand.voters
            )
            if wrong.hands is None or any(business.choices.get(vote.seat) is not vote.choice for vote in votes):
                self._draft(ResultChange(decision=ident, how=HowDecided.COUNTED, votes=votes))

    def _give_missing_votes(self) -> None:
        tx = self.entry.database.read()
        hands = {motion.subject: motion.hands for motion in self.truth.motions}
        votes = tuple(
            SeatVote(
                decision=vote.decision,
                seat=vote.seat,
                choice=Choice(hands[tx.decision(vote.decision).stored_title][vote.seat]),
            )
            for vote in get_preview(list_drafts(tx, self.entry.meeting, SECRETARY)).missing
        )
        if votes:
            self.entry.require(draft_votes, DraftVotes, SECRETARY, meeting=self.entry.meeting, votes=votes)

    def _save(self) -> None:
        entry, meeting = self.entry, self.entry.meeting
        if not (drafts := list_drafts(entry.database.read(), meeting, SECRETARY)):
            return
        preview = get_preview(drafts)
        shown = fingerprint(drafts, preview)
        saved = entry.require(
            save_corrections, SaveCorrections, SECRETARY, meeting=meeting, reason="Slips", shown=shown
        )
        assert saved.is_waiting is (preview.needs_second_person or bool(preview.lifting)), saved
        tx = entry.database.read()
        if waiting := list_waiting(tx, meeting):
            stored = get_preview(waiting)
            people = {rulers[0] for rulers in map_rulers(tx, waiting, stored).values()}
            confirmers = list_confirmers(tx, tx.meeting(meeting), waiting, stored)
            if stored.needs_second_person and people.isdisjoint(confirmers):
                people.add(confirmers[0])
            for person in sorted(people):
                entry.require(
                    answer_corrections, AnswerCorrections, person, meeting=meeting, shown=fingerprint(waiting, stored)
                )
        applied = entry.database.read().record_corrections(meeting)
        assert applied[-1].preview == preview, "The preview was not what happened."
