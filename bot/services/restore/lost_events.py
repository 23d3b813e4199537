"""What a restore says about each audit event that it has lost. Every event is reported unless it is excused here.

An event's type is `source:subject:action`. These tables name a `subject:action`, or a whole `subject`.
Only the committees' logs are compared. The workspace's own log holds no committee business.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Iterable, Mapping

    Event = Mapping[str, Any]

OTHER = "other"
TO_REDO = {
    "membership": ("appointment", "attendee", "handover", "officer", "seat", "decision:departures", "ballot:copied"),
    "addresses": ("address",),
    "interests": (
        *("conflict", "item-conflict", "interest", "disclosure", "confirmation"),
        *("matter:answered", "matter:confirmed", "matter:denied", "matter:linked", "matter:questioned"),
        *("matter:joined", "matter:separated"),
    ),
    "cover": ("absence", "alternate", "authority", "cover", "nomination", "proxy", "return", "stand-in"),
    "decisions": ("chairs-action", "casting", "decision", "discussion", "petition", "proposal", "vote"),
    "corrections": (
        *("correction", "objection", "ballot:objected", "count:denied", "record:settled"),
        *("decision:held", "decision:recounted", "decision:released", "decision:struck-out"),
    ),
    "approvals": ("entry", "ratification", "result", "rule", "signature", "veto", "restore:decision-confirmed"),
    "money": ("budget", "money", "decision:funded"),
    "meetings": ("action", "agenda", "count", "guest", "hands", "meeting", "minutes", "write-up"),
    "settings": (
        *("body", "calendar-address", "channel", "channel-language", "contact", "draft", "guidance", "letterhead"),
        *("parent", "publishing", "sub-group", "terms"),
    ),
    OTHER: ("checkpoint", "comment", "duty", "earlier", "matter", "paper:issued", "report", "review"),
}
"""The lines of the officers' list of what to do again, each with its events. An event that is not listed is `other`."""
ANNOUNCED = frozenset(
    {
        *("decision:opened", "decision:closed"),
        *("ballot:cast", "ballot:recorded", "casting:given", "consensus:answered", "proxy:voted", "statement:made"),
    }
)
"""Events that need no line in that list, because the channel is told of results and each member of lost votes."""
EXCUSED = {
    "The restore repeats it, and warns the officers if it can't.": (
        "record:erased",
        "record:name-erased",
        "minutes:draft-erased",
        "record:paper-erased",
        "calendar-address:stopped",
    ),
    "It belongs to an earlier restore, and this one does the same again.": (
        "record:restored",
        "restore:done",
        "restore:deadline-moved",
        "restore:protection-kept",
        "restore:decision-doubted",
    ),
    "It is about sending a message, and changes no business.": (
        "channel:back",
        "channel:trouble",
        "confirmation:asked",
        "confirmation:overdue",
        "decision:reminded",
        "members:check-asked",
        "records:check-asked",
        "message:undelivered",
        "person:unreachable",
    ),
    "It is worked out from other events, which are reported.": ("decision:time-given", "mandates:carried"),
}
"""The events that no one is told of, by the reason. Each is named in full, so that no new event is excused unseen."""
VOTES = "votes"
OWN_LINES = (VOTES, *TO_REDO)
"""The lines of the list of what one person lost."""
_NOT_OWN = frozenset({"decision:closed", "checkpoint:witnessed", "paper:issued"})
"""These follow from something else, such as a last vote or a download, so their actor has nothing to do again."""
_REPEATED = frozenset({"decision:made-confidential", "signature:declined"})
_EXCUSED = frozenset(name for names in EXCUSED.values() for name in names)
_LINE_OF = {name: line for line, names in TO_REDO.items() for name in names}


def find_line(event_type: str) -> str | None:
    """Return the line of `TO_REDO` that names this type of event, if any does."""
    _, subject, action = event_type.split(":", 2)
    return _LINE_OF.get(f"{subject}:{action}") or _LINE_OF.get(subject)


def is_announced(event_type: str) -> bool:
    return event_type.partition(":")[2] in ANNOUNCED


def is_excused(event: Event) -> bool:
    """Return whether an event's loss needs no mention.

    That is also true of a request that Quorate refused. It has an error code, unlike a person's refusal to confirm.
    """
    is_refused_request = event["type"].endswith(":refused") and "code" in event["data"]
    return is_refused_request or event["type"].partition(":")[2] in _EXCUSED


def find_own_line(event: Event) -> str | None:
    """Return the line that reports an event to the person who caused it, and to those whom it is about."""
    name = event["type"].partition(":")[2]
    if is_excused(event) or name in _NOT_OWN:
        return None
    if name in ANNOUNCED and name != "decision:opened":
        return VOTES
    return find_line(event["type"]) or OTHER


def list_changed_decisions(events: Iterable[Event]) -> set[str]:
    """Return the decisions that these events changed, apart from changes that a restore always repeats."""
    changes = (event for event in events if not (is_excused(event) or event["type"].partition(":")[2] in _REPEATED))
    return {event["data"]["decision"] for event in changes if event["data"].get("decision")}


def count_votes(events: Iterable[Event]) -> int:
    return sum(find_own_line(event) == VOTES for event in events)


def list_redo_lines(events: Iterable[Event]) -> list[str]:
    """Return the lines of the officers' list that report these events, in the order of `TO_REDO`."""
    types = {event["type"] for event in events if not is_excused(event)}
    lines = {find_line(event_type) or OTHER for event_type in types if not is_announced(event_type)}
    return [line for line in TO_REDO if line in lines]
