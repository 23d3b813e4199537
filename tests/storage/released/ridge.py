"""The Ridge cluster. It rescinds spending, a member's departure is entered late, and then its Lead goes on leave."""

from bot.rules.facts.record import Choice
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from storage.facts import ItemState, Person
from tests.services.minutes.helpers.own_minutes import upload
from tests.services.minutes.stored_world import Held
from tests.storage.released.fen import as_forms_do
from tests.storage.released.heath import EIGHT, give_cover
from tests.storage.released.moor import map_items
from tests.storage.released.voting import LATER
from tests.support.services.bodies.late_departures import resign
from tests.support.services.meeting_world import called
from tests.support.services.past_meeting_world import start
from tests.support.services.world import FILL, SEATS, SECRETARY, SIGNATORY, TEAM

DEPUTY = "U87"
"""She covers the Lead from 4 to 18 December."""
SIGNED, RESCINDED, RESTS_ON_LEAVER = "A physiotherapy pilot", "A minibus", "Dental outreach"
"""Spending that was carried on 26 November. The first two are signed."""
RESCISSION = "Give up the minibus"
"""It was carried on 3 December, and awaits ratification."""
OPEN_RESCISSION, LEADS_VOTE = "End the physiotherapy pilot", "A new roof for the hub"
"""The Lead started these before her leave, and they are still open."""
NOTED = "Waiting times"
STAYING = tuple(seat for seat in SEATS if seat != "dental")


async def begin(world):
    """Play 24 November, and return the arguments for `follow_up_votes` and `finish`."""
    named = {"key": "ridge", "name": "Ridge Cluster", "channel": "C0RIDGE"}
    body = (await world.adopt(**named, meetings=(), plans_year=True, fill=FILL | {"agreed_on": "2026-11-24"})).body
    profile = Person(team=TEAM, id=DEPUTY, name=f"Person {DEPUTY}")
    await world.do(remember_person, RememberPerson, DEPUTY, person=profile)
    with as_forms_do(world, body):
        votes = {}
        for title, text, amount, seats in (
            (SIGNED, "That we fund a physiotherapist for six months.", "£6,000", SEATS),
            (RESCINDED, "That we lease a minibus.", "£3,000", SEATS),
            (RESTS_ON_LEAVER, "That a dentist visits the care homes.", "£4,500", (*EIGHT, "dental")),
        ):
            votes[title] = await world.opened(title=title, text=text, amount=amount, date="2026-11-26")
            await world.votes(votes[title], seats)
        held = await called(world, time="10:00", matters=NOTED)
    return body, votes, held


async def follow_up_votes(world, body, votes, _held):
    """Play 1 December. The dentist was the ninth vote for outreach, but had left. Version 0.8.0 let it stand."""
    with as_forms_do(world, body):
        for title in (SIGNED, RESCINDED):
            await world.do(sign, Sign, SIGNATORY, decision=votes[title], signed=True)
        await resign(world, last_day="2026-11-20")
        rescission = await move_to_rescind(world, votes[RESCINDED], RESCISSION, date="2026-12-03", time="12:00")
        await world.votes(rescission, STAYING)


async def finish(world, body, _votes, held):
    """Play 3 December. The secretary sends her own minutes, and the next agenda has the yearly spending plan."""
    with as_forms_do(world, body):
        await start(world, held, STAYING)
        item = (await map_items(world, held))[NOTED]
        await world.do(settle_item, SettleItem, SECRETARY, item=item, outcome=ItemState.DONE, note="They have fallen.")
        await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=held, confirmed=True)
        await upload(world, Held(held, item, "", "", ""))

        coming = await called(world, kind="ordinary", date="2027-03-11", matters="")
        await called(world, kind="ordinary", date="2027-05-13", matters="")
        await give_cover(world, "nursing", "period", "proxy", "gp", first="2027-03-01", last="2027-03-31")
        await give_cover(world, "nursing", f"meeting:{coming}", "proxy", "pharmacy", instruction=Choice.FOR)


async def leave_votes_open(world, body, votes, _held):
    """The Lead starts two votes and goes on leave. None of these messages is sent."""
    with as_forms_do(world, body):
        rescission = await move_to_rescind(world, votes[SIGNED], OPEN_RESCISSION, **LATER)
        await world.votes(rescission, EIGHT[1:])
        roof = await world.opened(title=LEADS_VOTE, text="That we replace the roof.", amount="£90,000", **LATER)
        await world.votes(roof, EIGHT[1:4])
        await give_cover(world, "lead", "period", "deputy", DEPUTY, first="2026-12-04", last="2026-12-18")


async def move_to_rescind(world, decision, title, **deadline):
    motion = {"title": title, "text": f"That we {title.lower()}.", "amount": "", "decision_class": "ordinary"}
    return await world.opened(**motion, after=decision, rescinds=True, if_asked="different", **deadline)
