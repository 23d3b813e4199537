"""The lists that schools, councils, charities and companies really keep need ticks and one more question at most."""

import re
from collections import Counter

import pytest

from bot.rules.terms.reading import read_terms
from bot.services.checks.fields import FieldErrors
from bot.services.imports.member_lists import read_roster
from tests.services.imports.helpers.ordinary_lists import (
    IDS,
    NAMES,
    PEOPLE,
    list_notes,
    setup,
)
from tests.support.services.world import terms_data

__all__ = ["setup"]


LISTS = {
    "governors": (
        "school",
        """Name,Role,Appointed
Ann Lee,Chair of Governors,Sept 2023
Bob Ward,Parent Governor,1 Sep 24
Cai Rees,Co-opted Governor (Vice Chair),Sep-22
Dee Shah,Headteacher,Ex officio
Eli Moss,Staff Governor,09/2024
Fay Kerr,Clerk to the Governors,""",
        ["vacancies"],
        "Chair: Ann; Vice Chair: Cai; Governor: Bob Eli; Headteacher: Dee; (Clerk): Fay",
    ),
    "governors by category": (
        "school",
        """Elm Primary School governing body 2026-27
Governor\tCategory\tPosition\tTerm of office
Mrs Ann Lee\tCo-opted\tChair\t4 years
Mr Bob Ward\tParent\tVice-Chair\t4 years
Ms Cai Rees\tLocal Authority\t\t4 years
Dr Dee Shah\tStaff\tHead Teacher\t
Mr Eli Moss\tFoundation\tChair of Finance\t4 years
Vacancy\tParent\t\t
Mrs Fay Kerr\tAssociate Member\t\t1 year""",
        [],
        "Chair: Ann; Vice Chair: Bob; Governor: Cai Eli -; Head Teacher: Dee; (Associate Member): Fay",
    ),
    "councillors by ward": (
        "council",
        """Councillor,Ward,Email
Cllr Ann Lee (Chairman),North,ann@example.org
Cllr Bob Ward (Vice-chairman),North,bob@example.org
Cllr Cai Rees,Old Town,cai@example.org
Cllr Dee Shah,South,dee@example.org
Cllr Eli Moss,South,eli@example.org
Cllr Olwen Pritchard,South,olwen@example.org
Cllr Gus Bell,East,gus@example.org
Hal Dunn (Clerk & RFO),,clerk@example.org""",
        ["vacancies"],
        "Chair: Ann; Vice Chair: Bob; Councillor: Cai Dee Eli olwen@example.org Gus; (Clerk): Hal",
    ),
    "a large town council": (
        "council",
        "Town Mayor: Cllr Ann Lee\nDeputy Mayor: Cllr Bob Ward\n"
        + "".join(f"Cllr: {name}\n" for name in NAMES[2:13])
        + "Town Clerk: Nia Holt",
        ["vacancies"],
        "Chair: Ann; Vice Chair: Bob; Councillor: Cai Dee Eli Fay Gus Hal Ivy Jo Kit Lyn Max; (Clerk): Nia",
    ),
    "a full council, with its officers listed twice": (
        "council",
        "Chairman - Ann Lee\nVice Chairman - Bob Ward\nCouncillors\n" + "\n".join(NAMES[:11]),
        [],
        "Chair: Ann; Vice Chair: Bob; Councillor: Cai Dee Eli Fay Gus Hal Ivy Jo Kit",
    ),
    "a council with guests": (
        "council",
        """Name;Position
Ann Lee;Chair of the Parish Council
Bob Ward;Parish Councillor
Cai Rees;Councillor
Dee Shah;County Councillor
Eli Moss;Treasurer
Fay Kerr;Deputy Clerk""",
        ["vacancies"],
        "Chair: Ann; Councillor: Bob Cai; (County Councillor): Dee; (Treasurer): Eli; (Deputy Clerk): Fay",
    ),
    "a community council in Welsh": (
        "council",
        """Enw,Swydd
Cyng. Ann Lee,Cadeirydd y Cyngor
Cyng. Bob Ward,Is-gadeirydd
Cyng. Cai Rees,
Dee Shah,Cynghorydd
Eli Moss,Clerc y Cyngor""",
        ["vacancies"],
        "Chair: Ann; Vice Chair: Bob; Councillor: Cai Dee; (Clerk): Eli",
    ),
    "trustees": (
        "charity",
        """Name,Role
Ann Lee,Chair of Trustees
Bob Ward,Vice Chair
Cai Rees,Hon. Treasurer
Dee Shah,Trustee and Secretary
Eli Moss,Trustee (safeguarding lead)
Fay Kerr,Chief Executive
Gus Bell,Observer
Hal Dunn,Observer""",
        ["vacancies"],
        (
            "Chair: Ann; Trustee: Dee Eli; Vice Chair: Bob; Hon. Treasurer: Cai; (Chief Executive): Fay; (Observer): Gus;"
            " (Observer 2): Hal"
        ),
    ),
    "trustees and staff": (
        "charity",
        "Our trustees\nAnn Lee (Chair)\nBob Ward - Treasurer\nCai Rees\nDee Shah\nStaff\nEli Moss",
        ["vacancies"],
        "Chair: Ann; Trustee: Cai Dee; Treasurer: Bob; (Attendee): Eli",
    ),
    "directors": (
        "company",
        """First name,Surname,Position,Date appointed
Ann,Lee,Non-Executive Chairman,2019
Bob,Ward,Managing Director,3 March 2020
Cai,Rees,Finance Director,March 2021
Dee,Shah,Non-executive director,
Eli,Moss,NED,
Fay,Kerr,Company Secretary,""",
        [],
        "Chair: Ann; Director: Bob Cai Dee Eli; (Company Secretary): Fay",
    ),
    "a web page with roles above names": (
        "school",
        "Chair of Governors\nAnn Lee\nParent Governors\nBob Ward\nCai Rees\nHeadteacher\nDee Shah\nClerk\nFay Kerr",
        ["vacancies"],
        "Chair: Ann; Governor: Bob Cai; Headteacher: Dee; (Clerk): Fay",
    ),
    "a web page with roles below names": (
        "school",
        "Ann Lee\nChair of Governors\nBob Ward\nParent Governor\nCai Rees\nStaff Governor\nFay Kerr\nClerk",
        ["vacancies"],
        "Chair: Ann; Governor: Bob Cai; (Clerk): Fay",
    ),
    "numbered lines": (
        "council",
        "1. Cllr Ann Lee – Chair\n2. Cllr Bob Ward\n3. Cllr Cai Rees\n4. Vacancy",
        [],
        "Chair: Ann; Councillor: Bob Cai -",
    ),
    "two directors": (
        "company",
        "Ann Lee, Chair\nBob Ward, Director",
        ["vacancies"],
        "Chair: Ann; Director: Bob",
    ),
}


