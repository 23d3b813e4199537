"""Let the chair ask a member who declared no interest to abstain. This counts as a ruling, and can be reversed."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.services.common.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.common.permissions import not_met
from bot.services.common.refusals import refuse_unknown
from bot.services.conflicts.lodged_effect import find_lodged_effect
from bot.services.conflicts.ruling import check_can_rule
from bot.services.conflicts.subjects import Subject, load_item, load_vote
from bot.services.decisions.matter_interests import record_ruling
from bot.services.people.presiding import Presiding
from storage.facts import Act
from storage.queries.inbox import service_result

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.transaction import Transaction

KIND = "indirect"
"""The kind of interest that is stored, because no one has specified one."""


@dataclass(frozen=True, slots=True, kw_only=True)
class AskToAbstain:
    """The chair's request for a seat to abstain, with a reason.

    `about` is the ID of a decision, or of an agenda item, which covers every motion under it.
    """

    act: Act
    about: str
    seat: str
    reason: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class AskedToAbstain:
    about: str
    seat: str
    person: str


def ask_to_abstain(tx: Transaction, command: AskToAbstain) -> AskedToAbstain | Refusal | FieldErrors:
    """Rule that a member may speak but not vote on a decision or agenda item, as if they had declared a conflict."""
    subject: Subject[Any] | None = load_item(tx, command.about) or load_vote(tx, command.about)
    if subject is None:
        return refuse_unknown("no-such-decision")
    seat, person, reason = command.seat, subject.find_occupant(command.seat), clean_text(command.reason, lines=True)
    entry = replace(subject.make_entry(seat, person or "", KIND, reason), raised_by=tx.act.person)
    if (finding := members_decide(subject.terms, seat) or check_can_rule(tx, subject, entry)) is not None:
        return subject.refuse("ruling", finding)
    barred = subject.load_occasion().recusals.barred({seat: person})
    if (errors := _validate_request(subject.terms, command, person, barred)) is not None:
        return errors
    subject.store(entry, Presiding(person=tx.act.person))
    subject.log("abstention-asked", {"conflict": entry.id, "of_seat": seat, "reason": tx.text(reason)})
    subject.apply_ruling(entry, Ruling.SPEAK)
    lodged = find_lodged_effect(tx, subject.record.matter, entry, Ruling.SPEAK)
    record_ruling(tx, subject.record, entry, Ruling.SPEAK)
    subject.tell_abstention(entry, lodged=lodged)
    return AskedToAbstain(about=subject.record.id, seat=seat, person=entry.declared_by)


def _validate_request(
    terms: Terms, command: AskToAbstain, person: str | None, barred: frozenset[str]
) -> FieldErrors | None:
    errors = {"reason": check_words(clean_text(command.reason, lines=True), name="reason", limit=REASON_LIMIT)}
    if person is None or command.seat not in terms.voters:
        errors["seat"] = Finding(code="nobody-to-abstain", met=False, reading="entry")
    elif command.seat in barred:
        errors["seat"] = not_met(terms, "abstains-already", "conflicts", seat=command.seat)
    return wrong_fields(errors)


def members_decide(terms: Terms, seat: str) -> Finding | None:
    """Return a finding if the terms let members decide for themselves, so the chair cannot ask them to abstain."""
    return not_met(terms, "members-decide", "conflicts", seat=seat) if terms.conflicts.members_decide else None
