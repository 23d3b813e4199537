"""Three checks on money that need no model of the rules. The reference model, explorer and simulation all use them.

The books balance: every commitment is in one budget or is listed as having none, and every screen and document gives
a reader the same sums. Spending is earned: a screen allows it only where the stored facts do. And it never
starts on the acts of one person alone, except by a chair's action.
"""

import csv
import io
import json
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date, timedelta
from decimal import Decimal
from itertools import accumulate

from bot.documents.model.sheets import Book
from bot.documents.writers import tables
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel
from bot.services.briefs.decision_for_reader import brief_of
from bot.services.briefs.papers import report
from bot.services.decisions.budgets import BudgetsQuery, budgets_shown
from bot.services.ledger.budgets import budgets_of
from bot.services.registers.financial_log import FinancialLog, financial_log
from bot.services.registers.scope import Asked
from bot.services.results.disputes import is_disputed
from bot.services.results.outcomes import find_rescinded, get_closing_order, list_versions, outcome_now
from bot.services.results.rules_input import load_facts
from bot.text.words import words
from bot.views.decisions.result import result
from bot.views.papers.financial_log import financial_log as render_log
from storage.facts import Body, Decision, DecisionState
from storage.facts.record_corrections import RecordCorrection
from storage.facts.stating import CONSENSUS_ANSWERS
from storage.transaction import Transaction

CAN_START = "Spending can start"
CARRIED = ("Carried and final", "Carried on ", "Chair’s action taken", "not yet final")
"""Under these headlines, a result with a cost allows spending unless it says otherwise."""
ENGLISH = words("en")
NO_BUDGET = "No budget"
Pair = tuple[str, object, object]
"""A topic, and two figures that must be equal."""


def list_closed(tx: Transaction, body: Body) -> tuple[Decision, ...]:
    return tx.decisions(body.id, DecisionState.CLOSED, limit=1000)


def allows_spending(tx: Transaction, decision: Decision) -> bool:
    """Read a closed decision's result message, as someone who wants to spend the money would."""
    brief = brief_of(tx, decision, None, tx.now())
    text = json.dumps(result(brief, ENGLISH).blocks, ensure_ascii=False)
    is_carried = any(headline in text for headline in CARRIED) and "Do not " not in text
    return CAN_START in text or (is_carried and bool(brief.amount_pence))


def check_spending(tx: Transaction, body: Body) -> list[str]:
    """Report each result that allows spending which was not earned, or which rests on one person alone."""
    problems = []
    for decision in list_closed(tx, body):
        if reason := find_bar_to_spending(tx, decision):
            problem = f"spending is not earned: {reason}"
        else:
            problem = "spending starts on one person's acts" if _is_one_persons_act(tx, decision) else ""
        if problem and allows_spending(tx, decision):
            problems.append(f"{problem} ({decision.ref})")
    return problems


def _is_one_persons_act(tx: Transaction, decision: Decision) -> bool:
    """Return whether only one person voted, recorded, closed, confirmed or signed. A recorded vote is its recorder's."""
    if tx.terms_on(decision).channels[decision.channel].alone:
        return False  # The other bars cover whatever more the terms ask of a chair's action.
    recorders = {vote.ballot: vote.recorded_by for vote in tx.recorded_votes(decision.id)}
    people = {recorders.get(ballot.id, ballot.cast_by) for ballot in tx.ballots(decision.id)}
    people |= {said.person for said in tx.statements(decision.id) if said.kind in CONSENSUS_ANSWERS}
    people |= {step.person for step in tx.steps(decision.id)}
    people |= {count.recorded_by} if (count := tx.unnamed_count(decision.id)) else set()
    people |= {signature.person} if (signature := tx.signature(decision.id)) else set()
    closes = (json.loads(event.bytes) for event in tx.entries_of(decision.body, "slack:vote:closed"))
    people |= {event["actor"]["user"] for event in closes if event["data"].get("decision") == decision.id}
    if decision.channel is not Channel.MEETING:
        people.add(decision.opened_by)
    if decision.correction and (correction := tx.get(RecordCorrection, decision.correction)):
        people |= {correction.author, *correction.agreed_by.split()}
    return len(people - {""}) < 2


