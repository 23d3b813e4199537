"""Preview a pasted list of members for a new body, and apply it once all of its questions are answered."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING

from bot.rules.facts.findings import Refusal
from bot.rules.terms.reading import read_terms
from bot.services.bodies.holders import today
from bot.services.common.fields import FieldErrors
from bot.services.imports.reading import read_roster
from bot.services.imports.rosters import NAMES_NOBODY, ROLES_UNFIT
from bot.services.people.by_email import read_owners
from bot.services.setup.drafts import DraftSaved, draft_of
from bot.services.setup.listed_roles import TOPIC, RolePlan, can_fit_roles, move_to_new_roles, plan_roles
from bot.services.setup.people import seated
from bot.services.setup.reseating import vacate_earlier
from bot.services.setup.rule_changes import ChangeRule, change_rule
from bot.services.setup.shared_roles import list_shareable, move_to_shared_roles, plan_shared_roles
from storage.facts import Act, PlaceKind

if TYPE_CHECKING:
    from bot.services.imports.rosters import Roster
    from storage.facts import Draft
    from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class ListQuery:
    """A query for a draft's pasted list. `said` holds the answers to its questions so far, by field name."""

    act: Act
    draft: str
    said: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class TakeList:
    """Command to apply a draft's pasted list. `said` holds the answers to its questions, by field name."""

    act: Act
    draft: str
    said: Mapping[str, str] = field(default_factory=dict)


def listed(tx: Transaction, query: ListQuery) -> Roster | None:
    """Return the parsed member list of the requester's own draft, or None if there is none."""
    draft = tx.draft(query.draft)
    if draft is None or draft.started_by != query.act.person or not draft.listed:
        return None
    return _read(tx, draft, query.said, is_preview=True)[0]


def take_list(tx: Transaction, command: TakeList) -> DraftSaved | FieldErrors | Refusal:
    """Give everyone in a draft's pasted list their place. Nothing is saved while a question is unanswered."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    roster, plan = _read(tx, draft, command.said)
    if roster.doubts:
        return FieldErrors(errors={doubt.field: doubt.finding for doubt in roster.doubts})
    if draft.listed and roster.is_empty:
        return FieldErrors(errors={"roster": NAMES_NOBODY})
    if plan is not None:
        fitted = _fit_roles(tx, draft, plan) if roster.unfit is None else None
        if fitted is None:
            return FieldErrors(errors={"roster": ROLES_UNFIT})
        after = read_terms(fitted.terms, fitted.fill)
        if roster.shared:
            roster = move_to_shared_roles(roster, plan, read_terms(draft.terms, draft.fill), after)
        else:
            roster = move_to_new_roles(roster, plan, after)
        draft = fitted

    vacant = {kind: {entry.place[1]: "" for entry in roster.entries if entry.place[0] is kind} for kind in PlaceKind}
    terms, places = read_terms(draft.terms, draft.fill), roster.seats | roster.attendees
    outside = {office: [list(contact) for contact in contacts] for office, contacts in roster.outside.items()}
    return seated(
        tx,
        draft,
        {**vacate_earlier(draft.seats, places, terms), **vacant[PlaceKind.SEAT], **roster.seats},
        {**vacate_earlier(draft.attendees, places, terms), **vacant[PlaceKind.ATTENDEE], **roster.attendees},
        since=roster.since,
        officers={**draft.officers, **roster.officers},
        outside={**draft.outside, **outside},
        listed=None,
    )


def _fit_roles(tx: Transaction, draft: Draft, plan: RolePlan) -> Draft | None:
    """Save the roles as the form for them would, and return the draft without the holders of any that have gone."""
    result = change_rule(tx, ChangeRule(act=tx.act, draft=draft.id, topic=TOPIC, values=plan.values))
    fitted = tx.draft(draft.id) if isinstance(result, DraftSaved) else None
    if fitted is None:
        return None
    seats = read_terms(fitted.terms, fitted.fill).seat_ids
    return replace(fitted, seats={seat: person for seat, person in fitted.seats.items() if seat in seats})


def _read(
    tx: Transaction, draft: Draft, answers: Mapping[str, str], *, is_preview: bool = False
) -> tuple[Roster, RolePlan | None]:
    terms = read_terms(draft.terms, draft.fill)
    can_fit, day = can_fit_roles(draft, terms), today(tx.now(), terms)
    roster = read_roster(
        draft.listed or "",
        terms,
        tx.everybody(),
        answers,
        day,
        owners=read_owners(tx),
        can_add_roles=can_fit,
        shareable=() if can_fit else list_shareable(draft, terms),
        is_on_form=True,
        is_preview=is_preview,
    )
    if roster.shared:
        return roster, plan_shared_roles(roster, draft, terms)
    return roster, plan_roles(roster, draft, terms, answers) if can_fit and roster.was_read else None
