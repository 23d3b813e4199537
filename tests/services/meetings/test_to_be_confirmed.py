"""A result that rests on one person's word has no effect until a second person confirms it."""

from datetime import timedelta

import pytest

from bot.rules.facts.record import Choice
from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.briefs.editions import as_recorded
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.decisions.objections import Deny, ObjectToVote, deny, object_to_vote
from bot.services.meetings.chairing import Preside, preside
from bot.services.meetings.motions import PutDecision, put_decision, record_show_of_hands
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.results.rules_input import load_facts
from bot.services.results.second_person import list_confirmers
from bot.services.votes.show_of_hands import RecordHands
from bot.views.decisions.status import name_status
from bot.views.papers.minute_results import list_results
from bot.views.votes.stage_messages import confirmation_request
from storage.facts import Step, StepKind
from storage.facts.around_meetings import Denies
from tests.model.counting import PMG_VOTERS
from tests.model.life import Life
from tests.model.product import enter_hands
from tests.model.reference import SECRETARY as CLERK
from tests.services.duties.owing import named, owed
from tests.services.minutes.stored_world import change
from tests.support.services.alternates.naming import appoint
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, close, look, matters, put
from tests.support.services.meetings.to_be_confirmed import (
    CARRIED,
    ENGLISH,
    HALF,
    LIVE,
    NO_DECISION,
    WAITING,
    call_next,
    casts,
    committed,
    declare,
    list_titles,
    show,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, TEAM, refused
from tests.support.services.write_up_world import (
    MEMBERS,
    SPENDING,
    answer,
    audit,
    enter_motion,
    finish_meeting,
    get_result,
    record_hands,
    start_write_up,
)
from tests.support.views.reading import buttons, read


async def asked(world):
    return [message["to"] for message in await world.parcels("confirmation-request")]


async def test_one_tap_confirms_all_the_unsigned_spending_of_a_write_up(world, tmp_path):
    meeting = await start_write_up(world)
    first = await enter_motion(world, meeting, 0, against=["dental"], **SPENDING)
    second = await enter_motion(world, meeting, 1, decision_class="financial", amount="£250")
    await finish_meeting(world, meeting)
    assert [await get_result(world, motion) for motion in (first, second)] == [WAITING, WAITING]
    assert await committed(world) == 0
    card = "\n".join(read((await show(world, first)).blocks))
    assert "To be confirmed" in card
    assert "Do not spend yet." in card
    assert "Carried" not in card
    assert await asked(world) == [LEAD]
    request = await show(world, first, LEAD, confirmation_request)
    shown = "\n".join(read(request.blocks))
    assert "£6,000 · 11 for, 1 against · If confirmed: Carried" in shown
    assert shown.count("That we fund flu clinics") == 1
    (confirm,) = [button for button in buttons(request.blocks) if button["action_id"] == "entry.confirm"]
    accepted(await answer(world, "lead", *confirm["value"].split()))
    assert [await get_result(world, motion) for motion in (first, second)] == [CARRIED, CARRIED]
    assert await committed(world) == 6250
    assert named(await owed(world), "result-confirmation") == []
    assert await audit(world, tmp_path) == ""


async def test_only_the_entries_that_were_shown_are_confirmed(world):
    meeting = await start_write_up(world)
    first = await enter_motion(world, meeting, 0, **SPENDING)
    second = await enter_motion(world, meeting, 1, **SPENDING)
    accepted(await answer(world, "lead", first))
    assert await get_result(world, second) == WAITING
    assert await asked(world) == [LEAD, LEAD]
    refused(await answer(world, "lead", first, is_correct=False), "nothing-to-confirm")


async def test_agreed_spending_waits_too_but_lost_spending_and_other_business_do_not(world):
    meeting = await start_write_up(world)
    assert await get_result(world, await enter_motion(world, meeting, 0, against=HALF, **SPENDING)) == ("lost",)
    assert await get_result(world, await enter_motion(world, meeting, 1)) == CARRIED
    agreed = accepted(await put(world, meeting, SECRETARY, consensus="agreed", **SPENDING))
    assert await get_result(world, agreed.decision) == WAITING


async def test_no_one_else_can_confirm_it_not_even_its_author(world):
    decision = await enter_motion(world, await start_write_up(world), **SPENDING)
    for person in (SECRETARY, "gp", "dental", COLLEAGUE):
        assert hasattr(await answer(world, person, decision), "finding")
    refused(await answer(world, "dental", decision, is_correct=False), "not-asked-to-confirm")
    assert await get_result(world, decision) == WAITING


async def test_the_chairs_own_entry_goes_to_the_next_officer(world):
    decision = await enter_motion(world, await start_write_up(world), by=LEAD, **SPENDING)
    assert (await world.brief(decision)).confirming.confirmers == (PEOPLE["gp"],)
    refused(await answer(world, "lead", decision), "not-asked-to-confirm")


async def test_with_no_officer_free_to_confirm_any_member_who_was_present_can(world):
    meeting = await start_write_up(world, seats=MEMBERS[:-1])
    await declare(world, meeting, PEOPLE["gp"])
    decision = await enter_motion(world, meeting, by=LEAD, **SPENDING)
    assert set((await world.brief(decision)).confirming.confirmers) == {
        PEOPLE[seat] for seat in MEMBERS[:-1] if seat != "gp"
    }


def test_where_partners_must_agree_a_voters_entry_is_confirmed_by_the_other_partner():
    life, (ccg, council) = Life("pmg"), PMG_VOTERS
    assert life.add_item("Falls pilot")
    assert life.open_meeting([], [], [])
    database, item = life.database, life.find_item("Falls pilot").id
    life.run(take_item, TakeItem, CLERK, item=item)
    proposal = {"title": "Falls", "text": "That we fund it.", "amount": "4000", "decision_class": "ordinary"}
    motion = database.run(put_decision, PutDecision, CLERK, item=item, declared="Aloud.", **proposal).decision
    life.run(preside, Preside, CLERK, meeting=life.meeting_id, seat=council)
    database.now += timedelta(days=2)
    life.run(
        record_show_of_hands, RecordHands, council, decision=motion, entered=enter_hands(database, motion, "for", {})
    )
    tx = database.read()
    # The Chief Operating Officer, who is the other officer, works for both partners.
    assert set(list_confirmers(tx, load_facts(tx, tx.decision(motion)))) == {ccg, "director-of-quality"}


async def test_a_chair_who_has_left_is_replaced_by_the_next_officer_and_not_by_their_successor(world):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    await appoint(world, "lead", COLLEAGUE)
    assert [task.owners for task in named(await owed(world), "result-confirmation")] == [(PEOPLE["gp"],)]
    refused(await answer(world, COLLEAGUE, decision), "not-asked-to-confirm")
    assert hasattr(await answer(world, "lead", decision), "finding")


@pytest.mark.parametrize("against", [(), MEMBERS[:8]], ids=["carried", "lost"])
async def test_any_result_waits_if_its_recorder_has_an_interest_even_live(world, against):
    meeting = await start_write_up(world, LIVE)
    await declare(world, meeting, LEAD, ruler=PEOPLE["gp"])
    decision = await enter_motion(world, meeting, against=against, by=LEAD)
    assert await get_result(world, decision) == WAITING
    accepted(await answer(world, "gp", decision))
    assert await get_result(world, decision) == (("lost",) if against else CARRIED)


async def test_votes_that_members_cast_themselves_never_wait_on_the_secretary_or_are_withdrawn(world):
    meeting = await start_write_up(world, LIVE)
    await declare(world, meeting, LEAD, ruler=PEOPLE["gp"])
    decision = accepted(await put(world, meeting)).decision
    await world.vote(decision, "dental", Choice.AGAINST)
    await record_hands(world, decision, by=LEAD)
    refused(await answer(world, "lead", decision, is_correct=False), "not-asked-to-confirm")
    assert "entry.refuse" not in str((await show(world, decision, LEAD)).blocks)
    online = accepted(await put(world, meeting, text="That we review it in May.", if_asked="different")).decision
    await world.votes(online, MEMBERS)
    assert (await close(world, online)).result == "carried"


@pytest.mark.parametrize("by", ["lead", SECRETARY])
async def test_a_refused_or_withdrawn_entry_decides_nothing_and_goes_on_the_next_agenda(world, tmp_path, by):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, **SPENDING)
    assert "Withdraw entry" in str((await show(world, decision, SECRETARY)).blocks)
    await finish_meeting(world, meeting)
    accepted(await answer(world, by, decision, is_correct=False))
    assert await get_result(world, decision) == NO_DECISION
    assert "No decision: not confirmed" in (await show(world, decision)).text
    assert await committed(world) == 0
    assert [message["to"] for message in await world.parcels("entry-refused")] == [SECRETARY] * (by == "lead")
    refused(await answer(world, "lead", decision), "nothing-to-confirm")
    assert await list_titles(world, await call_next(world)) == ["Winter pressures"]
    assert await audit(world, tmp_path) == ""


