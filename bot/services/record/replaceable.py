"""Ask which decision on its own matter a new vote or motion replaces, and read the answer."""

from __future__ import annotations

from hashlib import sha256
from typing import TYPE_CHECKING
from zoneinfo import ZoneInfo

from bot.rules.days.local_times import day_of
from bot.rules.facts.findings import OPEN_QUESTIONS, Finding, Result
from bot.rules.parsing.motion_titles import get_full_title
from bot.services.common.fields import FieldErrors
from bot.services.people.confidence import decision_told
from bot.services.people.meeting_dates import date_decision
from bot.services.record.matter_links import DIFFERENT, FIELD_PREFIX
from bot.services.record.outcomes import ended, opened_again, outcome_now
from bot.services.record.referrals import is_referred
from bot.services.record.rules_input import load_facts

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping, Sequence

    from storage.facts import Decision
    from storage.transaction import Transaction

QUESTION = "replaces."
"""Starts the question's key among a form's `same_matter` answers. The answer is a decision's ID, or `DIFFERENT`."""


def is_waiting(tx: Transaction, decision: Decision) -> bool:
    """Return whether a vote has closed, but someone's answer can still decide its result."""
    outcome = ended(tx, decision)
    if outcome is not None and outcome.result is Result.UNDETERMINED:
        outcome = outcome_now(tx, load_facts(tx, decision))  # A signature may have decided it since.
    if outcome is None or not outcome.waiting_for:
        return False
    is_undecided = outcome.result is Result.UNDETERMINED or not outcome.waiting_for.isdisjoint(OPEN_QUESTIONS)
    return is_undecided and not opened_again(tx, decision)


def name_question(about: Iterable[Decision]) -> str:
    """Return a key that depends on the decisions, so that "No" never covers one that arose after it was given."""
    ids = " ".join(sorted(decision.id for decision in about))
    return QUESTION + sha256(ids.encode()).hexdigest()[:8]


def list_answers(answers: Mapping[str, str]) -> list[str]:
    return [answer for key, answer in answers.items() if key.startswith(QUESTION)]


def find_chosen(answers: Mapping[str, str], offered: Iterable[Decision]) -> str:
    """Return the ID of the offered decision that the person said is replaced, or ""."""
    chosen = list_answers(answers)
    return next((decision.id for decision in offered if decision.id in chosen), "")


def needs_answer(answers: Mapping[str, str], about: Sequence[Decision]) -> bool:
    return bool(about) and answers.get(name_question(about)) != DIFFERENT


def _date_referral(tx: Transaction, decision: Decision) -> str:
    """Return the day (ISO) on which a decision was passed on, or "" if it is not a referral."""
    if not is_referred(tx, decision):
        return ""
    return day_of(date_decision(tx, decision), ZoneInfo(decision.zone)).isoformat()


def build_question(
    tx: Transaction, about: Iterable[Decision], offered: Sequence[Decision], later: Iterable[Decision] = ()
) -> FieldErrors:
    """Build the question that `about` give rise to. `later` were decided after the meeting that is being entered."""
    shown = [decision_told(tx, decision, tx.act.person) for decision in offered]
    titles = [str(get_full_title(decision.title)) for decision in shown]
    if len(set(titles)) < len(titles):
        titles = [decision.text or str(decision.title) for decision in shown]
    facts = {
        "ids": tuple(decision.id for decision in shown),
        "refs": tuple(decision.ref for decision in shown),
        "titles": tuple(titles),
        "later": tuple(decision.id for decision in later),
        "referred_on": tuple(_date_referral(tx, decision) for decision in offered),
    }
    question = Finding(code="replaced-unanswered", met=False, facts=facts, reading="entry")
    return FieldErrors(errors={FIELD_PREFIX + name_question(about): question})
