from datetime import timedelta

from bot.rules.facts.record import Choice
from bot.services.decisions.spending_flags import SayMoney, say_money
from bot.services.decisions.spending_notices import RecordCommitted, record_committed
from bot.services.meetings.chairing import Begin, begin
from bot.services.registers.financial_log import budgets_told, financial_log
from bot.services.registers.scope import Asked
from tests.support.services.bodies.budgets import left
from tests.support.services.meeting_world import LEAD, attended, close, put
from tests.support.services.meetings.following import ratifies
from tests.support.services.world import MEETING, PEOPLE, SEATS

ORDINARY = {"decision_class": "ordinary", "amount": "", "money": "none"}


async def start(world, **changes):
    return await world.opened(**{"date": (world.now + timedelta(days=6)).date().isoformat(), **changes})


async def finish(world, decision, choice=Choice.FOR, seats=SEATS):
    await world.votes(decision, seats, choice)
    await world.close(decision, (await world.brief(decision)).decision.closes_at)
    return decision


async def carry(world, amount, **changes):
    return await finish(world, await start(world, amount=str(amount), **changes))


async def say_spending(world, decision, amount="5000", **changes):
    facts = {"decision": decision, "reason": "It needs a nurse.", "amount": amount, **changes}
    assert (await world.do(say_money, SayMoney, PEOPLE["gp"], **facts)).decision_class == "financial"


async def ask_register(world, read, **days):
    def ask(tx):
        body = tx.body(world.body)
        return read(tx, Asked(body=body, terms=tx.terms(body.terms), now=tx.now(), **days))

    return await world.look(ask)


async def get_spent(world):
    """Return the pounds spent of the only budget, after checking that the log and the report agree."""
    ((_, spent, _),) = await left(world)
    log = await ask_register(world, financial_log)
    (reported,) = await ask_register(world, budgets_told)
    totals = (
        sum(line.pence for line in log.lines),
        sum(entry.now.pence for meeting in log.meetings for entry in meeting.lines if entry.now),
        log.budgets[0].decided,
        reported.decided,
    )
    assert totals == (spent * 100,) * 4
    return spent


async def begin_meeting(world):
    world.now = max(world.now, MEETING)
    meeting = (await world.look(lambda tx: tx.meetings(world.body)))[0].id
    await world.do(begin, Begin, LEAD, meeting=meeting)
    await attended(world, meeting, SEATS[1:])
    return meeting


async def refuse_ratification(world, decision):
    meeting = await begin_meeting(world)
    assert (await ratifies(world, decision, ratified=False, against=SEATS)).ratified is False
    return meeting


async def answer(world, decision, amount, by=LEAD):
    return await world.do(record_committed, RecordCommitted, by, decision=decision, amount=amount)


async def carry_motion(world, meeting, amount, text, **changes):
    motion = await put(world, meeting, decision_class="financial", amount=str(amount), text=text, **changes)
    await world.votes(motion.decision, SEATS)
    assert (await close(world, motion.decision)).result == "carried"
    return motion.decision
