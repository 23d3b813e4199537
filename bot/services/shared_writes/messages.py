"""Queue and refresh outbox messages for a body's channel or for individual people.

People who take part by email get their own copy of the channel's news. The receipts for an interest that was declared
aloud are held, so that its recorder can put a slip right. The time allowed for a request runs from when it was first
sent.
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import datetime

from bot.rules.facts.record import Channel
from bot.rules.terms.parts import Terms
from bot.services.participants.body_roles import in_charge
from bot.services.participants.contacts import list_outside
from bot.services.participants.cover import is_current, is_in_force, list_accepted_cover
from bot.services.results.facts import get_body, is_decided_alone
from bot.services.results.write_ups import find_held_batch, find_release_time, find_wording_release, has_card
from storage.facts import Body, Decision, ItemConflict, MandateKind, OfferState, OutboxMessage
from storage.facts.acts import REPEATED
from storage.message_keys import is_key_of, is_key_to, make_key, name_corrected, name_repeat
from storage.message_kinds import has_trait, list_kinds
from storage.message_traits import Mail, Privacy, Sending
from storage.queries.outbox import HeldMessage
from storage.transaction import Transaction

TO_MEMBER, TO_RULER = "item-ruled", "item-ruling"


def copy_outside(
    tx: Transaction,
    kind: str,
    body: str,
    about: str,
    data: Mapping[str, object],
    *,
    decision: str | None = None,
    share: bool = False,
) -> None:
    """Queue the copies of a channel message. Each has the key of the same private message, so no one gets both."""
    for person in list_outside(tx, body) if has_trait(kind, Mail.COPIED) else ():
        has_own_message = kind in {"members-changed", "address-changed"} and person == data.get("person")
        if not has_own_message:
            tx.post(
                kind, body=body, to=person, key=make_key(kind, about, person), decision=decision, data=data, share=share
            )


# Hold the receipts for an interest that was declared aloud, so that its recorder can still put a slip right.
# They go to the member and the person who ruled when the meeting closes, a vote opens in Slack, or its batch is due.


def is_members_receipt(message: OutboxMessage) -> bool:
    return message.kind == TO_MEMBER and "recorded_by" in message.data


def list_held_receipts(tx: Transaction, meeting: str) -> list[HeldMessage]:
    held = (message for kind in (TO_MEMBER, TO_RULER) for message in tx.held_messages(meeting, kind))
    return [message for message in held if "recorded_by" in message.data]


def is_unsent(tx: Transaction, entry: ItemConflict) -> bool:
    """Return whether the actor recorded an interest, and no one has yet been sent anything about it."""
    queued = [row for row in tx.lock_messages(meeting=entry.meeting) if row.data.get("conflict") == entry.id]
    return bool(queued) and all(row.is_held and row.data.get("recorded_by") == tx.act.person for row in queued)


def discard_receipts(tx: Transaction, entry: ItemConflict) -> None:
    held = list_held_receipts(tx, entry.meeting)
    tx.discard_held_messages([message.key for message in held if message.data["conflict"] == entry.id])


def release_receipts(tx: Transaction, meeting: str) -> None:
    if held := list_held_receipts(tx, meeting):
        tx.release_messages([message.key for message in held])


# Queue and refresh outbox messages for a body's channel or for individual people.
# Nothing here calls Slack. Messages are stored with the transaction, and rendered and sent after it commits.


def list_members(tx: Transaction, body: str) -> tuple[str, ...]:
    """Return everyone who currently holds a seat, without duplicates."""
    return tuple(dict.fromkeys(person for person in tx.holders(body).values() if person is not None))


def list_deputies(tx: Transaction, decision: Decision) -> tuple[str, ...]:
    """Return the deputies who hear about a decision: those named for it, and those whose nomination is in force."""
    now = tx.now()
    named = (
        nomination.person
        for nomination in tx.nominations(decision=decision.id)
        if nomination.state is OfferState.ACCEPTED and nomination.mandate is None
    )
    carried = {nomination.mandate for nomination in tx.nominations(decision=decision.id)}
    in_force = (
        mandate.person
        for mandate in list_accepted_cover(tx, decision.body, MandateKind.ALTERNATE)
        if mandate.id in carried or (is_in_force(mandate, now) and is_current(tx, mandate))
    )
    return tuple(dict.fromkeys((*named, *in_force)))


def post_card(tx: Transaction, motion: Decision) -> None:
    """Give a motion a card, so that it can be voted on in Slack."""
    _post_to_channel(tx, "card", motion, motion.id, share=True)
    tx.release_about(motion.id, list_kinds(Sending.HELD_WITHOUT_CARD))
    if (tabled := tx.tabled(motion.id)) is not None:
        release_receipts(tx, tabled.meeting)


def refresh_card(tx: Transaction, decision: Decision) -> None:
    """Post the decision's card in the channel, or update it without waiting behind redraws.

    For a decision at a meeting, do the same for the meeting's panel. A motion has a card only if `post_card` gave it
    one. Any other is in the meeting's summary and receipts.
    """
    tabled = tx.tabled(decision.id) if decision.channel is Channel.MEETING else None
    if tabled is None or has_card(tx, decision):
        _post_to_channel(tx, "card", decision, decision.id, share=True)
    if tabled is not None:
        tx.post(
            "meeting-panel",
            body=decision.body,
            to=get_body(tx, decision).channel,
            key=make_key("meeting-panel", tabled.meeting),
            data={"meeting": tabled.meeting},
            share=True,
        )


def announce(
    tx: Transaction, kind: str, decision: Decision, data: Mapping[str, object] | None = None, *, about: str = ""
) -> None:
    """Queue a message to the body's channel, deduplicated by `about` (by default the decision's ID).

    For a confidential decision, every message except the result and the notice to stop goes privately to each member
    and deputy instead.
    """
    if decision.confidential is not None and not has_trait(kind, Privacy.POSTED_IN_CHANNEL):
        for person in (*list_members(tx, decision.body), *list_deputies(tx, decision)):
            notify(tx, kind, decision, person, about or decision.id, data=data)
        return
    _post_to_channel(tx, kind, decision, about or decision.id, data=data)
    copy_outside(tx, kind, decision.body, about or decision.id, data or {}, decision=decision.id)
    if kind == "result" and decision.channel is not Channel.MEETING:  # A meeting's summary has its results.
        _send_result_outside(tx, decision)


def is_new_post(tx: Transaction, kind: str, decision: Decision, about: str) -> bool:
    """Return whether `announce` would add a message to the channel."""
    return decision.confidential is None and tx.posted_at(make_key(kind, about)) is None


def _send_result_outside(tx: Transaction, decision: Decision) -> None:
    for person in list_outside(tx, decision.body):
        refresh_notification(tx, "result-notice", decision, person, decision.id)


def notify(
    tx: Transaction,
    kind: str,
    decision: Decision,
    person: str,
    about: str,
    *,
    data: Mapping[str, object] | None = None,
    anew: bool = False,
) -> None:
    """Queue a direct message about a decision, deduplicated by its kind, the ID in `about` and the person.

    With `anew`, an existing message is rendered again, typically because its question has been answered or withdrawn.
    A motion's result, and a request to sign or confirm it, wait until its meeting's receipts are sent.
    """
    not_before = None
    if has_trait(kind, Sending.HELD_WITHOUT_CARD):
        not_before = find_wording_release(tx, decision)
    elif has_trait(kind, Sending.HELD_WITH_MOTION) and not anew:
        not_before = find_release_time(tx, decision)
    tx.post(
        kind,
        body=decision.body,
        to=person,
        key=make_key(kind, about, person),
        decision=decision.id,
        data=dict(data or {}),
        not_before=not_before,
        share=anew,
    )


def notify_each_time(
    tx: Transaction, kind: str, decision: Decision, person: str, about: str, *, data: Mapping[str, object]
) -> None:
    """Queue a new message about something that can happen again, such as a restored vote being set aside once more."""
    is_repeat = tx.has_message(make_key(kind, about, person))
    notify(tx, kind, decision, person, name_repeat(about, tx.new_id()) if is_repeat else about, data=data)


def refresh_notification(
    tx: Transaction,
    kind: str,
    decision: Decision,
    person: str,
    about: str,
    *,
    data: Mapping[str, object] | None = None,
) -> None:
    """Send a message as `notify` does. If the person already has it, replace its data and update it."""
    notify(tx, kind, decision, person, about, data=data, anew=True)


def refresh_requests(tx: Transaction, kind: str, decision: Decision, people: Collection[str]) -> None:
    """Send or update each person's first request of a kind. It keeps its data, so a replaced one stays replaced."""
    stored = {message.key: message.data for message in tx.status_messages(decision.id, kind)}
    for person in people:
        data = stored.get(make_key(kind, decision.id, person))
        refresh_notification(tx, kind, decision, person, decision.id, data=data)


