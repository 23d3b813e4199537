"""On every model, any sequence of elections in which everyone stays keeps the people, organisations and quorum."""

from datetime import timedelta
from random import Random

import pytest

from bot.rules.terms.offices import find_office_seat, map_attached_offices, map_offices
from bot.rules.terms.reading import read_terms
from bot.services.bodies.handovers import HandoverAsked
from bot.services.bodies.profiles import RememberPerson, remember_person
from bot.services.checks.fields import FieldErrors
from bot.terms.reading import MODELS, read_terms_data
from storage.facts import Person, PersonKind
from tests.services.bodies.helpers.elections import day
from tests.services.bodies.helpers.office_moves import read_rules
from tests.support.services.bodies.boards import agree, ask, get_errors, read_seats, start, sweep
from tests.support.services.deciding import PARTNERS_FILL, adopt
from tests.support.services.duties.confirming import FILL as PLANNING_FILL
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import FILL, SECRETARY, TEAM
from tests.support.services.write_up_world import LATER, answer, audit, enter_motion, finish_meeting, get_result

HEALTH = {"cluster": FILL, "pcpg": PLANNING_FILL, "pmg": PARTNERS_FILL}
JOBS = ("treasurer", "hon-secretary")
SEEDS = [0, *(pytest.param(seed, marks=pytest.mark.long) for seed in range(1, 12))]


def write_terms(model):
    """A board also has a Treasurer and a Secretary, and a school's quorum needs a parent. All can vote remotely."""
    data = read_terms_data(model)
    data["channels"]["remote"] = data["channels"].get("remote", {}) | {"allowed": True, "opened_by": ["member"]}
    if model in HEALTH:
        return data, HEALTH[model]
    data["seats"][-1:-1] = [{"id": job, "title": job.replace("-", " ").title()} for job in JOBS]
    if model == "school":
        data["seats"][-1]["number"] = 4
        data["seats"].append({"id": "parent", "title": "Parent Governor", "number": 3})
        quorum = data["quorum"]["to_meet"]
        quorum["rule"] = {"all": [quorum["rule"], {"count": "present", "who": {"seats": ["parent"]}, "at_least": 1}]}
    return data, {blank["name"]: blank["answers"][0]["name"] for blank in data["blanks"]}


async def make_committee(world, model, random):
    """Adopt a model with a member by email, up to two vacancies and, usually, someone who has a second role."""
    data, fill = write_terms(model)
    terms = read_terms(data, fill)
    seats = {seat.id: f"U8{number:02}" for number, seat in enumerate(terms.seats)}
    spare = [seat for seat in terms.seats if not seat.office and not (model == "pmg" and seat.votes)]
    random.shuffle(spare)
    for _ in range(random.randint(0, 2)):
        del seats[spare.pop().id]
    by_email = seats[spare.pop().id]
    jobs = [seat.id for seat in spare if not seat.kind]
    if model == "pmg":  # To replace one of its Chairs is to take away a job, so another member has the two roles.
        seats["director-of-quality"] = seats["ccg-chief-finance-officer"]
    elif jobs and random.random() < 0.7:
        seats[jobs[0]] = seats[random.choice(terms.may_preside)]
    for member in seats.values():
        kind = PersonKind.OUTSIDE if member == by_email else PersonKind.MEMBER
        await world.do(
            remember_person, RememberPerson, member, person=Person(team=TEAM, id=member, name=member, kind=kind)
        )
    await adopt(world, data, seats=seats, fill=fill, meetings=(), attendees={})


async def read_membership(world):
    """Return whom each person represents."""
    terms = await read_rules(world)
    represented = {}
    for seat, person in (await read_seats(world)).items():
        represented.setdefault(person, set()).update(terms.seat(seat).organisations)
        if seat.startswith("parent"):
            represented[person].add("parents")
    return represented


async def list_voters(world):
    terms = await read_rules(world)
    return sorted({person for seat, person in (await read_seats(world)).items() if terms.seat(seat).votes})


async def pass_motion(world):
    """Write up a motion that everyone supports. Return the meeting, the motion and the numbers that decided it."""
    caller = (await read_seats(world)).get("lead", SECRETARY)
    meeting = await start(world, LATER, by=caller, date=day(world, 20))
    text = f"That the officers for {day(world, 0)} be elected."
    motion = await enter_motion(world, meeting, text=text, supported_by=tuple(await list_voters(world))[:2])
    outcome = (await world.brief(motion)).outcome
    return meeting, motion, (outcome.quorate, outcome.present, outcome.quorum, outcome.votes_for, outcome.needed)


async def elect_some(world, random, **when):
    """Elect members to some of the offices, as the form offers them. Return the winners by place."""
    terms = await read_rules(world)
    seats = await read_seats(world)
    offices = {seat: f"office:{office}" for office, seat in map_offices(terms).items()}
    places = [seat for seat in dict.fromkeys((*terms.may_preside, *JOBS)) if seat in terms.seat_ids]
    membership = await read_membership(world)
    winners = {}
    for seat in random.sample(places, random.randint(1, len(places))):
        candidates = sorted(membership.keys() - winners.values())
        if terms.chair is None:  # A partnership's Chairs hold their partners' jobs, which only a colleague can take.
            candidates = [who for who in candidates if membership[who] == set(terms.seat(seat).organisations)]
        if not candidates:
            continue
        person = random.choice(candidates)
        place = offices[seat] if seat in map_attached_offices(terms).values() else f"seat:{seat}"
        response = await ask(world, person, place, **when)
        if isinstance(response, FieldErrors):
            assert get_errors(response) in ({"outgoing": "no-place-to-stay"}, {"person": "place-taken"})
            assert seats.get(seat) == person or membership[person]
            continue
        if isinstance(accepted(response), HandoverAsked):
            await agree(world, response)
        winners[offices.get(seat, place)] = person
    return winners


async def open_vote(world, voters):
    kind = next(iter((await read_rules(world)).classes))
    title = f"Plan of {day(world, 0)}"
    return await world.opened(by=voters[0], title=title, text=title, decision_class=kind, amount="", date=day(world, 7))


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("model", MODELS)
async def test_elections_keep_the_people_organisations_and_quorum(world, tmp_path, model, seed):
    random = Random(f"{model} {seed}")
    await make_committee(world, model, random)
    membership = await read_membership(world)
    meeting, motion, numbers = await pass_motion(world)
    for is_by_motion in random.sample([True, False, random.random() < 0.5], 3):
        voters = await list_voters(world)
        vote = await open_vote(world, voters)
        first = accepted(await world.vote(vote, voters[0])).seat
        if is_by_motion:
            winners = await elect_some(world, random, decision=motion)
        await finish_meeting(world, meeting)
        for member in membership:
            if await get_result(world, motion) != ("carried",):
                await answer(world, member, motion)
        if not is_by_motion:
            winners = await elect_some(world, random, since=random.choice(["", day(world, 1)]))
        await sweep(world, days=1)

        assert await read_membership(world) == membership
        terms = await read_rules(world)
        seats = await read_seats(world)
        assert {place: seats.get(find_office_seat(terms, place)) for place in winners} == winners
        assert accepted(await world.vote(vote, voters[0])).seat == first
        for winner in set(winners.values()) & set(voters[1:]):
            assert accepted(await world.vote(vote, winner)).seat != first
        await world.close(vote, world.now + timedelta(days=8))
        meeting, motion, after = await pass_motion(world)
        assert after == numbers
    assert await audit(world, tmp_path) == ""
