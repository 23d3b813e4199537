"""Who can object, how the secretary is led to the correction, and what everyone reads once it is settled."""

import pytest

from bot.services.corrections.drafts import AcceptObjection, accept_objection
from bot.services.decisions.objections import ObjectToVote, object_to_vote
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.text import words
from bot.views.votes.objections import counted
from storage.facts.around_meetings import Denies
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.conflicts.denying import is_stopped, says
from tests.services.corrections.helpers.next_meeting import approve, settle, start_next
from tests.services.corrections.helpers.objection_form import (
    DENTAL,
    GP,
    SILENT,
    accept_only_objection,
    hold_count,
    hold_vote,
    open_form,
)
from tests.services.corrections.helpers.posted_messages import THREE, hold_ratification
from tests.support.services.corrections.correcting import (
    TEN,
    confirm,
    correct,
    get_count,
    hold_meeting,
    list_told,
    read,
    save,
)
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import gathered
from tests.support.services.meetings.unnamed_counts import count, put_motion
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import SPENDING, audit, enter_motion, finish_meeting, start_write_up
from tests.support.views.reading import buttons
from tests.support.views.reading import read as read_blocks

KINDS = ("count-denied", "vote-objected", "write-up-receipt", "counted", "recorded-receipt")
UNTICKED = SEATS[10]


def numbers(motion, *figures):
    return ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=figures)


async def read_all(inbox, person):
    return "\n".join(await inbox.texts(person))


async def list_actions(inbox, person):
    return [control["action_id"] for message in await inbox.messages(person) for control in buttons(message.blocks)]


async def object_to_named_vote(world, has_hand):
    """Return a meeting, and a motion that is disputed because the GP says that they voted for."""
    if has_hand:
        meeting, motion = await hold_meeting(world, against=("gp", "dental"), is_signed=False)
        accepted(await world.do(object_to_vote, ObjectToVote, GP, decision=motion, claim="for"))
    else:
        meeting, motion = await hold_vote(world, ("dental",))
        accepted(await says(world, motion, "gp", claim="for"))
    return meeting, motion


@pytest.mark.parametrize("has_hand", [True, False])
async def test_the_secretary_is_led_to_the_correction_and_then_everyone_reads_that_it_was_made(world, has_hand):
    meeting, _ = await object_to_named_vote(world, has_hand)
    inbox = Inbox(world, *KINDS)
    (told,) = await inbox.messages(SECRETARY)
    assert "says that they voted for." in await read_all(inbox, SECRETARY)
    assert "voted for" not in told.text + await read_all(inbox, CHANNEL)
    assert (buttons(told.blocks)[0]["action_id"], buttons(told.blocks)[0]["value"]) == ("correct.open", meeting)
    assert "correct.open" not in await list_actions(inbox, CHANNEL)
    assert "A correction to the minutes, or the next meeting, can settle this." in await read_all(inbox, CHANNEL)
    await accept_only_objection(world, meeting)
    for reader in (CHANNEL, SECRETARY):
        text = await read_all(inbox, reader)
        assert "The record was corrected after" in text
        assert "now says" not in text
    assert "correct.open" not in await list_actions(inbox, SECRETARY)
    assert "The record was corrected after your objection." in await read_all(inbox, GP)


async def test_a_members_own_notice_gives_the_corrected_record(world):
    meeting, motion = await object_to_named_vote(world, has_hand=False)
    await accept_only_objection(world, meeting)
    notice = counted(await world.brief(motion, GP), {"meeting": meeting, "by": SECRETARY, "how": "silent"}, words())
    text = "\n".join(read_blocks(notice.blocks))
    assert "Your vote is recorded as For." in text
    assert "not voting" not in text
    assert "For" not in notice.text


@pytest.mark.parametrize("has_hand", [True, False])
async def test_an_overruled_objection_is_not_called_withdrawn_or_upheld(world, has_hand):
    meeting, _ = await object_to_named_vote(world, has_hand)
    await start_next(world, meeting)
    accepted(await settle(world, meeting, accepts=False, votes=6))
    assert "and kept the record." in await read_all(Inbox(world, *KINDS), CHANNEL)


async def test_someone_who_was_right_about_the_count_is_told(world):
    meeting, motion = await hold_count(world, 9, 3)
    accepted(await says(world, motion, "gp", claim="count"))
    assert await correct(world, meeting, numbers(motion, 8, 4, 0))
    accepted(await confirm(world, meeting))
    assert await list_told(world, "record-corrected") == [GP]
    assert "The record was corrected after" in await read_all(Inbox(world, *KINDS), CHANNEL)


@pytest.mark.parametrize(
    ("claim", "figures", "is_asked"),
    [
        ("", (8, 2, 0), False),
        ("", (8, 0, 2), False),
        ("abstain", (8, 1, 1), False),
        ("", (9, 1, 0), True),
        ("abstain", (8, 2, 0), True),
        ("", (8, 0, 0), True),
    ],
)
async def test_numbers_need_the_objector_unless_they_fit_her_claim_and_go_her_way(world, claim, figures, is_asked):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    motion = await put_motion(world, meeting, consensus="agreed", **SPENDING)
    await finish_meeting(world, meeting)
    assert (await says(world, motion, "gp", claim=claim)).disputed
    assert await correct(world, meeting, numbers(motion, *figures))
    assert (await read(world, meeting)).waiting.preview.set_aside == ((GP,) if is_asked else ())
    accepted(await confirm(world, meeting))
    if not is_asked:
        assert ((await get_count(world, motion))[0], await is_stopped(world, motion)) == ("lost", False)
        assert (await read(world, meeting)).options.objections == ()


