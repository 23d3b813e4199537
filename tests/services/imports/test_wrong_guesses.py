"""A list that is read wrongly adds no seat without a tick, and its preview shows what was missed."""

from itertools import product

import pytest

from bot.text import words
from bot.views.bodies.member_lists import listed
from tests.services.imports.helpers.ordinary_lists import setup
from tests.support.views.reading import read

__all__ = ["setup"]

BOARD = "Chair, Ann Lee\nDirector, Bob Ward\nDirector, Cai Rees"


async def preview(setup, roster):
    return "\n".join(read(listed(setup.draft, roster, (await setup.load())[1], words())["blocks"]))


@pytest.mark.parametrize("row", ["Dr Ola Kent OK Clinical Director", "Director, Vacant", "Director,"])
async def test_a_row_that_is_not_ticked_adds_no_vacancy(setup, row):
    await setup.start("company")
    roster = await setup.paste(f"{BOARD}\n{row}", left_out=["Vacant"])
    assert [doubt.answer for doubt in roster.questions if doubt.about == "vacancies"] == [None]
    assert f"Left out: Vacant – {row.partition(',')[0]}" in await preview(setup, roster)
    assert await setup.save(vacancies=0) == "Chair: Ann; Director: Bob Cai"


async def test_a_vacancy_that_is_ticked_is_a_seat(setup):
    await setup.start("company")
    await setup.paste(f"{BOARD}\nDirector, Vacant")
    assert await setup.save() == "Chair: Ann; Director: Bob Cai -"


async def test_everyone_on_a_crowded_line_is_named_with_the_remedy(setup):
    names = [f"Ms {letter} {surname}" for surname in ("Oakes", "Pryor", "Quill") for letter in "RSTVWXYZBCDF"]
    lines = ["; ".join(f"{name} [PG]" for name in names[at : at + 3]) for at in range(0, len(names), 3)]
    await setup.start("school")
    page = await preview(setup, await setup.paste("\n".join(lines), left_out=["Quill"]))
    assert [name for name in names if name not in page] == []
    assert "Ms T Oakes [PG] (row 1)" in page.partition("Words not used: ")[2]
    assert "If someone is missing, tap Edit list and put one person on each line." in page


async def test_people_who_were_offered_are_not_quoted_as_missing(setup):
    await setup.start("council")
    roster = await setup.paste("Ann Lee (Chair)\tDee Shah\nBob Ward\tEli Moss\nCai Rees\tFay Kerr (Clerk)")
    assert "one person on each line" not in await preview(setup, roster)


async def test_a_page_of_rows_that_are_not_understood_is_quoted_in_full(setup):
    rows = [f"Dr {initials} Oakes Lay Adviser for Audit" for initials in map("".join, product("BCDFGHJK", repeat=2))]
    await setup.start("company")
    page = await preview(setup, await setup.paste("\n".join((BOARD, *rows))))
    assert [row for row in rows if row not in page.replace("\n", " ")] == []


async def test_a_column_that_is_taken_for_roles_is_named_with_the_remedy(setup):
    await setup.start("council")
    page = await preview(setup, await setup.paste("Ann Lee\tChair\nBob Ward\tAttended\nCai Rees\tExcused"))
    assert "New roles with a vote: Attended; Excused" in page
    assert "If a new role is wrong, tap Edit list and delete its title." in page
    await setup.paste("Ann Lee\tChair\nBob Ward\nCai Rees")
    assert await setup.save(vacancies=0) == "Chair: Ann; Councillor: Bob Cai"