def list_attending(roles):
    return re.findall(r"\): (\w+)", roles)


@pytest.mark.parametrize(("model", "text", "asked", "roles"), LISTS.values(), ids=LISTS)
async def test_a_list_is_read_with_one_question_at_most(setup, model, text, asked, roles):
    await setup.start(model)
    roster = await setup.paste(text, attends=list_attending(roles))
    assert [doubt.about for doubt in roster.doubts] == asked
    assert await setup.save(**dict.fromkeys(asked, 0)) == roles


async def test_the_preview_says_how_titles_and_dates_were_read(setup):
    await setup.start("school")
    assert list_notes(await setup.paste(LISTS["governors"][1], attends=["Fay"])) == [
        "Read as Governor: Parent Governor; Staff Governor",
        "New roles with a vote: Headteacher",
        "Not saved as start dates: Ex officio (row 5)",
    ]
    await setup.save(vacancies=0)
    assert sorted((await setup.load())[0].since.values()) == ["2022-09-01", "2023-09-01", "2024-09-01", "2024-09-01"]


async def test_nothing_is_saved_until_the_vacancies_are_known(setup):
    await setup.start("council")
    await setup.paste(LISTS["councillors by ward"][1], attends=["Hal"])
    before = await setup.load()
    assert set((await setup.take()).errors) == {"vacancies.0"}
    assert (await setup.load())[0] == before[0]
    await setup.save(vacancies=2)
    assert Counter(seat.shown_title for seat in (await setup.load())[1].seats) == {
        "Chair": 1,
        "Vice Chair": 1,
        "Councillor": 7,
    }


