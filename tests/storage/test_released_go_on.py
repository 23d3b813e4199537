"""Today's services finish the business that was open when a released version stopped, and read what it stored."""

import io
import json
from dataclasses import fields, is_dataclass
from datetime import timedelta
from functools import cache

import docx
import pytest
from pydantic import TypeAdapter
from sqlalchemy import select
from structlog.testing import capture_logs

from bot.delivery.files import make_file
from bot.delivery.sending import GUEST_KINDS
from bot.documents.model import Paper
from bot.documents.model.kept import unpacked
from bot.documents.writers import written
from bot.jobs import periodic
from bot.message_loading import load_message_data
from bot.oauth.accounts import AbsentError, Tokens
from bot.oauth.routes import KeptStates
from bot.rules.facts.record import Choice, Ruling
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.nominations import AnswerNomination, answer_nomination
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.decisions.casting_vote import (
    DeclineCastingVote,
    GiveCastingVote,
    decline_casting_vote,
    give_casting_vote,
)
from bot.services.decisions.signature import Sign, sign
from bot.services.documents.downloads import owed_file
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.minutes.corrections import AnswerCorrection, Correct, answer_correction, correct
from bot.services.minutes.minutes import ApproveMinutes, SendMinutes, approve_minutes, send_minutes
from bot.services.petitions.supporting import Join, join
from bot.services.results.meeting_records import list_entries
from bot.services.results.second_person import is_answerable
from bot.services.setup.activation import AnswerDraft, answer_draft
from bot.services.shared_writes.files import FILE
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import AnswerProxy, answer_proxy
from bot.text import tongues
from bot.views.messages import AT_MEETINGS, render
from storage import tables as t
from storage.facts import DraftState, MinutesState, OfferState, SittingState
from storage.facts.meeting_entries import MeetingEntry
from storage.queries.inbox import find_result
from tests.storage.helpers.released_go_on import (
    DEADLINE,
    any_decision,
    body,
    decision,
    only_0062,
    resume,
    since_0062,
    world,
)
from tests.storage.released import workspaces
from tests.storage.released.kept import EACH, since, upgraded
from tests.storage.released.meeting import GROUP_SITS, PLAN
from tests.storage.released.valley import AMENDED, PUT_AGAIN, TIED
from tests.storage.released.voting import CLINIC, FREEZER, LIFTS, TALKS
from tests.support.services.budget_years import read_log
from tests.support.services.meeting_world import LEAD, SEVEN, attended, close, look
from tests.support.services.meetings.following import ratifies, state
from tests.support.services.planning import CHAIR, PCPG
from tests.support.services.registers.a_year import rows
from tests.support.services.reminded import jumps_to
from tests.support.services.residents import RESIDENTS
from tests.support.services.world import COLLEAGUE, MEETING, OTHER, PEOPLE, SECRETARY, SIGNATORY, TEAM, World, refused
from tests.support.storage.looking import list_open_decisions

__all__ = ["world"]

pytestmark = pytest.mark.e2e

_inbox, _outbox, _issued, _states = (t.METADATA.tables[name] for name in ("inbox", "outbox", "issued", "installstates"))


@pytest.fixture(params=EACH, ids="-".join)
async def reader(request, tmp_path):
    """A world for a test that adds nothing to the audit log, so there is nothing new to verify."""
    resumed = await resume(upgraded(*request.param, tmp_path))
    yield resumed
    await resumed.store.stop()


async def select_rows(world, *columns):
    query = select(*columns)
    return await world.store._read(lambda link: link.rows(query))


async def test_offers_on_an_open_decision_are_answered_its_conflict_is_ruled_on_and_it_is_closed(world):
    lifts = await decision(world, LIFTS)
    (offered,) = [one for one in await world.look(lambda tx: tx.nominations(decision=lifts)) if one.seat == "nursing"]
    await world.do(answer_nomination, AnswerNomination, OTHER, nomination=offered.id, accept=True)
    for lodged in await world.look(lambda tx: tx.proxies(lifts)):
        if lodged.state is OfferState.OFFERED:  # From 0.8.0, an instructed proxy needs no answer.
            await world.do(answer_proxy, AnswerProxy, LEAD, proxy=lodged.id, accept=True)
    (declared,) = await world.look(lambda tx: tx.conflicts(lifts))
    await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=declared.id, ruling=Ruling.WITHDRAW)
    assert (await world.vote(lifts, OTHER)).seat == "nursing"
    assert (await world.vote(lifts, COLLEAGUE)).seat == "dental"
    assert (await world.vote(lifts, "optometry", Choice.AGAINST)).replaced is Choice.FOR
    closed = await world.close(lifts, DEADLINE)
    assert (closed.result, closed.votes_for, closed.votes_against) == ("carried", 6, 2)
    told = (await world.brief(lifts)).decision.outcome
    assert (told.needed, told.base, told.present, told.quorum) == (6, 11, 6, 6)


