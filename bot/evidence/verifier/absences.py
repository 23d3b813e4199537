"""Counts from the log the most meetings and votes that each seat can have missed."""

from __future__ import annotations

from collections import Counter
from typing import Any

from bot.evidence.verifier.terms import Terms


class Absences:
    """Running totals of attendance and voting by seat.

    They ignore the order of meetings and changes of holder, so they are an upper bound on what a member missed.
    """

    def __init__(self) -> None:
        self.there: dict[str, set[str]] = {}
        self.came: Counter[str] = Counter()
        self.answered: Counter[str] = Counter()
        self.meetings = self.votes = 0

    def add(self, kind: str, data: Any) -> None:
        """Record a log entry about attendance or the close of a meeting. Other entries are ignored."""
        if kind == "slack:meeting:presence":
            present = self.there.setdefault(data["meeting"], set())
            if data["state"] in ("present", "acting"):
                present.add(data["of_seat"])
            elif data["state"] != "left":
                present.discard(data["of_seat"])
        elif kind == "slack:meeting:presence-corrected" and not data["attended"]:
            present = self.there.get(data["meeting"], set())
            self.came[data["of_seat"]] -= data["of_seat"] in present
            present.discard(data["of_seat"])
        elif kind == "slack:meeting:closed":
            self.meetings += 1
            self.came.update(self.there.get(data["meeting"], ()))

    def voted(self, seats: set[str]) -> None:
        """Record a closed vote between meetings, and the seats that voted in it."""
        self.votes += 1
        self.answered.update(seats)

    def leave_out(self, terms: Terms, record: Any) -> bool:
        """Return whether everyone excluded from a decision for absence could validly have been excluded."""
        answered = {*record["present"], *(ballot["seat"] for ballot in record["ballots"])}
        rules = (terms.form.get("meetings") or {}).get("missed", ())
        return all(
            any(self.fits(rule, seat, answered, record) for rule in rules if str(rule.get("clause", "")) == clause)
            for seat, clause in record.get("lapsed", {}).items()
        )

    def fits(self, rule: Any, seat: str, answered: set[str], record: Any) -> bool:
        """Return whether an absence rule could have excluded this seat from the decision.

        A member who takes part counts again, unless the rule removes their vote between meetings.
        """
        if rule["then"] == "taken-up" or (
            seat in answered and (rule["then"], record["channel"]) != ("no-vote", "remote")
        ):
            return False
        if rule.get("votes"):
            return self.votes - self.answered[seat] >= int(rule["votes"])
        return self.meetings - self.came[seat] >= int(rule.get("meetings") or rule.get("without_word"))
