from bot.services.participants.body_roles import as_written
from bot.terms.reading import read_terms_data
from tests.support.services.bodies.boards import (
    ANN,
    BOB,
    CAT,
    DAN,
    EVE,
    MEMBERS,
    read_seats,
)
from tests.support.services.deciding import adopt

CHAIR, VICE = "office:chair", "office:vice-chair"
HOMES = ("parish", "museum", "trust", "boaters", "wildlife")
DELEGATES = dict(zip(HOMES, MEMBERS, strict=False))
GOVERNORS = {"chair": ANN, "vice-chair": BOB, "parent-1": CAT, "treasurer": DAN, "governor-1": EVE}


async def adopt_school(world, people, who, **changes):
    terms = read_terms_data("school") | changes
    terms["quorum"]["to_meet"]["rule"] = {"count": "present", "who": who, "at_least": 1}
    fill = {blank["name"]: blank["answers"][0]["name"] for blank in terms["blanks"]}
    terms.pop("titles", None)
    await adopt(world, terms, seats=people, fill=fill, meetings=(), attendees={})


async def make_partnership(world, who=None):
    """Ann, of the parish, is Chair, and Bob is Vice-Chair. The quorum needs Cat, of the trust."""
    await adopt_school(
        world,
        DELEGATES,
        who or {"organisations": ["the-trust"]},
        organisations=[{"id": f"the-{home}", "title": home.title()} for home in HOMES],
        seats=[{"id": home, "title": "Delegate", "organisations": [f"the-{home}"]} for home in HOMES],
        offices=[{"office": "chair", "seat": "parish"}, {"office": "vice-chair", "seat": "museum"}],
    )


async def make_school(world, *needed):
    seats = [
        {"id": "chair", "title": "Chair"},
        {"id": "vice-chair", "title": "Vice Chair"},
        {"id": "parent", "title": "Parent Governor", "number": 2},
        {"id": "treasurer", "title": "Treasurer"},
        {"id": "governor", "title": "Governor", "number": 3},
    ]
    await adopt_school(world, GOVERNORS, {"seats": list(needed)}, seats=seats)


async def read_rules(world):
    return await world.look(lambda tx: tx.terms(tx.body(world.body).terms))


async def read_officers(world):
    terms, seats = await read_rules(world), await read_seats(world)
    return seats.get(terms.chair), seats.get(terms.vice_chair)


async def read_needed(world):
    return set(as_written(await read_rules(world))[0]["quorum"]["to_meet"]["rule"]["who"]["seats"])
