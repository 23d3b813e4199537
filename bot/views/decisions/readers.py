"""What one reader can do now about a decision, and what that reader has done."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.text import Words, body_words, holder_of, person, stress
from bot.views.decisions.presence import spoken_for
from bot.views.decisions.wording import clause_of, instruction, running, seat_title, until

if TYPE_CHECKING:
    from bot.services.read_models.decision import DecisionBrief
    from bot.services.read_models.readers import ReaderBrief
    from storage.facts import LodgedProxy

VOTES = ("vote", "change-vote")
ANSWERS = ("agree", "concern", "block")


def what_you_can_do(brief: DecisionBrief, words: Words) -> list[str]:
    """In sentences to the reader; for a reader unknown, nothing."""
    reader = brief.reader
    if reader is None:
        return []
    said = [*_place(brief, reader, words), *_vote(brief, reader, words), *_offices(brief, reader, words)]
    free = {p.grantor for p in brief.proxies if p.id in brief.free_proxies and p.state == "accepted"}
    for key, held in (("you-carry", set(reader.proxies_held) - free), ("you-carry-free", free)):
        seats = [seat for seat in reader.proxies_held if seat in held]
        if seats:
            titles = words.listing(holder_of(brief.terms, seat, words) for seat in seats)
            said.append(words.say(key, seats=titles, count=len(seats)))
    return said + _acts(brief, words)


def _acts(brief: DecisionBrief, words: Words) -> list[str]:
    """What is in order for the reader's own seat now."""
    own = None if brief.outlook is None else brief.outlook.own
    if own is None or not own.can_do:
        return []
    in_vain = VOTES if brief.consenting else ()
    if brief.reader is not None and brief.reader.recused and not _sends(brief):
        in_vain = (*in_vain, "send-alternate")
    can_do = [act for act in own.can_do if act not in in_vain]
    if not can_do:
        return []
    acts = words.listing(words.say(f"act-{act}", **body_words(brief.terms)) for act in can_do)
    return [words.say("you-can", acts=acts)]


def _sends(brief: DecisionBrief) -> bool:
    """Whether the reader may not vote, and may send somebody who is free of the conflict."""
    return brief.reader is not None and any(s.awaits_alternate and s.seat in brief.reader.seats for s in brief.seats)


