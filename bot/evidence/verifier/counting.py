"""Works out a decision's result, and what it still waits for, when every fact is known."""

from __future__ import annotations

from datetime import datetime, timedelta
from fractions import Fraction
from typing import Any, NamedTuple

from bot.evidence.verifier.conditions import ONE_MORE, fitting
from bot.evidence.verifier.people import Count, known
from bot.evidence.verifier.terms import Terms
from bot.evidence.verifier.ties import NARROW, as_many, weighed


class Ended(NamedTuple):
    """A decision's outcome. `votes` is the count for, against and abstaining."""

    result: str
    waiting: frozenset[str] = frozenset()
    votes: tuple[int, int, int] = (0, 0, 0)
    quorate: bool = True


def certain(terms: Terms, record: Any) -> Ended:
    """Return the outcome of a record with no open questions. Spending must carry under both its classes."""
    if record.get("is_out_of_order"):
        return Ended("inquorate", quorate=False)
    if record["opened_as"]:
        money, own = (
            certain(terms, {**record, "decision_class": name, "opened_as": ""})
            for name in (record["decision_class"], record["opened_as"])
        )
        if money.result != "carried" or own.result == "carried":
            return money._replace(waiting=money.waiting | own.waiting) if money.result == "carried" else money
        return own
    kind = terms.classes[record["decision_class"]]
    terms = terms.on(kind)
    channel = terms.form["channels"].get(record["channel"], {})
    if record["channel"] not in (kind.get("only_in") or ["meeting" if kind.get("at_meetings") else record["channel"]]):
        return Ended("inquorate", quorate=False)
    if record.get("rescinds"):
        kind = {**kind, "ratification_only": False, "needs_signature": False}
    if record["channel"] == "urgent":
        return alone(terms, record, kind, channel)
    count = Count(terms, record)
    if kind.get("ratification_only") and record["objections"] is None and channel.get("allowed") and not is_put(count):
        return follows(terms, record, kind, Ended("carried"), voted=False)
    return by_the_group(count, kind, channel)


def is_put(count: Count) -> bool:
    """Return whether a decision that the plan had agreed was put to the group. Up to edition 3, any ballot did that."""
    record = count.record
    if record.get("edition", 1) <= 3:  # noqa: PLR2004
        return count.voted
    contested = record.get("vote_called", False) or "against" in count.votes.values()
    return contested or (count.voted and record["channel"] != "remote")


def by_the_group(count: Count, kind: Any, channel: Any) -> Ended:
    """Return the outcome of a decision taken by the committee, applying its quorum and then its voting rule."""
    terms, record, sets = count.terms, count.record, count.sets()
    quorum = kind.get("quorum") or channel.get("quorum") or terms.form["quorum"]
    vote = (kind.get("vote_by_channel") or {}).get(record["channel"]) or kind["vote"]
    vote = vote if confirmed(terms, kind) else weighed(terms, record, vote)
    rules = [rule for rule in (quorum.get("to_meet"), quorum.get("to_decide")) if rule]
    if quorum.get("to_go_on") and record.get("had_quorum") and record["channel"] == "meeting":
        rules = [quorum["to_go_on"]]
    turnout = {**sets, "votes_cast": find_voting(count, sets)}
    answers = [terms.asks(rule, turnout) for rule in rules]
    enough = False if False in answers else None if None in answers else True
    ratify, instead = False, quorum.get("fallback")
    if instead and instead.get("at_next_meeting") and (record["channel"] != "meeting" or record["attempt"] == 1):
        instead = None
    if enough is False and instead and record["attempt"] >= instead.get("from_attempt", 1):
        enough = terms.asks(instead, turnout)
        if enough:
            vote = weighed(terms, record, instead["vote"]) if instead.get("vote") and not kind.get("special") else vote
            ratify = instead.get("needs_ratification", False)
    result = hindered(count, channel, enough) or voted_on(count, kind, vote, sets)
    votes = [terms.votes_in(sets[name]) for name in ("for", "against", "abstain")]
    ended = Ended(result, votes=(votes[0], votes[1], votes[2]), quorate=bool(enough and channel.get("allowed")))
    if result == "lost" and is_refused_by_all(count, vote, sets):
        return ended
    return follows(terms, record, kind, ended, voted=True, ratify=ratify)


def find_voting(count: Count, sets: dict[str, frozenset[str]]) -> frozenset[str]:
    """Return the votes cast that count towards a quorum: those of members who count as present.

    In a consensus, that is every vote there whose holder did not abstain.
    """
    terms, seats = count.terms, (count.present & count.terms.voters) - count.recused
    is_consensus = terms.form.get("consensus") and count.record["objections"] is not None
    votes = sets["votes_present"] - sets["abstain"] if is_consensus else sets["votes_cast"]
    return votes & ({terms.home(seat) for seat in seats} if terms.by_organisation else seats)


