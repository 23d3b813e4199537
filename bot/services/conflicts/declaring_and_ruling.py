"""Declare an interest in a vote or an agenda item, rule on it, change a ruling, or withdraw a mistaken interest.

A ruling applies to the whole matter, and changing one that has applied on an earlier occasion needs a reason. Asking a
member to abstain counts as a ruling, and can be reversed.
"""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Ruling
from bot.rules.terms.interests import KINDS, UNSTATED
from bot.rules.terms.parts import Terms
from bot.services.agenda.agreement_requests import note_edit
from bot.services.agenda.items import is_item_pending
from bot.services.agenda.sub_items import list_down_to, make_parts
from bot.services.alternates.at_meetings import follow_rulings
from bot.services.checks.fields import REASON_LIMIT, FieldErrors, check_words, clean_text, wrong_fields
from bot.services.checks.permissions import Role, check_role, not_met
from bot.services.conflicts.subjects import Subject, load_item, load_subject, load_vote
from bot.services.decisions.interests import RulingEffect, apply_interests, record_ruling, request_rulings
from bot.services.matters.headings import find_scope, label_items, list_governed_motions
from bot.services.matters.interests import (
    find_entry,
    find_interest,
    get_interest_id,
    list_entries,
    list_part_matters,
    list_ruled_matters,
)
from bot.services.participants.confidentiality import decision_told, item_told
from bot.services.participants.meeting_roles import load_meeting
from bot.services.participants.presiding import Presiding, choose_ruler, list_part_entries, list_rulers
from bot.services.participants.proxy_instructions import find_instructions, read_choice
from bot.services.participants.recusals import list_bars_on
from bot.services.shared_writes.refusals import refuse_unknown
from storage.facts import Act, AgendaItem, Conflict, Decision, DecisionState, InError, ItemConflict, SittingState
from storage.queries.inbox import service_result
from storage.transaction import Transaction

SET_ASIDE, RESTORED = "set-aside", "restored"

KIND = "indirect"
"""The kind of interest that is stored, because no one has specified one."""

_ALREADY = {InError.AGREED: "interest-withdrawn", InError.REFUSED: "interest-stands"}


@dataclass(frozen=True, slots=True, kw_only=True)
class Declaration:
    """A stored declaration, and who rules on it. `ruling` is set if the member decided for themselves."""

    id: str
    seat: str
    ruler: Presiding
    ruling: Ruling | None = None
    is_for_directors: bool = False
    """The other directors decide, and `ruler` only records that."""


def declare[Entry: (Conflict, ItemConflict)](
    tx: Transaction, subject: Subject[Entry], *, kind: str, nature: str, votes: bool
) -> Declaration | Refusal | FieldErrors:
    """Record the actor's interest and ask for a ruling. It bars nothing until then.

    If the terms let members decide for themselves, their choice in `votes` is applied at once instead.
    """
    entry = read_entry(subject, tx.act.person, kind, nature)
    if isinstance(entry, Refusal | FieldErrors):
        return entry
    if subject.terms.conflicts.members_decide:
        return store_with_own_ruling(tx, subject, entry, Ruling.TAKE_PART if votes else Ruling.WITHDRAW)
    if any(_is_same(entry, earlier) for earlier in subject.list_entries()):
        return subject.refuse("conflict", not_met(subject.terms, "interest-declared-already", "conflicts"))
    return store_for_ruling(tx, subject, entry)


def _is_same[Entry: (Conflict, ItemConflict)](entry: Entry, earlier: Entry) -> bool:
    """An interest that its member has called an error can be declared again."""
    is_standing = earlier.raised_by is None and earlier.in_error in (None, InError.REFUSED)
    is_repeat = (entry.declared_by, entry.kind) == (earlier.declared_by, earlier.kind)
    return is_standing and is_repeat and entry.nature.casefold().rstrip(".") == earlier.nature.casefold().rstrip(".")


