"""The Lead names another member to take the chair: told, counted once, one vote, and enough for a quorum."""

from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.views.meetings.pages import agenda
from bot.views.meetings.quorum import presence
from storage.facts import PresenceState
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, attended, begun, called, close, here, look, put
from tests.support.services.meetings.following import carried, ratifies
from tests.support.services.world import COLLEAGUE, MEETING, PEOPLE, SECRETARY, refused
from tests.support.views import reading
from tests.support.views.every import SAY

GP = PEOPLE["gp"]
MEMBERS = ("pharmacy", "dental", "optometry", "nursing", "ahp")


async def names(world, meeting, person=GP, by=LEAD, **changes):
    facts = {"body": world.body, "person": person, "scope": "meeting", "meeting": meeting}
    return await world.do(name_alternate, NameAlternate, by, **{**facts, **changes})


async def without_the_lead(world):
    """The Lead has sent apologies and named the GP lead, who has begun the meeting; five more have come."""
    meeting = await called(world)
    await here(world, meeting, "lead", PresenceState.APOLOGIES)
    assert (await names(world, meeting)).seat == "gp"
    world.now = HELD
    assert (await world.do(begin, Begin, GP, meeting=meeting)).presiding == "gp"
    await world.do(preside, Preside, GP, meeting=meeting, seat="gp")
    for seat in MEMBERS:
        await here(world, meeting, seat)
    return meeting


async def test_a_member_whom_the_lead_named_presides_and_the_meeting_can_decide(either):
    meeting = await without_the_lead(either)
    brief = await look(either, meeting)
    assert (brief.quorum.met, brief.quorum.present, brief.stand_in) == (True, 6, "gp")
    assert "), for the Lead" in presence(brief, SAY)[0]
    decision = (await put(either, meeting, by="gp")).decision
    for seat in ("gp", *MEMBERS):
        await either.vote(decision, PEOPLE[seat])
    assert (await close(either, decision, "gp")).result == "lost"
    outcome = (await either.brief(decision)).outcome
    assert (outcome.quorate, outcome.present, outcome.votes_for, outcome.needed) == (True, 6, 6, 7)
    assert "quorum-stand-in" in {one.code for one in outcome.findings}


async def test_a_stand_in_is_offered_an_officers_buttons_only_once_in_the_chair(world):
    async def list_buttons():
        (row,) = (b for b in agenda(await look(world, meeting, GP), SAY)["blocks"] if b.get("block_id") == "agenda")
        return {button["action_id"] for button in reading.buttons([row])}

    meeting = await called(world)
    await names(world, meeting)
    world.now = HELD
    buttons = {"meeting.run", "proxyvotes.record", "agenda.confidential"}
    assert buttons & await list_buttons() == {"meeting.run"}
    await world.do(begin, Begin, GP, meeting=meeting)
    assert buttons <= await list_buttons()


async def test_one_member_fewer_is_no_quorum_for_whoever_stands_in_counts_once(world):
    meeting = await without_the_lead(world)
    await here(world, meeting, "ahp", PresenceState.LEFT)
    assert (await look(world, meeting)).quorum.met is False


async def test_whom_the_secretariat_puts_in_the_chair_does_not_stand_in_for_the_lead(world):
    meeting = await called(world)
    world.now = HELD
    await world.do(begin, Begin, SECRETARY, meeting=meeting)
    for seat in SEVEN:
        await here(world, meeting, seat)
    await world.do(preside, Preside, SECRETARY, meeting=meeting, seat="gp")
    assert (await look(world, meeting)).quorum.met is False


async def test_a_lead_who_hands_the_chair_over_and_goes_has_named_them(world):
    meeting = await begun(world)
    await attended(world, meeting)
    await world.do(preside, Preside, LEAD, meeting=meeting, seat="dental")
    await here(world, meeting, "lead", PresenceState.LEFT)
    brief = await look(world, meeting)
    assert (brief.quorum.met, brief.stand_in) == (True, "dental")


async def test_the_member_is_told_and_hears_when_another_is_named(either):
    meeting = await called(either)
    await here(either, meeting, "lead", PresenceState.APOLOGIES)
    assert (await look(either, meeting)).around.chair_covered is False
    await names(either, meeting)
    assert (await look(either, meeting)).around.chair_covered is True
    assert [one["to"] for one in await either.parcels("stand-in-named")] == [GP]
    await names(either, meeting, PEOPLE["dental"])
    told = {one["to"]: one["data"]["seat"] for one in await either.parcels("stand-in-named")}
    assert told == {GP: "gp", PEOPLE["dental"]: "dental"}
    assert (await look(either, meeting)).stand_in == "dental"


async def test_when_the_stand_in_sends_apologies_too_the_chair_is_open_again(world):
    meeting = await called(world)
    await here(world, meeting, "lead", PresenceState.APOLOGIES)
    await names(world, meeting)
    await here(world, meeting, "gp", PresenceState.APOLOGIES)
    assert (await look(world, meeting)).around.chair_covered is False
    assert LEAD in {one["to"] for one in await world.parcels("chair-absent")}
    refused(await names(world, meeting), "stand-in-is-away", "3.1.1")


async def test_a_member_stands_in_for_one_meeting_and_for_nobody_but_the_lead(world):
    meeting = await called(world)
    answer = await names(world, meeting, scope="standing")
    assert answer.errors["scope"].code == "stand-in-for-a-meeting"
    refused(await names(world, meeting, PEOPLE["dental"], GP), "already-a-member")
    assert hasattr(await names(world, meeting, COLLEAGUE), "mandate")


async def test_a_meeting_over_which_the_stand_in_presides_ratifies(world):
    decision = await carried(world, decision_class="ordinary", amount="")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await here(world, meeting, "lead", PresenceState.APOLOGIES)
    await names(world, meeting)
    world.now = MEETING
    await world.do(begin, Begin, GP, meeting=meeting)
    for seat in MEMBERS[:-1]:
        await here(world, meeting, seat)
    assert (await ratifies(world, decision, "gp")).errors["present"].code == "quorum-heads"
    await here(world, meeting, MEMBERS[-1])
    assert (await ratifies(world, decision, "gp")).ratified is True
