"""A restore keeps an open vote's safeguards, or tells people that they were lost."""

import pytest

from bot.delivery import outbox
from bot.rules.facts.record import Choice
from bot.services.bodies.erasure import ErasePaper, erase_paper
from bot.services.results.how_reached import list_changed_papers
from bot.services.votes.proxies import AnswerProxy, CastForProxy, GiveProxy, answer_proxy, cast_for_proxy, give_proxy
from tests.operating.helpers.restore_changes import open_world, read_notices
from tests.support.databases import new_database
from tests.support.operating.restoring import Database
from tests.support.outside.post_room import PostRoom
from tests.support.outside.repeated_requests import list_opened_with, list_with, queue_reminder
from tests.support.services.conflicts.received_interests import NATURE, record
from tests.support.services.decisions.vote_papers import DENTIST, GP, LEAD, QUOTE, list_papers
from tests.support.services.minutes.smtp_server import open_post_box
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY, World

pytestmark = pytest.mark.e2e


async def test_an_erased_paper_is_still_a_change_and_a_lost_interest_is_put_back_and_reported(tmp_path):
    database = Database(new_database("sqlite", tmp_path), tmp_path)
    async with open_world(database) as world:
        world.body = (await world.adopt()).body
        decision = await world.opened(files=(QUOTE,), confidential="Staffing")
        await world.votes(decision, (GP, DENTIST))
        accepted(await record(world, decision, DENTIST))
        await database.back_up()
        accepted(await record(world, decision, GP))
        paper = (await list_papers(world, decision))["Quote"]
        accepted(await world.do(erase_paper, ErasePaper, LEAD, body=world.body, paper=paper, reason="Personal data"))

    await database.restore()

    interests = [(row["declared_by"], row["recorded_by"]) for row in database.rows("conflicts")]
    assert interests == [(DENTIST, SECRETARY), (GP, SECRETARY)]
    notices = read_notices(database, "restore-votes")
    assert "interest" in notices[GP].lower()
    assert NATURE not in str(notices)
    restored = await World.start(database.url)
    try:
        changes = await restored.look(lambda tx: list_changed_papers(tx, tx.decision(decision)))
    finally:
        await restored.store.stop()
    assert [(change.by, change.voted, change.title) for change in changes] == [(LEAD, 2, "")]


@pytest.mark.parametrize("is_reminded", [False, True])
async def test_no_request_still_confirms_a_lost_proxy_vote(tmp_path, monkeypatch, is_reminded):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    database = Database(new_database("sqlite", tmp_path), tmp_path)
    async with open_post_box() as box:
        async with open_world(database) as world:
            room = PostRoom(world, box)
            room.restart()
            world.body = (await world.adopt()).body
            decision = await world.opened(confidential="Staffing")
            facts = {"decision": decision, "holder_person": GP, "instruction": None}
            proxy = accepted(await world.do(give_proxy, GiveProxy, DENTIST, **facts)).proxy
            accepted(await world.do(answer_proxy, AnswerProxy, GP, proxy=proxy, accept=True))
            await room.deliver()
            await database.back_up()
            if is_reminded:
                await queue_reminder(room, decision)
                await room.deliver()
            accepted(await world.do(cast_for_proxy, CastForProxy, GP, proxy=proxy, choice=Choice.FOR))
            await room.deliver()
            assert any(await list_opened_with(room, GP, "You voted For"))

        await database.restore()

        async with open_world(database) as room.world:
            room.world.now = max(row["ready_at"] for row in database.rows("outbox", "ready_at"))
            room.restart()
            await room.deliver()
            assert not any(await list_opened_with(room, GP, "You voted For"))
    assert any(list_with(room, GP, "Vote again if a vote is started again"))
