"""Follows corrections to a meeting's record, and checks that each had the word of everyone whom it needed."""

from __future__ import annotations

from typing import Any

RECOUNTED, STRUCK_OUT = "slack:decision:recounted", "slack:decision:struck-out"
ACTS = (
    *("slack:decision:opened", "slack:count:recorded", "slack:ballot:recorded", "slack:casting:given"),
    *("slack:signature:given", "slack:entry:confirmed", "slack:entry:refused"),
)
"""The log entries that make a motion's result more than one person's own entry."""
ANSWERS = ("slack:ratification:recorded", "slack:write-up:to-confirm")


class Corrections:
    """The set of corrections that was applied last. Its changes are logged with it, at the same moment."""

    def __init__(self) -> None:
        self.author_of: dict[str, str] = {}
        self.agreed: dict[tuple[str, ...], set[str]] = {}
        self.applied: Any = None
        self.settled: Any = None
        self.member_answered: Any = None
        self.authors: set[str] = set()
        self.agreeing: set[str] = set()
        self.by_meeting = False
        self.is_slip = False
        self.closed_meetings: set[str] = set()
        self.answered_by: dict[str, str] = {}
        self.acted_on: dict[str, set[str]] = {}

    def add(self, said: Any) -> None:
        kind, data, person = said["type"], said["data"], said["actor"]["user"]
        if kind in ACTS and not self.covers(said):
            self.acted_on.setdefault(data.get("decision"), set()).add(person)
        elif kind in ANSWERS and not self.covers(said) and self.member_answered != (said["at"], person):
            self.answered_by[data.get("decision")] = person
        elif kind == "slack:alternate:confirmation":  # What this releases or recounts is still its recorder's answer.
            self.member_answered = said["at"], person
        elif kind == "slack:meeting:closed":
            self.closed_meetings.add(data.get("meeting"))
        elif kind == "slack:correction:entered":
            self.author_of[data["correction"]] = person
        elif kind == "slack:correction:agreed":
            self.agreed.setdefault(tuple(data["corrections"]), set()).add(person)
        elif kind == "slack:correction:opposed":
            self.agreed.get(tuple(data["corrections"]), set()).discard(person)
        elif kind == "slack:record:settled":
            is_carried = data["accepted"] and data["voters"] < 2 * data["votes"] <= 2 * data["voters"]
            self.settled = (said["at"], data["meeting"], data["by_meeting"]) if is_carried else None
        elif kind == "slack:correction:applied":
            self.applied = said["at"], person
            self.authors = {self.author_of.pop(name) for name in data["corrections"]}
            self.agreeing = self.agreed.pop(tuple(data["corrections"]), set())
            self.by_meeting = self.settled == (said["at"], data["meeting"], data["by_meeting"])
            self.is_slip = data.get("slip") is True and data["meeting"] not in self.closed_meetings

    def is_own_slip(self, motion: str) -> bool:
        """Return whether the set was applied before the meeting first closed, by the only person behind a result."""
        return self.is_slip and len(self.authors) == 1 and self.acted_on.get(motion) == self.authors

    def is_own_answer(self, decision: str) -> bool:
        """Return whether the set is a slip by the person who recorded the answer on a ratification."""
        return self.is_slip and self.authors == {self.answered_by.get(decision)}

    def is_settled(self, said: Any) -> bool:
        """Return whether an entry carries out what a later meeting has just agreed."""
        return self.settled is not None and bool(self.settled[0] == said["at"])

    def covers(self, said: Any) -> bool:
        """Return whether an entry is part of applying a correction."""
        return bool(self.applied == (said["at"], said["actor"]["user"]))

    def check(self, *, changes_result: bool, set_aside: set[str], changes_own_votes: bool) -> list[str]:
        """Return what is wrong with one decision's recount. `set_aside` has those whose own votes it drops."""
        problems = {
            "its result or cost was corrected without a second person's word": (
                changes_result and not (self.by_meeting or self.agreeing - self.authors)
            ),
            "a member's own vote was set aside without their agreement or a meeting's": (
                not self.by_meeting and not set_aside <= self.agreeing | self.authors
            ),
            "what members voted on personally was changed afterwards": changes_own_votes,
        }
        return [problem for problem, applies in problems.items() if applies]
