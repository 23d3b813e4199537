"""The attendance lines at the head of minutes and of the note of decisions."""

import re
from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import zip_longest

from bot.documents.model import Para
from bot.documents.model.paper import Part
from bot.rules.terms.offices import is_named_after_office, list_own_seats, map_attached_offices, map_second_seats
from bot.rules.terms.parts import Terms
from bot.services.briefs.meeting import MeetingBrief
from bot.services.matters.headings import get_sort_key
from bot.services.participants.attendance import Stay
from bot.services.participants.body_roles import list_numbered_seats, list_ordinary_seats
from bot.services.participants.meeting_roles import JUST_AFTER
from bot.services.shared_writes.sittings import was_during
from bot.text import Words, body_words, person, title_of
from bot.views.components.cover import describe_lodging
from bot.views.meetings.items import cite_positions
from bot.views.meetings.quorum import add_unmet_conditions, counts_partners, doubts, quorum_line
from bot.views.papers.layout import labelled, runs
from bot.views.papers.minute_parts import (
    Moment,
    describe_representation,
    find_meeting_chair,
    find_occupant,
    is_named,
    is_own_chair,
    list_moments,
    list_untimed,
    name_member,
    name_person,
)
from storage.facts import ItemKind, StandingItem

MAX_IN_A_LINE = 150
"""The most characters of names with roles or organisations that are run together."""
_BRACKETS = re.compile(r"\((?:[^()]|\([^()]*\))*\)")


def list_attendance(brief: MeetingBrief, words: Words) -> list[Part]:
    """Return a line for each group that has anyone in it, and then whether the meeting was quorate."""
    vacant = [
        seat for seat in brief.terms.seats if brief.holders.get(seat.id) is None and not find_occupant(seat.id, brief)
    ]
    has_numbered_vacancy = any(seat.kind for seat in vacant)
    present = sorted(_group_present(brief), key=lambda stays: _is_listed_last(stays, brief))
    deputies = [_describe_deputy(stays, brief, words) for stays in present if _is_only_attending(stays, brief)]
    groups = {
        "present": [_describe_member(stays, brief, words) for stays in present if not _is_only_attending(stays, brief)],
        "attending": [*deputies, *_list_attending(brief, words)],
        "apologies": _list_apologies(brief, words),
        "absent": [_describe_absent(seat, brief, words) for seat in _find_absent(brief)],
        "proxies": [
            words.say("minute-proxy", holder=name_person(holder, brief, words), member=name_member(seat, brief, words))
            for seat, holder in brief.minuted.proxies.items()
        ],
        "vacant": [] if has_numbered_vacancy else [words.called(seat.shown_title) for seat in vacant],
    }
    lines: list[Part] = [
        Para(runs=labelled(words.say(f"minute-list-{group}"), _join(names, words), words))
        for group, names in groups.items()
        if names
    ]
    sentences = (*_describe_nominations(brief, words), *doubts(brief, words))
    if has_numbered_vacancy:
        offices = [words.called(seat.shown_title) for seat in vacant if not seat.kind]
        key = "minute-vacancies.including" if offices else "minute-vacancies"
        sentences = (words.say(key, count=len(vacant), roles=words.listing(offices)), *sentences)
    sentences += (_describe_quorum(brief, words), *describe_disputed_attendance(brief, words))
    sentences += tuple(
        describe_lodging(lodging, name_member(lodging.seat, brief, words), name_person(lodging.by, brief, words), words)
        for lodging in brief.minuted.lodgings
    )
    return [*lines, *(Para(runs=runs(sentence, words)) for sentence in sentences)]


def _is_listed_last(stays: Sequence[Stay], brief: MeetingBrief) -> bool:
    """Deputies follow the members, unless one is in the chair."""
    return all(stay.is_deputy for stay in stays) and stays[0].person != find_meeting_chair(brief)


def _describe_nominations(brief: MeetingBrief, words: Words) -> list[str]:
    """Say whom the Chair nominated, if that member chaired and the Chair missed any of the meeting."""
    chair = brief.terms.chair or ""
    own_stays = [stay for stay in brief.attendance.stays if stay.seat == chair and not stay.is_deputy]
    if not brief.minuted.nominees or (own_stays and not _describe_times(own_stays, brief, words)):
        return []
    chaired = {find_meeting_chair(brief), brief.holders.get(brief.sitting.presiding)}
    chaired |= {who for people in brief.minuted.item_chairs.values() for who in people}
    return [
        words.say("minute-nominated", person=name_member(seat, brief, words), **body_words(brief.terms))
        for seat in sorted(brief.minuted.nominees)
        if brief.holders.get(seat) in chaired
    ]


