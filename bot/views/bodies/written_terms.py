"""Render a body's terms of reference: the rules in force, then each clause that applies and its interpretations."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from bot.rules.schema.basics import OWN_RULE
from bot.rules.terms.filling import filled_with
from bot.text import own
from bot.views.bodies.guidance import guidance
from bot.views.bodies.rule_topics import describe_topics, name_topic
from bot.views.bodies.rules import Entry
from bot.views.bodies.summary import blank_line, render_entries
from bot.views.components import pages
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    bounded,
    bullets,
    context,
    divider,
    header,
    label_and,
    paragraph,
    rich,
    section,
)
from bot.views.components.clauses import beside, clause_text
from bot.views.components.form import modal

if TYPE_CHECKING:
    from collections.abc import Iterator

    from bot.rules.terms.parts import Terms
    from bot.services.bodies.members import MembersBrief
    from bot.text import Words

_MAX_LINE = 1_200
_PARTS = re.compile(r"\d+|\D+")


def written_terms(brief: MembersBrief, words: Words) -> Block:
    """Render the rules in force as "Your rules" words them, and then the clauses with their interpretations."""
    terms = brief.terms
    blocks = [header(own(brief.body.name, 100)), *_render_rules(brief, words)]
    if clauses := list(_render_clauses(terms, words)):
        blocks += [divider(), section(words.say("terms-read-varied" if terms.varied else "terms-read-intro")), *clauses]
    ending = guidance(brief, words)
    blocks = bounded(blocks, BLOCKS_IN_MODAL - len(ending), words.say("review-cut"))
    return modal("page.terms", words.say("title-terms-read"), [*blocks, *ending], close=words.say("close-page"))


def _render_rules(brief: MembersBrief, words: Words) -> list[Block]:
    terms = brief.terms
    entries = (
        Entry(name_topic(topic, terms, words), [own(line[:1].upper() + line[1:], _MAX_LINE) for line in lines])
        for topic, lines in describe_topics(terms, words, gives_shares=True).items()
        if topic != "left"  # These are listed with the guidance.
    )
    days = dict.fromkeys(words.due(start, terms.time_zone) for start in sorted(row.holds_from for row in brief.coming))
    intro = section(words.say("terms-read-rules"), *(words.say("terms-read-coming", day=day) for day in days))
    return [intro, *render_entries(entries), context(words.say("review-full-strength"))]


def _render_clauses(terms: Terms, words: Words) -> Iterator[Block]:
    for clause in sorted(_collect_clauses(terms), key=_place):
        heading = words.say("terms-read-clause", clause=clause) if clause else words.say("terms-read-elsewhere")
        filled = [
            blank_line(blank.question, filled_with(blank, terms.seats, terms.organisations), words)
            for blank in beside(terms, clause)
            if not (terms.varied and blank.proposed is not None)  # The rules above give the numbers.
        ]
        read = [words.say("terms-read-as", how=own(how, 500)) for how in _list_readings(terms, clause)]
        text = clause_text(terms, clause)
        lead = label_and(heading, own(text, 2_000), last=True) if text else paragraph(heading, bold=True)
        if text or filled or read:
            yield rich(lead, bullets([*filled, *read]))


def nobody(words: Words) -> Block:
    """Render the page for a reader who belongs to no committee and so has no terms of reference to read."""
    return pages.page(words, "refusal", [words.say("terms-read-none")])


def _collect_clauses(terms: Terms) -> set[str]:
    named = {blank.clause for blank in terms.blanks if blank.is_answered}
    return {*terms.clauses, *(reading.clause for reading in terms.readings.values()), *named}


def _list_readings(terms: Terms, clause: str) -> list[str]:
    readings = (reading for name, reading in terms.readings.items() if name != OWN_RULE)
    return [reading.words for reading in readings if reading.clause == clause]


def _place(clause: str) -> tuple[bool, list[tuple[bool, int, str]]]:
    """Return a sort key for a clause, so that 3.2.10 follows 3.2.9 and named clauses follow numbered ones."""
    parts = _PARTS.findall(clause)
    return not clause, [(not part.isdigit(), int(part) if part.isdigit() else 0, part) for part in parts]
