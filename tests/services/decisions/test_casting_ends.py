"""Who has the casting vote, and how a tie ends without one: declined, lapsed, or with no one to give it."""

import io
from datetime import UTC, datetime, timedelta

import pytest

from bot.evidence.bundle import Export, export
from bot.evidence.verifier import main as auditor
from bot.jobs import periodic
from bot.rules.facts.record import Choice, Ruling
from bot.services import consequences
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.decisions import casting_vote
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings.closing_votes import RecordCastingVote, record_casting_vote
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.result import result
from bot.views.meetings.closing import closing
from bot.views.minutes.minutes import minutes
from bot.views.votes.explanation import explanation
from bot.views.votes.stage_messages import casting_given, casting_request
from storage.facts import ItemConflict, PresenceState, Step, StepKind
from tests.services.decisions.helpers.casting import OTHERS, THREE, gives
from tests.services.decisions.helpers.casting import tied as tied_between_meetings
from tests.services.decisions.helpers.casting_ends import closes_meeting, declines
from tests.services.meetings.helpers.chairing import PLANNER, presides, tied
from tests.services.minutes.helpers.each_decision import shown
from tests.support.evidence import tampering
from tests.support.services.alternates.naming import appoint
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import with_casting_vote
from tests.support.services.meeting_world import HELD, LEAD, close, here, look, matters, put
from tests.support.services.planning import CHAIR, PCPG, VICE, planning_group
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, TEAM, refused

ENGLISH = words()
TICK = timedelta(microseconds=1)


async def asked(world):
    return [message["to"] for message in await world.parcels("casting-request")]


async def has_task(world, person):
    return any(task.act == "casting" for task in (await world.ask(home_of, HomeQuery, person)).waits)


async def assert_waiting(world, decision):
    assert (await world.brief(decision)).outcome.waiting_for == {"casting-vote"}


async def assert_ended(world, decision, why):
    brief = await world.brief(decision)
    assert (brief.outcome.result, brief.outcome.waiting_for) == ("lost", frozenset())
    assert [finding.facts["why"] for finding in brief.outcome.findings if finding.code == "casting-not-given"] == [why]
    reasons = {"no-voter": "o one could give the casting vote", "lapsed": "The casting vote was not used"}
    assert reasons.get(why, why) in str(explanation(brief, ENGLISH))
    assert ("No one was able to use" if why == "no-voter" else "did not use") in result(brief, ENGLISH).text
    for screen in (card(brief, ENGLISH), result(brief, ENGLISH), explanation(brief, ENGLISH)):
        assert "Tied, so not carried" in str(screen)
        assert "has the casting vote" not in str(screen)
    assert "casting.for" not in str(casting_request(brief, {}, ENGLISH))
    assert (await world.ask(verify, VerifyQuery, "")).problems == ()


async def tie_without(world, meeting, ruled_out, by=CHAIR):
    """Return an open vote at two organisations to two, after these people have been ruled out of it."""
    decision = (await put(world, meeting, by=by)).decision
    for person in ruled_out:
        conflict = await declare(world, decision, person)
        ruler = next(
            one.asked for one in (await world.brief(decision)).conflicts if one.asked and not one.declaration.ruling
        )
        await rule(world, conflict, Ruling.WITHDRAW, who=ruler)
    for seat in ("director-of-social-services", "director-of-planning"):
        await world.vote(decision, PCPG[seat])
    for seat in ("cluster-lead", "cvc-chief-officer"):
        await world.vote(decision, PCPG[seat], Choice.AGAINST)
    return decision


async def assert_only_voter(world, meeting, decision, seat):
    """Hand the item to a seat and close its tied vote. Only that seat's holder is asked, and can carry it."""
    person = PCPG[seat]
    handed_over = await presides(world, meeting, seat, SECRETARY)
    assert hasattr(handed_over, "presiding"), handed_over
    closed = await close(world, decision, person)
    assert (closed.result, closed.votes_for, closed.votes_against) == ("tied", 2, 2)
    assert await asked(world) == [person]
    for other in {CHAIR, VICE, SECRETARY} - {person}:
        assert not await has_task(world, other)
        refused(await gives(world, decision, other), "not-the-casting-voter", "6")
    assert (await gives(world, decision, person)).result == "carried"


