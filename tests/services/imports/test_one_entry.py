"""Everyone in a list gets one place, found by title or organisation, and keeps it when the roles change."""

import pytest

from bot.services.briefs.setup import DraftQuery, draft_brief
from bot.services.imports.member_lists import read_roster
from bot.services.setup.drafts import DraftSaved
from bot.services.setup.rule_changes import ChangeRule, change_rule
from bot.text import words
from bot.views.bodies.activation import review
from tests.services.imports.helpers.ordinary_lists import IDS, PEOPLE, setup
from tests.support.imports.ticks import read_ticked
from tests.support.rules.editing.editing import change, read, start_own
from tests.support.services.world import SECRETARY

__all__ = ["setup"]

PARTNERS = read(
    change(
        start_own(
            voters="Delegate / Elm Parish Council\nDelegate / Canal & River Trust\nDelegate / Museum\n2 x Warden / Zoo",
            voteless="Second representative / Museum",
        ),
        "members",
        vice_chair="delegate-2x",
    )
)
COUNCIL, CANAL, MUSEUM, WARDEN, OTHER_WARDEN, SECOND = (seat.id for seat in PARTNERS.seats)


def test_a_list_of_organisations_is_read_without_a_question():
    text = """Ann Lee, Elm Parish Council (Chair)
Hal Dunn, Canal & River Trust (substitute for Bob Ward)
Bob Ward, The Canal and River Trust
Cai Rees, Museum (non-voting)
Dee Shah, Museum (Vice Chair)
Eli Moss, Zoo
Fay Kerr, Zoo
Gus Bell, Secretary (non-voting)"""
    roster = read_ticked(text, PARTNERS, PEOPLE, members=["Cai"], attends=["Gus"], left_out=["Hal"])
    assert roster.questions == []
    names = {COUNCIL: "Ann", CANAL: "Bob", SECOND: "Cai", MUSEUM: "Dee", WARDEN: "Eli", OTHER_WARDEN: "Fay"}
    assert roster.seats == {seat: IDS[name] for seat, name in names.items()}


@pytest.mark.parametrize(
    ("text", "seat"),
    [
        ("Ann Lee, Delegate / Museum", MUSEUM),
        ("Ann Lee, Delegate, Museum", MUSEUM),
        ("Name,Organisation\nAnn Lee,Museum", MUSEUM),
        ("Name,Role,Organisation\nAnn Lee,Finance Officer,Museum", None),
        ("Ann Lee, Canal & River Trust (Chair)", None),
        ("Ann Lee (Chair), Canal & River Trust", None),
    ],
)
def test_an_organisation_gives_a_role_only_if_the_rest_of_the_row_agrees(text, seat):
    roster = read_ticked(text, PARTNERS, PEOPLE)
    assert (roster.seats, len(roster.doubts)) == (({seat: IDS["Ann"]}, 0) if seat else ({}, 1))


@pytest.mark.parametrize(
    ("text", "seats"),
    [("Ann Lee, Delegate / Museum", [MUSEUM]), ("Ann Lee, Museum", []), ("Ann Lee, Delegate, Museum (observer)", [])],
)
def test_in_a_file_an_organisation_also_needs_its_title(text, seats):
    roster = read_roster(text, PARTNERS, PEOPLE)
    assert (list(roster.seats), bool(roster.doubts)) == (seats, not seats)


async def change_roles(setup, **values):
    facts = {"draft": setup.draft, "topic": "members", "values": values}
    assert isinstance(await setup.world.do(change_rule, ChangeRule, SECRETARY, **facts), DraftSaved)


async def read_review(setup):
    return str(review(await setup.world.ask(draft_brief, DraftQuery, SECRETARY, draft=setup.draft), (), words("en")))


BOARD = "Ann Lee - Chair\nBob Ward - Director\n"


async def test_a_remark_beside_a_role_without_a_vote_adds_no_role(setup):
    await setup.start("company")
    await change_roles(setup, voters="Chair\n2 x Director", voteless="Associate Member")
    await setup.paste(
        f"{BOARD}Cai Rees - Associate Member (non-voting)\nDee Shah - Engineer (in attendance)",
        members=["Cai"],
        attends=["Dee"],
    )
    assert await setup.save() == "Chair: Ann; Director: Bob -; Associate Member: Cai; (Engineer): Dee"
    assert "Engineer: Dee Shah" in await read_review(setup)


async def test_a_second_list_moves_people_and_a_second_row_adds_no_role(setup):
    await setup.start("company", "Chair\n2 x Director")
    await setup.paste(f"{BOARD}Cai Rees - Director\nDee Shah - Observer", attends=["Dee"])
    await setup.save()
    roster = await setup.paste(
        f"Ann Lee - Guest\n{BOARD}Cai Rees - Engineer (in attendance)\nDee Shah - Director", attends=["Guest", "Cai"]
    )
    assert roster.repeated == [(1, "Ann Lee")]
    assert await setup.save() == "Chair: Ann; Director: Bob Dee; (Engineer): Cai"
    assert "is listed as" not in await read_review(setup)


async def test_someone_with_two_roles_is_named_before_sending(setup):
    await setup.start("company", "Chair\n2 x Director")
    await setup.paste(f"{BOARD}Bob Ward - Company Secretary", attends=["Secretary"])
    await setup.save()
    assert "Bob Ward is listed as Director and Company Secretary." in await read_review(setup)


@pytest.mark.parametrize(
    ("row", "roles"),
    [
        ("Cai Rees and Dee Shah - Director", "Bob Cai Dee"),
        ("Cai Rees & Dee Shah - Directors", "Bob Cai Dee"),
        ("Cai Rees / Dee Shah", "Bob Cai Dee"),
        ("Cai Rees <cai@example.org> and Dee Shah - Director", "Bob Cai Dee"),
        ("Cai Rees and Dee Shah - Observer", "Bob - -; (Observer): Cai; (Observer 2): Dee"),
    ],
)
async def test_each_name_in_a_cell_gets_a_place(setup, row, roles):
    await setup.start("company", "Chair\n3 x Director")
    assert (await setup.paste(f"Ann Lee - Chair\nBob Ward - Board member\n{row}", attends=["Observer"])).doubts == ()
    assert await setup.save() == f"Chair: Ann; Director: {roles}"


async def test_an_unknown_second_name_is_asked_about(setup):
    await setup.start("company", "Chair\n3 x Director")
    roster = await setup.paste(f"{BOARD}Cai Rees and Olwen Pritchard - Director")
    assert [doubt.field for doubt in roster.doubts] == ["person.3.1"]


async def test_a_smaller_draft_loses_its_vacancies_first_and_names_anyone_else(setup):
    await setup.start("company")
    await setup.enter("", {"chair": IDS["Ann"], "director-2": IDS["Bob"], "director-4": IDS["Cai"]})
    await change_roles(setup, voters="Chair\n2 x Director")
    assert (await setup.load())[0].seats == {"chair": IDS["Ann"], "director-1": IDS["Cai"], "director-2": IDS["Bob"]}
    assert "won’t be added" not in await read_review(setup)
    await change_roles(setup, voters="Chair\nDirector")
    seats = (await setup.load())[0].seats
    (left_out,) = {IDS["Bob"], IDS["Cai"]} - {seats["director"]}
    assert f"won’t be added: <@{left_out}>" in await read_review(setup)
