"""A member by email gets one email when spending must stop, and one when it may resume."""

import pytest

from bot.delivery import mail_server, outbox
from bot.services.decisions.objections import WithdrawObjection, withdraw_objection
from tests.services.conflicts.helpers.disputes import closed
from tests.support.outside.post_room import NIA, open_post_room
from tests.support.services.decisions.spending import refuse_ratification
from tests.support.services.meetings.following import signs
from tests.support.services.votes.recording import objects
from tests.support.services.world import PEOPLE, SEATS


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        await room.move_outside(NIA)
        yield room


async def sign_spending(room, **changes):
    decision = await closed(room.world, [seat for seat in SEATS if PEOPLE[seat] != NIA][:9], **changes)
    await signs(room.world, decision)
    await room.deliver(minutes=10)
    return decision


async def read_subjects(room):
    return await room.subjects(minutes=1) + await room.subjects(minutes=10)


async def test_an_objection_and_its_withdrawal_are_one_email_each(room):
    decision = await sign_spending(room)
    await objects(room.world, decision, "gp")
    (stop,) = await read_subjects(room)
    assert "Stop: result disputed" in stop
    await room.world.do(withdraw_objection, WithdrawObjection, PEOPLE["gp"], decision=decision)
    (resume,) = await read_subjects(room)
    assert "Spending can resume" in resume


async def test_a_refusal_to_ratify_is_one_email(room):
    decision = await sign_spending(room)
    await refuse_ratification(room.world, decision)
    (stop,) = (subject for subject in await read_subjects(room) if "ratified" in subject.lower())
    assert "Stop" in stop


async def test_a_confidential_stop_is_urgent_and_has_no_confidential_words(room):
    decision = await sign_spending(room, title="Pangolin settlement", confidential="Staffing")
    await objects(room.world, decision, "gp")
    emails = await room.deliver(minutes=1) + await room.deliver(minutes=10)
    assert sum("urgent" in email["Subject"].lower() for email in emails) == 1
    assert not any("Pangolin" in str(email) for email in emails)
