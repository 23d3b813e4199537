"""Whom a member has not confirmed votes, and says nothing else that binds; whom the member did not send had no part."""

from copy import deepcopy

from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.votes.statements import LackAuthority, lack_authority
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers
from tests.support.services.deciding import adopt
from tests.support.services.meeting_world import SEVEN, close, gathered, put
from tests.support.services.meetings.following import signs
from tests.support.services.world import COLLEAGUE, FILL, PEOPLE, SECRETARY, SIGNATORY, refused, terms_data

MONEY = {"decision_class": "financial", "amount": "500", "title": "£500 for leaflets", "text": "That we pay £500."}


async def with_a_stranger(world, person=COLLEAGUE):
    meeting = await gathered(world)
    await acts(world, meeting, "medicines", person, by=SECRETARY)
    return meeting


async def test_whom_the_member_has_not_confirmed_makes_no_decision_one_about_money(either):
    decision = (await put(either, await with_a_stranger(either))).decision
    facts = {"decision": decision, "reason": "It costs"}
    refused(await either.do(say_money, SayMoney, COLLEAGUE, **facts), "not-confirmed", "3.2.2")
    await either.votes(decision, ("lead", *SEVEN))
    assert (await close(either, decision)).result == "carried"


async def test_whom_the_member_has_confirmed_does(world):
    decision = (await put(world, await with_a_stranger(world))).decision
    await answers(world, "medicines")
    said = await world.do(say_money, SayMoney, COLLEAGUE, decision=decision, reason="It costs")
    assert said.decision_class == "financial"


async def test_whom_the_member_has_not_confirmed_defers_nothing(world):
    terms = deepcopy(terms_data())
    terms["deferral"] = {"clause": "5.2", "words": "the item shall be deferred"}
    await adopt(world, terms, seats=PEOPLE, fill=FILL)
    decision = (await put(world, await with_a_stranger(world))).decision
    refused(await world.do(lack_authority, LackAuthority, COLLEAGUE, decision=decision), "not-confirmed", "3.2.2")
    await world.votes(decision, ("lead", *SEVEN))
    assert (await close(world, decision)).result == "carried"


async def test_a_signatory_who_was_noted_for_a_member_who_did_not_send_them_can_sign(either):
    meeting = await gathered(either, (*SEVEN, "third-sector", "mental-health"))
    await acts(either, meeting, "medicines", SIGNATORY, by=SECRETARY)
    decision = (await put(either, meeting, consensus="agreed", **MONEY)).decision
    refused(await signs(either, decision), "signatory-voted")
    await answers(either, "medicines", sent=False)
    assert [p["to"] for p in await either.parcels("signature-request")] == [SIGNATORY]
    assert (await signs(either, decision)).signed
