"""Remove from a brief what its reader may not see, so that no page, form or message can show it."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from typing import Any

from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.items import ItemBrief
from bot.services.briefs.meeting_details import Around, Minuted
from bot.services.checks.visibility import Shown, redact
from bot.services.matters.notices import split_notice
from bot.services.participants.confidentiality import (
    can_read_decision,
    decision_told,
    is_item_hidden,
    is_own_action,
    item_told,
)
from bot.services.participants.meeting_roles import AbsentPartner
from storage.facts import ActionPoint, Decision, MinutesState, Presence, Sitting, SittingState
from storage.facts.around_meetings import ViewShared
from storage.transaction import Transaction

# Redact the confidential parts of a read model for a reader who may not see them.
# This module decides which parts to redact; `bot.services.checks.visibility` lists the fields that survive. Throughout,
# an empty `person` means an audience that anyone may be in, such as a channel.


def decision_shown(tx: Transaction, brief: DecisionBrief, decision: Decision, person: str) -> DecisionBrief:
    """Return the brief itself if `person` may read the decision, and a redacted copy if not."""
    return brief if can_read_decision(tx, decision, person) else replace(redact(brief), withheld=True)


def items_shown(
    tx: Transaction, items: tuple[ItemBrief, ...], sitting: Sitting, actions: tuple[ActionPoint, ...], person: str
) -> Mapping[str, Any]:
    """Return the fields to replace in a meeting's brief if it has items that `person` may not read.

    The financial log and corrections to the minutes are free text that may mention those items, so they go too.
    """
    visible = tuple(_redact_item(tx, brief, person) for brief in items)
    hidden = {old.item.id for old, new in zip(items, visible, strict=True) if old is not new}
    if not hidden:
        return {}
    matters, _ = split_notice(sitting.matters, [brief.item for brief in items], hidden)
    financial_log = None if sitting.financial_log is None else ""
    return {
        "items": visible,
        "sitting": replace(sitting, matters=matters, financial_log=financial_log),
        "actions": tuple(
            action for action in actions if action.item not in hidden or is_own_action(tx, action, person)
        ),
        "corrections": (),
    }


def actions_shown(tx: Transaction, actions: tuple[ActionPoint, ...], person: str) -> tuple[ActionPoint, ...]:
    """Drop the actions that came from an item which `person` may not read, except their own."""
    return tuple(
        action for action in actions if not is_item_hidden(tx, action.item, person) or is_own_action(tx, action, person)
    )


def redact_around(tx: Transaction, around: Around, person: str) -> Around:
    """Redact absent members' views on hidden items, and hidden decisions that wait for the reader's answer."""

    def redact_views(views: Iterable[ViewShared]) -> tuple[ViewShared, ...]:
        return tuple(
            redact(view) if view.person != person and is_item_hidden(tx, view.item, person) else view for view in views
        )

    return replace(
        around,
        views=redact_views(around.views),
        partners_away=tuple(replace(away, positions=redact_views(away.positions)) for away in around.partners_away),
        hanging=tuple(replace(wait, decision=decision_told(tx, wait.decision, person)) for wait in around.hanging),
    )


def _redact_item(tx: Transaction, brief: ItemBrief, person: str) -> ItemBrief:
    """Redact an item's brief if any part of it is hidden. Access to the item and to each decision is separate."""
    item = item_told(tx, brief.item, person)
    about = decision_told(tx, brief.about, person) if brief.about else None
    motions = tuple(
        motion if can_read_decision(tx, motion.decision, person) else redact(motion) for motion in brief.put
    )
    motions_visible = all(new is old for new, old in zip(motions, brief.put, strict=True))
    if item.confidential is None and not motions_visible:  # The notes of a public heading follow its motion to Part II.
        item = replace(item, note="", motion_text=None, motion_cost=None)
    if item is not brief.item or about is not brief.about or not motions_visible:
        return replace(redact(brief), item=item, put=motions, about=about)
    if brief.in_dispute is not None and not can_read_decision(tx, brief.in_dispute.decision, person):
        return replace(brief, in_dispute=redact(brief.in_dispute))
    return brief


@dataclass(frozen=True, slots=True, kw_only=True)
class Parts:
    """The parts of a meeting that are hidden from some of the people who may know of it."""

    items: tuple[ItemBrief, ...]
    sitting: Sitting
    presences: tuple[Presence, ...]
    around: Around


def as_seen(parts: Parts, person: str, shown: frozenset[Shown]) -> Mapping[str, Any]:
    """Return the brief's fields redacted for `person`, who may see only the `shown` parts of the meeting."""
    readable = Shown.NOTES if parts.sitting.minutes is MinutesState.NONE else Shown.MINUTES
    minuted = parts.sitting.state is SittingState.CLOSED and readable in shown
    parts = replace(parts, around=_redact_details(parts.around, person, shown | ({Shown.VIEWS} if minuted else set())))
    if Shown.AGENDA not in shown:
        parts = _limit_to_guest(parts, person if Shown.ITEM in shown else "")
    # The note of decisions is for everyone on the committee from the close, even before the draft minutes are sent.
    has_record = parts.sitting.state is SittingState.CLOSED and Shown.MINUTES in shown
    if Shown.INTERESTS not in shown:
        items = (item.withhold_natures(lambda _interest: False) for item in parts.items)
        parts = replace(parts, items=tuple(item if has_record else replace(item, declared=()) for item in items))
    if readable not in shown:
        bare = tuple(replace(entry, item=replace(entry.item, note="")) for entry in parts.items)
        parts = replace(parts, items=bare, sitting=replace(parts.sitting, financial_log=None))
    changed = {"items": parts.items, "sitting": parts.sitting, "presences": parts.presences, "around": parts.around}
    unread = {} if readable in shown else {"corrections": ()} if has_record else _UNREAD
    return {**changed, "shown": shown, **unread}


_UNREAD: Mapping[str, Any] = {"actions": (), "corrections": (), "minuted": Minuted()}


def _redact_details(around: Around, person: str, shown: frozenset[Shown]) -> Around:
    """Remove other people's shared views, and recipients' email addresses, unless the reader may see them."""
    if Shown.VIEWS not in shown:
        away = tuple(_redact_positions(partner, person) for partner in around.partners_away)
        own = tuple(view for view in around.views if view.person == person)
        around = replace(around, views=own, partners_away=away)
    if around.copying is not None and Shown.ADDRESSES not in shown:
        bare = tuple(replace(recipient, email="") for recipient in around.copying.recipients)
        around = replace(around, copying=replace(around.copying, recipients=bare))
    return around


def _redact_positions(partner: AbsentPartner, person: str) -> AbsentPartner:
    """Remove the text of a partner's written positions, except those that `person` wrote."""
    positions = (entry if entry.person == person else replace(entry, words="") for entry in partner.positions)
    return replace(partner, positions=tuple(positions))


def _limit_to_guest(parts: Parts, person: str) -> Parts:
    """Limit a meeting to what a guest sees: its time and place, and the items that they are invited for."""
    invitations = tuple(guest for guest in parts.around.invitations if guest.person == person)
    return Parts(
        items=tuple(entry for entry in parts.items if person in entry.invited),
        sitting=replace(parts.sitting, matters=""),
        presences=tuple(presence for presence in parts.presences if presence.person == person),
        around=replace(parts.around, absent={}, invitations=invitations),
    )