@pytest.mark.parametrize(
    ("against", "claim", "is_disputed"),
    [(3, "for", False), (2, "for", True), (1, "for", False), (2, "against", False), (2, "none", False)],
)
async def test_a_member_who_was_not_ticked_can_object_and_that_alone_carries_nothing(
    world, against, claim, is_disputed
):
    _, motion = await hold_meeting(world, against=TEN[:against], is_signed=False)
    before = await get_count(world, motion)
    text, labels = await open_form(world, motion, PEOPLE[UNTICKED])
    assert "You’re not recorded as present" in text
    assert labels == ["I voted for", "I voted against", "I abstained", SILENT]
    assert (await says(world, motion, UNTICKED, Denies.ABSENT)).errors
    assert (await says(world, motion, UNTICKED, claim=claim)).disputed is is_disputed
    assert await get_count(world, motion) == before
    assert not (await says(world, motion, UNTICKED, Denies.NOTHING)).disputed


@pytest.mark.parametrize("is_at_next_meeting", [False, True])
async def test_one_tap_adds_an_unticked_member_and_their_vote(world, tmp_path, is_at_next_meeting):
    meeting, motion = await hold_meeting(world, against=TEN[:2], is_signed=False)
    accepted(await says(world, motion, UNTICKED, claim="for"))
    if is_at_next_meeting:
        await start_next(world, meeting)
        accepted(await settle(world, meeting, accepts=True, votes=6))
    else:
        await accept_only_objection(world, meeting)
    assert ((await get_count(world, motion))[1:], await is_stopped(world, motion)) == ((9, 2), False)
    assert await audit(world, tmp_path) == ""


async def test_a_member_who_was_left_out_gets_a_receipt_unless_they_sent_apologies(world):
    meeting = await start_write_up(world, seats=TEN)
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={SEATS[11]: "apologies"}))
    await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    inbox = Inbox(world, *KINDS)
    (receipt,) = await inbox.texts(PEOPLE[UNTICKED])
    assert "Check how you were recorded" in receipt
    assert "You’re not recorded as present when this was decided." in receipt
    assert await list_actions(inbox, PEOPLE[UNTICKED]) == ["vote.object"]
    assert await inbox.texts(PEOPLE[SEATS[11]]) == []


async def test_each_objector_is_told_of_their_own_corrected_vote(world):
    meeting, motion = await hold_meeting(world, against=TEN[:2], is_signed=False)
    accepted(await world.do(object_to_vote, ObjectToVote, GP, decision=motion, claim="for"))
    accepted(await says(world, motion, UNTICKED, claim="against"))
    for objection in (await read(world, meeting)).options.objections:
        accepted(await world.do(accept_objection, AcceptObjection, SECRETARY, meeting=meeting, key=objection.key))
    assert (await save(world, meeting)).is_waiting
    accepted(await confirm(world, meeting))
    inbox = Inbox(world, "record-corrected")
    first, second = await read_all(inbox, GP), await read_all(inbox, PEOPLE[UNTICKED])
    assert ("For: " in first, "Against: " in first) == (True, False)
    assert ("For: " in second, "Against: " in second) == (False, True)


async def test_ticking_a_member_does_not_lose_the_hand_that_a_count_without_names_may_lack(world):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    motion = await put_motion(world, meeting, **SPENDING)
    accepted(await count(world, motion, 8, 2))
    await finish_meeting(world, meeting)
    assert (await says(world, motion, UNTICKED, claim="for")).disputed
    (objection,) = (await read(world, meeting)).options.objections
    accepted(await world.do(accept_objection, AcceptObjection, SECRETARY, meeting=meeting, key=objection.key))
    if (await save(world, meeting)).is_waiting:
        accepted(await confirm(world, meeting))
    assert await is_stopped(world, motion)
    assert await correct(world, meeting, numbers(motion, 9, 2, 0))
    accepted(await confirm(world, meeting))
    assert ((await get_count(world, motion))[1:], await is_stopped(world, motion)) == ((9, 2), False)


async def test_a_member_who_was_not_ticked_for_a_ratification_can_object(world, tmp_path):
    _, decision = await hold_ratification(world, present=11, against=THREE, voted=True, ratified=False)
    assert (await open_form(world, decision, PEOPLE[SEATS[11]]))[1][0] == "I voted for"
    accepted(await says(world, decision, SEATS[11], claim="for"))
    assert await is_stopped(world, decision)
    assert (await get_count(world, decision))[0] == "not-ratified"
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("has_names", [True, False])
async def test_approved_minutes_offer_no_objection_and_say_why(world, has_names):
    meeting, motion = await (hold_meeting(world) if has_names else hold_count(world, 9, 3))
    inbox = Inbox(world, *KINDS)
    assert "vote.object" in await list_actions(inbox, DENTAL)
    await start_next(world, meeting)
    accepted(await approve(world, meeting))
    assert "vote.object" not in await list_actions(inbox, DENTAL)
    for person in (DENTAL, PEOPLE[UNTICKED]):
        text, labels = await open_form(world, motion, person)
        assert ("The record is final, because the meeting’s minutes have been approved" in text, labels) == (True, [])


async def test_a_meetings_receipt_says_that_an_objection_was_upheld_and_loses_its_button_on_approval(world):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN)
    motion = await put_motion(world, meeting, consensus="agreed", **SPENDING)
    await finish_meeting(world, meeting)
    inbox = Inbox(world, "write-up-receipt")
    accepted(await says(world, motion, "gp"))
    assert await correct(world, meeting, numbers(motion, 8, 2, 0))
    accepted(await confirm(world, meeting))
    assert "The record was corrected after your objection." in await read_all(inbox, GP)
    assert await list_actions(inbox, GP) == ["vote.object"]
    await start_next(world, meeting)
    accepted(await approve(world, meeting))
    assert await list_actions(inbox, GP) == []
