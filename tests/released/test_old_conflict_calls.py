"""Calls from when interests in votes and in agenda items had separate code."""

from dataclasses import replace

from bot.rules.facts.record import Ruling
from bot.services.people.at_meeting import load_meeting
from tests.released.old import old
from tests.support.services.meeting_world import LEAD, put
from tests.support.services.participation.routes import set_up
from tests.support.services.settled import settled
from tests.support.services.world import PEOPLE, Query


async def test_an_interest_in_an_item_is_copied_to_its_motion_and_ruled_on(tmp_path):
    def run(tx, _):
        meeting, item, entry = (
            load_meeting(tx, business.meeting),
            tx.item(business.id),
            tx.item_conflict(declared.conflict),
        )
        (motion,) = old("services.conflicts.on_items:open_under")(tx, meeting, item)
        copy = replace(old("services.conflicts.on_items:copied")(tx, motion, entry), interest=None)
        assert old("services.conflicts.on_decisions:enter_conflict")(tx, motion, copy).asked == LEAD
        old("services.record.awaited_rulings:redraw_ruling")(tx, motion, copy)
        on_item = old("services.conflicts.on_items:not_to_rule")(tx, meeting, item, entry)
        on_vote = old("services.conflicts.on_decisions:not_his_to_rule")(tx, motion, copy, tx.now())
        assert on_item.code == on_vote.code == "ruling-own-conflict"
        old("services.conflicts.own_rulings:rule_for_oneself")(tx, motion, replace(copy, id=tx.new_id()), Ruling.SPEAK)
        assert [row.ruling for row in tx.conflicts(motion.id)] == [Ruling.SPEAK] * 3

    async with settled("sqlite", tmp_path) as world:
        business = await set_up(world, "item")
        declared = await business.declare(PEOPLE["gp"])
        await put(world, business.meeting)
        await world.do(run, Query, PEOPLE["gp"])
