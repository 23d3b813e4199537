"""An instructed vote between meetings is the member's own, whatever happens to their cover (clause 3.2.2).

Spending needs 9 of the 12 (clause 3.2.4). The quorum is 6, and a proxy does not count towards it (reading 4).
"""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.votes.consensus import AnswerConsensus, answer_consensus
from bot.services.votes.proxies import RevokeProxy, revoke_proxy
from storage.facts import Said
from tests.support.services.alternates import alternates, naming
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import adopt, seeking_agreement
from tests.support.services.inbox import Inbox
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.proxies import answer, give
from tests.support.services.world import COLLEAGUE, FILL, PEOPLE, SEATS, refused, terms_data
from tests.support.services.write_up_world import audit

MEMBER = PEOPLE["dental"]
OTHERS = [seat for seat in SEATS if seat != "dental"]


async def send_for_vote(world, decision):
    accepted(await alternates.answer(world, accepted(await alternates.nominate(world, decision))))


async def send_for_period(world, _decision):
    accepted(await naming.answer(world, await naming.name(world, scope="period", last="2026-12-31")))


async def count(world, decision, folder):
    await world.close(decision)
    assert await audit(world, folder) == ""
    outcome = (await world.brief(decision)).outcome
    return outcome.result.value, outcome.votes_for, outcome.votes_against, outcome.present


async def test_it_counts_at_once_and_its_holder_has_nothing_to_answer(either, tmp_path):
    world, inbox = either, Inbox(either, "proxy-offer")
    decision = await world.opened()
    given = await give(world, decision)
    (told,) = await inbox.texts(PEOPLE["gp"])
    assert "it is cast automatically" in told
    assert "For" not in told
    assert await inbox.actions(PEOPLE["gp"]) == []
    refused(await answer(world, given, accept=False), "proxy-is-instructed")
    await world.votes(decision, OTHERS[:8])
    assert await count(world, decision, tmp_path) == ("carried", 9, 0, 8)


@pytest.mark.parametrize("send", [send_for_vote, send_for_period])
@pytest.mark.parametrize("is_deputy_first", [False, True])
async def test_a_deputy_does_not_override_it_whichever_was_arranged_first(world, tmp_path, send, is_deputy_first):
    decision = await world.opened()
    if is_deputy_first:
        await send(world, decision)
    accepted(await give(world, decision, instruction=Choice.AGAINST))
    if not is_deputy_first:
        await send(world, decision)
    accepted(await world.vote(decision, COLLEAGUE, Choice.FOR))
    await world.votes(decision, OTHERS[:8])
    assert await count(world, decision, tmp_path) == ("lost", 8, 1, 9)
    seats = (await world.brief(decision)).seats
    assert [(seat.voted, seat.via) for seat in seats if seat.seat == "dental"] == [("against", "proxy")]
    assert await world.parcels("deputy-voted") == []


@pytest.mark.parametrize(("responds", "expected"), [(False, "inquorate"), (True, "lost")])
async def test_the_deputy_is_asked_and_makes_the_quorum_only_by_responding(world, tmp_path, responds, expected):
    inbox = Inbox(world, "alternate-answered", "receipt")
    decision = await world.opened()
    await give(world, decision, instruction=Choice.AGAINST)
    await send_for_period(world, decision)
    (request,) = await inbox.texts(COLLEAGUE)
    assert "has already given a vote, so you have none. Your response counts towards the quorum." in request
    assert "vote.for" in await inbox.actions(COLLEAGUE)
    await world.votes(decision, OTHERS[:5])
    assert (await world.brief(decision, COLLEAGUE)).reader.owes
    if responds:
        await world.vote(decision, COLLEAGUE, Choice.FOR)
        assert "You responded: For." in (await inbox.texts(COLLEAGUE))[-1]
    assert await count(world, decision, tmp_path) == (expected, 5, 1, 5 + responds)


async def test_the_deputy_is_not_chased_once_there_is_a_quorum(world):
    decision = await world.opened()
    await give(world, decision)
    await send_for_period(world, decision)
    await world.votes(decision, OTHERS[:6])
    assert not (await world.brief(decision, COLLEAGUE)).reader.owes


async def test_the_deputy_has_nothing_to_do_if_proxies_count_towards_the_quorum(world):
    terms = terms_data()
    terms = {**terms, "proxies": {**terms["proxies"], "counts_as_present": True}}
    world = await adopt(world, terms, seats=PEOPLE, fill=FILL)
    decision = await world.opened()
    await give(world, decision)
    await send_for_period(world, decision)
    refused(await world.vote(decision, COLLEAGUE, Choice.AGAINST), "member-has-instructed")