def _place(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[str]:
    if reader.seats:
        titles = words.listing(seat_title(brief, seat) for seat in reader.seats)
        return [words.say("you-hold", seats=titles)]
    if reader.acting_for:
        titles = words.listing(holder_of(brief.terms, seat, words) for seat in reader.acting_for)
        return [words.say("you-act", seats=titles, **body_words(brief.terms))]
    rule = "attendance" if reader.attendee else "membership"
    key = "you-attend" if reader.attendee else "you-have-no-seat"
    return [words.say(key, cited=words.cited(clause_of(brief, rule)))]


def your_vote(brief: DecisionBrief, words: Words) -> list[str]:
    """Whether the reader has voted or answered, and until when that can be done or changed."""
    return [] if brief.reader is None else _vote(brief, brief.reader, words)


def _vote(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[str]:
    if not reader.seats and not reader.acting_for:
        return []
    if reader.recused:
        said = [words.say("you-are-recused", cited=words.cited(clause_of(brief, "conflicts")))]
        return (
            [*said, words.say("you-may-send", moment=until(brief, words), **body_words(brief.terms))]
            if _sends(brief)
            else said
        )
    if brief.periods.discussed_until and lodged(brief) is None:
        return [words.say("discussion-you")]
    if brief.consenting:
        return [_answer(brief, reader, words)]
    if reader.my_ballot is not None:
        choice, ref = reader.my_ballot
        facts = {"choice": stress(words.say(f"choice-{choice}")), "ballot": ref, "moment": until(brief, words)}
        return [words.say("you-voted" if brief.terms.ballots.may_change else "you-voted-stands", **facts)]
    owes = [words.say("you-owe", moment=until(brief, words))] if reader.owes else []
    mine = lodged(brief)
    if mine is None:
        return owes or [_need_not(brief, reader, words)]
    key = "you-lodged" if mine.state == "accepted" else "you-lodged-asked"
    facts = {"who": person(mine.holder_person), "choice": instruction(mine.instruction, words), "proxy": mine.id}
    return [*owes, words.say(key, **facts)]


def _need_not(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> str:
    """Who has voted, or will, in the seat of a reader who owes nothing."""
    for seat in brief.seats:
        if seat.seat in reader.seats and seat.alternate:
            return words.say("you-voted-by" if seat.answered else "you-vote-by", who=person(seat.alternate))
        if seat.seat in reader.acting_for and seat.answered and seat.person:
            return words.say("you-voted-for", who=person(seat.person))
    shared = all(spoken_for(brief, seat) for seat in reader.seats or reader.acting_for)
    return words.say("you-share-a-vote" if shared else "you-need-not")


def by_proxy(brief: DecisionBrief) -> frozenset[str]:
    """Seats for which a member carries the vote; a free proxy whose holder has left is none."""
    sitting = {seat.person for seat in brief.seats}
    carried = (one for one in brief.proxies if one.state == "accepted")
    return frozenset(one.grantor for one in carried if one.id not in brief.free_proxies or one.holder_person in sitting)


def since_cast(brief: DecisionBrief, ballot: str, words: Words) -> str:
    """What became of a vote of the reader's that counts no more; nothing while it does."""
    if brief.reader is None or not ballot:
        return ""
    now = brief.reader.my_ballot
    if now is None:
        return words.say("receipt-ended")
    return "" if now[1] == ballot else words.say("receipt-changed", ballot=stress(now[1]))


def may_fall(brief: DecisionBrief, seat: str, words: Words) -> str:
    """That a conflict is not ruled on yet which may take this vote away; `seat`: for which it was cast."""
    me = brief.reader.person.id if brief.reader else ""
    waiting = [one for one in brief.conflicts if one.ruling is None]
    if not running(brief) or not any(one.declared_by == me or (one.seat == seat and one.of_member) for one in waiting):
        return ""
    return words.say("receipt-unruled" if any(one.declared_by == me for one in waiting) else "receipt-unruled-seat")


def lodged(brief: DecisionBrief) -> LodgedProxy | None:
    """The proxy that the reader has given, while it is asked for or carried."""
    me = brief.reader.person.id if brief.reader else ""
    return next((one for one in brief.proxies if one.lodged_by == me and one.state in ("offered", "accepted")), None)


def proxy_quorum(brief: DecisionBrief) -> str:
    """The key of the words for whether a vote that another member carries counts towards the quorum."""
    rule = brief.terms.proxies
    return "proxy-in-quorum" if rule is not None and rule.counts_as_present else "proxy-not-in-quorum"


def _answer(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> str:
    """What the reader has answered to the question of consensus, or still owes."""
    seats = {*reader.seats, *reader.acting_for}
    mine = next((one.kind for one in brief.statements if one.seat in seats and one.kind in ANSWERS), None)
    if mine is not None:
        return words.say("you-answered", answer=words.say(f"button-{mine}"), moment=until(brief, words))
    return words.say("you-owe-answer", moment=until(brief, words)) if reader.owes else words.say("you-need-not")


def _offices(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> list[str]:
    said: list[str] = []
    pending = sum(conflict.asked == reader.person.id for conflict in brief.conflicts)
    if pending:
        said.append(words.say("you-rule", count=pending))
    return said + signing(brief, words)


def signing(brief: DecisionBrief, words: Words) -> list[str]:
    """To a signatory, while it is open: that they will be asked to sign, where such a decision needs it."""
    needed = brief.terms.classes[brief.decision_class].needs_signature and brief.outcome is None
    if not needed or brief.reader is None or not brief.reader.is_signatory:
        return []
    return [words.say("you-sign", cited=words.cited(clause_of(brief, "signature")))]
