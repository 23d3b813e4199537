import random
from dataclasses import replace
from itertools import product

from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot
from bot.rules.forecast.certainty import ANSWERS, Tried


def every_way(terms, facts, ways):
    """Decides each of them, without any short cut."""
    found = set()
    for chosen in product(*ways.values()):
        votes = dict(zip(ways, chosen, strict=True))
        own = {one.seat: one for one in facts.ballots}
        lodged = {one.grantor for one in facts.proxies if one.instruction is not None} - own.keys()
        kept = [one for one in facts.ballots if one.seat not in votes]
        cast = [
            replace(own.get(seat, Ballot(seat=seat, choice=choice)), choice=choice)
            for seat, choice in votes.items()
            if choice is not None and seat not in lodged
        ]
        proxies = tuple(
            replace(one, instruction=votes.get(one.grantor) or one.instruction) if one.grantor in lodged else one
            for one in facts.proxies
        )
        found.add(decide(terms, replace(facts, ballots=(*kept, *cast), proxies=proxies)).result)
    return Tried(found.pop(), differs=False) if len(found) == 1 else Tried(None, differs=True)


def ways_of(facts, terms):
    """Those who answered may have answered otherwise; those who are silent may come."""
    answered = {one.seat for one in facts.ballots}
    sent = {one.seat for one in facts.alternates}
    lodged = {one.grantor for one in facts.proxies if one.instruction is not None}
    return {
        seat.id: ANSWERS if seat.id in answered | lodged else (*ANSWERS, None)
        for seat in terms.seats
        if seat.id not in sent or seat.id in answered | lodged
    }


def situations(terms, states, make, number):
    chance = random.Random(7)
    for _ in range(number):
        yield make(tuple(chance.choice(states) for _ in terms.seats))
