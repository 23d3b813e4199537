"""A committee's membership list, and the form that records an appointment or departure."""

from __future__ import annotations

from dataclasses import replace
from datetime import date
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.terms.numbered import group_roles
from bot.rules.terms.offices import map_attached_offices
from bot.services.bodies.appointments import Appointed, AppointmentEnded
from bot.services.bodies.handovers import HandoverAsked
from bot.services.bodies.office_moves import OFFICE_PLACES
from bot.services.bodies.seating import ANY_OF, Succession
from bot.services.bodies.secretary_role import list_secretary_seats
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.places import list_numbered_seats
from bot.services.people.seats import signing_office
from bot.text import Words, body_words, own, person, stress
from bot.text.naming import count_titles
from bot.views.bodies.setup import office_title
from bot.views.bodies.successions import describe_succession
from bot.views.bodies.two_roles import describe_counting_roles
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
from bot.views.components.check_step import Check
from bot.views.components.form import Field, question
from bot.views.components.person_field import ask_for_person
from bot.views.people.offices import ask_about_outgoing
from storage.facts import PlaceKind

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from bot.services.bodies.members import ByEmail, Held, MembersBrief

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
"""The title of the committee chooser, by the action ID that needs a committee."""
MAX_BODIES = 6
"""The most committees that one reply shows."""


def members(briefs: Sequence[MembersBrief], words: Words) -> Message:
    """List each committee's members, attendees and officers, starting with vacancies and missing deputies."""
    if not briefs:
        nobody = words.say("members-none")
        return message([nobody], [rich(paragraph(nobody))])
    lines: list[str] = []
    blocks: list[Block] = []
    for index, brief in enumerate(briefs[:MAX_BODIES]):
        title = words.say("members-title", body=own(brief.body.name, 100))
        sections = _list_sections(brief, words)
        blocks.append(header(title))
        lines.append(title)
        for heading, entries in sections:
            blocks.append(rich(paragraph(heading, bold=True) if heading else None, bullets(entries)))
            lines += [heading, *entries]
        blocks.append(_render_buttons(brief, index, words))
    return message(lines, blocks, rest=words.say("cut-list"))


def _render_buttons(brief: MembersBrief, index: int, words: Words) -> Block:
    read = button("terms.read", words.say("button-read-terms"), brief.body.id)
    appoint = button("members.appoint", words.say("button-appoint"), brief.body.id)
    if not brief.may_appoint:
        return actions(f"members.{index}", read, appoint if brief.names_signatory else None)
    return actions(
        f"members.{index}",
        read,
        appoint,
        button("attendance.show", words.say("button-came"), brief.body.id),
        menu(
            button("members.outside", words.say("button-contact"), brief.body.id),
            button("access.people", words.say("go-access"), brief.body.id),
            button("terms.change", words.say("button-change-terms"), brief.body.id),
            None if words.is_away else button("letterhead.ask", words.say("button-letterhead"), brief.body.id),
            button("file.ask", words.say("button-evidence"), f"evidence ={brief.body.id}"),
        ),
    )


def _list_sections(brief: MembersBrief, words: Words) -> list[tuple[str, list[str]]]:
    own_words = body_words(brief.terms)
    seats = [place for place in brief.places if place.kind is PlaceKind.SEAT]
    vacant = sum(not place.people for place in seats)
    wanted = len({place.people for place in seats if place.alternate_wanted})
    notes = [words.say("members-vacancies", count=vacant)] if vacant else []
    if wanted:
        notes.append(words.say("members-alternates-missing", count=wanted, **own_words))
    holders = {place.place: place.people[0] for place in seats if place.people}
    notes += describe_counting_roles(brief.terms, holders, person, words)
    if brief.above:
        notes.append(words.say("parent-now", name=own(brief.above, 100)))
    if brief.chair_since is not None:
        notes.append(words.say("members-chair-since", day=words.past(brief.chair_since), **own_words))
    zone = brief.terms.time_zone
    notes += [words.say("members-terms-coming", day=words.due(version.holds_from, zone)) for version in brief.coming]
    attending = [place for place in brief.places if place.kind is PlaceKind.ATTENDEE and (place.people or place.coming)]
    offices = [place for place in brief.places if place.kind is PlaceKind.OFFICE]
    named = [_describe_place(place, brief, words) for place in offices if place.people or place.coming]
    named += [_describe_contact(brief, number, words) for number in range(len(brief.contacts))]
    sections = [
        ("", notes),
        ("", _list_members(seats, brief, words)),
        (words.say("members-attending"), [_describe_place(place, brief, words) for place in attending]),
        (words.say("members-officers"), named),
        (words.say("members-addresses"), [_describe_address(entry, brief, words) for entry in brief.addresses]),
    ]
    return [(heading, entries) for heading, entries in sections if entries]


