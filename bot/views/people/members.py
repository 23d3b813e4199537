"""A committee's list of members and their attendance, and the forms that change a member, officer or contact."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from zoneinfo import ZoneInfo

from bot.rules.terms.offices import has_distinct_roles, map_attached_offices
from bot.rules.terms.titles import group_roles
from bot.services.bodies.appointments import Appointed, AppointmentEnded
from bot.services.bodies.handovers import HandoverAsked
from bot.services.bodies.members import (
    REPLIES,
    VACANT,
    ByEmail,
    ContactKept,
    DoubleRole,
    Held,
    MembersBrief,
    MembersChecked,
)
from bot.services.bodies.seating import ANY_OF, LEAVES, OFFICE_PLACES, STAYS, Succession, list_secretary_seats
from bot.services.briefs.attendance import AttendanceBrief, AttendanceLine
from bot.services.briefs.decision import DecisionBrief
from bot.services.participants.attendance_history import Came
from bot.services.participants.body_roles import list_numbered_seats, list_ordinary_seats
from bot.services.participants.decision_roles import SECRETARIAT
from bot.services.participants.seats import signing_office
from bot.text import Words, body_words, own, person, stress, strong
from bot.text.naming import count_titles
from bot.views.bodies.draft_summary import describe_counting_roles
from bot.views.bodies.handovers import describe_succession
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
    note,
    paragraph,
    rich,
    section,
)
from bot.views.components.documents import as_a_file
from bot.views.components.fields import ask_for_person
from bot.views.components.form import Check, Field, question
from bot.views.components.message_parts import Data, renders, text_of
from storage.facts import PlaceKind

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

NEW = "new"
MAX_CONTACT_AGREED, NAME, ADDRESS = 300, 100, 200

EACH = 100


def ask_about_outgoing(brief: MembersBrief, words: Words) -> list[Block]:
    """Ask what happens to an officer who is replaced. A swap is offered only where no role represents anyone."""
    field = question("outgoing", "appoint-outgoing", words, optional=True)
    leaves = (LEAVES, words.say("appoint-outgoing-leaves"))
    if list_ordinary_seats(brief.terms) or map_attached_offices(brief.terms):
        choices = [(STAYS, words.say("appoint-outgoing-stays"), ""), (*leaves, "")]
        return [form.picked(question("outgoing", "appoint-outgoing", words), choices, entered=STAYS)]
    seats = [place for place in brief.places if place.kind is PlaceKind.SEAT]
    if not any(place.people and brief.terms.seat(place.place).office for place in seats):
        return []
    vacant = [place for place in seats if not place.people and not place.coming]
    roles = [
        (f"seat:{place.place}", words.say("appoint-outgoing-role", title=own(place.title, 100))) for place in vacant
    ]
    stays = words.say("appoint-outgoing-stays" if has_distinct_roles(brief.terms) else "appoint-outgoing-swaps")
    return [form.chosen(field, [leaves, (STAYS, stays), *roles])]


def _get_office(data: Data, words: Words) -> str:
    return own(text_of(data, "title"), 100) or office_title(text_of(data, "place"), words)


@renders("office-over")
def render_office_over(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell someone that they have given up an office, and are still a member."""
    facts = {name: own(text_of(data, name), 100) for name in ("body_name", "stays_as")}
    facts["title"] = _get_office(data, words)
    return note([words.say("office-over", **facts), words.say("office-over.next", **facts)])


@renders("not-appointed")
def render_not_appointed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    facts = {"who": person(text_of(data, "person")), "place": _get_office(data, words)}
    facts["body"] = own(text_of(data, "body_name"), 100)
    key = {"in-office": "election-fell", "undone": "election-undone"}.get(text_of(data, "why"), "not-appointed")
    return note([words.say(key, **facts), words.say(f"{key}.{text_of(data, 'why')}", **facts)])


