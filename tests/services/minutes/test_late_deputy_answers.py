"""A member answers about their deputy after the draft minutes have been sent."""

import pytest

from bot.handlers.core.meeting_answers import answer_sending_and_store, use_own_and_store
from bot.rules.facts.record import Choice
from bot.services.agenda.papers import CheckedFile
from bot.services.documents.minutes import read_contents
from bot.services.documents.own_minutes import UseOwnMinutes
from bot.services.meetings.alternate_confirmations import AnswerSending
from bot.services.participants.meeting_facts import MeetingQuery
from tests.services.meetings.helpers.meeting_told import end
from tests.services.minutes.stored_world import Held, approve, send, text
from tests.support.services.alternates.acting_here import acts
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import SEVEN, close, gathered, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY
from tests.support.services.write_up_world import enter_motion, finish_meeting
from tests.support.writers.uploaded import make_word

SENT, NOT_SENT, NO_VOTE = {"sent": True}, {"sent": False}, {"sent": True, "attends": True}


async def hold_with_deputy(world):
    """A motion is carried by 8 to 1, and would be carried without the deputy's vote."""
    meeting = await gathered(world, (*SEVEN, "third-sector"))
    await acts(world, meeting, "medicines")
    decision = (await put(world, meeting)).decision
    await world.votes(decision, ("lead", *SEVEN))
    await world.vote(decision, COLLEAGUE)
    await world.vote(decision, PEOPLE["third-sector"], Choice.AGAINST)
    await close(world, decision)
    await end(world, meeting, taken=True)
    return Held(meeting=meeting, decision=decision, open_item="", action="", interest="")


async def reply(world, answer):
    (question,) = await world.parcels("alternate-noted")
    sending = question["data"]["sending"]
    accepted(await world.do(answer_sending_and_store, AnswerSending, PEOPLE["medicines"], sending=sending, **answer))


@pytest.mark.parametrize(("answer", "votes"), [(SENT, 8), (NOT_SENT, 7), (NO_VOTE, 7)])
async def test_the_sent_draft_and_its_approval_follow_the_answer(world, answer, votes):
    held = await hold_with_deputy(world)
    await send(world, held)
    first = await text(world, held)
    assert ("(8 for, 1 against)" in first, "yet" in first) == (True, False)
    await reply(world, answer)
    draft = await text(world, held)
    await approve(world, held)
    for minutes in (draft, await text(world, held)):
        assert f"({votes} for, 1 against)" in minutes
        assert "yet" not in minutes


async def test_an_answer_after_approval_leaves_the_approved_figures(world):
    held = await hold_with_deputy(world)
    await send(world, held)
    await approve(world, held)
    await reply(world, NOT_SENT)
    assert "(8 for, 1 against)" in await text(world, held)


@pytest.mark.parametrize(("answer", "asked"), [(SENT, []), (NOT_SENT, [SECRETARY]), (NO_VOTE, [SECRETARY])])
async def test_the_secretary_is_asked_about_her_own_file_only_if_the_deputy_no_longer_counts(world, answer, asked):
    meeting = (await hold_with_deputy(world)).meeting
    _, contents = await world.ask(read_contents, MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    file = CheckedFile(title="Minutes", ending="docx", data=make_word("Carried by 8 to 1"))
    facts = {"meeting": meeting, "file": file, "confirmed": contents.name_confirmation(is_public=False)}
    accepted(await world.do(use_own_and_store, UseOwnMinutes, SECRETARY, **facts))
    await reply(world, answer)
    assert [message["to"] for message in await world.parcels("minutes-file-question")] == asked


@pytest.mark.parametrize(
    ("answer", "change"),
    [(SENT, ""), (NOT_SENT, "did not send the person recorded"), (NO_VOTE, "was sent to attend, not to vote")],
)
async def test_members_get_the_new_draft_if_the_answer_contradicts_the_one_they_have(world, answer, change):
    held = await hold_with_deputy(world)
    await send(world, held)
    await reply(world, answer)
    told = await Inbox(world, "minutes-redrafted").texts(PEOPLE["gp"])
    assert ["Draft 2 replaces" in message and change in message for message in told] == [True] * bool(change)
    assert change in await text(world, held)


async def test_an_answer_before_the_first_draft_is_no_correction(world):
    held = await hold_with_deputy(world)
    await reply(world, NOT_SENT)
    await send(world, held)
    assert await world.parcels("minutes-redrafted") == []
    assert "did not send the person recorded" not in await text(world, held)


@pytest.mark.parametrize(("answer", "is_counted"), [(SENT, True), (NOT_SENT, False), (NO_VOTE, False)])
async def test_both_receipts_say_if_the_deputys_hand_was_not_counted(world, answer, is_counted):
    meeting = await gathered(world, (*SEVEN, "third-sector"))
    await acts(world, meeting, "medicines")
    await enter_motion(world, meeting, is_in_slack=False)
    await finish_meeting(world, meeting)
    inbox = Inbox(world, "write-up-receipt")
    assert "voted on your behalf: For" in (await inbox.texts(PEOPLE["medicines"]))[0]
    await reply(world, answer)
    for reader, is_left_out in (
        (PEOPLE["medicines"], not is_counted),
        (COLLEAGUE, not is_counted),
        (PEOPLE["gp"], False),
    ):
        (receipt,) = await inbox.texts(reader)
        assert ("Not counted, because" in receipt) is is_left_out, receipt
