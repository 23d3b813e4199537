"""The Moor cluster, whose agendas have sub-items. One meeting is closed, and the agenda of the next has been sent."""

from bot.rules.facts.record import Choice, Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.votes.ballots import CastBallot, cast_ballot
from storage.facts import ItemState
from tests.support.services.meeting_world import LEAD, agree, called, close, matters, put
from tests.support.services.meetings import recorded_nominations as nominations
from tests.support.services.meetings.proxy_world import SPENDING, lodge
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, World

TO_RATIFY, OBJECTED_TO = "A defibrillator for the hub", "A quarterly newsletter"
PREMISES, ROOF = "Premises", "Roof repairs"
BIDS, AILMENTS, FLU = "Funding bids", "Minor ailments service", "Flu clinics"
STAFFING, GRIEVANCE, TRAINING = "Staffing", "Grievance against a receptionist", "Training day"
AGENDA = f"""\
1. Apologies
2. Declarations of interest
3. {BIDS}
3.1 {AILMENTS}
3.2 {FLU}
4. {STAFFING}
4.1 {GRIEVANCE}
5. {TRAINING}
"""


async def begin(world):
    """Play 24 November, and return the arguments for `finish`."""
    with world.within(body := await adopt(world)):
        additional, ordinary = await call_meetings(world)
        return body, additional, ordinary, await start_votes(world)


async def finish(world, body, additional, ordinary, by_phone):
    """Play 3 December."""
    with world.within(body):
        await hold_meeting(world, additional)
        await prepare_meeting(world, ordinary, by_phone)


async def adopt(world):
    return (await world.adopt(key="moor", name="Moor Cluster", channel="C0MOOR", meetings=())).body


async def map_items(world, meeting):
    """Return the IDs of a meeting's business, by title."""
    return {item.title: item.id for item in await matters(world, meeting)}


async def rule_out(world, seat, item):
    interest = {"kind": "financial", "nature": "My firm would be paid"}
    declared = await world.do(declare_on_item, DeclareOnItem, PEOPLE[seat], item=item, **interest)
    await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=Ruling.WITHDRAW)


async def call_meetings(world):
    """Call an additional meeting for 3 December and an ordinary one for 17 December."""
    first = await called(world, matters=f"1. {PREMISES}\n1.1 {ROOF}")
    await rule_out(world, "optometry", (await map_items(world, first))[PREMISES])
    return first, await called(world, kind="ordinary", date="2026-12-17", matters=AGENDA)


async def start_votes(world):
    """Start two votes, and return the one that depends on a vote that the secretary took by phone."""
    spending = await world.opened(title=TO_RATIFY, text="That we buy a defibrillator.", amount="£1,200")
    await world.votes(spending, SEATS[:9])
    ordinary = {"decision_class": "ordinary", "amount": ""}
    by_phone = await world.opened(title=OBJECTED_TO, text="That we publish a newsletter.", **ordinary)
    await world.votes(by_phone, SEATS[:6])
    await takes_down(world, by_phone, "ahp")
    return by_phone


async def hold_meeting(world, meeting):
    """The Lead nominates the GP to chair. The optometrist, ruled out of a heading, tries to vote under its sub-item.

    Version 0.4.0 accepted that vote, which was the ninth of the nine that were needed.
    """
    await nominations.chaired_by_the_gp(world, meeting, SEATS[1:])
    await nominations.record(world, meeting)
    await nominations.answer(world, meeting, sent=True)
    item = (await map_items(world, meeting))[ROOF]
    motion = (await put(world, meeting, "gp", item, title=ROOF, text="That we repair the roof.", **SPENDING)).decision
    await World.do(world, cast_ballot, CastBallot, PEOPLE["optometry"], decision=motion, choice=Choice.FOR)
    await world.votes(motion, [seat for seat in SEATS[1:10] if seat != "optometry"])
    await world.vote(motion, SEATS[10], Choice.AGAINST)
    await close(world, motion, "gp")
    await World.do(world, settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DONE)
    await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)


async def prepare_meeting(world, meeting, by_phone):
    """One heading has a ruling and a proxy vote against, and the other is confidential. The agenda is sent."""
    await objects(world, by_phone, "ahp", "I said that I would think about it.")
    items = await map_items(world, meeting)
    await rule_out(world, "pharmacy", items[BIDS])
    await lodge(world, meeting, {items[BIDS]: "against"})
    await world.do(keep_confidential, KeepConfidential, SECRETARY, item=items[STAFFING], reason="About an employee")
    for seat in ("lead", "development-manager"):
        await agree(world, meeting, seat)
