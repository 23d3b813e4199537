"""A file of bodies says which of them reports to which."""

from pathlib import Path

from bot.adoption import BodyEntry, adopt
from bot.services.checks.fields import FieldErrors
from bot.services.participants.parents import parent_here
from tests.support.services.duties.confirming import FILL as GROUP_FILL
from tests.support.services.world import FILL, PEOPLE, SECRETARY, TEAM


def entry(key, terms, fill, **more):
    facts = {"key": key, "name": key.title(), "channel": f"C0{key.upper()}", "terms": terms, "fill": fill}
    return BodyEntry(**facts, seats=PEOPLE if terms == "cluster" else {}, **more)


async def test_a_body_of_the_file_reports_to_one_that_comes_later(world):
    south = entry("south", "cluster", FILL, parent="county")
    lost = entry("lost", "cluster", FILL, parent="nowhere")
    county = entry("county", "pcpg", GROUP_FILL)
    answers = await adopt(world.store, TEAM, (south, lost, county), Path())
    assert [set(one.errors) for one in answers if isinstance(one, FieldErrors)] == [set(), {"parent"}, set()]
    assert [body.key for body in await world.look(lambda tx: tx.bodies())] == ["cluster"], "all of them, or none"
    answers = await adopt(world.store, TEAM, (south, county), Path())
    assert [one.before for one in answers] == [False, False]
    bodies = {body.key: body for body in await world.look(lambda tx: tx.bodies())}
    assert (await world.look(lambda tx: parent_here(tx, bodies["south"]))).key == "county"


async def test_a_file_that_is_sent_again_changes_nothing(world):
    south = entry("south", "cluster", FILL)
    await adopt(world.store, TEAM, (south,), Path())
    before = await world.look(lambda tx: (tx.bodies(), tx.holders(tx.body_by_key("south").id)))
    (again,) = await adopt(world.store, TEAM, (south,), Path())
    assert again.before
    assert await world.look(lambda tx: (tx.bodies(), tx.holders(tx.body_by_key("south").id))) == before
    renamed = south.model_copy(update={"name": "Another"})
    (other,) = await adopt(world.store, TEAM, (renamed,), Path())
    assert "key" in other.errors


async def test_a_seat_that_the_file_calls_vacant_is_vacant(world):
    seats = {**PEOPLE, "dental": "vacant", "gp": None, "ahp": "Gwag"}
    south = entry("south", "cluster", FILL).model_copy(update={"seats": seats})
    await adopt(world.store, TEAM, (south,), Path())
    held = await world.look(lambda tx: tx.holders(tx.body_by_key("south").id))
    assert {seat for seat in PEOPLE if not held.get(seat)} == {"dental", "gp", "ahp"}


async def test_the_people_of_a_body_may_stand_in_a_list_beside_the_file(world, tmp_path):
    (tmp_path / "people.csv").write_text(
        f"Members\n;;\nRole;Name;Since\nDental Collaborative Lead;{PEOPLE['gp']};1 April 2026\nGP;{PEOPLE['dental']};\n"
        f"Optometry;{PEOPLE['ahp']};01/05/2026\nSecretariat;{SECRETARY};\n",
        encoding="utf-8",
    )
    south = entry("south", "cluster", FILL, people="people.csv")
    south = south.model_copy(update={"seats": {"optometry": PEOPLE["lead"]}})
    (answer,) = await adopt(world.store, TEAM, (south,), tmp_path)
    held = await world.look(lambda tx: {one.place: (one.person, one.since) for one in tx.appointments(answer.body)})
    assert held["dental"] == (PEOPLE["gp"], "2026-04-01")
    assert held["optometry"] == (PEOPLE["lead"], ""), "the file of bodies goes before its list"
    assert {place for place, _ in held.items()} == {"dental", "gp", "optometry", "secretariat"}


async def test_a_row_that_is_not_certain_keeps_the_body_from_being_adopted(world, tmp_path):
    (tmp_path / "people.csv").write_text("Role,Name\nDental,Nobody Here\n", encoding="utf-8")
    south = entry("south", "cluster", FILL, people="people.csv")
    (answer,) = await adopt(world.store, TEAM, (south,), tmp_path)
    assert {place: one.code for place, one in answer.errors.items()} == {"people.2": "row-person-unknown"}
    assert [body.key for body in await world.look(lambda tx: tx.bodies())] == ["cluster"]
