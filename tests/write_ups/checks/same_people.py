"""The screens, the counts, the minutes and the register all have the story's own people.

The same hands are entered as a ratification and as a motion. Each is compared with the story, not with the other, so a
fault that they share is found too.
"""

import re
from collections.abc import Iterator
from typing import Any

from bot.rules.forecast.ratification import count_votes
from bot.services.briefs.meeting import meeting_brief
from bot.services.participants.attendance_history import Came
from bot.services.participants.meeting_facts import MeetingQuery
from bot.services.registers.registers import Register, registers
from bot.services.registers.scope import Asked
from bot.services.results.outcomes import outcome_now
from bot.services.results.rules_input import load_facts
from bot.services.results.status import read_outcome
from bot.text import words
from bot.views.papers.stored_minutes import current_minutes
from tests.model.counting import ABSTAIN, AGAINST, CLUSTER, FOR
from tests.write_ups.comparing import Differences
from tests.write_ups.meetings.record import HEAD, read_sections
from tests.write_ups.people.entering import TITLES, Recorder
from tests.write_ups.people.expected import (
    ORGANISATIONS,
    count_hands,
    count_present,
    has_quorum,
    is_final,
    list_possible_votes,
    map_occupants,
)
from tests.write_ups.people.minuted import read_figures, read_list, read_number, read_uncounted, read_voters
from tests.write_ups.people.rooms import SECRETARY, Room

Comparisons = Iterator[tuple[str, Any, Any]]
"""The name of each fact, its value in the story and its value in Quorate."""


def compare(room: Room) -> Differences:
    recorder = Recorder(room)
    recorder.hold_meeting()
    facts = [*_compare_screens(recorder), *_compare_results(recorder, "at the close", is_answered=room.answers_early)]
    recorder.follow_up()
    facts += _compare_results(recorder, "in the end", is_answered=True)
    facts += [*_compare_counts(recorder), *_compare_minutes(recorder), *_compare_register(recorder)]
    return {name: (expected, found) for name, expected, found in facts if expected != found}


def _compare_screens(recorder: Recorder) -> Comparisons:
    room, lines, vote = recorder.room, recorder.lines, count_hands(recorder.room)
    named = (deputy.person for deputy in room.deputies if deputy.status == "named")
    people = {*room.members.values(), *room.present, *named, SECRETARY}
    yield "screen: people without exactly one line", [], sorted(who for who in people if lines.count(who) != 1)
    yield "screen: refusals", [], recorder.refusals
    for business, header in recorder.headers.items():
        yield f"screen: {business} is quorate", vote.is_quorate, business in recorder.rows
        if business not in recorder.rows:
            continue
        present = read_number(r"Quorate, (\d+)", header)
        shown = present, read_number(r"(\d+) count for", header) or present
        yield f"screen: {business}'s header", (count_present(room, map_occupants(room)), vote.present), shown
        yield f"screen: {business}'s rows", sorted((who,) for who in vote.hands), sorted(recorder.rows[business])


def _compare_results(recorder: Recorder, when: str, *, is_answered: bool) -> Comparisons:
    tx = recorder.database.read()
    for business, decision in recorder.decisions.items():
        outcome = outcome_now(tx, load_facts(tx, tx.decision(decision)))
        is_carried = outcome.result == "carried" and not outcome.waiting_for
        yield (
            f"result: {business} is final {when}",
            is_final(recorder.room, business, is_answered=is_answered),
            is_carried,
        )


def _compare_counts(recorder: Recorder) -> Comparisons:
    """While a member is silent, either count is true, but the two votes must have the same one."""
    tx, votes, counts = recorder.database.read(), list_possible_votes(recorder.room), {}
    if "motion" in recorder.decisions and all(vote.is_quorate for vote in votes):
        outcome = read_outcome(tx, tx.decision(recorder.decisions["motion"]))  # As in the register of decisions.
        counts["motion"] = (outcome.votes_for, outcome.votes_against, outcome.abstentions)
    if (answer := tx.ratification(recorder.decisions["ratification"])) is not None:
        totals = count_votes(tx.terms(tx.body(recorder.body).terms), answer.vote)
        counts["ratification"] = tuple(totals.get(side, 0) for side in (FOR, AGAINST, ABSTAIN))
    expected = next((vote for vote in votes if vote.figures == counts.get("motion")), votes[0])
    for business, figures in counts.items():
        yield f"count: {business}", expected.figures, figures


def _compare_minutes(recorder: Recorder) -> Comparisons:
    tx = recorder.database.read(SECRETARY)
    brief = meeting_brief(tx, MeetingQuery(act=tx.act, meeting=recorder.meeting, reader=SECRETARY))
    paper = current_minutes(brief, words("en"))
    sections = read_sections(paper)
    note = re.search(r"The result of (.*?) depends on .*? yet to confirm", " ".join(sections[HEAD]))
    awaited = re.findall(r"\d+", note[1]) if note else []
    yield from _compare_lists(recorder.room, sections["Attendance"])
    yield from _compare_details(recorder.room, dict(read_list(sections["Attendance"], "Present")))
    for business, title in TITLES.items():
        heading = next(heading for heading in sections if title in heading)
        has_note = heading.partition(".")[0] in awaited
        yield from _compare_minute(recorder.room, business, "\n".join(sections[heading]), has_note=has_note)


