"""Tell someone who is asked to sign or confirm who took part despite a sign of an interest."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.record.interest_notes import Reason
from bot.text import own, person
from bot.views.decisions.layout import MAX_NAME, Private
from bot.views.decisions.same_matter import name_occasion
from bot.views.decisions.titles import some

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.services.record.interest_notes import InterestNote
    from bot.text import Words

    InterestNotes = Mapping[str, tuple[InterestNote, ...]]

    Reasons = tuple[tuple[Reason, tuple[str, ...]], ...]

_ABOUT_OTHER_BUSINESS = (Reason.DIFFERENT_MATTER, Reason.OTHER_ITEM)


def render_interest_notes(notes: InterestNotes, subject: str, words: Words) -> Private:
    """Return the lines as a part of a message, which keeps them out of its notification."""
    return Private("\n".join(describe_interest_notes(notes, subject, words)))


def describe_interest_notes(notes: InterestNotes, subject: str, words: Words) -> list[str]:
    """Return one line about each person, with every reason. People with the same reasons share a line."""
    by_person: dict[str, list[InterestNote]] = {}
    for note in notes.get(subject, ()):
        by_person.setdefault(note.person, []).append(note)
    groups: dict[Reasons, list[str]] = {}
    for theirs in by_person.values():
        name = own(theirs[0].name, MAX_NAME) or person(theirs[0].person)
        if theirs[0].through_deputy:
            name = words.say("took-part-through-deputy", who=name)
        groups.setdefault(_list_reasons(theirs, words), []).append(name)
    return [_describe_people(sorted(names), reasons, words) for reasons, names in groups.items()]


def _list_reasons(notes: Sequence[InterestNote], words: Words) -> Reasons:
    """Return each reason with the business that it cites, starting with the reasons about this matter."""
    cited: dict[Reason, list[str]] = {}
    for note in sorted(notes, key=lambda note: note.reason in _ABOUT_OTHER_BUSINESS):
        cited.setdefault(note.reason, []).append(name_occasion(note.business, words))
    return tuple((reason, tuple(dict.fromkeys(business))) for reason, business in cited.items())


def _describe_people(names: Sequence[str], reasons: Reasons, words: Words) -> str:
    sentences = (
        words.say(
            f"took-part-{reason}.also" if position else f"took-part-{reason}",
            who=some(names, words),
            count=len(names),
            business=some(business, words),
            items=len(business),
        )
        for position, (reason, business) in enumerate(reasons)
    )
    return " ".join(sentences)
