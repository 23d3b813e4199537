"""Three months of the cluster's business send few messages, and every request still arrives.

From 24 November to 24 February there are four votes, three with spending and one urgent, and two meetings. Each meeting
agrees three items and ratifies two decisions. Messages are counted on arrival, so edits and ephemeral replies are left
out. The officers leave their routine tasks undone. The dentist takes part by email, and never signs in.
"""

import asyncio
from collections import Counter
from datetime import UTC, date, datetime, timedelta
from pathlib import Path
from typing import Any
from unittest.mock import patch

from bot.delivery.outbox import Delivery
from bot.demo.app import Demo
from bot.demo.simulator.frontend import timeline
from tests.simulation.checked_steps import CheckedSteps, open_checked_workspace
from tests.simulation.repeatable import run_repeatably
from tests.stories.over_time.helpers.digests import list_reminders_of_past_meetings
from tests.support.stories.console import Console
from tests.support.stories.one_status import LEAD, SECRETARY, SIGNATORY
from tests.support.stories.workspace import CHANNEL, shown
from tests.support.stories.years import YEAR

PROMPT, LATE = "U0GP", "U0OPTOMETRY"
"""One member votes on the card at once, and the other from their latest message, shortly before the close."""
VOTERS = (LEAD, PROMPT, "U0NURSING", "U0MEDICINES", "U0PHARMACY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH")
EMAIL = "the dentist"
MORNING, DAY = 8, timedelta(days=1)


def at(month: int, day: int, hour: int) -> datetime:
    return datetime(YEAR + (month < 11), month, day, hour, 5, tzinfo=UTC)


PAPER = "Report: https://files.example/report"


