"""The reader's own position on a decision: how they voted, and what they can still do."""

from bot.rules.conduct.actors import find_casting_only
from bot.rules.decision.rights import can_cast_free_proxy
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.readers import DeputyVote, ReaderBrief
from bot.text import Words, body_words, holder_of, own
from bot.text.readings import is_silent_on_voters
from bot.views.components.cover import describe_reserve
from bot.views.decisions.interests import member_barred
from bot.views.decisions.layout import by_names, sitting
from bot.views.decisions.turnout import spoken_for
from bot.views.decisions.wording import clause_of, instruction, running
from storage.facts import LodgedProxy, Statement

ANSWERS = ("agree", "concern", "block")


def what_you_can_do(brief: DecisionBrief, words: Words) -> list[str]:
    """List the reader's own position, then each proxy for which they choose the vote."""
    proxies = (describe_free_proxy(brief, proxy, words) for proxy in list_free_proxies(brief))
    return [*list_own_position(brief, words), *proxies]


def list_own_position(brief: DecisionBrief, words: Words) -> list[str]:
    """List the reader's vote, then any instructed proxies, rulings or signature that fall to them."""
    reader = brief.reader
    if reader is None:
        return []
    lines = your_vote(brief, words) or [_explain_no_vote(brief, reader, words)]
    free = {proxy.grantor for proxy in list_free_proxies(brief)}
    if instructed := [holder_of(brief.terms, seat, words) for seat in reader.proxies_held if seat not in free]:
        lines.append(words.say("you-carry", seats=words.listing(instructed)))
    if pending := sum(conflict.asked == reader.person.id for conflict in brief.conflicts):
        lines.append(words.say("you-rule", count=pending))
    return lines + signing(brief, words)


def describe_proxies_cast(brief: DecisionBrief, words: Words) -> list[str]:
    lines = []
    for name, choice in brief.reader.proxies_cast if brief.reader else ():
        member = own(name, 60) or words.say("somebody-new")
        lines.append(words.say("proxy-vote-cast", choice=words.say(f"choice-{choice.value}"), member=member))
    return lines


def list_free_proxies(brief: DecisionBrief) -> list[LodgedProxy]:
    """Return the proxies in force that the reader holds with no instruction."""
    reader = brief.reader
    if reader is None:
        return []
    return [
        proxy
        for proxy in brief.proxies
        if proxy.id in brief.free_proxies and proxy.state == "accepted"
        if proxy.holder_person == reader.person.id and proxy.grantor in reader.proxies_held
    ]


def name_giver(brief: DecisionBrief, proxy: LodgedProxy, words: Words) -> str:
    return own(brief.names.get(proxy.lodged_by, ""), 60) or holder_of(brief.terms, proxy.grantor, words)


def describe_free_proxy(brief: DecisionBrief, proxy: LodgedProxy, words: Words) -> str:
    """Say how the reader has cast a proxy, unless its member has voted instead."""
    member = name_giver(brief, proxy, words)
    if proxy.id in brief.chosen and not _has_giver_voted(brief, proxy):
        return words.say("proxy-vote-cast", choice=words.say(f"choice-{brief.chosen[proxy.id][0]}"), member=member)
    if can_cast_proxy(brief, proxy):
        return words.say("proxy-not-cast", member=member)
    return words.say("you-hold-proxy", seats=member)


def can_cast_proxy(brief: DecisionBrief, proxy: LodgedProxy) -> bool:
    """Return whether the reader can cast or change a proxy vote now. A holder in reserve can, without being asked."""
    if brief.reader is None or explain_no_proxy_vote(brief, proxy):
        return False
    if brief.room is not None and brief.room.has_dispersed:  # Its holder has objected to the vote that was recorded.
        return True
    return proxy.id in brief.chosen or proxy.id in dict(brief.reader.proxies_to_cast + brief.reader.proxies_in_reserve)


def _has_giver_voted(brief: DecisionBrief, proxy: LodgedProxy) -> bool:
    return not brief.consenting and any(seat.seat == proxy.grantor and seat.answered for seat in brief.seats)


