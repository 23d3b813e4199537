"""A ruling sets votes aside and erases none, so reversing it before the close makes them count again.

£12,500 needs 9 of the 12 (clause 3.2.4). In most of these tests eight others vote for it, so the ninth vote decides.
"""

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice, Ruling
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    DeclareOnItem,
    RuleOnItem,
    WithdrawInterest,
    answer_withdrawal,
    declare_on_item,
    rule_on_item,
    withdraw_interest,
)
from bot.services.meetings.absences import ComeBack, come_back
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.votes.consensus import AnswerConsensus, ConsensusAnswered, answer_consensus
from bot.services.votes.proxies import RevokeProxy, revoke_proxy
from storage.facts import Said
from tests.services.conflicts.denying import hands
from tests.services.votes.helpers.one_vote import acts, seated
from tests.services.votes.helpers.proxy_votes import choose, give
from tests.support.services import meeting_world as meetings
from tests.support.services.alternates import naming
from tests.support.services.alternates.alternates import answer, nominate
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import seeking_agreement
from tests.support.services.inbox import Inbox
from tests.support.services.secrecy.months import accepted
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, SEATS, refused
from tests.support.services.write_up_world import audit

MEMBER, HOLDER = "dental", "gp"
EIGHT = [seat for seat in SEATS if seat not in (MEMBER, HOLDER)][:8]
CLEARED, INSTEAD = Ruling.TAKE_PART, Ruling.SEND_ALTERNATE
CARRIED, LOST = ("carried", 9, 0), ("lost", 8, 0)


async def open_with_eight(world):
    decision = await world.opened()
    await world.votes(decision, EIGHT)
    return decision


async def rule_in_turn(world, decision, who, *rulings):
    interest = await declare(world, decision, who)
    for ruling in rulings:
        accepted(await rule(world, interest, ruling))
    return interest


async def count(world, decision, tmp_path, *, at_meeting=False):
    """Close the vote, and check it with both verifiers."""
    await (meetings.close(world, decision) if at_meeting else world.close(decision))
    assert await audit(world, tmp_path) == ""
    outcome = (await world.brief(decision)).outcome
    return outcome.result, outcome.votes_for, outcome.votes_against


async def read_last(world, kind, who):
    return (await Inbox(world, kind).texts(PEOPLE.get(who, who)))[-1]


async def list_told(world, kind="vote-restored"):
    return sorted(message["to"] for message in await world.parcels(kind))


async def vote_herself(world, decision):
    await world.vote(decision, MEMBER)


async def have_it_recorded(world, decision):
    accepted(await takes_down(world, decision, MEMBER))


async def instruct_a_proxy(world, decision):
    await give(world, decision, MEMBER, HOLDER, Choice.FOR)


async def give_a_free_proxy(world, decision):
    accepted(await choose(world, await give(world, decision, MEMBER, HOLDER)))


async def lodge_for_a_period(world, _decision):
    await naming.answer(world, await naming.lodge(world, HOLDER, MEMBER), HOLDER)
    (proxy,) = await world.look(lambda tx: tx.proxies_of(world.body))
    accepted(await choose(world, proxy.id))


async def send_a_deputy(world, decision):
    await acts(world, decision, MEMBER)
    accepted(await world.vote(decision, COLLEAGUE))


async def have_a_standing_deputy(world, decision):
    await naming.answer(world, await naming.name(world, COLLEAGUE, MEMBER))
    accepted(await world.vote(decision, COLLEAGUE))


ROUTES = [
    (vote_herself, MEMBER, "Your earlier vote counts again.", []),
    (have_it_recorded, MEMBER, "Your earlier vote counts again.", []),
    (instruct_a_proxy, MEMBER, "Your proxy counts again.", []),
    (give_a_free_proxy, MEMBER, "Your proxy counts again.", [PEOPLE[HOLDER]]),
    (give_a_free_proxy, HOLDER, "The proxy vote that you cast counts again.", [PEOPLE[MEMBER]]),
    (lodge_for_a_period, MEMBER, "Your proxy counts again.", [PEOPLE[HOLDER]]),
    (lodge_for_a_period, HOLDER, "The proxy vote that you cast counts again.", [PEOPLE[MEMBER]]),
    (send_a_deputy, MEMBER, "The vote that was cast for you counts again.", [COLLEAGUE]),
    (send_a_deputy, COLLEAGUE, "Your earlier vote counts again.", [PEOPLE[MEMBER]]),
    (have_a_standing_deputy, MEMBER, "The vote that was cast for you counts again.", [COLLEAGUE]),
    (have_a_standing_deputy, COLLEAGUE, "Your earlier vote counts again.", [PEOPLE[MEMBER]]),
]


