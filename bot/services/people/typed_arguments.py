"""Read the text after a subcommand against the committees that the person can see. Read-only."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.parsing.arguments import Argument, split_argument
from bot.services.common.looking import can_see_in_body
from bot.services.common.visibility import Shown

if TYPE_CHECKING:
    from storage.facts import Act
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ArgumentQuery:
    act: Act
    text: str
    channel: str = ""


def read_argument(tx: Transaction, query: ArgumentQuery) -> tuple[Argument, str]:
    """Return the split text, and the ID of the committee that it names or "".

    In a committee's channel, words that only start with another's name are still about the channel's committee.
    """
    bodies = [
        body for body in tx.bodies() if can_see_in_body(tx, Shown.DECISION, body.id, query.act.person, query.channel)
    ]
    argument = split_argument(query.text, {body.key: body.name for body in bodies})
    if argument.words and any(body.channel == query.channel for body in bodies):
        argument = replace(argument, committee="")
    return argument, next((body.id for body in bodies if body.key == argument.committee), "")
