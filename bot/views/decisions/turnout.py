"""Describe who is asked to vote, who has voted, and what an open vote still needs."""

from collections.abc import Collection, Iterable

from bot.rules.conduct.actors import can_deputies_vote
from bot.rules.facts.conditions import counts
from bot.rules.forecast.progress import Missing, out_of_reach
from bot.services.briefs.decision import DecisionBrief, SeatBrief
from bot.text import Words, body_words, holder_of
from bot.views.decisions.layout import by_names

PLAIN = frozenset({"heads", "office", "votes"})
"""The quorum requirements that the main quorum line already covers."""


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
    if brief.outstanding:
        return False
    voted, total = count_turnout(brief)
    return 1 < voted == total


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


def lacking(brief: DecisionBrief, words: Words) -> list[str]:
    """List whose votes would meet the quorum's requirements for a class, an organisation or specific seats."""
    missing = () if brief.outlook is None else brief.outlook.missing
    return [
        words.say(
            "needed-lacking-instead" if gap.instead else "needed-lacking",
            count=min(gap.lacking, len(gap.whose)),
            seats=_name_members(gap, brief, words),
            cited=words.cited(gap.clause),
        )
        for gap in missing
        if gap.what not in PLAIN and gap.whose
    ]


def _name_members(gap: Missing, brief: DecisionBrief, words: Words) -> str:
    names = words.listing(holder_of(brief.terms, seat, words) for seat in gap.whose)
    return words.say("in-person", who=names) if gap.in_person else names


def rulings(brief: DecisionBrief, words: Words) -> list[str]:
    """List the conflicts that await a ruling, each with the effect of recusing that member."""
    pending = () if brief.outlook is None else brief.outlook.rulings
    return [
        " ".join(
            [
                words.say("needed-ruling", who=holder_of(brief.terms, ruling.seat, words)),
                *if_barred(brief, ruling.seat, words),
            ]
        )
        for ruling in pending
    ]


def if_barred(brief: DecisionBrief, seat: str, words: Words, *, name: str = "") -> list[str]:
    """Explain how recusing a seat would change the votes needed, and whether it would prevent a decision.

    With the member's `name`, this is one sentence that can stand alone, and the quorum comes before the majority.
    """
    effect = next((ruling for ruling in (brief.outlook.rulings if brief.outlook else ()) if ruling.seat == seat), None)
    if effect is None:
        return []
    out, part = effect.if_recused, effect.if_taking_part
    sums = {"needed": out.needed, "base": out.base, "needed_now": part.needed, "base_now": part.base}
    same = (out.needed, out.base) == (part.needed, part.base)
    lines = (
        []
        if same or None in sums.values()
        else [words.say("ruling-effect" if name else "ruling-sum", name=name, **sums)]
    )
    if part.reachable and not out.reachable:
        can_name = _can_be_stood_in_for(brief, seat) and (out.base is None or out.base >= (out.quorum or 0))
        suffix = "-stand-in" if can_name else _get_alternate_suffix(brief)
        if name:
            return [words.say(f"ruling-effect-quorum{suffix}", name=name, **body_words(brief.terms))]
        lines.append(words.say(f"ruling-ends-it{suffix}", **body_words(brief.terms)))
    return lines


def _can_be_stood_in_for(brief: DecisionBrief, seat: str) -> bool:
    """Return whether this is the seat of the Chair or the Chair's stand-in, and another member could be named."""
    if brief.stand_in is None:
        return False
    return seat == brief.terms.chair or any((s.seat, s.person) == (seat, brief.stand_in.person) for s in brief.seats)


def no_way(brief: DecisionBrief, words: Words) -> str:
    """Say that the quorum can no longer be reached, or return "" if it still can."""
    if brief.outlook is None or not out_of_reach(brief.outlook.missing):
        return ""
    others = (gap for gap in brief.outlook.missing if (gap.what, gap.names) != ("office", ("chair",)))
    if brief.stand_in is not None and not out_of_reach(others):
        return ""  # The Chair can still name a member.
    return words.say(f"ruling-ended-it{_get_alternate_suffix(brief)}", **body_words(brief.terms))


def needs_in_person(brief: DecisionBrief, seats: Collection[str] | None = None) -> bool:
    """Return whether the quorum counts any of these seats (by default, any at all) only if they act in person."""
    quorums = brief.terms.quorum_of(brief.terms.classes[brief.decision.judged_as], brief.decision.channel)
    groups = [
        count.among or frozenset() for rule in quorums.rules for count in counts(rule.condition) if count.in_person
    ]
    return any(seats is None or not group.isdisjoint(seats) for group in groups)


def _get_alternate_suffix(brief: DecisionBrief) -> str:
    if needs_in_person(brief):
        return ""
    return "-unless" if can_deputies_vote(brief.terms) else ""


def prospects(brief: DecisionBrief, words: Words) -> list[str]:
    """Say that nothing more is needed or that no vote can change the result, if either is certain."""
    outlook = brief.outlook
    if outlook is None:
        return []
    if outlook.nothing_more_needed:
        return [words.say("needed-nothing-more")]
    # The forecast tries only the votes that can be cast now, and a stand-in or a deputy may still join.
    may_be_joined = out_of_reach(outlook.missing) or any(seat.awaits_alternate for seat in brief.seats)
    return [words.say("needed-settled")] if outlook.can_change is False and not may_be_joined else []
