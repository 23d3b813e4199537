"""Tell someone who is asked to sign or confirm who took part despite a sign of an interest."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import own, person
from bot.views.decisions.layout import MAX_NAME
from bot.views.decisions.same_matter import name_occasion
from bot.views.decisions.titles import some

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.record.interest_notes import InterestNote, Reason
    from bot.text import Words

    InterestNotes = Mapping[str, tuple[InterestNote, ...]]


def describe_interest_notes(notes: InterestNotes, subject: str, words: Words) -> list[str]:
    """Return one line for each fact about the subject with this ID, naming everyone of whom it is true."""
    groups: dict[tuple[Reason, str], dict[str, str]] = {}
    for note in notes.get(subject, ()):
        name = own(note.name, MAX_NAME) or person(note.person)
        if note.through_deputy:
            name = words.say("took-part-through-deputy", who=name)
        groups.setdefault((note.reason, name_occasion(note.business, words)), {})[note.person] = name
    return [
        words.say(f"took-part-{reason}", who=some(sorted(names.values()), words), count=len(names), business=business)
        for (reason, business), names in groups.items()
    ]
