"""Actions for an absent partner."""

from tests.clauses.pmg.not_agreed import CCG, CHAIR, COUNCIL, called, closed
from tests.clauses.rows import clause


@clause("4.4")
async def nobody_commits_an_absent_partner(room):
    """An absent partner can't be given an action unless it has sent a written position."""
    moment = await called(room, 30, matters="Falls service\nWinter beds")
    await room.goes_to(moment)
    await room.console(CHAIR).start("chief-operating-officer", "ccg-chief-finance-officer")
    await room.console(CHAIR).go_to("Falls service")
    assert "City Council is absent and has sent no position" in room.window(CHAIR)
    await room.console(CHAIR).next_item()
    await room.taps(CHAIR, "meeting.action")
    wrong = await room.wrong(CHAIR, words="Pay half of the overspend", owner=f"U0{COUNCIL}")
    assert "City Council is absent and sent no written position" in wrong, wrong
    await room.sends(CHAIR, words="Pay half of the overspend", owner=f"U0{CCG}")
    await closed(room)


@clause("4.4")
async def a_position_sent_beforehand_can_be_kept_to(room):
    """An absent partner can be given actions that are in line with its written position."""
    moment = await called(room, 30, matters="Falls service")
    await room.types(COUNCIL, "/quorate share")
    await room.sends(COUNCIL, words="We pay up to half.")
    await room.goes_to(moment)
    await room.console(CHAIR).start("chief-operating-officer", "ccg-chief-finance-officer")
    await room.taps(CHAIR, "meeting.action")
    assert "We pay up to half." in room.window(CHAIR)
    await room.sends(CHAIR, words="Pay half of the overspend", owner=f"U0{COUNCIL}", keeps="yes")
    assert "In line with the absent partner’s written position" in await room.told(COUNCIL, "Pay half of the overspend")
    await closed(room)
