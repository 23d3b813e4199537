from bot.rules.facts.record import Ruling
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from tests.support.services.corrections.correcting import LEAD
from tests.support.services.meeting_world import matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE
from tests.support.services.write_up_world import start_write_up


async def declare(world, item, seat, ruling=Ruling.WITHDRAW):
    form = {"item": item.id, "kind": "financial", "nature": "Paid"}
    declared = accepted(await world.do(declare_on_item, DeclareOnItem, PEOPLE[seat], **form))
    if ruling:
        accepted(await world.do(rule_on_item, RuleOnItem, LEAD, conflict=declared.conflict, ruling=ruling))


async def start(world):
    """Return a meeting and its two items. The dentist is ruled out of the first, and the nurse out of the second."""
    meeting = await start_write_up(world)
    first, second = await matters(world, meeting)
    await declare(world, first, "dental")
    await declare(world, second, "nursing")
    return meeting, first, second
