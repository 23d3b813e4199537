"""The commands that Slack has itself: they reach no app."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.slack_simulator.errors import DeskError

if TYPE_CHECKING:
    from bot.slack_simulator.stage import Stage
    from bot.slack_simulator.workspace.state import Channel, Person

INVITE = "/invite"
LINKED = re.compile(r"<@(\w+)(?:\|[^>]*)?>")


def invite(stage: Stage, person: Person, place: Channel, words: str) -> None:
    """Bring whoever is named into the channel: the app by its name too. DeskError says what is wrong."""
    if place.is_im or person.id not in place.members:
        raise DeskError("not_in_channel", f"Only members of a channel can use {INVITE} in it.")
    named = _named(stage, words)
    if not named:
        raise DeskError("user_not_found", f"Whom? For example: {INVITE} @{stage.world.app.name}")
    for user in named:
        if user not in place.members:
            stage.world.join(place, user)


def _named(stage: Stage, words: str) -> list[str]:
    world = stage.world
    linked = [user for user in LINKED.findall(words) if user in world.people]
    names = {world.app.name: world.app.bot_user}
    for one in world.people.values():
        if one.kind != "deactivated":
            names |= {one.name: one.id, one.real_name: one.id}
    typed = words.casefold()
    return linked or [user for name, user in names.items() if f"@{name.casefold()}" in typed]
