"""An extraordinary meeting: notice, quorum and decisions."""

from tests.clauses.pmg.members import DEPUTY
from tests.clauses.pmg.not_agreed import CCG, CHAIR, COUNCIL, closed
from tests.clauses.rows import clause


@clause("4.6")
async def a_voting_member_calls_an_extraordinary_meeting(room):
    """Any voting member can call an extraordinary meeting, with three clear days' notice naming its business."""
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
    """Only an alternate chair can invite a guest to speak on an item."""
    assert "Only those who take the chair" in await room.types("COUNCILS151OFFICER", "/quorate invite")
    await room.types(COUNCIL, "/quorate invite")
    await room.sends(COUNCIL, item=room.choice(COUNCIL, "Day care costs"), person="U0FINANCE", access="no")
    assert "You can speak, but not vote" in await room.told("FINANCE", "Day care costs")


@clause("4.2")
async def each_partner_needs_a_vote_there(room):
    """The quorum is one voting member from each partner. Quorate names any missing partner."""
    await room.goes_to(room.at(4, 10))
    await room.console(CHAIR).start("chief-operating-officer")
    await room.types(COUNCIL, "/quorate here")
    page = await (await room.runs(CHAIR)).open_business()
    assert "1 partner present, 2 needed" in page
    assert "This is not met for Clinical Commissioning Group (clause 4.2)" in page
    assert "You can discuss items but not decide them (clause 4.2)" in page


async def _put_motion(room, title, **facts):
    return await (await room.runs(CHAIR)).put_in_full(f"That we agree to this: {title}.", title=title, **facts)


@clause("4.2")
async def a_notified_deputy_counts(room):
    """A deputy named in advance counts towards the quorum, and receives each vote by direct message."""
    await room.leaves(CHAIR)
    await room.types(CHAIR, "/quorate run")
    await room.taps(CHAIR, "meeting.attendance")
    await room.taps(CHAIR, "meeting.acting")
    seat = room.choice(CHAIR, "CCG Chief Finance Officer")
    assert "Quorate, 2 partners present" in await room.sends(CHAIR, seat=seat, person=f"U0{DEPUTY}")
    await _put_motion(room, "Day care")
    await room.told(DEPUTY, "You’re voting on behalf of")


@clause("1.1")
async def an_alternate_chair_may_have_no_vote(room):
    """Either alternate chair can run a meeting, even one who has no vote."""
    await room.taps(CHAIR, "vote.for", on="That we agree to this: Day care")
    assert "you can speak but not vote" in await room.told(CHAIR, "Your vote was not recorded")


@clause("5.2")
async def who_lacks_authority_has_it_deferred(room):
    """A member who lacks authority can defer a decision to the next meeting, and is reminded to seek approval."""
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
    """Decisions on contracts, contributions and timescales need both partners in favour."""
    await (await room.runs(CHAIR)).go_to("Schedule 3")
    await _put_motion(room, "Schedule 3 as revised", amount="80,000")
    card = await room.said("That we agree to this: Schedule 3")
    assert "Needs both partners in favour" in card
    assert "£80,000" in card
    await room.taps(COUNCIL, "vote.for", on="That we agree to this: Schedule 3")
    await room.taps(DEPUTY, "vote.for", on="That we agree to this: Schedule 3")
    await room.console(CHAIR).close_vote()
    await room.said("Carried and final: Schedule 3 as revised")


@clause("2.1.7")
async def protocols_are_asked_for_as_actions(room):
    """The group's requests are recorded as actions with an owner and a due date."""
    await room.leaves(CHAIR)
    await room.types(CHAIR, "/quorate run")
    await room.taps(CHAIR, "meeting.action")
    due = room.day(14).isoformat()
    await room.sends(CHAIR, words="Write a protocol for the pooled fund", owner="U0DIRECTOROFBETTERCARE", due=due)
    await room.told("DIRECTOROFBETTERCARE", "Write a protocol for the pooled fund")


@clause("4.5")
async def minutes_are_copied_to_the_authorised_officers(room):
    """Minutes are due to the Authorised Officers within seven days. Quorate records when and how each copy went."""
    await closed(room)
    await room.types("SECRETARY", "/quorate copies")
    assert "Director of Finance (finance@council.example): not sent yet" in room.window("SECRETARY")
    officers = [room.choice("SECRETARY", name) for name in ("Director of Finance", "Director of Corporate Resources")]
    await room.sends("SECRETARY", recipients=officers, way="email")
    await room.leaves("SECRETARY")
    assert "(finance@council.example): sent " in await room.types("SECRETARY", "/quorate minutes")
