"""Minutes that were approved before drafts were stored are fixed once, from an issued copy or from the record."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest

from bot.cli.command import main
from bot.documents.model.kept import packed, said_in
from bot.services.documents.downloads import IssueFile, issue_file
from bot.services.minutes.minutes import approve_minutes, send_minutes
from bot.text import words
from bot.upgrades.runner import upgrade_data
from bot.views.papers import original_minutes
from storage.facts import MinutesState
from tests.services.minutes.stored_world import (
    DISPUTE_NOTE,
    NURSE,
    OPEN_NOTE,
    STAFFING_NOTE,
    Held,
    approve,
    change,
    hold_meeting,
    read_every_edition,
    send,
    text,
)
from tests.storage.released import fen
from tests.storage.released.kept import EACH, opened
from tests.storage.released.story import Told
from tests.support.services.meeting_world import look
from tests.support.services.world import SECRETARY, TEAM
from tests.support.upgrades import mark_pending, run_upgrade

pytestmark = pytest.mark.real_codes


async def issue_in_first_layout(world, held):
    """Issue the secretary's English copy, as the released version did."""
    paper = original_minutes.minutes(await look(world, held.meeting, SECRETARY), words("en"))
    facts = {"document": "minutes", "about": "2026-12-03", "language": "en", "form": "pdf", "sha256": "0" * 64}
    await world.do(issue_file, IssueFile, SECRETARY, body=world.body, tree=packed(paper), person=SECRETARY, **facts)


async def approve_as_before(world, *, confidential, issued="draft"):
    held = await hold_meeting(world, confidential=confidential)
    await send(world, held, send_minutes)
    if issued == "draft":
        await issue_in_first_layout(world, held)
    await approve(world, held, approve_minutes)
    if issued == "approved":
        await issue_in_first_layout(world, held)
    world.now += timedelta(days=1)
    await change(world, lambda tx: tx.put_person(replace(tx.person(NURSE), name="Ieuan Mostyn-Rees")))
    return held


@pytest.mark.parametrize("issued", ["draft", "approved"])
async def test_the_issued_copy_is_used_and_a_copy_that_was_never_issued_is_reconstructed(world, issued):
    held = await approve_as_before(world, confidential=False, issued=issued)
    await run_upgrade(world.store, "minutes")
    english, welsh = await text(world, held, SECRETARY), await text(world, held, SECRETARY, language="cy")
    assert ("Mostyn-Rees" in english, "reconstructed" in english, "Approved on" in english) == (False, False, True)
    assert "may request corrections" not in english
    assert ("Mostyn-Rees" in welsh, "Ail-luniwyd" in welsh) == (True, True)


async def test_an_issued_copy_with_confidential_items_reaches_only_those_who_may_read_them_all(world):
    held = await approve_as_before(world, confidential=True)
    await run_upgrade(world.store, "minutes")
    expected = {"both parts": (DISPUTE_NOTE, STAFFING_NOTE), "ruled out": (STAFFING_NOTE,)}
    editions = await read_every_edition(world, held)
    for (reader, _), paper in editions.items():
        secrets = tuple(note for note in (DISPUTE_NOTE, STAFFING_NOTE) if note in said_in(paper))
        assert (secrets, bool(paper.marking)) == (expected.get(reader, ()), reader in expected), reader
        assert OPEN_NOTE in said_in(paper)
    assert "reconstructed" in said_in(editions["part one", "en"])
    assert "reconstructed" not in said_in(editions["both parts", "en"])


async def test_several_processes_store_the_minutes_once(either):
    await approve_as_before(either, confidential=True)
    await mark_pending(either.store, TEAM, "minutes", either.body)
    await asyncio.gather(*(upgrade_data(either.store) for _ in range(3)))
    assert await either.store.pending_upgrades() == []
    assert (await either.events()).count("record:minutes:stored") == 1


@pytest.mark.e2e
@pytest.mark.parametrize("kept", EACH, ids="-".join)
async def test_migrate_stores_the_minutes_of_a_released_database(kept, tmp_path):
    url = opened(*kept, tmp_path)
    assert await asyncio.to_thread(main, ["migrate", "--database", url]) == 0
    world = await Told.start(url)
    try:
        assert "minutes" not in {step for _, step, _ in await world.store.pending_upgrades()}
        sittings = await world.look(lambda tx: [sitting for body in tx.bodies() for sitting in tx.sittings(body.id)])
        briefs = [
            await look(world, sitting.meeting) for sitting in sittings if sitting.minutes is not MinutesState.NONE
        ]
        briefs = [brief for brief in briefs if not brief.meeting.earlier]
        # The story sends two sets of minutes without storing them. Only a migration before 0169 queues those.
        is_queued = kept[0] < "0169"
        briefs = [brief for brief in briefs if is_queued or brief.body.key not in ("cluster", "valley")]
        assert briefs
        assert all(brief.stored.copies.keys() == {"en", "cy"} for brief in briefs)
        approved = [brief.meeting.id for brief in briefs if brief.sitting.minutes is MinutesState.APPROVED]
        minutes = [await text(world, Held(meeting, "", "", "", "")) for meeting in approved]
        reconstructed = [content for content in minutes if "reconstructed" in content]
        assert ["The hall is free." in content for content in reconstructed] == (
            [True] if is_queued and kept[0] >= "0062" else []
        )
        stored_by_release = [content for content in minutes if content not in reconstructed]
        # Only 0.6.0 listed a correction that the secretary could accept alone.
        lists_correction = [kept[0] == "0144"] if kept[0] >= "0144" else []
        assert [fen.CORRECTION in content for content in stored_by_release] == lists_correction
    finally:
        await world.store.stop()
    assert await asyncio.to_thread(main, ["verify", "--database", url]) == 0
