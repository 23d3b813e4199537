"""Parts of the minutes: people's names and whom they represent, the order of items, their chairs and notes.

Someone whose name the readers may not see is named by their role.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby

from bot.documents.model import Bullets, Para, Table
from bot.documents.model.paper import Part, Runs
from bot.rules.decision.franchise import combine_votes
from bot.rules.facts.record import Choice
from bot.rules.parsing.note_places import Place, split_at_places
from bot.rules.parsing.text import PastedList, PastedTable, clean_notes, split_notes
from bot.rules.terms.parts import Terms
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.checks.visibility import Readers
from bot.services.matters.headings import list_headings
from bot.services.participants.meeting_facts import list_item_times
from bot.text import Words, body_words, clean, linked, person, title_of
from bot.views.papers.layout import find_other_language, runs
from storage.facts import EVERYONE, ItemKind, ItemState

MIN_WIDTH, MAX_WIDTH = 6, 40
"""A column's share of the page follows its longest cell, counted as at least and at most this many characters."""


def is_named(who: str, brief: MeetingBrief) -> bool:
    """Return whether the readers may know a person's name. A guest's ID can be the name itself."""
    return brief.readers is Readers.MEMBERS or who in brief.names


def name_person(who: str, brief: MeetingBrief, words: Words) -> str:
    """Return a person's name, or else a description such as "an unnamed deputy for Siân Maddocks"."""
    if who == EVERYONE:
        return words.say("minute-everyone", model=brief.terms.id)
    if is_named(who, brief):
        return person(who)
    stays = [stay for stay in brief.attendance.stays if stay.person == who]
    if seat := next((stay.seat for stay in stays if stay.is_deputy), ""):
        return words.say("minute-unnamed-deputy", member=name_member(seat, brief, words), **body_words(brief.terms))
    if who in brief.minuted.secretaries:
        return words.say("role-secretariat")
    places = (*(stay.seat for stay in stays), *(place for place, holder in brief.attendees.items() if holder == who))
    if place := next(filter(None, places), ""):
        return words.called(title_of(brief.terms, place))
    return words.say("paper-guest" if stays else "minute-unnamed")


def name_member(seat: str, brief: MeetingBrief, words: Words) -> str:
    """Return the name of the member who held a seat, or else its title."""
    holder = brief.holders.get(seat)
    return person(holder) if holder and is_named(holder, brief) else words.called(title_of(brief.terms, seat))


def find_occupant(seat: str, brief: MeetingBrief, moment: datetime | None = None) -> str:
    """Return who was in a seat at a moment, or else who was in it last. It is empty if no one came."""
    stays = [stay for stay in brief.attendance.stays if seat and stay.seat == seat]
    stays = [stay for stay in stays if moment is not None and stay.covers(moment)] or stays
    return stays[-1].person if stays else ""


def find_meeting_chair(brief: MeetingBrief) -> str:
    """Return the person whom the attendance list gives as in the chair."""
    return brief.minuted.chair or find_occupant(brief.sitting.presiding, brief)


def is_own_chair(who: str, brief: MeetingBrief) -> bool:
    """Return whether a person is the committee's Chair, and not someone who took the chair in their place."""
    return bool(who) and brief.opening_officers.get(brief.terms.chair or "") == who


@dataclass(frozen=True, slots=True, order=True)
class Moment:
    """A point at which the meeting was on the item with this number."""

    at: datetime
    number: int
    is_vote_open: bool = False


def list_moments(brief: MeetingBrief) -> list[Moment]:
    """List when each motion was put and decided, and when each other item was finished, in the order of business.

    Moving past a line such as a section title is not business.
    """
    began = brief.sitting.began_at or brief.meeting.held_at
    moments = sorted(
        Moment(at, number, is_vote_open)
        for number, entry in brief.agenda
        if entry.item.note or not brief.follows_heading(entry)
        for at, is_vote_open in list_item_times(entry.item, [put.decision for put in entry.put], began)
    )
    numbers = {entry.item.id: number for number, entry in brief.agenda}
    corrected = [numbers[item] for item in (brief.sitting.taken_order or "").split() if item in numbers]
    # The items that a corrected order lists change places among themselves.
    in_order = iter(
        sorted((row for row in moments if row.number in corrected), key=lambda row: corrected.index(row.number))
    )
    return [next(in_order) if moment.number in corrected else moment for moment in moments]


def list_untimed(earlier: int, later: int | None, brief: MeetingBrief) -> list[int]:
    """List the items that were dealt with between two others, or after one, and have no time of their own.

    The record does not show whether someone who arrived or left in between was there for them. The headings and
    parts that were finished with those two items are left out.
    """
    taken = dict(sort_as_taken(brief.agenda, brief))
    order, timed = list(taken), {moment.number for moment in list_moments(brief)}
    headings = {entry.item.id: entry.item.heading for entry in taken.values()}
    ends = {taken[number].item.id for number in (earlier, later) if number is not None}
    above = {heading for item in ends for heading in list_headings(item, headings)}
    between = order[order.index(earlier) + 1 : None if later is None else order.index(later)]
    untimed = ((number, taken[number].item) for number in between if number not in timed)
    return [
        number
        for number, item in untimed
        if item.state is ItemState.DONE and item.settled_at is None
        if item.id not in above and ends.isdisjoint(list_headings(item.id, headings))
    ]


