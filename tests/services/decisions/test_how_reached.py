"""The request to sign, How this was decided, the minutes and the logs say how a decision was reached."""

import pytest

from bot.documents.model.kept import said_in
from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.meetings.chairing import Begin, begin
from bot.views.emails import write_text
from bot.views.messages import render
from bot.views.papers.minutes import minutes
from bot.views.votes.explanation import explanation
from tests.services.decisions.helpers.how_reached import SAY, read_logs
from tests.support.services.meeting_world import HELD, LEAD, called, close, gathered, look, matters, put
from tests.support.services.meetings.proxy_world import count_hands, instruct, lodge, plan, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import answer
from tests.support.views.reading import read

NATURE = "Her practice would run it"
NO_VOTE = "No vote was taken, because this was entered as already agreed in the plan: “IMTP 4.2”."


async def read_request(world, decision) -> str:
    """Return the request in Slack, once the email has been seen to give the same account."""
    assert [row["to"] for row in await world.parcels("signature-request")] == [SIGNATORY]
    brief = await world.brief(decision, SIGNATORY)
    lines = read(render("signature-request", brief, {}, (SAY,)).blocks)
    account = lines[3 : next(at for at, line in enumerate(lines) if line.startswith("> "))]
    assert account
    assert [line for line in account if line not in write_text("signature-request", brief, {}, SAY)] == []
    return "\n".join(lines)


async def read_details(world, decision) -> str:
    return "\n".join(read(explanation(await world.brief(decision), SAY)["blocks"]))


async def test_planned_spending_says_that_no_one_voted(world):
    meeting = await called(world)
    decision = await world.opened(decision_class="planned", plan_line="IMTP 4.2", amount="15000")
    await world.close(decision)
    request = await read_request(world, decision)
    assert NO_VOTE in request
    assert "Carried by" not in request
    for table, key in zip(await read_logs(world), ("how_code", "carried_by_code"), strict=True):
        assert "No vote: agreed in the plan" in table.rows[0]
        assert dict(table.codes)[key] == ("planned",)
    world.now = HELD
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    assert NO_VOTE in said_in(minutes(await look(world, meeting), SAY))


async def test_planned_spending_that_a_member_opposed_was_voted_on(world):
    decision = await world.opened(decision_class="planned", plan_line="IMTP 4.2", amount="15000")
    await world.votes(decision, SEATS[-1:], Choice.AGAINST)
    await world.votes(decision, SEATS[:9])
    await world.close(decision, (await world.brief(decision)).decision.closes_at)
    assert "No vote" not in await read_request(world, decision)


@pytest.mark.parametrize("barred", [1, 2])
async def test_votes_that_the_chair_set_aside_are_reported_everywhere(world, barred):
    meeting = await gathered(world, SEATS[1:])
    item = (await matters(world, meeting))[0].id
    decision = (await put(world, meeting, decision_class="financial", amount="6000")).decision
    in_favour = 10 - barred  # 75% of 10 is 7.5, and of 11 is 8.25.
    await world.votes(decision, SEATS[:in_favour])
    await world.votes(decision, SEATS[in_favour:], Choice.AGAINST)
    for seat in SEATS[-barred:]:
        facts = {"item": item, "person": PEOPLE[seat], "kind": "financial", "nature": NATURE}
        accepted(await world.do(record_interest, RecordInterest, LEAD, ruling=Ruling.WITHDRAW, **facts))
    accepted(await close(world, decision))
    await confirm_if_asked(world, decision)
    request, said = await read_request(world, decision), f"{'was' if barred == 1 else 'were'} set aside because of an"
    assert f"{in_favour} of {12 - barred} members in favour ({in_favour} needed), 2 against." in request
    (sentence,) = (line for line in request.split("\n") if said in line)
    assert sentence.count("Person") == barred
    assert NATURE not in request
    assert sentence in await read_details(world, decision)
    assert said in said_in(minutes(await look(world, meeting), SAY))
    for table in await read_logs(world):
        assert f"Votes that were set aside are not in the figures: {barred} in cluster-2026-1." in table.said
        assert dict(table.codes)["set_aside_codes"] == (("interest",) * barred,)


async def test_the_ratifying_meeting_is_not_minuted_as_setting_a_vote_aside(world):
    meeting, decision = await called(world), await world.opened()
    await world.votes(decision, SEATS[:10])
    interest = {"decision": decision, "kind": "financial", "nature": NATURE}
    declared = await world.do(declare_conflict, DeclareConflict, PEOPLE["dental"], **interest)
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW))
    await world.close(decision)
    world.now = HELD
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    text = said_in(minutes(await look(world, meeting), SAY))
    assert "When this was first decided, 1 vote was set aside." in text
    assert "The vote of" not in text


async def test_a_plain_vote_gives_only_its_count(world):
    decision = await world.opened()
    await world.votes(decision, SEATS[:10], Choice.AGAINST)
    await world.votes(decision, SEATS[:9])  # A changed vote is not one that was set aside.
    await world.close(decision)
    lines = (await read_request(world, decision)).split("\n")
    assert lines[3] == "9 of 12 members in favour (9 needed), 1 against."
    assert lines[4].startswith("> ")
    assert not any("set aside" in table.said for table in await read_logs(world))


async def test_the_signatory_is_told_who_recorded_the_votes_and_of_a_proxy_set_aside(world):
    meeting, first, _ = await plan(world)
    await instruct(world, meeting, {first: "for"})
    await start(world, meeting, 9)
    request = await read_request(world, await count_hands(world, meeting, first, is_different_question=True))
    assert "was not cast, because the motion asked a different question" in request
    assert " votes on behalf of members." in request


async def test_the_signatory_is_told_who_lodged_a_proxy_vote(world):
    meeting, first, _ = await plan(world)
    accepted(await lodge(world, meeting, {first: "against"}))
    await start(world, meeting, 9)
    decision = await count_hands(world, meeting, first)
    sentence = f"Person {SECRETARY} lodged 1 proxy vote on behalf of a member."
    assert sentence in await read_request(world, decision)
    assert sentence in await read_details(world, decision)


@pytest.mark.parametrize("present", [10, 12])
async def test_a_consensus_says_that_no_one_voted_and_how_many_were_present(world, present):
    meeting = await gathered(world, SEATS[1:present])
    decision = (await put(world, meeting, decision_class="financial", amount="5000", consensus="agreed")).decision
    request = await read_request(world, decision)
    assert f"No vote was taken. It was agreed by consensus, with {present} of 12 voting members present." in request
    assert "recorded that everyone agreed" in request
    assert "If you" not in request
    assert "If you did not agree, type /quorate object" in await read_details(world, decision)


async def confirm_if_asked(world, decision):
    """A second person may have to confirm a result that rests on the Chair's change to who counts."""
    for request in (await world.parcels("confirmation-request"))[:1]:
        accepted(await answer(world, request["to"], decision))
