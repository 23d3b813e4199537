"""Work out a reader's roles in a decision or a meeting, what they may do now, and whether they can see its card."""

from dataclasses import dataclass, replace
from datetime import datetime

from bot.rules.conduct.actors import are_deputies_voteless, may_act
from bot.rules.conduct.meetings import stands_down
from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Capacity, Choice
from bot.rules.terms.parts import Terms
from bot.services.agenda.adding_items import check_may_agree
from bot.services.checks.permissions import PERMISSIONS, Role
from bot.services.decisions.confidentiality import check_may_mark
from bot.services.decisions.editing import check_may_extend, check_title_editable, may_correct
from bot.services.decisions.opening_options import can_start_for_chair
from bot.services.decisions.recorded_attendance import Counted, counted_as
from bot.services.decisions.reminders import list_asked_proxies, may_remind
from bot.services.interests.suggestions import RegisterMatch, list_undeclared_on_vote
from bot.services.meetings.rescheduling import can_record_not_held
from bot.services.participants.decision_roles import (
    check_cover_applies,
    check_cover_started,
    check_deputy_address,
    check_deputy_period,
    check_only_named,
    check_voteless_deputy,
    offices,
)
from bot.services.participants.kept_out import can_change_kept_out
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import list_agreeing_seats, load_meeting, roles_at, unfit_at
from bot.services.participants.viewers import get_viewer_roles
from bot.services.results.disputes import Dispute
from bot.services.results.facts import DecisionFacts
from bot.services.results.voters import (
    Voter,
    can_replace_deputy_vote,
    explain_deputy_limit,
    explain_instructed,
    find_instructed_seats,
    find_member_covered,
    find_seats_over_limit,
    is_only_response,
    is_response_needed,
    list_asked,
    map_reserves,
    map_unused_proxies,
)
from bot.services.results.withdrawals import check_free_to_end, check_withdrawal
from storage.facts import Act, DecisionState, LodgedProxy, OfferState, Person, PersonKind, SittingState, Statement
from storage.message_keys import make_key
from storage.transaction import Transaction


@dataclass(frozen=True, slots=True, kw_only=True)
class DeputyVote:
    """The vote or consensus response that the reader's deputy gave for them. `choice` is "" if it is secret."""

    id: str
    person: str
    choice: str = ""
    can_replace: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ReaderBrief:
    """One reader's roles in a decision, with their own ballot. It must be shown only to that reader."""

    person: Person
    seats: tuple[str, ...]
    """Seats of the frozen electorate that the reader holds."""
    acting_for: tuple[str, ...]
    """Seats in which the reader acts as an accepted alternate."""
    is_chair: bool
    is_signatory: bool
    is_secretariat: bool
    my_ballot: tuple[Choice, str] | None
    """The choice and reference of the reader's live ballot."""
    owes: bool
    """The reader is asked to vote for a seat that has not yet voted."""
    recused: bool
    proxies_held: tuple[str, ...]
    """The seats whose accepted proxies the reader holds."""
    attendee: str | None = None
    """The reader's role as a regular attendee, if they have one."""
    counted: Counted | None = None
    """How the reader is counted at a meeting, if someone else recorded their attendance."""
    reminds: bool = False
    """The reader may send a reminder now to those who have not voted."""
    corrects: bool = False
    """The reader may correct a mistake in the proposal, because no one else has responded yet."""
    corrects_minutes: bool = False
    """Someone objects to a meeting's record of the decision, and the reader may correct those minutes now."""
    starts_for_chair: bool = False
    """The reader acts for the Chair and may start a vote, so is offered her buttons to restart, replace and rescind."""
    edits_title: bool = False
    marks_confidential: bool = False
    changes_kept_out: bool = False
    adds_papers: bool = False
    extends: bool = False
    """The reader may extend the deadline now."""
    voted_at: datetime | None = None
    """When `my_ballot` was cast."""
    voted_for: str = ""
    """The seat in which the reader cast `my_ballot` as an alternate, if they did."""
    not_yet: Finding | None = None
    """Why a deputy can't vote now: their cover lies ahead, their address is not confirmed, or the terms stop them."""
    withdraws: bool | None = None
    """Whether the reader may withdraw it now. If None, the Chair and the proposer are taken to."""
    proxies_to_cast: tuple[tuple[str, str], ...] = ()
    """The ID of each free proxy that the reader is asked to cast, with the name of the member who gave it."""
    proxies_in_reserve: tuple[tuple[str, str], ...] = ()
    """The same for those that the reader can cast, but is not asked to, because a deputy comes first."""
    reserves: tuple[Voter, ...] = ()
    """The voters of the seats that have a proxy in reserve, which the reader gave or holds."""
    is_former_opener: bool = False
    """The reader opened the decision, in a role that they have since left."""
    has_cover_ended: bool = False
    """The reader was a deputy on this decision, and can no longer vote or change their vote."""
    has_no_role: bool = False
    """The decision is over, and its reader, who took part in it, now has no role in the committee."""
    has_left_seat: bool = False
    """The reader cast `my_ballot` in a role that they have since left, so can't change it."""
    deputy_vote: DeputyVote | None = None
    proxies_cast: tuple[tuple[str, Choice], ...] = ()
    """For each free proxy that the reader has cast, the name of the member who gave it and the choice."""
    own_votes: tuple[tuple[str, Choice], ...] = ()
    """The reference and choice of each of the reader's live votes, including those cast as a proxy."""
    restored: tuple[tuple[str, str], ...] = ()
    """The reference of each ballot of the reader or their deputy that counts again, and that of its live copy."""
    responds_for: str = ""
    """The seat whose member has instructed a vote, if the reader is its deputy and responds only for the quorum."""
    asked_elsewhere: tuple[str, ...] = ()
    """The IDs of the decision and proxies that the message being rendered leaves to another live request."""
    register_matches: tuple[RegisterMatch, ...] = ()
    """For an officer, the undeclared matches in the register of interests while the vote is open."""
    rulings_to_change: tuple[str, ...] = ()
    """The IDs of the interests in an open vote whose ruling the reader may change. It is read only for Details."""