def read_entry[Entry: (Conflict, ItemConflict)](
    subject: Subject[Entry], person: str, kind: str, nature: str
) -> Entry | Refusal | FieldErrors:
    """Check that a person can declare this interest now, and return its entry without storing it."""
    seat = subject.find_declaring_seat(person)
    if isinstance(seat, Finding):
        return subject.refuse("conflict", seat)
    nature = clean_text(nature, lines=True)
    unknown = (
        None
        if kind in (*KINDS, UNSTATED)
        else Finding(code="kind-unknown", met=False, facts={"kinds": KINDS}, reading="entry")
    )
    errors = wrong_fields({"kind": unknown, "nature": check_words(nature, name="nature", limit=REASON_LIMIT)})
    return subject.make_entry(seat, person, kind, nature) if errors is None else errors


def store_for_ruling[Entry: (Conflict, ItemConflict)](
    tx: Transaction, subject: Subject[Entry], entry: Entry
) -> Declaration:
    """Store an interest in the subject's matter, and ask for a ruling on it."""
    ruler = choose_ruler(subject.load_occasion(), entry)
    subject.store(entry, ruler)
    apply_interests(tx, subject.record.matter)
    is_for_directors = subject.terms.is_left_to_directors(entry.seat)
    return Declaration(id=entry.id, seat=entry.seat, ruler=ruler, is_for_directors=is_for_directors)


def store_with_own_ruling[Entry: (Conflict, ItemConflict)](
    tx: Transaction, subject: Subject[Entry], entry: Entry, ruling: Ruling
) -> Declaration:
    """Store an interest with the member's own ruling, which also replaces those on their earlier ones."""
    member = Presiding(person=entry.declared_by, as_what="member")
    subject.store(entry, member)
    own = [
        stored
        for stored in subject.list_entries()
        if stored.declared_by == member.person and stored.raised_by is None and stored.in_error is not InError.AGREED
    ]
    for stored in own:
        subject.apply_ruling(stored, ruling)
    for stored in own:
        record_ruling(tx, subject.record, stored, ruling)
    return Declaration(id=entry.id, seat=entry.seat, ruler=member, ruling=ruling)


def get_occasion(tx: Transaction, entry: Conflict | ItemConflict) -> Decision | AgendaItem | None:
    return tx.decision(entry.decision) if isinstance(entry, Conflict) else tx.item(entry.item)


def find_pending_entry(tx: Transaction, entry_id: str) -> Conflict | ItemConflict | None:
    """Return the same interest's entry on an open vote or, failing that, on a pending agenda item."""
    entry = find_entry(tx, entry_id)
    occasion = None if entry is None else get_occasion(tx, entry)
    if entry is None or occasion is None:
        return None
    entries = list_entries(tx, occasion.matter, get_interest_id(entry))
    pending = [sibling for sibling in entries if _is_pending(tx, sibling)]
    return min(pending, key=lambda sibling: (not isinstance(sibling, Conflict), sibling.id != entry_id), default=None)


def is_reason_needed(tx: Transaction, matter: str, entry: Conflict | ItemConflict) -> bool:
    """Return whether changing a ruling needs a reason, because it applied to a vote or item that is over."""
    matters = (matter, *list_part_matters(tx, matter))
    entries = [sibling for related in matters for sibling in list_entries(tx, related, get_interest_id(entry))]
    return entry.ruling is not None and any(sibling.ruling and not _is_pending(tx, sibling) for sibling in entries)


def check_reason(
    tx: Transaction, terms: Terms, matter: str, entry: Conflict | ItemConflict, *, ruling: Ruling, reason: str
) -> Finding | None:
    """Return a `Finding` if this would change an earlier occasion's ruling without a reason."""
    if reason or ruling is entry.ruling or not is_reason_needed(tx, matter, entry):
        return None
    return not_met(terms, "ruling-needs-reason", "conflicts")


