from bot.rules.facts.record import Choice, Ruling
from bot.services.decisions.casting_vote import (
    ConfirmResult,
    GiveCastingVote,
    confirm_result,
    give_casting_vote,
)
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.deciding import with_casting_vote
from tests.support.services.world import PEOPLE

THREE, OTHERS = ("lead", "pharmacy", "dental"), ("gp", "nursing", "ahp")


async def gives(world, decision, by="lead", choice=Choice.FOR):
    return await world.do(give_casting_vote, GiveCastingVote, PEOPLE.get(by, by), decision=decision, choice=choice)


async def confirms(world, decision, by="lead", note=""):
    return await world.do(confirm_result, ConfirmResult, PEOPLE.get(by, by), decision=decision, note=note)


async def tied(world, *, recuse_the_lead=False):
    await with_casting_vote(world)
    decision = await world.opened(decision_class="ordinary", amount="")
    await world.votes(decision, THREE)
    await world.votes(decision, OTHERS, Choice.AGAINST)
    if recuse_the_lead:
        await rule(world, await declare(world, decision, "lead"), Ruling.WITHDRAW, who="gp")
        await world.vote(decision, "optometry")
        await world.vote(decision, "third-sector", Choice.ABSTAIN)
    closed = await world.close(decision)
    assert (closed.result, set(closed.waiting_for)) == ("tied", {"casting-vote"})
    return decision
