"""Private answers, forms and messages, where Slack does something that is easy to overlook."""

import pytest

from bot.demo.simulator.workspace import triggers
from bot.demo.simulator.workspace.world import Channel
from tests.support.stories.acting import card_of, opens_another
from tests.support.stories.workspace import CHANNEL

MEMBER, COLLEAGUE, ELSEWHERE = "U0GP", "U0PHARMACY", "C0ELSEWHERE"


def list_private(demo, channel=CHANNEL):
    return [message for message in demo.slack.messages(channel, MEMBER) if message["ephemeral"]]


async def test_a_member_chooses_a_proposal_and_votes_in_a_private_channel_without_quorate(demo):
    demo.day = next(at for name, at in (await demo.moments()).items() if name.endswith(":close"))[:10]
    await opens_another(demo)
    await card_of(demo, "A second clinic")
    members = dict.fromkeys((MEMBER, COLLEAGUE))
    demo.slack.world.channels[ELSEWHERE] = Channel(id=ELSEWHERE, name="elsewhere", private=True, members=members)
    await demo.slack.command(MEMBER, ELSEWHERE, "/quorate vote")
    [choices] = list_private(demo, ELSEWHERE)
    await demo.slack.press(MEMBER, ELSEWHERE, choices["ts"], demo.slack.actions(choices)[0])
    buttons = list_private(demo, ELSEWHERE)[-1]
    await demo.slack.press(MEMBER, ELSEWHERE, buttons["ts"], "vote.for")
    assert (await demo.shown_privately(MEMBER, "You voted For", ELSEWHERE))["ts"] == buttons["ts"]
    assert demo.slack.messages(ELSEWHERE, COLLEAGUE) == []


async def test_a_receipt_sent_by_response_url_does_not_replace_the_card(demo):
    demo.slack.weather.add(method="chat.postEphemeral", kind="error", code="not_in_channel")
    await demo.tap(MEMBER, "vote.for")
    await demo.shown_privately(MEMBER, "You voted For")
    assert "vote.for" in demo.slack.actions(demo.card())
    assert "You voted" not in str(demo.slack.messages(CHANNEL, COLLEAGUE))


async def test_change_vote_on_a_message_that_others_can_read_leaves_it_alone(demo):
    await demo.tap(MEMBER, "vote.for")
    receipt = await demo.shown_privately(MEMBER, "You voted For")
    world = demo.slack.world
    public = world.post(world.channels[CHANNEL], world.app.bot_user, "For everyone", blocks=receipt["blocks"])
    await demo.slack.press(MEMBER, CHANNEL, public.ts, "vote.change")
    assert (public.text, public.blocks) == ("For everyone", receipt["blocks"])
    assert "vote.against" in demo.slack.actions(list_private(demo)[-1])


@pytest.mark.parametrize(("limit", "value"), [("REPLY_SECONDS", -1), ("REPLY_USES", 0)])
async def test_if_the_response_url_is_expired_or_used_up_the_answer_is_a_new_message(demo, monkeypatch, limit, value):
    await demo.tap(MEMBER, "vote.for")
    receipt = await demo.shown_privately(MEMBER, "You voted For")
    monkeypatch.setattr(triggers, limit, value)
    await demo.slack.press(MEMBER, CHANNEL, receipt["ts"], "vote.change")
    assert ["vote.against" in demo.slack.actions(message) for message in list_private(demo)] == [False, True]


async def test_slackbot_cannot_be_a_deputy(demo):
    await demo.slack.command(MEMBER, CHANNEL, "/quorate deputy")
    assert "person" in (await demo.fill_in(MEMBER, person="USLACKBOT")).errors


async def test_quorate_does_not_answer_a_file_that_it_shared(demo, monkeypatch):
    answered = []

    async def answer(_context, tap):
        answered.append(tap.act.person)

    monkeypatch.setattr("bot.handlers.votes.voting.answer_direct_message", answer)
    world = demo.slack.world
    world.post(world.direct_message(MEMBER), world.app.bot_user, "The minutes", files=[{"id": "F0MINUTES"}])
    await demo.slack.say(MEMBER, demo.slack.dm_channel(MEMBER), "Thank you")
    await demo.slack.settled()
    assert answered == [MEMBER]
