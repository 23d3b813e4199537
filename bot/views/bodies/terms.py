"""Show a committee's terms of reference and the guidance that they cite, with the form that enters guidance."""

import re
from collections.abc import Iterator

from bot.rules.schema.basics import OWN_RULE, GuidanceForm
from bot.rules.terms.blanks import filled_with
from bot.rules.terms.parts import Terms
from bot.services.bodies.members import MembersBrief
from bot.terms.interview.terms import list_left_to_people
from bot.text import Words, linked, own, own_lines
from bot.views.bodies.draft_summary import blank_line, render_entries
from bot.views.bodies.rule_changes import describe_topics, name_topic
from bot.views.bodies.rules import Entry
from bot.views.components import form, pages
from bot.views.components.blocks import (
    BLOCKS_IN_MODAL,
    Block,
    actions,
    bounded,
    bullets,
    button,
    context,
    divider,
    header,
    label_and,
    paragraph,
    rich,
    section,
)
from bot.views.components.clauses import beside, clause_text
from bot.views.components.form import Field, modal, question

TITLE, TEXT, POINT = 150, 2900, 1000

_MAX_LINE = 1_200
_PARTS = re.compile(r"\d+|\D+")


def guidance(brief: MembersBrief, words: Words) -> list[Block]:
    """Render each piece of guidance that the terms cite, with its text or link, then any that the body added."""
    named = {str(entry.title): entry for entry in brief.terms.guidance}
    left = frozenset(list_left_to_people(brief.terms))
    blocks = [
        _render_entry(entry, brief.guidance.get(title, ""), words, is_left=not left.isdisjoint(entry.points))
        for title, entry in named.items()
    ]
    for title, text in brief.guidance.items():
        if title not in named:
            blocks.append(rich(label_and(own(title, TITLE), own_lines(text, TEXT), last=True)))
    if brief.may_appoint:
        blocks.append(actions("guidance", button("guidance.enter", words.say("button-guidance"), brief.body.id)))
    if not blocks:
        return []
    return [rich(paragraph(words.say("guidance-label"), bold=True)), *blocks]


def _render_entry(entry: GuidanceForm, entered: str, words: Words, *, is_left: bool) -> Block:
    """Render one piece of guidance. Rules left to people are not numbered, because they have clause numbers."""
    title = words.say("guidance-title", title=own(entry.title, TITLE), cited=words.cited(entry.clause))
    text = linked(own_lines(entered, TEXT)) if entered else ("" if entry.points else words.say("guidance-missing"))
    text = f"{words.say('left-why')} {text}".strip() if is_left else text
    named = label_and(title, text, last=True) if text else paragraph(title, bold=True)
    return rich(named, bullets([own(point, POINT) for point in entry.points], numbered=not is_left))


def entering(brief: MembersBrief, words: Words) -> Block:
    """Render the form that enters the text or link for a piece of guidance, either cited or new."""
    # The value of an option is not shown, so it is the plain title as written, whatever the language.
    titles = [(str.__str__(entry.title)[:75], words.called(own(entry.title, 75))) for entry in brief.terms.guidance]
    fields = (
        [form.chosen(Field(name="which", label=words.say("guidance-which"), optional=True), titles)] if titles else []
    )
    fields += [
        form.typed(question("title", "guidance-other", words, optional=bool(titles)), most=TITLE),
        form.typed(question("words", "guidance-words", words, optional=True), lines=True, most=TEXT),
    ]
    return form.sheet("guidance.enter", "guidance", fields, words, about=brief.body.id)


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
