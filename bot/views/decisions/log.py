"""The decision log, newest first, with its search fields and paging."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.rules.parsing.money import STERLING
from bot.rules.parsing.text import MotionTitle, summarise_wording
from bot.services.briefs.decision import RegisterLine
from bot.services.briefs.search import DecisionLog, Search
from bot.services.checks.visibility import redact
from bot.services.ledger.budgets import BudgetBrief
from bot.text import Words, own, stress, strong
from bot.views.components import form
from bot.views.components.blocks import (
    TEXT_IN_MESSAGE,
    Block,
    Message,
    actions,
    button,
    context,
    fitted,
    header,
    message,
    section,
    top_text,
    weight,
)
from bot.views.components.documents import as_a_file
from bot.views.decisions.funding import left_of, list_balances
from bot.views.decisions.layout import join_facts
from bot.views.decisions.status import describe_settling, describe_status
from bot.views.decisions.wording import describe_withdrawn_action
from storage.facts.decision_search import LogOutcome
from storage.facts.earlier import EarlierDecision

MAX_DECISIONS, MAX_BEFORE = 20, 10

MAX_WORDS = 100
ANY = "any"


def register(
    lines: Sequence[RegisterLine],
    words: Words,
    sought: str = "",
    budgets: Sequence[BudgetBrief] = (),
    earlier: Sequence[EarlierDecision] = (),
    *,
    controls: Sequence[Block] = (),
    is_filtered: bool = False,
    is_partial: bool = False,
    currencies: Mapping[str, str] | None = None,
) -> Message:
    """Render the decision log, with a details button for each entry and the budget balances at the end.

    `sought` is the search text. `earlier` holds decisions from before the committee used Quorate. `controls` go
    below the entries. `is_partial` means that the entries match only some of the words. `currencies` has
    the currency of each committee in `earlier`.
    """
    title = words.say("register-found", sought=own(sought, 60)) if sought else words.say("title-page-decisions")
    if not lines and not earlier:
        nothing = words.say("register-none-found" if sought or is_filtered else "register-empty")
        return message([title, nothing], [header(title), section(nothing), *controls])
    before = _list_earlier(earlier, currencies or {}, words)
    bodies = {line.body.id for line in lines} | {decision.body for decision in earlier}
    closing_lines, closing = _render_closing(bodies, budgets, before, controls, words)
    caveat = [words.say("register-closest")] if is_partial else []
    reserved = [header(title), *map(section, caveat), context(words.say("register-more", count=len(lines))), *closing]
    rows = [_render_row(line, words) for line in lines[:MAX_DECISIONS]]
    rows = fitted(rows, MAX_DECISIONS, TEXT_IN_MESSAGE - sum(map(weight, reserved)), "")
    overflow = [words.say("register-more", count=len(lines) - len(rows))] if len(lines) > len(rows) else []
    entries = [_summarise(line, words) for line in lines[: len(rows)]]
    blocks = [header(title), *map(section, caveat), *rows, *map(context, overflow), *closing]
    return Message(top_text([title, *caveat, *entries, *overflow, *closing_lines]), blocks)


def _summarise(line: RegisterLine, words: Words) -> str:
    """Write a decision's line in the notification, which has only the reference and state of a confidential one."""
    if line.decision.confidential is None:
        return entry(line, words)
    return words.say(
        "colon", label=line.decision.ref, said=state(replace(line, conditions=redact(line.conditions)), words)
    )


def _render_closing(
    bodies: set[str],
    budgets: Sequence[BudgetBrief],
    before: Sequence[str],
    controls: Sequence[Block],
    words: Words,
) -> tuple[list[str], list[Block]]:
    """Return the plain lines and the blocks below the rows: earlier decisions, budgets and the download."""
    texts: list[str] = []
    blocks: list[Block] = []
    if before:
        label = words.say("status-before")
        texts += [label, *before]
        blocks += [section(strong(label), *before)]
    blocks += controls
    if left := list_balances(budgets, words):
        # A notification never has a balance from which a confidential cost could be worked out.
        texts += left_of((brief for brief in budgets if all(used.confidential is None for used in brief.used)), words)
        read = button("budgets.show", words.say("title-page-budgets"), "all")
        blocks += [section(strong(words.say("column-budget")), *left, accessory=read)]
    blocks.append(as_a_file("decisions", next(iter(bodies)) if len(bodies) == 1 else "", words))
    return texts, blocks


