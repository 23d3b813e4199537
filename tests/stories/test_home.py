"""Home through Slack's API: each button opens its task, and the pages behind Admin."""

from datetime import datetime, timedelta

import pytest

from bot.services.duties.home import JUST_VOTED
from tests.clauses.cluster.held import NINE
from tests.stories.deciding.talks import opens
from tests.stories.helpers.home import press_row
from tests.support.simulated import list_dms
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown
from tests.support.views.reading import buttons, read

LEAD, SECRETARY, MEMBER, SIGNATORY = "U0LEAD", "U0SECRETARY", "U0DENTAL", "U0SIGNATORY"


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path) as opened:
        yield opened


def home_blocks(workspace, user):
    """Return Home as it was last published, without opening it again."""
    return workspace.slack.stage.modals.homes[user].blocks


def window(workspace, user):
    return "\n".join(read(workspace.slack.view(user)["blocks"]))


async def choose(workspace, user, block, command, *, home):
    """Press a button, or choose it from its block's menu. Return the title of the page that opens, and close that."""
    slack, action = workspace.slack, command["action_id"]
    if command["type"] == "option":
        await slack.press_view(user, "menu", f"{action}|{command['value']}", block_id=block["block_id"], home=home)
    else:
        await slack.press_view(user, action, block_id=block["block_id"], home=home)
    view = slack.view(user)
    assert view["callback_id"] not in {"page.admin", "page.incident"}, command
    assert "fault" not in str(view), command
    await slack.close(user)
    return view["title"]


@pytest.mark.parametrize(
    ("task", "action"),
    [("First declaration", "interest.nothing"), ("Declare any interests for", "meeting.nothing-to-declare")],
)
async def test_nothing_to_declare_takes_one_tap_on_home(workspace, task, action):
    if action != "interest.nothing":
        await workspace.move(to="2026-12-14T09:00:00+00:00")
    assert task in str(await workspace.slack.home(MEMBER))
    await workspace.slack.press_view(MEMBER, action, home=True)
    await workspace.until(lambda: task not in str(home_blocks(workspace, MEMBER)), "Home without the task")
    assert workspace.slack.view(MEMBER) is None


async def test_a_member_proposes_a_vote_from_home(workspace):
    await workspace.slack.home(MEMBER)
    await workspace.slack.press_view(MEMBER, "decision.new", home=True)
    await workspace.slack.press_view(MEMBER, "decision.open")
    assert workspace.slack.view(MEMBER)["callback_id"] == "decision.propose"


async def test_admin_leads_to_each_of_its_pages_and_is_only_for_officers(workspace):
    slack = workspace.slack
    await slack.home(LEAD)
    await slack.press_view(LEAD, "home.admin", home=True)
    admin = slack.view(LEAD)["blocks"]
    assert read(admin) == [
        "Members and officers", "Terms of reference", "Budgets", "Reports", "Publishing", "Import and erase",
    ]  # fmt: skip
    titles = []
    for index, command in ((row, choice) for row in range(6) for choice in buttons([admin[row]])):
        titles.append(await choose(workspace, LEAD, slack.view(LEAD)["blocks"][index], command, home=False))
        if slack.view(LEAD) is None:  # The page took the place of Admin.
            await slack.press_view(LEAD, "home.admin", home=True)
    assert len(set(titles)) == len(titles) == 12
    assert "Admin" not in titles
    await slack.command(MEMBER, slack.dm_channel(MEMBER), "/quorate admin")
    assert window(workspace, MEMBER) == "Admin is for a committee’s Chair and secretary."


async def test_a_ruling_is_given_from_its_row_and_the_open_task_shows_the_outcome(workspace):
    await workspace.tap(MEMBER, "conflict.declare")
    await workspace.fill_in(MEMBER, kind="financial", nature="My practice would rent the room out.")
    await press_row(workspace, LEAD, "Rule on Huw Bevan’s interest")
    before = window(workspace, LEAD)
    assert "My practice would rent the room out." in before
    await workspace.slack.press_view(LEAD, "conflict.rule.speak")
    await workspace.until(lambda: window(workspace, LEAD) != before, "the outcome")
    assert "speak" in window(workspace, LEAD)
    await workspace.until(lambda: "Rule on" not in str(home_blocks(workspace, LEAD)), "Home without the task")


async def test_a_vote_is_cast_from_the_list_and_moves_to_open_votes(workspace):
    slack = workspace.slack
    await slack.home(MEMBER)
    await slack.command(MEMBER, slack.dm_channel(MEMBER), "/quorate duties")
    await workspace.answer(MEMBER, "Your tasks", "task.open")
    await slack.press_view(MEMBER, "vote.for")
    await workspace.until(lambda: "vote.for" not in str(slack.view(MEMBER)), "the task without its buttons")
    lines = read((await slack.home(MEMBER))["blocks"])
    assert lines[lines.index("Open votes") + 3] == "6 of 12 have voted, including you"


