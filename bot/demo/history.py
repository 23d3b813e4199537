"""Act for the demo's sample people through the real services, and play their past on a clock that is set back."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime, time, timedelta
from typing import Any
from zoneinfo import ZoneInfo

from bot.handlers.core.meeting_answers import send_and_store
from bot.rules.days.dates import is_working
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.runtime.clock import Clock
from bot.services.agenda.adding_items import AddItem, AgreeAgenda, add_item, agree_agenda
from bot.services.alternates.nominations import AnswerNomination, answer_nomination
from bot.services.checks.fields import FieldErrors
from bot.services.console.starting import StartMeeting, start_meeting
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.decisions.closing import CloseDecision, close_decision
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.decisions.signature import Sign, sign
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from bot.services.duties.tasks import to_be_said
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.closing_votes import CloseVote, close_vote
from bot.services.meetings.motions import PutDecision, put_decision
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import (
    CloseMeeting,
    NobodyDeclares,
    SettleItem,
    TakeItem,
    close_meeting,
    nobody_declares,
    settle_item,
    take_item,
)
from bot.services.minutes.minutes import SendMinutes
from bot.services.participants.meeting_roles import open_at
from bot.services.results.earlier_matters import DIFFERENT, FIELD_PREFIX
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.terms.countries import bank_holidays
from storage.facts import Act, ItemKind, ItemState, SittingState
from storage.store import Store
from storage.transaction import Transaction

ZONE = ZoneInfo("Europe/London")
SECRETARY = "U0SECRETARY"

MORNING = time(9, 30)
BATCH_SIZE, LEASE_SECONDS = 200, 30


class RefusedError(Exception):
    """A service refused what a sample person tried to do."""


@dataclass(frozen=True, slots=True)
class _Query:
    act: Act


@dataclass(slots=True)
class Cast:
    """Performs cues such as `{do: sign, by: U0SIGNATORY}`, where `do` names a method and the rest are its arguments.

    A cue applies to the committee, decision, meeting and agenda item that earlier cues chose or created.
    """

    store: Store
    team: str
    clock: Clock
    body: str = ""
    decision: str = ""
    meeting: str = ""
    item: str = ""
    _known_meetings: set[str] | None = field(default=None, init=False)
    """While the visitor is expected to call a meeting, those that were already there."""

    async def perform(self, cue: Mapping[str, Any]) -> None:
        """Raise RefusedError if a service refuses."""
        arguments = dict(cue)
        method: Callable[..., Awaitable[None]] = getattr(self, arguments.pop("do"))
        await method(**arguments)

    async def read[T](self, query: Callable[[Transaction], T]) -> T:
        return await self.store.read(lambda tx, _query: query(tx), _Query(self._make_act("")))

    async def choose_committee(self, key: str) -> None:
        self.body = next(body.id for body in await self.store.bodies() if body.key == key)
        self.decision = self.meeting = self.item = ""
        self._known_meetings = None

    async def enter_budget(self, days: int, **budget: str) -> None:
        """Enter a budget for whole financial years, enough of them to cover the next `days` days."""
        first, last = (day.year - (day < date(day.year, 4, 1)) for day in (self._get_day(), self._get_day(days)))
        period = {"begins": f"{first}-04-01", "ends": f"{last + 1}-03-31"}
        await self._run(enter_budget, EnterBudget, SECRETARY, body=self.body, **period, **budget)

    async def start_vote(self, by: str, days: int, **proposal: str) -> None:
        deadline = {"date": find_working_day(self._get_day(days)).isoformat(), "time": "17:00"}
        fields = {"body": self.body, "can_ask": False, **deadline, **_classify(proposal)}
        self.decision = (await self._run(open_decision, OpenDecision, by, **fields)).decision

    async def vote(self, choice: str, by: Sequence[str], decision: str = "") -> None:
        """Cast votes for these people. A member who has no Slack account is given by their seat.

        A refusal is ignored, because the visitor may have replaced that member or sent them away.
        """
        holders = await self.read(lambda tx: tx.holders(self.body))
        acts = [self._make_act(holders.get(voter) or voter) for voter in by]
        ballots = [CastBallot(act=act, decision=decision or self.decision, choice=Choice(choice)) for act in acts]
        await asyncio.gather(*(self.store.run(cast_ballot, ballot) for ballot in ballots))

    async def reach_deadline(self) -> None:
        """Close the vote as the scheduler would. Only the history needs this, because it runs without the bot."""
        decision = await self.read(lambda tx: tx.decision(self.decision))
        if decision is not None and decision.closes_at is not None:
            self.clock.move_to(decision.closes_at)
        await self._run(close_decision, CloseDecision, "", decision=self.decision)

    async def sign(self, by: str) -> None:
        await self._run(sign, Sign, by, decision=self.decision, signed=True)

    async def accept_as_deputy(self, nomination: str, by: str) -> None:
        await self._run(answer_nomination, AnswerNomination, by, nomination=nomination, accept=True)

    async def call_meeting(self, by: str, days: int, **notice: str) -> None:
        """Call a meeting on the first free working day from `days` ahead. If that is negative, enter a past one."""
        meetings = await self.read(lambda tx: tx.meetings(self.body))
        taken, step = {meeting.held_at.astimezone(ZONE).date() for meeting in meetings}, -1 if days < 0 else 1
        day = find_working_day(self._get_day(days), step)
        while day in taken:
            day = find_working_day(day + timedelta(days=step), step)
        if days < 0:
            notice |= {"notice_date": (day - timedelta(days=14)).isoformat(), "notice_time": "09:00"}
        fields = {"body": self.body, "kind": "ordinary", "date": day.isoformat(), **notice}
        self.meeting = (await self._run(call_meeting, CallMeeting, by, **fields)).meeting

    async def expect_meeting(self) -> None:
        """Apply later cues to the next meeting that the visitor calls."""
        self._known_meetings = {meeting.id for meeting in await self.read(lambda tx: tx.meetings(self.body))}

    async def choose_expected_meeting(self) -> None:
        if self._known_meetings is not None and not self.meeting:
            meetings = await self.read(lambda tx: tx.meetings(self.body))
            self.meeting = next((meeting.id for meeting in meetings if meeting.id not in self._known_meetings), "")

    async def resume_or_enter_meeting(self, by: str, item: str, **notice: str) -> None:
        """Choose the meeting that `/quorate run` would write up. If there is none, enter one that has one item."""

        def find_unfinished(tx: Transaction) -> str:
            over = {row.meeting for row in tx.sittings(self.body) if row.state is SittingState.CLOSED}
            today = self._get_day()
            held = [row for row in tx.meetings(self.body) if row.held_at.astimezone(ZONE).date() <= today]
            return next((meeting.id for meeting in reversed(held) if meeting.id not in over), "")

        self.meeting = await self.read(find_unfinished)
        if not self.meeting:
            await self.call_meeting(by, -1, **notice)
        await self.choose_item(by, item)

    async def choose_item(self, by: str, title: str) -> None:
        """Choose the meeting's first item of new business. If it has none, add one with this title."""
        items = await self.read(lambda tx: tx.items(self.meeting))
        # An item that brings back an earlier decision asks more questions than the tour describes.
        self.item = next((row.id for row in items if row.kind is ItemKind.MATTER and not row.decision), "")
        if not self.item:
            await self.add_item(by, title)

    async def add_item(self, by: str, title: str) -> None:
        self.item = (await self._run(add_item, AddItem, by, meeting=self.meeting, title=title)).item

    async def agree_agenda(self, by: Sequence[str]) -> None:
        for person in by:
            await self._run(agree_agenda, AgreeAgenda, person, meeting=self.meeting)

    async def reach_meeting(self) -> None:
        """Move the history's clock to the start of the meeting."""
        meetings = await self.read(lambda tx: tx.meetings(self.body))
        self.clock.move_to(next(meeting.held_at for meeting in meetings if meeting.id == self.meeting))

    async def start_meeting(self, apologies: Sequence[str] = ()) -> None:
        """Start the meeting with every other member present, and no interests to declare."""
        holders = await self.read(lambda tx: tx.holders(self.body))
        present = tuple(seat for seat, person in holders.items() if person and seat not in apologies)
        attendance = {"present": present, "apologies": tuple(apologies)}
        await self._run(start_meeting, StartMeeting, SECRETARY, meeting=self.meeting, **attendance)
        await self._run(nobody_declares, NobodyDeclares, SECRETARY, meeting=self.meeting)

    async def ratify_all(self) -> None:
        for item in await self.read(lambda tx: tx.items(self.meeting)):
            if item.kind is ItemKind.RATIFICATION:
                await self._let_pass(minutes=10)
                await self._run(ratify, Ratify, SECRETARY, decision=item.decision, ratified=True)

    async def put_motion(self, **motion: str) -> None:
        await self._run(take_item, TakeItem, SECRETARY, item=self.item)
        fields = {"item": self.item, **_classify(motion)}
        self.decision = (await self._run(put_decision, PutDecision, SECRETARY, **fields)).decision

    async def finish_item(self, note: str) -> None:
        await self._let_pass(minutes=30)
        await self._run(settle_item, SettleItem, SECRETARY, item=self.item, outcome=ItemState.DONE, note=note)

    async def close_meeting(self) -> None:
        """Close the committee's running meeting, if it has one, and any vote that is open at it."""
        meeting = await self.read(lambda tx: tx.sitting_now(self.body))
        if meeting is None:
            return
        sitting, votes = await self.read(lambda tx: (tx.sitting(meeting), open_at(tx, meeting)))
        holders = await self.read(lambda tx: tx.holders(self.body))
        chair = (holders.get(sitting.presiding) if sitting else None) or SECRETARY
        for vote in votes:
            await self._run(close_vote, CloseVote, chair, decision=vote.id, asked=True)
        await self._run(close_meeting, CloseMeeting, chair, meeting=meeting, confirmed=True)

    async def send_minutes(self) -> None:
        await self._run(send_and_store, SendMinutes, SECRETARY, meeting=self.meeting)

    async def finish_task(self, by: str, name: str) -> None:
        """Mark this task as done if it has fallen due."""

        def list_due(tx: Transaction) -> list[str]:
            body, now = tx.body(self.body), tx.now()
            tasks = to_be_said(tx, body, now, now) if body else ()
            return [task.key for task in tasks if task.name == name and task.due <= now]

        for key in await self.read(list_due):
            await self._run(say_duty_done, SayDutyDone, by, body=self.body, duty=key)

    async def _let_pass(self, *, minutes: int) -> None:
        self.clock.advance(timedelta(minutes=minutes))
        await self.store.save_demo_offset()

    async def _run(self, service: Callable[..., Any], command: Callable[..., Any], by: str, /, **fields: Any) -> Any:
        result = await self.store.run(service, command(act=self._make_act(by), **fields))
        if isinstance(result, FieldErrors) and all(name.startswith(FIELD_PREFIX) for name in result.errors):
            # A tour that is taken again brings similar business, so the form asks whether it continues the last.
            fields["same_matter"] = {name.removeprefix(FIELD_PREFIX): DIFFERENT for name in result.errors}
            result = await self.store.run(service, command(act=self._make_act(by), **fields))
        if isinstance(result, Refusal | FieldErrors):
            raise RefusedError(f"{command.__name__}: {result}")
        return result

    def _make_act(self, person: str) -> Act:
        return Act(team=self.team, person=person, request="", via="story")

    def _get_day(self, days_ahead: int = 0) -> date:
        return self.clock.now().astimezone(ZONE).date() + timedelta(days=days_ahead)


