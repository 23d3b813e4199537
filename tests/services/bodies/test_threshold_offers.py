"""A committee whose spending threshold is only a title is offered the real rule, once."""

import pytest

from bot.cli.doctor.records import check_shipped_terms
from bot.services.bodies.terms import find_interview, keep_interview
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, add_title_bands, choose_terms, start_draft
from bot.services.setup.terms_updates import OfferTerms, offer_terms
from bot.text import words
from bot.views.bodies.draft_summary import terms_offer
from tests.support.services.cost_world import banded_terms, with_bands
from tests.support.services.world import PEOPLE, SECRETARY, Query

INTERVIEW = {"answers": {"money_from": "£5,000"}}


def titled_terms(title="Spending of £5,000 or more"):
    terms = banded_terms(planned=False) | {"id": "our-own"}
    ordinary, _, small, large = terms["classes"]
    del large["cost"]
    return terms | {"classes": [ordinary, large | {"title": title}, small]}


async def offer(world):
    return await world.store.run(offer_terms, OfferTerms(act=world.act("", ""), body=world.body))


async def get_needed(world, text):
    decision = await world.opened(decision_class="small", amount="60,000", title=text, text=text)
    return (await world.brief(decision)).outlook.needed


async def test_the_real_rule_is_offered_once_and_applies_only_when_approved(world):
    await with_bands(world, titled_terms())
    await world.do(lambda tx, _: keep_interview(tx, world.body, INTERVIEW, []), Query, SECRETARY)
    assert await offer(world)
    await offer(world)
    offers = await world.parcels("terms-offer")
    assert sorted(message["to"] for message in offers) == [PEOPLE["lead"], SECRETARY]
    message = terms_offer(None, offers[0]["data"], words())
    assert "only a title" in message.text
    assert "Spending of £5,000 or more" in message.text
    assert len(await check_shipped_terms(world.store, await world.store.bodies())) == 1
    source = message.blocks[-1]["elements"][0]["value"].partition(":")[2]
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body, source=source)).draft
    about = {"holds_from": "2026-11-24", "agreed": "Minute 4", "source": source, "terms": {}}
    await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, **about)
    await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft)
    assert await get_needed(world, "A roof") == 7
    await world.do(answer_draft, AnswerDraft, PEOPLE["lead"], draft=draft, activate=True)
    assert await get_needed(world, "New windows") == 9
    assert not await offer(world)
    assert await world.look(lambda tx: find_interview(tx, tx.body(world.body))) == INTERVIEW


@pytest.mark.parametrize(
    ("title", "cost"),
    [
        ("Spending of £5,000 or more", {"at_least": 5000}),
        ("Gwariant o £5,000 neu fwy", {"at_least": 5000}),
        ("over £5,000", {"over": 5000}),
        ("Contracts over £5,000", None),
    ],
)
def test_only_a_title_that_is_just_a_threshold_becomes_a_band(title, cost):
    banded = add_title_bands(titled_terms(title))
    assert (banded and banded["classes"][1]["cost"]) == cost
    assert add_title_bands(banded_terms()) is None
