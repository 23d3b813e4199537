"""Take each step of a story with the services that the forms and buttons use. A step that is refused did not happen."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from datetime import timedelta

from bot.jobs.periodic import sweep
from bot.rules.facts.findings import Refusal, Waiting
from bot.rules.facts.record import Channel, Choice
from bot.services.checks.fields import FieldErrors
from bot.services.console.commands import FinishItem, finish_item
from bot.services.corrections.confirming import DropCorrection, drop_correction
from bot.services.decisions.objections import WithdrawObjection, withdraw_objection
from bot.services.meetings.absences import EndUncoveredAbsence, end_uncovered_absence
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.motions import record_show_of_hands
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from bot.services.results.disputes import is_in_force
from bot.services.results.status import read_status
from bot.services.votes.show_of_hands import HandsEntered, HandsQuery, RecordHands, find_show_of_hands
from storage.facts.record_corrections import CorrectionState
from tests.stop_spending.stories import Step, Story
from tests.support.services.alternates.naming import answer, name
from tests.support.services.bodies.budgets import enters
from tests.support.services.corrections.correcting import confirm, draft, save, voted
from tests.support.services.meeting_world import LEAD, add, put
from tests.support.services.meetings.following import ratifies, signs
from tests.support.services.participation.deputies import record
from tests.support.services.reminded import cancel_first_meeting
from tests.support.services.votes.recording import objects, takes_down
from tests.support.services.votes.urgent import URGENT, withdraws
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, SECRETARY, World

NINTH, AGAINST = SEATS[8], SEATS[9]
"""Nine vote For, so everything turns on the ninth, whose vote the secretary records."""
RESCINDING = {"title": "Rescind the boiler", "text": "That the boiler is rescinded.", "amount": "", "rescinds": True}


class RefusedError(Exception):
    pass


@dataclass
class Player:
    world: World
    story: Story
    check: Callable[[], Awaitable[None]]
    decisions: list[str] = field(default_factory=list)
    """Every decision that has closed, oldest first."""
    spending: list[str] = field(default_factory=list)
    open_vote: str = ""
    motion: tuple[str, str] | None = None
    """The latest meeting with a motion, and that motion."""
    corrected: tuple[str, str] | None = None
    is_lead_away: bool = False

    @property
    def chair(self) -> str:
        return COLLEAGUE if self.is_lead_away else LEAD

    async def set_up(self) -> None:
        await enters(self.world)
        await cancel_first_meeting(self.world)
        for person, notices in self.story.notices.items():
            await self.world.do(choose_notices, ChooseNotices, person, notices=notices)
        if self.story.has_deputy:
            await answer(self.world, await name(self.world, by="lead", scope="named"))

    async def take(self, step: Step) -> None:
        self.world.now += timedelta(minutes=10)
        await STEPS[step](self)

    async def act(self, action):
        """Do one thing, and then check everything."""
        response = await action
        if isinstance(response, Refusal | FieldErrors):
            raise RefusedError(response)
        await self.check()
        return response

    def get_latest(self, among: list[str]) -> str:
        if not among:
            raise RefusedError("There is no such decision.")
        return among[-1]

    def _fill_in(self, *, rescinds: bool) -> dict:
        secrecy = {"confidential": "A tender"} if self.story.is_confidential else {}
        if rescinds:
            return {**RESCINDING, "decision_class": "ordinary", **secrecy}
        cost = 6000 + 1000 * len(self.spending)
        words = {"title": "A new boiler", "text": f"That we spend £{cost} on a boiler."}
        return {**words, "decision_class": "financial", "amount": str(cost), **secrecy}

    async def start_vote(self, *, rescinds: bool = False) -> None:
        if self.open_vote:
            raise RefusedError("One vote at a time is enough.")
        after = self.get_latest(self.spending) if rescinds or self.spending else ""
        date = (self.world.now + timedelta(days=6)).date().isoformat()
        opening = self.world.open(self.chair, after=after, date=date, **self._fill_in(rescinds=rescinds))
        self.open_vote = (await self.act(opening)).decision

    async def close_vote(self, choice: Choice) -> None:
        vote, world = self.get_latest([self.open_vote] if self.open_vote else []), self.world
        self.open_vote = ""
        for voter in (self.chair, *SEATS[1:8]):
            await world.vote(vote, voter, choice)
        await takes_down(world, vote, NINTH, choice)
        decision = await world.look(lambda tx: tx.decision(vote))
        self._add(vote, rescinds=decision.rescinds)
        await self.act(world.close(vote, max(world.now, decision.closes_at)))

    def _add(self, decision: str, *, rescinds: bool) -> None:
        self.decisions.append(decision)
        if not rescinds:
            self.spending.append(decision)

    async def take_action(self) -> None:
        after = self.spending[-1] if self.spending else ""
        action = await self.world.open(after=after, **URGENT, **self._fill_in(rescinds=False))
        if not hasattr(action, "decision"):
            raise RefusedError(action)
        self._add(action.decision, rescinds=False)
        await self.check()

    async def withdraw_action(self) -> None:
        channels = await self.world.look(lambda tx: {ident: tx.decision(ident).channel for ident in self.spending})
        actions = [ident for ident, channel in channels.items() if channel is Channel.URGENT]
        await self.act(withdraws(self.world, self.get_latest(actions)))

    async def meet(self, business: Callable[[str], Awaitable[None]]) -> None:
        """Hold a meeting tomorrow, at which ten are present."""
        world, earlier = self.world, await self._list_meetings()
        if self.is_lead_away and not self.story.has_deputy:
            raise RefusedError("The meeting would have no quorum.")
        held = (world.now + timedelta(days=1)).replace(hour=14, minute=0, second=0, microsecond=0)
        await world.meets(held)
        (meeting,) = await self._list_meetings() - earlier
        await sweep(world.store)
        world.now = held
        await self.act(world.do(begin, Begin, self.chair, meeting=meeting))
        await world.do(
            note_others, NoteOthers, self.chair, meeting=meeting, seats=dict.fromkeys(SEATS[1:10], "present")
        )
        try:
            await business(meeting)
        finally:
            await self.act(world.do(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True))

    async def _list_meetings(self) -> set[str]:
        return {meeting.id for meeting in await self.world.look(lambda tx: tx.meetings(self.world.body))}

    async def carry_motion(self, *, rescinds: bool = False) -> None:
        in_force = await self.world.look(lambda tx: [key for key in self.spending if is_in_force(tx, tx.decision(key))])
        replaces = self.get_latest(in_force) if rescinds or in_force else ""
        form = self._fill_in(rescinds=rescinds)
        secrecy = {"confidential": form.pop("confidential")} if self.story.is_confidential else {}

        async def business(meeting: str) -> None:
            world = self.world
            item = (await self.act(add(world, meeting, SECRETARY, form["title"], if_asked="same", **secrecy))).item
            putting = put(world, meeting, SECRETARY, item, replaces=replaces, if_asked="replaces", **form)
            motion = (await self.act(putting)).decision
            self._add(motion, rescinds=rescinds)
            self.motion = meeting, motion
            listed = await world.ask(find_show_of_hands, HandsQuery, SECRETARY, decision=motion)
            hands = {"most": "for", "exceptions": {"against": (AGAINST,)}, "names_shown": True}
            facts = {"entered": HandsEntered(fingerprint=listed.fingerprint, **hands), "closes_for_chair": True}
            await self.act(world.do(record_show_of_hands, RecordHands, SECRETARY, decision=motion, **facts))
            await world.do(finish_item, FinishItem, SECRETARY, item=item)

        await self.meet(business)

    async def answer_ratification(self, *, ratified: bool) -> None:
        steps = await self.world.look(
            lambda tx: {key: read_status(tx, tx.decision(key)).steps for key in self.decisions}
        )
        decision = self.get_latest([ident for ident in steps if Waiting.RATIFICATION in steps[ident]])
        against = () if ratified else SEATS[:10]
        await self.meet(
            lambda _: self.act(ratifies(self.world, decision, self.chair, ratified=ratified, against=against))
        )

    async def answer_signature(self, *, signed: bool) -> None:
        await self.act(signs(self.world, self.get_latest(self.spending), signed=signed, reason="There are no quotes."))

    async def object(self) -> None:
        await self.act(objects(self.world, self.get_latest(self.decisions), NINTH))

    async def withdraw_objection(self) -> None:
        objected = await self.world.look(
            lambda tx: [ident for ident in self.decisions if any(vote.disowned for vote in tx.recorded_votes(ident))]
        )
        decision = self.get_latest(objected)
        await self.act(self.world.do(withdraw_objection, WithdrawObjection, PEOPLE[NINTH], decision=decision))

    async def correct(self) -> None:
        meeting, motion = self.corrected = self.get_latest([self.motion] if self.motion else [])
        votes = await self.world.look(lambda tx: {ballot.seat: ballot.choice for ballot in tx.ballots(motion)})
        other = "against" if votes.get(NINTH) is Choice.FOR else "for"
        await self.act(draft(self.world, meeting, voted(motion, **{NINTH: other})))
        await self.act(save(self.world, meeting))

    async def answer_correction(self, *, is_correct: bool) -> None:
        meeting, _ = self.get_latest([self.corrected] if self.corrected else [])
        waiting = await self.world.look(lambda tx: tx.record_corrections(meeting, CorrectionState.WAITING))
        correction = self.get_latest([row.id for row in waiting])
        by = PEOPLE[NINTH] if self.is_lead_away else LEAD
        if is_correct:
            await self.act(confirm(self.world, meeting, by))
        else:
            await self.act(self.world.do(drop_correction, DropCorrection, by, correction=correction))

    async def fall_ill(self) -> None:
        if self.is_lead_away:
            raise RefusedError("She is away already.")
        self.is_lead_away = True
        await self.act(record(self.world, member=LEAD))

    async def come_back(self) -> None:
        world = self.world
        absence = self.get_latest(await world.look(lambda tx: [row.id for row in tx.absences(world.body)]))
        if not self.is_lead_away:
            raise RefusedError("She is at work already.")
        self.is_lead_away = False
        await self.act(
            world.do(end_uncovered_absence, EndUncoveredAbsence, LEAD, body=world.body, report=absence, meetings=())
        )


STEPS = {
    Step.VOTE: Player.start_vote,
    Step.RESCISSION: lambda player: player.start_vote(rescinds=True),
    Step.CARRY: lambda player: player.close_vote(Choice.FOR),
    Step.DEFEAT: lambda player: player.close_vote(Choice.AGAINST),
    Step.ACTION: Player.take_action,
    Step.WITHDRAW_ACTION: Player.withdraw_action,
    Step.MOTION: Player.carry_motion,
    Step.RESCINDING_MOTION: lambda player: player.carry_motion(rescinds=True),
    Step.RATIFY: lambda player: player.answer_ratification(ratified=True),
    Step.REFUSE: lambda player: player.answer_ratification(ratified=False),
    Step.SIGN: lambda player: player.answer_signature(signed=True),
    Step.DECLINE: lambda player: player.answer_signature(signed=False),
    Step.OBJECT: Player.object,
    Step.WITHDRAW_OBJECTION: Player.withdraw_objection,
    Step.CORRECT: Player.correct,
    Step.CONFIRM: lambda player: player.answer_correction(is_correct=True),
    Step.REJECT: lambda player: player.answer_correction(is_correct=False),
    Step.FALL_ILL: Player.fall_ill,
    Step.COME_BACK: Player.come_back,
}
