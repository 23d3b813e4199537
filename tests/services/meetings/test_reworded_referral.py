"""A referred motion returns under a reworded item, with a compromise for a smaller sum."""

from bot.rules.facts.record import Choice
from bot.services.console.steps import Stage, find_step
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.running import CloseMeeting, TakeItem, close_meeting, take_item
from bot.services.participants.meeting_roles import load_meeting
from bot.text import words
from bot.views.decisions.confirming import describe_cost
from tests.services.meetings.helpers.meeting_others import CHIEF, COUNCIL, FINANCE, partners
from tests.support.services.meeting_world import HELD, add, add_line, close, here, put
from tests.support.services.meetings.proxy_world import write
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import MEETING

COMPROMISE = "Move £45,000 from falls to reablement"


async def start(world, meeting, now):
    world.now = now
    await world.do(begin, Begin, CHIEF, meeting=meeting)
    for person in (CHIEF, COUNCIL, FINANCE):
        await here(world, meeting, person)


async def test_the_form_stays_current_and_the_sum_is_not_put_in_its_words(world):
    first, second = await partners(world)
    earlier = accepted(await add(world, first, CHIEF, title="Falls service redistribution - for decision")).item
    await start(world, first, HELD)
    motion = {"title": "", "money": "none", "can_ask": True}
    text = COMPROMISE.replace("45", "60")
    referred = accepted(await put(world, first, CHIEF, earlier, text=text, **motion)).decision
    await world.vote(referred, COUNCIL, Choice.FOR)
    await world.vote(referred, FINANCE, Choice.AGAINST)
    await close(world, referred, CHIEF)
    await world.do(close_meeting, CloseMeeting, CHIEF, meeting=first)
    item = await add_line(world, second, CHIEF, "Falls service redistribution")
    await start(world, second, MEETING)
    accepted(await world.do(take_item, TakeItem, CHIEF, item=item))
    await write(world, lambda tx: tx.update_item(item, progress=Stage.MOTION.value, motion_text=COMPROMISE))

    def read_step(tx):
        return find_step(tx, load_meeting(tx, second, lock=False))

    shown = await world.look(read_step)
    asked = await put(world, second, CHIEF, item, text=COMPROMISE, same_matter={earlier: "same"}, **motion)
    joined = await world.look(read_step)
    assert asked.errors, "it asks next which referral this continues"
    assert (shown.decision, joined.decision, joined.key) == ("", referred, shown.key)

    decision = accepted(await put(world, second, CHIEF, item, text=COMPROMISE, replaces=referred, **motion)).decision
    stored = await world.look(lambda tx: tx.decision(decision))
    assert describe_cost(stored, words()) == "Entered as no spending, though £60,000 was mentioned earlier"
