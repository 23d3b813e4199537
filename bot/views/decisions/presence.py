"""Work out who is asked to vote, who has voted and who was absent, at or between meetings."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import holder_of
from bot.views.decisions.titles import by_names

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.read_models.decision import DecisionBrief, SeatBrief
    from bot.text import Words


def is_asked(brief: DecisionBrief, seat: SeatBrief) -> bool:
    """Return whether a seat is asked to vote.

    At a meeting, the seat must be represented, and no one is asked if the motion was agreed without a vote.
    """
    if seat.person is None or seat.recused or seat.voteless or seat.seat not in brief.terms.voters:
        return False
    return brief.room is None or (not brief.room.agreed and seat.seat in brief.room.there)


def count_turnout(brief: DecisionBrief) -> tuple[int, int]:
    """Return how many have voted and how many are asked to, counting organisations where they are the voters.

    Those who voted and then left the meeting or the committee still count, and so do those who vote by proxy.
    """
    seats = (seat for seat in brief.seats if seat.seat in brief.terms.voters and not (seat.recused or seat.voteless))
    invited = tuple(seat for seat in seats if seat.has_voted or is_asked(brief, seat))
    return len(_collect_units(brief, (seat for seat in invited if seat.has_voted))), len(_collect_units(brief, invited))


def has_everyone_voted(brief: DecisionBrief) -> bool:
    voted, total = count_turnout(brief)
    return 1 < voted == total and not brief.outstanding


def so_far(brief: DecisionBrief, words: Words) -> str:
    """Give the turnout: "5 of 12 have voted"."""
    voted, total = count_turnout(brief)
    key = "card-answered" if brief.consenting else "card-voted"
    facts = {"voted": voted, "all": total, "unit": brief.terms.ballots.unit}
    return words.say(f"{key}-all" if has_everyone_voted(brief) else key, **facts)


def list_outstanding(brief: DecisionBrief, words: Words) -> list[str]:
    """Name the votes at a meeting that can still be cast, although the turnout does not show them."""
    if brief.is_being_recorded:
        return []
    voted, total = count_turnout(brief)
    present = [seat for seat in brief.outstanding if brief.room is not None and seat in brief.room.there]
    by_proxy = [seat for seat in brief.outstanding if seat not in present]
    # If each organisation has one vote, the count can be complete while a member can still change that vote.
    waiting = {"card-votes-outstanding": present if voted == total else [], "card-proxies-outstanding": by_proxy}
    return [
        words.say(key, seats=words.listing(holder_of(brief.terms, seat, words) for seat in seats))
        for key, seats in waiting.items()
        if seats
    ]


def _collect_units(brief: DecisionBrief, seats: Iterable[SeatBrief]) -> frozenset[str]:
    """Return the IDs of the voting units for these seats: the seats themselves, or their organisations."""
    by_organisation = brief.terms.ballots.unit == "organisation"
    return frozenset((by_organisation and brief.terms.seat(seat.seat).organisation) or seat.seat for seat in seats)


def silent(brief: DecisionBrief) -> list[SeatBrief]:
    """Return the seats that were asked to vote and have not, or none if no vote was held.

    Seats whose organisation has already voted are left out, unless the quorum still needs them.
    """
    if brief.needs_no_vote or (brief.outcome is not None and brief.outcome.present is None):
        return []
    pending = [seat for seat in brief.seats if is_asked(brief, seat) and not seat.has_voted and seat.via is None]
    pending = [seat for seat in pending if not seat.voted_elsewhere]
    short = brief.room is None and brief.outlook is not None and brief.outlook.quorate is False
    return pending if short else [seat for seat in pending if not spoken_for(brief, seat.seat)]


def did_not_answer(brief: DecisionBrief, words: Words) -> list[str]:
    """Name the members who were asked to vote and have not."""
    return [_name_last_holder(brief, seat, words) for seat in silent(brief)]


def _name_last_holder(brief: DecisionBrief, seat: SeatBrief, words: Words) -> str:
    """Name the member who had the vote at the close. Words that hold no names give the role's title."""
    if seat.successor and seat.seat in words.held:
        return words.say("voter-joined-late", who=by_names(brief, [seat.successor], words))
    return words.called(holder_of(brief.terms, seat.seat, words))


def spoken_for(brief: DecisionBrief, seat: str) -> bool:
    """Return whether a colleague has already cast the single vote of this seat's organisation.

    This is never true of the organisation's lead, whose own vote would take precedence.
    """
    terms = brief.terms
    organisation = terms.seat(seat).organisation if terms.ballots.unit == "organisation" else None
    if organisation is None or terms.leads.get(organisation) == seat:
        return False
    return any(
        voter.has_voted and not voter.recused and terms.seat(voter.seat).organisation == organisation
        for voter in brief.seats
    )


def not_there(brief: DecisionBrief, words: Words) -> list[str]:
    """Name the members who were absent from the meeting and not represented by a deputy or proxy."""
    if brief.room is None:
        return []
    there = brief.room.there
    away = (seat for seat in brief.seats if seat.person is not None and not seat.recused and seat.via is None)
    return [words.called(holder_of(brief.terms, seat.seat, words)) for seat in away if seat.seat not in there]


def on_word(brief: DecisionBrief, words: Words, *, can_object: bool = True) -> str:
    """Say how many members count as present only because someone else recorded their attendance.

    If the motion was agreed without a vote, also say who recorded that. After a vote, count only the members who did
    not vote. With `can_object`, tell a member how to object.
    """
    room = brief.room
    if room is None or brief.decision.current_state != "closed":
        return ""
    seats = [seat.seat for seat in brief.seats if seat.seat in room.there]
    noted = sum(seat in room.vouched for seat in seats)
    if room.agreed:
        said = words.say(
            "agreed-on-word", who=by_names(brief, [brief.decision.opened_by], words), noted=noted, there=len(seats)
        )
    else:
        voting = (seat for seat in brief.seats if seat.seat in brief.terms.voters)
        count = sum(seat.seat in room.vouched and not seat.has_voted for seat in voting)
        said = words.say("there-on-word", count=count, there=len(seats)) if count else ""
    if not (said and can_object):
        return said
    how = words.say("agreed-how-to-object" if room.agreed else "there-how-to-object", ref=brief.decision.ref)
    return words.say("pair", first=said, second=how)
