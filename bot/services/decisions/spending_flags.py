"""Flag a decision as spending. Any voting member can do so until the close, and the financial rules then apply."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from bot.rules.conduct.votes import open_for, put_off
from bot.rules.days.dates import DAY
from bot.rules.decision.money import find_money_class, reclassify_as_money
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Capacity, Channel
from bot.rules.terms.parts import DecisionClass, Terms
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, get_currency, parse_amount
from bot.services.checks.permissions import Role, check_permission, not_met
from bot.services.decisions.closing import JUST_AFTER
from bot.services.decisions.costs import money_named
from bot.services.decisions.reopening import tell_those_who_acted
from bot.services.decisions.starting_conditions import Tabling, could_have_started_as
from bot.services.interests.suggestions import suggest_to_contractors
from bot.services.ledger.spending import NO_BUDGET, find_report_options
from bot.services.participants.body_roles import in_charge
from bot.services.participants.decision_roles import (
    Right,
    check_alternate_authority,
    check_alternate_confirmed,
    not_in_the_room,
)
from bot.services.participants.presiding import presider
from bot.services.participants.recusals import recusals_on
from bot.services.results.facts import get_body
from bot.services.results.outcomes import list_versions
from bot.services.results.ratification_meetings import passed_by
from bot.services.results.rules_input import load_facts
from bot.services.results.status import bare
from bot.services.results.voters import list_asked
from bot.services.shared_writes.messages import announce
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.votes.statements import speaker
from bot.terms.countries import bank_holidays
from storage.facts import Act, Decision, MoneyWord
from storage.queries.inbox import service_result
from storage.transaction import Transaction

ON_RECORD = ("seat", "person", "class", "opened_as", "closes_at")
"""The keys of a spending flag's audit log entry, apart from its reason and amount."""


@dataclass(frozen=True, slots=True, kw_only=True)
class SayMoney:
    """A request to flag a decision as spending.

    `reason` describes the spending or says why it cannot be known, and `amount` is its upper limit, if known.
    """

    act: Act
    decision: str
    reason: str
    amount: str = ""
    budget: str = ""
    """The ID of the budget that pays the amount, if the form offered a choice."""


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeMoneyBack:
    """A request to remove a spending flag, from the member who raised it or, with a `reason`, from the chair."""

    act: Act
    decision: str
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class MoneySaid:
    """`decision_class` is the class that now applies. `closes_at` is an ISO instant, or "" at a meeting."""

    decision: str
    ref: str
    decision_class: str
    closes_at: str


@dataclass(frozen=True, slots=True, kw_only=True)
class MoneyBrief:
    """A decision's latest and earlier statements on spending, and the people who may remove the flag."""

    word: MoneyWord
    takes_back: frozenset[str]
    earlier: tuple[MoneyWord, ...] = ()


def money_brief(tx: Transaction, decision: Decision, presiding: str | None) -> MoneyBrief | None:
    """Return a decision's statements on whether it is spending, or None if there are none."""
    statements = tx.money_words(decision.id) if decision.money_class else ()
    if not statements:
        return None
    retractors = {statements[-1].person} | ({presiding} if presiding and may_rule(tx, decision) else set())
    takes_back = frozenset(retractors if statements[-1].commits else ())
    return MoneyBrief(word=statements[-1], takes_back=takes_back, earlier=tuple(statements[:-1]))


def say_money(tx: Transaction, command: SayMoney) -> MoneySaid | Refusal | FieldErrors:
    """Flag a decision as spending, so that the financial class applies. Existing votes count, and voters are told."""
    admitted = speaker(tx, command.decision, "money")
    if isinstance(admitted, Refusal):
        return admitted
    decision, terms, right = admitted
    kind = _check_may_flag(tx, decision, terms, right) or reclassify_as_money(
        terms, opened_as=decision.decision_class, judged_as=decision.judged_as, channel=decision.channel
    )
    if isinstance(kind, Finding):
        return refuse(tx, "money", kind, decision)
    reason, errors = clean_text(command.reason, lines=True), {}
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        errors["reason"] = problem
    amount = parse_amount(command.amount, get_currency(tx, decision.body)) if command.amount.strip() else None
    if isinstance(amount, Finding):
        errors["amount"] = amount
    if errors or isinstance(amount, Finding):
        return FieldErrors(errors=errors)
    word = _build_flag(tx, decision, right.seat, reason, commits=True, amount=amount or None)
    needed = find_reported_class(terms, decision, word)
    if needed is None or (decision.said_money and needed.least_pence <= terms.classes[decision.judged_as].least_pence):
        return FieldErrors(errors={"amount": Finding(code="amount-same-rule", met=False, reading="entry")})
    return judge_as(tx, decision, terms, needed, replace(word, budget=_read_budget(tx, decision, command)))