@pytest.mark.parametrize("route", ROUTES, ids=lambda route: f"{route[0].__name__}-{route[1]}")
async def test_a_reversed_ruling_restores_the_vote_however_it_was_cast(either, tmp_path, route):
    cast, barred, news, others = route
    decision = await open_with_eight(either)
    await cast(either, decision)
    await rule_in_turn(either, decision, barred, Ruling.WITHDRAW, CLEARED)
    told = await read_last(either, "conflict-ruled", barred)
    assert news in told
    assert ("Vote by" in told) is (barred == HOLDER), "Only the holder has yet to cast a vote of their own."
    assert await list_told(either) == others
    assert await count(either, decision, tmp_path) == CARRIED


@pytest.mark.parametrize(("cast", "barred"), [route[:2] for route in ROUTES])
async def test_no_vote_counts_if_the_bar_is_put_back(world, tmp_path, cast, barred):
    decision = await open_with_eight(world)
    await cast(world, decision)
    await rule_in_turn(world, decision, barred, Ruling.WITHDRAW, CLEARED, Ruling.SPEAK)
    assert (await count(world, decision, tmp_path))[1:] == (8, 0)


async def test_a_vote_stays_set_aside_until_every_bar_is_lifted(world):
    decision = await world.opened()
    await vote_herself(world, decision)
    first, second = await declare(world, decision, MEMBER), await declare(world, decision, MEMBER, kind="personal")
    await rule(world, first)
    await rule(world, second)
    await rule(world, first, CLEARED)
    assert await world.look(lambda tx: tx.ballots(decision)) == ()
    await rule(world, second, CLEARED)
    assert len(await world.look(lambda tx: tx.ballots(decision))) == 1


async def test_the_receipt_and_the_reminders_follow_the_ruling(world):
    decision = await world.opened()
    cast = await world.vote(decision, MEMBER)
    interest = await rule_in_turn(world, decision, MEMBER, Ruling.WITHDRAW)
    assert "no longer counts" in await read_last(world, "receipt", MEMBER)
    await rule(world, interest, CLEARED)
    assert "no longer counts" not in await read_last(world, "receipt", MEMBER)
    reader = (await world.brief(decision, PEOPLE[MEMBER])).reader
    assert (reader.my_ballot, reader.owes) == ((Choice.FOR, cast.ballot), False)


async def test_withdrawing_the_declaration_restores_the_vote(world, tmp_path):
    decision = await open_with_eight(world)
    await vote_herself(world, decision)
    interest = await rule_in_turn(world, decision, MEMBER, Ruling.WITHDRAW)
    await world.do(withdraw_interest, WithdrawInterest, PEOPLE[MEMBER], conflict=interest.conflict)
    await world.do(answer_withdrawal, AnswerWithdrawal, PEOPLE["lead"], conflict=interest.conflict, agree=True)
    assert "Your earlier vote counts again." in await read_last(world, "conflict-ruled", MEMBER)
    assert await list_told(world) == []
    assert await count(world, decision, tmp_path) == CARRIED


async def test_a_deputy_is_told_each_time_that_their_vote_goes_and_returns(world):
    decision = await world.opened()
    await send_a_deputy(world, decision)
    await rule_in_turn(world, decision, MEMBER, Ruling.WITHDRAW, CLEARED, Ruling.WITHDRAW, CLEARED)
    assert await list_told(world, "ballot-void") == await list_told(world) == [COLLEAGUE, COLLEAGUE]
    assert (await world.vote(decision, COLLEAGUE, Choice.AGAINST)).replaced is Choice.FOR


@pytest.mark.parametrize("cast", [vote_herself, instruct_a_proxy])
@pytest.mark.parametrize(
    ("later", "result"),
    [((), ("lost", 8, 1)), ((CLEARED,), CARRIED), ((CLEARED, INSTEAD), ("lost", 8, 1))],
    ids=["still barred", "reversed", "barred again"],
)
async def test_between_meetings_her_own_vote_replaces_that_of_a_deputy_who_voted_meanwhile(
    world, tmp_path, cast, later, result
):
    decision = await open_with_eight(world)
    await cast(world, decision)
    interest = await rule_in_turn(world, decision, MEMBER, INSTEAD)
    await acts(world, decision, MEMBER)
    accepted(await world.vote(decision, COLLEAGUE, Choice.AGAINST))
    for ruling in later:
        await rule(world, interest, ruling)
    assert await list_told(world, "ballot-void") == ([COLLEAGUE] if later else [])
    assert await count(world, decision, tmp_path) == result


async def test_her_own_vote_comes_back_before_her_deputys(world, tmp_path):
    decision = await open_with_eight(world)
    await vote_herself(world, decision)
    interest = await rule_in_turn(world, decision, MEMBER, INSTEAD)
    await acts(world, decision, MEMBER)
    await world.vote(decision, COLLEAGUE, Choice.AGAINST)
    await rule(world, interest, Ruling.WITHDRAW)
    await rule(world, interest, CLEARED)
    assert await count(world, decision, tmp_path) == CARRIED


