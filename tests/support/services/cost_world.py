"""A cluster of 12 whose spending needs 7 in favour, 9 and a signature over £5,000, and 11 from £20,000."""

from tests.support.services.deciding import adopt
from tests.support.services.world import FILL, PEOPLE, terms_data


def banded_terms(*, planned=True):
    terms = terms_data()
    ordinary, large, in_plan = terms["classes"]
    small = {**ordinary, "id": "small", "title": "Other spending", "financial": True}
    large |= {"cost": {"over": 5000}}
    eleven = {"clause": "3.2.4", "rule": {"count": "for", "at_least": "11/12", "of": "eligible"}}
    largest = {**large, "id": "largest", "title": "Largest spending", "cost": {"at_least": 20000}, "vote": eleven}
    in_plan |= {"vote": ordinary["vote"], "needs_signature": False}
    terms["classes"] = [ordinary, largest, small, large, *([in_plan] if planned else [])]
    del terms["titles"]
    terms["readings"] = [
        {name: value for name, value in reading.items() if name != "setting"} for reading in terms["readings"]
    ]
    return terms


async def with_bands(world, terms=None, **changes):
    return await adopt(world, terms or banded_terms(), seats=PEOPLE, fill=FILL, **changes)
