"""Whether an interest's details may be published: only after notice to its member, who can have them withheld."""

from __future__ import annotations

from dataclasses import dataclass
from datetime import timedelta
from typing import TYPE_CHECKING

from storage.facts.disclosures import Disclosure, DisclosureKind

if TYPE_CHECKING:
    from datetime import datetime

    from storage.facts import Interest
    from storage.transaction import Transaction

NOTICE_PERIOD = timedelta(days=7)
"""The time that a member has to ask for an interest's details to be withheld before they are first published."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Publication:
    is_withheld: bool = False
    public_from: datetime | None = None
    """The end of the notice period, which starts on delivery. None until the notice has reached the member."""

    def is_public(self, now: datetime) -> bool:
        return not self.is_withheld and self.public_from is not None and self.public_from <= now


def find_publication(tx: Transaction, interest_id: str) -> Publication:
    """Return the publication status of a registered interest, or of an interest in a matter."""
    disclosures = tx.all(Disclosure, interest=interest_id)
    deliveries = (tx.delivered_at(entry.message) for entry in disclosures if entry.kind is DisclosureKind.NOTIFIED)
    choices = [entry.kind for entry in disclosures if entry.kind is not DisclosureKind.NOTIFIED]
    return Publication(
        is_withheld=choices[-1:] == [DisclosureKind.WITHHELD],
        public_from=next((at + NOTICE_PERIOD for at in deliveries if at is not None), None),
    )


def is_publishable(tx: Transaction, interest_id: str) -> bool:
    """Return whether readers outside the committee may be given what a member wrote about an interest.

    For an interest in a matter, pass the ID from `get_interest_id`. Confidential business is the caller's to leave out.
    """
    return find_publication(tx, interest_id).is_public(tx.now())


def record_disclosure(tx: Transaction, body: str, interest_id: str, kind: DisclosureKind, message: str = "") -> None:
    disclosure = Disclosure(
        team=tx.team, id=tx.new_id(), body=body, interest=interest_id, kind=kind, at=tx.now(), message=message
    )
    tx.add(disclosure)
    tx.log(body, f"slack:disclosure:{kind}", {"disclosure": disclosure.id, "interest": interest_id})


def keep_withheld(tx: Transaction, interest: Interest) -> None:
    """Withhold a new version of a registered interest if the version that it replaces was withheld."""
    if interest.replaces and find_publication(tx, interest.replaces).is_withheld:
        record_disclosure(tx, interest.body, interest.id, DisclosureKind.WITHHELD)
