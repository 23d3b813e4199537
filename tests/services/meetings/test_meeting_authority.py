"""Who may do what at a meeting, and when: every cell of the table."""

import pytest

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Ruling
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.declarations import DeclareNothing, declare_nothing
from bot.services.agenda.guests import Invite, TakeBack, invite, take_back
from bot.services.alternates.stand_ins import NameStandIn, name_stand_in
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.checks.permissions import PERMISSIONS, Phase
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.meetings.agenda_editing import MoveItem, move_item
from bot.services.meetings.apologies import ShareView, share_view
from bot.services.meetings.attendance import NoteOthers, NoteSelf, note_others, note_self
from bot.services.meetings.chairing import Begin, Preside, begin, preside
from bot.services.meetings.closing_votes import CloseVote, close_vote
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.meetings.notice import AnswerShortNotice, answer_short_notice
from bot.services.meetings.officer_cover import RecordApologies, record_apologies
from bot.services.meetings.proxy_votes import RecordProxyVotes, record_proxy_votes
from bot.services.meetings.rescheduling import MoveMeeting, StandDown, move_meeting, stand_down
from bot.services.meetings.running import CloseMeeting, SettleItem, close_meeting, settle_item
from bot.services.minutes.actions import AddAction, add_action
from bot.services.minutes.copies import CopyMinutes, ReleaseMinutes, copy_minutes, release_minutes
from bot.services.minutes.corrections import AmendNotes, Correct, amend_notes, correct
from bot.services.minutes.minutes import (
    ApproveMinutes,
    SendMinutes,
    WitnessRecord,
    approve_minutes,
    send_minutes,
    witness_record,
)
from bot.services.votes.show_of_hands import HandsEntered, RecordHands
from storage.facts import ItemState, Person, PresenceState, ReceivedBy
from tests.services.bodies.helpers.authority import EVERYBODY, probe
from tests.support.form_mode import build_command
from tests.support.rules.finding_codes import CODES as RULES_CODES
from tests.support.services.meeting_world import HELD, LEAD, called, gathered, look, matters, put
from tests.support.services.refusal_codes import CODES
from tests.support.services.world import ATTENDING, COLLEAGUE, MEETING, PEOPLE, SECRETARY, TEAM

AT_MEETINGS = {act for act, row in PERMISSIONS.items() if isinstance(row.when, Phase)}
RUNNING = frozenset({LEAD, SECRETARY})
BELONGING = frozenset({*PEOPLE.values(), *ATTENDING.values(), SECRETARY})
WHO = {
    **dict.fromkeys(("agenda-item", "presence", "correction"), BELONGING),
    **dict.fromkeys(("beginning", "presiding", "attendance", "item", "minutes-sending", "minutes-approval"), RUNNING),
    **dict.fromkeys(("minutes-noting", "witnessing"), RUNNING),
    **dict.fromkeys(("invitation", "invitation-end"), RUNNING | {PEOPLE["development-manager"]}),
    **dict.fromkeys(("action", "confidence", "venue", "proxy-recording"), RUNNING),
    **dict.fromkeys(("nothing-declared", "view-shared", "short-notice"), frozenset(PEOPLE.values())),
    **dict.fromkeys(("minutes-copying", "minutes-release"), RUNNING),
    "show-of-hands": RUNNING,
    "apologies": frozenset({SECRETARY}),
    "agenda-edit": RUNNING | {PEOPLE["development-manager"]},
    **dict.fromkeys(("tabling", "vote-closing"), frozenset({LEAD, SECRETARY})),
    "item-ruling": frozenset({LEAD}),
    "item-conflict": frozenset(PEOPLE.values()),
    "standing-in": frozenset({LEAD}),
}
INTEREST = {"kind": "personal", "nature": "Kin"}
IN_THE_WAY = {
    "show-of-hands": "hands-changed",
    "short-notice": "no-consent-wanted",
    "nothing-declared": "declared-something",
    "minutes-noting": "minutes-sent-already",
    "minutes-sending": "minutes-sent-already",
    "minutes-approval": "inquorate",
    "minutes-copying": "no-copies-wanted",
    "minutes-release": "minutes-not-approved",
}
"""Who may do it is told what else stands in the way."""
VISITOR = "U61"
TIMES = {
    "called": {Phase.AHEAD, Phase.OPEN, Phase.WHENEVER},
    "sitting": {Phase.DURING, Phase.OPEN, Phase.WHENEVER},
    "closed": {Phase.AFTER, Phase.WHENEVER},
    "stood-down": set(),
}


