"""Deputies and pooled fund reports."""

from tests.clauses.pmg.not_agreed import CCG, CHAIR
from tests.clauses.rows import clause

DEPUTY = "ALTERNATE1"


@clause("1.1")
async def voting_members_appoint_a_deputy(room):
    """Both voting members are asked to name a deputy within four weeks, and say whether the deputy can vote."""
    wanted = "Name a deputy"
    assert f"{wanted}\nCCG Chief Finance Officer\nDue Tue 22 Dec" in await room.types(CCG, "/quorate duties")
    assert wanted not in (await room.types("DIRECTOROFQUALITY", "/quorate duties"))
    await room.types(CCG, "/quorate deputy")
    await room.sends(CCG, person=f"U0{DEPUTY}", authority="yes")
    assert "Only when Imran is away" in await room.told(DEPUTY, "Will you be")
    await room.taps(DEPUTY, "mandate.accept", on="Will you be")
    assert "Only when you’re away" in await room.told(CCG, "is your named deputy")


@clause("7.1")
async def the_pooled_fund_is_reported_every_month(room):
    """A pooled fund report is due monthly. Every member receives its link."""
    owed = await room.types("SECRETARY", "/quorate duties")
    assert "Send the monthly pooled fund report\nDue Mon 30 Nov" in owed
    assert "Pooled Fund Manager's report for the meeting" in owed
    await room.types("SECRETARY", "/quorate done")
    report = room.choice("SECRETARY", "30 Nov: Send the monthly pooled fund report")
    await room.sends("SECRETARY", duty=report, note="https://example.org/month-7")
    assert "monthly pooled fund report" in await room.told(CHAIR, "https://example.org/month-7")


@clause("4.1")
async def the_report_comes_before_the_meeting(room):
    """A pooled fund report is due the day before each meeting. A monthly report since the last meeting counts."""
    assert "Pooled Fund Manager's report for the meeting" not in await room.types("SECRETARY", "/quorate duties")
