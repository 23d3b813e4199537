"""An extraordinary meeting: who calls it, who is there, and what it can decide."""

from __future__ import annotations

from tests.clauses.pmg.members import DEPUTY
from tests.clauses.pmg.not_agreed import CCG, CHAIR, COUNCIL, closed
from tests.clauses.rows import clause


@clause("4.6")
async def a_voting_member_calls_an_extraordinary_meeting(room):
    """Any voting member can call an extraordinary meeting. It needs three clear days, and its notice names the matters."""
    assert "Only a voting member can call" in await room.types("COUNCILS151OFFICER", "/quorate meeting new")
    await room.types(CCG, "/quorate meeting new")
    facts = {"kind": "extraordinary", "time": "10:00", "matters": "Day care costs\nSchedule 3"}
    short = await room.wrong(CCG, date=room.day(3).isoformat(), **facts)
    assert "3 clear days’ notice" in short
    assert "(clause 4.6)" in short
    await room.sends(CCG, date=room.day(4).isoformat(), **facts)
    assert "Extraordinary meeting on " in await room.said("> Day care costs")


@clause("1.1")
async def the_chair_invites_others_for_an_item(room):
    """Only an alternate chair can invite somebody for an item. The guest reads when and on what they may speak."""
    assert "Only those who take the chair" in await room.types("SECRETARY", "/quorate invite")
    await room.types(COUNCIL, "/quorate invite")
    await room.sends(COUNCIL, item=room.choice(COUNCIL, "Day care costs"), person="U0FINANCE", access="no")
    assert "You can speak, but not vote" in await room.told("FINANCE", "Day care costs")


@clause("4.2")
async def each_partner_needs_a_vote_there(room):
    """Without a voting member of each partner nothing can be decided, however many are there. The page names the partner that is missing."""
    await room.goes_to(room.at(4, 10))
    await room.console(CHAIR).start("chief-operating-officer")
    await room.types(COUNCIL, "/quorate here")
    page = await (await room.runs(CHAIR)).open_business()
    assert "1 partner present, 2 needed" in page
    assert "This is not met for Clinical Commissioning Group (clause 4.2)" in page
    assert "You can discuss items but not decide them (clause 4.2)" in page


async def _puts(room, title, **facts):
    await (await room.runs(CHAIR)).discuss()
    await room.taps(CHAIR, "meeting.put")
    return await room.sends(CHAIR, title=title, text=f"That we agree to this: {title}.", **facts)


@clause("4.2")
async def a_notified_deputy_counts(room):
    """A deputy who was named beforehand counts to the quorum in the member's place. Each vote reaches them as a message, for they may not be in the channel."""
    await room.leaves(CHAIR)
    await room.types(CHAIR, "/quorate run")
    await room.taps(CHAIR, "meeting.attendance")
    await room.taps(CHAIR, "meeting.acting")
    seat = room.choice(CHAIR, "CCG Chief Finance Officer")
    assert "Quorate, 2 partners present" in await room.sends(CHAIR, seat=seat, person=f"U0{DEPUTY}")
    await _puts(room, "Day care")
    await room.told(DEPUTY, "You’re voting on behalf of")


@clause("1.1")
async def an_alternate_chair_may_have_no_vote(room):
    """Either alternate chair can begin and run a meeting. The one without a vote is told so when tapping one."""
    await room.taps(CHAIR, "vote.for", on="That we agree to this: Day care")
    assert "you can speak but not vote" in await room.told(CHAIR, "Your vote was not recorded")


@clause("5.2")
async def who_lacks_authority_has_it_deferred(room):
    """Whoever may not agree to a matter on behalf of their organisation says so by one tap. It is deferred to the next meeting, and they are reminded to seek approval."""
    await room.taps(COUNCIL, "authority.lack", on="That we agree to this: Day care")
    await room.taps(DEPUTY, "vote.for", on="You’re voting on behalf of")
    await room.console(CHAIR).close_vote()
    why = await room.explains("COUNCILS151OFFICER", "Deferred: Day care")
    assert "Deferred to the next meeting, because" in why
    assert "did not have authority to decide (clause 5.2)" in why
    await room.leaves(COUNCIL)
    assert "Get your organisation’s approval: Day care" in await room.types(COUNCIL, "/quorate duties")
    await room.types(COUNCIL, "/quorate done")
    await room.sends(COUNCIL, duty=room.choice(COUNCIL, "Get your organisation’s approval"), note="Cabinet")


@clause("5.1")
async def both_partners_authorise_within_their_authority(room):
    """Contracts, contributions and timescales are decided as one kind of decision, which needs both partners. A sum can be named with it."""
    await (await room.runs(CHAIR)).go_to("Schedule 3")
    await _puts(room, "Schedule 3 as revised", amount="80,000")
    card = await room.said("That we agree to this: Schedule 3")
    assert "Needs both partners in favour to carry" in card
    assert "£80,000" in card
    await room.taps(COUNCIL, "vote.for", on="That we agree to this: Schedule 3")
    await room.taps(DEPUTY, "vote.for", on="That we agree to this: Schedule 3")
    await room.console(CHAIR).close_vote()
    await room.said("Carried and final: Schedule 3 as revised")


@clause("2.1.7")
async def protocols_are_asked_for_as_actions(room):
    """What the group asks of somebody is noted as an action with an owner and a day. They are told at once, and reminded."""
    await room.leaves(CHAIR)
    await room.types(CHAIR, "/quorate run")
    await room.taps(CHAIR, "meeting.action")
    due = room.day(14).isoformat()
    await room.sends(CHAIR, words="Write a protocol for the pooled fund", owner="U0DIRECTOROFBETTERCARE", due=due)
    await room.told("DIRECTOROFBETTERCARE", "Write a protocol for the pooled fund")


@clause("4.5")
async def minutes_are_copied_to_the_authorised_officers(room):
    """Within seven days the minutes go to the Authorised Officers. Quorate has the text ready, and keeps who has it, since when and how."""
    await closed(room)
    await room.types("SECRETARY", "/quorate copies")
    assert "Director of Finance (finance@council.example): not sent yet" in room.window("SECRETARY")
    officers = [room.choice("SECRETARY", name) for name in ("Director of Finance", "Director of Corporate Resources")]
    await room.sends("SECRETARY", recipients=officers, way="email")
    await room.leaves("SECRETARY")
    assert "(finance@council.example): sent " in await room.types("SECRETARY", "/quorate minutes")
