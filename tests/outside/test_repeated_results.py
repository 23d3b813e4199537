"""After a meeting, a result is posted and emailed once for each change, and never if it is unchanged."""

import pytest

from bot.delivery import mail_server, outbox
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.corrections.confirming import tell_result
from bot.services.shared_writes.messages import refresh_result
from storage.facts.record_corrections import Hold
from tests.simulation.status_words import Standing
from tests.simulation.surfaces import read_correction_email
from tests.support.outside.post_room import NIA, open_post_room, text_of
from tests.support.services.alternates.acting_here import acts
from tests.support.services.alternates.alternate_confirmations import answers, voted
from tests.support.services.corrections.correcting import TEN, confirm, correct, hold_meeting, never_there
from tests.support.services.meeting_world import LEAD, SEVEN, gathered, matters
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, COLLEAGUE, SECRETARY
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        await room.move_outside(NIA)
        yield room


async def read_news(room):
    """Return the new posts in the channel and the new emails, including any email that waits for another."""
    posted = len(room.slack.posted)
    emails = [*await room.deliver(minutes=1), *await room.deliver(minutes=6)]
    posts = [text for to, text in room.slack.posted[posted:] if to == CHANNEL]
    return posts, [text_of(email) for email in emails if "minutes" not in email["Subject"]]


@pytest.mark.parametrize("is_confidential", [False, True])
@pytest.mark.parametrize("sent", [True, False])
async def test_an_answer_about_a_deputy_gives_only_the_result_that_it_changes(room, sent, is_confidential):
    world = room.world
    meeting = await gathered(world, SEVEN[:6])
    await acts(world, meeting, "medicines")
    items = await matters(world, meeting)
    for item in items if is_confidential else ():
        accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item.id, reason="Staffing"))
    await enter_motion(world, meeting, by=LEAD)
    close = await enter_motion(world, meeting, 1, against=("gp",), by=LEAD)
    await finish_meeting(world, meeting)
    await read_news(room)
    accepted(await answers(world, "medicines", sent=sent))
    [post], [email] = await read_news(room)
    brief = await world.brief(close)
    result = "Carried" if sent else "Not carried"
    assert f"({brief.decision.ref}): {result}" in post
    assert (brief.decision.ref if is_confidential else result) in email
    assert (items[1].title.lower() in (post + email).lower()) is not is_confidential


@pytest.mark.parametrize("person", [SECRETARY, COLLEAGUE])
async def test_someone_who_is_emailed_the_result_is_not_also_emailed_the_answer(room, person):
    await room.move_outside(person)
    await voted(room.world)
    await read_news(room)
    accepted(await answers(room.world, "medicines"))
    [subject] = [email["Subject"] for email in await room.deliver(minutes=1) if person in email["To"].upper()]
    assert subject.startswith("Carried")


@pytest.mark.parametrize("is_signed", [True, False])
async def test_a_corrected_result_is_emailed_once(room, is_signed):
    meeting, _ = await hold_meeting(room.world, is_signed=is_signed)
    await read_news(room)
    assert await correct(room.world, meeting, never_there("medicines"))
    await read_news(room)
    accepted(await confirm(room.world, meeting))
    _, [email] = await read_news(room)
    assert email.startswith("Decision corrected")
    assert read_correction_email("", email).reading == (Standing.ENDED, False)


async def test_a_result_that_is_queued_before_its_correction_waits_and_later_changes_are_still_emailed(room):
    _, motion = await hold_meeting(room.world, is_signed=False)
    await read_news(room)
    await write(room.world, lambda tx: refresh_result(tx, tx.decision(motion)))
    await write(room.world, lambda tx: tell_result(tx, tx.decision(motion), "corrected"))
    _, [email] = await read_news(room)
    assert email.startswith("Decision corrected")
    for hold, headline in ((Hold.CORRECTION, "To be confirmed"), (None, "Carried")):
        await write(room.world, lambda tx, hold=hold: tx.update_decision(motion, hold=hold))
        _, [email] = await read_news(room)
        assert email.startswith(headline)


async def test_each_stage_of_a_confidential_correction_is_emailed_once_without_its_title(room):
    world = room.world
    meeting = await gathered(world, TEN)
    item, *_ = await matters(world, meeting)
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item.id, reason="Staffing"))
    motion = await enter_motion(world, meeting, against=("gp",), **SPENDING)
    await finish_meeting(world, meeting)
    await read_news(room)
    assert await correct(world, meeting, never_there("medicines"))
    _, [held] = await read_news(room)
    accepted(await confirm(world, meeting))
    _, [corrected] = await read_news(room)
    ref = (await world.brief(motion)).decision.ref
    for email in (held, corrected):
        assert email.startswith(f"Needs your urgent attention: {ref}")
        assert item.title.lower() not in email.lower()
