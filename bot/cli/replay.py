"""`quorate replay`: recount a committee's past decisions under draft terms and list the differences. Read-only."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import TextIO

from bot.cli.database import COULD_NOT
from bot.cli.explained import reason
from bot.cli.options import prints_command_errors
from bot.cli.records import ask_one
from bot.rules.engine.decide import decide
from bot.rules.facts.findings import Outcome
from bot.rules.facts.record import Record
from bot.rules.terms.parts import Terms
from bot.services.record.rules_input import build_record, load_facts
from bot.terms.reading import read_terms_document, terms_of
from bot.terms.strict_yaml import Document, ReadingError
from bot.text import Words, words
from bot.text.clean import one_line
from storage.facts import Act, DecisionState
from storage.transaction import Transaction

SAME, DIFFERENT = 0, 1
ALL = 1_000_000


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
    print(*_render_report(draft, record, changed, words()), sep="\n", file=out)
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


def _render_report(draft: Terms, body: History, changes: tuple[Difference, ...], wording: Words) -> Iterator[str]:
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