def _read_budget(tx: Transaction, decision: Decision, command: SayMoney) -> str | None:
    """Return the member's choice of budget, or else the preset, or None to leave it to the budgets' dates."""
    offered, preset = find_report_options(tx, get_body(tx, decision), decision)
    if command.budget in (NO_BUDGET, *(budget.id for budget in offered)):
        return command.budget
    return preset if command.amount.strip() and preset not in ("", NO_BUDGET) else None


def find_reported_cost(terms: Terms, decision: Decision, word: MoneyWord) -> int | None:
    """Return the cost that a report gives, if any. Spending that is said not to be in the plan keeps its own."""
    if not word.commits:
        return None
    is_planned = terms.classes[decision.decision_class].ratification_only
    return word.amount_pence or (decision.amount_pence if is_planned else None) or None


def find_reported_class(terms: Terms, decision: Decision, word: MoneyWord) -> DecisionClass | None:
    """Return the class that a report of spending needs, or None if the decision's own class is enough."""
    reported = find_reported_cost(terms, decision, word)
    cost = replace(decision, money_class=None, reported_pence=reported).rule_cost_pence if reported else None
    return find_money_class(terms, decision.decision_class, decision.channel, cost)


def take_money_back(tx: Transaction, command: TakeMoneyBack) -> MoneySaid | Refusal | FieldErrors:
    """Remove a spending flag and restore the original class, leaving members time to flag it again."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    terms, words = tx.terms_on(decision), tx.money_words(decision.id) if decision.said_money else ()
    presiding, is_own = presider(tx, decision, terms), bool(words) and words[-1].person == tx.act.person
    presides = presiding is not None and presiding.person == tx.act.person
    has_role = {Role.DECLARANT: is_own, Role.PRESIDING: presides}
    roles = frozenset(role for role, holds in has_role.items() if holds)
    finding = check_permission("money-end", roles, decision=decision, terms=terms, now=tx.now())
    if finding is None and not is_own and not may_rule(tx, decision):
        finding = not_met(terms, "money-stands" if words else "no-money-said", "membership")
    if finding is None and not is_own and presiding is not None:
        acting = Right(seat=presiding.seat, capacity=Capacity.ALTERNATE)
        finding = check_alternate_confirmed(tx, decision, terms, acting, presiding.person)
    if finding is not None:
        return refuse(tx, "money-end", finding, decision)
    reason = clean_text(command.reason, lines=True)
    if (problem := check_words(reason, name="reason", limit=REASON_LIMIT, required=not is_own)) is not None:
        return FieldErrors(errors={"reason": problem})

    seat = words[-1].seat if is_own or presiding is None else presiding.seat
    kind, withdrawal = (
        terms.decision_class(decision.decision_class),
        _build_flag(tx, decision, seat, reason, commits=False),
    )
    earlier = _find_earlier_report(words)
    if earlier is None or (needed := find_reported_class(terms, decision, earlier)) is None:
        return judge_as(tx, decision, terms, kind, withdrawal)
    _store_flag(tx, decision, terms, kind, withdrawal)
    return judge_as(tx, decision, terms, needed, replace(earlier, id=tx.new_id(), at=withdrawal.at + JUST_AFTER))


def _find_earlier_report(words: Sequence[MoneyWord]) -> MoneyWord | None:
    """Return another member's report of a smaller cost, which applies again once the last report is withdrawn."""
    withdrawn = {words[-1].person, *(word.person for word in words if not word.commits)}
    return next((word for word in reversed(words) if word.commits and word.person not in withdrawn), None)


