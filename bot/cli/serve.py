"""`quorate serve` and `quorate demo`, which run until they receive a signal."""

import argparse
import asyncio
import contextlib
import gc
import importlib
import shutil
import sys
from pathlib import Path

from bot.demo.database import EmptyDatabase, prepare_empty_database
from bot.runtime.settings import read_settings
from bot.runtime.shutdown import ShutdownSignal
lazy from bot.app import Quorate
lazy from bot.demo.app import Demo
lazy from bot.runtime.logs import set_up_logs


def run_bot(_given: argparse.Namespace) -> int:
    """Run `quorate serve`: start the bot against Slack, and stop it on a signal."""
    settings = read_settings()
    gc.disable()
    set_up_logs(settings.quorate_log)

    async def run() -> None:
        shutdown = ShutdownSignal()
        quorate = Quorate(settings, folder=Path.cwd())
        await quorate.start()
        try:
            await shutdown.wait()
        finally:
            await quorate.stop()

    asyncio.run(run())
    return 0


def run_demo(given: argparse.Namespace, *, database: str) -> int:
    """Run the Slack simulator with the bot in it. `database` is a URL, or empty for a new temporary file."""
    gc.disable()  # Imports create no garbage. `tune_python` turns collection on again after start-up.

    async def run() -> None:
        shutdown = ShutdownSignal()
        with contextlib.nullcontext(database) if database else prepare_empty_database() as source:
            importlib.import_module("bot.demo.app")
            gc.freeze()  # Otherwise the collection in `tune_python` would scan every module.
            while not shutdown.to_end:
                await _run_one_demo(given, source, shutdown)
        print("The demo has stopped.", flush=True)

    asyncio.run(run())
    return 0


async def _run_one_demo(args: argparse.Namespace, source: str | EmptyDatabase, shutdown: ShutdownSignal) -> None:
    """Run until shutdown or a restart from the page. A named database cannot be reset, so it offers no restart."""
    restart = asyncio.Event()
    async with contextlib.AsyncExitStack() as stack:
        demo = Demo(
            port=args.port,
            bot_port=args.bot_port,
            socket=args.socket,
            database=source if isinstance(source, str) else stack.enter_context(source.copy()),
            with_email=True,
            with_history=True,
            resumes=isinstance(source, str),
        )
        await demo.start(stack)
        args.port = demo.rehearsal.port  # A restart must use the port that the open page knows.
        demo.rehearsal.guide.begin_anew = None if isinstance(source, str) else restart.set
        print(
            f"\n  The demo workspace is open: {demo.url}\n"
            "  Press Ctrl-C to stop. To read its record from another terminal:\n"
            f"  {_get_command_name()} explain {demo.opened or 'REF'} --database {demo.database}\n",
            flush=True,
        )
        ends = [asyncio.ensure_future(event) for event in (shutdown.wait(), restart.wait())]
        await asyncio.wait(ends, return_when=asyncio.FIRST_COMPLETED)
        for end in ends:
            end.cancel()


def _get_command_name() -> str:
    """Return how to run this command from another terminal: by name if it is on PATH, otherwise by its path."""
    called = sys.argv[0]
    return called if called.endswith("/quorate") and shutil.which("quorate") is None else "quorate"
