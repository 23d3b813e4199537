"""A slow, simple and independent implementation of vote counting, against which the engine is checked.

It shares no code with the engine. It takes the terms as the mapping read from their file, and a situation. It looks at
every seat in turn, and finds the number needed by trying 0, 1, 2 and so on until the rule holds.
"""

from tests.support.rules.proof.brute_conditions import (
    THE_CASTING_VOTE,
    electorate,
    heads_for,
    holds,
    needed_for,
    weight,
)
from tests.support.rules.proof.brute_ties import as_many
from tests.support.rules.proof.brute_weights import spelled_out

FOR, AGAINST, ABSTAIN = "for", "against", "abstain"


class Situation:
    """The attendance, votes and status of each seat for one decision."""

    def __init__(
        self,
        *,
        votes,
        room=(),
        recused=(),
        vacant=(),
        acting=None,
        cleared=(),
        lodged=(),
        casting=None,
        attempt=1,
        had_quorum=False,
        unreasoned=(),
    ):
        self.votes = dict(votes)  # seat -> choice of the member or alternate
        self.room = set(room)  # seats whose own holder is in the room
        self.recused = set(recused)
        self.vacant = set(vacant)
        self.acting = dict(acting or {})  # seat -> whether its alternate was notified
        self.cleared = set(cleared)  # seats whose alternate is free of the seat's conflict
        self.lodged = list(lodged)  # (grantor, holder, choice or None), in order
        self.casting = casting
        self.attempt = attempt
        self.had_quorum = had_quorum  # the meeting has had its quorum before
        self.unreasoned = set(unreasoned)  # seats that gave no reason for a vote against


def reckon(terms, now):
    """Return the result, quorum, attendance and tally, and for a simple rule the number needed and its base."""
    sets = gather(terms, now)
    rules, fallback = quorum_rules(terms), quorum_of(terms).get("fallback")
    if now.had_quorum and "to_go_on" in quorum_of(terms):
        rules = [quorum_of(terms)["to_go_on"]]
    if fallback and fallback.get("at_next_meeting") and now.attempt == 1:
        fallback = None
    quorate = all(holds(rule["rule"], terms, sets) for rule in rules)
    vote = terms["classes"][0]["vote"]["rule"]
    if not quorate and fallback and now.attempt >= fallback.get("from_attempt", 1):
        rules, quorate = [], holds(fallback["rule"], terms, sets)
        vote = fallback["vote"]["rule"] if quorate and "vote" in fallback else vote
    vote = spelled_out(vote, terms)
    silence = terms["classes"][0].get("silence")
    assent = silence is not None and "meeting" in silence.get("channels", ["remote"])
    enough = holds(vote, terms, sets) and (len(sets["for"]) > 0 or assent)
    if not quorate or too_many(terms, sets):
        result = "inquorate"
    elif enough:
        result = "carried"
    else:
        result = lost_or_tied(terms, now, sets, vote)
    outcome = {"result": result, "quorate": quorate} | heads_for(terms, sets, rules)
    for choice in (FOR, AGAINST, ABSTAIN):
        outcome[choice] = weight(sets[choice], terms["ballots"].get("by"), terms, {})
    return outcome | needed_for(vote, terms, sets, fewest=0 if assent else 1)


def too_many(terms, sets):
    """Return whether more members are recused than the terms allow."""
    most = terms["conflicts"].get("at_most")
    if most is None:
        return False
    p, q = map(int, most.split("/"))
    return q * len(sets["recused"]) > p * (len(sets["seats"]) - len(sets["vacant"]))


def lost_or_tied(terms, now, sets, vote):
    """Return the result of a vote that did not meet its rule, applying the terms' rule for ties."""
    if not as_many(vote, terms, sets):
        return "lost"
    carried = terms["tie"].get("otherwise") == "carried"
    if not terms["tie"]["casting_vote"] and not carried:
        return terms["tie"].get("otherwise", "lost")
    with_casting = {name: set(members) for name, members in sets.items()}
    for name in ("for", "votes_cast", "responded"):
        with_casting[name].add(THE_CASTING_VOTE)
    if not holds(vote, terms, with_casting):
        return "lost"
    return "carried" if carried else tied(terms, now)


def tied(terms, now):
    """Return the result of a tie after the Chair's casting vote, or "tied" if there is no valid one."""
    chair = terms["offices"][0]["seat"]
    known = chair not in now.acting or chair in those_who_act(terms, now)
    free = chair not in now.recused or (chair in now.acting and known and chair in now.cleared)
    if now.casting not in (FOR, AGAINST) or chair in now.vacant or not known or not free:
        return "tied"
    return "carried" if now.casting == FOR else "lost"


