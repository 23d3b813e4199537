"""One rule says what needs a second person, whether a meeting is run live or written up later."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.briefs.messages import read_write_up_request
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.conflicts.recording import RecordInterest, record_interest
from bot.services.console.screen import read_console
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.motions import record_show_of_hands
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.minutes.corrections import AmendNotes, amend_notes
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.setup.terms_updates import list_unadopted_changes
from bot.services.votes.show_of_hands import RecordHands
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.messages import render
from bot.views.votes.stage_messages import confirmation_request
from tests.model.counting import PMG_OFFICERS, PMG_VOTERS
from tests.model.life import Life
from tests.model.product import enter_hands, read_confirmers
from tests.model.reference import SECRETARY as CLERK
from tests.services.meetings.helpers.second_person import CARRIED, LIVE, WAITING, vote_between_meetings
from tests.support.services import past_meeting_world as past
from tests.support.services import planning
from tests.support.services.bodies.earlier_models import mark_released
from tests.support.services.corrections.correcting import draft, never_there
from tests.support.services.meeting_world import HELD, LEAD, called, close, look, matters, put
from tests.support.services.meetings.past_meetings import (
    approve,
    get_minutes_state,
    hold_earlier_meeting,
    record_ratification,
)
from tests.support.services.meetings.to_be_confirmed import show
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, refused, terms_data
from tests.support.services.write_up_world import (
    LATER,
    MEMBERS,
    SPENDING,
    answer,
    audit,
    enter_motion,
    get_result,
    record_hands,
    start_write_up,
)
from tests.support.views.reading import read

ORDINARY_SPENDING = {"decision_class": "ordinary", "amount": "£30,000"}


@pytest.mark.parametrize("delay", [LIVE, LATER], ids=["live", "later"])
async def test_recorded_spending_that_no_signatory_will_see_waits_and_other_business_does_not(world, delay):
    meeting = await start_write_up(world, delay)
    assert await get_result(world, await enter_motion(world, meeting, 0, **SPENDING)) == WAITING
    assert await get_result(world, await enter_motion(world, meeting, 1)) == CARRIED


@pytest.mark.parametrize(("own", "result"), [(8, WAITING), (9, CARRIED), (12, CARRIED)])
async def test_recorded_votes_wait_only_if_members_own_votes_do_not_carry_it(world, tmp_path, own, result):
    """Spending needs 9 of the 12."""
    motion = accepted(await put(world, await start_write_up(world, LIVE), **SPENDING)).decision
    await world.votes(motion, SEATS[:own])
    await (record_hands(world, motion) if own < len(SEATS) else close(world, motion, SECRETARY))
    assert await get_result(world, motion) == result
    assert await audit(world, tmp_path) == ""


async def test_the_planning_groups_chair_is_not_asked_about_a_consensus_but_cannot_spend_alone(world):
    meeting = await planning.planning_group(world)
    first, second = (item.id for item in await matters(world, meeting))
    plain = accepted(await put(world, meeting, planning.CHAIR, first, consensus="agreed")).decision
    assert (await get_result(world, plain), await world.parcels("confirmation-request")) == (CARRIED, [])
    words = {"title": "Beds", "text": "That we buy beds.", **ORDINARY_SPENDING}
    spending = accepted(await put(world, meeting, planning.CHAIR, second, consensus="agreed", **words)).decision
    assert (await world.brief(spending)).confirming.confirmers == (planning.VICE,)
    accepted(await answer(world, planning.VICE, spending))
    assert await get_result(world, spending) == CARRIED


async def test_a_vote_in_which_only_its_closer_voted_is_one_persons_word(world):
    meeting = await planning.planning_group(world)
    motion = accepted(await put(world, meeting, planning.CHAIR, **ORDINARY_SPENDING)).decision
    await world.vote(motion, planning.CHAIR, Choice.FOR)
    accepted(await close(world, motion, planning.CHAIR))
    assert await get_result(world, motion) == WAITING


async def test_a_running_planning_group_is_offered_the_end_of_its_chairs_confirmations(world, monkeypatch):
    words = "The chair will be responsible for ensuring any voting is undertaken appropriately."
    terms = mark_released(monkeypatch, {**terms_data("pcpg"), "confirmation": {"clause": "6", "words": words}})
    world.body, people = "", {"seats": planning.PCPG, "attendees": {}, "officers": {"secretariat": (SECRETARY,)}}
    about = {"key": "pcpg", "channel": "C0PCPG", "fill": planning.FILL, "meetings": ()}
    accepted(await world.adopt(terms=terms, plans_year=True, **about, **people))
    changes = await world.look(lambda tx: list_unadopted_changes(tx, tx.body(world.body)))
    assert [clause for _, clause, *_ in changes] == ["6"]


async def test_a_result_that_is_added_after_reopening_waits_however_soon(world):
    meeting = await start_write_up(world, LIVE)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="Closed too soon"))
    assert await get_result(world, await enter_motion(world, meeting)) == WAITING


async def vote_closely(world, against):
    """Six vote for, and the first `against` of the others vote against. The dentist is one of those."""
    meeting = await start_write_up(world, LIVE)
    motion = accepted(await put(world, meeting)).decision
    opponents = ["dental", *(seat for seat in MEMBERS if seat != "dental")][:against]
    await world.votes(motion, opponents, Choice.AGAINST)
    await world.votes(motion, [seat for seat in SEATS if seat not in opponents][:6])
    return meeting, motion


async def test_marking_a_member_as_absent_does_not_set_aside_their_own_vote(world):
    meeting, motion = await vote_closely(world, 6)
    accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"dental": "apologies"}))
    accepted(await close(world, motion))
    assert await get_result(world, motion) == ("tied", "casting-vote")


def test_a_deputy_who_has_voted_cannot_be_marked_as_absent_during_the_vote():
    life = Life("pcpg")
    assert life.add_item("Day ward")
    assert life.open_meeting([], ["cluster-lead"], [])
    assert life.put_motion("motion", "Day ward", None, False)
    life.vote("against", ["cluster-lead-deputy"])
    absent = {"meeting": life.meeting_id, "seats": {"cluster-lead": "expected"}}
    refused(life.database.run(note_others, NoteOthers, CLERK, **absent), "vote-still-open")


def test_one_partner_cannot_bind_the_other_even_without_a_cost():
    life, (ccg, council) = Life("pmg"), PMG_VOTERS
    assert life.add_item("Falls pilot")
    assert life.open_meeting(list(PMG_OFFICERS), [], [])
    assert life.put_motion("motion", "Falls pilot", None, False)
    motion = life.ids[life.decisions["motion"]]
    entered = enter_hands(life.database, motion, "for", {})
    assert (
        life.run(record_show_of_hands, RecordHands, council, decision=motion, entered=entered).result == "undetermined"
    )
    assert read_confirmers(life.database.read(), motion) == [ccg]


@pytest.mark.parametrize(("against", "result"), [(5, CARRIED), (6, WAITING)])
async def test_an_interest_that_the_chair_enters_for_a_decisive_voter_is_confirmed(world, tmp_path, against, result):
    meeting, motion = await vote_closely(world, against)
    interest = {"person": PEOPLE["dental"], "kind": "personal", "nature": "Kin", "ruling": Ruling.WITHDRAW}
    accepted(
        await world.do(record_interest, RecordInterest, LEAD, item=(await matters(world, meeting))[0].id, **interest)
    )
    accepted(await close(world, motion, SECRETARY))
    assert await get_result(world, motion) == result
    if result == WAITING:
        refused(await answer(world, "lead", motion), "not-asked-to-confirm")
        accepted(await answer(world, "gp", motion))
    assert await audit(world, tmp_path) == ""


async def test_an_interest_that_the_member_declares_needs_no_confirmation(world):
    meeting, motion = await vote_closely(world, 6)
    item = (await matters(world, meeting))[0].id
    own = await world.do(declare_on_item, DeclareOnItem, PEOPLE["dental"], item=item, kind="personal", nature="Kin")
    accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=own.conflict, ruling=Ruling.WITHDRAW))
    accepted(await close(world, motion))
    assert await get_result(world, motion) == CARRIED


@pytest.mark.parametrize("is_correct", [True, False])
async def test_between_meetings_recorded_votes_that_decide_spending_are_confirmed(world, tmp_path, is_correct):
    vote = await vote_between_meetings(world, 8)
    assert await get_result(world, vote) == WAITING
    assert [message["to"] for message in await world.parcels("confirmation-request")] == [LEAD]
    assert "depends on votes that" in "\n".join(read((await show(world, vote, LEAD, confirmation_request)).blocks))
    refused(await answer(world, SECRETARY, vote), "not-asked-to-confirm")
    accepted(await answer(world, "lead", vote, is_correct=is_correct))
    assert await get_result(world, vote) == (("carried", "ratification") if is_correct else ("undetermined",))
    assert ("The recorded votes were not confirmed" in str((await show(world, vote)).blocks)) is not is_correct
    assert await audit(world, tmp_path) == ""


async def test_unsigned_spending_that_members_carried_themselves_waits_only_when_it_is_ratified(world, tmp_path):
    vote = await vote_between_meetings(world, 9)
    assert await get_result(world, vote) == ("carried", "ratification")
    meeting = await called(world, kind="ordinary", date="2026-12-16")
    world.now = HELD + timedelta(days=13)
    await past.start(world, meeting)
    assert accepted(await record_ratification(world, vote)).is_unconfirmed
    accepted(await past.answer(world, "lead", *await past.list_entry_ids(world, meeting)))
    assert await get_result(world, vote) == CARRIED
    assert await audit(world, tmp_path) == ""


async def record_approval_live(world):
    await past.set_up(world)
    meeting = await called(world, kind="ordinary", date="2026-12-07")
    earlier = await hold_earlier_meeting(world)
    world.now = HELD + timedelta(days=4)
    await past.start(world, meeting)
    accepted(await approve(world, earlier))
    return earlier, meeting, await past.list_entry_ids(world, meeting)


async def read_approval_request(world, meeting):
    """Return the text of the Lead's request, and its buttons by action."""
    brief = await world.ask(read_write_up_request, MeetingQuery, LEAD, meeting=meeting, reader=LEAD)
    blocks = render("write-up-request", brief, {}, (words(),)).blocks
    controls = (control for block in blocks for control in (block.get("accessory", {}), *block.get("elements", ())))
    return "\n".join(read(blocks)), {control["action_id"]: control for control in controls if "action_id" in control}


