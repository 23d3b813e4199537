"""What a draft still lacks before it can go live, and who may activate it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.rules.editing.edit import list_unset
from bot.rules.facts.findings import Finding
from bot.rules.terms.reading import TermsError, read_terms
from bot.services.bodies.adoption import blank_errors, identity_errors
from bot.services.bodies.holders import today
from bot.services.bodies.terms_versions import check_currency
from bot.services.common.fields import check_words
from bot.services.people.by_email import check_invitees, list_invitees
from bot.services.people.on_decision import SECRETARIAT
from bot.services.people.places import in_charge
from bot.services.record.signatories import bar_in_draft
from bot.services.setup.drafts import has_unfinished_interview
from bot.services.setup.people import posts
from bot.services.setup.signatories import invite_signatories
from storage.facts import DraftState

if TYPE_CHECKING:
    from bot.rules.terms.parts import Terms
    from storage.facts import Draft
    from storage.transaction import Transaction

AGREED_LIMIT = 300


def wanting(tx: Transaction, draft: Draft, terms: Terms | None) -> dict[str, Finding]:
    """Return the errors that stop a draft from being activated, by field."""
    if has_unfinished_interview(draft):
        return {"source": Finding(code="interview-unfinished", met=False, reading="entry")}
    if terms is None:
        return {"source": Finding(code="terms-missing", met=False, reading="entry")}
    errors = blank_errors(terms, is_set_up=draft.body is None)
    if list_unset(draft.terms):
        errors["source"] = Finding(code="rules-unset", met=False, reading="entry")
    if draft.body is not None:
        return errors | _check_change(tx, draft, terms)
    draft = invite_signatories(draft, terms)
    errors |= _check_pending(tx, draft)
    errors |= identity_errors(tx, key=draft.key, name=draft.name, channel=draft.channel)
    errors |= check_invitees(tx, ((post.name, post.person) for post in posts(draft, terms)))
    chairs, secretariat = parties(tx, draft, terms)
    if not chairs:
        errors["seats"] = Finding(code="chair-missing", met=False, facts={"seats": terms.may_preside}, reading="entry")
    if not secretariat:
        errors["officers"] = Finding(code="secretariat-missing", met=False, reading="entry")
    elif chairs and len(chairs | secretariat) == 1:
        errors["officers"] = Finding(code="second-person-missing", met=False, reading="entry")
    elif chairs and any(len(list_invitees(party)) == len(party) for party in (chairs, secretariat)):
        errors["officers"] = Finding(code="approver-not-in-slack", met=False, reading="entry")
    elif (bar := bar_in_draft(tx, draft, terms)) is not None:
        errors["officers"] = bar
    return errors


def _check_pending(tx: Transaction, draft: Draft) -> dict[str, Finding]:
    """Refuse a channel or key that another new committee will take once it is approved."""
    errors: dict[str, Finding] = {}
    for other in tx.drafts():
        if other.id == draft.id or other.body is not None or other.state is not DraftState.SUBMITTED:
            continue
        facts = {"person": other.submitted_by or other.started_by}
        if other.channel == draft.channel:
            errors["channel"] = Finding(code="channel-pending", met=False, facts=facts, reading="state")
        if other.key == draft.key:
            errors["key"] = Finding(code="key-pending", met=False, facts=facts, reading="state")
    return errors


def _check_change(tx: Transaction, draft: Draft, terms: Terms) -> dict[str, Finding]:
    errors: dict[str, Finding] = {}
    if not draft.holds_from:
        errors["holds_from"] = Finding(code="day-missing", met=False, reading="entry")
    elif draft.holds_from < today(tx.now(), terms):
        errors["holds_from"] = Finding(code="day-past", met=False, facts={"day": draft.holds_from}, reading="entry")
    if (error := check_words(draft.agreed, name="agreed", limit=AGREED_LIMIT)) is not None:
        errors["agreed"] = error
    if (body := tx.body(draft.body or "")) is not None and (error := check_currency(tx, body, terms, draft.holds_from)):
        errors["source"] = error
    return errors


def parties(tx: Transaction, draft: Draft, terms: Terms) -> tuple[frozenset[str], frozenset[str]]:
    """Return the people who may chair and the secretaries: the existing body's, or those named in the draft."""
    if draft.body is not None and (body := tx.body(draft.body)) is not None:
        return in_charge(tx, body.id, tx.terms(body.terms))
    held = (draft.seats.get(seat) for seat in terms.may_preside)
    secretariat: Any = draft.officers.get(SECRETARIAT) or ()
    return frozenset(str(holder) for holder in held if holder), frozenset(map(str, secretariat))


def others(tx: Transaction, draft: Draft, terms: Terms, person: str) -> tuple[str, ...]:
    """Return who may activate a draft that this person submits.

    They are the secretaries if the person may chair, the chairs if the person is a secretary, and otherwise no one.
    """
    chairs, secretariat = parties(tx, draft, terms)
    approvers: frozenset[str] = frozenset()
    if person in secretariat:
        approvers |= chairs
    if person in chairs:
        approvers |= secretariat
    return tuple(sorted(approvers - {person, *list_invitees(approvers)}))


def terms_of(draft: Draft) -> Terms | None:
    """Return the draft's parsed terms with their filled blanks, or None if they are missing or invalid."""
    try:
        return read_terms(draft.terms, draft.fill) if draft.terms else None
    except TermsError:
        return None
