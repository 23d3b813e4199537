"""Describe who is at a meeting, whether it is quorate, and which partners no one there can commit."""

from typing import cast

from bot.rules.decision.quorum import Quorum
from bot.rules.facts.findings import Finding
from bot.rules.terms.parts import Terms
from bot.services.briefs.meeting import MeetingBrief
from bot.services.participants.meeting_facts import was_observed
from bot.services.participants.meeting_roles import AbsentPartner
from bot.text import Words, body_words, holder_of, own, own_lines, person, title_of
from bot.views.components.blocks import Block, context
from storage.facts import Presence

NAME = 100

POSITION = 500


def who(brief: MeetingBrief, ident: str) -> str:
    """Return a person's mention in a private view, or their plain name in a channel so they aren't notified."""
    name = brief.names.get(ident) if brief.reader is None else None
    return own(name, NAME) if name else person(ident)


def presence(brief: MeetingBrief, words: Words, *, seats: bool = True) -> list[str]:
    """Return lines that name the chair, the attendees, deputies and apologies. `seats` adds each person's role."""
    lines = []
    presider = next((p for p in brief.presences if p.seat and p.seat == brief.sitting.presiding), None)
    if presider is not None:
        key = "meeting-stands-in" if brief.stand_in == presider.seat else "meeting-presiding"
        chair = _name_attendee(brief, presider, words, seats=seats)
        if presider.state == "acting":  # Their role in brackets would say that they hold it.
            chair = _add_cover(who(brief, presider.person), presider.seat, brief, words)
        lines.append(words.say(key, who=chair, **body_words(brief.terms)))
    elif brief.sitting.state != "called":
        lines.append(words.say("meeting-nobody-presides"))
    places = [*(seat.id for seat in brief.terms.seats), *(place.id for place in brief.terms.attendees)]
    ordered = sorted(
        brief.presences, key=lambda entry: places.index(entry.seat) if entry.seat in places else len(places)
    )
    ahead = ("expected",) if brief.sitting.state == "called" else ()
    for state in ("present", "acting", "attending", *ahead, "apologies", "left"):
        known = (entry for entry in ordered if entry.state == state and (entry.seat or state != "expected"))
        names = [name for entry in known if (name := _name_once(brief, entry, words, seats=seats))]
        if names:
            lines.append(words.say(f"attendance-list-{state}", names=words.listing(names), **body_words(brief.terms)))
    guests = [who(brief, entry.person) for entry in ordered if entry.state == "expected" and not entry.seat]
    if guests:
        key = "meeting-guests-missing" if brief.sitting.state == "closed" else "meeting-guests-expected"
        lines.append(words.say(key, names=words.listing(guests)))
    return [*lines, *doubts(brief, words)]


def doubts(brief: MeetingBrief, words: Words, *, by_role: bool = False) -> list[str]:
    """Return lines on the deputies whom their members have not yet confirmed, or deny having sent.

    `by_role` gives only the role that each covers, as minutes in the first format do.
    """
    lines = []
    deputies = (deputy for deputy in brief.around.unconfirmed if not deputy.stand_in)
    unsure = [
        _name_with_seat(brief, deputy.seat, deputy.person, words)
        if by_role
        else _add_cover(who(brief, deputy.person), deputy.seat, brief, words)
        for deputy in deputies
    ]
    if unsure:
        lines.append(words.say("meeting-unconfirmed", names=words.listing(unsure)))
    for deputy in (*(entry for entry in brief.around.unconfirmed if entry.stand_in), *brief.around.disavowed):
        facts = {"person": who(brief, deputy.person), "member": who(brief, deputy.member)}
        nomination = "nomination-awaited" if deputy.sent is None else "nomination-denied"
        lines.append(
            words.say(nomination if deputy.stand_in else "meeting-not-sent", **facts, **body_words(brief.terms))
        )
    return lines


def _add_cover(name: str, seat: str, brief: MeetingBrief, words: Words) -> str:
    holder = brief.holders.get(seat)
    member = who(brief, holder) if holder else title_of(brief.terms, seat)
    cover = words.say("minute-as-deputy", member=member, **body_words(brief.terms))
    return words.say("minute-person", name=name, details=cover)


def _name_once(brief: MeetingBrief, entry: Presence, words: Words, *, seats: bool) -> str:
    """Name a deputy who also has a role of their own under that role. Their other entry gives "".

    A deputy with no role is named only as a deputy, although they are also in attendance.
    """
    name = _name_attendee(brief, entry, words, seats=seats)
    places = [other for other in brief.presences if other.person == entry.person and other.seat]
    if entry.state == "attending" and not entry.seat and any(other.state == "acting" for other in places):
        return ""
    own_places = [other for other in places if other.state in ("present", "attending")]
    if entry.state == "acting" and own_places:
        return ""
    for other in places:
        if other.state == "acting" and entry in own_places:
            name = _add_cover(name, other.seat, brief, words)
    return name


def _name_attendee(brief: MeetingBrief, entry: Presence, words: Words, *, seats: bool) -> str:
    """Name an attendee, with the seat that a deputy acts for and the time at which anyone left."""
    shown = seats or entry.state == "acting"
    name = _name_with_seat(brief, entry.seat, entry.person, words) if shown else who(brief, entry.person)
    if entry.state != "left" or not was_observed(brief.meeting, brief.sitting, entry.at):
        return name
    return words.say("left-at", who=name, time=words.clock(entry.at, brief.meeting.zone))