def sort_as_taken(items: Sequence[tuple[int, ItemBrief]], brief: MeetingBrief) -> list[tuple[int, ItemBrief]]:
    """Return numbered items in the order in which they were first taken.

    A heading with no motion comes before its parts. An item with no time, such as one that was not reached, goes where
    it best fits the agenda's order. A part with no time stays after the line above it. The declarations count as having
    no time, because a later item's motion can finish them.
    """
    by_number = dict(items)
    timed = {number for number, entry in items if entry.item.kind is not ItemKind.DECLARATIONS}
    order = list(dict.fromkeys(moment.number for moment in list_moments(brief) if moment.number in timed))
    mains = _map_main_items(items)
    for number, entry in reversed(items):
        own = (
            at for at, other in enumerate(order) if other == number or by_number[other].item.heading == entry.item.id
        )
        first = next((at for at in own if mains[order[at]] == mains[number]), None)
        if first is not None and not entry.put:
            order = [other for other in order if other != number]
            order.insert(first, number)
    above = 0
    for number in by_number:
        if number not in order:
            order.insert(
                _find_place(number, order, mains) if mains[number] == number else order.index(above) + 1, number
            )
        above = number
    return [(number, by_number[number]) for number in order]


def _map_main_items(items: Sequence[tuple[int, ItemBrief]]) -> dict[int, int]:
    """Map each item's number to that of the main item that it is listed under, or else to itself."""
    mains: dict[int, int] = {}
    group: dict[str, int] = {}
    for number, entry in items:
        if entry.item.heading not in group:
            group = {}
        mains[number] = group[entry.item.id] = group.get(entry.item.heading or "", number)
    return mains


def _find_place(number: int, order: Sequence[int], mains: Mapping[int, int]) -> int:
    """Return the index with the fewest main items on the wrong side of this one. Of equals, follow the closest."""
    places = [(0, 0, 0)]
    misplaced = index = 0
    for main, group in groupby(mains[other] for other in order):
        misplaced += 1 if main > number else -1
        index += len(list(group))
        places.append((misplaced, -main, index))
    return min(places)[2]


def describe_item_chair(
    item: ItemBrief, brief: MeetingBrief, words: Words, is_shown: Callable[[ItemBrief], bool] | None
) -> list[str]:
    """Someone who took over for good is named once. `is_shown` is for a document that leaves out some items."""
    chairs = brief.minuted.item_chairs.get(item.item.id) or (find_occupant(item.chair, brief, item.item.settled_at),)
    if not set(chairs) - {"", find_meeting_chair(brief)}:
        return []
    key = "minute-took-the-chair" if len(chairs) == 1 else "minute-shared-the-chair"
    taken_over = [entry.item.id for entry in _list_taken_over(brief) if is_shown is None or is_shown(entry)]
    if item.item.id in taken_over[1:]:
        return []
    if item.item.id in taken_over:
        key = "minute-took-over"
    return [words.say(key, who=words.listing([name_person(who, brief, words) for who in chairs]))]


def _list_taken_over(brief: MeetingBrief) -> list[ItemBrief]:
    """Return the unbroken run of Part I items with which a new Chair, or the stand-in for one who left, finished."""
    taken = (entry for _, entry in sort_as_taken(brief.agenda, brief) if entry.item.kind is not ItemKind.DECLARATIONS)
    chaired = [(entry, chairs) for entry in taken if (chairs := brief.minuted.item_chairs.get(entry.item.id))]
    successors = {(election.person,) for election in brief.elected if election.office == brief.terms.chair}
    if not successors and _has_chair_left(brief):
        successors = {(chairs[-1],) for _, chairs in chaired[-1:]}
    if len(successors) != 1:
        return []
    run: list[ItemBrief] = []
    for entry, chairs in chaired:
        if chairs not in successors:
            run = []
        elif entry.confidential is None:
            run.append(entry)
    return run


def _has_chair_left(brief: MeetingBrief) -> bool:
    """Return whether the person who is listed as in the chair left, and did not come back."""
    stays = [stay for stay in brief.attendance.stays if stay.person == find_meeting_chair(brief)]
    return bool(stays) and all(stay.until is not None for stay in stays) and not stays[-1].handed_over


def lay_out_notes(
    notes: str, words: Words, results: Sequence[list[Part]] = (), actions: Sequence[Part] = ()
) -> list[Part]:
    """Return an item's notes, with each result and action where they ask for it. The rest follow the notes."""
    text = clean_notes(words.called(notes))
    lang = find_other_language(text, words)
    waiting = {Place.RESULT: iter(results), Place.ACTION: ([action] for action in actions)}
    parts: list[Part] = []
    for piece in split_at_places(text):
        parts += next(waiting[piece], []) if isinstance(piece, Place) else _lay_out(clean_notes(piece), lang, words)
    return parts + [part for groups in waiting.values() for group in groups for part in group]


