"""Check who may read a confidential decision or agenda item. Everyone else gets a redacted copy."""

import re
from collections.abc import Iterable, Mapping
from typing import Any

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Ruling
from bot.services.checks.permissions import Role
from bot.services.checks.visibility import Shown, can_see, redact
from bot.services.matters.interests import MatterInterest, list_interests
from bot.services.matters.kept_out import is_kept_out
from bot.services.participants.contacts import find_unconfirmed, is_unconfirmed_on
from bot.services.participants.decision_roles import SECRETARIAT, seats_of
from bot.services.participants.meeting_roles import list_covered_on_decision, list_covered_on_item
from bot.services.participants.seats import signs_for
from bot.services.participants.viewers import get_viewer_roles
from storage.facts import ActionPoint, AgendaItem, Conflict, Decision, DecisionState, ItemConflict
from storage.facts.between import SentUp
from storage.facts.matters import Marked
from storage.facts.proposals import PART_TWO, PUBLIC
from storage.message_keys import make_key
from storage.transaction import Transaction

AWAY = frozenset({Ruling.WITHDRAW, Ruling.SEND_ALTERNATE})
"""Rulings that exclude a member from a matter, including its discussion."""
_MAY_BE_REF = re.compile(r"(?:[^\W_]+-)+\d+")


def can_read_decision(tx: Transaction, decision: Decision, person: str | None = None) -> bool:
    """Return whether `person` may read a decision: it is not confidential, or they are trusted with it.

    `person` defaults to the acting user. An empty string means an audience that anyone may be in, such as a channel.
    """
    person = tx.act.person if person is None else person
    return decision.confidential is None or can_read_in_confidence(tx, decision, person)


def decision_told(tx: Transaction, decision: Decision, person: str | None = None) -> Decision:
    """Return the decision itself if `person` may read it, and a redacted copy if not."""
    return decision if can_read_decision(tx, decision, person) else redact(decision)


