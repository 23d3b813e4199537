"""A deputy whose address is not confirmed does not count as present for confidential business. The quorum is 6."""

import json

import pytest

from bot.evidence.verifier.doubts import decided
from bot.evidence.verifier.terms import Terms
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.results.rules_input import build_record, load_facts, serialize_record
from bot.services.votes.show_of_hands import HandsQuery, find_show_of_hands
from tests.services.secrecy.helpers.deputies_and_leavers import DENTIST, SECRET, make_confidential
from tests.services.secrecy.helpers.deputy_addresses import check, enter
from tests.support.rules.terms_text import canonical
from tests.support.services.meeting_world import LEAD, called, close, look, matters, put
from tests.support.services.meetings.roll import assert_verifies
from tests.support.services.participation.routes import carry, name_deputy, start
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import MEETING, SECRETARY, refused

FIVE = ("lead", "gp", "pharmacy", "optometry", "nursing")


async def gather(world, members):
    """Start a meeting that has a confidential item, with these members and the dentist's unconfirmed deputy."""
    meeting, deputy = await called(world), await enter(world)
    item = await make_confidential(world, meeting)
    await name_deputy(world, deputy, DENTIST, scope="meeting", meeting=meeting)
    await start(world, meeting, (*members, f"dental:{deputy}"))
    return meeting, item, deputy


async def count_present(world, motion):
    """Return how many a closed motion counted as present, after checking it with both verifiers."""
    facts = await world.look(lambda tx: load_facts(tx, tx.decision(motion)))
    terms = await world.look(lambda tx: tx.terms_on(facts.decision))
    record, outcome = build_record(facts, at_close=True), facts.decision.outcome
    assert decided(Terms(json.loads(canonical(terms))), json.loads(serialize_record(record))).result == outcome.result
    await assert_verifies(world)
    return len(record.present) + len(record.alternates)


async def test_the_deputy_makes_a_quorum_for_a_confidential_item_only_once_confirmed(world):
    meeting, item, deputy = await gather(world, FIVE)
    (public,) = [other for other in await matters(world, meeting) if other.id != item]
    brief = await look(world, meeting, LEAD)
    shown = next(entry for entry in brief.items if entry.item.id == item)
    for consensus in ("agreed", "vote"):
        facts = refused(await put(world, meeting, item=item, consensus=consensus), "inquorate-on-item").facts
        assert (facts["present"], facts["needed"], tuple(facts["seats"])) == (5, 6, ("dental",))
    assert (brief.quorum.present, shown.quorum.present, shown.unconfirmed) == (6, 5, (deputy,))
    other = await put(world, meeting, item=public.id, consensus="agreed", title="Parking", text="Repaint the bays.")
    assert await count_present(world, other.decision) == 6
    await check(world, deputy)
    motion = await put(world, meeting, item=item, consensus="agreed")
    assert (motion.result, await count_present(world, motion.decision)) == ("carried", 6)


async def test_confirming_the_address_later_does_not_change_a_closed_consensus(world):
    meeting, item, deputy = await gather(world, (*FIVE, "ahp"))
    motion = await put(world, meeting, item=item, consensus="agreed")
    assert (motion.result, await count_present(world, motion.decision)) == ("carried", 6)
    await check(world, deputy)
    assert await count_present(world, motion.decision) == 6


async def test_a_consensus_that_counted_the_deputy_before_this_rule_keeps_its_count(world, monkeypatch):
    meeting, item, _ = await gather(world, (*FIVE, "ahp"))
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr("bot.services.results.rules_input.is_unconfirmed_on", lambda *_: False)
        motion = await put(world, meeting, item=item, consensus="agreed")
    assert await count_present(world, motion.decision) == 7


@pytest.mark.parametrize(("is_confirmed", "present"), [(False, 6), (True, 7)])
async def test_a_vote_counts_the_deputy_if_they_are_confirmed_before_it_closes(world, is_confirmed, present):
    meeting, item, deputy = await gather(world, (*FIVE, "ahp"))
    motion = (await put(world, meeting, item=item)).decision
    if is_confirmed:
        await check(world, deputy)
    assert len((await world.ask(find_show_of_hands, HandsQuery, LEAD, decision=motion)).hands) == present
    await world.votes(motion, FIVE)
    accepted(await close(world, motion))
    assert await count_present(world, motion) == present


@pytest.mark.parametrize("is_run_in_quorate", [True, False])
async def test_the_deputy_makes_a_quorum_for_a_confidential_ratification_only_once_confirmed(world, is_run_in_quorate):
    item, deputy = await carry(world, **SECRET), await enter(world)
    await name_deputy(world, deputy, DENTIST, scope="meeting", meeting=item.meeting)
    answer = {"decision": item.decision, "ratified": True, "declared": "Everyone was asked."}
    if is_run_in_quorate:
        await start(world, item.meeting, (*FIVE, f"dental:{deputy}"))
    else:
        world.now = MEETING.replace(hour=20)
        answer |= {"present": (*FIVE, "dental"), "deputies": (("dental", deputy),)}
    assert "present" in (await world.do(ratify, Ratify, SECRETARY, **answer)).errors
    await check(world, deputy)
    assert (await world.do(ratify, Ratify, SECRETARY, **answer)).ratified
    await assert_verifies(world)
