"""The last step before anything goes to Slack: make it work for people whom Slack does not know."""

from __future__ import annotations

from contextvars import ContextVar
from typing import TYPE_CHECKING

from bot.handlers.core.outside_names import Payload, name_outside_people
from bot.handlers.core.pickers import add_second_lists, find_deputy_committee, list_pickers, list_preset
from bot.services.people.outside_people import OutsideQuery, list_outside_people
from bot.text import one_line, words

if TYPE_CHECKING:
    from storage.facts import Act
    from storage.store import Store

ACTING: ContextVar[Act | None] = ContextVar("acting", default=None)
"""The request being handled, which says who will see a form."""


async def prepare_for_slack(store: Store, team: str, payload: Payload) -> Payload:
    """Return a call's arguments, or an acknowledgement, with second lists in its form and names for our own IDs."""
    act, view = ACTING.get(), payload.get("view")
    if act is not None and isinstance(view, dict) and (pickers := list_pickers(view)):
        preset = frozenset(person for picker in pickers for person in list_preset(picker))
        query = OutsideQuery(act=act, preset=preset, deputy_in=find_deputy_committee(view))
        offer = await store.read(list_outside_people, query)
        if offer.names:
            names = {person: one_line(name) for person, name in offer.names.items()}
            language = words(offer.language)
            payload = {**payload, "view": add_second_lists(view, names, language.say("picker-outside"), language)}
    return await name_outside_people(store, team, payload)
