"""Build a body's registers as tables: decisions, ratifications, terms, interests, attendance and deputies."""

from dataclasses import replace
from itertools import chain

from bot.documents.model import Book, Column, Sheet
from bot.documents.model.sheets import Kind, Value
from bot.exports import for_export
from bot.rules.facts.record import Channel
from bot.rules.parsing.text import get_stored_title
from bot.rules.terms.bands import get_class_title
from bot.services.checks.visibility import Readers
from bot.services.interests.register import DeclaredOn
from bot.services.participants.attendance_history import Came
from bot.services.registers.registers import ActingLine, DecisionLine, InterestLine, PartLine, Registers, ToRatify
from bot.text import Words, body_words, own
from bot.text.naming import numbered_title_of
from bot.views.components.labels import marked
from bot.views.decisions.wording import quote_reason
from bot.views.papers import codes
from bot.views.papers.minute_parts import list_represented
from bot.views.papers.workbooks import (
    NAME,
    REASON,
    TITLE,
    add_casting_vote,
    add_set_aside,
    book,
    clause,
    days,
    describe_result,
    how,
    list_wordings,
    note_wordings,
    sheet,
    status,
    title_for_export,
)
from storage.facts import DecisionState, InError
from storage.facts.earlier import EarlierDecision

AGREED = 300

HUNDRED = 100
GRID_MARKS = {
    Came.MEMBER: "column-came",
    Came.ALTERNATE: "acts-as-alternate",
    Came.APOLOGIES: "column-apologies",
    Came.NEITHER: "column-neither",
}
INTERESTS: tuple[tuple[str, int, Kind], ...] = (
    ("name", 22, "text"), ("seat", 34, "text"), ("kind", 20, "text"), ("interest", 40, "text"),
    ("organisation", 28, "text"), ("from", 14, "date"), ("until", 14, "date"), ("declared-on", 14, "date"),
    ("confirmed-on", 15, "date"), ("rulings", 40, "text"),
)  # fmt: skip
_INTEREST_COLUMNS_FOR = {
    Readers.MEMBERS: {name for name, _, _ in INTERESTS},
    Readers.OUTSIDE: {"name", "seat", "rulings"},
    Readers.PUBLIC: {"name", "seat", "kind", "interest", "organisation", "from", "until", "declared-on"},
}
"""The columns that each audience sees. Outside readers get only the rulings, and the public gets none of them."""
_KIND_KEYS = {
    "asked-to-abstain": "conflict-asked-to-abstain",
    "withheld": "interest-withheld",
    "pending": "interest-pending",
    "nothing": "interest-none-declared",
    "not-declared": "interest-not-yet",
}


def registers(found: Registers, words: Words) -> Book:
    """Build a workbook with a sheet for each register that was requested and that the readers may see."""
    words = for_export(words)
    builders = (
        (found.decisions, _build_decisions),
        (found.interests, interests),
        (found.attendance, attendance),
        (found.acting, acting),
        (found.to_ratify, _build_to_ratify),
        (found.terms, _build_terms),
    )
    sheets = [build(found, words) for part, build in builders if part is not None]
    name = sheets[0].name if len(sheets) == 1 else words.say("registers-title")
    if found.attendance and found.attendance[0].by_meeting:
        after = next(place for place, table in enumerate(sheets, 1) if table.key == "attendance")
        sheets.insert(after, _render_attendance_grid(found.attendance, found, words))
    sheets += _list_organisations(found, words)
    sheets += list_wordings(found.decisions or (), found.asked, words)
    return book(found.asked, name, sheets, words, is_confidential=found.is_confidential)


