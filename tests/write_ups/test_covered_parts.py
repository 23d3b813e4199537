"""A motion under a heading, entered through "Run meeting" by the clerk of a council of seven."""

import pytest

from tests.write_ups.models import close, open_write_up, read_record, start

AGENDA = ("3. Grants", "3.1 Scouts", "3.2 Choir")


@pytest.mark.parametrize(("answer", "in_favour"), [({}, 6), ({"covers": ["Choir"]}, 7), ({"covers": []}, 7)])
async def test_the_clerk_says_which_parts_a_motion_covers(tmp_path, answer, in_favour):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.tap_row("Scouts", "Record interest")
        await screen.submit(member=screen.options("member")[-1], kind="personal", ruling="withdraw")
        await screen.add_decision("Grants", "That the applications be supported")
        assert screen.options("covers") == ["3.1 Scouts", "3.2 Choir"]
        scouts, choir = screen.field("covers")["element"]["options"]
        assert "must withdraw" in scouts["description"]["text"]
        assert "description" not in choir
        await screen.submit(**answer)
        (motion,) = await council.read(lambda tx: [tx.decision(row.decision) for row in tx.tabled_at(council.meeting)])
        assert motion.outcome.votes_for == in_favour
        await close(screen, untouched="Dealt with")
        assert ("did not cover" in (await read_record(council)).part_one) == bool(answer)


async def test_the_parts_that_she_chose_are_minuted_as_dealt_with(tmp_path):
    async with open_write_up(tmp_path, AGENDA) as (council, screen):
        await start(screen)
        await screen.tap_row("Scouts", "Record interest")
        await screen.submit(member=screen.options("member")[-1], kind="personal", ruling="withdraw")
        await screen.add_decision("Grants", "That the application be supported")
        assert "Dealt with under item 3." in await screen.submit(covers=["Choir"])
        assert "Choir" not in await screen.submit()
        await screen.submit(untouched="Not reached")
        assert (await read_record(council)).part_one.count("Dealt with under item 3.") == 1
