"""Discussion before a vote, new words during it, and what another body says instead of it or after it."""

import pytest

from bot.rules.facts.findings import Result, Waiting
from bot.rules.facts.record import Channel, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    RuleOnConflict,
    declare_conflict,
    rule_on_conflict,
)
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.signature import Sign, sign
from bot.services.votes.ballots import BallotCast
from tests.services.running.helpers.around_votes import DAY, LEAD, PLAIN, TICK, VETO, carried, says_money
from tests.support.services.deciding import TALKS
from tests.support.services.running.own_terms import at, read, stored, verified, where
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused
from tests.support.tiers import SERVICE_DATABASES

world = pytest.fixture(verified, params=SERVICE_DATABASES, name="world")
DISCUSSED = {"discussion": {"clause": "8", "for_days": 2}, "open_for": {"at_least_days": 3}}


async def recuse(world, decision, seat):
    facts = {"decision": decision, "kind": "financial", "nature": "My practice would run it."}
    declared = await world.do(declare_conflict, DeclareConflict, PEOPLE[seat], **facts)
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW)


@pytest.mark.parametrize(("off", "counts"), [(-TICK, False), (0 * TICK, True), (TICK, True)])
async def test_votes_are_taken_from_the_moment_at_which_the_discussion_ends(world, off, counts):
    await where(world, remote=DISCUSSED)
    decision = await world.opened()
    world.now += 2 * DAY + off - TICK
    answer = await world.vote(decision, "gp")
    assert isinstance(answer, BallotCast) if counts else refused(answer, "still-discussed", "8")


async def test_members_are_asked_to_read_it_and_then_once_to_vote(world):
    await where(world, remote=DISCUSSED)
    decision = await world.opened()
    begins = world.now + 2 * DAY
    await at(world, begins - TICK * 9)
    assert {one["data"]["slot"] for one in await world.parcels("reminder")} == {"discussion"}
    assert (
        "You’ll be asked to vote when voting opens."
        in (await read(world, "reminder", decision, PEOPLE["gp"], slot="discussion")).text
    )
    card = await read(world, "card", decision)
    assert "Voting opens Thu 26 Nov" in card.text
    assert "vote.for" not in str(card.blocks)
    refused(await takes_down(world, decision), "still-discussed")

    await at(world, begins)
    await at(world, begins + DAY / 24)
    asked = [one["to"] for one in await world.parcels("reminder") if one["data"]["slot"] == "opened"]
    assert sorted(asked) == sorted(PEOPLE.values())
    assert "vote.for" in str((await read(world, "card", decision)).blocks)
    assert (await world.events()).count("clock:discussion:ended") == 1


async def test_the_time_for_voting_comes_on_top_of_the_discussion(world):
    await where(world, remote=DISCUSSED)
    assert (await world.open(date="2026-11-25")).errors["date"].code == "closes-in-discussion"
    assert (await world.open(date="2026-11-29", time="09:00")).errors["date"].code == "open-too-short"
    await world.opened(date="2026-11-29", time="09:01")


async def test_new_words_start_it_again_with_the_same_rulings_and_without_the_votes(world):
    await where(world, remote={**DISCUSSED, "amended": {"clause": "9"}})
    first = await world.opened(**PLAIN)
    await at(world, world.now + 3 * DAY)
    await world.votes(first, ["pharmacy"])
    await recuse(world, first, "dental")
    await says_money(world, first)

    async def amend(date):
        form = OpenDecision(
            act=world.act(LEAD), body=world.body, title="Sundays", date=date, time="17:00", can_ask=True, **PLAIN
        )
        return await world.do(correct_decision, CorrectDecision, LEAD, decision=first, form=form)

    assert (await amend("2026-12-01")).errors["date"].code == "open-too-short"
    second = (await amend("2026-12-08")).decision
    told = await world.parcels("withdrawn")
    assert {one["to"] for one in told} == {TALKS, PEOPLE["pharmacy"]}
    assert "no longer count" in (await read(world, "withdrawn", first, **told[0]["data"])).text
    refused(await world.vote(second, "gp"), "still-discussed")
    world.now += 2 * DAY
    refused(await world.vote(second, "dental"), "recused")
    brief = await world.brief(second)
    assert (brief.votes_received, brief.decision.judged_as) == (0, "financial")


async def test_a_second_round_keeps_out_who_was_recused_and_still_commits_money(world):
    await where(world, quorum={"missed": {"then": "again", "days": 7, "clause": "6"}})
    first = await world.opened(**PLAIN)
    await recuse(world, first, "dental")
    await says_money(world, first)
    await at(world, DEADLINE)
    (second,) = await world.look(lambda tx: tx.opened_again(first))
    refused(await world.vote(second.id, "dental"), "recused")
    await world.votes(second.id, [seat for seat in SEATS if seat != "dental"][:8])
    assert (await world.close(second.id, second.closes_at)).result is Result.LOST


