"""Find the results, votes and balances that an earlier release may have got wrong, for officers to check."""

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from enum import Enum, StrEnum, auto
from functools import lru_cache

from bot.rules.engine.decide import judge_votes
from bot.rules.facts.record import THIRD_EDITION, Channel, Ruling
from bot.rules.ledger import Account, State, Version, build_ledger
from bot.rules.parsing.text import get_stored_title
from bot.rules.terms.parts import Terms
from bot.rules.terms.reading import read_terms
from bot.services.conflicts.declaring_and_ruling import get_occasion
from bot.services.ledger.spending import Commitment, find_budget, list_commitments, read_versions
from bot.services.matters.interests import get_interest_id
from bot.services.participants.batch_reads import read_decisions
from bot.services.participants.body_roles import as_written
from bot.services.participants.cover import ENDED_ON_REQUEST, is_in_force
from bot.services.participants.meeting_facts import date_decision
from bot.services.registers.registers import MAX_DECISIONS
from bot.services.registers.scope import Asked
from bot.services.results.denials import ratified_since
from bot.services.results.facts import find_spending_word
from bot.services.results.outcomes import get_closing_order, list_versions
from bot.services.results.ratification_votes import judged_there
from bot.services.results.rules_input import build_record, load_facts
from bot.services.results.status import bare, find_later_report
from storage.facts import (
    Act,
    AgendaItem,
    CastBallotFact,
    Conflict,
    Decision,
    DecisionState,
    ItemConflict,
    Mandate,
    OfferState,
    StepKind,
)
from storage.transaction import Transaction

