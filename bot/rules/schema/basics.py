"""The building blocks of the schema: IDs, clauses with their wording, thresholds, blanks, readings and guidance."""

import re
from enum import StrEnum
from typing import Annotated, Literal

from pydantic import BaseModel, ConfigDict, Field, JsonValue, PlainValidator, field_validator

from bot.rules.facts.conditions import SUM

MAX_NUMBER = 1_000_000_000
ALL = "all"
TABLE = "table"
OWN_RULE = "own-rule"
"""The reading that a rule for counting cites if the committee gave no clause for it."""
ABOVE_LIMIT, ABOVE_OWN_LIMIT = "above-urgent-limit", "above-own-limit"
"""The IDs of the cost bands that exist only to hold a limit: on chair's action, and on the committee's own spending."""
MAX_SEATS = 5000
"""The maximum number of seats in one body."""
ID = r"[a-z0-9]+(?:[-_][a-z0-9]+)*"
SHARE = re.compile(r"all|([1-9]\d{0,3})/([1-9]\d{0,3})")

Id = Annotated[str, Field(pattern=f"^{ID}$", max_length=60)]
Words = Annotated[str, Field(min_length=1, max_length=1000)]
Small = Annotated[int, Field(ge=0, le=1000)]
Positive = Annotated[int, Field(ge=1, le=1000)]
Heads = Annotated[int, Field(ge=0, le=MAX_SEATS)]
"""A number of members, or of members' votes."""
Weight = Annotated[int, Field(ge=0, le=MAX_NUMBER)]
Weekday = Literal["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"]
TimeOfDay = Annotated[str, Field(pattern=r"^([01]\d|2[0-3]):[0-5]\d$")]

GAP = re.compile(r"\b[xX]{2,}\b|\bTBC\b|\bTBA\b|_{3,}|\[[^\]]*\]|<[^>]*>|\.{4,}")
"""Matches a placeholder within a sentence of the terms."""
_PLACEHOLDERS = (
    r"x+|tb[acd]|to be (?:confirmed|agreed|added|decided|determined)|n/?a|unknown|to ?do",
    r"(?:(?:add|insert|enter|your|the|cluster|body|board|group|committee)[ _]+)*name(?: here| of (?:the )?\w+)?",
    r"i[’']w gadarnhau|enw(?:[’']r| y| eich)?(?: clwstwr| corff| grŵp)?",
)
_EMPTY = re.compile(rf"[\W_]*(?:{'|'.join(_PLACEHOLDERS)})?[\W_]*", re.IGNORECASE)


class Office(StrEnum):
    """An office of the body that one of its seats holds."""

    CHAIR = "chair"
    VICE_CHAIR = "vice-chair"
    ALTERNATE_CHAIR = "alternate-chair"


class Actor(StrEnum):
    """A role that may perform an act: an office holder, any member, any voting member, or the secretariat."""

    CHAIR = "chair"
    VICE_CHAIR = "vice-chair"
    ALTERNATE_CHAIR = "alternate-chair"
    MEMBER = "member"
    VOTING_MEMBER = "voting-member"
    SECRETARIAT = "secretariat"


class Slot(BaseModel):
    """The base model for every part of the terms. It rejects unknown keys and never coerces types."""

    model_config = ConfigDict(extra="forbid", frozen=True, strict=True)


class Said(Slot):
    """A section that cites the terms: a clause number, its wording, and a named reading if it is ambiguous.

    `clause` is "" if no clause applies and the reading alone decides.
    """

    clause: Annotated[str, Field(max_length=20)] = ""
    words: Annotated[str, Field(max_length=1000)] = ""
    reading: Annotated[str, Field(max_length=60)] = ""

    @field_validator("clause", mode="before")
    @classmethod
    def _accept_number(cls, value: object) -> object:
        """Accept a clause number that is written as an unquoted integer."""
        return str(value) if isinstance(value, int) and not isinstance(value, bool) else value


class BlankRef(Slot):
    """A reference to a blank in the terms, whose value the body supplies when it adopts them."""

    blank: Id


def _parse_blank(value: object) -> BlankRef | None:
    if isinstance(value, dict) and set(value) == {"blank"} and isinstance(value["blank"], str):
        return BlankRef(blank=value["blank"])
    return None


