import pytest

from bot.rules.facts.findings import Refusal
from bot.services.briefs.setup import DraftQuery, DraftsQuery, draft_brief, my_drafts, remarks_on
from bot.services.checks.fields import FieldErrors
from bot.services.duties.home import HomeQuery, home_of
from bot.services.setup.activation import SubmitDraft, submit_draft
from bot.services.setup.drafts import (
    ChooseTerms,
    DraftSaved,
    DropDraft,
    FillBlanks,
    StartDraft,
    choose_terms,
    drop_draft,
    fill_blanks,
    keep_answers,
    start_draft,
)
from bot.services.setup.people import NameOfficers, SeatPeople, name_officers, seat_people
from storage.facts import Draft
from tests.support.services.bodies.founding import NEW, VALUES, ready, started
from tests.support.services.world import COLLEAGUE, FILL, GUEST, PEOPLE, SECRETARY, STRANGER, refused, terms_data


async def test_a_draft_can_be_left_and_taken_up_again_where_it_was(world):
    draft = await started(world)
    await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={"members": "12", "quorum": ""})
    (mine,) = await world.ask(my_drafts, DraftsQuery, SECRETARY)
    assert (mine.id, mine.name, mine.fill) == (draft, "North Cluster", {"members": 12})
    assert await world.ask(my_drafts, DraftsQuery, COLLEAGUE) == ()


async def test_whoever_only_looked_has_begun_nothing(world):
    await world.do(start_draft, StartDraft, SECRETARY)
    body = (await world.look(lambda tx: tx.bodies()))[0].id
    looked = (await world.do(start_draft, StartDraft, SECRETARY, body=body)).draft
    assert await world.ask(my_drafts, DraftsQuery, SECRETARY) == ()

    async def begun():
        waits = (await world.ask(home_of, HomeQuery, SECRETARY)).waits
        return [one.act for one in waits if one.act.startswith("go-on")]

    assert await begun() == []
    kept = {"source": "kept", "terms": {}, "holds_from": "2027-01-01"}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=looked, **kept)
    assert await begun() == ["go-on-changing"]


async def test_nothing_goes_live_with_a_blank_open_and_each_is_named(world):
    draft = await started(world)
    await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={**VALUES, "cluster_name": ""})
    answer = await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert isinstance(answer, FieldErrors)
    assert set(answer.errors) == {"fill.cluster_name", "seats", "officers"}
    assert len(await world.look(lambda tx: tx.bodies())) == 1


@pytest.mark.parametrize(
    ("values", "field"),
    [
        ({"majority": "13"}, "fill.majority"),
        ({"members": "many"}, "fill.members"),
        ({"agreed_on": "soon"}, "fill.agreed_on"),
    ],
)
async def test_a_value_that_does_not_fit_its_blank_is_answered_at_its_field(world, values, field):
    draft = await started(world)
    answer = await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=values)
    assert isinstance(answer, FieldErrors)
    assert [answer.errors[field].code] == ["blank-unfit"]
    assert (await world.look(lambda tx: tx.get(Draft, draft))).fill == {}


@pytest.mark.parametrize(
    ("changes", "field", "code"),
    [
        ({"key": "cluster"}, "key", "key-taken"),
        ({"channel": "C0CLUSTER"}, "channel", "channel-taken"),
        ({"channel": ""}, "channel", "channel-missing"),
        ({"name": " "}, "name", "name-empty"),
        ({"terms": {"id": "x"}}, "source", "terms-unreadable"),
    ],
)
async def test_what_is_wrong_in_the_first_step_is_said_at_its_field(world, changes, field, code):
    draft = (await world.do(start_draft, StartDraft, SECRETARY)).draft
    answer = await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **{**NEW, **changes})
    assert isinstance(answer, FieldErrors)
    assert answer.errors[field].code == code


@pytest.mark.parametrize("value", ["xx", "tbc", "..."])
async def test_a_gap_is_no_name_in_set_up_or_in_adoption(world, value):
    draft = await started(world)
    answer = await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={**VALUES, "cluster_name": value})
    assert isinstance(answer, FieldErrors)
    assert {field: one.code for field, one in answer.errors.items()} == {"fill.cluster_name": "blank-open-asked"}
    assert (await world.look(lambda tx: tx.get(Draft, draft))).fill == {}
    adopted = await world.adopt(key="north", channel="C0NORTH", fill={**FILL, "cluster_name": value})
    assert isinstance(adopted, FieldErrors)
    assert set(adopted.errors) == {"fill.cluster_name"}


