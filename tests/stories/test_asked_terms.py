"""A secretary whose body has no file of its rules answers ten questions, and the body votes by what is written."""

from __future__ import annotations

from tests.stories.body_set_up import GENERAL, send_for_activation, shown, workspace
from tests.stories.forms import submit_pages

__all__ = ["workspace"]

ROSTER = "Chair,Carys Llewellyn\nTreasurer,Huw Bevan\nTrustee 1,Anita Desai\nTrustee 2,Siân Maddocks\nsecretariat,U0SECRETARY"


async def test_a_body_without_a_file_answers_ten_questions_and_decides_by_them(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    slack.stage.world.join(slack.stage.world.channels[GENERAL], slack.stage.world.app.bot_user)
    await slack.command(user, GENERAL, "/quorate setup")
    first = {"source": "questions", "name": "Village Hall", "key": "hall"}
    assert (await slack.submit(user, first)).result == "update"
    name, seen = shown(workspace, user)
    assert name == "setup.questions"
    assert "What is the quorum?" in seen
    assert "Step 2 of 6" in seen
    assert "asked.name" not in seen

    members = "Chair\nTreasurer\nTrustee x2\nClerk (no vote)"
    answers = {"asked.members": members, "asked.quorum": "3", "asked.money": "two-thirds", "asked.money_from": "500"}
    wrong = await slack.submit(user, {**answers, "asked.chair": "Carys", "asked.quorum": "5"})
    assert wrong.errors == {
        "asked.chair": "Enter a role from your list, such as “Chair”. “Carys” is not on it.",
        "asked.quorum": "Choose a quorum from 1 to 4, the number of voting members.",
    }
    assert (await submit_pages(workspace, user, {**answers, "asked.chair": "Chair, Treasurer"})).result == "update"
    assert shown(workspace, user)[0] == "setup.people"
    assert "Trustee 2" in shown(workspace, user)[1]

    await slack.submit(user, {"roster": ROSTER})
    while shown(workspace, user)[0] != "setup.review":
        assert (await slack.submit(user, {})).result == "update"
    await slack.press_view(user, "setup.to.questions")
    assert (await submit_pages(workspace, user, {"asked.tie": "lost"})).result == "update"
    while shown(workspace, user)[0] != "setup.review":
        assert (await slack.submit(user, {})).result == "update"
    await send_for_activation(workspace, user)
    request = (await workspace.told("U0LEAD", "Approve the rules for Village Hall"))["text"]
    assert "Quorum for decisions: 3 of 4 members\n" in request, "changing one answer keeps the others"
    assert "Tied vote: The motion falls. No casting vote.\n" in request
    assert "Notice of meetings: 7 clear days (default)" in request
    await workspace.answer("U0LEAD", "Approve the rules for", "setup.activate")
    await workspace.told(user, "approved the rules for Village Hall")
    await slack.command("U0DENTAL", GENERAL, "/quorate clauses")
    read = shown(workspace, "U0DENTAL")[1]
    assert "The quorum is 3 members." in read
    assert "Spending of £500 or more" in read
