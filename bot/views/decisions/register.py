"""The decision log: one row for each decision, newest first."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import TYPE_CHECKING

from bot.rules.parsing.currencies import STERLING
from bot.rules.parsing.motion_titles import MotionTitle, summarise_wording
from bot.services.common.redaction import redact
from bot.text import Words, own, stress, strong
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
from bot.views.components.files import as_a_file
from bot.views.decisions.funding import left_of, list_balances
from bot.views.decisions.hindrances import describe_settling
from bot.views.decisions.layout import join_facts
from bot.views.decisions.status import describe_status
from bot.views.decisions.wording import describe_withdrawn_action

if TYPE_CHECKING:
    from collections.abc import Mapping
    from datetime import datetime

    from bot.services.read_models.decision import RegisterLine
    from bot.services.record.budgets import BudgetBrief
    from storage.facts.earlier import EarlierDecision

MAX_DECISIONS, MAX_BEFORE = 20, 10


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
            else f"{ended} {_say_with_date('register-closed', line.closed_at, line.decision.zone, words)}"
        )
    if line.withdrawal is not None:
        return describe_withdrawn_action(line.withdrawal, line.decision.corrected_as, line.decision.zone, words)
    if line.decision.corrected_as:
        return words.say("card-corrected", ref=line.decision.corrected_as)
    if line.decision.current_state == "withdrawn":
        opened = _say_with_date("register-opened", line.opened_at, line.decision.zone, words)
        return f"{words.say('register-withdrawn')} {opened}"
    if line.decision.closes_at is None:
        return words.say("register-open-undated")
    return words.say("register-open", moment=words.deadline(line.decision.closes_at, line.decision.zone))


def _say_with_date(key: str, moment: datetime, zone: str, words: Words) -> str:
    return words.say(key, date=words.past(moment, zone))


def explain(line: RegisterLine, words: Words, block_id: str) -> Block:
    """Render a row with the Details button for an open decision, or "How this was decided" for any other."""
    open_still = line.decision.current_state == "open" and line.outcome is None
    action = "decision.needed" if open_still else "decision.explain"
    label = words.say("button-details" if open_still else "button-how-decided")
    about = words.say("button-about", label=label, ref=line.decision.ref)
    return actions(block_id, button(action, label, line.decision.id, about))
