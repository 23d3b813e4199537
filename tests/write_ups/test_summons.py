"""A council decides only the business on its summons, and is asked where Quorate can't know what that was."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.agenda.summons import AnswerSummons, Summoned, answer_summons, map_summoned
from bot.services.meetings.agenda_editing import AddItems, EditItem, SendAgenda, add_items, edit_item, send_agenda
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.participants.meeting_roles import load_meeting
from tests.write_ups import models
from tests.write_ups.meetings.committees import CAT
from tests.write_ups.meetings.playing import SECRETARY
from tests.write_ups.models import STARTS, open_write_up, read_states, start

pytestmark = pytest.mark.e2e
YES, NO, UNKNOWN = Summoned.YES, Summoned.NO, Summoned.UNKNOWN
LAST_MINUTE = STARTS.replace(month=2, day=26, hour=23, minute=58)
"""The meeting is on Wednesday 3 March. Saturday, Monday and Tuesday are its three clear days."""


async def add(council, *titles):
    await council.run(add_items, AddItems, SECRETARY, meeting=council.meeting, titles="\n".join(titles))


async def send(council):
    await council.run(send_agenda, SendAgenda, SECRETARY, meeting=council.meeting)


async def read_summoned(council):
    def look(tx):
        summoned = map_summoned(tx, load_meeting(tx, council.meeting))
        return {tx.item(ident).title: answer for ident, answer in summoned.items()}

    return await council.read(look)


async def try_as(council, name, service, command, title, **facts):
    about = command(act=council.make_act(name), item=await council.find_item(title), **facts)
    return await council.workspace.demo.bot.store.run(service, about)


async def refuse_motion(council, title):
    motion = {"text": "That £4,000 be spent.", "decision_class": "financial", "amount": "4000"}
    about = PutDecision(act=council.make_act(SECRETARY), item=await council.find_item(title), title="", **motion)
    return (await council.workspace.demo.bot.store.run(put_decision, about)).finding


async def test_an_item_entered_or_renamed_after_the_summons_was_due_is_in_doubt(tmp_path):
    async def prepare(council):
        await council.move_to(LAST_MINUTE)
        await add(council, "Bench")
        await council.move_to(LAST_MINUTE + timedelta(minutes=2))
        await add(council, "Playground")
        await council.run(edit_item, EditItem, SECRETARY, item=await council.find_item("Roads"), title="Bypass")

    async with open_write_up(tmp_path, ("Budget", "Roads"), prepare=prepare) as (council, screen):
        await start(screen)
        assert await read_summoned(council) == {"Budget": YES, "Bypass": UNKNOWN, "Bench": YES, "Playground": UNKNOWN}
        assert (await refuse_motion(council, "Playground")).code == "summons-unknown"
        assert "Was this item on the summons?" in await screen.tap_row("Playground", "Decision")
        assert screen.field("text") is None
        assert "can be discussed but not decided" in await screen.press("summons.no")
        await screen.submit()
        await screen.tap_row("Bypass", "Defer")
        await screen.submit()
        states = await read_states(council)
        assert (states["Playground"], states["Bypass"]) == ("done", "deferred")


async def test_a_late_item_is_only_discussed_if_quorate_sent_the_summons_but_a_sub_item_is_asked_about(tmp_path):
    async def prepare(council):
        await send(council)
        await council.move_to(STARTS - timedelta(days=1))
        await add(council, "Playground")
        await send(council)

    async with open_write_up(tmp_path, ("Planning",), prepare=prepare) as (council, screen):
        await start(screen)
        for heading, title in (("Planning", "Mill Lane"), ("Playground", "Swings"), ("Any other business", "Flag")):
            await screen.tap_row(heading, "Add sub-item")
            await screen.submit(title=title)
        expected = {"Planning": YES, "Mill Lane": UNKNOWN, "Playground": NO, "Swings": NO, "Flag": NO}
        assert await read_summoned(council) == expected
        finding = await refuse_motion(council, "Playground")
        assert (finding.code, finding.clause) == ("not-on-the-summons", "Paragraph 10(2)")
        assert "Decision" not in screen.list_row_controls("Playground")
        await try_as(council, SECRETARY, answer_summons, AnswerSummons, "Mill Lane", was_listed=True)
        await screen.add_decision("Mill Lane", "That the council object.")
        assert "That the council object." in screen.read_row("Mill Lane")[1]
        await screen.tap_row("Playground", "It was on the summons")
        assert await read_summoned(council) == expected | {"Playground": YES, "Mill Lane": YES, "Swings": UNKNOWN}


async def test_a_clerk_who_sent_her_own_summons_answers_once_and_can_put_a_slip_right(tmp_path):
    async def prepare(council):
        await add(council, "Budget", "Roads", "Parks")

    async with open_write_up(tmp_path, (), prepare=prepare) as (council, screen):
        await start(screen)
        refusal = await try_as(council, CAT, answer_summons, AnswerSummons, "Budget", was_listed=True)
        assert refusal.finding.code == "not-running-it"
        await screen.tap_row("Parks", "Decision")
        await screen.press("summons.no")
        await screen.press("console.rows")
        await screen.tap_row("Budget", "Decision")
        await screen.press("summons.all")
        await screen.submit(next="agreed", text="That the budget be approved.")
        assert await read_summoned(council) == {"Budget": YES, "Roads": YES, "Parks": NO}
        await screen.tap_row("Roads", "Decision")
        await screen.press("summons.no")
        assert (await refuse_motion(council, "Roads")).code == "not-on-the-summons"
        refusal = await try_as(council, SECRETARY, answer_summons, AnswerSummons, "Budget", was_listed=False)
        assert refusal.finding.code == "step-changed"


@pytest.mark.parametrize(("model", "is_limited"), [("council", True), ("school", False)])
async def test_other_business_is_not_decided_by_a_council(tmp_path, model, is_limited):
    async with open_write_up(tmp_path, ("Budget",), model, delay=timedelta()) as (committee, screen):
        screen.uses_agenda = False
        await start(screen)
        await screen.take("Any other business")
        assert ("To decide something" in screen.text, "but not decided" in screen.text) == (not is_limited, is_limited)
        await committee.run(add_item, AddItem, SECRETARY, meeting=committee.meeting, title="Playground")
        await screen.open()
        assert (screen.field("text") is None) is is_limited
        if is_limited:
            assert (await refuse_motion(committee, "Playground")).code == "not-on-the-summons"


async def test_a_meeting_that_is_limited_to_its_notice_asks_about_a_new_sub_item(tmp_path, monkeypatch):
    terms = deepcopy(models.read_terms_data("council"))
    del terms["meetings"]["summons"]
    terms["readings"] = [reading for reading in terms["readings"] if "summons" not in reading.get("setting", "")]
    for kind in terms["meetings"]["kinds"].values():
        kind["names_matters"] = True
    monkeypatch.setattr(models, "read_terms_data", lambda _: terms)
    async with open_write_up(tmp_path, ("Planning",)) as (_, screen):
        await start(screen)
        await screen.tap_row("Planning", "Add sub-item")
        await screen.submit(title="Mill Lane")
        assert "Did the notice cover this sub-item?" in await screen.tap_row("Mill Lane", "Decision")
        assert "because the notice did not cover it" in await screen.press("summons.no")
        await screen.submit()
        await screen.tap_row("Mill Lane", "Covered by the notice")
        await screen.add_decision("Mill Lane", "That the council object.")
        assert "That the council object." in screen.read_row("Mill Lane")[1]
