"""Every role against each thing that can be read or entered around a meeting.

The expected people come from the manual (permissions, minutes, deputies and actions), not from the product's tables.
"""

import pytest

from bot.documents.model.kept import said_in
from bot.handlers.core.meeting_answers import use_own_and_store
from bot.rules.facts.findings import Refusal
from bot.services.agenda.guests import Invite, invite
from bot.services.briefs.absences import ProxyVotesQuery, read_proxy_votes_form
from bot.services.checks.fields import FieldErrors
from bot.services.corrections.late_entries import lodge_and_recount
from bot.services.documents import own_minutes
from bot.services.meetings.chairing import RecordNomination, record_nomination
from bot.services.meetings.officer_cover import RecordApologies, record_apologies
from bot.services.meetings.proxy_votes import RecordProxyVotes
from bot.services.minutes import actions
from bot.services.minutes.action_log import ActionsQuery, read_action_log
from storage.facts import ReceivedBy
from tests.services.bodies.every_role import TREASURER, WHO, adopt_with_every_role
from tests.services.bodies.helpers.authority import probe
from tests.services.minutes.helpers.own_minutes import PDF, WORD, add_copy, download, tick, upload
from tests.services.minutes.stored_world import (
    DISPUTE_NOTE,
    GP,
    NATURE,
    NURSE,
    approve,
    begin_next_meeting,
    hold_meeting,
    read,
)
from tests.support.services.alternates.alternates import answer, nominate
from tests.support.services.meeting_world import HELD, LEAD, matters
from tests.support.services.meetings.proxy_world import instruct, lodge, plan
from tests.support.services.meetings.recorded_nominations import chaired_by_the_gp
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, COLLEAGUE, GUEST, OTHER, PEOPLE, SECRETARY, SIGNATORY

EVERYONE = {NURSE, *(person for person, _ in WHO.values())}
"""The nurse owns the actions. The GP holds the proxies, and is ruled out of the confidential item."""
OFFICERS = {LEAD, SECRETARY}
COMMITTEE = OFFICERS | {GP, NURSE, COLLEAGUE, ATTENDING["finance"], SIGNATORY}
ALLOWED = {
    "ahead": {
        "lodge a proxy vote": OFFICERS,
        "read a lodged proxy vote": OFFICERS,
        "read a member's own proxy vote": set(),
        "record apologies": {SECRETARY},
    },
    "chaired by the GP": {"record the nomination": OFFICERS | {GP}},
    "draft sent": {
        "download the secretary's file": COMMITTEE,
        "read the note": COMMITTEE | {TREASURER},
        "read an interest in the note": COMMITTEE,
        "read Part II": OFFICERS | {NURSE},
        "replace the file": OFFICERS,
        "keep the file": OFFICERS,
    },
    "approved": {
        "download the secretary's file": COMMITTEE,
        "change the public copy": OFFICERS,
        "remove the public copy": OFFICERS,
    },
    "actions": {
        "read one": COMMITTEE | {TREASURER},
        "read a confidential one": OFFICERS | {NURSE},
        "change": OFFICERS,
        "remove": OFFICERS,
        "tick off at the next meeting": OFFICERS,
        "mark as done": OFFICERS | {NURSE},
        "reopen": OFFICERS | {NURSE},
    },
}


@pytest.fixture
async def world(world):
    await adopt_with_every_role(world)
    decision = await world.opened(date="2027-01-20")
    accepted(await answer(world, await nominate(world, decision, OTHER, by="optometry"), OTHER))
    return world


async def invite_guest(world, meeting):
    item = (await matters(world, meeting))[0]
    accepted(await world.do(invite, Invite, LEAD, item=item.id, person=GUEST))


async def hold_with_guest(world):
    return await hold_meeting(world, after_start=lambda meeting: invite_guest(world, meeting))


async def list_who_can(world, service, command, **facts):
    results = {person: await probe(world, service, command(act=world.act(person), **facts)) for person in EVERYONE}
    return {person for person, result in results.items() if not isinstance(result, Refusal | FieldErrors)}


async def ask_everyone(world, service, query, **facts):
    return {person: repr(await world.ask(service, query, person, **facts)) for person in EVERYONE}


def list_readers(words, shown):
    return {person for person, text in shown.items() if words in text}


async def list_downloaders(world, held):
    return {person for person in EVERYONE if await download(world, held, person) == WORD.data}