def _list_members(seats: Sequence[Held], brief: MembersBrief, words: Words) -> list[str]:
    """Describe each member's role. The vacancies of a numbered role come last, as a count."""
    spare = [place for place in seats if brief.terms.seat(place.place).kind and not (place.people or place.coming)]
    counted = {place.place for place in spare}
    vacancies = count_titles((_format_title(place, words) for place in spare), words)
    return [
        *(_describe_place(place, brief, words) for place in seats if place.place not in counted),
        *(words.say("members-vacant", title=stress(words.called(title))) for title in vacancies),
    ]


def _describe_contact(brief: MembersBrief, number: int, words: Words) -> str:
    contact = brief.contacts[number]
    name, email = own(contact.name, 80), own(contact.email, 80)
    who = words.say("members-outside", name=name, email=email) if email else name
    if contact.office == signing_office(brief.terms):
        who = words.say("contact-cannot-sign.listed", who=who)
    return words.say("officer-line", office=office_title(contact.office, words), who=who)


def _describe_place(place: Held, brief: MembersBrief, words: Words) -> str:
    """Describe a role and its holders: "Dental Lead: @Huw, since 1 April 2026. Deputy: @Ffion"."""
    title = stress(_format_title(place, words))
    sentences = [words.say("members-vacant", title=title)]
    if place.people:
        is_office = place.kind is PlaceKind.SEAT and brief.terms.seat(place.place).office is not None
        first_day = place.since if is_office else place.member_since or place.since
        since, until = (_format_day(day, words) if day else "none" for day in (first_day, place.until))
        who = words.listing(_name_person(name, place, brief, words) for name in place.people)
        sentences = [words.say("members-held", title=title, who=who, since=since, until=until)]
    sentences += [
        words.say("members-coming", day=_format_day(day, words), who=person(who)) for who, day in place.coming
    ]
    own_words = body_words(brief.terms)
    sentences += [words.say("office-awaited", who=person(who)) for who in place.awaited]
    sentences += _describe_seat_status(place, brief, words)
    if place.alternates:
        listed = words.listing(_name_person(name, place, brief, words) for name in place.alternates)
        sentences.append(words.say("members-alternates", who=listed, **own_words))
    elif place.alternate_wanted:
        sentences.append(words.say("members-no-alternate", **own_words))
    return ". ".join(sentences)


def _describe_seat_status(place: Held, brief: MembersBrief, words: Words) -> list[str]:
    """List a seat's office, unless its title already includes that, and note if it has no vote."""
    if place.kind is not PlaceKind.SEAT:
        return []
    seat = brief.terms.seat(place.place)
    office = words.say(f"members-{seat.office.value}", **body_words(brief.terms)) if seat.office else ""
    named = office.casefold().replace("-", " ") in place.title.casefold().replace("-", " ")
    return [*([] if named else [office]), *([] if seat.votes else [words.say("members-no-vote")])]


