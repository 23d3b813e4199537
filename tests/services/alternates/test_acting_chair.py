"""Who is told, and who has a task, while the Chair is away. Being told gives no power."""

import re
from datetime import timedelta

import pytest

from bot.jobs.periodic import sweep
from bot.rules.days.reminders import RungKind
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.decisions.casting_vote import ConfirmResult, GiveCastingVote, confirm_result, give_casting_vote
from bot.services.decisions.editing import (
    ChangeQuery,
    CorrectDecision,
    MistakeCorrected,
    correct_decision,
    read_change_options,
)
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.proposals import DeclineProposal, Propose, decline, propose
from bot.services.decisions.signature import Sign, sign
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.duties.tasks import to_do
from bot.services.meetings.absences import EndUncoveredAbsence, end_uncovered_absence
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.reminders.reminders import list_readers
from bot.text import words
from bot.views.decisions.card import list_quorum_risks
from bot.views.votes.details import _describe_quorum, acts, acts_after
from tests.support.services.alternates.naming import answer, name
from tests.support.services.conflicts import item_conflicts
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import with_casting_vote
from tests.support.services.decisions import spending
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, add, called
from tests.support.services.participation.deputies import keep_powers_with_chair, record, told
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, SIGNATORY, refused
from tests.support.views.reading import buttons

DEPUTY, VICE = COLLEAGUE, PEOPLE["gp"]
either_cover = pytest.mark.parametrize("acting", [DEPUTY, SECRETARY])


async def fall_ill(world, acting=DEPUTY, **period):
    if acting == DEPUTY:
        await answer(world, await name(world, by="lead", scope="named"))
    await record(world, member=LEAD, **period)


async def come_back(world):
    absence = await world.look(lambda tx: tx.absences(world.body)[0].id)
    await world.do(end_uncovered_absence, EndUncoveredAbsence, LEAD, body=world.body, report=absence, meetings=())


async def who_acts(world, vote=""):
    return await world.look(lambda tx: list_acting_chairs(tx, tx.body(world.body), tx.decision(vote)))


async def list_tasks(world, only=""):
    return await world.look(lambda tx: to_do(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(90), only=only))


async def owners(world, task):
    """Return a task's owners, after checking that each finds it in a list that is worked out for them alone."""
    people = {owner for duty in await list_tasks(world) if duty.name == task for owner in duty.owners}
    for person in people:
        assert any(duty.name == task and person in duty.owners for duty in await list_tasks(world, person))
    return people


async def carry_by_nine(world, **facts):
    vote = await world.opened(**facts)
    await world.votes(vote, [seat for seat in SEATS[:9] if seat != "dental"])
    await takes_down(world, vote)
    await world.close(vote)
    return vote


async def answer_as_signatory(world, vote, *, signed):
    await world.do(sign, Sign, SIGNATORY, decision=vote, signed=signed, reason="" if signed else "No quotation")


async def withdraw(world, vote, by):
    return await world.do(withdraw_decision, WithdrawDecision, by, decision=vote, reason="It should be £9,000")


async def readers(inbox):
    return {to for to, _ in await inbox.read_new()}


async def offered(world, vote, reader, render=acts_after):
    return {button["action_id"] for button in buttons(render(await world.brief(vote, reader), words()))}


@either_cover
async def test_being_told_gives_no_power_as_an_officer(world, acting):
    vote = await world.opened()
    await fall_ill(world, acting)
    assert await who_acts(world, vote) == (acting,)
    assert isinstance(await world.open(acting, channel=Channel.URGENT, title="Roof", reason="Now"), Refusal)
    assert isinstance(await takes_down(world, vote, by=acting), Refusal) is (acting == DEPUTY)
    task = next(duty for duty in await list_tasks(world) if duty.act == "duty-done" and LEAD in duty.helpers)
    refused(await world.do(say_duty_done, SayDutyDone, DEPUTY, body=world.body, duty=task.key), "not-your-duty")
    refused(await spending.answer(world, vote, "10", by=DEPUTY), "not-in-charge")


