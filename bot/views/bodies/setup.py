"""The forms for setting up a body, step by step: terms, blanks, people, officers and start dates."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.services.people.on_decision import SECRETARIAT
from bot.services.setup.people import ALL, Post, posts
from bot.terms.asked.questions import CHOICES, MAX_NAME_LENGTH, MAX_SUM_LENGTH, NUMBERS, QUESTIONS, SAME, SUM, USUAL
from bot.text import Words, body_words, own, person
from bot.views.bodies.parents import OUTSIDE, fields
from bot.views.components import form
from bot.views.components.blocks import Block, actions, button, context, header, paragraph, rich
from bot.views.components.form import Field, question
from bot.views.components.languages import channel_languages
from storage.facts import DraftState

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Mapping, Sequence

    from bot.rules.facts.findings import Finding
    from bot.rules.terms.blanks import Blank
    from bot.rules.terms.parts import Terms
    from bot.services.read_models.drafts import DraftBrief
    from storage.facts import Draft

STEPS = ("terms", "blanks", "people", "officers", "days", "review")
CHANGING = ("terms", "blanks", "review")
"""The steps of a change of terms: those who sit there are appointed, not set up."""
OWN_PARTS, PART = 10, 3000
MAX_PLACES = 70
"""Seats and places that one form shows; the rest of a larger body come by the roster."""
NO_ORGANISATION = "none"
NAME, KEY, VALUE, AGREED = 100, 20, 300, 300

MAX_HOLDERS = 90
"""Holders that one form shows; the day of the others comes by the roster, or is the one given for all."""

QUORUMS, DAYS = range(2, 31), (1, 2, 3, 5, 7, 10, 14, 21, 28)
"""The numbers that can be chosen besides the usual answers."""


def beginning(drafts: Sequence[Draft], words: Words) -> Block:
    """Drafts to go on with, and a new one."""
    blocks = [rich(paragraph(words.say("setup-begin")))]
    for at, draft in enumerate(drafts[:20]):
        name = own(draft.name, 40) or words.say("setup-unnamed")
        does = "take-back" if draft.state is DraftState.SUBMITTED else "resume"
        label = words.say(f"button-setup-{does}", name=name)
        blocks.append(actions(f"draft.{at}", button(f"setup.{does}", label, draft.id)))
    blocks.append(actions("new", button("setup.new", words.say("button-setup-new"), "new")))
    return form.modal("page.setup", words.say("title-setup"), blocks, close=words.say("close-page"))


def terms(brief: DraftBrief, shipped: Sequence[tuple[str, str]], words: Words) -> Block:
    """Which terms, and for a new body its name, key and channel; for a change the day from which it holds."""
    draft = brief.draft
    kept = [("kept", words.say("setup-source-kept"))] if draft.body is not None else []
    others = [(name, words.say(f"setup-source-{name}")) for name in ("questions", "own")]
    sources = [*kept, *((name, words.called(title)) for name, title in shipped), *others]
    source = form.chosen(_field("source", words), sources, entered=draft.source)
    if draft.body is not None:
        asked = [
            source,
            form.day(_field("holds_from", words), entered=draft.holds_from),
            form.typed(_field("agreed", words), entered=draft.agreed, lines=True, most=AGREED),
        ]
    else:
        asked = [
            source,
            form.typed(_field("name", words), entered=draft.name, most=NAME),
            form.typed(question("key", "setup-key", words, optional=True), entered=draft.key, most=KEY),
            form.conversation(_field("channel", words), entered=draft.channel),
            form.chosen(_field("language", words), channel_languages(words), entered=draft.language),
        ]
    given_up = [actions("drop", button("setup.drop", words.say("button-setup-drop"), draft.id))]
    return step(brief, "terms", [*asked, *(given_up if draft.begun else [])], words)


def own_terms(brief: DraftBrief, words: Words) -> Block:
    """The text of one's own terms, in as many parts as it takes."""
    parts = [
        form.typed(
            Field(name=f"own.{n}", label=words.say("setup-own", number=n), optional=n > 1), lines=True, most=PART
        )
        for n in range(1, OWN_PARTS + 1)
    ]
    return asking(brief, "own", parts, words)


def asking(brief: DraftBrief, name: str, asked: list[Block], words: Words) -> Block:
    """What is asked between two steps: terms of one's own."""
    return _modal(brief, name, [rich(paragraph(words.say(f"setup-{name}-intro"))), *asked], words)


def blanks(brief: DraftBrief, words: Words, *, later: bool = False) -> Block:
    """What only the body knows; the numbers that follow from its terms, to be confirmed; how doubtful words are read.

    `later`: not all of it is known yet, so what the terms need may be left out for now.
    """
    if brief.terms is None:
        return step(brief, "blanks", [], words)
    draft, asked = brief.draft, []
    grouped = (
        ("", [one for one in brief.terms.blanks if one.proposed is None and one.kind != "choice"]),
        ("setup-numbers", [one for one in brief.terms.blanks if one.proposed is not None]),
        ("setup-readings", [one for one in brief.terms.blanks if one.kind == "choice"]),
    )
    for key, group in grouped:
        asked += [header(words.say(key))] if key and group else []
        asked += [_blank(blank, brief.terms, draft, words, later=later) for blank in group]
        if not key and not later and any(not (one.optional or draft.fill.get(one.name)) for one in group):
            asked.append(actions("later", button("setup.later", words.say("button-setup-later"), draft.id)))
    return step(brief, "blanks", asked, words)