class Quarter:
    """Plays the cluster's business. No screen is checked, which keeps it quick."""

    def __init__(self, steps: CheckedSteps) -> None:
        self.steps, self.slack = steps, steps.slack
        self.month: dict[str, Counter[str]] = {}
        """The messages from 18 January to 18 February, which has one vote and one meeting."""
        self.meetings: list[date] = []

    async def settle(self) -> None:
        await self.steps.settle()
        await self.steps.workspace.demo.bot.sweep()
        await self.steps.settle()

    async def go_to(self, moment: datetime) -> None:
        """Let time pass, stopping on each working morning for its reminders."""
        while (now := self.steps.now()) < moment:
            morning = (now + DAY * (now.hour >= MORNING)).replace(hour=MORNING, minute=5)
            morning += DAY * {5: 2, 6: 1}.get(morning.weekday(), 0)
            asyncio.get_running_loop().skip((min(morning, moment) - now).total_seconds())
            await self.steps.workspace.demo.bot.sweep()
            await self.steps.settle()

    async def type(self, person: str, text: str) -> Console:
        await self.steps.close_all(person)
        await self.slack.command(person, CHANNEL, text)
        await self.steps.settle()
        return Console(self.slack, person, CHANNEL)

    async def press(self, person: str, action: str, about: str = "", channel: str = "") -> None:
        """Press a button in the newest message that has it: a direct message, unless a channel is given."""
        channel = channel or self.slack.dm_channel(person)
        messages = self.slack.messages(channel, person)
        offers = [message for message in messages if action in self.slack.actions(message) and about in shown(message)]
        assert offers, f"no {action} for {person} in {[message['text'] for message in messages]}"
        await self.slack.press(person, channel, offers[-1]["ts"], action)
        await self.steps.settle()

    async def start_vote(self, title: str, amount: str, closes: datetime) -> None:
        form = await self.type(LEAD, "/quorate open")
        await form.choose("class", "Financial")
        await form.submit(title=title, text="Fund it.", amount=amount, date=f"{closes:%Y-%m-%d}", time="17:00")
        await self.settle()

    async def vote(self, title: str, *people: str) -> None:
        for person in people:
            await self.press(person, "vote.for", title, CHANNEL)

    async def carry_spending(self, title: str, reminded: datetime, closes: datetime) -> None:
        await self.vote(title, *VOTERS)
        await self.go_to(reminded)
        await self.press(LATE, "vote.for", title)
        await self.go_to(closes)
        await self.press(SIGNATORY, "signature.sign", title)

    async def send_agenda(self, items: tuple[str, ...]) -> None:
        for title in items:
            await (await self.type(SECRETARY, "/quorate agenda")).fill_in("agenda.add", title=title, papers=PAPER)
        screen = await self.type(SECRETARY, "/quorate agenda")
        await screen.press("agenda.send")
        await self.settle()
        for person in (LEAD, "U0DEVELOPMENTMANAGER"):
            await self.press(person, "agenda.agree")
        await self.settle()

    async def meet(self, items: tuple[str, ...]) -> None:
        """The secretary records the meeting as it happens, and then sends the draft minutes."""
        screen = Console(self.slack, SECRETARY, CHANNEL)
        await screen.start()
        await screen.open_business()
        if has_minutes := bool(screen.field("minutes")):
            await screen.submit(minutes="approved")
        await screen.go_to("For ratification")
        for _ in range(2):
            await screen.submit(ratification="Ratified without a count")
            await self.steps.settle()
        for title in items:
            await screen.go_to(title)
            await screen.put(f"That we agree the {title.lower()}.", "agreed")
            await self.steps.settle()
        await screen.close_meeting(confirmed="yes")
        await self.go_to(self.steps.now() + timedelta(minutes=5))
        if has_minutes:  # The Chair signs the last minutes as approved.
            await self.press(LEAD, "entry.confirm")
        await self.press(SECRETARY, "minutes.send")

    async def play(self) -> None:
        await self.carry_spending("Wound-care clinic", at(11, 27, 18), at(11, 29, 17))
        await self.go_to(at(12, 1, 9))
        await self.type(LEAD, "/quorate new")
        await self.slack.press_view(LEAD, "decision.urgent-vote")
        await self.slack.press_view(LEAD, "open.hours", "chosen")
        await Console(self.slack, LEAD, CHANNEL).submit(
            title="Shared locum list", text="Share it this week.", time="17:00"
        )
        await self.settle()
        await self.vote("Shared locum list", *VOTERS)
        await self.press(PROMPT, "vote.abstain", "Shared locum list", CHANNEL)
        await self.go_to(at(12, 1, 14))
        await self.press(LATE, "vote.for", "Shared locum list")
        await self.go_to(at(12, 1, 17))
        await self.hold_meeting(at(12, 17, 14), ("Winter plan", "Falls pathway", "Patient survey"))
        for title, amount, day in (("Vaccine fridge", "900", 11), ("Foot clinic", "6000", 18)):
            await self.go_to(at(1, day, 9))
            before_month = {reader: self.count_messages(reader) for reader in (PROMPT, LEAD, SECRETARY)}
            await self.start_vote(title, amount, at(1, day + 4, 17))
            await self.carry_spending(title, at(1, day + 3, 18), at(1, day + 4, 17))
        await self.hold_meeting(at(2, 11, 14), ("Spring plan", "Asthma pathway", "Staff survey"))
        await self.go_to(at(2, 18, 9))
        self.month = {reader: self.count_messages(reader) - earlier for reader, earlier in before_month.items()}
        await self.go_to(at(2, 24, 9))

    async def hold_meeting(self, start: datetime, items: tuple[str, ...]) -> None:
        await self.go_to(start - 9 * DAY)
        await self.send_agenda(items)
        await self.go_to(start)
        await self.meet(items)
        self.meetings.append(start.date())

    def count_messages(self, to: str) -> Counter[str]:
        """Count the messages to a person or the channel by the kind that each had on arrival."""
        world = self.slack.stage.world
        messages = (world.channels[to] if to == CHANNEL else world.direct_message(to)).messages.values()
        payloads = ((message.metadata or {}).get("event_payload", {}) for message in messages)
        return Counter(self._get_kind(payload.get("parcel", "")) for payload in payloads)

    def count_emails(self) -> Counter[str]:
        letters = self.steps.workspace.demo.mailbox.letters
        return Counter(self._get_kind(letter["Message-ID"].strip(" <").partition(".")[0]) for letter in letters)

    def _get_kind(self, ident: str) -> str:
        row = self.steps.database.execute("SELECT kind FROM outbox WHERE id = ?", (ident,)).fetchone()
        return str(row["kind"]) if row else "other"


