"""Give every role and organisation an unrelated name, and describe what that must not change."""

from dataclasses import replace
from random import Random

from bot.rules.editing.members import LISTS
from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Record


def rename_everything(form, terms, seed):
    """Return the form's lists renamed and shuffled, and the right option for each line or name that is asked about."""
    random = Random(seed)
    names = (f"Q{number}z{seed}" for number in random.sample(range(100, 999), 99))
    homes = {title: next(names) for title in terms.organisations.values()}
    lists, truth = {}, {new: old for old, new in homes.items()}
    for name in LISTS:
        lines = form[name].splitlines()
        for line in lines:
            count, times, _ = line.rpartition(" x ")
            parts = [homes[part] for part in line.rpartition(" / ")[2].split(" + ") if part in homes]
            truth[line] = count + times + next(names) + (f" / {' + '.join(parts)}" if parts else "")
        lists[name] = "\n".join(truth[line] for line in random.sample(lines, len(lines)))
    return lists, truth


def describe(terms):
    seats = [replace(seat, title="", kind="") for seat in terms.seats]
    return seats, terms.attendee_ids, terms.units, terms.leads, terms.offices, terms.duties, list(_hold_votes(terms))


def _hold_votes(terms):
    random = Random(0)
    for _ in range(30):
        present = random.sample(sorted(terms.seat_ids), random.randint(1, len(terms.seats)))
        ballots = tuple(Ballot(seat=seat, choice=random.choice((Choice.FOR, Choice.AGAINST))) for seat in present)
        kind = random.choice(sorted(terms.classes))
        outcome = decide(
            terms, Record(channel=Channel.MEETING, decision_class=kind, ballots=ballots, present=frozenset(present))
        )
        yield outcome.result, outcome.votes_for, outcome.votes_against
