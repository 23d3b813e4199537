"""The layout that messages about a decision share, and the phrases that name the decision and its people.

A finding has only seats, and a deputy may have acted in one, so its people are looked up.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby

from bot.rules.facts.findings import Finding
from bot.rules.parsing.text import repeats_title
from bot.services.briefs.decision import DecisionBrief
from bot.text import Words, body_words, holder_of, own, own_lines, person, strong, title_of
from bot.views.components.blocks import Block, Message, header, message, note, paragraph, quote, rich, section
from storage.facts import Said, StepKind
from storage.message_kinds import has_trait
from storage.message_traits import Privacy

MAX_TITLE, MAX_NAME, MAX_QUOTE = 150, 80, 2000
_HONORIFICS = frozenset({"cllr", "councillor", "dame", "dr", "miss", "mr", "mrs", "ms", "mx", "prof", "rev", "sir"})

NAME = 80
MAX_NAMES, FIRST = 12, 10
MAX_LINES = 60


@dataclass(frozen=True, slots=True)
class Heading:
    """A lead that is shown as a header. The notification leaves out its icon."""

    text: str
    icon: str = ""


@dataclass(frozen=True, slots=True)
class Links:
    """A line with links, which can be clicked only in rich text."""

    text: str


@dataclass(frozen=True, slots=True)
class Quote:
    """Someone's own words."""

    text: str


@dataclass(frozen=True, slots=True)
class Private:
    """A line that is kept out of notifications and emails, which have `public` in its place."""

    text: str
    public: str = ""


Part = str | Quote | Block | Links | Private
"""A line, a quotation or a finished block. Adjacent lines share a section, and empty ones are dropped."""


def compose(
    lead: str | Heading, title: str, *parts: Part, facts: Sequence[str] = (), footer: Sequence[str] = ()
) -> Message:
    """Build a message from its lead, the title with a line of `facts` below it, and its other parts."""
    if isinstance(lead, Heading):
        top = header(f"{lead.icon} {lead.text}".strip())
        opening = f"{lead.text} {title}" if lead.text.endswith("?") else f"{lead.text}: {title}"
    else:
        top, opening = section(strong(lead)), f"{lead} {title}"
    parts = tuple(part for part in parts if not (isinstance(part, Quote) and repeats_title(part.text, title)))
    subject = [section(strong(title), join_facts(*facts))] if title else []
    lines = [", ".join(filter(None, (opening.strip(), *facts))), *(_to_text(part) for part in parts)]
    return message(lines, [top, *subject, *_to_blocks(parts)], footer=join_facts(*footer))


def compose_about(
    brief: DecisionBrief,
    words: Words,
    lead: str | Heading,
    *parts: Part,
    facts: Sequence[str] = (),
    footer: Sequence[str] = (),
) -> Message:
    """Build a message about a decision. If it is confidential, the notification has only the lead and reference."""
    title = get_title(brief, words)
    composed = compose(lead, title, *parts, facts=facts, footer=(*footer, brief.decision.ref))
    if brief.decision.confidential is None:
        return composed
    return Message(compose(lead, brief.decision.ref).text, composed.blocks)


def get_title(brief: DecisionBrief, words: Words) -> str:
    return words.called(own(brief.decision.title, MAX_TITLE))


def get_cost(brief: DecisionBrief, words: Words) -> str:
    words = words.in_currency(brief.terms.currency)
    return words.money(brief.amount_pence) if brief.amount_pence else ""


def name_with_cost(brief: DecisionBrief, ref: str, pence: int | None, words: Words) -> str:
    """Name another of the committee's decisions by its reference, with its cost if that can be shown."""
    if not pence:
        return ref
    return words.say("ref-with-cost", ref=ref, amount=words.in_currency(brief.terms.currency).money(pence))


def get_first_name(brief: DecisionBrief, who: str) -> str:
    """Return how to refer to someone whom the screen has already named in full."""
    names = own(brief.names.get(who, ""), MAX_NAME).split()
    if len(names) > 1 and names[0].rstrip(".").lower() in _HONORIFICS:
        return names[1] if names[2:] else " ".join(names)
    return names[0] if names else person(who)


def get_committee_word(brief: DecisionBrief, words: Words) -> str:
    """Return what the committee calls itself for short, such as "Cluster". Only its name is used in Welsh."""
    short = dict(brief.terms.words).get("body", "") if words.language == "en" else ""
    return words.called(own(short or brief.body.name, MAX_NAME))


def join_facts(*facts: str) -> str:
    return " · ".join(fact for fact in facts if fact)


def _to_text(part: Part) -> str:
    if isinstance(part, Quote):
        return own_lines(part.text, MAX_QUOTE)
    if isinstance(part, Links):
        return part.text
    if isinstance(part, Private):
        return part.public
    return part if isinstance(part, str) else ""


def _to_blocks(parts: Iterable[Part]) -> Iterator[Block]:
    for is_line, group in groupby(filter(None, parts), key=lambda part: isinstance(part, str)):
        if is_line:
            yield section(*map(str, group))
            continue
        for part in group:
            if isinstance(part, dict):
                yield part
            elif isinstance(part, Links | Private) and part.text:
                yield rich(paragraph(part.text))
            elif isinstance(part, Quote) and part.text:
                yield rich(quote(own_lines(part.text, MAX_QUOTE)))


