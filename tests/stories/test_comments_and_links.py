"""Comments reach exactly those whom the form named, and results and requests link to the card."""

import json
import re
from unittest.mock import patch

from slack_sdk.web.async_client import AsyncWebClient

from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from storage.facts import Act
from tests.stories.helpers.one_status import (
    CLINIC,
    SECOND,
    YET_TO_VOTE,
    add_budget,
    carry,
    read_messages,
    start_meeting,
)
from tests.support.databases import sqlite_url
from tests.support.outside.phone import Phone
from tests.support.simulated import list_dms
from tests.support.stories.console import Console
from tests.support.stories.one_status import LEAD, SIGNATORY, Story, with_story
from tests.support.stories.workspace import CHANNEL, is_card, open_workspace, shown

GP, NURSE, PHARMACIST = "U0GP", "U0NURSING", "U0PHARMACY"
WORDS = "Is there parking for 30 people?"


def find_card(story: Story, ref: str) -> dict:
    return next(
        message for message in story.slack.messages(CHANNEL, LEAD) if is_card(message) and ref in shown(message)
    )


def list_replies(story: Story, ref: str) -> list[str]:
    messages = story.slack.world.channels[CHANNEL].messages
    replies = (messages[ts] for ts in messages[find_card(story, ref)["ts"]].replies)
    return [json.dumps([reply.text, reply.blocks], ensure_ascii=False) for reply in replies]


def read_channel(story: Story) -> str:
    return json.dumps([(entry.text, entry.blocks) for entry in story.slack.world.channels[CHANNEL].messages.values()])


def list_links(message: dict) -> list[str]:
    return re.findall(r"<([^<|]+)\|View the card and its thread>", json.dumps(message["blocks"]))


def build_link(story: Story, ref: str) -> str:
    """Slack's reference for chat.getPermalink gives this form for a thread."""
    ts = find_card(story, ref)["ts"]
    return f"{story.slack.url}/archives/{CHANNEL}/p{ts.replace('.', '')}?thread_ts={ts}&amp;cid={CHANNEL}"


async def open_details(story: Story, person: str, ref: str) -> Console:
    await story.steps.close_all(person)
    await story.do(story.slack.press(person, CHANNEL, find_card(story, ref)["ts"], "decision.needed"))
    return Console(story.slack, person, CHANNEL)


async def open_form(story: Story, person: str, ref: str) -> Console:
    screen = await open_details(story, person, ref)
    await story.do(screen.press("comment.add"))
    return screen


async def open_vote(story: Story) -> None:
    vote = await story.type(LEAD, "/quorate open")
    await story.do(vote.submit(title="Rota", text="Agree the rota.", date=story.get_day(5), time="17:00"))


@with_story
async def test_a_comment_from_a_receipt_goes_in_the_thread_without_the_vote(story):
    await story.press(PHARMACIST, "vote.against", CLINIC, CHANNEL)
    await story.press(PHARMACIST, "comment.add")
    form = Console(story.slack, PHARMACIST, CHANNEL)
    assert [block["type"] for block in form.view["blocks"]].count("input") == 1
    assert "anyone in the committee’s channel" in form.text
    await story.do(form.submit(words=WORDS))

    (reply,) = list_replies(story, CLINIC)
    assert "Is there parking" in reply
    assert "against" not in reply.lower()
    assert "1 comment" in shown(find_card(story, CLINIC))
    assert "Is there parking" in (await open_details(story, GP, CLINIC)).text
    assert "Is there parking" in read_messages(story, LEAD)  # The Lead proposed it.
    assert "Is there parking" not in read_messages(story, GP)

    await story.do((await open_form(story, PHARMACIST, CLINIC)).submit(words="And a bus stop?"))
    assert len(list_replies(story, CLINIC)) == 2
    await story.wait(days=6)
    assert "2 comments" in shown(find_card(story, CLINIC))
    assert "And a bus stop?" in await story.read_result(CLINIC)


@with_story
async def test_views_for_the_chair_stay_out_of_the_thread(story):
    form = await story.type(PHARMACIST, f"/quorate views {CLINIC}")
    await story.do(form.submit(words="A quiet word."))
    assert "A quiet word." in read_messages(story, LEAD)
    assert "A quiet word." not in read_channel(story)
    assert "comment" not in shown(find_card(story, CLINIC))


@with_story
async def test_a_comment_is_posted_once_when_slack_accepts_it_but_does_not_answer(story):
    form, post = await open_form(story, GP, CLINIC), AsyncWebClient.chat_postMessage

    async def post_and_lose_answer(client, **arguments):
        await post(client, **arguments)
        raise ConnectionResetError

    with patch.object(AsyncWebClient, "chat_postMessage", post_and_lose_answer):
        await story.do(form.submit(words=WORDS))
    await story.wait(minutes=1)
    assert len(list_replies(story, CLINIC)) == 1


