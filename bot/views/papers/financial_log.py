"""Build a year's financial log as a workbook, with sheets for spending decisions, budgets and meetings."""

from collections.abc import Iterator
from dataclasses import replace
from itertools import accumulate

from bot.documents.model import Book, Chart, Sheet
from bot.documents.model.sheets import Kind, Note, Value
from bot.exports import for_export
from bot.rules.facts.findings import Result, Waiting
from bot.services.registers.financial_log import Figure, FinancialLog, LogLine, MeetingLog, ReturnLine
from bot.text import Words, own, own_lines
from bot.views.components.labels import marked
from bot.views.decisions.funding import add_status, describe_coverage, describe_disputed, describe_unbudgeted, facts_of
from bot.views.papers import codes
from bot.views.papers.workbooks import (
    NAME,
    add_casting_vote,
    add_set_aside,
    book,
    days,
    describe_result,
    how,
    list_wordings,
    note_wordings,
    sheet,
    status,
    title_for_export,
)

PLAN, ADDED = 300, 1500
_ENDINGS = {codes.NOT_RATIFIED: "ended-not-ratified", codes.NOT_CARRIED: "ended-lost"}


def describe_changes(entry: ReturnLine, words: Words) -> Iterator[str]:
    """Yield a sentence for each difference between what was confirmed and what counts now."""
    words = for_export(words)
    ref, then, now = entry.line.decision.ref, entry.then, entry.now
    counted = words.money(now.pence if now else 0)
    if then is None:
        yield words.say("log-change-added", ref=ref, now=counted)
        return
    if entry.is_removed:
        yield words.say("log-change-removed", ref=ref)
    if _is_still_unconfirmed(entry, then):
        yield words.say("log-change-unconfirmed", ref=ref)
    elif now is None or (then.pence, then.cost, then.is_in_force) != (now.pence, now.cost, now.is_in_force):
        why = _explain(entry, then, words)
        key = "log-change-same-amount" if then.pence == (now.pence if now else 0) else "log-change-amount"
        yield words.say(key, ref=ref, why=why, was=words.money(then.pence), now=counted)
    if now is not None and now.pence and then.budget != now.budget:
        was, budget = (own(figure.budget, NAME) or words.say("log-change-no-budget") for figure in (then, now))
        yield words.say("log-change-budget", ref=ref, was=was, now=budget)


def _is_still_unconfirmed(entry: ReturnLine, then: Figure) -> bool:
    """A meeting's log has its results as they were entered, but the ledger waits for their confirmation."""
    line = entry.line
    is_waiting = line.outcome is not None and Waiting.CONFIRMATION in line.outcome.waiting_for
    return is_waiting and entry.now is None and not line.again and line.decision.amount_pence == then.cost


def _explain(entry: ReturnLine, then: Figure, words: Words) -> str:
    line, now = entry.line, entry.now
    if line.outcome is not None and line.outcome.result not in (Result.CARRIED, Result.UNDETERMINED):
        return describe_result(line, words)
    has_ended = line.outcome is None or bool(line.again) or (now is not None and not now.is_in_force)
    if not has_ended and line.decision.amount_pence != then.cost:
        return words.say("log-change-cost", amount=words.money(line.decision.amount_pence or 0))
    return status(line, words)


def financial_log(log: FinancialLog, words: Words) -> Book:
    """Build the financial log for a year as a workbook."""
    words = for_export(words)
    first, last = log.asked.year
    title = words.say("log-title", first=str(first.year), last=f"{last:%y}")
    sheets = (
        _build_log_sheet(log, words),
        _build_budgets_sheet(log, words),
        _build_meetings_sheet(log, words),
        *_list_earlier(log, words),
        *_list_moves(log, words),
        *list_wordings((entry.line for entry in log.lines), log.asked, words),
    )
    return book(log.asked, title, sheets, words, is_confidential=log.is_confidential)


def _build_log_sheet(log: FinancialLog, words: Words) -> Sheet:
    """Build the sheet of spending decisions with a running total.

    Decisions that still await a step are included, because their money is already committed.
    """
    totals = accumulate(entry.pence for entry in log.lines)
    intro = words.say("log-said", days=days(log.asked, words))
    if log.withheld:
        intro = f"{intro} {words.say('log-withheld', count=log.withheld)}"
    table = sheet(
        "log",
        (
            ("reference", 17, "plain"), ("decided-on", 14, "date"), ("decision", 38, "text"), ("amount", 14, "money"),
            ("total", 15, "money"), ("left-of-it", 15, "money"), ("budget", 22, "text"), ("plan-line", 18, "text"),
            ("carried-by", 26, "text"), ("signed-by", 20, "text"), ("signed-on", 14, "date"),
            ("ratified-on", 14, "date"), ("status", 24, "text"),
        ),
        (_make_row(entry, total, log, words) for entry, total in zip(log.lines, totals, strict=True)),
        log.asked,
        words,
        said=add_set_aside(intro, (entry.line for entry in log.lines), words),
        notes=(*note_wordings((entry.line.decision for entry in log.lines), words), *_note_committed(log, words)),
        codes={
            "carried_by_code": (codes.classify_method(entry.line) for entry in log.lines),
            "status_code": map(codes.classify_log_status, log.lines),
            "waiting_for": (codes.list_waits(entry.line) for entry in log.lines),
            "may_act_code": (codes.classify_permission(entry.line) for entry in log.lines),
            "set_aside_codes": (codes.list_set_aside(entry.line) for entry in log.lines),
        },
    )  # fmt: skip
    if log.lines:
        table = replace(table, guide=words.say("log-guide"))
    waiting = [] if log.lines else [words.say("log-change-unconfirmed", ref=ref) for ref in _list_unconfirmed(log)]
    intro = " ".join((intro, *waiting))
    if not log.has_earlier:
        # An empty sheet must not claim that there was none.
        return replace(table, said=intro) if log.withheld or waiting else table
    note = words.say("log-earlier-listed" if log.earlier else "log-earlier-excluded")
    return replace(table, said=f"{intro} {note}")


