"""Combine what was entered about the cover for an absence into one answer."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass, replace

from storage.facts.absences import CoverAnswer, CoverChoice


@dataclass(frozen=True, slots=True, kw_only=True)
class Wishes:
    """What the entries about one absence add up to."""

    is_refused: bool = False
    """No named deputy is to be called."""
    chosen: CoverChoice | None = None
    """The member's own choice among their named deputies."""
    declined: frozenset[str] = frozenset()
    """The deputies who are not to be asked again."""
    entered_by: frozenset[str] = frozenset()
    """Those on whose word the member is away."""


def combine_choices(choices: Iterable[CoverChoice], *, is_refused: bool = False) -> Wishes:
    """Combine entries in order. Recording an absence again never undoes a choice about its cover."""
    wishes = Wishes(is_refused=is_refused)
    for choice in choices:
        if choice.answer in (CoverAnswer.AWAY, CoverAnswer.DEPUTY):
            wishes = replace(wishes, entered_by=wishes.entered_by | {choice.said_by})
        if choice.answer is CoverAnswer.DEPUTY:
            wishes = replace(wishes, is_refused=False, chosen=choice, declined=wishes.declined - {choice.deputy})
        elif choice.answer is CoverAnswer.NO_ONE:
            wishes = replace(wishes, is_refused=True, chosen=None)
        elif choice.answer is CoverAnswer.DECLINED and choice.deputy:
            wishes = replace(wishes, declined=wishes.declined | {choice.deputy})
    return wishes


def list_meeting_choices(choices: Sequence[CoverChoice], meeting: str) -> list[CoverChoice]:
    """Return one member's entries about a meeting since they last said that they would attend it."""
    current: list[CoverChoice] = []
    for choice in choices:
        if choice.subject == meeting:
            current = [] if choice.answer is CoverAnswer.ATTENDING else [*current, choice]
    return current


def is_attending(choices: Sequence[CoverChoice], meeting: str, absences: Collection[str]) -> bool:
    """Return whether a member said that they will attend, since their apologies and these absences were entered."""
    replies = [
        choice.answer
        for choice in choices
        if choice.subject == meeting or choice.subject in absences
        if choice.answer in (CoverAnswer.AWAY, CoverAnswer.ATTENDING)
    ]
    return replies[-1:] == [CoverAnswer.ATTENDING]
