"""Ask members to read and vote, remind those who have not, and warn before a vote closes without a quorum."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from typing import NamedTuple
from zoneinfo import ZoneInfo

from bot.rules.conduct.votes import voting_begins
from bot.rules.days.reminders import by_day
from bot.rules.decision.participation import find_triggered_rules
from bot.rules.facts.findings import Finding, Refusal
from bot.rules.facts.record import Channel
from bot.rules.forecast.progress import outlook
from bot.rules.terms.parts import Terms
from bot.services.checks.permissions import Role, check_permission
from bot.services.participants.acting_chair import list_acting_chairs
from bot.services.participants.attendance_history import missed_by
from bot.services.participants.contacts import is_crowd, select_outside, when_awake
from bot.services.participants.decision_roles import offices
from bot.services.participants.meeting_roles import days_off
from bot.services.participants.presiding import list_vote_chairs, list_vote_managers, list_vote_rulers, presider
from bot.services.results.facts import DecisionFacts, get_body
from bot.services.results.periods import (
    TIME_TO_ACT,
    can_pass_in_silence,
    compute_last_call,
    is_short,
    is_urgent,
    list_silent,
    puts_proposal,
)
from bot.services.results.rules_input import build_record, load_facts
from bot.services.results.voters import (
    list_other_deputies,
    map_awaited_proxies,
    map_unused_proxies,
    owing,
    reminder_key,
)
from bot.services.shared_writes.messages import (
    describe_body,
    list_members,
    notify,
    notify_about_body,
    retire_request,
    send_confidential_copies,
)
from bot.services.shared_writes.refusals import refuse, refuse_unknown
from bot.services.shared_writes.ruling_requests import missing_rulings
from bot.terms.countries import bank_holidays
from storage.facts import Act, Body, Decision, DecisionState, LodgedProxy
from storage.message_keys import make_key
from storage.queries.inbox import service_result
from storage.transaction import Transaction

CUTOFF_MINUTES = 15
"""A reminder this close to the deadline is too late to help."""
MIN_TOLERANCE = timedelta(minutes=30)
OPENED = "opened"
"""The reminder slot for the requests sent when a vote opens."""
LAST_CALL = "last-call"
"""The reminder slot of a vote that is too short for reminders counted in days."""

_DOUBLE_TAP = timedelta(minutes=1)
"""A second request within this time is answered as done, so no one gets the same reminder twice at once."""

DISCUSSION = "discussion"
"""The reminder slot for the request to read a proposal."""

WARNING = "quorum-warning"

PROXY_REQUEST = "proxy-ballot"
STOOD_DOWN = "is_stood_down"
"""Marks the request of a proxy's holder who is not needed now, so that they get a new one if that changes."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Remind:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Reminded:
    """The number of reminders due in the current slot."""

    count: int


EVERYBODY = "everybody"
"""Used in place of a seat when the reminder goes to the channel."""


class Asked(NamedTuple):
    """A reminder to send. `about` identifies its seat, proxy or conflict, and `person` is the recipient."""

    kind: str
    about: str
    person: str
    data: Mapping[str, object]


def remind(tx: Transaction, command: Remind) -> Reminded:
    """If a reminder is due under the terms, queue it for everyone who has not voted, once for each seat and slot.

    During a recipient's quiet hours it waits until morning, unless that is too late. A long overdue reminder is
    dropped.
    """
    decision = tx.decision(command.decision)
    if decision is None or decision.state is not DecisionState.OPEN or decision.closes_at is None:
        return Reminded(count=0)
    now = tx.now()
    terms = tx.terms_on(decision)
    slot = due_slot(terms, decision, now)
    if slot is None:
        return Reminded(count=0)
    return Reminded(count=queue_vote_reminders(tx, load_facts(tx, decision), terms, slot))