@pytest.mark.parametrize("is_tied", [True, False])
async def test_being_told_gives_no_casting_vote_or_confirmation(world, is_tied):
    await with_casting_vote(world)
    vote = await world.opened(**spending.ORDINARY)
    await world.votes(vote, SEATS[:6])
    await world.votes(vote, SEATS[6:], Choice.AGAINST if is_tied else Choice.FOR)
    await world.close(vote)
    await fall_ill(world)
    assert await who_acts(world, vote) == (VICE,)
    for person in (VICE, DEPUTY, SECRETARY):
        if is_tied:
            response = await world.do(give_casting_vote, GiveCastingVote, person, decision=vote, choice=Choice.FOR)
        else:
            response = await world.do(confirm_result, ConfirmResult, person, decision=vote)
        refused(response, "not-the-casting-voter" if is_tied else "not-the-confirmer")
    task = "casting-vote" if is_tied else "result-confirmation"
    assert await owners(world, task) == {LEAD}
    await sweep(world.store)
    assert [row["to"] for row in await world.parcels("task-waits") if row["data"]["name"] == task] == [SECRETARY]


async def test_only_the_chair_and_the_next_in_order_may_rule(world):
    vote = await world.opened()
    await fall_ill(world)
    interest = await declare(world, vote)
    refused(await rule(world, interest, who=SECRETARY), "not-presiding")
    assert await owners(world, "rule-on-conflict") == {DEPUTY}
    assert not isinstance(await rule(world, interest), Refusal)


async def test_the_order_is_chair_next_officer_deputy_secretary(world):
    await with_casting_vote(world)
    assert await who_acts(world) == (LEAD,)
    await fall_ill(world)
    assert await who_acts(world) == (VICE,)
    await record(world, member=VICE)
    assert await who_acts(world) == (DEPUTY,)


async def test_those_who_are_ruled_out_are_skipped(world):
    vote = await world.opened()
    await fall_ill(world)
    ruled = await rule(world, await declare(world, vote, DEPUTY), Ruling.WITHDRAW, who=SECRETARY)
    assert not isinstance(ruled, Refusal), ruled
    assert (await who_acts(world, vote), await who_acts(world)) == ((SECRETARY,), (DEPUTY,))
    refused(await withdraw(world, vote, DEPUTY), "not-acting-for-chair")
    assert not (await world.ask(read_change_options, ChangeQuery, DEPUTY, decision=vote)).corrects


async def test_a_deputy_who_may_not_read_it_is_skipped(world):
    vote = await carry_by_nine(world, confidential="Staff matter")
    world.now += timedelta(days=1)
    await fall_ill(world, last="2026-12-05")  # Her deputy covers neither the vote nor the meeting that ratifies it.
    await answer_as_signatory(world, vote, signed=False)
    assert await who_acts(world, vote) == (SECRETARY,)
    assert await owners(world, "signature-declined") == {SECRETARY}
    assert "decision.again" not in await offered(world, vote, DEPUTY)


@either_cover
@pytest.mark.parametrize("signed", [True, False])
async def test_the_signatorys_answer_reaches_someone_at_work(world, acting, signed):
    vote, inbox = await carry_by_nine(world), Inbox(world, "signature-given")
    await fall_ill(world, acting)
    await answer_as_signatory(world, vote, signed=signed)
    assert await readers(inbox) - {LEAD} == {acting}
    assert await owners(world, "signature-declined") == (set() if signed else {acting})


@either_cover
async def test_a_task_from_before_passes_on_and_comes_back(world, acting):
    await answer_as_signatory(world, await carry_by_nine(world), signed=False)

    async def has_task(person):
        return "signature-declined" in str(await world.ask(home_of, HomeQuery, person))

    assert await owners(world, "signature-declined") == {LEAD}
    await fall_ill(world, acting)
    assert await owners(world, "signature-declined") == {acting}
    assert await has_task(acting)
    (task,) = (duty for duty in await list_tasks(world) if duty.name == "signature-declined")
    assert LEAD in await world.look(lambda tx: list_readers(tx, tx.body(world.body), task, RungKind.OWNER))
    await come_back(world)
    assert await owners(world, "signature-declined") == {LEAD}
    assert not await has_task(DEPUTY)


