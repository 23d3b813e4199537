"""People come and go, and a write-up enters the items in any order. The secretary answers truthfully."""

import re
from dataclasses import dataclass, replace
from datetime import timedelta
from random import Random

from bot.documents.model.kept import said_in
from bot.services.briefs.meeting import meeting_brief
from bot.services.console.commands import FinishItem, OpenItem, finish_item, open_item
from bot.services.console.steps import Stage, find_step
from bot.services.corrections.drafts import save_attendance
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting
from bot.services.meetings.running import WriteUpAnswers
from bot.services.meetings.write_up_attendance import ChooseList, choose_list
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.participants.meeting_roles import load_meeting
from bot.text import words
from bot.views.papers.minutes import minutes
from storage.facts import ItemState
from tests.model.reference import SECRETARY
from tests.write_ups.comparing import Differences, compare_plays
from tests.write_ups.description import Gap
from tests.write_ups.entering import name_deputy
from tests.write_ups.player import Player
from tests.write_ups.stories import Business, Story

Room = dict[str, str]
"""The person in each seat."""


@dataclass(frozen=True)
class Truth:
    """Who was there at the start, for each motion of each item (or for the item, if it has none), and at the close."""

    start: Room
    items: dict[str, list[Room]]
    close: Room


def make_truth(story: Story, random: Random) -> Truth:
    """Each member comes or goes at most once, perhaps taking over from a deputy. The person in the chair stays."""
    meeting = story.meeting
    start = {seat: seat for seat in meeting.present} | {seat: name_deputy(seat) for seat in meeting.deputised}
    movers = [seat for seat in meeting.committee.seats if seat not in (meeting.committee.chair, meeting.chaired_by)]
    random.shuffle(movers)
    room, items = dict(start), {}
    for business in story.business:
        for _ in business.motions or (None,):
            if len(movers) > 1 and random.random() < 0.6:
                seat = movers.pop()
                room = _without(room, seat) if room.get(seat) == seat else room | {seat: seat}
            items.setdefault(business.subject, []).append(room)
    leaver = next((seat for seat in movers if seat in room and random.random() < 0.7), "")
    return Truth(start, items, _without(room, leaver))


def _without(room: Room, seat: str) -> Room:
    return {other: person for other, person in room.items() if other != seat}


class Secretary(Player):
    """Enters arrivals and departures as she reaches them. Going back, she relies on being asked who was there."""

    closing = WriteUpAnswers(in_agenda_order=True)

    def __init__(self, story: Story, truth: Truth, order: list[Business], *, leaves_last: bool = False) -> None:
        super().__init__(story)
        self.truth, self.order = truth, order
        self.leaves_last = leaves_last
        """She enters a departure after the last item only once she has entered everything else, if she then can."""
        self.entered = [truth.start]
        self.furthest = truth.start
        self.lines: list[str] = []

    def play(self) -> None:
        super().play()
        tx = self.entry.database.read(SECRETARY)
        brief = meeting_brief(tx, MeetingQuery(act=tx.act, meeting=self.entry.meeting, reader=SECRETARY))
        head = said_in(minutes(brief, words())).splitlines()
        first = next(at for at, line in enumerate(head) if line.startswith("Present"))
        last = next(at for at, line in enumerate(head) if line.startswith("The meeting was"))
        self.lines = sorted(re.split(r"\n|(?<=\))[,;] |: ", "\n".join(head[first : last + 1])))

    def take_agenda(self) -> None:
        last_room = self.truth.items[self.story.business[-1].subject][-1]
        leavers = last_room.items() - self.truth.close.items()
        can_wait = self.leaves_last and leavers <= self.truth.items[self.order[-1].subject][-1].items()
        reached = -1
        for business in self.order:
            position = self.story.business.index(business)
            self.enter_item(business, is_new_ground=position > reached)
            reached = max(reached, position)
            if business is self.story.business[-1] and not can_wait:
                self.enter_moves(last_room, self.truth.close)
        if can_wait:
            self.enter_moves(last_room, self.truth.close)

    def enter_item(self, business: Business, *, is_new_ground: bool) -> None:
        item, rooms = self.items[business.subject], self.truth.items[business.subject]
        self.run(open_item, OpenItem, item=item)
        if self.answer_question(item, rooms[0]) or (not is_new_ground and rooms[0] not in self.entered):
            self.enter_moves(self.read_room(), rooms[0])
        elif is_new_ground:
            self.enter_moves(self.furthest, rooms[0])
        self.answer_question(item, rooms[0])
        for number, motion in enumerate(business.motions):
            self.enter_moves(rooms[max(number - 1, 0)], rooms[number])
            self.run(open_item, OpenItem, item=item, to_decide=True)
            self.answer_question(item, rooms[number])  # A motion that was refused is not an entry.
            self.put_motion(item, motion)
        self.run(
            finish_item, FinishItem, item=item, outcome=ItemState.DEFERRED if business.is_deferred else ItemState.DONE
        )
        self.entered += rooms
        self.furthest = rooms[-1] if is_new_ground else self.furthest

    def answer_question(self, item: str, room: Room) -> bool:
        """Choose the right list, or else the closest. Return False if there was no question."""
        tx = self.entry.database.read(SECRETARY)
        step = find_step(tx, load_meeting(tx, self.entry.meeting, lock=False))
        if step.stage is Stage.LIST:
            wrong = {row.key: len(room.items() ^ {who[:2] for who in row.people if who.seat}) for row in step.lists}
            self.run(choose_list, ChooseList, item=item, key=min(wrong, key=wrong.get))
        return step.stage is Stage.LIST

    def read_room(self) -> Room:
        return self.entry.database.read().present_seats(self.entry.meeting)

    def enter_moves(self, before: Room, after: Room) -> None:
        arrivals = dict(after.items() - before.items())
        leavers = tuple(seat for seat, _ in before.items() - after.items())
        seats = dict.fromkeys(leavers, "left") | {seat: "present" for seat, who in arrivals.items() if who == seat}
        if seats:
            self.run(save_attendance, NoteOthers, meeting=self.entry.meeting, seats=seats, departed=leavers)
        for seat, person in arrivals.items():
            if person != seat:
                self.run(note_acting, NoteActing, meeting=self.entry.meeting, seat=seat, person=person)

    def run(self, service, command_class, /, **fields) -> None:
        self.entry.database.now += timedelta(seconds=30)
        self.entry.require(service, command_class, SECRETARY, **fields)
        self.entry.database.now += timedelta(seconds=30)


def compare(story: Story) -> Differences:
    random = Random(" ".join((*story.meeting.present, *(business.subject for business in story.business))))
    agenda = tuple(sorted(story.business, key=lambda business: business.is_confidential))  # Part II comes last.
    story = replace(story, business=agenda, gap=story.gap or Gap(delay=timedelta(days=2)))
    if story.meeting.ratification:  # It is entered first, and would come after the items of the notice.
        story = replace(story, is_in_notice=False)
    truth, order = make_truth(story, random), list(story.business)
    while order == list(story.business):
        random.shuffle(order)
    control = Secretary(story, truth, list(story.business))
    variant = Secretary(story, truth, order, leaves_last=random.random() < 0.5)
    differences = compare_plays(control, variant)
    if control.lines != variant.lines:
        own = [[line for line in a.lines if line not in b.lines] for a, b in ((control, variant), (variant, control))]
        differences["attendance"] = (own[0], own[1])
    return differences