def find_bar_to_spending(tx: Transaction, decision: Decision) -> str:
    """Say why nothing may be spent on a decision, or return "". It reads the count and stored facts, not the ledger."""
    classes = tx.terms_on(decision).classes
    rule = classes[decision.money_class or decision.decision_class]
    signature, ratification = tx.signature(decision.id), tx.ratification(decision.id)
    later = [other for other in list_versions(tx, decision) if get_closing_order(other) > get_closing_order(decision)]
    if decision.channel is not Channel.URGENT:  # Chair's action, and so its rescission, never ends a vote.
        later = [other for other in later if (find_rescinded(tx, other) or other).channel is not Channel.URGENT]
    bars = {
        "not carried, or to be confirmed": _get_result(tx, decision) is not Result.CARRIED or decision.hold,
        "not decided as spending": not rule.financial and any(other.financial for other in classes.values()),
        "not signed": rule.needs_signature and not (signature.signed if signature else _has_veto_lapsed(tx, decision)),
        "disputed": is_disputed(tx, decision),
        "not ratified": ratification and not ratification.ratified and not ratification.waits,
        "withdrawn": decision.withdrawn_at,
        "a rescission": decision.rescinds,
        "replaced or rescinded": any(_took_effect(tx, other) for other in later),
    }
    return next((reason for reason, applies in bars.items() if applies), "")


def _has_veto_lapsed(tx: Transaction, decision: Decision) -> bool:
    """Where a signatory has only a veto with a time limit, silence for that long allows the spending."""
    rule = tx.terms_on(decision).signature
    if rule is None or not (rule.veto and rule.within_days and decision.unopposed_at and decision.closed_at):
        return False
    return decision.unopposed_at - decision.closed_at >= timedelta(days=rule.within_days)


def _get_result(tx: Transaction, decision: Decision) -> Result | None:
    outcome = outcome_now(tx, load_facts(tx, decision))
    return outcome and outcome.result


def _took_effect(tx: Transaction, decision: Decision) -> bool:
    """A declined decision replaced nothing, so rescinding it ends nothing else either."""
    subject = find_rescinded(tx, decision) or decision
    return _get_result(tx, decision) in (Result.CARRIED, Result.NOT_RATIFIED) and not _is_declined(tx, subject)


def _is_declined(tx: Transaction, decision: Decision) -> bool:
    signature = tx.signature(decision.id)
    return signature is not None and not signature.signed


def read_logs(tx: Transaction, body: Body, reader: str) -> list[FinancialLog]:
    """Build the financial log of each year that has a decision or a budget, earliest first."""
    days = [tx.now(), *(decision.opened_at for decision in list_closed(tx, body))]
    days += [budget.begins for budget in tx.budgets(body.id)]
    years = sorted({day.year - (day.month < 4) for day in days})
    return [financial_log(tx, _ask(tx, body, reader, date(year, 4, 1))) for year in years]


def _ask(tx: Transaction, body: Body, reader: str, since: date | None) -> Asked:
    return Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), reader=reader, since=since)


def _render_log(tx: Transaction, body: Body, reader: str, since: date | None) -> Book:
    return render_log(financial_log(tx, _ask(tx, body, reader, since)), ENGLISH)


def read_rows(log: Book, sheet: str) -> list[dict]:
    return json.loads(tables.exact(log))["sheets"][sheet]["rows"]


