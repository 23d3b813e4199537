"""Validate the form for a new decision against the terms, and report each problem at its field."""

from __future__ import annotations

from datetime import date, datetime, timedelta
from typing import TYPE_CHECKING

from bot.rules.conduct.consulting import unconsulted
from bot.rules.conduct.votes import may_open
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Channel
from bot.rules.parsing.links import PAPERS_LIMIT, links_typed
from bot.rules.terms.titles import Title
from bot.services.common.fields import (
    REASON_LIMIT,
    TEXT_LIMIT,
    TITLE_LIMIT,
    Deadline,
    FieldErrors,
    check_words,
    clean_text,
    parse_deadline,
)
from bot.services.decisions.amounts import MONEY, Before, class_and_amount, garbled, pounds_named
from bot.services.decisions.funding import budget_named, sum_written
from bot.services.decisions.proposal import Draft
from bot.services.decisions.reopening import find_reopened
from bot.services.decisions.replaced_spending import check_spending_kept
from bot.services.people.clocks import clocks_of
from bot.services.people.on_decision import actor_without_seat
from bot.services.people.seats import seated_under
from bot.services.record.lost_before import not_its_turn
from bot.terms.bank_holidays import bank_holidays

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from bot.services.decisions.proposal import OpenDecision
    from storage.facts import Body
    from storage.transaction import Transaction

FARTHEST_DAYS = 366
"""A deadline farther off is taken for a slip of the finger."""
LAST_MINUTE = "23:59"
MIDNIGHT = "T00:00"
"""The first minute of a day: whoever chooses it for the last day of a vote leaves nobody a minute of that day."""
FIELD_OF = {
    "open-too-short": "date",
    "open-too-long": "date",
    "open-few-hours": "date",
    "open-many-hours": "date",
    "closes-in-the-past": "date",
    "closes-in-discussion": "date",
    "reason-needed": "reason",
    "plan-not-alone": "class",
    "class-not-here": "class",
}
"""Refusals of the rules that one field can mend; all others concern the person or the channel."""

TOO_SHORT = frozenset({"open-too-short", "open-few-hours", "closes-in-discussion"})
"""What no earlier deadline of the same day would mend."""
BESIDES = {
    "reason": ("reason", REASON_LIMIT),
    "project": ("note", REASON_LIMIT),
    "consulted": ("note", REASON_LIMIT),
    "confidential": ("reason", REASON_LIMIT),
    "papers": ("note", PAPERS_LIMIT),
}
"""By field: what an error calls it, and how long it may be."""


def read_draft(tx: Transaction, body: Body, form: OpenDecision, now: datetime) -> Draft | FieldErrors:
    """The draft that a form makes, or everything that is wrong with it."""
    terms = tx.terms(body.terms)
    errors: dict[str, Finding] = {}
    title, text = clean_text(form.title), clean_text(form.text, lines=True)
    plan_line = clean_text(form.plan_line)
    _note(errors, "title", check_words(title, name="title", limit=TITLE_LIMIT))
    _note(errors, "text", check_words(text, name="text", limit=TEXT_LIMIT))
    title, text = in_both(form, title, text, errors)
    _note(errors, "plan_line", check_words(plan_line, name="plan-line", limit=TITLE_LIMIT, required=False))
    besides = _besides(form, errors)
    _note(errors, "consulted", unconsulted(terms, form.decision_class, form.channel, besides["consulted"]))
    amount = _read_amount(tx, body, form, text, errors)
    under_item = form.channel is Channel.MEETING  # other words under the same item are another motion
    after = "" if under_item else form.after
    _note(errors, "class", not_its_turn(tx, body, form.decision_class, text, after, matter=form.matter))
    budget = budget_named(tx, body, form, amount)
    _note(errors, "budget", budget if isinstance(budget, Finding) else None)
    zone = form.zone or zone_of(tx, terms, form.act.person)
    deadline = _deadline(terms, form, zone, now, errors)
    if deadline is not None and "date" not in errors:
        _note(errors, "date", _too_soon(tx, body, form, deadline, now))
    elif "time" in errors and not form.time.strip():
        _note(errors, "date", _day_too_soon(tx, body, form, zone, now))
    if errors or isinstance(budget, Finding):
        return FieldErrors(errors=errors)
    return Draft(
        title=title,
        text=text,
        decision_class=form.decision_class,
        channel=form.channel,
        amount_pence=amount,
        closes_at=deadline.instant if deadline else None,
        entered=deadline.entered if deadline else "",
        zone=zone,
        opened_by=form.opened_by,
        reason=besides["reason"],
        plan_line=plan_line,
        budget=budget,
        project=besides["project"],
        confidential=besides["confidential"] or None,
        consulted=besides["consulted"] or None,
        papers=besides["papers"] or None,
    )


