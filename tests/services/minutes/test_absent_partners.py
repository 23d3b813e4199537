"""PMG 4.4: those who are there neither make nor record commitments on behalf of a partner that is not."""

import pytest

from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.minutes.actions import AddAction, add_action
from bot.text import words as get_words
from bot.views.meetings.quorum import partners_away
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.meeting_world import HELD, add, here, look
from tests.support.services.world import SECRETARY
from tests.support.views.reading import read

OVERSPEND = "Home care overspend"


async def without_the_council(world, *, wrote="", on=OVERSPEND):
    """A meeting at which the council is not: it wrote something on one of its two items, or (`on` empty) on all."""
    meeting, _ = await partners(world)
    items = {title: (await add(world, meeting, CHIEF, title=title)).item for title in (OVERSPEND, "Risk register")}
    if wrote:
        await world.do(share_view, ShareView, COUNCIL, meeting=meeting, item=items.get(on, ""), words=wrote)
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    await here(world, meeting, FINANCE)
    await world.do(take_item, TakeItem, CHIEF, item=items[OVERSPEND])
    return meeting, items


async def action(world, meeting, owner, by=CHIEF, **more):
    facts = {"words": "Transfer £50,000 to the pooled fund", "owner": owner, **more}
    return await world.do(add_action, AddAction, by, meeting=meeting, **facts)


async def test_nobody_of_an_absent_partner_is_given_an_action(either):
    meeting, _ = await without_the_council(either)
    wrong = (await action(either, meeting, COUNCIL, keeps=True)).errors["owner"]
    assert (wrong.code, wrong.clause, wrong.facts) == ("partner-absent", "4.4", {"organisation": "council"})
    assert (await action(either, meeting, FINANCE)).action
    assert (await action(either, meeting, CHIEF)).action, "a joint post speaks for the partner that is there too"
    assert (await action(either, meeting, SECRETARY)).action
    assert COUNCIL not in {p["to"] for p in await either.parcels("action-given")}


async def test_once_the_partner_has_come_it_can_be_given_one(world):
    meeting, _ = await without_the_council(world)
    await here(world, meeting, COUNCIL)
    assert (await action(world, meeting, COUNCIL)).action
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=meeting)
    assert (await action(world, meeting, COUNCIL)).action


async def test_nor_after_the_meeting(world):
    meeting, _ = await without_the_council(world)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=meeting)
    assert (await action(world, meeting, COUNCIL)).errors["owner"].code == "partner-absent"


@pytest.mark.parametrize("on", [OVERSPEND, ""])
async def test_a_commitment_that_keeps_to_what_the_partner_wrote_is_noted_as_its_own(world, on):
    meeting, _ = await without_the_council(world, wrote="We pay up to half.", on=on)
    assert (await action(world, meeting, COUNCIL)).errors["owner"].code == "partner-wrote"
    assert (await action(world, meeting, COUNCIL, keeps=True)).action
    brief = await look(world, meeting, CHIEF)
    (noted,) = brief.actions
    assert noted.position == brief.around.views[0].id


async def test_what_it_wrote_on_one_item_commits_it_on_no_other(world):
    meeting, items = await without_the_council(world, wrote="We agree.", on="Risk register")
    assert (await action(world, meeting, COUNCIL, keeps=True)).errors["owner"].code == "partner-absent"
    assert (await action(world, meeting, COUNCIL, keeps=True, item=items["Risk register"])).action


async def test_the_words_of_its_position_are_for_whoever_presides(world):
    meeting, _ = await without_the_council(world, wrote="We pay up to half.")
    for reader, words in ((CHIEF, "We pay up to half."), (SECRETARY, "")):
        around = (await look(world, meeting, reader)).around
        assert [one.words for one in around.partners_away[0].positions] == [words]


async def test_the_secretary_is_sent_to_the_person_who_can_read_the_position(world):
    meeting, items = await without_the_council(world, wrote="We pay up to half.")
    for reader, advice in ((CHIEF, "We pay up to half."), (SECRETARY, "the person in the chair. Ask them")):
        blocks = partners_away(await look(world, meeting, reader), items[OVERSPEND], get_words())
        assert advice in " ".join(read(blocks))