async def test_the_secretary_reminds_the_signatory_once_and_they_sign_from_the_reminder(workspace):
    slack = workspace.slack
    for user in (f"U0{name}" for name in NINE):
        await workspace.tap(user, "vote.for")
    closes = next(at for moment, at in (await workspace.moments()).items() if moment.endswith(":close"))
    for days in (0, 10):
        await workspace.move(
            to=(datetime.fromisoformat(closes) + timedelta(days=days, minutes=1)).isoformat(), settle=True
        )
    for _ in range(2):
        await press_row(workspace, SECRETARY, "Alun Griffiths: signature")
        assert window(workspace, SECRETARY).startswith("Reminder sent to Alun Griffiths.")
        await slack.close(SECRETARY)
    await workspace.move(seconds=1, settle=True)
    assert sum("sent this reminder" in shown(message) for message in list_dms(slack, SIGNATORY)) == 1
    await workspace.answer(SIGNATORY, "sent this reminder", "task.open")
    await slack.press_view(SIGNATORY, "signature.sign")
    await workspace.until(lambda: "signature.sign" not in str(slack.view(SIGNATORY)), "the signed request")
    assert "signature" not in "\n".join(read((await slack.home(SECRETARY))["blocks"]))


async def test_after_downtime_a_held_request_and_its_reminder_are_one_message(workspace):
    async def count_requests(at):
        world = workspace.slack.world
        world.offset = at.timestamp() - world.clock()
        await workspace.move(to=at.isoformat(), settle=True)
        return sum("Flu posters" in message["text"] for message in list_dms(workspace.slack, MEMBER))

    await workspace.move(to="2026-12-01T22:00:00+00:00", settle=True)
    await workspace.slack.command(LEAD, "C0CLUSTER", "/quorate open")
    form = {"title": "Flu posters", "text": "That we print them.", "date": "2026-12-04", "time": "17:00"}
    assert not (await workspace.fill_in(LEAD, **form)).errors
    assert await count_requests(datetime.fromisoformat("2026-12-01T23:00:00+00:00")) == 0
    assert await count_requests(datetime.fromisoformat("2026-12-03T17:30:00+00:00")) == 1


async def test_a_second_tap_cannot_vote_on_the_next_proposal(workspace):
    slack = workspace.slack
    await opens(workspace, CHANNEL)
    await slack.home(MEMBER)
    await slack.press_view(MEMBER, "vote.for", home=True)
    await workspace.told(MEMBER, "Vote recorded")
    blocks = (await slack.home(MEMBER))["blocks"]
    assert "vote.for" not in str(blocks)
    assert "Vote" in [button["text"]["text"] for button in buttons(blocks)]
    await workspace.advance(JUST_VOTED)
    assert "vote.for" in str((await slack.home(MEMBER))["blocks"])


async def test_show_all_lists_homes_tasks_first_and_the_later_ones_apart(workspace):
    home = read((await workspace.slack.home(LEAD))["blocks"])
    await workspace.slack.command(LEAD, workspace.slack.dm_channel(LEAD), "/quorate todo")
    blocks = (await workspace.told(LEAD, "Your tasks"))["blocks"]
    later = next(place for place, block in enumerate(blocks) if read([block]) == ["Coming up"])
    assert home[0] == f"To do ({later - 1})"
    assert blocks[later + 1]["accessory"]


async def test_the_agenda_says_when_its_papers_are_due(workspace):
    await workspace.slack.home(SECRETARY)
    await workspace.slack.press_view(SECRETARY, "agenda.edit", home=True)
    assert "Papers are due by Fri 11 Dec." in window(workspace, SECRETARY)


async def test_ratify_says_when_nothing_is_waiting(workspace):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate ratify")
    await workspace.shown_privately(LEAD, "No ratification is waiting for you to record.")


async def test_a_refused_vote_gives_its_reason_where_it_was_tapped(workspace):
    await workspace.tap(SIGNATORY, "vote.for")
    refusal = shown(await workspace.shown_privately(SIGNATORY, "Your vote was not recorded."))
    assert "(Quorate’s reading of clause 2.2)" in refusal


async def test_an_open_home_follows_a_vote_on_the_card_and_an_unopened_one_is_left_alone(workspace):
    assert "vote.for" in str(await workspace.slack.home(MEMBER))
    for user in ("U0AHP", MEMBER):
        await workspace.tap(user, "vote.for")
    await workspace.until(lambda: "including you" in str(home_blocks(workspace, MEMBER)), "Home with the vote")
    assert "U0AHP" not in workspace.slack.stage.modals.homes


async def test_home_tells_a_barred_member_why_they_cannot_vote(workspace):
    reason = "You can’t vote, because of an interest."
    await workspace.tap(MEMBER, "conflict.declare")
    await workspace.fill_in(MEMBER, kind="financial", nature="My practice would rent the room out.")
    await press_row(workspace, LEAD, "Rule on Huw Bevan’s interest")
    await workspace.slack.press_view(LEAD, "conflict.rule.withdraw")
    assert reason in read((await workspace.slack.home(MEMBER))["blocks"])
    assert reason not in read((await workspace.slack.home(LEAD))["blocks"])
