"""Reconstructs the minutes in a released database, as an upgrade does, and returns them as lines of text.

The kept samples are this file's output under f93654ed: `python -m tests.released.first_minutes.sample 0062`.
"""

import asyncio
import base64
import json
import sys
import zlib
from datetime import UTC, datetime

from bot.services.minutes.stored import list_stored, load_copy
from bot.upgrades.runner import upgrade_data
from tests.storage.released.kept import upgraded
from tests.support.databases import run_folder
from tests.support.services.world import World
from tests.support.storage.raw import execute

UPGRADED_AT = datetime(2026, 12, 20, 9, 0, tzinfo=UTC)
APPROVE_EVERY_CLOSED_MEETING = """
    UPDATE sittings SET minutes = 'approved', minutes_sent_at = coalesce(minutes_sent_at, closed_at),
    minutes_approved_at = coalesce(minutes_approved_at, '2026-12-10T14:00:00.000000+00:00') WHERE state = 'closed'
"""
"""Only approved minutes are reconstructed, and the story approves those of just one meeting."""


async def reconstruct_minutes(release, folder, now=UPGRADED_AT):
    url = upgraded(release, "sqlite", folder)
    execute(url, APPROVE_EVERY_CLOSED_MEETING)
    world = await World.start(url)
    world.now = now
    try:
        await upgrade_data(world.store)
        return await world.look(lambda tx: list(_list_lines(tx)))
    finally:
        await world.store.stop()


def _list_lines(tx):
    """Yield a heading for each stored copy, then its title page and each of its parts, unless it repeats a copy."""
    headings = {}
    for body in sorted(tx.bodies(), key=lambda body: body.key):
        for stored in sorted(list_stored(tx, body.id), key=lambda stored: tx.meeting(stored.meeting).held_at):
            day = tx.meeting(stored.meeting).held_at.date()
            for number, edition in enumerate(stored.editions, 1):
                for language, commitment in edition.hashes.items():
                    heading = f"{body.key} {day}, edition {number} ({edition.readers}), {language}"
                    tree = load_copy(tx, commitment).tree
                    yield f"# {heading}"
                    first = headings.setdefault(tree, heading)
                    yield from _format_tree(tree) if first == heading else [f"The same as {first}"]


def _format_tree(tree):
    paper = json.loads(zlib.decompress(base64.b64decode(tree)))
    parts = paper.pop("parts")
    return [json.dumps(part, ensure_ascii=False, sort_keys=True) for part in (paper, *parts)]


if __name__ == "__main__":
    print(*asyncio.run(reconstruct_minutes(sys.argv[1], run_folder())), sep="\n")