@pytest.mark.parametrize(
    ("vacancies", "roles"),
    [
        (0, "Chair: Bob; Councillor: Ann Cai Dee"),
        (1, "Chair: Bob; Vice Chair: -; Councillor: Ann Cai Dee"),
        (2, "Chair: Bob; Vice Chair: -; Councillor: Ann Cai Dee -"),
    ],
)
async def test_a_list_of_names_alone_is_asked_who_chairs(setup, vacancies, roles):
    await setup.start("council")
    roster = await setup.paste("Name\n" + "\n".join(NAMES[:4]))
    assert [(doubt.about, doubt.labels["3"]) for doubt in roster.doubts] == [("chair", "Bob Ward")]
    assert await setup.save(chair=3, vacancies=vacancies) == roles


async def test_of_two_chairs_the_other_stays_a_member(setup):
    await setup.start("company")
    roster = await setup.paste("Ann Lee,Chair\nBob Ward,Chair (audit)\nCai Rees,Director")
    assert [doubt.about for doubt in roster.doubts] == ["chair"]
    assert await setup.save(chair=2) == "Chair: Bob; Director: Ann Cai"


async def test_people_chosen_below_the_list_are_kept_and_counted_once(setup):
    await setup.start("company")
    roster = await setup.paste("\n".join(NAMES[:3]), {"chair": IDS["Bob"], "director-1": IDS["Nia"]})
    assert [doubt.about for doubt in roster.doubts] == ["vacancies"]
    assert await setup.save(vacancies=0) == "Chair: Bob; Director: Ann Cai Nia"


async def test_a_list_of_vacancies_alone_keeps_the_people_chosen(setup):
    await setup.start("charity")
    await setup.paste("Treasurer,Vacant\nTrustee,Vacant", {"chair": IDS["Bob"], "trustee-1": IDS["Nia"]})
    assert await setup.save() == "Chair: Bob; Trustee: Nia -; Treasurer: -"


async def test_pasting_a_list_again_changes_nothing(setup):
    model, text, _, roles = LISTS["trustees"]
    await setup.start(model)
    await setup.paste(text, attends=list_attending(roles))
    await setup.save(vacancies=0)
    again = await setup.enter(text)
    assert (again.unanswered, again.doubts) == ([], ())
    assert await setup.save() == roles
    draft, terms = await setup.load()
    assert (draft.officers["secretariat"], terms.vice_chair) == ([IDS["Dee"]], "vice-chair")


async def test_a_size_that_the_committee_entered_is_kept(setup):
    await setup.start("charity", "Chair\nTreasurer\n4 x Trustee")
    assert (await setup.paste("Ann Lee,Chair\nBob Ward,Honorary Treasurer\nCai Rees,Trustee")).doubts == ()
    assert await setup.save() == "Chair: Ann; Trustee: Cai - - -; Treasurer: Bob"


async def test_only_those_who_are_ticked_get_a_vote(setup):
    await setup.start("charity")
    text = "Ann Lee,Chair\nBob Ward,Treasurer\nCai Rees,Secretary\nDee Shah,Safeguarding Lead\nEli Moss,Member"
    await setup.paste(f"{text}\nFay Kerr,Trustee", attends=["Bob"])
    assert await setup.save(vacancies=0) == (
        "Chair: Ann; Trustee: Cai Eli Fay; Safeguarding Lead: Dee; (Treasurer): Bob"
    )