async def read_as_everyone(world, held, **query):
    papers = {person: await read(world, held, person, **query) for person in EVERYONE}
    return {person: said_in(paper) for person, paper in papers.items() if not isinstance(paper, Refusal)}


async def test_proxy_votes_and_apologies(world):
    meeting, first, second = await plan(world)
    await invite_guest(world, meeting)
    member = PEOPLE["medicines"]
    accepted(await instruct(world, meeting, {first: "against"}, member))
    accepted(await lodge(world, meeting, {second: "abstain"}, member=member))
    forms = await ask_everyone(world, read_proxy_votes_form, ProxyVotesQuery, meeting=meeting, member=member)
    emailed = {"member": member, "answers": {second: "for"}, "received": ReceivedBy.EMAIL, "received_on": "2026-11-24"}
    apologies = {"meeting": meeting, "people": (PEOPLE["ahp"],)}
    assert ALLOWED["ahead"] == {
        "lodge a proxy vote": await list_who_can(
            world, lodge_and_recount, RecordProxyVotes, meeting=meeting, **emailed
        ),
        "read a lodged proxy vote": list_readers(f"'{second}': 'abstain'", forms),
        "read a member's own proxy vote": list_readers(f"'{first}': 'against'", forms),
        "record apologies": await list_who_can(world, record_apologies, RecordApologies, **apologies),
    }


async def test_a_nomination_to_chair(world):
    meeting, *_ = await plan(world)
    await invite_guest(world, meeting)
    world.now = HELD
    await chaired_by_the_gp(world, meeting)
    recorders = await list_who_can(world, record_nomination, RecordNomination, meeting=meeting, seat="gp")
    assert ALLOWED["chaired by the GP"] == {"record the nomination": recorders}


async def test_a_draft_in_the_secretarys_own_file(world):
    held = await hold_with_guest(world)
    accepted(await upload(world, held))
    notes = await read_as_everyone(world, held)
    kept = {"meeting": held.meeting, "confirmed": await tick(world, held)}
    replaced = {**kept, "file": PDF, "summary": "Tidied"}
    assert ALLOWED["draft sent"] == {
        "download the secretary's file": await list_downloaders(world, held),
        "read the note": list_readers("RESOLVED", notes),
        "read an interest in the note": list_readers(NATURE, notes),
        "read Part II": list_readers(DISPUTE_NOTE, await read_as_everyone(world, held, part_two=True)),
        "replace the file": await list_who_can(world, use_own_and_store, own_minutes.UseOwnMinutes, **replaced),
        "keep the file": await list_who_can(world, own_minutes.keep_own_minutes, own_minutes.KeepOwnMinutes, **kept),
    }


async def test_an_approved_file_and_its_public_copy(world):
    held = await hold_with_guest(world)
    accepted(await upload(world, held))
    await approve(world, held)
    accepted(await add_copy(world, held))
    copy = {"meeting": held.meeting, "file": PDF, "confirmed": await tick(world, held, is_public=True)}
    assert ALLOWED["approved"] == {
        "download the secretary's file": await list_downloaders(world, held),
        "change the public copy": await list_who_can(
            world, own_minutes.add_public_copy, own_minutes.AddPublicCopy, **copy
        ),
        "remove the public copy": await list_who_can(
            world, own_minutes.remove_public_copy, own_minutes.RemovePublicCopy, meeting=held.meeting
        ),
    }


async def test_the_action_log(world):
    action = (await hold_with_guest(world)).action
    logs = await ask_everyone(world, read_action_log, ActionsQuery, body=world.body)
    ticked = {"meeting": await begin_next_meeting(world), "closed": (action,)}
    people = {
        "read one": list_readers("Book the hall", logs),
        "read a confidential one": list_readers("Ring the solicitor", logs),
        "change": await list_who_can(world, actions.change_action, actions.ChangeAction, action=action, words="Ask"),
        "remove": await list_who_can(world, actions.remove_action, actions.RemoveAction, action=action),
        "tick off at the next meeting": await list_who_can(world, actions.tick_actions, actions.TickActions, **ticked),
        "mark as done": await list_who_can(world, actions.finish_action, actions.FinishAction, action=action),
    }
    accepted(await world.do(actions.finish_action, actions.FinishAction, NURSE, action=action))
    people["reopen"] = await list_who_can(world, actions.reopen_action, actions.ReopenAction, action=action)
    assert ALLOWED["actions"] == people