def _list_unconfirmed(log: FinancialLog) -> Iterator[str]:
    """Yield the references of the meetings' spending that is on no row, because it awaits a second person."""
    for meeting in log.meetings:
        yield from meeting.awaited
        for entry in meeting.lines:
            if entry.then is not None and _is_still_unconfirmed(entry, entry.then):
                yield entry.line.decision.ref


def _note_committed(log: FinancialLog, words: Words) -> Iterator[Note]:
    """Warn on a replacement's row of the money that is already committed, so that it is not paid twice.

    This repeats only what an earlier row says, so it reveals nothing about a decision that the reader can't see.
    """
    warnings: dict[str, str] = {}
    for entry in log.lines:
        spending = entry.spending
        if spending is None or not spending.needs_amount or spending.committed == 0:
            continue
        ref = entry.line.decision.ref
        if spending.committed is None:
            warning = words.say("log-committed-unknown", ref=ref)
        else:
            warning = words.say("log-committed-known", ref=ref, amount=words.money(spending.committed))
        warnings.update(dict.fromkeys(entry.followed_by, warning))
    for row, entry in enumerate(log.lines):
        if entry.line.carried and entry.line.decision.id in warnings:
            yield Note(row=row, column="status", text=warnings[entry.line.decision.id])


def _list_moves(log: FinancialLog, words: Words) -> list[Sheet]:
    """Return a sheet of the moves between budgets, if there are any."""
    columns: tuple[tuple[str, int, Kind], ...] = (
        ("reference", 17, "plain"), ("decision", 38, "text"), ("moved-from", 22, "text"), ("moved-to", 22, "text"),
        ("moved-by", 20, "text"), ("moved-on", 14, "date"), ("moved-why", 40, "text"),
    )  # fmt: skip
    rows = [
        (
            move.decision.ref,
            own(words.called(move.decision.stored_title), PLAN),
            *(own(budget.name, NAME) if budget else words.say("log-no-budget") for budget in (move.was, move.budget)),
            own(log.names.get(move.moved_by, ""), NAME) or words.say("log-officer"),
            move.on,
            own_lines(move.reason, ADDED) if log.asked.within else None,
        )
        for move in log.moves
    ]
    if not rows:
        return []
    notes = note_wordings((move.decision for move in log.moves), words)
    return [sheet("log-moves", columns, rows, log.asked, words, said=words.say("log-moves-said"), notes=notes)]


def _list_earlier(log: FinancialLog, words: Words) -> list[Sheet]:
    """Return a sheet of the imported spending decisions, if there are any."""
    columns: tuple[tuple[str, int, Kind], ...] = (
        ("reference", 17, "plain"), ("decided-on", 14, "date"), ("decision", 50, "text"), ("amount", 14, "money"),
        ("result", 30, "text"),
    )  # fmt: skip
    rows = [
        (own(row.ref) or None, row.decided_on, own(row.title), row.amount_pence, own(row.result) or None)
        for row in log.earlier
    ]
    return [sheet("log-earlier", columns, rows, log.asked, words, said=words.say("log-earlier-said"))] if rows else []


def _make_row(entry: LogLine, total: int, log: FinancialLog, words: Words) -> tuple[Value, ...]:
    line, decision, query = entry.line, entry.line.decision, log.asked
    signed = line.signature if line.signature is not None and line.signature.signed else None
    ratified = line.ratification if line.ratification is not None and line.ratification.ratified else None
    if line.conditions.is_ratification_unannounced:
        ratified = None
    status_text = _describe_status(entry, words)
    if not decision.amount_pence and not entry.refused:
        status_text = words.say("log-unnamed", status=status_text)
    return (
        decision.ref,
        query.day(line.at),
        title_for_export(line, words),
        entry.pence if decision.amount_pence or entry.pence else None,
        total,
        entry.left,
        own(entry.budget, NAME) or words.say("log-no-budget") or None,
        own(decision.plan_line, PLAN) or None,
        _describe_method(entry, words),
        own(log.names.get(signed.person, ""), NAME) or words.say("log-signatory") if signed else None,
        query.day(signed.at) if signed else None,
        query.day(line.ratified_at or ratified.at) if ratified else None,
        status_text,
    )


