"""The health committees' lists have shortened titles, vacancies, shared professions and people with two roles."""

import pytest

from bot.imports.tables import read_rows
from bot.rules.terms.reading import read_terms
from bot.services.imports.member_lists import read_roster
from bot.services.setup.drafts import DraftSaved, FillBlanks, fill_blanks
from bot.text import words
from bot.views.bodies.member_lists import listed
from bot.views.components import form
from tests.model.product import FILLS
from tests.services.imports.helpers.ordinary_lists import IDS, PEOPLE, setup
from tests.support.imports.ticks import read_ticked
from tests.support.services.world import SECRETARY, terms_data

__all__ = ["setup"]

TERMS = {model: read_terms(terms_data(model), fill) for model, fill in FILLS.items()}
GP = "General Practice Collaborative Lead"
CLUSTER = """North Cluster membership
Role\tName\tEmail
Cluster Lead & GP Lead\tDr Ann Lee
GP Lead\tDr Bob Ward
Pharmacist\tCai Rees
Dental Lead\tVacant
Third sector rep\tOla Kent\tola@example.org
In attendance
Finance\tDee Shah
Finance\tEli Moss
"""


async def start(setup, model="cluster", source=""):
    await setup.start(model, source=source)
    values = {name: str(value) for name, value in FILLS[model].items()}
    assert isinstance(
        await setup.world.do(fill_blanks, FillBlanks, SECRETARY, draft=setup.draft, values=values), DraftSaved
    )


def list_presets(roster):
    return {doubt.field.replace(".", "_"): doubt.answer for doubt in roster.questions if doubt.answer}


@pytest.mark.parametrize(
    ("model", "title", "roles"),
    [
        ("cluster", "AHP Lead", "ahp"),
        ("cluster", "Dentist", "dental"),
        ("cluster", "GP Lead (Bryn Surgery)", "gp"),
        ("cluster", "Community Nurse", "nursing"),
        ("cluster", "Cluster Lead / GP Lead", "lead gp"),
        ("cluster", "Primary & Community Senior Manager", "senior-manager"),
        ("cluster", "GP Lead (Cluster Lead)", "gp lead"),
        ("cluster", "Practice Manager", ""),
        ("cluster", "Cluster Manager", ""),
        ("cluster", "Deputy Mental Health Lead", ""),
        ("pcpg", "Executive Director of Public Health and Exec Sponsor", "director-of-public-health executive-sponsor"),
        ("cluster", "Mental Health Lead (assistant)", ""),
        ("cluster", "Pharmacy Lead (Vice Chair)", "pharmacy"),
        ("pcpg", "Corporate Director Social Services (Vice Chair)", "director-of-social-services"),
        ("pcpg", "Locality Director", "county-director"),
        ("pcpg", "Director of Primary & Community Care", "director-of-primary-care"),
        ("pcpg", "Assistant Director of Planning", ""),
        ("pcpg", "Director", ""),
        ("pmg", "ICB Chief Finance Officer", "ccg-chief-finance-officer"),
        ("pmg", "Chief Exec", "council-chief-executive"),
        ("pmg", "Director of Adult Social Care", "chief-operating-officer"),
        ("pmg", "Deputy Director, Adult Social Care", "deputy-director-of-social-care"),
    ],
)
def test_only_a_clearly_closest_role_is_preset(model, title, roles):
    text = f"Role\tName\n{title}\tAnn Lee"
    voteless = ["Ann"] if roles and not TERMS[model].seat(roles.split()[0]).votes else []
    preview = read_ticked(text, TERMS[model], PEOPLE, is_preview=True, members=voteless)
    assert [doubt.answer for doubt in preview.questions] == ([f"seat:{role}" for role in roles.split()] or [None])
    assert read_roster(text, TERMS[model], PEOPLE).seats == {}


async def test_an_untidy_list_needs_an_answer_only_for_each_shared_role(setup):
    await start(setup)
    roster = await setup.paste(CLUSTER, attends=["Finance"])
    assert [doubt.field for doubt in roster.doubts] == ["person.4", "person.10"]
    assert "place.5" in (await setup.take(person_4="both", person_10="both")).errors, "a preset must come from the form"
    saved = await setup.save(**list_presets(roster), person_4="both", person_10="both")
    assert saved.startswith(f"Cluster Lead: Ann; {GP}: Ann Bob; Community Pharmacy Collaborative Lead: Cai; Dental")
    assert saved.endswith("(Finance): Dee; (Finance 2): Eli")
    assert [row for row, _ in roster.left_out] == [1, 8]
    assert len((await setup.load())[1].voters) == 13

    again = await setup.paste(CLUSTER, attends=["Finance"])
    assert await setup.save(**list_presets(again), person_10="both") == saved
    assert len((await setup.load())[1].attendees) == 6


