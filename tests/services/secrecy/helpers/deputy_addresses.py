from bot.services.bodies.profiles import add_outside_person
from bot.services.web.deputy_addresses import (
    AnswerAddressCheck,
    answer_address_check,
)
from tests.services.secrecy.helpers.deputies_and_leavers import (
    DENTIST,
)
from tests.support.services.world import SECRETARY, Query


async def enter(world, by=DENTIST):
    return await world.do(
        lambda tx, _: add_outside_person(tx, name="Nia Puw", email="nia@example.org").id, Query, by, request=""
    )


async def check(world, deputy, by=SECRETARY, *, confirm=True):
    return await world.do(answer_address_check, AnswerAddressCheck, by, body=world.body, person=deputy, confirm=confirm)