async def test_the_vote_that_was_opened_on_a_concern_is_finished(world):
    hours = await decision(world, TALKS)
    await world.votes(hours, SEVEN)
    closed = await world.close(hours, DEADLINE)
    assert (closed.result, closed.votes_for, closed.quorate) == ("carried", 7, True)


async def test_the_signatory_signs_what_the_chair_decided_alone(world):
    freezer = await any_decision(world, FREEZER)
    assert await state(world, freezer) == ("carried", {"signature"})
    await world.do(sign, Sign, SIGNATORY, decision=freezer, signed=True)
    assert await state(world, freezer) == ("carried", frozenset())


async def test_those_who_were_asked_to_act_for_some_time_accept_and_act(world):
    asked = [one for one in await world.look(lambda tx: tx.mandates(world.body)) if one.state is OfferState.OFFERED]
    assert sorted(one.seat for one in asked) == ["gp", "mental-health"]
    for one in asked:
        by = PEOPLE[one.holder] if one.holder else one.person
        await world.do(answer_mandate, AnswerMandate, by, mandate=one.id, accept=True)
    fresh = await world.opened(date="2026-12-18")
    assert (await world.vote(fresh, SIGNATORY)).seat == "gp"
    (proxy,) = await world.look(lambda tx: tx.proxies(fresh))
    assert (proxy.grantor, proxy.holder, proxy.state) == ("mental-health", "nursing", OfferState.ACCEPTED)


async def test_a_second_person_activates_the_body_that_was_submitted(world):
    (draft,) = [one for one in await world.look(lambda tx: tx.drafts()) if one.state is DraftState.SUBMITTED]
    made = await world.do(answer_draft, AnswerDraft, OTHER, draft=draft.id, activate=True)
    assert (made.activated, made.body) == (True, await body(world, "cwm"))


async def test_a_sitting_meeting_finishes_its_vote_and_closes(world):
    with world.within(await body(world, "pcpg")):
        meeting = await world.look(lambda tx: tx.sitting_now(world.body))
        plan = await decision(world, PLAN)
        await world.vote(plan, PCPG["cvc-chief-officer"])
        await world.vote(plan, PCPG["head-of-partnerships"], Choice.AGAINST)
        closed = await close(world, plan, by=CHAIR)
        assert (closed.result, closed.votes_for, closed.votes_against) == ("carried", 3, 1)
        await world.do(close_meeting, CloseMeeting, CHAIR, meeting=meeting, confirmed=True)
        assert (await look(world, meeting)).sitting.state is SittingState.CLOSED


async def test_the_next_meeting_approves_the_minutes_ratifies_and_is_closed(world):
    held, ahead = await world.look(lambda tx: [one.id for one in tx.meetings(world.body)])
    asked = next(one for one in (await look(world, held)).corrections if one.person == PEOPLE["dental"])
    await world.do(answer_correction, AnswerCorrection, SECRETARY, meeting=held, correction=asked.id, taken=True)
    await jumps_to(world, MEETING)
    await world.do(begin, Begin, LEAD, meeting=ahead)
    await attended(world, ahead)
    await world.do(approve_minutes, ApproveMinutes, LEAD, meeting=held)
    assert (await look(world, held)).sitting.minutes is MinutesState.APPROVED
    clinic = await any_decision(world, CLINIC)
    assert await state(world, clinic) == ("carried", {"ratification"})
    await ratifies(world, clinic)
    assert await state(world, clinic) == ("carried", frozenset())
    await world.do(close_meeting, CloseMeeting, LEAD, meeting=ahead, confirmed=True)
    assert (await world.do(send_minutes, SendMinutes, SECRETARY, meeting=ahead)).people == 12


async def test_time_closes_what_nobody_finishes_and_every_message_that_was_owed_is_sent(world):
    assert (await world.store.backlog(world.now))[0] > 0
    with capture_logs() as trouble:
        await jumps_to(world, DEADLINE)
        await world.carry()
    assert trouble == []
    assert {one.stored_title for one in await list_open_decisions(world.store)} == {PLAN}
    assert await world.store.backlog(world.now) == (0, None)