def send_confidential_copies(tx: Transaction, decision: Decision) -> None:
    """Send or refresh each member's full copy of a confidential decision, since the channel's card omits its text."""
    if decision.confidential is not None:
        refresh_requests(tx, "matter-told", decision, list_members(tx, decision.body))


def notify_about_body(
    tx: Transaction, kind: str, body: Body, person: str, about: str, *, data: Mapping[str, object], anew: bool = False
) -> None:
    """Queue a direct message that concerns a body, not one of its decisions."""
    tx.post(kind, body=body.id, to=person, key=make_key(kind, about, person), data=dict(data), share=anew)


def retire_request(tx: Transaction, kind: str, about: str, person: str) -> None:
    """Call this before asking someone again, so that they get a new message. The earlier one then points to it."""
    if (retired := tx.retire_message(make_key(kind, about, person))) is not None:
        tx.amend_message(retired, {REPEATED: True})


def retire_closed_request(tx: Transaction, kind: str, about: str, person: str, *, flag: str) -> None:
    """Like `retire_request`, but only if the earlier request was closed by setting `flag` in its data."""
    earlier = tx.message(make_key(kind, about, person))
    if earlier is not None and earlier.data.get(flag):
        retire_request(tx, kind, about, person)


def refresh_result(tx: Transaction, decision: Decision, *, is_announced: bool = False) -> None:
    """Announce that a result has changed: by email, and in the channel if it has no result there yet.

    A motion that has no card has no result in the channel until something changes after its summary.
    With `is_announced`, the caller's own announcement gives the change, so the channel needs no second message.
    """
    tx.changed(decision=decision.id)
    if find_held_batch(tx, decision) is not None:
        return
    _send_result_outside(tx, decision)
    if not is_decided_alone(tx, decision) and not (is_announced and decision.confidential is None):
        _post_to_channel(tx, "result", decision, decision.id, share=True)