def _build_decisions(data: Registers, words: Words) -> Sheet:
    """Build the register of decisions. It lists every decision with a reference, so no number is missing."""
    lines, imported = data.decisions or (), len(data.earlier)
    return sheet(
        "decisions",
        (
            ("reference", 17, "plain"), ("decided-on", 14, "date"), ("decision", 40, "text"), ("class", 20, "text"),
            ("how", 26, "text"), ("amount", 14, "money"), ("for", 8, "count"), ("against", 10, "count"),
            ("abstained", 12, "count"), ("needed", 10, "count"), ("out-of", 9, "count"), ("result", 18, "text"),
            ("status", 24, "text"), ("clause", 10, "plain"),
        ),
        chain(
            (_make_decision_row(line, data, words) for line in lines),
            (_make_imported_row(decision, words) for decision in data.earlier),
        ),
        data.asked,
        words,
        said=_describe_decisions(data, words),
        notes=note_wordings((line.decision for line in lines), words),
        codes={
            "how_code": (*map(codes.classify_method, lines), *[None] * imported),
            "result_code": (*map(codes.classify_result, lines), *[None] * imported),
            "status_code": (*map(codes.classify_status, lines), *[codes.Status.IMPORTED] * imported),
            "waiting_for": (*map(codes.list_waits, lines), *[()] * imported),
            "may_act_code": (*map(codes.classify_permission, lines), *[None] * imported),
            "set_aside_codes": (*map(codes.list_set_aside, lines), *[()] * imported),
        },
    )  # fmt: skip


def _describe_decisions(data: Registers, words: Words) -> str:
    """The cells' words are frozen, so the description says which withdrawn motions were never put."""
    lines = data.decisions or ()
    description = add_set_aside(words.say("decisions-said", days=days(data.asked, words)), lines, words)
    withdrawn = (line.decision for line in lines if line.decision.state is DecisionState.WITHDRAWN)
    refs = [motion.ref for motion in withdrawn if motion.correction is not None]
    return f"{description} {words.say('decisions-not-put', refs=words.listing(refs))}" if refs else description


def _make_decision_row(line: DecisionLine, data: Registers, words: Words) -> tuple[Value, ...]:
    decision, outcome = line.decision, line.outcome
    counted = outcome is not None and outcome.present is not None and line.has_figures
    votes = (outcome.votes_for, outcome.votes_against, outcome.abstentions) if counted and outcome else (None,) * 3
    return (
        decision.ref,
        data.asked.day(line.at) if decision.closed_at is not None else None,
        title_for_export(line, words),
        own(words.called(get_class_title(line.terms, decision.judged_as)), NAME),
        _describe_method(line, words),
        decision.amount_pence or None,
        *votes,
        outcome.needed if counted and outcome else None,
        outcome.base if counted and outcome else None,
        describe_result(line, words) or None,
        status(line, words),
        clause(outcome) or None,
    )


def _describe_method(line: DecisionLine, words: Words) -> str:
    reason = line.decision.reason if line.decision.channel is Channel.URGENT else ""
    urgency = words.say("minute-could-not-wait", reason=quote_reason(reason)) if reason else ""
    return f"{how(line, words)}. {urgency}" if urgency else add_casting_vote(how(line, words), line, words)


def _make_imported_row(decision: EarlierDecision, words: Words) -> tuple[Value, ...]:
    """Return the row for an imported decision, as it was entered and without voting figures."""
    title, result, mark = own(decision.title), own(decision.result, TITLE) or None, words.say("status-before")
    cells = (own(decision.ref, NAME) or None, decision.decided_on, title, None, None, decision.amount_pence or None)
    return (*cells, *(None,) * 5, result, mark, None)


def _build_to_ratify(data: Registers, words: Words) -> Sheet:
    entries = data.to_ratify or ()
    return sheet(
        "to-ratify",
        (
            ("reference", 17, "plain"), ("decided-on", 14, "date"), ("decision", 40, "text"), ("how", 26, "text"),
            ("amount", 14, "money"), ("due-at", 16, "date"), ("due", 20, "text"), ("clause", 10, "plain"),
        ),
        (_make_pending_row(entry, data, words) for entry in entries),
        data.asked,
        words,
        notes=note_wordings((entry.line.decision for entry in entries), words),
        said=words.say("to-ratify-said", day=words.plain_day(data.asked.last)),
        codes={
            "how_code": (codes.classify_method(entry.line) for entry in entries),
            "due_code": map(codes.classify_due, entries),
        },
    )  # fmt: skip


