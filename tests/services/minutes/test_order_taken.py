"""Minutes follow the order in which items were taken. The agenda has Budget, Roads and Parks as items 3 to 5."""

from datetime import timedelta

import pytest

from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import (
    CloseMeeting,
    NobodyDeclares,
    SettleItem,
    TakeItem,
    close_meeting,
    nobody_declares,
    settle_item,
    take_item,
)
from bot.text import words
from bot.views.papers.minutes import minutes, note
from storage.facts import ItemState, PresenceState
from tests.support.services.agenda.editing import DECLARATIONS, OTHER, WELCOME, agenda
from tests.support.services.meeting_world import (
    HELD,
    LEAD,
    SEVEN,
    add,
    agree,
    attended,
    called,
    close,
    gathered,
    here,
    look,
    put,
)
from tests.support.services.world import SECRETARY
from tests.support.views.papers.reading import lines

TITLES = ("Budget", "Roads", "Parks")
EXPLANATION = "The order of the agenda was varied"


class Meeting:
    """Each step takes a minute."""

    def __init__(self, world, meeting, items):
        self.world, self.id, self.items = world, meeting, items

    @classmethod
    async def start(cls, world):
        meeting = await gathered(world, (*SEVEN, "medicines"), matters="\n".join(TITLES))
        started = cls(world, meeting, await agenda(world, meeting))
        await started.finish(WELCOME)
        await started.do(nobody_declares, NobodyDeclares, meeting=meeting)
        return started

    async def do(self, service, command, **fields):
        self.world.now += timedelta(minutes=1)
        result = await self.world.do(service, command, LEAD, **fields)
        assert not hasattr(result, "finding"), result

    async def finish(self, title, outcome=ItemState.DONE, **fields):
        await self.do(settle_item, SettleItem, item=self.items[title], outcome=outcome, **fields)

    async def go_to(self, title):
        await self.do(take_item, TakeItem, item=self.items[title], reopen=True)

    async def carry(self, title, text=""):
        await self.go_to(title)
        motion = {"title": text or title, "text": text or f"That {title} be approved."}
        decision = (await put(self.world, self.id, item=self.items[title], **motion)).decision
        await self.world.votes(decision, ("lead", *SEVEN))
        self.world.now += timedelta(minutes=1)
        assert (await close(self.world, decision)).result == "carried"

    async def leave(self, seat):
        self.world.now += timedelta(minutes=1)
        await here(self.world, self.id, seat, PresenceState.LEFT)

    async def close(self, document=minutes):
        if (await look(self.world, self.id)).sitting.closed_at is None:
            await self.do(close_meeting, CloseMeeting, meeting=self.id, confirmed=True)
        paper = document(await look(self.world, self.id, SECRETARY), words("en"))
        return [line.replace("\u00a0", " ") for line in lines(paper)]


def list_business(text):
    headings = (line.lstrip("# ") for line in text)
    return [line for line in headings if line[:1].isdigit() and line.endswith(TITLES)]


def find_line(text, start):
    return next(line for line in text if start in line)


async def test_items_keep_their_numbers_and_are_listed_as_they_were_taken(world):
    meeting = await Meeting.start(world)
    await meeting.carry("Parks")
    await meeting.carry("Budget")
    await meeting.finish("Budget")
    await meeting.finish("Roads")
    text = await meeting.close()
    assert list_business(text) == ["5. Parks", "3. Budget", "4. Roads"]
    assert find_line(text, EXPLANATION)
    text = await meeting.close(note)
    assert "That Parks be approved (item 5); That Budget be approved (item 3)." in find_line(text, "Carried:")
    assert list_business(text) == ["5. Parks", "3. Budget"]


async def test_going_back_to_add_a_note_does_not_move_an_item(world):
    meeting = await Meeting.start(world)
    for title in TITLES:
        await meeting.finish(title)
    for _ in range(2):
        await meeting.go_to("Budget")
        await meeting.finish("Budget", note="The figures were questioned.")
    text = await meeting.close()
    assert list_business(text) == ["3. Budget", "4. Roads", "5. Parks"]
    assert not any(EXPLANATION in line for line in text)