def can_read_in_confidence(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a person may read what is confidential about a decision, even if the rest is now public."""
    return bool(person) and _is_trusted_with_decision(tx, decision, person)


def to_everybody(decision: Decision) -> Decision:
    """Return a decision that is safe to show anywhere, including reminders and calendars."""
    return decision if decision.confidential is None else redact(decision)


def can_read_item(tx: Transaction, item: AgendaItem, person: str) -> bool:
    """Return whether `person` may read an agenda item. `is_item_hidden` also considers its motions."""
    return item.confidential is None or (bool(person) and _is_trusted_with_item(tx, item, person))


def item_told(tx: Transaction, item: AgendaItem, person: str) -> AgendaItem:
    """Return the agenda item itself if `person` may read it, and a redacted copy if not."""
    return item if can_read_item(tx, item, person) else redact(item)


def marks_told(tx: Transaction, marks: Iterable[Marked], person: str) -> tuple[Marked, ...]:
    """Redact the risks and matters for attention that came from an agenda item which `person` may not read."""
    return tuple(redact(mark) if is_item_hidden(tx, mark.item, person) else mark for mark in marks)


def is_item_hidden(tx: Transaction, item_id: str, person: str) -> bool:
    """Return whether there is such an agenda item and `person` may not read it, or its notes and actions.

    A public heading's are confidential once a motion under it covers a confidential part.
    """
    item = tx.item(item_id) if item_id else None
    if item is None:
        return False
    if not can_read_item(tx, item, person):
        return True
    return any(not can_read_decision(tx, motion, person) for motion in _list_covering_motions(tx, item))


def _list_covering_motions(tx: Transaction, item: AgendaItem) -> list[Decision]:
    tabled = () if item.motion_covers is None else tx.tabled_at(item.meeting)
    return list(filter(None, (tx.decision(row.decision) for row in tabled if row.item == item.id)))


def is_barred_from_item(tx: Transaction, item_id: str, person: str) -> bool:
    """Return whether a confidential item is kept from a person or they are ruled out of it, unlike a mere outsider."""
    item = tx.item(item_id) if item_id else None
    if item is None or not is_item_hidden(tx, item_id, person):
        return False
    if is_kept_out(tx, item, person) or is_excluded_from_item(tx, item, person):
        return True
    return any(_is_barred_from_decision(tx, motion, person) for motion in _list_covering_motions(tx, item))


def is_barred_from_matter(tx: Transaction, matter: str, person: str) -> bool:
    """Return whether a person is kept out or ruled out of a confidential item or decision in this matter."""
    hidden = (decision for decision in tx.matter_decisions(matter) if not can_read_decision(tx, decision, person))
    if any(_is_barred_from_decision(tx, decision, person) for decision in hidden):
        return True
    return any(is_barred_from_item(tx, item.id, person) for item in tx.matter_items(matter))


def _is_barred_from_decision(tx: Transaction, decision: Decision, person: str) -> bool:
    return is_kept_out(tx, decision, person) or _is_excluded(tx, decision.matter, tx.conflicts(decision.id), person)


def is_own_action(tx: Transaction, action: ActionPoint, person: str) -> bool:
    """Return whether a person may read and close an action as its owner. An empty `person` is the public."""
    return bool(person) and action.owner == person and not is_barred_from_item(tx, action.item, person)


def list_cited_refs(sent: SentUp) -> list[str]:
    """Return what may be a decision's reference in a report. Quorate gives one with each decision that it quotes."""
    return list(dict.fromkeys(_MAY_BE_REF.findall(f"{sent.title}\n{sent.words}")))


def find_report_confidentiality(tx: Transaction, sent: SentUp) -> str | None:
    """Return why a report to a parent committee is confidential: it cites a decision that is. Otherwise None."""
    cited = filter(None, map(tx.decision_by_ref, list_cited_refs(sent)))
    return next((decision.confidential for decision in cited if decision.confidential is not None), None)


def can_read_shared_paper(tx: Transaction, items: Iterable[AgendaItem], person: str) -> bool:
    """Return whether a person may read a paper that has followed its business through these agenda items.

    A deputy needs to cover only one of the meetings at which it is confidential.
    """
    confidential = [item for item in items if item.confidential is not None]
    hidden = [item for item in confidential if not can_read_item(tx, item, person)]
    if not hidden or not person:
        return not hidden
    members = {member for item in confidential for member in _list_covered_on_item(tx, item, person)}
    return all(
        _can_deputy_read(tx, item.matter, members) and not is_excluded_from_item(tx, item, person) for item in hidden
    )


def privy(tx: Transaction, body: str, person: str) -> frozenset[Role]:
    """Return the person's roles in the body if they give access to all its confidential matters, or else an empty set.

    A deputy reads only the business that they cover, and a signatory only what they are asked to sign. A ruling or
    `list_kept_from` may still keep this person out of one matter.
    """
    roles = get_viewer_roles(tx, body, person) - {Role.OFFICER, Role.ALTERNATE}
    if (body, SECRETARIAT) in tx.offices_of(person):
        roles |= {Role.SECRETARIAT}
    return roles if can_see(Shown.CONFIDENTIAL, roles) else frozenset()


def list_kept_from(tx: Transaction, business: AgendaItem | Decision) -> set[str]:
    """Return who was chosen not to read the business while it is confidential, on any occasion of its matter.

    That takes away what an office or having brought it gives. It takes nothing from a member or a deputy.
    """
    return tx.kept_from(business.body).get(business.matter, set())


def is_form_kept_from(tx: Transaction, body: str, form: Mapping[str, Any] | None, person: str) -> bool:
    """Return whether confidential business that waits to start is kept from someone, or may continue what is."""
    if not form or person in tx.holders(body).values():
        return False
    if not form.get("confidential") and form.get(PART_TWO, "") in ("", PUBLIC):
        return False
    chosen = form.get("kept_from") or ()
    earlier = tx.decision(form["after"]) if form.get("after") else None
    matters, kept = (form.get("matter"), earlier and earlier.matter, *form.get("same_matter", ())), tx.kept_from(body)
    # A draft meeting gives a line's key before each person.
    people = [answer.rpartition(":")[2] for answer in chosen.split(",")] if isinstance(chosen, str) else chosen
    return person in people or any(person in kept.get(str(matter), ()) for matter in matters)


def can_read_form(tx: Transaction, body: str, form: Mapping[str, Any] | None, person: str) -> bool:
    """Return whether a person's own role lets them read confidential business that waits to start."""
    return bool(person and privy(tx, body, person)) and not is_form_kept_from(tx, body, form, person)


def was_asked_to_sign(tx: Transaction, decision: Decision, person: str) -> bool:
    """Return whether a current signatory has been asked to sign a decision, or their office has answered already."""
    if not signs_for(tx, decision, tx.terms_on(decision), person):
        return False
    return tx.signature(decision.id) is not None or tx.has_message(make_key("signature-request", decision.id, person))


def _is_trusted_with_decision(tx: Transaction, decision: Decision, person: str) -> bool:
    if _is_excluded(tx, decision.matter, tx.conflicts(decision.id), person):
        return False
    if decision.state is DecisionState.OPEN and seats_of(tx, decision, person):
        return True
    roles = privy(tx, decision.body, person)
    is_trusted = roles or was_asked_to_sign(tx, decision, person) or _is_author(tx, decision, person)
    if Role.HOLDER in roles or (is_trusted and person not in list_kept_from(tx, decision)):
        return True
    if is_unconfirmed_on(tx, decision, person):
        return False
    return _can_deputy_read(tx, decision.matter, list_covered_on_decision(tx, decision, person))


def _is_trusted_with_item(tx: Transaction, item: AgendaItem, person: str) -> bool:
    if is_excluded_from_item(tx, item, person):
        return False
    roles = privy(tx, item.body, person)
    if Role.HOLDER in roles or ((roles or _is_author(tx, item, person)) and person not in list_kept_from(tx, item)):
        return True
    return _can_deputy_read(tx, item.matter, _list_covered_on_item(tx, item, person))


def _list_covered_on_item(tx: Transaction, item: AgendaItem, person: str) -> set[str]:
    if find_unconfirmed(tx, item.body, person) is not None:
        return set()
    return list_covered_on_item(tx, item, person)


def _is_author(tx: Transaction, business: AgendaItem | Decision, person: str) -> bool:
    """Return whether the person brought the business, and still has a role of their own."""
    author = business.proposed_by if isinstance(business, AgendaItem) else business.opened_by
    return person == author and bool(get_viewer_roles(tx, business.body, person) - {Role.ALTERNATE})


def _can_deputy_read(tx: Transaction, matter: str, members: set[str]) -> bool:
    """Return whether a deputy covers for any `members`, none of whom must withdraw without a deputy voting instead."""
    return bool(members) and not any(
        interest.declared_by in members and interest.ruling is Ruling.WITHDRAW
        for interest in list_interests(tx, matter)
    )


def is_excluded_from_item(tx: Transaction, item: AgendaItem, person: str) -> bool:
    entries = (conflict for conflict in tx.item_conflicts(item.meeting) if conflict.item == item.id)
    return _is_excluded(tx, item.matter, entries, person)


def _is_excluded(tx: Transaction, matter: str, entries: Iterable[Conflict | ItemConflict], person: str) -> bool:
    """Return whether a ruling excluded the person from this occasion, or excludes them from its matter now.

    An occasion that is over has no entry for an interest that was declared later, or in a matter linked to it since.
    """
    interests: list[Conflict | ItemConflict | MatterInterest] = list(entries)
    if matter in tx.matters_declared_by(person):  # A register asks this once, however many decisions it lists.
        interests += list_interests(tx, matter)
    return any(interest.declared_by == person and interest.ruling in AWAY for interest in interests)


def check_not_kept_out(tx: Transaction, business: AgendaItem | Decision, person: str) -> Finding | None:
    """Refuse what someone who runs a meeting would record about business that is kept from them."""
    if not is_kept_out(tx, business, person):
        return None
    if isinstance(business, AgendaItem):
        can_read = can_read_item(tx, business, person)
    else:
        can_read = can_read_decision(tx, business, person)
    return None if can_read else Finding(code="item-hidden", met=False, reading="state")