def _read_amount(tx: Transaction, body: Body, form: OpenDecision, text: str, errors: dict[str, Finding]) -> int | None:
    """Return the amount in pence, and add any problem with it or with the class to `errors`."""
    terms = tx.terms(body.terms)
    amount = class_and_amount(terms, form, _said_before(tx, body, form), errors)
    if form.channel is Channel.MEETING:  # What a motion replaces is checked when it is put.
        return amount
    earlier = find_reopened(tx, body.id, text, form.after)
    if (problem := check_spending_kept(tx, terms, form.decision_class, form.channel, earlier)) is not None:
        errors["class"] = problem
        errors.pop(MONEY, None)
    return amount


def _besides(form: OpenDecision, errors: dict[str, Finding]) -> dict[str, str]:
    """What can be said besides, by field; each may be left out."""
    said = {name: clean_text(getattr(form, name), lines=True) for name in BESIDES}
    said["papers"] = clean_text(links_typed(form.papers or ""), lines=True)
    for name, (called, limit) in BESIDES.items():
        _note(errors, name, check_words(said[name], name=called, limit=limit, required=False))
    return said


def _said_before(tx: Transaction, body: Body, form: OpenDecision) -> Before:
    """The agenda item under which it is put, and the decision that it opens again, with its amount.

    A member's word on money counts on whichever occasion of the matter it was given. Where all agree at once a
    member's word on money counts even if it was taken back: nobody else could say so any more.
    """
    earlier = tx.decision(form.after) if form.after else None
    if earlier is None or earlier.body != body.id:
        earlier = None
    occasions = reversed(tx.matter_decisions(form.matter) if form.matter else ())
    # An open vote is the one that is being corrected, and what was said of it is carried over without a question.
    over = (occasion for occasion in occasions if occasion.processed_at or form.channel is Channel.URGENT)
    had = (*([earlier] if earlier else []), *over)
    ref = next((one.ref for one in had if one.said_money or (form.agreed and one.money_class)), "")
    if earlier is None:
        return Before(words=form.under, said_of=ref)
    sum_then = sum_written(earlier.amount_pence)
    return Before(words=f"{form.under}\n{sum_then}\n{earlier.title}\n{earlier.text}", said_of=ref)


def permitted(
    tx: Transaction,
    body: Body,
    draft: OpenDecision | Draft,
    *,
    closes_at: datetime | None = None,
    now: datetime | None = None,
) -> Finding:
    """What the terms say to whoever proposes it about opening this, in whichever of the person's seats they allow it.

    Where agreement comes first remotely, what is opened is the search for it, and not yet the vote.
    """
    terms = tx.terms(body.terms)
    findings = [
        may_open(
            terms,
            by=actor,
            decision_class=draft.decision_class,
            channel=draft.channel,
            reason=draft.reason,
            consensus_tried=draft.channel is Channel.REMOTE,
            closes_at=closes_at,
            now=now,
            holidays=() if now is None else bank_holidays(terms.holidays, now.year),
        )
        for actor in actors(tx, body.id, terms, draft.opened_by or tx.act.person)
    ]
    return next((finding for finding in findings if finding.met), findings[0])


def _too_soon(tx: Transaction, body: Body, form: OpenDecision, deadline: Deadline, now: datetime) -> Finding | None:
    """Whether the terms want more time for voting, or less, whatever else may be wrong with the form."""
    if form.decision_class not in tx.terms(body.terms).classes:
        return None
    finding = permitted(tx, body, form, closes_at=deadline.instant, now=now)
    return finding if FIELD_OF.get(finding.code) == "date" else None


