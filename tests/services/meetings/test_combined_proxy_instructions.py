"""How a proxy votes when it has more than one instruction. The rules are in docs/reference/deputies.md.

An instruction on an item comes before a general one. A proxy that an officer lodges covers only what they enter, and
what they enter applies until the member next answers.
"""

import pytest

from bot.rules.facts.record import Choice
from bot.services.meetings.absences import ReportAbsence, report_absence
from storage.facts.acting import FREE, NO_VOTE
from tests.support.services.meeting_world import put
from tests.support.services.meetings.proxy_world import DENTIST, GP, lodge, plan, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY
from tests.support.services.write_up_world import record_hands

FOR, AGAINST, ABSTAIN, BLANK = Choice.FOR, Choice.AGAINST, Choice.ABSTAIN, ""
PRESENT = 8


def by_member(*answers, rest=None):
    async def enter(world, meeting, items):
        facts = {"body": world.body, "target": f"meeting:{meeting}", "cover": "proxy", "person": GP}
        by_item = dict(zip(items, answers, strict=True))
        return await world.do(report_absence, ReportAbsence, DENTIST, answers=by_item, instruction=rest, **facts)

    return enter


def by_officer(*answers, rest=None):
    async def enter(world, meeting, items):
        return await lodge(world, meeting, dict(zip(items, answers, strict=True)), is_rest_free=rest == FREE)

    return enter


CASES = {
    "own vote alone": ([by_member(AGAINST, BLANK)], [AGAINST, FREE]),
    "own vote and a general one": ([by_member(AGAINST, BLANK, rest=FOR)], [AGAINST, FOR]),
    "own abstention and a general vote": ([by_member(BLANK, ABSTAIN, rest=AGAINST)], [AGAINST, ABSTAIN]),
    "no vote alone": ([by_member(NO_VOTE, BLANK)], [NO_VOTE, FREE]),
    "no vote and a general one": ([by_member(NO_VOTE, BLANK, rest=FOR)], [NO_VOTE, FOR]),
    "own votes changed and cleared": ([by_member(FOR, FOR), by_member(AGAINST, BLANK)], [AGAINST, FREE]),
    "lodged alone": ([by_officer(AGAINST, BLANK)], [AGAINST, NO_VOTE]),
    "lodged with the rest free": ([by_officer(AGAINST, BLANK, rest=FREE)], [AGAINST, FREE]),
    "lodged, changed and cleared": ([by_officer(FOR, FOR), by_officer(AGAINST, BLANK)], [AGAINST, NO_VOTE]),
    "the rest no longer free": ([by_officer(FOR, BLANK, rest=FREE), by_officer(FOR, BLANK)], [FOR, NO_VOTE]),
    "lodged beside own": ([by_member(AGAINST, BLANK), by_officer(BLANK, FOR)], [AGAINST, FOR]),
    "lodged over own": ([by_member(FOR, FOR), by_officer(AGAINST, BLANK)], [AGAINST, FOR]),
    "lodged over a general vote": (
        [by_member(ABSTAIN, BLANK, rest=FOR), by_officer(BLANK, AGAINST)],
        [ABSTAIN, AGAINST],
    ),
    "lodged over own, then cleared": (
        [by_member(AGAINST, BLANK), by_officer(FOR, FOR), by_officer(BLANK, FOR)],
        [AGAINST, FOR],
    ),
    "an officer can't free a general vote": (
        [by_member(FOR, BLANK, rest=AGAINST), by_officer(ABSTAIN, BLANK, rest=FREE)],
        [ABSTAIN, AGAINST],
    ),
    "own over lodged": ([by_officer(FOR, FOR), by_member(AGAINST, BLANK)], [AGAINST, FREE]),
    "a general vote over a lodged free one": (
        [by_officer(FOR, BLANK, rest=FREE), by_member(FOR, BLANK, rest=AGAINST)],
        [FOR, AGAINST],
    ),
}
"""What is entered, in order, and then how the proxy votes on each of the two items."""


async def put_and_read_proxy(world, meeting, item, title):
    """Return the proxy's part in a motion that everyone present supports, and check that it was counted so."""
    decision = accepted(await put(world, meeting, SECRETARY, item, title=title, text=f"That we buy {title}.")).decision
    proxies = await world.look(lambda tx: tx.proxies(decision))
    (vote,) = [proxy.instruction or FREE for proxy in proxies] or [NO_VOTE]
    if vote == FREE:
        return vote  # The count waits for the holder's choice.
    await record_hands(world, decision)
    outcome = (await world.brief(decision)).outcome
    assert (outcome.votes_for - PRESENT, outcome.votes_against) == (vote == FOR, vote == AGAINST)
    return vote


@pytest.mark.parametrize(("steps", "expected"), CASES.values(), ids=CASES)
async def test_each_item_gets_the_instruction_that_applies_to_it(world, steps, expected):
    meeting, first, second = await plan(world)
    for enter in steps:
        accepted(await enter(world, meeting, (first, second)))
    await start(world, meeting, PRESENT)
    assert await put_and_read_proxy(world, meeting, first, "scales") == expected[0]
    assert await put_and_read_proxy(world, meeting, second, "leaflets") == expected[1]
