"""A body that runs under earlier shipped terms is offered those that ship now, once; two people take them over."""

import copy
import json

from bot.cli.doctor.records import check_shipped_terms
from bot.services.briefs.setup import DraftQuery, draft_brief
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, start_draft
from bot.services.setup.terms_updates import OfferTerms, offer_terms
from bot.text import words
from bot.views.bodies.draft_summary import terms_offer
from storage.snapshot import open_snapshot
from tests.services.bodies.helpers.appointing import AGREED, day
from tests.storage.released import kept
from tests.support.services.bodies.earlier_models import mark_released
from tests.support.services.world import FILL, PEOPLE, SECRETARY, terms_data

SAY = words()


def earlier():
    """The cluster's terms as they were before members could stand in for the Lead."""
    data = copy.deepcopy(dict(terms_data()))
    data.pop("stand_in")
    data["blanks"] = [one for one in data["blanks"] if one.get("kind") != "choice"]
    data["readings"] = [
        one for one in data["readings"] if one["name"] not in ("a-member-stands-in", "no-member-stands-in")
    ]
    data["titles"] = {}
    return data


async def older(world, monkeypatch):
    world.body = ""
    await world.adopt(plans_year=True, key="older", channel="C0OLDER", terms=mark_released(monkeypatch, earlier()))


async def offered(world):
    return await world.store.run(offer_terms, OfferTerms(act=world.act("", ""), body=world.body))


async def test_chair_and_secretariat_are_told_once_what_would_change(either, monkeypatch):
    await older(either, monkeypatch)
    assert await offered(either)
    assert await offered(either)
    told = await either.parcels("terms-offer")
    assert {one["to"] for one in told} == {PEOPLE["lead"], SECRETARY}
    assert len(told) == 2
    shown = terms_offer(None, told[0]["data"], SAY).text
    assert "counts once and has only their own vote (clause 3.1.1)" in shown
    assert "New question: “A majority vote (50% + 1)" in shown


async def test_a_cluster_whose_planned_spending_needs_only_a_majority_is_warned_until_it_adopts_the_correction(
    world, monkeypatch
):
    data = copy.deepcopy(dict(terms_data()))
    data["classes"][2]["vote"] = copy.deepcopy(data["classes"][0]["vote"])
    world.body = ""
    await world.adopt(
        plans_year=True,
        key="older",
        name="The Older Cluster",
        channel="C0OLDER",
        terms=mark_released(monkeypatch, data),
    )
    assert await offered(world)
    (warning,) = await check_shipped_terms(world.store, await world.store.bodies())
    assert warning.said.startswith("The Older Cluster has not adopted the corrected terms of reference")

    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body, source="cluster")).draft
    about = {"holds_from": day(world, 0), "agreed": AGREED, "source": "cluster", "terms": terms_data()}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **about)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)
    assert await check_shipped_terms(world.store, await world.store.bodies()) == []


async def test_only_a_cluster_whose_majority_for_meetings_applies_between_them_is_offered_that_correction(
    world, monkeypatch
):
    data = copy.deepcopy(dict(terms_data()))
    (blank,) = (blank for blank in data["blanks"] if blank["name"] == "majority_of")
    blank["answers"][1]["instead"] = {
        "classes.ordinary.vote.rule.of": "votes_cast",
        "classes.ordinary.vote.reading": "base-is-votes-cast",
    }
    for answer, is_offered in (("members", False), ("votes", True)):
        world.body = ""
        await world.adopt(
            plans_year=True,
            key=answer,
            channel=f"C0{answer.upper()}",
            terms=mark_released(monkeypatch, data),
            fill={**FILL, "majority_of": answer},
        )
        assert await offered(world) is is_offered


async def test_reworded_explanations_cause_no_offer_and_no_warning_and_hide_no_real_change(world, monkeypatch):
    data = copy.deepcopy(dict(terms_data()))
    for reading in data["readings"]:
        reading["words"] = f"In other words: {reading['words']}"
    for entry in (*data["duties"], *data["blanks"]):
        entry |= {key: f"{entry[key]} (earlier)" for key in ("title", "question") if key in entry}
    data["titles"] = {}
    world.body = ""
    await world.adopt(plans_year=True, key="reworded", channel="C0OLDER", terms=mark_released(monkeypatch, data))
    assert not await offered(world)
    assert await check_shipped_terms(world.store, await world.store.bodies()) == []

    data["proxies"]["per_holder"] = 2
    world.body = ""
    await world.adopt(plans_year=True, key="changed", channel="C0CHANGED", terms=mark_released(monkeypatch, data))
    assert await offered(world)
    assert (await world.parcels("terms-offer"))[0]["data"]["changes"] == [["part", "3.2.2", "proxies"]]


async def test_a_body_with_the_shipped_terms_or_terms_of_its_own_is_offered_none(world):
    assert not await offered(world)
    world.body = ""
    await world.adopt(key="own", channel="C0OWN", terms={**earlier(), "id": "ours"})
    assert not await offered(world)


async def test_two_people_take_them_over_and_what_was_decided_keeps_its_terms(world, monkeypatch):
    await older(world, monkeypatch)
    decision = await world.opened()
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body, source="cluster")).draft
    about = {"holds_from": day(world, 0), "agreed": AGREED, "source": "cluster", "terms": terms_data()}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **about)
    brief = await world.ask(draft_brief, DraftQuery, SECRETARY, draft=draft)
    assert brief.draft.source == "cluster"
    assert "3.1.1" in {clause for _, clause, _ in brief.changes}
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert (await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)).activated
    assert not await offered(world)
    kept, now = await world.look(lambda tx: (tx.decision(decision).terms, tx.body(world.body).terms))
    assert kept != now
    assert await world.look(lambda tx: (tx.terms(kept).stand_in, tx.terms(now).stand_in is not None)) == (None, True)


async def test_an_edited_copy_of_the_model_is_not_offered_the_model_back(world):
    data = copy.deepcopy(dict(terms_data()))
    data["proxies"]["per_holder"] = 2
    world.body = ""
    await world.adopt(key="edited", channel="C0EDITED", terms=data)
    assert not await offered(world)
    assert await check_shipped_terms(world.store, await world.store.bodies()) == []


async def test_a_released_model_is_offered_its_update_unless_the_committee_edited_it(world, tmp_path):
    with open_snapshot(kept.opened("0062", "sqlite", tmp_path)) as database:
        (body,) = database.rows("bodies", "terms", key="cluster")
        data = json.loads(database.rows("terms", "words", sha=body["terms"])[0]["words"])["terms"]
    edited = {**data, "proxies": {**data["proxies"], "per_holder": 2}}
    for key, terms in (("unedited", data), ("edited", edited)):
        world.body = ""
        await world.adopt(key=key, channel=f"C0{key.upper()}", terms=terms)
        assert await offered(world) is (key == "unedited")


async def test_an_update_is_not_offered_once_an_edit_has_been_approved_for_a_later_day(world, monkeypatch):
    await older(world, monkeypatch)
    edited = earlier()
    edited["proxies"]["per_holder"] = 2
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    about = {"holds_from": day(world, 7), "agreed": AGREED, "source": "cluster", "terms": edited}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **about)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert await offered(world)
    assert (await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)).activated
    assert not await offered(world)
