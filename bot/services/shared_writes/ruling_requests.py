"""Request each ruling from the people who can give it, and tell people when an earlier ruling applies again."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime

from bot.rules.conduct.actors import can_deputies_vote
from bot.rules.facts.findings import Finding, Waiting
from bot.rules.facts.record import MeetingVote, Ruling
from bot.rules.forecast.ratification import RULING_NEEDED
from bot.services.matters.interests import awaits_answer, find_recorder, get_interest_id
from bot.services.participants.confidentiality import can_read_item, decision_told, item_told
from bot.services.participants.meeting_facts import MeetingFacts
from bot.services.participants.meeting_roles import load_meeting, open_at
from bot.services.participants.presiding import (
    find_ruler,
    list_item_rulers,
    list_part_entries,
    list_vote_rulers,
    needs_own_request,
)
from bot.services.participants.recusals import ToRule, list_unanswered
from bot.services.results.facts import DecisionFacts, find_stopped_seats, is_decided_alone
from bot.services.results.outcomes import opened_again, outcome_now
from bot.services.results.ratification_meetings import may_be_asked
from bot.services.results.ratification_votes import drop_void_casting_vote, judged_there
from bot.services.results.roll import apply_later_rulings, asked_at
from bot.services.results.rules_input import find_unruled_seats, load_facts
from bot.services.results.ties import find_casting_voter, is_tied_as_recorded, list_unruled_interests
from bot.services.shared_writes.messages import notify, notify_about_body
from storage.facts import (
    AgendaItem,
    Conflict,
    Decision,
    DecisionState,
    InError,
    ItemConflict,
    ItemKind,
    ItemState,
    Meeting,
    Ratification,
)
from storage.message_keys import RulingStage, name_ruling_request
from storage.transaction import Transaction


def forward_requests(tx: Transaction, matter: str) -> None:
    """Send a matter's outstanding requests to anyone who can now answer and has not had them. Refresh the others."""
    entries = tx.matter_conflicts(matter)
    for entry in entries:
        if isinstance(entry, ItemConflict):
            tx.changed(meeting=entry.meeting)
        else:
            tx.changed(decision=entry.decision)
    on_votes: set[tuple[str, str]] = set()
    for entry in sorted(filter(awaits_answer, entries), key=lambda entry: isinstance(entry, ItemConflict)):
        if isinstance(entry, ItemConflict):
            _forward_on_item(tx, entry, on_votes)
        elif (decision := tx.decision(entry.decision)) is not None and _is_taking_rulings(tx, decision):
            for person in list_vote_rulers(tx, decision, entry):
                on_votes.add((get_interest_id(entry), person))
                send_vote_request(tx, decision, entry, person)


def _is_taking_rulings(tx: Transaction, decision: Decision) -> bool:
    """A closed vote asks only for the rulings that its result depends on, and a chair's action closes at once."""
    return decision.state is DecisionState.OPEN and not is_decided_alone(tx, decision)


def _forward_on_item(tx: Transaction, entry: ItemConflict, on_votes: set[tuple[str, str]]) -> None:
    """`on_votes` holds (interest, person) for the requests on open votes, whose answer also settles the item."""
    item, meeting = tx.item(entry.item), load_meeting(tx, entry.meeting, lock=False)
    if item is None or meeting is None or not needs_own_request(tx, meeting, item, entry):
        return
    for person in list_item_rulers(tx, meeting, entry):
        if (get_interest_id(entry), person) not in on_votes:
            data = describe_item_request(tx, meeting, item, entry, person)
            notify_about_body(tx, "item-ruling", meeting.body, person, _name_request(entry), data=data)


def forward_meeting_requests(tx: Transaction, meeting: str) -> None:
    """Forward a meeting's outstanding requests, after its attendance or its chair has changed."""
    _forward_for(tx, open_at(tx, meeting), [meeting])


def forward_body_requests(tx: Transaction, body: str) -> None:
    """Forward a committee's outstanding requests, after an officer has changed or gone away."""
    meetings = [sitting.meeting for sitting in tx.sittings_at_hand(body)]
    _forward_for(tx, tx.unsettled(body), meetings)


