"""A meeting is judged and shown by the terms of its own day, and by who held its seats then."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.ratification import AskedToRatify, find_ratifying_meeting
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.text import words
from bot.views.minutes.minutes import minutes_blocks
from bot.views.votes.forms import ratify
from storage.facts import OfferState
from storage.facts.around_meetings import Denies
from tests.services.bodies.helpers.versions import smaller
from tests.services.conflicts.denying import says
from tests.services.meetings.helpers.terms_of_the_day import KEPT, changed, renamed
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, attended, called, close, gathered, look, put
from tests.support.services.meetings.following import carried, ratifies
from tests.support.services.votes.recording import takes_down
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SEATS, SECRETARY, refused, terms_data


def two_are_enough():
    """Terms under which two members are a quorum."""
    terms = deepcopy(terms_data())
    for quorum in ("to_meet", "to_decide"):
        terms["quorum"][quorum]["rule"] = {"count": "present", "at_least": 2}
    terms["blanks"] = [blank for blank in terms["blanks"] if blank["name"] != "quorum"]
    return terms


def money_renamed():
    """The cluster's terms with another name for the class of decisions about money."""
    terms = deepcopy(terms_data())
    next(one for one in terms["classes"] if one["id"] == "financial")["id"] = "money"
    next(blank for blank in terms["blanks"] if blank.get("confirms") == "financial")["confirms"] = "money"
    for reading in terms["readings"]:
        if "setting" in reading:
            reading["setting"] = reading["setting"].replace("classes.financial", "classes.money")
    return terms


async def sitting(world, seats):
    """The next meeting, begun by the Lead, with these members."""
    world.now = MEETING
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    assert hasattr(await world.do(begin, Begin, LEAD, meeting=meeting), "there")
    await attended(world, meeting, seats)
    return meeting


async def test_four_of_twelve_ratify_nothing_after_seats_were_renamed(either):
    decision = await carried(either, decision_class="ordinary", amount="")
    await renamed(either)
    meeting = await sitting(either, KEPT[1:])
    assert (await look(either, meeting)).quorum.met is False
    assert not hasattr(await ratifies(either, decision), "ratified")


@pytest.mark.parametrize(("there", "against", "stands"), [(4, 0, False), (12, 0, True), (12, 3, True), (12, 4, False)])
async def test_money_whose_class_has_another_name_since_needs_the_quorum_and_the_votes(world, there, against, stands):
    decision = await carried(world)
    await renamed(world, money_renamed())
    seats = [seat if seat in KEPT else f"{seat}-2" for seat in SEATS]
    await sitting(world, seats[1:there])
    assert hasattr(await ratifies(world, decision, against=tuple(seats[1 : 1 + against])), "ratified") is stands
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def test_a_ratification_under_new_terms_stands_without_one_who_says_that_they_were_not_there(world):
    decision = await carried(world, decision_class="ordinary", amount="")
    await renamed(world)
    await sitting(world, [seat if seat in KEPT else f"{seat}-2" for seat in SEATS[1:]])
    assert (await ratifies(world, decision)).ratified
    for seat in ("nursing", "gp", "dental", "ahp", "medicines"):
        await says(world, decision, seat, Denies.ABSENT)
    await says(world, decision, "optometry", Denies.ABSENT)
    assert "ratification" not in (await world.brief(decision)).outcome.waiting_for
    await says(world, decision, "third-sector", Denies.ABSENT)
    assert "ratification" in (await world.brief(decision)).outcome.waiting_for


async def test_members_in_renamed_seats_ratify_what_was_decided_under_the_old_terms(world):
    decision = await carried(world, decision_class="ordinary", amount="")
    await renamed(world)
    seats = [seat if seat in KEPT else f"{seat}-2" for seat in SEVEN]
    await sitting(world, seats)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert "Community Nursing" in str(ratify(await world.brief(decision), words("en"), ratified=True, asked=asked))
    assert (await ratifies(world, decision)).ratified
    vote = (await world.look(lambda tx: tx.ratification(decision))).vote
    assert (set(vote.present), vote.terms != "") == ({"lead", *seats}, True)


async def test_minutes_say_the_same_after_a_member_has_left_and_terms_have_changed(either):
    meeting = await gathered(either, SEVEN[:5])
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    before = str(minutes_blocks(await look(either, meeting), words("en")))
    either.now = MEETING
    gone = {"body": either.body, "place": "seat:gp", "agreed": "Minute 3"}
    await either.do(end_appointment, EndAppointment, SECRETARY, **gone)
    assert str(minutes_blocks(await look(either, meeting), words("en"))) == before
    await changed(either, smaller())
    assert str(minutes_blocks(await look(either, meeting), words("en"))) == before