@since_0062("world")
async def test_decisions_that_were_put_again_after_a_ruling_are_finished(world):
    world.body = await body(world, "valley")
    again, amended = await decision(world, PUT_AGAIN), await decision(world, AMENDED)
    first_attempt = (await world.look(lambda tx: tx.decision(again))).again_of
    (declared,) = await world.look(lambda tx: tx.conflicts(first_attempt))
    assert (declared.seat, declared.ruling, declared.nature) == ("pharmacy", Ruling.WITHDRAW, "I deliver to [erased]")
    barred = await World.do(world, cast_ballot, CastBallot, PEOPLE["pharmacy"], decision=amended, choice=Choice.FOR)
    refused(barred, "recused")
    for open_decision in (again, amended):
        await world.votes(open_decision, ("dental", "optometry", "nursing", "ahp", "medicines"))
    results = [await world.close(open_decision, DEADLINE) for open_decision in (again, amended)]
    assert [(closed.result, closed.votes_for) for closed in results] == [("carried", 7), ("carried", 6)]


@since_0062("world")
async def test_the_chair_breaks_a_tie(world):
    world.body = await body(world, "valley")
    tie = await any_decision(world, TIED)
    assert await state(world, tie) == ("tied", {"casting-vote"})
    await world.do(give_casting_vote, GiveCastingVote, LEAD, decision=tie, choice=Choice.FOR)
    assert await state(world, tie) == ("carried", {"signature", "ratification"})


@only_0062("world")
async def test_a_tie_that_was_waiting_does_not_lapse_and_can_be_declined(world):
    world.body = await body(world, "valley")
    tie = await any_decision(world, TIED)
    world.now += timedelta(days=60)
    await periodic.sweep(world.store)
    assert await state(world, tie) == ("tied", {"casting-vote"})

    await world.do(decline_casting_vote, DeclineCastingVote, LEAD, decision=tie)
    assert await state(world, tie) == ("lost", set())


@pytest.mark.parametrize("world", since("0085"), indirect=True, ids="-".join)
async def test_a_tie_that_was_given_a_deadline_lapses(world):
    world.body = await body(world, "valley")
    tie = await any_decision(world, TIED)
    assert await state(world, tie) == ("tied", {"casting-vote"})
    world.now += timedelta(days=60)
    await periodic.sweep(world.store)
    assert await state(world, tie) == ("lost", set())


@since_0062("world")
async def test_approved_minutes_stay_approved_and_cannot_be_corrected(world):
    world.body = await body(world, "valley")
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    assert (await look(world, meeting)).sitting.minutes is MinutesState.APPROVED
    refused(await World.do(world, correct, Correct, PEOPLE["gp"], meeting=meeting, words="Wrong"), "minutes-not-due")


@since_0062("world")
async def test_a_third_member_completes_a_request_for_a_meeting(world):
    world.body = await body(world, "residents")
    petitions = await world.look(lambda tx: tx.petitions_open(world.body))
    (petition,) = [petition for petition in petitions if petition.title == "The car park"]
    await world.do(join, Join, RESIDENTS["east"], petition=petition.id)
    (notice,) = await world.parcels("petition-due")
    assert notice["to"] == RESIDENTS["chair"]
    assert notice["data"]["people"] == [RESIDENTS[seat] for seat in ("north", "south", "east")]


def holds(today, stored):
    """Whether a JSON value holds everything that was stored. It may have new fields, and sets have no order."""
    if isinstance(stored, dict):
        return all(name in today and holds(today[name], value) for name, value in stored.items())
    if isinstance(stored, list):
        return len(today) == len(stored) and all(any(holds(new, old) for new in today) for old in stored)
    return today == stored


async def test_a_request_that_was_answered_then_gets_the_same_answer_now(reader):
    rows = await select_rows(reader, _inbox.c.request, _inbox.c.answer_type, _inbox.c.answer)
    assert len(rows) > 100
    adapter_for = cache(TypeAdapter)
    answers = await reader.store._read(lambda link: [find_result(link, reader.act("", row[0])).value for row in rows])
    for (_, class_name, stored), answer in zip(rows, answers, strict=True):
        assert ("None" if answer is None else type(answer).__name__) == class_name
        assert holds(adapter_for(type(answer)).dump_python(answer, mode="json"), json.loads(stored)), class_name


