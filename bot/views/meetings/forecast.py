"""Tell a meeting's officers whether the apologies leave a quorum, and which items have proxy votes."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.views.components.blocks import Block, paragraph, rich
from bot.views.meetings.items import cite_items, listed_title
from bot.views.meetings.who_is_there import describe_needed_office

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.decision.quorum import Quorum
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words

MAX_TITLES = 10
"""A longer list gives the items' numbers instead."""


def describe_forecast(brief: MeetingBrief, words: Words) -> list[str]:
    """Return a line for each. They never say whose a proxy vote is, or which way it goes."""
    if brief.forecast is None:
        return []
    lines = (
        describe_quorum(brief.forecast.quorum, words, brief.terms),
        _describe_proxy_votes(brief, brief.forecast.proxy_items, words),
    )
    return [line for line in lines if line]


def render_forecast(brief: MeetingBrief, words: Words) -> list[Block]:
    return [rich(paragraph(line)) for line in describe_forecast(brief, words)]


def describe_quorum(quorum: Quorum | None, words: Words, terms: Terms | None = None) -> str:
    """Say whether the apologies leave a quorum. With `terms`, name any officer or organisation that it lacks."""
    if quorum is None or quorum.met is None:
        return ""
    if quorum.met:
        return words.say("meeting-forecast-quorate")
    # The figures may then count organisations, and would be read as people.
    lacks_partner = any(finding.code == "quorum-organisations" and not finding.met for finding in quorum.findings)
    if not lacks_partner and quorum.needed is not None and quorum.present < quorum.needed:
        return words.say("meeting-forecast-too-few", present=quorum.present, needed=quorum.needed)
    if terms is not None and (reasons := " ".join(dict.fromkeys(_name_missing(quorum, terms, words)))):
        return words.say("meeting-forecast-lacks", reasons=reasons)
    return words.say("meeting-forecast-missing")


def _name_missing(quorum: Quorum, terms: Terms, words: Words) -> Iterator[str]:
    for finding in quorum.findings:
        if finding.met is False and finding.code == "quorum-organisations":
            yield words.finding(finding, terms)
        elif finding.met is False and finding.code == "quorum-office":
            yield describe_needed_office(finding, terms, words)


def _describe_proxy_votes(brief: MeetingBrief, items: frozenset[str], words: Words) -> str:
    entries = [entry for _, entry in brief.agenda if entry.item.id in items and not entry.is_withheld]
    if not entries:
        return ""
    labels = [brief.labels[entry.item.id] for entry in entries]
    if len(entries) > MAX_TITLES and all(label.is_numbered for label in labels):
        names = ", ".join(label.cited for label in labels)
    elif len(entries) > MAX_TITLES:
        names = cite_items((entry.item.id for entry in entries), brief, words)
    else:
        names = "; ".join(listed_title(entry, brief, words) for entry in entries)
    return words.say("meeting-forecast-proxies", count=len(entries), items=names)