def _describe_status(entry: LogLine, words: Words) -> str:
    """Give a decision's status, and explain why its amount is not its full cost where that is so."""
    line, decision, spending = entry.line, entry.line.decision, entry.spending
    key = _ENDINGS.get(codes.classify_log_status(entry))
    text = words.say(key) if key else status(line, words)
    if decision.amount_pence and entry.pence != decision.amount_pence:
        text = words.say(_choose_cost_key(entry), status=text, amount=words.money(decision.amount_pence))
    return add_status(text, replace(spending, declined=False), words) if spending and spending.needs_amount else text


def _choose_cost_key(entry: LogLine) -> str:
    if entry.counts_elsewhere:
        return "log-cost-elsewhere"
    if entry.replaced:
        return "log-replaced-cost" if entry.pence else "log-replaced-nothing"
    return "log-refused-cost"


def _describe_method(entry: LogLine, words: Words) -> str:
    """Describe how a decision was carried, such as "At a meeting, by vote: 9 for, 9 needed"."""
    method, outcome = how(entry.line, words), entry.line.outcome
    if outcome is None or outcome.needed is None or not entry.line.has_figures:
        return method
    figures = words.say("log-votes", how=method, votes=outcome.votes_for, needed=outcome.needed)
    return add_casting_vote(figures, entry.line, words)


def _build_budgets_sheet(log: FinancialLog, words: Words) -> Sheet:
    budgets = log.budgets
    facts = (words.say("budgets-bar", **facts_of(balance, words)) for balance in budgets)
    about = " ".join((words.say("budgets-chart.about"), *facts))
    notes = [words.say("budgets-said", day=words.plain_day(log.asked.last)), *describe_coverage(budgets, words)]
    notes += describe_unbudgeted(sum(entry.pence for entry in log.lines if budgets and not entry.budget), words)
    notes += describe_disputed(sum(entry.disputed for entry in log.lines if entry.budget), words)
    return sheet(
        "budgets",
        (
            ("budget", 26, "text"), ("source", 28, "text"), ("begins", 13, "date"), ("ends", 13, "date"),
            ("given", 14, "money"), ("decided", 14, "money"), ("left", 14, "money"),
        ),
        (
            (
                marked(own(balance.budget.name, NAME), balance.budget.earlier, words),
                own(balance.budget.source, NAME) or None, balance.budget.begins, balance.budget.ends,
                balance.amount, balance.decided, balance.left,
            )
            for balance in budgets
        ),
        log.asked,
        words,
        said=" ".join(notes),
        chart=Chart(title=words.say("budgets-chart"), about=about, label="budget", values=("decided", "left")),
    )  # fmt: skip


def _build_meetings_sheet(log: FinancialLog, words: Words) -> Sheet:
    description = words.say("meetings-said")
    has_unconfirmed = any(meeting.day and not meeting.on for meeting in log.meetings)
    if has_unconfirmed and not log.asked.terms.meetings.closing.financial_log:
        description += f" {words.say('meetings-no-confirmation')}"
    return sheet(
        "meetings",
        (
            ("meeting", 15, "date"), ("decisions", 13, "count"), ("amount", 15, "money"), ("confirmed-by", 24, "text"),
            ("confirmed-on", 16, "date"), ("note", 40, "text"),
        ),
        (
            (
                meeting.day, meeting.decisions, meeting.pence,
                (own(log.names.get(meeting.by, ""), NAME) or words.say("log-secretariat")) if meeting.by else None,
                meeting.on, _describe_meeting(meeting, words),
            )
            for meeting in log.meetings
        ),
        log.asked,
        words,
        said=description,
        codes={"note_code": map(codes.classify_note, log.meetings)},
    )  # fmt: skip


def _describe_meeting(meeting: MeetingLog, words: Words) -> str | None:
    """Return the note for a meeting's row. A nil return is stated, because auditors look for it."""
    code = codes.classify_note(meeting)
    note = words.say(f"log-{code}", said=own_lines(meeting.added or "", ADDED)) if code else ""
    withheld = words.say("log-withheld", count=meeting.withheld) if meeting.withheld else ""
    other_years = words.say("log-other-years", amount=words.money(meeting.other_years)) if meeting.other_years else ""
    earlier = words.listing(meeting.listed_earlier) if meeting.listed_earlier else ""
    later = [sentence for entry in meeting.lines for sentence in describe_changes(entry, words)]
    later += [words.say("log-change-unconfirmed", ref=ref) for ref in meeting.awaited]
    later += [words.say("log-listed-earlier", refs=earlier)] if earlier else []
    if meeting.stopped:
        later.append(
            words.say("log-stopped" if meeting.day else "log-stopped-heard", refs=words.listing(meeting.stopped))
        )
    parts = (*describe_disputed(meeting.disputed, words), other_years, withheld)
    if later and note:
        note = words.say("full-stop", sentence=note.removesuffix("."))
    # Typed text comes last, so that nothing else can be taken for part of it.
    parts += (*later, note) if meeting.added else (note, *later)
    return " ".join(filter(None, parts)) or None
