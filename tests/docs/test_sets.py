"""Each set that a rule can count has the size that the reference gives it for its example."""

from bot.rules.decision.franchise import build_roll, build_sets
from bot.rules.facts.conditions import HEADS, VOTES
from bot.rules.facts.record import Ballot, Channel, Choice, Record
from bot.rules.terms.reading import read_terms
from tests.support.docs.pages import ROOT
from tests.support.docs.phrases import SEATS, committee, rows

CHOICES = (Choice.FOR, Choice.FOR, Choice.AGAINST, Choice.ABSTAIN)


def sizes(channel):
    """The committee of the page: eight in post with a vote, of whom one is recused, and the clerk."""
    data = committee()
    data["seats"].append({"id": "clerk", "title": "Clerk", "votes": False})
    terms = read_terms(data)
    record = Record(
        decision_class="one",
        channel=channel,
        vacant=frozenset({SEATS[8]}),
        recused=frozenset({SEATS[7]}),
        present=frozenset({*SEATS[:5], SEATS[7], "clerk"}) if channel is Channel.MEETING else frozenset(),
        ballots=tuple(Ballot(seat=seat, choice=choice) for seat, choice in zip(SEATS, CHOICES, strict=False)),
    )
    sets = build_sets(terms, build_roll(terms, record))
    return {name: len(sets[name]) for name in (*HEADS, *VOTES)}


def test_each_set_counts_as_many_as_the_table_says():
    table = rows("Rules", ROOT / "docs/terms/keys.md")
    told = {row[0].strip("`"): (int(row[2]), int(row[3])) for row in table if len(row) == 4 and row[2].isdigit()}
    meeting, remote = sizes(Channel.MEETING), sizes(Channel.REMOTE)
    assert told == {name: (meeting[name], remote[name]) for name in meeting}