async def test_other_terms_keep_what_still_fits_of_the_blanks(world):
    draft = await started(world)
    await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=VALUES)
    changed = {**NEW, "source": "pmg", "terms": terms_data("pmg")}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **changed)
    assert (await world.look(lambda tx: tx.get(Draft, draft))).fill == {}


@pytest.mark.parametrize("person", [STRANGER, PEOPLE["dental"]])
async def test_only_people_of_this_workspace_are_seated(world, person):
    draft = await started(world)
    facts = {"draft": draft, "seats": {"dental": person}, "attendees": {}}
    answer = await world.do(seat_people, SeatPeople, SECRETARY, **facts)
    assert isinstance(answer, FieldErrors) is (person == STRANGER)


async def test_a_draft_is_for_whoever_started_it(world):
    draft = await started(world)
    refused(await world.do(drop_draft, DropDraft, COLLEAGUE, draft=draft), "not-your-draft")
    refused(await world.do(drop_draft, DropDraft, SECRETARY, draft="NOSUCH"), "no-such-draft")
    await world.do(drop_draft, DropDraft, SECRETARY, draft=draft)
    refused(await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={}), "draft-ended")


@pytest.mark.parametrize("lines", ["Ann Lee", "Ann <ann@nowhere>", "ann@@example.org"])
async def test_a_line_without_an_address_is_named(world, lines):
    draft = await started(world)
    answer = await world.do(
        name_officers, NameOfficers, SECRETARY, draft=draft, officers={}, outside={"signatory": lines}
    )
    assert answer.errors["outside.signatory"].facts["line"] == lines


async def test_a_brief_says_what_is_wanting_and_lint_what_is_surprising(world):
    draft = await ready(world)
    brief = await world.ask(draft_brief, DraftQuery, SECRETARY, draft=draft)
    assert brief.wanting == {}
    assert brief.asked == (PEOPLE["lead"],)
    assert brief.offices == ("secretariat", "signatory")
    assert {one.kind for one in remarks_on(brief.draft)} >= {"quorum-too-small", "tie-silent"}


async def test_the_change_of_a_body_is_for_those_in_charge_of_it(world):
    for person in (PEOPLE["gp"], COLLEAGUE, GUEST):
        answer = await world.do(start_draft, StartDraft, person, body=world.body)
        assert isinstance(answer, Refusal)
        assert answer.finding.code == "not-in-charge"
    first = await world.do(start_draft, StartDraft, SECRETARY, body=world.body)
    assert await world.do(start_draft, StartDraft, PEOPLE["lead"], body=world.body) == first


async def test_the_first_answers_are_kept_while_the_channel_is_seen_to(world):
    draft = (await world.do(start_draft, StartDraft, SECRETARY)).draft
    first = {**NEW, "terms": {}, "channel": "C0NOWHERE"}
    assert isinstance(await world.do(keep_answers, ChooseTerms, SECRETARY, draft=draft, **first), DraftSaved)
    (kept,) = await world.ask(my_drafts, DraftsQuery, SECRETARY)
    assert (kept.name, kept.key, kept.source, kept.channel) == ("North Cluster", "north", "cluster", "C0NOWHERE")
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **NEW)
    await world.do(keep_answers, ChooseTerms, SECRETARY, draft=draft, **first)
    (kept,) = await world.ask(my_drafts, DraftsQuery, SECRETARY)
    assert kept.channel == NEW["channel"], "an unchecked channel never replaces a checked one"
    refused(await world.do(keep_answers, ChooseTerms, COLLEAGUE, draft=draft, **first), "not-your-draft")


@pytest.mark.parametrize(
    ("name", "key"),
    [
        ("North Cluster", "north"),
        ("Pan Cluster Planning Group", "pcpg"),
        ("Môn Cluster", "mon"),
        ("Cluster", "cluster-2"),
        ("7", "body"),
    ],
)
async def test_a_body_without_a_short_name_gets_one_from_its_name(world, name, key):
    draft = await started(world, name=name, key="")
    assert (await world.look(lambda tx: tx.get(Draft, draft))).key == key


@pytest.mark.parametrize(
    ("chosen", "field"),
    [
        ({"seats": {**PEOPLE, "gp": STRANGER}}, "seats.gp"),
        ({"officers": {"secretariat": (SECRETARY, STRANGER)}}, "officers.secretariat"),
    ],
)
async def test_a_committee_is_not_adopted_with_someone_from_another_workspace(world, chosen, field):
    answer = await world.adopt(key="other", channel="C0OTHER", **chosen)
    assert {name: finding.code for name, finding in answer.errors.items()} == {field: "holder-unknown"}
