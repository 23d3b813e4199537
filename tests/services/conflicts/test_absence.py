"""A member's "I was absent" applies to everything that the meeting decided. A cluster's quorum is 6 (clause 5.2)."""

from datetime import timedelta

import pytest

from bot.services.briefs.documents import DocumentQuery, document
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.objections import ObjectToVote, WithdrawObjection, object_to_vote, withdraw_objection
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.text import words
from bot.views.papers.downloads import drawn
from bot.views.votes.objections import render_objection
from storage.facts.around_meetings import Denies
from tests.services.conflicts.denying import MONEY, hands, is_stopped, says
from tests.services.meetings.helpers.everybody_heard import sits
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, SEVEN, add, close, gathered, here, matters, put
from tests.support.services.meetings.following import carried, ratifies, signs
from tests.support.services.world import CHANNEL, MEETING, PEOPLE, SECRETARY, SIGNATORY
from tests.support.views.papers.reading import lines

FIVE = SEVEN[:5]
"""With the Lead, exactly a quorum."""


async def move(world, meeting, title, **changes):
    await add(world, meeting, by="lead", title=title)
    item = next(item.id for item in await matters(world, meeting) if item.title == title)
    motion = {"title": title, "text": f"That we arrange {title}.", "consensus": "agreed", **changes}
    return (await put(world, meeting, item=item, **motion)).decision


async def agree_twice(world, seats=FIVE, **second):
    meeting = await gathered(world, seats)
    return meeting, await move(world, meeting, "parking"), await move(world, meeting, "training", **second)


async def list_announced(world):
    return [message["decision"] for message in await world.parcels("count-denied") if message["to"] == CHANNEL]


async def test_neither_of_two_motions_stands_without_the_sixth_member(either):
    world = either
    _, first, second = await agree_twice(world, **MONEY)
    await signs(world, second)
    await says(world, first, "gp", Denies.ABSENT, words="I was at the parking appeal.")
    assert [await is_stopped(world, decision) for decision in (first, second)] == [True, True]
    (post,) = await Inbox(world, "count-denied").texts(CHANNEL)
    assert f"This also affects {(await world.brief(second)).decision.ref}." in post
    assert post.count("absent") == 1
    assert sorted((notice["to"], notice["decision"]) for notice in await world.parcels("signed-disputed")) == sorted(
        (reader, second) for reader in (CHANNEL, LEAD, *(PEOPLE[seat] for seat in FIVE), SIGNATORY)
    )
    assert [denial.words for denial in (await world.brief(second)).dispute.denials] == [""], "It may be confidential."
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_result_that_stands_notes_the_absence_without_another_message(world):
    _, first, second = await agree_twice(world, SEVEN)
    await says(world, first, "gp", Denies.ABSENT)
    assert await list_announced(world) == [first]
    assert not await is_stopped(world, second)
    await says(world, second, "dental", Denies.ABSENT)
    assert [await is_stopped(world, decision) for decision in (first, second)] == [True, True]


@pytest.mark.parametrize("answer", [Denies.NOTHING, Denies.AGREEING])
async def test_saying_that_they_were_present_withdraws_it_for_the_whole_meeting(world, answer):
    meeting, first, second = await agree_twice(world)
    await says(world, first, "gp", Denies.ABSENT)
    await says(world, second, "gp", answer)
    assert (await world.brief(first)).dispute is None
    assert await is_stopped(world, second) is (answer is Denies.AGREEING)
    assert not await is_stopped(world, await move(world, meeting, "signage"))


async def test_disagreeing_applies_to_one_motion_and_a_later_absence_does_not_release_it(world):
    _, first, second = await agree_twice(world, SEVEN)
    await says(world, first, "gp")
    assert (await world.brief(second)).dispute is None
    await says(world, second, "gp", Denies.ABSENT)
    assert await is_stopped(world, first)


@pytest.mark.parametrize("checks_in", [False, True])
async def test_it_applies_to_later_motions_until_the_member_checks_in(world, checks_in):
    meeting = await gathered(world, FIVE)
    first = await move(world, meeting, "parking")
    await says(world, first, "gp", Denies.ABSENT)
    world.now += timedelta(minutes=5)
    if checks_in:
        await here(world, meeting, "gp")
    assert await is_stopped(world, await move(world, meeting, "training")) is not checks_in
    assert await is_stopped(world, first)


