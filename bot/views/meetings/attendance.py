"""The forms that record attendance, deputies and who is in the chair, and the handover message."""

from collections.abc import Mapping, Sequence

from bot.rules.conduct.meetings import may_take_chair
from bot.rules.terms.parts import Terms
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.meeting_lists import NamedMeeting
from bot.services.meetings.attendance import NO_ONE, Cover, find_plain_cover, guest_key
from bot.services.participants.meeting_facts import find_unlisted_seats
from bot.text import Words, body_words, holder_of, own, person, title_of
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, paragraph, primary, rich
from bot.views.components.fields import NAME, ask_for_person, carrier
from bot.views.components.form import Field
from bot.views.components.message_parts import Data, renders, text_of
from bot.views.components.pages import page
from bot.views.meetings.notice import heading, render_message, which

COVER = "cover."
"""The prefix of the field, which ends with the deputy's ID."""

HERE, APOLOGIES, NEVER_THERE = "present", "apologies", "never_there"
FROM_START = "from_start"
"""Only a form that was opened before the upgrade has a list with this name, or with `NEVER_THERE`."""
THERE = ("present", "acting", "attending")
DEPUTY = "acting."
"""The prefix of a checkbox value that means the seat's deputy and not its member."""
ARRIVING = "arriving."
"""The prefix of the value "seat:person" for a deputy who is not yet there."""
DEPARTURE = "departure."
"""The prefix of a field that asks whether someone left or was never there."""
MAX_DEPARTURES = 90
WHY, HAS_MOVED, WAS_WRONG = "why", "moved", "wrong"


def describe_cover(seat: str, terms: Terms, words: Words) -> str:
    return words.say("console-deputy-for", member=holder_of(terms, seat, words), **body_words(terms))


def ask_about_cover(name: str, covers: Sequence[Cover], terms: Terms, words: Words, entered: str = "") -> Block:
    choices = [(row.seat, describe_cover(row.seat, terms, words), "") for row in covers]
    field = form.Field(
        name=COVER + covers[0].person, label=words.say("attendance-cover", name=own(name, NAME)), optional=True
    )
    return form.picked(field, [*choices, (NO_ONE, words.say("attendance-cover.none"), "")], entered=entered)


def read_covers(values: Mapping[str, str]) -> dict[str, str]:
    """Return the answers by person. A question that was shown and left blank has an empty one."""
    return {name.removeprefix(COVER): value for name, value in values.items() if name.startswith(COVER)}


def invite(brief: MeetingBrief, words: Words) -> list[Block]:
    """Return the button that invites a guest for an item, if the reader may invite people."""
    may = brief.reader is not None and brief.reader.invites
    return [button("meeting.invite", words.say("button-invite"), brief.meeting.id)] if may else []


def attendance(call: NamedMeeting, words: Words) -> Block:
    """Render the attendance form, with lists of who is present and who sent apologies.

    People are in the order of the terms of reference, and those already recorded are ticked.
    """
    states = {presence.seat or guest_key(presence.person): presence.state.value for presence in call.brief.presences}
    acting = {seat for seat, state in states.items() if state == "acting"}
    present = {f"{DEPUTY}{seat}" if seat in acting else seat for seat, state in states.items() if state in THERE}
    present |= set(call.displaced)
    apologies = {seat for seat, state in states.items() if state == "apologies"}
    members = [*_list_members(call, words), *_list_guests(call)]
    hint = words.say("attendance-takes-over", **body_words(call.brief.terms)) if acting - present else ""
    present_field = Field(name=HERE, label=words.say("attendance-present"), hint=hint, optional=True)
    apologies_field = Field(name=APOLOGIES, label=words.say("column-apologies"), optional=True)
    absent = [choice for choice in members if choice[0] not in acting]
    deputy = button("meeting.acting", words.say("button-acting", **body_words(call.brief.terms)), call.brief.meeting.id)
    others = [deputy] if call.brief.terms.alternates is not None else []
    others += invite(call.brief, words)
    everyone = [*_list_deputies(call, words), *members, *_list_spare_deputies(call, members, words)]
    lines = _list_once(call, everyone, present, words)
    lists = ((present_field, lines, present), (apologies_field, absent, apologies))
    return form.sheet(
        "meeting.attendance",
        "attendance",
        [
            which(call.brief, words),
            rich(paragraph(words.say("attendance-intro"))),
            *([actions("others", *others)] if members and others else []),
            *(form.several(field, choices, entered=ticked) for field, choices, ticked in lists if choices),
            *_ask_about_covers(call, dict(lines).keys() - present, words),
            *_offer_correction(call, everyone, words),
        ],
        words,
        about=call.brief.meeting.id,
    )