@dataclass(frozen=True, slots=True, kw_only=True)
class MeetingReader:
    """What a reader may do about the meeting now."""

    person: str
    may_run: bool
    belongs: bool
    sets_agenda: bool
    """The reader's agreement to the agenda is still needed."""
    stands_down: bool
    """The reader may record that the meeting was not held, or must agree to cancel it and has not yet."""
    seats: tuple[str, ...]
    invites: bool = False
    """The reader may invite a guest for an item."""
    presides: bool = False
    may_agree: bool | None = None
    """Whether the terms let the reader set this meeting's agenda. If None, those who may run it are taken to."""
    adds: bool = True
    """The reader may propose an agenda item."""
    edits_agenda: bool = False
    records_not_held: bool = False
    only_starts: bool = False
    """The reader stands in for the Chair, so may start the meeting, but has no other powers over it until then."""

    @property
    def is_officer(self) -> bool:
        """Whether the reader chairs the meeting, may chair it or is its secretary."""
        return self.may_run and not self.only_starts


def add_register_matches(
    tx: Transaction, facts: DecisionFacts, reader: ReaderBrief, presiding: str | None
) -> ReaderBrief:
    is_officer = reader.is_chair or reader.is_secretariat or reader.person.id == presiding
    if not is_officer or facts.decision.state is not DecisionState.OPEN:
        return reader
    return replace(reader, register_matches=list_undeclared_on_vote(tx, facts.decision))


def add_extending(tx: Transaction, facts: DecisionFacts, terms: Terms, reader: ReaderBrief) -> ReaderBrief:
    """Add whether the reader may extend the vote. That needs a query, so it is asked only about officers."""
    is_officer = reader.is_secretariat or any(seat in terms.may_preside for seat in (*reader.seats, *reader.acting_for))
    can_extend = (reader.is_chair or is_officer) and check_may_extend(tx, facts, terms, reader.person.id) is None
    return replace(reader, extends=True) if can_extend else reader


