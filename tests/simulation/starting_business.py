"""Where an explorer's sequence starts: terms that may have further rules, and some business already under way."""

from collections.abc import Callable
from copy import deepcopy
from datetime import timedelta
from functools import cache
from random import Random
from typing import Any

from bot.rules.facts.record import Ruling
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.conflicts.declaring_and_ruling import (
    DeclareConflict,
    DeclareOnItem,
    RuleOnItem,
    declare_conflict,
    declare_on_item,
    rule_on_item,
)
from bot.services.decisions.budgets import EnterBudget, enter_budget
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.terms.reading import read_terms_data
from storage.facts import Act
from tests.simulation.checked_steps import CheckedSteps
from tests.simulation.curious_users import CuriousUsers
from tests.simulation.form_filling import OUTSIDERS, SPARE_CHANNELS, choose_early
from tests.simulation.initial_states import TWO
from tests.support.form_mode import build_command

_RULES = {
    "cluster": (
        ("consensus", {"before_a_vote": ["meeting", "remote"]}),
        ("ballots", {"reasons": ["against"]}),
        ("tie", {"casting_vote": True}),
        ("channels.remote", {"amended": {"clause": "9"}, "stopped": {**TWO, "to_meeting": True}}),
        ("meetings", {"on_request": {**TWO, "kind": "additional", "within_days": 14}}),
        ("meetings.kinds.additional", {"short_notice": TWO}),
        ("meetings.kinds.ordinary", {"short_notice": TWO}),
    ),
}
"""Rules that have screens of their own, but are in none of the supplied terms."""
_read_supplied = cache(read_terms_data)


def vary_terms(dice: Random, committee: str) -> Callable[..., dict]:
    """Return a replacement for `read_terms_data` that, half of the time, adds rules to this committee's terms."""
    terms, share = deepcopy(_read_supplied(committee)), dice.choice((0, 0.7))
    for path, rule in _RULES.get(committee, ()):
        if dice.random() < share:
            place = terms
            for key in path.split("."):
                place = place[key]
            place.update(rule)
    return lambda name, **_: terms if name == committee else _read_supplied(name)


def choose_answers(dice: Random, model: str) -> dict[str, str]:
    """Answer each of a model's questions at random."""
    return {blank["name"]: dice.choice(blank["answers"])["name"] for blank in _read_supplied(model)["blanks"]}


async def add_business(users: CuriousUsers) -> None:
    """Have the Chair start open and confidential business, and then perhaps change some people's parts."""
    steps, world, chair = users.steps, users.steps.slack.world, users.list_members()[0]
    for channel in SPARE_CHANNELS:
        world.join(world.channels[channel], world.app.bot_user)
    meeting = next(key for key, meeting in steps.parts.meetings.items() if meeting.body == users.body)
    for title, reason in (("Flu clinics", ""), ("A complaint", "Staffing")):
        marked = f"{steps.make_marker()} {title}"
        added = await _run(users, chair, add_item, AddItem, meeting=meeting, title=marked, confidential=reason)
        if not reason and users.dice.random() < 0.5:
            await bar_officer(users, chair, added.item)
    declaration = {"service": declare_on_item, "command": DeclareOnItem, "item": added.item}
    if users.committee in ("cluster", "charity", "company"):  # The others have no votes between meetings.
        vote = {"title": f"{steps.make_marker()} The lease", "text": f"{steps.make_marker()} Give notice."}
        vote |= {"date": _format_day(users, 10), "time": "17:00", "decision_class": "ordinary", "confidential": "Legal"}
        opened = await _run(users, chair, open_decision, OpenDecision, body=users.body, **vote)
        declaration = {"service": declare_conflict, "command": DeclareConflict, "decision": opened.decision}
    if users.committee == "cluster":
        await add_spending(steps)
    await _run(users, users.choose_person("member"), **declaration, kind="financial", nature="I own the building.")
    await _change_people(users)


async def bar_officer(users: CuriousUsers, officer: str, item: str) -> None:
    """Have an officer declare an interest in an item, and be told to withdraw if that is someone else's decision."""
    interest = {"item": item, "kind": "financial", "nature": "My practice would be paid."}
    declared = await _run(users, officer, declare_on_item, DeclareOnItem, **interest)
    if declared.asked and declared.ruling is None:
        await _run(users, declared.asked, rule_on_item, RuleOnItem, conflict=declared.conflict, ruling=Ruling.WITHDRAW)


async def add_spending(steps: CheckedSteps) -> None:
    """Give the cluster budgets for two years, and planned spending that will pass in two days unless a vote is called."""
    body, today = steps.parts.bodies["cluster"], steps.now().date()
    year, team = today.year - (today.month < 4), steps.slack.world.team_id

    async def run(actor: str, service: Any, command: Any, **fields: Any) -> Any:
        act = Act(team=team, person=actor, request="", via="story")
        return await steps.context.store.run(service, build_command(command, act=act, **fields))

    async def decide() -> None:
        for first in (year + 1, year):
            budget = {"name": f"Fund {first}", "begins": f"{first}-04-01", "ends": f"{first + 1}-03-31"}
            entered = await run(
                "U0SECRETARY", enter_budget, EnterBudget, body=body, source="PCPG", amount="50000", **budget
            )
        vote = {"title": "Dental van", "text": "Hire a van.", "decision_class": "planned", "amount": "6000"}
        vote |= {"date": (today + timedelta(days=2)).isoformat(), "time": "17:00", "budget": entered.budget}
        opened = await run("U0LEAD", open_decision, OpenDecision, body=body, plan_line="Line 4", **vote)
        assert hasattr(opened, "decision"), opened

    await steps.take("", "Spending in the plan is proposed", decide())


async def _change_people(users: CuriousUsers) -> None:
    dice, body = users.dice, users.body
    deputy, successor = dice.sample(OUTSIDERS[:2], 2)
    if dice.random() < 0.7:
        first = dice.choice((0, 200))
        period = {
            "authority": True,
            "scope": "period",
            "first": _format_day(users, first),
            "last": _format_day(users, first + 35),
        }
        member = users.choose_person("member")
        asked = await _run(users, member, name_alternate, NameAlternate, body=body, person=deputy, **period)
        if hasattr(asked, "mandate"):  # Some members can't have a deputy.
            await _run(users, deputy, answer_mandate, AnswerMandate, mandate=asked.mandate, accept=True)
    if dice.random() < 0.7:
        leaver = choose_early(dice, users.list_members())
        place = next(post.place for post in users.steps.parts.list_posts(body) if post.person == leaver)
        since = _format_day(users, dice.choice((0, 0, 3)))
        await _run(
            users,
            "U0SECRETARY",
            appoint,
            Appoint,
            body=body,
            place=place,
            person=successor,
            since=since,
            agreed="Elected",
        )


async def _run(users: CuriousUsers, actor: str, service: Any, command: Any, **fields: Any) -> Any:
    steps = users.steps
    act = Act(team=steps.slack.world.team_id, person=actor, request="", via="story")
    running = steps.context.store.run(service, build_command(command, act=act, **fields))
    return await steps.take(actor, f"starts with {service.__name__} {fields}", running)


def _format_day(users: CuriousUsers, days_ahead: int) -> str:
    return (users.steps.now() + timedelta(days=days_ahead)).date().isoformat()