@pytest.mark.parametrize("cast", [give_a_free_proxy, send_a_deputy])
async def test_what_she_did_while_her_cover_was_barred_stands(world, tmp_path, cast):
    decision = await open_with_eight(world)
    await cast(world, decision)
    interest = await rule_in_turn(world, decision, HOLDER if cast is give_a_free_proxy else COLLEAGUE, Ruling.WITHDRAW)
    await give(world, decision, MEMBER, "lead", Choice.AGAINST)
    await rule(world, interest, CLEARED)
    assert await list_told(world) == []
    assert await count(world, decision, tmp_path) == ("lost", 8, 1)


async def test_a_proxy_that_she_withdrew_does_not_come_back(world, tmp_path):
    decision = await open_with_eight(world)
    proxy = await give(world, decision, MEMBER, HOLDER, Choice.FOR)
    interest = await rule_in_turn(world, decision, MEMBER, Ruling.WITHDRAW, CLEARED)
    accepted(await world.do(revoke_proxy, RevokeProxy, PEOPLE[MEMBER], proxy=proxy))
    await rule(world, interest, Ruling.WITHDRAW)
    await rule(world, interest, CLEARED)
    assert await count(world, decision, tmp_path) == LOST


async def return_early(world, cover):
    return await world.do(come_back, ComeBack, PEOPLE[MEMBER], mandate=cover.mandate)


@pytest.mark.parametrize("barred", [None, MEMBER, HOLDER])
@pytest.mark.parametrize(("end_cover", "result"), [(return_early, CARRIED), (naming.end, LOST)])
async def test_a_reversed_bar_does_not_change_what_ending_a_free_proxy_does(world, tmp_path, barred, end_cover, result):
    decision = await open_with_eight(world)
    cover = await naming.lodge(world, HOLDER, MEMBER)
    await naming.answer(world, cover, HOLDER)
    (proxy,) = await world.look(lambda tx: tx.proxies_of(world.body))
    accepted(await choose(world, proxy.id))
    interest = barred and await rule_in_turn(world, decision, barred, Ruling.WITHDRAW)
    accepted(await end_cover(world, cover))
    if interest:
        accepted(await rule(world, interest, CLEARED))
    assert isinstance(await choose(world, proxy.id, Choice.AGAINST), Refusal)
    assert await count(world, decision, tmp_path) == result


@pytest.mark.parametrize("barred", [MEMBER, COLLEAGUE])
async def test_a_deputys_vote_comes_back_although_their_cover_ended_meanwhile(world, tmp_path, barred):
    decision = await open_with_eight(world)
    cover = await naming.name(world, COLLEAGUE, MEMBER)
    await naming.answer(world, cover)
    accepted(await world.vote(decision, COLLEAGUE))
    interest = await rule_in_turn(world, decision, barred, Ruling.WITHDRAW)
    accepted(await naming.end(world, cover))
    accepted(await rule(world, interest, CLEARED))
    assert isinstance(await world.vote(decision, COLLEAGUE, Choice.AGAINST), Refusal)
    assert await count(world, decision, tmp_path) == CARRIED


async def test_a_recorded_vote_that_she_disowned_meanwhile_does_not_come_back(world, tmp_path):
    decision = await open_with_eight(world)
    await have_it_recorded(world, decision)
    interest = await rule_in_turn(world, decision, MEMBER, Ruling.WITHDRAW)
    accepted(await objects(world, decision, MEMBER))
    await rule(world, interest, CLEARED)
    assert await count(world, decision, tmp_path) == LOST


@pytest.mark.parametrize(("has_voted", "result"), [(False, CARRIED), (True, ("lost", 8, 1))])
async def test_a_former_members_vote_comes_back_unless_her_successor_has_voted(world, tmp_path, has_voted, result):
    decision = await open_with_eight(world)
    await vote_herself(world, decision)
    interest = await rule_in_turn(world, decision, MEMBER, Ruling.WITHDRAW)
    await seated(world, MEMBER, OTHER)
    if has_voted:
        accepted(await world.vote(decision, OTHER, Choice.AGAINST))
    await rule(world, interest, CLEARED)
    assert await count(world, decision, tmp_path) == result


async def test_cover_for_one_vote_needs_no_arranging_again(world):
    decision = await world.opened()
    await acts(world, decision, MEMBER)
    proxy = await give(world, decision, "pharmacy", HOLDER)
    asked = await nominate(world, decision, OTHER, "nursing")
    for member in (MEMBER, "pharmacy", "nursing"):
        await rule_in_turn(world, decision, member, Ruling.WITHDRAW, CLEARED)
    accepted(await world.vote(decision, COLLEAGUE))
    accepted(await choose(world, proxy))
    refused(await world.vote(decision, OTHER), "no-seat")
    accepted(await answer(world, asked, OTHER))
    accepted(await world.vote(decision, OTHER))


