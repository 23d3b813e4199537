"""Help by role, the words that people try as commands, and typing in the Messages tab."""

import re

import pytest

from bot.views.components.help import GROUPS, UNLISTED
from tests.stories.acts import Step, play
from tests.support.stories.text_window import expect
from tests.support.stories.workspace import CHANNEL, shown

MEMBER, CHAIR = "U0DENTAL", "U0LEAD"


async def type_command(demo, user, command):
    await demo.slack.command(user, CHANNEL, f"/quorate {command}")
    return demo.slack.messages(CHANNEL, user)[-1]


async def test_help_depends_on_the_role(demo):
    for user, count in (("U0ALTERNATE2", 1), ("U0FINANCE", 6), (MEMBER, 6), (CHAIR, 9), ("U0SECRETARY", 9)):
        assert (await type_command(demo, user, ""))["text"].count("/quorate") == count, user


async def list_commands(demo, user, channel=CHANNEL, command="help all"):
    await demo.slack.command(user, channel, f"/quorate {command}")
    return set(re.findall(r"`/quorate (\S+)`", str(demo.slack.messages(channel, user)[-1]["blocks"])))


@pytest.mark.parametrize(
    ("user", "listed", "left_out"),
    [
        ("U0ALTERNATE2", "setup decisions members", "away declare budgets minutes web new"),
        ("U0SIGNATORY", "budgets declare minutes", "away new attendance votes practice"),
        (MEMBER, "vote new away attendance web", "erase move letterhead admin run urgent open record ratify dates"),
        ("U0SECRETARY", "erase move record ratify dates extraordinary invite", "urgent extend withdraw votes"),
        (CHAIR, "erase open urgent extend withdraw ratify reschedule", "record"),
    ],
)
async def test_the_full_list_has_only_what_its_reader_can_use(demo, user, listed, left_out):
    commands = await list_commands(demo, user)
    assert set(listed.split()) <= commands
    assert set(left_out.split()) & commands == set()
    for command in sorted(commands - {"move"}):  # The committee is already in this channel.
        before = len(demo.slack.messages(CHANNEL, user))
        await demo.slack.command(user, CHANNEL, f"/quorate {command}")
        view = demo.slack.view(user)
        answer = str(view or demo.slack.messages(CHANNEL, user)[before:])
        assert not re.search("page.refusal|page.not-found|Nothing was recorded|Only a committee’s", answer), command
        if view:
            await demo.slack.close(user)


async def test_every_listed_command_is_shown_to_someone(demo):
    shown_to_officers = await list_commands(demo, CHAIR) | await list_commands(demo, "U0SECRETARY")
    assert shown_to_officers == {verb for verbs in GROUPS.values() for verb in verbs} - UNLISTED


async def test_help_follows_the_readers_role_in_the_channels_committee(demo):
    """The cluster's Chair is an ordinary member of the planning group."""
    assert "run" not in await list_commands(demo, CHAIR, "C0PCPG", "help")
    await demo.slack.press(CHAIR, "C0PCPG", demo.slack.messages("C0PCPG", CHAIR)[-1]["ts"], "home.help")
    assert "erase" not in str(demo.slack.view(CHAIR)["blocks"])
    assert "erase" in await list_commands(demo, CHAIR, demo.slack.dm_channel(CHAIR))


async def test_help_leaves_out_what_the_rules_do_not_allow(demo):
    """The partners decide only at meetings."""
    commands = await list_commands(demo, "U0SECRETARY", "C0PMG")
    assert commands & {"run", "open", "urgent", "extend", "ratify"} == {"run"}


async def test_a_member_is_told_that_they_can_propose_but_not_move_the_committee(demo):
    assert "/quorate new: Propose a decision" in (await type_command(demo, MEMBER, "help all"))["text"]
    assert "Only a committee’s Chair" in (await type_command(demo, MEMBER, "move"))["text"]


async def test_the_buttons_of_help_work(demo):
    message = await type_command(demo, MEMBER, "awy")
    await demo.slack.press(MEMBER, CHANNEL, message["ts"], "open-home")
    await demo.slack.press(MEMBER, CHANNEL, message["ts"], "decision.chosen")
    assert demo.slack.view(MEMBER)["title"] == "I’m away"
    await demo.slack.close(MEMBER)
    await demo.slack.press(MEMBER, CHANNEL, message["ts"], "home.help")
    assert "/quorate budgets" in str(demo.slack.view(MEMBER)["blocks"])


async def test_words_that_people_try_open_the_right_screen(demo):
    titles = {
        "nominate": "Name your deputy",
        "status": "Vote details",
        "quorum": "Vote details",
        "poll": "Start a vote",
        "chair's action": "Chair’s action",
        "Chair’s action": "Chair’s action",
        "chairs action Replace the fridge": "New decision",
    }
    for command, title in (titles | {"extraordinary": "Call a meeting", "new": "New decision"}).items():
        await type_command(demo, CHAIR, command)
        assert demo.slack.view(CHAIR)["title"] == title, command
        await demo.slack.close(CHAIR)


