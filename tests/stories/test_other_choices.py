"""Another body is chosen in an open form, and other choices with it: what the form shows as chosen is what is sent."""

from tests.support.stories.body_set_up import GENERAL, workspace

__all__ = ["workspace"]
SECRETARY = "U0SECRETARY"


def field(workspace, name):
    return next(b for b in workspace.slack.view(SECRETARY)["blocks"] if b.get("block_id", "").partition("~")[0] == name)


async def choose(workspace, body):
    offered = field(workspace, "body")["element"]["options"]
    value = next(one["value"] for one in offered if one["text"]["text"] == body)
    await workspace.slack.press_view(SECRETARY, "call.body", value)


async def test_the_first_kind_of_meeting_is_chosen_in_each_body(workspace):
    await workspace.slack.command(SECRETARY, GENERAL, "/quorate meeting new")
    await choose(workspace, "Rhydfelin Pan Cluster Planning Group")
    assert field(workspace, "kind")["element"]["initial_option"]["value"] == "ordinary"
    await workspace.slack.press_view(SECRETARY, "call.kind", "additional")
    before = field(workspace, "kind")
    await choose(workspace, "Partnership Management Group")
    after = field(workspace, "kind")
    assert [form["element"]["initial_option"]["value"] for form in (before, after)] == ["additional", "ordinary"]
    outcome = await workspace.slack.submit(SECRETARY, {"date": "2020-01-06", "time": "10:00"})
    assert set(outcome.errors) == {"date"}, "only what is wrong is asked for"
