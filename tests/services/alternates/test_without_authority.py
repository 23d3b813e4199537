"""Where terms ask for delegated authority, whoever was sent to attend does not vote, whenever they come in."""

from datetime import timedelta

import pytest

from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.duties.home import HomeQuery, home_of
from bot.services.duties.lists import TaskQuery, find_task
from bot.services.duties.tasks import owed_by
from bot.services.meetings.alternate_confirmations import AnswerSending, answer_sending
from bot.services.meetings.chairing import Begin, begin
from bot.services.votes.statements import LackAuthority, lack_authority
from bot.text import words
from bot.views.decisions.consensus import rows
from bot.views.decisions.result import reasons
from bot.views.duties.home import home
from bot.views.duties.lists import render_task
from bot.views.meetings import apologies
from bot.views.minutes.minutes import minutes_blocks
from storage.facts import PresenceState
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.alternates.acting_here import acts
from tests.support.services.meeting_world import HELD, add, close, here, look, put
from tests.support.services.world import COLLEAGUE, refused
from tests.support.views.reading import buttons, read

SEAT = "ccg-chief-finance-officer"


@pytest.mark.parametrize("authority", [True, False])
async def test_a_deputy_named_during_the_vote_votes_only_with_authority(world, authority):
    meeting, _ = await partners(world)
    item = (await add(world, meeting, CHIEF, title="Pooled budget")).item
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    for person in (COUNCIL, FINANCE):
        await here(world, meeting, person)
    decision = (await put(world, meeting, by=CHIEF, item=item)).decision
    await world.vote(decision, COUNCIL)
    await here(world, meeting, FINANCE, PresenceState.LEFT)
    facts = {"body": world.body, "person": COLLEAGUE, "scope": "meeting", "meeting": meeting, "authority": authority}
    given = await world.do(name_alternate, NameAlternate, FINANCE, **facts)
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=given.mandate, accept=True)
    await here(world, meeting, COLLEAGUE)
    answer = await world.vote(decision, COLLEAGUE)
    if not authority:
        refused(answer, "without-authority")
    assert ((await close(world, decision, CHIEF)).result == "carried") is authority


async def test_a_member_is_told_that_a_yes_delegates_the_vote_to_whoever_was_noted(world):
    meeting, _ = await partners(world)
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    await acts(world, meeting, "ccg-chief-finance-officer", by=CHIEF)
    (asked,) = await world.parcels("alternate-noted")
    message = apologies.noted(await look(world, meeting, FINANCE), asked["data"], words())
    assert any(
        line.startswith("Confirm only if you gave") and "authority to vote" in line for line in read(message.blocks)
    )


async def deputised(world):
    """The chair notes a colleague as acting for the finance officer, who had named nobody: both partners vote for."""
    meeting, _ = await partners(world)
    item = (await add(world, meeting, CHIEF, title="Pooled budget")).item
    world.now = HELD
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    await here(world, meeting, COUNCIL)
    await acts(world, meeting, SEAT, by=CHIEF)
    decision = (await put(world, meeting, by=CHIEF, item=item)).decision
    for person in (COUNCIL, COLLEAGUE):
        await world.vote(decision, person)
    return meeting, decision


async def says(world, **said):
    sending = (await world.parcels("alternate-noted"))[-1]["data"]["sending"]
    return await world.do(answer_sending, AnswerSending, FINANCE, sending=sending, sent=True, **said)


@pytest.mark.parametrize(("attends", "result", "votes"), [(False, "carried", 2), (True, "deferred", 1)])
async def test_a_result_follows_the_member_who_sent_a_deputy_to_attend_and_not_to_vote(either, attends, result, votes):
    _, decision = await deputised(either)
    assert (await close(either, decision, CHIEF)).waiting_for == ("member",)
    await says(either, attends=attends)
    brief = await either.brief(decision)
    assert (brief.outcome.result, brief.outcome.votes_for, brief.outcome.present) == (result, votes, 2)
    assert (await either.ask(verify, VerifyQuery, "")).problems == ()


@pytest.mark.parametrize("sent_to_attend", [False, True])
async def test_a_deferral_names_the_deputy_who_lacked_authority(world, sent_to_attend):
    meeting, decision = await deputised(world)
    await says(world, attends=sent_to_attend)
    if not sent_to_attend:
        await world.do(lack_authority, LackAuthority, COLLEAGUE, decision=decision)
        assert f"Person {COLLEAGUE}" in str(rows(await world.brief(decision), words()))
    assert (await close(world, decision, CHIEF)).result == "deferred"
    brief = await world.brief(decision)
    named = f"because Person {COLLEAGUE} (deputy for CCG Chief Finance Officer) did not have authority"
    assert named in " ".join(reasons(brief, brief.outcome, words().naming(brief.held)))
    minutes = " ".join(read(minutes_blocks(await look(world, meeting, CHIEF), words())))
    assert f"because Person {COLLEAGUE} did not have authority" in minutes


async def test_who_was_sent_to_attend_votes_no_more_until_the_member_gives_the_authority(world):
    meeting, decision = await deputised(world)
    await says(world, attends=True)
    assert (await world.brief(decision)).votes_received == 1
    refused(await world.vote(decision, COLLEAGUE), "without-authority", "1.1")
    assert (await look(world, meeting)).quorum.present == 2
    facts = {"body": world.body, "person": COLLEAGUE, "scope": "meeting", "meeting": meeting, "authority": True}
    given = await world.do(name_alternate, NameAlternate, FINANCE, **facts)
    await world.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=given.mandate, accept=True)
    await here(world, meeting, COLLEAGUE)
    assert (await world.vote(decision, COLLEAGUE)).seat == SEAT
    assert (await close(world, decision, CHIEF)).result == "carried"


async def test_the_third_answer_stands_wherever_the_member_is_asked_where_the_vote_needs_authority(world):
    meeting, _ = await deputised(world)
    (asked,) = await world.parcels("alternate-noted")
    message = apologies.noted(await look(world, meeting, FINANCE), asked["data"], words())
    home_page = home(await world.ask(home_of, HomeQuery, FINANCE), words())
    owed = await world.look(lambda tx: owed_by(tx, tx.body(world.body), tx.now(), tx.now() + timedelta(days=14)))
    (duty,) = [one for one in owed if one.name == "confirm-alternate"]
    on_home = [(button["action_id"], button["value"]) for button in buttons(home_page["blocks"])]
    assert ("task.open", f"{world.body}:{duty.key}") in on_home
    task = await world.ask(find_task, TaskQuery, FINANCE, body=world.body, key=duty.key)
    for blocks in (message.blocks, render_task(task.line, words())):
        asked_here = [one["action_id"] for one in buttons(blocks) if one["action_id"].startswith("alternate.")]
        assert asked_here[:3] == ["alternate.sent", "alternate.attends", "alternate.not-sent"]
