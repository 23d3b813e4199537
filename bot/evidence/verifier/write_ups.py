"""Checks that a meeting which was entered afterwards decided nothing without due notice and a second person.

An outcome that waited for a nomination or a deputy to be confirmed must not take effect before that.
"""

from __future__ import annotations

from typing import Any

SETTLING = {
    "slack:ratification:recorded": ("meeting", "decision"),
    "slack:minutes:approved": ("by_meeting", "meeting"),
    "slack:minutes:approved-outside": ("by_meeting", "meeting"),
}
"""The log entries by which a meeting settles earlier business, with the fields that name each."""


class WriteUps:
    def __init__(self) -> None:
        self.notices: dict[str, str] = {}
        self.motions: dict[str, str] = {}
        self.waiting: dict[str, Any] = {}
        self.confirmed: set[tuple[str, str]] = set()
        self.nominees: dict[tuple[str, str], str] = {}
        self.nominated: set[tuple[str, str]] = set()
        self.sent: set[tuple[str, str]] = set()

    def add(self, kind: str, said: Any, *, is_corrected: bool = False) -> list[str]:
        """Process the next log entry, and return what is wrong with it. Corrections have their own check."""
        problems = self.check_nomination(kind, said["data"]) or self.check_deputies(kind, said["data"])
        return problems or self.check_entry(kind, said, is_corrected=is_corrected)

    def check_entry(self, kind: str, said: Any, *, is_corrected: bool) -> list[str]:
        data = said["data"]
        if kind == "slack:meeting:entered":
            self.notices[data["meeting"]] = data["notice"]
        elif kind == "slack:decision:put-to-the-meeting" and data.get("meeting") in self.notices:
            self.motions[data["decision"]] = self.notices[data["meeting"]]
        elif kind == "slack:write-up:to-confirm":
            self.waiting[data["entry"]] = data
        elif kind in ("slack:write-up:refused", "slack:write-up:released"):
            self.waiting.pop(data["entry"], None)
        elif kind == "slack:write-up:confirmed":
            entry = self.waiting.pop(data["entry"], None)
            if entry is None or entry["by"] == said["actor"]["user"]:
                return ["Something in a write-up was not confirmed by a second person."]
            self.confirmed.add((entry["meeting"], entry["about"]))
        elif kind in SETTLING:
            meeting, about = (data.get(name) for name in SETTLING[kind])
            if self.notices.get(meeting) == "short":
                return ["A meeting without due notice answered a ratification or approved minutes."]
            if meeting in self.notices and (meeting, about) not in self.confirmed and not is_corrected:
                return ["A meeting that was entered afterwards settled something that no second person confirmed."]
        return []

    def check_nomination(self, kind: str, data: Any) -> list[str]:
        """Follow each recorded nomination, and return what is wrong if something took effect while it was in doubt."""
        is_early = False
        if kind == "slack:alternate:vouched-for" and "stand_in" in data:
            self.nominees[data["meeting"], data["person"]] = data["stand_in"]
        elif kind == "slack:alternate:confirmation" and data["sent"]:
            if seat := self.nominees.get((data["meeting"], data["person"])):
                self.nominated.add((data["meeting"], seat))
        elif kind in ("slack:write-up:confirmed", "slack:write-up:released"):
            entry = self.waiting.get(data["entry"], {})
            if "nominee" in entry:
                is_early = (entry["meeting"], entry["nominee"]) not in self.nominated
            else:
                is_early = kind == "slack:write-up:released" and "deputies" not in entry
        elif kind in SETTLING:
            is_early = self.is_held(kind, data, "nominee")
        return ["A meeting settled something under a nomination that the Chair had not confirmed."] if is_early else []

    def check_deputies(self, kind: str, data: Any) -> list[str]:
        """Return what is wrong if something that waited for deputies took effect before any of them was confirmed."""
        is_early = False
        if kind in ("slack:alternate:confirmation", "slack:alternate:vouched-for"):
            if data.get("sent") or data.get("named"):
                self.sent.add((data["meeting"], data["of_seat"]))
        elif kind in ("slack:write-up:confirmed", "slack:write-up:released"):
            entry = self.waiting.get(data["entry"], {})
            awaited = {(entry["meeting"], seat) for seat in entry.get("deputies", ())}
            is_early = bool(awaited) and awaited.isdisjoint(self.sent)
        elif kind in SETTLING:
            is_early = self.is_held(kind, data, "deputies")
        return ["A meeting settled something through a deputy whom the member had not confirmed."] if is_early else []

    def is_held(self, kind: str, data: Any, reason: str) -> bool:
        """Return whether the business that a log entry settles still waits for its "nominee" or "deputies"."""
        settled = tuple(data.get(name) for name in SETTLING[kind])
        return any((entry["meeting"], entry["about"]) == settled for entry in self.waiting.values() if reason in entry)

    def agrees(self, motion: str, record: Any, result: str) -> bool:
        """Return whether a motion's record and announced result follow from how its meeting was called."""
        notice = self.motions.get(motion)
        if (record.get("entry") == "without-notice") != (notice == "short"):
            return False
        return notice is None or bool(record.get("entry")) or result in ("inquorate", "undetermined")