def _make_pending_row(entry: ToRatify, data: Registers, words: Words) -> tuple[Value, ...]:
    line, rule = entry.line, entry.line.terms.ratification
    return (
        line.decision.ref,
        data.asked.day(line.at),
        title_for_export(line, words),
        how(line, words),
        line.decision.amount_pence or None,
        entry.due,
        words.say(f"due-{codes.classify_due(entry)}"),
        rule.clause if rule is not None else None,
    )


def _build_terms(data: Registers, words: Words) -> Sheet:
    return sheet(
        "terms",
        (
            ("version", 10, "count"), ("in-force-from", 16, "date"), ("agreed", 40, "text"),
            ("entered-by", 22, "text"), ("confirmed-by", 22, "text"), ("hash", 66, "plain"),
        ),
        (
            (
                version.version, data.asked.day(version.holds_from), own(version.agreed, AGREED) or None,
                own(data.names.get(version.entered_by, ""), NAME) or None,
                own(data.names.get(version.confirmed_by, ""), NAME) or None, version.terms,
            )
            for version in data.terms or ()
        ),
        data.asked,
        words,
        said=words.say("terms-said"),
    )  # fmt: skip


def interests(found: Registers, words: Words) -> Sheet:
    """Build the sheet for the register of interests, with the columns that the readers may see.

    It distinguishes "nothing to declare" from "no declaration yet", which is the case that needs following up.
    """
    words, lines = for_export(words), found.interests or ()
    rows = (_make_interest_row(line, found, words) for line in lines)
    shown = _INTEREST_COLUMNS_FOR[found.asked.readers]
    columns = [(name, width, kind) for name, width, kind in INTERESTS if name in shown]
    coded = (("kind", "kind_code", codes.classify_interest), ("rulings", "ruling_codes", codes.list_rulings))
    return sheet(
        "interests",
        columns,
        (tuple(row.get(name) for name, _, _ in columns) for row in rows),
        found.asked,
        words,
        said=words.say(f"interests-said-{found.asked.readers}", day=words.plain_day(found.asked.last)),
        codes={key: map(classify, lines) for column, key, classify in coded if column in shown},
    )  # fmt: skip


def _make_interest_row(line: InterestLine, data: Registers, words: Words) -> dict[str, Value]:
    """Return a line's cells by column name. A column that is left out is empty."""
    if line.on_matter is not None:
        return _make_conflict_row(line, line.on_matter, data, words)
    entry, query = line.interest, data.asked
    declared = entry.declared_at if entry is not None else line.by.nothing if line.by is not None else None
    if not entry.has_declaration_date if entry is not None else line.by is not None and line.by.is_nothing_undated:
        declared = None
    confirmed = line.by.confirmed_at if line.by is not None else None
    kind = _describe_kind(line, words)
    earlier = entry.earlier if entry is not None else line.nothing and line.by is not None and line.by.nothing_before
    kind = marked(kind, earlier, words) if kind else None
    rulings = "; ".join(_describe_ruling(on, data, words) for on in line.rulings)
    row: dict[str, Value] = {
        "name": _get_name(line.person, data, words),
        "seat": _describe_role(line, data, words),
        "kind": kind,
        "declared-on": query.day(declared) if declared is not None else None,
        "confirmed-on": query.day(confirmed) if confirmed is not None else None,
        "rulings": rulings or None,
    }
    if entry is not None:
        row["interest"] = own(entry.nature, REASON)
        row["organisation"] = own(entry.organisation, TITLE) or None
        row["from"] = entry.starts_on
        row["until"] = entry.ends_on
    return row