SAME_TITLE_WITHIN = timedelta(days=366)
"""Earlier releases did not link a proposal that was typed again, so the same title within a year counts as a link."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ReleaseCheckQuery:
    act: Act
    body: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RedatedSpending:
    """A motion that an earlier release dated `entered_on`. It has no title or cost, which may be confidential."""

    ref: str
    decided_on: date
    entered_on: date
    has_changed_year: bool
    has_changed_budget: bool
    """It names no budget, so it counts towards those that ran on its date, and those are now different ones."""
    stays_in: str
    """The name of the budget that it was charged to, if that budget did not run on the day of the meeting."""


def list_redated_spending(tx: Transaction, query: ReleaseCheckQuery) -> tuple[RedatedSpending, ...]:
    body, upgraded_at = tx.body(query.body), tx.upgraded_at(query.body)
    if body is None or upgraded_at is None:
        return ()
    asked = Asked(body=body, terms=tx.terms(body.terms), now=tx.now())
    closed = tx.decisions(body=body.id, state=DecisionState.CLOSED, limit=MAX_DECISIONS)
    late = {
        decision.id: decision
        for decision in closed
        if decision.opened_at <= upgraded_at and date_decision(tx, decision) != decision.closed_at
    }
    commitments = (claim for claim in list_commitments(tx, late.values()) if claim.decision.id in late)
    commitments = (claim for claim in commitments if claim.pence or not claim.replaced)
    described = (
        _describe_redated_spending(tx, asked, replace(claim, decision=late[claim.decision.id])) for claim in commitments
    )
    return tuple(row for row in described if row.has_changed_year or row.has_changed_budget or row.stays_in)


def _describe_redated_spending(tx: Transaction, asked: Asked, commitment: Commitment) -> RedatedSpending:
    decision = commitment.decision
    decided_on, entered_on = asked.day(date_decision(tx, decision)), asked.day(decision.closed_at or asked.now)
    budgets = [budget for budget in tx.budgets(decision.body) if budget.adds_to is None]
    then, at_entry = ([row for row in budgets if row.begins <= day <= row.ends] for day in (decided_on, entered_on))
    funding = tx.funding(decision)
    named = next((budget for budget in budgets if funding is not None and budget.id == funding.budget), None)
    has_amount = bool(decision.amount_pence or ((word := find_spending_word(tx, decision)) and word.amount_pence))
    return RedatedSpending(
        ref=decision.ref,
        decided_on=decided_on,
        entered_on=entered_on,
        has_changed_year=replace(asked, since=decided_on).year != replace(asked, since=entered_on).year,
        has_changed_budget=has_amount and named is None and then != at_entry,
        stays_in=named.name if named is not None and named not in then else "",
    )


class Cause(StrEnum):
    DECLINED = "declined"
    """It was counted although the signatory had declined it."""
    UNSIGNED = "unsigned"
    """It was counted in full after a refusal to ratify, although it was never signed."""
    INCLUDED = "included"
    """What was spent before a refusal to ratify was counted on top of the next decision."""
    UNANSWERED = "unanswered"
    """Its cost was released although spending had been allowed to start."""
    UNAUTHORISED = "unauthorised"
    """A cost that was named after it closed was counted."""
    REDATED = "redated"
    """It was dated by its time of entry, and not by its meeting."""


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangedBalance:
    """It has no title or cost, which may be confidential. `budget` is a name, or "" if there is none."""

    decision: str
    ref: str
    budget: str
    cause: Cause


def list_changed_balances(tx: Transaction, query: ReleaseCheckQuery) -> tuple[ChangedBalance, ...]:
    """Return the decisions whose effect on a balance changed at the upgrade, oldest first."""
    upgraded_at = tx.upgraded_at(query.body)
    if upgraded_at is None:
        return ()
    closed = tx.decisions(body=query.body, state=DecisionState.CLOSED, limit=MAX_DECISIONS)
    earlier = {row.id: row for row in sorted(closed, key=get_closing_order) if row.opened_at <= upgraded_at}
    read_decisions(tx, earlier.values())
    causes = [(name, Cause.UNAUTHORISED) for name, row in earlier.items() if _was_counted_late(tx, row, upgraded_at)]
    for decisions in {
        versions[0].id: versions for versions in (list_versions(tx, row) for row in earlier.values())
    }.values():
        versions = {version.decision: version for version in read_versions(tx, decisions, upgraded_at)}
        for account in build_ledger([*versions.values()], upgraded_at):
            causes += _list_causes(account, versions, upgraded_at)
    redated = {row.ref for row in list_redated_spending(tx, query)}
    causes += [(name, Cause.REDATED) for name, row in earlier.items() if row.ref in redated]
    changes = [_describe_changed_balance(tx, earlier[name], cause) for name, cause in causes if name in earlier]
    return tuple(sorted(changes, key=lambda change: get_closing_order(earlier[change.decision])))


def _was_counted_late(tx: Transaction, decision: Decision, upgraded_at: datetime) -> bool:
    report = find_later_report(tx, decision)
    return report is not None and bool(report.amount_pence) and report.at <= upgraded_at


def _list_causes(
    account: Account, versions: Mapping[str, Version], upgraded_at: datetime
) -> Iterator[tuple[str, Cause]]:
    for index, line in enumerate(account.lines):
        version, later = versions[line.decision], account.lines[index + 1 :]
        spent = version.spent.pence if version.spent and version.spent.at <= upgraded_at else None
        if line.state is State.DECLINED and version.cost and not later:
            # A larger signed decision that it would replace was already counted until someone said what was spent.
            was_held = spent is None and any(
                row.state is State.IN_FORCE and row.pence >= version.cost for row in account.lines
            )
            yield from () if was_held else [(line.decision, Cause.DECLINED)]
        elif line.state is State.NOT_RATIFIED and later and (version.cost if spent is None else spent):
            yield line.decision, Cause.INCLUDED
        elif line.state is State.NOT_RATIFIED and spent is None and account.pence < (version.cost or 0):
            yield line.decision, Cause.UNSIGNED
        elif account.question and line.decision == account.last_ended and line.state is not State.NOT_RATIFIED:
            yield line.decision, Cause.UNANSWERED


def _describe_changed_balance(tx: Transaction, decision: Decision, cause: Cause) -> ChangedBalance:
    budget = tx.budget(find_budget(tx, decision) or "")
    return ChangedBalance(decision=decision.id, ref=decision.ref, budget=budget.name if budget else "", cause=cause)


class Doubt(Enum):
    RATIFIED_BY_TOO_FEW = auto()
    DEPUTY_ENDED_TIE = auto()
    MAJORITY_OF_VOTERS = auto()
    RULER_RULED_OUT = auto()
    WITHDRAWN_BY_LEAVER = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class DoubtfulResult:
    ref: str
    state: DecisionState
    doubt: Doubt
    name: str
    """The name of the person who should not have acted, or empty if the fault was in the count."""


def list_doubtful_results(tx: Transaction, query: ReleaseCheckQuery) -> tuple[DoubtfulResult, ...]:
    """List a committee's decisions that one of these faults could have changed, oldest first."""
    leavers, results = dict(_list_withdrawals_by_leavers(tx, query.body)), []
    for decision in filter(None, map(tx.decision, reversed(tx.decision_ids(query.body)))):
        doubts = [] if decision.state is DecisionState.WITHDRAWN else list(_list_doubts(tx, decision))
        if decision.id in leavers:
            doubts.append((Doubt.WITHDRAWN_BY_LEAVER, leavers[decision.id]))
        for doubt, person in dict.fromkeys(doubts):
            name = known.name if (known := tx.person(person)) else person
            results.append(DoubtfulResult(ref=decision.ref, state=decision.state, doubt=doubt, name=name))
    return tuple(results)


