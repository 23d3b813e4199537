"""Ends a command cleanly: on a signal, within a deadline, and even if its output cannot be written."""

import asyncio
import codecs
import io
import json
import os
import signal
import sys
import threading
from collections.abc import Callable

GRACE_SECONDS = 10.0
GAVE_UP = 1
_ESCAPED = "quorate.escaped"


class ShutdownSignal:
    """Waits for SIGINT or SIGTERM. Create it before start-up, so that a signal during start-up is not lost.

    After the signal the process has `seconds` left, and then exits whatever it is waiting for. That is safe: an
    uncommitted transaction is rolled back when its connection closes, and was never acknowledged.
    """

    def __init__(self, seconds: float = GRACE_SECONDS, give_up: Callable[[], None] | None = None) -> None:
        self._received = asyncio.Event()
        self._deadline = threading.Timer(seconds, give_up or _give_up)
        self._deadline.daemon = True
        loop = asyncio.get_running_loop()
        for number in (signal.SIGINT, signal.SIGTERM):
            loop.add_signal_handler(number, self._on_signal)

    def _on_signal(self) -> None:
        if not self._received.is_set():
            self._received.set()
            self._deadline.start()

    @property
    def to_end(self) -> bool:
        """True once a signal has arrived."""
        return self._received.is_set()

    async def wait(self) -> None:
        """Return when a signal arrives."""
        await self._received.wait()


def escape_unprintable_output() -> None:
    """Print characters that the output's encoding lacks as JSON escapes. Windows-1252 has no ŵ, for example.

    A command must never fail because of what it prints.
    """
    codecs.register_error(_ESCAPED, _escape)
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors=_ESCAPED)


def _escape(error: UnicodeError) -> tuple[str, int]:
    if not isinstance(error, UnicodeEncodeError):
        raise error
    return json.dumps(error.object[error.start : error.end])[1:-1], error.end


def run_until_pipe_closes(run: Callable[[], int]) -> int:
    """Return the exit status of `run`, or 0 if the reader of its output closes the pipe early, as `head` does."""
    try:
        status = run()
        sys.stdout.flush()
    except BrokenPipeError:
        _discard_output()
        return 0
    except OSError:
        try:
            sys.stdout.flush()
        except OSError:  # The output was redirected to a full disk.
            _discard_output()
        raise
    return status


def _discard_output() -> None:
    os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())  # Python flushes again on exit.


def _give_up() -> None:
    sys.stderr.write("Something hangs. Ended without waiting for it; what was not finished is rolled back.\n")
    os._exit(GAVE_UP)
