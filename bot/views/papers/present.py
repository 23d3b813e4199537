"""The table of attendance in the first layout of the minutes. Do not change it."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.papers import Para, Table
from bot.text import body_words, person, title_of
from bot.views.papers.runs import labelled, runs

if TYPE_CHECKING:
    from bot.papers.paper import Part, Runs
    from bot.services.read_models.items import ItemBrief
    from bot.services.read_models.meeting import MeetingBrief
    from bot.text import Words
    from storage.facts import Presence


def who_was_there(brief: MeetingBrief, words: Words) -> list[Part]:
    """The table of members, and a line of the others."""
    heads = tuple(words.say(f"column-{name}") for name in ("member", "seat", "attendance"))
    noted = {one.seat: one for one in brief.presences if one.seat}
    rows = tuple(_row(seat.id, noted.get(seat.id), brief, words) for seat in brief.terms.seats)
    table = Table(about=words.say("paper-there-about"), columns=heads, widths=(24, 42, 34), rows=rows)
    others = _attending(brief, words)
    label = words.say("paper-attending")
    return [table, *([Para(runs=labelled(label, f"{words.listing(others)}.", words))] if others else [])]


def _row(seat: str, noted: Presence | None, brief: MeetingBrief, words: Words) -> tuple[Runs, ...]:
    holder, title = brief.holders.get(seat), title_of(brief.terms, seat)
    name = person(holder) if holder else words.say("paper-vacant")
    return (runs(name, words), runs(words.called(title), words), runs(_how(seat, noted, brief, words), words))


def _how(seat: str, noted: Presence | None, brief: MeetingBrief, words: Words) -> str:
    """How it was with a seat; of somebody who came late or left early, from and until which item."""
    if brief.holders.get(seat) is None and noted is None:
        return words.say("paper-was-vacant")
    state = noted.state.value if noted is not None else "expected"
    if noted is not None and state == "acting":
        said = words.say("paper-was-acting", who=person(noted.person), **body_words(brief.terms))
    elif state == "apologies":
        said = words.say("column-apologies")
    elif state in ("present", "attending", "left"):
        said = words.say("paper-was-chair" if seat == brief.sitting.presiding else "attendance-present")
        if (since := brief.minuted.came.get(seat)) is not None:
            said = words.say("paper-was-from", number=since)
    else:
        return words.say("attendance-absent")
    return f"{said}. {_left(noted, brief, words)}" if noted is not None and state == "left" else said


def _left(noted: Presence, brief: MeetingBrief, words: Words) -> str:
    after, time = brief.minuted.left.get(noted.seat, 0), words.time(noted.at, brief.meeting.zone)
    key = "paper-was-left" if after else "paper-was-left-first"
    return words.say(key, time=time, **({"number": after} if after else {}))


def _attending(brief: MeetingBrief, words: Words) -> list[str]:
    """Those in attendance and guests, each with what they are, or the item for which they came."""
    seats = brief.terms.seat_by_id
    there = [one for one in brief.presences if one.seat not in seats and one.state in ("attending", "present", "left")]
    numbers = {item.item.id: number for number, item in enumerate(taken(brief), 1)}
    said = []
    for one in there:
        if one.seat:
            said.append(words.say("seat-of", person=person(one.person), seat=title_of(brief.terms, one.seat)))
            continue
        items = [numbers[item.item.id] for item in taken(brief) if one.person in item.invited]
        who = person(one.person)
        said.append(words.say("paper-attending-item", who=who, number=items[0]) if len(items) == 1 else who)
    return said


def taken(brief: MeetingBrief) -> list[ItemBrief]:
    """The items that have a number: those that are on the agenda."""
    return [one for one in brief.items if one.item.state != "proposed"]
