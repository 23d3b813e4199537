"""Makes a release's own views write every value that each column can take, and every heading and file name.

A stored database reaches few of them, so each case changes one real line of a register.
"""

import asyncio
from dataclasses import replace
from datetime import date
from itertools import combinations
from types import SimpleNamespace

from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Channel, Choice, Ruling
from bot.rules.terms.interests import KINDS
from bot.services.briefs import documents
from bot.services.consequences import open_store
from bot.services.ledger.spending import SpendingStatus
from bot.services.participants.attendance_history import Came
from bot.services.results.disputes import Dispute
from bot.text import words
from bot.views.papers.downloads import drawn, file_name
from storage.facts import Act, DecisionState, MandateKind, MinutesState, OfferState

from .commands import DOCUMENTS, NOW, fixed_clock

RELEASED_WAITS = tuple(wait for wait in Waiting if wait.value != "confirmation")
"""What a decision of 0.1 or 0.2 could wait for."""
NEW_CASES = ("to be confirmed", "to be approved", "reversed")
"""Not every release had these cases, so they are left out of the vocabulary."""
LANGUAGES = ("en", "cy")
DAY, LATER = date(2026, 12, 3), date(2027, 1, 14)
PARTS = ("decisions", "interests", "attendance", "acting", "to_ratify", "terms")


def read_briefs(database):
    """Return the data of each of the cluster's documents."""
    act = Act(team="T1", person="", via="terminal")

    async def read():
        store = open_store(database)
        await store.start()
        try:
            return {
                kind: await store.read(
                    documents.document,
                    documents.DocumentQuery(act=act, document=documents.Document(kind), body="cluster", owed=True),
                )
                for kind in (*DOCUMENTS, "earlier")
            }
        finally:
            await store.stop()

    with fixed_clock():
        return asyncio.run(read())


def record_vocabulary(briefs):
    """Return lines of `case | English | Welsh`, by table and column."""
    samples = {}
    for table, columns, case, brief in list_cases(briefs):
        if case in NEW_CASES:
            continue
        sheets = [find_sheet(brief, table, language) for language in LANGUAGES]
        for column in columns.split():
            values = [read_cell(sheet, column) for sheet in sheets]
            samples.setdefault(f"{table}.{column}", []).append(" | ".join((case, *values)))
    for kind in ("registers", "attendance", "log", "earlier"):
        for english, welsh in zip(*(drawn(briefs[kind], words(code)).sheets for code in LANGUAGES), strict=True):
            samples[f"{kind}: {english.key}"] = list(_describe_sheet(english, welsh, with_rows=kind == "earlier"))
    samples["titles"] = [_in_both(case, lambda w, b=brief: drawn(b, w).title) for case, brief in _list_books(briefs)]
    samples["file names"] = [_in_both(case, lambda w, b=b: file_name(b, w, "x")) for case, b in _list_files(briefs)]
    return samples


def find_sheet(brief, table, language):
    return next((sheet for sheet in drawn(brief, words(language)).sheets if sheet.key == table), None)


def read_cell(sheet, column):
    """Return a column's value in the first row. `about`, `name` and `title` are those of the sheet."""
    if sheet is None:
        return "(no such sheet)"
    if column in ("about", "title", "sheet"):
        return {"about": sheet.said, "title": sheet.title, "sheet": sheet.name}[column]
    value = sheet.rows[0][[known.key for known in sheet.columns].index(column)]
    return "(empty)" if value is None else str(value)


def _in_both(case, render):
    return " | ".join((case, *(render(words(language)) for language in LANGUAGES)))


def _describe_sheet(english, welsh, *, with_rows):
    yield f"(sheet) | {english.name} | {welsh.name}"
    yield f"(title) | {english.title} | {welsh.title}"
    yield f"(about) | {english.said} | {welsh.said}"
    if english.chart:
        yield f"(chart) | {english.chart.title}: {english.chart.about} | {welsh.chart.title}: {welsh.chart.about}"
    for first, second in zip(english.columns, welsh.columns, strict=True):
        yield f"{first.key} | {first.heading} | {second.heading}"
    for number, rows in enumerate(zip(english.rows, welsh.rows, strict=True) if with_rows else (), 1):
        yield " | ".join((f"(row {number})", *("; ".join(map(str, row)) for row in rows)))


