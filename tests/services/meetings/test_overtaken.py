"""When a past meeting's motion goes into its item's notes, because a later decision replaced it."""

from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from bot.handlers.core.meeting_answers import choose_service
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.console.commands import MotionNoted, PutOrNote, put_or_note
from bot.services.meetings.motions import PutDecision, put_decision
from bot.text import words
from bot.views.console.motions import write_overtaken_note
from tests.services.decisions.helpers.replacing import STOCK, costing, leave_waiting, read
from tests.support.services import meeting_world as m
from tests.support.services.bodies.budgets import enters
from tests.support.services.decisions.spending import carry, carry_motion, get_spent
from tests.support.services.meetings.proxy_world import instruct, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, SECRETARY, refused


async def choose(world, item, decision, **changes):
    """Enter a motion with this decision as the answer about replacing. Return the response and the item's notes."""

    def put(tx, motion):
        motion = replace(motion, same_matter={"replaces.": decision}, **changes)
        write = partial(write_overtaken_note, motion, "hands", "GBP", words())
        return put_or_note(tx, PutOrNote(act=motion.act, service=put_decision, motion=motion, write_note=write))

    form = {"title": "", "text": "Buy a van & trailer", "consensus": "vote", "declared": "none", **costing(6000)}
    response = await world.do(put, PutDecision, SECRETARY, item=item.id, **form)
    return response, await world.look(lambda tx: tx.item(item.id).note)


@pytest.mark.parametrize("is_covered", [False, True])
async def test_it_is_noted_unless_that_would_publish_a_confidential_part(world, is_covered):
    await enters(world)
    meeting = await m.gathered(world, SEATS[1:], matters="3. Transport\n3.1 Tenders")
    heading, part = await m.matters(world, meeting)
    accepted(await world.do(keep_confidential, KeepConfidential, SECRETARY, item=part.id, reason="Commercial"))
    world.now += timedelta(days=2)
    later = await read(world, await carry(world, 7000, matter=heading.matter))
    response, notes = await choose(world, heading, later.id, covers=(part.id,) if is_covered else ())
    if is_covered:
        refused(response, "decided-since-confidential")
        assert not notes
    else:
        assert response == MotionNoted(replaced_by=later.ref)
        assert notes.startswith("Motion put to a vote: Buy a van & trailer\nCost: £6,000.")
    assert await get_spent(world) == 7000


@pytest.mark.parametrize("is_same_matter", [False, True])
@pytest.mark.parametrize(("present", "is_lost"), [(8, True), (9, False), (10, False)])
async def test_the_note_says_if_too_few_agreed_to_carry_it(world, present, is_lost, is_same_matter):
    """A proxy vote against prevents a consensus, so the spending needs nine of the 12 members (clause 3.2.4)."""
    meeting = await m.called(world)
    item, _ = await m.matters(world, meeting)
    accepted(await instruct(world, meeting, {item.id: "against"}))
    await start(world, meeting, present)
    world.now += timedelta(days=2)
    later = await read(world, await carry(world, 7000, **({"matter": item.matter} if is_same_matter else {})))
    answers = {"replaces.": later.id} if is_same_matter else {later.matter: "replaces"}

    def put(tx, motion):
        service, motion = choose_service(tx.terms_on(later), replace(motion, same_matter=answers), "agreed")
        write = partial(write_overtaken_note, motion, "agreed", "GBP", words())
        return put_or_note(tx, PutOrNote(act=motion.act, service=service, motion=motion, write_note=write))

    form = {"title": str(later.title), "text": str(later.text), "declared": "none", **costing(6000)}
    assert await world.do(put, PutDecision, SECRETARY, item=item.id, **form) == MotionNoted(replaced_by=later.ref)
    assert ("It was not carried" in await world.look(lambda tx: tx.item(item.id).note)) is is_lost
    assert not await world.look(lambda tx: tx.tabled_at(meeting))


async def test_replacing_an_older_version_does_not_say_that_a_later_one_replaced_the_motion(world):
    meeting = await m.gathered(world, SEATS[1:])
    first = await carry_motion(world, meeting, 5000, STOCK)
    world.now += timedelta(days=2)
    await leave_waiting(world, after=first)
    response, notes = await choose(world, (await m.matters(world, meeting))[0], first)
    refused(response, "decided-since")
    assert not notes
