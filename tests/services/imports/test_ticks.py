"""At set-up, only a tick gives a vote, and everyone whom a list names is offered."""

import pytest

from bot.rules.terms.reading import read_terms
from bot.services.imports.member_lists import read_roster
from bot.services.imports.rosters import ListAnswers, Part
from bot.services.setup.member_lists import TickVoters, tick_voters
from bot.text import words
from bot.views.bodies.member_lists import list_shown, listed, render_voters
from storage.facts import Draft
from tests.model.product import FILLS
from tests.services.imports.helpers.ordinary_lists import IDS, NAMES, PEOPLE, setup
from tests.support.imports.ticks import read_ticked
from tests.support.services.world import SECRETARY, Query, terms_data
from tests.support.views.reading import read

__all__ = ["setup"]

CLUSTER = read_terms(terms_data("cluster"), FILLS["cluster"])
COUNCIL = "Ann Lee, Chair\nBob Ward, Councillor\nCai Rees, Councillor\nDee Shah, Councillor"
LAYOUTS = {
    "paragraph": "Ann Lee (Chair), Bob Ward (Vice Chair), Cai Rees,\nDee Shah, Eli Moss, Fay Kerr (Clerk)",
    "two columns": "Ann Lee (Chair)\tDee Shah\nBob Ward (Vice Chair)\tEli Moss\nCai Rees\tFay Kerr (Clerk)",
    "sentence": "The council is Ann Lee (Chair) with Bob Ward (Vice Chair) and also Cai Rees plus Dee Shah.\n"
    "Eli Moss joined in May and Fay Kerr (Clerk) takes the minutes",
    "minutes": "Present: Ann Lee (Chair), Bob Ward (Vice Chair), Cai Rees and Dee Shah\nLate: Fay Kerr (Clerk), Eli Moss",
    "roles beside names": "Chair (Ann Lee)\nBob Ward (Vice Chair)\nCai Rees\nDee Shah\nClerk (Fay Kerr)\nEli Moss",
    "email": "To: " + "; ".join(f"{name} <{name[:3].lower()}@example.org>" for name in NAMES[:6]),
    "deputies": "Name,Role,Deputy\nAnn Lee,Chair,Dee Shah\nBob Ward,Vice Chair,Eli Moss\nCai Rees,Councillor,Fay Kerr",
}


@pytest.mark.parametrize("model", ["council", "cluster", "pcpg"])
async def test_everyone_who_is_named_is_offered_once_and_no_one_has_a_role_unasked(setup, model):
    await setup.start(model)
    for layout, text in LAYOUTS.items():
        roster = await setup.enter(text)
        offered = sorted(person for row in roster.listed for person in row.people)
        assert offered == sorted(IDS.values())[:6], layout
        assert "initial_" not in str(render_voters(setup.draft, roster, words()))
        assert not roster.has_people
        assert (await setup.take()).errors["roster"].code == "list-votes-unclear"


@pytest.mark.parametrize("layout", ["paragraph", "two columns", "minutes"])
async def test_an_office_stays_with_the_name_that_it_is_beside(setup, layout):
    await setup.start("council")
    await setup.paste(LAYOUTS[layout], attends=["Fay"])
    chair, vice, councillors, clerk = (await setup.save(vacancies=0)).split("; ")
    assert (chair, vice, clerk) == ("Chair: Ann", "Vice Chair: Bob", "(Clerk): Fay")
    assert sorted(councillors.split()[1:]) == ["Cai", "Dee", "Eli"]


async def test_someone_outside_the_workspace_is_offered_from_a_run_of_names(setup):
    await setup.start("council")
    for text in (
        "Ann Lee, Bob Ward, Ola Kent",
        "Ann Lee\tBob Ward\nCai Rees\tOla Kent",
        "Ann Lee <ann@example.org>; Ola Kent <ola@example.org>",
    ):
        assert "Ola Kent" in [person.name for person in (await setup.enter(text)).listed]


async def test_each_person_is_shown_with_the_words_of_their_row(setup):
    await setup.start("council")
    text = "Name,Role,Ward,Status\nAnn Lee,Chair,,\n~Bob Ward~,Councillor,,\nGuests\nCai Rees,Councillor,North,Resigned"
    ticks = render_voters(setup.draft, await setup.enter(text), words())["blocks"][1]["element"]["options"]
    assert [(option["text"]["text"], option["description"]["text"]) for option in ticks] == [
        ("Ann Lee – Chair", "Row 2"),
        ("Bob Ward – Councillor", "Struck out"),
        ("Cai Rees – Councillor", "Guests · Status: Resigned · Ward: North"),
    ]