def list_cases(briefs):
    """Yield a table, the columns of interest, the name of a case, and a document whose first row is that case."""
    registers, log = briefs["registers"].about, briefs["log"].about
    nothing = replace(registers, earlier=(), names={**registers.names, "U": "Ann Lee"}, **dict.fromkeys(PARTS))
    for table, columns, case, changes in (
        *_vary_decisions(registers), *_vary_interests(registers), *_vary_attendance(briefs["attendance"].about),
        *_vary_acting(registers), *((part.replace("_", "-"), "about", "empty", {part: ()}) for part in PARTS),
    ):  # fmt: skip
        yield table, columns, case, replace(briefs["registers"], about=replace(nothing, **changes))
    for table, columns, case, changes in (*_vary_log(log, _make_line(registers)), *_vary_totals(log)):
        yield table, columns, case, replace(briefs["log"], about=replace(log, **changes))


def _make_line(registers):
    """Return the line of a decision that was carried between meetings, and is final."""
    line = next(line for line in registers.decisions if line.decision.ref == "cluster-2026-1")
    decision = replace(line.decision, title="Buy a scanner", channel=Channel.REMOTE, amount_pence=50_000, reason="")
    counts = {"votes_for": 9, "needed": 7, "present": 12}
    outcome = replace(line.outcome, result=Result.CARRIED, waiting_for=frozenset(), findings=(), **counts)
    return replace(line, decision=decision, outcome=outcome, agreed=False, signature=None, ratification=None)


def _decide(line, **changes):
    return replace(line, decision=replace(line.decision, **changes))


def _end(line, **changes):
    return replace(line, outcome=replace(line.outcome, **changes))


def _list_standings(line):
    dispute = Dispute(seats=("gp",), stands=False)
    declined = SimpleNamespace(signed=False, person="U", at=NOW)
    unfinished = replace(line, outcome=None)
    yield "open", _decide(unfinished, state=DecisionState.OPEN)
    yield "withdrawn", _decide(unfinished, state=DecisionState.WITHDRAWN)
    yield "corrected", _decide(unfinished, state=DecisionState.WITHDRAWN, corrected_as="cluster-2026-2")
    yield "replaced", replace(line, again="cluster-2026-2")
    yield "disputed and replaced", replace(line, dispute=dispute, again="cluster-2026-2")
    yield "disputed and overtaken", replace(line, dispute=replace(dispute, overtaken=True))
    for result in Result:
        yield result.value, _end(line, result=result)
        yield f"{result} and disputed", replace(_end(line, result=result), dispute=dispute)
    yield "to be confirmed", _end(line, waiting_for=frozenset(Waiting).difference(RELEASED_WAITS))
    yield "to be approved", replace(line, conditions=replace(line.conditions, needs_approval=True))
    for waits in (*combinations(RELEASED_WAITS, 1), *combinations(RELEASED_WAITS, 2), RELEASED_WAITS):
        waiting = _end(line, waiting_for=frozenset(waits))
        yield f"waits for {', '.join(waits)}", waiting
        if waits in ((Waiting.SIGNATURE,), (Waiting.SIGNATURE, Waiting.RATIFICATION)):
            yield f"declined, waits for {', '.join(waits)}", replace(waiting, signature=declined)


def _list_methods(line):
    for channel in Channel:
        yield channel.value, _decide(line, channel=channel)
        yield f"{channel}, agreed", replace(_decide(line, channel=channel), agreed=True)
    urgent = _decide(line, channel=Channel.URGENT)
    yield "urgent, with a reason", _decide(urgent, reason="The offer ends.")
    yield "urgent, delegated", replace(urgent, terms=_Changed(line.terms, is_urgent_delegated=True))
    cast = Finding(code="casting-vote", clause="1", met=True, facts={})
    yield "casting vote", _end(line, findings=(cast,))


class _Changed:
    """Stands for an object, but with other values for some attributes, including computed ones."""

    def __init__(self, original, **changes):
        vars(self).update(changes, _original=original)

    def __getattr__(self, name):
        return getattr(self._original, name)


