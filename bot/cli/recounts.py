"""`quorate replay` and `quorate whatif`: recount decisions under draft terms or with other votes. Both only read."""

from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import TextIO

from bot.cli.database import COULD_NOT
from bot.cli.explained import NoSuchCaseError, outcome_lines, pick, reason
from bot.cli.options import prints_command_errors
from bot.cli.records import ask_one
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Outcome
from bot.rules.facts.problems import near
from bot.rules.facts.record import Ballot, Capacity, Choice, Record
from bot.rules.terms.parts import Terms
from bot.services.results.rules_input import build_record, load_facts
from bot.terms.cases.answers import outcome_of
from bot.terms.cases.answers import record_of as record_of_case
from bot.terms.cases.form import Case, DecisionCase
from bot.terms.reading import read_terms_document, terms_of
from bot.terms.strict_yaml import Document, ReadingError
from bot.text import Words, words
from bot.text.marks import one_line
from bot.text.naming import numbered_title_of
from storage.facts import Act, DecisionState
from storage.transaction import Transaction

SAME, DIFFERENT = 0, 1
ALL = 1_000_000

SHOWN = 0
Judge = Callable[[Terms, Record], Outcome]
NONE = "none"
"""The choice that removes a seat's ballot."""


@dataclass(frozen=True, slots=True, kw_only=True)
class PastQuery:
    """A query for a committee's past decisions. `body` is its key or ID."""

    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class Past:
    """A closed decision: the facts given to the rules when it closed, and the outcome that was announced."""

    ref: str
    title: str
    record: Record
    announced: Outcome


@dataclass(frozen=True, slots=True, kw_only=True)
class History:
    """A committee's current terms and its closed decisions, oldest first.

    `secret` counts the decisions left out because their votes are secret. A crafted draft could reveal those votes.
    """

    terms: Terms
    past: tuple[Past, ...]
    secret: int = 0
    earlier: int = 0
    """The number of decisions imported from before Quorate, which are not recounted."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Difference:
    """A past decision's outcome under the draft.

    If the draft cannot decide it, `drafted` is None and `why` says why.
    """

    past: Past
    drafted: Outcome | None
    why: str = ""


@prints_command_errors
def replay(
    terms: str, fill: Iterable[str], body: str, *, database: str, out: TextIO, err: TextIO, team: str = ""
) -> int:
    """Run `quorate replay`: recount past decisions under draft terms, and print the differences.

    Return 0 if there are none, 1 if there are, or 2 if the draft or the committee cannot be loaded.
    """
    record = ask_one(database, history, lambda act: PastQuery(act=act, body=body), body=body, team=team)
    try:
        draft = drafted(read_terms_document(terms), record.terms, _parse_fill(fill))
    except ReadingError as error:
        print(*error.lines(), sep="\n", file=err)
        return COULD_NOT
    changed = tuple(differences(draft, record.past))
    print(*_render_replay(draft, record, changed, words()), sep="\n", file=out)
    return DIFFERENT if changed else SAME


def history(tx: Transaction, query: PastQuery) -> History | None:
    """Return a committee's current terms and closed decisions, or None if there is no such committee."""
    body = tx.body_by_key(query.body) or tx.body(query.body)
    if body is None:
        return None
    closed = tx.decisions(body=body.id, state=DecisionState.CLOSED, limit=ALL)
    shown = [decision for decision in closed if tx.terms_on(decision).ballots.shown != "never"]
    past = tuple(
        Past(
            ref=decision.ref,
            title=decision.title,
            record=build_record(load_facts(tx, decision), at_close=True),
            announced=decision.outcome,
        )
        for decision in reversed(shown)
        if decision.outcome is not None
    )
    earlier = len(tx.earlier_decisions(body.id))
    return History(terms=tx.terms(body.terms), past=past, secret=len(closed) - len(shown), earlier=earlier)