async def test_someone_who_voted_on_an_item_did_not_leave_before_it(world):
    meeting = await Meeting.start(world)
    await meeting.carry("Parks")
    await meeting.go_to("Budget")
    await meeting.leave("gp")
    await meeting.finish("Budget")
    assert "after item 5; missed at least item 3)" in find_line(await meeting.close(), "Present:")


async def test_someone_who_leaves_while_a_vote_is_open_left_during_that_item(world):
    meeting = await Meeting.start(world)
    decision = (await put(world, meeting.id)).decision
    await world.votes(decision, ("lead", *SEVEN))
    await meeting.leave("gp")
    world.now += timedelta(minutes=1)
    await close(world, decision)
    assert "during item 3)" in find_line(await meeting.close(), "Present:")


async def test_the_count_of_those_present_includes_someone_listed_who_left(world):
    meeting = await Meeting.start(world)
    await meeting.finish("Budget")
    await meeting.leave("gp")
    text = await meeting.close()
    assert find_line(text, "Present:").count("Person ") == 8
    assert "The meeting was quorate (8 attended, 6 required)." in text


async def test_each_outcome_is_called_what_it_was(world):
    meeting = await Meeting.start(world)
    await meeting.finish("Budget", note="It was agreed to wait.")
    await meeting.finish("Roads", ItemState.REFERRED)
    await meeting.finish("Parks", ItemState.DEFERRED)
    text = await meeting.close()
    assert [line for line in text if line.endswith("ED.") or line.startswith("DEFERRED")] == [
        "REFERRED.",
        "DEFERRED to the next meeting.",
    ]
    text = await meeting.close(note)
    assert find_line(text, "Referred:").endswith("Referred: Roads (item 4).")
    assert find_line(text, "Deferred:").endswith("Deferred: Parks (item 5).")


async def test_an_item_with_no_note_and_no_motion_is_noted(world):
    meeting = await Meeting.start(world)
    await meeting.finish("Budget")
    assert (await meeting.close()).count("NOTED.") == 1


@pytest.mark.parametrize(("has_part_two", "is_reached"), [(True, False), (False, True)])
async def test_items_added_after_the_start_come_before_any_other_business(world, has_part_two, is_reached):
    meeting = await called(world, matters="Budget")
    if has_part_two:
        await add(world, meeting, by="lead", title="Staffing", confidential="Personal")
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting)
    if is_reached:
        await world.do(take_item, TakeItem, LEAD, item=(await agenda(world, meeting))[OTHER])
    for title in ("Roads", "Parks"):
        await add(world, meeting, by="lead", title=title)
        for seat in ("lead", "development-manager"):
            await agree(world, meeting, seat)
    assert list(await agenda(world, meeting)) == [WELCOME, DECLARATIONS, *TITLES, OTHER, *["Staffing"] * has_part_two]


async def test_someone_who_left_before_an_earlier_item_was_taken_is_said_to_have_missed_it(world):
    meeting = await Meeting.start(world)
    await meeting.carry("Budget")
    await meeting.carry("Parks")
    await meeting.leave("medicines")
    await meeting.carry("Roads")
    assert "after item 5; missed at least item 4)" in find_line(await meeting.close(), "Present:")


async def test_declarations_that_are_asked_for_at_a_later_item_keep_their_place(world):
    ident = await gathered(world, (*SEVEN, "medicines"), matters="\n".join(TITLES))
    meeting = Meeting(world, ident, await agenda(world, ident))
    await meeting.finish(WELCOME)
    await meeting.go_to("Budget")
    await meeting.finish("Budget")
    await meeting.go_to("Roads")
    await meeting.do(nobody_declares, NobodyDeclares, meeting=ident)
    await meeting.carry("Roads")
    assert not any(EXPLANATION in line for line in await meeting.close())
