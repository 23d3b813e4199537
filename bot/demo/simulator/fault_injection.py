"""Inject faults into the calls and deliveries between the simulated Slack and the bot.

No fault is on by default. A rule is a mapping, given to `FaultInjector.add` or to `POST /desk/weather`:

    on        "call" (the bot calls Slack; the default), "delivery" (Slack delivers to the bot) or "form" (a user
              submits one of the bot's forms)
    kind      what happens, see below
    method    on call: a pattern such as "chat.postMessage" or "chat.*" (default "*"); "response_url" is one too
              on delivery: "events_api", "interactive", "slash_commands" or a pattern (default "*")
              on form: its callback_id or a pattern (default "*")
    count     how many times it may happen (default: unlimited)
    probability  0 to 1, using a seeded random generator (default 1)
    skip      number of matches to ignore first (default 0)

Kinds on call, and their extra keys (`accepted`: whether the call takes effect despite the bad response):
    latency {seconds: 1}: the call takes effect late, so a `views.update` can land after the user's next action
    rate_limited {seconds: 1}: 429 with Retry-After
    server_error {status: 500|502|503, accepted: false}
    html {accepted: false}                  an HTML page instead of JSON
    cut_off {accepted: true}                truncated JSON
    error {code: "internal_error", accepted: false}      ok: false with that code
    answer_lost                             accepted, then the connection closes without a response
    dropped                                 the connection closes before anything is accepted
    double_accept                           the call takes effect twice, with one response
Kinds on delivery:
    duplicate {times: 1}: number of extra copies    delay {seconds: 1}    drop
    reorder {seconds: 1}: held until the next delivery has finished, or for that many seconds
    wrong_signature       skewed_timestamp {seconds: -600}       (HTTP only)
    disconnect: every socket is closed first      silent: the socket stays open but delivers nothing
Kinds on form:
    sent_again: the response is too late, Slack says "Try again?", and the same form is sent with a new trigger
    stale_state: the submission has the current blocks, but the `state.values` of the screen that they replaced
A rule is used up when its count has been reached. Several rules may apply to one call; the first that breaks the
response wins, and latency and delays add up.

`POST /desk/weather` takes {"preset": id} or {"add": [rule, ...]} or {"clear": true}, and along with any of these
"seed" (a number) and "channel_limit" (true: at most one message a second in a channel, as Slack asks).
`GET /desk/weather` answers {"weather": {"preset", "fair", "seed", "channel_limit", "rules": [...]},
"presets": [{"id", "label", "hint"}], "channels": [...]}; `POST /desk/channel` archives, restores or shares a channel.
"""

import random
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import Any

CALL_KINDS = frozenset(
    {
        "latency",
        "rate_limited",
        "server_error",
        "html",
        "cut_off",
        "error",
        "answer_lost",
        "dropped",
        "double_accept",
    }
)
DELIVERY_KINDS = frozenset(
    {"duplicate", "delay", "reorder", "drop", "wrong_signature", "skewed_timestamp", "disconnect", "silent"}
)
FORM_KINDS = frozenset({"sent_again", "stale_state"})
ACCEPTED_ANYWAY = frozenset({"cut_off", "answer_lost", "double_accept"})
KEYS = frozenset(
    {"on", "kind", "method", "count", "probability", "skip", "seconds", "status", "code", "times", "accepted"}
)

PRESETS: dict[str, tuple[str, str, tuple[dict[str, Any], ...]]] = {
    "fair": ("None", "Everything arrives once, without delay.", ()),
    "slow": (
        "Slow",
        "Slack takes 0.8 seconds to answer the bot.",
        ({"kind": "latency", "seconds": 0.8},),
    ),
    "busy": (
        "Busy",
        "A third of the bot's messages are refused for a second: 429, Retry-After.",
        ({"kind": "rate_limited", "method": "chat.*", "probability": 1 / 3, "seconds": 1},),
    ),
    "lossy": (
        "Answers lost",
        "One in five of the bot's posts arrives, and its answer is lost.",
        ({"kind": "answer_lost", "method": "chat.postMessage", "probability": 0.2},),
    ),
    "doubled": (
        "Clicks doubled",
        "Every click reaches the bot three times.",
        ({"on": "delivery", "kind": "duplicate", "times": 2},),
    ),
    "impatient": (
        "Forms sent twice",
        "Each form is submitted twice, as after a timeout.",
        ({"on": "form", "kind": "sent_again"},),
    ),
    "stormy": (
        "All at once",
        "Errors, lost responses, delays and duplicates together.",
        (
            {"kind": "latency", "seconds": 0.3, "probability": 0.5},
            {"kind": "server_error", "method": "chat.*", "status": 503, "probability": 0.1},
            {"kind": "rate_limited", "method": "chat.*", "probability": 0.1, "seconds": 1},
            {"kind": "answer_lost", "method": "chat.*", "probability": 0.1},
            {"on": "delivery", "kind": "duplicate", "probability": 0.3, "times": 1},
            {"on": "delivery", "kind": "delay", "probability": 0.2, "seconds": 1},
        ),
    ),
}


