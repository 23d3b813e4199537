"""Registers and requests for a ruling claim no role, vote or duty that someone lacks."""

import pytest

from bot.rules.facts.record import Ruling
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.registers.financial_log import financial_log
from bot.services.registers.registers import registers
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.messages import render
from bot.views.papers import financial_log as log_views
from bot.views.papers import registers as register_views
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.alternates.naming import answer, appoint, name
from tests.support.services.conflicts.item_conflicts import declare, item_of, rule
from tests.support.services.meeting_world import HELD, add, called, here
from tests.support.services.registers.a_year import rows
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, OTHER, PEOPLE, refused

MEMBER = PEOPLE["dental"]


async def read_rows(world, sheet):
    def build(tx):
        body = tx.body(world.body)
        asked = Asked(body=body, terms=tx.terms(body.terms), now=world.now)
        if sheet == "meetings":
            return log_views.financial_log(financial_log(tx, asked), words())
        return register_views.registers(registers(tx, asked), words())

    return rows(await world.look(build), sheet)


async def read_last(world, kind):
    return str(render(kind, None, (await world.parcels(kind))[-1]["data"], (words(),)).blocks)


async def test_a_deputy_does_not_have_the_members_title_in_the_register_of_interests(world):
    accepted(await answer(world, await name(world)))
    accepted(
        await world.do(declare_interest, DeclareInterest, COLLEAGUE, body=world.body, kind="personal", nature="Kin")
    )
    roles = {row["name"]: row["seat"] for row in await read_rows(world, "interests")}
    assert roles[f"Person {COLLEAGUE}"] == "Deputy for " + roles[f"Person {MEMBER}"]


async def test_a_meeting_that_need_not_confirm_the_log_is_not_said_to_have_failed_to(world):
    meeting, _ = await partners(world)
    world.now = HELD
    accepted(await world.do(begin, Begin, CHIEF, meeting=meeting))
    for person in (COUNCIL, FINANCE):
        await here(world, meeting, person)
    accepted(await world.do(close_meeting, CloseMeeting, CHIEF, meeting=meeting))
    assert [row["note"] for row in await read_rows(world, "meetings")] == ["Nil return"]


@pytest.mark.parametrize(("member", "can"), [(OTHER, "take part"), (FINANCE, "vote")])
async def test_only_a_voting_member_is_said_to_be_able_to_vote(world, member, can):
    meeting, _ = await partners(world)
    await appoint(world, "director-of-quality", OTHER)
    declared = accepted(await declare(world, (await add(world, meeting, by=CHIEF)).item, who=member))
    request = await read_last(world, "item-ruling")
    assert (f"can {can} until you rule" in request, f"'Can {can}'" in request) == (True, True)
    accepted(await rule(world, declared, Ruling.TAKE_PART, who=CHIEF))
    ruled = await read_last(world, "item-ruled")
    (register,) = (row["rulings"] for row in await read_rows(world, "interests") if "rulings" in row)
    assert all(f"can {can}" in said for said in (ruled, register))
    assert ("can vote" in f"{request} {ruled} {register}".lower()) is (member == FINANCE)


async def test_the_same_interest_is_not_declared_twice(world):
    item = await item_of(world, await called(world))
    accepted(await declare(world, item, nature="My shop"))
    refused(await declare(world, item, nature="my shop."), "interest-declared-already")
    assert len(await world.parcels("item-ruling")) == 1
    accepted(await declare(world, item, nature="My sister's shop"))
    accepted(await declare(world, item, who="gp", nature="My shop"))