def describe_disputed_attendance(brief: MeetingBrief, words: Words) -> list[str]:
    """Name those who are listed but are said to have been absent, and say if the quorum depends on them."""
    names = [name_person(who, brief, words) for who in brief.minuted.denying]
    if not names:
        return []
    sentence = words.say("minute-attendance-disputed", names=words.listing(names))
    return [f"{sentence} {words.say('minute-quorum-disputed')}" if brief.minuted.is_quorum_disputed else sentence]


def _join(names: Sequence[str], words: Words) -> str:
    """Separate the names with commas, or with semicolons if one has a comma of its own outside brackets.

    A long list of people with roles or organisations has a line for each.
    """
    detailed = "".join(name for name in names if "(" in name or "," in name)
    if len(names) > 1 and sum(len(run.words) for run in runs(detailed, words)) > MAX_IN_A_LINE:
        return "".join(f"\n{name}" for name in names)
    line = ("; " if any("," in _BRACKETS.sub("", name) for name in names) else ", ").join(names)
    return line[:1].upper() + line[1:]


def _group_stays(stays: Iterable[Stay], order: Sequence[str]) -> list[list[Stay]]:
    """Return each person's stays in one role, in the order of the terms of reference."""
    groups: dict[tuple[str, str], list[Stay]] = {}
    for stay in sorted(stays, key=lambda stay: order.index(stay.seat) if stay.seat in order else len(order)):
        groups.setdefault((stay.seat, stay.person), []).append(stay)
    return list(groups.values())


def _group_present(brief: MeetingBrief) -> list[list[Stay]]:
    """Return the stays of each member and deputy, starting with the person in the chair."""
    stays = [stay for stay in brief.attendance.stays if stay.seat in brief.terms.seat_ids]
    deputies = {stay.person for stay in stays if stay.is_deputy}
    stays += [stay for stay in brief.attendance.stays if stay.person in deputies and stay not in stays]
    order = [_find_chair_seat(brief), *(seat.id for seat in brief.terms.seats)]
    lines: dict[str, list[Stay]] = {}
    for group in _group_stays(stays, order):  # A member may have been marked present in both of their roles.
        if (who := group[0].person) in deputies or who not in lines:
            lines.setdefault(who, []).extend(group)
    return list(lines.values())


def _join_stays(stays: Sequence[Stay]) -> list[Stay]:
    """Return the periods that a person spent at the meeting in any capacity, earliest first."""
    joined: list[Stay] = []
    for stay in sorted(stays, key=lambda stay: (stay.since is not None, stay.since)):
        if not joined or (stay.since is not None and not joined[-1].covers(stay.since)):
            joined.append(stay)
        elif (until := joined[-1].until) is not None and stay.covers(until):
            joined[-1] = replace(stay, since=joined[-1].since)
    return joined


def _describe_deputy(stays: Sequence[Stay], brief: MeetingBrief, words: Words) -> str:
    """Give each of a deputy's capacities, with its own times only if they were there for longer."""
    who, times = stays[0].person, _describe_times(_join_stays(brief.attendance.join_swaps(stays)), brief, words)
    details = []
    for group in sorted(_group_stays(stays, ()), key=lambda group: group[0].is_deputy):
        roles = _describe_capacity(group[0], brief, words)
        if roles and group[0].is_deputy and (own_times := _describe_times(group, brief, words)) != times:
            if all(map(brief.attendance.is_beside_member, group)):
                own_times = _describe_ruled_items(group, brief, words)
            elif brief.attendance.is_beside_member(first := group[0]) and first.since:
                # The member then left. The seat passed at the moment that the item before ended.
                seated = [replace(first, since=first.since + JUST_AFTER), *group[1:]]
                own_times = _describe_times(seated, brief, words)
            roles[-1] = ", ".join([roles[-1], *(time for time in own_times if time not in times)])
        details += roles
    details += [line for stay in stays if stay.is_deputy for line in _describe_represented(stay.seat, brief, words)]
    return _add_details(name_person(who, brief, words), [*dict.fromkeys(details), *times], words)


