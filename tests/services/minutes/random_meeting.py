"""Play a random meeting, and keep a separate record of what happened for the documents to be checked against."""

from dataclasses import dataclass, field
from datetime import timedelta
from random import Random

from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import GiveStandingProxy, NameAlternate, give_standing_proxy, name_alternate
from bot.services.checks.fields import FieldErrors
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.meetings.attendance import NoteOthers, note_others
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.ratification import Ratify, ratify
from bot.services.meetings.running import (
    CloseMeeting,
    NobodyDeclares,
    SettleItem,
    close_meeting,
    nobody_declares,
    settle_item,
)
from bot.services.minutes.actions import AddAction, add_action
from storage.facts import ItemKind, ItemState, PresenceState
from tests.support.services.deciding import with_casting_vote
from tests.support.services.meeting_world import HELD, LEAD, called, close, here, look, put
from tests.support.services.world import ATTENDING, COLLEAGUE, PEOPLE, SEATS, SECRETARY
from tests.support.waiting import LoopLimit

BUDGET = 100_000
SECRET = "Okapi"
"""A word that is in every confidential text, and in no other."""
HABITS = ("late", "early", "mistaken", "apologies", "absent", "deputy", "proxy")
RULINGS = (Ruling.TAKE_PART, Ruling.SPEAK, Ruling.WITHDRAW)


@dataclass
class Motion:
    """`result` is carried, lost, noted, ratified, refused or unanswered."""

    decision: str
    number: int
    text: str
    pounds: int
    result: str
    is_secret: bool = False
    votes: tuple[int, int, int] | None = None
    casting: bool = False
    by_proxy: bool = False


@dataclass
class Interest:
    seat: str
    number: int
    kind: str
    nature: str
    ruling: Ruling
    is_secret: bool


@dataclass
class Played:
    meeting: str = ""
    habits: dict[str, str] = field(default_factory=dict)
    """The seat of the member who does each of `HABITS`, if one does."""
    turning_point: int = 0
    """The number of the item after which the late member arrives and the early one leaves."""
    motions: list[Motion] = field(default_factory=list)
    interests: list[Interest] = field(default_factory=list)
    actions: list[tuple[str, bool]] = field(default_factory=list)
    """The text of each action, and whether it is confidential."""


def succeed(result):
    assert not isinstance(result, Refusal | FieldErrors), result
    return result


