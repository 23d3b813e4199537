"""Someone who takes part by email gets one welcome, and a signatory sees the links to papers."""

import pytest

from bot.delivery import mail_server, outbox
from bot.services.bodies.appointments import welcome_members
from bot.services.decisions.signature import Sign, sign
from tests.support.outside.post_room import NIA, open_post_room, text_of
from tests.support.services.meetings.proxy_world import write
from tests.support.services.world import PEOPLE, SEATS, SIGNATORY


@pytest.fixture
async def room(tmp_path, monkeypatch):
    monkeypatch.setattr(outbox, "CHANNEL_PACE_SECONDS", 0)
    monkeypatch.setattr(mail_server, "WINDOW_SECONDS", 0)
    async with open_post_room(tmp_path) as room:
        yield room


@pytest.mark.parametrize("is_known", [False, True])
async def test_joining_a_new_committee_sends_one_email(room, is_known):
    await room.move_outside(NIA)
    if is_known:
        await room.welcome()
    await write(room.world, lambda tx: welcome_members(tx, body := tx.body(room.world.body), tx.terms(body.terms)))
    (text,) = map(text_of, await room.deliver() + await room.deliver(hours=1))
    assert "Your role:" in text
    assert "Declare your interests" in text
    assert ("a code to sign in" in text) != is_known


@pytest.mark.parametrize("confidential", ["", "Staffing"])
@pytest.mark.parametrize("by_email", [False, True])
async def test_a_request_to_sign_has_the_links_to_papers(room, by_email, confidential):
    if by_email:
        await room.move_outside(SIGNATORY)
    decision = await room.world.opened(papers="Roofer https://example.org/quote", confidential=confidential)
    await room.world.votes(decision, SEATS[:9])
    await room.world.close(decision)
    emails = await room.deliver()
    notification = text_of(emails[-1]) if by_email else room.slack.list_texts(SIGNATORY)[-1]
    assert ("Roofer" in notification) != bool(confidential)
    if not by_email:
        assert "https://example.org/quote" in (await room.open_messages(SIGNATORY))[-1]


async def test_a_decline_keeps_the_papers_and_urges_no_new_vote(room):
    decision = await room.world.opened(papers="https://example.org/quote")
    await room.world.votes(decision, SEATS[:9])
    await room.world.close(decision)
    await room.deliver()
    await room.world.do(sign, Sign, SIGNATORY, decision=decision, signed=False, reason="Is there a second quote?")
    await room.deliver(minutes=1)
    assert "https://example.org/quote" in room.slack.list_contents(SIGNATORY)[-1]
    (notice,) = [text for text in room.slack.list_contents(PEOPLE["lead"]) if "The signatory can still sign." in text]
    assert "Start a new vote" in notice
    assert "primary" not in notice