async def test_a_withdrawn_entry_can_be_entered_again_and_is_counted_once(world):
    meeting = await start_write_up(world)
    slip = await enter_motion(world, meeting, **SPENDING)
    accepted(await answer(world, SECRETARY, slip, is_correct=False))
    decision = await enter_motion(world, meeting, decision_class="financial", amount="£600", if_asked="replaces")
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", decision))
    assert await committed(world) == 600
    assert await list_titles(world, await call_next(world)) == []


async def test_a_write_up_goes_on_under_the_same_item_before_anything_is_confirmed(world):
    meeting = await start_write_up(world)
    first = await enter_motion(world, meeting, **SPENDING)
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=item, reopen=True))
    extra = await enter_motion(
        world, meeting, text="That we buy a kettle.", decision_class="financial", amount="£30", if_asked="different"
    )
    instead = await enter_motion(
        world, meeting, text="That we spend less.", decision_class="financial", amount="£4,000", replaces=first
    )
    accepted(await answer(world, "lead", first, extra, instead))
    assert await committed(world) == 4030


async def test_spending_that_is_confirmed_before_its_smaller_replacement_may_have_started(world):
    meeting = await start_write_up(world)
    first = await enter_motion(world, meeting, **SPENDING)
    accepted(await world.do(take_item, TakeItem, SECRETARY, item=(await matters(world, meeting))[0].id, reopen=True))
    instead = await enter_motion(
        world, meeting, text="That we spend less.", decision_class="financial", amount="£4,000", replaces=first
    )
    for decision in (first, instead):
        accepted(await answer(world, "lead", decision))
    assert await committed(world) == 6000
    assert [message["to"] for message in await world.parcels("committed-request")] == [PEOPLE["lead"]]