def drafted(document: Document, in_force: Terms, fill: Mapping[str, object]) -> Terms:
    """Load draft terms and fill in their blanks.

    A blank takes its value from `fill`, or else the value that the draft proposes, or else the one in force. Raises
    ReadingError if the draft or a value is invalid.
    """
    bare = terms_of(document)
    kinds = {blank.name: blank.kind for blank in bare.blanks}
    confirming = {blank.name for blank in bare.blanks if blank.proposed is not None}
    current = {name: value for name, value in in_force.fill.items() if name in kinds and name not in confirming}
    filled = {**current, **{name: value for name, value in fill.items() if name not in confirming}}
    proposed = {blank.name: blank.proposed for blank in terms_of(document, filled).blanks if blank.proposed is not None}
    return terms_of(document, {**filled, **proposed, **fill})


def differences(draft: Terms, past: Iterable[Past]) -> Iterator[Difference]:
    """Yield each past decision whose result, pending step or counts would differ under the draft."""
    for decision in past:
        try:
            outcome = decide(draft, decision.record, decision.record.closes_at)
        except ValueError as error:
            yield Difference(past=decision, drafted=None, why=str(error))
            continue
        if _get_compared_fields(outcome) != _get_compared_fields(decision.announced):
            yield Difference(past=decision, drafted=outcome)


def _get_compared_fields(outcome: Outcome) -> Mapping[str, object]:
    """Return the parts of an outcome that are compared, keyed by the names used in the report."""
    return {
        "result": outcome.result,
        "waiting": outcome.waiting_for,
        "quorum": outcome.quorum,
        "present": outcome.present,
        "needed": outcome.needed,
        "base": outcome.base,
        "for": outcome.votes_for,
        "against": outcome.votes_against,
    }


def _parse_fill(arguments: Iterable[str]) -> dict[str, object]:
    """Parse arguments such as "quorum=7" into values for blanks. Whole numbers become ints."""
    pairs = ((name.strip(), value.strip()) for name, _, value in (argument.partition("=") for argument in arguments))
    return {name: int(value) if value.isascii() and value.isdigit() else value for name, value in pairs}


def _render_replay(draft: Terms, body: History, changes: tuple[Difference, ...], wording: Words) -> Iterator[str]:
    yield wording.say("replay-heading", title=draft.title, source=draft.source)
    if draft.open_blanks:
        yield wording.say("replay-blanks", blanks=wording.listing(blank.name for blank in draft.open_blanks))
    for difference in changes:
        yield ""
        yield wording.say("heading", ref=difference.past.ref, title=one_line(difference.past.title))
        yield from (f"  - {line}" for line in _describe_difference(draft, difference, wording))
    yield ""
    yield wording.say("replay-summary", count=len(body.past), differ=len(changes))
    if body.secret:
        yield wording.say("replay-secret", count=body.secret)
    if body.earlier:
        yield wording.say("verified-before", count=body.earlier)


def _describe_difference(draft: Terms, difference: Difference, wording: Words) -> Iterator[str]:
    if difference.drafted is None:
        yield wording.say("replay-cannot", result=wording.result(difference.past.announced), why=difference.why)
        return
    then, now = _get_compared_fields(difference.past.announced), _get_compared_fields(difference.drafted)
    if (then["result"], then["waiting"]) != (now["result"], now["waiting"]):
        yield wording.say(
            "replay-result", then=wording.result(difference.past.announced), now=wording.result(difference.drafted)
        )
    for name in ("quorum", "present", "needed", "base", "for", "against"):
        if then[name] != now[name]:
            yield wording.say(
                f"replay-{name}", then=_format_number(then[name], wording), now=_format_number(now[name], wording)
            )
    yield from (reason(draft, finding, wording) for finding in difference.drafted.findings if finding.met is False)


def _format_number(value: object, wording: Words) -> str:
    return wording.say("replay-none") if value is None else str(value)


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
        lines = list(_render_whatif(picked.terms, record, changes, words(), judge=outcome_of))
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
        lines = list(_render_whatif(match.terms, match.record, changes, words(), secret=match.secret))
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


def _render_whatif(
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
