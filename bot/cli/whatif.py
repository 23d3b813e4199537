"""`quorate whatif`: show how a decision would end with different votes or recusals. Read-only."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TextIO

from bot.cases.form import Case, DecisionCase
from bot.cases.outcomes import outcome_of
from bot.cases.outcomes import record_of as record_of_case
from bot.cli.database import COULD_NOT
from bot.cli.explained import NoSuchCaseError, outcome_lines, pick
from bot.cli.options import prints_command_errors
from bot.cli.records import ask_one
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Outcome
from bot.rules.facts.problems import near
from bot.rules.facts.record import Ballot, Capacity, Choice, Record
from bot.rules.terms.parts import Terms
from bot.services.record.rules_input import build_record, load_facts
from bot.terms.strict_yaml import ReadingError
from bot.text import Words, words
from bot.text.naming import numbered_title_of
from storage.facts import Act, DecisionState
from storage.transaction import Transaction

SHOWN = 0
Judge = Callable[[Terms, Record], Outcome]
NONE = "none"
"""The choice that removes a seat's ballot."""


class UnclearError(ValueError):
    """The requested changes are invalid. The message is shown to the user."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Changes:
    """Hypothetical changes to a vote.

    `ballots` maps a seat to its choice, or to None to remove its ballot. `conflicts` has extra seats to recuse. With
    `alone`, all other ballots are dropped.
    """

    ballots: Mapping[str, Choice | None]
    conflicts: frozenset[str] = frozenset()
    alone: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class WhatIfQuery:
    """A query for one stored decision. `decision` is its ID or reference."""

    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Stored:
    """A decision loaded from the database. If `secret`, neither its ballots nor any result from them may be shown."""

    ref: str
    terms: Terms
    record: Record
    secret: bool


def read_changes(ballots: Iterable[str], conflicts: Iterable[str], *, alone: bool = False) -> Changes:
    """Parse ballots such as "lead=for,gp=none" and recusals such as "gp,ahp". Raises UnclearError if invalid."""
    choices: dict[str, Choice | None] = {}
    for word in _split_commas(ballots):
        seat, equals, choice = (part.strip() for part in word.partition("="))
        known = (*Choice, NONE)
        if not equals or choice not in known:
            guess = near(choice, known) if equals else ""
            facts = {"word": word[:100], "choices": words().listing(known, of_choices=True)}
            raise UnclearError(words().say("whatif-unclear-near" if guess else "whatif-unclear", near=guess, **facts))
        if seat in choices:
            raise UnclearError(words().say("whatif-twice", seat=seat[:100]))
        choices[seat] = None if choice == NONE else Choice(choice)
    return Changes(ballots=choices, conflicts=frozenset(_split_commas(conflicts)), alone=alone)


def whatif_case(file: Path, which: str, changes: Changes, *, out: TextIO, err: TextIO) -> int:
    """Run `quorate whatif FILE CASE`: print how a test case would end with these changes.

    Return 0, or 2 if the file, case or seat does not exist.
    """
    try:
        picked = pick(file, which)
        record = _build_case_record(picked.case, picked.terms)
        lines = list(_render_report(picked.terms, record, changes, words(), judge=outcome_of))
    except ReadingError as error:
        print(*error.lines(), sep="\n", file=err)
        return COULD_NOT
    except (NoSuchCaseError, UnclearError) as error:
        print(error, file=err)
        return COULD_NOT
    print(words().say("case-heading", name=picked.case.name, number=picked.number), *lines, sep="\n", file=out)
    return SHOWN


@prints_command_errors
def whatif_decision(decision: str, changes: Changes, *, database: str, out: TextIO, err: TextIO, team: str = "") -> int:
    """Run `quorate whatif DECISION`: print how a stored decision would end with these changes.

    Return 0, or 2 if the decision or seat does not exist, or if its votes are secret.
    """
    match = ask_one(database, stored, lambda act: WhatIfQuery(act=act, decision=decision), decision=decision, team=team)
    if match.secret and not changes.alone:
        print(words().say("whatif-secret", ref=match.ref), file=err)
        return COULD_NOT
    try:
        lines = list(_render_report(match.terms, match.record, changes, words(), secret=match.secret))
    except UnclearError as error:
        print(error, file=err)
        return COULD_NOT
    print(words().say("whatif-heading", ref=match.ref), *lines, sep="\n", file=out)
    return SHOWN


def stored(tx: Transaction, query: WhatIfQuery) -> Stored | None:
    """Load a decision with its frozen terms and recorded facts. Return None if it does not exist.

    Ballots and proxies are left out while they are secret: until the vote closes, or for good if the terms never show
    how anyone voted.
    """
    decision = tx.decision(query.decision) or tx.decision_by_ref(query.decision)
    if decision is None:
        return None
    facts = load_facts(tx, decision)
    terms = tx.terms_on(decision)
    secret = decision.state is not DecisionState.CLOSED or terms.ballots.shown == "never"
    record = build_record(replace(facts, ballots=(), proxies=()) if secret else facts, at_close=True)
    return Stored(ref=decision.ref, terms=terms, record=record, secret=secret)


def changed(terms: Terms, record: Record, changes: Changes) -> Record:
    """Return the record with the hypothetical changes applied. Raises UnclearError for an unknown seat."""
    for name in (*changes.ballots, *sorted(changes.conflicts)):
        if name not in terms.places:
            guess = near(name, sorted(terms.places))
            key = "whatif-no-seat-near" if guess else "whatif-no-seat"
            raise UnclearError(words().say(key, seat=name[:100], body=terms.title, near=guess))
    acting = {alternate.seat for alternate in record.alternates}
    unchanged = (
        () if changes.alone else tuple(ballot for ballot in record.ballots if ballot.seat not in changes.ballots)
    )
    added = tuple(
        Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if seat in acting else Capacity.SELF)
        for seat, choice in changes.ballots.items()
        if choice is not None
    )
    return replace(
        record,
        ballots=(*unchanged, *added),
        unnamed=None if changes.alone else record.unnamed,
        proxies=() if changes.alone else record.proxies,
        unreasoned=record.unreasoned.difference(changes.ballots),
        recused=record.recused | changes.conflicts,
        objections=None if changes.ballots or changes.alone else record.objections,
    )


def _build_case_record(case: Case, terms: Terms) -> Record:
    if not isinstance(case, DecisionCase):
        raise UnclearError(words().say("whatif-no-decision", name=case.name))
    return record_of_case(case, terms)


def _split_commas(arguments: Iterable[str]) -> Iterator[str]:
    return (part.strip() for argument in arguments for part in argument.split(",") if part.strip())


def _render_report(
    terms: Terms, record: Record, changes: Changes, wording: Words, *, secret: bool = False, judge: Judge = decide
) -> Iterator[str]:
    supposed = changed(terms, record, changes)
    if not secret:
        yield wording.say("whatif-as-it-is", result=wording.result(judge(terms, record)))
    yield wording.say("whatif-alone" if changes.alone else "whatif-if")
    for seat, choice in changes.ballots.items():
        spoken = wording.say("whatif-no-ballot") if choice is None else wording.say(f"choice-{choice}")
        yield f"  - {wording.say('colon', label=numbered_title_of(terms, seat), said=spoken)}"
    if changes.conflicts:
        seats = wording.listing(numbered_title_of(terms, seat) for seat in sorted(changes.conflicts))
        yield f"  - {wording.say('whatif-recused', seats=seats)}"
    yield from outcome_lines(terms, judge(terms, supposed), wording)
