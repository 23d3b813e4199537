"""The `Transaction` that services receive: all queries for one tenant, plus the outbox."""

from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from storage.facts import AgendaItem, Decision, OutboxMessage
from storage.message_keys import make_retired_key
from storage.proof.comparing import ComparisonQueries
from storage.proof.erasing import ErasureQueries
from storage.queries import claiming, inbox, outbox, redraws
from storage.queries.absences import AbsenceQueries
from storage.queries.addresses import AddressQueries
from storage.queries.announced import AnnouncedStateQueries
from storage.queries.budgets import BudgetQueries
from storage.queries.channels import ChannelQueries
from storage.queries.decision_search import DecisionSearchQueries
from storage.queries.deliveries import DeliveryQueries
from storage.queries.digests import DigestQueries
from storage.queries.duties import DutyQueries
from storage.queries.feeds import FeedQueries
from storage.queries.interests import InterestQueries
from storage.queries.log import REFUSED, PendingEvent
from storage.queries.matter_questions import MatterQuestionQueries
from storage.queries.note_drafts import NoteDraftQueries
from storage.queries.petitions import PetitionQueries
from storage.queries.record_corrections import RecordCorrectionQueries
from storage.queries.repeated_requests import has_newer_request
from storage.queries.restoring import RestoreQueries
from storage.queries.sent_files import SentFileQueries
from storage.queries.stating import StatementQueries
from storage.queries.unsent import UnsentQueries
from storage.queries.upgrades import UpgradeQueries
from storage.queries.uploads import UploadQueries
from storage.queue_order import map_card_channels


@dataclass(frozen=True, slots=True, kw_only=True)
class Consequences:
    """The services that run at the end of a transaction. Storage may not import them, so each store is given them."""

    follow: Callable[[Transaction, list[PendingEvent]], None]
    """Queues the messages about results that these events call for. It may log nothing."""
    settle: Callable[[Transaction, str, set[str]], None]
    """Stores and queues what follows, given a body that logged an event, and the IDs of the decisions that changed."""
    announce: Callable[[Transaction, list[str]], None]
    """Queues any news about the closed decisions whose messages are redrawn. It may log nothing."""