def _describe_role(line: InterestLine, data: Registers, words: Words) -> Value:
    roles = _join_seats(line.seats, data, words)
    if roles and line.is_deputy:
        return words.say("interest-deputy-role", roles=roles, **body_words(data.asked.terms))
    return roles


def _describe_kind(line: InterestLine, words: Words) -> str | None:
    code = codes.classify_interest(line)
    return words.say(_KIND_KEYS.get(code, f"conflict-kind-{code}")) if code else None


def _make_conflict_row(line: InterestLine, matter: DeclaredOn, data: Registers, words: Words) -> dict[str, Value]:
    title = own(words.called(get_stored_title(matter.title)), TITLE)
    ruling = _describe_ruling(matter, data, words)
    return {
        "name": _get_name(line.person, data, words),
        "seat": _describe_role(line, data, words),
        "kind": _describe_kind(line, words),
        "interest": own(words.called(matter.made.nature), REASON),
        "declared-on": data.asked.day(matter.declared_at),
        "rulings": words.say("dash", first=title, second=ruling) if title else ruling,
    }


def _describe_ruling(on: DeclaredOn, data: Registers, words: Words) -> str:
    """Describe a ruling with its occasion, such as "cluster-2026-7: may speak, but not vote"."""
    where = on.ref or words.say("ruling-at-meeting", day=words.plain_day(data.asked.day(on.held_at or data.asked.now)))
    key = "declared-in-error" if on.made.in_error is InError.AGREED else f"declared-{on.made.ruling}"
    if key == "declared-take-part" and on.made.seat in set(data.asked.terms.seat_ids) - data.asked.terms.voters:
        key = "declared-take-part-no-vote"
    ruling = words.say(key, **body_words(data.asked.terms))
    return words.say("colon", label=where, said=ruling)


def attendance(found: Registers, words: Words) -> Sheet:
    """Build the sheet that totals the attendance and votes of each member, including those who have left."""
    words = for_export(words)
    return sheet(
        "attendance",
        (
            ("name", 22, "text"), ("seat", 40, "text"), ("meetings", 12, "count"), ("came", 8, "count"),
            ("alternate-came", 16, "count"), ("apologies", 12, "count"), ("neither", 12, "count"),
            ("seat-filled", 13, "share"), ("votes-asked", 14, "count"), ("voted", 10, "count"),
        ),
        (_make_attendance_row(line, found, words) for line in found.attendance or ()),
        found.asked,
        words,
        said=words.say("attendance-said", days=days(found.asked, words)),
    )  # fmt: skip


def _make_attendance_row(line: PartLine, data: Registers, words: Words) -> tuple[Value, ...]:
    came = [line.came.get(how, 0) for how in (Came.MEMBER, Came.ALTERNATE, Came.APOLOGIES, Came.NEITHER)]
    filled = (came[0] + came[1]) * HUNDRED // line.meetings if line.meetings else None
    seat = _describe_seat(line, data, words)
    return (_get_name(line.person, data, words), seat, line.meetings, *came, filled, line.asked, line.voted)


def _render_attendance_grid(lines: tuple[PartLine, ...], data: Registers, words: Words) -> Sheet:
    """Render a row for each member and a column for each meeting."""
    facts = body_words(data.asked.terms)
    marks = {came: words.say(key, **facts) for came, key in GRID_MARKS.items()}
    rows = (
        (
            _get_name(line.person, data, words),
            _describe_seat(line, data, words),
            *(marks[came] if came else None for _, came in line.by_meeting),
        )
        for line in lines
    )
    about = words.say("attendance-grid-about", days=days(data.asked, words))
    grid = sheet("attendance-grid", (("name", 22, "text"), ("seat", 30, "text")), rows, data.asked, words, said=about)
    width = max(len(word) for mark in marks.values() for word in mark.split()) + 3
    meetings = (
        Column(key=f"meeting_{number}", heading=words.short_day(day), width=width)
        for number, (day, _) in enumerate(lines[0].by_meeting, 1)
    )
    by_meeting = zip(*([came for _, came in line.by_meeting] for line in lines), strict=True)
    coded = tuple((f"meeting_{number}_code", column) for number, column in enumerate(by_meeting, 1))
    return replace(grid, columns=(*grid.columns, *meetings), is_grid=True, codes=coded)


