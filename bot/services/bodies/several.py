"""The bodies of a file are adopted together or not at all; those that are there already are left as they are."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.services.bodies.adoption import AdoptBody, Adopted, adopt_body
from bot.services.bodies.parent_naming import PlaceBelow, place_below
from bot.services.common.fields import FieldErrors, clean_text
from bot.services.imports.taking_in import EarlierTaken, TakeEarlier, take_earlier
from storage.facts import Act

if TYPE_CHECKING:
    from storage.transaction import Transaction


EARLIER = "earlier."


@dataclass(frozen=True, slots=True, kw_only=True)
class AdoptBodies:
    """`bodies`: each with the key of the body to which it reports ("": none is named); that one may come later.

    `earlier`: by key, the sheets of the workbook with what the body had before it had Quorate.
    """

    act: Act
    bodies: tuple[tuple[AdoptBody, str], ...]
    earlier: Mapping[str, Mapping[str, Sequence[Sequence[str]]]] = field(default_factory=dict)


class NotAllError(Exception):
    """One of several bodies cannot be adopted, so none is: raised, so that nothing is stored."""

    def __init__(self, answers: tuple[FieldErrors, ...]) -> None:
        """`answers`: what is wrong with each; nothing with those that only wait for the others."""
        self.answers = answers
        super().__init__(answers)


def adopt_bodies(tx: Transaction, command: AdoptBodies) -> tuple[Adopted, ...]:
    """Adopt all of them. NotAllError: something is wrong with one."""
    answers = [_there(tx, body) or adopt_body(tx, body) for body, _ in command.bodies]
    for at, (_, parent) in enumerate(command.bodies):
        answer = answers[at]
        if parent and isinstance(answer, Adopted) and not answer.before:
            below = place_below(tx, PlaceBelow(act=command.act, body=answer.body, parent=parent))
            answers[at] = below if isinstance(below, FieldErrors) else answer
    for at, (body, _) in enumerate(command.bodies):
        answer, sheets = answers[at], command.earlier.get(body.key)
        if sheets is not None and isinstance(answer, Adopted):
            answers[at] = _with_earlier(tx, command.act, answer, sheets)
    adopted = tuple(one for one in answers if isinstance(one, Adopted))
    if len(adopted) < len(answers):
        raise NotAllError(tuple(one if isinstance(one, FieldErrors) else FieldErrors() for one in answers))
    return adopted


def _with_earlier(
    tx: Transaction, act: Act, adopted: Adopted, sheets: Mapping[str, Sequence[Sequence[str]]]
) -> Adopted | FieldErrors:
    """The body with what it brings; or what is not clear of that, by `earlier.<row>.<column>.<sheet>`."""
    taken = take_earlier(tx, TakeEarlier(act=act, body=adopted.body, sheets=sheets))
    if isinstance(taken, FieldErrors):
        return FieldErrors(errors={f"{EARLIER}{name}": finding for name, finding in taken.errors.items()})
    return replace(adopted, earlier=taken) if isinstance(taken, EarlierTaken) else adopted


def _there(tx: Transaction, command: AdoptBody) -> Adopted | None:
    """The body that an earlier sending of the same file has set up: of this key and name, in this channel."""
    body = tx.body_by_key(command.key)
    if body is None or (body.name, body.channel) != (clean_text(command.name), command.channel):
        return None
    return Adopted(body=body.id, key=body.key, terms=body.terms, before=True)