def _describe_ruled_items(stays: Sequence[Stay], brief: MeetingBrief, words: Words) -> list[str]:
    """Name the items on which a deputy voted instead of a member who was there."""
    taken = {moment.number for moment in list_moments(brief) if any(stay.covers(moment.at) for stay in stays)}
    member = brief.holders.get(stays[0].seat)
    numbers = [
        number
        for number, entry in brief.agenda
        if number in taken and (entry.put or any(conflict.declared_by == member for conflict in entry.declared))
    ]
    return [words.say("minute-for-items", items=cite_positions(numbers, brief, words))] if numbers else []


def _is_only_attending(stays: Sequence[Stay], brief: MeetingBrief) -> bool:
    """Return whether a deputy was in attendance beside their member, and had the seat only under a ruling."""
    seated = [stay for stay in stays if stay.seat in brief.terms.seat_ids]
    return len(seated) < len(stays) and all(map(brief.attendance.is_beside_member, seated))


def _find_chair_seat(brief: MeetingBrief) -> str:
    """Return the seat of the person in the chair. If they have two, it is the one that the meeting ended with."""
    chair, last = find_meeting_chair(brief), brief.sitting.presiding
    stays = (stay for stay in brief.attendance.stays if stay.person == chair and stay.seat in brief.terms.seat_ids)
    seats = [stay.seat for stay in stays]
    return last if last in seats or not seats else seats[0]


def _describe_capacity(stay: Stay, brief: MeetingBrief, words: Words) -> list[str]:
    seat, who, own_words = stay.seat, stay.person, body_words(brief.terms)
    details = [] if stay.is_deputy else _describe_roles(seat, who, brief, words)
    if seat == _find_chair_seat(brief) and who == find_meeting_chair(brief):
        office = words.say("minute-as-chair" if is_own_chair(who, brief) else "minute-in-chair", **own_words)
        details += [] if any(role.endswith(office) for role in details) else [office]
    if stay.is_deputy and is_named(who, brief):
        details.append(words.say("minute-as-deputy", member=name_member(seat, brief, words), **own_words))
    return details


def _describe_member(stays: Sequence[Stay], brief: MeetingBrief, words: Words) -> str:
    if any(stay.is_deputy for stay in stays):
        return _describe_deputy(stays, brief, words)
    who, details = stays[0].person, _describe_capacity(stays[0], brief, words)
    details += _describe_represented(stays[0].seat, brief, words)
    times = _describe_times(stays, brief, words)
    places = (stay for stay in brief.attendance.stays if stay.person == who and _is_attendee(stay, brief))
    others = []
    for group in _group_stays(places, ()):
        role, other_times = words.called(title_of(brief.terms, group[0].seat)), _describe_times(group, brief, words)
        if other_times == times:
            details.append(role)
        else:
            others.append(", ".join([words.say("minute-as-attendee", role=role), *other_times]))
    return _add_details(name_person(who, brief, words), [*details, *times, *others], words)


def _is_attendee(stay: Stay, brief: MeetingBrief) -> bool:
    return bool(stay.seat) and stay.seat not in brief.terms.seat_ids


def _describe_roles(place: str, who: str, brief: MeetingBrief, words: Words) -> list[str]:
    """Give the role under which someone is listed, and then any other that they have as a member."""
    held = list_own_seats(brief.terms, brief.holders, who)
    places = (place, *held) if place in held else (place,)
    return list(dict.fromkeys(role for own in places for role in _describe_role(own, who, brief, words)))