def explain_no_proxy_vote(brief: DecisionBrief, proxy: LodgedProxy) -> str:
    """Return the key that says why a free proxy cannot be cast, or "" if it can."""
    if proxy.state != "accepted":
        return "proxy-ballot-ended"
    if _has_giver_voted(brief, proxy):
        return "proxy-void-voted.replaced" if proxy.id in brief.chosen else "proxy-void-voted.holder"
    if not running(brief):
        return "cover-closed"
    if (room := brief.room) is not None:
        if not can_cast_free_proxy(proxy.holder, room.there, room.sent):
            return "proxy-ballot-left" if proxy.id in brief.chosen else "proxy-ballot-absent"
        if room.has_dispersed and not any(vote.proxy == proxy.id and vote.disowned for vote in brief.recording.votes):
            return "proxy-ballot-meeting-over"
    return "must-plan" if brief.needs_no_vote else ""


def _explain_no_vote(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> str:
    if reader.not_yet is not None:
        return words.why(reader.not_yet, brief.terms)
    key, rule = ("you-attend", "attendance") if reader.attendee else ("you-have-no-seat", "membership")
    clause = clause_of(brief, rule)
    return words.say(key, cited=words.cited(clause, is_reading=is_silent_on_voters(brief.terms, clause)))


def your_vote(brief: DecisionBrief, words: Words) -> list[str]:
    """Say whether and how the reader has voted or responded. Empty for someone who is not a member or deputy."""
    reader = brief.reader
    if reader is None or not (reader.seats or reader.acting_for or reader.my_ballot):
        return []
    if reader.recused:
        deputy = [words.say("you-may-send", **body_words(brief.terms))] if _can_send_deputy(brief, reader) else []
        return [words.say("you-are-recused", cited=words.cited(clause_of(brief, "conflicts"))), *deputy]
    if stopped := explain_voteless_deputy(brief, words):
        return [stopped]
    if brief.periods.discussed_until and lodged(brief) is None:
        return [words.say("discussion-you")]
    if brief.consenting and (answer := find_own_response(brief)):
        return [words.say("you-answered", answer=answer)]
    if reader.my_ballot is not None:
        voted = describe_ballot(brief, reader.my_ballot[0], reader.voted_for, words)
        return list(filter(None, [voted, warn_of_uncounted(brief, words)]))
    if reader.deputy_vote is not None:
        return [describe_deputy_vote(brief, reader.deputy_vote, words)]
    if reader.responds_for:
        return [warn_of_uncounted(brief, words)]
    owes = [words.say("you-owe-answer" if brief.consenting else "you-owe")] if reader.owes else []
    proxy = lodged(brief)
    if proxy is None or brief.consenting:
        return owes or [_explain_not_asked(brief, reader, words)]
    key = "you-lodged" if proxy.state == "accepted" else "you-lodged-asked"
    held_by = describe_own_reserve(brief, words) or words.say(key, who=by_names(brief, [proxy.holder_person], words))
    holder = [held_by] if proxy.holder_person else []
    return [*owes, *holder, words.say("you-instructed", choice=instruction(proxy.instruction, words))]


def describe_deputising(brief: DecisionBrief, seat: str, words: Words) -> list[str]:
    """Tell a deputy whose vote they cast, and warn them if that member has an interest."""
    warning = [words.say("request-member-barred")] if member_barred(brief, seat) else []
    return [words.say("request-as-deputy", seat=sitting(brief, seat, words)), *warning]


def describe_own_reserve(brief: DecisionBrief, words: Words) -> str:
    """Tell a member who votes for them. It is empty unless they have a proxy in reserve."""
    reader = brief.reader
    voter = next((voter for voter in reader.reserves if voter.member == reader.person.id), None) if reader else None
    key = "reserve-vote" if brief.room is None else "reserve-meeting"
    return describe_reserve(key, voter, brief.names, words) if voter else ""


def describe_held_reserve(brief: DecisionBrief, proxy: str, words: Words) -> str:
    """Tell the holder of a proxy that a deputy comes before them. It is empty if none does."""
    voters = brief.reader.reserves if brief.reader else ()
    voter = next((voter for voter in voters if voter.proxy and voter.proxy.id == proxy), None)
    key = "reserve-vote.held" if brief.room is None else "reserve-meeting.held"
    return describe_reserve(key, voter, brief.names, words) if voter else ""


def explain_voteless_deputy(brief: DecisionBrief, words: Words) -> str:
    """Tell a deputy on this decision why the terms give them no vote. Return "" for anyone else."""
    reader = brief.reader
    return words.why(reader.not_yet, brief.terms) if reader and reader.acting_for and reader.not_yet else ""


def warn_of_uncounted(brief: DecisionBrief, words: Words) -> str:
    """Tell a reader whose ballot only shows that they took part why that is. Return "" for anyone else."""
    seat, reader = find_casting_only(brief.terms, brief.room.presiding if brief.room else None), brief.reader
    if reader is not None and reader.responds_for:
        return words.say("you-only-respond", seat=sitting(brief, reader.responds_for, words))
    applies = reader is not None and seat in (*reader.seats, *reader.acting_for)
    return words.say("you-only-break-ties") if applies and not (brief.consenting or brief.needs_no_vote) else ""


def describe_ballot(brief: DecisionBrief, choice: str, acting_for: str, words: Words) -> str:
    """Say how the reader voted. `acting_for` is the seat in which they voted as a deputy, if any."""
    if brief.reached.was_agreed:
        return describe_agreeing(acting_for and sitting(brief, acting_for, words), words)
    if acting_for and brief.reader is not None and brief.reader.responds_for == acting_for:
        return words.say("you-responded-as-deputy", choice=words.say(f"choice-{choice}"))
    if acting_for:
        return words.say("you-voted-as-deputy", choice=str(choice), seat=sitting(brief, acting_for, words))
    return words.say("you-voted", choice=str(choice))


def describe_agreeing(member: str, words: Words) -> str:
    """Say that the reader is recorded as agreeing, on behalf of `member` if there is one."""
    return words.say("uncounted-for-member", member=member) if member else words.say("counted-agreed")


def describe_deputy_vote(brief: DecisionBrief, vote: DeputyVote, words: Words) -> str:
    who = by_names(brief, [vote.person], words)
    if brief.reached.was_agreed:
        return words.say("uncounted-by-deputy", who=who)
    return words.say("deputy-voted", who=who, choice=vote.choice) if vote.choice else words.say("you-voted-by", who=who)


def find_own_statement(brief: DecisionBrief) -> Statement | None:
    """Return the statement that is the reader's response at the consensus stage."""
    person_id = brief.reader.person.id if brief.reader else ""
    responses = (
        statement for statement in brief.statements if statement.person == person_id and statement.kind in ANSWERS
    )
    return next(responses, None)


def find_own_response(brief: DecisionBrief) -> str:
    """Return the reader's response at the consensus stage, or "" if they have given none."""
    response = find_own_statement(brief)
    return response.kind.value if response else ""


def can_vote(brief: DecisionBrief) -> bool:
    """Return whether the reader can cast a first vote or response now, so that its buttons are worth showing."""
    reader = brief.reader
    if reader is None or reader.recused or not running(brief) or reader.my_ballot is not None:
        return False
    acting_for = () if reader.not_yet is not None else reader.acting_for
    seats = {*reader.seats, *acting_for} & brief.terms.voters
    if brief.room is not None:
        there = {} if brief.is_being_recorded else brief.room.there
        seats &= {seat for seat, person in there.items() if person == reader.person.id}
    return any(seat.seat in seats and not (seat.answered or seat.in_count) for seat in brief.seats)


def needs_vote_buttons(brief: DecisionBrief) -> bool:
    """Return whether the vote buttons are of any use. At a meeting, they tell a latecomer what to do first."""
    reader = brief.reader
    if reader is None or reader.owes or can_vote(brief):
        return True
    return brief.room is not None and reader.my_ballot is None and not reader.recused


def is_absent(brief: DecisionBrief) -> bool:
    """Return whether the reader is not recorded as present at a meeting that is voting now."""
    room, reader = brief.room, brief.reader
    if room is None or reader is None or room.has_dispersed or not running(brief):
        return False
    return reader.person.id not in room.there.values()


def has_answered(brief: DecisionBrief) -> bool:
    """Return whether the reader has voted or, at the consensus stage, responded."""
    if brief.consenting:
        return find_own_statement(brief) is not None
    return brief.reader is not None and brief.reader.my_ballot is not None


def is_vote_changeable(brief: DecisionBrief) -> bool:
    """Return whether the terms allow changing a vote, and the reader still has the role or cover that they voted in."""
    reader = brief.reader
    return brief.terms.ballots.may_change and not (reader and (reader.has_cover_ended or reader.has_left_seat))


def can_change_vote(brief: DecisionBrief) -> bool:
    reader = brief.reader
    if reader is None or reader.recused or not running(brief) or brief.needs_no_vote or brief.is_being_recorded:
        return False
    if reader.deputy_vote is not None:
        return reader.deputy_vote.can_replace
    if brief.consenting:
        has_seat = not brief.terms.voters.isdisjoint((*reader.seats, *reader.acting_for))
        return has_seat and not reader.has_cover_ended and bool(find_own_response(brief))
    if reader.my_ballot is None or reader.has_left_seat:
        return False
    return is_vote_changeable(brief) or reader.my_ballot[1] in brief.recording.taken_down


def _can_send_deputy(brief: DecisionBrief, reader: ReaderBrief) -> bool:
    return running(brief) and any(seat.awaits_alternate and seat.seat in reader.seats for seat in brief.seats)


def _explain_not_asked(brief: DecisionBrief, reader: ReaderBrief, words: Words) -> str:
    """Say who has voted, or will, instead of a reader who is not asked to."""
    for seat in brief.seats:
        if seat.seat in reader.seats and seat.alternate:
            key = "deputy-over-limit" if seat.over_limit else "you-voted-by" if seat.answered else "you-vote-by"
            return words.say(key, who=by_names(brief, [seat.alternate], words))
        if seat.seat in reader.acting_for and seat.answered and seat.person:
            return words.say("you-voted-for", who=by_names(brief, [seat.person], words))
    if all(spoken_for(brief, seat) for seat in reader.seats or reader.acting_for):
        return words.say("you-share-a-vote")
    if is_absent(brief):
        return words.say("you-are-absent")
    return words.say("you-need-not" if running(brief) else "you-did-not-vote")


def by_proxy(brief: DecisionBrief) -> frozenset[str]:
    """Return the seats with an accepted proxy, excluding free proxies whose holder is no longer a member."""
    sitting = {seat.person for seat in brief.seats}
    carried = (proxy for proxy in brief.proxies if proxy.state == "accepted")
    return frozenset(
        proxy.grantor for proxy in carried if proxy.id not in brief.free_proxies or proxy.holder_person in sitting
    )


def follow_ballot(brief: DecisionBrief, ballot: str) -> str:
    """Return the reference under which a ballot is now stored. One that counts again has a new one."""
    return dict(brief.reader.restored).get(ballot, ballot) if brief.reader else ballot


def since_cast(brief: DecisionBrief, ballot: str, words: Words) -> str:
    """Say that the reader's vote `ballot` has been changed or no longer counts. Return "" if it still does."""
    if brief.reader is None or not ballot:
        return ""
    now, ballot = brief.reader.my_ballot, follow_ballot(brief, ballot)
    if now is None or (
        now[1] != ballot and now[1] in brief.recording.taken_down
    ):  # Someone else recorded the newer one.
        return words.say("receipt-ended")
    return "" if now[1] == ballot else words.say("receipt-changed")


def may_fall(brief: DecisionBrief, seat: str, words: Words) -> str:
    """Warn that a pending ruling on a conflict may cancel the reader's vote, which was cast for `seat`."""
    me = brief.reader.person.id if brief.reader else ""
    waiting = [conflict for conflict in brief.conflicts if conflict.declaration.ruling is None]
    if not running(brief) or not any(
        conflict.declaration.declared_by == me or (conflict.declaration.seat == seat and conflict.declaration.bars_seat)
        for conflict in waiting
    ):
        return ""
    return words.say(
        "receipt-unruled"
        if any(conflict.declaration.declared_by == me for conflict in waiting)
        else "receipt-unruled-seat"
    )


def lodged(brief: DecisionBrief) -> LodgedProxy | None:
    """Return the proxy that the reader has given, if it is offered or accepted."""
    me = brief.reader.person.id if brief.reader else ""
    return next(
        (proxy for proxy in brief.proxies if proxy.lodged_by == me and proxy.state in ("offered", "accepted")), None
    )


def proxy_quorum(brief: DecisionBrief) -> str:
    """Return the message key that says whether a proxy vote counts towards the quorum."""
    rule = brief.terms.proxies
    return "proxy-in-quorum" if rule is not None and rule.counts_as_present else "proxy-not-in-quorum"


def signing(brief: DecisionBrief, words: Words) -> list[str]:
    """Tell a signatory that they will be asked to sign, if the decision is still open and needs a signature."""
    needed = brief.needs_signature and brief.outcome is None
    if not needed or brief.reader is None or not brief.reader.is_signatory:
        return []
    return [words.say("you-sign", cited=words.cited(clause_of(brief, "signature")))]
