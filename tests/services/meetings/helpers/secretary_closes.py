from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SEATS, terms_data

MEMBERS = [seat for seat in SEATS if seat != "lead"]
SPENDING = {"decision_class": "financial", "amount": "£6,000"}


async def adopt_with(world, change_terms):
    terms = terms_data()
    change_terms(terms)
    world.body = accepted(await world.adopt(key="other", channel="C0OTHER", terms=terms)).body