def _classify(proposal: Mapping[str, str]) -> dict[str, str]:
    return {"decision_class": "financial" if "amount" in proposal else "ordinary", **proposal}


def find_working_day(day: date, step: int = 1) -> date:
    """Return `day` if it is a working day, or else the next one. With a `step` of -1, return the previous one."""
    while not is_working(day, bank_holidays("Wales", day.year)):
        day += timedelta(days=step)
    return day


@dataclass(frozen=True, slots=True)
class History:
    """Days are counted from `today`, so the past is always recent."""

    cast: Cast
    today: date

    def find_day(self, days: int) -> date:
        """Return the last working day on or before the day that is `days` from today."""
        return find_working_day(self.today + timedelta(days=days), -1)

    def travel(self, days: int) -> None:
        clock = self.cast.clock
        clock.offset = datetime.combine(self.find_day(days), MORNING, ZONE) - clock.by()

    async def play(self, events: Sequence[Mapping[str, Any]]) -> None:
        """Perform each cue. One with a `day` waits for that morning, unless a holiday has already taken us past it."""
        for event in events:
            cue, before = dict(event), self.cast.clock.offset
            if "day" in cue:
                self.travel(cue.pop("day"))
                self.cast.clock.offset = max(self.cast.clock.offset, before)
            await self.cast.perform(cue)

    async def discard_messages(self) -> None:
        """Mark the past's messages as sent. Otherwise weeks of old news would arrive now, ahead of the open vote."""
        store, now = self.cast.store, datetime.combine(self.today, time.min, ZONE)
        while messages := await store.claim(BATCH_SIZE, now, LEASE_SECONDS):
            await asyncio.gather(*(store.mark_sent(message, "", "") for message in messages))