def _render_row(line: RegisterLine, words: Words) -> Block:
    words = words.in_currency(line.currency)
    item = own(line.decision.title.stored, 80) if isinstance(line.decision.title, MotionTitle) else ""
    facts = join_facts(item, words.money(line.amount_pence) if line.amount_pence else "", line.decision.ref)
    (details,) = explain(line, words, "explain")["elements"]
    wording = summarise_wording(own(words.called(line.decision.text)), line.decision.title)
    return section(
        strong(words.called(own(line.decision.title, 150))), wording, state(line, words), facts, accessory=details
    )


def _list_earlier(earlier: Sequence[EarlierDecision], currencies: Mapping[str, str], words: Words) -> list[str]:
    """List the newest decisions from before Quorate, as they were entered."""
    lines = []
    for decision in earlier[:MAX_BEFORE]:
        words = words.in_currency(currencies.get(decision.body, STERLING))
        facts = {"title": own(f"{decision.ref} {decision.title}".strip(), 150), "day": words.past(decision.decided_on)}
        result = own(decision.result, 100)
        described = words.say("register-before-line" if result else "register-before-plain", result=result, **facts)
        lines.append(join_facts(described, words.money(decision.amount_pence) if decision.amount_pence else ""))
    omitted = len(earlier) - MAX_BEFORE
    return [*lines, words.say("register-more", count=omitted)] if omitted > 0 else lines


def entry(line: RegisterLine, words: Words) -> str:
    """Describe a decision in one line, with its reference, title, type, cost and state."""
    words = words.in_currency(line.currency)
    facts = {
        "ref": stress(line.decision.ref),
        "title": own(line.decision.title, 150),
        "class": own(line.class_title, 60),
        "state": state(line, words),
    }
    if not line.amount_pence:
        return words.say("register-line", **facts)
    return words.say("register-line-money", amount=words.money(line.amount_pence), **facts)


def state(line: RegisterLine, words: Words) -> str:
    """Describe a log entry's state: its deadline if open, or else how and when it ended and what it awaits."""
    if line.outcome is not None:
        ended = " ".join((describe_status(line.status, words), *describe_settling(line.status, line.dispute, words)))
        return (
            ended
            if line.closed_at is None
            else f"{ended} {words.say('register-closed', date=words.past(line.closed_at, line.decision.zone))}"
        )
    if line.withdrawal is not None:
        return describe_withdrawn_action(line.withdrawal, line.decision.corrected_as, line.decision.zone, words)
    if line.decision.corrected_as:
        return words.say("card-corrected", ref=line.decision.corrected_as)
    if line.decision.current_state == "withdrawn":
        opened = words.say("register-opened", date=words.past(line.opened_at, line.decision.zone))
        return f"{words.say('register-withdrawn')} {opened}"
    if line.decision.closes_at is None:
        return words.say("register-open-undated")
    return words.say("register-open", moment=words.deadline(line.decision.closes_at, line.decision.zone))


def explain(line: RegisterLine, words: Words, block_id: str) -> Block:
    """Render a row with the Details button for an open decision, or "How this was decided" for any other."""
    open_still = line.decision.current_state == "open" and line.outcome is None
    action = "decision.needed" if open_still else "decision.explain"
    label = words.say("button-details" if open_still else "button-how-decided")
    about = words.say("button-about", label=label, ref=line.decision.ref)
    return actions(block_id, button(action, label, line.decision.id, about))


