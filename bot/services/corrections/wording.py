"""Draft a correction to a motion's wording, type or cost. It has the same checks as when the motion was put."""

from __future__ import annotations

from dataclasses import dataclass, replace
from itertools import takewhile
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.services.common.currency import with_own_currency
from bot.services.common.fields import TEXT_LIMIT, TITLE_LIMIT, check_words, clean_text, parse_amount
from bot.services.common.refusals import refuse_unknown
from bot.services.corrections.checks import UNCHANGED
from bot.services.corrections.drafts import load_for_correction, store_draft
from bot.services.corrections.options import list_business
from bot.services.decisions.amounts import MONEY, NONE, SOME, Before, class_and_amount, find_cost_doubt, lacks_cost
from bot.services.decisions.cost_rule import choose_class
from bot.services.decisions.form import collect_earlier_text
from bot.services.decisions.funding import budget_named
from bot.services.decisions.proposal import OpenDecision
from bot.services.meetings.tabling import name_after_item, out_of_order
from bot.services.people.meeting_dates import date_decision
from storage.facts import Decision, SittingState
from storage.facts.record_corrections import HowDecided, WordingChange

if TYPE_CHECKING:
    from bot.services.common.fields import FieldErrors
    from bot.services.corrections.drafts import Drafted
    from bot.services.corrections.options import Business
    from bot.services.people.meeting_facts import MeetingFacts
    from storage.facts import Act
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DraftWording:
    """The form as it was submitted. `money` is as in `OpenDecision`."""

    act: Act
    decision: str
    title: str
    text: str
    decision_class: str
    amount: str = ""
    budget: str = ""
    money: str = ""


def draft_wording(tx: Transaction, command: DraftWording) -> Drafted | Refusal | FieldErrors:
    tabled = tx.tabled(command.decision)
    meeting = load_for_correction(tx, tabled.meeting if tabled else "")
    if isinstance(meeting, Refusal):
        return meeting
    listed = (row for row in list_business(tx, meeting, tx.act.person) if row.decision.id == command.decision)
    business = next(listed, None)
    if business is None or business.has_own_votes:
        return refuse_unknown("correction-own-votes")
    errors: dict[str, Finding] = {}
    change = _read_form(tx, meeting, business, command, errors)
    motion = business.decision
    names = ("text", "decision_class", "amount_pence", "lacks_cost")
    is_same = change.title == motion.stored_title and all(
        getattr(change, name) == getattr(motion, name) for name in names
    )
    if not errors and is_same:
        errors["text"] = Finding(code=UNCHANGED, met=False, reading="entry")
    return store_draft(tx, meeting, change, errors)


def _read_form(
    tx: Transaction, meeting: MeetingFacts, business: Business, command: DraftWording, errors: dict[str, Finding]
) -> WordingChange:
    motion, text = business.decision, clean_text(command.text, lines=True)
    title = _choose_title(tx, motion, clean_text(command.title))
    for name, words, limit in (("title", title, TITLE_LIMIT), ("text", text, TEXT_LIMIT)):
        if (error := check_words(words, name=name, limit=limit)) is not None:
            errors[name] = error
    if motion.rescinds:  # Its type is that of the decision that it rescinds, and it has no cost.
        kind = motion.decision_class
        return WordingChange(decision=motion.id, title=title, text=text, decision_class=kind, amount_pence=None)
    terms = with_own_currency(tx, motion.body, tx.terms(motion.terms))
    form = OpenDecision(
        act=command.act,
        body=motion.body,
        title=title,
        text=text,
        decision_class=command.decision_class,
        channel=Channel.MEETING,
        can_ask=False,
        amount=command.amount,
        budget=command.budget,
        plan_line=motion.plan_line,
        money=command.money or _recall_answer(motion, text, command.amount, terms.currency),
        agreed=business.how is HowDecided.AGREED,
    )
    before = _read_context(tx, meeting, motion, form)
    pence = class_and_amount(terms, form, before, errors)
    if "plan_line" in errors:  # The form has no field for it, and it is put right by choosing another type.
        errors["class"] = errors.pop("plan_line")
    kind = choose_class(terms, command.decision_class, pence, motion.replaced_pence)
    if MONEY not in errors and "class" not in errors and kind != motion.decision_class:
        errors |= _check_new_class(tx, meeting, business, kind)
    budget = "" if motion.amount_pence else budget_named(tx, meeting.body, form, pence, date_decision(tx, motion))
    errors |= {"budget": budget} if isinstance(budget, Finding) else {}
    confirmed_by, named = _find_cost_answer(motion, form, before, pence, terms.currency)
    return WordingChange(
        decision=motion.id,
        title=title,
        text=text,
        decision_class=kind,
        amount_pence=pence if pence or motion.amount_pence or lacks_cost(form) else motion.amount_pence,
        budget=budget if isinstance(budget, str) else "",
        cost_confirmed_by=confirmed_by,
        named_pence=named,
        lacks_cost=lacks_cost(form) or None,
    )