def ask_to_vote(tx: Transaction, decision: Decision) -> None:
    """Queue a request to vote, with its buttons, for everyone who may vote. Called when the vote opens.

    Alternates are left out, because the message that appoints them has the same buttons. So are the members for a
    confidential decision, who get a copy of the card. If silence could carry it, those who can't see the card are
    all told, and at once.
    """
    requests = list_opening_requests(tx, decision)
    can_wait = not is_urgent(tx.terms_on(decision), decision)
    by_email = _map_silent_by_email(tx, decision)
    for request in select_direct(tx, requests):
        is_held = can_wait and request.person not in by_email
        send_at = choose_send_time(tx, decision, request.person) if is_held else tx.now()
        queue_vote_reminder(tx, decision, request, OPENED, send_at)
    for person in sorted(by_email.keys() - {request.person for request in requests}):
        notify(tx, "vote-asked", decision, person, decision.id, data={"seat": by_email[person], "is_new": True})


def send_missed_proposal(tx: Transaction, decision: Decision) -> None:
    """Send an open proposal that silence could carry to anyone by email who has a place now, but was never sent it.

    They may be a new member, or one whose deputy had the place when it opened.
    """
    if decision.state is not DecisionState.OPEN or decision.closes_at is None or decision.closes_at <= tx.now():
        return
    by_email = _map_silent_by_email(tx, decision)
    holders = tx.holders(decision.body) if by_email else {}
    for person, seat in sorted(by_email.items()):
        kinds = tx.list_kinds_to(person, decision.body, decision.id)
        if not any(puts_proposal(kind, is_to_member=holders.get(seat) == person) for kind in kinds):
            notify(tx, "vote-asked", decision, person, decision.id, data={"seat": seat, "is_new": True})


def _map_silent_by_email(tx: Transaction, decision: Decision) -> dict[str, str]:
    """Return the seat of each person who takes part by email, and whose silence could carry a public proposal."""
    if decision.confidential is not None or not can_pass_in_silence(tx, decision):
        return {}
    seats = {person: seat for seat, person in list_silent(tx.terms_on(decision), load_facts(tx, decision))}
    return {person: seats[person] for person in select_outside(tx, seats)}


def ask_proxy_holders(tx: Transaction, decision: Decision) -> None:
    """Ask each holder of a free proxy who is now needed on an open vote. Running it again sends nothing.

    A holder in reserve is left to the reminder, unless none is to come.
    """
    if decision.state is not DecisionState.OPEN or (decision.closes_at and decision.closes_at <= tx.now()):
        return
    free = [proxy for proxy in tx.proxies(decision.id) if proxy.instruction is None and proxy.holder_person]
    if not free:
        return
    terms, facts = tx.terms_on(decision), load_facts(tx, decision)
    awaited, cast = map_awaited_proxies(terms, facts).items(), {vote.proxy for vote in facts.proxy_votes}
    needed = {
        proxy.id for proxy, voter in awaited if not (voter.reserve and _find_first_reminder(terms, decision, proxy))
    }
    for proxy in free:
        key = make_key(PROXY_REQUEST, proxy.id, proxy.holder_person)
        request = tx.message(key)
        is_stood_down = request is not None and STOOD_DOWN in request.data
        if proxy.id in needed and (is_stood_down or not tx.has_message(key)):
            retire_request(tx, PROXY_REQUEST, proxy.id, proxy.holder_person)
            data = {"proxy": proxy.id}
            notify(tx, PROXY_REQUEST, decision, proxy.holder_person, proxy.id, data=data, anew=is_stood_down)
        elif request is not None and not is_stood_down and proxy.id not in needed | cast:
            tx.amend_message(key, {STOOD_DOWN: True})


def list_asked_proxies(terms: Terms, facts: DecisionFacts, now: datetime) -> list[LodgedProxy]:
    """Return the free proxies whose holders are asked to cast them now. One in reserve is, from the first reminder."""
    return [
        proxy
        for proxy, voter in map_unused_proxies(terms, facts).items()
        if not voter.reserve or (_find_first_reminder(terms, facts.decision, proxy) or now) <= now
    ]


def _find_first_reminder(terms: Terms, decision: Decision, proxy: LodgedProxy) -> datetime | None:
    """Return the time of the first reminder since a proxy could be cast, or None if the vote has no more."""
    since = max(filter(None, (proxy.lodged_at, proxy.answered_at, decision.votes_from)))
    scheduled = [at for _, at in reminder_times(terms, decision) if at > since]
    manual = [decision.reminded_at] if decision.reminded_at and decision.reminded_at >= since else []
    return min(scheduled + manual) if scheduled else None