def may_rule(tx: Transaction, decision: Decision) -> bool:
    """Return whether the chair may overrule a member's flag that the decision is spending.

    This is allowed only if the decision was reopened after such a flag, no version of it names a sum, and just one
    member has flagged it.
    """
    history = [decision]
    while (earlier := tx.decision(history[-1].again_of or "")) is not None:
        history.append(earlier)
    if not decision.said_money or not any(past.said_money for past in history[1:]):
        return False
    named = any(
        past.amount_pence
        or money_named(f"{past.stored_title}\n{past.text}\n{past.reason}", get_currency(tx, past.body))
        for past in history
    )
    return not named and len(frozenset().union(*(_list_flaggers(tx, past) for past in history))) == 1


def _list_flaggers(tx: Transaction, decision: Decision) -> frozenset[str]:
    """Return the people who have flagged the decision as spending and have not retracted."""
    flags = tx.money_words(decision.id)
    return frozenset(flag.person for flag in flags if flag.commits) - {
        flag.person for flag in flags if not flag.commits
    }


def _build_flag(
    tx: Transaction, decision: Decision, seat: str, words: str, *, commits: bool, amount: int | None = None
) -> MoneyWord:
    return MoneyWord(
        team=decision.team,
        id=tx.new_id(),
        decision=decision.id,
        seat=seat,
        person=tx.act.person,
        commits=commits,
        amount_pence=amount,
        words=words,
        at=tx.now(),
    )


def carry_spending(tx: Transaction, decision: Decision, tabling: Tabling | None) -> Decision:
    """Apply to a new decision a member's standing statement that the proposal involves spending, and return it."""
    terms = tx.terms_on(decision)
    earlier = [occasion for occasion in _list_earlier_occasions(tx, decision) if occasion.money_class]
    earlier = [occasion for occasion in earlier if not occasion.rescinds]
    if decision.rescinds or not earlier or not earlier[-1].said_money:
        return decision
    report = tx.money_words(earlier[-1].id)[-1]
    kind = find_reported_class(terms, decision, report)
    if kind is None:
        return decision
    word = replace(report, id=tx.new_id(), decision=decision.id, at=tx.now())
    return _store_flag(tx, decision, terms, kind, word, tabling=tabling)


def _list_earlier_occasions(tx: Transaction, decision: Decision) -> list[Decision]:
    """Return the earlier decisions on the same proposal, oldest first.

    These are all of the matter's decisions, except that each motion under an item is a proposal of its own. A motion
    is only continued by its replacement, by the same words, or as the last motion on an item that comes back.
    """
    earlier = [occasion for occasion in tx.matter_decisions(decision.matter) if occasion.id != decision.id]
    versions = {version.id for version in list_versions(tx, decision)}
    meetings = {occasion.id: tabled.meeting for occasion in earlier if (tabled := tx.tabled(occasion.id))}
    same = [occasion for occasion in earlier if occasion.id in versions or bare(occasion.text) == bare(decision.text)]
    if not meetings:
        return earlier
    if same or (decision.channel is Channel.MEETING and tx.sitting_now(decision.body) in meetings.values()):
        corrected = (occasion for occasion in earlier[-1:] if occasion.id not in meetings and occasion not in same)
        return [*same, *corrected]
    return earlier[-1:]


def judge_as(tx: Transaction, decision: Decision, terms: Terms, kind: DecisionClass, said: MoneyWord) -> MoneySaid:
    """Store a member's statement, judge the decision by this class from now on, and tell everyone."""
    judged = _store_flag(tx, decision, terms, kind, said)
    moved = {"moved": judged.closes_at != decision.closes_at, **passed_by(tx, terms, decision, judged)}
    _announce_class_change(tx, judged, terms, said, {"clause": kind.clause, **moved, "word": said.id})
    suggest_to_contractors(tx, judged, tx.now())
    closes_at = judged.closes_at.isoformat() if judged.closes_at else ""
    return MoneySaid(decision=decision.id, ref=decision.ref, decision_class=kind.id, closes_at=closes_at)