@pytest.mark.parametrize(
    "row",
    [
        "Dee Shah,Associate Governor,",
        "Dee Shah,Governor (non-voting),",
        "Dee Shah,Parent Governor,no vote",
        "Dee Shah,Governor,Associate",
        "Dee Shah,Deputy Headteacher,",
        "Dee Shah,Headteacher,Observer only",
        "Dee Shah,PA to the Chair,",
        "Dee Shah,Governor Services,",
        "Dee Shah,Alternate Governor,",
        "Dee Shah,,",
        "Dee Shah,Governor,",
        "Dee Shah,Vice Chair,",
        "In attendance\nDee Shah,Governor,",
    ],
)
async def test_no_one_is_given_a_vote_on_a_guess(setup, row):
    await setup.start("school")
    await setup.paste(
        f"Name,Role,Notes\nAnn Lee,Chair,\nBob Ward,Governor,\nCai Rees,Governor,\n{row}", attends=["Dee"]
    )
    await setup.save(vacancies=1)
    draft, _ = await setup.load()
    assert IDS["Dee"] not in draft.seats.values()
    assert IDS["Dee"] in draft.attendees.values()


async def test_too_few_members_for_the_rules_are_not_saved(setup):
    await setup.start("council")
    await setup.paste("Ann Lee,Chair\nBob Ward,Councillor")
    assert (await setup.read(vacancies=0)).unfit is not None
    assert isinstance(await setup.take(vacancies=0), FieldErrors)
    assert await setup.save(vacancies=1) == "Chair: Ann; Vice Chair: -; Councillor: Bob"


NAMESAKES = "Ann Lee,Chair,\nBob Ward,Director,bob@example.org\nBob Ward,Director,farm@example.org\nCai Rees,Director,"


@pytest.mark.parametrize(
    ("choice", "directors"), [(0, "bob@example.org Bob Cai"), (1, "Bob farm@example.org Cai"), (2, "Bob Cai")]
)
async def test_two_rows_with_one_name_are_asked_about(setup, choice, directors):
    await setup.start("company")
    question = (await setup.paste(NAMESAKES)).doubts[0]
    assert question.field == "namesake.3"
    assert await setup.save(namesake_3=question.choices[choice], vacancies=0) == f"Chair: Ann; Director: {directors}"


def test_a_repeated_row_is_named():
    roster = read_roster("Director,Ann Lee\nChair,Ann Lee\nDirector,Bob Ward\nDirector,Bob Ward", COMPANY, PEOPLE)
    assert roster.seats == {"chair": IDS["Ann"], "director-1": IDS["Bob"]}
    assert list_notes(roster) == ["Skipped, because another row gives them a role: Ann Lee (row 1); Bob Ward (row 4)"]


COMPANY = read_terms(terms_data("company"))


def test_where_roles_cannot_be_added_a_numbered_one_is_offered_once_and_means_the_next_free_seat():
    text = "Director,Ann Lee\nTreasurer,Bob Ward\nFounder,Cai Rees"
    (question,) = read_roster(text, COMPANY, PEOPLE).doubts
    assert [choice for choice in question.choices if "director" in choice] == ["seat:director-1"]
    roster = read_roster(text, COMPANY, PEOPLE, {"place.3": "seat:director-1"})
    assert roster.seats == {"director-1": IDS["Ann"], "director-2": IDS["Bob"], "director-3": IDS["Cai"]}


def test_a_column_of_attendance_is_not_taken_for_the_roles():
    text = "Ann Lee\tPresent\nBob Ward\tPresent\nCai Rees\tApologies"
    roster = read_roster(text, read_terms(terms_data("cluster")), PEOPLE, can_add_roles=True)
    assert [doubt.finding.code for doubt in roster.questions] == ["row-place-missing"] * 3