async def test_an_absent_vice_chair_has_no_casting_vote(either):
    meeting = await planning_group(either)
    await here(either, meeting, VICE, PresenceState.LEFT)
    await assert_only_voter(either, meeting, await tie_without(either, meeting, [CHAIR]), "director-of-planning")


async def test_an_absent_chair_has_none_when_the_presiding_vice_chair_is_ruled_out(world):
    meeting = await planning_group(world)
    await here(world, meeting, CHAIR, PresenceState.LEFT)
    await presides(world, meeting, "county-director", VICE)
    await assert_only_voter(world, meeting, await tie_without(world, meeting, [VICE], by=VICE), "director-of-planning")


async def test_with_chair_and_vice_chair_ruled_out_the_member_who_takes_the_item_has_it(world):
    meeting = await planning_group(world)
    await assert_only_voter(world, meeting, await tie_without(world, meeting, [CHAIR, VICE]), "director-of-planning")


async def test_a_vice_chair_who_is_present_has_it_when_the_chair_is_ruled_out(world):
    meeting = await planning_group(world)
    await assert_only_voter(world, meeting, await tie_without(world, meeting, [CHAIR]), "county-director")


async def test_between_meetings_a_tie_with_chair_and_vice_chair_ruled_out_is_not_carried(either):
    await with_casting_vote(either)
    decision = await either.opened(decision_class="ordinary", amount="")
    await either.votes(decision, ("pharmacy", "dental", "optometry"))
    await either.votes(decision, ("nursing", "ahp", "medicines"), Choice.AGAINST)
    await rule(either, await declare(either, decision, "gp"), Ruling.WITHDRAW)
    await rule(either, await declare(either, decision, "lead"), Ruling.WITHDRAW, who=SECRETARY)
    assert (await either.close(decision)).result == "lost"
    assert await asked(either) == []
    refused(await gives(either, decision), "casting-ended", "6")
    await assert_ended(either, decision, "no-voter")


