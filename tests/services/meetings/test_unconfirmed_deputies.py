"""A deputy whom someone else records counts on a ratification and on approving minutes, but makes neither final.

The cluster has 12 members. Its quorum is 6, and a vote on spending needs 9 in favour (3.2.2, 3.2.4).
"""

from datetime import timedelta

import pytest

from bot.evidence.verifier.write_ups import WriteUps
from bot.rules.facts.record import Choice
from bot.rules.forecast.ratification import count_votes
from bot.services.checks.fields import FieldErrors
from bot.services.corrections.late_entries import answer_sending_and_release
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.participants.attendance import doubted
from bot.services.results import roll
from bot.services.shared_writes.confirmations import map_other_entries
from bot.text import words
from bot.views.decisions.result import result as result_card
from bot.views.meetings.apologies import noted
from bot.views.minutes.write_ups import render_refused
from storage.facts import ItemKind, ItemState
from tests.services.meetings.helpers.everybody_heard import sits
from tests.services.meetings.helpers.ratification_interests import item_of, records
from tests.services.meetings.helpers.ratification_roll import convene
from tests.services.meetings.helpers.unconfirmed_deputies import ALSO_AWAY, AWAY, close, meet
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers, asked
from tests.support.services.alternates.naming import meeting as next_meeting
from tests.support.services.corrections.correcting import confirm, correct, never_there, voted, was_there
from tests.support.services.deciding import adopt, casting_terms
from tests.support.services.meeting_world import LEAD, gathered, look
from tests.support.services.meetings.recorded_nominations import read_minutes
from tests.support.services.meetings.roll import assert_verifies, name_deputy
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import MEETING, OTHER, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import audit, get_result

WAITING, RATIFIED, REFUSED = ("carried", "ratification", "signature"), ("carried", "signature"), ("not-ratified",)


async def count(world, decision):
    brief = await world.brief(decision)
    votes = count_votes(brief.terms, brief.ratification.vote)
    return votes[Choice.FOR], votes[Choice.AGAINST]


async def verify(world, tmp_path):
    await assert_verifies(world)
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("members", "is_counted", "sent", "before", "after", "votes"),
    [
        (5, False, True, WAITING, RATIFIED, 6),
        (5, False, False, WAITING, WAITING, None),
        (6, False, False, RATIFIED, RATIFIED, 6),
        (8, True, True, WAITING, RATIFIED, 9),
        (8, True, False, WAITING, REFUSED, 8),
        (9, True, True, RATIFIED, RATIFIED, 10),
    ],
)
async def test_a_ratification_waits_only_if_it_depends_on_the_deputy(
    world, tmp_path, *, members, is_counted, sent, before, after, votes
):
    decision, meeting = await meet(world, members)
    assert (await records(world, decision, voted=is_counted)).awaits_deputy is (before == WAITING)
    await close(world, meeting)
    assert await get_result(world, decision) == before
    assert await world.look(lambda tx: map_other_entries(tx, meeting)) == {}, "No one can answer for the member."
    assert ("awaits confirmation by a second person" in await read_minutes(world, meeting)) is (before == WAITING)
    accepted(await answers(world, AWAY, sent=sent))
    assert await get_result(world, decision) == after
    assert votes is None or await count(world, decision) == (votes, 0)
    await verify(world, tmp_path)


@pytest.mark.parametrize("sent", [True, False])
async def test_an_instructed_vote_counts_whether_or_not_the_member_sent_the_deputy(world, sent):
    decision, _ = await meet(world, 9, Choice.AGAINST)
    await records(world, decision, voted=True)
    await answers(world, AWAY, sent=sent)
    assert await count(world, decision) == (9, 1)


async def test_a_deputy_makes_no_consensus_over_an_instructed_vote_against(world):
    decision, _ = await meet(world, 7, Choice.AGAINST)
    assert isinstance(await records(world, decision), FieldErrors)


