"""Set up the same business as a vote between meetings, a motion, an agenda item or a ratification."""

from dataclasses import dataclass

from bot.rules.facts.record import Ruling
from bot.services.agenda.automatic_items import CheckAgendas, check_agendas
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.holders import leave
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    RuleOnConflict,
    RuleOnItem,
    declare_conflict,
    declare_on_item,
    rule_on_conflict,
    rule_on_item,
)
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.meetings.attendance import Noted
from storage.facts import ItemKind
from tests.support.services.meeting_world import HELD, LEAD, called, matters, put
from tests.support.services.world import MEETING, PEOPLE, SEATS, SECRETARY, Query, World

ROUTES = ("remote", "motion", "item", "ratification")


@dataclass
class Business:
    world: World
    id: str
    is_vote: bool
    meeting: str = ""

    async def declare(self, person):
        facts = {"kind": "financial", "nature": "My practice would be paid"}
        if self.is_vote:
            return await self.world.do(declare_conflict, DeclareConflict, person, decision=self.id, **facts)
        return await self.world.do(declare_on_item, DeclareOnItem, person, item=self.id, **facts)

    async def rule(self, declared, person, ruling=Ruling.WITHDRAW):
        """Return whether the ruling was accepted."""
        service = (rule_on_conflict, RuleOnConflict) if self.is_vote else (rule_on_item, RuleOnItem)
        return hasattr(await self.world.do(*service, person, conflict=declared.conflict, ruling=ruling), "ruling")

    async def requests(self, declared):
        """Return the data of each request for this ruling, by recipient."""
        messages = await self.world.parcels("conflict-ruling" if self.is_vote else "item-ruling")
        return {sent["to"]: sent["data"] for sent in messages if sent["data"]["conflict"] == declared.conflict}


async def name_deputy(world, deputy, member=LEAD, scope="period", **span):
    given = await world.do(name_alternate, NameAlternate, member, body=world.body, person=deputy, scope=scope, **span)
    assert (await world.do(answer_mandate, AnswerMandate, deputy, mandate=given.mandate, accept=True)).accepted


async def start(world, meeting, present=SEATS, by=LEAD):
    world.now = (await world.look(lambda tx: tx.meeting(meeting))).held_at
    started = await world.do(start_meeting, StartMeeting, by, meeting=meeting, present=present)
    assert isinstance(started, Noted), started


async def carry(world, **proposal):
    """Carry a vote between meetings, and return its ratification item."""
    decision = await world.opened(**proposal)
    await world.votes(decision, SEATS)
    await world.close(decision)
    world.now = HELD
    await world.do(check_agendas, CheckAgendas, "", request="", body=world.body)
    (meeting,) = await world.look(lambda tx: [row for row in tx.meetings(world.body) if row.held_at == MEETING])
    (item,) = await world.look(lambda tx: [row for row in tx.items(meeting.id) if row.kind is ItemKind.RATIFICATION])
    return item


async def set_up(world, route, *, started=True):
    """Return business that is under way on 3 December or, for a ratification, on 10 December."""
    if route == "remote":
        world.now = HELD
        return Business(world, await world.opened(date="2026-12-09"), is_vote=True)
    item = await carry(world) if route == "ratification" else (await matters(world, await called(world)))[0]
    if started:
        await start(world, item.meeting)
    about = (await put(world, item.meeting)).decision if route == "motion" else item.id
    return Business(world, about, is_vote=route == "motion", meeting=item.meeting)


async def end_role(world, person):
    (role,) = await world.look(lambda tx: [row for row in tx.appointments(world.body) if row.person == person])
    await world.do(lambda tx, _: leave(tx, role, "term-over"), Query, SECRETARY)


async def close_awaiting_ruling(world, **proposal):
    """Close a vote with the 9 of 12 that spending needs, one of whom awaits a ruling. Return it and the interest."""
    business = Business(world, await world.opened(**proposal), is_vote=True)
    await world.votes(business.id, ["gp", *[seat for seat in SEATS if seat != "gp"][:8]])
    declared = await business.declare(PEOPLE["gp"])
    assert (await world.close(business.id)).waiting_for == ("ruling",)
    return business, declared
