"""Keep the interview and the cases that a version of the terms came from, and read them back."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from storage.facts.bodies import AdoptedInterview

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from storage.facts import Body
    from storage.transaction import Transaction


def keep_interview(
    tx: Transaction, body: str, interview: Mapping[str, object], cases: Sequence[Mapping[str, Any]]
) -> None:
    """Store an interview and its cases with the version of the terms that has just been added."""
    version = tx.versions(body)[-1].version
    tx.add(
        AdoptedInterview(team=tx.team, body=body, version=version, interview=interview, cases={"cases": list(cases)})
    )


def find_interview(tx: Transaction, body: Body) -> Mapping[str, object] | None:
    """Return the dumped interview that the terms in force came from, or None if they came from somewhere else.

    An older interview is not offered, because building terms from it would undo the changes made since.
    """
    same = [version.version for version in tx.versions(body.id) if version.terms == body.terms]
    for number in reversed(same):
        adopted = tx.latest_interview(body.id, number)
        if adopted is not None and adopted.version in same:
            return adopted.interview
    return None


def list_cases(tx: Transaction, body: str, version: int | None = None) -> list[dict[str, Any]]:
    """Return the cases for a version of the terms, by default the newest. They apply until the next interview."""
    adopted = tx.latest_interview(body, len(tx.versions(body)) if version is None else version)
    return [] if adopted is None else cast("list[dict[str, Any]]", adopted.cases["cases"])
