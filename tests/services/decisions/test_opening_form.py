"""The form that opens a decision: who is offered it, and what is answered at its fields."""

from copy import deepcopy
from datetime import timedelta

import pytest

from bot.rules.facts.record import Channel
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import Opened, check_opening
from bot.services.decisions.opening_options import BodiesQuery, bodies_to_open_in
from bot.services.duties.home import HomeQuery, home_of
from bot.services.meetings.calling import DatesQuery, where_to_call
from tests.support.examples import each
from tests.support.services.world import CHANNEL, PEOPLE, START, STRANGER, World, terms_data


@each(
    ("changes", "field", "code"),
    [
        ({"title": ""}, "title", "title-empty"),
        ({"title": "\u200b \u202e"}, "title", "title-empty"),
        ({"title": "x" * 151}, "title", "title-too-long"),
        ({"text": ""}, "text", "text-empty"),
        ({"text": "x" * 10_000}, "text", "text-too-long"),
        ({"amount": "a lot"}, "amount", "amount-not-a-number"),
        ({"amount": "-1"}, "amount", "amount-negative"),
        ({"amount": ""}, "amount", "amount-missing"),
        ({"decision_class": "ordinary"}, "class", "class-has-no-money"),
        ({"decision_class": "lavish"}, "class", "class-unknown"),
        ({"amount": "0"}, "amount", "amount-zero"),
        ({"date": ""}, "date", "deadline-missing"),
        ({"time": ""}, "time", "deadline-missing"),
        ({"date": "2026-11-23"}, "date", "deadline-past"),
        ({"date": "2036-12-01"}, "date", "deadline-too-far"),
        ({"date": "2026-13-41"}, "date", "deadline-unreadable"),
        ({"date": "2027-03-28", "time": "01:30"}, "time", "deadline-does-not-exist"),
        ({"date": "2026-12-06", "time": "00:00"}, "time", "deadline-at-midnight"),
        ({"reason": "x" * 501}, "reason", "reason-too-long"),
        ({"decision_class": "planned"}, "plan_line", "plan-line-empty"),
        ({"decision_class": "planned", "plan_line": "x" * 151}, "plan_line", "plan-line-too-long"),
        ({"zone": "Mars/Olympus"}, "time", "zone-unknown"),
    ],
)
async def test_bad_input_is_answered_at_its_field_and_nothing_is_written(world, changes, field, code):
    rows, events, messages = await world.rows(), await world.events(), await world.parcels()
    answer = await world.open(**changes)
    assert isinstance(answer, FieldErrors)
    assert answer.errors[field].code == code
    assert await world.rows() == rows
    assert await world.events() == events
    assert await world.parcels() == messages


@pytest.mark.parametrize("time", ["00:01", "23:59"])
async def test_every_other_minute_of_the_last_day_can_be_chosen(world, time):
    assert isinstance(await world.open(date="2026-12-06", time=time), Opened)


async def test_every_wrong_field_is_named_at_once(world):
    answer = await world.open(title="", text="", amount="x", date="2026-11-01")
    assert isinstance(answer, FieldErrors)
    assert set(answer.errors) == {"title", "text", "amount", "date"}


async def test_a_deadline_below_the_terms_minimum_is_answered_at_the_date_with_the_sum(world):
    world.now = START - timedelta(microseconds=1)
    on_the_line = START + timedelta(hours=1)
    answer = await world.open(date=f"{on_the_line:%Y-%m-%d}", time="09:59")
    assert isinstance(answer, FieldErrors)
    assert (answer.errors["date"].clause, answer.errors["date"].reading) == ("", "open-for-an-hour")
    assert answer.errors["date"].facts
    world.now = START - timedelta(microseconds=1)
    assert isinstance(await world.open(date=f"{on_the_line:%Y-%m-%d}", time="10:00"), Opened)


async def test_the_deadline_with_which_the_form_begins_can_be_sent_as_it_stands(world):
    (body,) = await world.ask(bodies_to_open_in, BodiesQuery, PEOPLE["lead"])
    assert body.usual.isoformat() == "2026-12-01T17:00:00+00:00"
    opened = await world.open(date=f"{body.usual:%Y-%m-%d}", time=f"{body.usual:%H:%M}")
    assert isinstance(opened, Opened)