def read_cluster_alone(demo: Demo, read: Any = Demo._read_story) -> dict[str, Any]:
    story = read(demo)
    return {"bodies": story["bodies"][:1], "decision": story["decision"] | {"votes": []}}


async def render_unless_edit(delivery: Delivery, message: Any, *given: Any, render: Any = Delivery._render) -> Any:
    """Skip redraws in Slack. They are most of the work, and never post a message."""
    return None if message.redraw else await render(delivery, message, *given)


async def play_and_count(folder: Path) -> tuple[dict[str, Counter[str]], Quarter]:
    with (
        patch.object(Demo, "_read_story", read_cluster_alone),
        patch.object(Delivery, "_render", render_unless_edit),
    ):
        async with open_checked_workspace(folder, with_email=True) as steps:
            quarter = Quarter(steps)
            await quarter.play()
            readers = (PROMPT, LATE, LEAD, SECRETARY, SIGNATORY, CHANNEL)
            counts = {reader: quarter.count_messages(reader) for reader in readers}
            return {EMAIL: quarter.count_emails(), **counts}, quarter


def test_three_months_send_few_messages_and_every_request_arrives(tmp_path):
    counts, quarter = run_repeatably(0, play_and_count(tmp_path))
    month, lines = quarter.month, [line for line in timeline.lines(quarter.slack.stage) if line["what"] == "message"]
    assert list_reminders_of_past_meetings(lines, quarter.meetings) == []
    for reader, most in ((PROMPT, 5), (LEAD, 11), (SECRETARY, 10)):
        assert 0 < month[reader].total() <= most, (reader, month[reader])
    for reader, most in ((PROMPT, 12), (LATE, 13), (LEAD, 29), (SECRETARY, 18), (EMAIL, 22)):
        assert counts[reader].total() <= most, (reader, counts[reader])

    # A member is asked for each vote, and for each meeting to declare, to check their record and to check the minutes.
    member = Counter({"reminder": 4, "meeting-tomorrow": 2, "write-up-receipt": 2, "minutes-draft": 2, "agenda": 2})
    chair = Counter({"agenda-asked": 2, "ratification-notice": 2, "write-up-request": 1})
    requests = {
        PROMPT: member,
        LATE: member + Counter(reminder=1),  # The urgent vote's last call finds them yet to vote.
        LEAD: member + chair - Counter(agenda=2),  # Each agenda replaces the request to agree it.
        EMAIL: member + Counter({"reminder": 1, "result-notice": 4, "meeting-over": 2}),
        SECRETARY: Counter({"ratification-prompt": 2, "minutes-ready": 2}),
        SIGNATORY: Counter({"signature-request": 3}),
        CHANNEL: Counter({"card": 4, "result": 4, "agenda": 2, "meeting-over": 2}),
    }
    assert {reader: missing for reader in requests if (missing := requests[reader] - counts[reader])} == {}

    assert counts[PROMPT] == member
    assert counts[LEAD]["ratification-prompt"] == 0  # The notice offers to run the meeting when it is due to start.
    assert (counts[LEAD]["ratification-notice"], counts[LEAD]["chair-handed"]) == (2, 0)
    assert (counts[SECRETARY]["result-notice"], counts[SECRETARY]["other"]) == (4, 0)  # A file is "other".
    assert (counts[EMAIL]["result-notice"], counts[EMAIL]["minutes-approved"], counts[CHANNEL]["agenda"]) == (4, 0, 2)
