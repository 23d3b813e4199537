"""End stored absences, and tell the people who were relying on them."""

from __future__ import annotations

from collections.abc import Sequence

from bot.services.alternates.absent_holders import find_givers_at_risk
from bot.services.alternates.mandate_spans import Span
from bot.services.common.cover import ENDED_ON_REQUEST, MEMBER_LEFT
from bot.services.common.messages import notify_about_body
from bot.services.people.away import list_absences
from bot.services.people.places import in_charge
from bot.services.people.ruling_requests import forward_body_requests
from storage.facts import Body, Mandate
from storage.facts.absences import Absence
from storage.message_keys import make_key
from storage.transaction import Transaction


def end_absences(tx: Transaction, body: Body, absences: Sequence[Absence]) -> None:
    """End one member's absences at their word. Tell the officers who recorded them, and those whose proxy they hold."""
    if not absences:
        return
    member, recipients = absences[0].person, set[str]()
    chairs, secretaries = in_charge(tx, body.id, tx.terms(body.terms))
    for absence in absences:
        _end(tx, body, absence, ENDED_ON_REQUEST)
        recipients |= {absence.recorded_by} & (chairs | secretaries)
        recipients |= find_givers_at_risk(tx, body, member, Span(begins_at=absence.begins_at, ends_at=absence.ends_at))
    data = {"given_by": member, "member": user.name if (user := tx.person(member)) else "", "body": body.name}
    for person in sorted(recipients - {member}):
        notify_about_body(tx, "absence-ended", body, person, absences[0].id, data=data)
    forward_body_requests(tx, body.id)


def end_leavers_absences(tx: Transaction, body_id: str, person: str) -> None:
    """End the absences of someone who has just left a seat, unless they hold another."""
    if person not in tx.holders(body_id).values() and (body := tx.body(body_id)) is not None:
        for absence in list_absences(tx, body_id, person):
            _end(tx, body, absence, MEMBER_LEFT)


def retire_past_absences(tx: Transaction, body: str) -> None:
    """Take I'm back off the messages about absences whose last day has passed. Nothing new is sent."""
    for absence in tx.absences(body):
        for report in filter(None, (absence.cover, absence.id)) if absence.is_over(tx.now()) else ():
            message = tx.parcel(make_key("absence-recorded", report, absence.person))
            if message is not None and message.data and not message.data.get("has_ended"):
                tx.amend_message(message.key, {"has_ended": True, "has_passed": True})


def mark_report_ended(tx: Transaction, body: Body, member: str, report: str, *, has_left: bool = False) -> None:
    """Make the member's message about an absence say that it has ended, without I'm back."""
    if (message := tx.parcel(make_key("absence-recorded", report, member))) is not None and message.data:
        facts = {**message.data, "has_ended": True, "has_left": has_left}
        notify_about_body(tx, "absence-recorded", body, member, report, data=facts, anew=True)


def mark_cover_ended(tx: Transaction, body: Body, cover: Mandate) -> None:
    """Update the member's message about an absence that an officer recorded. It keeps I'm back while they are away."""
    member, message = cover.given_by, tx.parcel(make_key("absence-recorded", cover.id, cover.given_by))
    absence = next((away for away in list_absences(tx, body.id, member) if away.cover == cover.id), None)
    if absence is None or message is None or not message.data:
        mark_report_ended(tx, body, member, cover.id)
        return
    facts = {**message.data, "mandate": "", "report": absence.id}
    notify_about_body(tx, "absence-recorded", body, member, cover.id, data=facts, anew=True)


def _end(tx: Transaction, body: Body, absence: Absence, why: str) -> None:
    tx.update(Absence, absence.id, ended_at=tx.now())
    tx.log(body.id, "slack:absence:ended", {"absence": absence.id, "given_by": absence.person, "why": why})
    for report in filter(None, (absence.cover, absence.id)):
        mark_report_ended(tx, body, absence.person, report, has_left=why == MEMBER_LEFT)
