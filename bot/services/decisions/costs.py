"""Read a proposal's cost, ask about other sums in its text, and choose the type of decision that it needs.

A replacement needs the type for the larger of the two costs. Spending is put to one vote at a time, so that the same
proposal cannot be carried and counted twice.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache
from itertools import takewhile

from bot.rules.decision.money import find_money_class
from bot.rules.facts.findings import Finding, Result
from bot.rules.facts.record import Channel
from bot.rules.parsing.money import (
    COMMON_CODE,
    COMMON_WORD,
    SIGN,
    STERLING,
    Unclear,
    format_sum,
    get_marks,
    names_other_currency,
    sum_typed,
)
from bot.rules.parsing.numbers import SCALES, WORDS
from bot.rules.terms.bands import at_cost, find_class_for_cost
from bot.rules.terms.parts import DecisionClass, Terms
from bot.services.checks.fields import clean_text, parse_amount
from bot.services.decisions.form_data import Draft, OpenDecision
from bot.services.results.disputes import is_in_force
from bot.services.results.facts import is_spending
from bot.services.results.outcomes import (
    can_replace,
    ended,
    find_rescinded,
    is_being_written_up,
    list_versions,
    opened_again,
    will_be_in_force,
)
from bot.services.results.status import bare, with_cost
from storage.facts import AgendaItem, Decision, DecisionState
from storage.transaction import Transaction

MONEY = "money"
"""The form field that asks about a decision's cost. It is shown only when that is in doubt."""
NONE, SOME = "none", "some"
"""Its answers: there is no spending, or there is and the cost entered is right."""
NOT_STATED = frozenset({"not stated", "not known", "unknown", "tbc", "heb ei nodi", "anhysbys"})
"""What can be typed as a motion's cost if the meeting agreed to spend without naming a sum."""
MAX_NAMED = 60

_FRACTION = r"(?:\d+ ?)?(?:[13]/[24]\b|[½¼¾])"
_FIGURE = rf"(?:{_FRACTION}|\d{{1,3}}(?: \d{{3}}){{1,3}}\b(?:\.\d\d)?|\d+(?:[,.]\d+)*)"
_START = r"\b(?<!\d[,.])"
"""A figure never starts part of the way through a run of digits and commas, so a long run is read only once."""
_SCALE = "|".join(sorted(SCALES, key=len, reverse=True))
_WORD = f"(?:{'|'.join(sorted(WORDS, key=len, reverse=True))})"
_WORDS = rf"(?:{_WORD},?[ -](?:(?:and|an?|ac) )?){{0,20}}{_WORD}"
_CODE = rf"\b(?:GBP|(?-i:{COMMON_CODE.upper()}))"
GARBLED = "garbled"
_UP_TO = re.compile(rf" ?[-–—] ?{_FIGURE} ?(?:{_SCALE})\b", re.IGNORECASE)
"""Matches the rest of a range such as £2-3k, in which £2 could mean two pounds or two thousand."""
_SMALL = re.compile(r"(?<![\d,.])\d{1,3}(?:\.\d)?$")
_SCALED_FIGURE = re.compile(rf"({_FIGURE}) ?({_SCALE})?\b", re.IGNORECASE)
_RATE = re.compile(r"0\.\d+")
"""Matches a figure below one. With fractions of a penny, it is a tariff and can't be a mistyped number of thousands."""


@cache
def _compile_money(currency: str) -> re.Pattern[str]:
    """Match a sum in this currency or in a common one."""
    marks = get_marks(currency)
    word = rf"(?:{COMMON_WORD}|EUR|USD|{marks.words})"
    sign = rf"(?:(?:{_CODE} ?)?{SIGN}|{_CODE}|{marks.signs})"
    return re.compile(
        rf"{sign} ?{_FIGURE}(?: ?(?:{_SCALE})\b)?(?: {_CODE}\b(?! ?[\d$£€]))?"
        rf"|{_START}{_FIGURE}(?: ?(?:{_SCALE}))?(?:(?: o)? ?{word}\b| ?(?:€|{marks.signs})(?! ?\d))"
        rf"|\b(?:(?:half|quarter of) an? |hanner )?{_WORDS}(?: o)?[ -]{word}\b",
        re.IGNORECASE,
    )


