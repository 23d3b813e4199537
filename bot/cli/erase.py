"""Erases words, or what is known of a person who has left, from a body's record; the log keeps why, and still holds."""

from __future__ import annotations

import asyncio
from dataclasses import dataclass
from typing import TYPE_CHECKING, TextIO

from bot.handlers.core.stored_minutes import store_outstanding_minutes
from bot.services.bodies.erasure import Erase, WordsErased, erase
from bot.text import words as words_of
from bot.views.bodies.erasing import instead
from storage.facts import Act
from storage.store import open_store

if TYPE_CHECKING:
    from bot.rules.facts.findings import Refusal
    from bot.services.common.fields import FieldErrors
    from storage.facts import Body
    from storage.store import Store

DONE, REFUSED, COULD_NOT = 0, 1, 2


@dataclass(frozen=True, slots=True, kw_only=True)
class Wanted:
    """What is to go. `body`: its key; `person`: an id of Slack's; `words`: as they are shown; one of them may be ""."""

    body: str
    words: str
    person: str
    reason: str


def erase_words(wanted: Wanted, *, database: str, out: TextIO, err: TextIO) -> int:
    """`quorate erase`: 0 erased; 1 nothing was, and why; 2 no such body."""
    return asyncio.run(_erase(wanted, database, out, err))


async def _erase(wanted: Wanted, database: str, out: TextIO, err: TextIO) -> int:
    """In each workspace that has a body of this key; where one has not these words, another may."""
    said, store = words_of(), open_store(database)
    await store.start()
    try:
        await store_outstanding_minutes(store)
        bodies = [one for one in await store.bodies() if one.key == wanted.body]
        if not bodies:
            print(said.say("replay-no-body", body=wanted.body), file=err)
            return COULD_NOT
        answers = [(body, await _from_one(store, body, wanted)) for body in bodies]
    finally:
        await store.stop()
    erased = [(body, answer.places) for body, answer in answers if isinstance(answer, WordsErased)]
    for body, places in erased:
        print(said.say("erased", body=body.name, places=places), file=out)
    if not erased:
        print(said.refused(answers[0][1]), file=err)
    return DONE if erased else REFUSED


async def _from_one(store: Store, body: Body, wanted: Wanted) -> WordsErased | FieldErrors | Refusal:
    shown = instead(await store.now(), wanted.reason, words_of())
    act = Act(team=body.team, person="", request="", via="terminal")
    command = Erase(
        act=act, body=body.id, words=wanted.words, person=wanted.person, reason=wanted.reason, instead=shown
    )
    return await store.run(erase, command)