def _store_flag(
    tx: Transaction,
    decision: Decision,
    terms: Terms,
    kind: DecisionClass,
    word: MoneyWord,
    *,
    tabling: Tabling | None = None,
) -> Decision:
    """Store and log a member's statement, and return the decision with its new class and deadline."""
    closes_at, reported = _extend_deadline(terms, kind, decision, word.at), find_reported_cost(terms, decision, word)
    is_out_of_order = word.commits and not could_have_started_as(tx, decision, kind, tabling)
    changes: dict[str, Any] = {"money_class": kind.id, "closes_at": closes_at, "reported_pence": reported}
    changes["is_out_of_order"] = is_out_of_order or None
    judged = replace(decision, **changes)
    tx.update_decision(decision.id, **changes)
    tx.add(word)
    data = {**on_record(judged, word), "commits": word.commits, "amount_pence": word.amount_pence}
    data |= {"budget": word.budget} if word.budget else {}
    data |= {"out_of_order": True} if is_out_of_order else {}
    event = "slack:money:said" if word.commits else "slack:money:taken-back"
    tx.log(decision.body, event, {**data, "reason": tx.text(word.words) if word.words else None}, decision.id)
    return judged


def on_record(decision: Decision, said: MoneyWord) -> dict[str, object]:
    """Return the audit log data for a spending flag: the seat, the person, both classes and the deadline."""
    closes_at = decision.closes_at.isoformat() if decision.closes_at else None
    values = (said.seat, said.person, decision.money_class, decision.decision_class, closes_at)
    return dict(zip(ON_RECORD, values, strict=True))


def _check_may_flag(tx: Transaction, decision: Decision, terms: Terms, right: Right) -> Finding | None:
    """Return why the actor may not flag the decision as spending, or None if they may.

    They may have no vote, be ruled out or absent, lack authority as an alternate, or have had a flag removed before.
    """
    person, acting = tx.act.person, right.capacity is Capacity.ALTERNATE
    if decision.rescinds:
        return not_met(terms, "rescinding-no-spending", "membership")
    if right.seat not in terms.voters:
        return not_met(terms, "money-by-members", "membership")
    if right.seat in recusals_on(tx, decision.id).barred({right.seat: person}, acting=acting):
        return not_met(terms, "recused", "conflicts", by=right.seat)
    if (absent := not_in_the_room(tx, decision, terms, right.seat, person)) is not None:
        return absent
    own = [flag.commits for flag in tx.money_words(decision.id) if flag.person == person]
    if any(own) and not (decision.said_money and all(own)):
        return not_met(terms, "money-said-before", "membership")
    return check_alternate_authority(tx, decision, terms, right, person) or check_alternate_confirmed(
        tx, decision, terms, right, person
    )


def _extend_deadline(terms: Terms, kind: DecisionClass, decision: Decision, now: datetime) -> datetime | None:
    """Return the deadline, extended if necessary so that members get the new class's period, and at least a day."""
    if decision.closes_at is None or decision.channel is Channel.URGENT:
        return decision.closes_at
    period = open_for(terms, kind, decision.channel)
    start, holidays = max(now, decision.votes_from or now), bank_holidays(terms.holidays, now.year)
    return put_off(terms, period, decision.closes_at, start, zone=decision.zone, holidays=holidays, least=DAY)


def _announce_class_change(
    tx: Transaction, decision: Decision, terms: Terms, flag: MoneyWord, data: Mapping[str, object]
) -> None:
    """Announce a change of class, and notify the opener and everyone who has responded or has still to.

    If the deadline moves past the meeting that was to ratify the decision, also notify the body's officers.
    """
    announce(tx, "money-said", decision, data, about=flag.id)
    people = {person for _, person in list_asked(terms, load_facts(tx, decision))} | {decision.opened_by}
    people = people.union(*in_charge(tx, decision.body, terms)) if "passed" in data else people
    tell_those_who_acted(tx, "rule-changed", decision, data, besides=people, about=flag.id)