def _list_organisations(data: Registers, words: Words) -> list[Sheet]:
    """Return a sheet of whom each member represents, if organisations vote. CSV keeps its released files."""
    terms = data.asked.terms
    if not data.attendance or terms.ballots.unit != "organisation":
        return []
    rows = (
        (
            _get_name(line.person, data, words),
            _describe_seat(line, data, words),
            "; ".join(list_represented(terms, line.seat, words)) or None,
            words.say("role-is-voting" if line.seat in terms.voters else "role-is-non-voting"),
        )
        for line in data.attendance
        if line.seat in terms.seat_ids
    )
    table = sheet(
        "organisations",
        (("name", 22, "text"), ("seat", 40, "text"), ("organisation", 40, "text"), ("voting-role", 14, "text")),
        rows,
        data.asked,
        words,
        said=words.say("organisations-said"),
    )
    return [replace(table, is_in_csv=False)]


def _describe_seat(line: PartLine, data: Registers, words: Words) -> str | None:
    seat = _join_seats((line.seat,), data, words)
    return words.say("attendance-grid-former", seat=seat or "") if line.has_left else seat


def acting(found: Registers, words: Words) -> Sheet:
    """Build the sheet for the register of deputies and proxies."""
    words, lines = for_export(words), found.acting or ()
    return sheet(
        "acting",
        (
            ("seat", 28, "text"), ("member", 18, "text"), ("as", 10, "text"), ("who", 18, "text"),
            ("for-what", 18, "text"), ("instruction", 12, "text"), ("given-on", 13, "date"), ("status", 11, "text"),
        ),
        (_make_acting_row(line, found, words) for line in lines),
        found.asked,
        words,
        said=words.say("acting-said", days=days(found.asked, words)),
        codes={
            "as_code": (line.kind for line in lines),
            "instruction_code": map(codes.classify_instruction, lines),
            "status_code": (line.state for line in lines),
        },
    )  # fmt: skip


def _make_acting_row(line: ActingLine, data: Registers, words: Words) -> tuple[Value, ...]:
    role = words.say(f"acts-as-{line.kind}", **body_words(data.asked.terms))
    free = words.say("proxy-instruction-free")
    instruction = (words.say(f"choice-{line.choice}") if line.choice else free) if line.told else None
    return (
        _join_seats((line.seat,), data, words),
        _get_name(line.member, data, words),
        role,
        own(data.names.get(line.person, ""), NAME) or role,
        _describe_scope(line, words),
        instruction,
        data.asked.day(line.given_at),
        words.say(f"offer-{line.state}"),
    )


def _describe_scope(line: ActingLine, words: Words) -> str:
    if line.ref:
        return line.ref
    if line.meeting is not None:
        return words.say("ruling-at-meeting", day=words.plain_day(line.meeting))
    if line.last is not None:
        first = words.plain_day(line.first) if line.first is not None else ""
        last = words.plain_day(line.last)
        return words.say("book-days", first=first, last=last) if first else words.say("acts-until", last=last)
    return words.say("acts-always")


def _get_name(person: str, data: Registers, words: Words) -> str:
    return own(data.names.get(person, ""), NAME) or words.say("not-a-member")


def _join_seats(seats: tuple[str, ...], data: Registers, words: Words) -> str | None:
    return ", ".join(words.called(numbered_title_of(data.asked.terms, seat)) for seat in seats) or None