async def test_silence_never_confirms_and_the_item_stays_on_the_next_agenda_until_someone_does(world):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    following = await call_next(world)
    world.now += timedelta(days=9)
    await world.store.run(check_agendas, CheckAgendas(act=world.act("", ""), body=world.body))
    assert await get_result(world, decision) == WAITING
    assert await list_titles(world, following) == ["Winter pressures"]
    accepted(await answer(world, "lead", decision))
    assert await list_titles(world, following) == []


@pytest.mark.parametrize(("against", "said"), [(MEMBERS[:3], "Result disputed"), ((), "Carried")])
async def test_the_confirmer_is_told_of_an_objection_that_could_change_the_result(world, against, said):
    """Spending needs 9 of 12 (clause 3.2.4), so at 9 to 3 each vote in favour is decisive."""
    decision = await enter_motion(world, await start_write_up(world), against=against, **SPENDING)
    inbox = Inbox(world, "confirmation-request")
    accepted(await world.do(object_to_vote, ObjectToVote, PEOPLE[MEMBERS[-1]], decision=decision))
    assert (await world.brief(decision)).dispute.stands is not bool(against)
    world.now += timedelta(hours=2)
    assert f"If confirmed: {said}" in "\n".join(await inbox.texts(LEAD))


async def test_the_minutes_open_after_an_agreed_motion_is_denied_and_then_refused(world):
    meeting = await start_write_up(world)
    decision = accepted(await put(world, meeting, SECRETARY, consensus="agreed", **SPENDING)).decision
    accepted(await world.do(deny, Deny, PEOPLE["dental"], decision=decision, said=Denies.ABSENT))
    accepted(await answer(world, "lead", decision, is_correct=False))
    brief = await look(world, meeting, SECRETARY)
    item = next(item for item in brief.items if item.put)
    assert list_results(item, brief, ENGLISH)[0].runs[0].words.startswith("NO DECISION")


async def test_an_item_whose_result_waits_is_not_minuted_as_deferred(world):
    meeting = await start_write_up(world)
    await enter_motion(world, meeting, **SPENDING)
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))
    brief = await look(world, meeting, SECRETARY)
    item = next(item for item in as_recorded(brief).items if item.put)
    minuted = " ".join(run.words for part in list_results(item, brief, ENGLISH) for run in part.runs)
    assert minuted.startswith("RESOLVED, unanimously:")
    assert "DEFERRED" not in minuted
    world.now += timedelta(days=8)
    assert "Winter pressures" in await list_titles(
        world, await called(world, kind="ordinary", date="2026-12-23", matters="")
    )