def _is_pending(tx: Transaction, entry: Conflict | ItemConflict) -> bool:
    occasion = get_occasion(tx, entry)
    if isinstance(occasion, Decision):
        return occasion.state is DecisionState.OPEN
    return occasion is not None and is_item_pending(tx, occasion)


def find_lodged_effect(tx: Transaction, matter: str, entry: Conflict | ItemConflict, ruling: Ruling) -> str:
    """Return `SET_ASIDE`, `RESTORED` or "". `entry` has the earlier ruling, and so must the matter's other entries."""
    matters = list_ruled_matters(tx, matter, get_interest_id(entry))
    items = (item for ruled in matters for item in tx.matter_items(ruled))
    lodged = [item for item in items if _has_vote_ahead(tx, item, entry.declared_by)]
    if ruling.recuses:
        return SET_ASIDE if lodged else ""
    return RESTORED if any(_is_only_bar(tx, item, entry) for item in lodged) else ""


def _has_vote_ahead(tx: Transaction, item: AgendaItem, member: str) -> bool:
    """A lodged vote is not used while its member is in the room. Once a motion is put, that has its own notices."""
    meeting = load_meeting(tx, item.meeting, lock=False) if is_item_pending(tx, item) else None
    if meeting is None or member in meeting.there.values():
        return False
    instructions = find_instructions(tx, meeting.meeting, member)
    if instructions is None or read_choice(instructions.find_vote(find_scope(tx, item)).answer) is None:
        return False
    return not any(motion.state is DecisionState.OPEN or motion.outcome for motion in list_governed_motions(tx, item))


def _is_only_bar(tx: Transaction, item: AgendaItem, entry: Conflict | ItemConflict) -> bool:
    """The entry's new ruling may be stored already, so its earlier one is read from `entry` itself."""
    bars = {get_interest_id(row) for row in list_bars_on(tx, item, entry.declared_by)}
    if isinstance(entry, ItemConflict) and entry.item == item.id and entry.ruling and entry.ruling.recuses:
        bars.add(get_interest_id(entry))
    return bars == {get_interest_id(entry)}


def rule[Entry: (Conflict, ItemConflict)](
    tx: Transaction, subject: Subject[Entry], entry_id: str, ruling: Ruling, reason: str
) -> RulingEffect | Refusal:
    """Record the actor's ruling. One that bars the vote sets the member's aside, and one that lifts a bar restores it.

    It can be changed until the vote or item is over. After a vote has closed, only a ruling that the result is waiting
    for is allowed.
    """
    entry = next(entry for entry in subject.list_entries() if entry.id == entry_id)
    terms, matter = subject.terms, subject.record.matter
    finding = check_can_rule(tx, subject, entry) or check_reason(tx, terms, matter, entry, ruling=ruling, reason=reason)
    if finding is not None:
        return subject.refuse("ruling", finding)
    effect = subject.apply_ruling(entry, ruling)
    if entry.raised_by is not None and not ruling.recuses:
        subject.tell_abstention(entry, over=True)
    record_and_tell(tx, subject, entry, ruling, effect, reason=reason)
    return effect


def record_and_tell(
    tx: Transaction,
    subject: Subject[Any],
    entry: Conflict | ItemConflict,
    ruling: Ruling,
    effect: RulingEffect,
    *,
    reason: str = "",
) -> None:
    """Apply a ruling to the whole matter, and tell the member. An item's reaches its open motion only in this way."""
    effect = replace(effect, lodged=find_lodged_effect(tx, subject.record.matter, entry, ruling))
    if isinstance(entry, Conflict):
        subject.tell_member(entry, ruling, effect)
        record_ruling(tx, subject.record, entry, ruling, reason)
    else:
        restored = record_ruling(tx, subject.record, entry, ruling, reason, told=entry.declared_by)
        subject.tell_member(entry, ruling, replace(effect, restored=restored))
    if Ruling.SEND_ALTERNATE in (ruling, entry.ruling):
        follow_rulings(tx, subject.record.body)