def in_short(brief: DecisionBrief, words: Words) -> str:
    """Return the quoted title and any cost, for use in a sentence: “Wound-care clinic” (£12,500)."""
    words = words.in_currency(brief.terms.currency)
    title = own(brief.decision.title, 150)
    if not brief.amount_pence:
        return words.say("quoted", text=title)
    return words.say("named-money", title=title, amount=words.money(brief.amount_pence))


def some(names: Sequence[str], words: Words) -> str:
    """Join names into a list. If there are too many, give the first few and a count of the rest."""
    if len(names) <= MAX_NAMES:
        return words.listing(names)
    first = ", ".join(map(words.called, names[:FIRST]))
    return words.say("names-and-more", names=first, count=len(names) - FIRST)


def listed(lines: Sequence[str], words: Words) -> Sequence[str]:
    """Truncate a list to `MAX_LINES` lines, adding a line that counts those left out."""
    if len(lines) <= MAX_LINES:
        return lines
    return [*lines[:MAX_LINES], words.say("change-more", count=len(lines) - MAX_LINES)]


def by_names(brief: DecisionBrief, people: Iterable[str], words: Words, *, of_choices: bool = False) -> str:
    """List people by name, so that they are not notified. Mention only those whose name is unknown."""
    names = (own(brief.names.get(who, ""), NAME) or person(who) for who in dict.fromkeys(people))
    return words.listing(names, of_choices=of_choices)


def sitting(brief: DecisionBrief, seat: str, words: Words) -> str:
    """Name a seat's holder for a private message, or give the seat's title if it is vacant."""
    who = next((holder.person for holder in brief.seats if holder.seat == seat), None)
    return by_names(brief, [who], words) if who else words.called(title_of(brief.terms, seat))


def presiding(brief: DecisionBrief, words: Words) -> str:
    """Name the person chairing the decision, or use the committee's word for its chair if there is none."""
    if brief.presiding:
        return by_names(brief, [brief.presiding], words)
    return words.say("actor-chair", **body_words(brief.terms))


def name_actors(finding: Finding, brief: DecisionBrief, words: Words) -> Words:
    """Return words that name each seat in a finding by the person who acted in it."""
    names = {seat: name_actor(seat, who, brief, words) for seat, who in _map_actors(finding, brief).items() if who}
    return words.naming({**words.held, **names}, words.mine, words.people) if names else words


def name_actor(seat: str, who: str, brief: DecisionBrief, words: Words) -> str:
    """Name someone who acted in a seat, such as "Bethan Rowlands (deputy for Margaret Osei)"."""
    member, name = holder_of(brief.terms, seat, words), brief.names.get(who, "")
    if any(row.seat == seat and row.person == who for row in brief.seats):
        return name or member
    if not _is_deputy(seat, who, brief):
        return name or title_of(brief.terms, seat)
    key = "voter-deputy" if name else "voter-unnamed-deputy"
    return words.say(key, who=name, seat=member, **body_words(brief.terms))


def _is_deputy(seat: str, who: str, brief: DecisionBrief) -> bool:
    if brief.room is not None and seat in brief.room.sent:
        return True
    return any(row.seat == seat and row.alternate == who for row in brief.seats)


def _map_actors(finding: Finding, brief: DecisionBrief) -> dict[str, str]:
    """Return who did what the finding reports, by seat. A seat is left out if that is not one known person."""
    if finding.code == "casting-vote":
        seat = str(finding.facts["presiding"])
        given = (step.person for step in brief.steps if step.kind is StepKind.CASTING)
        return {seat: next(given, brief.room.there.get(seat, "") if brief.room else "")}
    if finding.code in {"ruling-missing", "ruling-needed"}:
        unruled = {
            (entry.declaration.seat, entry.declaration.declared_by)
            for entry in brief.conflicts
            if entry.declaration.ruling is None
        }
        seats = [seat for seat, _ in unruled]
        return {seat: who for seat, who in unruled if seats.count(seat) == 1}
    if finding.code == "lacks-authority":  # A deputy who was sent only to attend makes no statement.
        deputies = {row.seat: row.alternate for row in brief.seats if row.alternate}
        stated = {entry.seat: entry.person for entry in brief.statements if entry.kind is Said.LACKS_AUTHORITY}
        return {**deputies, **(brief.room.there if brief.room else {}), **stated}
    if finding.code == "ceiling" and "blocked_by" in finding.facts:
        return {row.seat: row.cast_by for row in brief.seats if row.via == "alternate"}
    return {}


def render_withheld(kind: str, about: object, languages: Sequence[Words]) -> Message | None:
    """Render the placeholder for a message that is already in a channel, or return None if it can stay."""
    if (
        has_trait(kind, Privacy.SAFE_IN_CHANNEL)
        or not isinstance(about, DecisionBrief)
        or about.decision.confidential is None
    ):
        return None
    return note([words.say("card-now-confidential") for words in languages])