def _blank(blank: Blank, terms: Terms, draft: Draft, words: Words, *, later: bool) -> Block:
    numbered = any(letter.isdigit() for letter in blank.clause)
    hint = words.say("setup-blank-clause", clause=blank.clause) if numbered else ""
    entered = str(draft.fill.get(blank.name, "" if blank.proposed is None else blank.proposed))
    if blank.proposed is not None and entered != str(blank.proposed):
        hint = f"{hint} {words.say('setup-blank-proposed', number=blank.proposed)}".strip()
    may_wait = blank.kind != "choice" and (blank.optional or (later and blank.proposed is None))
    field = Field(name=f"fill.{blank.name}", label=own(blank.question, 500), hint=hint, optional=may_wait)
    match blank.kind:
        case "date":
            return form.day(field, entered=entered)
        case "seat":
            seats = [(seat.id, words.called(own(seat.title, 75))) for seat in terms.seats]
            return form.chosen(field, seats, entered=entered)
        case "organisation":
            named = [(name, words.called(own(title, 75))) for name, title in terms.organisations.items()]
            choices = [*named, (NO_ORGANISATION, words.say("setup-no-organisation"))]
            return form.chosen(field, choices, entered=entered)
        case "choice":
            choices = [(name, words.called(title)) for name, title in blank.answers.items()]
            return form.chosen(field, choices, entered=entered or choices[0][0])
        case "names":
            return form.typed(field, entered=entered, lines=True, most=PART)
        case _:
            return form.typed(field, entered=entered, most=VALUE)


def people(brief: DraftBrief, words: Words, *, reads_files: bool = True) -> Block:
    """A roster to paste or to hand in, and a person to choose for each seat and place in attendance."""
    draft, found = brief.draft, brief.terms
    roster = question("roster", "setup-roster", words, optional=True)
    pasted = draft.listed or ""
    asked = [form.typed(roster, entered=pasted if len(pasted) <= PART else "", lines=True, most=PART)]
    if reads_files:
        asked.append(form.file(question("file", "setup-file", words, optional=True), "xlsx", "csv"))
    if found is None:
        return step(brief, "people", asked, words)
    seats = [(f"seats.{one.id}", words.called(one.title), draft.seats.get(one.id)) for one in found.seats]
    places = [(f"attendees.{one.id}", words.called(one.title), draft.attendees.get(one.id)) for one in found.attendees]
    for key, group in (("setup-seats", seats), ("setup-attendees", places)):
        room = MAX_PLACES - len(asked)
        if group and room > 0:
            asked.append(header(words.say(key)))
            asked += [
                form.somebody(Field(name=name, label=own(title, 200), optional=True), entered=str(person or ""))
                for name, title, person in group[:room]
            ]
    return step(brief, "people", asked, words)


def officers(brief: DraftBrief, words: Words) -> Block:
    """Who holds each office: people here, and people outside by their e-mail address.

    No body goes live without a secretariat; whoever sets it up and has no seat is taken to be that.
    """
    asked = []
    seated = brief.reader in {*brief.draft.seats.values(), *brief.draft.attendees.values()}
    for office in brief.offices:
        title, needed = office_title(office, words), office == SECRETARIAT
        here = _listed(brief.draft.officers, office) or ([brief.reader] if needed and not seated else [])
        lines = "\n".join(f"{name} <{email}>" for name, email in _listed(brief.draft.outside, office))
        label = words.say("setup-officers", office=title)
        people = Field(name=f"officers.{office}", label=label, optional=not needed)
        asked.append(form.somebodies(people, entered=here))
        field = Field(
            name=f"outside.{office}",
            label=words.say("setup-outside", office=title),
            hint=words.say("setup-outside.hint"),
            optional=True,
        )
        asked.append(form.typed(field, entered=lines, lines=True, most=PART))
    above = {name: str(value) for name, value in brief.draft.above.items()}
    entered = {**above, "parent": above.get("parent") or (OUTSIDE if above.get("name") else "")}
    asked += [{**one, "optional": True} for one in fields(brief.parents, entered, words)]
    return step(brief, "officers", asked, words)


def _listed(of: Mapping[str, object], office: str) -> list:  # type: ignore[type-arg]  # of names, or of pairs
    found = of.get(office)
    return list(found) if isinstance(found, list | tuple) else []


def office_title(office: str, words: Words) -> str:
    """An office by its name in the catalogue, or as the terms call it."""
    key = f"office-{office}"
    return words.say(key) if words.has(key) else own(office.replace("-", " "), 60)