async def test_a_deadline_that_is_too_short_is_named_while_the_rest_is_still_empty(world):
    wrong = await world.ask(
        check_opening, OpenDecision, PEOPLE["lead"], **_form(world, title="", date="2026-11-24", time="09:59")
    )
    assert {field: finding.code for field, finding in wrong.errors.items()} == {
        "title": "title-empty",
        "date": "open-few-hours",
    }
    assert wrong.errors["date"].facts["hours"] == 1


@pytest.mark.parametrize(
    ("day", "code"),
    [("2026-11-23", "deadline-past"), ("2026-11-24", "open-too-short"), ("2026-11-25", None), ("2028-11-25", None)],
)
async def test_a_day_of_which_no_time_will_do_is_named_before_a_time_is_chosen(world, day, code):
    form = _form(world, date=day, time="", decision_class="planned", plan_line="IMTP 4.2")
    wrong = await world.ask(check_opening, OpenDecision, PEOPLE["lead"], **form)
    codes = {field: finding.code for field, finding in wrong.errors.items()}
    assert codes == {"time": "deadline-missing"} | ({"date": code} if code else {})


async def test_the_form_asks_while_it_is_open_and_nothing_is_written(world):
    events = await world.events()
    wrong = await world.ask(check_opening, OpenDecision, PEOPLE["lead"], **_form(world, date="2026-11-23"))
    assert wrong.errors["date"].code == "deadline-past"
    assert await world.ask(check_opening, OpenDecision, PEOPLE["lead"], **_form(world)) is None
    assert await world.events() == events


async def test_words_that_mention_a_channel_or_group_are_kept_as_text(world):
    decision = await world.opened(title="<!channel> pay now", text="Please, <!subteam^S0BOARD|board>")
    brief = await world.brief(decision)
    assert (brief.decision.title, brief.decision.text) == ("<!channel> pay now", "Please, <!subteam^S0BOARD|board>")


async def test_only_bodies_in_which_one_may_decide_so_are_offered(world):
    """The second body has no power to decide urgently and alone, though its lead is the same."""
    terms = deepcopy(terms_data())
    terms["channels"]["urgent"]["allowed"] = False
    second = await world.adopt(key="another", channel="C2", terms=terms)
    assert not isinstance(second, FieldErrors), second
    found = await world.ask(bodies_to_open_in, BodiesQuery, PEOPLE["lead"], way=Channel.URGENT)
    assert [one.body.id for one in found] == [world.body]
    found = await world.ask(bodies_to_open_in, BodiesQuery, PEOPLE["lead"])
    assert {one.body.id for one in found} == {world.body, second.body}
    (refused_there,) = await world.ask(bodies_to_open_in, BodiesQuery, PEOPLE["gp"], way=Channel.URGENT)
    assert refused_there.may_open.met is False


async def test_ones_own_page_and_the_list_of_meetings_know_what_one_may_begin(world):
    for seat, body in (("lead", world.body), ("gp", "")):
        home = await world.ask(home_of, HomeQuery, PEOPLE[seat])
        assert home.opens_in == body
        assert await world.ask(where_to_call, DatesQuery, PEOPLE[seat]) == body


async def test_the_form_for_a_new_decision_knows_who_may_and_from_when(world):
    (lead,) = await world.ask(bodies_to_open_in, BodiesQuery, PEOPLE["lead"], channel=CHANNEL)
    assert lead.may_open.met
    assert START + timedelta(hours=1) < lead.earliest <= START + timedelta(hours=1, minutes=1)
    (member,) = await world.ask(bodies_to_open_in, BodiesQuery, PEOPLE["gp"])
    assert member.may_open.met is False
    assert member.may_open.clause == "3.2.6"
    assert await world.ask(bodies_to_open_in, BodiesQuery, STRANGER) == ()


def _form(world: World, **changes):
    facts = {
        "body": world.body,
        "title": "A title",
        "text": "A text",
        "decision_class": "financial",
        "amount": "10",
        "date": "2026-12-01",
        "time": "17:00",
    }
    return {**facts, **changes}


async def test_where_the_terms_know_no_financial_kind_nobody_is_asked_to_choose_one(world):
    changed = deepcopy(terms_data())
    for one in changed["classes"]:
        one["financial"] = False
    body = (await world.adopt(key="north", channel="C0NORTH", terms=changed)).body
    assert isinstance(await world.open(body=body, decision_class="ordinary", amount="5", text="Pay £5"), Opened)
