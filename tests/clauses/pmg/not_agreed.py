"""Disagreement between the partners, and the dispute procedure."""

from tests.clauses.rows import clause
from tests.support.stories.deciding.same_matter import answer

CHAIR, COUNCIL, CCG = "CHIEFOPERATINGOFFICER", "COUNCILCHIEFEXECUTIVE", "CCGCHIEFFINANCEOFFICER"


async def begun(room, moment):
    """Start the meeting at `moment` with both partners present."""
    await room.goes_to(moment)
    await room.console(CHAIR).start("chief-operating-officer", "council-chief-executive", "ccg-chief-finance-officer")


async def voted(room, title, *, ccg="against", card="", **answers):
    """Hold a vote on the named item, with the council in favour, and return the Chair's screen.

    `card` is what the card in the channel must say while the vote is open.
    """
    await room.console(CHAIR).go_to(title)
    await room.console(CHAIR).put(f"That we agree to the {title}.", **answers)
    if card:
        assert title in await room.said(card)
    await room.taps(COUNCIL, "vote.for", on=title)
    await room.taps(CCG, f"vote.{ccg}", on=title)
    return await room.console(CHAIR).close_vote()


async def closed(room):
    await room.console(CHAIR).close_meeting()
    await room.leaves(CHAIR)


async def called(room, ahead, **facts):
    await room.types(CHAIR, "/quorate meeting new")
    await room.taps(CHAIR, "call.kind", "ordinary")
    await room.sends(CHAIR, date=room.day(ahead).isoformat(), time="09:30", **facts)
    return room.at(ahead, 10)


@clause("4.3")
async def what_is_not_agreed_goes_to_the_next_meeting(room):
    """A motion without unanimous agreement goes on the next agenda automatically."""
    await room.types(COUNCIL, "/quorate agenda")
    await room.taps(COUNCIL, "agenda.add")
    await room.sends(COUNCIL, title="Falls pilot")
    await begun(room, room.at(30, 10))
    assert "next meeting" in await voted(room, "Falls pilot")
    assert "clause 4.3" in await room.explains(CCG, "Falls pilot")
    await room.console(CHAIR).next_item("The CCG wants to see the costs.")
    await closed(room)


@clause("4.3")
async def the_second_time_it_follows_the_dispute_procedure(room):
    """After a second disagreement, the Chair must give notice of a dispute. No further vote is allowed meanwhile."""
    moment = await called(room, 30)
    await begun(room, moment)
    assert "dispute procedure" in await voted(room, "Falls pilot", replaces="Continues")
    await room.leaves(CHAIR)
    assert "otice of a dispute" in await room.types(CHAIR, "/quorate duties")
    await closed(room)
    await begun(room, await called(room, 30))
    await room.leaves(CHAIR)
    await room.types(CCG, "/quorate agenda")
    await room.taps(CCG, "agenda.add")
    await room.sends(CCG, title="Falls pilot")
    await answer(room, CCG, "Yes")
    await (await room.runs(CHAIR)).go_to("Falls pilot")
    assert "No further vote until the dispute procedure ends" in room.window(CHAIR)
    await room.taps(CHAIR, "duty.done")
    await room.sends(CHAIR, note="Letter to both Authorised Officers")
    await closed(room)


@clause("4.3")
async def a_vote_after_the_dispute_procedure_ends_the_dispute(room):
    """When the dispute procedure ends, the matter returns to the agenda. A vote then settles the dispute."""
    await room.types(CHAIR, "/quorate done")
    await room.sends(CHAIR, duty=room.choice(CHAIR, "Falls pilot"), note="The council pays a third.")
    moment = await called(room, 30)
    await begun(room, moment)
    await voted(room, "Falls pilot", ccg="for", card="This vote settles the dispute about", replaces="Continues")
    await closed(room)


@clause("4.6")
async def an_extraordinary_meeting_decides_what_its_notice_named(room):
    """An extraordinary meeting decides only the business in its notice. Other business waits for an ordinary meeting."""
    await room.types(COUNCIL, "/quorate meeting new")
    facts = {"time": "09:30", "matters": "Home care overspend"}
    await room.sends(COUNCIL, kind="extraordinary", date=room.day(5).isoformat(), **facts)
    await room.types(CCG, "/quorate agenda")
    await room.taps(CCG, "agenda.add")
    await room.sends(CCG, title="Redistribute contributions")
    await room.types(COUNCIL, "/quorate agenda")
    await room.taps(COUNCIL, "agenda.agree")
    await begun(room, room.at(5, 10))
    await room.console(CHAIR).go_to("Redistribute contributions")
    assert "wasn’t in the notice of this meeting" in room.window(CHAIR)
    assert "Carried" in await voted(room, "Home care overspend", ccg="for")
    await closed(room)