def _describe_role(place: str, who: str, brief: MeetingBrief, words: Words) -> list[str]:
    """Give a named person's role, unless they are an ordinary member whose title says nothing more."""
    seat = brief.terms.seat_by_id.get(place)
    if not place or not is_named(who, brief):
        return []
    winners = {election.office: election.person for election in brief.elected if not election.is_earlier}
    moved = {election.office: words.say(f"office-{election.moves}") for election in brief.elected if election.moves}
    opening, title = brief.opening_officers, title_of(brief.terms, place)
    is_ordinary = seat is not None and _is_ordinary(place, brief.terms) and title == seat.shown_title
    roles = [] if is_ordinary else [words.called(title)]
    attached = map_attached_offices(brief.terms).values()
    is_former = place in brief.terms.may_preside and opening.get(place) != brief.holders.get(place)
    if is_former or winners.get(place, who) != who:
        is_own_role = seat is not None and not is_named_after_office(brief.terms, seat)
        roles = roles if is_own_role and (place in moved or place in attached) else []
    for office in brief.terms.may_preside:
        name = moved.get(office) or words.called(title_of(brief.terms, office))
        was_officer = not is_former if office == place else opening.get(office) == who != brief.holders.get(office)
        if was_officer and winners.get(office, who) != who:
            roles.append(words.say("minute-as-outgoing", office=name))
        elif was_officer and office != place:
            roles.append(name)
    won = (office for office, winner in winners.items() if winner == who != opening.get(office))
    return roles + [
        words.say("minute-as-elected", office=moved.get(office) or words.called(title_of(brief.terms, office)))
        for office in won
    ]


def _is_ordinary(place: str, terms: Terms) -> bool:
    """Where every role is a job, one that most members share still says nothing about any of them."""
    kinds = {seat.id: seat.kind for seat in terms.seats}
    alike = [seat for seat in list_numbered_seats(terms) if kinds[seat] == kinds[place]]
    return place in list_ordinary_seats(terms) or (place in alike and 2 * len(alike) > len(terms.seats))


def _name_with_role(place: str, who: str, brief: MeetingBrief, words: Words) -> str:
    is_own = who in (brief.holders.get(place), brief.attendees.get(place))
    details = [
        *_describe_roles(place, who, brief, words),
        *_describe_represented(place, brief, words, is_present=False),
    ]
    office = [words.say("minute-as-secretary")] if who in brief.minuted.secretaries else []
    return _add_details(person(who), details if is_own else office, words)


def _describe_absent(seat: str, brief: MeetingBrief, words: Words) -> str:
    details = _describe_represented(seat, brief, words, is_present=False)
    return _add_details(name_member(seat, brief, words), details, words)


def _describe_represented(place: str, brief: MeetingBrief, words: Words, *, is_present: bool = True) -> list[str]:
    """Someone with two roles represents the organisation of the role that counts."""
    counted = map_second_seats(brief.terms, brief.holders).get(place, place)
    return describe_representation(brief.terms, counted, words, is_present=is_present)


def _list_attending(brief: MeetingBrief, words: Words) -> list[str]:
    """List the people who attended without being members. Guests who cannot be named are counted."""
    stays = (stay for stay in brief.attendance.stays if stay.seat not in brief.terms.seat_ids)
    present = {group[0].person for group in _group_present(brief)}
    stays = (stay for stay in stays if stay.person not in present)
    lines: list[tuple[list[str], list[str]]] = []
    together: dict[tuple[str, ...], list[str]] = {}
    guests = 0
    groups = _group_stays(stays, [place.id for place in brief.terms.attendees])
    for group in sorted(groups, key=lambda group: _rank_attender(group[0], brief)):
        place, who = group[0].seat, group[0].person
        is_secretary = who in brief.minuted.secretaries
        if not (place or is_secretary or is_named(who, brief)):
            guests += 1
            continue
        details = []
        if is_named(who, brief) and (place or is_secretary):
            details.append(words.called(title_of(brief.terms, place)) if place else words.say("minute-as-secretary"))
        details += _describe_represented(place, brief, words)
        invitation = _describe_invitation(who, brief, words)
        times = [] if invitation else _describe_times(group, brief, words)
        names = together.setdefault(tuple(times), []) if times and not details else []
        if not names:
            lines.append((names, [*details, *invitation, *times]))
        names.append(name_person(who, brief, words))
    listed = [_describe_together(names, details, words) for names, details in lines]
    return [*listed, words.say("minute-guests", count=guests)] if guests else listed


def _rank_attender(stay: Stay, brief: MeetingBrief) -> tuple[bool, bool, float]:
    """Those with a place come first, then the secretary, and then guests in the order in which they were entered."""
    entered = stay.since.timestamp() if stay.since and not stay.seat else 0
    return not stay.seat, stay.person not in brief.minuted.secretaries, entered


