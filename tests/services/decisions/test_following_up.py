"""What people are told after a decision is carried: when to sign, when to ratify, and when to stop."""

import pytest

from bot.rules.facts.record import Choice, Ruling
from bot.services.reminders.digests import DigestQuery, digest
from bot.services.reminders.preferences import ChooseNotices, Way, WayQuery, choose_notices, way_of
from bot.services.reminders.reminders import owed_now
from storage.facts import Notices
from tests.services.conflicts.helpers.late_rulings import closed
from tests.services.decisions.helpers.casting import gives
from tests.services.decisions.helpers.following_up import LEAD, show
from tests.services.duties.helpers.digests_redrawn import sends
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import with_casting_vote
from tests.support.services.meetings.following import carried, ratifies, signs
from tests.support.services.reminded import A_SECOND, day, entered, goes_to, london
from tests.support.services.world import CHANNEL, MEETING, PEOPLE, SECRETARY, SIGNATORY
from tests.support.views.reading import buttons


async def test_the_prompt_offers_to_run_the_meeting_and_asks_for_the_answer_the_next_working_morning(world):
    await carried(world)
    await goes_to(world, london(12, 11) - A_SECOND)
    assert [prompt["to"] for prompt in await world.parcels("ratification-prompt")] == [SECRETARY]
    (starting,) = await world.parcels("ratification-notice")
    assert starting["to"] == LEAD
    blocks = str((await show(world, starting)).blocks)
    assert "meeting.run" in blocks
    assert "ratification.ratified" not in blocks
    await goes_to(world, london(12, 11))
    *_, question = await world.parcels("ratification-prompt")
    offered = [button["action_id"] for button in buttons((await show(world, question)).blocks)]
    assert (question["to"], offered) == (LEAD, ["ratification.record", "meeting.stand-down"])


@pytest.mark.parametrize("ratified", [True, False])
async def test_only_a_refusal_is_sent_to_the_signatory_the_secretary_and_every_member(world, ratified):
    decision = await carried(world)
    await signs(world, decision)
    world.now = MEETING
    await ratifies(world, decision, ratified=ratified)
    notices = await world.parcels("not-ratified")
    assert {notice["to"] for notice in notices} == (
        set() if ratified else {*PEOPLE.values(), SECRETARY, SIGNATORY, CHANNEL}
    )
    for notice in notices:
        text = (await show(world, notice)).text
        assert text.startswith("Stop: “Wound clinic at the hub” (£12,500) was not ratified on 10 Dec")
        assert ("already committed" in text) is (notice["to"] != LEAD)


@pytest.mark.parametrize("setting", Notices)
async def test_no_notification_setting_holds_the_notice_back(world, setting):
    await world.do(choose_notices, ChooseNotices, SIGNATORY, notices=setting)
    assert await world.ask(way_of, WayQuery, SIGNATORY, kind="not-ratified", body=world.body) is Way.SENT


async def test_the_notification_does_not_name_a_confidential_decision(world):
    decision = await carried(world, confidential="It names a supplier")
    world.now = MEETING
    await ratifies(world, decision, ratified=False)
    notice = next(notice for notice in await world.parcels("not-ratified") if notice["to"] == PEOPLE["gp"])
    shown = await show(world, notice)
    assert shown.text.startswith("Stop: cluster-2026-1 was not ratified on 10 Dec")
    assert "Wound clinic" not in shown.text + str(shown.blocks[0])
    assert "Wound clinic" in str(shown.blocks)


@pytest.mark.parametrize(("ratified", "became"), [(True, "done"), (False, "not-ratified")])
async def test_the_digest_calls_only_a_ratification_done(world, ratified, became):
    decision = await carried(world)
    await goes_to(world, london(12, 17, 9))
    await sends(world)
    answer = await ratifies(world, decision, ratified=ratified)
    await goes_to(world, london(12, 17, 10))
    reminders = await entered(world, f"ratification:{decision}:{answer.meeting}")
    late = next(on for person, _, on in reminders if person == LEAD and on > MEETING.date())
    brief = await world.ask(digest, DigestQuery, LEAD, day=late, first=late)
    assert [line.ended.became for line in brief.settled if line.owed.name == "ratification"] == [became]


@pytest.mark.parametrize("signed", [True, False])
async def test_a_late_signature_is_chased_until_it_is_given_or_declined(world, signed):
    """It is due on Tuesday 8 December. The reminder of Saturday the 12th waits for Monday."""
    decision = await carried(world)
    await goes_to(world, london(12, 16))
    await signs(world, decision, signed=signed, reason="No cost code")
    await goes_to(world, london(12, 22))
    reminders = await entered(world, f"signature:{decision}")
    assert [on for person, _, on in reminders if person == SIGNATORY and on > day(8)] == [day(9), day(14), day(15)]


async def test_the_time_to_sign_runs_from_when_the_signatory_is_first_asked(world):
    _, conflict, _ = await closed(world, 8)
    world.now = london(12, 10, 10)
    await rule(world, conflict, Ruling.TAKE_PART)
    world.now = london(12, 11, 10)
    (request,) = await world.parcels("signature-request")
    assert "Thu 17 Dec" in (await show(world, request)).text
    tasks = await world.look(lambda tx: owed_now(tx, tx.body(world.body), tx.now()))
    assert [task.on for task in tasks if task.name == "signature"] == [day(17)]


async def asked_on(world, name):
    tasks = await world.look(lambda tx: owed_now(tx, tx.body(world.body), tx.now()))
    return [task.since.date() for task in tasks if task.name == name]


async def open_tied_vote(world):
    await with_casting_vote(world)
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, ("lead", "gp", "pharmacy"))
    await world.votes(decision, ("optometry", "nursing", "ahp"), Choice.AGAINST)
    return decision


async def test_the_time_for_a_casting_vote_runs_from_the_late_ruling_that_made_the_tie(world):
    decision = await open_tied_vote(world)
    await world.vote(decision, "dental")
    conflict = await declare(world, decision, "dental")
    await world.close(decision)
    world.now = london(12, 14, 10)
    await rule(world, conflict, Ruling.SPEAK)
    assert await asked_on(world, "casting-vote") == [day(14)]


async def test_the_time_to_confirm_a_tied_vote_runs_from_the_casting_vote(world):
    decision = await open_tied_vote(world)
    await world.close(decision)
    world.now = london(12, 4, 10)
    await gives(world, decision)
    assert await asked_on(world, "result-confirmation") == [day(4)]
