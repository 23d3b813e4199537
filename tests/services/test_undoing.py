"""Each test makes a slip, sees its effect and puts it right. `tests/ways_back/acts.py` names them."""

from datetime import timedelta

import pytest

from bot.handlers.core.meeting_answers import confirm_and_store
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import EndMandate, end_mandate
from bot.services.alternates.nominations import (
    AnswerNomination,
    CancelNomination,
    answer_nomination,
    cancel_nomination,
)
from bot.services.bodies.appointments import Appoint, EndAppointment
from bot.services.bodies.channels import MoveBody, move_body
from bot.services.bodies.handovers import AnswerHandover, answer_handover, change_places
from bot.services.conflicts.declaring_and_ruling import ChangeRuling, change_ruling
from bot.services.console.commands import (
    ConfirmAndFinish,
    SetProgress,
    TakeSeat,
    change_progress,
    confirm_and_finish,
    put_for_show_of_hands,
    put_with_all_in_favour,
    record_hands,
    take_seat,
)
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.console.steps import Stage
from bot.services.decisions.casting_vote import ConfirmResult, confirm_result
from bot.services.decisions.confirming import AnswerEntries
from bot.services.matters.interests import list_ruled_out
from bot.services.meetings.absences import ComeBack, NameDeputy, ReportAbsence, come_back, name_deputy, report_absence
from bot.services.meetings.attendance import NoteActing, NoteOthers, note_acting, note_others
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.meetings.ratification_outcomes import Answer, ItemOutcome
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.petitions.supporting import Join, join
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from bot.services.setup.drafts import ChooseTerms, StartDraft, choose_terms, start_draft
from bot.services.votes.proxies import RevokeProxy, revoke_proxy
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from storage import tables as t
from storage.facts import DecisionState, ItemState, PresenceState
from storage.facts.record_corrections import AttendanceChange, HowDecided, ResultChange
from tests.services.alternates.helpers import returning
from tests.services.meetings.helpers import record_outcome as outcomes
from tests.services.secrecy.helpers import deputy_addresses as addresses
from tests.services.secrecy.helpers.deputies_and_leavers import SECRET, reads_vote
from tests.services.secrecy.helpers.deputies_and_leavers import cover as addresses_cover
from tests.services.votes.helpers import stopping
from tests.services.votes.helpers.seconding import proposes, seconds
from tests.support.faults.slack_requests import rows
from tests.support.services.alternates.alternate_confirmations import answers
from tests.support.services.corrections.correcting import (
    confirm,
    correct,
    get_count,
    hold_meeting,
    voted,
)
from tests.support.services.meeting_world import HELD, SEVEN, attended, called, close, gathered, here, matters
from tests.support.services.meetings.following import carried
from tests.support.services.meetings.to_be_confirmed import HALF, casts
from tests.support.services.participation.deputies import go_away, register, remove
from tests.support.services.participation.routes import set_up
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SEATS, SECRETARY, terms_data
from tests.support.services.write_up_world import enter_motion, finish_meeting, get_result, start_write_up

LEAD, GP, DENTIST = (PEOPLE[seat] for seat in ("lead", "gp", "dental"))


async def can_vote(world, decision, person):
    reader = (await world.brief(decision, person)).reader
    return reader.owes


async def put_right(world, meeting, change):
    if await correct(world, meeting, change):
        accepted(await confirm(world, meeting))


async def find_offer(world, table):
    (offer,) = await rows(world.store, table, "id", team=world.act("").team, state="offered")
    return offer["id"]


async def ask_for_cover(world, target, cover, person, **more):
    facts = {"body": world.body, "target": target, "cover": cover, "person": person}
    accepted(await world.do(report_absence, ReportAbsence, DENTIST, **facts, **more))