async def test_a_consensus_falls_if_the_deputy_who_made_its_quorum_was_not_sent(world):
    decision, meeting = await meet(world, 5)
    assert (await records(world, decision)).awaits_deputy
    assert "atified" in repr(noted(await look(world, meeting), {"sending": await asked(world, AWAY)}, words()))
    await answers(world, AWAY, sent=False)
    brief, (notice,) = await look(world, meeting), await world.parcels("write-up-refused")
    assert "did not send" in repr(render_refused(brief, notice["data"], words()))
    assert [row.item.state for row in brief.items if row.item.kind is ItemKind.RATIFICATION] == [ItemState.ACCEPTED]


async def test_a_deputy_who_was_sent_only_to_attend_has_no_vote(world, tmp_path):
    decision, _ = await meet(world, 8)
    await records(world, decision, voted=True)
    reply = {"sending": await asked(world, AWAY), "sent": True, "attends": True}
    await world.do(answer_sending_and_release, AnswerSending, PEOPLE[AWAY], **reply)
    assert (await get_result(world, decision), await count(world, decision)) == (REFUSED, (8, 0))
    await verify(world, tmp_path)


@pytest.mark.parametrize(
    ("members", "first", "between"), [(4, True, WAITING), (5, True, RATIFIED), (5, False, WAITING)]
)
async def test_two_deputies(world, tmp_path, members, first, between):
    decision, meeting = await meet(world, members)
    await acts(world, meeting, ALSO_AWAY, OTHER)
    await records(world, decision)
    await close(world, meeting)
    await answers(world, AWAY, sent=first)
    assert await get_result(world, decision) == between
    await answers(world, ALSO_AWAY)
    assert await get_result(world, decision) == RATIFIED
    await verify(world, tmp_path)


async def test_a_waiting_ratification_names_the_member_and_goes_to_the_next_meeting(world):
    decision, meeting = await meet(world, 5)
    await records(world, decision)
    await close(world, meeting)
    assert "to say whether they sent" in str(result_card(await world.brief(decision), words()).blocks)
    await world.meets(later := MEETING + timedelta(days=30))
    following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await sits(world, following, seats=SEATS[1:7], at=later)
    assert (await item_of(world, following)).decision == decision
    accepted(await records(world, decision, ratified=False))
    await answers(world, AWAY)
    assert await get_result(world, decision) == REFUSED


@pytest.mark.parametrize(("against", "ratified"), [(SEATS[4:8], True), ((*SEATS[4:8], AWAY), False)])
async def test_a_vote_that_is_tied_without_the_deputy_is_taken_again(world, against, ratified):
    terms, fill = casting_terms()
    del terms["confirmation"]
    await adopt(world, terms, seats=PEOPLE, fill=fill)
    decision = await world.opened(decision_class="ordinary", amount="", text="That we meet monthly.")
    await world.votes(decision, SEATS)
    await world.close(decision)
    meeting = await next_meeting(world)
    await convene(world, meeting, 8)
    await acts(world, meeting, AWAY)
    assert (await records(world, decision, ratified=ratified, voted=True, against=tuple(against))).awaits_deputy
    await answers(world, AWAY, sent=False)
    assert (await world.brief(decision)).ratification is None
    assert (await item_of(world, meeting)).state is ItemState.ACCEPTED


async def test_a_second_person_confirms_if_the_member_names_the_deputy_instead_of_answering(world):
    decision, meeting = await meet(world, 5)
    await records(world, decision)
    await name_deputy(world, meeting, AWAY)
    accepted(await acts(world, meeting, AWAY))
    assert await world.look(lambda tx: map_other_entries(tx, meeting))


async def test_a_refusal_stops_spending_until_the_deputy_is_denied(world):
    decision, _ = await meet(world, 5)
    assert (await records(world, decision, ratified=False)).awaits_deputy
    assert await world.parcels("not-ratified")
    assert not await world.parcels("result-corrected")
    await answers(world, AWAY, sent=False)
    assert await world.parcels("result-corrected")


