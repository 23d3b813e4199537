"""A meeting, live or written up, posts one summary, and one receipt for each person."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.delivery import mail_server, outbox
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.messages import ReceiptQuery, read_receipt
from bot.services.decisions.objections import Deny, ObjectToVote, deny, object_to_vote
from bot.text import words
from bot.views.messages import render
from bot.web.portal.reading import Reader
from storage.facts import Act
from storage.facts.around_meetings import Denies
from tests.services.meetings.helpers.write_up_messages import (
    HOLD,
    PER_MOTION,
    RECEIPT,
    SECOND,
    deliver,
    find,
    list_objections,
    text,
)
from tests.support.outside.post_room import open_post_room, text_of
from tests.support.services.deciding import TALKS
from tests.support.services.meeting_world import LEAD, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, TEAM
from tests.support.services.write_up_world import (
    MEMBERS,
    SPENDING,
    answer,
    enter_motion,
    finish_meeting,
    record_hands,
    start_write_up,
)

GP, DENTIST = PEOPLE["gp"], PEOPLE["dental"]


def list_sent(posts):
    return sorted((kind, to) for kind, to, _ in posts)


def expect(summary):
    return sorted([(summary, TALKS), *((RECEIPT, PEOPLE[seat]) for seat in ("lead", *MEMBERS))])


async def agree_motion(world, meeting):
    item = (await matters(world, meeting))[1].id
    return accepted(await put(world, meeting, SECRETARY, item, title="Car park", consensus="agreed")).decision


@pytest.mark.parametrize("delay", [SECOND, timedelta(days=2)])
async def test_closing_sends_one_summary_and_one_receipt_each(world, delay):
    meeting = await start_write_up(world, delay)
    voted = await enter_motion(world, meeting, against=["dental"], title="Flu clinics", is_in_slack=False)
    agreed = await agree_motion(world, meeting)
    assert await deliver(world) == ([], [])
    await finish_meeting(world, meeting)
    posts, _ = await deliver(world)
    assert list_sent(posts) == expect("meeting-over")
    for title in ("Flu clinics", "Car park"):
        assert title in text(find(posts, "meeting-over", TALKS))
    receipt = find(posts, RECEIPT, DENTIST)
    assert list_objections(receipt.blocks) == [voted, agreed]
    assert "Your vote: Against" in text(receipt)
    assert "present and agreeing" in text(receipt)
    assert "Against" not in receipt.text
    assert "Against" not in text(find(posts, RECEIPT, GP))
    world.now += HOLD
    assert await deliver(world) == ([], [])


@pytest.mark.parametrize(("extra", "is_live"), [(timedelta(), True), (SECOND, False)])
async def test_a_vote_in_slack_has_its_own_messages_and_is_offered_for_18_hours(world, extra, is_live):
    meeting = await start_write_up(world, timedelta(hours=18, microseconds=-1) + extra)  # Each act takes 1µs.
    await enter_motion(world, meeting)
    kinds = {message["kind"] for message in await world.parcels()}
    assert kinds & PER_MOTION == (PER_MOTION - {"counted"} if is_live else set())
    assert (RECEIPT in kinds) is not is_live


async def test_an_abandoned_write_up_is_announced_and_so_is_what_is_added_later(world):
    meeting = await start_write_up(world)
    await enter_motion(world, meeting, title="Flu clinics")
    world.now += HOLD - SECOND
    assert await deliver(world) == ([], [])
    world.now += SECOND
    posts, _ = await deliver(world)
    assert list_sent(posts) == expect("write-up-summary")
    assert "Flu clinics" in text(find(posts, "write-up-summary", TALKS))
    agreed = await agree_motion(world, meeting)
    await finish_meeting(world, meeting)
    posts, edits = await deliver(world)
    assert list_sent(posts) == expect("meeting-over")
    assert list_objections(find(posts, RECEIPT, GP).blocks) == [agreed]
    earlier = text(find(edits, "write-up-summary", TALKS))
    assert ("now in the meeting summary" in earlier, "Flu clinics" in earlier) == (True, False)


async def test_closing_with_nothing_new_turns_the_results_so_far_into_the_summary(world):
    meeting = await start_write_up(world)
    await enter_motion(world, meeting, title="Flu clinics")
    world.now += HOLD
    await deliver(world)
    await finish_meeting(world, meeting)
    posts, edits = await deliver(world)
    assert posts == []
    assert [kind for kind, to, _ in edits if to == TALKS] == ["meeting-over"]
    assert "Flu clinics" in text(find(edits, "meeting-over", TALKS))


async def test_a_vote_that_was_left_open_is_held_from_when_its_hands_are_recorded(world):
    decision = (await put(world, await start_write_up(world), SECRETARY)).decision
    world.now += HOLD
    await record_hands(world, decision)
    assert await deliver(world) == ([], [])
    world.now += HOLD
    posts, _ = await deliver(world)
    assert list_sent(posts) == expect("write-up-summary")


async def test_each_fact_can_be_objected_to_and_the_channel_hears(world):
    meeting = await start_write_up(world)
    voted, agreed = await enter_motion(world, meeting), await agree_motion(world, meeting)
    await finish_meeting(world, meeting)
    await deliver(world)
    accepted(await world.do(object_to_vote, ObjectToVote, DENTIST, decision=voted))
    accepted(await world.do(deny, Deny, DENTIST, decision=agreed, said=Denies.AGREEING))
    posts, edits = await deliver(world)
    assert [kind for kind, to in list_sent(posts) if to == TALKS] == ["count-denied", "vote-objected"]
    receipt = find(edits, RECEIPT, DENTIST)
    assert "You said the vote recorded for you is incorrect." in text(receipt)
    assert "You said you did not agree." in text(receipt)
    assert list_objections(receipt.blocks) == [voted, agreed]  # The first can be withdrawn there.


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_confirmation_is_posted_if_the_summary_has_gone(world, is_closed):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, **SPENDING)
    assert [message["to"] for message in await world.parcels("confirmation-request")] == [LEAD]
    assert [message["to"] for message in await world.parcels("result-notice")] == []
    if is_closed:
        await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", decision))
    assert [message["to"] for message in await world.parcels("result")] == ([TALKS] if is_closed else [])


async def test_an_item_that_is_made_confidential_leaves_the_summary(world):
    meeting = await start_write_up(world)
    item = (await matters(world, meeting))[0].id
    await enter_motion(world, meeting, title="Zebra")
    world.now += HOLD
    await deliver(world)
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=item, reason="Staffing"))
    _, edits = await deliver(world)
    assert "Zebra" not in str(find(edits, "write-up-summary", TALKS))
    receipt = find(edits, RECEIPT, GP)
    assert "Zebra" in text(receipt)
    assert "Zebra" not in receipt.text


async def test_the_longest_receipt_keeps_every_button(world):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, title="Flu clinics " * 10, **SPENDING)
    brief = await world.ask(read_receipt, ReceiptQuery, GP, meeting=meeting, batch=decision, reader=GP)
    item, (entry,) = next(item for item in brief.items if item.put), brief.own_entries
    motions = tuple(replace(item.put[0], decision=replace(item.put[0].decision, id=f"D{n}")) for n in range(30))
    entries = (replace(entry, decision=f"D{n}", for_seat=seat) for n in range(30) for seat in ("", "dental", "ahp"))
    brief = replace(brief, items=(replace(item, put=motions),), own_entries=tuple(entries))
    for language in ("en", "cy"):
        assert len(list_objections(render(RECEIPT, brief, {}, (words(language),)).blocks)) == 30


async def test_someone_without_slack_is_emailed_both_and_objects_on_their_page(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        world = room.world
        meeting = await start_write_up(world)
        await deliver(world)
        await room.move_outside(DENTIST)
        decision = await enter_motion(world, meeting, against=["dental"], title="Flu clinics")
        await room.deliver()
        emails = await room.deliver(hours=2)
        (summary,) = [text_of(email) for email in emails if email["Subject"].startswith("Results recorded so far")]
        (receipt,) = [text_of(email) for email in emails if email["Subject"].startswith("Check how")]
        assert "Flu clinics" in summary
        assert "Against" not in receipt
        await finish_meeting(world, meeting)
        assert [subject.partition(":")[0] for subject in await room.subjects()] == ["Meeting summary"]
        (message,) = await world.look(
            lambda tx: [m for m in tx.messages_to(DENTIST, world.body, None) if m.kind == RECEIPT]
        )
        reader = Reader(world.store, Act(team=TEAM, person=DENTIST, request="", via="web"), words())
        page = await reader.load(f"message/{message.id}")
        assert list_objections(page.view["blocks"]) == [decision]


async def test_a_receipt_names_the_item_of_a_motion_that_is_shown_by_its_wording(world):
    meeting = await start_write_up(world)
    await enter_motion(world, meeting, 1, text="No objections.")
    await finish_meeting(world, meeting)
    posts, _ = await deliver(world)
    assert "No objections Flu clinics · Carried" in text(find(posts, RECEIPT, GP))