async def respond(world, decision, person, response=Said.AGREE):
    facts = {"decision": decision, "answer": response, "words": "It costs too much"}
    return await world.do(answer_consensus, AnswerConsensus, PEOPLE.get(person, person), **facts)


async def list_responses(world, decision):
    return [(row.person, row.kind) for row in await world.look(lambda tx: tx.statements(decision))]


@pytest.mark.parametrize("ruling", [Ruling.WITHDRAW, INSTEAD])
async def test_her_response_on_a_consensus_counts_again(either, ruling):
    world = await seeking_agreement(either)
    decision = await world.opened()
    await respond(world, decision, MEMBER, Said.CONCERN)
    await rule_in_turn(world, decision, MEMBER, ruling, CLEARED)
    assert "Your earlier response counts again." in await read_last(world, "conflict-ruled", MEMBER)
    assert await list_responses(world, decision) == [(PEOPLE[MEMBER], Said.CONCERN)]


async def test_her_response_does_not_block_the_deputy_whom_the_ruling_allows(world):
    world = await seeking_agreement(world)
    decision = await world.opened()
    await respond(world, decision, MEMBER, Said.CONCERN)
    interest = await rule_in_turn(world, decision, MEMBER, INSTEAD)
    await acts(world, decision, MEMBER)
    assert isinstance(await respond(world, decision, COLLEAGUE), ConsensusAnswered)
    assert await list_responses(world, decision) == [(COLLEAGUE, Said.AGREE)]
    await rule(world, interest, CLEARED)
    assert await list_responses(world, decision) == [(PEOPLE[MEMBER], Said.CONCERN)]


async def put_spending(world, seats):
    meeting = await meetings.gathered(world, [seat for seat in seats if seat != "lead"])
    (item, *_) = await meetings.matters(world, meeting)
    motion = await meetings.put(world, meeting, decision_class="financial", amount="6000")
    return meeting, item.id, motion.decision


async def rule_on_the_item(world, item, *rulings):
    facts = {"item": item, "kind": "financial", "nature": "My practice gets the money"}
    interest = await world.do(declare_on_item, DeclareOnItem, PEOPLE[MEMBER], **facts)
    for ruling in rulings:
        accepted(await world.do(rule_on_item, RuleOnItem, PEOPLE["lead"], conflict=interest.conflict, ruling=ruling))
    return interest


@pytest.mark.parametrize("by_hands", [False, True])
async def test_the_message_about_an_agenda_item_says_that_her_vote_counts_again(either, tmp_path, by_hands):
    _, item, motion = await put_spending(either, [*EIGHT, MEMBER])
    await (hands(either, motion) if by_hands else either.votes(motion, [*EIGHT, MEMBER]))
    await rule_on_the_item(either, item, Ruling.WITHDRAW, CLEARED)
    assert "Your earlier vote counts again." in await read_last(either, "item-ruled", MEMBER)
    assert await list_told(either) == []
    assert await count(either, motion, tmp_path, at_meeting=True) == CARRIED


async def test_at_a_meeting_the_vote_of_a_deputy_who_voted_meanwhile_stands(world, tmp_path):
    meeting, item, motion = await put_spending(world, [*EIGHT, MEMBER])
    await world.votes(motion, [*EIGHT, MEMBER])
    interest = await rule_on_the_item(world, item, INSTEAD)
    accepted(await world.do(note_acting, NoteActing, PEOPLE["lead"], meeting=meeting, seat=MEMBER, person=COLLEAGUE))
    accepted(await world.vote(motion, COLLEAGUE, Choice.AGAINST))
    await world.do(rule_on_item, RuleOnItem, PEOPLE["lead"], conflict=interest.conflict, ruling=CLEARED)
    told = await read_last(world, "item-ruled", MEMBER)
    assert "counts again" not in told
    assert f"@{COLLEAGUE} has already voted for you on the open motion. That vote stands" in told
    assert await count(world, motion, tmp_path, at_meeting=True) == ("lost", 8, 1)


async def test_her_instruction_for_a_meeting_counts_again(world, tmp_path):
    await naming.answer(world, await naming.lodge(world, "lead", MEMBER, Choice.FOR), "lead")
    _, item, motion = await put_spending(world, EIGHT)
    await world.votes(motion, EIGHT)
    await rule_on_the_item(world, item, Ruling.WITHDRAW, CLEARED)
    assert "Your proxy counts again." in await read_last(world, "item-ruled", MEMBER)
    assert await count(world, motion, tmp_path, at_meeting=True) == CARRIED
