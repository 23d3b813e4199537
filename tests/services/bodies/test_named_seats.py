"""Several seats under one title, members besides the model's, and seats that follow whoever chairs another body."""

from datetime import timedelta

from bot.services.bodies.appointments import settle
from bot.services.bodies.holders import SettlePlaces
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft, terms_of
from bot.services.setup.drafts import (
    ChooseTerms,
    FillBlanks,
    StartDraft,
    choose_terms,
    fill_blanks,
    start_draft,
    told_blanks,
)
from storage.facts import Draft
from tests.services.bodies.helpers.appointing import AGREED, day, give
from tests.services.bodies.helpers.versions import change
from tests.support.services.bodies.boards import sweep
from tests.support.services.duties.confirming import FILL
from tests.support.services.planning import CHAIR, PCPG
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SECRETARY, terms_data

LEADS = "Rhydfelin\nBlaenau\nGlan-y-môr"
RHYDFELIN, BLAENAU = "cluster-lead-rhydfelin", "cluster-lead-blaenau"


async def above(world, seats=None, **fill):
    """The planning group above the cluster, in which the cluster's Lead has a seat."""
    facts = {"terms": terms_data("pcpg"), "fill": {**FILL, **fill}, "attendees": {}, "meetings": ()}
    facts["seats"] = {name: who for name, who in PCPG.items() if name != "cluster-lead"} | (seats or {})
    officers = {"secretariat": (SECRETARY,)}
    answer = await world.adopt(key="pcpg", name="Planning group", channel="C0PCPG", officers=officers, **facts)
    return answer.body


async def holders(world, body):
    return await world.look(lambda tx: tx.holders(body))


async def drafted(world, **values):
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    answer = await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=values)
    return answer, await world.look(lambda tx: tx.get(Draft, draft))


class TestSeveralUnderOneTitle:
    async def test_appointing_one_leaves_the_others_in_their_seats(self, either):
        body = await above(either, {RHYDFELIN: PEOPLE["lead"]}, cluster_leads=LEADS)
        await give(either, COLLEAGUE, f"seat:{BLAENAU}", CHAIR, body=body)
        found = await holders(either, body)
        assert (found[RHYDFELIN], found[BLAENAU]) == (PEOPLE["lead"], COLLEAGUE)

    async def test_whoever_sat_in_the_one_seat_goes_on_in_the_first_of_several(self, world):
        world.body = await above(world, {"cluster-lead": PEOPLE["lead"]})
        await change_above(world, {"cluster_leads": LEADS})
        found = await holders(world, world.body)
        assert "cluster-lead" not in found
        assert (found[RHYDFELIN], found[BLAENAU]) == (PEOPLE["lead"], None)


async def change_above(world, values):
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    about = {"holds_from": day(world, 0), "agreed": AGREED, "source": "kept", "terms": {}}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **about)
    await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values=values)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    answer = await world.do(answer_draft, AnswerDraft, CHAIR, draft=draft, activate=True)
    assert answer.activated


class TestNumbersFollow:
    async def test_a_member_more_raises_what_only_confirmed_the_terms(self, either):
        _, draft = await drafted(either, other_members="Social Prescribing Lead, Age Cymru", members="12", majority="7")
        assert (draft.fill["members"], draft.fill["quorum"], draft.fill["three_quarters"]) == (13, 5, 10)
        assert draft.fill["majority"] == 7

    async def test_two_people_add_a_member_who_then_has_a_seat_to_fill(self, world):
        await change(world, day(world, 0), values={"other_members": "Social Prescribing Lead, Age Cymru"})
        found = await holders(world, world.body)
        assert found["member-social-prescribing-lead-age-cymru"] is None
        assert len(found) == 13

    async def test_a_number_of_the_bodys_own_is_taken_and_told_with_what_the_words_come_to(self, world):
        _, draft = await drafted(world, majority="6")
        told = {question[:20]: (value, meant) for question, value, meant in told_blanks(terms_of(draft))}
        assert told["“A majority vote (50"] == ("6", 7)
        assert told["“No less than 75% of"] == ("9", None)


class TestTheLeadsSeatElsewhere:
    async def test_it_goes_to_the_next_lead_and_those_in_charge_there_are_told(self, either):
        body = await above(either, {"cluster-lead": PEOPLE["lead"]})
        await give(either, COLLEAGUE, "seat:lead")
        assert (await holders(either, body))["cluster-lead"] == COLLEAGUE
        told = await either.parcels("seat-follows")
        assert {one["to"] for one in told} == {CHAIR, PCPG["county-director"], SECRETARY}
        assert {one["data"]["before"] for one in told} == {PEOPLE["lead"]}

    async def test_an_election_that_never_took_effect_does_not_hide_the_last_lead(self, world):
        body = await above(world, {"cluster-lead": PEOPLE["lead"]})
        for person in (OTHER, COLLEAGUE):
            await give(world, person, "seat:lead", since=day(world, 1))
        await sweep(world, days=1)
        assert (await holders(world, body))["cluster-lead"] == COLLEAGUE

    async def test_only_the_seat_of_this_bodys_lead_does(self, world):
        body = await above(world, {RHYDFELIN: PEOPLE["lead"], BLAENAU: OTHER}, cluster_leads=LEADS)
        await give(world, COLLEAGUE, "seat:gp")
        assert (await holders(world, body))[RHYDFELIN] == PEOPLE["lead"]
        await give(world, COLLEAGUE, "seat:lead")
        found = await holders(world, body)
        assert (found[RHYDFELIN], found[BLAENAU]) == (COLLEAGUE, OTHER)

    async def test_an_appointment_for_a_later_day_takes_it_on_that_day(self, world):
        body = await above(world, {"cluster-lead": PEOPLE["lead"]})
        await give(world, COLLEAGUE, "seat:lead", since=day(world, 3))
        assert (await holders(world, body))["cluster-lead"] == PEOPLE["lead"]
        world.now += timedelta(days=3)
        await world.store.run(settle, SettlePlaces(act=world.act("", ""), body=world.body))
        assert (await holders(world, body))["cluster-lead"] == COLLEAGUE

    async def test_a_vacant_seat_that_is_called_after_the_body_is_left_for_an_officer_to_fill(self, world):
        body = await above(world, cluster_leads="Blaenau\nCwm Taf North")
        await give(world, COLLEAGUE, "seat:lead")
        found = await holders(world, body)
        assert (found["cluster-lead-cwm-taf-north"], found[BLAENAU]) == (None, None)
