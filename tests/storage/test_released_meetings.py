"""The results, ratification and agenda numbers that 0.5.0 stored are the same after an upgrade.

The figures follow from the story in `released/coast.py`. Spending needs 9 of 12, or 9 of 11 (clause 3.2.4).
"""

import asyncio

import pytest

from bot.cli.command import main
from bot.services.corrections.late_entries import answer_sending_and_release
from bot.services.decisions.signature import Sign, sign
from bot.services.matters.headings import label_items
from bot.services.meetings.alternate_confirmations import AnswerSending
from tests.storage.helpers.released_go_on import any_decision, body, resume
from tests.storage.released import coast
from tests.storage.released.kept import get_bundle, upgraded
from tests.support.services.corrections.correcting import correct, get_count, voted
from tests.support.services.meeting_world import look
from tests.support.services.past_meeting_world import read_minutes
from tests.support.services.world import PEOPLE, SECRETARY, SIGNATORY
from tests.support.services.write_up_world import audit, get_result

pytestmark = pytest.mark.e2e


@pytest.fixture(params=["sqlite", "postgresql"])
async def world(request, tmp_path):
    """The Coast cluster, after `quorate migrate`, which also repairs data."""
    url = upgraded("0139", request.param, tmp_path)
    assert await asyncio.to_thread(main, ["migrate", "--database", url]) == 0
    world = await resume(url)
    world.body = await body(world, "coast")
    yield world
    await world.store.stop()


async def list_meetings(world):
    return [meeting.id for meeting in await world.look(lambda tx: tx.meetings(world.body))]


async def test_a_ruling_on_one_part_still_applies_to_the_headings_motion_but_not_to_the_other_part(world, tmp_path):
    meeting, _ = await list_meetings(world)
    motions = [await any_decision(world, title) for title in (coast.GRANTS, coast.INHALERS, coast.WALKS)]
    assert [await get_count(world, motion) for motion in motions] == [("carried", votes, 1) for votes in (9, 9, 10)]

    assert not await correct(world, meeting, *(voted(motion, **{coast.COVERED: "against"}) for motion in motions))
    assert [await get_count(world, motion) for motion in motions] == [("carried", votes, 2) for votes in (9, 9, 10)]
    assert [(await world.brief(motion)).outcome.base for motion in motions] == [11, 11, 12]
    await world.do(sign, Sign, SIGNATORY, decision=motions[0], signed=True)
    assert await get_result(world, motions[0]) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_a_counted_ratification_that_left_out_a_deputy_stays_as_stored_when_she_is_confirmed(world, tmp_path):
    meeting, _ = await list_meetings(world)
    decision = await any_decision(world, coast.RATIFIED)
    stored = await world.look(lambda tx: tx.ratification(decision))
    assert (stored.vote.present, stored.vote.against) == (tuple(coast.PRESENT), (coast.OPPONENT,))
    assert await get_result(world, decision) == ("carried", "signature")

    (sending,) = await world.look(lambda tx: tx.sendings(meeting))
    assert sending.sent is None
    await world.do(answer_sending_and_release, AnswerSending, PEOPLE[coast.COVERED], sending=sending.id, sent=True)
    assert await world.look(lambda tx: tx.ratification(decision)) == stored
    assert "RESOLVED (10 for, 1 against): to ratify" in await read_minutes(world, meeting)
    await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert await get_result(world, decision) == ("carried",)
    assert await audit(world, tmp_path) == ""


async def test_an_item_that_was_sent_as_3a_keeps_its_number_and_stays_separate(world):
    _, meeting = await list_meetings(world)
    labels = label_items(await world.look(lambda tx: tx.items(meeting)))
    entries = {entry.item.title: entry for entry in (await look(world, meeting, SECRETARY)).items}
    business = [entries[title] for title in (coast.EYE_CARE, coast.UNNUMBERED, coast.TRANSPORT)]
    assert [labels[entry.item.id].cited for entry in business] == ["3", "3A", "4"]
    assert not any(entry.item.heading or labels[entry.item.id].heading for entry in business)
    assert [len(entry.declared) for entry in business] == [1, 0, 0]


def test_the_auditors_file_gets_the_verdict_that_its_own_verifier_gave(capsys):
    assert main(["verify", str(get_bundle("0139", "coast"))]) == 0
    assert capsys.readouterr().out.splitlines()[:3] == [
        "122 entries, in order, none missing or changed. 11 of 11 checkpoints agree.",
        "4 decisions counted again from votes and terms: all as announced.",
        "1 ratification counted again: the meetings could give them, and did.",
    ]