async def test_a_deputy_for_one_vote_is_cancelled_and_asked_again(world):
    decision = await world.opened()
    for _ in range(2):
        await ask_for_cover(world, f"vote:{decision}", "deputy", COLLEAGUE)
        asked = await find_offer(world, t.Nominations)
        await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=asked, accept=True)
        assert await can_vote(world, decision, COLLEAGUE)
        await world.do(cancel_nomination, CancelNomination, DENTIST, nomination=asked)
        assert not await can_vote(world, decision, COLLEAGUE)


async def test_cover_that_was_ended_is_asked_for_again(world):
    for _ in range(2):
        await ask_for_cover(world, "period", "deputy", COLLEAGUE, last="2026-12-20")
        asked = await find_offer(world, t.Mandates)
        accepted(await world.do(end_mandate, EndMandate, DENTIST, mandate=asked))


async def test_a_proxy_that_was_taken_back_is_given_again(world):
    decision = await world.opened()
    for _ in range(2):
        await ask_for_cover(world, f"vote:{decision}", "proxy", PEOPLE["gp"])
        given = await find_offer(world, t.Proxies)
        accepted(await world.do(revoke_proxy, RevokeProxy, DENTIST, proxy=given))


async def test_a_named_deputy_is_removed_and_named_again(world):
    async def list_named():
        return await world.look(lambda tx: [row for row in tx.mandates(world.body) if row.state != "ended"])

    for _ in range(2):
        accepted(await world.do(name_deputy, NameDeputy, DENTIST, body=world.body, person=COLLEAGUE))
        (named,) = await list_named()
        accepted(await remove(world, named.id))
        assert await list_named() == []


@pytest.mark.parametrize("route", ["remote", "item"])
async def test_a_ruling_is_changed_and_changed_back(world, route):
    async def is_ruled_out():
        matter = await world.look(lambda tx: (tx.decision(business.id) or tx.item(business.id)).matter)
        return GP in await world.look(lambda tx: list_ruled_out(tx, matter))

    business = await set_up(world, route)
    declared = await business.declare(GP)
    await business.rule(declared, LEAD)
    for ruling in (Ruling.TAKE_PART, Ruling.WITHDRAW):
        assert await is_ruled_out() is (ruling is Ruling.TAKE_PART)
        await world.do(change_ruling, ChangeRuling, LEAD, conflict=declared.conflict, ruling=ruling, reason="A slip")
    assert await is_ruled_out()


@pytest.mark.parametrize("route", ["start", "others", "self", "appointed", "deputy"])
async def test_attendance_is_corrected_however_it_was_entered(world, route):
    await world.adopt(meetings=())
    if route == "start":
        meeting, world.now = await called(world), HELD
        await world.do(start_meeting, StartMeeting, LEAD, meeting=meeting, present=("lead", *SEVEN, "medicines"))
    else:
        meeting = await gathered(world)
    person = COLLEAGUE if route == "deputy" else PEOPLE["medicines"]
    match route:
        case "others":
            await attended(world, meeting, ["medicines"])
        case "self":
            await here(world, meeting, "medicines")
        case "appointed":
            await world.do(take_seat, TakeSeat, LEAD, meeting=meeting, person=person)
        case "deputy":
            await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="medicines", person=person)
            accepted(await answers(world, "medicines"))
    motion = await enter_motion(world, meeting)
    await finish_meeting(world, meeting)
    votes = 12 if route == "everybody" else 8
    assert await get_count(world, motion) == ("carried", votes, 0)
    await put_right(world, meeting, AttendanceChange(seat="medicines", person=person, state=PresenceState.APOLOGIES))
    assert await get_count(world, motion) == ("carried", votes - 1, 0)


