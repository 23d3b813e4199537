"""Play a story one step at a time, and check after each that every screen and file agrees with the cards."""

import json
import sys
import traceback
from collections.abc import Awaitable, Callable, Coroutine
from datetime import datetime, timedelta
from pathlib import Path
from typing import Any
from zoneinfo import ZoneInfo

from tests.simulation.checked_steps import CheckedSteps, open_checked_workspace
from tests.simulation.repeatable import run_repeatably
from tests.support.stories.console import Console
from tests.support.stories.workspace import CHANNEL, Workspace, shown

LEAD, SECRETARY, SIGNATORY = "U0LEAD", "U0SECRETARY", "U0SIGNATORY"
LONDON = ZoneInfo("Europe/London")


class Story:
    """The demo on the explorer's event loop, where each step's messages have all arrived before it is checked."""

    def __init__(self, steps: CheckedSteps) -> None:
        self.steps, self.workspace, self.slack = steps, steps.workspace, steps.slack
        self.problems: dict[str, str] = {}
        """Each disagreement, with the step after which it was first seen."""

    async def do(self, action: Awaitable[Any]) -> Any:
        result = await action
        await self.steps.settle()
        await self.workspace.demo.bot.sweep()
        await self.steps.settle()
        stack = list(traceback.walk_stack(sys._getframe()))
        line = next(line for frame, line in stack if frame.f_code.co_filename != __file__)
        for problem in await self.steps.agreement.list_problems():
            self.problems.setdefault(problem, f"line {line}")
        return result

    async def type(self, person: str, text: str, channel: str = CHANNEL) -> Console:
        await self.steps.close_all(person)
        await self.do(self.slack.command(person, channel, text))
        return Console(self.slack, person, channel)

    async def press(self, person: str, action: str, about: str = "", channel: str = "") -> None:
        """Press a button in the newest message that has it: a direct message, unless a channel is given."""
        channel = channel or self.slack.dm_channel(person)
        messages = self.slack.messages(channel, person)
        offers = [message for message in messages if action in self.slack.actions(message) and about in shown(message)]
        assert offers, f"no {action} for {person} in {[message['text'] for message in messages]}"
        await self.do(self.slack.press(person, channel, offers[-1]["ts"], action))

    async def wait(self, **period: float) -> None:
        await self.do(self.steps.pass_time(timedelta(**period)))

    def get_day(self, days_ahead: int) -> str:
        return (self.steps.now().astimezone(LONDON) + timedelta(days=days_ahead)).date().isoformat()

    async def go_to_meeting(self, committee: str, *, days_late: int = 0) -> None:
        moments = await self.workspace.moments("label")
        start = datetime.fromisoformat(moments[f"To the next meeting ({committee})"])
        await self.wait(days=days_late, seconds=(start - self.steps.now()).total_seconds())

    async def read_result(self, ref: str, channel: str = CHANNEL) -> str:
        """Return "How this was decided", which opens with the card's headline and instruction."""
        text = (await self.type(SECRETARY, f"/quorate explain {ref}", channel)).text
        await self.steps.close_all(SECRETARY)
        return text


async def download_log_row(workspace: Workspace, ref: str) -> tuple[str, str, list[str]]:
    """Download the cluster's financial log in Slack, and return a decision's status, its code and what it waits for."""
    slack = workspace.slack
    earlier = set(slack.stage.files)
    await slack.command(SECRETARY, CHANNEL, "/quorate file log")
    await workspace.until(lambda: slack.view(SECRETARY), "the form")
    await Console(slack, SECRETARY, CHANNEL).submit(form="json")

    def find_files() -> list[Any]:
        new = (file for key, file in slack.stage.files.items() if key not in earlier)
        return [file for file in new if file.shared and file.ending == "json"]

    (file,) = await workspace.until(find_files, "the financial log")
    (row,) = (row for row in json.loads(file.data)["sheets"]["log"]["rows"] if row["reference"] == ref)
    return row["status"], row["status_code"], row["waiting_for"]


def with_story(test: Callable[[Story], Coroutine[Any, Any, None]]) -> Callable[[Path], None]:
    """Run a story, with the dentist taking part by email. It fails at its end, so that every disagreement is listed."""

    async def run(folder: Path) -> None:
        async with open_checked_workspace(folder, with_email=True) as steps:
            story = Story(steps)
            try:
                await test(story)
            finally:
                assert not story.problems, "\n".join(f"{step}: {text}" for text, step in story.problems.items())
            assert not steps.faults

    def run_test(tmp_path: Path) -> None:
        run_repeatably(0, run(tmp_path))

    return run_test
