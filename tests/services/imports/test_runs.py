"""Names that are run together, as at the top of minutes, are each offered once with their own office."""

import pytest

from bot.text import words
from bot.views.bodies.member_lists import listed, render_voters
from tests.services.imports.helpers.ordinary_lists import IDS, list_notes, setup
from tests.support.views.reading import read

__all__ = ["setup"]

RUNS = {
    "Cllrs A Lee, B Ward, C Rees (Chair), O Kent,\nD Shah and P Voss": (
        "Cllrs A Lee; B Ward; C Rees; O Kent; D Shah; P Voss"
    ),
    "PRESENT: Dr Lee, Dr B. Ward (Treasurer) Dr Rees (Chair), Dr Kent.": "Dr Lee; Dr B. Ward; Dr Rees; Dr Kent",
    "Present: Ann Lee, Bob Ward, Ola Kent (Chair), Cai Rees and 2 others.\nApologies: Dee Shah, Una Hart": (
        "Ann Lee; Bob Ward; Ola Kent; Cai Rees; 2 others; Dee Shah; Una Hart"
    ),
}


def list_ticks(setup, roster):
    options = render_voters(setup.draft, roster, words())["blocks"][1]["element"]["options"]
    return [(option["text"]["text"], option["description"]["text"]) for option in options]


async def read_preview(setup, roster):
    return read(listed(setup.draft, roster, (await setup.load())[1], words())["blocks"])


@pytest.mark.parametrize("model", ["council", "cluster", "pcpg"])
async def test_everyone_in_a_run_is_offered_once_and_only_the_chair_has_that_title(setup, model):
    await setup.start(model)
    for (text, names), chair in zip(RUNS.items(), ("C Rees", "Dr Rees", "Ola Kent"), strict=True):
        roster = await setup.enter(text)
        assert "; ".join(person.name for person in roster.listed) == names
        assert [person.name for person in roster.listed if person.title in {"Chair", "Cluster Lead"}] == [chair]


async def test_a_short_name_gives_no_one_a_role_until_it_is_said_who_is_meant(setup):
    await setup.start("council")
    roster = await setup.paste("A Lee, B Ward (Chair), C Rees (unwell)")
    asked = [doubt for doubt in roster.doubts if doubt.about == "person"]
    assert [doubt.choices[0] for doubt in asked] == [IDS["Ann"], IDS["Bob"], IDS["Cai"]]
    assert not roster.has_people
    answers = {doubt.field: doubt.choices[0] for doubt in asked}
    assert await setup.save(vacancies=0, **answers) == "Chair: Bob; Councillor: Ann Cai"


@pytest.mark.parametrize(
    "text",
    [
        "Ann Lee (Chair), Bob Ward, Cai Rees and Ola Kent <ola@example.org>",
        "Ann Lee (Chair), Bob Ward, Ola Kent, ola@example.org, Cai Rees",
        "Ann Lee, Chair\nBob Ward\nCai Rees\nOla Kent, ola@example.org",
    ],
)
async def test_an_address_that_is_added_after_a_name_lets_that_person_take_part(setup, text):
    await setup.start("council")
    await setup.paste(text)
    assert "ola@example.org" in await setup.save(vacancies=0)


async def test_someone_with_an_address_is_offered_once_when_commas_do_not_mark_columns(setup):
    await setup.start("pmg")
    text = "Ann Lee – Director\nBob Ward – Treasurer\nOla Kent, Head of Estates, ola@example.org"
    assert [person.name for person in (await setup.enter(text)).listed] == ["Ann Lee", "Bob Ward", "Ola Kent"]


async def test_a_short_name_in_a_sentence_is_offered_and_the_whole_sentence_is_quoted(setup):
    await setup.start("cluster")
    sentence = "Apologies for absence had been received before the meeting from Dr Ward and Dr Kent"
    roster = await setup.enter(f"Cluster Lead, Ann Lee\n{sentence}")
    assert [person.name for person in roster.listed] == ["Ann Lee", "Dr Ward"]
    assert sentence in list_notes(roster)[0]


async def test_each_person_is_offered_once_with_their_own_words_and_no_role_that_the_list_lacks(setup):
    await setup.start("council")
    roster = await setup.enter("Ann Lee MP (Chair)\nBob Ward (resigned)\nCai Rees (Deputy Clerk)\nDee Shah")
    assert list_ticks(setup, roster) == [
        ("Ann Lee MP – Chair", "Row 1"),
        ("Bob Ward", "resigned"),
        ("Cai Rees", "Deputy Clerk"),
        ("Dee Shah", "Row 4"),
    ]
    assert not roster.left_out


async def test_a_question_about_a_missing_role_names_its_person(setup):
    await setup.start("cluster")
    page = await read_preview(setup, await setup.paste("Ann Lee, Bob Ward, Cai Rees"))
    assert "Row 1: Bob Ward has no role." in page


async def test_the_chair_of_another_body_is_not_preset_as_chair_or_asked_whom_they_vote_for(setup):
    await setup.start("pcpg")
    text = "Ann Lee, Director, Elm Council\nBob Ward, Chair, Carers Forum"
    roster = await setup.paste(text, organisations=["Elm Council"], members=["Bob"])
    assert "chair.0" in [doubt.field for doubt in roster.doubts]
    assert "Which organisation is this member from? Bob Ward, Carers Forum" in await read_preview(setup, roster)
