"""A list of people as it was understood: a question at each doubt, then a table of who sits where."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.imports.headings import folded
from bot.services.imports.rosters import NOBODY, OUTSIDE
from bot.text import Words, own
from bot.views.bodies.setup import number_step, office_title
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, header, plain, section
from bot.views.components.form import Field
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from bot.rules.terms.parts import Terms
    from bot.services.imports.rosters import Doubt, Entry, Roster

ROWS_OF_A_SECTION = 5
MAX_LEFT_OUT = 10
_DEPUTIES = frozenset({"deputy", "deputies", "alternate", "alternates", "substitute", "dirprwy", "dirprwyon"})


def listed(draft: str, roster: Roster, terms: Terms, words: Words) -> Block:
    """Nothing is kept before this form is sent."""
    titles = {(kind, ident): title for kind, ident, title in _places(terms, words)}
    blocks = [number_step("list", words), section(words.say("setup-list-intro", doubts=len(roster.doubts)))]
    blocks += [_asked(one, words.finding(one.finding, terms), roster, titles, words) for one in roster.questions]
    if roster.entries:
        blocks.append(header(words.say("setup-list-understood")))
        blocks += _table([_row(one, roster, titles, words) for one in roster.entries])
    blocks += [context(said) for said in _not_used(roster, words)]
    blocks.append(actions("back", button("setup.to.people", words.say("button-setup-list"), draft)))
    return form.modal(
        "setup.list",
        words.say("title-setup-list"),
        blocks,
        submit=words.say("submit-setup"),
        close=words.say("close-setup"),
        about=draft,
        rest=words.say("review-cut"),
    )


def _places(terms: Terms, words: Words) -> Iterator[tuple[PlaceKind, str, str]]:
    yield from ((PlaceKind.SEAT, one.id, words.called(one.title)) for one in terms.seats)
    yield from ((PlaceKind.ATTENDEE, one.id, words.called(one.title)) for one in terms.attendees)


def _title(place: tuple[PlaceKind, str], titles: Mapping[tuple[PlaceKind, str], str], words: Words) -> str:
    title = own(titles.get(place) or office_title(place[1], words), 200)
    return title[:1].upper() + title[1:]


def _asked(
    doubt: Doubt, label: str, roster: Roster, titles: Mapping[tuple[PlaceKind, str], str], words: Words
) -> Block:
    """What is in doubt, with what may be meant to choose from; what was answered stands there again."""
    entered = doubt.answer or ""
    if doubt.about == "day":
        hint = words.say("setup-list-no-day")
        return form.day(Field(name=doubt.field, label=label, hint=hint, optional=True), entered=entered)
    if doubt.about == "place":
        kinds = {str(kind): kind for kind in PlaceKind}
        meant = [(one, one.partition(":")) for one in doubt.choices]
        choices = [(one, _title((kinds[kind], ident), titles, words)) for one, (kind, _, ident) in meant]
        choices = [(NOBODY, words.say("setup-list-skip")), *choices]
        return form.chosen(Field(name=doubt.field, label=label), choices, entered=entered)
    people = [(one, own(roster.names[one], 70)) for one in doubt.choices if one != OUTSIDE]
    if not people or len({name for _, name in people}) < len(people):
        field = Field(name=doubt.field, label=label, hint=words.say("setup-list-empty"), optional=True)
        return form.somebody(field, entered="" if entered == NOBODY else entered)
    outside = [(OUTSIDE, words.say("setup-list-outside"))] if OUTSIDE in doubt.choices else []
    choices = [*people, *outside, (NOBODY, words.say("setup-list-nobody"))]
    return form.chosen(Field(name=doubt.field, label=label), choices, entered=entered)


def _row(entry: Entry, roster: Roster, titles: Mapping[tuple[PlaceKind, str], str], words: Words) -> tuple[str, str]:
    names = [own(roster.names.get(one, one), 100) for one in entry.people]
    names += [own(f"{name} ({email})", 150) for name, email in entry.outside]
    who = words.listing(names) if names else words.say("setup-list-vacant")
    if names and entry.since:
        who = words.say("setup-list-since", who=who, day=words.past(date.fromisoformat(entry.since)))
    return _title(entry.place, titles, words), who


def _table(rows: list[tuple[str, str]]) -> list[Block]:
    """Two columns: the place, and who has it."""
    parts = [rows[at : at + ROWS_OF_A_SECTION] for at in range(0, len(rows), ROWS_OF_A_SECTION)]
    return [{"type": "section", "fields": [plain(cell, 2000) for row in part for cell in row]} for part in parts]


def _not_used(roster: Roster, words: Words) -> Iterator[str]:
    if roster.left_out:
        rows = [own(said, 60) for _, said in roster.left_out[:MAX_LEFT_OUT]]
        yield words.say("setup-list-left-out", rows="; ".join(rows))
    if roster.unused:
        yield words.say("setup-list-unused", names=words.listing(own(name, 40) for name in roster.unused))
    if any(_DEPUTIES & set(folded(name).split()) for name in roster.unused):
        yield words.say("setup-list-deputies")