def is_refused_by_all(count: Count, vote: Any, sets: dict[str, frozenset[str]]) -> bool:
    """Return whether the votes against meet a rule of unanimity. Before edition 4, such a vote was escalated too."""
    if count.record.get("edition", 1) in (1, 2, 3) or sets["for"] or not sets["against"]:
        return False
    swapped = {**sets, "for": sets["against"], "against": sets["for"]}
    return is_unanimity(count.terms, vote["rule"]) and count.terms.asks(vote, swapped) is True


def is_unanimity(terms: Terms, rule: Any) -> bool:
    """Return whether a rule asks for everyone to vote for, or for no one to vote against."""
    if rule.get("all"):
        return any(is_unanimity(terms, part) for part in rule["all"])
    narrowed = any((rule.get("who") or {}).get(name) for name in NARROW)
    if narrowed or rule.get("by") not in (None, terms.ballots.get("by")):
        return False
    if rule.get("count") == "for":
        share = rule.get("at_least")
        whole = isinstance(share, str) and share != "table" and (share == "all" or Fraction(share) == 1)
        return whole and rule.get("plus", 0) == rule.get("minus", 0)
    return bool(rule.get("count") == "against" and rule.get("at_most") == 0)


def confirmed(terms: Terms, kind: Any) -> bool:
    """Return whether the terms ask the committee to confirm the number of votes for this class's voting rule."""
    to_confirm = {blank.get("confirms") for blank in terms.form.get("blanks", ())}
    written = {entry["id"]: entry["vote"] for entry in terms.form["classes"]}
    return written[kind.get("rules_of", kind["id"])] in [vote for name, vote in written.items() if name in to_confirm]


def hindered(count: Count, channel: Any, enough: Any) -> str:
    """Return the result that stopped the committee from deciding, such as "inquorate", or "" if it could decide.

    `enough` is whether it was quorate, or None if that is unknown.
    """
    share = count.rules["conflicts"].get("at_most")
    most = None if share is None else Fraction(1 if share == "all" else share) * len(count.in_post)
    if not channel.get("allowed") or enough is False or (most is not None and len(count.recused) > most):
        return "inquorate"
    if enough is None:
        return "undetermined"
    lacking = {*count.record["lacks_authority"]}
    if count.record.get("edition", 1) not in (1, 2, 3):
        lacking |= {seat for seat, alternate in count.acting.items() if alternate["attends"]} & count.present
    lacking &= count.in_post & (count.terms.voters - count.recused - count.instructed)
    return "deferred" if lacking and count.terms.form.get("deferral") else ""


def voted_on(count: Count, kind: Any, vote: Any, sets: dict[str, frozenset[str]]) -> str:
    """Return the result of the consensus or vote on a quorate decision, such as "carried", "lost" or "tied"."""
    terms, record = count.terms, count.record
    if terms.form.get("consensus") and record["objections"] is not None:
        against = [
            ballot["seat"]
            for ballot in record["ballots"]
            if ballot["choice"] == "against" and ballot["seat"] in count.present - count.instructed
        ]
        lodged = {proxy["grantor"] for proxy in record["proxies"] if proxy["instruction"] == "against"} & count.lodged
        objecting = {*record["objections"]} & (count.in_post - count.recused - count.instructed)
        if "block" in (terms.ballots.get("reasons") or ()):
            objecting -= {*record.get("unreasoned", ())}
        return "no-consensus" if against or lodged or objecting else "carried"
    met = terms.asks(vote, sets)
    if met is None:
        return "undetermined"
    silence = kind.get("silence")
    if silence and record.get("edition", 1) > 1 and record["channel"] not in silence.get("channels", ["remote"]):
        silence = None
    if met and (sets["for"] or silence):
        return "undetermined" if silence and not long_enough(record, silence["after_days"]) else "carried"
    return tied(count, vote, sets) or "lost"


def long_enough(record: Any, days: int) -> bool:
    """Return whether the vote was open for at least this many days."""
    if record["opened_at"] is None or record["closes_at"] is None:
        return False
    opened, closed = (datetime.strptime(record[at], "%Y-%m-%dT%H:%M:%S.%f%z") for at in ("opened_at", "closes_at"))
    return closed >= opened + timedelta(days=days)


