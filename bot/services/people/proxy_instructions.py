"""Work out how a proxy votes on each agenda item, from the member's instructions and any that were lodged for them."""

from __future__ import annotations

from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from bot.rules.facts.record import Choice
from storage.facts import MandateKind
from storage.facts.acting import FREE, NO_VOTE

if TYPE_CHECKING:
    from collections.abc import Iterable
    from datetime import date

    from storage.facts import LodgedProxy, Mandate
    from storage.facts.acting import ProxyInstruction
    from storage.transaction import Transaction

REST = ""
"""In place of an item's ID, all the business that has no instruction of its own."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Lodging:
    """Who lodged a seat's proxy vote for its member, and how and when it reached them. It has no choice."""

    seat: str
    by: str
    received: str
    day: date


@dataclass(frozen=True, slots=True)
class Instructions:
    """One proxy's instructions for one meeting. What an officer lodges applies until the member next answers."""

    mandate: Mandate
    rows: tuple[ProxyInstruction, ...]

    @property
    def own(self) -> dict[str, str]:
        """The member's own answers, by item."""
        latest = {row.item: row.answer for row in self.rows if row.recorded_by is None}
        return {item: answer for item, answer in latest.items() if answer}

    @property
    def recorded(self) -> dict[str, ProxyInstruction]:
        """The officers' answers that apply, by item."""
        latest = {row.item: row for row in self.rows}
        return {item: row for item, row in latest.items() if row.recorded_by and row.answer}

    @property
    def answers(self) -> dict[str, str]:
        return self.own | {item: row.answer for item, row in self.recorded.items()}

    @property
    def is_removed(self) -> bool:
        """Whether an officer lodged this proxy, and all of it has since been taken back."""
        return bool(self.mandate.recorded_by) and not self.answers

    @property
    def confirmed(self) -> Instructions:
        """The instructions without those that a result could not rest on until the member confirms them."""
        return Instructions(self.mandate, tuple(row for row in self.rows if not row.needs_confirmation))

    def get_answer(self, item: str) -> str:
        """Return a `Choice`, `FREE` or `NO_VOTE`. A proxy that an officer lodged covers only what they entered."""
        answers, mandate = self.answers, self.mandate
        default = NO_VOTE if mandate.recorded_by else mandate.instruction or FREE
        return answers.get(item) or answers.get(REST) or default

    def find_unconfirmed_from(self, item: str) -> str | None:
        """Return what stood on an item before an officer's unconfirmed change, or None if there is no such change."""
        earlier = self.confirmed.get_answer(item)
        return None if earlier == self.get_answer(item) else read_choice(earlier) or NO_VOTE


def read_choice(answer: str | None) -> Choice | None:
    return next((choice for choice in Choice if choice == answer), None)


def load_instructions(tx: Transaction, mandate: Mandate, meeting: str) -> Instructions:
    return Instructions(mandate, tuple(row for row in tx.proxy_instructions(meeting) if row.mandate == mandate.id))


def apply_instructions(tx: Transaction, mandates: Iterable[Mandate], meeting: str, item: str) -> list[Mandate]:
    """Return the mandates as they are on one item: each proxy with its instruction there, unless it casts no vote."""
    applied = []
    for mandate in mandates:
        if mandate.kind is not MandateKind.PROXY:
            applied.append(mandate)
        elif (answer := load_instructions(tx, mandate, meeting).get_answer(item)) != NO_VOTE:
            applied.append(replace(mandate, instruction=read_choice(answer)))
    return applied


def list_set_aside(proxies: Iterable[LodgedProxy]) -> tuple[str, ...]:
    """Return the seats whose proxy vote was set aside on a motion."""
    return tuple(seat for seat, proxy in {proxy.grantor: proxy for proxy in proxies}.items() if proxy.set_aside_by)


def list_lodgings(tx: Transaction, proxies: Iterable[Mandate], meeting: str) -> tuple[Lodging, ...]:
    """Say how the votes on these proxies reached the officers who lodged them."""
    lodgings = (
        Lodging(seat=proxy.seat, by=row.recorded_by, received=row.received, day=row.received_on)
        for proxy in proxies
        for row in load_instructions(tx, proxy, meeting).recorded.values()
        if row.recorded_by and row.received and row.received_on
    )
    return tuple(dict.fromkeys(lodgings))
