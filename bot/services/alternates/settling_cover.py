"""Bring a committee's cover into line with its absences, rulings and named deputies. This is how a deputy is called."""

from __future__ import annotations

from dataclasses import replace

from bot.services.alternates.applied_mandates import leave_vote, rejoin_vote
from bot.services.alternates.cover_facts import CoverFacts, list_cover_facts, load_cover_facts
from bot.services.alternates.cover_plan import CoverPlan, plan_cover
from bot.services.alternates.ending_mandates import end
from bot.services.alternates.mandate_messages import refresh_mandate_messages, tell_mandate, told_of
from bot.services.alternates.mandates import start_cover
from bot.services.alternates.vote_deputies import store_nomination
from bot.services.common.cover import NOT_NEEDED, is_in_force, lasts, list_meeting_cover
from bot.services.common.messages import notify_about_body
from bot.services.people.meeting_notices import send_missed_notices
from bot.services.people.ruling_requests import forward_body_requests
from storage.facts import Body, Mandate, MandateKind, Meeting
from storage.message_keys import make_key
from storage.transaction import Transaction

HELD = "cover-held"
"""The kind of message that asks a member to start cover that rests on their deputy's own entry."""


def settle_cover(tx: Transaction, body_id: str, *, confirmed: str = "") -> None:
    """Start, end and adjust named deputies' cover. Running it again changes nothing and sends nothing.

    It runs before each commit, and in the periodic check. `confirmed` is a member whose new cover the caller will
    confirm in a message of its own.
    """
    # A deputy whom one member releases may be free for another, so there is a second round.
    for _ in range(2):
        members = _list_unsettled_members(tx, body_id)
        if not members or (body := tx.body(body_id)) is None:
            return
        tx.lock_mandates(body_id)
        for member in members:
            facts = load_cover_facts(tx, body, member)
            _carry_out(tx, facts, _plan_news(tx, facts), is_confirmed=member == confirmed)


def has_unsettled_cover(tx: Transaction, body_id: str) -> bool:
    return bool(_list_unsettled_members(tx, body_id))


def _list_unsettled_members(tx: Transaction, body_id: str) -> list[str]:
    body = tx.body(body_id)
    everyone = list_cover_facts(tx, body) if body else ()
    return [facts.member for facts in everyone if _plan_news(tx, facts) != CoverPlan()]


def _plan_news(tx: Transaction, facts: CoverFacts) -> CoverPlan:
    """Return the plan, without the held cover of which the member has been told."""
    plan = plan_cover(tx, facts)
    held = (cover for cover in plan.held if not tx.has_message(make_key(HELD, _name_hold(cover), facts.member)))
    return replace(plan, held=list(held))


def _name_hold(cover: Mandate) -> str:
    return f"{cover.called_for}:{cover.person}"


def _carry_out(tx: Transaction, facts: CoverFacts, plan: CoverPlan, *, is_confirmed: bool) -> None:
    body = facts.body
    for cover in plan.ending:
        end(tx, body, cover, NOT_NEEDED)
    for cover in plan.starting:
        new = replace(cover, id=tx.new_id())
        start_cover(tx, body, new, is_with_apologies=is_confirmed)
    for cover in plan.changing:
        _change_exceptions(tx, facts, cover)
    for nomination in plan.nominating:
        if (vote := tx.lock_decision(nomination.decision or "", exclusive=True)) is not None:
            store_nomination(tx, vote, replace(nomination, id=tx.new_id()))
    for cover in plan.held:
        data = {**told_of(tx, body, cover), "subject": cover.called_for}
        notify_about_body(tx, HELD, body, facts.member, _name_hold(cover), data=data)


def _change_exceptions(tx: Transaction, facts: CoverFacts, cover: Mandate) -> None:
    """Take meetings and votes out of a deputy's period, or put them back, and tell the deputy."""
    before = next(earlier for earlier in facts.cover if earlier.id == cover.id)
    changed = before.exception_ids ^ cover.exception_ids
    tx.update_mandate(cover.id, exceptions=cover.exceptions)
    data = {"mandate": cover.id, "of_seat": cover.seat, "exceptions": sorted(cover.exception_ids)}
    tx.log(cover.body, "slack:alternate:changed", data)
    for meeting in (entry.meeting for entry in facts.meetings if entry.meeting.id in changed):
        if is_in_force(cover, meeting.held_at):
            tell_of_meeting(tx, facts.body, cover, meeting)
    for vote in sorted(vote.id for vote in facts.votes if vote.id in changed):
        if vote in cover.exception_ids:
            leave_vote(tx, vote, cover)
        else:
            rejoin_vote(tx, vote, cover)
    tell_mandate(tx, "mandate-offer", facts.body, cover, cover.person, anew=True)
    refresh_mandate_messages(tx, facts.body, cover)
    forward_body_requests(tx, cover.body)
    send_missed_notices(tx, cover.body, cover.person)


def tell_of_meeting(tx: Transaction, body: Body, cover: Mandate, meeting: Meeting) -> None:
    """Tell a deputy whether their period now includes a meeting, unless they cover it separately."""
    others = (other for other in list_meeting_cover(tx, meeting, MandateKind.ALTERNATE) if other.id != cover.id)
    if any((other.person, other.given_by) == (cover.person, cover.given_by) for other in others):
        return
    data = told_of(tx, body, replace(cover, meeting=meeting.id, begins_at=None, ends_at=None, exceptions=None))
    del data["meeting_id"]  # This is news about one date, so it must not follow the meeting to another.
    data["is_needed"] = lasts(cover, meeting.held_at, meeting.id)
    notify_about_body(tx, "cover-changed", body, cover.person, tx.new_id(), data=data)
