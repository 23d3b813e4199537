"""The part of the form that a body fills in itself: blanks, and how doubtful points are read."""

from __future__ import annotations

from typing import Annotated, Literal

from pydantic import Field, JsonValue

from bot.rules.schema.basics import Heads, Id, Said, Slot, Small, Words


class AnswerForm(Slot):
    """One way to read a doubtful point, with the `reading` that says so.

    `instead`: what the terms then say, by the way to each setting.
    """

    name: Id
    title: Annotated[str, Field(min_length=1, max_length=75)]
    reading: str = ""
    instead: dict[str, JsonValue] = Field(default_factory=dict)


class BlankForm(Said):
    """A blank that the terms leave open, and the question that fills it.

    `confirms`: the number follows from the terms themselves ("members", "quorum", or a decision class whose
    majority it is, at full strength); the body confirms it. `while_open`: what a rule that rests on it says until then.
    Of kind `names` it names seats, one a line. Of kind `choice` it asks how a doubtful point is read: the first of
    its `answers` holds until the body chooses another. `optional`: it may stay empty.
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


class Reading(Slot):
    """How a doubtful point is read; `setting` says where in the terms another reading would be chosen.

    `number`: its own in a list that the body keeps of them. Nothing is made of it.
    """

    name: Id
    number: Small = 0
    words: Words
    clause: str = ""
    setting: str = ""
