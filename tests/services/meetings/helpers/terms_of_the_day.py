from copy import deepcopy

from bot.services.bodies.appointments import Appoint, appoint
from tests.services.bodies.helpers.versions import change
from tests.support.services.world import PEOPLE, SECRETARY, terms_data

VALUES = {"members": "12", "quorum": "4", "majority": "7", "three_quarters": "9"}
KEPT = ("lead", "gp", "pharmacy", "dental")


async def changed(world, terms):
    values = {blank["name"]: VALUES[blank["name"]] for blank in terms["blanks"] if blank["name"] in VALUES}
    answer = await change(world, world.now.date().isoformat(), terms=terms, values=values)
    assert hasattr(answer, "activated"), answer


async def renamed(world, terms=None):
    """New terms under which eight of twelve seats have other names; the same people sit in them."""
    terms = terms or deepcopy(terms_data())
    for seat in terms["seats"]:
        seat["id"] += "" if seat["id"] in KEPT else "-2"
    terms["meetings"]["agenda"]["with_seats"] = ["development-manager-2"]
    await changed(world, terms)
    for seat in set(PEOPLE) - set(KEPT):
        place = {"body": world.body, "place": f"seat:{seat}-2", "agreed": "Minute 3"}
        await world.do(appoint, Appoint, SECRETARY, person=PEOPLE[seat], **place)