async def test_the_chair_approves_only_the_draft_that_the_request_shows(world):
    earlier, meeting, _ = await record_approval_live(world)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    item = (await look(world, earlier)).items[0].item.id
    (key,) = (row["key"] for row in await world.parcels("write-up-request"))
    for number in (1, 2, 3):
        text, buttons = await read_approval_request(world, meeting)
        assert f"Confirming makes draft {number} the approved minutes." in text
        assert ("amended after the approval was recorded" in text) is (number > 1)
        assert buttons["minutes.show"]["value"] == earlier
        assert "It will not count" in buttons["entry.refuse"]["confirm"]["text"]["text"]
        shown = buttons["entry.confirm"]["value"].split()
        if number < 3:
            version = await world.look(lambda tx: tx.message(key).version)
            amendment = {"meeting": earlier, "notes": {item: f"Version {number}."}, "summary": "The ramp"}
            accepted(await world.do(amend_notes, AmendNotes, SECRETARY, **amendment))
            assert await world.look(lambda tx: tx.message(key).version) > version
            refused(await past.answer(world, "lead", *shown), "minutes-amended")
            assert await get_minutes_state(world, earlier) == "draft"
    accepted(await past.answer(world, "lead", *shown))
    assert await get_minutes_state(world, earlier) == "approved"


