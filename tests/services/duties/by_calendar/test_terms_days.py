"""Years count from the day on which the terms were agreed; what is late stays, through every change of the terms."""

from datetime import UTC, date, datetime, timedelta

from bot.services.bodies.terms import BringIntoForce, NewVersion, add_version
from bot.services.duties.marking_done import SayDutyDone, say_duty_done
from tests.services.duties.conftest import PMG_FILL
from tests.services.duties.owing import named, owed
from tests.support.services.world import FILL, SECRETARY, START, terms_data


def as_before(name):
    """Terms as they were written when years could only count from the body's first day here."""
    return {slot: value for slot, value in terms_data(name).items() if slot != "agreed"}


async def changed(world, terms, fill, holds_from):
    given = {"terms": terms, "fill": fill, "holds_from": holds_from, "agreed": "The group", "entered_by": SECRETARY}

    def change(tx, _):
        add_version(tx, tx.lock_body(world.body), NewVersion(**given))

    return await world.do(change, BringIntoForce, SECRETARY, body=world.body)


async def test_terms_agreed_long_ago_are_overdue_for_review_and_nothing_else_is(partners):
    found = await owed(partners)
    assert [one.on for one in named(found, "terms-review")] == [date(2020, 3, 30)]
    assert [key for key, one in found.items() if one.due <= START] == ["terms-review:2020-03-30"]
    await partners.do(say_duty_done, SayDutyDone, SECRETARY, body=partners.body, duty="terms-review:2020-03-30")
    assert named(await owed(partners, datetime(2029, 3, 30, tzinfo=UTC)), "terms-review") == []
    assert named(await owed(partners, datetime(2029, 4, 1, tzinfo=UTC)), "terms-review")


async def test_terms_that_are_agreed_anew_are_their_own_review(partners):
    partners.now = datetime(2027, 1, 10, 9, tzinfo=UTC)
    await changed(partners, terms_data("pmg"), {**PMG_FILL, "approved_on": "2027-01-08"}, "2027-01-10")
    assert named(await owed(partners), "terms-review") == []


async def test_a_body_under_earlier_terms_counts_from_its_first_day_here(world):
    await changed(world, as_before("cluster"), FILL, "2026-11-24")
    found = await owed(world, START + timedelta(days=366))
    assert [one.on for one in named(found, "annual-plan")] == [date(2027, 11, 24)]


async def test_new_terms_move_the_days_to_come_and_make_nothing_late_at_once(world):
    """Before: due in November. From July on: due on 10 February, and none of that February's is asked for now."""
    await changed(world, as_before("cluster"), FILL, "2026-11-24")
    world.now = datetime(2027, 7, 1, 9, tzinfo=UTC)
    late = {key for key, one in (await owed(world)).items() if one.due <= world.now}
    await changed(world, terms_data(), FILL, "2027-07-01")
    assert {key for key, one in (await owed(world)).items() if one.due <= world.now} <= late
    found = await owed(world, datetime(2028, 2, 11, 9, tzinfo=UTC))
    assert [one.on for one in named(found, "annual-plan")] == [date(2028, 2, 10)]


async def test_what_is_late_under_earlier_terms_stays_late_under_new_ones(world):
    world.now = datetime(2027, 3, 1, 9, tzinfo=UTC)
    assert "annual-plan:2027-02-10" in await owed(world)
    await changed(world, terms_data(), {**FILL, "agreed_on": "2027-02-28"}, "2027-03-01")
    assert "annual-plan:2027-02-10" in await owed(world)
    assert "terms-review:2027-02-10" not in await owed(world)