def _forward_for(tx: Transaction, votes: Iterable[Decision], meetings: Iterable[str]) -> None:
    matters = {vote.matter for vote in votes if tx.conflicts(vote.id)}
    items = (tx.item(entry.item) for meeting in meetings for entry in tx.item_conflicts(meeting))
    for matter in sorted(matters | {item.matter for item in items if item}):
        forward_requests(tx, matter)


def send_vote_request(tx: Transaction, decision: Decision, entry: Conflict, person: str, stage: str = "") -> None:
    """Ask a person to rule on an interest in a vote, once at each `stage` after the close."""
    notify(tx, "conflict-ruling", decision, person, _name_request(entry, stage), data={"conflict": entry.id})


def _name_request(entry: Conflict | ItemConflict, stage: str = "") -> str:
    """A request to withdraw is a new message, because updating an old one notifies no one."""
    return name_ruling_request(entry.id, stage, is_in_error=entry.in_error is InError.ASKED)


def describe_item_request(
    tx: Transaction, meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict, person: str
) -> dict[str, object]:
    """Return the data of a request about an item, without anything that this person may not read."""
    shown = item_told(tx, item, person)
    data = describe_interest(meeting, item, entry) | _describe_parts(tx, entry)
    return data | ({} if can_read_item(tx, item, person) else {"title": shown.title, "nature": "…"})


def _describe_parts(tx: Transaction, entry: ItemConflict) -> dict[str, object]:
    """Return the data that tells a message's reader how many sub-items an interest and its ruling also apply to."""
    parts = list_part_entries(tx, entry)
    return {"parts": len(parts), "parts_differ": any(own.ruling != entry.ruling for _, own in parts)} if parts else {}


def describe_interest(meeting: MeetingFacts, item: AgendaItem, entry: ItemConflict) -> dict[str, object]:
    """Return the data of a message about an interest in an item."""
    terms = meeting.terms
    has_vote = not terms.voters.isdisjoint((entry.seat, *meeting.seats_of(entry.declared_by)))
    return {
        "conflict": entry.id,
        "meeting_id": meeting.meeting.id,
        "title": item.title,
        "confidential": item.confidential is not None,
        "held_at": meeting.meeting.held_at.isoformat(),
        "zone": meeting.meeting.zone,
        "person": entry.declared_by,
        "seat": terms.seat(entry.seat).shown_title if entry.seat in terms.seat_ids else entry.seat,
        "kind": entry.kind,
        "nature": entry.nature,
        "clause": terms.conflicts.clause,
        "words": dict(terms.words),
        "alternates": has_vote and can_deputies_vote(terms) and bool(meeting.seats_of(entry.declared_by)),
        **({} if has_vote else {"no_vote": True}),
        **({"directors": True} if terms.is_left_to_directors(entry.seat) else {}),
        **({} if entry.in_error is None else {"in_error": entry.in_error.value}),
        **({} if entry.ruling is None else {"ruling": entry.ruling.value, "by": entry.ruled_by}),
    }


def announce_earlier_ruling(tx: Transaction, occasion: Decision | AgendaItem, entry: Conflict | ItemConflict) -> None:
    """Tell a member that they are still ruled out, and tell the person who can change that."""
    if entry.ruling is None or not entry.ruling.recuses:
        return
    holder = tx.holders(occasion.body).get(entry.seat)
    was_holder = any(
        elector.person == entry.declared_by
        for decision in tx.matter_decisions(occasion.matter)
        for elector in tx.electorate(decision.id)
    )
    is_member = entry.declared_by in tx.holders(occasion.body).values()
    if is_member:
        _notify(tx, occasion, entry, entry.declared_by, own=True)
    successor = holder if was_holder and not is_member else None
    if (ruler := find_ruler(tx, entry)) is not None:
        _notify(tx, occasion, entry, ruler, successor=successor)


def announce_predecessors_ruling(
    tx: Transaction, decision: Decision, conflict: Conflict, successor: str | None
) -> None:
    """Tell the person who rules that a member who was ruled out has been succeeded by someone who can vote."""
    if conflict.ruling is not None and conflict.ruling.recuses and (ruler := find_ruler(tx, conflict)) is not None:
        _notify(tx, decision, conflict, ruler, successor=successor)


