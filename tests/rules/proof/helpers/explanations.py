from bot.rules.terms.reading import TermsError, read_terms
from tests.support.rules.proof.primitives import FRANCHISES, MAJORITIES, QUORUMS
from tests.support.rules.proof.small import body
from tests.support.rules.proof.ties import TIES


def chance_terms(draw):
    """A quorum, a majority, a franchise and a way with ties, each by chance; None where they do not go together."""
    parts = [draw.choice([*one.values()]) for one in (QUORUMS, MAJORITIES, FRANCHISES, TIES)]
    draw.shuffle(parts)
    seats = {}
    for part in parts:
        for number, more in part.get("seats", {}).items():
            seats[number] = seats.get(number, {}) | more
    slots = {name: value for part in parts for name, value in part.items()}
    try:
        return read_terms(body(draw.randint(3, 6), **slots | {"seats": seats}))
    except TermsError:
        return None
