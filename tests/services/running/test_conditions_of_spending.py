"""A type's conditions for starting also hold when a decision comes to be of that type by another route."""

from dataclasses import replace

import pytest

from bot.rules.facts.record import Choice
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.services.decisions.spending_flags import TakeMoneyBack, take_money_back
from bot.services.petitions.supporting import Join, join
from bot.services.votes.petitions import ToBeSeconded
from bot.text import words
from bot.views.decisions.majorities import carries
from tests.services.running.helpers.around_votes import DAY, PLAIN
from tests.services.running.helpers.motions import wrong
from tests.support.rules.editing.editing import change, load
from tests.support.services import meeting_world as m
from tests.support.services.cost_world import banded_terms, with_bands
from tests.support.services.deciding import adopt
from tests.support.services.decisions.money_said import says
from tests.support.services.running.own_terms import at, verified, where
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import DEADLINE, FILL, PEOPLE, SEATS, SECRETARY, Query
from tests.support.services.write_up_world import audit, enter_motion, finish_meeting, get_result
from tests.support.tiers import SERVICE_DATABASES

world = pytest.fixture(verified, params=SERVICE_DATABASES, name="world")


def need_supporters(number):
    return {"seconded": {"clause": "7", "rule": {"count": "for", "at_least": number}}}


def need_notice(days):
    """The tests' meeting is called with nine days' notice."""
    return {"notice": {"clause": "7", "days": days}}


RESTS = {"not_again": {"clause": "7", "months": 6}}
CONSULT = {"consult": {"clause": "7", "whom": "the Treasurer"}}
LATER = {**PLAIN, "date": "2027-01-12", "if_asked": "different"}
MOTION = {"title": "The hub", "text": "That we take on the hub."}
LEASE = "business-taking-a-lease"


async def lose(world, **form):
    decision = await world.opened(**form)
    await world.votes(decision, SEATS, Choice.AGAINST)
    await at(world, DEADLINE)


async def agree_remotely(world, decision):
    await world.votes(decision, SEATS)
    await at(world, world.now + 90 * DAY)
    return (await get_result(world, decision))[0]


@pytest.mark.parametrize("condition", [need_supporters(2), CONSULT, {"only_after": "ordinary"}])
async def test_a_vote_that_could_not_start_as_spending_is_not_carried_as_spending(world, tmp_path, condition):
    await where(world, financial=condition)
    decision = await world.opened(**PLAIN)
    accepted(await says(world, decision))
    assert "can’t be carried" in carries(await world.brief(decision), words())
    assert await agree_remotely(world, decision) == "inquorate"
    assert not await world.parcels("signature-request")
    assert await audit(world, tmp_path) == ""


async def test_withdrawing_the_report_lets_it_be_carried_again(world, tmp_path):
    await where(world, financial=CONSULT)
    decision = await world.opened(**PLAIN)
    await says(world, decision)
    accepted(await world.do(take_money_back, TakeMoneyBack, PEOPLE["dental"], decision=decision))
    assert await agree_remotely(world, decision) == "carried"
    assert await audit(world, tmp_path) == ""


@pytest.mark.parametrize(("own", "spending", "result"), [(3, 2, "carried"), (2, 3, "inquorate")])
async def test_those_who_seconded_a_vote_count_for_the_spending(world, own, spending, result):
    await where(world, ordinary=need_supporters(own), financial=need_supporters(spending))
    waiting = await world.open(**PLAIN)
    for seat in ("gp", "dental")[: own - 1]:
        await world.do(join, Join, PEOPLE[seat], petition=waiting.petition)
    (decision,) = await world.look(lambda tx: tx.decisions())
    await says(world, decision.id)
    assert await agree_remotely(world, decision.id) == result


async def test_defeated_spending_does_not_return_as_ordinary_business(world):
    await where(world, financial=RESTS)
    await lose(world, **PLAIN)
    decision = await world.opened(**LATER)
    await says(world, decision)
    assert await agree_remotely(world, decision) == "inquorate"


@pytest.mark.parametrize(
    ("condition", "supporters", "result"),
    [
        (need_notice(9), (), "carried"),
        (need_notice(10), (), "inquorate"),
        ({"at_meetings": ["additional"]}, (), "carried"),
        ({"at_meetings": ["ordinary"]}, (), "inquorate"),
        (need_supporters(2), ("gp", "dental"), "carried"),
        (need_supporters(2), ("gp",), "inquorate"),
    ],
)
async def test_a_motion_that_is_reported_as_spending(world, tmp_path, condition, supporters, result):
    await where(world, financial=condition)
    meeting = await m.gathered(world, SEATS[1:])
    named = {"supported_by": tuple(PEOPLE[seat] for seat in supporters)} if supporters else {}
    decision = accepted(await m.put(world, meeting, **named)).decision
    accepted(await says(world, decision))
    await world.votes(decision, SEATS)
    await m.close(world, decision)
    assert (await get_result(world, decision))[0] == result
    assert await audit(world, tmp_path) == ""