def _list_doubts(tx: Transaction, decision: Decision) -> Iterator[tuple[Doubt, str]]:
    if _was_ratified_by_too_few(tx, decision):
        yield Doubt.RATIFIED_BY_TOO_FEW, ""
    if _depends_on_majority_of_voters(tx, decision):
        yield Doubt.MAJORITY_OF_VOTERS, ""
    if deputy := _find_deputy_who_ended_tie(tx, decision):
        yield Doubt.DEPUTY_ENDED_TIE, deputy
    yield from ((Doubt.RULER_RULED_OUT, ruler) for ruler in _list_ruled_out_rulers(tx, decision))


def _was_ratified_by_too_few(tx: Transaction, decision: Decision) -> bool:
    answer = ratified_since(tx, decision)
    if answer is None or answer.vote is None or not (answer.ratified and answer.vote.voted):
        return False
    return not judged_there(tx, decision, replace(answer.vote, needs_majority=True), ratified=True).met


def _depends_on_majority_of_voters(tx: Transaction, decision: Decision) -> bool:
    """Return whether a cluster's majority for meetings decided this vote between them, or still could."""
    terms = tx.terms(decision.terms)
    corrected = _read_with_majority_of_members(terms) if decision.channel is Channel.REMOTE else None
    if corrected is None:
        return False
    if decision.state is DecisionState.OPEN:
        used, right = (version.decision_class(decision.judged_as).vote.condition for version in (terms, corrected))
        return used != right
    record = build_record(load_facts(tx, decision))
    return judge_votes(terms, record).result is not judge_votes(corrected, record).result


@lru_cache(maxsize=16)
def _read_with_majority_of_members(terms: Terms) -> Terms | None:
    data, fill = as_written(terms)
    is_affected = terms.id == "cluster" and fill.get("majority_of") == "votes"
    return read_terms(data, {**fill, "majority_of": "members"}) if is_affected else None


def _find_deputy_who_ended_tie(tx: Transaction, decision: Decision) -> str | None:
    """Return the deputy who gave or declined the casting vote although an office holder was free to chair."""
    kinds = (StepKind.CASTING, StepKind.CASTING_DECLINED)
    step = next((step for step in tx.steps(decision.id) if step.kind in kinds), None)
    if step is None:
        return None
    facts = load_facts(tx, decision)
    if facts.room is None or step.seat not in facts.room.sent or facts.room.there[step.seat] != step.person:
        return None
    in_person = facts.room.present(facts.holders) - facts.recused
    return None if in_person.isdisjoint(tx.terms_on(decision).may_preside) else step.person


def _list_ruled_out_rulers(tx: Transaction, decision: Decision) -> Iterator[str]:
    """Yield whoever gave a ruling that applied to the decision while they were ruled out of its matter themselves."""
    entries = tx.matter_conflicts(decision.matter)
    if not entries:
        return
    declarers = {get_interest_id(entry): entry.declared_by for entry in entries}
    history = {(entry.ruled_at, get_interest_id(entry), entry.ruled_by, entry.ruling) for entry in entries}
    given = (row for row in tx.matter_rulings(decision.matter) if row.interest in declarers)
    history |= {(row.ruled_at, row.interest, row.ruled_by, row.ruling) for row in given}
    rulings = sorted((at, interest, by, ruling) for at, interest, by, ruling in history if at and by and ruling)
    applied = {(conflict.ruled_by, conflict.declared_by) for conflict in tx.conflicts(decision.id)}
    if (answer := tx.ratification(decision.id)) is not None:
        applied |= {
            (by, declarers[interest]) for at, interest, by, _ in rulings if decision.opened_at < at <= answer.at
        }
    recusing: dict[str, bool] = {}
    for _, interest, by, ruling in rulings:
        is_ruled_out = any(recuses and declarers[own] == by for own, recuses in recusing.items())
        if is_ruled_out and by != declarers[interest] and (by, declarers[interest]) in applied:
            yield by
        recusing[interest] = ruling.recuses