def _describe_together(names: Sequence[str], details: Sequence[str], words: Words) -> str:
    """Give the details once for guests who came and left together. A name may be a group, so none is counted."""
    if len(names) == 1:
        return _add_details(names[0], details, words)
    return words.say("minute-people", names=words.listing(names), details="; ".join(details))


def _describe_invitation(who: str, brief: MeetingBrief, words: Words) -> list[str]:
    numbers = [number for number, entry in brief.agenda if who in entry.invited]
    return [words.say("minute-for-items", items=cite_positions(numbers, brief, words))] if numbers else []


def _add_details(name: str, details: Sequence[str], words: Words) -> str:
    return words.say("minute-person", name=name, details="; ".join(details)) if details else name


def _describe_times(stays: Sequence[Stay], brief: MeetingBrief, words: Words) -> list[str]:
    """Say from which item someone was present, which items they missed, and when they left."""
    stays, moments = brief.attendance.join_swaps(stays), list_moments(brief)
    stays_on, entered = _is_still_in_room(stays, moments, brief), stays[0]
    if moments != sorted(moments):
        stays, moments = _follow_corrected_order(stays, _redate_declarations(moments, brief))
    since, until, is_timed = stays[0].since, stays[-1].until, not stays[-1].is_corrected
    details = []
    if since is not None and any(moment.at < since and not moment.is_vote_open for moment in moments):
        since = next((moment.at for moment in moments if any(stay.covers(moment.at) for stay in stays)), since)
        last_missed = next((moment.number for moment in reversed(moments) if moment.at < since), None)
        # Declarations can be marked as finished by the first motion, after later items have been taken.
        declarations = (number for number, entry in brief.agenda if entry.item.kind is ItemKind.DECLARATIONS)
        passed = {number for number in declarations if last_missed and number < last_missed}
        first = next((moment.number for moment in moments if moment.at >= since and moment.number not in passed), None)
        if not first:
            details.append(_say_with_time("minute-from", since if is_timed else None, brief, words))
        elif last_missed and list_untimed(last_missed, first, brief):
            details.append(words.say("minute-from-between", items=_cite_both(last_missed, first, brief, words)))
        else:
            details.append(words.say("minute-from-item", item=cite_positions([first], brief, words)))
    else:
        details += _describe_first_arrival(entered, brief, words)
    between = [
        moment for moment in moments if (since is None or since <= moment.at) and (until is None or moment.at <= until)
    ]
    attended = {moment.number for moment in between if any(stay.covers(moment.at) for stay in stays)}
    missed = _list_missed(stays, between, attended, brief)
    is_clear = _is_one_run(between, moments, brief, has_left=until is not None)
    if missed and is_clear:
        details.append(words.say("minute-missed-items", items=cite_positions(missed, brief, words)))
    if until is not None:
        key = "minute-until" if stays[-1].handed_over or stays_on else "minute-left"
        if between:
            following = next((moment.number for moment in moments if moment.at > until), None)
            when, facts = _place_departure(between[-1].number, following, brief, words)
            details.append(_say_with_time(f"{key}-{when}", until if is_timed else None, brief, words, **facts))
        else:
            details.append(_say_with_time(key, until if is_timed else None, brief, words))
    if not is_clear and (missed := sorted({*missed, *_select_business(moments, brief)} - attended)):
        # The record doesn't show when an item with no entry was taken, so the list may be short.
        details.append(words.say("minute-missed-items.some", items=cite_positions(missed, brief, words)))
    return details


def _select_business(moments: Sequence[Moment], brief: MeetingBrief) -> set[int]:
    """The declarations are left out, because they can be marked as finished after later items."""
    business = (number for number, entry in brief.agenda if entry.item.kind is not ItemKind.DECLARATIONS)
    return {moment.number for moment in moments}.intersection(business)


def _is_one_run(between: Sequence[Moment], moments: Sequence[Moment], brief: MeetingBrief, *, has_left: bool) -> bool:
    """Return whether "from item 3" and "after item 5" cover just the items that were taken in `between`."""
    business = _select_business(moments, brief)
    attended = [moment.number for moment in between if moment.number in business]
    if not attended:
        return True
    ranks, key = {}, tuple[int, ...]()
    for number, _ in brief.agenda:
        label = brief.label(number)
        key = (label.is_numbered and get_sort_key(label.cited)) or key
        ranks[number] = (key, number)
    first = min(ranks.values()) if between[0] == moments[0] else ranks[attended[0]]
    last = ranks[between[-1].number] if has_left else max(ranks.values())
    return {number for number in business if first <= ranks[number] <= last} == set(attended)


