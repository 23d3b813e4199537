"""Preview a pasted list of members for a new body, and apply it once all of its questions are answered."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, cast

from bot.imports.headings import folded
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.terms.reading import read_terms
from bot.services.bodies.holders import today
from bot.services.common.fields import FieldErrors, clean_text
from bot.services.imports.reading import read_roster
from bot.services.imports.rosters import NAMES_NOBODY, ROLES_UNFIT, ListAnswers, Part, Roster
from bot.services.people.by_email import parse_invitee, read_owners
from bot.services.people.names import plain_name
from bot.services.setup.drafts import DraftSaved, draft_of, saved
from bot.services.setup.listed_roles import TOPIC, RolePlan, can_fit_roles, move_to_new_roles, plan_roles
from bot.services.setup.own_roles import MAX_NAME, plan_own_roles, takes_own_roles
from bot.services.setup.people import seated
from bot.services.setup.reseating import vacate_earlier
from bot.services.setup.rule_changes import ChangeRule, change_rule
from bot.services.setup.shared_roles import list_shareable, move_to_shared_roles, plan_shared_roles
from storage.facts import Act, Draft, PlaceKind

if TYPE_CHECKING:
    from bot.rules.editing.edit import Written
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


@dataclass(frozen=True, slots=True, kw_only=True)
class TickVoters:
    """Command to save one page of answers about who has a vote. People are given by `Listed.key`.

    Anyone who was `shown` and not chosen is left out. `organisations` has one name on each line, if it was asked for.
    """

    act: Act
    draft: str
    shown: Sequence[str]
    voters: Sequence[str] = ()
    members: Sequence[str] = ()
    attendees: Sequence[str] = ()
    organisations: str | None = None


def tick_voters(tx: Transaction, command: TickVoters) -> DraftSaved | FieldErrors | Refusal:
    """Save the answers in the draft. No one has a role until the list is confirmed."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    chosen = {Part.VOTES: command.voters, Part.MEMBER: command.members, Part.ATTENDS: command.attendees}
    parts = dict.fromkeys(command.shown, Part.LEFT_OUT.value)
    for part, keys in chosen.items():
        for key in parts.keys() & set(keys):
            if parts[key] != Part.LEFT_OUT:
                return FieldErrors(errors={part.value: Finding(code="list-two-parts", met=False, reading="entry")})
            parts[key] = part.value
    answers = {**draft.list_answers, "parts": {**_load_answers(draft).parts, **parts}}
    if command.organisations is not None:
        names = (clean_text(line)[:MAX_NAME] for line in command.organisations.splitlines())
        answers["organisations"] = list({folded(name): name for name in names if folded(name)}.values())
        if not answers["organisations"]:
            return FieldErrors(errors={"organisations": Finding(code="list-unanswered", met=False, reading="entry")})
    roster = _read_list(tx, replace(draft, list_answers=answers), {})
    given = {person.part for person in roster.listed}
    needed = set(chosen) if roster.organisations is None else {Part.VOTES}
    if not (roster.unanswered or given & needed or (roster.has_people and roster.organisations is None)):
        return FieldErrors(errors={Part.VOTES.value: Finding(code="list-no-voters", met=False, reading="entry")})
    return saved(tx, draft, list_answers=answers)


def listed(tx: Transaction, query: ListQuery) -> Roster | None:
    """Return the parsed member list of the requester's own draft, or None if there is none."""
    draft = tx.get(Draft, query.draft)
    if draft is None or draft.started_by != query.act.person or not draft.listed:
        return None
    return _read(tx, draft, query.said, is_preview=True)[0]


def take_list(tx: Transaction, command: TakeList) -> DraftSaved | FieldErrors | Refusal:
    """Give everyone in a draft's pasted list their place. Nothing is saved while a question is unanswered."""
    draft = draft_of(tx, command.draft, command.act.person)
    if isinstance(draft, Refusal):
        return draft
    roster, plan = _read(tx, draft, command.said)
    if roster.unanswered:
        return FieldErrors(errors={"roster": Finding(code="list-votes-unclear", met=False, reading="entry")})
    draft = _drop_left_out(draft, roster)
    if roster.doubts:
        return FieldErrors(errors={doubt.field: doubt.finding for doubt in roster.doubts})
    if draft.listed and roster.is_empty:
        return FieldErrors(errors={"roster": NAMES_NOBODY})
    if isinstance(plan, tuple):
        return _take_own_roles(tx, draft, roster, *plan)
    if plan is None and roster.unfit is not None:
        return FieldErrors(errors={"roster": ROLES_UNFIT})
    if plan is not None:
        listed_roster = roster
        fitted = _fit_roles(tx, draft, plan) if roster.unfit is None else None
        if fitted is None:
            return FieldErrors(errors={"roster": ROLES_UNFIT})
        after = read_terms(fitted.terms, fitted.fill)
        if roster.shared:
            roster = move_to_shared_roles(roster, plan, read_terms(draft.terms, draft.fill), after)
        else:
            roster = move_to_new_roles(roster, plan, after)
        draft = _drop_left_out(fitted, listed_roster)
    return _seat_roster(tx, draft, roster)


