"""A command with no form to ask in, such as a seconded vote, is not stopped by the questions that a form asks."""

from bot.services.console.starting import StartMeeting, start_meeting
from tests.services.decisions.helpers.replacing import BID, STOCK, get_state, leave_waiting, read
from tests.services.decisions.helpers.rescinding import RESCIND
from tests.services.meetings.helpers.meeting_others import partners
from tests.support.services import meeting_world as m
from tests.support.services.budget_years import enter_years, list_decided
from tests.support.services.decisions.spending import ORDINARY, carry
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, refused

LATER = {"date": "2026-12-09"}


def get_question(response):
    (question,) = response.errors.values()
    return question.code


async def test_an_item_with_the_title_of_a_vote_is_a_separate_matter(world):
    vote, meeting = await world.opened(**BID), await m.called(world)
    assert get_question(await m.add(world, meeting, title=BID["title"])) == "same-matter-unanswered"
    item = await m.add_line(world, meeting, "lead", BID["title"])
    assert await world.look(lambda tx: tx.item(item).matter) != vote


async def test_a_vote_in_the_same_words_replaces_a_waiting_vote_on_its_matter(world):
    first, _ = await leave_waiting(world)
    form = BID | LATER | {"matter": first}
    assert get_question(await world.open(**form)) == "replaced-unanswered"
    refused(await world.open(**form | {"text": STOCK}, can_ask=False), "matter-being-voted-on")
    await world.opened(**form, can_ask=False)
    assert await get_state(world, first) == "replaced"


async def test_words_alone_rescind_nothing(world):
    await carry(world, 6000)
    form = RESCIND | ORDINARY | LATER
    assert get_question(await world.open(**form)) == "rescinded-unanswered"
    assert not (await read(world, await world.opened(**form, can_ask=False))).rescinds


async def test_the_budget_that_a_form_would_preset_pays(world):
    await enter_years(world, 2026, 2027)
    assert get_question(await world.open(amount="900")) == "budget-unnamed"
    await carry(world, 900, can_ask=False)
    assert await list_decided(world) == [900, 0, 0]


async def test_a_meeting_starts_without_being_told_whose_turn_it_is_to_chair(world):
    meeting, _ = await partners(world)
    world.now = m.HELD
    form = {"meeting": meeting, "present": ("chief-operating-officer", "council-chief-executive")}
    assert get_question(await world.do(start_meeting, StartMeeting, SECRETARY, **form)) == "choose-chair"
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, **form, can_ask=False))
    assert await world.look(lambda tx: tx.sitting_now(world.body)) == meeting