def _describe_first_arrival(stay: Stay, brief: MeetingBrief, words: Words) -> list[str]:
    """Describe an arrival that was entered as one before any business was. It is at the item that was open, if any."""
    if stay.since is None or (opened := brief.minuted.late_arrivals.get((stay.person, stay.since))) is None:
        return []
    items = {number: entry.item for number, entry in brief.agenda}
    numbers = (moment.number for moment in list_moments(brief) if stay.covers(moment.at))
    first = next((number for number in numbers if items[number].kind is not ItemKind.DECLARATIONS), None)
    if first is not None and items[first].id == opened and items[first].standing != StandingItem.WELCOME:
        return [words.say("minute-from-item", item=cite_positions([first], brief, words))]
    return [_say_with_time("minute-from", stay.since, brief, words)]


def _is_still_in_room(stays: Sequence[Stay], moments: Sequence[Moment], brief: MeetingBrief) -> bool:
    """Return whether someone only gave up a seat or place when these stays ended, and remained in another capacity."""
    own = brief.attendance.join_swaps(stay for stay in brief.attendance.stays if stay.person == stays[0].person)
    ends = [stay.until for stay in stays if stay.until is not None]
    if moments != sorted(moments):  # The stay that ended last is the one at the latest item, whenever it was entered.
        last = next((stay for moment in reversed(moments) for stay in stays if stay.covers(moment.at)), stays[-1])
        ends = [last.until] if last.until else []
    return bool(ends) and any(stay.covers(ends[-1] + JUST_AFTER) for stay in own)


def _list_missed(
    stays: Sequence[Stay], moments: Sequence[Moment], attended: Collection[int], brief: MeetingBrief
) -> list[int]:
    """List the items that someone missed, with any untimed ones that were dealt with during the same absence."""
    missed = []
    for moment, following in zip_longest(moments, moments[1:]):
        if moment.number in attended:
            continue
        missed.append(moment.number)
        if following is None or following.number in attended:
            continue
        if not any(stay.since is not None and moment.at < stay.since < following.at for stay in stays):
            missed += list_untimed(moment.number, following.number, brief)
    return list(dict.fromkeys(missed))


def _place_departure(last: int, following: int | None, brief: MeetingBrief, words: Words) -> tuple[str, dict[str, str]]:
    """Return the end of the message key for leaving between two items, and its variables."""
    facts = {"item": cite_positions([last], brief, words)}
    if following == last:
        return "during", facts
    if not list_untimed(last, following, brief):
        return "after", facts
    if following is None:
        return "later", facts
    if brief.label(following).is_numbered and not brief.label(last).is_numbered:
        return "before", {"item": cite_positions([following], brief, words)}
    return "between", {"items": _cite_both(last, following, brief, words)}


def _cite_both(earlier: int, later: int, brief: MeetingBrief, words: Words) -> str:
    return words.listing(cite_positions([position], brief, words) for position in (earlier, later))


def _redate_declarations(moments: Sequence[Moment], brief: MeetingBrief) -> list[Moment]:
    """The first motion to be entered can finish the declarations, but they had the people of the item after them."""
    declarations = {number for number, entry in brief.agenda if entry.item.kind is ItemKind.DECLARATIONS}
    redated = list(moments)
    for index, moment in enumerate(moments):
        if moment.number in declarations and any(later.at <= moment.at for later in moments[index + 1 :]):
            redated[index] = replace(moment, at=moments[index + 1].at)
    return redated


def _follow_corrected_order(stays: Sequence[Stay], moments: Sequence[Moment]) -> tuple[list[Stay], list[Moment]]:
    """Renumber the times so that they follow the order of business, with the person at the same items as before."""
    start, attended = min(moment.at for moment in moments), []
    renumbered = [replace(moment, at=start + timedelta(minutes=index)) for index, moment in enumerate(moments)]
    for old, new in zip(moments, renumbered, strict=True):
        if any(stay.covers(old.at) for stay in stays):
            until = None if new is renumbered[-1] and stays[-1].until is None else new.at
            attended.append(replace(stays[-1], since=new.at, until=until, is_corrected=True))
    if attended:
        return attended, renumbered
    return [stays[-1] if stays[-1].until is None else stays[0]], sorted(moments)  # They came after it all, or before.