def _list_withdrawals_by_leavers(tx: Transaction, body: str) -> Iterator[tuple[str, str]]:
    """Yield each (decision, person). Only the audit log says who withdrew a decision."""
    for event in tx.audit(body) if tx.decisions(body=body, state=DecisionState.WITHDRAWN, limit=1) else ():
        if event.type == "slack:decision:withdrawn":
            entry = json.loads(event.bytes)
            if _had_left(tx, body, entry["actor"]["user"], event.at):
                yield entry["data"]["decision"], entry["actor"]["user"]


def _had_left(tx: Transaction, body: str, person: str, at: datetime) -> bool:
    ends = [post.ended_at for post in tx.appointments(body) if post.person == person and post.entered_at <= at]
    if not ends or any(end is None or at <= end for end in ends):
        return False
    held = (cover for cover in tx.mandates_ever(body) if cover.person == person and is_in_force(cover, at))
    return not any(cover.given_at <= at <= (cover.ended_at or at) for cover in held)


# Find decisions in which someone voted despite an earlier ruling on the same matter.
# Up to the third edition of the counting rules, a ruling applied only to the vote or agenda item on which it was given.


@dataclass(frozen=True, slots=True, kw_only=True)
class OverlookedRuling:
    ref: str
    is_open: bool
    name: str
    """The name of the person who had been ruled out."""
    ruled_at: datetime


def list_overlooked_rulings(tx: Transaction, query: ReleaseCheckQuery) -> tuple[OverlookedRuling, ...]:
    """List a committee's decisions in which a person who had been ruled out had a vote, oldest first."""
    stored: list[Conflict | ItemConflict] = [*tx.conflicts_of(query.body), *tx.item_conflicts_of(query.body)]
    rulings = [(entry, occasion) for entry in stored if entry.ruling and (occasion := get_occasion(tx, entry))]
    overlooked = []
    for decision_id in reversed(tx.decision_ids(query.body)) if rulings else ():
        decision = tx.decision(decision_id)
        if decision is None or decision.edition > THIRD_EDITION or decision.state is DecisionState.WITHDRAWN:
            continue
        earlier = [entry for entry, occasion in rulings if _is_same_matter(decision, occasion)]
        for person, entry in _find_ruled_out(tx, decision, earlier).items():
            if entry.ruled_at is not None and _had_vote(tx, decision, entry):
                known, is_open = tx.person(person), decision.state is DecisionState.OPEN
                name = known.name if known else person
                overlooked.append(
                    OverlookedRuling(ref=decision.ref, is_open=is_open, name=name, ruled_at=entry.ruled_at)
                )
    return tuple(overlooked)


def _is_same_matter(decision: Decision, occasion: Decision | AgendaItem) -> bool:
    return occasion.id != decision.id and (
        occasion.matter == decision.matter or bare(get_stored_title(occasion.title)) == bare(decision.stored_title)
    )


def _find_ruled_out(
    tx: Transaction, decision: Decision, entries: list[Conflict | ItemConflict]
) -> dict[str, Conflict | ItemConflict]:
    """Return each person's ruling that stood when the decision opened, unless they were ruled on again for it."""
    opened = decision.opened_at
    dated = [(entry.ruled_at, entry) for entry in entries if entry.ruled_at and entry.ruled_at <= opened]
    latest = {get_interest_id(entry): (at, entry) for at, entry in sorted(dated, key=lambda pair: pair[0])}
    ruled_again = {conflict.declared_by for conflict in tx.conflicts(decision.id) if conflict.ruling} if latest else ()
    return {
        entry.declared_by: entry
        for at, entry in latest.values()
        if entry.ruling and entry.ruling.recuses and entry.declared_by not in ruled_again
        if opened - at < SAME_TITLE_WITHIN
        or (occasion := get_occasion(tx, entry)) is None
        or occasion.matter == decision.matter
    }