def check_can_rule(tx: Transaction, subject: Subject[Any], entry: Conflict | ItemConflict) -> Finding | None:
    """Return why the actor can't rule on an interest: it is their own, another rules, or it is too late."""
    person, terms = tx.act.person, subject.terms
    if person == entry.declared_by or subject.holds(person, entry.seat):
        return not_met(terms, "ruling-own-conflict", "conflicts", seat=entry.seat)
    occasion = subject.load_occasion()
    ruler = choose_ruler(occasion, entry)
    roles = frozenset({Role.PRESIDING} if person in list_rulers(tx, occasion, entry) else ())
    finding = check_role(subject.permission, roles, terms, presiding=ruler.person or "", as_what=ruler.as_what)
    if finding is None and entry.in_error is InError.AGREED:
        return not_met(terms, "interest-withdrawn", "conflicts")
    return finding or subject.check_open(entry)


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareConflict:
    """A declaration of interest. `kind` is one of `KINDS`, and `nature` describes it in the member's own words.

    `votes` says whether they will still vote, if the terms leave that choice to them.
    """

    act: Act
    decision: str
    kind: str
    nature: str
    votes: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictDeclared:
    """The stored declaration.

    `asked` is the person asked to rule, in the role `asked_as`, or None if no one can. `ruling` is set if the member
    decided for themselves.
    """

    conflict: str
    decision: str
    ref: str
    seat: str
    asked: str | None
    asked_as: str
    ruling: Ruling | None = None
    is_for_directors: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RuleOnConflict:
    """`reason` is needed to change a ruling that has applied on an earlier occasion."""

    act: Act
    conflict: str
    ruling: Ruling
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ConflictRuled:
    """`voided` is the number of ballots that the ruling set aside."""

    conflict: str
    decision: str
    ref: str
    seat: str
    ruling: Ruling
    voided: int


def declare_conflict(tx: Transaction, command: DeclareConflict) -> ConflictDeclared | Refusal | FieldErrors:
    vote = load_vote(tx, command.decision)
    if vote is None:
        return refuse_unknown("no-such-decision")
    result = declare(tx, vote, kind=command.kind, nature=command.nature, votes=command.votes)
    return describe_declaration(vote.record, result) if isinstance(result, Declaration) else result


def describe_declaration(decision: Decision, declaration: Declaration) -> ConflictDeclared:
    return ConflictDeclared(
        conflict=declaration.id,
        decision=decision.id,
        ref=decision.ref,
        seat=declaration.seat,
        asked=declaration.ruler.person,
        asked_as=declaration.ruler.as_what,
        is_for_directors=declaration.is_for_directors,
        ruling=declaration.ruling,
    )


