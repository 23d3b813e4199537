from bot.services.agenda.adding_items import AgreeAgenda, agree_agenda
from bot.services.meetings.running import CloseMeeting, close_meeting
from tests.services.meetings.helpers.ratification_interests import records
from tests.services.meetings.helpers.ratification_roll import carry, convene
from tests.support.services.corrections.correcting import LEAD
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS

THREE = ("gp", *[seat for seat in SEATS if seat not in ("lead", "gp", "dental")][:2])
"""With these against, 9 of 12 are in favour, which is just the 75% that spending needs."""


async def hold_ratification(world, present=12, **answer):
    decision, meeting = await carry(world)
    for seat in ("lead", "development-manager"):
        accepted(await world.do(agree_agenda, AgreeAgenda, PEOPLE[seat], meeting=meeting))
    await convene(world, meeting, present)
    accepted(await records(world, decision, **answer))
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    return meeting, decision
