"""An urgent vote, from the form to the result."""

from datetime import datetime, timedelta

from tests.clauses.room import Room
from tests.support.stories.workspace import CHANNEL

TITLE = "Cover for the flooded surgery"
IN_FAVOUR = ("LEAD", "GP", "DENTAL", "NURSING", "AHP", "PHARMACY", "OPTOMETRY")


async def test_an_urgent_vote_is_decided_within_a_day(demo):
    """It starts at 9am and closes three hours later. Seven of twelve are a quorum and a majority."""
    room = Room(demo, CHANNEL, datetime.fromisoformat((await demo.move(seconds=1))["now"]))
    started = room.now
    await room.types("LEAD", "/quorate new")
    await room.taps("LEAD", "decision.urgent-vote")
    await room.sends("LEAD", title=TITLE, text="That we see its patients at the health centre this week.", hours="3")
    for member in IN_FAVOUR:
        await room.taps(member, "vote.for", on=TITLE)
    await room.taps("MEDICINES", "vote.against", on=TITLE)

    await room.goes_to(started + timedelta(hours=2, minutes=55))
    card = await room.said("8 of 12 have voted")
    assert TITLE in card
    assert "7 for" not in card

    await room.goes_to(started + timedelta(hours=3, minutes=5))
    result = await room.said("7 for, 1 against")
    assert TITLE in result
    assert "Carried" in result


async def test_a_vote_in_which_everyone_has_voted_closes_five_minutes_later(demo):
    room = Room(demo, CHANNEL, datetime.fromisoformat((await demo.move(seconds=1))["now"]))
    await room.types("LEAD", "/quorate new")
    await room.taps("LEAD", "decision.urgent-vote")
    await room.sends("LEAD", title=TITLE, text="That we see its patients at the health centre this week.", hours="1")
    assert "or until everyone has voted" in await room.said(TITLE)
    for member in (*IN_FAVOUR, "MEDICINES", "THIRDSECTOR", "MENTALHEALTH", "SENIORMANAGER", "DEVELOPMENTMANAGER"):
        await room.taps(member, "vote.for", on=TITLE)
    assert "Voting closes 5 minutes after the last vote" in await room.said("All 12 have voted")

    await room.goes_to(room.now + timedelta(minutes=10))
    assert "Carried" in await room.said("12 for, 0 against")
