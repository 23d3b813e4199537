from copy import deepcopy

from tests.support.services.deciding import adopt
from tests.support.services.world import FILL, PEOPLE, terms_data


async def with_class(world, own, **slots):
    """A cluster with these rules for its ordinary decisions."""
    terms = deepcopy(terms_data())
    terms["classes"] = [one | own if one["id"] == "ordinary" else one for one in terms["classes"]]
    for name, more in slots.items():
        terms[name] |= more
    return await adopt(world, terms, seats=PEOPLE, fill=FILL)
