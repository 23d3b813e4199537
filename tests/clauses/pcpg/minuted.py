"""After a meeting: minutes, the report and further meetings."""

from datetime import date

from tests.clauses.pcpg.called import CHAIR, VICE
from tests.clauses.rows import clause


@clause("5")
async def minutes_and_actions_are_one_record(room):
    """Quorate drafts minutes with attendance, decisions and actions."""
    await room.types(CHAIR, "/quorate run")
    await room.taps(CHAIR, "meeting.action")
    await room.sends(CHAIR, words="Find the ten beds", owner="U0LEAD", due="2027-01-20")
    await room.told("LEAD", "Find the ten beds")
    await room.taps(CHAIR, "meeting.close")
    await room.sends(CHAIR)
    await room.taps(VICE, "entry.confirm", on="Jones Ltd")
    minutes = await room.types("SECRETARY", "/quorate minutes")
    for noted in (
        "Present: \n@U0DIRECTOROFPUBLICHEALTH (Director of Public Health; Chair; representing Public Health Wales)",
        "RESOLVED: That ten more beds open in January.",
        "RESOLVED (5 for, 0 against): That two nurses are there at night.",
        "Jones Ltd",
        "Find the ten beds – @U0LEAD – 20\u00a0Jan\u00a02027",
    ):
        assert noted in minutes


@clause("5")
async def the_draft_goes_to_every_member(room):
    """The secretary is reminded to send draft minutes within seven days. Members can request corrections."""
    assert "minutes of 17 Dec\nDue Thu 24 Dec" in await room.types("SECRETARY", "/quorate duties")
    await room.types("SECRETARY", "/quorate minutes")
    await room.taps("SECRETARY", "minutes.send")
    await room.taps("SENIORAHP", "minutes.correct", on="Check the draft minutes")
    await room.sends("SENIORAHP", words="It was twelve beds")
    await room.told("SECRETARY", "It was twelve beds")


@clause("7")
async def each_meeting_is_reported(room):
    """The secretary is reminded to report to the Health Board's sub-group within two weeks of each meeting."""
    await room.wakes_on(date(2026, 12, 29))
    report = "Meeting report for the Health Board sub-group"
    await room.reminded("SECRETARY", report, date(2026, 12, 31), "7")


@clause("5")
async def dates_are_proposed_every_two_months(room):
    """Quorate suggests meeting dates two months apart, on the group's usual weekday."""
    dates = await room.types(CHAIR, "/quorate dates")
    assert "The committee must meet every 2 months (clause 5).\nUsual day: Thursday" in dates
    await room.taps(CHAIR, "dates.choose", on="Thu 18 Feb")
    await room.sends(CHAIR, time="10:00", place="County Hall")
    await room.said("Ordinary meeting on Thu 18 Feb, 10am: Rhydfelin Pan Cluster Planning Group")


@clause("5")
async def urgent_matters_have_a_meeting_of_their_own(room):
    """The Chair, Vice-Chair or secretary can call an additional meeting, naming its business. There is no minimum notice."""
    await room.types("SENIORAHP", "/quorate meeting new")
    assert "can call this type of meeting" in room.window("SENIORAHP")
    await room.types(VICE, "/quorate meeting new")
    await room.taps(VICE, "call.kind", "additional")
    await room.sends(VICE, date="2026-12-31", time="09:00", place="Online", matters="Flood at the day centre")
    assert "> Flood at the day centre" in await room.said("Additional meeting on ")


@clause("5")
async def a_meeting_is_stood_down_by_two(room):
    """The Chair and Vice-Chair must both agree to cancel a meeting. Members are told why."""
    await room.types(VICE, "/quorate agenda")
    await room.taps(VICE, "meeting.stand-down")
    await room.sends(VICE, reason="The water is gone")
    await room.taps(CHAIR, "meeting.agree-stand-down", on="The water is gone")
    assert "Meeting cancelled" in await room.told("SENIORAHP", "The water is gone")
