"""The commands that go on until they are told to end: the bot itself, and the rehearsal."""

from __future__ import annotations

import argparse
import asyncio
import contextlib
import gc
import shutil
import sys

from bot.settings import read_settings
from bot.shutdown import ShutdownSignal


def run_bot(_given: argparse.Namespace) -> int:
    """Run against Slack."""
    settings = read_settings()
    gc.disable()
    from bot.app import Quorate  # noqa: PLC0415  wrong settings are named before anything heavy is loaded
    from bot.logs import set_up_logs  # noqa: PLC0415

    set_up_logs(settings.quorate_log)

    async def run() -> None:
        told = ShutdownSignal()
        quorate = Quorate(settings)
        await quorate.start()
        try:
            await told.wait()
        finally:
            await quorate.stop()

    asyncio.run(run())
    return 0


def run_rehearsal(given: argparse.Namespace, *, database: str) -> int:
    """Run a rehearsal workspace, and the bot in it. `database`: its URL; "": a fresh file."""
    gc.disable()  # nothing that is loaded here is garbage; the bot looks for some again when it has started
    from bot.logs import set_up_logs  # noqa: PLC0415

    set_up_logs()

    async def run() -> None:
        told = ShutdownSignal()
        while not told.to_end:
            await _rehearse(given, database, told)
        print("The rehearsal is over.", flush=True)

    asyncio.run(run())
    return 0


async def _rehearse(given: argparse.Namespace, database: str, told: ShutdownSignal) -> None:
    """One rehearsal, until it is to end or to begin anew; where a database was named, its record would not."""
    from bot.cli.demo import Demo  # noqa: PLC0415

    demo = Demo(port=given.port, bot_port=given.bot_port, socket=given.socket, database=database)
    anew = asyncio.Event()
    async with contextlib.AsyncExitStack() as stack:
        await demo.start(stack)
        given.port = demo.rehearsal.port  # the next one is where the page is looked for
        demo.rehearsal.guide.begin_anew = None if database else anew.set
        print(
            f"\n  The rehearsal workspace is open: {demo.url}\n  Ctrl-C ends it. Its record, from elsewhere:\n"
            f"  {_typed()} explain {demo.opened or 'REF'} --database {demo.database}\n",
            flush=True,
        )
        ends = [asyncio.ensure_future(one) for one in (told.wait(), anew.wait())]
        await asyncio.wait(ends, return_when=asyncio.FIRST_COMPLETED)
        for end in ends:
            end.cancel()


def _typed() -> str:
    """How this command is called from another terminal: by its name, where that is found, or as it was called here."""
    called = sys.argv[0]
    return called if called.endswith("/quorate") and shutil.which("quorate") is None else "quorate"
