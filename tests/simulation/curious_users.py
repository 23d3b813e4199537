"""The explorer's users: every kind of person in one committee. This decides who acts next, and where they start."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import timedelta
from random import Random

from bot.handlers import VERBS
from tests.simulation.checked_steps import CheckedSteps
from tests.simulation.form_filling import OUTSIDERS, FormFiller, choose_early
from tests.simulation.kept_screens import KEPT, show_kept_screen
from tests.simulation.memory import Memory
from tests.simulation.model_committees import CHANNEL, MODELS
from tests.simulation.parts import NEVER
from tests.simulation.screens import Button, list_buttons, list_controls
from tests.simulation.visits import Visit

ERRANDS = {
    "chair": ("open", "open", "open", "new", "new", "urgent", "appoint", "agenda", "ratify", "minutes"),
    "officer": ("appoint", "agenda", "record", "setup", "admin", "minutes", "todo"),
    "member": ("away", "away", "away", "alternate", "proxy", "declare", "declare", "declare", "new", "vote"),
}
"""Commands that create business, or people who are away, are ruled out, have left or have not started."""
MAX_RETRACES = 3
MAX_WAIT = timedelta(days=60)
"""If the next meeting is further off than this, someone calls another."""
_WITHOUT_PART = ("left", "left", "not started", "future deputy", "former deputy", "ruled out", "outsider")
_AGREEMENTS = {"vote.for", "consensus.agree", "petition.join"}
_CHAIRS = {"cluster": "seat:lead", "pcpg": "seat:director-of-public-health", "pmg": "seat:chief-operating-officer"}
_CHAIRS |= dict.fromkeys(MODELS, "seat:chair")


class CuriousUsers:
    def __init__(self, steps: CheckedSteps, dice: Random, committee: str, memory: Memory) -> None:
        self.steps, self.dice, self.memory, self.committee = steps, dice, memory, committee
        self.body, self.channel = (
            steps.parts.bodies[committee],
            CHANNEL if committee in MODELS else f"C0{committee.upper()}",
        )
        people = steps.slack.world.people
        self.people = {key for key, person in people.items() if person.kind not in {"bot", "deactivated", "stranger"}}
        self._forms = FormFiller(steps, dice, memory, self.list_members)
        self._answered = set(steps.requests)

    def list_members(self) -> list[str]:
        """Return the members who use Slack, with the Chair first."""
        posts = sorted(self.steps.parts.list_posts(self.body), key=lambda post: post.place != _CHAIRS[self.committee])
        return [post.person for post in posts if post.place.startswith("seat:") and post.person in self.people]

    def visit(self, person: str, channel: str = "") -> Visit:
        kind = self._map_kinds().get(person, "outsider")
        if kind == "left":  # What they could still do depends on the role that they had.
            kind = f"left {person}"
        return Visit(self.steps, self.dice, self.memory, self._forms, person, kind, channel or self.channel)

    async def act(self, progress: float) -> None:
        """Move the clock, or have someone make a visit. `progress` is the share of the sequence that is over."""
        weights = {
            self._press_untried: 30,
            self._retrace_route: 25,
            self._answer_request: 30,
            self._run_errand: 30 if progress < 0.25 else 12,
            self._type_command: 10,
            self._browse: 15,
            self._browse_without_part: 18,
            self._use_kept_screen: 4,
            self._answer_together: 1.5,
            self._pass_time: 0 if progress < 0.25 else 3,
            self._hold_meeting: 0 if progress < 0.4 else 2.5,
        }
        await self.dice.choices(list(weights), list(weights.values()))[0]()
        if self.dice.random() < 0.25:
            await self.steps.run_jobs()

    def _map_kinds(self) -> dict[str, str]:
        kinds = dict.fromkeys(OUTSIDERS, "outsider") | self.steps.parts.map_kinds(self.body)
        return kinds | {self.list_members()[0]: "chair"}

    def choose_person(self, kind: str = "", among: Sequence[str] = ()) -> str:
        """Choose a kind of person, unless one is given, and then someone of that kind."""
        if kind == "member":
            return choose_early(self.dice, self.list_members()[self.dice.random() < 0.7 :])
        groups = defaultdict(list)
        for person, own_kind in self._map_kinds().items():
            if person in self.people and (not among or person in among):
                groups[own_kind].append(person)
        if not groups:
            return next(person for person in among if person in self.people)
        if kind not in groups:
            kind = self.dice.choices(list(groups), [1 if key in {"outsider", "attendee"} else 3 for key in groups])[0]
        return choose_early(self.dice, sorted(groups[kind], key=lambda person: person != "U0SECRETARY"))

    async def _pass_time(self) -> None:
        await self.steps.pass_time(timedelta(hours=self.dice.choice((1, 24, 24, 72, 168))))

    async def _hold_meeting(self) -> None:
        now, meetings = self.steps.now(), [m for m in self.steps.parts.meetings.values() if m.body == self.body]
        ahead = [m.begins for m in meetings if m.ends == NEVER or (not m.ends and m.begins > now - timedelta(hours=6))]
        ahead = [begins for begins in ahead if begins < now + MAX_WAIT]
        if ahead and min(ahead) > now:
            await self.steps.pass_time(min(ahead) - now)
        visit = self.visit(self.choose_person(self.dice.choice(("chair", "chair", "officer"))))
        await visit.type("/quorate run" if ahead else "/quorate meeting new")
        await visit.follow(detours=0.15)

    async def _press_untried(self) -> None:
        buttons = [button for button in self.steps.screens.list_sent_buttons() if not self.memory.tried[button.goal]]
        if buttons:
            await self._press([button for button in buttons if not self.memory.tried[button.name]] or buttons)

    async def _press(self, buttons: list[Button], weights: list[float] | None = None) -> None:
        button = self.dice.choices(buttons, weights)[0]
        visit = self.visit(self.choose_person(self.dice.choice(("chair", "")), button.screen.readers))
        await visit.use(button)
        await visit.follow(detours=0.15)

    async def _retrace_route(self) -> None:
        routes, tried = self.memory.routes, self.memory.tried
        goals = [goal for goal, route in routes.items() if route.person in self.people]
        new = [goal for goal in goals if not tried[routes[goal].name]]
        if goals:
            goal = (
                new[-1] if new else min(goals, key=lambda goal: (tried[routes[goal].moves[-1][0]], self.dice.random()))
            )
            route = routes.pop(goal)
            tried[f"route to {goal}"] += 1
            if tried[f"route to {goal}"] <= MAX_RETRACES:
                visit = self.visit(route.person, route.channel)
                await visit.retrace(route)
                await visit.follow()

    async def _answer_request(self) -> None:
        if unanswered := [key for key in self.steps.requests if key not in self._answered]:
            key = min(reversed(unanswered), key=lambda key: self.memory.tried[key[0]])
            self._answered.add(key)
            sent = {button.screen[:2] for button in self.steps.requests[key]}
            if buttons := [button for button in self.steps.screens.list_sent_buttons() if button.screen[:2] in sent]:
                await self._press(buttons, [5 if button.is_primary else 1 for button in buttons])

    async def _answer_together(self) -> None:
        """Have the members all agree with one of the latest cards, or else split evenly."""
        cards = [
            screen[:2]
            for screen in self.steps.screens.list_messages()
            if screen.place == self.channel
            and not screen.is_private
            and any(button.name in _AGREEMENTS for button in list_buttons(screen))
        ]
        card, sides = cards and choose_early(self.dice, cards[::-1]), self.dice.choice((1, 1, 2))
        for index, person in enumerate(self.list_members()):
            buttons = list_buttons(*(s for s in self.steps.screens.list_messages(person) if s[:2] == card))
            if len(buttons) >= sides:
                await self.steps.press(person, buttons[index % sides])
                await self.visit(person).finish(())

    async def _run_errand(self) -> None:
        kind = self.dice.choices(list(ERRANDS), [len(verbs) for verbs in ERRANDS.values()])[0]
        visit = self.visit(self.choose_person(kind))
        await visit.type(f"/quorate {self.dice.choice(ERRANDS[kind])}")
        await visit.follow(detours=0.2)

    async def _type_command(self) -> None:
        visit, tried = self.visit(self.choose_person(self.dice.choice(("chair", "officer", "")))), self.memory.tried
        verb = min(VERBS, key=lambda verb: (tried[f"{visit.kind} /{verb}"], tried[f"/{verb}"], self.dice.random()))
        tried.update((f"{visit.kind} /{verb}", f"/{verb}"))
        await visit.type(f"/quorate {verb}")
        await visit.follow()

    async def _use_kept_screen(self) -> None:
        """Use an old screen. One that still has untried controls keeps its turn."""
        visit, tried = self.visit(self.choose_person(self.dice.choice(("chair", "member", "")))), self.memory.tried
        index = min(range(len(KEPT)), key=lambda index: (tried[f"kept {index}"], self.dice.random()))
        if screen := show_kept_screen(self.steps, self.dice, self.body, visit.person, KEPT[index]):
            await visit.use(visit.choose(list_controls(screen)))
            tried[f"kept {index}"] += all(tried[control.name] for control in list_controls(screen))
            await visit.follow()

    async def _browse_without_part(self) -> None:
        """Have someone who should be refused make several visits, which are mostly short."""
        present = set(self._map_kinds().values())
        kind = self.dice.choice([kind for kind in _WITHOUT_PART if kind in present] or [""])
        for _ in range(5):
            await self._browse(kind)

    async def _browse(self, kind: str = "") -> None:
        visit = self.visit(self.choose_person(kind))
        buttons = [button for button in self.steps.screens.list_sent_buttons() if visit.person in button.screen.readers]
        if buttons and self.dice.random() < (0.9 if kind else 0.7):
            await visit.use(visit.choose(buttons))
        else:
            await visit.open_home()
        await visit.follow()
