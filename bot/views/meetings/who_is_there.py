"""Who is at a meeting, by name, and whether they are enough to decide."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, own, person, title_of

if TYPE_CHECKING:
    from bot.rules.decision.quorum import Quorum
    from bot.services.read_models.meeting import MeetingBrief
    from storage.facts import Presence

NAME = 100


def who(brief: MeetingBrief, ident: str) -> str:
    """Somebody by name; a mark only where one person reads it, for in a channel that would call them."""
    name = brief.names.get(ident) if brief.reader is None else None
    return own(name, NAME) if name else person(ident)


def presence(brief: MeetingBrief, words: Words, *, seats: bool = True) -> list[str]:
    """Who presides, who is there and for whom, and who sends apologies. `seats`: with what each of them is."""
    said = []
    presider = next((p for p in brief.presences if p.seat and p.seat == brief.sitting.presiding), None)
    if presider is not None:
        key = "meeting-stands-in" if brief.stand_in == presider.seat else "meeting-presiding"
        chair = _named(brief, presider, words, seats=seats)
        said.append(words.say(key, who=chair, **body_words(brief.terms)))
    elif brief.sitting.state != "called":
        said.append(words.say("meeting-nobody-presides"))
    places = [*(seat.id for seat in brief.terms.seats), *(one.id for one in brief.terms.attendees)]
    there = sorted(brief.presences, key=lambda one: places.index(one.seat) if one.seat in places else len(places))
    ahead = ("expected",) if brief.sitting.state == "called" else ()
    for state in ("present", "acting", "attending", *ahead, "apologies", "left"):
        known = (one for one in there if one.state == state and (one.seat or state != "expected"))
        names = [_named(brief, one, words, seats=seats) for one in known]
        if names:
            said.append(words.say(f"attendance-list-{state}", names=words.listing(names), **body_words(brief.terms)))
    guests = [who(brief, one.person) for one in there if one.state == "expected" and not one.seat]
    if guests:
        key = "meeting-guests-missing" if brief.sitting.state == "closed" else "meeting-guests-expected"
        said.append(words.say(key, names=words.listing(guests)))
    return [*said, *doubts(brief, words)]


def doubts(brief: MeetingBrief, words: Words) -> list[str]:
    """Of whom their members have not said yet, or deny, that they sent them."""
    said = []
    unsure = [_in_seat(brief, one.seat, one.person, words) for one in brief.around.unconfirmed]
    if unsure:
        said.append(words.say("meeting-unconfirmed", names=words.listing(unsure)))
    for one in brief.around.disavowed:
        facts = {"person": who(brief, one.person), "member": who(brief, one.member)}
        said.append(words.say("meeting-not-sent", **facts, **body_words(brief.terms)))
    return said


def _named(brief: MeetingBrief, one: Presence, words: Words, *, seats: bool) -> str:
    """Who it is, and for which seat somebody acts; of somebody who has left, also when."""
    shown = seats or one.state == "acting"
    said = _in_seat(brief, one.seat, one.person, words) if shown else who(brief, one.person)
    if one.state != "left":
        return said
    return words.say("left-at", who=said, time=words.clock(one.at, brief.meeting.zone))


def _in_seat(brief: MeetingBrief, seat: str, ident: str, words: Words) -> str:
    if not seat:
        return who(brief, ident)
    return words.say("seat-of", person=who(brief, ident), seat=title_of(brief.terms, seat))


def quorum_line(
    brief: MeetingBrief, quorum: Quorum, words: Words, *, over: bool = False, throughout: bool = False
) -> str:
    """How many are there, how many are needed, and what else is missing, with its clause.

    `over`: of a meeting that has ended, nobody need learn how it may go on.
    `throughout`: no one came late or left early.
    """
    met = {True: "yes", False: "no", None: "unknown"}[quorum.met]
    met = f"was-{met}" if over and quorum.met is not None else met
    said = words.say("meeting-quorum", met=met, **_heads(quorum, words))
    if throughout and quorum.met is not None:
        said = words.say("minute-quorum", met="yes" if quorum.met else "no", **_heads(quorum, words))
    lacking = [f for f in quorum.findings if f.met is False and f.code not in ("inquorate", "quorum-heads")]
    without = next((f for f in quorum.findings if f.code == "inquorate"), None)
    for finding in lacking:
        said = words.say("pair", first=said, second=words.finding(finding, brief.terms))
    if without is not None and not over:
        said = words.say("pair", first=said, second=words.say("meeting-inquorate", cited=words.cited(without.clause)))
    return said


def describe_shortfall(quorum: Quorum, words: Words) -> str:
    return words.say("meeting-quorum", met="no", **_heads(quorum, words))


def describe_quorum(quorum: Quorum, words: Words) -> str:
    """Say in a few words whether the meeting is quorate."""
    if quorum.met is None:
        return words.say("meeting-quorum", met="unknown", **_heads(quorum, words))
    if not quorum.met and quorum.present < (quorum.needed or 0):
        return describe_shortfall(quorum, words).rstrip(".")
    return words.say("console-quorum", met="yes" if quorum.met else "no", counted=_heads(quorum, words)["counted"])


def _heads(quorum: Quorum, words: Words) -> dict[str, object]:
    """What a quorum counts, members or partners: how many there are, and how many are needed."""
    counts = {f.code for f in quorum.findings if f.facts.get("needed") == quorum.needed}
    of = "partners" if "quorum-organisations" in counts and "quorum-heads" not in counts else "members"
    return {"counted": words.say("quorum-counted", count=quorum.present, of=of), "needed": quorum.needed or 0}
