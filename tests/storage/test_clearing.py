# ruff: noqa: S608 - the SQL is the tests' own
from datetime import datetime, timedelta

import pytest

from bot.jobs.periodic import clean_up
from bot.rules.facts.record import Choice
from storage.cleanup import ANSWERS_KEPT, BATCH_SIZE, MESSAGES_KEPT, Cleanup
from storage.queries.inbox import today
from tests.storage.posting import claim, post, posting
from tests.support.databases import open_bare_store
from tests.support.storage.acting import BallotIn, Do, act
from tests.support.storage.raw import execute

__all__ = ["posting"]
MICROSECOND = timedelta(microseconds=1)


async def answer(store, said):
    """What the same request is answered, to which the service would now say this."""
    found = BallotIn(ballot=said, seat="m0", choice=Choice.FOR, replaced=None, live=True)
    return (await store.run(lambda _tx, _command: found, Do(act=act(request="tap")))).ballot


@pytest.mark.parametrize(("age", "kept"), [(ANSWERS_KEPT - 1, True), (ANSWERS_KEPT, True), (ANSWERS_KEPT + 1, False)])
async def test_a_request_gets_its_first_answer_for_thirty_days(posting, url, age, kept):
    assert await answer(posting, "first") == "first"
    execute(url, f"UPDATE inbox SET day = {today() - age}")
    await posting.clearing.clear(await posting.now())
    assert await answer(posting, "again") == ("first" if kept else "again")


@pytest.mark.parametrize(("more", "kept"), [(-MICROSECOND, True), (0 * MICROSECOND, True), (MICROSECOND, False)])
async def test_a_message_can_be_drawn_anew_for_four_hundred_days(posting, url, more, kept):
    await post(posting, "old", data={"words": "for the Lead"}, share=True)
    (message,) = await claim(posting)
    await posting.mark_sent(message, "C1", "5.0")
    ((ready,),) = execute(url, "SELECT ready_at FROM outbox WHERE key = 'old'")
    ready = datetime.fromisoformat(ready) if isinstance(ready, str) else ready
    await posting.clearing.clear(ready + MESSAGES_KEPT + more)
    ((data, ts),) = execute(url, "SELECT data, sent_ts FROM outbox WHERE key = 'old'")
    assert ("Lead" in data, ts) == ((True, "5.0") if kept else (False, ""))
    await posting.run(lambda tx, _: tx.redraw(key="old"), Do(act=act()))
    assert len(await claim(posting)) == kept, "nothing is drawn of which the words are gone"


async def test_nobody_is_told_again_what_was_cleared_away_and_what_waits_stays(posting, url):
    await post(posting, "once")
    (message,) = await claim(posting)
    await posting.mark_sent(message, "C1", "5.0")
    await post(posting, "waits", to="U1", data={"words": "still owed"})
    await posting.clearing.clear(await posting.now() + 2 * MESSAGES_KEPT)
    await post(posting, "once")
    (message,) = await claim(posting)
    assert (message.key, message.data) == ("waits", {"words": "still owed"})


async def test_a_pass_goes_through_all_a_little_at_a_time_and_then_rests(posting, url):
    await post(posting, *map(str, range(2 * BATCH_SIZE + 5)), to="C2", data={"words": "for all"})
    execute(url, "UPDATE outbox SET state = 'sent', sent_ts = '7.0'")
    later = await posting.now() + 2 * MESSAGES_KEPT
    left = []
    for _ in range(4):
        await posting.clearing.clear(later)
        left.append(execute(url, "SELECT count(*) FROM outbox WHERE sent_ts != ''")[0][0])
    assert left[0] > left[1] > 0 == left[-1]
    execute(url, "UPDATE outbox SET sent_ts = '7.0', data = '{\"a\": 1}'")
    await posting.clearing.clear(later)
    assert execute(url, "SELECT count(*) FROM outbox WHERE sent_ts = ''")[0][0] == 0, "today's pass is over"
    other = open_bare_store(url)
    await other.start()
    await other.clearing.clear(later)
    await other.stop()
    assert execute(url, "SELECT count(*) FROM outbox WHERE sent_ts = ''")[0][0] > 0
    assert isinstance(other.clearing, Cleanup)


async def test_the_daily_job_clears_every_batch_in_one_run(posting, url):
    await post(posting, *map(str, range(2 * BATCH_SIZE + 5)), to="C2", data={"words": "for all"})
    execute(url, "UPDATE outbox SET state = 'sent', sent_ts = '7.0'")
    await posting.clearing.clear_all(await posting.now() + 2 * MESSAGES_KEPT)
    assert execute(url, "SELECT count(*) FROM outbox WHERE sent_ts != ''")[0][0] == 0
    await answer(posting, "first")
    execute(url, f"UPDATE inbox SET day = {today() - ANSWERS_KEPT - 1}")
    await clean_up(posting)
    assert await answer(posting, "again") == "again"
