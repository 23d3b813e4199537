"""Somebody acts for a member on the word of whoever runs the meeting: the member is asked, and nothing rests on it."""

import re
from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.tasks import owed_by
from bot.services.meetings.alternate_confirmations import AnswerSending, answer_sending
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.text import words
from bot.views.meetings.closing import closing
from bot.views.papers import original_minutes
from storage.facts import PresenceState
from tests.services.meetings.helpers.meeting_told import end, minuted
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import (
    CHAIRS_SEAT,
    FRIENDS,
    answers,
    asked,
    named,
    sound,
    voted,
)
from tests.support.services.meeting_world import LEAD, SEVEN, attended, begun, close, gathered, here, look, put
from tests.support.services.meetings.following import carried, ratifies
from tests.support.services.planning import CHAIR, PCPG, planning_group
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SECRETARY, refused
from tests.support.views.papers.reading import find_list


async def announced(world):
    """What the channel was told of the answers."""
    return [p["data"] for p in await world.parcels("alternate-confirmed") if p["to"].startswith("C")]


async def test_a_chair_alone_carries_nothing_with_alternates_whom_no_member_has_confirmed(either):
    meeting = await begun(either)
    for seat, friend in zip(SEVEN, FRIENDS, strict=True):
        await acts(either, meeting, seat, friend)
    answer = await put(either, meeting, consensus="agreed")
    outcome = (await either.brief(answer.decision)).outcome
    assert (answer.result, outcome.waiting_for) == ("undetermined", {"member"})
    for seat in SEVEN[:4]:
        await answers(either, seat)
    assert (await either.brief(answer.decision)).outcome.result == "undetermined"
    await answers(either, SEVEN[4])
    assert (await either.brief(answer.decision)).outcome.result == "carried"
    assert await sound(either)


@pytest.mark.parametrize(("sent", "result"), [(True, "carried"), (False, "lost")])
async def test_a_result_that_rests_on_an_alternate_follows_from_the_members_word(either, sent, result):
    decision, closed = await voted(either)
    assert (closed.result, closed.waiting_for, closed.votes_for) == ("undetermined", ("member",), 7)
    assert (await answers(either, "medicines", sent=sent)).sent is sent
    brief = await either.brief(decision)
    assert (brief.outcome.result, brief.decision.outcome.result) == (result, "undetermined")
    assert [one["settled"] for one in await announced(either)] == [[brief.decision.ref]]
    refused(await answers(either, "medicines", sent=not sent), "already-answered", "3.2.2")
    assert await sound(either)


async def test_the_answer_is_owed_by_the_member_until_it_is_given(either):
    await voted(either)
    owed = await either.look(lambda tx: owed_by(tx, tx.body(either.body), tx.now(), tx.now() + timedelta(days=14)))
    (duty,) = [one for one in owed if one.name == "confirm-alternate"]
    assert (duty.owners, duty.subject, duty.clause) == (
        (PEOPLE["medicines"],),
        await asked(either, "medicines"),
        "3.2.2",
    )
    assert duty.due - either.now <= timedelta(days=8)
    await answers(either, "medicines")
    owed = await either.look(lambda tx: owed_by(tx, tx.body(either.body), tx.now(), tx.now() + timedelta(days=14)))
    assert "confirm-alternate" not in {one.name for one in owed}


async def test_a_result_that_does_not_rest_on_it_stands_and_names_what_nobody_confirmed(world):
    meeting = await gathered(world)
    await acts(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN))
    assert (await close(world, decision)).result == "carried"
    found = {one.code: one.facts for one in (await world.brief(decision)).outcome.findings}
    assert found["alternates-unconfirmed"] == {"seats": ("medicines",)}
    assert [one.person for one in (await look(world, meeting)).around.unconfirmed] == [COLLEAGUE]
    await answers(world, "medicines", sent=False)
    brief = await world.brief(decision)
    assert (brief.outcome.result, brief.outcome.votes_for, brief.outcome.present) == ("carried", 7, 7)


