"""A leaver is a member up to and including their last day."""

from datetime import timedelta

import pytest

from bot.services.bodies.appointments import EndAppointment
from bot.services.bodies.handovers import record_change
from tests.support.services.bodies.boards import ANN, EVE, MEMBERS, agree, get_errors, make_board, read_seats, sweep
from tests.support.services.inbox import Inbox
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import SECRETARY


async def resign(world, person=EVE, place="role:trustee-1", **more):
    facts = {"body": world.body, "place": place, "person": person, "agreed": "Resigned"}
    return await world.do(record_change, EndAppointment, SECRETARY, **facts | more)


def name_day(world, days):
    return (world.now + timedelta(days=days)).date().isoformat()


@pytest.mark.parametrize("days", [{"until": 0}, {"until": 5}, {"until": 5, "since": 6}])
async def test_a_member_stays_until_the_end_of_their_last_day(world, days):
    await make_board(world, "charity")
    accepted(await resign(world, **{field: name_day(world, ahead) for field, ahead in days.items()}))
    await sweep(world, days=days["until"])
    assert EVE in (await read_seats(world)).values()
    await sweep(world, days=1)
    assert EVE not in (await read_seats(world)).values()


async def test_a_written_resolution_needs_a_trustee_who_has_given_notice(world):
    await make_board(world, "charity")
    accepted(await resign(world, until=name_day(world, 60)))
    vote = await world.opened(decision_class="ordinary", amount="")
    await world.votes(vote, MEMBERS[:5])
    await world.close(vote)
    outcome = (await world.brief(vote)).outcome
    assert (outcome.votes_for, outcome.needed) == (5, 5)


async def test_the_second_person_sees_and_agrees_to_an_officers_date(world):
    await make_board(world, "charity")
    request = await resign(world, ANN, "seat:chair", until="2026-12-30")
    (text,) = await Inbox(world, "handover-asked").texts(request.asked[0])
    assert "This applies from Thu 31 Dec." in text
    await agree(world, request)
    posts = await world.look(lambda tx: tx.appointments(world.body))
    assert [(post.state.value, post.until) for post in posts if post.person == ANN] == [("current", "2026-12-30")]


@pytest.mark.parametrize(
    ("answers", "errors"),
    [
        ({"since": "2026-12-01", "until": "2026-12-31"}, {"since": "leaving-days-differ"}),
        ({"since": "2026-12-31", "until": "2026-12-31"}, {"since": "leaving-days-differ"}),
        ({"since": "2026-12-01", "until": "soon"}, {"until": "day-unreadable"}),
        ({"until": "9999-12-31"}, {"until": "day-unreadable"}),
        ({"since": "0001-01-01"}, {"since": "day-unreadable"}),
        ({"takes_part": True}, {"is_present": "leaver-cannot-join"}),
    ],
)
async def test_an_answer_that_cannot_be_followed_is_refused(world, answers, errors):
    await make_board(world, "charity")
    assert get_errors(await resign(world, **answers)) == errors