@pytest.mark.parametrize(
    ("names", "answers", "holders"),
    [
        (["Ann Lee", "Vacant"], {"person_2": "both"}, "Ann -"),
        (["Vacant", "Ann Lee"], {"person_2": "both"}, "- Ann"),
        (["Ann Lee", "Bob Ward"], {"person_2": "nobody"}, "-"),
        (["Ann Lee", "Bob Ward", "Bob Ward"], {"person_2": "both"}, "Ann Bob"),
        (["Ann Lee / Bob Ward"], {"person.1.1": "both"}, "Ann Bob"),
        (["Ann Lee", "Bob Wardd"], {"person_2": IDS["Bob"], "holder_2": "both"}, "Ann Bob"),
    ],
)
async def test_the_secretary_says_who_has_a_role_that_is_listed_twice(setup, names, answers, holders):
    await start(setup)
    await setup.paste("\n".join(f"{GP}\t{name}" for name in names))
    assert f"{GP}: {holders};" in await setup.save(**answers)


async def test_a_shared_role_keeps_its_organisation_but_its_lead_is_one_person(setup):
    await start(setup, "pcpg", source="own")
    social, care = "Director of Social Services", "Director of Primary and Community Care"
    await setup.paste(f"{social},Ann Lee\n{social},Bob Ward\n{care},Cai Rees\n{care},Dee Shah")
    assert set((await setup.take(person_2="both", person_4="both")).errors) == {"person.2"}
    assert f"{care}: Cai Dee" in await setup.save(person_2=IDS["Ann"], person_4="both")
    terms = (await setup.load())[1]
    assert {seat.organisations for seat in terms.seats if seat.kind} == {("health-board",)}
    assert terms.seat("county-director").leads == "health-board"


async def test_everyone_who_shares_an_address_is_asked_about_with_advice(setup):
    await setup.start("council")
    rows = "Ola Kent,us@example.org,Chair\nPat Quinn,us@example.org,\nRex Tull,us@example.org,"
    roster = await setup.paste(f"Name,Email,Position\n{rows}")
    assert [doubt.at for doubt in roster.doubts if doubt.finding.code == "row-email-taken"] == ["2", "3", "4"]
    assert str(listed("D1", roster, (await setup.load())[1], words())).count("add their own email address") == 3


async def test_a_signatory_is_never_only_a_contact(setup):
    await start(setup)
    roster = await setup.paste("Signatory,Ola Kent,ola@example.org", attends=["Ola"])
    assert (roster.questions, roster.officers) == ([], {"signatory": ["Ola Kent <ola@example.org>"]})
    similar = await setup.paste("Signatory,Anne Lee,al@example.org", attends=["Anne"])
    assert similar.doubts[0].choices == (IDS["Ann"], "Anne Lee <al@example.org>")


def test_a_table_is_still_a_table_when_it_is_edited():
    table = f"\tName\t\n{CLUSTER}"
    field = form.typed(form.Field(name="roster", label="List"), entered=table, lines=True)
    assert read_rows(field["element"]["initial_value"]) == read_rows(table)


def test_a_comma_in_one_title_does_not_split_a_list_with_dashes():
    text = "Ann Lee - Chief Executive, City Council\nBob Ward - Chief Finance Officer"
    seats = read_ticked(text, TERMS["pmg"], PEOPLE, is_preview=True).seats
    assert seats == {"council-chief-executive": IDS["Ann"], "ccg-chief-finance-officer": IDS["Bob"]}


def test_a_list_with_dashes_can_have_organisations_and_addresses():
    text = """Ann Lee - Chief Finance Officer - NHS Dorset
Ola Kent - Chief Executive - BCP Council - ola@example.org
TBC - Director of Quality - NHS Dorset"""
    roster = read_ticked(text, TERMS["pmg"], PEOPLE, is_preview=True)
    assert roster.seats["ccg-chief-finance-officer"] == IDS["Ann"]
    assert roster.seats["council-chief-executive"] == "Ola Kent <ola@example.org>"
    assert not roster.left_out