async def test_a_meeting_goes_on_when_new_terms_drop_the_class_that_is_voted_on(world):
    meeting = await gathered(world)
    await put(world, meeting, decision_class="planned", amount="50", plan_line="IMTP 1")
    terms = deepcopy(terms_data())
    terms["classes"] = [one for one in terms["classes"] if one["id"] != "planned"]
    terms["titles"] = {}
    terms["readings"] = [one for one in terms["readings"] if "planned" not in one.get("setting", "")]
    await changed(world, terms)
    (vote,) = (await look(world, meeting, LEAD)).open_votes
    assert vote.quorum.met


async def test_whoever_was_asked_to_act_in_a_seat_that_is_gone_is_asked_no_more(world):
    asked = {"person": COLLEAGUE, "body": world.body, "scope": "standing"}
    mandate = (await world.do(name_alternate, NameAlternate, PEOPLE["dental"], **asked)).mandate
    await changed(world, smaller())
    assert (await world.look(lambda tx: tx.mandate(mandate))).state is OfferState.ENDED
    assert PEOPLE["dental"] in {message["to"] for message in await world.parcels("mandate-ended")}
    request = (await world.parcels("mandate-offer"))[-1]
    assert (request["to"], request["data"]["state"]) == (COLLEAGUE, "ended")
    home = await world.ask(home_of, HomeQuery, COLLEAGUE)
    assert not home.waits


async def entered_late(world, meeting):
    """What a meeting did without this record is entered four days after it."""
    world.now = HELD + timedelta(days=4)
    assert hasattr(await world.do(begin, Begin, LEAD, meeting=meeting), "there")


async def test_nobody_is_on_record_at_a_meeting_before_they_joined(either):
    meeting = await called(either)
    either.now = HELD + timedelta(days=2)
    place = {"body": either.body, "place": "seat:gp", "agreed": "Minute 3"}
    await either.do(appoint, Appoint, SECRETARY, person=OTHER, **place)
    await entered_late(either, meeting)
    await attended(either, meeting)
    assert (await either.look(lambda tx: tx.present_seats(meeting)))["gp"] == PEOPLE["gp"]
    decision = (await put(either, meeting)).decision
    for seat in ("lead", *SEVEN):
        assert (await takes_down(either, decision, seat)).person == PEOPLE[seat]
    assert (await close(either, decision)).result == "carried"
    shown = str(minutes_blocks(await look(either, meeting), words("en")))
    await either.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    assert f"Person {OTHER}" not in shown + str(minutes_blocks(await look(either, meeting), words("en")))


async def test_a_meeting_that_is_entered_later_needs_the_quorum_of_its_own_day(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=2)
    await changed(world, two_are_enough())
    await entered_late(world, meeting)
    await attended(world, meeting, ("gp",))
    refused(await put(world, meeting, consensus="agreed"), "inquorate")
    await attended(world, meeting)
    decision = (await put(world, meeting, consensus="agreed")).decision
    body, kept = await world.look(lambda tx: (tx.body(world.body), tx.decision(decision)))
    assert kept.terms != body.terms


async def test_whoever_took_the_chair_since_enters_what_the_last_one_did(world):
    meeting = await called(world)
    world.now = HELD + timedelta(days=2)
    place = {"body": world.body, "place": "seat:lead", "agreed": "Minute 3"}
    await world.do(appoint, Appoint, SECRETARY, person=OTHER, **place)
    world.now = HELD + timedelta(days=4)
    refused(await world.do(begin, Begin, LEAD, meeting=meeting), "not-running-it")
    await world.do(begin, Begin, OTHER, meeting=meeting)
    await world.do(note_others, NoteOthers, OTHER, meeting=meeting, seats=dict.fromkeys(("lead", *SEVEN), "present"))
    await world.do(preside, Preside, OTHER, meeting=meeting, seat="lead")
    assert (await put(world, meeting, by=OTHER, consensus="agreed")).result == "carried"
    assert (await world.look(lambda tx: tx.present_seats(meeting)))["lead"] == LEAD


async def test_whoever_leaves_the_body_days_after_a_meeting_was_there(world):
    meeting = await gathered(world)
    world.now = HELD + timedelta(days=2)
    gone = {"body": world.body, "place": "seat:gp", "agreed": "Minute 3"}
    await world.do(end_appointment, EndAppointment, SECRETARY, **gone)
    assert "gp" in await world.look(lambda tx: tx.present_seats(meeting))


async def test_the_form_to_ratify_opens_where_the_class_of_the_decision_has_another_name_since(world):
    decision = await carried(world)
    await renamed(world, money_renamed())
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    world.now = MEETING
    await world.do(begin, Begin, LEAD, meeting=meeting)
    asked = await world.ask(find_ratifying_meeting, AskedToRatify, LEAD, decision=decision)
    assert asked.short.code == "quorum-heads"
