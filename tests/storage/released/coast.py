"""The Coast cluster. A meeting with an added deputy is closed, and the next agenda has a line without a number."""

from bot.rules.facts.record import Choice
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import ItemState
from tests.storage.released.moor import map_items, rule_out
from tests.support.services.meeting_world import LEAD, agree, called, close, put
from tests.support.services.meetings.proxy_world import SPENDING
from tests.support.services.meetings.roll import seat_deputy
from tests.support.services.past_meeting_world import start
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, World

RATIFIED = "A hearing loop for the hub"
GRANTS, INHALERS, WALKS = "Grants", "Inhaler reviews", "Walking group"
EYE_CARE, UNNUMBERED, TRANSPORT = "Eye care scheme", "To renew the contract for a year", "Patient transport"
FIRST_AGENDA = f"1. {GRANTS}\n1.1 {INHALERS}\n1.2 {WALKS}"
SECOND_AGENDA = f"1. Apologies\n2. Declarations of interest\n3. {EYE_CARE}\n{UNNUMBERED}\n4. {TRANSPORT}"
PRESENT, COVERED, OPPONENT = SEATS[:11], SEATS[11], SEATS[10]


async def begin(world):
    """Play 24 November, and return the arguments for `finish`."""
    body = (await world.adopt(key="coast", name="Coast Cluster", channel="C0COAST", meetings=())).body
    with world.within(body):
        first = await called(world, matters=FIRST_AGENDA)
        second = await called(world, kind="ordinary", date="2026-12-17", matters=SECOND_AGENDA)
        spending = await world.opened(title=RATIFIED, text="That we buy a hearing loop.", amount="£900")
        await world.votes(spending, SEATS[:9])
    return body, first, second, spending


async def finish(world, body, first, second, spending):
    """Play 3 December."""
    with world.within(body):
        await hold_meeting(world, first, spending)
        await rule_out(world, "optometry", (await map_items(world, second))[EYE_CARE])
        for seat in ("lead", "development-manager"):
            await agree(world, second, seat)


async def hold_meeting(world, meeting, spending):
    """Eleven members attend. The secretary adds a deputy for the twelfth, who has not confirmed sending one."""
    items = await map_items(world, meeting)
    await rule_out(world, "pharmacy", items[INHALERS])
    await start(world, meeting, PRESENT)
    await seat_deputy(world, meeting, COVERED, by=SECRETARY)
    hands = {"voted": True, "against": (OPPONENT,), "declared": "Asked aloud."}
    await world.do(ratify, Ratify, LEAD, decision=spending, ratified=True, **hands)
    await vote_on_grant(world, meeting, items[GRANTS], GRANTS, covers=(items[INHALERS], items[WALKS]))
    for title in (INHALERS, WALKS):
        await vote_on_grant(world, meeting, items[title], title)
    for title in (INHALERS, WALKS, GRANTS):
        await World.do(world, settle_item, SettleItem, SECRETARY, item=items[title], outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)


async def vote_on_grant(world, meeting, item, title, **form):
    """Nine vote for and one against. The pharmacist also tries to vote for, and the deputy does not vote."""
    form |= {"title": title, "text": f"That we fund: {title}.", **SPENDING}
    motion = (await put(world, meeting, LEAD, item, **form)).decision
    await World.do(world, cast_ballot, CastBallot, PEOPLE["pharmacy"], decision=motion, choice=Choice.FOR)
    await world.votes(motion, [seat for seat in PRESENT if seat not in ("pharmacy", OPPONENT)])
    await world.vote(motion, OPPONENT, Choice.AGAINST)
    await close(world, motion)
