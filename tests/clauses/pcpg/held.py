"""Holding a meeting: quorum, consensus and voting by organisation."""

from datetime import datetime

from tests.clauses.pcpg.called import CHAIR, VICE
from tests.clauses.room import LONDON
from tests.clauses.rows import clause


@clause("6")
async def seven_members_make_the_quorum(room):
    """Decisions need the quorum entered at set-up. Attendees don't count."""
    await room.goes_to(datetime(2026, 12, 17, 10, tzinfo=LONDON))
    there = ["Dr Kwame Boateng", "Robert Ashdown", "Gwenllian Parry", "Simon Castell", "Carys Llewellyn", "Dewi Samuel"]
    console = room.console(CHAIR)
    assert "6 present, 7 needed" in await console.start(*there, "Housing Representative")
    assert "You can discuss items but not decide them (clause 6)" in await console.open_business()
    assert console.submit_label == "Next item"
    await room.types("TEAMLEADER", "/quorate here")
    assert "Quorate, 7 present" in await _reopen_console(room)


async def _reopen_console(room):
    await room.leaves(CHAIR)
    return await room.types(CHAIR, "/quorate run")


async def puts(room, **facts):
    return await (await room.runs(CHAIR)).put_in_full(**facts)


@clause("6")
async def consensus_is_tried_first(room):
    """Consensus is sought before a vote. Any member can still object afterwards."""
    await puts(room, title="Ten beds", text="That ten more beds open in January.", consensus="agreed")
    result = await room.explains("SENIORAHP", "Carried and final: Ten beds")
    assert "If you did not agree, type" in result
    assert "Consensus: 7 members took part, and no one objected" in result


@clause("6")
async def each_organisation_has_one_vote(room):
    """Each organisation has one vote, cast by its lead. Its other members' votes are shown but not counted."""
    await puts(room, title="Night nurses", text="That two nurses are there at night.", consensus="vote")
    for_it = dict.fromkeys((VICE, "DIRECTOROFSOCIALSERVICES", "LEAD", "CVCCHIEFOFFICER", CHAIR), "for")
    await vote(room, "two nurses are there at night", {**for_it, "DIRECTOROFPLANNING": "against"})
    result = await room.explains("SENIORAHP", "Carried and final: Night nurses")
    assert "another member casts the organisation’s vote" in result
    assert "5 of 5 organisations in favour" in result
    assert "Against (" not in result
    assert "Did not vote" not in result


@clause("6")
async def joint_posts_have_no_vote_of_their_own(room):
    """A member employed by two organisations counts towards the quorum but has no vote."""
    await puts(room, title="Day ward", text="That the day ward closes in May.", consensus="vote")
    await room.taps("TEAMLEADER", "vote.for", on="the day ward closes in May")
    refusal = await room.told("TEAMLEADER", "In your role you can speak but not vote")
    assert "Your vote was not recorded. In your role you can speak but not vote (clause 6)." in refusal


async def vote(room, words, votes):
    """Cast these votes, then close the vote as the Chair."""
    for who, choice in votes.items():
        await room.taps(who, f"vote.{choice}", on=words)
    await room.console(CHAIR).close_vote()


@clause("6")
async def attendees_have_no_vote(room):
    """An attendee who tries to vote is told why the vote was not recorded."""
    await room.taps("ALTERNATE2", "vote.for", on="the day ward closes in May")
    refusal = await room.told("ALTERNATE2", "Your vote was not recorded")
    assert "Only members can vote (clause 6)." in refusal


@clause("6")
async def the_chair_decides_a_tie(room):
    """The Chair has a casting vote, in addition to their organisation's vote."""
    for_it = dict.fromkeys((VICE, "DIRECTOROFPLANNING", "DIRECTOROFSOCIALSERVICES"), "for")
    against = dict.fromkeys(("LEAD", "CVCCHIEFOFFICER"), "against")
    await vote(room, "the day ward closes in May", {**for_it, **against, CHAIR: "abstain"})
    await room.taps(CHAIR, "casting.against", on="You have the casting vote")
    assert "Not carried: Day ward" in await room.said("Decided on the Chair’s casting vote.")
