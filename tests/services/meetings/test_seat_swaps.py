"""Making room for a deputy under a ruling is not an arrival or a departure, and the deputy gets her own receipt."""

import re
from datetime import timedelta

import pytest

from bot.rules.facts.record import Ruling
from bot.services.briefs.messages import ReceiptQuery, read_receipt
from bot.services.briefs.register import BriefQuery, brief
from bot.services.decisions.objections import Deny, deny
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import (
    CloseMeeting,
    NobodyDeclares,
    TakeItem,
    WriteUpAnswers,
    close_meeting,
    nobody_declares,
    take_item,
)
from bot.services.participants.attendance_history import Came, came
from bot.services.results.denials import ratified_since
from bot.text import words
from bot.views.minutes.write_ups import render_receipt
from storage.facts import PresenceState
from storage.facts.around_meetings import Denies
from tests.services.meetings.helpers.one_line_each import close, finish, read_minutes, start
from tests.support.services.alternates import naming
from tests.support.services.meeting_world import LEAD, add, here, put
from tests.support.services.participation.routes import Business, carry
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import COLLEAGUE, MEETING, PEOPLE, SEATS, SECRETARY
from tests.support.services.write_up_world import record_hands
from tests.support.views.papers.reading import find_list

DENTIST = PEOPLE["dental"]


async def prepare(world, *, days_late=0, is_standing=True, **proposal):
    """The dentist is replaced on the ratification and on Vans. His deputy is the ninth of nine votes needed (3.2.4)."""
    item = await carry(world, **proposal)
    scope = {} if is_standing else {"scope": "meeting", "meeting": item.meeting}
    await naming.answer(world, await naming.name(world, **scope))
    items = {"ratify": item.id}
    for title, details in (("Beds", {"confidential": "Commercial"}), ("Vans", {}), ("Rent", {})):
        items[title] = accepted(await add(world, item.meeting, LEAD, title=title, **details)).item
    for name in ("ratify", "Vans"):
        business = Business(world, items[name], is_vote=False)
        assert await business.rule(await business.declare(DENTIST), LEAD, Ruling.SEND_ALTERNATE)
    world.now = MEETING + timedelta(days=days_late)
    await start(world, item.meeting, *[seat for seat in SEATS if seat != "dental"][:8], "dental", f"dental:{COLLEAGUE}")
    return item, items


async def enter(world, ratification, items, steps):
    """Take each step. A name that ends in ? only opens the item."""
    meeting = ratification.meeting
    for step in steps.split():
        world.now += timedelta(minutes=5)
        if step == "declarations":
            accepted(await world.do(nobody_declares, NobodyDeclares, SECRETARY, meeting=meeting))
            continue
        if step in ("left", "present"):
            accepted(await here(world, meeting, DENTIST, PresenceState(step)))
            continue
        item = items[step.removesuffix("?")]
        accepted(await world.do(take_item, TakeItem, SECRETARY, item=item))
        world.now += timedelta(minutes=5)
        if step == "ratify":
            accepted(
                await world.do(ratify, Ratify, SECRETARY, decision=ratification.decision, ratified=True, voted=True)
            )
        elif step in ("Beds", "Vans"):
            motion = accepted(await put(world, meeting, SECRETARY, item, title=step, text=f"Pay for {step}."))
            await record_hands(world, motion.decision)
            await finish(world, item)
        elif step == "Rent":
            await finish(world, item)


def get_details(minutes, role="Dental Collaborative Lead"):
    return minutes.partition(f"({role}")[2].partition(")\n")[0].partition("), ")[0]


async def is_ratified(world, decision):
    return await world.look(lambda tx: ratified_since(tx, tx.decision(decision))) is not None


async def read_own_receipts(world, person):
    briefs = []
    for message in await world.parcels("write-up-receipt"):
        if message["to"] == person:
            data = {**message["data"], "entries": tuple(message["data"]["entries"].split())}
            briefs.append(await world.ask(read_receipt, ReceiptQuery, person, reader=person, owed=True, **data))
    return briefs


@pytest.mark.parametrize(
    ("steps", "days_late"),
    [
        ("ratify? declarations Beds Rent ratify", 3),
        ("Vans? declarations Rent Beds Vans", 3),
        ("declarations ratify Beds Vans Rent", 0),
        ("Vans? declarations Vans Beds ratify? Rent ratify", 0),
    ],
)
async def test_a_member_who_only_made_room_was_present_throughout(world, steps, days_late):
    item, items = await prepare(world, days_late=days_late)
    await enter(world, item, items, steps)
    answers = WriteUpAnswers(in_agenda_order=True) if days_late else None
    accepted(
        await world.do(close_meeting, CloseMeeting, SECRETARY, meeting=item.meeting, confirmed=True, write_up=answers)
    )
    minutes = await read_minutes(world, item.meeting)
    assert "(Dental Collaborative Lead)" in minutes
    assert "The meeting was quorate (9 " in minutes
    deputy = find_list(minutes, "In attendance:")
    assert ", for " in deputy
    assert not any(word in deputy for word in ("from", "until", "left", "except"))
    assert (await world.look(lambda tx: came(tx, item.meeting)))["dental"] is Came.MEMBER


@pytest.mark.parametrize(
    ("steps", "expected"),
    [
        # He was there for item 7, which was taken first.
        ("declarations Beds Vans Rent? left Rent", r"; left at [^;]+; missed at least items 5 and 6"),
        ("declarations Vans Rent? left Rent Beds? present Beds", r"; except item \d"),
    ],
)
async def test_a_real_departure_still_shows(world, steps, expected):
    item, items = await prepare(world)
    await enter(world, item, items, steps)
    details = get_details(await close(world, item.meeting))
    assert re.fullmatch(expected, details), details


@pytest.mark.parametrize("is_standing", [True, False])
@pytest.mark.parametrize("proposal", [{}, {"confidential": "Commercial"}])
async def test_the_deputy_gets_a_receipt_for_the_ratification_alone_and_can_object(world, proposal, is_standing):
    item, items = await prepare(world, days_late=3, is_standing=is_standing, **proposal)
    await enter(world, item, items, "ratify? declarations Beds ratify Rent")
    await close(world, item.meeting)
    (deputys,) = await read_own_receipts(world, COLLEAGUE)
    assert [(entry.decision, entry.how) for entry in deputys.own_entries] == [(item.decision, "ratified")]
    receipt = str(render_receipt(deputys, {}, words()))
    assert item.title in receipt
    assert "This is incorrect" in receipt
    assert "Beds" not in receipt
    (members,) = await read_own_receipts(world, DENTIST)
    assert [entry.deputy for entry in members.own_entries if entry.decision == item.decision] == [COLLEAGUE]
    decided = await world.brief(item.decision, LEAD)
    assert decided.ratifying.names["dental"] == f"Person {COLLEAGUE}"
    assert await is_ratified(world, item.decision)
    own = await world.ask(brief, BriefQuery, COLLEAGUE, decision=item.decision, reader=COLLEAGUE)
    assert Denies.ABSENT in own.reader.counted.other_answers
    assert await world.ask(brief, BriefQuery, "U0STRANGER", decision=item.decision, reader="U0STRANGER") is None
    assert accepted(await world.do(deny, Deny, COLLEAGUE, decision=item.decision, said=Denies.ABSENT)).seat == "dental"
    assert not await is_ratified(world, item.decision)