def _vary_decisions(registers):
    line = _make_line(registers)
    for case, varied in _list_standings(line):
        yield "decisions", "status" if "waits" in case else "result status", case, {"decisions": (varied,)}
    for case, varied in _list_methods(line):
        yield "decisions", "how", case, {"decisions": (varied,)}
    secret = {"decisions": (_decide(line, confidential="Staffing"),)}
    yield "decisions", "decision title", "confidential", secret
    yield "decisions", "class", "spending", {"decisions": (line,)}
    yield "decisions", "about", "a period", {"decisions": (line,), "asked": replace(registers.asked, since=DAY)}
    yield "decisions", "result status how class", "imported", {"decisions": (), "earlier": (_make_imported(),)}
    entry = replace(registers.to_ratify[0], line=line)
    for case, due, late in (("no meeting", None, False), ("ahead", LATER, False), ("late", DAY, True)):
        yield "to-ratify", "due", case, {"to_ratify": (replace(entry, due=due, late=late),)}
    for case, varied in _list_methods(line):
        yield "to-ratify", "how", case, {"to_ratify": (replace(entry, line=varied),)}


def _make_imported():
    return SimpleNamespace(ref="", decided_on=DAY, title="Buy a desk", result="As typed", amount_pence=100)


def _vary_interests(registers):
    line = type(registers.interests[0])(person="U", seats=("gp",))
    interest = SimpleNamespace(
        nature="A shop", organisation="", starts_on=None, ends_on=None, declared_at=NOW, has_declaration_date=True
    )
    lines = {
        **{kind: replace(line, interest=_Changed(interest, kind=kind, earlier=False)) for kind in KINDS},
        "imported": replace(line, interest=_Changed(interest, kind=KINDS[0], earlier=True)),
        "nothing": replace(line, nothing=True),
        "not declared": replace(line, declared=False),
        "only rulings": line,
        "withheld": replace(line, unpublished="withheld"),
        "pending": replace(line, unpublished="pending"),
    }
    for case, varied in lines.items():
        yield "interests", "kind", case, {"interests": (varied,)}
    yield "interests", "name", "unknown", {"interests": (replace(line, person="?"),)}
    made = SimpleNamespace(
        kind=KINDS[0], nature="A shop", declared_at=NOW, raised_by="", ruling=Ruling.SPEAK, in_error=None, seat=""
    )
    matter = SimpleNamespace(made=made, title="Buy a scanner", ref="cluster-2026-1", held_at=NOW, declared_at=NOW)
    matter.is_confidential = False
    matters = {
        **{ruling.value: _Changed(matter, made=_Changed(made, ruling=ruling)) for ruling in Ruling},
        "at a meeting": _Changed(matter, ref=""),
    }
    for case, ruled in matters.items():
        yield "interests", "rulings", case, {"interests": (replace(line, rulings=(ruled,)),)}
    for case, ruled in (("a matter", matter), ("asked", _Changed(matter, made=_Changed(made, raised_by="V")))):
        varied = replace(line, rulings=(ruled,), on_matter=ruled)
        yield "interests", "kind interest rulings", case, {"interests": (varied,)}
    for readers in type(registers.asked.readers):
        changes = {"interests": (line,), "asked": replace(registers.asked, readers=readers)}
        yield "interests", "about", readers.value, changes


def _vary_attendance(registers):
    line = registers.attendance[0]
    for came in Came:
        varied = replace(line, by_meeting=((DAY, came),))
        yield "attendance-grid", "meeting_1", came.value, {"attendance": (varied,)}
    yield "attendance-grid", "seat", "left", {"attendance": (replace(line, by_meeting=((DAY, None),), has_left=True),)}


def _vary_acting(registers):
    line = replace(registers.acting[0], kind=MandateKind.PROXY, ref="", meeting=None, first=None, last=None, told=False)
    for column, case, changes in (
        *(("as who", kind.value, {"kind": kind, "person": "?"}) for kind in MandateKind),
        *(("status", state.value, {"state": state}) for state in OfferState),
        *(("instruction", choice or "free", {"told": True, "choice": choice}) for choice in (*Choice, None)),
        ("instruction", "not shown", {"choice": Choice.FOR}),
        ("for_what", "a decision", {"ref": "cluster-2026-1"}),
        ("for_what", "a meeting", {"meeting": DAY}),
        ("for_what", "a period", {"first": DAY, "last": LATER}),
        ("for_what", "until", {"last": LATER}),
        ("for_what", "always", {}),
    ):
        yield "acting", column, case, {"acting": (replace(line, **changes),)}