def _notify(
    tx: Transaction,
    occasion: Decision | AgendaItem,
    entry: Conflict | ItemConflict,
    person: str,
    *,
    own: bool = False,
    successor: str | None = None,
) -> None:
    body = tx.body(occasion.body)
    if body is None or entry.ruling is None or entry.ruled_at is None:
        return
    shown = decision_told(tx, occasion, person) if isinstance(occasion, Decision) else item_told(tx, occasion, person)
    terms = tx.terms(body.terms)
    data: dict[str, object] = {
        "conflict": entry.id,
        "title": shown.title,
        "confidential": occasion.confidential is not None,
        "person": entry.declared_by,
        "ruling": entry.ruling.value,
        "by": entry.ruled_by,
        "ruled_at": entry.ruled_at.isoformat(),
        **({"entered_by": recorder} if (recorder := find_recorder(tx, entry, occasion.matter)) else {}),
        "own": own,
        **({"directors": True} if terms.is_left_to_directors(entry.seat) else {}),
        "successor": successor,
        "words": dict(terms.words),
        "zone": terms.time_zone,
    }
    if isinstance(entry, Conflict):
        notify_about_body(tx, "earlier-ruling", body, person, f"{entry.id}:{successor or ''}", data=data)
        return
    # One message lists all of an agenda's items under this ruling, and is edited as more are added.
    items = _map_ruled_items(tx, entry)
    data |= {
        "items": [{"conflict": ident, "title": item_told(tx, item, person).title} for ident, item in items.items()],
        "confidential": any(item.confidential is not None for item in items.values()),
    }
    about = f"{entry.meeting}:{get_interest_id(entry)}:{entry.ruling.value}:{successor or ''}"
    notify_about_body(tx, "earlier-ruling", body, person, about, data=data, anew=True)


def _map_ruled_items(tx: Transaction, entry: ItemConflict) -> dict[str, AgendaItem]:
    """Return the items on an entry's agenda that have the same ruling on its interest, by their own entry's ID."""
    alike = {
        other.item: other.id
        for other in tx.item_conflicts(entry.meeting)
        if get_interest_id(other) == get_interest_id(entry) and other.ruling is entry.ruling
    }
    items = (item for item in tx.items(entry.meeting) if item.id in alike and item.kind is ItemKind.MATTER)
    return {alike[item.id]: item for item in items if item.state is not ItemState.NOT_TAKEN}


@dataclass(frozen=True, slots=True, kw_only=True)
class Answered:
    """A meeting's answer on a ratification that had to wait for a ruling, judged by the rulings so far."""

    answer: Ratification
    meeting: Meeting
    vote: MeetingVote
    finding: Finding
    """Whether the answer holds. The code is `ruling-needed` while it still waits."""
    people: Mapping[str, str]
    """The person present in each seat that counts, or else its member."""

    @property
    def waits(self) -> bool:
        """Whether the answer still depends on a ruling."""
        return self.finding.code == RULING_NEEDED


def missing_rulings(facts: DecisionFacts) -> tuple[Conflict, ...]:
    """Return the declared interests on which a ruling could still change whose votes count."""
    barred, possibly = facts.ruled.people, facts.unruled.people
    seats = find_unruled_seats(facts) | {seat for seat, who in facts.alternates.items() if who in possibly - barred}
    people = {ballot.cast_by for ballot in facts.ballots} | {*facts.alternates.values(), *facts.count_voters.values()}
    people |= {who for proxy in facts.proxies_in_force for who in (proxy.lodged_by, proxy.holder_person)}
    return tuple(
        conflict
        for conflict in facts.conflicts
        if conflict.ruling is None
        if conflict.seat in seats
        or (conflict.bars_person and conflict.declared_by in people)
        or find_stopped_seats(facts, [conflict], Ruling.WITHDRAW)
    )


