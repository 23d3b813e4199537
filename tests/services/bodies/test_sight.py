"""Who may see what: every cell of the table, through the questions that pages, messages and files ask."""

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.agenda.guests import Invite, invite
from bot.services.bodies.members import MembersQuery, members
from bot.services.briefs.attendance import AttendanceQuery, attendance
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.meeting import meeting_brief
from bot.services.briefs.meeting_lists import MeetingsQuery, minutes_meant
from bot.services.briefs.register import BriefQuery, brief
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import VISIBILITY, Shown
from bot.services.conflicts.subjects import DeclarationQuery
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.duties.lists import DutiesQuery, duties_of
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.interests.register import InterestsQuery, interests_of
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.action_log import ActionsQuery
from bot.services.minutes.actions import AddAction, add_action
from bot.services.participants.meeting_facts import MeetingQuery
from storage.facts import ItemState
from tests.services.bodies.every_role import TREASURER, WHO, adopt_with_every_role
from tests.support.services.alternates.alternates import answer, nominate
from tests.support.services.meeting_world import LEAD, called, gathered, matters, put
from tests.support.services.shown import list_declarable_items, list_open_actions
from tests.support.services.world import (
    GUEST,
    OTHER,
    PEOPLE,
)


@pytest.fixture
async def at_work(world):
    """A body with something of everything: minutes unsent and sent, a meeting ahead, a decision, a duty, an address."""
    await adopt_with_every_role(world)
    interest = {"body": world.body, "kind": "personal", "nature": "My practice rents the hall"}
    await world.do(declare_interest, DeclareInterest, PEOPLE["dental"], **interest)
    return world


async def held(world):
    meeting = await gathered(world)
    (item, *_) = await matters(world, meeting)
    await world.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE, note="Not for everybody")
    await world.do(add_action, AddAction, LEAD, meeting=meeting, words="Book the hall", owner=PEOPLE["ahp"])
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
    return meeting


async def ahead(world):
    """A meeting for whose first item the guest is invited; an absent member has shared a view."""
    meeting = await called(world, date="2027-01-14")
    (first, _) = await matters(world, meeting)
    await world.do(invite, Invite, LEAD, item=first.id, person=GUEST)
    await world.do(share_view, ShareView, PEOPLE["ahp"], meeting=meeting, words="I am in hospital")
    return meeting


async def seen(world, person, channel, about):
    """What somebody is shown of each thing by the question that asks for it."""
    at, (meeting, past, decision, kept) = {"reader": person, "channel": channel}, about
    told = await world.ask(brief, BriefQuery, person, decision=kept, **at)
    there = await world.ask(meeting_brief, MeetingQuery, person, meeting=meeting, **at)
    over = await world.ask(meeting_brief, MeetingQuery, person, meeting=past, **at)
    minutes = next(iter(await world.ask(minutes_meant, MeetingsQuery, person, channel=channel)), None)
    who = await world.ask(members, MembersQuery, person, body=world.body, channel=channel)
    register = await world.ask(interests_of, InterestsQuery, person, body=world.body)
    actions = await world.ask(list_open_actions, ActionsQuery, person, channel="C0SOUTH")
    duties = await world.ask(duties_of, DutiesQuery, person, channel="C0SOUTH")
    attended = await world.ask(attendance, AttendanceQuery, person, body=world.body)
    record = {"document": Document.EVIDENCE, "body": world.body, "channel": channel}
    titles = {one.item.title for one in there.items} if there else set()
    return {
        Shown.DECISION: await world.ask(brief, BriefQuery, person, decision=decision, **at),
        Shown.MEETING: there,
        Shown.AGENDA: "Flu clinics" in titles,
        Shown.ITEM: "Winter pressures" in titles,
        Shown.CONFIDENTIAL: told and told.decision.text,
        Shown.PEOPLE: who,
        Shown.MINUTES: minutes and Shown.MINUTES in minutes.shown and "Book the hall" in repr(actions),
        Shown.INTERESTS: any(one.interests for one in register.people if one.person != person),
        Shown.NOTES: over and "Not for everybody" in repr(over),
        Shown.ADDRESSES: "private@example.org" in repr(who),
        Shown.BUDGETS: await world.ask(budgets_shown, BudgetsQuery, person, body=world.body, channel=channel),
        Shown.DUTIES: duties.bodies,
        Shown.ATTENDANCE: attended and attended.all_of_them,
        Shown.EVIDENCE: not isinstance(await world.ask(document, DocumentQuery, person, **record), Refusal),
        Shown.VIEWS: there and "hospital" in repr(there),
    }


@pytest.mark.parametrize("channel", ["", "C0SOUTH"])
async def test_each_thing_is_shown_to_those_whom_the_table_names_and_to_nobody_else(at_work, channel):
    past = await held(at_work)
    decision = await at_work.opened(date="2027-01-20")
    kept = await at_work.opened(date="2027-01-20", title="Posts", confidential="It names staff", if_asked="different")
    for one in (decision, kept):
        await answer(at_work, await nominate(at_work, one, OTHER, by="optometry"), OTHER)
    meeting = await ahead(at_work)
    wrong = []
    for name, (person, own) in WHO.items():
        roles = own | ({Role.IN_CHANNEL} if channel == "C0SOUTH" else set())
        found = await seen(at_work, person, channel, (meeting, past, decision, kept))
        assert found.keys() == VISIBILITY.keys()
        wrong += [(name, one.name, roles) for one in Shown if bool(found[one]) is VISIBILITY[one].isdisjoint(roles)]
    assert wrong == []


async def test_the_items_on_which_one_could_declare_are_listed_for_those_with_a_seat_who_see_the_agenda(at_work):
    """Whoever has left, or was asked to act on one decision, still has the button."""
    decision = await at_work.opened()
    await answer(at_work, await nominate(at_work, decision, OTHER, by="optometry"), OTHER)
    meeting = await called(at_work)
    listed = {
        name: bool(await at_work.ask(list_declarable_items, DeclarationQuery, person, meeting=meeting, channel=channel))
        for name, (person, _) in WHO.items()
        for channel in ("", "C0SOUTH")[: 1 if person == OTHER else 2]
    }
    assert {name for name, some in listed.items() if some} == {
        "a member",
        "the chair, who is to preside",
        "an alternate for good",
    }


async def test_whoever_reads_no_minutes_has_a_list_of_their_own_actions(at_work):
    await held(at_work)
    for person in (TREASURER, GUEST):
        found = await at_work.ask(list_open_actions, ActionsQuery, person, channel="C0SOUTH")
        assert [one.action.words for one in found] == (["Book the hall"] if person == TREASURER else [])


async def test_whoever_is_invited_for_one_item_knows_of_what_is_decided_under_it_and_of_nothing_else(at_work):
    meeting = await gathered(at_work)
    redundancies, wounds = await matters(at_work, meeting)
    await at_work.do(invite, Invite, LEAD, item=wounds.id, person=GUEST)
    agreed = {"consensus": "agreed"}
    decided = {one.id: (await put(at_work, meeting, item=one.id, **agreed)).decision for one in (redundancies, wounds)}
    for _ in ("at the meeting", "after it"):
        known = {item for item, one in decided.items() if await at_work.ask(brief, BriefQuery, GUEST, decision=one)}
        assert known == {wounds.id}
        there = await at_work.ask(meeting_brief, MeetingQuery, GUEST, meeting=meeting, reader=GUEST)
        assert [one.item.id for one in there.items] == [wounds.id]
        assert redundancies.title not in repr(there)
        await at_work.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