def _vary_log(log, line):
    entry = type(log.lines[0])(line=line)
    entry = replace(entry, pence=50_000)
    for case, varied in _list_standings(line):
        if varied.outcome and varied.outcome.result is Result.CARRIED and len(varied.outcome.waiting_for) < 2:
            yield "log", "status", case, {"lines": (replace(entry, line=varied),)}
    for case, varied in _list_methods(line):
        yield "log", "carried_by", case, {"lines": (replace(entry, line=varied),)}
    unnamed = replace(entry, line=_decide(line, amount_pence=None))
    yield "log", "status", "no amount", {"lines": (replace(unnamed, pence=0),)}
    yield "log", "status", "reversed", {"lines": (replace(entry, line=_end(line, result=Result.LOST)),)}
    yield "log", "budget", "none", {"lines": (entry,)}
    signed = replace(line, signature=SimpleNamespace(signed=True, person="?", at=NOW))
    yield "log", "signed_by", "unknown", {"lines": (replace(entry, line=signed),)}
    asked = replace(SpendingStatus(refused=True), asked_at=NOW)
    for case, changes in {
        "refused": {"refused": True, "spending": asked},
        "refused, part spent": {
            "refused": True,
            "pence": 100,
            "spending": SpendingStatus(refused=True, committed=100),
        },
        "replaced, part spent": {"replaced": True, "pence": 100, "line": replace(line, again="cluster-2026-2")},
        "replacement": {"spending": SpendingStatus(replaced_ref="cluster-2026-2", committed=100)},
    }.items():
        yield "log", "status", case, {"lines": (replace(entry, **changes),)}
    dispute = dict(_list_standings(line))["carried and disputed"]
    yield "budgets", "about", "disputed", {"lines": (replace(entry, line=dispute, budget="Fund"),)}
    yield "budgets", "about", "unbudgeted", {"lines": (entry,)}


def _vary_totals(log):
    for table, part in (("log", "lines"), ("budgets", "budgets"), ("meetings", "meetings")):
        yield table, "about", "empty", {part: ()}
    for count in (1, 2):
        yield "log", "about", f"{count} withheld", {"withheld": count}
    yield "log", "about", "imported, not shown", {"has_earlier": True}
    yield "log", "about", "imported", {"has_earlier": True, "earlier": (_make_imported(),)}
    yield "log-earlier", "sheet title about", "imported", {"has_earlier": True, "earlier": (_make_imported(),)}
    budget = log.budgets[0]
    imported = _Changed(budget, budget=_Changed(budget.budget, earlier=True), left=-100)
    yield "budgets", "budget", "imported", {"budgets": (imported,)}
    for coverage in type(budget.coverage):
        yield "budgets", "about", coverage.value, {"budgets": (_Changed(budget, coverage=coverage),)}
    meeting = type(log.meetings[0])(day=DAY, added="")
    for case, changes in {
        "no meeting": {"day": None},
        "not confirmed": {"added": None},
        "nil": {},
        "spending": {"decisions": 1},
        "added": {"added": "A grant"},
        "withheld": {"withheld": 1},
        "disputed": {"decisions": 1, "disputed": 100},
    }.items():
        yield "meetings", "note", case, {"meetings": (replace(meeting, **changes),)}
    yield "meetings", "confirmed_by", "unknown", {"meetings": (replace(meeting, by="?"),)}


def _make_confidential(brief):
    registers = brief.about
    return replace(
        brief, about=replace(registers, decisions=(_decide(_make_line(registers), confidential="Staffing"),))
    )


def _list_books(briefs):
    yield from ((kind, briefs[kind]) for kind in ("registers", "decisions", "acting", "log", "earlier"))
    yield "confidential", _make_confidential(briefs["registers"])


def _list_files(briefs):
    yield from briefs.items()
    yield "confidential registers", _make_confidential(briefs["registers"])
    minutes = briefs["minutes"]
    approved = replace(minutes.about, sitting=replace(minutes.about.sitting, minutes=MinutesState.APPROVED))
    yield "approved minutes", replace(minutes, about=approved)
    divided = replace(approved, items=tuple(_Changed(item, confidential="Staffing") for item in approved.items))
    for kind in ("agenda", "pack", "minutes", "note"):
        yield f"{kind}, Part I", replace(briefs[kind], day=minutes.day, about=divided)
    yield "minutes, Parts I and II", replace(minutes, about=divided, part_two=True)
