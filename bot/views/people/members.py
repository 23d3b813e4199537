"""Who sits where in a body, and the form in which somebody is appointed or leaves."""

from __future__ import annotations

from datetime import date
from typing import TYPE_CHECKING

from bot.text import Words, body_words, own, person, stress
from bot.views.bodies.setup import office_title
from bot.views.components import form, pages
from bot.views.components.blocks import (
    Block,
    Message,
    actions,
    bullets,
    button,
    context,
    header,
    menu,
    message,
    paragraph,
    rich,
)
from bot.views.components.form import Field, question
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.services.bodies.members import Held, MembersBrief

AGREED = 300
WHICH = {
    "members.appoint": "title-appoint",
    "members.outside": "title-contact",
    "letterhead.ask": "title-letterhead",
    "earlier.ask": "title-earlier",
    "terms.read": "title-terms-read",
    "parent.ask": "title-parent",
    "record.erase": "title-erase",
}
"""The title of the page that asks which body is meant, by what is to be done in it."""
MAX_BODIES = 6
"""Bodies that one answer shows."""


def members(briefs: Sequence[MembersBrief], words: Words) -> Message:
    """Each body with its seats, those in attendance, its officers; what is vacant or wanting first."""
    if not briefs:
        nobody = words.say("members-none")
        return message([nobody], [rich(paragraph(nobody))])
    lines: list[str] = []
    blocks: list[Block] = []
    for at, brief in enumerate(briefs[:MAX_BODIES]):
        title = words.say("members-title", body=own(brief.body.name, 100))
        told = _told(brief, words)
        blocks.append(header(title))
        lines.append(title)
        for heading, entries in told:
            blocks.append(rich(paragraph(heading, bold=True) if heading else None, bullets(entries)))
            lines += [heading, *entries]
        blocks.append(_buttons(brief, at, words))
    return message(lines, blocks, rest=words.say("cut-list"))


def _buttons(brief: MembersBrief, at: int, words: Words) -> Block:
    read = button("terms.read", words.say("button-read-terms"), brief.body.id)
    appoint = button("members.appoint", words.say("button-appoint"), brief.body.id)
    if not brief.may_appoint:
        return actions(f"members.{at}", read, appoint if brief.names_signatory else None)
    return actions(
        f"members.{at}",
        read,
        appoint,
        button("attendance.show", words.say("button-came"), brief.body.id),
        menu(
            button("members.outside", words.say("button-contact"), brief.body.id),
            button("terms.change", words.say("button-change-terms"), brief.body.id),
            button("letterhead.ask", words.say("button-letterhead"), brief.body.id),
            button("file.ask", words.say("button-evidence"), f"evidence ={brief.body.id}"),
        ),
    )


def _told(brief: MembersBrief, words: Words) -> list[tuple[str, list[str]]]:
    own_words = body_words(brief.terms)
    seats = [one for one in brief.places if one.kind is PlaceKind.SEAT]
    vacant = sum(not one.people for one in seats)
    wanted = sum(one.alternate_wanted for one in seats)
    first = [words.say("members-vacancies", count=vacant)] if vacant else []
    if wanted:
        first.append(words.say("members-alternates-missing", count=wanted, **own_words))
    if brief.above:
        first.append(words.say("parent-now", name=own(brief.above, 100)))
    if brief.chair_since is not None:
        first.append(words.say("members-chair-since", day=words.past(brief.chair_since), **own_words))
    zone = brief.terms.time_zone
    first += [words.say("members-terms-coming", day=words.due(one.holds_from, zone)) for one in brief.coming]
    attending = [one for one in brief.places if one.kind is PlaceKind.ATTENDEE and (one.people or one.coming)]
    offices = [one for one in brief.places if one.kind is PlaceKind.OFFICE]
    named = [_held(one, brief, words) for one in offices if one.people or one.coming]
    named += [_outside(brief, number, words) for number in range(len(brief.contacts))]
    found = [
        ("", first),
        ("", [_held(one, brief, words) for one in seats]),
        (words.say("members-attending"), [_held(one, brief, words) for one in attending]),
        (words.say("members-officers"), named),
    ]
    return [(heading, entries) for heading, entries in found if entries]


def _outside(brief: MembersBrief, number: int, words: Words) -> str:
    contact = brief.contacts[number]
    name, email = own(contact.name, 80), own(contact.email, 80)
    said = words.say("members-outside", name=name, email=email) if email else name
    return words.say("officer-line", office=office_title(contact.office, words), who=said)