@dataclass(slots=True)
class Rule:
    """A fault to inject, with how often it may happen and how often it has happened."""

    id: int
    on: str
    kind: str
    method: str = "*"
    count: int | None = None
    probability: float = 1.0
    skip: int = 0
    seconds: float = 1.0
    status: int = 503
    code: str = "internal_error"
    times: int = 1
    accepted: bool = False
    happened: int = 0

    def as_json(self) -> dict[str, Any]:
        return {name: getattr(self, name) for name in self.__slots__}


def read_rule(number: int, raw: Any) -> Rule:
    """Build a fault rule from a mapping. Raise ValueError listing every problem."""
    if not isinstance(raw, dict):
        raise TypeError("a weather rule is a mapping")
    problems = [f"unknown key {key!r}" for key in sorted(set(raw) - KEYS)]
    on = raw.get("on", "call")
    kinds = {"call": CALL_KINDS, "delivery": DELIVERY_KINDS, "form": FORM_KINDS}.get(on)
    kind = raw.get("kind")
    if kinds is None:
        problems.append(f"on is 'call', 'delivery' or 'form', not {on!r}")
    elif kind not in kinds:
        problems.append(f"kind is one of {', '.join(sorted(kinds))}, not {kind!r}")
    problems += [
        f"{key} is a number, not {raw[key]!r}"
        for key in ("count", "probability", "skip", "seconds", "times", "status")
        if raw.get(key) is not None and not isinstance(raw[key], (int, float))
    ]
    if problems:
        raise ValueError("; ".join(problems))
    settings = {key: value for key, value in raw.items() if value is not None}
    settings.setdefault("accepted", kind in ACCEPTED_ANYWAY)
    settings.setdefault("seconds", -600 if kind == "skewed_timestamp" else 1.0)
    return Rule(**{"id": number, "on": on, **settings})


@dataclass(slots=True)
class FaultInjector:
    """Holds the active fault rules. `strike` decides which of them apply to a call or delivery."""

    seed: int = 1
    channel_limit: bool = False
    preset: str = "fair"
    rules: list[Rule] = field(default_factory=list)
    _number: int = 0
    _dice: random.Random = field(default_factory=lambda: random.Random(1))  # noqa: S311  # simulated faults, not a secret

    def add(self, **rule: Any) -> Rule:
        """Add a rule, as described in the module docstring. Raise ValueError if it is invalid."""
        self._number += 1
        added = read_rule(self._number, rule)
        self.rules.append(added)
        self.preset = "custom"
        return added

    def clear(self) -> None:
        """Remove all rules. The channel limit and the random generator are unchanged."""
        self.rules.clear()
        self.preset = "fair"

    def forecast(self, preset: str) -> None:
        """Replace all rules with those of a preset. Raise ValueError if the preset is unknown."""
        if preset not in PRESETS:
            raise ValueError(f"preset is one of {', '.join(PRESETS)}, not {preset!r}")
        self.clear()
        for rule in PRESETS[preset][2]:
            self.add(**rule)
        self.preset = preset

    def strike(self, on: str, method: str) -> list[Rule]:
        """Return the rules that fire for this call or delivery, in the order added, and count them as used."""
        if not self.rules:
            return []
        return [rule for rule in self.rules if rule.on == on and self._try_fire(rule, method)]

    def _try_fire(self, rule: Rule, method: str) -> bool:
        if not fnmatchcase(method, rule.method) or (rule.count is not None and rule.happened >= rule.count):
            return False
        if rule.skip > 0:
            rule.skip -= 1
            return False
        if rule.probability < 1 and self._dice.random() >= rule.probability:
            return False
        rule.happened += 1
        return True

    def change(self, order: dict[str, Any]) -> None:
        """Apply the body of `POST /desk/weather`. An invalid key, preset or rule raises before anything changes."""
        unknown = sorted(set(order) - {"preset", "add", "clear", "seed", "channel_limit"})
        if unknown:
            raise ValueError(f"unknown key {unknown[0]!r}; known: preset, add, clear, seed, channel_limit")
        if "preset" in order and order["preset"] not in PRESETS:
            raise ValueError(f"preset is one of {', '.join(PRESETS)}, not {order['preset']!r}")
        added = order.get("add", [])
        if not isinstance(added, list):
            raise TypeError("add is a list of rules")
        for rule in added:
            read_rule(0, rule)
        if order.get("clear"):
            self.clear()
        if "preset" in order:
            self.forecast(str(order["preset"]))
        for rule in added:
            self.add(**rule)
        if "seed" in order:
            self.seed = int(order["seed"])
            self._dice.seed(self.seed)
        if "channel_limit" in order:
            self.channel_limit = bool(order["channel_limit"])

    def as_json(self) -> dict[str, Any]:
        return {
            "preset": self.preset,
            "fair": not self.rules and not self.channel_limit,
            "seed": self.seed,
            "channel_limit": self.channel_limit,
            "rules": [rule.as_json() for rule in self.rules],
        }


def presets() -> list[dict[str, str]]:
    """Return the ID, label and hint of each fault preset, for the browser page's menu."""
    return [{"id": key, "label": label, "hint": hint} for key, (label, hint, _) in PRESETS.items()]