@pytest.mark.parametrize("ratified_first", [True, False])
async def test_it_applies_to_a_ratification(world, ratified_first):
    earlier = await carried(world)
    await signs(world, earlier)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, LEAD, FIVE, MEETING)
    if ratified_first:
        await ratifies(world, earlier)
    await says(world, await move(world, meeting, "parking"), "gp", Denies.ABSENT)
    if not ratified_first:
        await ratifies(world, earlier)
    assert (await world.brief(earlier)).outcome.waiting_for == {"ratification"}
    assert await is_stopped(world, earlier)
    told = sorted(notice["to"] for notice in await world.parcels("signed-disputed"))
    assert told == sorted([CHANNEL, *PEOPLE.values(), SECRETARY, SIGNATORY])
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_the_meetings_message_in_the_channel_follows_a_ratification(world):
    earlier, inbox = await carried(world), Inbox(world, "meeting-panel")

    async def read_status():
        (panel,) = await inbox.texts(CHANNEL)
        return next(line for line in panel.splitlines() if "For ratification" in line).rpartition("– ")[2]

    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await sits(world, meeting, LEAD, FIVE, MEETING)
    await ratifies(world, earlier)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert await read_status() == "ratified, awaiting signature"
    await signs(world, earlier)
    assert await read_status() == "ratified"
    await says(world, earlier, "gp", Denies.ABSENT)
    assert await read_status() == "disputed"
    await says(world, earlier, "gp", Denies.NOTHING)
    assert await read_status() == "ratified"


@pytest.mark.parametrize("is_personal", [False, True])
async def test_it_covers_a_recorded_hand_but_never_a_personal_vote(world, is_personal):
    """Seven in favour are exactly enough."""
    _, first, second = await agree_twice(world, SEVEN, consensus="vote")
    if is_personal:
        await world.votes(second, ["gp"])
    assert (await hands(world, second, LEAD)).result == "carried"
    await says(world, first, "gp", Denies.ABSENT)
    assert await is_stopped(world, second) is not is_personal
    assert ((await world.brief(second)).dispute is None) is is_personal


async def test_a_member_whose_hand_was_recorded_can_say_that_they_were_absent(world):
    _, first, second = await agree_twice(world, consensus="vote")
    await hands(world, second, LEAD)
    assert "I was absent" in str(render_objection(await world.brief(second, reader=PEOPLE["gp"]), words("en")))
    await world.do(object_to_vote, ObjectToVote, PEOPLE["gp"], decision=second, was_absent=True)
    assert await is_stopped(world, first)
    await world.do(withdraw_objection, WithdrawObjection, PEOPLE["gp"], decision=second)
    assert [(await world.brief(decision)).dispute for decision in (first, second)] == [None, None]


async def test_a_personal_vote_counts_although_the_member_had_said_that_they_were_absent(world):
    meeting = await gathered(world)
    decision = await move(world, meeting, "parking", consensus="vote")
    await hands(world, decision)
    await world.do(object_to_vote, ObjectToVote, PEOPLE["gp"], decision=decision, was_absent=True)
    await world.votes(decision, ["gp"])
    assert (await close(world, decision)).result == "carried"
    assert not await is_stopped(world, decision)


@pytest.mark.parametrize("is_decided_first", [True, False])
async def test_a_member_recorded_as_leaving_who_stayed_and_disagreed_disputes_later_motions(world, is_decided_first):
    """They are told only once, and the notice says that their correction covers later decisions."""
    meeting = await gathered(world)
    before = await move(world, meeting, "signage")
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"gp": "left"})
    first = await move(world, meeting, "parking")
    second = await move(world, meeting, "training") if is_decided_first else None
    await says(world, first, "gp")
    second = second or await move(world, meeting, "training")
    assert [await is_stopped(world, decision) for decision in (before, first, second)] == [False, True, True]
    await says(world, first, "gp", Denies.NOTHING)
    assert not await is_stopped(world, second)


@pytest.mark.parametrize("is_sent", [False, True])
@pytest.mark.parametrize(("seats", "is_quorum_disputed"), [(FIVE, True), (SEVEN, False)])
async def test_the_draft_minutes_say_that_the_attendance_is_disputed(world, is_sent, seats, is_quorum_disputed):
    meeting, first, _ = await agree_twice(world, seats)
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    if is_sent:
        await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting)

    async def read():
        brief = await world.ask(document, DocumentQuery, SECRETARY, document="minutes", body=world.body, about=meeting)
        return "\n".join(lines(drawn(brief, words("en"))))

    await says(world, first, "gp", Denies.ABSENT)
    text = await read()
    assert f"The attendance is disputed: Person {PEOPLE['gp']} may have been absent." in text
    assert ("would not have been quorate" in text) is is_quorum_disputed
    await says(world, first, "gp", Denies.NOTHING)
    assert "disputed" not in await read()


async def test_accepting_that_they_missed_a_later_motion_does_not_withdraw_it(world):
    meeting = await gathered(world, FIVE)
    first = await move(world, meeting, "parking")
    await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"gp": "left"})
    await here(world, meeting, SEVEN[5])
    second = await move(world, meeting, "training")
    await says(world, first, "gp", Denies.ABSENT)
    await says(world, second, "gp", Denies.NOTHING)
    assert await is_stopped(world, first)
