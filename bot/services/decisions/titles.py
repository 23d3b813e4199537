"""Correct the title of a decision made between meetings. What was frozen, and the votes on it, stay as they are."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.parsing.currencies import STERLING
from bot.rules.parsing.motion_titles import get_full_title
from bot.services.common.currency import get_currency
from bot.services.common.fields import TITLE_LIMIT, FieldErrors, check_words, clean_text
from bot.services.common.permissions import check_permission
from bot.services.common.refusals import refuse, refuse_unknown
from bot.services.decisions.amounts import money_named, pounds_named
from bot.services.people.on_decision import offices
from bot.services.record.rules_input import load_facts
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.common.roles import Role
    from bot.services.record.facts import DecisionFacts
    from storage.facts import Decision
    from storage.transaction import Transaction

RETITLED = "slack:decision:retitled"
_SCALED = re.compile(r"\b\d+(?:\.\d+)?[km]\b", re.IGNORECASE)
_NUMBER = re.compile(r"\d(?:[,.]?\d){2,}")
_YEAR = re.compile(r"(?:19|20)\d\d")


@dataclass(frozen=True, slots=True, kw_only=True)
class EditTitle:
    act: Act
    decision: str
    title: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class TitleEdited:
    decision: str
    ref: str


def edit_title(tx: Transaction, command: EditTitle) -> TitleEdited | Refusal | FieldErrors:
    """Give a decision a new title, and refresh the messages that show it."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, person = tx.terms_on(decision), command.act.person
    finding = check_title_editable(tx, load_facts(tx, decision), terms, offices(tx, decision, terms, person), person)
    if finding is not None:
        return refuse(tx, "title", finding, decision)
    title = clean_text(command.title)
    if (error := check_new_title(decision, title, get_currency(tx, decision.body))) is not None:
        return FieldErrors(errors={"title": error})
    if title != decision.title:
        tx.update_decision(decision.id, title_history="\n".join((*decision.titles, title)))
        tx.log(decision.body, RETITLED, {"ref": decision.ref, "title": tx.text(title)}, decision=decision.id)
    return TitleEdited(decision=decision.id, ref=decision.ref)


def check_new_title(decision: Decision, title: str, currency: str = STERLING) -> Finding | None:
    if (error := check_words(title, name="title", limit=TITLE_LIMIT)) is not None:
        return error
    is_same_cost = _list_amounts(title, currency) == _list_amounts(get_full_title(decision.title), currency)
    return None if is_same_cost else Finding(code="title-changes-amount", met=False, reading="entry")


def check_title_editable(
    tx: Transaction, facts: DecisionFacts, terms: Terms, roles: frozenset[Role], person: str
) -> Finding | None:
    """Return the reason why this person can't edit the title now, or None if they can."""
    decision = facts.decision
    if (finding := check_permission("title", roles, decision=decision, terms=terms, now=tx.now())) is not None:
        return finding
    if decision.channel is Channel.MEETING:
        return Finding(code="title-of-motion", met=False, reading="state")
    if person in facts.ruled.people or person in facts.unruled.people:
        return Finding(code="title-with-interest", met=False, reading="state")
    return Finding(code="title-minuted", met=False, reading="state") if _is_minuted(tx, decision) else None


def _is_minuted(tx: Transaction, decision: Decision) -> bool:
    """Return whether minutes that could name the decision, under an item or in their financial log, are approved."""
    if decision.closed_at is None:
        return False
    meetings = [meeting.id for meeting in tx.meetings(decision.body, after=decision.closed_at)]
    meetings += [item.meeting for item in tx.matter_items(decision.matter) if item.decision == decision.id]
    return any(sitting is not None and sitting.has_approved_minutes for sitting in map(tx.sitting, meetings))


def _list_amounts(title: str, currency: str) -> list[int | str]:
    """List the sums in a title, then any other number that could be read as one: 50k, or three digits and no year."""
    amounts: list[int | str] = []
    while written := money_named(title, currency):
        amounts.append(pounds_named(written, currency).get(written, written.casefold()))
        title = title.replace(written, " ", 1)
    numbers = (*_NUMBER.findall(title), *_SCALED.findall(title))
    return [*amounts, *(number for number in numbers if not _YEAR.fullmatch(number))]