def _held(one: Held, brief: MembersBrief, words: Words) -> str:
    """Dental Collaborative Lead: @Huw, since 1 April 2026. Deputy: @Ffion."""
    title = stress(_title(one, words))
    said = [words.say("members-vacant", title=title)]
    if one.people:
        since, until = (_day(day, words) if day else "none" for day in (one.since, one.until))
        who = words.listing(_who(name, one, words) for name in one.people)
        said = [words.say("members-held", title=title, who=who, since=since, until=until)]
    said += [words.say("members-coming", day=_day(day, words), who=person(who)) for who, day in one.coming]
    own_words = body_words(brief.terms)
    said += _standing(one, brief, words)
    if one.alternates:
        listed = words.listing(person(name) for name in one.alternates)
        said.append(words.say("members-alternates", who=listed, **own_words))
    elif one.alternate_wanted:
        said.append(words.say("members-no-alternate", **own_words))
    return ". ".join(said)


def _standing(one: Held, brief: MembersBrief, words: Words) -> list[str]:
    """The office that goes with a seat, unless its title says so already, and that it has no vote."""
    if one.kind is not PlaceKind.SEAT:
        return []
    seat = brief.terms.seat(one.place)
    office = words.say(f"members-{seat.office.value}", **body_words(brief.terms)) if seat.office else ""
    named = office.casefold() in one.title.casefold()
    return [*([] if named else [office]), *([] if seat.votes else [words.say("members-no-vote")])]


def _who(name: str, one: Held, words: Words) -> str:
    return words.say("members-gone", who=person(name)) if name in one.gone else person(name)


def _day(day: str, words: Words) -> str:
    return words.past(date.fromisoformat(day))


def _title(one: Held, words: Words) -> str:
    if one.kind is PlaceKind.OFFICE:
        return words.say("office-capital", office=office_title(one.place, words))
    return own(one.title, 100)


def appointing(brief: MembersBrief, words: Words) -> Block:
    """Who takes or leaves which place of this body, from which day, and who agreed it."""
    theirs = brief.names_signatory and not brief.may_appoint
    offered = [one for one in brief.places if _signs(one, brief)] if theirs else brief.places
    places = [(f"{one.kind.value}:{one.place}", _choice(one, brief.names, words)) for one in offered]
    what = [
        ("takes", words.say("appoint-what-takes"), ""),
        ("leaves", words.say("appoint-what-leaves"), words.say("appoint-what-leaves.gloss")),
    ]
    asked = [
        form.picked(Field(name="what", label=words.say("appoint-what")), what, entered="takes"),
        form.chosen(Field(name="place", label=words.say("appoint-place")), places),
        form.somebody(_field("person", words, optional=True)),
        form.day(_field("since", words, optional=True)),
        form.day(_field("until", words, optional=True)),
        form.typed(_field("agreed", words), lines=True, most=AGREED),
    ]
    intro = context(words.called(own(brief.body.name, 100)))
    return form.sheet("members.appoint", "appoint", [intro, *asked], words, about=brief.body.id)


def _signs(one: Held, brief: MembersBrief) -> bool:
    """Whether it is the office of the signatories, all that those in charge of another body appoint to here."""
    signature = brief.terms.signature
    return signature is not None and (one.kind, one.place) == (PlaceKind.OFFICE, signature.office)


def which_body(bodies: Sequence[tuple[str, str]], action: str, words: Words) -> Block:
    """For somebody in charge of several bodies: which one is meant. `bodies`: (id, name)."""
    rows = [actions(f"body.{at}", button(action, own(name, 70), ident)) for at, (ident, name) in enumerate(bodies[:50])]
    key = WHICH.get(action, "title-change-terms")
    return form.modal(
        "page.which", words.say(key), [rich(paragraph(words.say("appoint-body"))), *rows], close=words.say("close-page")
    )


def nothing_to_appoint(words: Words) -> Block:
    """The reader is in charge of no body."""
    return pages.page(words, "refusal", [words.say("appoint-nobody")])


def _choice(one: Held, names: Mapping[str, str], words: Words) -> str:
    title = _title(one, words)
    if not one.people:
        return words.say("appoint-place-vacant", title=title)
    held = words.listing(own(names.get(who, who), 40) for who in one.people)
    return words.say("appoint-place-held", title=title, who=held)


def _field(name: str, words: Words, *, optional: bool = False) -> Field:
    return question(name, f"appoint-{name}", words, optional=optional)
