"""The minutes word an action for everyone, a deferral, a chair's action and an overspend as a clerk would."""

import pytest

from bot.documents.model.kept import said_in
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.actions import AddAction, add_action
from bot.text import words
from bot.views.meetings.closing import money_lines
from bot.views.papers.minutes import minutes
from storage.facts import EVERYONE, ItemState
from tests.support.services.bodies import boards
from tests.support.services.budget_years import enter_years
from tests.support.services.meeting_world import called, gathered, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY


async def close_and_read(world, meeting):
    """Return the minutes in English and in Welsh."""
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    brief = await look(world, meeting)
    return [said_in(minutes(brief, words(language))).replace("\xa0", " ") for language in ("en", "cy")]


@pytest.mark.parametrize(
    ("model", "plural", "welsh_singular", "welsh_plural"),
    [
        ("company", "directors", "cyfarwyddwr", "cyfarwyddwyr"),
        ("school", "governors", "llywodraethwr", "llywodraethwyr"),
        ("charity", "trustees", "ymddiriedolwr", "ymddiriedolwyr"),
        ("council", "councillors", "cynghorydd", "cynghorwyr"),
    ],
)
async def test_a_board_is_called_by_its_own_word(world, model, plural, welsh_singular, welsh_plural):
    await boards.make_board(world, model)
    meeting = await boards.start(world, date="2027-01-14")
    accepted(await world.do(add_action, AddAction, SECRETARY, meeting=meeting, words="Read it", owner=EVERYONE))
    english, welsh = await close_and_read(world, meeting)
    assert f"all {plural}" in english
    assert f"{plural.capitalize()} may request corrections until" in english
    assert "all members" not in english.lower()
    assert f"pob {welsh_singular}" in welsh
    assert f"Gall {welsh_plural} ofyn am gywiriadau" in welsh


@pytest.mark.parametrize(
    ("next_kind", "expected"),
    [
        (None, ["DEFERRED to the next meeting.", "GOHIRIWYD tan y cyfarfod nesaf."]),
        ("ordinary", ["DEFERRED to the next meeting.", "GOHIRIWYD tan y cyfarfod nesaf."]),
        ("extraordinary", ["DEFERRED.", "GOHIRIWYD."]),
    ],
)
async def test_a_deferral_is_to_the_next_meeting_unless_that_is_limited_to_its_notice(world, next_kind, expected):
    await boards.make_board(world, "council")
    meeting = await boards.start(world, date="2027-01-14")
    if next_kind:
        await called(world, by=boards.ANN, kind=next_kind, date="2027-02-11", matters="Roof")
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DEFERRED))
    for line, text in zip(expected, await close_and_read(world, meeting), strict=True):
        assert line in text.splitlines()


async def test_an_overspent_budget_is_over_budget_by_that_sum(world):
    """The budget is £20,000."""
    budget, _ = await enter_years(world, 2026, 2027)
    meeting = await gathered(world)
    accepted(await put(world, meeting, decision_class="financial", consensus="agreed", amount="23000", budget=budget))
    brief = await look(world, meeting, SECRETARY)
    english, welsh = (" ".join(money_lines(brief, words(language))) for language in ("en", "cy"))
    assert ": over budget by £3,000." in english
    assert ": £3,000 dros y gyllideb." in welsh
    assert "minus" not in english


async def test_a_meeting_can_be_named_when_it_is_called(world):
    brief = await look(world, await gathered(world, name="Special meeting"))
    assert minutes(brief, words("en")).subtitle.startswith("Special meeting, ")