def _read_context(tx: Transaction, meeting: MeetingFacts, motion: Decision, form: OpenDecision) -> Before:
    """No one checks a slip, so it is asked about a sum in the item or the previous motion, as a new motion is."""
    tabled = tx.tabled(motion.id)
    item = tx.item(tabled.item) if tabled else None
    if item is None or meeting.sitting.state is not SittingState.SITTING:
        return Before(words="")
    earlier = takewhile(lambda other: other.id != motion.id, tx.matter_decisions(motion.matter))
    previous = [other.id for other in earlier if other.channel is Channel.MEETING or other.id == item.decision]
    after = motion.again_of or next(reversed(previous), "")
    return collect_earlier_text(tx, meeting.body, replace(form, under=f"{item.title}\n{item.words}", after=after))


def _choose_title(tx: Transaction, motion: Decision, typed: str) -> str:
    """Return the title to store. Without one of its own, a motion is stored under its item's name."""
    if not motion.own_title and typed in ("", motion.title):
        return motion.stored_title
    tabled = tx.tabled(motion.id)
    item = tx.item(tabled.item) if tabled else None
    return typed or (name_after_item(item) if item else "")


def _recall_answer(motion: Decision, text: str, amount: str, currency: str) -> str:
    """Return the answer that was given about the cost, if the text and the cost are still the same."""
    if text != motion.text or (parse_amount(amount, currency) if amount.strip() else 0) != motion.amount_pence:
        return ""
    return NONE if not motion.amount_pence else SOME if motion.cost_confirmed_by else ""


def _find_cost_answer(
    motion: Decision, form: OpenDecision, before: Before, pence: int | None, currency: str
) -> tuple[str | None, int | None]:
    """Return who confirms the corrected cost and the amount that the text names, or neither if it names no other."""
    if lacks_cost(form):
        return None, None
    doubt = find_cost_doubt(form, before, pence, currency)
    is_same = (pence or 0) == (motion.amount_pence or 0) and (doubt is None or doubt.pence == motion.named_pence)
    if is_same and motion.cost_confirmed_by and (doubt is not None or form.text == motion.text):
        return motion.cost_confirmed_by, motion.named_pence
    return (form.act.person, doubt.pence) if doubt else (None, None)


def _check_new_class(tx: Transaction, meeting: MeetingFacts, business: Business, name: str) -> dict[str, Finding]:
    """A type can need a special meeting or notice. One that a member's report of spending has set is kept."""
    motion, tabled = business.decision, tx.tabled(business.decision.id)
    item = tx.item(tabled.item) if tabled else None
    if item is None or motion.money_class is not None or tx.terms(motion.terms).classes[name].needs_plan_line:
        return {"class": Finding(code="correction-not-listed", met=False, reading="entry")}
    problems = out_of_order(tx, meeting, item, name, ("",))
    return {"class": problems.errors["class"]} if problems and "class" in problems.errors else {}
