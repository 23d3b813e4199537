"""A show of hands on a ratification is counted by the rules, with proxies, and can be disputed."""

import pytest

from bot.rules.facts.record import Choice, MeetingVote
from bot.rules.forecast.ratification import count_votes
from bot.services.checks.fields import FieldErrors
from bot.services.meetings.ratification import AskedToRatify, Ratify, add_hands, find_ratifying_meeting, list_hands
from bot.services.results.ratification_votes import MeetingAsked
from bot.services.votes.show_of_hands import HandsEntered
from tests.services.conflicts.denying import says
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import audit, carry, convene, exported_terms, give_proxies
from tests.support.rules.bodies import pcpg
from tests.support.services.meeting_world import LEAD
from tests.support.services.meetings.roll import assert_verifies
from tests.support.services.world import SEATS

VOTE_FIELDS = ("voted", "against", "abstained", "not_voting", "proxy_votes", "unused_proxies")


@pytest.mark.parametrize(("answer", "counts"), [("for", (8, 1, 0)), ("against", (7, 2, 0)), ("none", (7, 1, 0))])
async def test_a_free_proxy_has_its_own_answer_in_a_refusal(world, answer, counts):
    decision, meeting = await carry(world)
    await give_proxies(world, meeting, None)
    await convene(world, meeting, 8)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert [hand.key for hand in list_hands(decision, asked).hands if hand.is_proxy] == [SEATS[-1]]
    entered = HandsEntered(most="for", exceptions={"against": (SEATS[2],)}, proxies={SEATS[-1]: answer})
    command = add_hands(Ratify(act=None, decision=decision, ratified=False), asked, entered)
    await records(world, decision, ratified=False, **{name: getattr(command, name) for name in VOTE_FIELDS})
    tally = count_votes(asked.terms, (await world.look(lambda tx: tx.ratification(decision))).vote)
    assert (tally[Choice.FOR], tally[Choice.AGAINST], tally[Choice.ABSTAIN]) == counts
    await assert_verifies(world)


async def test_a_member_who_did_not_vote_is_not_counted_as_in_favour(world):
    decision, meeting = await carry(world)
    await convene(world, meeting, 9)
    assert isinstance(await records(world, decision, voted=True, not_voting=(SEATS[1],)), FieldErrors)
    await records(world, decision, ratified=False, voted=True, not_voting=(SEATS[1],))
    vote = (await world.look(lambda tx: tx.ratification(decision))).vote
    assert audit(await exported_terms(world), vote) != "carried"


async def test_a_refusal_by_one_vote_is_disputed_and_still_applies_if_that_voter_objects(world):
    decision, meeting = await carry(world)
    await convene(world, meeting, 12)
    await records(world, decision, ratified=False, voted=True, against=tuple(SEATS[1:5]))
    assert not (await says(world, decision, SEATS[6])).disputed
    assert (await world.brief(decision)).outcome.result == "not-ratified"
    assert (await says(world, decision, SEATS[1])).disputed
    outcome = (await world.brief(decision)).outcome
    assert (outcome.result, outcome.waiting_for) == ("not-ratified", set())


@pytest.mark.parametrize(
    ("against", "silent", "figures"),
    [
        ("county-director", (), (6, 1)),
        ("director-of-planning", (), (7, 0)),
        ("director-of-planning", ("county-director",), (6, 0)),
    ],
)
def test_where_organisations_vote_each_person_is_listed_and_each_organisation_counted_once(against, silent, figures):
    terms = pcpg()
    people = {seat.id: seat.id for seat in terms.seats}
    vote = MeetingVote(present=tuple(people))
    asked = MeetingAsked(meeting=None, noted=True, people=people, vote=vote, names={}, terms=terms)
    hands = list_hands("D1", asked).hands
    assert sorted(hand.key for hand in hands) == sorted(terms.voters)
    entered = HandsEntered(most="for", exceptions={"against": (against,), "none": silent})
    command = add_hands(Ratify(act=None, decision="D1", ratified=True), asked, entered)
    tally = count_votes(
        terms, MeetingVote(present=vote.present, against=command.against, not_voting=command.not_voting)
    )
    assert (tally[Choice.FOR], tally[Choice.AGAINST]) == figures  # Its thirteen members are from seven organisations.
