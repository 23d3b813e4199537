"""What a topic works with: the questions on its form, the answers, and the terms that are being changed."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Literal

from bot.rules.parsing.currencies import PENCE, names_other_currency
from bot.rules.parsing.sums import sum_typed
from bot.rules.schema.basics import MAX_NUMBER, OWN_RULE, Office

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms

Data = dict[str, Any]
KEEP = "keep"
"""The answer that stands for a rule which the form can't express. Any other answer replaces that rule."""
YES, NO, CLAUSE = "yes", "no", "clause"
OTHER, SHARE = "other", "share"
"""The answer that leads to a field for typing one instead, and the unit of such a field that takes a share."""
NEW = "new:"
"""The start of an answer that names something which is added on the same form."""
BECAME, ORGANISATION = "became.", "organisation."
"""The starts of the questions that a new list of roles raises: what a role is now, and whose a new name is."""
_CITATION = ("clause", "words", "reading")


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """A field and its current answer. The answer to `several` is its options joined by commas, in their order."""

    name: str
    kind: Literal["choice", "several", "number", "text", "lines"]
    value: str = ""
    options: tuple[str, ...] = ()
    titles: Mapping[str, str] = field(default_factory=dict)
    """The titles of the options that come from the terms, such as roles."""
    about: str = ""
    """What a repeated question is about, such as a kind of meeting."""
    unit: str = ""
    optional: bool = False
    follows: str = ""
    """The question whose answer must be `OTHER` for this one to be asked."""
    takes_new: bool = False
    """Whether an answer that starts with `NEW` is allowed, as well as the options."""
    is_rare: bool = False
    """Whether it waits under More options while it has no answer."""


class UnfitAnswerError(ValueError):
    """An answer that can't be saved. `why` names the message, and `facts` are its arguments."""

    def __init__(self, name: str, why: str, **facts: str | int) -> None:
        self.name, self.why, self.facts = name, why, facts
        super().__init__(f"{name}: {why}")


@dataclass(frozen=True, slots=True, kw_only=True)
class Source:
    """Terms with the answers to their choices applied. A topic changes `data`, and `terms` stays as it was."""

    data: Data
    terms: Terms
    subject: str = ""
    """The ID of the entry that the form is about, if its topic has several."""
    left: tuple[str, ...] = ()
    """The sentences that an earlier set-up left to people."""
    is_placeholder: bool = False
    """Whether the topic's rules only stand in until the committee gives its own."""
    phrases: Mapping[str, str] = field(default_factory=dict)
    """Wording in the author's language, for anything that a form adds to the terms."""

    @property
    def chair_office(self) -> str:
        """The office that a form means by "the Chair". A committee may have only Chairs who take turns."""
        takes_turns = Office.ALTERNATE_CHAIR in self.terms.offices and Office.CHAIR not in self.terms.offices
        return Office.ALTERNATE_CHAIR.value if takes_turns else Office.CHAIR.value


@dataclass(frozen=True, slots=True)
class Answers:
    values: Mapping[str, str]
    changed: frozenset[str]
    used: set[str] = field(default_factory=set, compare=False)
    """The answers that have been read, and so went into the rule that was written."""

    def __getitem__(self, name: str) -> str:
        self.used.add(name)
        return self.values.get(name, "")

    def has_changed(self, *names: str) -> bool:
        return not self.changed.isdisjoint(names)

    def get_several(self, name: str) -> list[str]:
        return [value for value in self[name].split(",") if value]

    def get_number(self, name: str, *, least: int = 0, most: int = 1000) -> int | None:
        """Return a whole number, which may have commas, or None if the field is empty."""
        if not self[name]:
            return None
        match = re.fullmatch(r"([0-9]{1,10}|[0-9]{1,3}(?:,[0-9]{3}){1,3})(?:\.00)?", self[name])
        number = int(match[1].replace(",", "")) if match else -1
        if not least <= number <= most:
            raise UnfitAnswerError(name, "number", least=least, most=most)
        return number

    def get_amount(self, name: str, currency: str) -> int | None:
        """Return a whole amount of money, typed in any way that a cost can be, or None if the field is empty."""
        if not self[name]:
            return None
        pence = sum_typed(self[name], currency)
        if pence is None and names_other_currency(self[name], currency):
            raise UnfitAnswerError(name, "other-currency", code=currency)
        if not isinstance(pence, int) or pence % PENCE or not 1 <= pence // PENCE <= MAX_NUMBER:
            raise UnfitAnswerError(name, "number", least=1, most=MAX_NUMBER)
        return pence // PENCE

    def cite(self, section: Mapping[str, Any] | None = None, **keys: Any) -> Data:
        """Return a changed section. It loses the old quotation and reading, and has the committee's own clause."""
        merged = {**strip_citation(section or {}), **keys, "clause": self[CLAUSE] or None}
        merged |= {"reading": OWN_RULE} if "rule" in merged and not self[CLAUSE] else {}
        return {key: value for key, value in merged.items() if value is not None}


@dataclass(frozen=True, slots=True)
class Topic:
    ask: Callable[[Source], Iterable[Question]]
    write: Callable[[Source, Answers], None]


def pick_renamings(values: Mapping[str, str]) -> dict[str, str]:
    """Return the answers about a new list of roles. They describe one change, so the terms never show them again."""
    return {name: value for name, value in values.items() if name.startswith((BECAME, ORGANISATION))}


def strip_citation(section: Mapping[str, Any]) -> Data:
    return {key: value for key, value in section.items() if key not in _CITATION}


def choose(name: str, value: str | None, options: Iterable[str], **more: Any) -> Question:
    """Ask a question with one answer. If the current one is not an option, it can be kept."""
    options = tuple(options)
    if value in options:
        return Question(name=name, kind="choice", value=value, options=options, **more)
    return Question(name=name, kind="choice", value=KEEP, options=(KEEP, *options), **more)


def ask_whether(name: str, value: object) -> Question:
    return choose(name, YES if value else NO, (NO, YES))


def tick(name: str, values: Iterable[str], options: Iterable[str], **more: Any) -> Question:
    ticked = tuple(values)
    options = tuple(dict.fromkeys((*options, *ticked)))
    value = ",".join(option for option in options if option in ticked)
    return Question(name=name, kind="several", value=value, options=options, **more)


def ask_number(name: str, value: object, **more: Any) -> Question:
    return Question(name=name, kind="number", value="" if value is None else str(value), optional=True, **more)


def put(data: Data, key: str, value: object) -> None:
    """Set a key, or remove it if the value is empty or false."""
    if value:
        data[key] = value
    else:
        data.pop(key, None)


def make_id(title: str, taken: Iterable[str], default: str = "role") -> str:
    stem, used = "-".join(re.findall(r"[a-z0-9]+", title.lower()))[:50].strip("-") or default, set(taken)
    return next(name for name in (stem, *(f"{stem}-{count}x" for count in range(2, len(used) + 3))) if name not in used)