async def test_spending_is_another_word_for_budgets(demo):
    assert shown(await type_command(demo, CHAIR, "spending")) == shown(await type_command(demo, CHAIR, "budgets"))


async def test_without_an_open_vote_position_leads_to_the_form_for_views(demo):
    await demo.slack.command(CHAIR, "C0PCPG", "/quorate position")
    answer = demo.slack.messages("C0PCPG", CHAIR)[-1]
    assert "send your views" in shown(answer)
    await demo.slack.press(CHAIR, "C0PCPG", answer["ts"], "away.open")
    assert demo.slack.view(CHAIR)["title"] == "I’m away"


async def test_without_an_open_vote_quorum_shows_the_rules(demo):
    await demo.slack.command(CHAIR, "C0PCPG", "/quorate quorum")
    assert demo.slack.view(CHAIR)["title"] == "Terms of reference"


@pytest.mark.parametrize(("text", "is_warned"), [("help", False), ("When is the meeting?", False), ("Agreed", True)])
async def test_the_messages_tab_answers_with_help(demo, text, is_warned):
    await demo.slack.say(MEMBER, demo.slack.dm_channel(MEMBER), text)
    answer = await demo.told(MEMBER, "What do you want to do?")
    assert ("No vote was recorded" in shown(answer)) is is_warned


@pytest.mark.parametrize("text", ["<@U0QUORATE> help", "<@U0QUORATE|quorate>", "What can you do, <@U0QUORATE>?"])
async def test_a_mention_is_answered_privately_with_help(demo, text):
    await demo.slack.say(MEMBER, CHANNEL, text)
    await demo.slack.settled()
    assert "What do you want to do?" in shown(demo.slack.messages(CHANNEL, MEMBER)[-1])
    assert "What do you want to do?" not in str(demo.slack.messages(CHANNEL, CHAIR))


async def test_a_mention_in_a_thread_is_answered_there(demo):
    parent = await demo.slack.say(CHAIR, CHANNEL, "Any questions?")
    await demo.slack.say(MEMBER, CHANNEL, "<@U0QUORATE> agreed", parent)
    await demo.slack.settled()
    answer = demo.slack.messages(CHANNEL, MEMBER)[-1]
    assert "No vote was recorded" in shown(answer)
    assert answer["thread_ts"] == parent


async def test_only_a_mention_that_a_person_wrote_is_answered(demo):
    world = demo.slack.world
    for extra, is_answered in (
        ({"text": f"<@{CHAIR}> help"}, False),
        ({"bot_id": "B0OTHER"}, False),
        ({"subtype": "channel_topic"}, False),
        ({"subtype": "file_share"}, True),
        ({"subtype": "thread_broadcast"}, True),
    ):
        before = len(demo.slack.messages(CHANNEL, MEMBER))
        event = {"user": MEMBER, "text": "<@U0QUORATE> help", "ts": world.ts(), **extra}
        world.announce(world.message_event(world.channels[CHANNEL], event))
        await demo.slack.settled()
        assert len(demo.slack.messages(CHANNEL, MEMBER)) - before == is_answered, extra


async def test_a_commands_word_in_the_messages_tab_gets_a_button_that_runs_it(demo):
    tab = demo.slack.dm_channel(MEMBER)
    for text, title in {"Away": "I’m away", "absennol": "I’m away", "rules?": "Terms of reference"}.items():
        await demo.slack.say(MEMBER, tab, text)
        await demo.slack.settled()
        await demo.slack.press(MEMBER, tab, demo.slack.messages(tab, MEMBER)[-1]["ts"], "decision.chosen")
        assert demo.slack.view(MEMBER)["title"] == title, text
        await demo.slack.close(MEMBER)
    for text, offered in {"cancel proxy": "/quorate acting", "help all": "/quorate budgets"}.items():
        await demo.slack.say(MEMBER, tab, text)
        await demo.slack.settled()
        assert offered in str(demo.slack.messages(tab, MEMBER)[-1]["blocks"]), text


async def test_each_short_command_opens_its_screen(visit):
    window, chair = await visit(CHAIR), "Carys Llewellyn"
    screens = {"away": "What will you miss?", "new": "Urgent vote", "admin": "Budgets", "status": "Yet to vote"}
    screens |= {"quorum": "Yet to vote", "extraordinary": "Earliest date"}
    screens |= {"urgent Replace the fridge": "Replace the fridge", "uninvite": "Invite a guest"}
    await play(window, [Step(who=chair, types=f"/quorate {verb}", shows=(text,)) for verb, text in screens.items()])
    await play(window, [Step(who=chair, types="/quorate ratify", sees=("No ratification is waiting",))])
    replies = {"coming": "marked as attending", "leaving the committee": "Nothing was recorded"}
    await play(window, [Step(who=chair, types=f"/quorate {verb}", sees=(text,)) for verb, text in replies.items()])
    await window.type("/quorate todo")
    await window.type("/quorate help")
    await window.tap(await window.sees("What do you want to do?"), "open-home")
    await expect(window.home).to_contain_text("Your committees")
