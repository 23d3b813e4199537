"""A reviewer has one request for an agenda item and its motion, and no motion passes on its item's review."""

import pytest

from bot.message_loading import load_message_data
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.checks.visibility import WITHHELD
from bot.services.decisions.opening import AnswerMatterQuestion, answer_matter_question
from bot.services.participants.decision_roles import SECRETARIAT
from bot.text import words
from bot.views.confidential_messages import render_to_keep
from storage.facts import OutboxMessage
from tests.services.corrections.helpers.slip_joins import start
from tests.services.duties.owing import owed
from tests.support.services import meeting_world as m
from tests.support.services.corrections.correcting import LEAD, draft, get_count
from tests.support.services.corrections.slips import never_put
from tests.support.services.inbox import Inbox
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, SECRETARY, TEAM
from tests.support.services.write_up_world import record_hands

ITEM, MOTION = "Equipment", "That we borrow a scanner"
REPLACED = "This request has been replaced by a later message."


async def add_item(world):
    """Return an item in which someone is ruled out, and a new one that the secretary says is a different matter."""
    meeting, first, _ = await start(world)
    added = accepted(await m.add(world, meeting, SECRETARY, ITEM, same_matter={first.matter: "different"}))
    return first, added.item


async def enter(world, first, item, title=MOTION):
    form = {"title": title, "text": f"{title}.", "same_matter": {first.matter: "different"}}
    motion = accepted(await m.put(world, first.meeting, SECRETARY, item, **form)).decision
    await record_hands(world, motion)
    return motion


async def map_tasks(world):
    return {task.title: task.subject for task in (await owed(world)).values() if task.name == "same-matter"}


async def review(world, question, *, same=False):
    accepted(await world.do(answer_matter_question, AnswerMatterQuestion, LEAD, question=question, same=same))


@pytest.mark.parametrize("same", [False, True])
async def test_the_review_of_a_motion_includes_that_of_its_item(either, same):
    first, item = await add_item(either)
    inbox = Inbox(either, "matter-question")
    await inbox.deliver()
    motion = await enter(either, first, item)
    earlier, request = await inbox.texts(LEAD)
    assert earlier == REPLACED
    assert all(title in request for title in (first.title, ITEM, MOTION))
    tasks, count = await map_tasks(either), await get_count(either, motion)
    assert list(tasks) == [MOTION]
    await review(either, tasks[MOTION], same=same)
    assert not await either.look(lambda tx: tx.open_matter_questions(either.body))
    assert await either.look(lambda tx: tx.item(item).matter == first.matter) is same
    assert await get_count(either, motion) == count


async def test_no_answer_covers_a_motion_that_it_did_not_show(world):
    first, item = await add_item(world)
    question = (await map_tasks(world))[ITEM]
    await enter(world, first, item)
    await enter(world, first, item, "That we hire a van")
    await review(world, question)
    await review(world, (await map_tasks(world))["That we hire a van"])
    assert list(await map_tasks(world)) == [MOTION]


async def test_the_item_is_asked_about_again_if_its_motion_is_removed(world):
    first, item = await add_item(world)
    inbox = Inbox(world, "matter-question")
    motion = await enter(world, first, item)
    assert len(await inbox.texts(LEAD)) == 1
    assert (await draft(world, first.meeting, never_put(motion))).is_saved
    assert list(await map_tasks(world)) == [ITEM]
    assert await inbox.actions(LEAD) == ["matter.same", "matter.different"]


@pytest.mark.parametrize("is_earlier", [False, True])
async def test_the_task_and_its_message_name_nothing_if_either_matter_is_confidential(world, is_earlier):
    first, item = await add_item(world)
    accepted(
        await world.do(keep_confidential, KeepConfidential, LEAD, item=first.id if is_earlier else item, reason="Pay")
    )
    assert list(await map_tasks(world)) == [WITHHELD]
    (row,) = await world.parcels("matter-question")
    message = OutboxMessage(team=TEAM, id="M0", body=world.body, **row)
    kept = render_to_keep(message, (await load_message_data(world.store, message))[0], (words(),))
    assert [part in str(kept) for part in (first.title, ITEM, "message.open")] == [False, False, True]


async def test_no_one_reviews_their_own_answer_about_an_item_by_reviewing_its_motion(world):
    first, item = await add_item(world)
    inbox = Inbox(world, "matter-question")
    await inbox.deliver()
    await write(world, lambda tx: tx.name_officer(world.body, SECRETARIAT, COLLEAGUE))
    form = {"title": MOTION, "text": f"{MOTION}.", "same_matter": {first.matter: "different"}}
    accepted(await m.put(world, first.meeting, COLLEAGUE, item, **form))
    question = (await map_tasks(world))[MOTION]
    accepted(await world.do(answer_matter_question, AnswerMatterQuestion, SECRETARY, question=question, same=False))
    assert list(await map_tasks(world)) == [ITEM]
    assert ["matter.same" in str(message.blocks) for message in await inbox.messages(LEAD)] == [False, False, True]