def _lay_out(text: str, lang: str, words: Words) -> list[Part]:
    def convert(piece: str) -> Runs:
        return runs(linked(clean(piece)), words, lang=lang)

    parts: list[Part] = []
    for block in split_notes(text):
        match block:
            case PastedList():
                parts.append(Bullets(items=tuple(map(convert, block.items)), numbered=block.is_numbered))
            case PastedTable():
                parts.append(_build_table(block, convert))
            case _:
                parts.append(Para(runs=convert(block)))
    return parts


def _build_table(table: PastedTable, convert: Callable[[str], Runs]) -> Table:
    first, *rest = table.rows
    widths = [min(max(MIN_WIDTH, *map(len, column)), MAX_WIDTH) for column in zip(*table.rows, strict=True)]
    return Table(
        about="",
        columns=tuple(clean(cell) if table.has_headings else "" for cell in first),
        widths=tuple(round(100 * width / sum(widths)) for width in widths),
        rows=tuple(tuple(map(convert, row)) for row in (rest if table.has_headings else table.rows)),
        figures=tuple(place for place in table.figures if place),  # Numbers in the first column label their rows.
        is_pasted=True,
    )


def describe_write_up(brief: MeetingBrief, words: Words) -> list[str]:
    """Say when notice was given if that was outside Quorate, what was added later, and who was not confirmed."""
    sitting, sentences = brief.sitting, []
    if sitting.outside_notice is not None:
        day, cited = (
            words.date(sitting.called_at, brief.meeting.zone),
            words.cited(brief.notice.clause if brief.notice else ""),
        )
        given = words.say("minute-outside-notice", day=day)
        sentences.append(
            f"{given} {words.say('minute-without-notice', cited=cited)}" if sitting.lacks_notice else given
        )
    sentences += _describe_reopening(brief, words)
    refused = (entry.about for entry in brief.appointments if entry.is_correct is False)
    return sentences + [words.say("minute-appointment-refused", who=name_person(who, brief, words)) for who in refused]


def _describe_reopening(brief: MeetingBrief, words: Words) -> list[str]:
    if (since := brief.first_reopened_at) is None:
        return []
    added = [put.decision.opened_at for item in brief.items for put in item.put if put.outcome is not None]
    added += [item.item.settled_at for item in brief.items if item.item.settled_at and item.item.state == "done"]
    day = words.date(since, brief.meeting.zone)
    return [words.say("minute-reopened", day=day)] if any(at >= since for at in added) else []


def describe_outside_approval(brief: MeetingBrief, words: Words) -> str:
    """Say that Quorate's draft is not the approved text, or return "" if no other text was approved."""
    approved = None if brief.sitting.needs_new_approval else brief.sitting.approved_outside_at
    return words.say("minute-approved-outside", day=words.date(approved, brief.meeting.zone)) if approved else ""


def list_represented(terms: Terms, place: str, words: Words) -> list[str]:
    """Name the organisations of a member's or attendee's role. There are none unless organisations vote."""
    if terms.ballots.unit != "organisation":
        return []
    seat = terms.seat_by_id.get(place)
    names = seat.organisations if seat else [entry.organisation for entry in terms.attendees if entry.id == place]
    return [words.called(title_of(terms, name)) for name in names if name]


def describe_representation(terms: Terms, place: str, words: Words, *, is_present: bool = True) -> list[str]:
    """Return the details that follow a name in the attendance list: whom they represent, and if they have no vote."""
    names = list_represented(terms, place, words)
    details = [words.listing(names)] if names else []
    if names and is_present:
        details = [words.say("minute-representing", organisations=details[0])]
    if terms.ballots.unit == "organisation" and place in terms.seat_ids and place not in terms.voters:
        details.append(words.say("minute-non-voting"))
    return details


def name_organisation_voters(terms: Terms, hands: Sequence[tuple[str, str, Choice]], words: Words) -> list[str]:
    """List each organisation under its vote, and then the hands that did not count. A hand is (seat, name, vote)."""
    votes, _ = combine_votes(terms, {seat: choice for seat, _, choice in hands})
    sides: dict[Choice, list[str]] = {choice: [] for choice in Choice}
    notes = []
    for organisation in terms.units:
        title, vote = words.called(title_of(terms, organisation)), votes.get(organisation)
        members = [(name, choice) for seat, name, choice in hands if terms.seat(seat).organisation == organisation]
        if vote is not None:
            people = words.listing(name for name, choice in members if choice is vote)
            sides[vote].append(words.say("hands-organisation", organisation=title, people=people))
        others = [words.say("minute-hand", name=name, choice=own.value) for name, own in members if own is not vote]
        if others:
            key = "minute-hands-divided" if vote is None else "minute-hands-overridden"
            notes.append(words.say(key, organisation=title, hands=words.listing(others)))
    named = [
        words.say("minute-voters", choice=side.value, names="; ".join(names)) for side, names in sides.items() if names
    ]
    return [*named, *notes]
