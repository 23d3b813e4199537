"""A committee outside the UK has its own order of dates and its own time."""

import pytest

from bot.services.briefs.absences import TypedCoverQuery, read_typed_cover
from bot.services.briefs.search import LogQuery, Search, search_log
from bot.text import words
from bot.views.decisions.log import render_modal
from tests.support.services.world import PEOPLE, SECRETARY, terms_data

US, CANADA = ("United States", "America/Chicago"), ("Canada", "America/Toronto")


async def move(world, holidays, zone):
    """Adopt a committee there, and make it the one in which votes are opened."""
    terms = {**terms_data(), "holidays": holidays, "time_zone": zone}
    world.body = (await world.adopt(key="abroad", name="Abroad", channel="C0ABROAD", terms=terms)).body


@pytest.mark.parametrize(
    ("place", "text", "days"),
    [
        (US, "3/4/2027", ("2027-03-04", "2027-03-04")),
        (US, "12/14 to 12/18", ("2026-12-14", "2026-12-18")),
        (US, "4-8 Jan", ("2027-01-04", "2027-01-08")),
        (CANADA, "3/4/2027", ("", "")),
        (CANADA, "3/4 to 25/4", ("", "")),
        (CANADA, "until 25/4", ("", "2027-04-25")),
        (CANADA, "4-8 Jan", ("2027-01-04", "2027-01-08")),
    ],
)
async def test_typed_dates_of_an_absence(world, place, text, days):
    await move(world, *place)
    cover = await world.ask(read_typed_cover, TypedCoverQuery, PEOPLE["dental"], text=text, channel="C0ABROAD")
    assert (cover.first, cover.last, cover.is_period) == (*days, True)


async def test_the_log_gives_local_deadlines_and_says_which_date_it_could_not_read(world):
    await move(world, *CANADA)
    await world.opened(date="2026-12-01", time="22:00", zone="Europe/London")

    async def show(typed):
        log = await world.ask(search_log, LogQuery, SECRETARY, search=Search(body=world.body, words=typed))
        return str(render_modal(log, words()))

    assert "5pm" in await show("")
    assert "“3/4” was not read as a date" in await show("3/4")
    assert "not read as a date" not in await show("3 April")