@renders("check-members")
def render_check_request(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    lines = [words.say("check-members", body=own(text_of(data, "body_name"), 100)), words.say("check-members.why")]
    check = button("members.check", words.say("title-check-members"), text_of(data, "body_id"))
    return message(lines, [section(*lines), actions("check", check)])


def render_check_form(body: str, cases: Sequence[DoubleRole], words: Words) -> Block:
    if not cases:
        return pages.page(words, "check-members", [words.say("check-members-none")])
    blocks = []
    for case in cases:
        facts = {"who": person(case.person), "office": own(case.office, 100), "place": own(case.title, 100)}
        choices = [(VACANT, words.say("check-members-vacant"), "")]
        if case.former:
            choices.insert(0, (case.former, words.say("check-members-former", name=own(case.former_name, 40)), ""))
        field = Field(name=case.seat, label=words.say("check-members-place"))
        blocks += [section(words.say("check-members-double", **facts)), form.picked(field, choices)]
    return form.sheet("members.check", "check-members", blocks, words, about=body)


def describe_checked(result: MembersChecked, words: Words) -> list[str]:
    restored = (words.say("check-members-restored", who=person(member)) for member in result.restored)
    return [words.say("check-members-done"), *restored]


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
        *ask_for_person(_make_appointment_field("person", words, optional=True), words),
        *([] if signatories_only else ask_about_outgoing(brief, words)),
        form.day(_make_appointment_field("since", words, optional=True), entered=since),
        form.day(_make_appointment_field("until", words, optional=True)),
        form.typed(_make_appointment_field("agreed", words), entered=agreed, lines=True, most=AGREED),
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
    return pages.page(words, "refusal", [words.say("appoint-nobody"), words.say("appoint-nobody.next")])


def _label_place(place: Held, title: str, names: Mapping[str, str], words: Words) -> str:
    if not place.people:
        return words.say("appoint-place-vacant", title=title)
    held = words.listing(own(names.get(who, who), 40) for who in place.people)
    return words.say("appoint-place-held", title=title, who=held)


def _make_appointment_field(name: str, words: Words, *, optional: bool = False) -> Field:
    return question(name, f"appoint-{name}", words, optional=optional)


def keeping(brief: MembersBrief, words: Words) -> Block:
    """Render the form that adds, changes or removes an outside contact. Empty fields are left unchanged."""
    named = [
        (contact.id, _describe_office_holder(contact.office, contact.name, contact.email, words))
        for contact in brief.contacts
    ]
    people = [(NEW, words.say("contact-new")), *named]
    changes = [(name, words.say(f"contact-what-{name}"), "") for name in ("kept", "leaves")]
    offices = [
        (office, words.say("office-capital", office=office_title(office, words)))
        for office in (*(held.place for held in brief.places if held.kind is PlaceKind.OFFICE), REPLIES)
        if office != signing_office(brief.terms)
    ]
    fields = [
        form.chosen(Field(name="contact", label=words.say("contact-who")), people, entered=NEW if not named else ""),
        form.picked(Field(name="what", label=words.say("contact-what")), changes, entered="kept"),
        form.chosen(_make_contact_field("office", words), offices),
        form.typed(_make_contact_field("name", words), most=NAME),
        form.typed(_make_contact_field("email", words), most=ADDRESS),
        form.typed(Field(name="agreed", label=words.say("appoint-agreed")), lines=True, most=MAX_CONTACT_AGREED),
        context(words.say("contact-only-copies")),
    ]
    intro = context(words.say("contact-intro", body=own(brief.body.name, 100)))
    return form.sheet("members.outside", "contact", [intro, *fields], words, about=brief.body.id)


def kept(answer: ContactKept, words: Words) -> str:
    """Return the sentence confirming that an outside contact was added, changed or removed."""
    key = "ended" if answer.ended else "changed" if answer.was else "named"
    return words.say(f"contact-{key}", who=_describe_office_holder(answer.office, answer.name, answer.email, words))


def _describe_office_holder(office: str, name: str, email: str, words: Words) -> str:
    who = own(email, 80) if name == email else words.say("contact-called", name=own(name, 60), email=own(email, 80))
    return words.say("officer-line", office=office_title(office, words), who=who)


def _make_contact_field(name: str, words: Words) -> Field:
    return question(name, f"contact-{name}", words, optional=True)


def attendance(brief: AttendanceBrief, words: Words) -> Block:
    """List attendance, lowest first. A member who is not an officer sees only their own."""
    name, since = own(brief.body.name, 100), words.past(brief.since)
    blocks = [section(strong(words.say("came-intro", body=name, since=since, count=brief.meetings)))]
    lines = sorted(brief.lines, key=lambda line: line.count(Came.MEMBER) + line.count(Came.ALTERNATE))
    if brief.meetings:
        blocks.append(rich(bullets([_describe_member(line, words) for line in lines[:EACH]])))
    blocks.append(
        as_a_file("attendance", brief.body.id, words) if brief.all_of_them else context(words.say("came-own"))
    )
    return form.modal("page.attendance", words.say("title-came"), blocks, close=words.say("close-page"))


def _describe_member(line: AttendanceLine, words: Words) -> str:
    who = words.say("came-who", title=stress(own(line.title, 100)), who=person(line.person))
    counts = [words.say("came-line", member=line.count(Came.MEMBER), of=len(line.came))]
    other_ways = (how for how in Came if how is not Came.MEMBER and line.count(how))
    counts += [words.say(f"came-line.{how.value}", count=line.count(how)) for how in other_ways]
    return f"{who}\n{' · '.join(counts)}"


@renders("member-missed")
def member_missed(_brief: DecisionBrief | None, data: Data, words: Words) -> Message:
    """Tell a member how much they have missed, and what follows from that."""
    lead = words.say(f"missed-{text_of(data, 'what')}", count=data.get("number", 0))
    effect = words.say(f"missed-then-{text_of(data, 'then')}", cited=words.cited(text_of(data, "clause")))
    committee = own(text_of(data, "body_name"), 100)
    return message([lead, effect, committee], [section(strong(lead), effect)], footer=committee)
