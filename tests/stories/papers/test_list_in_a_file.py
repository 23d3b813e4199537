"""A body's people come from a file that is handed in with the form."""

from types import SimpleNamespace

from bot.text import words
from bot.views.bodies.setup import people
from tests.stories.papers.helpers.list_in_a_file import workbook
from tests.support.imports.ticks import tick
from tests.support.simulated import hand_in
from tests.support.stories.body_set_up import GENERAL, send_for_activation, set_up, shown, workspace

__all__ = ["workspace"]


async def test_somebody_sets_up_a_body_from_a_workbook(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    await set_up(workspace)
    old = await slack.submit(user, {"file": [hand_in(slack, "people.xlsx", b"\xd0\xcf\x11\xe0" + bytes(100))]})
    assert "Save the workbook as .xlsx without a password" in old.errors["file"]
    none = await slack.submit(user, {"file": [hand_in(slack, "people.csv", bytes(range(4)) * 100)]})
    assert "This file is not UTF-8 text" in none.errors["file"]

    taken = {"roster": "lead, Huw Bevan", "file": [hand_in(slack, "people.xlsx", workbook())]}
    assert (await slack.submit(user, taken)).result == "update"
    await tick(workspace, user, attends=["secretar"])
    name, seen = shown(workspace, user)
    assert name == "setup.list"
    assert "Carys Llewellyn, since 1 Apr" in seen, "the file takes the place of what was pasted"
    assert (await slack.submit(user, {})).result == "update"
    assert shown(workspace, user)[0] == "setup.officers"


def test_where_slack_hands_out_no_files_none_is_asked_for():
    draft = SimpleNamespace(id="D1", body=None, listed=None)
    brief = SimpleNamespace(draft=draft, terms=None)
    assert "file_input" in str(people(brief, words()))
    assert "file_input" not in str(people(brief, words(), reads_files=False))


async def test_people_without_slack_are_named_at_each_step_and_survive_going_back(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    everyone = "Taking part by email: Ann Zed (ann@example.org) and Bob Yew (bob@example.org)"
    await set_up(workspace)
    rows = "Role,Name,Email\nlead,Carys Llewellyn,\ndental,Ann Zed,ann@example.org\nsignatory,Bob Yew,bob@example.org"
    await slack.submit(user, {"roster": rows})
    await tick(workspace, user, attends=["signatory"])
    assert "Taking part by email: Ann Zed (ann@example.org)" in shown(workspace, user)[1]
    await slack.submit(user)
    for step in ("officers", "days"):
        assert shown(workspace, user)[0] == f"setup.{step}"
        await slack.submit(user, {})
    await slack.press_view(user, "setup.to.people")
    for step in ("people", "officers", "days"):
        assert shown(workspace, user)[0] == f"setup.{step}"
        await slack.submit(user, {})
    assert everyone in shown(workspace, user)[1]
    await send_for_activation(workspace, user)
    assert everyone in (await workspace.told("U0LEAD", "Approve the rules for Blaenau Cluster"))["text"]
    await workspace.answer("U0LEAD", "Approve the rules for Blaenau Cluster", "setup.activate")
    members = (await slack.command("U0LEAD", GENERAL, "/quorate members")).as_json()["text"]
    assert "Ann Zed" in members
    assert "Bob Yew" in members