async def test_more_time_for_what_commits_money_is_no_fault_of_the_record(world):
    await where(world, quorum={"missed": {"then": "extended", "days": 7, "clause": "6"}})
    decision = await world.opened(**PLAIN)
    await says_money(world, decision)
    await at(world, DEADLINE)
    assert (await stored(world, decision)).closes_at == DEADLINE + 7 * DAY


@pytest.mark.parametrize(("off", "vetoed"), [(-TICK, True), (0 * TICK, False), (TICK, False)])
async def test_a_veto_ends_it_until_the_days_have_passed(world, off, vetoed):
    await where(world, signature=VETO)
    decision = await carried(world)
    assert "can sign or veto until Fri 11 Dec" in (await read(world, "result", decision)).text
    assert (await read(world, "signature-request", decision, SIGNATORY)).text.startswith("You can veto")
    world.now += 10 * DAY + off - TICK
    answer = await world.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="Not in the plan.")
    assert vetoed or refused(answer, "veto-too-late")

    await at(world, world.now + DAY)
    outcome = (await world.brief(decision)).outcome
    assert outcome.result is (Result.VETOED if vetoed else Result.CARRIED)
    assert Waiting.SIGNATURE not in outcome.waiting_for
    assert (TALKS in [message["to"] for message in await world.parcels("signature-given")]) is vetoed
    assert ("Vetoed by" if vetoed else "Not vetoed in the time allowed") in (await read(world, "result", decision)).text
    again = await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    refused(again, "no-signature-wanted" if vetoed else "veto-too-late")


async def test_the_silence_of_nobody_is_no_consent(world):
    await where(world, signature=VETO, officers={"secretariat": (SECRETARY,)})
    decision = await carried(world)
    await at(world, DEADLINE + 30 * DAY)
    assert Waiting.SIGNATURE in (await world.brief(decision)).outcome.waiting_for


@pytest.mark.parametrize(("voted", "confidential", "goes"), [(5, "", True), (6, "", False), (5, "Staff", False)])
async def test_without_a_quorum_the_body_above_has_it_on_its_agenda(world, voted, confidential, goes):
    parent = (await world.adopt(key="pcpg")).body
    await where(world, quorum={"missed": {"then": "above", "clause": "4"}})
    decision = await world.opened(confidential=confidential)
    await world.votes(decision, SEATS[:voted])
    await at(world, DEADLINE)
    await at(world, DEADLINE + 2 * DAY)
    items = await world.look(lambda tx: tx.items(tx.meetings(parent)[0].id))
    assert sum("Wound clinic" in one.title and "£12,500" in one.words for one in items) == goes
    assert ("Referred to the parent committee" in (await read(world, "result", decision, LEAD)).text) is goes


async def test_nobody_decides_alone_without_saying_who_was_consulted(world):
    await where(world, urgent={"consult": {"clause": "10", "whom": "two other members"}})
    alone = {"channel": Channel.URGENT, "reason": "The boiler is broken."}
    assert (await world.open(**alone, consulted=" ")).errors["consulted"].clause == "10"
    decision = await world.opened(**alone, consulted="The GP and the dentist, who agree")
    assert (await world.brief(decision)).decision.consulted == "The GP and the dentist, who agree"


async def test_a_secret_vote_stays_secret_when_somebody_says_that_it_commits_money(world):
    await where(world, ordinary={"shown": "never"})
    secret, named = await world.opened(**PLAIN), await world.opened()
    await says_money(world, secret)
    for decision in (secret, named):
        await world.votes(decision, SEATS[:10])
    await at(world, DEADLINE)
    assert not any(one.voted for one in (await world.brief(secret)).seats)
    assert sum(bool(one.voted) for one in (await world.brief(named)).seats) == 10


async def test_money_that_only_a_meeting_decides_is_not_carried_between_meetings(world):
    await where(world, financial={"only_in": ["meeting"]})
    assert (await world.open()).errors["class"].code == "class-not-here"
    decision = await world.opened(**PLAIN)
    await says_money(world, decision)
    await world.votes(decision, SEATS)
    await read(world, "card", decision)
    await at(world, DEADLINE)
    assert (await read(world, "result", decision)).text.startswith("No valid decision")


async def test_a_card_says_a_ratio_as_one(world):
    await where(
        world,
        ordinary={
            "vote_by_channel": {"remote": {"clause": "5", "rule": {"count": "for", "at_least": "2/1", "of": "against"}}}
        },
    )
    card = await read(world, "card", await world.opened(**PLAIN))
    assert "Needs at least 2 for to every 1 against to carry" in card.text