def _take_own_roles(
    tx: Transaction, draft: Draft, roster: Roster, written: Written, ids: list[str]
) -> DraftSaved | FieldErrors:
    """Replace the draft's roles, and everyone in them, with the list's."""
    kinds = (PlaceKind.SEAT if role.is_member else PlaceKind.ATTENDEE for role in roster.planned.values())
    places = dict(zip((role.place for role in roster.own_roles), zip(kinds, ids, strict=True), strict=True))
    moved = Roster()
    for entry in roster.entries:
        moved.enter(replace(entry, place=places.get(entry.place, entry.place)))
    seats = {seat: person for seat, person in draft.seats.items() if moved.seats.get(seat) == person}
    attendees = {place: person for place, person in draft.attendees.items() if moved.attendees.get(place) == person}
    since = {name: day for name, day in draft.since.items() if _is_still_held(name, seats, attendees)}
    draft = replace(draft, terms=written.data, fill=written.fill, seats=seats, attendees=attendees, since=since)
    return _seat_roster(tx, draft, moved, terms=written.data, fill=written.fill, history={})


def _is_still_held(name: str, seats: Mapping[str, object], attendees: Mapping[str, object]) -> bool:
    kind, _, place = name.partition(".")
    return place in {"seats": seats, "attendees": attendees}.get(kind, {place})


def _seat_roster(tx: Transaction, draft: Draft, roster: Roster, **changes: object) -> DraftSaved | FieldErrors:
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
        **changes,
    )


def _fit_roles(tx: Transaction, draft: Draft, plan: RolePlan) -> Draft | None:
    """Save the roles as the form for them would, and return the draft without the holders of any that have gone."""
    result = change_rule(tx, ChangeRule(act=tx.act, draft=draft.id, topic=TOPIC, values=plan.values))
    fitted = tx.get(Draft, draft.id) if isinstance(result, DraftSaved) else None
    if fitted is None:
        return None
    seats = read_terms(fitted.terms, fitted.fill).seat_ids
    return replace(fitted, seats={seat: person for seat, person in fitted.seats.items() if seat in seats})


def _drop_left_out(draft: Draft, roster: Roster) -> Draft:
    """Return the draft without the roles that were given earlier to people who are now left out."""
    left_out, kept = set[object](), set[object]()
    for person in roster.listed:
        (left_out if person.part is Part.LEFT_OUT else kept).update(person.people or [plain_name(person.name)])

    def is_left_out(holder: object) -> bool:
        invitee = parse_invitee(str(holder))
        identity = plain_name(invitee[0]) if invitee else holder
        return identity in left_out and identity not in kept

    seats = {seat: holder for seat, holder in draft.seats.items() if not is_left_out(holder)}
    attendees = {place: holder for place, holder in draft.attendees.items() if not is_left_out(holder)}
    since = {name: day for name, day in draft.since.items() if _is_still_held(name, seats, attendees)}
    return replace(draft, seats=seats, attendees=attendees, since=since)


def _load_answers(draft: Draft) -> ListAnswers:
    return ListAnswers(**cast("Mapping[str, Any]", draft.list_answers))


def _read_list(tx: Transaction, draft: Draft, said: Mapping[str, str], *, is_preview: bool = False) -> Roster:
    terms = read_terms(draft.terms, draft.fill)
    is_own = takes_own_roles(draft, terms)
    can_fit = not is_own and can_fit_roles(draft, terms)
    answers = _load_answers(draft)
    if is_own and not answers.organisations:  # Any earlier answers were given for another model.
        answers = replace(answers, parts={})
    return read_roster(
        draft.listed or "",
        terms,
        tx.everybody(),
        said,
        today(tx.now(), terms),
        owners=read_owners(tx),
        can_add_roles=can_fit,
        shareable=() if can_fit or is_own else list_shareable(draft, terms),
        answers=answers,
        is_preview=is_preview,
        has_own_titles=is_own,
    )


def _read(
    tx: Transaction, draft: Draft, said: Mapping[str, str], *, is_preview: bool = False
) -> tuple[Roster, RolePlan | tuple[Written, list[str]] | None]:
    roster = _read_list(tx, draft, said, is_preview=is_preview)
    if roster.unanswered or not roster.was_read:
        return roster, None
    draft, terms = _drop_left_out(draft, roster), read_terms(draft.terms, draft.fill)
    if roster.own_roles:
        return roster, plan_own_roles(roster, draft, terms, said, is_preview=is_preview)
    if roster.shared:
        return roster, plan_shared_roles(roster, draft, terms)
    can_fit = roster.organisations is None and can_fit_roles(draft, terms)
    return roster, plan_roles(roster, draft, terms, said) if can_fit else None