def _parse_id_or_blank(value: object) -> str | BlankRef:
    if isinstance(value, str) and re.fullmatch(ID, value):
        return value
    if (blank := _parse_blank(value)) is not None:
        return blank
    raise ValueError("must be a lower-case name, or {blank: name}")


def _parse_bool_or_blank(value: object) -> bool | BlankRef:
    if isinstance(value, bool):
        return value
    if (blank := _parse_blank(value)) is not None:
        return blank
    raise ValueError("must be true or false, or {blank: name}")


def _parse_threshold(value: object) -> int | str | BlankRef:
    """Validate a threshold: a number, an exact share, the word `table`, or a blank that supplies the number."""
    if isinstance(value, int) and not isinstance(value, bool) and 0 <= value <= MAX_NUMBER:
        return value
    if isinstance(value, str) and (value == TABLE or SHARE.fullmatch(value)):
        return value
    if (blank := _parse_blank(value)) is not None:
        return blank
    raise ValueError('must be a whole number, a share such as "3/4", all, or {blank: name}')


def _parse_sets(value: object) -> str:
    """Validate a set name, or a list of distinct ones, and join them into one name such as `for+abstain`."""
    entries = value if isinstance(value, list) and len(value) > 1 else [value]
    names = [entry for entry in entries if isinstance(entry, str) and SUM not in entry]
    if len(names) == len(entries) == len({*names}):
        return SUM.join(names)
    raise ValueError("must be a set that can be counted, or a list of several")


IdOrBlank = Annotated[str | BlankRef, PlainValidator(_parse_id_or_blank)]
VotesOrBlank = Annotated[bool | BlankRef, PlainValidator(_parse_bool_or_blank)]
CountedSets = Annotated[str, PlainValidator(_parse_sets)]
Threshold = Annotated[int | str | BlankRef, PlainValidator(_parse_threshold)]


def is_gap(value: str) -> bool:
    """Return whether a value entered for a blank is empty or is still a placeholder."""
    return GAP.search(value) is not None or is_no_answer(value)


def is_no_answer(value: str) -> bool:
    """Return whether a value is nothing but a placeholder, such as "n/a"."""
    return _EMPTY.fullmatch(value) is not None


class AnswerForm(Slot):
    """One answer to a `choice` blank, with the `reading` that it adopts.

    `instead` maps the dotted path of each setting that the answer changes to its new value. `uncited_with` maps an
    answer to another blank to the sections whose clause does not say this, and so is not cited, if both are chosen.
    """

    name: Id
    title: Annotated[str, Field(min_length=1, max_length=75)]
    reading: str = ""
    instead: dict[str, JsonValue] = Field(default_factory=dict)
    uncited_with: dict[Id, tuple[str, ...]] = Field(default_factory=dict)


class BlankForm(Said):
    """A blank in the terms, and the question that is asked to fill it.

    `confirms` means that the number follows from the terms and the body only confirms it. It is "members", "quorum", or
    a decision class whose majority at full strength is meant. `while_open` is the result of a rule that depends on the
    blank until it is filled. An `optional` blank may stay empty. With `every_channel`, a majority that the body changes
    also replaces the class's `vote_by_channel`.

    A `names` blank lists seats, one per line. A `choice` blank asks how to read an ambiguous point, and the first of
    its `answers` applies until the body chooses another. With `no_preset`, a new body must choose one.
    """

    name: Id
    question: Words
    kind: Literal["text", "number", "date", "seat", "organisation", "names", "choice"] = "text"
    confirms: str = ""
    at_least: Heads | None = None
    at_most: Heads | Literal["members"] | None = None
    optional: bool = False
    answers: tuple[AnswerForm, ...] = ()
    while_open: Literal["undetermined", "not-asked"] = "undetermined"
    every_channel: bool = False
    no_preset: bool = False


class Reading(Slot):
    """An interpretation of an ambiguous point. `setting` is the place in the terms that would change it.

    `number` is its position in the body's own list of readings, and has no effect.
    """

    name: Id
    number: Small = 0
    words: Words
    clause: str = ""
    setting: str = ""


class GuidanceForm(Slot):
    """Guidance that members must follow besides the clauses. Without `points`, the body supplies where to read it.

    With `consulted`, the proposer of a matter that falls under it can record who was consulted.
    """

    title: Words
    clause: Annotated[str, Field(max_length=20)] = ""
    points: Annotated[tuple[Words, ...], Field(max_length=30)] = ()
    consulted: bool = False