async def test_a_correction_that_makes_the_deputy_decisive_waits_for_the_member(world, tmp_path):
    decision, meeting = await meet(world, 6)
    await records(world, decision)
    await close(world, meeting)
    assert await correct(world, meeting, never_there(SEATS[4]))
    accepted(await confirm(world, meeting))
    assert await get_result(world, decision) == WAITING
    assert await world.look(lambda tx: map_other_entries(tx, meeting)) == {}
    await answers(world, AWAY)
    assert list(await world.look(lambda tx: map_other_entries(tx, meeting))) != []
    await verify(world, tmp_path)


async def test_a_deputy_who_was_denied_meanwhile_does_not_give_an_answer_its_quorum_back(world, tmp_path):
    decision, meeting = await meet(world, 6)
    await records(world, decision)
    await close(world, meeting)
    assert await correct(world, meeting, never_there(SEATS[3]), never_there(SEATS[4]))
    accepted(await confirm(world, meeting))
    await answers(world, AWAY, sent=False)
    assert not await correct(world, meeting, was_there(SEATS[3]))
    assert await get_result(world, decision) == WAITING
    assert await correct(world, meeting, was_there(SEATS[4]))
    accepted(await confirm(world, meeting))
    assert await count(world, decision) == (6, 0)
    await verify(world, tmp_path)


async def test_a_correction_counts_a_deputy_whom_an_earlier_release_left_out(world, tmp_path, monkeypatch):
    decision, meeting = await meet(world, 9)
    with monkeypatch.context() as released:
        released.setattr(roll, "not_sent", lambda rows: {(row.seat, row.person) for row in doubted(rows)})
        await records(world, decision, voted=True)
    await close(world, meeting)
    await answers(world, AWAY)
    assert await count(world, decision) == (9, 0)
    if await correct(world, meeting, voted(decision, **{AWAY: Choice.FOR})):
        accepted(await confirm(world, meeting))
    assert await count(world, decision) == (10, 0)
    await verify(world, tmp_path)


@pytest.mark.parametrize(
    ("members", "by", "sent", "before", "after"),
    [
        (5, LEAD, True, "draft", "approved"),
        (5, LEAD, False, "draft", "draft"),
        (5, SECRETARY, True, "draft", "draft"),
        (6, LEAD, False, "approved", "approved"),
    ],
)
async def test_approving_minutes_waits_only_if_the_quorum_needs_the_deputy(
    world, tmp_path, *, members, by, sent, before, after
):
    earlier = await gathered(world)
    await close(world, earlier)
    await world.do(send_minutes, SendMinutes, LEAD, meeting=earlier)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
    await convene(world, meeting, members)
    await acts(world, meeting, AWAY)
    assert (await world.do(approve_minutes, ApproveMinutes, by, meeting=earlier)).awaits_deputy is (before == "draft")
    await close(world, meeting)
    assert (await look(world, earlier)).sitting.minutes == before
    assert await world.look(lambda tx: map_other_entries(tx, meeting)) == {}
    await answers(world, AWAY, sent=sent)
    assert (await look(world, earlier)).sitting.minutes == after
    assert list(await world.look(lambda tx: map_other_entries(tx, meeting))) == [LEAD] * (by == SECRETARY)
    await verify(world, tmp_path)


@pytest.mark.parametrize("event", ["write-up:released", "write-up:confirmed", "ratification:recorded"])
def test_the_verifier_rejects_an_outcome_whose_deputy_was_not_confirmed(event):
    write_ups = WriteUps()
    data = {"entry": "e", "meeting": "m", "about": "d", "decision": "d", "by": SECRETARY, "deputies": [AWAY]}
    logged = {"data": data, "actor": {"user": LEAD}}
    assert write_ups.add("slack:write-up:to-confirm", logged) == []
    assert "deputy" in write_ups.add(f"slack:{event}", logged)[0]
