"""A Chair who votes only to break a tie is told so, and is not listed among the hands."""

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice, Ruling
from bot.services.decisions.recorded_attendance import counted_as
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.ratification import (
    AskedToRatify,
    Ratified,
    Ratify,
    add_hands,
    find_ratifying_meeting,
    list_hands,
    ratify,
)
from bot.services.results.rules_input import load_facts
from bot.services.results.ties import find_casting_voter
from bot.services.votes.show_of_hands import HandsEntered
from bot.text import words
from bot.views.votes.receipts import render_own_vote
from bot.views.votes.reminders import render_request
from tests.services.decisions.helpers.casting import gives
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.support.services import meeting_world as m
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, terms_data
from tests.support.views.reading import read

LEAD, WARNING = PEOPLE["lead"], "your vote is not counted for or against"


@pytest.fixture
async def south(world):
    terms = terms_data()
    terms["tie"] = {"casting_vote": True, "only_vote": True, "clause": "3.2.3"}
    terms["readings"] = [row for row in terms["readings"] if not row.get("setting", "").startswith("tie")]
    world.body = (await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms)).body
    return world


@pytest.mark.parametrize(("seat", "is_warned"), [("lead", True), ("gp", False)])
async def test_the_request_and_the_receipt_warn_only_the_chair(south, seat, is_warned):
    decision = await south.opened()
    request = render_request(await south.brief(decision, PEOPLE[seat]), words())
    await south.vote(decision, seat)
    receipt = render_own_vote(await south.brief(decision, PEOPLE[seat]), words())
    assert [WARNING in " ".join(read(shown.blocks)) for shown in (request, receipt)] == [is_warned] * 2


async def test_a_show_of_hands_on_a_ratification_leaves_out_the_chair(south):
    decision, meeting = await carry(south)
    await convene(south, meeting, 10)
    asked = await south.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert [hand.key for hand in list_hands(decision, asked).hands] == [seat for seat in SEATS[:10] if seat != "lead"]
    command = add_hands(Ratify(act=None, decision=decision, ratified=True), asked, HandsEntered(most="for"))
    assert command.not_voting == ()


@pytest.mark.parametrize(("is_barred", "result", "casters"), [(False, "tied", [LEAD]), (True, "lost", [])])
async def test_the_casting_vote_does_not_pass_to_a_vice_chair_who_had_an_ordinary_vote(
    world, is_barred, result, casters
):
    terms, fill = casting_terms()
    terms["tie"]["only_vote"] = True
    south = await adopt(world, terms, seats=PEOPLE, fill=fill)
    decision = await south.opened(decision_class="ordinary", amount="")
    if is_barred:
        await rule(south, await declare(south, decision, "lead"), Ruling.WITHDRAW, who="gp")
    await south.votes(decision, ("gp", "pharmacy", "dental", "optometry"))
    await south.votes(decision, ("nursing", "ahp", "medicines", "third-sector"), Choice.AGAINST)
    closed = await south.close(decision)
    assert (closed.result, closed.votes_for, closed.votes_against) == (result, 4, 4)
    assert [message["to"] for message in await south.parcels("casting-request")] == casters
    assert isinstance(await gives(south, decision, "gp"), Refusal)


async def test_the_chair_is_not_recorded_as_agreeing_to_a_counted_ratification(south):
    decision, meeting = await carry(south)
    await convene(south, meeting, 10)
    asked = await south.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    stored = await south.do(ratify, Ratify, LEAD, decision=decision, ratified=True, voted=True, declared="Asked.")
    assert isinstance(stored, Ratified), stored

    def read_answers(tx):
        facts = load_facts(tx, tx.decision(decision))
        return [counted_as(tx, facts, person).answer for person in (LEAD, PEOPLE["gp"])]

    assert asked.vote.terms == ""
    assert await south.look(read_answers) == ["present", "agreed"]


@pytest.mark.parametrize(("seat", "result"), [("dental", "tied"), (SEATS[8], "lost")])
async def test_a_stand_in_without_a_vote_has_no_casting_vote(world, seat, result):
    terms, fill = casting_terms()
    next(row for row in terms["seats"] if row["id"] == SEATS[8])["votes"] = False
    terms["meetings"]["chair_absent"].pop("who", None)
    await adopt(world, terms, seats=PEOPLE, fill=fill)
    meeting = await m.gathered(world, SEATS[1:9])
    accepted(await world.do(preside, Preside, LEAD, meeting=meeting, seat=seat))
    decision = accepted(await m.put(world, meeting)).decision
    await world.votes(decision, SEATS[:4])
    await world.votes(decision, SEATS[4:8], Choice.AGAINST)
    accepted(await m.close(world, decision, by=seat))
    voter = await world.look(lambda tx: find_casting_voter(tx, load_facts(tx, tx.decision(decision))))
    assert (voter is not None) is (result == "tied")
    assert (await world.brief(decision)).outcome.result == result