def _day_too_soon(tx: Transaction, body: Body, form: OpenDecision, zone: str, now: datetime) -> Finding | None:
    """Whether no time of the day will do, whichever is chosen next: not even its last minute."""
    last = parse_deadline(form.date, LAST_MINUTE, zone)
    if isinstance(last, Finding):
        return None
    if last.instant <= now:
        return _past(zone, now)
    finding = _too_soon(tx, body, form, last, now)
    return finding if finding is not None and finding.code in TOO_SHORT else None


def actors(tx: Transaction, body: str, terms: Terms, person: str) -> tuple[str, ...]:
    """As what somebody acts in a body: the seats held now, the chair's first; else what one is without a seat."""
    sitting = seated_under(tx, body, terms)
    held = [seat for seat, holder in sitting.items() if holder == person and seat in terms.seat_ids]
    held.sort(key=lambda seat: (seat != terms.chair, seat))
    return tuple(held) or (actor_without_seat(tx, body, person),)


def _note(errors: dict[str, Finding], field: str, finding: Finding | None) -> None:
    if finding is not None:
        errors[field] = finding


def _deadline(
    terms: Terms, form: OpenDecision, zone: str, now: datetime, errors: dict[str, Finding]
) -> Deadline | None:
    """The deadline; None at a meeting, where whoever opens it decides at once, or where `errors` say what is wrong."""
    rule = terms.channels.get(form.channel)
    if form.channel is Channel.MEETING or (rule is not None and rule.alone):
        return None
    for field in ("date", "time"):
        if not getattr(form, field).strip():
            errors[field] = Finding(code="deadline-missing", met=False, reading="entry")
            return None
    deadline = parse_deadline(form.date, form.time, zone, form.which)
    if isinstance(deadline, Finding):
        errors["date" if deadline.code == "deadline-unreadable" else "time"] = deadline
        return None
    if deadline.entered.endswith(MIDNIGHT):
        day = date.fromisoformat(form.date.strip())
        facts = {"day": day.isoformat(), "before": (day - timedelta(days=1)).isoformat()}
        errors["time"] = Finding(code="deadline-at-midnight", met=False, facts=facts, reading="entry")
    if deadline.instant <= now:
        errors["date"] = _past(zone, now)
    elif deadline.instant > now + timedelta(days=FARTHEST_DAYS):
        errors["date"] = Finding(code="deadline-too-far", met=False, facts={"days": FARTHEST_DAYS}, reading="entry")
    return deadline


def _past(zone: str, now: datetime) -> Finding:
    return Finding(code="deadline-past", met=False, facts={"now": now.isoformat(), "zone": zone}, reading="entry")


def zone_of(tx: Transaction, terms: Terms, person: str) -> str:
    """The zone in which somebody reads a clock."""
    return clocks_of(tx.person(person), terms).key


def in_both(form: OpenDecision, title: str, text: str, errors: dict[str, Finding]) -> tuple[str, str]:
    """Title and text, which know what they are in the other language; each may be left out.

    A sum that only the translation names would have some vote on other money than the rest.
    """
    if not form.elsewhere:
        return title, text
    there = {"title": clean_text(form.title_there), "text": clean_text(form.text_there, lines=True)}
    sums = set(pounds_named(f"{title}\n{text}").values())
    for name, limit in (("title", TITLE_LIMIT), ("text", TEXT_LIMIT)):
        said = there[name]
        others = [written for written, pence in pounds_named(said).items() if pence not in sums]
        wrong = check_words(said, name=name, limit=limit, required=False)
        if wrong is None and (other := next(iter(others), "") or garbled(said)):
            wrong = Finding(code="sum-not-in-both", met=False, facts={"named": other}, reading="entry")
        if wrong is not None:
            errors[f"{name}_{form.elsewhere}"] = wrong
    return _with(title, form.elsewhere, there["title"]), _with(text, form.elsewhere, there["text"])


def _with(words: str, language: str, said: str) -> str:
    return Title(words, {language: said}) if said else words