def _describe_address(entry: ByEmail, brief: MembersBrief, words: Words) -> str:
    facts = {"who": person(entry.person), "email": own(entry.email, 254)}
    if not entry.email:
        return stress(words.say("members-address-none", **facts))
    line = words.say("members-address-never", **facts)
    if entry.seen_at is not None:
        day = entry.seen_at.astimezone(ZoneInfo(brief.terms.time_zone)).date()
        line = words.say("members-address-seen", day=words.past(day), **facts)
    return f"{line}. {stress(words.say('members-address-failing'))}" if entry.is_failing else line


def _name_person(name: str, place: Held, brief: MembersBrief, words: Words) -> str:
    if name in brief.by_email:
        return words.say("members-by-email", who=person(name))
    return words.say("members-gone", who=person(name)) if name in place.gone else person(name)


def _format_day(day: str, words: Words) -> str:
    return words.past(date.fromisoformat(day))


def _format_title(place: Held, words: Words) -> str:
    if place.kind is PlaceKind.OFFICE:
        return words.say("office-capital", office=office_title(place.place, words))
    return own(place.title, 100)


def appointing(
    brief: MembersBrief,
    words: Words,
    since: str = "",
    *,
    place: str = "",
    agreed: str = "",
    can_sit: bool = False,
    motion: str = "",
) -> Block:
    """Render the form that records who takes or leaves a role, from when, and who agreed it.

    With `can_sit`, it also asks whether they joined the meeting that appointed them, by the decision `motion`.
    """
    signatories_only = brief.names_signatory and not brief.may_appoint
    offered = (
        [place for place in brief.places if _is_signatory_office(place, brief)]
        if signatories_only
        else [*_list_attached_offices(brief), *brief.places]
    )
    changes = [
        ("takes", words.say("appoint-what-takes"), ""),
        ("leaves", words.say("appoint-what-leaves"), words.say("appoint-what-leaves.gloss")),
    ]
    fields = [
        form.picked(Field(name="what", label=words.say("appoint-what")), changes, entered="takes"),
        _ask_for_role(brief, offered, place, words),
        *ask_for_person(_make_field("person", words, optional=True), words),
        *([] if signatories_only else ask_about_outgoing(brief, words)),
        form.day(_make_field("since", words, optional=True), entered=since),
        form.day(_make_field("until", words, optional=True)),
        form.typed(_make_field("agreed", words), entered=agreed, lines=True, most=AGREED),
    ]
    if can_sit:
        fields.append(
            form.ticked(
                Field(name="is_present", label=words.say("title-attendance"), optional=True),
                [("yes", words.say("appoint-present"), "")],
            )
        )
    if not (signatories_only or words.is_away):
        fields.append(context(words.say("add-to-channel")))
    intro = context(words.called(own(brief.body.name, 100)))
    about = f"{brief.body.id}:{motion}" if motion else brief.body.id
    return form.sheet("members.appoint", "appoint", [intro, *fields], words, about=about)


def _list_attached_offices(brief: MembersBrief) -> list[Held]:
    """Return the offices that are offered apart from the roles that hold them."""
    seats = {place.place: place for place in brief.places if place.kind is PlaceKind.SEAT}
    attached = map_attached_offices(brief.terms)
    return [replace(seats[seat], kind=PlaceKind.OFFICE, place=office) for office, seat in attached.items()]


def _ask_for_role(brief: MembersBrief, offered: Sequence[Held], entered: str, words: Words) -> Block:
    """Offer each role with its holder. A numbered role is offered once, because its places are interchangeable."""
    numbered = {seat: group for group in group_roles(brief.terms) for seat in group.seats}
    shared = {f"seat:{seat}": f"{ANY_OF}{numbered[seat].seats[0]}" for seat in list_numbered_seats(brief.terms)}
    offices = {_format_title(held, words) for held in offered if held.kind is PlaceKind.OFFICE}
    places = {}
    for held in offered:
        value = f"{held.kind.value}:{held.place}"
        title = _format_title(held, words)
        if held.kind is PlaceKind.ATTENDEE and words.called(title) in offices:
            title = words.say("appoint-place-attending", title=title)
        if value == f"office:{SECRETARIAT}" and list_secretary_seats(brief.terms):
            title = words.say("appoint-place-powers")
        label = title if value in shared else _label_place(held, title, brief.names, words)
        places[shared.get(value, value)] = label
    field = Field(name="place", label=words.say("appoint-place"))
    return form.chosen(field, places.items(), entered=shared.get(entered, entered))


