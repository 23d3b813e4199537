"""The decision log with its search fields and paging, as a modal and as the answer to a command."""

from __future__ import annotations

import json
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.services.read_models.decision_log import Search
from bot.text import Words, own
from bot.views.components import form
from bot.views.components.blocks import Block, Message, actions, button, context
from bot.views.decisions.layout import join_facts
from bot.views.decisions.register import register
from storage.facts.decision_search import LogOutcome

if TYPE_CHECKING:
    from collections.abc import Sequence

    from bot.services.read_models.decision_log import DecisionLog
    from bot.services.record.budgets import BudgetBrief

MAX_WORDS = 100
ANY = "any"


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
