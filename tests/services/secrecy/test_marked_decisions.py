"""A decision can be marked confidential at any stage, and restarting one in confidence hides the first."""

import asyncio
from itertools import groupby, starmap

import pytest

from bot.delivery import outbox
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import RuleOnConflict, rule_on_conflict
from bot.services.decisions.confidentiality import Disclose, MarkDecision, disclose, mark_decision
from bot.services.decisions.editing import CorrectDecision, EditTitle, correct_decision, edit_title
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.participants.kept_out import KeptOutChange
from bot.services.results.rules_input import load_facts
from bot.text import words
from bot.views.votes.details import acts, acts_after
from tests.services.secrecy.helpers.deputies_and_leavers import DENTIST, cover, reads_vote
from tests.services.secrecy.helpers.deputy_addresses import enter
from tests.support.outside.post_room import open_post_room
from tests.support.services.deciding import TALKS
from tests.support.services.decisions.spending import finish, start
from tests.support.services.decisions.vote_papers import declare, fill_in
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import LEAD, gathered, put
from tests.support.services.running.own_terms import stored, where
from tests.support.services.secrecy.months import accepted
from tests.support.services.secrecy.outsiders import Outsiders
from tests.support.services.world import CHANNEL, GUEST, SECRETARY, SIGNATORY, refused
from tests.support.services.write_up_world import audit

WORD, REASON = "Pangolin", "Staffing"
PLANTED = {"title": f"Dismissal of {WORD}", "text": f"That {WORD} be dismissed."}


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


async def mark(world, decision, by=SECRETARY, reason=REASON, kept_from=()):
    kept_out = KeptOutChange(added=kept_from)
    return await world.do(mark_decision, MarkDecision, by, decision=decision, reason=reason, kept_out=kept_out)


async def withdraw(world, decision):
    accepted(await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=decision, reason=f"{WORD} objects."))


async def correct(world, decision, **answers):
    answers = fill_in(world, date="2026-12-01", time="17:00", **PLANTED, **answers)
    form = OpenDecision(act=world.act(LEAD), can_ask=True, **answers)
    corrected = await world.do(correct_decision, CorrectDecision, LEAD, decision=decision, form=form, restarts=True)
    return accepted(corrected).decision


async def list_reasons(world, *decisions):
    return [(await stored(world, decision)).confidential for decision in decisions]


@pytest.mark.parametrize("stage", ["open", "closed", "withdrawn"])
async def test_a_marking_can_be_taken_back(world, stage):
    decision = await world.opened(**PLANTED)
    if stage == "closed":
        await world.close(decision)
    elif stage == "withdrawn":
        await withdraw(world, decision)
    render = acts if stage == "open" else acts_after
    briefs = {person: await world.brief(decision, person) for person in (LEAD, SECRETARY, DENTIST)}
    offered = {person for person, brief in briefs.items() if "decision.confidential" in str(render(brief, words()))}
    assert offered == {LEAD, SECRETARY}

    accepted(await mark(world, decision))
    assert (await world.brief(decision)).withheld
    assert "decision.confidential" not in str(render(await world.brief(decision, LEAD), words()))
    accepted(await world.do(disclose, Disclose, LEAD, decision=decision))
    assert not (await world.brief(decision)).withheld


async def test_it_takes_an_officer_who_can_read_it_and_a_reason(world):
    decision = await world.opened()
    for person in (DENTIST, GUEST, SIGNATORY):
        refused(await mark(world, decision, person), "not-your-vote")
    assert set((await mark(world, decision, reason=" ")).errors) == {"reason"}
    assert await list_reasons(world, decision) == [None]

    accepted(await mark(world, decision, LEAD))
    conflict = (await declare(world, decision, LEAD)).conflict
    accepted(await world.do(rule_on_conflict, RuleOnConflict, SECRETARY, conflict=conflict, ruling=Ruling.WITHDRAW))
    refused(await mark(world, decision, LEAD), "item-hidden")


async def test_a_closed_vote_keeps_its_result_and_its_ratification_goes_to_part_two(room, tmp_path):
    world = room.world
    await where(world)
    vote = await finish(world, await start(world, amount="7000", **PLANTED))
    await room.deliver(minutes=10)
    assert WORD in str(room.slack.list_contents(TALKS))
    before = (await stored(world, vote)).outcome

    marked = accepted(await mark(world, vote))

    await room.deliver(minutes=10)
    assert WORD not in str(room.slack.list_contents(TALKS))
    (item,) = await world.look(lambda tx: tx.matter_items(vote))
    assert (item.kind, item.confidential) == ("ratification", REASON)
    assert (marked.later_refs, len(marked.later_meetings)) == ((), 1)
    assert (before.result, (await stored(world, vote)).outcome) == (Result.CARRIED, before)
    assert await audit(world, tmp_path) == ""