def _say_with_time(key: str, entered_at: datetime | None, brief: MeetingBrief, words: Words, **facts: str) -> str:
    """Give the time of an arrival or departure only if it was entered as it happened."""
    if entered_at is not None and was_during(brief.meeting, brief.sitting, entered_at):
        return words.say(key, time=words.clock(entered_at, brief.meeting.zone), **facts)
    return words.say(f"{key}.untimed", **facts)


def describe_apologies(brief: MeetingBrief, words: Words) -> str:
    names = _list_apologies(brief, words)
    return words.say("minute-apologies", names=words.listing(names)) if names else words.say("minute-no-apologies")


def _list_apologies(brief: MeetingBrief, words: Words) -> list[str]:
    order = [*(seat.id for seat in brief.terms.seats), *(place.id for place in brief.terms.attendees)]
    apologies = brief.attendance.apologies.items()
    ranked = sorted(apologies, key=lambda entry: order.index(entry[1]) if entry[1] in order else len(order))
    return [
        _name_with_role(place, who, brief, words)
        if is_named(who, brief)
        else words.called(title_of(brief.terms, place))
        for who, place in ranked
        if place or is_named(who, brief)
    ]


def _find_absent(brief: MeetingBrief) -> list[str]:
    """Return a seat for each member who did not come, and sent neither apologies nor a deputy."""
    attendance = brief.attendance
    accounted_for = {*attendance.apologies, *(stay.person for stay in attendance.stays)}
    filled = {stay.seat for stay in attendance.stays}
    accounted_for.update(filter(None, map(brief.holders.get, filled)))
    skipped = filled | {seat for seat, person in brief.minuted.newcomers if brief.holders.get(seat) == person}
    holders = ((brief.holders.get(seat.id), seat.id) for seat in brief.terms.seats if seat.id not in skipped)
    return list({holder: seat for holder, seat in holders if holder and holder not in accounted_for}.values())


def _count_roles(present: Sequence[Sequence[Stay]], brief: MeetingBrief) -> int:
    """Count each person once, and a member and the deputy who took turns with them as one."""
    seated = ([stay for stay in stays if stay.seat in brief.terms.seat_ids] for stays in present)
    seats = (min(stays, key=lambda stay: (stay.until is not None, stay.is_deputy)).seat for stays in seated)
    return len({brief.holders.get(seat) or seat for seat in seats})


def _describe_quorum(brief: MeetingBrief, words: Words) -> str:
    """Return the sentence on whether the meeting was quorate.

    The quorum is counted at the close. The sentence says so if it depended on someone who came late or left, and
    then counts only those who stayed. Otherwise it counts every member who was there or was covered.
    """
    stays = [stay for stay in brief.attendance.stays if stay.seat in brief.terms.seat_ids]
    own = (stay for stay in stays if not brief.attendance.is_beside_member(stay))
    throughout = brief.minuted.was_always_quorate or not any(_describe_times([stay], brief, words) for stay in own)
    quorum, present = brief.quorum, [group for group in _group_present(brief) if not _is_only_attending(group, brief)]
    stayed = sum(any(stay.until is None and stay in stays for stay in group) for group in present)
    if not present or quorum.met is None or counts_partners(quorum):
        return quorum_line(brief, quorum, words, over=True, throughout=throughout)
    if stayed == quorum.present:
        quorum = quorum._replace(present=_count_roles(present, brief) if throughout else stayed)
        if quorum.present > stayed and quorum.met and quorum.needed:  # They may never all have been there at once.
            return words.say("minute-quorum-attended", attended=quorum.present, needed=quorum.needed)
        return quorum_line(brief, quorum, words, over=True, throughout=throughout)
    # The quorum can count a proxy, or leave out a member who has no vote.
    met = f"{'' if throughout and stayed == len(present) else 'was-'}{'yes' if quorum.met else 'no'}"
    line = words.say(
        "minute-quorum-differs", met=met, present=stayed, counted=quorum.present, needed=quorum.needed or 0
    )
    return add_unmet_conditions(line, brief, quorum, words)
