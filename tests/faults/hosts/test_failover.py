"""I1: votes go on while one PostgreSQL server dies and its synchronous standby takes over; none of them is lost."""

import asyncio
import threading
import time
from collections.abc import Callable

import pytest

from tests.bench import PEOPLE, SECRET
from tests.bench.load import Line, click
from tests.bench.votes import server
from tests.faults.hosts.pair import Pair
from tests.faults.storm import Storm, _facts, check, set_up
from tests.proofs import parts, prove
from tests.support.faults.bot_process import BotProcess

HANDS, PAUSE_SECONDS, VOTING_SECONDS = 6, 0.03, 0.7


async def _vote_on(storm: Storm, port: int, meanwhile: Callable[[], object]) -> None:
    """Everybody taps, and taps again where no answer came, until `meanwhile` is done and a vote was taken after it."""
    over = threading.Event()
    after = asyncio.Event()

    async def person() -> None:
        line = None
        while not after.is_set():
            if line is None or line.transport.is_closing():
                _, line = await asyncio.get_running_loop().create_connection(Line, "127.0.0.1", port)
            if not storm.unanswered:
                storm.clicks += 1
                storm.unanswered.append(click(storm.clicks, people=PEOPLE, decision=storm.decision, secret=SECRET))
            request, late = storm.unanswered.pop(), over.is_set()
            if await line.ask(request) == 200:
                storm.acknowledged |= dict([_facts(request)])
                if late:
                    after.set()
            else:
                storm.unanswered.append(request)
            await asyncio.sleep(PAUSE_SECONDS)

    voting = [asyncio.create_task(person()) for _ in range(HANDS)]
    await asyncio.to_thread(meanwhile)
    over.set()
    await asyncio.wait_for(asyncio.gather(*voting), 60)


def _fail_over(times: int) -> dict[str, int]:
    with Pair() as pair, server("slack", "0") as slack:
        storm = Storm(asyncio.run(set_up(pair.url)))
        bot = BotProcess(pair.url, slack["url"])
        bot.start()
        try:
            for _ in range(times):
                asyncio.run(_vote_on(storm, bot.port, lambda: (time.sleep(VOTING_SECONDS), pair.fail_over())))
        finally:
            bot.kill()
        stored = asyncio.run(check(pair.url, storm))
    assert len(storm.acknowledged) > 10 * times, "hardly anything was acknowledged: the test proves nothing"
    return {"failovers": times, "acknowledged": len(storm.acknowledged), "stored": stored, "lost": 0}


@pytest.mark.provokes("incident", "sweep")
def test_no_acknowledged_vote_is_lost_in_two_failovers():
    _fail_over(2)


@pytest.mark.provokes("incident", "sweep")
@pytest.mark.long(of="test_no_acknowledged_vote_is_lost_in_two_failovers")
@pytest.mark.parametrize(("part", "times"), parts(5, 100, 20))
def test_no_acknowledged_vote_is_lost_when_a_synchronous_standby_takes_over(part, times):
    prove("failover", part, lambda: _fail_over(times))
