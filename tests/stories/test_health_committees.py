"""From an empty workspace, each health model takes a real membership and counts a decision that turns on one vote.

An answer is a field that the secretary fills in or changes. The pasted list is one, and so is each box under Members.
A preset that she accepts is not an answer, and nor is an optional field that she skips, or a button.
"""

from datetime import timedelta

import pytest

from bot.delivery import outbox
from bot.demo.simulator.workspace.world import Person
from tests.stories.health_committees import CHAIR, COMMITTEES, OUTSIDER
from tests.support.databases import sqlite_url
from tests.support.imports.ticks import answer_list, tick
from tests.support.simulated import add_account
from tests.support.stories.body_set_up import GENERAL, send_for_activation
from tests.support.stories.console import Console
from tests.support.stories.forms import list_fields, read_page, submit
from tests.support.stories.workspace import is_card, open_workspace
from tests.support.stories.your_rules import USER, get_form, open_rule
from tests.support.tiers import in_long_tier

MAX_ANSWERS, MAX_FORMS = 20, 6
ITEMS = {"Against": "Falls service", "For": "Wound clinic"}


def make_id(name):
    return f"U1{name.replace(' ', '').upper()}"


def add_accounts(workspace, committee):
    world = workspace.slack.stage.world
    world.join(world.channels[GENERAL], world.app.bot_user)
    for name in sorted({name for _, name in committee.people} - {OUTSIDER, "Vacant"}):
        add_account(world, Person(id=make_id(name), name=name.lower().replace(" ", "."), real_name=name))
        world.join(world.channels[GENERAL], make_id(name))


async def answer_until(workspace, form, answers):
    """Submit forms until this one opens, and return the number of answers that were given."""
    count = 0
    for _ in range(MAX_FORMS):
        given = {name: answers[name] for name in list_fields(workspace, USER) if name in answers}
        count += len(given)
        assert not (await submit(workspace, USER, **given)).errors, read_page(workspace, USER)
        if get_form(workspace) == form:
            return count
    pytest.fail(read_page(workspace, USER))


def rename_members(workspace, committee):
    answers = {}
    for name in ("members.voters", "members.voteless"):
        field = list_fields(workspace, USER)[name]
        text = field["element"].get("initial_value", "")
        for old, new in committee.renamed.items():
            if old in text:
                text = text.replace(old, new)
                answers[name] = text
    return answers


def choose_answer(field, question, labels):
    wanted = {
        "person": "by email",
        "partner-ccg": "Health Board",
        "partner-council": "Council",
    }  # Slack has another Pugh.
    wanted["organisation"] = "Clusters" if "Cluster Lead" in question else "None"
    wanted["lead"] = list(labels.values())[-1 if "Clusters" in question else 0]
    return next(choice for choice, label in labels.items() if wanted[field.partition(".")[0]] in label)


async def set_up(workspace, model, committee):
    """Take a committee as far as its approval, and return the number of answers apart from its ticks."""
    await workspace.slack.command(USER, GENERAL, "/quorate setup")
    count = await answer_until(workspace, "setup.rules", {"source": model, "name": committee.name, **committee.details})
    await open_rule(workspace, "members")
    count += await answer_until(workspace, "setup.rules", rename_members(workspace, committee))
    rows = [f"{role}\t{name}\t{'olwen@example.org' if name == OUTSIDER else ''}" for role, name in committee.people]
    count += await answer_until(workspace, "setup.list", {"roster": "\n".join(["Role\tName\tEmail", *rows])})
    await tick(workspace, USER, **committee.ticks)
    count += await answer_list(workspace, USER, choose_answer)
    count += await answer_until(workspace, "setup.review", {})
    members = {name for role, name in committee.people if role != "Authorised signatory"} - {"Vacant"}
    assert f"{len(members)} members, 1 vacancy" in read_page(workspace, USER)
    await send_for_activation(workspace, USER)
    await workspace.answer(make_id(CHAIR), "Approve the rules", "setup.activate")
    await workspace.told(USER, "approved the rules")
    return count


async def start_meeting(workspace):
    chair = Console(workspace.slack, make_id(CHAIR), GENERAL)
    day = (workspace.demo.clock.now() + timedelta(days=21)).date().isoformat()
    await workspace.slack.command(chair.user, GENERAL, "/quorate meeting new")
    await chair.submit(date=day, time="14:00", place="Town hall", matters="\n".join(ITEMS.values()))
    await workspace.move(to=f"{day}T14:00:00+00:00")
    await chair.start(chair=CHAIR)
    await chair.open_business()
    return chair


async def hold_vote(workspace, chair, committee, last_vote):
    """Those in Slack vote for themselves, and the Chair records the other member's hand. Return the result."""
    motion = f"That the {ITEMS[last_vote].lower()} be funded."
    await chair.go_to(ITEMS[last_vote])
    assert "have voted" in await chair.put(motion, amount="6000"), chair.text
    await workspace.move(seconds=0, settle=True)
    *_, card = filter(is_card, workspace.slack.messages(GENERAL, chair.user))
    for choice, names in committee.votes.items():
        for name in names:
            await workspace.slack.press(make_id(name), GENERAL, card["ts"], f"vote.{choice}")
    await chair.open()
    await chair.press("console.hands")
    assert OUTSIDER in await chair.choose("most", last_vote)
    if "To be confirmed" in await chair.submit():  # The hand that she recorded releases money.
        await workspace.answer(make_id("Beth Cole"), "Confirm", "entry.confirm")
    return await chair.open()


@pytest.mark.parametrize("model", ["pcpg", *in_long_tier(["cluster", "pmg"])])
async def test_a_health_model_takes_its_own_people_and_counts_a_close_vote(tmp_path, monkeypatch, model):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0.0)
    committee = COMMITTEES[model]
    async with open_workspace(sqlite_url(tmp_path), story=False, with_email=True) as workspace:
        add_accounts(workspace, committee)
        assert await set_up(workspace, model, committee) <= MAX_ANSWERS
        chair = await start_meeting(workspace)
        for last_vote, (result, figures) in committee.results.items():
            page = await hold_vote(workspace, chair, committee, last_vote)
            assert result in page, page
            assert figures in page, page
            await chair.next_item()