def repeat_requests(tx: Transaction, body: str, person: str, occasion: str) -> None:
    """Ask someone again for each vote that they owe, because the first request may not have reached them.

    A request that was never sent is used again, so that they don't get two.
    """
    for decision in tx.unsettled(body):
        if decision.state is not DecisionState.OPEN or decision.closes_at is None or decision.closes_at <= tx.now():
            continue
        unsent = [message for message in tx.messages_to(person, body, decision.id) if not message.sent_ts]
        for request in list_vote_reminders(tx.terms_on(decision), load_facts(tx, decision), tx.now()):
            if request.person != person:
                continue
            if old := next((message for message in unsent if message.kind in {request.kind, "matter-told"}), None):
                tx.post(old.kind, body=body, to=person, key=old.key, decision=decision.id, data=old.data, share=True)
            else:
                repeated = request._replace(about=f"{request.about}:{occasion}")
                queue_vote_reminder(tx, decision, repeated, OPENED, tx.now())


def select_direct(tx: Transaction, requests: Sequence[Asked]) -> Sequence[Asked]:
    """Return the requests to send. A very large electorate uses the channel, except for those who can't read it."""
    if not is_crowd(requests):
        return requests
    outside = set(select_outside(tx, (address.person for address in tx.addresses())))
    return [request for request in requests if request.person in outside]


def list_opening_requests(tx: Transaction, decision: Decision) -> list[Asked]:
    """List the requests to vote that are sent when a vote opens."""
    if decision.closes_at is None or decision.confidential is not None:
        return []
    facts, terms = load_facts(tx, decision), tx.terms_on(decision)
    voters = [(seat, person) for seat, person in owing(terms, facts) if seat not in facts.alternates]
    return [Asked("reminder", seat, person, {"seat": seat}) for seat, person in voters]


def reminder_times(terms: Terms, decision: Decision) -> tuple[tuple[str, datetime], ...]:
    """Return a decision's reminder slots with their times, earliest first.

    A short vote has only its last call. So has one whose reminders would all come before, or just after, it opens.
    """
    slots, start = _list_daily_slots(terms, decision), decision.votes_from or decision.opened_at
    are_too_early = bool(slots) and all(at < start + TIME_TO_ACT for _, at in slots)
    last_call = compute_last_call(terms, decision) if are_too_early or is_short(terms, decision) else None
    return slots if last_call is None else ((LAST_CALL, last_call),)


def _list_daily_slots(terms: Terms, decision: Decision) -> tuple[tuple[str, datetime], ...]:
    """Return the reminder slots that the terms set. Days are counted in the decision's time zone.

    Each time is moved into working hours, and back to the previous working day if it falls on a day off, unless the
    vote would not be open yet.
    """
    rule = terms.channels.get(decision.channel)
    if rule is None or decision.closes_at is None:
        return ()
    zone = ZoneInfo(decision.zone)
    local_deadline = decision.closes_at.astimezone(zone)
    days = sorted((reminder.days_before for reminder in rule.reminders), reverse=True)
    holidays = days_off(terms, decision.closes_at)
    slots = (
        (f"{days_before}d", (local_deadline - timedelta(days=days_before)).astimezone(UTC)) for days_before in days
    )
    return tuple(
        (slot, by_day(at, zone, holidays, after=decision.votes_from or decision.opened_at)) for slot, at in slots
    )