@either_cover
async def test_an_interest_after_the_decision_reaches_someone_at_work(world, acting):
    vote = await carry_by_nine(world)
    meeting = await spending.begin_meeting(world)
    item = await world.look(lambda tx: next(item.id for item in tx.items(meeting) if item.decision == vote))
    await fall_ill(world, acting)
    await item_conflicts.declare(world, item, "pharmacy")
    offers = {row["to"]: row["data"]["offer"] for row in await world.parcels("interest-after-decision")}
    assert offers == {SIGNATORY: "", acting: "vote" if acting == DEPUTY else "agenda"}


@either_cover
async def test_a_dispute_stops_the_chair_and_whoever_acts_for_her(world, acting):
    vote, inbox = await carry_by_nine(world), Inbox(world, "signed-disputed", "vote-objected")
    await answer_as_signatory(world, vote, signed=True)
    await fall_ill(world, acting)
    await objects(world, vote)
    assert {LEAD, acting} <= await readers(inbox)
    assert LEAD in await told(world, "signed-disputed")
    assert await owners(world, "disputed-result") == {acting, SECRETARY}


async def test_a_task_passes_from_a_chair_who_is_ruled_out(world):
    vote = await world.opened()
    await answer(world, await name(world, by="lead", scope="named"))
    await rule(world, await declare(world, vote, LEAD), Ruling.SEND_ALTERNATE, who=SECRETARY)
    await world.votes(vote, [DEPUTY, *SEATS[1:]])
    await world.close(vote)
    await answer_as_signatory(world, vote, signed=False)
    assert await owners(world, "signature-declined") == {SECRETARY}


async def test_only_an_officer_is_asked_what_was_committed(world):
    vote = await carry_by_nine(world)
    await answer_as_signatory(world, vote, signed=True)
    await spending.refuse_ratification(world, vote)
    assert await owners(world, "committed") == {LEAD}
    await fall_ill(world)
    assert await owners(world, "committed") == {SECRETARY}


@either_cover
async def test_tasks_for_meetings_go_to_those_who_may_do_them(world, acting):
    await add(world, await called(world))
    await fall_ill(world, acting)
    assert await owners(world, "agenda") == {PEOPLE["development-manager"], DEPUTY if acting == DEPUTY else LEAD}
    kept = {duty.name for duty in await list_tasks(world) if LEAD in duty.owners and not duty.waits_for}
    assert kept <= {"alternate", "declarations", "first-declaration", "agenda-items", "apologies-cover"}


@either_cover
async def test_the_secretary_hears_once_of_a_proposal_that_no_one_can_start(world, acting):
    await fall_ill(world, acting)
    proposed = await world.do(propose, Propose, VICE, body=world.body, title="Fridge", text="That we buy one.")
    inbox = Inbox(world, "task-waits")
    for _ in range(2):
        world.now += timedelta(hours=2)
        await sweep(world.store)
    notices = [text for text in await inbox.texts(SECRETARY) if "Fridge" in text]
    assert len(notices) == (acting == SECRETARY)
    assert all("is away" in text and "name a deputy" in text for text in notices)
    assert await owners(world, "proposal") == {DEPUTY if acting == DEPUTY else LEAD}
    refusal = await world.do(decline, DeclineProposal, SECRETARY, proposal=proposed.proposal, reason="No")
    assert isinstance(refusal, Refusal)