@with_story
async def test_requests_and_the_result_link_to_the_card(story):
    await add_budget(story)
    await open_vote(story)
    await story.wait(hours=20)
    request = next(message for message in list_dms(story.slack, GP) if SECOND in shown(message))
    assert list_links(request) == [build_link(story, SECOND)]
    assert "archives" not in request["text"]

    await carry(story, CLINIC, YET_TO_VOTE)
    result = [message for message in story.slack.messages(CHANNEL, LEAD) if CLINIC in shown(message)][-1]
    assert list_links(result) == [build_link(story, CLINIC)]


async def ask_signatory(story: Story, *, is_private: bool, is_in_channel: bool) -> list[str]:
    channel = story.slack.world.channels[CHANNEL]
    channel.private = is_private
    channel.members.pop(SIGNATORY, None)
    if is_in_channel:
        channel.members[SIGNATORY] = channel.members[LEAD]
    await carry(story, CLINIC, YET_TO_VOTE)
    (request,) = (entry for entry in list_dms(story.slack, SIGNATORY) if "signature.sign" in story.slack.actions(entry))
    return list_links(request)


@with_story
async def test_a_signatory_outside_a_private_channel_gets_no_link(story):
    assert await ask_signatory(story, is_private=True, is_in_channel=False) == []


@with_story
async def test_a_signatory_in_a_private_channel_gets_the_link(story):
    assert await ask_signatory(story, is_private=True, is_in_channel=True) == [build_link(story, CLINIC)]


@with_story
async def test_a_signatory_outside_a_public_channel_gets_the_link(story):
    assert await ask_signatory(story, is_private=False, is_in_channel=False) == [build_link(story, CLINIC)]


@with_story
async def test_requests_follow_a_card_that_is_posted_again(story):
    await open_vote(story)
    await story.wait(hours=20)
    before, world = build_link(story, SECOND), story.slack.world
    world.delete(world.channels[CHANNEL], world.channels[CHANNEL].messages[find_card(story, SECOND)["ts"]])
    await story.press(NURSE, "vote.for", SECOND)
    request = next(message for message in list_dms(story.slack, GP) if SECOND in shown(message))
    assert list_links(request) == [build_link(story, SECOND)] != [before]


@with_story
async def test_a_comment_leaves_the_channel_when_its_item_is_made_confidential(story):
    chair = await start_meeting(story, "cluster", LEAD, CHANNEL)
    await chair.go_to("Flu clinics")
    await story.do(chair.put("That we hold flu clinics.", "vote"))
    ref = story.steps.database.execute("SELECT ref FROM decisions WHERE channel = 'meeting'").fetchone()[0]
    await story.do((await open_form(story, GP, ref)).submit(words=WORDS))
    assert "Is there parking" in read_channel(story)

    team, item = story.steps.database.execute("SELECT team, item FROM tableddecisions").fetchone()
    command = KeepConfidential(act=Act(team=team, person=LEAD, request="confidential"), item=item, reason="Staffing")
    await story.do(story.steps.context.store.run(keep_confidential, command))
    assert "Is there parking" not in read_channel(story)
    assert "Is there parking" in (await open_details(story, NURSE, ref)).text


async def test_a_member_by_email_comments_and_reads_comments_on_the_page(tmp_path):
    async with open_workspace(sqlite_url(tmp_path), with_email=True) as workspace:
        await workspace.tap(GP, "decision.needed")
        await Console(workspace.slack, GP, CHANNEL).fill_in("comment.add", words=WORDS)
        phone, page = Phone(workspace), f"decision/{workspace.demo.opened}"
        assert "1 comment" in (await phone.sign_in(page)).text
        await phone.press("For")
        await phone.press("Comment")
        assert "Comment posted" in (await phone.press("Send comment", {"Your comment": "The bus stops there."})).text
        await phone.open(page)
        details = await phone.press("Details")
        assert WORDS in details.text
        assert "The bus stops there." in details.text
        assert "/archives/" not in details.html
        card = workspace.slack.world.channels[CHANNEL].messages[workspace.card()["ts"]]
        await workspace.until(lambda: len(card.replies) == 2, "both comments in the thread")


@with_story
async def test_links_cost_no_call_for_each_request(story):
    before = len(story.slack.ledger.entries)
    await open_vote(story)
    calls = list(story.slack.ledger.entries)[before:]
    requests = [
        message for person in (GP, NURSE) for message in list_dms(story.slack, person) if SECOND in shown(message)
    ]
    assert [list_links(request) for request in requests] == [[build_link(story, SECOND)]] * 2
    assert {call.method for call in calls if not call.method.startswith("views.")} <= {
        "chat.postMessage",
        "chat.postEphemeral",
    }