def add_ending(tx: Transaction, facts: DecisionFacts, terms: Terms, reader: ReaderBrief) -> ReaderBrief:
    """Add whether the reader may correct or withdraw an open vote. That can need a query about who is away."""
    if facts.decision.state is not DecisionState.OPEN:
        return reader
    person = reader.person.id
    roles = offices(tx, facts.decision, terms, person)
    return replace(
        reader,
        corrects=may_correct(tx, facts, terms, roles, person) and check_free_to_end(facts, terms, person) is None,
        withdraws=check_withdrawal(tx, facts, terms, person, roles) is None,
    )


def add_correcting(tx: Transaction, dispute: Dispute | None, reader: ReaderBrief) -> ReaderBrief:
    """Add whether the reader may correct the minutes that a member objects to."""
    meeting = load_meeting(tx, dispute.meeting, lock=False) if dispute is not None and dispute.meeting else None
    can_correct = meeting is not None and unfit_at(tx, "minutes-noting", meeting, reader.person.id) is None
    return replace(reader, corrects_minutes=True) if can_correct else reader


def reader_on(tx: Transaction, facts: DecisionFacts, terms: Terms, reader: str, presiding: str | None) -> ReaderBrief:
    """Return a reader's roles in a decision and what they may do, with their own ballot."""
    decision = facts.decision
    seats = tuple(seat for seat, person in facts.holders.items() if person == reader)
    accepted = (n.seat for n in facts.nominations if n.person == reader and n.state is OfferState.ACCEPTED)
    unconfirmed = check_deputy_address(tx, decision, reader) if reader in facts.unconfirmed else None
    acting = () if unconfirmed else tuple(dict.fromkeys(accepted))
    roles = offices(tx, decision, terms, reader) | ({Role.PRESIDING} if presiding == reader else set())
    own = next((ballot for ballot in facts.ballots if ballot.cast_by == reader), None)
    voted_for = own.seat if own is not None and own.capacity is Capacity.ALTERNATE else ""
    is_open = decision.state is DecisionState.OPEN
    instructed = find_instructed_seats(terms, facts) if acting or voted_for else frozenset()
    barred = facts.ruled.barred(dict.fromkeys(seats, reader)).intersection(seats)
    barred |= facts.ruled.barred(dict.fromkeys(acting, reader), acting=True).intersection(acting)
    to_cast, in_reserve = _split_unused_proxies(tx, terms, facts, reader) if is_open else ([], [])
    return ReaderBrief(
        person=tx.person(reader) or Person(team=decision.team, id=reader, name=reader, kind=PersonKind.STRANGER),
        seats=seats,
        acting_for=acting,
        is_chair=Role.CHAIR in roles,
        is_signatory=Role.SIGNATORY in roles,
        is_secretariat=Role.SECRETARIAT in roles,
        my_ballot=(own.choice, own.id) if own is not None else None,
        owes=is_open and any(person == reader for _, person in list_asked(terms, facts)),
        recused=bool(barred),
        proxies_held=tuple(p.grantor for p in facts.proxies_in_force if p.holder_person == reader),
        attendee=next((place for place, person in tx.attendees(decision.body).items() if person == reader), None),
        counted=counted_as(tx, facts, reader),
        reminds=may_remind(terms, facts, roles, reader, tx.now()),
        starts_for_chair=not is_open and Role.CHAIR not in roles and can_start_for_chair(tx, decision, reader),
        marks_confidential=decision.confidential is None and check_may_mark(tx, decision, terms, roles, reader) is None,
        changes_kept_out=bool(roles) and can_change_kept_out(tx, decision, reader),
        edits_title=check_title_editable(tx, facts, terms, roles, reader) is None,
        withdraws=None if is_open else check_withdrawal(tx, facts, terms, reader, roles) is None,
        voted_at=own.cast_at if own is not None else None,
        voted_for=voted_for,
        is_former_opener=reader == decision.opened_by and Role.OPENER not in roles,
        has_no_role=not is_open and bool(seats or acting) and not get_viewer_roles(tx, decision.body, reader),
        has_cover_ended=check_deputy_period(tx, decision, terms, reader) is not None if acting else bool(voted_for),
        has_left_seat=own is not None and own.capacity is Capacity.SELF and own.seat not in seats,
        not_yet=_explain_acting(facts, terms, acting if terms.voters.isdisjoint(seats) else ())
        if seats or acting
        else unconfirmed or _explain_no_part(tx, facts, terms, reader),
        deputy_vote=_find_deputy_vote(tx, facts, terms, reader, frozenset(seats) - barred),
        proxies_to_cast=_name_givers(tx, to_cast),
        proxies_in_reserve=_name_givers(tx, in_reserve),
        reserves=_list_reserves(terms, facts, reader) if is_open else (),
        proxies_cast=_list_proxies_cast(tx, facts, reader),
        own_votes=_list_own_votes(facts, reader),
        restored=_list_restored(tx, facts, reader),
        responds_for=next((seat for seat in (*acting, voted_for) if seat in instructed), "")
        if is_response_needed(terms, decision)
        else "",
    )


