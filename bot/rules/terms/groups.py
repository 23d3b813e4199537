"""Checks what terms give to some members alone: votes on a class of decisions, a casting vote, the chair."""

from __future__ import annotations

from collections.abc import Iterator

from bot.rules.facts.problems import Path, Problem
from bot.rules.schema.form import TermsForm
from bot.rules.schema.rule_slots import WhoForm
from bot.rules.terms.checking_rules import who_problems


def group_problems(form: TermsForm) -> Iterator[Problem]:
    """Names that these terms do not have, and groups of organisations' votes that are no organisations."""
    for index, kind in enumerate(form.classes):
        yield from who_problems(form, ("classes", index, "voters"), kind.voters)
    yield from who_problems(form, ("tie", "who"), form.tie.who)
    if form.meetings.chair_absent is not None:
        yield from who_problems(form, ("meetings", "chair_absent", "who"), form.meetings.chair_absent.who)
    if form.ballots.unit == "organisation" and form.tie.who is not None and _of_seats(form.tie.who):
        yield Problem(_TIE, "votes are organisations' here, so only organisations can narrow them")


_TIE: Path = ("tie", "who")


def _of_seats(who: WhoForm) -> bool:
    return bool(who.votes is not None or who.office or who.classes or who.seats)