def waiting(act: str, draft: str, words: Words) -> list[Block]:
    """The buttons of a draft that waits for the reader: to activate or send back, or to go on with."""
    names: tuple[tuple[str, str], ...] = (("setup.resume", "button-setup-go-on"),)
    if act == "activate":
        names = (("setup.activate", "button-activate"), ("setup.return", "button-return"))
    return [button(action, words.say(key), draft) for action, key in names]


def errors_at(
    errors: Mapping[str, Finding], view: Mapping[str, object], words: Words, terms: Terms | None = None
) -> dict[str, str]:
    """What is wrong, by the field at which it is read: rows at the roster, what has no field at the first."""
    blocks = view.get("blocks")
    there = [b["block_id"] for b in (blocks if isinstance(blocks, list) else []) if b.get("type") == "input"]
    said: dict[str, list[str]] = {}
    for name, finding in errors.items():
        short = name.partition(".")[0]
        part = name.rpartition(".")[0]
        place = next((one for one in (name, part, short) if one in there), there[0] if there else name)
        said.setdefault(place, []).append(words.field_error(finding, terms))
    return {place: " ".join(sentences)[:2900] for place, sentences in said.items()}


def step(brief: DraftBrief, name: str, asked: list[Block], words: Words) -> Block:
    """One step of setting a body up: where it stands, what it is for, and its questions."""
    steps = CHANGING if brief.draft.body is not None else STEPS
    where = words.say("setup-step", number=steps.index(name) + 1, of=len(steps))
    intro = [rich(paragraph(words.say(f"setup-{name}-intro", **body_words(brief.terms))))]
    return _modal(brief, name, [context(where), *intro, *asked], words)


def _modal(brief: DraftBrief, name: str, blocks: list[Block], words: Words) -> Block:
    return form.modal(
        f"setup.{name}",
        words.say(f"title-setup-{name}"),
        blocks,
        submit=words.say("submit-setup"),
        close=words.say("close-setup"),
        about=brief.draft.id,
    )


def _field(name: str, words: Words) -> Field:
    return question(name, f"setup-{name}", words)


def first_days(brief: DraftBrief, words: Words) -> Block:
    """A day for everybody, and one of their own for whoever began on another; none given is the day it goes live."""
    since = brief.draft.since
    hint = words.say("setup-since-all.hint")
    everybody = Field(name=f"since.{ALL}", label=words.say("setup-since-all"), hint=hint, optional=True)
    asked = [form.day(everybody, entered=str(since.get(ALL, "")))]
    for post in list(posts(brief.draft, brief.terms))[:MAX_HOLDERS] if brief.terms else ():
        name, label = brief.names.get(post.person, ""), place_of(post, words)
        label = words.say("colon", label=label, said=own(name, 60)) if name else label
        field = Field(name=f"since.{post.name}", label=label, optional=True)
        asked.append(form.day(field, entered=str(since.get(post.name, ""))))
    return step(brief, "days", asked, words)


def told_days(given: Iterable[Sequence[object]], usual: object, words: Words) -> list[str]:
    """Who has been in post since which day, and from when on everybody else.

    `given`: (place, person, whether it is an office, ISO day) each; `usual`: the ISO day of the others, if any.
    """
    said = []
    for place, who, office, day in given:
        title = office_title(str(place), words) if office else own(str(place), 100)
        facts = {"place": title, "person": person(str(who)), "day": words.day(date.fromisoformat(str(day)))}
        said.append(words.say("first-day-line", **facts))
    others = words.day(date.fromisoformat(str(usual))) if usual else ""
    if others:
        return [*said, words.say("first-day-all", day=others, own=len(said))]
    return [*said, words.say("first-day-live", own=len(said))]


def place_of(post: Post, words: Words) -> str:
    """The place by its title, an office by its name."""
    return office_title(post.place, words) if post.office else own(post.place, 120)


def questions(brief: DraftBrief, words: Words) -> Block:
    """All of them in one form, each with its usual answer."""
    return asking(
        brief, "questions", [_question(name, brief, words) for name in (*QUESTIONS[:6], SUM, *QUESTIONS[6:])], words
    )


def _question(name: str, brief: DraftBrief, words: Words) -> Block:
    field = question(f"asked.{name}", f"asked-{name}", words, optional=name in {"chair", SUM})
    if name in CHOICES:
        return form.chosen(field, _choices(name, words), entered=USUAL[name])
    usual = words.say(f"asked-{name}.usual") if words.has(f"asked-{name}.usual") else ""
    entered = brief.draft.name or usual if name == "name" else usual
    most = {"name": MAX_NAME_LENGTH, SUM: MAX_SUM_LENGTH}.get(name, PART)
    return form.typed(field, entered=entered, lines=name == "members", most=most)


def _choices(name: str, words: Words) -> Iterator[tuple[str, str]]:
    for choice in CHOICES[name]:
        yield choice, words.say(f"asked-{'vote' if name == 'money' and choice != SAME else name}.{choice}")
    if name in NUMBERS:
        for number in QUORUMS if name == "quorum" else DAYS:
            yield str(number), words.say(f"asked-{name}.number", count=number)