async def test_each_of_the_four_answers_is_obeyed_and_the_confirmation_names_who_is_left_out(setup):
    await setup.start("council")
    text = f"{COUNCIL}\nEli Moss, Councillor\nObservers\nFay Kerr, Councillor (non-voting)\nGus Bell, Councillor"
    roster = await setup.paste(text, {"councillor-1": IDS["Dee"]}, members=["Bob"], attends=["Cai"], left_out=["Dee"])
    assert "Left out: Dee Shah" in read(listed(setup.draft, roster, (await setup.load())[1], words())["blocks"])
    assert (
        await setup.save(vacancies=0) == "Chair: Ann; Councillor: Eli Fay Gus; Non-voting member: Bob; (Attendee): Cai"
    )
    assert len((await setup.load())[1].voters) == 4


async def test_a_later_list_asks_only_about_people_who_are_new_or_have_changed_role(setup):
    await setup.start("council")
    await setup.paste(f"{COUNCIL}\nEli Moss, Councillor", left_out=["Eli"])
    await setup.save(vacancies=0)
    later = "Fay Kerr, Councillor\nEli Moss, Councillor\n" + COUNCIL.replace("Rees, Councillor", "Rees, Clerk")
    assert [person.name for person in (await setup.enter(later)).unanswered] == ["Fay Kerr", "Cai Rees"]


async def test_a_change_to_a_model_whose_organisations_vote_asks_again(setup):
    await setup.start("company")
    await setup.paste("Ann Lee, Founder")
    await setup.world.do(
        lambda tx, _: tx.update(Draft, setup.draft, source="pmg", terms=terms_data("pmg")), Query, SECRETARY
    )
    assert len((await setup.enter("Ann Lee, Founder")).unanswered) == 1


@pytest.mark.parametrize(
    ("row", "others", "offered"),
    [
        ("Dental", {"attends": ["Ann"]}, "attendee:finance"),
        ("Finance", {}, "seat:dental"),
        ("Secretary", {}, "seat:dental"),
    ],
)
def test_a_role_that_disagrees_with_the_answer_is_not_given(row, others, offered):
    text = f"Role,Name\n{row},Ann Lee"
    roster = read_ticked(text, CLUSTER, PEOPLE, **others)
    (doubt,) = roster.doubts
    assert (roster.has_people, doubt.finding.code) == (False, "row-place-unsuited")
    assert offered in doubt.choices
    assert {choice.startswith("seat:") for choice in doubt.choices} == {offered.startswith("seat:")}
    other = "attendee:finance" if offered == "seat:dental" else "seat:dental"
    assert not read_ticked(text, CLUSTER, PEOPLE, {"place.2": other}, **others).has_people


@pytest.mark.parametrize(
    ("chosen", "code"), [({}, "list-no-voters"), ({"voters", "attendees"}, "list-two-parts")], ids=["no one", "twice"]
)
async def test_answers_that_make_no_sense_are_refused(setup, chosen, code):
    await setup.start("council")
    shown = [person.key for person in (await setup.enter(COUNCIL)).listed]
    facts = {"draft": setup.draft, "shown": shown, **dict.fromkeys(chosen, shown)}
    result = await setup.world.do(tick_voters, TickVoters, SECRETARY, **facts)
    assert [finding.code for finding in result.errors.values()] == [code]


LONG = "Name,Role\n" + "".join(f"Person {a}{b},Director\n" for a in "ABCDEFGHI" for b in "abcdefghij")


def test_a_long_list_is_paged():
    terms, parts = read_terms(terms_data("company")), {}
    for length, page in ((80, "page 1 of 2"), (10, "page 2 of 2")):
        view = render_voters("D1", read_roster(LONG, terms, PEOPLE, answers=ListAnswers(parts=parts)), words())
        assert page in read(view["blocks"])[0].lower()
        assert len(list_shown(view)) == length
        parts |= dict.fromkeys(list_shown(view), Part.LEFT_OUT)
    assert len(parts) == 90


async def test_only_in_a_long_upload_is_an_exact_title_an_answer(setup):
    await setup.start("company")
    rows = "Ann Lee,Finance Director\nBob Ward,Director (resigned)\nObservers\nCai Rees,Director"
    roster = await setup.enter(LONG + rows, is_file=True)
    assert ([person.name for person in roster.unanswered], roster.former) == (
        ["Ann Lee", "Cai Rees"],
        [(93, "Bob Ward")],
    )
    assert len((await setup.enter(COUNCIL.replace("Councillor", "Director"), is_file=True)).unanswered) == 4


@pytest.mark.parametrize(
    ("model", "title", "is_seated"),
    [
        *(("school", title, True) for title in ("Governor", "governor-2", "Chair", "Headteacher")),
        *(("school", title, False) for title in ("Parent Governor", "Governor (visiting)", "Chair of Governors", "")),
        ("charity", "Treasurer", True),
        ("council", "Treasurer", False),
        ("council", "County Councillor", False),
    ],
)
def test_in_a_committee_file_only_an_exact_title_or_id_gives_a_role(model, title, is_seated):
    roster = read_roster(f"Name,Role\nAnn Lee,{title}", read_terms(terms_data(model)), PEOPLE)
    assert (bool(roster.seats), bool(roster.doubts)) == (is_seated, not is_seated)
