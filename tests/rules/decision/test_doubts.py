"""Whatever is not known of those who voted: a result is told only where every answer would give the same one."""

from dataclasses import replace
from functools import cache
from itertools import product
from pathlib import Path

from hypothesis import event
from hypothesis import strategies as st

from bot.rules.engine.decide import MAX_MISSING_ANSWERS, decide
from bot.rules.facts.findings import Result
from bot.rules.facts.record import Alternate, Ballot, Capacity, Channel, Choice, Proxy, Record
from bot.terms.reading import load_terms
from tests.support.examples import tried
from tests.support.rules.bodies import cluster, pcpg, pmg

MANY = 8
"""Missing answers of which the test tries every combination, one by one."""


OTHERS = tuple(
    path.stem
    for path in sorted((Path(__file__).parents[1] / "terms").glob("*.yaml"))
    if not path.stem.endswith("-cases")
)
"""Bodies whose rules weigh seats, look at organisations and fall back in ways that the three of ours do not."""


@cache
def other(name):
    return load_terms(str(Path(__file__).parents[1] / "terms" / f"{name}.yaml"))


@st.composite
def doubtful(draw, bodies):
    """A vote at a meeting: some are there, some have an unconfirmed deputy, some have declared an interest.

    Of some who gave a proxy somebody else says that they are there.
    """
    terms = draw(bodies)
    choices = draw(st.sampled_from([(Choice.FOR,), (Choice.FOR, Choice.AGAINST), (*Choice, None)]))
    many = draw(st.integers(MAX_MISSING_ANSWERS - 2, MANY))
    likely = draw(st.sampled_from(["doubted", "unruled", "both"]))
    seats = draw(st.permutations([seat.id for seat in terms.seats]))
    present, unruled, alternates, ballots, unsure = set(), set(), [], [], []
    for at, seat in enumerate(seats):
        doubt = at < many
        sent = doubt and (likely == "doubted" or (likely == "both" and draw(st.booleans())))
        if sent:
            alternates.append(Alternate(seat=seat, unconfirmed=True))
        elif draw(st.integers(0, 4)):
            present.add(seat)
        if doubt and not sent:
            unruled.add(seat)
        choice = draw(st.sampled_from(choices))
        if terms.proxies is not None and seat in unruled & present and draw(st.integers(0, 3)) == 0:
            unruled.remove(seat)
            unsure.append(Proxy(grantor=seat, holder=seats[-1 - len(unsure)], instruction=choice or Choice.FOR))
        elif choice is not None and (sent or seat in present):
            ballots.append(Ballot(seat=seat, choice=choice, capacity=Capacity.ALTERNATE if sent else Capacity.SELF))
    return terms, Record(
        decision_class=draw(st.sampled_from(sorted(terms.classes))),
        channel=Channel.MEETING,
        present=frozenset(present),
        unruled=frozenset(unruled),
        alternates=tuple(alternates),
        ballots=tuple(ballots),
        proxies=tuple(unsure),
        unsure=frozenset(one.grantor for one in unsure),
    )


def answered(terms, record):
    """The record after each combination of answers."""
    asked = terms.alternates is not None and terms.alternates.authority is not None
    sendings = ("sent", "not sent", "to attend") if asked else ("sent", "not sent")
    unruled = sorted(record.unruled)
    for words in product(sendings, repeat=len(record.alternates)):
        said = list(zip(record.alternates, words, strict=True))
        sent = tuple(
            replace(one, unconfirmed=False, attends=word == "to attend") for one, word in said if word != "not sent"
        )
        for rulings in product((False, True), repeat=len(unruled)):
            barred = frozenset(seat for seat, out in zip(unruled, rulings, strict=True) if out)
            for here in product((False, True), repeat=len(record.proxies)):
                away = {one.grantor for one, came in zip(record.proxies, here, strict=True) if not came}
                told = {"present": record.present - away, "unsure": frozenset()}
                yield replace(record, alternates=sent, unruled=frozenset(), recused=barred, **told)


def ends_of(terms, record):
    """How it can end, by every answer."""
    return {(one.result, one.waiting_for) for one in (decide(terms, facts) for facts in answered(terms, record))}


OURS = st.sampled_from([cluster, cluster, pcpg, pmg]).map(lambda body: body())


@tried(50, 400, doubtful(st.sampled_from(OTHERS).map(other)))
def test_so_it_is_by_the_rules_of_every_other_body(given_facts):
    terms, record = given_facts
    outcome = decide(terms, record)
    if outcome.result is not Result.UNDETERMINED:
        assert ends_of(terms, record) == {(outcome.result, outcome.waiting_for)}


@tried(40, 400, doubtful(OURS))
def test_a_result_is_told_only_where_each_answer_gives_it(given_facts):
    terms, record = given_facts
    outcome = decide(terms, record)
    ends = ends_of(terms, record)
    missing = len(record.alternates) + len(record.unruled) + len(record.unsure)
    event(
        f"{'many' if missing > MAX_MISSING_ANSWERS else 'few'}: {len(ends) == 1} and {outcome.result is not Result.UNDETERMINED}"
    )
    if outcome.result is not Result.UNDETERMINED:
        assert ends == {(outcome.result, outcome.waiting_for)}
    elif missing <= MAX_MISSING_ANSWERS:
        assert len(ends) > 1
