"""What terms ask before a matter is put: seconders, notice, the kind of meeting, and what became of it before."""

from datetime import timedelta

import pytest

from bot.documents.model.kept import said_in
from bot.rules.calendar.notice import check_notice
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Choice
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.attendance_history import missed_by
from bot.services.petitions.meeting_requests import AskForMeeting, ask_for_meeting
from bot.services.petitions.supporting import Join, join
from bot.text import words
from bot.views.papers.minutes import minutes
from storage.facts import ItemState
from storage.facts.between import SentUp
from tests.services.duties.owing import owed
from tests.services.running.helpers.around_votes import DAY, PLAIN, VETO, carried
from tests.services.running.helpers.motions import wrong
from tests.support.docs.phrases import committee
from tests.support.services import meeting_world as m
from tests.support.services.running.own_terms import at, read, stored, verified, where
from tests.support.services.world import DEADLINE, PEOPLE, SEATS, terms_data
from tests.support.tiers import SERVICE_DATABASES
from tests.support.views.meetings.consoles import motion_step

world = pytest.fixture(verified, params=SERVICE_DATABASES, name="world")
TWO = {"seconded": {"clause": "7", "rule": {"count": "for", "at_least": 2}}}


@pytest.mark.parametrize("place", ["meeting", "ordinary"])
async def test_a_motion_is_put_once_two_who_are_there_support_it_and_the_minutes_name_them(world, place):
    await where(world, **{place: TWO})
    meeting = await m.gathered(world)
    brief = await m.look(world, meeting, m.LEAD)
    fields = {one.get("block_id"): one for one in motion_step(brief, brief.items[-1], words())["blocks"]}
    assert len(fields["seconded_by"]["element"]["options"]) == 7
    assert fields["proposed_by"]["optional"] is fields["seconded_by"]["optional"] is True

    async def put(*seats):
        return wrong(await m.put(world, meeting, supported_by=tuple(PEOPLE.get(one, "") for one in seats)))

    assert await put("") == {"proposed_by": "supporter-not-there"}
    assert await put("gp") == await put("gp", "gp") == {"seconded_by": "too-few-ask"}
    assert await put("gp", "development-manager") == {"seconded_by": "supporter-not-there"}
    assert await put("gp", "dental") == {}

    brief = await m.look(world, meeting, m.LEAD)
    minuted = said_in(minutes(brief, words()))
    assert f"Proposed by {brief.held['gp']}, seconded by {brief.held['dental']}." in minuted


async def test_one_class_waits_for_its_seconder_and_no_correction_gets_round_that(world):
    await where(world, financial=TWO)
    plain, waiting = await world.opened(**PLAIN), await world.open()
    assert len(await world.look(lambda tx: tx.decisions())) == 1
    await world.do(join, Join, PEOPLE["gp"], petition=waiting.petition)
    assert len(await world.look(lambda tx: tx.decisions())) == 2

    said = {"title": "Roof", "text": "That we pay.", "amount": "900", "date": "2026-12-01", "time": "17:00"}
    form = OpenDecision(act=None, body="", decision_class="financial", can_ask=True, **said)
    answer = await world.do(correct_decision, CorrectDecision, m.LEAD, decision=plain, form=form)
    assert wrong(answer) == {"class": "too-few-ask"}


@pytest.mark.parametrize(("days", "errors"), [(8, {}), (9, {}), (10, {"class": "matter-notice-short"})])
async def test_notice_of_a_matter_counts_from_the_notice_that_names_it(world, days, errors):
    await where(world, ordinary={"notice": {"clause": "7", "days": days}})
    assert wrong(await m.put(world, await m.gathered(world))) == errors


async def test_a_late_item_has_no_notice_and_takes_none_from_the_others(world):
    kinds = {name: {**one, "names_matters": False} for name, one in terms_data()["meetings"]["kinds"].items()}
    await where(world, ordinary={"notice": {"clause": "7", "days": 5}}, meetings={"kinds": kinds})
    meeting, items = await m.called(world), []
    for before in (6, 4, 0):
        world.now = m.HELD - before * DAY
        items.append((await m.add(world, meeting, title=f"{before} days before")).item)
        for seat in ("lead", "development-manager"):
            await m.agree(world, meeting, seat)
    await world.do(m.begin, m.Begin, m.LEAD, meeting=meeting)
    await m.attended(world, meeting)
    found = [wrong(await m.put(world, meeting, item=one)).get("class") for one in reversed(items)]
    assert found == ["matter-not-notified", "matter-notice-short", None]


@pytest.mark.parametrize(("kind", "errors"), [("additional", {}), ("ordinary", {"class": "class-not-at-this-meeting"})])
async def test_a_class_is_kept_to_its_kind_of_meeting(world, kind, errors):
    await where(world, ordinary={"at_meetings": [kind]})
    assert wrong(await world.open(**PLAIN)) == {"class": "class-not-here"}
    assert wrong(await m.put(world, await m.gathered(world))) == errors


async def voted(world, in_favour):
    decision = await world.opened(**PLAIN)
    await world.votes(decision, SEATS[:in_favour])
    await world.votes(decision, SEATS[in_favour:], Choice.AGAINST)
    await at(world, DEADLINE)
    return decision