def check_books(tx: Transaction, body: Body, reader: str) -> list[str]:
    """Report each sum that differs between two of the places in which this reader is shown it."""
    built = read_logs(tx, body, reader)
    logs = [render_log(log, ENGLISH) for log in built]
    pairs = [*_pair_budgets(tx, body, reader, logs), *_pair_cards(tx, body, reader, logs)]
    rows = {
        sheet: [row["amount"] or 0 for log in logs for row in read_rows(log, sheet)] for sheet in ("log", "meetings")
    }
    pairs.append(("the log and the meetings' returns", sum(rows["log"]), sum(rows["meetings"]) + _sum_changes(built)))
    pairs += [pair for log in logs for pair in _pair_exports(log)]
    return [f"the books differ: {topic} ({first} and {second})" for topic, first, second in pairs if first != second]


def _sum_changes(logs: list[FinancialLog]) -> int:
    """Return what counts today under the decisions in the meetings' returns, less what those returns give for them."""
    entries = [entry for log in logs for meeting in log.meetings for entry in meeting.lines]
    today = {entry.line.decision.id: entry.now.pence for entry in entries if entry.now}
    return sum(today.values()) - sum(entry.then.pence for entry in entries if entry.then)


def _pair_budgets(tx: Transaction, body: Body, reader: str, logs: list[Book]) -> Iterator[Pair]:
    rows = [row for log in logs for row in read_rows(log, "log") if row["amount"]]
    yield (
        "logged in two years",
        [],
        [ref for ref, times in Counter(row["reference"] for row in rows).items() if times > 1],
    )
    logged = _add_up((row["budget"], row["amount"]) for row in rows)
    unbudgeted = logged.pop(NO_BUDGET, 0)
    for page in budgets_shown(tx, BudgetsQuery(act=replace(tx.act, person=reader), body=body.id)):
        used = ((brief.budget.name, row.amount_pence) for brief in page.budgets for row in brief.used)
        yield "the log and the budgets page", logged, _add_up(used)
        if any(brief.budget.begins <= tx.now().date() <= brief.budget.ends for brief in page.budgets):
            yield "more in no budget on the page than in the log", max(page.unbudgeted, unbudgeted), unbudgeted
        shown = {(brief.budget.name, brief.amount, brief.decided, brief.left) for brief in page.budgets}
        for row in read_rows(_render_log(tx, body, reader, None), "budgets"):
            figures = (row["budget"], row["given"], row["decided"], row["left"])
            yield "the log's budgets and the page", figures, figures if figures in shown else shown
    if draft := report(tx, _ask(tx, body, reader, None), ""):  # It is for outsiders, so it counts nothing confidential.
        public = {brief.budget.id: (brief.decided, brief.left) for brief in budgets_of(tx, body)}
        for brief in draft.budgets:
            yield "the report and the budgets", (brief.decided, brief.left), public[brief.budget.id]


def _pair_cards(tx: Transaction, body: Body, reader: str, logs: list[Book]) -> Iterator[Pair]:
    rows = {row["reference"]: row for log in logs for row in read_rows(log, "log")}
    for decision in list_closed(tx, body):
        if decision.confidential is None and not find_bar_to_spending(tx, decision):
            card, row = brief_of(tx, decision, reader, tx.now()), rows.get(decision.ref, {})
            if not card.amount_pence:
                continue
            budget = (card.funding and card.funding.name) or NO_BUDGET
            yield "the budget on the card and in the log", budget, row.get("budget")
            cost, counted = card.amount_pence, row.get("amount") or 0
            yield "less in the log than on the card", max(cost, counted), counted


def _pair_exports(log: Book) -> Iterator[Pair]:
    rows = read_rows(log, "log")
    amounts = [row["amount"] or 0 for row in rows]
    yield "the log's running total", list(accumulate(amounts)), [row["total"] for row in rows]
    column = list(rows[0]).index("amount") if rows else 0
    lines = list(csv.reader(io.StringIO(tables.sheet(log.sheets[0]).decode("utf-8-sig"))))[1:]
    yield "JSON and CSV", amounts, [int(Decimal(line[column] or 0) * 100) for line in lines]


def _add_up(amounts: Iterable[tuple[str, int | None]]) -> dict[str, int]:
    sums: Counter[str] = Counter()
    for name, pence in amounts:
        sums[name] += pence or 0
    return dict(+sums)