def describe_check(
    change: Appointed | AppointmentEnded | HandoverAsked, brief: MembersBrief, words: Words, typed_name: str = ""
) -> Check | None:
    """Say who loses or takes a role, and when. Filling a vacancy today needs no check, because it can be ended.

    `typed_name` is the name of someone who is being added by email, and is not stored yet.
    """
    who = own(typed_name, 80) or person(change.person)
    succession = None if isinstance(change, AppointmentEnded) else change.succession
    if succession is not None and change.place in OFFICE_PLACES:
        office = office_title(OFFICE_PLACES[change.place], words)
        return _check_office(change, succession, describe_succession(succession, who, office, words), words)
    place = next(place for place in brief.places if f"{place.kind.value}:{place.place}" == change.place)
    if succession is not None:
        return _check_office(
            change, succession, describe_succession(succession, who, _format_title(place, words), words), words
        )
    if isinstance(change, HandoverAsked):
        return None
    facts = {"who": who, "day": _format_day(change.since, words)}
    rest = (_format_title(place, words), *(() if change.now else (words.say("check-not-before"),)))
    kept = (words.say("check-backdated"),) if change.is_backdated else ()
    if isinstance(change, AppointmentEnded):
        return Check("remove", (words.say("check-remove", **facts), rest[0], *kept))
    if place.people and place.kind is not PlaceKind.OFFICE:
        leaving = words.listing(map(person, place.people))
        return Check("replace", (words.say("check-replace", leaving=leaving, **facts), *rest, *kept))
    return None if change.now else Check("appoint", (words.say("check-appoint", **facts), *rest))


def _check_office(
    change: Appointed | AppointmentEnded | HandoverAsked, succession: Succession, lines: list[str], words: Words
) -> Check | None:
    """A change that a second person must agree is shown to them, unless it gives someone a role that no one chose."""
    if succession.is_stopgap and not succession.exchanged:
        lines.append(words.say("office-add-place"))
    if isinstance(change, HandoverAsked):
        return Check("office", tuple(lines)) if succession.is_stopgap else None
    if not change.now and not succession.waits:
        lines.append(words.say("office-from", day=_format_day(change.since, words)))
    return None if succession.is_reelection else Check("office", tuple(lines))


def _is_signatory_office(place: Held, brief: MembersBrief) -> bool:
    """Return whether a role is the signatories' office, the only one that another committee can fill."""
    signature = brief.terms.signature
    return signature is not None and (place.kind, place.place) == (PlaceKind.OFFICE, signature.office)


def which_body(bodies: Sequence[tuple[str, str]], action: str, words: Words) -> Block:
    """Render a chooser for someone who runs several committees. `bodies` are (ID, name) pairs."""
    rows = [
        actions(f"body.{index}", button(action, own(name, 70), ident))
        for index, (ident, name) in enumerate(bodies[:50])
    ]
    key = WHICH.get(action, "title-change-terms")
    return form.modal(
        "page.which", words.say(key), [rich(paragraph(words.say("appoint-body"))), *rows], close=words.say("close-page")
    )


def nothing_to_appoint(words: Words) -> Block:
    """Render the refusal page for a reader who cannot make appointments on any committee."""
    return pages.page(words, "refusal", [words.say("appoint-nobody")])


def _label_place(place: Held, title: str, names: Mapping[str, str], words: Words) -> str:
    if not place.people:
        return words.say("appoint-place-vacant", title=title)
    held = words.listing(own(names.get(who, who), 40) for who in place.people)
    return words.say("appoint-place-held", title=title, who=held)


def _make_field(name: str, words: Words, *, optional: bool = False) -> Field:
    return question(name, f"appoint-{name}", words, optional=optional)