def _list_own_votes(facts: DecisionFacts, reader: str) -> tuple[tuple[str, Choice], ...]:
    kinds = (facts.ballots, facts.proxy_votes)
    return tuple((vote.id, vote.choice) for votes in kinds for vote in votes if vote.cast_by == reader)


def _list_restored(tx: Transaction, facts: DecisionFacts, reader: str) -> tuple[tuple[str, str], ...]:
    """Only a late departure copies a ballot, so other votes need no query."""
    if facts.decision.departures is None:
        return ()
    own = [row for row in facts.ballots if reader in (row.cast_by, facts.holders.get(row.seat))]
    cast = tx.ballots(facts.decision.id, live_only=False) if own else ()
    return tuple((old.id, live.id) for live in own for old in cast if live.is_copy_of(old))


def _explain_acting(facts: DecisionFacts, terms: Terms, acting: tuple[str, ...]) -> Finding | None:
    """Return why the deputy in these seats can't vote in an open decision, if the terms stop them."""
    if not acting or facts.decision.state is not DecisionState.OPEN:
        return None
    if are_deputies_voteless(terms):
        return may_act(terms, seat=acting[0], authority=None)
    if not is_response_needed(terms, facts.decision) and find_instructed_seats(terms, facts).issuperset(acting):
        return explain_instructed(terms, acting[0])
    return explain_deputy_limit(terms) if find_seats_over_limit(terms, facts).issuperset(acting) else None


def _explain_no_part(tx: Transaction, facts: DecisionFacts, terms: Terms, reader: str) -> Finding | None:
    return (
        check_voteless_deputy(tx, facts.decision, terms, reader)
        or check_cover_started(tx, facts.decision, terms, reader)
        or check_only_named(tx, facts.decision, terms, reader)
        or check_cover_applies(tx, facts.decision, terms, reader)
    )


def _find_deputy_vote(
    tx: Transaction, facts: DecisionFacts, terms: Terms, reader: str, voting_seats: frozenset[str]
) -> DeputyVote | None:
    decision = facts.decision
    for vote in facts.consensus.values() if facts.consenting else facts.ballots:
        if facts.holders.get(vote.seat) != reader or find_member_covered(tx, decision, vote) != reader:
            continue
        if is_only_response(tx, decision, vote):
            continue
        can_replace = vote.seat in voting_seats and can_replace_deputy_vote(tx, decision, terms, vote, reader)
        if isinstance(vote, Statement):
            return DeputyVote(id=vote.id, person=vote.person, choice=vote.kind.value, can_replace=can_replace)
        choice = "" if terms.ballots.shown == "never" else vote.choice.value
        return DeputyVote(id=vote.id, person=vote.cast_by, choice=choice, can_replace=can_replace)
    return None


def _split_unused_proxies(
    tx: Transaction, terms: Terms, facts: DecisionFacts, reader: str
) -> tuple[list[LodgedProxy], list[LodgedProxy]]:
    """Return the free proxies that the reader is asked to cast, and the others that they can cast."""
    if all(proxy.holder_person != reader for proxy in facts.proxies):
        return [], []
    held = [proxy for proxy in map_unused_proxies(terms, facts) if proxy.holder_person == reader]
    asked = list_asked_proxies(terms, facts, tx.now())
    return [proxy for proxy in held if proxy in asked], [proxy for proxy in held if proxy not in asked]