async def test_once_it_is_withdrawn_the_deputy_is_asked_and_votes(world, tmp_path):
    decision = await world.opened()
    given = await give(world, decision, instruction=Choice.AGAINST)
    await send_for_period(world, decision)
    await world.votes(decision, OTHERS[:8])
    accepted(await world.do(revoke_proxy, RevokeProxy, MEMBER, proxy=given.proxy))
    assert [row["to"] for row in await world.parcels("reminder") if "revoked" in row["key"]] == [COLLEAGUE]
    await world.vote(decision, COLLEAGUE, Choice.FOR)
    assert await count(world, decision, tmp_path) == ("carried", 9, 0, 9)


async def test_the_member_is_told_if_withdrawing_it_makes_the_deputys_response_the_vote(world, tmp_path):
    decision = await world.opened()
    given = await give(world, decision, instruction=Choice.AGAINST)
    await send_for_period(world, decision)
    await world.vote(decision, COLLEAGUE, Choice.FOR)
    accepted(await world.do(revoke_proxy, RevokeProxy, MEMBER, proxy=given.proxy))
    assert [row["to"] for row in await world.parcels("deputy-voted")] == [MEMBER]
    await world.votes(decision, OTHERS[:8])
    assert await count(world, decision, tmp_path) == ("carried", 9, 0, 9)


async def test_a_deputys_response_never_stops_the_members_own_vote(world, tmp_path):
    terms = terms_data()
    terms = {**terms, "ballots": {**terms["ballots"], "may_change": False}}
    world = await adopt(world, terms, seats=PEOPLE, fill=FILL)
    decision = await world.opened()
    await give(world, decision, instruction=Choice.AGAINST)
    await send_for_period(world, decision)
    await world.vote(decision, COLLEAGUE, Choice.AGAINST)
    accepted(await world.vote(decision, "dental", Choice.FOR))
    await world.votes(decision, OTHERS[:8])
    assert await count(world, decision, tmp_path) == ("carried", 9, 0, 9)


@pytest.mark.parametrize(("is_reversed", "expected"), [(False, ("carried", 9, 0, 9)), (True, ("lost", 8, 1, 9))])
async def test_the_deputy_votes_only_while_the_member_is_ruled_out(world, tmp_path, is_reversed, expected):
    decision = await world.opened()
    await give(world, decision, instruction=Choice.AGAINST)
    interest = await declare(world, decision, "dental")
    accepted(await rule(world, interest, Ruling.SEND_ALTERNATE))
    await send_for_vote(world, decision)
    accepted(await world.vote(decision, COLLEAGUE, Choice.FOR))
    if is_reversed:
        accepted(await rule(world, interest, Ruling.TAKE_PART))
    await world.votes(decision, OTHERS[:8])
    assert await count(world, decision, tmp_path) == expected


@pytest.mark.parametrize(
    ("instruction", "said", "expected"),
    [(Choice.FOR, Said.BLOCK, "carried"), (Choice.AGAINST, Said.AGREE, "no-consensus")],
)
async def test_it_outranks_the_deputys_answer_on_a_consensus(world, tmp_path, instruction, said, expected):
    world = await seeking_agreement(world, block=True)
    decision = await world.opened(decision_class="ordinary", amount="")
    await give(world, decision, instruction=instruction)
    await send_for_period(world, decision)
    for person, given in ((COLLEAGUE, said), *((PEOPLE[seat], Said.AGREE) for seat in OTHERS[:5])):
        facts = {"decision": decision, "answer": given, "words": "The cost."}
        accepted(await world.do(answer_consensus, AnswerConsensus, person, **facts))
    result, *_, present = await count(world, decision, tmp_path)
    assert (result, present) == (expected, 6)


async def test_it_returns_after_a_ruling_although_its_holder_has_taken_another(world, tmp_path):
    decision = await world.opened()
    await give(world, decision)
    interest = await declare(world, decision, "dental")
    accepted(await rule(world, interest, Ruling.WITHDRAW))
    accepted(await give(world, decision, by=OTHERS[-1]))
    accepted(await rule(world, interest, Ruling.TAKE_PART))
    await world.votes(decision, OTHERS[:7])
    assert await count(world, decision, tmp_path) == ("carried", 9, 0, 7)


async def test_the_members_own_block_replaces_it_although_a_deputy_covers(world, tmp_path):
    world = await seeking_agreement(world, block=True)
    decision = await world.opened(decision_class="ordinary", amount="")
    await give(world, decision)
    await send_for_vote(world, decision)
    for person, given in ((MEMBER, Said.BLOCK), *((PEOPLE[seat], Said.AGREE) for seat in OTHERS[:6])):
        facts = {"decision": decision, "answer": given, "words": "The cost."}
        accepted(await world.do(answer_consensus, AnswerConsensus, person, **facts))
    assert (await count(world, decision, tmp_path))[0] == "no-consensus"