def _list_once(
    call: NamedMeeting, everyone: list[tuple[str, str]], present: set[str], words: Words
) -> list[tuple[str, str]]:
    """Keep one option for each person: one that is ticked, or else their own role. It says whom they cover."""
    attenders, labels = map_attenders(call), dict(everyone)
    kept: dict[str, str] = {}
    for value in sorted(labels, key=lambda value: (value not in present, value.startswith((DEPUTY, ARRIVING)))):
        kept.setdefault(attenders[value][1], value)
    arranged = {ARRIVING + cover.key for cover in call.covers if cover.is_arranged}
    for value, label in _list_deputies(call, words):
        line = kept[attenders[value][1]]
        if value in present or (value in arranged and line not in present):
            labels[line] = label
    return [(value, label) for value, label in labels.items() if value in kept.values()]


def _ask_about_covers(call: NamedMeeting, unticked: set[str], words: Words) -> list[Block]:
    """Ask about each deputy who may yet arrive, if a tick alone would not say whom they cover."""
    questions = []
    for value, (_, who) in map_attenders(call).items():
        covers = [cover for cover in call.covers if cover.person == who and value in unticked]
        if covers and find_plain_cover(covers, has_own_role=not value.startswith(ARRIVING)) is None:
            questions.append(ask_about_cover(call.names.get(who, ""), covers, call.brief.terms, words))
    return questions


def _offer_correction(call: NamedMeeting, everyone: list[tuple[str, str]], words: Words) -> list[Block]:
    """Ask whether the lists were wrong, and offer one person's correction. `everyone` has the options of Present."""
    brief = call.brief
    if brief.sitting.state != "sitting" or not everyone:
        return []
    attenders = map_attenders(call)
    names = {attenders[value]: name for value, name in everyone}
    names |= {(seat, who): _name_deputy(call, seat, who, words) for seat, who in call.deputies_so_far}
    choices = {f"{brief.meeting.id} attendance {make_attender_key(*who)}": name for who, name in names.items()}
    field = form.question("mistake", "attendance-mistake", words, optional=True, action="meeting.mistake")
    reasons = [
        (HAS_MOVED, words.say("attendance-moved"), words.say("attendance-moved.hint")),
        (WAS_WRONG, words.say("attendance-wrong"), words.say("attendance-wrong.hint")),
    ]
    return [
        form.picked(form.question(WHY, "attendance-why", words, optional=True), reasons),
        form.chosen(field, choices.items(), at_once=True),
    ]


def map_attenders(call: NamedMeeting) -> dict[str, tuple[str, str]]:
    """Return the seat and the person that each option in the attendance lists stands for."""
    brief = call.brief
    attenders = {place: (place, who) for place, who in {**brief.holders, **brief.attendees}.items() if who}
    attenders |= {f"{ARRIVING}{seat}:{who}": (seat, who) for seat, who in call.awaited_deputies}
    attenders |= {ARRIVING + cover.key: (cover.seat, cover.person) for cover in call.covers}
    attenders |= {guest_key(who): ("", who) for who in (*call.secretaries, *(who for _, who in call.spare_deputies))}
    for entry in brief.presences:
        if not entry.seat:
            attenders[guest_key(entry.person)] = ("", entry.person)
        elif entry.state == "acting":
            attenders[DEPUTY + entry.seat] = (entry.seat, entry.person)
    return attenders


def make_attender_key(seat: str, who: str) -> str:
    """Return the option's value for someone whose attendance can be corrected. A guest may be only a name."""
    return f"{seat}:{guest_key(who)}"


def ask_departures(meeting: str, names: Mapping[str, str], words: Words) -> Block:
    """Ask whether each person who was removed before any business had left. `names` is keyed by checkbox value."""
    choices = [("left", words.say("departure-left"), ""), (NEVER_THERE, words.say("attendance-never"), "")]
    fields = [form.picked(Field(name=DEPARTURE + value, label=name), choices) for value, name in names.items()]
    blocks = [rich(paragraph(words.say("departure-intro"))), *fields[:MAX_DEPARTURES]]
    return form.sheet("meeting.attendance", "attendance", blocks, words, about=meeting)


def acting(call: NamedMeeting, words: Words) -> Block:
    """Render the form that records who is attending as a member's deputy."""
    terms = call.brief.terms
    own_words = body_words(terms)
    seats = [choice for choice in _list_members(call, words) if choice[0] in terms.seat_ids]
    fields = [
        form.chosen(Field(name="seat", label=words.say("acting-seat")), seats),
        *ask_for_person(form.question("person", "acting-person", words, own=own_words), words),
    ]
    intro = rich(paragraph(words.say("acting-intro", **own_words)))
    return form.sheet(
        "meeting.acting", "acting", [which(call.brief, words), intro, *fields], words, about=call.brief.meeting.id
    )


