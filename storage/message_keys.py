"""Build and take apart the keys of outbox messages, for both the code that posts them and the code that finds them.

A key is `kind:subject`, followed by `:person` in a direct message. The subject, or `about`, is usually one ID. If it
has several parts and other code looks the message up, both sides call the same `name_` function.

Keys are stored for good, so these formats must not change: an earlier message would read as never sent.
"""

from datetime import datetime
from enum import StrEnum

SINCE = ":since"


class RulingStage(StrEnum):
    """When a ruling on an interest in a vote is requested. Each stage has its own message."""

    OPEN = ""
    CLOSED = "closed"
    RATIFICATION = "ratification"


def make_key(kind: str, about: str, person: str | None = None) -> str:
    return f"{kind}:{about}" if person is None else f"{kind}:{about}:{person}"


def make_retired_key(key: str, occasion: str) -> str:
    """Return the key of a direct message that has given up its own key to a later one."""
    subject, _, person = key.rpartition(":")
    return f"{subject}:retired:{occasion}:{person}"


def is_key_of(key: str, kind: str, about: str | None = None) -> bool:
    """Return whether a key is of this kind and, if `about` is given, its subject starts with those whole parts."""
    return f"{key}:".startswith(f"{kind}:" if about is None else f"{kind}:{about}:")


def is_key_to(key: str, person: str) -> bool:
    return key.endswith(f":{person}")


def get_subject(key: str) -> str:
    """Return the subject in the key of a direct message."""
    return key.partition(":")[2].rpartition(":")[0]


def list_key_parts(key: str) -> list[str]:
    """Return everything after the kind, which includes each ID that the key mentions."""
    return key.split(":")[1:]


def remove_recipient(key: str, person: str) -> str:
    """Return what the keys of everyone's copies of a direct message have in common."""
    return key.removesuffix(person)


def name_ballot(decision: str, ballot: str) -> str:
    return f"{decision}:{ballot}"


def name_withdrawn_objection(decision: str, ballot: str) -> str:
    return f"{decision}:{ballot}:withdrawn"


def name_decision_at(decision: str, meeting: str) -> str:
    return f"{decision}:{meeting}"


def name_repeat(first: str, occasion: str | int) -> str:
    """Name one of a series of messages. `is_key_of` finds the whole series by `first`."""
    return f"{first}:{occasion}"


def name_reopened(decision: str, occasion: str = "") -> str:
    """Name a request that is needed again. Without `occasion`, this is what `is_key_of` finds them all by."""
    return ":".join(filter(None, (decision, "reopened", occasion)))


def name_corrected(decision: str, correction: str | None) -> str:
    return f"{decision}:{correction}"


def name_agenda(meeting: str, at: datetime) -> str:
    """Name the agenda as it was when it was changed, agreed or posted."""
    return f"{meeting}:{at.isoformat()}"


def name_late_item(meeting: str, item: str, *, with_later: bool = False) -> str:
    """Name a late item, or the list of that item and all those that have arrived since."""
    return f"{meeting}:{item}{SINCE if with_later else ''}"


def name_draft_minutes(meeting: str, reopened_at: datetime | None) -> str:
    return meeting if reopened_at is None else f"{meeting}:{reopened_at.timestamp():.0f}"


def name_confirmed_minutes(meeting: str, reopened_at: datetime | None) -> str:
    """Name the second request to send draft minutes, which says that their results are now confirmed."""
    return f"{name_draft_minutes(meeting, reopened_at)}:confirmed"


def name_appointment(appointment: str, *, has_begun: bool) -> str:
    return f"{appointment}:{'begun' if has_begun else 'made'}"


def name_sent_proposal(proposal: str, *, are_away: bool) -> str:
    return f"{proposal}:away" if are_away else proposal


def name_address_check(body: str, person: str) -> str:
    return f"{body}:{person}"


def name_task(body: str, task: str) -> str:
    return f"{body}:{task}"


def name_over_limit(nomination: str) -> str:
    return f"{nomination}:over-limit"


def name_ruling_request(conflict: str, stage: str = RulingStage.OPEN, *, is_in_error: bool = False) -> str:
    return ":".join(filter(None, (conflict, stage, "in-error" if is_in_error else "")))


def name_scheduled_meeting(meeting: str, last_move: str | None) -> str:
    return meeting if last_move is None else f"{meeting}:{last_move}"


def name_vote_reminder(decision: str, about: str, slot: str, deadline: str = "") -> str:
    """Name the reminder that is due in a `slot`. Pass `deadline` if it has moved."""
    return f"{decision}:{about}:{slot}:{deadline}" if deadline else f"{decision}:{about}:{slot}"


def is_same_request(key: str, reminder: str, slot: str) -> bool:
    """Return whether `key` asks for the same vote as the key `reminder`, which is due in `slot`."""
    return key.startswith(reminder.rpartition(f":{slot}")[0] + ":")