def answered(tx: Transaction, facts: DecisionFacts) -> Answered | None:
    """Return the last meeting's answer on ratification if it had to wait for a ruling, and otherwise None."""
    unsettled = facts.ratification is None or facts.fallen
    answers = tx.meeting_answers(facts.decision.id) if facts.conflicts and unsettled else ()
    meeting = tx.meeting(answers[-1].meeting) if answers and answers[-1].waits else None
    if meeting is None or answers[-1].vote is None:
        return None
    asked = asked_at(tx, facts, meeting, recorded=answers[-1].vote)
    vote = drop_void_casting_vote(tx, facts.decision, apply_later_rulings(answers[-1].vote, asked.vote))
    finding = judged_there(tx, facts.decision, vote, ratified=answers[-1].ratified)
    return Answered(answer=answers[-1], meeting=meeting, vote=vote, finding=finding, people=asked.people)


def unanswered(tx: Transaction, facts: DecisionFacts, now: datetime) -> Meeting | None:
    """Return the meeting that is asked to ratify now, or None if it has answered and only awaits a ruling."""
    meeting = may_be_asked(tx, facts.decision, now)
    answer = answered(tx, facts) if meeting is not None else None
    return None if answer is not None and answer.waits and answer.meeting == meeting else meeting


def awaited(tx: Transaction, facts: DecisionFacts) -> tuple[Conflict, ...]:
    """Return the declared interests whose rulings a closed decision, its casting vote or its ratification waits for."""
    outcome = outcome_now(tx, facts) if any(conflict.ruling is None for conflict in facts.conflicts) else None
    if outcome is None or opened_again(tx, facts.decision):
        return ()
    if Waiting.RULING in outcome.waiting_for:
        return missing_rulings(facts)
    if is_tied_as_recorded(tx, facts) and (voter := find_casting_voter(tx, facts)) is not None:
        return list_unruled_interests(facts, voter)
    answer = answered(tx, facts) if Waiting.RATIFICATION in outcome.waiting_for else None
    if answer is None or not answer.waits:
        return ()
    holders = (proxy.holder for proxy in answer.vote.proxies if proxy.unruled)
    people = {answer.people.get(seat) for seat in (*answer.vote.in_doubt, *holders)}
    return tuple(
        conflict
        for conflict in facts.conflicts
        if conflict.ruling is None and (conflict.seat in answer.vote.unruled or conflict.declared_by in people)
    )


def to_rule(tx: Transaction, facts: DecisionFacts, ident: str) -> ToRule:
    """Return the data for the form that rules on the declared interest with this ID."""
    conflict, terms = next(entry for entry in facts.conflicts if entry.id == ident), tx.terms_on(facts.decision)
    person = tx.person(conflict.declared_by)
    return ToRule(
        conflict=conflict,
        name=person.name if person else "",
        seat=terms.seat(conflict.seat).shown_title,
        channel=facts.decision.channel,
        terms=terms,
        final=facts.decision.state is DecisionState.CLOSED,
    )


def ask_to_rule(tx: Transaction, facts: DecisionFacts) -> frozenset[str]:
    """Queue a request for each ruling that the outcome or ratification waits for, and return who is asked.

    Each is a new message, because updating an old one notifies no one.
    """
    rulers = set()
    answer = answered(tx, facts)
    for conflict in awaited(tx, facts):
        for person in list_vote_rulers(tx, facts.decision, conflict):
            stage = RulingStage.CLOSED if answer is None else RulingStage.RATIFICATION
            send_vote_request(tx, facts.decision, conflict, person, stage)
            rulers.add(person)
    return frozenset(rulers)


def forward_awaited(tx: Transaction, decisions: Iterable[Decision]) -> None:
    """Ask for the rulings that any of these closed decisions wait for, from anyone who can now give them."""
    for decision in decisions:
        if decision.state is DecisionState.CLOSED and list_unanswered(tx, decision.id):
            ask_to_rule(tx, load_facts(tx, decision))


def forward_all_requests(tx: Transaction, body: str) -> None:
    """Forward a committee's requests for rulings, including those on closed votes."""
    forward_body_requests(tx, body)
    forward_awaited(tx, tx.unsettled(body))