class Player:
    def __init__(self, world, seed):
        self.world, self.random, self.played = world, Random(seed), Played()
        self.room = {}
        self.proxy_choice = self.random.choice((Choice.FOR, Choice.AGAINST))
        self.earlier = {}

    async def do(self, service, command, by, **facts):
        self.world.now += timedelta(seconds=20)
        return succeed(await self.world.do(service, command, by, **facts))

    async def play(self):
        await self.prepare()
        await self.start()
        played, has_turned = self.played, False
        limit = LoopLimit()
        while (item := (brief := await look(self.world, played.meeting, SECRETARY)).current) is not None:
            limit.count_turn()
            number = next(number for number, entry in brief.agenda if entry is item)
            await self.take(number, item.item)
            if item.item.title and item.item.kind is ItemKind.MATTER and not has_turned:
                has_turned, played.turning_point = True, number
                await self.come_and_go()
        await self.do(close_meeting, CloseMeeting, LEAD, meeting=played.meeting, confirmed=True)
        return played

    async def prepare(self):
        world, random, played = await with_casting_vote(self.world), self.random, self.played
        year = {"name": "Main fund", "source": "Board", "begins": "2026-04-01", "ends": "2027-03-31"}
        await self.do(enter_budget, EnterBudget, LEAD, body=world.body, amount=str(BUDGET), **year)
        titles = ["Falls service", "Winter plan", "Flu clinics", f"{SECRET} contract"]
        played.meeting = await called(world, kind="ordinary", matters="\n".join(titles))
        (secret,) = (entry.item for entry in (await look(world, played.meeting)).items if SECRET in entry.item.title)
        await self.do(keep_confidential, KeepConfidential, LEAD, item=secret.id, reason="commercially sensitive")
        played.habits = dict(zip(random.sample(HABITS, 5), random.sample(SEATS[1:], 5), strict=True))
        await self.decide_beforehand()
        await self.arrange_cover()

    async def decide_beforehand(self):
        """Take a chair's action for the meeting to note, and two votes for it to ratify."""
        for index in range(3):
            pounds, text = self.random.randrange(100, 999), f"To hire machine {index}."
            facts = {"title": ("Generator", "Fridge", "Van")[index], "text": text, "amount": str(pounds)}
            facts |= {} if index else {"channel": Channel.URGENT, "reason": "Power cut", "date": "", "time": ""}
            self.earlier[await self.world.opened(**facts, if_asked="different")] = (text, pounds)
        remote = list(self.earlier)[1:]
        for decision in remote:
            await self.world.votes(decision, SEATS[:10])
        for decision in remote:
            await self.world.close(decision)

    async def arrange_cover(self):
        habits, scope = (
            self.played.habits,
            {"body": self.world.body, "scope": "meeting", "meeting": self.played.meeting},
        )
        if seat := habits.get("deputy"):
            named = await self.do(name_alternate, NameAlternate, PEOPLE[seat], person=COLLEAGUE, **scope)
            await self.do(answer_mandate, AnswerMandate, COLLEAGUE, mandate=named.mandate, accept=True)
        if seat := habits.get("proxy"):
            facts = {"holder_person": LEAD, "instruction": self.proxy_choice, **scope}
            proxy = await self.do(give_standing_proxy, GiveStandingProxy, PEOPLE[seat], **facts)
            await self.do(answer_mandate, AnswerMandate, LEAD, mandate=proxy.mandate, accept=True)
        for seat in filter(None, map(habits.get, ("apologies", "proxy"))):
            succeed(await here(self.world, self.played.meeting, seat, PresenceState.APOLOGIES))

    async def start(self):
        """Tick everyone and then untick those who are not there, as the attendance form invites."""
        habits, meeting = self.played.habits, self.played.meeting
        self.world.now = HELD
        await self.do(begin, Begin, LEAD, meeting=meeting)
        away = {seat for habit, seat in habits.items() if habit != "early"}
        self.room = {seat: PEOPLE[seat] for seat in SEATS if seat not in away}
        if "mistaken" in habits:
            ticked = [
                seat for seat in SEATS if seat in self.room or seat in map(habits.get, ("mistaken", "late", "absent"))
            ]
            await self.do(
                note_others,
                NoteOthers,
                SECRETARY,
                meeting=meeting,
                seats=dict.fromkeys([*ticked, *ATTENDING], "present"),
            )
            unticked = [*ATTENDING, *filter(None, map(habits.get, ("mistaken", "late", "absent")))]
            await self.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats=dict.fromkeys(unticked, "left"))
        else:
            await self.do(
                note_others, NoteOthers, SECRETARY, meeting=meeting, seats=dict.fromkeys(self.room, "present")
            )
        if seat := habits.get("deputy"):
            succeed(await here(self.world, meeting, COLLEAGUE))
            self.room[seat] = COLLEAGUE

    async def come_and_go(self):
        habits, meeting = self.played.habits, self.played.meeting
        if seat := habits.get("late"):
            await self.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={seat: "present"})
            self.room[seat] = PEOPLE[seat]
        if seat := habits.get("early"):
            by_self = self.random.random() < 0.5
            if by_self:
                succeed(await here(self.world, meeting, seat, PresenceState.LEFT))
            else:
                await self.do(note_others, NoteOthers, SECRETARY, meeting=meeting, seats={seat: "left"})
            del self.room[seat]

    async def take(self, number, item):
        if item.kind is ItemKind.DECLARATIONS:
            await self.do(nobody_declares, NobodyDeclares, LEAD, meeting=item.meeting)
            return
        if item.kind is ItemKind.RATIFICATION:
            await self.answer_ratification(number, item)
        elif item.kind is ItemKind.NOTING:
            self.played.motions.append(Motion(item.decision, number, *self.earlier[item.decision], "noted"))
        elif item.kind is ItemKind.MATTER and item.title:
            await self.discuss(number, item)
        if (await look(self.world, item.meeting)).sitting.item == item.id:
            note = f"{SECRET} was discussed." if item.confidential else ""
            await self.do(settle_item, SettleItem, LEAD, item=item.id, outcome=ItemState.DONE, note=note)

    async def answer_ratification(self, number, item):
        result = self.random.choice(("ratified", "refused", "unanswered"))
        in_favour = len(self.room) + ("proxy" in self.played.habits and self.proxy_choice == "for")
        if result == "ratified" and in_favour < 9:  # Spending needs 75% of the twelve members (clause 3.2.4).
            result = "unanswered"
        if result != "unanswered":
            against = tuple(self.room)[1:] if result == "refused" else ()
            facts = {"ratified": result == "ratified", "present": tuple(self.room), "against": against}
            await self.do(ratify, Ratify, LEAD, decision=item.decision, **facts)
        text, pounds = self.earlier[item.decision]
        self.played.motions.append(Motion(item.decision, number, text, pounds, result))

    async def discuss(self, number, item):
        random, is_secret = self.random, item.confidential is not None
        word, voters = SECRET if is_secret else "Public", dict(self.room)
        if random.random() < 0.6:
            seat = random.choice([seat for seat, who in voters.items() if who not in (LEAD, COLLEAGUE)])
            kind, ruling = random.choice(("financial", "personal", "indirect")), random.choice(RULINGS)
            nature = f"{word} trustee {number}"
            declared = await self.do(
                declare_on_item, DeclareOnItem, PEOPLE[seat], item=item.id, kind=kind, nature=nature
            )
            await self.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=ruling)
            self.played.interests.append(Interest(seat, number, kind, nature, ruling, is_secret))
            if ruling.recuses:
                del voters[seat]
        await self.move(number, item, voters)
        for index in range(random.randrange(3)):
            words = f"Write {word} letter {number}.{index}"
            await self.do(add_action, AddAction, LEAD, meeting=item.meeting, item=item.id, words=words, owner=LEAD)
            self.played.actions.append((words, is_secret))

    async def move(self, number, item, voters):
        random, is_secret = self.random, item.confidential is not None
        way = random.choice(("consensus", "vote", "tie", "spending", "spending"))
        if way == "consensus" and "proxy" in self.played.habits and self.proxy_choice is Choice.AGAINST:
            way = "vote"
        pounds, text = random.randrange(1000, 9999) if way == "spending" else 0, f"To do the {item.title} well."
        facts = {"title": item.title, "text": text, "consensus": "agreed" if way == "consensus" else "vote"}
        facts |= {"decision_class": "financial", "amount": str(pounds)} if pounds else {}
        decision = succeed(await put(self.world, item.meeting, item=item.id, **facts)).decision
        motion = Motion(decision, number, text, pounds, "carried", is_secret)
        self.played.motions.append(motion)
        if way == "consensus":
            return
        motion.by_proxy = "proxy" in self.played.habits
        choices = [self.proxy_choice] if motion.by_proxy else []
        for index, who in enumerate(voters.values(), 1):
            choices.append(self.choose(way, choices, is_last=index == len(voters)))
            succeed(await self.world.vote(decision, who, choices[-1]))
        in_favour, against, _ = motion.votes = tuple(map(choices.count, (Choice.FOR, Choice.AGAINST, Choice.ABSTAIN)))
        if (await self.world.brief(decision, LEAD)).outcome is None:
            succeed(await close(self.world, decision))
        if pounds:
            motion.result = "carried" if in_favour >= 9 else "lost"  # Three quarters of 11 or 12 members.
        elif in_favour == against:
            motion.casting, choice = True, random.choice((Choice.FOR, Choice.AGAINST))
            await self.do(give_casting_vote, GiveCastingVote, LEAD, decision=decision, choice=choice)
            motion.result = "carried" if choice is Choice.FOR else "lost"
        else:
            motion.result = "carried" if in_favour > against else "lost"

    def choose(self, way, earlier, *, is_last):
        lead = earlier.count(Choice.FOR) - earlier.count(Choice.AGAINST)
        if way == "tie":
            return Choice.AGAINST if lead > 0 else Choice.ABSTAIN if is_last and not lead else Choice.FOR
        weights = (30, 1, 1) if way == "spending" else (5, 3, 1)
        return self.random.choices((Choice.FOR, Choice.AGAINST, Choice.ABSTAIN), weights)[0]