def due_slot(terms: Terms, decision: Decision, now: datetime) -> str | None:
    """Return the latest reminder slot whose time has come, or None if there is none or it is too late to send.

    A reminder may be late by half an hour or by three quarters of the time from its slot to the deadline, whichever is
    longer. It is never sent in the last 15 minutes, or for a slot from before voting opened.
    """
    deadline = decision.closes_at
    if deadline is None or now >= deadline - timedelta(minutes=CUTOFF_MINUTES):
        return None
    for slot, at in reversed(reminder_times(terms, decision)):
        if at <= now:
            on_time = now <= at + max(MIN_TOLERANCE, (deadline - at) * 3 // 4)
            return slot if on_time and at > (decision.votes_from or decision.opened_at) else None
    return None


def queue_vote_reminders(tx: Transaction, facts: DecisionFacts, terms: Terms, slot: str) -> int:
    """Queue this slot's reminder for each outstanding vote, proxy and conflict ruling, and return how many there are.

    If very many votes are outstanding, post a single reminder in the channel instead.
    """
    reminders = list_vote_reminders(terms, facts, tx.now())
    if is_large := is_crowd(reminders):
        remind_all(tx, facts.decision, slot)
    for conflict in () if is_large else missing_rulings(facts):
        for rank, person in enumerate(list_vote_rulers(tx, facts.decision, conflict)):
            about = f"{conflict.id}:{person}" if rank else conflict.id
            reminders.append(Asked("conflict-ruling", about, person, {"conflict": conflict.id}))
    for reminder in select_direct(tx, reminders) if is_large else reminders:
        queue_vote_reminder(tx, facts.decision, reminder, slot, choose_send_time(tx, facts.decision, reminder.person))
    return len(reminders)


def remind_all(tx: Transaction, decision: Decision, slot: str) -> None:
    """Queue one reminder in the channel for everyone who has not voted, at most once in each slot."""
    channel, key = get_body(tx, decision).channel, reminder_key("reminder", decision, EVERYBODY, slot)
    tx.post(
        "reminder", body=decision.body, to=channel, key=key, decision=decision.id, data={"slot": slot, EVERYBODY: True}
    )


def choose_send_time(tx: Transaction, decision: Decision, person: str) -> datetime:
    """Return now or, during the person's quiet hours, the next morning unless that is too late to help."""
    now = tx.now()
    latest = (decision.closes_at or now) - timedelta(minutes=CUTOFF_MINUTES)
    return when_awake(tx, person, tx.terms_on(decision), now, latest)


def list_vote_reminders(terms: Terms, facts: DecisionFacts, now: datetime) -> list[Asked]:
    """List a reminder for each seat that has not voted or responded, and for each proxy whose holder is asked."""
    votes = [Asked("reminder", seat, person, {"seat": seat}) for seat, person in owing(terms, facts)]
    votes += [
        Asked("reminder", f"{seat}:{deputy}", deputy, {"seat": seat})
        for seat, deputy in list_other_deputies(terms, facts)
    ]
    proxies = list_asked_proxies(terms, facts, now)
    return votes + [Asked("proxy-reminder", proxy.id, proxy.holder_person, {"proxy": proxy.id}) for proxy in proxies]


def queue_vote_reminder(tx: Transaction, decision: Decision, asked: Asked, slot: str, not_before: datetime) -> None:
    """Queue one reminder. Its key prevents a duplicate in the same slot."""
    tx.post(
        asked.kind,
        body=decision.body,
        to=asked.person,
        key=reminder_key(asked.kind, decision, asked.about, slot),
        decision=decision.id,
        data={**asked.data, "slot": slot},
        reminder=True,
        not_before=not_before,
    )


@dataclass(frozen=True, slots=True, kw_only=True)
class RemindNow:
    act: Act
    decision: str


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class RemindedNow:
    """`people` lists those who were reminded, without duplicates."""

    decision: str
    ref: str
    people: tuple[str, ...]


def remind_now(tx: Transaction, command: RemindNow) -> RemindedNow | Refusal:
    """Queue a reminder with voting buttons for everyone who has not voted. It is manual, so quiet hours are ignored."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None:
        return refuse_unknown("no-such-decision")
    now, terms, person = tx.now(), tx.terms_on(decision), command.act.person
    facts = load_facts(tx, decision)
    presiding = presider(tx, decision, terms)
    roles = offices(tx, decision, terms, person)
    is_acting = decision.channel is Channel.REMOTE and person in (
        *list_vote_chairs(tx, decision),
        *list_vote_managers(tx, decision),
    )
    if is_acting or (presiding is not None and presiding.person == person):
        roles |= {Role.PRESIDING}
    reminders = _list_recipients(terms, facts, person, now)
    if (finding := _check_may_remind(terms, facts, roles, reminders, now)) is not None:
        return refuse(tx, "reminding", finding, decision)

    people = tuple(dict.fromkeys(reminder.person for reminder in reminders))
    if decision.reminded_at is not None and now < decision.reminded_at + _DOUBLE_TAP:
        return RemindedNow(decision=decision.id, ref=decision.ref, people=people)
    tx.update_decision(decision.id, reminded_at=now)
    tx.log(decision.body, "slack:decision:reminded", {"ref": decision.ref, "people": len(people)}, decision=decision.id)

    slot = f"asked:{now.isoformat()}"
    if is_crowd(reminders):
        remind_all(tx, decision, slot)
    for reminder in select_direct(tx, reminders):
        queue_vote_reminder(tx, decision, reminder, slot, now)
    return RemindedNow(decision=decision.id, ref=decision.ref, people=people)


def may_remind(terms: Terms, facts: DecisionFacts, roles: frozenset[Role], person: str, now: datetime) -> bool:
    """Return whether a person with these roles may send reminders about the decision now."""
    is_allowed = check_permission("reminding", roles, decision=facts.decision, terms=terms, now=now) is None
    return is_allowed and bool(_list_recipients(terms, facts, person, now))


def _check_may_remind(
    terms: Terms, facts: DecisionFacts, roles: frozenset[Role], reminders: list[Asked], now: datetime
) -> Finding | None:
    """Return why no reminder can be sent (no permission, or no one to remind), or None."""
    decision = facts.decision
    if (finding := check_permission("reminding", roles, decision=decision, terms=terms, now=now)) is not None:
        return finding
    if not reminders:
        return Finding(code="nobody-to-remind", met=False, facts={"ref": decision.ref}, reading="state")
    return None


def _list_recipients(terms: Terms, facts: DecisionFacts, person: str, now: datetime) -> list[Asked]:
    """List the reminders that a person would send to others now. They reach holders in reserve too."""
    reminded = replace(facts, decision=replace(facts.decision, reminded_at=now))
    return [reminder for reminder in list_vote_reminders(terms, reminded, now) if reminder.person != person]


@dataclass(frozen=True, slots=True, kw_only=True)
class BeginVoting:
    act: Act
    decision: str


def with_discussion(tx: Transaction, decision: Decision) -> Decision:
    """Return a new decision with `votes_from` set, if the terms require a discussion period before voting.

    A repeat attempt has none, because it was discussed before the first.
    """
    terms, now = tx.terms_on(decision), decision.opened_at
    kind = terms.decision_class(decision.decision_class)
    begins = voting_begins(terms, kind, decision.channel, now, bank_holidays(terms.holidays, now.year))
    return decision if begins == now or decision.attempt > 1 else replace(decision, votes_from=begins.astimezone(UTC))


def ask_members(tx: Transaction, decision: Decision) -> None:
    """Ask members to vote on a new decision, or to read it if it starts with a discussion period.

    No request to read is sent in a very large body, or for a confidential decision, which members get in full.
    """
    if decision.votes_from is None:
        ask_to_vote(tx, decision)
        return
    members = list_members(tx, decision.body)
    if is_crowd(members) or decision.confidential is not None:
        return
    terms = tx.terms_on(decision)
    latest = tx.now() if is_urgent(terms, decision) else decision.votes_from
    for person in (member for member in members if member != decision.opened_by):
        awake = when_awake(tx, person, terms, tx.now(), latest)
        queue_vote_reminder(tx, decision, Asked("reminder", person, person, {}), DISCUSSION, awake)


def voting_due(decision: Decision, now: datetime) -> bool:
    """Return whether an open decision's discussion period has ended but members have not been asked to vote."""
    waits = decision.state is DecisionState.OPEN and decision.votes_from is not None and decision.asked_at is None
    return waits and not decision.discussed_at(now)


def begin_voting(tx: Transaction, command: BeginVoting) -> bool:
    """End the discussion period: add the card's buttons and ask members to vote. Return False if it is not due."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or not voting_due(decision, tx.now()):
        return False
    tx.update_decision(decision.id, asked_at=tx.now())
    tx.log(decision.body, "clock:discussion:ended", {"ref": decision.ref}, decision=decision.id)

    send_confidential_copies(tx, decision)
    queue_vote_reminders(tx, load_facts(tx, decision), tx.terms_on(decision), OPENED)
    return True


# Warn the channel and the Chair before a vote closes without a quorum, or with too few votes to carry.
# Both count who took part and never how they voted, so a warning reveals nothing about a hidden tally. The periodic
# check that follows each ballot keeps the warnings up to date, which adds no work to the ballot itself.


@dataclass(frozen=True, slots=True, kw_only=True)
class WarnOfQuorum:
    act: Act
    decision: str


def needs_quorum_check(tx: Transaction, decision: Decision) -> bool:
    """Return whether an open vote may need a warning, or has one to keep up to date."""
    return _is_closing(tx, decision) or bool(tx.status_messages(decision.id, WARNING))


def warn_of_quorum(tx: Transaction, command: WarnOfQuorum) -> bool:
    """Warn each recipient once for each deadline, and update earlier warnings. Return whether any now applies."""
    decision = tx.lock_decision(command.decision, exclusive=True)
    if decision is None or decision.state is not DecisionState.OPEN or decision.closes_at is None:
        return False
    facts, about = load_facts(tx, decision), f"{decision.id}:{decision.closes_at.timestamp():.0f}"
    due = _list_warnings(tx, facts) if _is_closing(tx, decision) and _lacks_votes(tx, facts) else {}
    earlier = {message.key: (message.to, message.data) for message in tx.status_messages(decision.id, WARNING)}
    current = {make_key(WARNING, about, to): (to, data) for to, data in due.items()}
    for key in sorted(earlier.keys() | current.keys()):
        to, data = current.get(key) or (earlier[key][0], {"expired": True})
        if key in current and key in earlier and earlier[key][1].get("expired"):
            tx.retire_message(key)
        if earlier.get(key) != (to, data):
            tx.post(WARNING, body=decision.body, to=to, key=key, decision=decision.id, data=data, share=True)
        else:
            tx.redraw(key=key)
    return bool(due)


def _is_closing(tx: Transaction, decision: Decision) -> bool:
    last_call = compute_last_call(tx.terms_on(decision), decision)
    return last_call is not None and last_call <= tx.now()


def _lacks_votes(tx: Transaction, facts: DecisionFacts) -> bool:
    if facts.needs_no_vote:
        return False
    progress = outlook(tx.terms_on(facts.decision), build_record(facts), certainty=False)
    return progress.quorate is False or (progress.has_too_few_votes and not facts.consenting)


def _list_warnings(tx: Transaction, facts: DecisionFacts) -> dict[str, Mapping[str, object]]:
    """Return each recipient's message data. The channel is not told how a confidential vote's quorum stands."""
    decision, terms, roles = facts.decision, tx.terms_on(facts.decision), frozenset({Role.PRESIDING})
    body, people = get_body(tx, decision), list[str]()
    for able in (list_vote_chairs(tx, decision), list_vote_managers(tx, decision)):  # To remind, and to extend.
        people += list_acting_chairs(tx, body, decision, may=able.__contains__)
    warnings: dict[str, Mapping[str, object]] = {
        person: {"can_remind": may_remind(terms, facts, roles, person, tx.now())} for person in people
    }
    if decision.confidential is None:
        warnings[body.channel] = {}
    return warnings


def tell_missed(tx: Transaction, body: Body, at: datetime, *, after: str, votes: bool) -> None:
    """Notify each member who has just reached a rule's limit of missed meetings or votes.

    `after` is the ID of the meeting or vote, and `votes` is True for a vote between meetings. Members who reached the
    limit earlier have already been notified.
    """
    terms = tx.terms(body.terms)
    if not any(bool(limit.votes) == votes for limit in terms.meetings.missed):
        return
    holders = tx.holders(body.id)
    for seat, missed in missed_by(tx, body.id, terms, at).items():
        person = holders.get(seat)
        for rule in find_triggered_rules(terms, missed):
            count = missed.votes if rule.votes else missed.without_word if rule.without_word else missed.meetings
            if person is None or bool(rule.votes) != votes or count != rule.number:
                continue
            what = "votes" if votes else "meetings"
            data = {**describe_body(body, terms), "then": rule.then, "number": rule.number, "what": what}
            about = f"{after}:{seat}:{rule.then}"
            notify_about_body(tx, "member-missed", body, person, about, data={**data, "clause": rule.clause})
