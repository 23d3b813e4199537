"""Where the terms limit how many deputies act at once, no vote is accepted and then dropped without a word."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.alternates.applied_mandates import BeginMandates, begin_mandates
from bot.services.alternates.nominations import (
    AnswerNomination,
    CancelNomination,
    NominateAlternate,
    answer_nomination,
    cancel_nomination,
    nominate_alternate,
)
from bot.services.meetings.attendance import NoteOthers, NoteSelf, note_others, note_self
from bot.services.meetings.ratification import AskedToRatify, find_ratifying_meeting, list_hands
from bot.services.results.rules_input import build_record, load_facts
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.text import words
from bot.views.decisions.own_vote import can_vote
from bot.views.decisions.tallies import heads
from bot.views.decisions.turnout import so_far
from bot.views.people.mandates import answered
from bot.views.votes.answers import alternate_answered
from bot.views.votes.explanation import explanation
from bot.views.votes.receipts import ballot_void
from bot.views.votes.reminders import reminder
from storage.facts import PresenceState, ReceivedBy
from tests.services.meetings.helpers.ratification_roll import carry
from tests.services.participation.helpers.deputy_limit import read
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import SEVEN, called, here, put
from tests.support.services.participation.deputies import start
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SEATS, SECRETARY, refused, terms_data

FIRST, SECOND = "pharmacy", "gp"
"""The order in which these members name deputies. It is neither alphabetical nor that of the terms."""
MEMBERS = tuple(seat for seat in SEVEN if seat not in (FIRST, SECOND))


@pytest.fixture
async def limited(world, request):
    terms = terms_data()
    terms["alternates"]["at_most"] = 1
    terms["ballots"] |= getattr(request, "param", {})
    world.body = (await world.adopt(key="south", name="South", channel="C0SOUTH", terms=terms)).body
    return world


async def name_both(world, scope="open"):
    await answer(world, await name(world, COLLEAGUE, FIRST, scope=scope), COLLEAGUE)
    world.now += timedelta(minutes=1)
    await answer(world, await name(world, OTHER, SECOND, scope="open"), OTHER)


async def list_voted(world, decision):
    return [ballot.seat for ballot in await world.look(lambda tx: tx.ballots(decision))]


async def test_between_meetings_the_later_deputy_is_told_and_their_member_is_asked(limited):
    await name_both(limited)
    decision = await limited.opened()
    seen = await read(limited, decision, OTHER)
    (request,) = [message for message in await limited.parcels("alternate-answered") if message["to"] == OTHER]
    shown = repr(alternate_answered(seen, request["data"], words("en")))
    assert "only 1 can deputise at once" in shown
    assert "vote.for" not in shown
    assert (seen.reader.owes, can_vote(seen)) == (False, False)
    assert (await read(limited, decision, PEOPLE[SECOND])).reader.owes
    refused(await limited.vote(decision, OTHER), "too-many-deputies")
    assert (await limited.vote(decision, COLLEAGUE)).stands
    refused(await limited.vote(decision, OTHER), "too-many-deputies")
    assert (await limited.vote(decision, SECOND)).stands


async def test_a_member_who_votes_in_person_frees_the_place(limited):
    await name_both(limited)
    decision = await limited.opened()
    await limited.vote(decision, FIRST)
    assert (await limited.vote(decision, OTHER)).stands
    assert await list_voted(limited, decision) == [FIRST, SECOND]


async def test_a_deputy_who_was_asked_first_keeps_the_place_until_they_answer(limited):
    decision = await limited.opened()
    await limited.do(nominate_alternate, NominateAlternate, PEOPLE[FIRST], decision=decision, person=COLLEAGUE)
    await answer(limited, await name(limited, OTHER, SECOND, scope="open"), OTHER)
    refused(await limited.vote(decision, OTHER), "too-many-deputies")


async def test_a_vote_that_is_displaced_is_set_aside_and_both_people_are_told(limited):
    await name_both(limited, scope="standing")
    decision = await limited.opened()
    assert (await limited.vote(decision, OTHER)).stands
    assert (await limited.vote(decision, COLLEAGUE, Choice.AGAINST)).stands
    assert await list_voted(limited, decision) == [FIRST]
    told = {message["to"]: message["data"] for message in await limited.parcels("ballot-void")}
    assert told.keys() == {OTHER, PEOPLE[SECOND]}
    shown = {to: repr(ballot_void(await read(limited, decision, to), told[to], words("en"))) for to in told}
    assert "Your vote no longer counts." in shown[OTHER]
    assert "cast for you no longer counts." in shown[PEOPLE[SECOND]]
    assert "vote.for" in shown[PEOPLE[SECOND]]


async def test_at_a_meeting_the_deputy_named_first_takes_the_place_on_arriving(limited):
    await name_both(limited)
    meeting = await called(limited)
    await start(limited, meeting, (*MEMBERS, f"{SECOND}:{OTHER}"))
    motion = (await put(limited, meeting)).decision
    assert (await limited.vote(motion, OTHER)).stands
    await here(limited, meeting, COLLEAGUE)
    assert OTHER in {message["to"] for message in await limited.parcels("ballot-void")}
    refused(await limited.vote(motion, OTHER), "too-many-deputies")
    told = next(message["data"] for message in await limited.parcels("ballot-void") if message["to"] == PEOPLE[SECOND])
    assert "vote.for" not in repr(ballot_void(await read(limited, motion, PEOPLE[SECOND]), told, words("en")))
    assert (await limited.vote(motion, COLLEAGUE)).stands
    assert so_far(await read(limited, motion, COLLEAGUE), words("en")) == "1 of 6 has voted"


async def test_a_ratification_lists_only_the_deputy_who_was_named_first(limited):
    decision, meeting = await carry(limited)
    await name_both(limited)
    await start(limited, meeting, (*MEMBERS, f"{SECOND}:{OTHER}", f"{FIRST}:{COLLEAGUE}"), at=MEETING)
    asked = await limited.ask(find_ratifying_meeting, AskedToRatify, PEOPLE["lead"], decision=decision)
    listed = {voter.person for hand in list_hands(decision, asked).hands for voter in hand.voters}
    assert listed & {COLLEAGUE, OTHER} == {COLLEAGUE}
    assert heads(asked.vote, asked.terms)["there"] == len((*MEMBERS, "lead", FIRST))


async def name_first_for_later(world):
    """Open a vote on which the deputy named second covers now, and the one named first from tomorrow."""
    decision, tomorrow = await world.opened(), (world.now + timedelta(days=1)).date().isoformat()
    await answer(world, await name(world, COLLEAGUE, FIRST, scope="period", first=tomorrow, last="2026-12-31"))
    world.now += timedelta(minutes=1)
    await answer(world, await name(world, OTHER, SECOND, scope="open"), OTHER)
    return decision


async def begin_first_cover(world):
    world.now += timedelta(days=1)
    await world.store.run(begin_mandates, BeginMandates(act=world.act("", ""), body=world.body))


async def list_asked_instead(world):
    return [message for message in await world.parcels("alternate-answered") if message["to"] == PEOPLE[SECOND]]


async def test_the_deputy_named_first_has_the_place_although_their_cover_starts_later(limited):
    decision = await name_first_for_later(limited)
    assert (await limited.vote(decision, OTHER)).stands
    await begin_first_cover(limited)
    assert (await limited.vote(decision, COLLEAGUE)).stands
    assert await list_voted(limited, decision) == [FIRST]


async def test_a_member_is_asked_once_when_their_deputy_loses_the_place_before_voting(limited):
    decision = await name_first_for_later(limited)
    assert not await list_asked_instead(limited)
    await begin_first_cover(limited)
    await limited.vote(decision, COLLEAGUE)
    assert len(await list_asked_instead(limited)) == 1


async def test_a_member_whose_deputy_has_no_place_is_warned_asked_and_awaited(limited):
    await name_both(limited)
    accepted = (await limited.parcels("mandate-answered"))[-1]
    assert "Only 1 can deputise at once" in repr(answered(None, accepted["data"], words("en")))
    seen = await read(limited, await limited.opened(), PEOPLE[SECOND])
    (request,) = await list_asked_instead(limited)
    shown = repr(alternate_answered(seen, request["data"], words("en")))
    assert "can’t vote for you" in shown
    assert "vote.for" in shown
    assert {seat.voter for seat in seen.seats} & {COLLEAGUE, OTHER, PEOPLE[SECOND]} == {COLLEAGUE, PEOPLE[SECOND]}


async def test_a_deputy_named_in_advance_displaces_a_vote_on_being_asked(limited):
    await answer(limited, await name(limited, COLLEAGUE, FIRST, scope="named"))
    limited.now += timedelta(minutes=1)
    await answer(limited, await name(limited, OTHER, SECOND, scope="open"), OTHER)
    decision = await limited.opened()
    assert (await limited.vote(decision, OTHER)).stands
    await limited.do(nominate_alternate, NominateAlternate, PEOPLE[FIRST], decision=decision, person=COLLEAGUE)
    assert {message["to"] for message in await limited.parcels("ballot-void")} == {OTHER, PEOPLE[SECOND]}


async def test_a_result_announced_on_the_earlier_order_still_replays(limited, monkeypatch):
    decision = await name_first_for_later(limited)
    await begin_first_cover(limited)
    with monkeypatch.context() as earlier:
        earlier.setattr("bot.services.results.rules_input.load_namings", lambda *_: {})
        earlier.setattr("bot.services.votes.ballots.check_deputy_limit", lambda *_: None)
        earlier.setattr("bot.services.votes.ballots.apply_deputy_limit", lambda *_: None)
        await limited.vote(decision, OTHER)
        await limited.vote(decision, COLLEAGUE, Choice.AGAINST)
        await limited.close(decision)
    facts = await limited.look(lambda tx: load_facts(tx, tx.decision(decision)))
    assert facts.decision.outcome.refused == {FIRST: "alternate-over-limit"}
    assert [deputy.seat for deputy in build_record(facts).alternates] == [SECOND, FIRST]


async def displace(world):
    """Open a vote on which the deputy named second votes For, and then loses the place."""
    decision = await name_first_for_later(world)
    await world.vote(decision, OTHER)
    await begin_first_cover(world)
    await world.vote(decision, COLLEAGUE, Choice.AGAINST)
    assert await list_voted(world, decision) == [FIRST]
    return decision


async def explain_closed(world, decision):
    await world.close(decision)
    return repr(explanation(await world.brief(decision), words("en")))


SET_ASIDE = "vote was set aside, because only so many can deputise at once and others were named first"


@pytest.mark.parametrize("limited", [{}, {"shown": "never"}], indirect=True)
@pytest.mark.parametrize("has_member_voted", [False, True])
async def test_how_it_was_decided_shows_a_vote_that_was_set_aside(limited, has_member_voted):
    decision = await displace(limited)
    if has_member_voted:
        await limited.vote(decision, SECOND, Choice.AGAINST)
    assert (await explain_closed(limited, decision)).count(SET_ASIDE) == 1
    seats = (await limited.brief(decision)).seats
    assert [seat.seat for seat in seats if seat.not_counted] == [SECOND]
    assert Choice.FOR not in {seat.voted for seat in seats}


async def list_requests(world, decision, deputy):
    """Render the requests to vote that a deputy has been sent, other than the one that gave them the cover."""
    seen, messages = await read(world, decision, deputy), await world.parcels("reminder")
    return [repr(reminder(seen, message["data"], words("en"))) for message in messages if message["to"] == deputy]


async def free_by_voting(world, decision):
    await world.vote(decision, FIRST)


async def free_by_recording(world, decision):
    vote = {"seat": FIRST, "choice": Choice.FOR, "received": ReceivedBy.EMAIL, "evidence": "Her email today"}
    await world.do(record_vote, RecordVote, SECRETARY, decision=decision, **vote)


async def free_by_cancelling(world, decision):
    (offer,) = [offer for offer in (await world.brief(decision)).nominations if offer.seat == FIRST]
    await world.do(cancel_nomination, CancelNomination, PEOPLE[FIRST], nomination=offer.id)


@pytest.mark.parametrize("free", [free_by_voting, free_by_recording, free_by_cancelling])
async def test_a_deputy_is_asked_once_when_a_place_is_free(limited, free):
    await name_both(limited)
    decision = await limited.opened()
    await limited.vote(decision, "lead")
    assert not await list_requests(limited, decision, OTHER)
    await free(limited, decision)
    (request,) = await list_requests(limited, decision, OTHER)
    assert "You can vote now" in request
    assert "vote.for" in request
    await limited.vote(decision, "dental")
    assert len(await list_requests(limited, decision, OTHER)) == 1


async def test_a_deputy_is_asked_when_the_one_before_them_declines(limited):
    decision = await limited.opened()
    asked = await limited.do(nominate_alternate, NominateAlternate, PEOPLE[FIRST], decision=decision, person=COLLEAGUE)
    await answer(limited, await name(limited, OTHER, SECOND, scope="open"), OTHER)
    await limited.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=asked.nomination, accept=False)
    assert len(await list_requests(limited, decision, OTHER)) == 1


async def test_a_deputys_vote_that_was_set_aside_counts_again_when_a_place_is_free(limited):
    decision = await displace(limited)
    await limited.vote(decision, FIRST)
    assert not await list_requests(limited, decision, OTHER)
    assert {message["to"] for message in await limited.parcels("vote-restored")} == {OTHER, PEOPLE[SECOND]}
    assert (await limited.look(lambda tx: tx.live_ballot(decision, SECOND))).cast_by == OTHER
    assert SET_ASIDE not in await explain_closed(limited, decision)


async def test_a_deputy_is_not_asked_if_their_member_has_voted(limited):
    decision = await displace(limited)
    await limited.votes(decision, (SECOND, FIRST))
    assert not await list_requests(limited, decision, OTHER)


async def test_a_deputy_is_asked_to_vote_on_a_motion_once_and_only_after_arriving(limited):
    await name_both(limited)
    meeting = await called(limited)
    await start(limited, meeting, [seat for seat in SEATS if seat not in (FIRST, SECOND, "lead")])
    motion = (await put(limited, meeting)).decision
    assert not await limited.parcels("alternate-answered")
    assert not await list_requests(limited, motion, COLLEAGUE)
    await here(limited, meeting, COLLEAGUE)
    await here(limited, meeting, OTHER)
    (asked,), (told,) = await list_requests(limited, motion, COLLEAGUE), await list_requests(limited, motion, OTHER)
    assert "vote.for" in asked
    assert "only 1 can deputise at once" in told
    assert "vote.for" not in told


@pytest.mark.parametrize("is_recorded", [False, True])
async def test_at_a_meeting_a_deputy_is_asked_when_the_one_before_them_leaves(limited, is_recorded):
    await name_both(limited)
    meeting = await called(limited)
    await start(limited, meeting, (*MEMBERS, f"{SECOND}:{OTHER}", f"{FIRST}:{COLLEAGUE}"))
    motion = (await put(limited, meeting)).decision
    assert len(await list_requests(limited, motion, OTHER)) == 1
    if is_recorded:
        await limited.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={FIRST: "expected"})
    else:
        await limited.do(note_self, NoteSelf, COLLEAGUE, meeting=meeting, state=PresenceState.LEFT)
    assert sum("You can vote now" in request for request in await list_requests(limited, motion, OTHER)) == 1
    assert (await limited.vote(motion, OTHER)).stands
