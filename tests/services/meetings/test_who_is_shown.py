"""Screens and minutes describe each person by what is on record about them."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.services.bodies.appointments import Appoint, appoint
from bot.services.briefs.register import BriefQuery, brief
from bot.services.console.commands import FinishItem, finish_item
from bot.services.console.screen import read_console
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.votes.statements import LackAuthority, lack_authority
from bot.text import words
from bot.views.console.screen import render_console
from bot.views.votes.explanation import explanation
from tests.model.life import Life
from tests.model.reference import NO_PART
from tests.services.meetings.helpers.show_of_hands import COUNCIL, MATTER, Motion
from tests.services.registers.written import lines
from tests.support.services.meeting_world import HELD, LEAD, SEVEN, called, matters
from tests.support.services.registers.a_year import tree
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.views.reading import read


def read_screen(life, person):
    tx = life.database.read()
    console = read_console(tx, MeetingQuery(act=replace(tx.act, person=person), meeting=life.meeting_id))
    return "\n".join(read(render_console(console, words())["blocks"]))


@pytest.mark.parametrize("entered", ["ticked", "unticked", "apologies", "ticked later"])
async def test_a_listed_secretary_is_in_attendance_only_if_ticked(world, entered):
    place = {"place": "attendee:finance", "person": SECRETARY, "agreed": "By the cluster"}
    accepted(await world.do(appoint, Appoint, LEAD, body=world.body, **place))
    meeting = await called(world)
    world.now = await world.look(lambda tx: tx.meeting(meeting).held_at) + timedelta(days=2)
    ticks = {"present": ("lead", *SEVEN, "finance") if entered == "ticked" else ("lead", *SEVEN)}
    ticks["apologies"] = ("finance",) if entered == "apologies" else ()
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, **ticks))
    if entered == "ticked later":
        accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"finance": "present"}))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    minutes = "\n".join(lines(await tree(world, "minutes", about=meeting)))
    assert ("In attendance:" in minutes) is entered.startswith("ticked")
    assert ("Apologies:" in minutes) is (entered == "apologies")


def test_a_list_of_voters_says_that_it_counts_members_where_organisations_vote():
    motion = Motion("pcpg")
    motion.record(motion.enter(against=["cluster-lead"]))
    tx = motion.database.read()
    decision = brief(tx, BriefQuery(act=tx.act, decision=motion.id, reader=motion.chair, names=True))
    assert "Against (1 member)" in read(explanation(decision, words())["blocks"])


def test_a_member_who_needs_authority_is_shown_as_that_until_they_have_it():
    motion = Motion("pmg")
    for lacks in (True, False):
        motion.life.run(lack_authority, LackAuthority, COUNCIL, decision=motion.id, lacks=lacks)
        assert ("needs authority first." in read_screen(motion.life, motion.chair)) is lacks


@pytest.mark.parametrize("has_left", [True, False])
def test_a_former_member_is_not_told_to_withdraw(has_left):
    life = Life("cluster")
    assert life.add_item(MATTER)
    assert life.declare(MATTER, "dental")
    assert life.rule(MATTER, "dental", NO_PART)
    if has_left:
        assert life.replace_member("dental", "newcomer")
    assert life.open_meeting([], [], [])
    assert life.put_motion("motion", MATTER, None, False)
    assert ("must withdraw" in read_screen(life, "lead")) is not has_left


@pytest.mark.parametrize("is_late", [True, False])
async def test_a_member_who_is_also_an_attendee_has_one_line(world, is_late):
    place = {"place": "attendee:finance", "person": PEOPLE["dental"], "agreed": "By the cluster"}
    accepted(await world.do(appoint, Appoint, LEAD, body=world.body, **place))
    meeting = await called(world)
    world.now = HELD
    console = await world.ask(read_console, MeetingQuery, SECRETARY, meeting=meeting)
    assert [entry.key for entry in console.expected if entry.person == PEOPLE["dental"]] == ["dental"]
    present = ("lead", "gp", "finance") if is_late else ("lead", "gp", "finance", "dental")
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=present))
    for item in await matters(world, meeting):
        world.now += timedelta(minutes=5)
        accepted(await world.do(finish_item, FinishItem, SECRETARY, item=item.id))
        world.now += timedelta(minutes=5)
        accepted(await world.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={"dental": "present"}))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    (line,) = (line for line in lines(await tree(world, "minutes", about=meeting)) if "Finance" in line)
    assert line.startswith("Present:")
    assert ("; in attendance as Finance)" if is_late else "(Dental Collaborative Lead; Finance)") in line
