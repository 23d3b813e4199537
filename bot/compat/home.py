"""Parts of the earlier Home tab and digest, as wrappers over today's."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace

from bot.rules.facts.record import Channel
from bot.services.duties.home import HomeBrief, HomePlace
from bot.services.duties.home_sections import HomeRole
from bot.text import Words
from bot.views.components.blocks import Block, actions, button
from bot.views.duties.home import render_footer, render_roles

MAX_REQUESTS, DUE, NATURE, RECENT, MAX_BODIES = 12, 6, 500, 3, 6
NAME, MAX_LINES = 150, 20
ENDED = frozenset(
    {"sign", "settle-signature", "casting", "confirm", "ratify", "ratify-later", "rule-after-close", "were-you-there"}
)
PAGES = ("duties", "meetings", "calendar", "acting", "votes", "interests", "members", "decisions", "help")


def _to_roles(places: Sequence[HomePlace]) -> tuple[HomeRole, ...]:
    return tuple(
        HomeRole(
            body=place.body, terms=place.terms, seats=place.seats, offices=place.offices, attends_as=place.attends_as
        )
        for place in places
    )


def places(found: Sequence[HomePlace], words: Words) -> list[Block]:
    return render_roles(_to_roles(found), {}, words)


def doors(brief: HomeBrief, words: Words) -> list[Block]:
    return render_footer(replace(brief, roles=_to_roles(brief.places), vote=None), words)


def urgent(places: Sequence[HomePlace], words: Words) -> list[Block]:
    for place in places:
        rule = place.terms.channels.get(Channel.URGENT)
        if rule is not None and rule.allowed and rule.alone and place.terms.chair in place.seats:
            return [actions("urgent", button("decision.urgent", words.say("button-new-decision"), place.body.id))]
    return []
