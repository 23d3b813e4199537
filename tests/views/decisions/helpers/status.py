from bot.rules.facts.findings import Outcome, Result
from bot.services.results.disputes import Dispute

OBJECTED = Dispute(seats=("gp",), stands=False)


def outcome(*waits, result=Result.CARRIED, **more):
    return Outcome(result=result, waiting_for=frozenset(waits), **more)