class Transaction(
    FeedQueries,
    NoteDraftQueries,
    DeliveryQueries,
    SentFileQueries,
    MatterQuestionQueries,
    StatementQueries,
    BudgetQueries,
    PetitionQueries,
    ComparisonQueries,
    InterestQueries,
    DigestQueries,
    DutyQueries,
    ChannelQueries,
    ErasureQueries,
    RestoreQueries,
    UploadQueries,
    AddressQueries,
    AbsenceQueries,
    RecordCorrectionQueries,
    DecisionSearchQueries,
    UnsentQueries,
    UpgradeQueries,
    AnnouncedStateQueries,
):
    """One service call's access to the database.

    The queries come from mixins, one per aggregate, in `storage/queries/` and `storage/proof/`.

    To avoid deadlocks, rows are locked in this order. First come the rows that the service asks for, and then its
    consequences. Then `finish` writes the inbox row, and the outbox messages sorted by key. Last, just before the
    commit, come the rows that many transactions contend for, also sorted: audit log heads, the messages that are marked
    for redrawing, and shared messages.

    The methods that lock, amend, release, replace or discard an earlier message are exceptions: they act at once,
    because the service reads the result. If that deadlocks, the store retries. Keep them off the path of a ballot.
    So is a change to a closed result that alters an agenda, which locks meetings after its decision.
    """

    def __init__(self, *given: Any, consequences: Consequences | None = None, **named: Any) -> None:
        super().__init__(*given, **named)
        self._consequences = consequences
        self._followed_events = 0
        self._settled_events = 0
        self._messages: list[tuple[dict[str, Any], bool]] = []
        self._replacements: dict[str, tuple[str, str]] = {}
        self._changes = redraws.Changes()
        self._limited_to: set[str] = set()
        self._last_receipt = ""
        self.is_rehearsal = False

    def post(
        self,
        kind: str,
        *,
        body: str,
        to: str,
        key: str,
        decision: str | None = None,
        data: Mapping[str, object] | None = None,
        reminder: bool = False,
        not_before: datetime | None = None,
        share: bool = False,
    ) -> None:
        """Queue an outbox message for a channel or person. It is written by `finish` and sent after the commit.

        `key` deduplicates: posting a key again does nothing. With `share`, it makes the existing row pending again
        instead, so many votes cause one refresh of a card.

        The message follows `decision`, and the meeting that `data` gives as `meeting` or `meeting_id`.
        """
        if not self._writing:
            raise TypeError("a reading act owes no message")
        message: dict[str, Any] = {"kind": kind, "body": body or None, "to": to, "key": key, "decision": decision}
        message |= {"data": data or {}, "reminder": reminder, "ready_at": not_before}
        meeting = message["data"].get("meeting") or message["data"].get("meeting_id")
        message["meeting"] = meeting if meeting and isinstance(meeting, str) else None
        self._messages.append((message, share))

    def posted_keys(self) -> set[str]:
        """Return the keys of the messages that this transaction has queued so far."""
        return {message["key"] for message, _ in self._messages}

    def posted_to(self, person: str) -> list[str]:
        """Return the keys of the messages that this transaction has queued for a person so far."""
        return [message["key"] for message, _ in self._messages if message["to"] == person]

    def newly_told(self, decision: str, kind: str) -> set[str]:
        """Return those to whom this transaction sends a new message of this kind, and not a duplicate or an edit."""
        return {
            message["to"]
            for message, _ in self._messages
            if message["decision"] == decision and message["kind"] == kind
            if message["key"] not in self._replacements and self.posted_at(message["key"]) is None
        }

    def message_to(self, person: str, ident: str) -> OutboxMessage | None:
        """Return the person's message with this ID, whether or not it has been sent."""
        return claiming.find_message_to(self._link, self.team, person, ident)

    def messages_to(self, person: str, body: str, decision: str | None) -> list[OutboxMessage]:
        """Return the person's messages in a body about one decision, or about none, newest first."""
        return claiming.list_messages_to(self._link, self.team, person, body, decision)

    def list_kinds_to(self, person: str, body: str, decision: str) -> set[str]:
        """Return the kinds of a person's messages about a decision, including this transaction's own."""
        posted = (
            message for message, _ in self._messages if (message["to"], message["decision"]) == (person, decision)
        )
        stored = self.messages_to(person, body, decision)
        return {*(message["kind"] for message in posted), *(message.kind for message in stored)}

    def has_newer_request(self, message: OutboxMessage) -> bool:
        """Return whether a later request for the same act has reached a claimed message's reader, or is on its way."""
        return has_newer_request(self._link, message, self.now())

    def sent_messages_to(self, person: str, decision: str) -> list[OutboxMessage]:
        """Return the person's messages about a decision that were sent and not replaced, newest first."""
        return claiming.list_sent_messages(self._link, self.team, person, decision)

    def put_in_place(self, key: str, earlier: str) -> bool:
        """Make the message posted under `key` replace the same person's message with the key `earlier`.

        Returns False if the earlier message was never sent.
        """
        place = outbox.detach_message(self._link, self.team, earlier)
        if place is not None:
            self._replacements[key] = place
        return place is not None

    def retire_message(self, key: str) -> str | None:
        """Free a direct message's key, so that the next post with it is a new message and not an edit.

        Return the key that the earlier message now has, or None if no sender has ever claimed one.
        """
        retired = make_retired_key(key, self.new_id())
        return retired if outbox.rename(self._link, self.team, key, retired) else None

    def overwrite(self, key: str, place: tuple[str, str]) -> None:
        """Make the message posted under `key` replace the Slack message at `place`, which no outbox row owns."""
        self._replacements[key] = place

    def changed(self, *, decision: str = "", meeting: str = "") -> None:
        """Say that a decision or meeting now reads differently, although nothing was stored or logged about it.

        Its messages are then redrawn. There is no need to say so otherwise, because `finish` sees what was written.
        """
        self._changes.add({"decision": decision, "meeting": meeting})

    def update_decision(self, decision: str, **changes: Any) -> None:
        if "confidential" in changes or "kept_from" in changes:
            self._changes.confidences.add(decision)
        super().update_decision(decision, **changes)

    def update_item(self, item: str, **changes: Any) -> None:
        if "confidential" in changes or "kept_from" in changes:
            self._changes.confidences.add(item)
        super().update_item(item, **changes)

    def limit_redraws(self, *recipients: str, last_receipt: str = "") -> None:
        """Say that the change is one member's own response, which only their messages and these recipients' show.

        The limit is dropped if the response has any further effect, that is, if more than one event is logged.
        If the member is changing their vote, `last_receipt` is the key of the only receipt that changes.
        """
        self._last_receipt = last_receipt
        self._limited_to.update((self.act.person, *recipients))

    def redraw(self, *, decision: str = "", to: str = "", key: str = "") -> None:
        """Queue a re-render of a message that would not otherwise follow the change.

        That is the one with `key`, or else those about `decision`. `to` adds a recipient to `limit_redraws`.
        """
        self._changes.add({"decision": decision, "person": to})
        if key:
            self._changes.keys.add(key)

    @contextmanager
    def rehearse(self) -> Iterator[Transaction]:
        """Yield a transaction that sees this one's writes, and whose own writes, messages and events are discarded.

        A preview can then run the same code as the change itself.
        """
        if not self._writing:
            raise TypeError("a reading act rehearses no change")
        with self._link.roll_back_after():
            trial = Transaction(self._link, self.act, self._clock, consequences=self._consequences)
            trial.is_rehearsal = True
            yield trial

    @contextmanager
    def without_messages(self) -> Iterator[None]:
        """Drop whatever is posted inside the block, and the results' messages that its events call for.

        Messages that already exist still follow the change.
        """
        self._follow_events()
        count = len(self._messages)
        yield
        self._follow_events()
        del self._messages[count:]

    def replace_message_data(self, key: str, data: Mapping[str, object]) -> None:
        outbox.replace_data(self._link, self.team, key, data)

    def release_messages(self, keys: Collection[str]) -> None:
        """Send at once the messages with these keys that an earlier transaction posted with `not_before`."""
        outbox.release(self._link, self.team, self.now(), keys)

    def hold_about(self, decision: str, kind: str, until: datetime) -> None:
        """Delay the messages of one kind that this transaction has posted about a decision."""
        for message, _ in self._messages:
            if (message["decision"], message["kind"]) == (decision, kind):
                message["ready_at"] = until

    def release_about(self, decision: str, kinds: Collection[str]) -> None:
        """Send at once a decision's held messages of these kinds, including any that this transaction posted."""
        for message, _ in self._messages:
            if message["decision"] == decision and message["kind"] in kinds:
                message["ready_at"] = None
        if keys := [message.key for kind in kinds for message in self.status_messages(decision, kind)]:
            self.release_messages(keys)

    def discard_held_messages(self, keys: Collection[str]) -> None:
        """Delete those of an earlier transaction's messages that still wait for `not_before`, freeing their keys."""
        outbox.discard_held(self._link, self.team, self.now(), keys)

    def held_messages(self, meeting: str, kind: str) -> list[outbox.HeldMessage]:
        """Return a meeting's messages of one kind that wait for `not_before`, with any that this transaction posted."""
        stored = outbox.list_held_messages(self._link, self.team, self.now(), meeting, kind)
        posted = (
            outbox.HeldMessage(message["key"], message["data"], message["ready_at"])
            for message, _ in self._messages
            if (message["meeting"], message["kind"]) == (meeting, kind) and message["ready_at"]
        )
        return list({message.key: message for message in (*stored, *posted)}.values())

    def has_message(self, key: str) -> bool:
        """Return whether this transaction or an earlier one has posted a message with this key."""
        return any(message["key"] == key for message, _ in self._messages) or self.posted_at(key) is not None

    def redraw_all_to(self, to: str, decision: str) -> None:
        """Queue a re-render of every message about a decision that a channel has, even those that are history."""
        self._changes.keys.update(outbox.list_keys_to(self._link, self.team, decision, to))

    def hide_first(self, business: AgendaItem | Decision, can_read: Callable[[str], bool]) -> None:
        """Send the edits that hide newly confidential business before other edits. `can_read` is given a person."""
        subject = ("meeting", business.meeting) if isinstance(business, AgendaItem) else ("decision", business.id)
        self._changes.hidden.append((*subject, can_read))

    def status_messages(self, decision: str, kind: str) -> list[outbox.StatusMessage]:
        """Return a decision's messages of one kind, whether or not they have been sent."""
        return outbox.list_status_messages(self._link, self.team, decision, kind)

    def amend_message(self, key: str, data: Mapping[str, object]) -> None:
        """Add to the data of an earlier message, if there is one, and redraw it."""
        if (message := self.message(key)) is not None and message.data:
            outbox.replace_data(self._link, self.team, key, {**message.data, **data})
            self.redraw(key=key)

    def meeting_messages(self, meeting: str) -> list[outbox.StatusMessage]:
        """Return the queued and sent messages about a meeting."""
        return outbox.list_meeting_messages(self._link, self.team, meeting)

    def redate_messages(self, meeting: str, held_at: datetime) -> None:
        """Correct the copy of a meeting's date in each message that is rendered from its own data."""
        for message in outbox.list_meeting_messages(self._link, self.team, meeting):
            if "meeting_id" in message.data and "held_at" in message.data:
                data = {**message.data, "held_at": held_at.isoformat()}
                outbox.replace_data(self._link, self.team, message.key, data)

    def find_result(self, request: str) -> Any:
        """Return the stored result of an earlier request, or None if there is none."""
        stored = inbox.find_result(self._link, replace(self.act, request=request))
        return None if stored is None else stored.value

    def perform[C, R](self, service: Callable[[Transaction, C], R], command: C) -> R:
        """Run a service and its consequences, and write everything out. Only the store calls this."""
        answer = service(self, command)
        self.settle_consequences()
        self.finish(answer)
        return answer

    def settle_consequences(self) -> None:
        """Store and queue what follows from the events that were logged since the last call.

        Nothing follows from a refusal, or from one member's own response, such as a ballot.
        """
        events = [entry for entry in self._entries[self._settled_events :] if not entry.type.endswith(REFUSED)]
        if self._consequences is None or self._is_own_response(len(events)):
            return
        self._follow_events()
        for event in events:
            self._changes.add(event.data)
        decisions = set(self._changes.decisions)
        for body in sorted({event.body for event in events if event.body}):
            self._consequences.settle(self, body, decisions)
        self._follow_events()  # Settling can end a tie.
        self._settled_events = len(self._entries)

    def _follow_events(self) -> None:
        events = self._entries[self._followed_events :]
        self._followed_events = len(self._entries)
        if events and self._consequences is not None:
            self._consequences.follow(self, events)

    def ends_with_event(self, kinds: Collection[str], decision: str) -> bool:
        """Return whether every event so far is about this decision, and the last has one of these types."""
        events = self._entries
        return bool(events) and events[-1].type in kinds and all(event.decision == decision for event in events)

    def _is_own_response(self, events: int) -> bool:
        return bool(self._limited_to) and events == 1 and not self._changes.keys

    def finish(self, answer: Any) -> None:
        """Write the result to the inbox, then the outbox messages and audit events."""
        inbox.store_result(self._link, self.act, answer)
        closed = self._mark_messages()
        if self._consequences is not None:
            self._consequences.announce(self, closed)
        unshared: list[tuple[Mapping[str, Any], tuple[str, str] | None]] = []
        ahead = map_card_channels([message for message, _ in self._messages])
        for message, share in sorted(self._messages, key=lambda entry: str(entry[0]["key"])):
            place = self._replacements.get(str(message["key"]))
            not_before = message["ready_at"] if place is None else None  # an edit notifies no one, so need not wait
            ready_at = not_before or self._asked or self.now()
            if not_before is None:
                ready_at = min(ready_at, ahead.get(message["to"], ready_at))
            row = {**message, "ready_at": ready_at, "team": self.team, "id": self.new_id()}
            if share:
                outbox.enqueue_in_pairs(self._link, unshared)  # Messages are sent in the order of their rows.
                unshared.clear()
                outbox.enqueue(self._link, row, share=True, place=place)
            else:
                unshared.append((row, place))
        outbox.enqueue_in_pairs(self._link, unshared)
        self._write_log()

    def _mark_messages(self) -> list[str]:
        """Mark the messages about each decision and meeting that an event or a changed row refers to.

        Return the closed decisions whose messages were marked.
        """
        changes = self._changes
        events = [entry for entry in self._entries if not entry.type.endswith(REFUSED)]
        for event in events:
            changes.add(event.data)
        for table, row in self._tracker.list_changed():
            changes.add_row(table, row)
        changes.people.update(filter(None, (self.act.person, *self._limited_to)))
        redraws.mark_quoting(self._link, self.team, changes)
        redraws.hide_first(self._link, self.team, changes)
        if self._is_own_response(len(events)):
            redraws.mark_own(self._link, self.team, changes, self._last_receipt)
            return []
        for body in sorted(changes.bodies):
            changes.decisions.update(decision.id for decision in self.unsettled(body))
            changes.meetings.update(meeting.id for meeting in self.meetings_at_hand(body))
        return redraws.mark_all(self._link, self.team, changes)
