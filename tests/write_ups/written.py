"""Read the minutes, the register and the messages of a story, without references, codes or times of entry."""

import asyncio
import re
from collections import Counter
from dataclasses import dataclass

from bot.documents.model.kept import said_in
from bot.message_loading import load_message_data
from bot.services.briefs.meeting import meeting_brief
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.registers.registers import Register, registers
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.messages import render
from bot.views.papers.minutes import minutes
from tests.model.database import Database
from tests.model.reference import SECRETARY
from tests.support.views.reading import read
from tests.write_ups.entering import Entry

_NOT_RENDERED = ("file", "meeting-notice")
_COPIED = ("write-up-summary", "meeting-over")
"""Rendering is slow, so only the recipients of notices, and of copies of the channel's posts, are compared."""
_VARIES = re.compile(
    r"\b(?:cluster|pcpg|pmg)-\d{4}-\d+|[Vv]erification code.*|\b[0-9a-f]{16,}\b|(?<=Receipt )\w{4}-\w{2}\b"
)


@dataclass
class _Store:
    """Gives the delivery code the one method of a store that it needs."""

    database: Database

    async def read(self, service, query):
        return service(self.database.read(query.act.person), query)


def read_written(entry: Entry) -> dict[str, Counter[str]]:
    """Count the lines of each document, and of each kind of message. A message's line names its recipient."""
    tx = entry.database.read(SECRETARY)
    brief = meeting_brief(tx, MeetingQuery(act=tx.act, meeting=entry.meeting, reader=SECRETARY))
    register = registers(tx, Asked(body=brief.body, terms=brief.terms, now=tx.now()), [Register.DECISIONS])
    lines = {
        "minutes": said_in(minutes(brief, words())).splitlines(),
        "register": [line.decision.text for line in register.decisions],
        "interests": [f"{row.declared_by} {row.ruling} {row.ruled_by}" for row in tx.item_conflicts_of(entry.body)],
    }
    lines |= asyncio.run(_render_messages(entry.database))
    return {name: Counter(_VARIES.sub("…", line) for line in text) for name, text in lines.items()}


async def _render_messages(database: Database) -> dict[str, list[str]]:
    lines: dict[str, list[str]] = {}
    for key in database.list_message_keys():
        message = database.read().message(key)
        if message.kind == "refusal":  # It only answers the person who is typing.
            continue
        if message.kind in _NOT_RENDERED or (message.kind in _COPIED and message.kind in lines):
            lines.setdefault(message.kind, []).append(message.to)
            continue
        about, _ = await load_message_data(_Store(database), message)
        if shown := render(message.kind, about, message.data, (words().at(database.now),)):
            lines.setdefault(message.kind, []).extend(f"{message.to}: {line}" for line in read(shown.blocks))
    return lines