async def test_only_the_chair_is_warned_that_recording_an_approval_is_final(world):
    await past.set_up(world)
    meeting = await called(world, kind="ordinary", date="2026-12-07")
    await hold_earlier_meeting(world)
    world.now = HELD + timedelta(days=4)
    await past.start(world, meeting)
    (item,) = await past.list_agenda(world, meeting, "minutes")
    accepted(await world.do(take_item, TakeItem, LEAD, item=item.id))
    for reader in (SECRETARY, LEAD):
        console = await world.ask(read_console, MeetingQuery, reader, meeting=meeting)
        screen = str(render_console(console, words()))
        assert ("can’t undo" in screen, "can be amended until" in screen) == (reader == LEAD, reader != LEAD)


async def test_minutes_can_be_amended_until_the_chair_confirms_and_the_approval_covers_that(world, tmp_path):
    earlier, meeting, entries = await record_approval_live(world)
    accepted(await draft(world, earlier, never_there("gp")))
    notes = {(await look(world, earlier)).items[0].item.id: "The ramp was discussed."}
    accepted(await world.do(amend_notes, AmendNotes, SECRETARY, meeting=earlier, notes=notes, summary="The ramp"))
    assert (await approve(world, earlier)).finding.clause == ""
    refused(await past.answer(world, "lead", *entries), "minutes-amended")
    _, buttons = await read_approval_request(world, meeting)
    accepted(await past.answer(world, "lead", *buttons["entry.confirm"]["value"].split()))
    assert await get_minutes_state(world, earlier) == "approved"
    assert "The ramp was discussed." in await past.read_minutes(world, earlier)
    assert await audit(world, tmp_path) == ""


async def test_an_approval_that_was_refused_after_the_close_is_offered_again_on_reopening(world):
    earlier, meeting, entries = await record_approval_live(world)
    accepted(await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True))
    accepted(await past.answer(world, "lead", *entries, is_correct=False))
    accepted(await world.do(reopen_meeting, ReopenMeeting, SECRETARY, meeting=meeting, reason="A slip"))
    assert [item.decision for item in await past.list_agenda(world, meeting, "minutes")] == [earlier]
    accepted(await approve(world, earlier))
