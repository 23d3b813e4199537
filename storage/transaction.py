"""The `Transaction` that services receive: all queries for one tenant, plus the outbox."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import datetime
from typing import Any, NamedTuple

from storage.facts import OutboxMessage
from storage.proof.comparing import ComparisonQueries
from storage.proof.erasing import ErasureQueries
from storage.queries import claiming, inbox, outbox
from storage.queries.absences import AbsenceQueries
from storage.queries.addresses import AddressQueries
from storage.queries.budgets import BudgetQueries
from storage.queries.channels import ChannelQueries
from storage.queries.decision_search import DecisionSearchQueries
from storage.queries.digests import DigestQueries
from storage.queries.disclosures import DisclosureQueries
from storage.queries.duties import DutyQueries
from storage.queries.feeds import FeedQueries
from storage.queries.interests import InterestQueries
from storage.queries.matter_questions import MatterQuestionQueries
from storage.queries.note_drafts import NoteDraftQueries
from storage.queries.petitions import PetitionQueries
from storage.queries.record_corrections import RecordCorrectionQueries
from storage.queries.restoring import RestoreQueries
from storage.queries.stating import StatementQueries
from storage.queries.uploads import UploadQueries


class _Redraws(NamedTuple):
    decision: str
    people: list[str]
    keys: list[str]


class Transaction(
    FeedQueries,
    NoteDraftQueries,
    DisclosureQueries,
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
):
    """One service call's access to the database.

    The queries come from mixins, one per aggregate, in `storage/queries/` and `storage/proof/`.

    To avoid deadlocks, rows are always locked in this order. First come the decision, seat and ballot, as the service
    asks for them. Then `finish` writes the inbox row, and the outbox messages sorted by key. Last, just before the
    commit, come the rows that many transactions contend for, also sorted: shared messages and audit log heads.
    """

    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._messages: list[tuple[dict[str, Any], bool]] = []
        self._replacements: dict[str, tuple[str, str]] = {}
        self._redraws: _Redraws | None = None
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
        instead, so many votes cause one refresh of a card. A reminder is sent at most once.
        """
        if not self._writing:
            raise TypeError("a reading act owes no message")
        message: dict[str, Any] = {"kind": kind, "body": body or None, "to": to, "key": key, "decision": decision}
        message |= {"data": data or {}, "reminder": reminder, "ready_at": not_before}
        self._messages.append((message, share))

    def posted_to(self, person: str) -> list[str]:
        """Return the keys of the messages that this transaction has queued for a person so far."""
        return [message["key"] for message, _ in self._messages if message["to"] == person]

    def message_to(self, person: str, ident: str) -> OutboxMessage | None:
        """Return the person's message with this ID, whether or not it has been sent."""
        return claiming.find_message_to(self._link, self.team, person, ident)

    def messages_to(self, person: str, body: str, decision: str | None) -> list[OutboxMessage]:
        """Return the person's messages in a body about one decision, or about none, newest first."""
        return claiming.list_messages_to(self._link, self.team, person, body, decision)

    def answer_in_place(self, key: str, decision: str, place: tuple[str, str]) -> None:
        """Make the message posted under `key` replace the request that the user has just answered.

        `place` is that request's `(channel, ts)`. If no request about the decision was sent to the user there, the
        message is posted normally.
        """
        if place[1] and outbox.detach_request(self._link, self.team, decision, self.act.person, place[1]):
            self._replacements[key] = place

    def put_in_place(self, key: str, earlier: str) -> bool:
        """Make the message posted under `key` replace the same person's message with the key `earlier`.

        Returns False if the earlier message was never sent.
        """
        place = outbox.detach_message(self._link, self.team, earlier)
        if place is not None:
            self._replacements[key] = place
        return place is not None

    def overwrite(self, key: str, place: tuple[str, str]) -> None:
        """Make the message posted under `key` replace the Slack message at `place`, which no outbox row owns."""
        self._replacements[key] = place

    def redraw(self, *, decision: str = "", to: str = "", key: str = "") -> None:
        """Queue a re-render of sent messages: the one with `key`, or the requests about `decision`.

        `to` limits the requests to one recipient. This never creates a new outbox message.
        """
        batch = self._redraws
        if batch is not None and key:
            batch.keys.append(key)
        elif batch is not None and to and decision == batch.decision:
            batch.people.append(to)
        else:
            outbox.redraw(self._link, self.team, self.now(), decision=decision, to=to, key=key)

    @contextmanager
    def batch_redraws(self, decision: str) -> Iterator[None]:
        """Make one statement of the block's calls to `redraw` for a key, or for one person and this decision."""
        outer, batch = self._redraws, _Redraws(decision, [], [])
        self._redraws = batch
        try:
            yield
        finally:
            self._redraws = outer
        outbox.redraw_several(
            self._link, self.team, self.now(), decision=decision, people=batch.people, keys=batch.keys
        )

    @contextmanager
    def rehearse(self) -> Iterator[Transaction]:
        """Yield a transaction that sees this one's writes, and whose own writes, messages and events are discarded.

        A preview can then run the same code as the change itself.
        """
        if not self._writing:
            raise TypeError("a reading act rehearses no change")
        with self._link.roll_back_after():
            trial = Transaction(self._link, self.act, self._clock)
            trial.is_rehearsal = True
            yield trial

    def release_messages(self, keys: Collection[str]) -> None:
        """Send at once the messages with these keys that an earlier transaction posted with `not_before`."""
        outbox.release(self._link, self.team, self.now(), keys)

    def redraw_status(self, decision: str) -> None:
        """Queue a re-render of every sent message that says how a decision stands (see `SHOWS_STATUS`)."""
        outbox.redraw_status(self._link, self.team, self.now(), decision)

    def redraw_all_to(self, to: str, decision: str) -> None:
        """Queue a re-render of every message about a decision that one channel or person has been sent."""
        outbox.redraw_all_to(self._link, self.team, self.now(), decision, to)

    def status_messages(self, decision: str, kind: str) -> list[outbox.StatusMessage]:
        """Return a decision's messages of one of the kinds in `SHOWS_STATUS`, whether or not they have been sent."""
        return outbox.list_status_messages(self._link, self.team, decision, kind)

    def find_result(self, request: str) -> Any:
        """Return the stored result of an earlier request, or None if there is none."""
        stored = inbox.find_result(self._link, replace(self.act, request=request))
        return None if stored is None else stored.value

    def finish(self, answer: Any) -> None:
        """Write the result to the inbox, then the outbox messages and audit events. Only the store calls this."""
        inbox.store_result(self._link, self.act, answer)
        unshared: list[tuple[Mapping[str, Any], tuple[str, str] | None]] = []
        for message, share in sorted(self._messages, key=lambda entry: str(entry[0]["key"])):
            place = self._replacements.get(str(message["key"]))
            not_before = message["ready_at"] if place is None else None  # an edit notifies no one, so need not wait
            ready_at = not_before or self._asked or self.now()
            row = {**message, "ready_at": ready_at, "team": self.team, "id": self.new_id()}
            if share:
                outbox.enqueue_in_pairs(self._link, unshared)  # Messages are sent in the order of their rows.
                unshared.clear()
                outbox.enqueue(self._link, row, share=True, place=place)
            else:
                unshared.append((row, place))
        outbox.enqueue_in_pairs(self._link, unshared)
        self._write_log()