def money_named(text: str, currency: str = STERLING) -> str:
    """Return the first sum in cleaned text that has a currency sign or word (£5k, 2,000 pounds), or ""."""
    match = _compile_money(currency).search(text)
    return "" if match is None else match[0]


def pounds_named(text: str, currency: str = STERLING) -> dict[str, int]:
    """Map each readable sum of `currency` in cleaned text, as written, to its value in pence."""
    return {written: value for written, value in _find_sums(text, currency) if isinstance(value, int)}


def garbled(text: str, currency: str = STERLING) -> str:
    """Return the first unreadable or ambiguous sum of `currency` in cleaned text (£50.000, £2 mil), or ""."""
    return next(
        (written for written, value in _find_sums(text, currency) if value == GARBLED or isinstance(value, Unclear)), ""
    )


def _find_sums(text: str, currency: str) -> Iterator[tuple[str, int | Unclear | str]]:
    """Yield each sum as written, with its value. The value is "" for another currency or a doubtful sum."""
    position = 0
    for match in _compile_money(currency).finditer(text):
        written = match[0]
        if (rest := _UP_TO.match(text, match.end())) and _SMALL.search(written):
            position = rest.end()
            yield written + rest[0], GARBLED
        elif match.start() >= position:
            yield written, _parse_sum(written, currency)


def _parse_sum(written: str, currency: str) -> int | Unclear | str:
    if names_other_currency(written, currency):
        return ""
    match = _SCALED_FIGURE.search(written)
    value = sum_typed(written if match is None else written[match.start() :], currency)
    if value is None:
        return "" if match is None or _RATE.fullmatch(match[1]) else GARBLED
    return value


def is_not_stated(cost: str) -> bool:
    """Return whether what was typed as a cost says that there is one, but that it was not stated."""
    return " ".join(cost.casefold().split()).strip("“”\"'.").removeprefix("cost ") in NOT_STATED


def lacks_cost(form: OpenDecision) -> bool:
    """Return whether a form is for a motion whose cost was not stated. A proposal between meetings must have one."""
    return form.channel is Channel.MEETING and is_not_stated(form.amount)


@dataclass(frozen=True, slots=True, kw_only=True)
class Before:
    """Earlier text about the matter, which may also name a sum."""

    words: str
    said_of: str = ""
    """The reference of a decision in the matter that a member flagged as committing money."""


@dataclass(frozen=True, slots=True, kw_only=True)
class CostDoubt:
    """Why a form's cost is questioned: the text names `named`, or a member reported spending on the decision `ref`."""

    named: str = ""
    ref: str = ""
    pence: int | None = None
    """The largest amount that is named, or None if that is not known in the committee's currency."""
    is_earlier: bool = False
    """Whether `named` comes from the agenda item or an earlier proposal, and not from what the person typed."""


def class_and_amount(terms: Terms, form: OpenDecision, before: Before, errors: dict[str, Finding]) -> int | None:
    """Validate a form's class and amount, add any problems to `errors`, and return the amount in pence.

    Without a cost, return 0 if the form states that no money is committed, and None if it does not say.
    """
    typed = "" if lacks_cost(form) else form.amount.strip()
    amount = parse_amount(typed, terms.currency) if typed else None
    if isinstance(amount, Finding):
        errors["amount"] = amount
        amount = None
    chosen = terms.classes.get(form.decision_class)
    if chosen is None:
        facts = {"classes": tuple(terms.classes)}
        errors["class"] = Finding(code="class-unknown", met=False, facts=facts, reading="entry")
        return amount
    if chosen.needs_plan_line and not clean_text(form.plan_line):
        errors["plan_line"] = Finding(code="plan-line-empty", clause=chosen.clause, met=False, reading="entry")
    if "amount" not in errors:
        errors |= _check_cost(terms, chosen, form, amount, find_cost_doubt(form, before, amount, terms.currency))
    if lacks_cost(form):
        return None
    return amount or (0 if form.money == NONE or (amount == 0 and not _list_spending_types(terms)) else None)


