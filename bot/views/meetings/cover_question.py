"""Ask whom a deputy covers, on the forms that record attendance."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.meetings.deputy_cover import NO_ONE
from bot.text import body_words, holder_of, own
from bot.views.components import form
from bot.views.components.fields import NAME

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.rules.terms.parts import Terms
    from bot.services.meetings.deputy_cover import Cover
    from bot.text import Words
    from bot.views.components.blocks import Block

COVER = "cover."
"""The prefix of the field, which ends with the deputy's ID."""


def describe_cover(seat: str, terms: Terms, words: Words) -> str:
    return words.say("console-deputy-for", member=holder_of(terms, seat, words), **body_words(terms))


def ask_about_cover(name: str, covers: Sequence[Cover], terms: Terms, words: Words, entered: str = "") -> Block:
    choices = [(row.seat, describe_cover(row.seat, terms, words), "") for row in covers]
    field = form.Field(
        name=COVER + covers[0].person, label=words.say("attendance-cover", name=own(name, NAME)), optional=True
    )
    return form.picked(field, [*choices, (NO_ONE, words.say("attendance-cover.none"), "")], entered=entered)


def read_covers(values: Mapping[str, str]) -> dict[str, str]:
    """Return the answers by person. A question that was shown and left blank has an empty one."""
    return {name.removeprefix(COVER): value for name, value in values.items() if name.startswith(COVER)}