def encode_search(search: Search) -> str:
    values = [search.body, search.words[:MAX_WORDS], search.outcome, search.year, search.after]
    return json.dumps(values)


def decode_search(value: str) -> Search:
    body, typed, outcome, year, after = json.loads(value)
    return Search(body=body, words=typed, outcome=outcome and LogOutcome(outcome), year=year, after=after)


def render_message(log: DecisionLog, budgets: Sequence[BudgetBrief], words: Words) -> Message:
    """Render the answer to the command. Its buttons open the log as a modal."""
    controls = [
        *_explain_date(log, words),
        actions("search", _render_search_button(log, words), *_list_page_buttons(log, words)),
    ]
    sought = log.search.words.strip()
    return register(
        log.lines,
        words,
        sought,
        budgets,
        log.earlier,
        controls=controls,
        is_partial=log.is_partial,
        currencies=log.currencies,
    )


def render_modal(log: DecisionLog, words: Words) -> Block:
    """Render a page of the log. In Slack the fields are above it, and on the web page they are behind a button."""
    paging = _list_page_buttons(log, words)
    controls = [actions("paging", *paging)] if paging else []
    found = register(
        log.lines,
        words,
        earlier=log.earlier,
        controls=controls,
        is_filtered=log.search.is_filtered,
        is_partial=log.is_partial,
        currencies=log.currencies,
    )
    rows = [*_explain_date(log, words), *found.blocks[1:]]
    if not words.is_away:
        return render_form(log, words, rows)
    search, typed = log.search, own(log.search.words.strip(), MAX_WORDS)
    sought = words.say("register-found", sought=typed) if typed else ""
    outcome = words.say(f"log-outcome-{search.outcome}") if search.outcome else ""
    heading = join_facts(_name_committee(log), sought, outcome, str(search.year or ""))
    blocks = [*([context(heading)] if heading else []), actions("search", _render_search_button(log, words)), *rows]
    return form.modal("page.decisions", words.say("title-page-decisions"), blocks, close=words.say("close-page"))


def render_form(log: DecisionLog, words: Words, rows: Sequence[Block] = ()) -> Block:
    search = log.search
    outcomes = [(str(outcome), words.say(f"log-outcome-{outcome}")) for outcome in (ANY, *LogOutcome)]
    years = [(ANY, words.say("log-year-any")), *((str(year), str(year)) for year in log.years)]
    blocks = [
        *([context(name)] if (name := _name_committee(log)) else []),
        form.typed(form.question("words", "log-words", words, optional=True), entered=search.words, most=MAX_WORDS),
        form.chosen(form.question("outcome", "log-outcome", words), outcomes, entered=str(search.outcome or ANY)),
        form.chosen(form.question("year", "log-year", words), years, entered=str(search.year or ANY)),
        *rows,
    ]
    title, close, submit = (words.say(key) for key in ("title-page-decisions", "close-page", "button-log-search"))
    return form.modal("decisions.search", title, blocks, close=close, submit=submit, about=search.body)


def _explain_date(log: DecisionLog, words: Words) -> list[Block]:
    return [context(words.say("log-date-unread", typed=own(log.unread_date, MAX_WORDS)))] if log.unread_date else []


def _name_committee(log: DecisionLog) -> str:
    return own(log.body.name, MAX_WORDS) if log.body and log.search.body else ""


def _render_search_button(log: DecisionLog, words: Words) -> Block:
    return button("decisions.search", words.say("button-log-search"), encode_search(replace(log.search, after="")))


def _list_page_buttons(log: DecisionLog, words: Words) -> list[Block]:
    buttons = []
    if log.search.after:
        newest = encode_search(replace(log.search, after=""))
        buttons.append(button("decisions.newest", words.say("button-log-newest"), newest))
    if log.has_more:
        last = log.earlier[-1] if log.earlier else log.lines[-1].decision
        older = encode_search(replace(log.search, after=last.id))
        buttons.append(button("decisions.older", words.say("button-log-older"), older))
    return buttons