async def test_a_casting_vote_that_was_never_confirmed_is_not_said_to_have_decided_anything(world):
    meeting = await start_write_up(world)
    tie = await enter_motion(world, meeting, against=HALF)
    accepted(await casts(world, tie, Choice.FOR))
    await finish_meeting(world, meeting)
    await world.opened(title="Winter pressures", text="That we fund winter pressures.", after=tie, date="2026-12-20")
    brief = await world.brief(tie)
    assert brief.dispute.overtaken
    assert "Decided on" not in "\n".join(read((await show(world, tie)).blocks))
    assert name_status(brief.status, ENGLISH) == f"Replaced by {brief.dispute.again}"


async def test_the_same_words_next_month_do_not_replace_a_confirmed_decision(world):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, **SPENDING)
    accepted(await answer(world, "lead", decision))
    again = await enter_motion(world, meeting, 1, text="That we fund winter pressures.", **SPENDING, if_asked="same")
    accepted(await answer(world, "lead", again))
    assert await committed(world) == 12000


async def test_one_tap_also_gives_the_confirmation_that_the_terms_ask_of_the_chair(world):
    meeting = await start_write_up(world, chair_confirms=True)
    decision = await enter_motion(world, meeting, **SPENDING)
    await finish_meeting(world, meeting)
    assert [task.act for task in named(await owed(world), "result-confirmation")] == ["confirm-entry"]
    accepted(await answer(world, "lead", decision))
    assert named(await owed(world), "result-confirmation") == []
    assert "Carried and final" in (await show(world, decision)).text


@pytest.mark.parametrize(("choice", "confirmed"), [(Choice.FOR, CARRIED), (Choice.AGAINST, ("lost",))])
async def test_a_recorded_casting_vote_outlasts_the_meeting_and_counts_once_confirmed(
    world, tmp_path, choice, confirmed
):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, against=HALF)
    assert hasattr(await casts(world, decision, choice, PEOPLE["dental"]), "finding")
    accepted(await casts(world, decision, choice))
    refused(await casts(world, decision, choice), "casting-not-recordable")
    await finish_meeting(world, meeting)
    world.now += timedelta(days=9)
    await world.store.run(check_agendas, CheckAgendas(act=world.act("", ""), body=world.body))
    assert await get_result(world, decision) == WAITING
    refused(await answer(world, "gp", decision), "not-asked-to-confirm")
    assert "Your casting vote" in (await show(world, decision, LEAD, confirmation_request)).text
    accepted(await answer(world, "lead", decision))
    assert await get_result(world, decision) == confirmed
    assert [step.person for step in (await world.brief(decision)).steps if step.kind == "casting"] == [LEAD]
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("is_closed", [False, True])
async def test_a_refused_casting_vote_leaves_the_tie_as_it_was(world, tmp_path, is_closed):
    meeting = await start_write_up(world)
    decision = await enter_motion(world, meeting, against=HALF)
    accepted(await casts(world, decision, Choice.FOR))
    if is_closed:
        await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", decision, is_correct=False))
    assert await get_result(world, decision) == (("lost",) if is_closed else ("tied", "casting-vote"))
    assert hasattr(await casts(world, decision, Choice.FOR), "finding")
    assert await audit(world, tmp_path) == ""


async def test_an_unused_casting_vote_needs_no_confirmation(world, tmp_path):
    decision = await enter_motion(world, await start_write_up(world), against=HALF)
    accepted(await casts(world, decision, None))
    assert await get_result(world, decision) == ("lost",)
    assert await asked(world) == []
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(
    ("tamper", "problem"),
    [
        (lambda entry: entry["actor"].update(user=SECRETARY), "not confirmed by a second person"),
        (lambda entry: entry["data"].update(result="lost"), "confirmed as lost, but it is carried"),
    ],
    ids=["by its author", "with another result"],
)
async def test_the_auditor_sees_a_false_confirmation(world, tmp_path, tamper, problem):
    accepted(await answer(world, "lead", await enter_motion(world, await start_write_up(world), **SPENDING)))
    report = await audit(
        world, tmp_path, lambda log: tamper(next(entry for entry in log if entry["type"] == "slack:entry:confirmed"))
    )
    assert problem in report


async def test_verify_sees_a_confirmation_that_is_not_in_the_log(world):
    decision = await enter_motion(world, await start_write_up(world), **SPENDING)
    step = Step(team=TEAM, decision=decision, kind=StepKind.ENTRY_CONFIRMED, seat="", person=LEAD, at=world.now)
    await change(world, lambda tx: tx.add(step))
    (problem,) = (await world.ask(verify, VerifyQuery, "")).problems
    assert "its confirmation is not what the log says" in problem