def _name_with_seat(brief: MeetingBrief, seat: str, ident: str, words: Words) -> str:
    if not seat:
        return who(brief, ident)
    return words.say("seat-of", person=who(brief, ident), seat=title_of(brief.terms, seat))


def quorum_line(
    brief: MeetingBrief, quorum: Quorum, words: Words, *, over: bool = False, throughout: bool = False
) -> str:
    """Describe the quorum: how many are present, how many are needed, and any other unmet condition.

    `over` means that the meeting has ended, so advice on how to continue is left out. `throughout` means that no one
    came late or left early.
    """
    met = {True: "yes", False: "no", None: "unknown"}[quorum.met]
    met = f"was-{met}" if over and quorum.met is not None else met
    line = words.say("meeting-quorum", met=met, **_get_counts(quorum, words))
    if throughout and quorum.met is not None:
        line = words.say("minute-quorum", met="yes" if quorum.met else "no", **_get_counts(quorum, words))
    line = add_unmet_conditions(line, brief, quorum, words)
    without = next((f for f in quorum.findings if f.code == "inquorate"), None)
    if without is not None and not over:
        line = words.say("pair", first=line, second=words.say("meeting-inquorate", cited=words.cited(without.clause)))
    return line


def add_unmet_conditions(line: str, brief: MeetingBrief, quorum: Quorum, words: Words) -> str:
    """Follow a sentence about the quorum with each condition that is unmet, other than the head count."""
    for finding in quorum.findings:
        if finding.met is False and finding.code not in ("inquorate", "quorum-heads"):
            line = words.say("pair", first=line, second=_describe_unmet(finding, brief, words))
    return line


def _describe_unmet(finding: Finding, brief: MeetingBrief, words: Words) -> str:
    """Describe an unmet condition, without saying that an officer who left early took no part."""
    seats = finding.facts.get("seats")
    if finding.code != "quorum-office" or not isinstance(seats, tuple) or words.cites_every_clause:
        return words.finding(finding, brief.terms)
    if not any(entry.state == "left" and entry.seat in seats for entry in brief.presences):
        return words.finding(finding, brief.terms)
    return describe_needed_office(finding, brief.terms, words)


def describe_needed_office(finding: Finding, terms: Terms, words: Words) -> str:
    """Say who must be present to meet a `quorum-office` finding."""
    seats = cast("tuple[str, ...]", finding.facts["seats"])
    officers = words.listing((holder_of(terms, seat, words) for seat in seats), of_choices=True)
    key = "office-left-in-person" if finding.facts.get("in_person") else "office-left"
    return words.say(key, seats=officers, cited=words.cited(finding.clause), **body_words(terms))


def counts_partners(quorum: Quorum) -> bool:
    """Return whether a quorum's figures are of partner organisations, rather than of people."""
    codes = {finding.code for finding in quorum.findings if finding.facts.get("needed") == quorum.needed}
    return "quorum-organisations" in codes and "quorum-heads" not in codes


def describe_shortfall(quorum: Quorum, words: Words) -> str:
    return words.say("meeting-quorum", met="no", **_get_counts(quorum, words))


def describe_quorum(quorum: Quorum, words: Words) -> str:
    """Say in a few words whether the meeting is quorate."""
    if quorum.met is None:
        return words.say("meeting-quorum", met="unknown", **_get_counts(quorum, words))
    if not quorum.met and quorum.present < (quorum.needed or 0):
        return describe_shortfall(quorum, words).rstrip(".")
    return words.say("console-quorum", met="yes" if quorum.met else "no", counted=_get_counts(quorum, words)["counted"])


def describe_item_quorum(quorum: Quorum, whole: Quorum, words: Words) -> str:
    """Do as `describe_quorum` does, and say so if fewer count for an item than for the `whole` meeting."""
    if not quorum.met or quorum.present >= whole.present or counts_partners(quorum) != counts_partners(whole):
        return describe_quorum(quorum, words)
    return words.say("console-quorum-for-item", present=_get_counts(whole, words)["counted"], count=quorum.present)


def _get_counts(quorum: Quorum, words: Words) -> dict[str, object]:
    """Return the message arguments for a quorum: the members or partners present, and the number needed."""
    of = "partners" if counts_partners(quorum) else "members"
    return {"counted": words.say("quorum-counted", count=quorum.present, of=of), "needed": quorum.needed or 0}


def partners_away(brief: MeetingBrief, item: str, words: Words) -> list[Block]:
    """Render a warning for each absent partner. `item` is an agenda item's ID, or "" for the whole meeting."""
    return [context(_describe_partner(partner, brief, item, words)) for partner in brief.around.partners_away]


def _describe_partner(partner: AbsentPartner, brief: MeetingBrief, item: str, words: Words) -> str:
    positions = partner.on(item) if item else partner.positions
    text = " ".join(own_lines(position.words, POSITION) for position in positions if position.words)
    key = "partner-away-wrote" if text else "partner-away-sent" if positions else "partner-away"
    return words.say(key, organisation=title_of(brief.terms, partner.organisation), position=text)
