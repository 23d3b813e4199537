"""Slack notifies no one of an edit, so someone who is asked again gets a new message, and only it has the buttons."""

import pytest

from bot.rules.facts.record import Channel
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.decisions.editing import CorrectDecision, correct_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.minutes.actions import FinishAction, ReopenAction, finish_action, reopen_action
from bot.services.setup.activation import AnswerDraft, SubmitDraft, answer_draft, submit_draft
from storage.facts import PresenceState
from tests.services.alternates.helpers.returning import ask, at_the_meeting, give_leave
from tests.support.services.bodies.founding import ready
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, called, gathered, here
from tests.support.services.minutes.action_log import add, change
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.views.reading import buttons

GP = PEOPLE["gp"]


async def list_live(inbox, person):
    """Return whether each of the person's messages, oldest first, has buttons."""
    return [bool(buttons(message.blocks)) for message in await inbox.messages(person)]


async def test_a_member_who_asks_again_to_return_reaches_the_chair_and_hears_her_answer(world):
    given, _ = await at_the_meeting(world)
    requests = Inbox(world, "return-asked", "return-answered")
    await ask(world, given)
    await requests.deliver()
    await give_leave(world, given, agree=False)
    assert await list_live(requests, LEAD) == [False]
    await ask(world, given)
    assert await list_live(requests, LEAD) == [False, True]
    await give_leave(world, given)
    assert await list_live(requests, LEAD) == [False, False]
    assert len(await requests.messages(PEOPLE["dental"])) == 2


async def test_an_approver_is_asked_each_time_that_a_draft_is_sent(either):
    draft, inbox = await ready(either), Inbox(either, "activation-request")
    accepted(await either.do(submit_draft, SubmitDraft, SECRETARY, draft=draft))
    assert await list_live(inbox, LEAD) == [True]
    accepted(await either.do(answer_draft, AnswerDraft, LEAD, draft=draft, activate=False))
    accepted(await either.do(submit_draft, SubmitDraft, SECRETARY, draft=draft))
    assert await list_live(inbox, LEAD) == [False, True]
    accepted(await either.do(answer_draft, AnswerDraft, LEAD, draft=draft, activate=True))
    assert await list_live(inbox, LEAD) == [False, False]


async def test_a_request_that_was_never_sent_is_not_sent_twice(world):
    draft = await ready(world)
    accepted(await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft))
    accepted(await world.do(answer_draft, AnswerDraft, SECRETARY, draft=draft, activate=False))
    accepted(await world.do(submit_draft, SubmitDraft, SECRETARY, draft=draft))
    assert await list_live(Inbox(world, "activation-request"), LEAD) == [True]


@pytest.mark.parametrize("confidential", ["", "Staffing"])
async def test_a_corrected_vote_is_a_new_request(world, confidential):
    decision, inbox = await world.opened(confidential=confidential), Inbox(world, "reminder", "matter-told")
    await inbox.deliver()
    facts = {"title": "Wound clinic", "text": "That we fund it.", "decision_class": "financial", "amount": "£900"}
    facts |= {"date": "2026-12-01", "time": "17:00", "zone": "Europe/London", "confidential": confidential}
    form = OpenDecision(act=world.act(""), body="", channel=Channel.REMOTE, can_ask=True, **facts)
    accepted(await world.do(correct_decision, CorrectDecision, LEAD, decision=decision, form=form))
    assert ["vote.for" in str(message.blocks) for message in await inbox.messages(GP)] == [False, True]
    assert [queued.sent_ts for queued in inbox.parcels.values() if queued.to == GP][-1] == ""


async def test_a_member_who_is_named_to_chair_a_second_time_is_asked_again(world):
    meeting, inbox = await called(world), Inbox(world, "stand-in-named")
    await here(world, meeting, "lead", PresenceState.APOLOGIES)
    for person in (GP, PEOPLE["dental"], GP):
        facts = {"body": world.body, "person": person, "scope": "meeting", "meeting": meeting}
        accepted(await world.do(name_alternate, NameAlternate, LEAD, **facts))
        await inbox.deliver()
    assert await list_live(inbox, GP) == [False, True]


@pytest.mark.parametrize("way", ["reassigned", "reopened"])
async def test_an_action_that_comes_back_to_its_owner_is_a_new_request(world, way):
    action, inbox = (await add(world, await gathered(world), owner=GP)).action, Inbox(world, "action-given")
    assert await list_live(inbox, GP) == [True]
    if way == "reassigned":
        accepted(await change(world, action, "Book the hall", owner=LEAD))
        accepted(await change(world, action, "Book the hall", owner=GP))
    else:
        accepted(await world.do(finish_action, FinishAction, GP, action=action))
        accepted(await world.do(reopen_action, ReopenAction, SECRETARY, action=action))
    assert await list_live(inbox, GP) == [False, True]
