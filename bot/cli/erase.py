"""`quorate erase`: erase text, or the data of a person who has left, from a committee's record."""

import signal
from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from threading import current_thread, main_thread
from typing import TYPE_CHECKING, TextIO

from bot.cli.database import find_body, run_with_store
from bot.services.bodies.erasure import Erase, ErasurePreview, WordsErased, erase, preview_erasure
from bot.services.checks.fields import LocalTimeQuery, read_local_time
from bot.text import words as words_of
from bot.upgrades.runner import upgrade_data
from bot.views.bodies.erasure import describe_place, describe_preview, describe_remains, instead
from storage.facts import Act

if TYPE_CHECKING:
    from storage.store import Store

DONE, REFUSED = 0, 1
Ask = Callable[[str], str]


@dataclass(frozen=True, slots=True, kw_only=True)
class Erasure:
    """What to erase. `body` is a committee's key and `person` a Slack ID. Either `words` or `person` may be empty."""

    body: str
    words: str
    person: str
    reason: str
    team: str = ""


def erase_words(wanted: Erasure, *, database: str, out: TextIO, err: TextIO, ask: Ask | None = None) -> int:
    """Return 0 if the text was erased, 1 if nothing was, and 2 if the command could not run.

    With `ask`, the places are shown and must be confirmed first. Without it they are listed afterwards, with no quotes.
    """
    return run_with_store(database, partial(_erase, wanted=wanted, out=out, err=err, ask=ask), err)


async def _erase(store: Store, *, wanted: Erasure, out: TextIO, err: TextIO, ask: Ask | None) -> int:
    words, body = words_of(), await find_body(store, wanted.body, wanted.team)
    await upgrade_data(store)
    act = Act(team=body.team, person="", request="", via="terminal")
    zone = (await store.read(read_local_time, LocalTimeQuery(act=act, body=body.id))).zone
    command = Erase(
        act=act,
        body=body.id,
        words=wanted.words,
        person=wanted.person,
        reason=wanted.reason,
        instead=instead(await store.now(), wanted.reason, words, zone),
    )
    preview = await store.read(preview_erasure, command)
    if not isinstance(preview, ErasurePreview):
        print(words.refused(preview), file=err)
        return REFUSED
    if ask is not None:
        if not _confirm(preview, ask, out):
            print(words.say("erase-cancelled"), file=err)
            return REFUSED
        command = replace(command, token=preview.token)

    result = await store.run(erase, command)
    if not isinstance(result, WordsErased):
        print(words.refused(result), file=err)
        return REFUSED
    print(words.say("erased", body=body.name, places=result.places), file=out)
    if ask is None:
        _print_places(preview, out, quotes=False)
    for line in describe_remains(result.remains, result.zone, words):
        print(line, file=out)
    if store.keeps_erased_text:
        print(words.say("erase-file-not-cleared"), file=err)
    return DONE


def _confirm(preview: ErasurePreview, ask: Ask, out: TextIO) -> bool:
    words = words_of()
    print(describe_preview(preview, words), file=out)
    _print_places(preview, out, quotes=True)
    for line in (*describe_remains(preview.remains, preview.zone, words), words.say("erase-stays-outside")):
        print(line, file=out)
    # While a coroutine runs, asyncio turns Ctrl-C into a cancellation that would wait for the next line of input.
    handler = signal.signal(signal.SIGINT, signal.default_int_handler) if current_thread() is main_thread() else None
    try:
        return ask(f"{words.say('erase-confirm')} ").strip().lower() in ("y", "yes")
    except EOFError, KeyboardInterrupt:
        return False
    finally:
        if handler is not None:
            signal.signal(signal.SIGINT, handler)


def _print_places(preview: ErasurePreview, out: TextIO, *, quotes: bool) -> None:
    for place in preview.places:
        print(f"  {describe_place(place, preview.zone, words_of())}", file=out)
        if quotes and place.excerpt:
            print(f"    {place.excerpt}", file=out)