def tied(count: Count, vote: Any, sets: dict[str, frozenset[str]]) -> str:
    """Return the result of a tied vote under the terms, or "" if it is no tie or is simply lost."""
    terms, record, tie = count.terms, count.record, count.tie
    if not as_many(terms, record, vote, sets):
        return ""
    casting = {name: sets[name] | {ONE_MORE} for name in ("for", "votes_cast", "responded")}
    if tie.get("only_vote"):
        totals = ("votes_present", "eligible") if tie.get("joins_total") else ("votes_present",)
        casting |= {name: sets[name] | {ONE_MORE} for name in totals}
    newer = record.get("edition", 1) not in (1, 2)
    if newer and not tie.get("only_vote"):
        casting["second_vote"] = frozenset(
            {"for", "against", "votes_cast", "responded"} if tie.get("casting_vote") else ()
        )
    if not tie.get("casting_vote"):
        ends = tie.get("otherwise", "lost")
        if ends == "carried" and newer and terms.asks(vote, {**sets, **casting, "cast_by": terms.units}) is not True:
            return ""
        return {"lost": "", "carried": "carried", "referred": "referred", "above": "referred"}[ends]
    if record.get("edition", 1) > 1:
        presiding = record["presiding"] or terms.chair
        own = terms.home(presiding) if terms.by_organisation and presiding else presiding
        casting["cast_by"] = frozenset({own} if own else ())
        if tie.get("who"):
            group = tie["who"].get("organisations", ()) if terms.by_organisation else fitting(tie["who"], terms)
            casting["cast_among"] = frozenset(group)
    if terms.asks(vote, {**sets, **casting}) is not True:
        return ""
    if record["casting"] in (None, "abstain") or not may_cast(count):
        return "lost" if record.get("casting_ended") else "tied"
    return "carried" if record["casting"] == "for" else "lost"


def may_cast(count: Count) -> bool:
    """Return whether the person in the chair was entitled to a casting vote."""
    presiding = count.record["presiding"] or count.terms.chair
    acting = next((entry for entry in count.record["alternates"] if entry["seat"] == presiding), None)
    if presiding not in count.in_post or (acting is not None and presiding not in count.acting):
        return False
    at_meeting = count.record["channel"] == "meeting"
    if at_meeting and presiding in count.ruled_out and count.record.get("edition", 1) not in (1, 2, 3):
        return False
    return presiding not in count.barred or bool(acting and acting["cleared"])


def alone(terms: Terms, record: Any, kind: Any, channel: Any) -> Ended:
    """Return the outcome of a chair's action, which is valid only if the terms give that person the power."""
    by = record["decided_by"]
    office = [name for name, seats in terms.offices.items() if by in seats]
    acting = [entry for entry in record["alternates"] if entry["seat"] == by]
    most = (terms.form.get("alternates") or {}).get("at_most")
    may_act = [entry for entry in record["alternates"] if known(terms, entry)][:most]
    away = acting and (channel.get("in_person") or acting[0] not in may_act)
    no_chair = record.get("chair_away") or any(seat in record["vacant"] for seat in terms.offices.get("chair", ()))
    takers = [
        *channel.get("opened_by", ()),
        *(["vice-chair"] if no_chair and channel.get("vice_chair_if_away") else []),
    ]
    power = office and office[-1] in takers and by not in (*record["vacant"], *record["recused"])
    if str(by).startswith("role:secretariat"):
        own_seat = by.removeprefix("role:secretariat:")
        power = "secretariat" in channel.get("opened_by", ()) and own_seat not in record["recused"]
    if not channel.get("allowed") or not power or away or record.get("rescinds"):
        return Ended("inquorate")
    ended = follows(terms, record, kind, Ended("carried"), voted=False)
    first = ((terms.form.get("signature") or {}).get("alone") or {}).get("first")
    return ended._replace(result="undetermined") if first and "signature" in ended.waiting else ended


def follows(terms: Terms, record: Any, kind: Any, ended: Ended, *, voted: bool, ratify: bool = False) -> Ended:
    """Apply the steps that follow a result: ratification and signature if carried, or escalation if lost."""
    if ended.result == "tied":
        return ended._replace(waiting=frozenset({"casting-vote"}))
    failure = terms.form.get("failure")
    if ended.result == "lost" and failure:
        steps = (failure["first"], *failure.get("in_between", ()))
        return ended._replace(result=(*steps, failure["then"])[min(record["attempt"] - 1, len(steps))])
    if ended.result != "carried":
        return ended
    elsewhere = terms.form["channels"].get(record["channel"], {}).get("needs_ratification")
    ratify = ratify or elsewhere or kind.get("needs_ratification") or (kind.get("ratification_only") and not voted)
    waiting = set()
    if terms.form.get("ratification") and ratify:
        if record["ratified"] is False:
            return ended._replace(result="not-ratified")
        waiting |= {"ratification"} if record["ratified"] is None else set()
    signature = terms.form.get("signature")
    if kind.get("needs_signature") and signature and record["signed"] is not True and not record.get("lacks_cost"):
        if signature.get("veto") and record["signed"] is False:
            return ended._replace(result="vetoed")
        waiting |= set() if signature.get("within_days") and record.get("unopposed") else {"signature"}
    return ended._replace(waiting=frozenset(waiting))