@pytest.mark.parametrize(
    ("in_favour", "days", "barred"), [(2, 13, True), (2, 14, False), (2, 15, False), (9, 1, False)]
)
async def test_what_was_lost_rests(world, in_favour, days, barred):
    await where(world, ordinary={"not_again": {"clause": "7", "days": 14}})
    first = await voted(world, in_favour)
    world.now += days * DAY
    other = {**PLAIN, "date": "2027-01-12", "text": "That the clinic opens at night."}
    errors = {"class": "lost-too-lately"} if barred else {}
    assert wrong(await world.open(**{**other, "text": PLAIN["text"].upper()}, if_asked="different")) == errors
    assert wrong(await world.open(**other, after=first)) == errors
    assert wrong(await world.open(**other, if_asked="different")) == {}


@pytest.mark.parametrize(("in_favour", "errors"), [(2, {}), (9, {"class": "first-round-missing"})])
async def test_a_second_round_follows_a_first_that_was_lost(world, in_favour, errors):
    await where(world, financial={"only_after": "ordinary"})
    assert wrong(await world.open(after=await voted(world, in_favour), date="2027-01-12")) == errors


@pytest.mark.parametrize("at_meeting", [False, True])
async def test_a_tie_goes_to_the_body_above(world, at_meeting):
    parent = (await world.adopt(key="pcpg")).body
    await where(world, tie={"casting_vote": False, "otherwise": "above"})
    if at_meeting:
        meeting = await m.gathered(world)
        decision = (await m.put(world, meeting)).decision
        await world.votes(decision, m.SEVEN[:3])
        await world.votes(decision, m.SEVEN[3:], Choice.AGAINST)
        await m.close(world, decision)
        assert (await m.matters(world, meeting))[0].state is ItemState.DONE
    else:
        decision = await voted(world, 6)
    await at(world, world.now + 2 * DAY)
    assert (await stored(world, decision)).outcome.result is Result.REFERRED
    assert [
        one.parent for one in await world.look(lambda tx: tx.all(SentUp, body=world.body)) if one.id == decision
    ] == [parent]
    assert "Referred to the parent committee" in (await read(world, "result", decision, m.LEAD)).text


async def test_a_veto_in_working_days_leaves_weekends_out(world):
    await where(world, signature={**VETO, "days": "working"})
    until = (await stored(world, await carried(world))).veto_until
    assert abs(until - DEADLINE - 14 * DAY) < timedelta(seconds=1)


async def missed(world):
    return await world.look(lambda tx: missed_by(tx, world.body, tx.terms(tx.body(world.body).terms), world.now + DAY))


async def test_nobody_misses_a_vote_in_which_they_had_none(world):
    rule = {"missed": [{"clause": "3", "votes": 1, "then": "no-vote"}]}
    await where(world, meetings=rule, ordinary={"voters": {"seats": ["lead", "gp"]}})
    await world.opened(**PLAIN)
    await at(world, DEADLINE)
    assert {seat for seat, one in (await missed(world)).items() if one.votes} == {"lead", "gp"}


@pytest.mark.parametrize(("kind", "number"), [("ordinary", 0), ("additional", 1)])
async def test_only_some_kinds_of_meetings_can_be_missed(world, kind, number):
    await where(world, meetings={"missed": [{"clause": "3", "meetings": 1, "then": "no-vote"}], "missed_kinds": [kind]})
    await world.do(close_meeting, CloseMeeting, m.LEAD, meeting=await m.gathered(world), confirmed=True, taken=True)
    found = await missed(world)
    assert (found["gp"].meetings, found["development-manager"].meetings) == (0, number)


@pytest.mark.parametrize(("days", "met"), [(59, True), (60, True), (61, False)])
def test_notice_is_not_given_too_early(days, met):
    data = committee()
    data["meetings"]["kinds"]["ordinary"] = {"called_by": ["chair"], "days": 10, "at_most_days": 60}
    assert check_notice(read_terms(data), kind="ordinary", given=m.HELD - days * DAY, held=m.HELD).met is met


def test_what_could_never_be_put_is_refused_in_the_terms():
    data = committee()
    data["classes"][0] |= {"at_meetings": ["anual"], "only_after": "one"}
    data["channels"]["urgent"] = {"allowed": False, **TWO}
    data["meetings"]["missed_kinds"] = ["regular"]
    data["meetings"]["kinds"]["ordinary"] = {"called_by": ["chair"], "clear_days": 10, "at_most_days": 10}
    with pytest.raises(TermsError) as error:
        read_terms(data)
    where_wrong = {one.path[-1] for one in error.value.problems}
    assert where_wrong == {"at_meetings", "only_after", "seconded", "missed_kinds", "at_most_days"}


async def test_only_those_second_it_who_have_a_vote_on_it(world):
    await where(world, ordinary={**TWO, "voters": {"seats": ["lead", "gp"]}})
    waiting = await world.open(**PLAIN)
    for seat, opened in (("dental", 0), ("gp", 1)):
        await world.do(join, Join, PEOPLE[seat], petition=waiting.petition)
        assert len(await world.look(lambda tx: tx.decisions())) == opened


@pytest.mark.parametrize("themselves", [True, False])
async def test_a_meeting_that_is_overdue_passes_to_those_who_asked_unless_the_terms_keep_it(world, themselves):
    rule = {"clause": "9", "kind": "additional", "within_days": 2, "rule": {"count": "for", "at_least": 1}}
    await where(world, meetings={"on_request": {**rule, "themselves": themselves}})
    asked = await world.do(ask_for_meeting, AskForMeeting, PEOPLE["gp"], body=world.body, title="The roof")
    assert (await world.parcels("petition"))[0]["data"]["until" if themselves else "due"] == "2026-11-26"
    world.now += 3 * DAY
    assert (f"asked-meeting:{asked.petition}" in await owed(world, world.now)) is not themselves
    assert hasattr(await m.call(world, "gp", date="2026-12-17"), "meeting") is themselves