@pytest.mark.parametrize(
    ("answer", "votes"), [({"sent": True}, 8), ({"sent": False}, 7), ({"sent": True, "attends": True}, 7)]
)
async def test_the_minutes_follow_the_answer_on_a_deputy_who_was_not_decisive(world, answer, votes):
    meeting = await gathered(world, (*SEVEN, "third-sector"))
    await acts(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN))
    await world.vote(decision, COLLEAGUE)
    await world.vote(decision, PEOPLE["third-sector"], Choice.AGAINST)
    assert (await close(world, decision)).result == "carried"
    await end(world, meeting, taken=True)
    (question,) = await world.parcels("alternate-noted")
    await world.do(answer_sending, AnswerSending, PEOPLE["medicines"], sending=question["data"]["sending"], **answer)
    assert f"RESOLVED ({votes} for, 1 against)" in " ".join(await minuted(world, meeting))
    assert "For 8," in said_in(original_minutes.minutes(await look(world, meeting), words("en").as_released()))
    assert await sound(world)


async def test_whom_the_member_did_not_send_is_out_at_once_and_the_member_votes(either):
    meeting = await gathered(either)
    await acts(either, meeting, "medicines")
    decision = (await put(either, meeting)).decision
    await either.vote(decision, COLLEAGUE)
    await answers(either, "medicines", sent=False)
    assert "medicines" not in await either.look(lambda tx: tx.present_seats(meeting))
    assert not hasattr(await either.vote(decision, COLLEAGUE), "ballot")
    refused(await acts(either, meeting, "medicines"), "not-sent", "3.2.2")
    await close(either, decision)
    assert (await either.brief(decision)).outcome.votes_for == 0
    assert await sound(either)


async def test_an_alternate_whom_the_member_named_counts_and_nobody_is_asked(world):
    meeting = await gathered(world, SEVEN[:4])
    await named(world, meeting, "medicines")
    await acts(world, meeting, "medicines")
    assert (await put(world, meeting, consensus="agreed")).result == "carried"
    assert await world.parcels("alternate-noted") == []


async def test_a_member_who_said_no_by_mistake_can_still_name_them(world):
    meeting = await gathered(world, SEVEN[:4])
    await acts(world, meeting, "medicines")
    await answers(world, "medicines", sent=False)
    await named(world, meeting, "medicines")
    await acts(world, meeting, "medicines")
    assert (await put(world, meeting, consensus="agreed")).result == "carried"


@pytest.mark.parametrize(("sent", "result"), [(True, "carried"), (False, "lost")])
async def test_nobody_breaks_a_tie_on_the_word_of_the_secretariat_alone(world, sent, result):
    meeting = await planning_group(world)
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={CHAIRS_SEAT: "left"})
    await acts(world, meeting, CHAIRS_SEAT, by=SECRETARY)
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat=CHAIRS_SEAT)
    decision = (await put(world, meeting, by=COLLEAGUE)).decision
    await world.vote(decision, PCPG["county-director"])
    await world.vote(decision, PCPG["cluster-lead"], Choice.AGAINST)
    assert (await close(world, decision, COLLEAGUE)).result == "tied"
    await world.do(give_casting_vote, GiveCastingVote, COLLEAGUE, decision=decision, choice=Choice.FOR)
    assert (await world.brief(decision)).outcome.waiting_for == {"member"}
    (question,) = await world.parcels("alternate-noted")
    facts = {"sending": question["data"]["sending"], "sent": sent}
    await world.do(answer_sending, AnswerSending, CHAIR, **facts)
    (told,) = await announced(world)
    assert told["settled"] == [(await world.brief(decision)).decision.ref]
    assert (await world.brief(decision)).outcome.result == result


async def warns_of_possible_tie(world, meeting):
    return "may be tied" in str(closing(await look(world, meeting), words("en")))