def find_cost_doubt(
    form: OpenDecision, before: Before, amount: int | None, currency: str = STERLING
) -> CostDoubt | None:
    """Return why to ask about a cost: it is neither the largest sum named nor their total, or is missing."""
    if lacks_cost(form):
        return None
    own_words = clean_text(f"{form.title}\n{form.text}", lines=True)
    if amount:
        if unreadable := garbled(own_words, currency):
            return CostDoubt(named=unreadable)
        if _adds_up(form, amount, currency):
            return None
        sums = pounds_named(own_words, currency) or pounds_named(clean_text(form.reason), currency)
        largest = max(sums, key=lambda written: sums[written], default="")
        return CostDoubt(named=largest, pence=sums[largest]) if largest and sums[largest] != amount else None
    text = clean_text(f"{own_words}\n{form.reason}\n{before.words}", lines=True)
    named, values = money_named(text, currency), [value for _, value in _find_sums(text, currency)]
    known = [value for value in values if isinstance(value, int)]
    pence = max(known, default=None) if len(known) == len(values) and not before.said_of else None
    if named:
        return CostDoubt(named=named, pence=pence, is_earlier=not _was_typed(form, named))
    return CostDoubt(ref=before.said_of) if before.said_of else None


def _was_typed(form: OpenDecision, named: str) -> bool:
    """Return whether a sum is in the person's own words. A motion with no title is given its item's."""
    title = "" if form.under.startswith(form.title) else form.title
    return named in clean_text(f"{title}\n{form.text}\n{form.reason}", lines=True)


def _adds_up(form: OpenDecision, amount: int, currency: str) -> bool:
    """Return whether the sums named total the cost. A sum that the title repeats from the text counts once."""
    title, text, reason = (
        Counter(value for _, value in _find_sums(clean_text(words, lines=True), currency))
        for words in (form.title, form.text, form.reason)
    )
    values = list((title | text or reason).elements())
    pence = [value for value in values if isinstance(value, int)]
    return len(pence) == len(values) and sum(pence) == amount


def _check_cost(
    terms: Terms, chosen: DecisionClass, form: OpenDecision, amount: int | None, doubt: CostDoubt | None
) -> dict[str, Finding]:
    """Return the error if the type, cost and answer contradict each other, or the question if it has no answer yet.

    Someone who decides alone is always asked whether there is spending, because no one else can report it.
    """
    spending_types = _list_spending_types(terms)
    is_spending = chosen.financial or bool(amount) or form.money == SOME or lacks_cost(form)
    if is_spending and spending_types and not (chosen.financial or chosen.special):
        return {"class": _build_error(code="class-has-no-money", clause=chosen.clause, classes=spending_types)}
    if is_spending and not (amount or lacks_cost(form)):
        missing = "amount-or-not-stated" if form.channel is Channel.MEETING else "amount-missing"
        return {"amount": _build_error(code=missing if amount is None else "amount-zero", clause=chosen.clause)}
    is_alone = form.channel in terms.channels and terms.channels[form.channel].alone
    is_asked = doubt is not None or (is_alone and bool(spending_types) and not is_spending)
    if not is_asked or form.money == (SOME if is_spending else NONE):
        return {}
    facts: dict[str, str | bool] = {"named": doubt.named[:MAX_NAMED] if doubt else ""}
    if doubt and doubt.ref:
        facts["ref"] = doubt.ref
    if doubt and doubt.is_earlier:
        facts["is_earlier"] = True
    code = "cost-unconfirmed" if is_spending else "money-unsaid"
    return {MONEY: _build_error(code=code, clause=chosen.clause, **facts)}


def _list_spending_types(terms: Terms) -> tuple[str, ...]:
    return tuple(name for name, kind in terms.classes.items() if kind.financial)


def _build_error(*, code: str, clause: str, **facts: str | bool | tuple[str, ...]) -> Finding:
    return Finding(code=code, clause=clause, met=False, facts=facts, reading="entry")


def gives_cost(item: AgendaItem, currency: str) -> bool:
    """Return whether an item names a sum, or has a motion with a cost that has not yet been put."""
    return bool(item.motion_cost or money_named(f"{item.title}\n{item.words}\n{item.motion_text or ''}", currency))


