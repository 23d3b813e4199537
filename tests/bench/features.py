"""Time the main features in Slack, on the web and in the command, at the usual size and at ten times it.

The figures are milliseconds of processor time, on SQLite. They include the work of the simulator or the browser.
"""

import asyncio
import io
import tempfile
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager, redirect_stdout
from dataclasses import dataclass, field
from datetime import timedelta
from functools import partial
from pathlib import Path
from statistics import median
from typing import Any

from bot.app import tune_python
from bot.cli.command import main
from bot.runtime.logs import set_up_logs
from tests.bench.large_meeting import SECRETARY
from tests.bench.sized_committee import Committee, Size, open_committee
from tests.support.outside.phone import Phone
from tests.support.stories.workspace import CHANNEL

USUAL = Size()
LARGER = {name: USUAL._replace(**{name: 10 * number}) for name, number in USUAL._asdict().items()}
RUNS = 3
CHAIR, MEMBER = "U0M0", "U0M1"
SCREENS = {
    CHAIR: ("open", "status", "agenda", "run"),
    SECRETARY: ("todo", "meetings", "minutes", "decisions", "find adopt matter", "members", "interests", "budgets"),
    MEMBER: ("explain large-2027-1", "votes", "attendance", "away", "declare", "help"),
}
"""The words after `/quorate`, by who types them."""


@dataclass
class Timings:
    milliseconds: dict[str, float] = field(default_factory=dict)

    @contextmanager
    def once(self, name: str) -> Iterator[None]:
        began = time.process_time()
        yield
        self.milliseconds[name] = (time.process_time() - began) * 1000

    async def repeat(self, name: str, act: Callable[[], Awaitable[Any]]) -> None:
        """Keep the median, which leaves out the cost of a first use."""
        runs = []
        for _ in range(RUNS):
            with self.once(name):
                await act()
            runs.append(self.milliseconds[name])
        self.milliseconds[name] = median(runs)


async def _open_screen(committee: Committee, person: str, words: str) -> None:
    slack = committee.workspace.slack
    answer = await slack.command(person, CHANNEL, f"/quorate {words}")
    assert answer.good, words
    if slack.view(person):
        await slack.dismiss(person)


async def _open_vote(committee: Committee) -> None:
    workspace, day = committee.workspace, (committee.clock.now() + timedelta(days=7)).date().isoformat()
    await workspace.slack.command(CHAIR, CHANNEL, "/quorate open")
    proposal = {"title": "Opening hours", "text": "That we open on Saturdays.", "class": "ordinary", "amount": "0"}
    outcome = await workspace.fill_in(CHAIR, **proposal, date=day, time="17:00")
    assert outcome.result == "clear", outcome
    await committee.deliver()


async def _time_slack(committee: Committee, timings: Timings) -> None:
    slack = committee.workspace.slack
    for name, person in (("a member", MEMBER), ("the secretary", SECRETARY)):
        await timings.repeat(f"Slack: Home for {name}", partial(slack.home, person))
    for person, screens in SCREENS.items():
        for words in screens:
            await timings.repeat(f"Slack: /quorate {words}", partial(_open_screen, committee, person, words))


async def _time_web(committee: Committee, timings: Timings, decision: str) -> None:
    phone = Phone(committee.workspace)
    await phone.sign_in()

    async def open_page(path: str) -> None:
        assert (await phone.open(path)).status == 200, path

    pages = {"Home": "", "the agenda": f"meeting/{committee.meeting}"}
    pages |= {"a past meeting": f"meeting/{committee.last_meeting}", "a vote": f"decision/{decision}"}
    for name, path in pages.items():
        await timings.repeat(f"Web: {name}", partial(open_page, path))
    with timings.once("Web: cast a vote"):
        assert (await phone.press("For")).status == 200


async def _time_bot(folder: Path, size: Size, timings: Timings) -> str:
    """Return the URL of the database."""
    async with open_committee(folder, size) as committee:
        workspace = committee.workspace
        with timings.once("Delivered: call a meeting and send its agenda"):
            await committee.call()
        with timings.once("Delivered: open a vote"):
            await _open_vote(committee)
        await _time_slack(committee, timings)
        await _time_web(committee, timings, await committee.find_open_vote())
        card = workspace.cards(CHAIR)[-1]["ts"]
        with timings.once("Delivered: everyone votes in Slack"):
            for seat, person in committee.seats.items():
                if seat != "dental":
                    await workspace.slack.press(person, CHANNEL, card, "vote.for")
            await committee.deliver()
        with timings.once("Delivered: write up a meeting and send its minutes"):
            await committee.hold_meeting()
        return workspace.demo.database


def _time_commands(folder: Path, database: str, timings: Timings) -> None:
    body = ("--body", "large", "--out")
    commands = {
        "explain": ("explain", "large-2027-1"),
        **{f"file {name}": ("file", name, *body, str(folder)) for name in ("minutes", "decisions", "attendance")},
        "publish (the public pages)": ("publish", *body, str(folder / "site")),
        "export": ("export", *body, str(folder)),
        "verify": ("verify",),
        "backup": ("backup", str(folder / "backup.db")),
    }
    for name, words in commands.items():
        with redirect_stdout(io.StringIO()) as output, timings.once(f"Command: {name}"):
            status = main([*words, "--database", database])
        assert status == 0, output.getvalue()


def measure(size: Size) -> dict[str, float]:
    timings = Timings()
    set_up_logs("ERROR")
    with tempfile.TemporaryDirectory() as folder:
        database = asyncio.run(_time_bot(Path(folder), size, timings))
        _time_commands(Path(folder), database, timings)
    return timings.milliseconds


def show() -> None:
    measure(Size(meetings=1))  # The first run also imports the commands, compiles statements and loads the wording.
    tune_python()
    usual, larger = measure(USUAL), [measure(size) for size in LARGER.values()]
    print(f"  usually {USUAL.members} members, {USUAL.items} items on an agenda and {USUAL.meetings} past meetings")
    headings = (f"{getattr(size, name)} {name}" for name, size in LARGER.items())
    print(f"  {'processor milliseconds, and the ratio':<52}{'usual':>6}{''.join(f'{text:>15}' for text in headings)}")
    for name, base in usual.items():
        cells = (f"{times[name]:>9.0f}{times[name] / base:>6.1f}" for times in larger)
        print(f"  {name:<52}{base:>6.0f}{''.join(cells)}", flush=True)