def rule_on_conflict(tx: Transaction, command: RuleOnConflict) -> ConflictRuled | Refusal:
    entry = find_entry(tx, command.conflict)
    if not isinstance(entry, Conflict) or (vote := load_vote(tx, entry.decision)) is None:
        return refuse_unknown("no-such-offer")
    result = rule(tx, vote, entry.id, command.ruling, command.reason)
    if isinstance(result, Refusal):
        return result
    return ConflictRuled(
        conflict=entry.id,
        decision=entry.decision,
        ref=vote.record.ref,
        seat=entry.seat,
        ruling=command.ruling,
        voided=len(result.voided),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class DeclareOnItem:
    """A declaration of interest in an agenda item. The other fields are as in `DeclareConflict`."""

    act: Act
    item: str
    kind: str
    nature: str
    votes: bool = False


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemConflictDeclared:
    """`asked` is the person asked to rule, or None if no one can. `ruling` is set if the member decided."""

    conflict: str
    item: str
    seat: str
    asked: str | None
    ruling: Ruling | None = None
    is_for_directors: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class RuleOnItem:
    """`reason` is needed to change a ruling that has applied on an earlier occasion."""

    act: Act
    conflict: str
    ruling: Ruling
    reason: str = ""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class ItemConflictRuled:
    conflict: str
    item: str
    seat: str
    ruling: Ruling


def declare_on_item(tx: Transaction, command: DeclareOnItem) -> ItemConflictDeclared | Refusal | FieldErrors:
    item = load_item(tx, command.item)
    if item is None:
        return refuse_unknown("no-such-meeting-here")
    result = declare(tx, item, kind=command.kind, nature=command.nature, votes=command.votes)
    if not isinstance(result, Declaration):
        return result
    return ItemConflictDeclared(
        conflict=result.id,
        item=item.record.id,
        seat=result.seat,
        asked=result.ruler.person,
        ruling=result.ruling,
        is_for_directors=result.is_for_directors,
    )


def rule_on_item(tx: Transaction, command: RuleOnItem) -> ItemConflictRuled | Refusal:
    entry = find_entry(tx, command.conflict)
    if not isinstance(entry, ItemConflict) or (item := load_item(tx, entry.item)) is None:
        return refuse_unknown("no-such-offer")
    result = rule(tx, item, entry.id, command.ruling, command.reason)
    if isinstance(result, Refusal):
        return result
    return ItemConflictRuled(conflict=entry.id, item=entry.item, seat=entry.seat, ruling=command.ruling)


@dataclass(frozen=True, slots=True, kw_only=True)
class ExtendRuling:
    act: Act
    conflict: str
    last: str
    """The ID of the last item to cover."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RulingExtended:
    item: str


def extend_ruling(tx: Transaction, command: ExtendRuling) -> RulingExtended | Refusal:
    """It must come before the ruling, because that tells the member what it covers."""
    entry = find_entry(tx, command.conflict)
    if not isinstance(entry, ItemConflict) or (subject := load_item(tx, entry.item)) is None:
        return refuse_unknown("no-such-offer")
    entry = next(current for current in subject.list_entries() if current.id == entry.id)
    if (finding := check_can_rule(tx, subject, entry)) is not None:
        return subject.refuse("ruling", finding)
    lines = list_down_to(tx, subject.record, command.last)
    if entry.ruling is not None or not lines:
        return subject.refuse("ruling", not_met(subject.terms, "cannot-cover", "meeting"))
    make_parts(tx, subject.record, lines)
    if subject.meeting.sitting.state is SittingState.CALLED:
        note_edit(tx, subject.meeting)
    return RulingExtended(item=entry.item)


@dataclass(frozen=True, slots=True, kw_only=True)
class ChangeRuling:
    """`conflict` is the ID of the interest's entry on any occasion of the matter."""

    act: Act
    conflict: str
    ruling: Ruling
    reason: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RulingQuery:
    act: Act
    conflict: str


@dataclass(frozen=True, slots=True, kw_only=True)
class RulingToChange:
    """What the form shows to the person who can change a ruling."""

    conflict: str
    title: str
    person: str
    nature: str
    ruling: Ruling
    terms: Terms
    is_member: bool
    """The person holds the seat, so a deputy could vote in their place."""
    needs_reason: bool
    parts: tuple[tuple[str, str], ...] = ()
    """For a heading, the ID of the interest's entry on each part that is still to be taken, and that part's name."""


def find_ruling_to_change(tx: Transaction, query: RulingQuery) -> RulingToChange | None:
    """Return the ruling that applies now. None if there is none, nothing is open, or this person cannot change it."""
    entry = find_pending_entry(tx, query.conflict)
    occasion = None if entry is None else get_occasion(tx, entry)
    body = None if occasion is None else tx.body(occasion.body)
    if entry is None or entry.ruling is None or occasion is None or body is None:
        return None
    person = query.act.person
    subject = load_subject(tx, entry, lock=False)
    if subject.terms.conflicts.members_decide or check_can_rule(tx, subject, entry) is not None:
        return None
    shown = decision_told(tx, occasion, person) if isinstance(occasion, Decision) else item_told(tx, occasion, person)
    return RulingToChange(
        conflict=entry.id,
        title=shown.title,
        person=entry.declared_by,
        nature=entry.nature if shown is occasion else "",
        ruling=entry.ruling,
        terms=tx.terms(body.terms),
        is_member=tx.holders(body.id).get(entry.seat) == entry.declared_by,
        needs_reason=is_reason_needed(tx, occasion.matter, entry),
        parts=_name_parts(tx, query),
    )


def list_changeable_rulings(tx: Transaction, entries: Iterable[str]) -> tuple[str, ...]:
    """Return the IDs of those interests for which the actor would get the form that changes a ruling."""
    return tuple(entry for entry in entries if find_ruling_to_change(tx, RulingQuery(act=tx.act, conflict=entry)))


def _name_parts(tx: Transaction, query: RulingQuery) -> tuple[tuple[str, str], ...]:
    entry = find_entry(tx, query.conflict)
    if not isinstance(entry, ItemConflict):
        return ()
    numbers = {item: label.alone for item, label in label_items(tx.items(entry.meeting)).items()}
    return tuple(
        (own.id, f"{numbers.get(part.id, '')} {item_told(tx, part, query.act.person).title}".strip())
        for part, own in list_part_entries(tx, entry)
    )


def change_ruling(tx: Transaction, command: ChangeRuling) -> ConflictRuled | ItemConflictRuled | Refusal | FieldErrors:
    """Change a ruling for the matter's open vote or pending agenda item, and for every later occasion."""
    entry = find_pending_entry(tx, command.conflict)
    if entry is None:
        return refuse_unknown("nothing-to-rule-on")
    reason = clean_text(command.reason, lines=True)
    if (error := check_words(reason, name="reason", limit=REASON_LIMIT)) is not None:
        return FieldErrors(errors={"reason": error})
    if entry.ruling is command.ruling:
        return FieldErrors(errors={"ruling": Finding(code="ruling-unchanged", met=False, reading="entry")})
    if isinstance(entry, Conflict):
        on_vote = RuleOnConflict(act=command.act, conflict=entry.id, ruling=command.ruling, reason=reason)
        return rule_on_conflict(tx, on_vote)
    return rule_on_item(tx, RuleOnItem(act=command.act, conflict=entry.id, ruling=command.ruling, reason=reason))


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


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawInterest:
    """`conflict` is the ID of the interest's entry on any occasion of the matter."""

    act: Act
    conflict: str


@dataclass(frozen=True, slots=True, kw_only=True)
class AnswerWithdrawal:
    act: Act
    conflict: str
    agree: bool


@dataclass(frozen=True, slots=True, kw_only=True)
class WithdrawableQuery:
    act: Act
    conflicts: tuple[str, ...]


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class InterestWithdrawal:
    """How the request stands. While it is open, `asked` must answer it, and is None if no one can."""

    state: InError
    asked: str | None = None


def withdraw_interest(tx: Transaction, command: WithdrawInterest) -> InterestWithdrawal | Refusal:
    """Ask to withdraw the actor's own interest. It applies, with any ruling, until whoever rules has agreed.

    If the terms let members decide for themselves, it is withdrawn at once.
    """
    named = find_entry(tx, command.conflict)
    if named is None or not _is_own(named, command.act.person):
        return refuse_unknown("no-such-offer")
    entry = find_open_entry(tx, named) or named
    subject = load_subject(tx, entry)
    entry, matter = find_entry(tx, entry.id) or entry, subject.record.matter
    state = find_interest(tx, matter, entry).in_error
    if state in _ALREADY:
        return subject.refuse("in-error", not_met(subject.terms, _ALREADY[state], "conflicts"))
    if subject.check_open(entry) is not None:
        return subject.refuse("in-error", not_met(subject.terms, "interest-business-over", "conflicts"))
    if subject.terms.conflicts.members_decide:
        return _withdraw(tx, subject, entry)
    if state is None:
        _mark(tx, subject, entry, InError.ASKED)
        request_rulings(tx, matter)
    return InterestWithdrawal(state=InError.ASKED, asked=choose_ruler(subject.load_occasion(), entry).person)


def answer_withdrawal(tx: Transaction, command: AnswerWithdrawal) -> InterestWithdrawal | Refusal:
    """Agree or refuse. Agreement has the effect of a ruling that the member can vote, and is final."""
    entry = find_entry(tx, command.conflict)
    if entry is None:
        return refuse_unknown("no-such-offer")
    subject = load_subject(tx, entry)
    entry = find_entry(tx, entry.id) or entry
    finding = check_can_rule(tx, subject, entry)
    if finding is None and entry.in_error is not InError.ASKED:
        finding = not_met(subject.terms, "interest-stands", "conflicts")
    if finding is not None:
        return subject.refuse("ruling", finding)
    if command.agree:
        return _withdraw(tx, subject, entry)
    subject.tell_member(_mark(tx, subject, entry, InError.REFUSED), None)
    request_rulings(tx, subject.record.matter)
    return InterestWithdrawal(state=InError.REFUSED)


def list_withdrawable(tx: Transaction, query: WithdrawableQuery) -> frozenset[str]:
    """Return those of the entries that the actor can ask to withdraw now, one for each interest."""
    by_interest: dict[str, str] = {}
    for conflict in query.conflicts:
        entry = find_entry(tx, conflict)
        if entry is None or not _is_own(entry, query.act.person):
            continue
        open_entry = find_open_entry(tx, entry)
        if open_entry is not None and open_entry.in_error is None:
            by_interest.setdefault(get_interest_id(entry), entry.id)
    return frozenset(by_interest.values())


def _is_own(entry: Conflict | ItemConflict, person: str) -> bool:
    return entry.declared_by == person and entry.raised_by is None


def find_open_entry(tx: Transaction, entry: Conflict | ItemConflict) -> Conflict | ItemConflict | None:
    """Return an entry of the same interest that can still be ruled on, preferring the latest vote's.

    The matter in which it was declared comes first, so an interest in a heading is withdrawn from all its parts.
    """
    interest = get_interest_id(entry)
    sources = (find_entry(tx, interest) or entry, entry)
    matters = dict.fromkeys(load_subject(tx, source, lock=False).record.matter for source in sources)
    entries = (other for matter in matters for other in reversed(list_entries(tx, matter, interest)))
    return next((other for other in entries if load_subject(tx, other, lock=False).check_open(other) is None), None)


def _withdraw(tx: Transaction, subject: Subject[Any], entry: Conflict | ItemConflict) -> InterestWithdrawal:
    entry = _mark(tx, subject, entry, InError.AGREED)
    effect = subject.apply_ruling(entry, Ruling.TAKE_PART)
    interest = get_interest_id(entry)
    for matter in list_part_matters(tx, subject.record.matter):
        for shared in list_entries(tx, matter, interest):
            if load_subject(tx, shared, lock=False).check_open(shared) is None:
                tx.mark_in_error(shared, InError.AGREED)
    record_and_tell(tx, subject, entry, Ruling.TAKE_PART, effect)
    return InterestWithdrawal(state=InError.AGREED)


def _mark(
    tx: Transaction, subject: Subject[Any], entry: Conflict | ItemConflict, state: InError
) -> Conflict | ItemConflict:
    """Store and log the state. Agreement travels with its ruling, so never reaches an occasion that is over."""
    for other in list_entries(tx, subject.record.matter, get_interest_id(entry)):
        tx.mark_in_error(other, None if state is InError.AGREED and other.id != entry.id else state)
    subject.log(f"in-error-{state}", {"conflict": entry.id, "of_seat": entry.seat})
    return replace(entry, in_error=state)