def preside(call: NamedMeeting, words: Words) -> Block:
    """Render the form for choosing which of the members present takes the chair."""
    brief = call.brief
    eligible = {
        presence.seat: presence.person for presence in brief.presences if presence.state in ("present", "acting")
    }
    eligible = {seat: person for seat, person in eligible.items() if seat in brief.holders}
    eligible = {
        seat: person for seat, person in eligible.items() if seat in brief.officers or may_take_chair(brief.terms, seat)
    }
    for_item = brief.current.possible_chairs if brief.current else ()
    eligible = {seat: person for seat, person in eligible.items() if seat in for_item or not for_item}
    if not eligible:
        return page(words, "preside", [heading(brief, words), words.say("preside-nobody")])
    first = [seat for seat in brief.officers if seat in eligible]
    choices = [
        (seat, carrier(call.names.get(eligible[seat], ""), title_of(brief.terms, seat), words))
        for seat in dict.fromkeys((*first, *eligible))
    ]
    field = Field(name="seat", label=words.say("preside-seat"))
    chosen = form.chosen(field, choices, entered=next(iter(first), "") if for_item else brief.sitting.presiding)
    intro = rich(paragraph(words.say("preside-item-intro" if for_item else "preside-intro", **body_words(brief.terms))))
    return form.sheet("meeting.preside", "preside", [which(brief, words), intro, chosen], words, about=brief.meeting.id)


def _list_members(call: NamedMeeting, words: Words) -> list[tuple[str, str]]:
    terms, people = call.brief.terms, {**call.brief.holders, **call.brief.attendees}
    places = (*(seat.id for seat in terms.seats), *(attendee.id for attendee in terms.attendees))
    there = {entry.seat: entry.person for entry in call.brief.presences if entry.state in THERE}
    unlisted = find_unlisted_seats(terms, call.brief.holders, there)
    return [
        (place, carrier(call.names.get(people[place] or "", ""), title_of(terms, place), words))
        for place in places
        if people.get(place) and place not in unlisted
    ]


def _list_guests(call: NamedMeeting) -> list[tuple[str, str]]:
    """Return a form option for each secretary, and each guest who is present or expected, who has no other role."""
    guests = (presence.person for presence in call.brief.presences if not presence.seat)
    return [
        (guest_key(who), own(call.names.get(who) or who, NAME)) for who in dict.fromkeys((*call.secretaries, *guests))
    ]


def _list_deputies(call: NamedMeeting, words: Words) -> list[tuple[str, str]]:
    """Return a form option for each deputy who is present, and then for each who is still expected."""
    there = [(f"{DEPUTY}{p.seat}", p.seat, p.person) for p in call.brief.presences if p.state == "acting"]
    awaited = [(f"{ARRIVING}{seat}:{who}", seat, who) for seat, who in call.awaited_deputies]
    return [(key, _name_deputy(call, seat, who, words)) for key, seat, who in (*there, *awaited)]


def _list_spare_deputies(call: NamedMeeting, members: list[tuple[str, str]], words: Words) -> list[tuple[str, str]]:
    """Return a form option for each deputy who could be in attendance beside their member, and has no other."""
    attenders = map_attenders(call)
    listed = {attenders[value][1] for value, _ in (*members, *_list_deputies(call, words))}
    spare = {who: seat for seat, who in call.spare_deputies if who not in listed}
    return [(guest_key(who), _name_deputy(call, seat, who, words)) for who, seat in spare.items()]


def _name_deputy(call: NamedMeeting, seat: str, who: str, words: Words) -> str:
    terms, name = call.brief.terms, own(call.names.get(who, ""), NAME)
    return words.say("attendance-deputy", name=name, seat=title_of(terms, seat), **body_words(terms))


@renders("chair-handed")
def chair_handed(brief: MeetingBrief, data: Data, words: Words) -> Message:
    """Tell the person who now chairs the meeting, and the person who chaired it before."""
    new_chair, scope = text_of(data, "presides"), "-item" if data.get("for_item") else ""
    recorder = words.say("recorded-by", who=person(text_of(data, "by")))
    if brief.reader is None or brief.reader.person != new_chair:
        lines = [words.say(f"chair-handed-on{scope}", who=person(new_chair)), recorder]
        return render_message(brief, words, words.say("headline-chair-handed"), lines)
    run = primary(button("meeting.run", words.say("button-run"), brief.meeting.id))
    buttons = [run] if brief.sitting.state == "sitting" else []
    lines = [recorder, "" if brief.has_dispersed else words.say("chair-handed-votes")]
    return render_message(brief, words, words.say(f"chair-handed-you{scope}"), lines, buttons)