@pytest.mark.parametrize("service", [put_for_show_of_hands, put_decision, put_with_all_in_favour])
async def test_a_motion_is_struck_out_however_it_was_entered(world, service):
    await world.adopt(meetings=())
    meeting = await gathered(world)
    motion = {"title": "Flu", "text": "That we meet.", "decision_class": "ordinary", "consensus": "vote"}
    motion |= {"item": (await matters(world, meeting))[0].id, "declared": "Everyone was asked."}
    decision = accepted(await world.do(service, PutDecision, SECRETARY, **motion)).decision
    if service is not put_with_all_in_favour:
        listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=decision)
        entered = HandsEntered(fingerprint=listed.fingerprint, most="for", exceptions={}, names_shown=True)
        accepted(await world.do(record_hands, RecordHands, SECRETARY, decision=decision, entered=entered))
    if (await world.brief(decision)).decision.current_state is DecisionState.OPEN:
        accepted(await close(world, decision))
    await finish_meeting(world, meeting)
    assert await get_result(world, decision) == ("carried",)
    await put_right(world, meeting, ResultChange(decision=decision, how=HowDecided.NOT_PUT))
    assert (await world.brief(decision)).decision.current_state is DecisionState.WITHDRAWN


async def test_a_confirmed_correction_is_corrected_again(world):
    meeting, motion = await hold_meeting(world)
    for choice, count in (("against", ("lost", 8, 2)), ("for", ("carried", 9, 1))):
        await put_right(world, meeting, voted(motion, medicines=choice))
        assert await get_count(world, motion) == count


async def test_a_write_up_that_was_confirmed_is_still_corrected(world):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, decision_class="financial", amount="£6,000")
    await finish_meeting(world, meeting)
    accepted(await world.do(confirm_and_store, AnswerEntries, LEAD, decisions=(motion,), is_correct=True))
    assert (await get_result(world, motion))[0] == "carried"
    await put_right(world, meeting, ResultChange(decision=motion, how=HowDecided.NOT_PUT))
    assert (await world.brief(motion)).decision.current_state is DecisionState.WITHDRAWN


@pytest.mark.parametrize("service", [confirm_result, confirm_and_finish, change_progress])
async def test_a_result_that_the_chair_confirmed_is_still_corrected(world, service):
    meeting = await start_write_up(world, timedelta(), chair_confirms=True)
    motion, item = await enter_motion(world, meeting, by=LEAD), (await matters(world, meeting))[0].id
    command, facts = {
        confirm_result: (ConfirmResult, {"decision": motion}),
        confirm_and_finish: (ConfirmAndFinish, {"decision": motion, "item": item, "outcome": ItemState.DONE}),
        change_progress: (SetProgress, {"item": item, "stage": Stage.DISCUSSION}),
    }[service]
    accepted(await world.do(service, command, LEAD, **facts))
    assert await get_result(world, motion) == ("carried",)
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    await put_right(world, meeting, ResultChange(decision=motion, how=HowDecided.NOT_PUT))
    assert (await world.brief(motion)).decision.current_state is DecisionState.WITHDRAWN


async def test_a_recorded_casting_vote_is_refused(world):
    motion = await enter_motion(world, await start_write_up(world), against=HALF)
    accepted(await casts(world, motion, Choice.FOR))
    assert (await get_result(world, motion))[0] == "undetermined"
    accepted(await world.do(confirm_and_store, AnswerEntries, LEAD, decisions=(motion,), is_correct=False))
    assert await get_result(world, motion) == ("tied", "casting-vote")


async def test_a_refusal_that_was_recorded_by_mistake_is_corrected(world):
    decision = await carried(world)
    world.now = outcomes.AFTER
    refusal = ItemOutcome(decision=decision, answer=Answer.REFUSED)
    accepted(await outcomes.record(world, refusal, who=SECRETARY))
    assert await get_result(world, decision) == ("not-ratified",)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    accepted(await world.do(start_meeting, StartMeeting, SECRETARY, meeting=meeting, present=SEATS))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    await put_right(world, meeting, ResultChange(decision=decision, how=HowDecided.AGREED))
    assert await get_result(world, decision) == ("carried", "signature")


