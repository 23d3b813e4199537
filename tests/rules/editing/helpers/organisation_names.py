from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record


def hold_vote(terms, in_favour, against=(), present=None):
    choices = dict.fromkeys(in_favour, Choice.FOR) | dict.fromkeys(against, Choice.AGAINST)
    ballots = tuple(Ballot(seat=seat, choice=choice) for seat, choice in choices.items())
    present = frozenset(present or terms.seat_by_id)
    outcome = decide(
        terms, Record(channel=Channel.MEETING, decision_class="ordinary", ballots=ballots, present=present)
    )
    return outcome.result.value, outcome.votes_for, outcome.votes_against
