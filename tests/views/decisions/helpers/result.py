from bot.rules.engine.decide import decide
from bot.rules.facts.record import Ballot, Channel, Choice, Proxy, Record
from bot.text import words
from tests.support.views import briefs as b

SAY = words()


def carried(**facts):
    votes = {seat: choice for seat, choice in b.VOTED.items() if seat != "ahp"}
    record = Record(
        decision_class="financial",
        channel=Channel.REMOTE,
        recused=frozenset({"dental"}),
        ballots=tuple(Ballot(seat=seat, choice=choice) for seat, choice in votes.items()),
        proxies=(Proxy(grantor="ahp", holder="development-manager", instruction=Choice.FOR),),
        **facts,
    )
    return decide(b.terms(), record)