def _had_vote(tx: Transaction, decision: Decision, entry: Conflict | ItemConflict) -> bool:
    """Whether the person decided alone, voted, agreed or gave a proxy, or their deputy did without permission."""
    person = entry.declared_by
    if decision.channel is Channel.URGENT:
        return decision.opened_by == person
    facts = load_facts(tx, decision)
    voters = {ballot.seat: ballot.cast_by for ballot in facts.ballots} | dict(facts.count_voters)
    voters |= {seat: answer.person for seat, answer in facts.consensus.items()} if facts.consenting else {}
    voters |= facts.room.there if facts.room is not None and facts.room.agreed else {}
    others = {proxy.lodged_by for proxy in facts.proxies_in_force} | {
        vote.cast_by for vote in facts.proxy_votes if vote.live
    }
    others |= {facts.casting.person} if facts.casting else set()
    seats = () if entry.ruling is Ruling.SEND_ALTERNATE else tx.elector_seats(decision.id, person)
    by_deputy = any(seat in voters and seat in facts.acting for seat in seats)
    return by_deputy or person in {*voters.values(), *others}


class Fault(Enum):
    COVER_ENDED = auto()
    HOLDER_ABSENT = auto()


@dataclass(frozen=True, slots=True, kw_only=True)
class UnauthorisedVote:
    ref: str
    is_open: bool
    name: str
    fault: Fault


def list_unauthorised_votes(tx: Transaction, query: ReleaseCheckQuery) -> tuple[UnauthorisedVote, ...]:
    """List a committee's votes that were cast without authority, oldest decision first."""
    mandates, votes = tx.mandates_ever(query.body), []
    for decision_id in reversed(tx.decision_ids(query.body)):
        faults = dict.fromkeys(_list_former_deputies(tx, decision_id, mandates), Fault.COVER_ENDED)
        faults |= dict.fromkeys(_list_absent_holders(tx, decision_id), Fault.HOLDER_ABSENT)
        decision = tx.decision(decision_id) if faults else None
        if decision is None or decision.state is DecisionState.WITHDRAWN:
            continue
        is_open = decision.state is DecisionState.OPEN
        for person, fault in faults.items():
            name = known.name if (known := tx.person(person)) else person
            votes.append(UnauthorisedVote(ref=decision.ref, is_open=is_open, name=name, fault=fault))
    return tuple(votes)


def _list_former_deputies(tx: Transaction, decision: str, mandates: tuple[Mandate, ...]) -> Iterator[str]:
    ended = {mandate.id: mandate.ended_at for mandate in mandates if mandate.why == ENDED_ON_REQUEST}
    for nomination in tx.nominations(decision=decision) if ended else ():
        ended_at = ended.get(nomination.mandate or "")
        if ended_at is None or nomination.state is not OfferState.ACCEPTED:
            continue
        ballot = tx.live_ballot(decision, nomination.seat)
        if ballot is None or ballot.cast_by != nomination.person or ballot.cast_at <= ended_at:
            continue
        if not any(_covers(mandate, ballot) for mandate in mandates):
            yield nomination.person


def _covers(mandate: Mandate, ballot: CastBallotFact) -> bool:
    if (mandate.seat, mandate.person) != (ballot.seat, ballot.cast_by) or mandate.state is OfferState.DECLINED:
        return False
    at = ballot.cast_at
    return (
        mandate.answered_at is not None
        and mandate.answered_at <= at <= (mandate.ended_at or at)
        and is_in_force(mandate, at)
    )


def _list_absent_holders(tx: Transaction, decision: str) -> Iterator[str]:
    cast_at = {vote.proxy: vote.cast_at for vote in tx.proxy_votes(decision)}
    tabled = tx.tabled(decision) if cast_at else None
    if tabled is None:
        return
    for proxy in tx.proxies(decision):
        if proxy.id in cast_at and proxy.state is OfferState.ACCEPTED:
            present = tx.present_seats(tabled.meeting, until=cast_at[proxy.id])
            if proxy.holder_person not in present.values():
                yield proxy.holder_person
