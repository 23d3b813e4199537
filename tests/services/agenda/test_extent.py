"""A safeguard shows where it stops, and whoever applies it can cover the lines that follow."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.conflicts.declaring_and_ruling import ExtendRuling, extend_ruling
from bot.services.meetings.agenda_editing import EditItem, edit_item
from tests.services.agenda.helpers.agenda_check import show
from tests.services.agenda.helpers.sub_items import find, list_confidential, list_rulings, mark, read_headings
from tests.support.services.conflicts.item_conflicts import declare, rule
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, add, called, look, put
from tests.support.services.meetings.proxy_world import start
from tests.support.services.world import PEOPLE, SECRETARY

AGENDA = "3 Planning\na) Barn\n4 Church Row\nThe letter\n5 Hall\n6 AOB\n7 Close"


async def ask(world):
    meeting = await called(world, matters=AGENDA)
    return meeting, await declare(world, await find(world, meeting, "Planning"))


async def extend(world, meeting, declared, title, by=LEAD):
    last = await find(world, meeting, title)
    return await world.do(extend_ruling, ExtendRuling, by, conflict=declared.conflict, last=last)


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        (AGENDA, {"Barn": "Planning", "Church Row": "Planning", "The letter": "Church Row"}),
        ("Planning\nChurch Row\nThe letter\nHall", {"Church Row": "Planning", "The letter": "Planning"}),
    ],
)
async def test_part_two_takes_the_lines_down_to_the_chosen_one_even_when_they_are_pasted_again(world, text, parts):
    meeting = await called(world, matters=text)
    item, last = [await find(world, meeting, title) for title in ("Planning", "The letter")]
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Personal", down_to=last)
    for _ in range(2):
        assert await read_headings(world, meeting) == parts
        assert await list_confidential(world, meeting) == ["Planning", *parts]
        public = str(await look(world, meeting))
        assert not any(word in public for word in ("Church", "The letter"))
        assert (await (await show(world, meeting, text)).answer()).meeting == meeting
    await mark(world, meeting, "Planning", "")
    assert await list_confidential(world, meeting) == []


async def test_someone_who_proposed_an_item_cannot_take_the_next_one_to_part_two(world):
    meeting = await called(world, matters="")
    own = (await add(world, meeting, by="gp", title="Roof")).item
    other = (await add(world, meeting, by="dental", title="Hall")).item
    form = {"item": own, "reason": "Personal", "down_to": other}
    assert list((await world.do(keep_confidential, KeepConfidential, PEOPLE["gp"], **form)).errors) == ["down_to"]
    assert (await read_headings(world, meeting), await list_confidential(world, meeting)) == ({}, [])


async def test_the_request_shows_where_the_ruling_stops_and_follows_its_extension(world):
    inbox = Inbox(world, "item-ruling")
    meeting, declared = await ask(world)
    (before,) = await inbox.texts(LEAD)
    assert before.index("3(a) Barn") < before.index("Stops before: 4 Church Row")
    await extend(world, meeting, declared, "Church Row")
    (after,) = await inbox.texts(LEAD)
    assert after.index("The letter") < after.index("Stops before: 5 Hall")
    await rule(world, declared, Ruling.WITHDRAW)
    rulings = [await list_rulings(world, meeting, title) for title in ("Church Row", "The letter", "Hall")]
    assert rulings == [[Ruling.WITHDRAW], [Ruling.WITHDRAW], []]
    assert (await extend(world, meeting, declared, "Hall")).finding.code == "cannot-cover"


@pytest.mark.parametrize("title", ["Barn", "Church Row", "The letter"])
async def test_a_request_about_a_public_item_stops_naming_a_line_that_becomes_confidential(world, title):
    inbox = Inbox(world, "item-ruling")
    meeting, _ = await ask(world)
    assert title in str(await inbox.messages(LEAD))
    await mark(world, meeting, title)
    assert title not in str(await inbox.messages(LEAD))


async def test_only_the_person_who_rules_extends_a_ruling_and_only_over_untaken_business(world):
    meeting, declared = await ask(world)
    assert hasattr(await extend(world, meeting, declared, "Hall", by=PEOPLE["pharmacy"]), "finding")
    assert (await extend(world, meeting, declared, "Close")).finding.code == "cannot-cover"
    await start(world, meeting, 9)
    await put(world, meeting, item=await find(world, meeting, "The letter"))
    assert (await extend(world, meeting, declared, "Church Row")).finding.code == "cannot-cover"
    assert "Church Row" not in await read_headings(world, meeting)


async def test_a_line_that_was_covered_by_mistake_can_be_separated(world):
    meeting, declared = await ask(world)
    heading = (await extend(world, meeting, declared, "Hall")).item
    await world.do(edit_item, EditItem, SECRETARY, item=await find(world, meeting, "Hall"), leaves_heading=heading)
    assert "Hall" not in await read_headings(world, meeting)
