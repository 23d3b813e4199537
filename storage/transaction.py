"""One act's transaction: all that a service may ask and write, in one workspace, and what ends it."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any

from storage.proof.erasing import ErasureQueries
from storage.queries import inbox, outbox
from storage.queries.bodies import BodyQueries
from storage.queries.budgets import BudgetQueries
from storage.queries.channels import ChannelQueries
from storage.queries.digests import DigestQueries
from storage.queries.duties import DutyQueries
from storage.queries.feeds import FeedQueries
from storage.queries.interests import InterestQueries
from storage.queries.petitions import PetitionQueries
from storage.queries.stating import StatementQueries


class Transaction(
    FeedQueries,
    StatementQueries,
    BudgetQueries,
    PetitionQueries,
    BodyQueries,
    InterestQueries,
    DigestQueries,
    DutyQueries,
    ChannelQueries,
    ErasureQueries,
):
    """What a service gets.

    Its queries come from mixins, one for each aggregate, in `storage/queries/` and `storage/proof/`.

    Rows are locked in one order: decision, seat and ballot as the service asks; then, when the act ends, the answer to
    its request and its messages by key; and last, just before the commit, what many acts write alike: shared messages
    and the ends of the logs, by their places.
    """

    def __init__(self, *given: Any, **named: Any) -> None:
        super().__init__(*given, **named)
        self._posts: list[tuple[dict[str, Any], bool]] = []
        self._places: dict[str, tuple[str, str]] = {}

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
        """Owe a message to a channel or a person. It is written when the act ends, and sent after the commit.

        `key` says what it is about: with `share` one row is owed anew each time (many votes, one refresh of a card);
        without, the same key again is nothing new. A reminder is sent at most once.
        """
        if not self._writing:
            raise TypeError("a reading act owes no message")
        posted: dict[str, Any] = {"kind": kind, "body": body or None, "to": to, "key": key, "decision": decision}
        posted |= {"data": data or {}, "reminder": reminder, "ready_at": not_before}
        self._posts.append((posted, share))

    def answer_in_place(self, key: str, decision: str, place: tuple[str, str]) -> None:
        """Have what is posted under this key stand where its reader was asked: at this conversation and time stamp."""
        if place[1] and outbox.give_up_place(self._link, self.team, decision, self.act.person, place[1]):
            self._places[key] = place

    def put_in_place(self, key: str, earlier: str) -> bool:
        """Have what is posted under this key stand where an earlier message to the same person does, if it was sent."""
        place = outbox.leave_place(self._link, self.team, earlier)
        if place is not None:
            self._places[key] = place
        return place is not None

    def redraw(self, *, decision: str = "", to: str = "", key: str = "") -> None:
        """Have drawn anew what was sent: under this key, or what asks for something about this decision.

        `to`: only what that person got. Nothing is sent that was not sent before.
        """
        outbox.redraw(self._link, self.team, self.now(), decision=decision, to=to, key=key)

    def finish(self, answer: Any) -> None:
        """End the act (the store does): keep its answer, write its messages and its events."""
        inbox.keep(self._link, self.act, answer)
        for posted, share in sorted(self._posts, key=lambda post: str(post[0]["key"])):
            place = self._places.get(str(posted["key"]))
            not_before = posted["ready_at"] if place is None else None  # what is only drawn anew wakes nobody
            named = {**posted, "ready_at": not_before or self._asked or self.now()}
            outbox.put(self._link, {**named, "team": self.team, "id": self.new_id()}, share=share, place=place)
        self._write_log()
