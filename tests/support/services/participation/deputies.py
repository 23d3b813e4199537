from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.meetings.absences import ReportAbsence, report_absence
from bot.services.meetings.officer_cover import EndCoverAsOfficer, RecordAbsence, end_cover_as_officer, record_absence
from tests.support.services.alternates.naming import answer, name
from tests.support.services.meeting_world import HELD, LEAD, SEVEN
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, terms_data

MEMBER = PEOPLE["dental"]
WITH_DEPUTY = (*(seat for seat in SEVEN if seat != "dental"), f"dental:{COLLEAGUE}")


async def register(world, person=COLLEAGUE):
    named = await name(world, person, scope="named")
    await answer(world, named, person)
    return named


async def go_away(world, target="period", **facts):
    """Fill in I'm away, and return the ID of the cover."""
    facts = {"body": world.body, "cover": "deputy", "person": COLLEAGUE, "until_back": True, **facts}
    return (await world.do(report_absence, ReportAbsence, MEMBER, target=target, **facts)).request.partition(":")[2]


async def record(world, by=SECRETARY, **facts):
    return await world.do(
        record_absence, RecordAbsence, by, body=world.body, **{"member": MEMBER, "reason": "Unwell", **facts}
    )


async def remove(world, cover, by=SECRETARY, reason="Has left the practice"):
    return await world.do(end_cover_as_officer, EndCoverAsOfficer, by, cover=cover, reason=reason)


async def told(world, kind):
    return sorted(message["to"] for message in await world.parcels(kind))


async def start(world, meeting, present, at=HELD):
    world.now = at
    await world.do(start_meeting, StartMeeting, LEAD, meeting=meeting, present=("lead", *present))


def terms_without_chairs_deputy():
    """Return the cluster's terms as they were before the Lead's powers passed to her deputy."""
    data = terms_data()
    del data["chairs_deputy"]
    data["readings"] = [reading for reading in data["readings"] if reading["name"] != "deputy-carries-on"]
    return data


async def keep_powers_with_chair(world):
    world.body = (await world.adopt(key="older", channel="C0OLDER", terms=terms_without_chairs_deputy())).body