async def test_closing_warns_that_a_tie_that_a_denial_reveals_would_lose_its_casting_vote(world):
    meeting, seat = await planning_group(world), "chc-representative"
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={seat: "left"})
    await acts(world, meeting, seat, by=SECRETARY)
    decision = (await put(world, meeting, by=CHAIR)).decision
    await world.vote(decision, COLLEAGUE)
    await world.vote(decision, PCPG["county-director"])
    await world.vote(decision, PCPG["cluster-lead"], Choice.AGAINST)
    assert (await close(world, decision, CHAIR)).waiting_for == ("member",)
    assert await warns_of_possible_tie(world, meeting)
    (question,) = await world.parcels("alternate-noted")
    await world.do(answer_sending, AnswerSending, PCPG[seat], sending=question["data"]["sending"], sent=False)
    assert not await warns_of_possible_tie(world, meeting)
    await world.do(give_casting_vote, GiveCastingVote, CHAIR, decision=decision, choice=Choice.FOR)
    assert (await world.brief(decision)).outcome.result == "carried"


async def test_closing_does_not_warn_of_a_tie_if_the_rules_give_no_casting_vote(world):
    await voted(world)
    (question,) = await world.parcels("alternate-noted")
    assert not await warns_of_possible_tie(world, question["data"]["meeting"])


async def test_the_question_waits_on_the_members_own_page_until_it_is_answered(world):
    meeting = await gathered(world)
    await acts(world, meeting, "medicines")

    async def waits():
        found = await world.ask(home_of, HomeQuery, PEOPLE["medicines"])
        return [(one.subject, one.title) for one in found.waits if one.act == "meeting-alternate"]

    assert await waits() == [(await asked(world, "medicines"), f"Person {COLLEAGUE}")]
    await answers(world, "medicines")
    assert await waits() == []


async def test_only_the_member_says_whether_they_sent_them(world):
    meeting = await gathered(world)
    await acts(world, meeting, "medicines", by=SECRETARY)
    for other in (LEAD, SECRETARY, COLLEAGUE):
        refused(await answers(world, "medicines", by=other), "not-the-member", "3.2.2")


async def test_a_ratification_that_needs_an_unconfirmed_alternate_is_entered_once(world):
    decision = await carried(world, decision_class="ordinary", amount="")
    (meeting,) = [one.id for one in await world.look(lambda tx: tx.meetings(world.body))]
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, SEVEN[:4])
    await acts(world, meeting, "medicines")
    assert (await ratifies(world, decision)).awaits_deputy
    assert (await world.brief(decision)).ratification is None
    await answers(world, "medicines")
    assert (await world.brief(decision)).ratification.ratified
    assert await world.parcels("ratification-prompt") == []


@pytest.mark.parametrize("after_the_close", [True, False])
async def test_a_member_who_sent_nobody_stays_in_the_minutes_as_they_were(either, after_the_close):
    meeting = await gathered(either)
    await here(either, meeting, "medicines", PresenceState.APOLOGIES)
    await acts(either, meeting, "medicines")
    await acts(either, meeting, "third-sector", OTHER)
    steps = [lambda: answers(either, "medicines", sent=False), lambda: answers(either, "third-sector", sent=False)]
    steps.insert(0 if after_the_close else 2, lambda: end(either, meeting, taken=True))
    for step in steps:
        assert not isinstance(await step(), Refusal)
    said = [re.sub(r" \([^)]*\)", "", line) for line in await minuted(either, meeting)]  # Without their roles.
    assert f"Apologies: @{PEOPLE['medicines']}" in said
    assert any(line.startswith("Absent: ") and PEOPLE["third-sector"] in line for line in said)
    assert find_list("\n".join(said), "Present:") == "Present: @U01, @U02, @U03, @U04, @U05, @U06, @U07"
    assert len([line for line in said if line.startswith("Not counted: ") and "did not send this person" in line]) == 2
    assert (await look(either, meeting)).quorum.present == 7
