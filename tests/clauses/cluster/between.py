"""Decisions between meetings, and how the next meeting ratifies or notes them."""

from datetime import date

from tests.clauses.cluster.held import NINE, SIX, seats, there
from tests.clauses.rows import clause


async def opened(room, title, **more):
    """Start a vote between meetings as the Lead, closing at midday in two days."""
    await room.types("LEAD", "/quorate open")
    deadline = {"date": room.day(2).isoformat(), "time": "12:00"}
    await room.sends("LEAD", title=title, text=f"That we agree to it: {title}.", **deadline, **more)


@clause("3.2.6")
async def the_lead_opens_a_remote_decision(room):
    """Only the Lead or her deputy starts votes between meetings, by the usual rules. The next meeting ratifies."""
    assert "The Lead will decide whether to start this vote." in await room.types("GP", "/quorate open")
    await opened(room, "Flu posters", **{"class": "ordinary"})
    for who in (*SIX, "MEDICINES"):
        await room.taps(who, "vote.for", on="Flu posters")
    await room.goes_to(room.at(2, 13))
    result = await room.said("Carried, not yet final: Flu posters")
    assert "ratif" in result


@clause("3.2.2")
async def a_proxy_vote_counts_once(room):
    """Each member can hold one proxy. It counts towards the majority but not the quorum."""
    await opened(room, "Rota for Easter", **{"class": "ordinary"})
    await room.taps("PHARMACY", "away.open", on="Rota for Easter")
    await room.workspace.ask_proxy("U0PHARMACY", holder="U0GP", instruction="for")
    for who in ("LEAD", "GP", "DENTAL", "OPTOMETRY", "AHP", "MEDICINES"):
        await room.taps(who, "vote.for", on="Rota for Easter")
    await room.goes_to(room.at(2, 13))
    result = await room.explains("GP", "Carried, not yet final: Rota for Easter")
    assert "For (7)" in result
    assert "6 took part" in result


@clause("3.2.8")
async def the_lead_decides_what_is_urgent(room):
    """The Lead can take chair's action, giving a reason. Members are told immediately, and the signatory is asked to sign."""
    await room.types("LEAD", "/quorate urgent")
    facts = {"title": "Boiler repair", "text": "That the boiler is repaired today."}
    await room.sends("LEAD", **facts, amount="2,400", reason="The clinic is cold.")
    await room.sends("LEAD")
    assert "2,400" in await room.told("NURSING", "Boiler repair")
    await room.taps("SIGNATORY", "signature.sign", on="Boiler repair")


@clause("5.5")
async def the_secretariat_is_reminded_of_agenda_and_papers(room):
    """The secretary is reminded to send the agenda and papers five clear days ahead."""
    await room.days_go_by(date(2026, 12, 11))
    assert "Send Rhydfelin Cluster papers" in room.heard("SECRETARY")


@clause("5.7")
async def minutes_are_approved_at_the_next_meeting(room):
    """The minutes go on the next agenda for approval, which needs a quorum."""
    await room.goes_to(room.at((date(2026, 12, 17) - room.day(0)).days, 14))
    console = room.console("LEAD")
    await console.start(*seats(SIX[:4]))
    assert "Not quorate: 4 present, 6 needed" in await console.open_business()
    assert console.field("minutes") is None
    await there(room, *NINE)
    await console.submit(minutes="approved")
    assert "approved" in room.window("LEAD")


@clause("5.1")
async def remote_decisions_are_ratified(room):
    """Votes between meetings go on the next agenda for ratification, which needs a quorum."""
    console = await room.runs("LEAD")
    assert "For ratification: Flu posters" in console.title
    assert "Recorded as ratified" in await console.submit(ratification="consensus")
    assert "not yet final: Flu posters" in await room.said("answer on ratification")


@clause("3.2.8")
async def urgent_decisions_are_noted_at_the_next_meeting(room):
    """Chair's action goes on the next agenda for noting."""
    assert "Chair’s action, for noting: Boiler repair" in await room.types("LEAD", "/quorate agenda")
    await room.types("LEAD", "/quorate run")
    await room.taps("LEAD", "meeting.close")
    await room.sends("LEAD", confirmed="yes")
    assert "Carried and final: Flu posters" in await room.said("Ratified on 17 Dec")