async def meeting_in(world, state):
    """A meeting in that state, on its day, and a vote that was open at it where there could be one."""
    if state in ("called", "stood-down"):
        meeting = await called(world)
        await declared(world, meeting)
        if state == "stood-down":
            await world.do(stand_down, StandDown, LEAD, meeting=meeting, reason="Snow")
        world.now = HELD
        return meeting
    meeting = await gathered(world)
    await declared(world, meeting)
    if state == "closed":
        await world.do(close_meeting, CloseMeeting, LEAD, meeting=meeting, confirmed=True)
        await world.do(send_minutes, SendMinutes, LEAD, meeting=meeting)
        following = (await world.look(lambda tx: tx.meetings(world.body)))[-1].id
        world.now = MEETING
        await world.do(begin, Begin, LEAD, meeting=following)
    return meeting


async def declared(world, meeting):
    item = (await matters(world, meeting))[-1].id
    await world.do(declare_on_item, DeclareOnItem, PEOPLE["gp"], item=item, kind="personal", nature="A neighbour")
    await world.do(remember_person, RememberPerson, VISITOR, person=Person(team=TEAM, id=VISITOR, name="A visitor"))
    await world.do(invite, Invite, LEAD, item=item, person=VISITOR)


async def acts(world, meeting):
    item = (await matters(world, meeting))[-1].id
    (conflict,) = await world.look(lambda tx: tx.item_conflicts(meeting, item))
    (invited,) = await world.look(lambda tx: tx.invitations(meeting))
    words = {
        "title": "T",
        "text": "That we do.",
        "decision_class": "ordinary",
        "consensus": "vote",
        "declared": "Asked.",
    }
    seats = {"gp": "present"}
    emailed = {"member": PEOPLE["medicines"], "holder": PEOPLE["gp"], "answers": {item: "for"}}
    emailed |= {"received": ReceivedBy.EMAIL, "received_on": "2026-11-24"}
    return {
        "agenda-item": (add_item, AddItem, {"meeting": meeting, "title": "T"}),
        "agenda-edit": (move_item, MoveItem, {"item": item, "by": 1}),
        "invitation": (invite, Invite, {"item": item, "person": COLLEAGUE}),
        "invitation-end": (take_back, TakeBack, {"invitation": invited.id}),
        "nothing-declared": (declare_nothing, DeclareNothing, {"meeting": meeting}),
        "view-shared": (share_view, ShareView, {"meeting": meeting, "words": "Yes."}),
        "proxy-recording": (record_proxy_votes, RecordProxyVotes, {"meeting": meeting, **emailed}),
        "apologies": (record_apologies, RecordApologies, {"meeting": meeting, "people": (PEOPLE["medicines"],)}),
        "minutes-copying": (copy_minutes, CopyMinutes, {"meeting": meeting, "recipients": ("x",), "way": "email"}),
        "witnessing": (witness_record, WitnessRecord, {"meeting": meeting}),
        "minutes-release": (release_minutes, ReleaseMinutes, {"meeting": meeting}),
        "presence": (note_self, NoteSelf, {"meeting": meeting, "state": PresenceState.APOLOGIES}),
        "item-conflict": (declare_on_item, DeclareOnItem, {"item": item, **INTEREST}),
        "item-ruling": (rule_on_item, RuleOnItem, {"conflict": conflict.id, "ruling": Ruling.SPEAK}),
        "short-notice": (answer_short_notice, AnswerShortNotice, {"meeting": meeting, "consents": True}),
        "venue": (move_meeting, MoveMeeting, {"meeting": meeting, "place": "Library"}),
        "standing-in": (name_stand_in, NameStandIn, {"meeting": meeting, "person": PEOPLE["pharmacy"]}),
        "confidence": (keep_confidential, KeepConfidential, {"item": item, "reason": "Staff"}),
        "beginning": (begin, Begin, {"meeting": meeting}),
        "presiding": (preside, Preside, {"meeting": meeting, "seat": "lead"}),
        "attendance": (note_others, NoteOthers, {"meeting": meeting, "seats": seats}),
        "item": (settle_item, SettleItem, {"item": item, "outcome": ItemState.DONE}),
        "tabling": (put_decision, PutDecision, {"item": item, **words}),
        "minutes-noting": (amend_notes, AmendNotes, {"meeting": meeting, "notes": {}}),
        "minutes-sending": (send_minutes, SendMinutes, {"meeting": meeting}),
        "correction": (correct, Correct, {"meeting": meeting, "words": "No."}),
        "minutes-approval": (approve_minutes, ApproveMinutes, {"meeting": meeting}),
        "action": (add_action, AddAction, {"meeting": meeting, "words": "Do it", "owner": LEAD}),
    }


