"""A vote at a meeting: those who are there are asked, and how far they have come; who was not there."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import holder_of
from bot.views.decisions.titles import by_names
from bot.views.decisions.wording import voters

if TYPE_CHECKING:
    from collections.abc import Iterable

    from bot.services.read_models.decision import DecisionBrief, SeatBrief
    from bot.text import Words


def is_asked(brief: DecisionBrief, seat: SeatBrief) -> bool:
    """Whether this seat is asked for its vote: at a meeting only if somebody is there, and nobody where all agreed."""
    if seat.person is None or seat.recused or seat.seat not in brief.terms.voters:
        return False
    return brief.room is None or (not brief.room.agreed and seat.seat in brief.room.there)


def so_far(brief: DecisionBrief, words: Words) -> str:
    """How many have answered of those who are asked; at a meeting, also of those who voted and left.

    Where one vote is an organisation's, organisations are counted.
    """
    if brief.room is None:
        asked = voters(brief)
    else:
        seats = (seat for seat in brief.seats if seat.seat in brief.terms.voters and not seat.recused)
        asked = tuple(seat for seat in seats if seat.answered or is_asked(brief, seat))
    key = "card-there" if brief.room is not None else "card-answered" if brief.consenting else "card-voted"
    facts = {"voted": len(_units(brief, (one for one in asked if one.answered))), "all": len(_units(brief, asked))}
    lines = [words.say(key, unit=brief.terms.ballots.unit, **facts)]
    present = [seat for seat in brief.outstanding if brief.room is not None and seat in brief.room.there]
    by_proxy = [seat for seat in brief.outstanding if seat not in present]
    # If each organisation has one vote, the count can be complete while a member can still change that vote.
    uncounted = present if facts["voted"] == facts["all"] else []
    for line, waiting in (("card-votes-outstanding", uncounted), ("card-proxies-outstanding", by_proxy)):
        if waiting:
            lines.append(words.say(line, seats=words.listing(holder_of(brief.terms, seat, words) for seat in waiting)))
    return " ".join(lines)


def _units(brief: DecisionBrief, seats: Iterable[SeatBrief]) -> frozenset[str]:
    """What votes through these seats: they themselves, or their organisations."""
    by_organisation = brief.terms.ballots.unit == "organisation"
    return frozenset((by_organisation and brief.terms.seat(one.seat).organisation) or one.seat for one in seats)


def silent(brief: DecisionBrief) -> list[SeatBrief]:
    """Seats that are asked and have not answered; nobody where no vote was held.

    Not those whose organisation has voted, as long as the quorum does not need them.
    """
    if brief.needs_no_vote or (brief.outcome is not None and brief.outcome.present is None):
        return []
    asked = [seat for seat in brief.seats if is_asked(brief, seat) and not seat.answered and seat.via is None]
    short = brief.room is None and brief.outlook is not None and brief.outlook.quorate is False
    return asked if short else [seat for seat in asked if not spoken_for(brief, seat.seat)]


def did_not_answer(brief: DecisionBrief, words: Words) -> list[str]:
    """The same, by name."""
    return [words.called(holder_of(brief.terms, seat.seat, words)) for seat in silent(brief)]


def spoken_for(brief: DecisionBrief, seat: str) -> bool:
    """Whether the one vote of a seat's organisation is cast by others; its lead's own would count instead."""
    terms = brief.terms
    own = terms.seat(seat).organisation if terms.ballots.unit == "organisation" else None
    if own is None or terms.leads.get(own) == seat:
        return False
    return any(one.answered and not one.recused and terms.seat(one.seat).organisation == own for one in brief.seats)


def not_there(brief: DecisionBrief, words: Words) -> list[str]:
    """Members who were not at the meeting, and for whom nobody was or voted."""
    if brief.room is None:
        return []
    there = brief.room.there
    away = (seat for seat in brief.seats if seat.person is not None and not seat.recused and seat.via is None)
    return [words.called(holder_of(brief.terms, seat.seat, words)) for seat in away if seat.seat not in there]


def on_word(brief: DecisionBrief, words: Words) -> str:
    """Who recorded that all agreed, and how many of them somebody else had noted as being there.

    After a vote: how many are counted on such a word alone, for they did not vote.
    """
    room = brief.room
    if room is None or brief.state != "closed":
        return ""
    seats = [seat.seat for seat in brief.seats if seat.seat in room.there]
    noted = sum(seat in room.vouched for seat in seats)
    if not room.agreed:
        voting = (seat for seat in brief.seats if seat.seat in brief.terms.voters)
        count = sum(seat.seat in room.vouched and not seat.answered for seat in voting)
        return words.say("there-on-word", count=count, there=len(seats), ref=brief.ref) if count else ""
    return words.say(
        "agreed-on-word", who=by_names(brief, [brief.opened_by], words), noted=noted, there=len(seats), ref=brief.ref
    )