async def test_someone_who_is_back_too_soon_goes_away_again(world):
    await register(world)
    await world.do(come_back, ComeBack, DENTIST, mandate=await go_away(world))
    decision = await world.opened()
    assert not await can_vote(world, decision, COLLEAGUE)
    await go_away(world)
    assert await can_vote(world, decision, COLLEAGUE)


async def test_a_deputy_takes_the_seat_back_from_a_member_who_did_not_return(world):
    cover, meeting = await returning.at_the_meeting(world)
    await returning.ask(world, cover)
    await returning.give_leave(world, cover)
    assert (await returning.there(world, meeting))["dental"] == DENTIST
    accepted(await world.do(note_others, NoteOthers, LEAD, meeting=meeting, seats={"dental": "left"}))
    accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="dental", person=COLLEAGUE))
    assert (await returning.there(world, meeting))["dental"] == COLLEAGUE


async def test_a_vote_that_members_stopped_is_started_again(world):
    stopped = await stopping.a_vote(world)
    asked = await stopping.asks(world, stopped, stopping.EAST)
    for member in (stopping.WEST, stopping.CHAIR):
        await world.do(join, Join, member, petition=asked.petition)
    assert await stopping.state(world, stopped) is DecisionState.WITHDRAWN
    await seconds(world, await proposes(world, after=stopped.id), stopping.SOUTH)
    (again,) = await world.look(lambda tx: tx.decisions(world.body, DecisionState.OPEN))
    assert (again.text, again.again_of) == (stopped.text, stopped.id)


async def test_a_vacancy_that_was_filled_is_opened_again(world):
    place = {"body": world.body, "place": "seat:dental", "agreed": "Minute 3"}
    for command, holder in ((EndAppointment, None), (Appoint, COLLEAGUE), (EndAppointment, None)):
        await world.do(change_places, command, SECRETARY, person=holder or "", **place)
        assert await world.look(lambda tx: tx.holders(world.body).get("dental")) == holder


async def test_the_chair_is_handed_back(world):
    for person in (COLLEAGUE, LEAD):
        change = {"body": world.body, "place": "seat:lead", "person": person, "agreed": "Minute 3"}
        asked = await world.do(change_places, Appoint, SECRETARY, **change)
        await world.do(answer_handover, AnswerHandover, asked.asked[0], handover=asked.handover, agree=True)
        assert await world.look(lambda tx: tx.holders(world.body)["lead"]) == person


async def test_the_rules_are_changed_back(world):
    for may_change in (False, True):
        terms = terms_data()
        terms["ballots"] = {"clause": "3.2.4", **terms.get("ballots", {}), "may_change": may_change}
        draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
        about = {"holds_from": world.now.date().isoformat(), "agreed": "Minute 3", "source": "cluster"}
        accepted(await world.do(choose_terms, ChooseTerms, SECRETARY, draft=draft, terms=terms, **about))
        accepted(await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft))
        accepted(await world.do(answer_draft, AnswerDraft, LEAD, draft=draft, activate=True))
        assert await world.look(lambda tx: tx.terms(tx.body(world.body).terms).ballots.may_change) is may_change


async def test_a_committee_is_moved_back_to_its_channel(world):
    for channel in ("C0WRONG", CHANNEL):
        await world.do(move_body, MoveBody, SECRETARY, key="cluster", channel=channel)
        assert await world.look(lambda tx: tx.body(world.body).channel) == channel


async def test_a_deputy_whose_address_was_confirmed_by_mistake_is_removed(world):
    deputy, decision = await addresses.enter(world), await world.opened(**SECRET)
    await addresses_cover(world, deputy, scope="standing")
    await addresses.check(world, deputy)
    assert await reads_vote(world, decision, deputy)
    (cover,) = await world.look(lambda tx: tx.mandates(world.body))
    accepted(await remove(world, cover.id))
    assert not await reads_vote(world, decision, deputy)