def notice_needed(terms):
    return terms.get("alternates", {}).get("must_be_notified", True)


def those_who_act(terms, now):
    """Return the seats whose alternate may act, in order of notification up to the limit in the terms."""
    notified = [name for name in now.acting if now.acting[name] or not notice_needed(terms)]
    return set(notified[: terms.get("alternates", {"at_most": 0}).get("at_most", len(notified))])


def quorum_of(terms):
    return terms["classes"][0].get("quorum") or terms["quorum"]


def quorum_rules(terms):
    return [quorum_of(terms)[name] for name in ("to_meet", "to_decide") if quorum_of(terms).get(name)]


def gather(terms, now):
    """Return each set of seats that a rule can count, such as "present" or "for", by name."""
    seats = {seat["id"]: seat for seat in terms["seats"]}
    in_post = {name for name in seats if name not in now.vacant}
    voters = electorate(terms)
    rule = terms.get("alternates", {"at_most": 0})
    may_act = those_who_act(terms, now)
    chair = {terms["offices"][0]["seat"]} if terms["tie"].get("only_vote") else set()
    # A conflict goes with the seat; only an alternate whom the chair cleared is free of it.
    barred = {name for name in now.recused if not (name in may_act and name in now.cleared)}
    votes, present = {}, set()
    for name, choice in now.votes.items():
        impostor = name in now.acting and name not in may_act
        if name in in_post and not impostor:
            present.add(name)
            reasoned = choice != AGAINST or name not in now.unreasoned or "reasons" not in terms["ballots"]
            mute = not reasoned or name in chair or (name in now.acting and not rule.get("votes", True))
            if name in voters and name not in barred and not mute:
                votes[name] = choice
    present |= {name for name in now.room if name not in now.acting}
    present = present | may_act if rule.get("counts_as_present", True) else present - may_act
    present &= in_post
    if not terms["conflicts"]["counts_as_present"]:
        present -= barred
    in_person = present - set(now.acting)
    add_proxies(terms, now, votes, here=present, may_vote=in_post & voters, may_act=may_act)
    held = voters if terms.get("vacancies", {}).get("stay_in_base") else voters & in_post
    base = held - chair - (set() if terms["conflicts"]["stays_in_base"] else barred & in_post)
    posts = in_post - (barred if terms["conflicts"]["quorum_shrinks"] else set())
    if terms["ballots"].get("unit") == "organisation":
        votes, base, entitled = by_organisation(terms, votes, base, voters)
    else:
        entitled = voters
    cast = {choice: {unit for unit in votes if votes[unit] == choice} for choice in (FOR, AGAINST, ABSTAIN)}
    return {
        "seats": set(seats),
        "in_post": posts,
        "present": present,
        "in_person": in_person,
        "for": cast[FOR],
        "against": cast[AGAINST],
        "abstain": cast[ABSTAIN],
        "votes_cast": cast[FOR] | cast[AGAINST],
        "responded": cast[FOR] | cast[AGAINST] | cast[ABSTAIN],
        "eligible": base,
        "entitled": entitled,
        "silent": base - set(votes),
        "absent": in_post - present - barred,
        "recused": barred & in_post,
        "vacant": set(now.vacant),
    }


def add_proxies(terms, now, votes, *, here, may_vote, may_act):
    if "proxies" not in terms:
        return
    used = []
    busy = set(votes) | here | may_act | now.recused
    holders = electorate(terms)
    for grantor, holder, choice in now.lodged:
        free = grantor in may_vote and grantor not in busy and choice is not None and holder in holders - {grantor}
        room = used.count(holder) < terms["proxies"].get("per_holder", 1)
        if free and room and len(used) < terms["proxies"].get("at_most", len(now.lodged)):
            used.append(holder)
            votes[grantor] = choice
            here |= {grantor} if terms["proxies"].get("counts_as_present") else set()


def by_organisation(terms, votes, base, voters):
    """Convert the votes, the base and the voters from seats to organisations."""
    homes = {seat["id"]: seat.get("organisations", []) for seat in terms["seats"]}
    names = {home for seat, own in homes.items() if len(own) == 1 for home in own}
    choices = {}
    for name in names:
        members = [seat for seat in homes if homes[seat] == [name]]
        leads = [seat["id"] for seat in terms["seats"] if seat.get("leads") == name and seat["id"] in votes]
        heard = {votes[seat] for seat in (leads or members) if seat in votes}
        if len(heard) == 1:
            choices[name] = heard.pop()
    homed = [{homes[seat][0] for seat in group if len(homes[seat]) == 1} for group in (base, voters)]
    return choices, homed[0], homed[1]