async def test_a_report_that_follows_a_motion_to_its_next_vote_still_needs_the_notice(world):
    await where(world, financial=need_notice(10))
    meeting = await m.gathered(world, SEATS[1:])
    first = accepted(await m.put(world, meeting)).decision
    await says(world, first)
    await m.close(world, first)
    second = accepted(await m.put(world, meeting, replaces=first, money="none")).decision
    await world.votes(second, SEATS)
    await m.close(world, second)
    assert (await get_result(world, second))[0] == "inquorate"


@pytest.mark.parametrize(
    ("condition", "code"),
    [(need_supporters(3), "too-few-ask"), (CONSULT, "consultation-needed"), (RESTS, "lost-too-lately")],
)
async def test_a_correction_gives_a_motion_only_a_type_that_it_could_have_had(world, condition, code):
    await where(world, financial=condition)
    meeting = await m.gathered(world, SEATS[1:])
    supporters = (PEOPLE["gp"], PEOPLE["dental"])
    first = await enter_motion(world, meeting, 0, SEATS, supported_by=supporters, **MOTION)
    motion = await enter_motion(world, meeting, 0, replaces=first, supported_by=supporters, **MOTION)
    await finish_meeting(world, meeting)
    form = {**MOTION, "decision_class": "financial", "amount": "900"}
    assert wrong(await world.do(draft_wording, DraftWording, SECRETARY, decision=motion, **form)) == {"class": code}


async def test_a_motion_meets_the_conditions_of_the_band_that_it_replaces(world):
    terms = banded_terms()
    next(kind for kind in terms["classes"] if kind["id"] == "financial").update(CONSULT)
    await with_bands(world, terms, meetings=())
    meeting = await m.gathered(world, SEATS[1:])
    large = {"decision_class": "financial", "amount": "8000", "consulted": "The Treasurer"}
    first = await enter_motion(world, meeting, **large)
    smaller = await m.put(world, meeting, replaces=first, decision_class="small", amount="4000")
    assert wrong(smaller) == {"consulted": "consultation-needed"}


async def with_special_business(world, condition):
    written = change(
        replace(load("cluster"), fill=FILL), "business", name="Taking a lease", share="two-thirds", base="members"
    )
    next(kind for kind in written.data["classes"] if kind["id"] == "financial").update(condition)
    await adopt(world, written.data, seats=PEOPLE, fill=written.fill)


@pytest.mark.parametrize(
    ("condition", "errors"),
    [
        (need_notice(10), {"class": "matter-notice-short"}),
        (need_supporters(2), {"proposed_by": "supporter-not-there"}),
        (CONSULT, {"consulted": "consultation-needed"}),
        ({"only_after": "ordinary"}, {"class": "first-round-missing"}),
    ],
)
async def test_special_business_with_a_cost_meets_the_conditions_of_spending(world, condition, errors):
    await with_special_business(world, condition)
    meeting = await m.gathered(world)
    assert wrong(await m.put(world, meeting, decision_class=LEASE, amount="500")) == errors
    assert wrong(await m.put(world, meeting, decision_class=LEASE)) == {}


async def test_special_business_with_a_cost_waits_for_a_seconder_between_meetings(world):
    await with_special_business(world, need_supporters(2))
    waiting = await world.open(decision_class=LEASE, amount="500")
    assert isinstance(waiting, ToBeSeconded)
    await world.do(join, Join, PEOPLE["gp"], petition=waiting.petition)
    assert len(await world.look(lambda tx: tx.decisions())) == 1


async def test_a_defeat_counts_however_many_decisions_have_followed(either):
    await where(either, ordinary=RESTS)
    await lose(either, **PLAIN)

    def add_others(tx, _):
        (lost,) = tx.decisions()
        for number in range(200):
            names = {"id": tx.new_id(), "ref": f"other-{number}", "matter": tx.new_id(), "text": f"Note {number}."}
            tx.add_decision(replace(lost, opened_at=tx.now(), **names), tx.electorate(lost.id))

    await either.do(add_others, Query, SECRETARY)
    assert wrong(await either.open(**LATER)) == {"class": "lost-too-lately"}
