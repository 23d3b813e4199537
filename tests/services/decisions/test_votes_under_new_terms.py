"""New terms of reference take nobody's vote away on what was opened before them."""

from copy import deepcopy
from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment, settle
from bot.services.bodies.holders import SettlePlaces
from bot.services.bodies.terms import BringIntoForce, bring_into_force, version_due
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from tests.services.bodies.helpers.versions import smaller
from tests.services.meetings.helpers.terms_of_the_day import changed, renamed
from tests.support.services.alternates.naming import answer, lodge, name
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.meeting_world import HELD, close, gathered, put
from tests.support.services.meetings.following import carried, prompted, ratifies
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SEATS, SECRETARY, refused, terms_data


async def seat(world, service, kind, place, **facts):
    facts = {"body": world.body, "place": f"seat:{place}", "agreed": "Minute 3", **facts}
    answer = await world.do(service, kind, SECRETARY, **facts)
    assert hasattr(answer, "appointment"), answer


async def test_members_vote_on_what_was_open_before_their_seats_were_renamed(either):
    decision = await either.opened()
    await renamed(either)
    await either.votes(decision, [one for one in SEATS if one != "nursing"])
    assert hasattr(await takes_down(either, decision, "nursing"), "ballot")
    closed = await either.close(decision)
    assert (closed.result, closed.votes_for) == ("carried", 12)


async def test_whoever_took_over_a_seat_votes_in_it_after_the_terms_have_dropped_it(world):
    decision = await world.opened()
    await seat(world, appoint, Appoint, "dental", person=OTHER)
    await changed(world, smaller())
    refused(await world.vote(decision, "dental"), "seat-left")
    assert (await world.vote(decision, OTHER)).seat == "dental"


async def test_whoever_has_left_the_body_since_votes_no_more_in_a_renamed_seat(world):
    decision = await world.opened()
    await renamed(world)
    await seat(world, end_appointment, EndAppointment, "nursing-2")
    refused(await world.vote(decision, "nursing"), "seat-left")


async def test_a_seat_that_was_left_before_the_terms_dropped_it_stays_empty(world):
    decision = await world.opened()
    await seat(world, end_appointment, EndAppointment, "dental")
    await changed(world, smaller())
    refused(await world.vote(decision, "dental"), "seat-left")


async def test_deputies_and_proxies_of_renamed_seats_still_act_on_what_is_open(world):
    await answer(world, await name(world, by="nursing"))
    await answer(world, await lodge(world, by="ahp", to="medicines", instruction=Choice.FOR), by="medicines")
    decision = await world.opened()
    await renamed(world)
    assert (await world.vote(decision, COLLEAGUE)).seat == "nursing"
    assert (await world.close(decision)).votes_for == 2


async def test_new_terms_wait_for_the_vote_that_is_held_at_a_meeting(either):
    meeting = await gathered(either, SEATS[1:])
    decision = (await put(either, meeting)).decision
    await changed(either, smaller())
    due = BringIntoForce(act=either.act("", ""), body=either.body)
    assert not await either.store.read(version_due, due)
    assert not await either.store.run(bring_into_force, due)
    await either.votes(decision, SEATS)
    assert (await close(either, decision)).votes_for == 12
    assert await either.store.read(version_due, due)
    assert await either.store.run(bring_into_force, due)
    assert "dental" not in await either.look(lambda tx: tx.present_seats(meeting))


async def test_a_vote_that_nobody_closed_does_not_keep_new_terms_away(world):
    meeting = await gathered(world)
    await put(world, meeting)
    await changed(world, smaller())
    due = BringIntoForce(act=world.act("", ""), body=world.body)
    world.now = HELD + timedelta(hours=19)
    assert await world.store.run(bring_into_force, due)


def another_chair():
    """The cluster's terms with another name for the Lead's seat."""
    terms = deepcopy(terms_data())
    next(one for one in terms["seats"] if one["id"] == "lead")["id"] = "convenor"
    next(one for one in terms["offices"] if one["seat"] == "lead")["seat"] = "convenor"
    return terms


async def test_whoever_holds_the_chair_by_its_new_name_rules_on_what_was_open_before(either):
    decision = await either.opened()
    conflict = await declare(either, decision)
    await changed(either, another_chair())
    await seat(either, appoint, Appoint, "convenor", person=OTHER)
    refused(await rule(either, conflict), "not-presiding")
    assert hasattr(await rule(either, conflict, who=OTHER), "ruling")
    facts = {"decision": decision, "reason": "It is put again."}
    refused(await either.do(withdraw_decision, WithdrawDecision, SECRETARY, **facts), "not-the-opener")
    assert hasattr(await either.do(withdraw_decision, WithdrawDecision, OTHER, **facts), "ref")


async def test_the_chair_by_its_new_name_is_asked_whether_a_meeting_has_ratified(world):
    decision = await carried(world, decision_class="ordinary", amount="")
    await changed(world, another_chair())
    await seat(world, appoint, Appoint, "convenor", person=PEOPLE["lead"])
    assert await prompted(world, MEETING) == 1
    assert [message["to"] for message in await world.parcels("ratification-prompt")].count(PEOPLE["lead"]) == 1
    assert (await ratifies(world, decision, present=("convenor", *SEATS[1:9]))).ratified


async def test_nobody_begins_in_a_seat_that_newer_terms_have_dropped(world):
    decision = await world.opened()
    day = world.now + timedelta(days=3)
    await seat(world, appoint, Appoint, "dental", person=OTHER, since=day.date().isoformat())
    await changed(world, smaller())
    world.now = day
    await world.store.run(settle, SettlePlaces(act=world.act("", ""), body=world.body))
    assert "dental" not in await world.look(lambda tx: tx.holders(world.body))
    assert (await world.vote(decision, "dental")).seat == "dental"
