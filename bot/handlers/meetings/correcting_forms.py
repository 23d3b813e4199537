"""Read each form of "Correct minutes" as the service and command that it asks for."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import CastingReply, Choice, Ruling
from bot.services.common.fields import FieldErrors
from bot.services.corrections.drafts import DraftChange, DraftVotes, draft_change, draft_votes
from bot.services.corrections.reopening import ReopenMeeting, reopen_meeting
from bot.services.corrections.wording import DraftWording, draft_wording
from bot.services.record.ratification_casting import CASTING_FIELD
from bot.views.components.blocks import get_options
from bot.views.corrections.forms import EXCEPTIONS, FIRST, NEW_GUEST, NO_VOTE, NUMBERS, YES, get_key
from bot.views.meetings.casting_question import read_casting_reply
from storage.facts import ItemState, PresenceState
from storage.facts.record_corrections import (
    AttendanceChange,
    ChairChange,
    HowDecided,
    InterestChange,
    ItemChange,
    OrderChange,
    RecordedChange,
    ResultChange,
    SeatVote,
    SupportChange,
)

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from bot.handlers.core.interactions import Interaction
    from bot.services.corrections.shown import Options
    from storage.facts.record_corrections import Change

Call = tuple["Callable[..., object]", Any]


def read_change(tap: Interaction, meeting: str, kind: str, options: Options) -> Call | FieldErrors | None:
    """Return None if the form has no fields yet for whom or what it is about."""
    if kind == "reopen":
        return reopen_meeting, ReopenMeeting(act=tap.act, meeting=meeting, reason=tap.entered("reason"))
    if kind == "votes":
        votes = tuple(_read_vote(name, side) for name, side in tap.all_entered.items() if name.startswith("vote."))
        return draft_votes, DraftVotes(act=tap.act, meeting=meeting, votes=votes)
    if kind == "wording":
        return _read_wording(tap, options)
    change = _READERS[kind](tap, options) if kind in _READERS else None
    if change is None or isinstance(change, FieldErrors):
        return change
    return draft_change, DraftChange(act=tap.act, meeting=meeting, change=change)


def read_number(typed: str) -> int:
    """Return a count of votes, which is 0 if it was left empty and -1 if it is not a whole number."""
    digits = typed.strip() or "0"
    return int(digits) if digits.isascii() and digits.isdigit() else -1


def _read_vote(name: str, side: str) -> SeatVote:
    _, about, seat = name.split(".", 2)
    decision, _, answer = about.partition("/")
    return SeatVote(decision=decision, seat=seat, choice=_read_choice(side), answer=read_number(answer))


def _read_choice(side: str) -> Choice | None:
    return None if side == NO_VOTE else Choice(side)


def _read_list(tap: Interaction, name: str) -> tuple[str, ...]:
    return tuple(filter(None, tap.entered(name).split(",")))


def _is_filled_in(tap: Interaction, name: str) -> bool:
    """Return whether a field was rendered for the chosen subject. The form may be submitted before it is redrawn."""
    return f"{name}.{tap.entered('subject')}" in tap.view.get("state", {}).get("values", {}).get(name, {})


def _read_attendance(tap: Interaction, options: Options) -> Change | None:
    if tap.entered("subject") == NEW_GUEST and _is_filled_in(tap, "guest"):
        return AttendanceChange(seat="", person=tap.entered("guest"), state=PresenceState.ATTENDING)
    attender = next((row for row in options.attendance if get_key(row) == tap.entered("subject")), None)
    if attender is None or not _is_filled_in(tap, "state"):
        return None
    if (state := PresenceState(tap.entered("state"))) not in (PresenceState.PRESENT, PresenceState.LEFT):
        return AttendanceChange(seat=attender.seat, person=attender.person, state=state)
    missed = _read_list(tap, "missed")
    is_open = any(row.has_left is not None for row in options.attendance)
    has_left = state is PresenceState.LEFT if is_open else None
    if (last := tap.entered("left_after")) in options.order:
        missed = _move_departure(options.order, missed, last)
        has_left = True
    return AttendanceChange(
        seat=attender.seat, person=attender.person, state=attender.arrives_as, missed=missed, has_left=has_left
    )


def _move_departure(order: Sequence[str], missed: Sequence[str], last: str) -> tuple[str, ...]:
    """Return the items missed by someone who left after `last`. An absence from which they came back is kept."""
    leaves_at = order.index(last)
    last_attended = max((place for place, item in enumerate(order) if item not in missed), default=0)
    earlier = order[: min(leaves_at, last_attended)]
    return (*(item for item in earlier if item in missed), *order[leaves_at + 1 :])


def _read_interest(tap: Interaction, _options: Options) -> Change | None:
    ruling = tap.entered("ruling")
    if not tap.entered("item"):
        return None
    return InterestChange(
        item=tap.entered("item"),
        person=tap.entered("member"),
        ruling=None if ruling in ("", NO_VOTE) else Ruling(ruling),
        interest_kind=tap.entered("kind"),
        nature=tap.entered("nature"),
    )


def _read_result(tap: Interaction, options: Options) -> Change | FieldErrors | None:
    decision, how = tap.entered("subject"), tap.entered("how")
    business = next((row for row in options.business if row.decision.id == decision), None)
    actions = tap.view.get("state", {}).get("values", {}).get("how", {})
    needs = {NUMBERS: Choice.FOR.value, HowDecided.COUNTED.value: NO_VOTE}.get(how)
    if business is None or not any(name.endswith(f"~{decision}") for name in actions):
        return None
    if needs is not None and not _is_filled_in(tap, needs):
        return None
    if how == NUMBERS:
        votes_for, against, abstained = (read_number(tap.entered(side)) for side in Choice)
        return ResultChange(decision=decision, how=HowDecided.COUNTED, numbers=(votes_for, against, abstained))
    if needs and not _list_offered(tap, needs) >= {hand.key for hand in business.hands if hand.organisation}:
        return None  # An older form had one row for an organisation. Its other members must not default to For.
    sides = {hand: [side for side in EXCEPTIONS if hand.key in _read_list(tap, side)] for hand in business.hands}
    if twice := next((picked[-1] for picked in sides.values() if len(picked) > 1), None):
        return FieldErrors(errors={twice: Finding(code="hands-twice", met=False, reading="entry")})
    votes = tuple(
        SeatVote(decision=decision, seat=voter.seat, choice=_read_choice(picked[0]) if picked else Choice.FOR)
        for hand, picked in sides.items()
        for voter in hand.voters
    )
    reply = read_casting_reply(tap.entered(CASTING_FIELD))
    casting = reply if needs and reply is not CastingReply.UNANSWERED else None
    return ResultChange(decision=decision, how=HowDecided(how), votes=votes if needs else (), casting=casting)


def _list_offered(tap: Interaction, name: str) -> set[str]:
    fields = (block["element"] for block in tap.view.get("blocks", ()) if block.get("block_id") == name)
    return {option["value"] for field in fields for option in get_options(field)}


def _read_recorded(tap: Interaction, _options: Options) -> Change | None:
    if not _is_filled_in(tap, "recorded"):
        return None
    return RecordedChange(decision=tap.entered("subject"), is_recorded=tap.entered("recorded") == YES)


def _read_wording(tap: Interaction, options: Options) -> Call | None:
    motion = next((row.decision for row in options.business if row.decision.id == tap.entered("subject")), None)
    if motion is None or not _is_filled_in(tap, "text"):
        return None
    typed = {name: tap.entered(name) for name in ("title", "text", "amount", "budget", "money")}
    kind = tap.entered("class") or motion.decision_class
    return draft_wording, DraftWording(act=tap.act, decision=motion.id, decision_class=kind, **typed)


_READERS: dict[str, Callable[[Interaction, Options], Change | FieldErrors | None]] = {
    "attendance": _read_attendance,
    "chair": lambda tap, _: ChairChange(seat=tap.entered("seat"), items=_read_list(tap, "items")),
    "interest": _read_interest,
    "result": _read_result,
    "support": lambda tap, _: SupportChange(
        decision=tap.entered("subject"), people=(tap.entered("proposer"), *_read_list(tap, "seconders"))
    ),
    "recorded": _read_recorded,
    "item": lambda tap, _: ItemChange(item=tap.entered("item"), state=ItemState(tap.entered("state"))),
    "order": lambda tap, _: OrderChange(item=tap.entered("item"), after=tap.entered("after").removeprefix(FIRST)),
}