def find_replaced_cost(tx: Transaction, channel: Channel, earlier: Decision | None, withdraws: str = "") -> int | None:
    """Return the cost of the spending that would be replaced by putting `earlier` again, or None if there is none.

    `withdraws` is the ID of a chair's action that is being corrected. It is withdrawn, so its cost chooses no rule.
    """
    costs = (
        cost
        for version in (list_versions(tx, earlier) if earlier is not None else ())
        if version.id != withdraws and can_replace(channel, version) and (cost := with_cost(tx, version).amount_pence)
        if is_in_force(tx, version) or will_be_in_force(tx, version)
    )
    return max(costs, default=None)


def choose_class(terms: Terms, chosen: str, cost_pence: int | None, replaced_pence: int | None) -> str:
    """Return the ID of the class that a form's costs need. An unknown or non-spending one is left for its checks."""
    kind = terms.classes.get(chosen)
    if kind is None or not kind.financial:
        return chosen
    return find_class_for_cost(terms, chosen, max(cost_pence or 0, replaced_pence or 0)).id


def at_own_cost(terms: Terms, decision: Draft | Decision) -> Terms:
    """Return the terms as they apply at the cost that a decision states, or replaces."""
    cost = max(decision.amount_pence or 0, decision.replaced_pence or 0)
    return at_cost(terms, cost, lacks_cost=bool(decision.lacks_cost))


def apply_replaced_cost[New: (Draft, Decision)](
    tx: Transaction, terms: Terms, draft: New, earlier: Decision | None, withdraws: str = ""
) -> New:
    """Return a new decision with the cost that it replaces, and the class that the larger cost needs."""
    kind = terms.classes.get(draft.decision_class)
    is_spending = kind is not None and (kind.financial or (kind.special and bool(draft.amount_pence)))
    replaced = find_replaced_cost(tx, draft.channel, earlier, withdraws) if is_spending else None
    if draft.rescinds and earlier is not None:
        replaced = (find_rescinded(tx, earlier) or earlier).amount_pence or None
    needed = choose_class(terms, draft.decision_class, draft.amount_pence, replaced)
    return replace(draft, decision_class=needed, replaced_pence=replaced)


def explain_limit(terms: Terms, draft: Draft, refusal: Finding) -> Finding:
    """Return a refusal that names the limit if the cost is what rules out this way of deciding, or else `refusal`."""
    reached = terms.classes[draft.decision_class].least_pence
    below = (band for band in reversed(terms.bands) if band.least_pence <= reached)
    barred = list(takewhile(lambda band: not band.taken_in(draft.channel), below))
    if refusal.code != "class-not-here" or not barred or (cost := barred[-1].cost) is None:
        return refusal
    facts = {"line": "over" if cost.over else "from", "pounds": format_sum(cost.line_pence, terms.currency)}
    can_vote = terms.channels[Channel.REMOTE].allowed and terms.classes[draft.decision_class].taken_in(Channel.REMOTE)
    way = "urgent-or-meeting" if draft.channel is Channel.URGENT and not can_vote else draft.channel.value
    return Finding(code="cost-not-here", clause=barred[-1].clause, met=False, facts=facts | {"way": way})


def list_types(terms: Terms, channel: Channel) -> list[DecisionClass]:
    """List the types of decision that can be taken in this channel. A band is never chosen, so is left out."""
    alone = terms.channels[channel].alone
    return [
        kind
        for kind in terms.classes.values()
        if kind.cost is None and kind.taken_in(channel) and not (alone and kind.ratification_only)
    ]


def find_default_types(terms: Terms, channel: Channel) -> tuple[DecisionClass, DecisionClass] | None:
    """Return the type for a decision without a cost and the type for one with a cost, or None if there is a choice.

    A type that relies on an agreed plan is never a default, because it can carry without a vote.
    """
    candidates = [kind for kind in list_types(terms, channel) if not (kind.ratification_only or kind.needs_plan_line)]
    free = [kind for kind in candidates if not kind.financial]
    spending = [kind for kind in candidates if kind.financial]
    if not candidates or len(free) > 1 or len(spending) > 1:
        return None
    return (free or spending)[0], (spending or free)[0]


