"""Use the page "Your rules" as a secretary would."""

from tests.support.stories.body_set_up import send_for_activation
from tests.support.stories.forms import read_page, read_store
from tests.support.stories.workspace import CHANNEL

USER, CHAIR = "U0SECRETARY", "U0LEAD"


def get_form(workspace, user=USER):
    return workspace.slack.view(user)["callback_id"]


async def open_rule(workspace, topic, user=USER):
    blocks = workspace.slack.view(user)["blocks"]
    row = next(block for block in blocks if block.get("accessory", {}).get("value", "").partition(":")[2] == topic)
    await workspace.slack.press_view(user, "rules.change", block_id=row["block_id"])


async def save_rule(workspace, topic, answers, user=USER):
    return await workspace.slack.submit(user, {f"{topic}.{name}": value for name, value in answers.items()})


async def change_rule(workspace, topic, **answers):
    await open_rule(workspace, topic)
    outcome = await save_rule(workspace, topic, answers)
    assert not outcome.errors, outcome.errors


async def send_change(workspace, **dates):
    """Leave the page, send the change, and return the text of the review."""
    assert not (await workspace.slack.submit(USER, {"agreed": "Minute 4", **dates})).errors
    review = read_page(workspace, USER)
    await send_for_activation(workspace, USER)
    return review


async def approve_change(workspace, **dates):
    await send_change(workspace, **dates)
    await workspace.answer(CHAIR, "Approve the new rules", "setup.activate")
    await workspace.told(USER, "approved the rules")


def read_terms(workspace, channel=CHANNEL):
    return read_store(workspace, lambda tx: tx.terms(tx.body_in_channel(channel).terms))


async def read_draft(workspace):
    (draft,) = await read_store(workspace, lambda tx: tx.drafts())
    return draft
