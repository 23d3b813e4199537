"""Give people who take part by email their own copy of the news that everyone else reads in the channel."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.common.outside_copies import list_outside
from storage.message_keys import make_key
from storage.message_kinds import has_trait
from storage.message_traits import Mail

if TYPE_CHECKING:
    from collections.abc import Mapping

    from storage.transaction import Transaction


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
