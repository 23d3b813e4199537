"""Say once, under a paper's status, what awaits a second person. It is never part of the stored text."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from bot.papers import Heading, Para
from bot.services.read_models.as_recorded import list_awaited_under
from bot.text import body_words
from bot.views.decisions.unchecked_rules import quote_rule
from bot.views.meetings.items import cite_items
from bot.views.meetings.who_is_there import doubts
from bot.views.papers.head import by_name
from bot.views.papers.minute_names import name_member, name_person
from bot.views.papers.runs import runs

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Iterator

    from bot.papers.paper import Paper, Part
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words


def add_awaited(paper: Paper, brief: MeetingBrief, awaited: Collection[str], words: Words) -> Paper:
    """List what is still unconfirmed, of the things in `awaited`. Part II's items are listed under its own heading."""
    if not awaited:
        return paper
    words, parts = by_name(brief, words), list(paper.parts)
    start = next((at + 1 for at, part in enumerate(parts) if isinstance(part, Heading) and part.marking), None)
    if start is not None:
        readable = (item for _, item in brief.part_two if not item.is_withheld)
        parts[start:start] = _make_note(_describe_items(readable, brief, awaited, words), words)
    sentences = _describe_items((item for _, item in brief.part_one), brief, awaited, words)
    return replace(paper, parts=(*_make_note([*sentences, *_describe_people(brief, awaited, words)], words), *parts))


def list_refusals(brief: MeetingBrief, awaited: Collection[str], words: Words) -> list[str]:
    """Say which of these entries, other than motions, turned out to be wrong after the text was fixed."""
    items = [item.item.id for _, item in brief.agenda if item.item.id in awaited and _was_refused(item)]
    lines = [words.say("minute-awaited-refused", items=cite_items(items, brief, words))] if items else []
    asked = {(row.seat, row.person) for row in brief.around.sendings if row.id in awaited}
    denials = tuple(row for row in brief.around.disavowed if (row.seat, row.person) in asked)
    lines += doubts(replace(brief, around=replace(brief.around, sendings=denials)), words)
    refused = (entry for entry in brief.appointments if entry.id in awaited and entry.is_correct is False)
    return lines + [
        words.say("minute-appointment-refused", who=name_person(row.about, brief, words)) for row in refused
    ]


def _was_refused(item: ItemBrief) -> bool:
    return not (item.is_withheld or item.unconfirmed_entry or item.answer or item.minutes_approved)


def _make_note(sentences: list[str], words: Words) -> list[Part]:
    return [Para(runs=runs(" ".join(sentences), words), look="note")] if sentences else []


def _describe_items(
    items: Iterable[ItemBrief], brief: MeetingBrief, awaited: Collection[str], words: Words
) -> list[str]:
    listed = [item for item in items if any(name in awaited for name in list_awaited_under(item))]
    if not listed:
        return []
    rules = dict.fromkeys(rule for item in listed for rule in _quote_unchecked_rules(item, brief, words))
    return [
        words.say("minute-awaited", items=cite_items((item.item.id for item in listed), brief, words)),
        *(words.say("minute-rule-unconfirmed", rule=rule) for rule in rules),
        *_describe_deputies([item for item in listed if _rests_on_deputy(item)], brief, awaited, words),
    ]


def _rests_on_deputy(item: ItemBrief) -> bool:
    outcomes = (item.outcome, *(put.outcome for put in item.put))
    is_held = item.unconfirmed_entry is not None and bool(item.unconfirmed_entry.awaited_deputies)
    return is_held or any(outcome is not None and outcome.awaits_deputy for outcome in outcomes)


def _describe_deputies(
    items: list[ItemBrief], brief: MeetingBrief, awaited: Collection[str], words: Words
) -> list[str]:
    """Name the unconfirmed deputies with the items that depend on them. Otherwise they are only in the attendance."""
    if not items or not (names := _name_deputies(brief, awaited, words)):
        return []
    cited = cite_items((item.item.id for item in items), brief, words)
    return [words.say("minute-awaited-deputy", items=cited, names=words.listing(names), count=len(names))]


def _name_deputies(brief: MeetingBrief, awaited: Collection[str], words: Words) -> list[str]:
    return [
        words.say(
            "minute-person",
            name=name_person(row.person, brief, words),
            details=words.say(
                "minute-as-deputy", member=name_member(row.seat, brief, words), **body_words(brief.terms)
            ),
        )
        for row in brief.around.unconfirmed
        if row.id in awaited and not row.stand_in
    ]


def _quote_unchecked_rules(item: ItemBrief, brief: MeetingBrief, words: Words) -> Iterator[str]:
    for put in item.put:
        unchecked = put.outcome.unchecked_rules if put.outcome else ()
        yield from (quote_rule(rule, words) for rule in (put.terms or brief.terms).unchecked if rule.id in unchecked)


def _describe_people(brief: MeetingBrief, awaited: Collection[str], words: Words) -> list[str]:
    requests = tuple(row for row in brief.around.unconfirmed if row.id in awaited and row.stand_in)
    names = _name_deputies(brief, awaited, words) if brief.minuted.needs_unconfirmed_deputy else []
    appointments = (entry for entry in brief.appointments if entry.id in awaited and entry.is_correct is None)
    return [
        *([words.say("minute-awaited-deputy.quorum", names=words.listing(names), count=len(names))] if names else []),
        *doubts(replace(brief, around=replace(brief.around, sendings=requests)), words),
        *(
            words.say("minute-appointment-unconfirmed", who=name_person(row.about, brief, words))
            for row in appointments
        ),
    ]
