"""Minutes go by e-mail to those whom the terms name: one letter each, recorded once the mail server has taken it."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest
from slack_sdk.web.async_client import AsyncWebClient

from bot.delivery import mailing
from bot.delivery.mail_server import LATE_AFTER, MailServer
from bot.delivery.outbox import Delivery
from bot.runtime.clock import Clock
from bot.services.bodies.languages import ChannelLanguage, SetChannelLanguage, set_channel_language
from bot.services.briefs.meeting_lists import named_meeting
from bot.services.minutes.copies import LETTER, SEND
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.messages import render
from bot.views.minutes import minutes
from storage.facts.around_meetings import MinutesCopy
from tests.services.minutes.helpers.letters import carried, sent
from tests.support.services.meeting_world import look
from tests.support.services.minutes.copying import closed, copies, copying
from tests.support.services.minutes.smtp_server import HANG_UP, open_post_box
from tests.support.services.world import OTHER, SECRETARY

DIRECTOR = "finance@council.example"


@pytest.fixture
async def box():
    async with open_post_box() as opened:
        yield opened


async def state(world, meeting):
    (one,) = [one for one in (await copying(world, meeting)).recipients if not one.person]
    return one.way, one.going


async def test_a_copy_is_recorded_when_the_mail_server_has_taken_it(either, box):
    meeting = await sent(either)
    assert await state(either, meeting) == (None, True)
    assert await carried(either, box.url) == 1
    assert await state(either, meeting) == ("email", False)
    (kept,) = await either.look(lambda tx: tx.all(MinutesCopy, meeting=meeting))
    assert kept.copied_by == SECRETARY
    assert await carried(either, box.url) == 0
    assert len(box.letters) == 1


async def test_the_outbox_hands_letters_to_the_mail_server_and_not_to_slack(world, box):
    meeting = await sent(world)
    delivery = Delivery(world.store, AsyncWebClient(base_url="http://127.0.0.1:9/"), Clock(by=lambda: world.now))
    delivery.mail.server = MailServer(box.url, "minutes@council.example")
    (letter,) = [one for one in await world.store.claim(50, world.now, 30) if one.kind == LETTER]
    await delivery._deliver(letter, asyncio.get_running_loop().time() + 15)
    assert box.sent_to == [(DIRECTOR,)]
    assert await state(world, meeting) == ("email", False)


async def test_a_letter_names_its_reader_alone_and_speaks_both_languages(world, box):
    await sent(world)
    await carried(world, box.url)
    (letter,) = box.letters
    assert box.sent_to == [(DIRECTOR,)]
    assert (letter["To"], letter["Cc"], letter["Bcc"]) == (DIRECTOR, None, None)
    text = letter.get_body(("plain",)).get_content()
    assert text.index("The decisions of") < text.index("Mae penderfyniadau")
    assert "clause 4.5" in text
    assert [one.get_filename() for one in letter.iter_attachments()] == [
        "pmg-2026-12-10-note-of-decisions.pdf",
        "pmg-2026-12-10-nodyn-o-benderfyniadau.pdf",
    ]
    assert all(one.get_content().startswith(b"%PDF") for one in letter.iter_attachments())
    assert (await world.events()).count("mail:paper:issued") == 2


@pytest.mark.parametrize("language", [ChannelLanguage.WELSH, ChannelLanguage.BOTH])
async def test_where_the_body_reads_welsh_the_letter_begins_in_it(world, box, language):
    await sent(world)
    await world.do(set_channel_language, SetChannelLanguage, SECRETARY, body=world.body, language=language)
    await carried(world, box.url)
    (letter,) = box.letters
    assert letter["Subject"] == (
        "Penderfyniadau PMG, dydd Iau 10 Rhagfyr 2026 / Decisions of PMG, Thursday 10 December 2026"
    )
    text = letter.get_body(("plain",)).get_content()
    assert text.index("Mae penderfyniadau") < text.index("The decisions of")
    assert next(letter.iter_attachments()).get_filename() == "pmg-2026-12-10-nodyn-o-benderfyniadau.pdf"


async def test_a_letter_refused_for_good_is_told_to_the_secretariat_with_the_reason(either, box):
    meeting = await sent(either)
    box.answers = ["550 5.1.1 No such mailbox here"]
    await carried(either, box.url)
    assert await state(either, meeting) == (None, False)
    (told,) = await either.parcels("copies-refused")
    assert told["to"] == SECRETARY
    message = render("copies-refused", await look(either, meeting, SECRETARY), told["data"], (words("en"),))
    assert "Director of Finance (finance@council.example): the address doesn’t exist" in message.text
    assert "No such mailbox here" in message.text
    either.now += timedelta(days=1)
    assert await carried(either, box.url) == 0


async def test_sent_on_again_after_a_refusal_it_goes_out_again(world, box):
    meeting = await sent(world)
    box.answers = ["552 5.2.2 Mailbox full"]
    await carried(world, box.url)
    await copies(world, meeting, (await copying(world, meeting)).missing[0].key, way=SEND)
    await carried(world, box.url)
    assert await state(world, meeting) == ("email", False)


async def test_a_letter_refused_for_now_is_tried_again_later(world, box):
    meeting = await sent(world)
    box.answers = ["451 4.7.1 Try again later"]
    await carried(world, box.url)
    assert await state(world, meeting) == (None, True)
    assert await carried(world, box.url) == 0
    world.now += timedelta(minutes=1)
    assert await carried(world, box.url) == 1
    assert await state(world, meeting) == ("email", False)
    assert await world.parcels("copies-refused") == []


async def test_after_an_answer_that_was_lost_the_same_letter_goes_again_under_the_same_id(world, box):
    meeting = await sent(world)
    box.answers = [HANG_UP]
    await carried(world, box.url)
    assert await state(world, meeting) == (None, True)
    world.now += timedelta(minutes=1)
    await carried(world, box.url)
    first, second = box.letters
    assert first["Message-ID"] == second["Message-ID"]
    assert len(await world.look(lambda tx: tx.all(MinutesCopy, meeting=meeting))) == 1


@pytest.mark.parametrize(("more", "told"), [(-timedelta(seconds=1), 0), (timedelta(0), 1)])
async def test_where_no_mail_server_takes_it_for_15_minutes_the_secretariat_hears_of_it(world, more, told):
    await sent(world)
    began = world.now
    await carried(world, "")
    world.now = began + LATE_AFTER + more
    await carried(world, "")
    assert len(await world.parcels("copies-refused")) == told


async def test_what_was_copied_by_hand_meanwhile_is_not_sent(world, box):
    meeting = await sent(world)
    await copies(world, meeting, (await copying(world, meeting)).missing[0].key, way="hand")
    await carried(world, box.url)
    assert box.letters == []


async def test_of_people_in_slack_no_address_is_known(world):
    meeting = await closed(world, **{"authorised-officers": (OTHER,)})
    answer = await copies(world, meeting, OTHER, way=SEND)
    assert answer.errors["recipients"].code == "copy-address-unknown"
    assert await world.parcels(LETTER) == []


@pytest.mark.parametrize(("mails", "first"), [(True, "send"), (False, "email")])
async def test_the_form_offers_to_send_them_only_where_quorate_can(world, mails, first):
    meeting = await closed(world)
    about = await world.ask(named_meeting, MeetingQuery, SECRETARY, meeting=meeting, reader=SECRETARY)
    form = minutes.copying(about, words("en"), mails=mails)
    (way,) = [block["element"] for block in form["blocks"] if block.get("element", {}).get("type") == "radio_buttons"]
    assert way["initial_option"]["value"] == way["options"][0]["value"] == first


async def refusal(world, meeting):
    (told,) = await world.parcels("copies-refused")
    return render("copies-refused", await look(world, meeting, SECRETARY), told["data"], (words("en"),)).text


async def test_a_rejected_login_is_quoted_once_and_the_copy_goes_after_the_repair(world, box):
    meeting = await sent(world)
    box.mechanisms = ("LOGIN", "PLAIN")
    box.replies["AUTH"] = "550 5.7.30 Basic authentication is not supported for Client Submission"
    url = box.url.replace("//", "//clerk:hunter2@")
    await carried(world, url)
    world.now += timedelta(days=10)
    await carried(world, url)
    assert sum(event.endswith(":copy-refused") for event in await world.events()) == 1
    text = await refusal(world, meeting)
    assert "the mail server rejected Quorate’s login (“550 5.7.30 Basic authentication is not supported" in text
    assert "Tell your Quorate administrator" in text
    assert "change an address" not in text
    assert "you don’t need to send the copies again" in text
    box.mechanisms = ()
    world.now += timedelta(minutes=5)
    await carried(world, box.url)
    assert await state(world, meeting) == ("email", False)


@pytest.mark.parametrize(
    ("command", "reply", "reason", "advice"),
    [
        ("RCPT", "552 5.2.2 Mailbox full", "the mailbox is full", "/quorate outside"),
        ("RCPT", "550 No such user", "the address doesn’t exist", "/quorate outside"),
        ("RCPT", "550 5.1.0 Sender address rejected", "take email from Quorate", "administrator"),
        ("DATA", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception", "take email from Quorate", "administrator"),
        ("DATA", "550 Message looks like spam", "rejected the email", "administrator"),
        ("MAIL", "550 5.7.60 Client may not send as this sender", "take email from Quorate", "administrator"),
        ("RCPT", "550 relay not permitted", "won’t send to that domain", "administrator"),
    ],
)
async def test_only_the_answer_to_the_recipient_blames_the_recipient(world, box, *, command, reply, reason, advice):
    meeting = await sent(world)
    box.replies[command], box.answers = reply, [reply] if command == "RCPT" else []
    await carried(world, box.url)
    text = await refusal(world, meeting)
    assert f"{reason} (“{reply}”)" in text
    assert advice in text


@pytest.mark.parametrize("fault", ["busy", pytest.param("unexpected", marks=pytest.mark.provokes("letter not drawn"))])
async def test_any_error_that_lasts_is_reported_with_its_cause(world, box, monkeypatch, fault):
    async def fail(_server, _letter):
        raise UnicodeError("hunter2")

    meeting = await sent(world)
    box.replies["MAIL"] = "432 4.3.2 Concurrent connections limit exceeded"
    if fault == "unexpected":
        monkeypatch.setattr(MailServer, "send", fail)
    await carried(world, box.url)
    world.now += LATE_AFTER
    await carried(world, box.url)
    text = await refusal(world, meeting)
    assert ("Concurrent connections" if fault == "busy" else "(“UnicodeError”)") in text


@pytest.mark.parametrize(
    ("stored", "sent_to"),
    [
        ("pat.o’brien@example.org", "pat.o'brien@example.org"),
        ("nia@tŷ.example", "nia@xn--t-foa.example"),
        ("siân.rees@example.org", None),
        ("dot..end@example.org", None),
    ],
)
async def test_an_address_from_an_earlier_release_is_used_or_named_as_the_cause(
    world, box, monkeypatch, stored, sent_to
):
    meeting, read = await sent(world), mailing.letter_owed
    monkeypatch.setattr(mailing, "letter_owed", lambda tx, query: replace(read(tx, query), email=stored))
    await carried(world, box.url)
    assert box.sent_to == ([(sent_to,)] if sent_to else [])
    if not sent_to:
        text = await refusal(world, meeting)
        assert "the address isn’t valid" in text
        assert "/quorate outside" in text
