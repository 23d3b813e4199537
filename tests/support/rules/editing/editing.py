"""Helpers for the tests of the forms that change one rule."""

from functools import cache
from pathlib import Path

import pytest

from bot.rules.editing.edit import Written, edit_rule, list_questions, start_from_nothing
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.reading import read_terms
from bot.terms.reading import read_terms_data
from tests.model.product import FILLS

PUBLISHED = Path(__file__).parents[3] / "rules/published"
SMALL = {"voters": "Chair\n7 x Member"}


@cache
def load(name):
    if name == "nothing":
        return Written(data=start_from_nothing("Hall"))
    return Written(data=read_terms_data(name), fill=FILLS.get(name, {}))


def read(written):
    return read_terms(written.data, written.fill)


def get_answers(written, topic):
    return {question.name: question.value for question in list_questions(written, topic)}


def change(written, topic, **answers):
    """Submit a form. An underscore in a name stands for a hyphen, and two for a full stop."""
    names = {name.replace("-", "_").replace(".", "__"): name for name in get_answers(written, topic)}
    return edit_rule(written, topic, {names[name]: value for name, value in answers.items()})


def refuse(written, topic, **answers):
    with pytest.raises(UnfitAnswerError) as raised:
        change(written, topic, **answers)
    return raised.value.name, raised.value.why


@cache
def start_own(**members):
    """Return rules entered from nothing: eight members, a quorum of half, and a majority of those voting."""
    written = change(load("nothing"), "members", **(members or SMALL))
    written = change(written, "place", holidays="England", time_zone="Europe/London")
    written = change(written, "quorum", share="half")
    return change(written, "majority", share="majority", base="voting", tie="falls")


def vote(written, in_favour, against=0, *, pounds=0, channel=Channel.MEETING, absent=(), **more):
    """Decide a vote of the first members in the terms who are not `absent`. Only those who vote are there."""
    terms = read(written)
    seats = [seat.id for seat in terms.seats if seat.votes and seat.id not in absent][: in_favour + against]
    ballots = (
        Ballot(seat=seat, choice=Choice.FOR if at < in_favour else Choice.AGAINST) for at, seat in enumerate(seats)
    )
    kind = next(kind for kind in terms.classes.values() if kind.financial == bool(pounds))
    at_meeting = {"present": frozenset(seats), "presiding": seats[0]} if channel is Channel.MEETING else {}
    facts = {"decision_class": kind.id, "cost_pence": round(pounds * 100) or None, **at_meeting, **more}
    return decide(terms, Record(channel=channel, ballots=tuple(ballots), **facts))


def summarise(outcome):
    return (outcome.result.value, *sorted(wait.value for wait in outcome.waiting_for))