async def test_every_queued_message_and_one_sent_message_of_each_kind_can_be_rendered(reader):
    rows = await select_rows(reader, _outbox.c.key, _outbox.c.kind, _outbox.c.state)
    queued = {key for key, _, status in rows if status == "pending"}
    sent = {kind: key for key, kind, status in sorted(rows) if status == "sent"}
    assert queued
    assert len(sent) > 40
    for key in sorted({*queued, *sent.values()}):
        stored = await reader.look(lambda tx, key=key: tx.message(key))
        if stored.kind == FILE:
            query = owed_file(stored.body, stored.data, reader.act(stored.to, ""))
            assert (await reader.store.read(document, query)).document == stored.data["document"]
        elif stored.kind not in GUEST_KINDS:
            facts, language = await load_message_data(reader.store, stored)
            message = render(stored.kind, facts, stored.data, tongues(language), again=bool(stored.sent_ts))
            has_subject = stored.decision or stored.kind in AT_MEETINGS
            if stored.redraw and stored.sent_ts and has_subject and facts is None:
                assert message is None, "someone who can no longer see its subject keeps the message that they have"
            elif key in queued and message is None:
                assert stored.kind in ("reminder", "conflict-ruling"), "only a request can be out of date"
            elif key in queued:
                assert message.text, key


def classes_in(node):
    if is_dataclass(node):
        return {type(node).__name__} | classes_in(tuple(getattr(node, field.name) for field in fields(node)))
    return set().union(*map(classes_in, node)) if isinstance(node, tuple) else set()


@since_0062("reader")
async def test_every_issued_document_can_be_read_and_written_again(reader):
    marks = await select_rows(reader, _issued.c.tree)
    trees = tuple(map(unpacked, await reader.look(lambda tx: [tx.text_of(mark) for (mark,) in marks])))
    assert classes_in(trees) >= {
        "Paper",
        "Heading",
        "Para",
        "Bullets",
        "Table",
        "Run",
        "Book",
        "Sheet",
        "Column",
        "Chart",
    }
    for tree in trees:
        assert tree.title in written(tree, "page" if isinstance(tree, Paper) else "json").decode()


@since_0062("reader")
async def test_new_papers_are_written_into_the_stored_letterhead(reader):
    meeting = (await reader.look(lambda tx: tx.meetings(reader.body)))[0].id
    brief = await reader.ask(document, DocumentQuery, SECRETARY, document=Document.MINUTES, about=meeting)
    file = await make_file(reader.store, reader.act(SECRETARY, ""), brief, "en", "word")
    assert docx.Document(io.BytesIO(file.data)).paragraphs[0].text == "Sample letterhead"


@since_0062("reader")
async def test_stored_tokens_are_decrypted_and_an_installation_that_was_started_is_accepted(reader):
    accounts = workspaces.open_accounts(reader)
    assert (await accounts.of(TEAM)).tokens == Tokens(workspaces.TOKEN, workspaces.REFRESH_TOKEN)
    with pytest.raises(AbsentError):
        await accounts.of(workspaces.UNINSTALLED_TEAM)
    ((oauth_state,),) = await select_rows(reader, _states.c.state)
    reader.now = GROUP_SITS + timedelta(minutes=5)
    assert await KeptStates(accounts).async_consume(oauth_state)


@since_0062("world")
async def test_a_log_that_the_release_confirmed_keeps_its_figures(world):
    decisions = await world.look(lambda tx: tx.decisions(body=world.body))
    (freezer,) = (decision for decision in decisions if decision.ref == "cluster-2026-3")
    await world.do(sign, Sign, SIGNATORY, decision=freezer.id, signed=False, reason="No cost code")
    row = rows(await read_log(world, 2026), "meetings")[0]
    assert (row["decisions"], row["amount"]) == (1, 12_500_00)
    assert row["note"].endswith("it counted £12,500, and now counts £0.")


@pytest.mark.parametrize("reader", since("0110"), indirect=True, ids="-".join)
async def test_what_a_second_person_confirmed_in_the_release_is_still_found_and_nothing_new_waits(reader):
    def read(tx):
        meetings = [meeting for committee in tx.bodies() for meeting in tx.meetings(committee.id)]
        stored = [entry for meeting in meetings for entry in tx.all(MeetingEntry, meeting=meeting.id)]
        closed = [row for committee in tx.bodies() for row in tx.decisions(committee.id) if row.outcome]
        found = [entry for meeting in meetings for entry in list_entries(tx, meeting)]
        return stored, found, [row.ref for row in closed if is_answerable(tx, row)]

    stored, found, waiting = await reader.look(read)
    assert stored
    assert (found, waiting) == (stored, [])