def _compare_lists(room: Room, lines: list[str]) -> Comparisons:
    at_start = map_occupants(room, has_added=not room.is_denied, arrived=())
    at_close = map_occupants(room, has_added=not room.is_denied, arrived=("before", "after"))
    present = {*at_start.values(), *at_close.values()}
    lists = {
        "Present": present,
        "In attendance": room.present - present,
        "Apologies": room.apologies - present,
        "Absent": set(room.members.values()) - present - room.apologies,
    }
    for label, people in lists.items():
        yield f"minutes: {label}", sorted(people), sorted(name for name, _ in read_list(lines, label))
    text = "\n".join(lines)
    yield "minutes: a vacancy", bool(room.change and room.change.kind != "replaced"), "vacan" in text.lower()
    yield "minutes: number present", count_present(room, at_close), read_number(r"(\d+) (?:partners? )?present", text)
    yield "minutes: quorate", has_quorum(room, at_close), "The meeting was quorate" in text
    if "The meeting was quorate (" in text:
        yield "minutes: quorate from the start", has_quorum(room, at_start), True


def _compare_details(room: Room, details: dict[str, str]) -> Comparisons:
    def find(pattern: str) -> list[str]:
        return sorted(person for person, text in details.items() if re.search(pattern, text))

    yield "minutes: the chair is listed first", room.chair, next(iter(details))
    late = sorted(room.members[deputy.seat] for deputy in room.deputies if deputy.member_arrives)
    yield "minutes: late arrivals", late, find("; from item")
    leavers = {deputy.person for deputy in room.deputies if deputy.member_arrives and deputy.status != "denied"}
    yield "minutes: there for only the first part", sorted(leavers - room.present), find("; until")
    for deputy in room.deputies:
        covering = [] if deputy.status == "denied" else [deputy.person]
        yield f"minutes: {deputy.status} deputy", covering, find(f"for {room.members[deputy.seat]}")
    seats = map_occupants(room, has_added=not room.is_denied).items() if room.committee is not CLUSTER else ()
    unexplained = [who for seat, who in seats if who in details and ORGANISATIONS.get(seat, "") not in details[who]]
    yield "minutes: voters without their organisation", [], unexplained


def _compare_minute(room: Room, business: str, text: str, *, has_note: bool) -> Comparisons:
    votes = list_possible_votes(room)
    is_resolved = re.search("^RESOLVED", text, re.MULTILINE) is not None
    # While a member has not confirmed their deputy, the minutes say what the meeting did, and a note cites the item.
    is_awaited = len(votes) > 1 and votes[0].is_carried and not is_final(room, business)
    yield f"minutes: {business} is resolved", is_final(room, business) or is_awaited, is_resolved
    if is_resolved:
        yield f"minutes: {business} awaits confirmation", is_awaited, has_note
    yield f"minutes: {business} was reached", True, "Not reached" not in text
    figures = read_figures(text)
    vote = next((vote for vote in votes if vote.figures == figures), votes[0])
    if "unanimously" in text:
        yield f"minutes: {business}'s dissent", vote.figures[1:], (0, 0)
    elif figures or is_resolved:
        yield f"minutes: {business}'s figures", vote.figures, figures
    if (present := read_number(r"(\d+) of \d+ members were present", text)) is not None:
        yield f"minutes: present for the {business}", vote.people, present
    if (voters := read_voters(text)) or (is_resolved and business == "motion"):
        yield f"minutes: {business}'s voters", vote.counted, voters
    yield f"minutes: {business}'s false hands", [], sorted(read_uncounted(text).items() - vote.hands.items())


def _compare_register(recorder: Recorder) -> Comparisons:
    room, tx = recorder.room, recorder.database.read(SECRETARY)
    body = tx.body(recorder.body)
    asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now())
    lines = registers(tx, asked, [Register.ATTENDANCE]).attendance
    marks = [(line.person, mark) for line in lines for _, mark in line.by_meeting if mark]
    occupants = map_occupants(room, has_added=not room.is_denied, arrived=("before", "after"))
    expected = []
    for seat, person in room.members.items():
        if seat in occupants:
            expected.append((person, Came.MEMBER if occupants[seat] == person else Came.ALTERNATE))
        else:
            expected.append((person, Came.APOLOGIES if person in room.apologies else Came.NEITHER))
    yield "register: marks", sorted({*expected} - {*marks}), sorted({*marks} - {*expected})
    yield "register: members", len(expected), len(marks)
