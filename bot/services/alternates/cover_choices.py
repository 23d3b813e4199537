"""Store what is entered about the cover for an absence."""

from __future__ import annotations

from storage.facts.absences import CoverAnswer, CoverChoice
from storage.transaction import Transaction


def record_choice(
    tx: Transaction,
    body: str,
    member: str,
    subject: str,
    answer: CoverAnswer,
    *,
    deputy: str | None = None,
    authority: bool | None = None,
) -> None:
    """Store an entry. Only a member can choose a deputy, even if the choice waited for that deputy to accept."""
    choice = CoverChoice(
        team=tx.team,
        id=tx.new_id(),
        body=body,
        member=member,
        subject=subject,
        answer=answer,
        deputy=deputy,
        authority=authority,
        said_by=member if answer is CoverAnswer.DEPUTY else tx.act.person,
        at=tx.now(),
    )
    tx.add(choice)