def is_type_settled(terms: Terms, channel: Channel = Channel.MEETING) -> bool:
    """Return whether the terms have bands, and no type of decision other than those that the cost implies."""
    defaults = find_default_types(terms, channel) if terms.bands else None
    return defaults is not None and len(list_types(terms, channel)) == len({kind.id for kind in defaults})


def is_type_decided_by_cost(terms: Terms, channel: Channel, *, is_free: bool = False) -> bool:
    """Return whether the cost leaves only one type. `is_free` means that there is known to be no cost."""
    kinds, defaults = list_types(terms, channel), find_default_types(terms, channel)
    if defaults is None or any(kind.special for kind in kinds):
        return False
    return all(kind in defaults or (is_free and kind.financial) for kind in kinds)


def find_listed_type(terms: Terms, decision_class: str) -> str:
    """Return the option that stands for a class in a form. For a band, it is the spending below the bands."""
    kind = terms.classes.get(decision_class)
    return decision_class if kind is None or kind.cost is None else find_class_for_cost(terms, kind.id, 1).id


def fit_type_to_cost(terms: Terms, channel: Channel, chosen: str, amount: str, money: str = "") -> str:
    """Return the type for spending if ordinary business has a cost, and otherwise `chosen`.

    It applies where some business has its own majority. The type then has to be chosen, but only to tell that
    business from the rest.
    """
    usual = [kind for kind in list_types(terms, channel) if not (kind.special or kind.ratification_only)]
    spending = [kind.id for kind in usual if kind.financial]
    is_ordinary = any(kind.id == chosen and not kind.financial for kind in usual)
    has_cost = money == SOME or (bool(amount.strip()) and parse_amount(amount.strip(), terms.currency) != 0)
    return spending[0] if terms.special and is_ordinary and has_cost and len(spending) == 1 else chosen


def infer_type(terms: Terms, channel: Channel, amount: str, money: str = "") -> str:
    """Return the ID of the type that a form's cost implies, or "" if the type must be chosen.

    A cost that cannot be read counts as spending. `money` is the answer to "does this involve spending?".
    """
    defaults = find_default_types(terms, channel)
    if defaults is None:
        return ""
    free, spending = defaults
    has_cost = bool(amount.strip()) and parse_amount(amount.strip(), terms.currency) != 0
    return spending.id if has_cost or money == SOME else free.id


def check_no_open_vote(
    tx: Transaction,
    matters: Iterable[str],
    after: str,
    *,
    corrects: str = "",
    text: str = "",
    adds: bool = False,
    is_answered: bool = False,
) -> Finding | None:
    """Return a finding if spending on one of these matters has no result yet, and a new vote would count on top.

    `after` is the ID of the decision that the new vote replaces. Versions of one proposal are counted once anyway.
    `corrects` is the ID of an open vote that is withdrawn as the new one starts.
    A vote in the same `text` counts as spending if a member could still say of both that they cost money.
    With `adds`, it is meant to count on top of a carried result that has yet to be confirmed.
    `is_answered` means that the person has said which closed decision it replaces, if any.
    """
    earlier = tx.decision(after) if after else None
    versions = list_versions(tx, earlier) if earlier and earlier.state is not DecisionState.OPEN else ()
    allowed = {corrects, *(version.id for version in versions)}
    for decision in (decision for matter in matters for decision in tx.matter_decisions(matter)):
        if decision.id in allowed or not _is_undecided(tx, decision) or (adds and will_be_in_force(tx, decision)):
            continue
        if is_answered and decision.state is DecisionState.CLOSED:
            continue
        if is_spending(tx, decision) or (bare(text) == bare(decision.text) and _can_become_spending(tx, decision)):
            return Finding(code="matter-being-voted-on", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _can_become_spending(tx: Transaction, decision: Decision) -> bool:
    money_class = find_money_class(tx.terms_on(decision), decision.decision_class, decision.channel)
    return decision.state is DecisionState.OPEN and money_class is not None


def _is_undecided(tx: Transaction, decision: Decision) -> bool:
    outcome = ended(tx, decision)
    if outcome is None or outcome.is_void or is_being_written_up(tx, decision):
        return decision.state is DecisionState.OPEN
    return outcome.result is Result.UNDETERMINED and not opened_again(tx, decision)