def update_result(tx: Transaction, decision: Decision) -> None:
    """Redraw and email a changed result that the caller announces in the channel, even if it is confidential."""
    tx.changed(decision=decision.id)
    if find_held_batch(tx, decision) is None:
        _send_result_outside(tx, decision)


def _post_to_channel(
    tx: Transaction,
    kind: str,
    decision: Decision,
    about: str,
    *,
    data: Mapping[str, object] | None = None,
    share: bool = False,
) -> None:
    body = get_body(tx, decision)
    tx.post(
        kind,
        body=body.id,
        to=body.channel,
        key=make_key(kind, about),
        decision=decision.id,
        data=dict(data or {}),
        share=share,
    )


def describe_body(body: Body, terms: Terms) -> dict[str, object]:
    """Return the data common to messages about a body: name, channel, words for chair and alternate, and time zone."""
    return {"body_name": body.name, "channel": body.channel, "words": dict(terms.words), "zone": terms.time_zone}


def notify_channel(tx: Transaction, kind: str, body: Body, about: str, data: Mapping[str, object]) -> None:
    """Queue a message to the body's channel, deduplicated by its kind and `about`."""
    tx.post(kind, body=body.id, to=body.channel, key=make_key(kind, about), data=dict(data))
    copy_outside(tx, kind, body.id, about, dict(data))


def tell_those_in_charge(tx: Transaction, kind: str, body: Body, about: str, data: Mapping[str, object]) -> int:
    """Send a message to the secretaries, or else those who may take the chair. Return how many were sent it."""
    chairs, secretariat = in_charge(tx, body.id, tx.terms(body.terms))
    recipients = sorted((secretariat or chairs) - {str(data.get("person", ""))}) or sorted(chairs)
    for person in recipients:
        notify_about_body(tx, kind, body, person, about, data=data)
    return len(recipients)


def find_first_asked(tx: Transaction, kind: str, decision: Decision, people: Iterable[str]) -> datetime | None:
    """Return when the first of `people` was sent a request of this kind, or None if no request records that.

    A request that was renewed counts from its latest renewal.
    """
    sent = {
        key: datetime.fromisoformat(str(data["asked_at"]))
        for key, data in tx.request_data(decision.id).items()
        if is_key_of(key, kind, decision.id) and "asked_at" in data
    }
    by_person = ([at for key, at in sent.items() if is_key_to(key, person)] for person in people)
    return min((max(times) for times in by_person if times), default=None)


def send_request(tx: Transaction, kind: str, decision: Decision, people: Collection[str]) -> None:
    """Send each person the request once. Someone who joins others who were already asked shares their deadline."""
    asked_at = find_first_asked(tx, kind, decision, people) or tx.now()
    for person in people:
        notify(tx, kind, decision, person, decision.id, data={"asked_at": asked_at.isoformat()})


def renew_request(tx: Transaction, kind: str, decision: Decision, person: str) -> None:
    """Ask again about a decision that has been corrected. The time allowed starts again."""
    about = name_corrected(decision.id, decision.correction)
    notify(tx, kind, decision, person, about, data={"asked_at": tx.now().isoformat()})
