"""A secretary whose body has no file of its rules answers ten questions, and the body votes by what is written."""

from __future__ import annotations

from tests.stories.body_set_up import GENERAL, send_for_activation, shown, workspace

__all__ = ["workspace"]

ROSTER = "Chair,Carys Llewellyn\nTreasurer,Huw Bevan\nTrustee 1,Anita Desai\nTrustee 2,Siân Maddocks\nsecretariat,U0SECRETARY"


async def test_a_body_without_a_file_answers_ten_questions_and_decides_by_them(workspace):
    slack, user = workspace.slack, "U0SECRETARY"
    slack.stage.world.join(slack.stage.world.channels[GENERAL], slack.stage.world.app.bot_user)
    await slack.command(user, GENERAL, "/quorate setup")
    first = {"source": "questions", "name": "Village Hall", "key": "hall", "channel": GENERAL, "language": "en"}
    assert (await slack.submit(user, first)).result == "update"
    name, seen = shown(workspace, user)
    assert name == "setup.questions"
    assert "How many must be there for a quorum?" in seen
    assert "Village Hall" in seen

    members = "Chair\nTreasurer\nTrustee x2\nClerk (no vote)"
    answers = {"asked.members": members, "asked.quorum": "3", "asked.money": "two-thirds", "asked.money_from": "500"}
    wrong = await slack.submit(user, {**answers, "asked.chair": "Carys", "asked.quorum": "5"})
    assert wrong.errors == {
        "asked.chair": "“Carys” is not among the members. Write the post as it stands there, such as “Chair”.",
        "asked.quorum": "A quorum is from 1 to 4: so many members have a vote.",
    }
    assert (await slack.submit(user, {**answers, "asked.chair": "Chair, Treasurer"})).result == "update"
    assert shown(workspace, user)[0] == "setup.people"
    assert "Trustee 2" in shown(workspace, user)[1]

    await slack.submit(user, {"roster": ROSTER})
    while shown(workspace, user)[0] != "setup.review":
        assert (await slack.submit(user, {})).result == "update"
    await send_for_activation(workspace, user)
    await workspace.answer("U0LEAD", "asks you to check and approve it", "setup.activate")
    await workspace.told(user, "has approved what you sent: Village Hall")
    await slack.command("U0DENTAL", GENERAL, "/quorate clauses")
    read = shown(workspace, "U0DENTAL")[1]
    assert "3 members are a quorum." in read
    assert "Spending of £500 or more" in read