@either_cover
async def test_whoever_acts_for_her_can_withdraw_her_vote_and_she_is_told(world, acting):
    vote, inbox = await world.opened(amount="90000"), Inbox(world, "withdrawn")
    refused(await withdraw(world, vote, SECRETARY), "not-the-opener")
    await fall_ill(world, acting)
    if acting != DEPUTY:  # They have no part in the committee, so no one is named to them.
        refused(await withdraw(world, vote, DEPUTY), "not-the-opener")
    for other in {SECRETARY, VICE} - {acting}:
        refusal = await withdraw(world, vote, other)
        refused(refusal, "not-acting-for-chair")
        terms = (await world.brief(vote)).terms
        english, welsh = (
            words(language).naming({}, people={acting: "Siân"}).reason(refusal.finding, terms)
            for language in ("en", "cy")
        )
        assert english.endswith("acting for the Lead on this vote or the person who started it can do this. Ask Siân.")
        assert "Gofynnwch i Siân." in welsh
        assert acting in (await world.brief(vote)).names
    assert "decision.withdraw" in await offered(world, vote, acting, acts)
    assert (await withdraw(world, vote, acting)).can_restart is (acting == DEPUTY)
    assert LEAD in await readers(inbox)


async def test_the_power_ends_when_she_is_back_and_covers_only_her_votes(world):
    hers = await world.opened()
    await fall_ill(world)
    deputys = await world.opened(by=DEPUTY, title="Roof", text="That we mend the roof.")
    await come_back(world)
    refused(await withdraw(world, hers, DEPUTY), "not-the-opener")
    await record(world, member=LEAD)
    refused(await withdraw(world, deputys, SECRETARY), "not-the-opener")


@pytest.mark.parametrize("has_votes", [True, False])
async def test_her_deputy_can_correct_and_restart_her_vote(world, has_votes):
    vote, inbox = await world.opened(amount="90000"), Inbox(world, "withdrawn")
    await world.votes(vote, ["gp"] if has_votes else [])
    await fall_ill(world)
    options = await world.ask(read_change_options, ChangeQuery, DEPUTY, decision=vote)
    assert (options.restarts, options.corrects) == (has_votes, not has_votes)
    facts = {"title": "Wound clinic", "text": "That we fund a clinic.", "decision_class": "financial", "amount": "9000"}
    form = OpenDecision(
        can_ask=True,
        act=world.act(DEPUTY),
        body=world.body,
        date="2026-12-01",
        time="17:00",
        zone="Europe/London",
        **facts,
    )
    command = {"decision": vote, "form": form, "restarts": True}
    refused(await world.do(correct_decision, CorrectDecision, SECRETARY, **command), "not-acting-for-chair")
    assert isinstance(await world.do(correct_decision, CorrectDecision, DEPUTY, **command), MistakeCorrected)
    assert LEAD in await readers(inbox)


@pytest.mark.parametrize(("choice", "action"), [(Choice.FOR, "decision.rescind"), (Choice.AGAINST, "decision.again")])
@pytest.mark.parametrize("can_start", [True, False])
async def test_a_deputy_who_can_start_a_vote_has_the_chairs_buttons(world, choice, action, can_start):
    if not can_start:
        await keep_powers_with_chair(world)
    vote = await spending.finish(world, await world.opened(), choice)
    await fall_ill(world)
    assert action in await offered(world, vote, LEAD)
    assert (action in await offered(world, vote, DEPUTY)) is can_start


async def test_the_card_names_her_deputy_as_the_one_to_vote(world):
    vote = await world.opened()

    async def read_risks():
        return list_quorum_risks(await world.brief(vote), words(), offices_only=True)

    assert await read_risks() == ["Not quorate until the Lead votes"]
    await fall_ill(world)
    assert await read_risks() == ["Not quorate until the Lead’s deputy votes"]


@pytest.mark.parametrize(("voter", "named"), [(DEPUTY, "the Lead’s deputy"), (LEAD, "the Lead")])
async def test_details_says_which_of_them_voted(world, voter, named):
    vote = await world.opened()
    await fall_ill(world)
    await world.votes(vote, [voter])
    (line, *_) = _describe_quorum(await world.brief(vote), words())
    assert re.search(rf"1 has voted, including {named}(?!’)", line), line
