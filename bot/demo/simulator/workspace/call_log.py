"""A log of the API calls that the simulator accepted or refused, used to count lost and duplicate messages."""

from collections import deque
from collections.abc import Callable
from dataclasses import asdict, dataclass, field, replace
from fnmatch import fnmatchcase
from typing import Any

from bot.demo.simulator.errors import Json

REFUSALS_KEPT = 10_000


@dataclass(frozen=True, slots=True)
class Entry:
    """One accepted API call.

    `answered` is false if an injected fault lost the response. `pages` lists the mass mentions (channel, here,
    everyone, user groups) that the message would have triggered.
    """

    number: int
    at: float
    method: str
    caller: str
    connection: str
    write: bool
    channel: str | None = None
    user: str | None = None
    ts: str | None = None
    view: str | None = None
    text: str | None = None
    metadata: Json | None = None
    thread_ts: str | None = None
    pages: tuple[str, ...] = ()
    files: tuple[str, ...] = ()
    answered: bool = True
    shift: float = 0.0
    """The offset of the workspace's clock at the time of the call, in seconds."""

    def as_json(self) -> Json:
        return asdict(self)


@dataclass(frozen=True, slots=True)
class Refusal:
    """One refused API call, with Slack's error code."""

    at: float
    method: str
    code: str
    detail: Any = None


@dataclass(slots=True)
class Ledger:
    """Records every accepted API call in order, and the latest 10,000 refusals."""

    clock: Callable[[], float]
    shift: Callable[[], float] = float
    heard: Callable[[], None] = lambda: None
    """Called after each accepted write."""
    entries: list[Entry] = field(default_factory=list)
    refusals: deque[Refusal] = field(default_factory=lambda: deque(maxlen=REFUSALS_KEPT))
    _by_method: dict[str, list[int]] = field(default_factory=dict)

    def accept(self, method: str, **facts: Any) -> Entry:
        entry = Entry(number=len(self.entries) + 1, at=self.clock(), method=method, shift=self.shift(), **facts)
        self.entries.append(entry)
        self._by_method.setdefault(method, []).append(len(self.entries) - 1)
        if entry.write:
            self.heard()
        return entry

    def lose(self, entry: Entry) -> None:
        """Note that the answer to an accepted call did not reach the caller."""
        self.entries[entry.number - 1] = replace(entry, answered=False)

    def refuse(self, method: str, code: str, detail: Any = None) -> None:
        self.refusals.append(Refusal(at=self.clock(), method=method, code=code, detail=detail))

    def find(
        self,
        method: str = "*",
        *,
        since: float = 0.0,
        channel: str | None = None,
        writes: bool = False,
        where: Callable[[Entry], bool] | None = None,
    ) -> list[Entry]:
        """Return the accepted calls of a method, or of a pattern such as "chat.*", oldest first."""
        if method == "*":
            chosen = self.entries
        elif "*" in method:
            chosen = [entry for entry in self.entries if fnmatchcase(entry.method, method)]
        else:
            chosen = [self.entries[index] for index in self._by_method.get(method, ())]
        return [
            entry
            for entry in chosen
            if entry.at >= since
            and (channel is None or entry.channel == channel)
            and (entry.write or not writes)
            and (where is None or where(entry))
        ]

    def count(self, method: str = "*", **chosen: Any) -> int:
        return len(self.find(method, **chosen))
