"""A mistaken "same matter" goes with its motion, unless someone has been told of it or has relied on it."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.agenda.papers import AddPaper, add_paper
from bot.services.console.changing_motions import EnterAgain, enter_again, list_entered
from bot.services.console.commands import FinishItem, finish_item, put_with_all_in_favour
from bot.services.decisions.opening import AnswerMatterQuestion, answer_matter_question
from bot.services.matters.interests import list_ruled_out
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.participants.meeting_facts import ItemQuery
from storage.facts import ItemState
from tests.services.corrections.helpers.slip_joins import declare, start
from tests.services.corrections.helpers.slip_limits import MINIBUS, reword
from tests.services.duties.owing import owed
from tests.support.services.corrections.correcting import LEAD, draft, get_count, voted
from tests.support.services.corrections.slips import never_put
from tests.support.services.inbox import Inbox
from tests.support.services.meeting_world import HELD, attended, called, matters, put
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY
from tests.support.services.write_up_world import MEMBERS, SPENDING, audit, enter_motion


async def read_agenda(world, meeting):
    def read(tx):
        items = [
            (replace(row, motion_covers=None), row.matter, list_ruled_out(tx, row.matter)) for row in tx.items(meeting)
        ]
        return items, tx.item_conflicts(meeting)

    return await world.look(read)


@pytest.mark.parametrize("was_refused", [False, True])
async def test_removing_the_motion_gives_each_matter_its_own_rulings_back(either, tmp_path, was_refused):
    meeting, first, second = await start(either)
    await enter_motion(either, meeting, against=("gp",), **MINIBUS)
    before = await read_agenda(either, meeting)
    answers = {first.matter: "same"}
    if was_refused:
        assert (await put(either, meeting, SECRETARY, second.id, same_matter=answers, supported_by=("U0NONE",))).errors
        answers = {}
    motion = await enter_motion(either, meeting, 1, same_matter=answers)
    assert await get_count(either, motion) == ("carried", 10, 0)
    assert (await draft(either, meeting, voted(motion, gp="against"))).is_saved
    assert not (await reword(either, motion, title="", text="That we wait.")).is_saved
    assert (await draft(either, meeting, never_put(motion))).is_saved
    assert await read_agenda(either, meeting) == before
    assert await get_count(either, await enter_motion(either, meeting, 1)) == ("carried", 11, 0)
    assert await audit(either, tmp_path) == ""


async def test_the_answer_can_be_changed_on_a_form_that_was_refused(world):
    meeting, first, second = await start(world)
    form = {"same_matter": {first.matter: "same"}, "supported_by": (PEOPLE["dental"],)}
    assert (await put(world, meeting, SECRETARY, second.id, **form)).errors
    motion = await enter_motion(world, meeting, 1, same_matter={first.matter: "different"})
    assert await get_count(world, motion) == ("carried", 11, 0)
    assert len(await world.look(lambda tx: tx.open_matter_questions(world.body))) == 1


async def test_only_the_new_entry_is_reviewed_after_a_motion_is_removed(either):
    meeting, first, _ = await start(either)
    await enter_motion(either, meeting, **MINIBUS)
    form, inbox = {"same_matter": {first.matter: "different"}, **MINIBUS}, Inbox(either, "matter-question")
    slip = await enter_motion(either, meeting, 1, **form)
    [question] = await either.look(lambda tx: tx.open_matter_questions(either.body))
    assert await inbox.actions(LEAD) == ["matter.same", "matter.different"]
    assert (await draft(either, meeting, never_put(slip))).is_saved
    assert await inbox.texts(LEAD) == ["This question needs no answer, because the entry was removed."]
    answer = await either.do(answer_matter_question, AnswerMatterQuestion, LEAD, question=question.id, same=True)
    assert answer.finding.code == "no-such-offer"
    assert slip not in await either.look(lambda tx: [row.id for row in tx.decisions_since(either.body, HELD)])

    motion = await enter_motion(either, meeting, 1, **form)
    [question] = await either.look(lambda tx: tx.open_matter_questions(either.body))
    assert question.later == motion
    assert [key for key in await owed(either) if key.startswith("same-matter")] == [f"same-matter:{question.id}"]


@pytest.mark.parametrize("event", ["asked to rule", "declared", "motion there", "motion here"])
async def test_a_link_stays_once_anything_else_follows_from_it(world, event):
    meeting, first, second = await start(world)
    if event == "asked to rule":
        await declare(world, first, "gp", None)
    motion = await enter_motion(world, meeting, 1, same_matter={first.matter: "same"})
    if event == "declared":
        await declare(world, first, "gp")
    elif event.startswith("motion"):
        later = await enter_motion(world, meeting, int(event == "motion here"), **MINIBUS)
    assert not (await draft(world, meeting, never_put(motion))).is_saved
    if event.startswith("motion"):
        assert (await draft(world, meeting, never_put(later))).is_saved
    assert (await world.look(lambda tx: tx.item(second.id))).matter == first.matter


@pytest.mark.parametrize("answer", ["replaces", "different"])
async def test_entering_it_again_asks_again_what_it_replaces(world, tmp_path, answer):
    meeting, first, _ = await start(world)
    earlier = await enter_motion(world, meeting, **MINIBUS, **SPENDING)
    motion = await enter_motion(world, meeting, 1, same_matter={first.matter: "replaces"}, **MINIBUS, **SPENDING)
    [entered] = await world.ask(list_entered, ItemQuery, SECRETARY, about=motion)

    async def save(answers):
        form = replace(entered.form, amount="£600", consensus="agreed", same_matter=answers)
        return await world.do(
            enter_again, EnterAgain, SECRETARY, decision=motion, service=put_with_all_in_favour, motion=form
        )

    assert (await save({})).errors.keys() == {f"same.{first.matter}"}
    again = accepted(await save({first.matter: answer})).decision
    stored = await world.look(lambda tx: tx.decision(again))
    assert (stored.again_of == earlier) is (stored.matter == first.matter) is (answer == "replaces")
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize("added", ["", "note", "paper"])
async def test_confidential_business_that_was_carried_over_comes_back_with_its_papers(world, tmp_path, added):
    last, first, second = await start(world)
    await write(world, lambda tx: tx.update_item(first.id, papers="https://example.org/bid"))
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=first.id, reason="Commercial"))
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=first.id, outcome=ItemState.DEFERRED))
    accepted(await world.do(finish_item, FinishItem, SECRETARY, item=second.id))
    accepted(await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=last, confirmed=True))
    day = HELD + timedelta(days=28)
    meeting = await called(world, date=day.date().isoformat(), matters="Signage\nRamps")
    world.now = day + timedelta(hours=2)
    accepted(await world.do(begin, Begin, LEAD, meeting=meeting))
    await attended(world, meeting, MEMBERS)
    await enter_motion(world, meeting, is_in_slack=False)
    before = await read_agenda(world, meeting)
    item = (await matters(world, meeting))[1].id
    motion = await enter_motion(world, meeting, 1, is_in_slack=False, same_matter={first.matter: "same"})
    joined = await world.look(lambda tx: tx.item(item))
    assert (joined.confidential, joined.papers) == ("Commercial", "https://example.org/bid")
    if added == "paper":
        accepted(await world.do(add_paper, AddPaper, SECRETARY, item=item, title="Bids", link="https://example.org/b"))
    elif added:
        await write(world, lambda tx: tx.update_item(item, note="The lowest bid was discussed."))
    assert (await draft(world, meeting, never_put(motion))).is_saved is (not added)
    if not added:
        assert await read_agenda(world, meeting) == before
        assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("answer", "ruled_out"), [("same", {"dental", "nursing"}), ("different", {"nursing"})])
async def test_new_wording_does_not_drop_a_ruling_without_asking(world, answer, ruled_out):
    meeting, first, _ = await start(world)
    await enter_motion(world, meeting, **MINIBUS)
    motion = await enter_motion(world, meeting, 1, same_matter={first.matter: "same"}, title="", text=MINIBUS["text"])
    [entered] = await world.ask(list_entered, ItemQuery, SECRETARY, about=motion)

    async def save(answers):
        form = replace(entered.form, text="That we accept the offer.", consensus="agreed", same_matter=answers)
        return await world.do(
            enter_again, EnterAgain, SECRETARY, decision=motion, service=put_with_all_in_favour, motion=form
        )

    assert (await save({})).errors.keys() == {f"same.{first.matter}"}
    again = accepted(await save({first.matter: answer})).decision
    assert {conflict.seat for conflict in await world.look(lambda tx: tx.conflicts(again))} == ruled_out
