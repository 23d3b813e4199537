"""A pasted list is shown as it was understood; it is kept once nothing of it is in doubt, and somebody has said so."""

from bot.services.checks.fields import FieldErrors
from bot.services.setup.drafts import DraftSaved
from bot.services.setup.member_lists import ListQuery, listed
from storage.facts import Draft
from tests.services.imports.helpers.listed import pasted, take
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY


async def kept(world, draft):
    return await world.look(lambda tx: tx.get(Draft, draft))


async def test_a_list_may_give_the_first_day_in_post(world):
    draft = await pasted(
        world, f"lead,{PEOPLE['lead']},01/04/2026", f"secretariat,{SECRETARY},6 Ionawr 2025", f"gp,{PEOPLE['gp']}"
    )
    assert (await kept(world, draft)).since == {}, "nobody has confirmed it"
    assert isinstance(await take(world, draft), DraftSaved)
    days = {"seats.lead": "2026-04-01", f"officers.secretariat.{SECRETARY}": "2025-01-06"}
    assert (await kept(world, draft)).since == days
    assert (await kept(world, draft)).listed is None
    assert await world.ask(listed, ListQuery, SECRETARY, draft=draft) is None


async def test_while_one_row_is_in_doubt_nothing_is_kept(world):
    draft = await pasted(world, f"dental,{PEOPLE['gp']}", "optometry,Nobody Here", f"ahp,{PEOPLE['ahp']},2027-01-01")
    before = await kept(world, draft)
    wrong = await take(world, draft)
    assert isinstance(wrong, FieldErrors)
    assert {name: one.code for name, one in wrong.errors.items()} == {
        "person.2": "row-person-unknown",
        "day.3": "row-day-ahead",
    }
    assert await kept(world, draft) == before
    answered = await take(world, draft, person_2=COLLEAGUE, day_3="")
    assert isinstance(answered, DraftSaved)
    seats = (await kept(world, draft)).seats
    assert (seats["dental"], seats["optometry"], seats["ahp"]) == (PEOPLE["gp"], COLLEAGUE, PEOPLE["ahp"])


async def test_today_is_a_first_day_and_tomorrow_is_not(world):
    draft = await pasted(world, f"dental,{PEOPLE['gp']},24/11/2026", f"ahp,{PEOPLE['ahp']},25/11/2026")
    assert set((await take(world, draft)).errors) == {"day.2"}


async def test_a_seat_that_the_list_calls_vacant_is_vacant(world):
    draft = await pasted(world, "gp,Vacant")
    assert (await kept(world, draft)).seats["gp"]
    await take(world, draft)
    assert "gp" not in (await kept(world, draft)).seats


async def test_nobody_else_reads_the_list(world):
    draft = await pasted(world, "gp,Vacant")
    assert await world.ask(listed, ListQuery, COLLEAGUE, draft=draft) is None
    assert (await world.ask(listed, ListQuery, SECRETARY, draft=draft)).entries


async def test_a_list_from_which_no_one_was_read_is_refused(world):
    draft = await pasted(world, "Mrs C Llewellyn Lead", "Mr H Bevan Dental")
    before = await kept(world, draft)
    assert (await take(world, draft)).errors["roster"].code == "list-names-nobody"
    assert await kept(world, draft) == before