async def test_a_chair_who_is_ruled_out_after_the_tie_does_not_pass_it_to_an_absent_vice_chair(world):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    await here(world, meeting, VICE, PresenceState.LEFT)
    item = (await matters(world, meeting))[0].id
    declared = await world.do(declare_on_item, DeclareOnItem, CHAIR, item=item, kind="financial", nature="I own it")
    ruler = await world.look(lambda tx: tx.get(ItemConflict, declared.conflict).asked)
    await world.do(rule_on_item, RuleOnItem, ruler, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    await assert_ended(world, decision, "no-voter")
    refused(await gives(world, decision, VICE), "casting-ended", "6")


async def test_it_passes_to_no_one_when_the_chair_leaves_after_the_tie(world):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    await here(world, meeting, PLANNER, PresenceState.LEFT)
    await assert_waiting(world, decision)
    await here(world, meeting, CHAIR, PresenceState.LEFT)
    await assert_ended(world, decision, "no-voter")
    await here(world, meeting, CHAIR)
    for person in (CHAIR, VICE):
        refused(await gives(world, decision, person), "casting-ended", "6")


async def test_a_chair_who_declares_an_interest_after_the_tie_waits_for_the_ruling_and_then_loses_it(world):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    world.now += timedelta(minutes=1)
    item = (await matters(world, meeting))[0].id
    declared = await world.do(declare_on_item, DeclareOnItem, CHAIR, item=item, kind="financial", nature="I own it")
    refused(await gives(world, decision, CHAIR), "casting-awaits-ruling")
    await world.do(rule_on_item, RuleOnItem, VICE, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    refused(await gives(world, decision, CHAIR), "not-the-casting-voter", "6")
    assert set(await asked(world)) == {CHAIR, VICE}
    assert "casting.for" not in str(casting_request(await world.brief(decision, CHAIR), {}, ENGLISH))
    assert "casting.for" in str(casting_request(await world.brief(decision, VICE), {}, ENGLISH))


async def test_only_the_person_who_has_it_declines_it_and_that_is_final(either):
    meeting = await planning_group(either)
    decision = await tied(either, meeting)
    brief = await either.brief(decision, CHAIR)
    for screen in (casting_request(brief, {}, ENGLISH), explanation(brief, ENGLISH)):
        assert "casting.decline" in str(screen)
    for person in (VICE, SECRETARY):
        refused(await declines(either, decision, person), "not-the-casting-voter", "6")
    assert (await declines(either, decision, CHAIR)).result == "lost"
    refused(await gives(either, decision, CHAIR), "casting-ended", "6")
    refused(await declines(either, decision, CHAIR), "casting-ended", "6")
    assert not await has_task(either, CHAIR)
    await assert_ended(either, decision, "declined")
    assert (len(await either.parcels("result")), await either.parcels("casting-given")) == (1, [])
    queued_by_an_earlier_release = casting_given(await either.brief(decision), {"ended": "declined"}, ENGLISH)
    assert "did not use the casting vote" in str(queued_by_an_earlier_release)


async def test_a_casting_vote_that_was_given_cannot_be_declined_and_does_not_lapse(world):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    await gives(world, decision, CHAIR)
    refused(await declines(world, decision, CHAIR), "casting-given", "6")
    await closes_meeting(world, meeting)
    assert (await world.brief(decision)).outcome.result == "carried"


async def test_a_casting_vote_that_is_recorded_as_unused_is_not_said_to_have_lapsed(world):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    await world.do(record_casting_vote, RecordCastingVote, SECRETARY, decision=decision, choice=None)
    await assert_ended(world, decision, "lapsed")
    await closes_meeting(world, meeting)
    text = shown(minutes(await look(world, meeting), ENGLISH))
    assert "The casting vote was not used" in text
    assert "lapsed" not in text + str(explanation(await world.brief(decision), ENGLISH))


async def test_closing_the_meeting_warns_first_and_then_it_lapses(world):
    meeting = await planning_group(world)
    assert "lapses" not in str(closing(await look(world, meeting), ENGLISH))
    decision = await tied(world, meeting)
    assert "the casting vote lapses" in str(closing(await look(world, meeting), ENGLISH))
    await closes_meeting(world, meeting)
    await assert_ended(world, decision, "lapsed")
    refused(await gives(world, decision, CHAIR), "casting-ended", "6")
    assert (await matters(world, meeting))[0].state == "done"
    assert "The casting vote was not used" in shown(minutes(await look(world, meeting), ENGLISH))


async def test_it_lapses_at_a_meeting_that_no_one_closes(world):
    decision = await tied(world, await planning_group(world))
    world.now = HELD + timedelta(hours=18) - TICK
    await periodic.sweep(world.store)
    await assert_waiting(world, decision)
    world.now += TICK
    await periodic.sweep(world.store)
    await assert_ended(world, decision, "lapsed")


async def tied_before_christmas(world):
    """Return a tie of Wednesday 23 December, and the end of its fifth working day: 24, 29, 30, 31 and 4 January."""
    await with_casting_vote(world)
    decision = await world.opened(decision_class="ordinary", amount="", date="2026-12-23")
    await world.votes(decision, THREE)
    await world.votes(decision, OTHERS, Choice.AGAINST)
    await world.close(decision, datetime(2026, 12, 23, 23, 0, tzinfo=UTC))
    return decision, datetime(2027, 1, 5, tzinfo=UTC)


async def test_between_meetings_it_can_be_given_until_the_fifth_working_day_ends(world):
    decision, deadline = await tied_before_christmas(world)
    assert "4 Jan" in str(casting_request(await world.brief(decision), {}, ENGLISH))
    world.now = deadline - 2 * TICK  # Each act takes one tick.
    await periodic.sweep(world.store)
    assert await has_task(world, LEAD)
    assert (await gives(world, decision)).result == "carried"


async def test_the_job_ends_it_when_the_fifth_working_day_ends(world, monkeypatch):
    decision, deadline = await tied_before_christmas(world)
    world.now = deadline - timedelta(hours=1)
    await periodic.sweep(world.store)
    refreshed = []
    monkeypatch.setattr(consequences, "refresh_result", lambda _, tie, **__: refreshed.append(tie.id))
    world.now = deadline
    await periodic.sweep(world.store)
    await assert_ended(world, decision, "lapsed")
    assert (refreshed, await world.parcels("casting-given")) == ([decision], [])
    assert [message["to"] for message in await world.parcels("confirmation-request")] == [LEAD]


@pytest.mark.parametrize("late", [timedelta(), timedelta(days=60)])
async def test_a_late_tap_is_refused_although_the_job_has_not_run(world, late):
    decision, deadline = await tied_before_christmas(world)
    world.now = deadline + late
    assert not await has_task(world, LEAD)
    world.now -= TICK
    refused(await gives(world, decision), "casting-ended", "6")
    await assert_ended(world, decision, "lapsed")


async def test_between_meetings_a_chair_who_was_replaced_no_longer_has_it(world):
    decision = await tied_between_meetings(world)
    await appoint(world, "lead", COLLEAGUE)
    refused(await gives(world, decision), "not-the-casting-voter", "6")


async def test_at_a_meeting_a_chair_who_was_replaced_no_longer_has_it(world):
    decision = await tied(world, await planning_group(world))
    await appoint(world, "director-of-public-health", COLLEAGUE)
    refused(await gives(world, decision, CHAIR), "casting-ended", "6")
    await assert_ended(world, decision, "no-voter")


@pytest.mark.parametrize("event", ["slack:casting:declined", "clock:casting:lapsed"])
async def test_the_auditor_counts_a_tie_that_ended_and_sees_a_changed_result(world, tmp_path, event):
    decision, deadline = await tied_before_christmas(world)
    if event.endswith("lapsed"):
        world.now = deadline
    await declines(world, decision, LEAD)
    log, files = tampering.read(await world.ask(export, Export, body=world.body, folder=tmp_path))

    def audit():
        out = io.StringIO()
        return auditor.verify(tampering.packed(*tampering.covered(log, files)), (), None, (), out), out.getvalue()

    assert audit()[0] == 0
    next(entry for entry in log if entry["type"] == event)["data"]["result"] = "carried"
    assert "without a casting vote it is lost, and not carried" in audit()[1]


async def test_verify_sees_a_declined_casting_vote_that_is_not_in_the_log(world):
    decision = await tied_between_meetings(world)
    step = Step(team=TEAM, decision=decision, kind=StepKind.CASTING_DECLINED, seat="lead", person=LEAD, at=world.now)
    await world.do(lambda tx, _: tx.add(step), VerifyQuery, "")
    (problem,) = (await world.ask(verify, VerifyQuery, "")).problems
    assert "its casting vote is not what the log says" in problem


@pytest.mark.parametrize("settle", [declines, gives])
async def test_another_motion_on_the_matter_waits_until_the_tie_is_settled(world, settle):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    reworded = {"by": CHAIR, "text": "That we hold flu clinics now."}
    finding = refused(await put(world, meeting, **reworded), "casting-vote-first", "6")
    assert finding.facts["ref"] == (await world.brief(decision)).decision.ref
    await settle(world, decision, CHAIR)
    assert (await put(world, meeting, **reworded)).decision


async def test_a_tied_motion_can_be_put_again_and_then_has_no_casting_vote(world):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    assert (await put(world, meeting, by=CHAIR, if_asked="replaces")).decision
    refused(await gives(world, decision, CHAIR), "overtaken")


async def test_between_meetings_a_vote_on_the_matter_waits_unless_it_puts_the_tie_again(world):
    decision = await tied_between_meetings(world)
    matter = await world.look(lambda tx: tx.decision(decision).matter)
    reworded = {"decision_class": "ordinary", "amount": "", "date": "2026-12-08", "text": "That we do it in spring."}
    refused(await world.open(matter=matter, **reworded, if_asked="different"), "casting-vote-first", "6")
    await world.opened(after=decision, **reworded)
    refused(await gives(world, decision), "overtaken")


async def test_the_result_names_the_person_to_whom_the_casting_vote_has_passed(world, monkeypatch):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    item = (await matters(world, meeting))[0].id
    declared = await world.do(declare_on_item, DeclareOnItem, CHAIR, item=item, kind="financial", nature="I own it")
    refreshed = []
    monkeypatch.setattr(casting_vote, "refresh_result", lambda _, tie: refreshed.append(tie.id))
    await world.do(rule_on_item, RuleOnItem, VICE, conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    brief = await world.brief(decision)
    assert refreshed == [decision]
    assert f"{brief.names[VICE]} has the casting vote" in result(brief, ENGLISH).text


async def declare_after_tie(world, seat, ruling):
    meeting = await planning_group(world)
    decision = await tied(world, meeting)
    world.now += timedelta(minutes=1)
    item = (await matters(world, meeting))[0].id
    declared = await world.do(declare_on_item, DeclareOnItem, PCPG[seat], item=item, kind="financial", nature="Mine")
    if ruling:
        await world.do(rule_on_item, RuleOnItem, CHAIR, conflict=declared.conflict, ruling=ruling)
    return meeting, decision


@pytest.mark.parametrize("ruling", [Ruling.WITHDRAW, None])
async def test_a_casting_vote_does_not_carry_a_tie_made_by_someone_who_is_then_ruled_out(world, ruling):
    _, decision = await declare_after_tie(world, "director-of-social-services", ruling)
    refused(await gives(world, decision, CHAIR), "tie-in-doubt")
    await assert_waiting(world, decision)
    assert (await gives(world, decision, CHAIR, Choice.AGAINST)).result == "lost"


async def test_the_motion_can_be_put_again_without_the_member_who_was_ruled_out(world):
    meeting, _ = await declare_after_tie(world, "director-of-social-services", Ruling.WITHDRAW)
    again = (await put(world, meeting, by=CHAIR, if_asked="replaces")).decision
    refused(await world.vote(again, PCPG["director-of-social-services"]), "recused")


@pytest.mark.parametrize(
    ("seat", "ruling"), [("director-of-social-services", Ruling.TAKE_PART), ("director-of-planning", Ruling.WITHDRAW)]
)
async def test_a_ruling_that_bars_no_counted_vote_leaves_the_casting_vote(world, seat, ruling):
    _, decision = await declare_after_tie(world, seat, ruling)
    assert (await gives(world, decision, CHAIR)).result == "carried"


@pytest.mark.parametrize(
    ("by", "carried", "unused"),
    [
        ("lead", "on the Lead’s casting vote", "The Lead did not use the casting vote."),
        ("gp", "on a casting vote", "The casting vote was not used."),
    ],
)
@pytest.mark.parametrize("is_given", [True, False])
async def test_only_the_chairs_own_casting_vote_is_credited_to_the_chair(world, by, carried, unused, is_given):
    decision = await tied_between_meetings(world, recuse_the_lead=by != "lead")
    await (gives(world, decision, by) if is_given else declines(world, decision, PEOPLE[by]))
    assert (carried if is_given else unused) in result(await world.brief(decision), ENGLISH).text


@pytest.mark.parametrize("is_declined", [True, False])
async def test_an_unused_casting_vote_is_not_put_down_to_a_chair_who_was_passed_over(world, is_declined):
    """The Chair is ruled out after the close, so the Vice Chair has the casting vote."""
    await with_casting_vote(world)
    decision = await world.opened(decision_class="ordinary", amount="")
    conflict = await declare(world, decision, "lead")
    await world.votes(decision, ("gp", "pharmacy", "dental", "optometry"))
    await world.votes(decision, ("nursing", "ahp", "medicines", "third-sector"), Choice.AGAINST)
    await world.close(decision)
    await rule(world, conflict, Ruling.WITHDRAW, who="gp")
    assert await asked(world) == [LEAD, PEOPLE["gp"]]
    if is_declined:
        await declines(world, decision, PEOPLE["gp"])
    else:
        world.now += timedelta(days=14)
        refused(await gives(world, decision, "gp"), "casting-ended", "6")
    assert "The casting vote was not used." in result(await world.brief(decision), ENGLISH).text