def _name_givers(tx: Transaction, proxies: list[LodgedProxy]) -> tuple[tuple[str, str], ...]:
    return tuple((proxy.id, giver.name if (giver := tx.person(proxy.lodged_by)) else "") for proxy in proxies)


def _list_reserves(terms: Terms, facts: DecisionFacts, reader: str) -> tuple[Voter, ...]:
    return tuple(voter for voter in map_reserves(terms, facts).values() if reader in (voter.member, voter.reserve))


def _list_proxies_cast(tx: Transaction, facts: DecisionFacts, reader: str) -> tuple[tuple[str, Choice], ...]:
    """Leave out a proxy that has ended, or whose member has since voted in person."""
    choices = {vote.proxy: vote.choice for vote in facts.proxy_votes if vote.cast_by == reader}
    if not choices:
        return ()
    voted = {ballot.seat for ballot in facts.ballots}
    cast = (proxy for proxy in facts.proxies_in_force if proxy.id in choices and proxy.grantor not in voted)
    return tuple((giver.name if (giver := tx.person(proxy.lodged_by)) else "", choices[proxy.id]) for proxy in cast)


def reader_of(
    tx: Transaction, house: MeetingFacts, person: str, waits: tuple[str, ...], agreed: frozenset[str]
) -> MeetingReader:
    """Return what a person may do about a meeting now.

    `waits` has the seats that have yet to agree to the agenda, and `agreed` those that have agreed to cancel.
    """
    roles, ahead = roles_at(tx, house, person), house.sitting.state is SittingState.CALLED
    seats, in_post = house.seats_of(person), list_agreeing_seats(tx, house, person)
    mine = [seat for seat in in_post if seat in stands_down(house.terms)]
    records_not_held = can_record_not_held(tx, house, person)
    may_run = not roles.isdisjoint(PERMISSIONS["beginning" if ahead else "item"].roles)
    return MeetingReader(
        records_not_held=records_not_held,
        person=person,
        may_run=may_run,
        only_starts=may_run and roles.isdisjoint(PERMISSIONS["item"].roles),
        belongs=not roles.isdisjoint(PERMISSIONS["presence"].roles),
        sets_agenda=any(seat in waits for seat in in_post),
        stands_down=records_not_held or not agreed.issuperset(mine),
        seats=seats,
        presides=Role.PRESIDING in roles,
        invites=unfit_at(tx, "invitation", house, person) is None,
        edits_agenda=ahead and not roles.isdisjoint(PERMISSIONS["agenda-edit"].roles),
        may_agree=check_may_agree(tx, house, person) is None,
        adds=not roles.isdisjoint(PERMISSIONS["agenda-item"].roles),
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class CardQuery:
    """The acting person is the reader. If there is none, the reader is the channel."""

    act: Act
    decision: str


@dataclass(frozen=True, slots=True, kw_only=True)
class CardPlace:
    message: str
    """The ID of the card's outbox message."""
    channel: str
    ts: str
    """Empty until the card has been posted."""
    is_own_channel: bool
    """The reader is a member, attendee or secretary of the committee, and so belongs in its channel."""
    is_guest: bool
    """The reader is a guest in the workspace, who can open only the channels that they are in."""


def find_card(tx: Transaction, query: CardQuery) -> CardPlace | None:
    """Return where a decision's card is, or None if it has none."""
    if (card := tx.message(make_key("card", query.decision))) is None:
        return None
    reader = query.act.person
    is_own = not reader or _belongs_in_channel(tx, card.body, reader)
    person = None if is_own else tx.person(reader)
    return CardPlace(
        message=card.id,
        channel=card.sent_channel,
        ts=card.sent_ts,
        is_own_channel=is_own,
        is_guest=person is not None and person.kind is PersonKind.GUEST,
    )


def _belongs_in_channel(tx: Transaction, body: str, person: str) -> bool:
    roles = get_viewer_roles(tx, body, person)
    return not roles.isdisjoint({Role.HOLDER, Role.ATTENDEE}) or person in tx.officers(body, Role.SECRETARIAT)