async def test_edits_that_hide_go_first_and_an_outsiders_go_before_a_members(room):
    world, slack = room.world, room.slack
    await where(world)
    other = await start(world, title="Parking", text="That it stays free.")
    vote = await start(world, if_asked="different", **PLANTED)
    for decision in (other, vote):
        await world.votes(decision, ("gp", "nursing", "dental"))
    conflict = (await declare(world, vote, DENTIST)).conflict
    accepted(await world.do(rule_on_conflict, RuleOnConflict, LEAD, conflict=conflict, ruling=Ruling.WITHDRAW))
    await room.deliver(minutes=10)
    has_word = {ts for ts, blocks in slack.blocks.items() if WORD in blocks}
    slack.edits.clear()

    accepted(await world.do(edit_title, EditTitle, LEAD, decision=other, title="Car park"))
    accepted(await mark(world, vote))
    while claimed := await world.store.claim(1, world.now, 60):
        await room.delivery._deliver(claimed[0], asyncio.get_running_loop().time() + 60)

    def classify(to, ts):
        return "ordinary" if ts not in has_word else "outsider" if to in (TALKS, DENTIST) else "member"

    assert [kind for kind, _ in groupby(starmap(classify, slack.edits))] == ["outsider", "member", "ordinary"]


async def test_marking_a_motion_marks_its_item(world):
    motion = (await put(world, await gathered(world))).decision
    refused(await mark(world, motion, DENTIST), "not-your-item")
    accepted(await mark(world, motion))
    assert await world.look(lambda tx: tx.item(tx.tabled(motion).item).confidential) == REASON
    assert await list_reasons(world, motion) == [REASON]


@pytest.mark.parametrize("is_motion", [False, True])
async def test_it_can_be_kept_from_the_secretary_but_not_from_a_member(world, is_motion):
    decision = (await put(world, await gathered(world))).decision if is_motion else await world.opened()
    assert set((await mark(world, decision, LEAD, kept_from=(DENTIST,))).errors) == {"kept_from"}
    accepted(await mark(world, decision, LEAD, kept_from=(SECRETARY,)))
    assert [await reads_vote(world, decision, person) for person in (DENTIST, SECRETARY)] == [True, False]


async def restart(world, first, route, **answers):
    if route == "corrected":
        return await correct(world, first, **answers)
    await (withdraw(world, first) if route == "withdrawn" else world.close(first))
    return await world.opened(after=first, date="2026-12-09", **PLANTED, **answers)


@pytest.mark.parametrize("route", ["corrected", "withdrawn", "inquorate"])
@pytest.mark.parametrize("marked", ["in the form", "first", "second"])
async def test_both_attempts_are_hidden_whichever_is_marked(world, route, marked):
    first = await world.opened(**PLANTED)
    accepted(await world.vote(first, DENTIST))
    second = await restart(world, first, route, confidential=REASON if marked == "in the form" else "")
    if marked != "in the form":
        assert await list_reasons(world, first, second) == [None, None]
        accepted(await mark(world, first if marked == "first" else second))
    assert await list_reasons(world, first, second) == [REASON, REASON]


async def test_a_confidential_replacement_leaves_the_decision_in_force_public(world):
    await where(world)
    first = await finish(world, await start(world))
    second = await start(world, after=first, confidential=REASON)
    assert await list_reasons(world, first, second) == [None, REASON]


@pytest.mark.parametrize("stage", ["open", "closed", "restarted"])
async def test_an_outsider_finds_the_planted_word_nowhere(world, stage):
    decision = await world.opened(**PLANTED)
    accepted(await world.vote(decision, DENTIST))
    if stage == "closed":
        await world.close(decision)
    before, after = (Outsiders(world, CHANNEL, (GUEST, SIGNATORY)) for _ in range(2))
    await before.look_everywhere("before")
    assert WORD in str(before.seen.values())

    if stage == "restarted":
        await correct(world, decision, confidential=REASON)
    else:
        accepted(await mark(world, decision))
    await world.vote(decision, GUEST)
    await mark(world, decision, GUEST)

    await after.look_everywhere("after")
    assert [name for name, text in after.seen.items() if WORD in text] == []


@pytest.mark.parametrize("has_voted", [False, True])
async def test_the_member_of_a_deputy_who_is_shut_out_is_asked_unless_the_vote_was_cast(world, has_voted):
    deputy, inbox = await enter(world), Inbox(world, "deputy-shut-out")
    await cover(world, deputy, scope="period", last="2026-12-31")
    decision = await world.opened()
    if has_voted:
        accepted(await world.vote(decision, deputy))

    accepted(await mark(world, decision))

    assert not await reads_vote(world, decision, deputy)
    assert {person for person, _ in await inbox.read_new()} == {DENTIST, LEAD, SECRETARY}
    assert "no officer has confirmed the email address" in (await inbox.texts(SECRETARY))[0]
    assert ("vote.for" in await inbox.actions(DENTIST)) is not has_voted
    await world.close(decision)
    assert (await stored(world, decision)).outcome.votes_for == int(has_voted)


async def test_a_deputys_vote_on_an_open_motion_still_counts(world):
    meeting, deputy = await gathered(world), await enter(world, LEAD)
    accepted(await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="third-sector", person=deputy))
    motion = (await put(world, meeting)).decision
    accepted(await world.vote(motion, deputy))
    accepted(await mark(world, motion))
    assert not await reads_vote(world, motion, deputy)
    facts = await world.look(lambda tx: load_facts(tx, tx.decision(motion)))
    assert facts.room.there["third-sector"] == deputy