def acts_on_motion(decision):
    return {
        "vote-closing": (close_vote, CloseVote, {"decision": decision, "asked": True}),
        "show-of-hands": (record_show_of_hands, RecordHands, {"decision": decision, "entered": HandsEntered()}),
    }


@pytest.mark.e2e
@pytest.mark.parametrize("state", TIMES)
async def test_each_act_is_for_those_whom_the_table_names_at_its_time_and_for_nobody_else(world, state):
    meeting = await meeting_in(world, state)
    tried = await acts(world, meeting)
    if state == "sitting":
        decision = (
            await put(world, meeting, item=(await matters(world, meeting))[0].id, if_asked="different")
        ).decision
        tried |= acts_on_motion(decision)
    wrong = []
    for act, (service, command, facts) in tried.items():
        for person in EVERYBODY:
            may = PERMISSIONS[act].when in TIMES[state] and person in WHO[act]
            if state == "sitting" and act in ("item", "tabling"):
                may = False  # a vote is open
            if state == "sitting" and act == "minutes-noting":
                may = person in WHO["item"]  # Until the meeting closes, notes are part of taking its items.
            answer = await probe(world, service, build_command(command, act=world.act(person), **facts))
            let = not isinstance(answer, Refusal) or answer.finding.code == IN_THE_WAY.get(act)
            if let is not may:
                wrong.append((act, person, answer))
            if isinstance(answer, Refusal):
                assert answer.finding.code in {*CODES, *RULES_CODES}, answer
                assert answer.finding.clause or answer.finding.reading, answer
    assert wrong == []


async def test_between_votes_those_who_run_it_take_items_and_put_decisions(world):
    meeting = await meeting_in(world, "sitting")
    tried = await acts(world, meeting)
    for act in ("item", "tabling"):
        service, command, facts = tried[act]
        for person in EVERYBODY:
            answer = await probe(world, service, build_command(command, act=world.act(person), **facts))
            assert isinstance(answer, Refusal) is (person not in WHO[act]), (act, person, answer)


async def test_the_table_is_tried_whole(world):
    meeting = await meeting_in(world, "sitting")
    assert {*await acts(world, meeting), *acts_on_motion("")} == AT_MEETINGS == WHO.keys()


@pytest.mark.parametrize("state", TIMES)
async def test_the_same_person_of_another_workspace_does_nothing_here(world, state):
    meeting = await meeting_in(world, state)
    tried = await acts(world, meeting)
    if state == "sitting":
        tried |= acts_on_motion((await put(world, meeting, if_asked="different")).decision)
    before = await look(world, meeting)
    for act, (service, command, facts) in tried.items():
        for person in EVERYBODY:
            answer = await world.store.run(service, build_command(command, act=world.act(person, team="T2"), **facts))
            assert answer.finding.code == PERMISSIONS[act].matter
    assert (await look(world, meeting)) == before


@pytest.mark.parametrize("state", TIMES)
async def test_members_of_another_body_do_nothing_at_this_meeting(world, state):
    meeting = await meeting_in(world, state)
    await world.adopt(
        key="north",
        channel="C0NORTH",
        seats={"lead": "U81"},
        attendees={},
        officers={"secretariat": ("U82",)},
        meetings=(),
    )
    tried = await acts(world, meeting)
    if state == "sitting":
        tried |= acts_on_motion((await put(world, meeting, if_asked="different")).decision)
    for service, command, facts in tried.values():
        for person in ("U81", "U82"):
            assert isinstance(
                await probe(world, service, build_command(command, act=world.act(person), **facts)), Refusal
            )
