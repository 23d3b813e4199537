"""Security rules 1 to 6: links carry no authority, and a browser is let in only by a code."""

import asyncio
import re
from base64 import urlsafe_b64decode
from datetime import timedelta
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest
from structlog.testing import capture_logs

from bot.demo import app as demo_command
from bot.services.decisions.casting_vote import decline_casting_vote, give_casting_vote
from bot.services.web.sign_in import AskForCode, ask_for_code
from bot.web.portal.presses import StaleSignInError, WebContext
from storage.facts import Act
from tests.support.outside.pages import act_of, count_rows, demo, find_huw, frozen, phone, run, sign_in_as, vote
from tests.support.outside.phone import HUW, Phone, list_codes
from tests.support.storage.raw import execute
from tests.support.stories.workspace import open_prepared_workspace, text_of

__all__ = ["demo", "frozen", "phone"]
WRONG = "That code didn’t work."
SIGNED_IN = "Signed in as Huw Bevan"
TICK = timedelta(microseconds=1)


async def test_rule_1_following_a_link_records_nothing_and_shows_only_the_sign_in(demo, phone):
    message = (await phone.press("For")).url
    paths = [message, *(phone.home + path for path in ("", "help", f"decision/{demo.demo.opened}", "meeting/X"))]
    before, stranger = count_rows(demo), Phone(demo)
    texts = {(await stranger.request("GET", path)).text for path in paths}
    for path in paths:
        for browser in (stranger, phone):
            await browser.request("HEAD", path)
            await browser.request("GET", f"{path}?press=4.0&email={HUW}")
    (text,) = texts
    assert text.startswith("Sign in – Quorate")
    assert "Rhydfelin" not in text
    assert not stranger.cookies
    assert count_rows(demo) == before
    assert len(list_codes(demo)) == 1


async def test_rule_2_an_unknown_address_gets_the_same_answer_and_neither_waits_for_the_mail_server(demo, monkeypatch):
    mailbox, released, sent = type(demo.demo.mailbox), asyncio.Event(), []
    send = mailbox.send

    async def send_slowly(self, letter, *, first=False):
        if first:
            sent.append(letter["To"])
            await released.wait()
        await send(self, letter, first=first)

    monkeypatch.setattr(mailbox, "send", send_slowly)
    pages = []
    for email in ("nobody@dental.example", HUW.upper()):
        phone = Phone(demo)
        await phone.open()
        pages.append((await phone.press("Send code", {"Email address": email}), phone.cookies.keys()))
    assert [(page.status, page.html, names) for page, names in pages] == [(200, pages[0][0].html, pages[0][1])] * 2
    assert not list_codes(demo)
    released.set()
    await demo.until(lambda: list_codes(demo), "the code")
    assert sent == [HUW]


async def test_rule_3_a_code_works_once_and_only_in_the_browser_that_asked(demo, frozen):
    asking, other = Phone(demo), Phone(demo)
    for browser in (asking, other):
        await browser.open()
    code, _ = await asking.ask_code(), await other.ask_code()
    assert re.fullmatch(r"\d{8}", code)
    assert WRONG in (await other.type_code(code)).text
    copy = Phone(demo, cookies=dict(asking.cookies))
    copy.page = asking.page
    assert SIGNED_IN in (await asking.type_code(f" {code[:4]} {code[4:]} ")).text
    frozen.now += timedelta(seconds=10)
    assert WRONG in (await copy.type_code(code)).text


async def test_a_double_tap_on_sign_in_signs_one_browser_in(demo, frozen):
    phone = Phone(demo)
    await phone.open()
    code = await phone.ask_code()
    form, before = phone.page, dict(phone.cookies)
    await phone.type_code(code)
    frozen.now += timedelta(seconds=10) - TICK
    for cookies in (dict(phone.cookies), before):  # The first response arrived, or was lost.
        phone.cookies, phone.page = cookies, form
        assert SIGNED_IN in (await phone.type_code(code)).text
    assert count_rows(demo, "browsers") == {"browsers": 1}


async def test_rule_3_a_code_works_for_five_tries_and_ten_minutes(demo, frozen):
    for mistakes, later, works in (
        (4, timedelta(), True),
        (5, timedelta(), False),
        (0, timedelta(minutes=10) - TICK, True),
        (0, timedelta(minutes=10), False),
    ):
        phone = Phone(demo)
        await phone.open()
        code = await phone.ask_code()
        for _ in range(mistakes):
            assert WRONG in (await phone.type_code(f"{(int(code) + 1) % 10**8:08}")).text
        frozen.now += later
        assert (SIGNED_IN in (await phone.type_code(code)).text) is works, (mistakes, later)


async def test_rule_3_an_address_gets_ten_codes_a_day(demo, frozen):
    async def ask(number):
        command = AskForCode(act=act_of(demo), email=HUW, lookup=str(number), digest="")
        return await demo.demo.bot.store.run(ask_for_code, command) is not None

    assert [await ask(number) for number in range(11)] == [True] * 10 + [False]
    frozen.now += timedelta(days=1) - TICK
    assert not await ask(11)
    frozen.now += TICK
    assert await ask(12)


async def test_rule_4_a_code_or_cookie_is_stored_and_logged_nowhere(demo):
    phone = Phone(demo)
    with capture_logs() as logs:
        await phone.open()
        code = await phone.ask_code()
        secrets = [code, *phone.cookies.values()]
        await phone.type_code(code)
        await phone.press("For")
    secrets += filter(None, phone.cookies.values())
    letter = await demo.emailed(HUW, code)
    assert not re.search(r"\d", letter["Subject"])
    assert "://" not in text_of(letter)
    assert "href" not in letter.get_body(("html",)).get_content()
    bot = demo.demo.bot
    tables = [name for (name,) in execute(demo.demo.database, "SELECT name FROM sqlite_master WHERE type = 'table'")]
    stored = repr([execute(demo.demo.database, f"SELECT * FROM {table}") for table in tables])  # noqa: S608
    assert HUW in stored
    assert len(secrets) == 3
    for place in (stored, repr(logs), repr(await bot.metrics.page(bot.store, bot.clock))):
        assert not [secret for secret in secrets if re.search(rf"(?<![0-9a-f]){re.escape(secret)}(?![0-9a-f])", place)]


async def test_rule_5_the_cookie_is_long_new_each_time_and_kept_from_scripts_and_other_hosts(tmp_path, monkeypatch):
    build = demo_command.build_settings
    monkeypatch.setattr(
        demo_command, "build_settings", lambda **values: build(**values, quorate_url="https://q.example")
    )
    async with open_prepared_workspace(tmp_path, with_email=True) as demo:
        phone, name = Phone(demo, origin="https://q.example"), f"__Host-quorate-browser-{demo.slack.world.team_id}"
        await phone.sign_in(own=False)
        first, old = phone.set_cookies[name], Phone(demo, cookies=dict(phone.cookies))
        await phone.sign_in("?sign-in=en")
        second = phone.set_cookies[name]
        assert "Send code" in (await old.open()).text
    assert first.value != second.value
    assert (first["max-age"], second["max-age"]) == ("", str(365 * 24 * 3600))
    for cookie in (first, second):
        assert len(urlsafe_b64decode(cookie.value + "=")) * 8 == 256
        attributes = [cookie[name] for name in ("secure", "httponly", "samesite", "path", "domain")]
        assert attributes == [True, True, "Lax", "/", ""]


@pytest.mark.parametrize(
    ("own", "steps"),
    [
        (False, [timedelta(hours=12)]),
        (True, [timedelta(days=120)]),
        (True, [timedelta(days=119), timedelta(days=119), timedelta(days=119), timedelta(days=8)]),
    ],
    ids=["shared", "unused", "a year"],
)
async def test_rule_5_a_browser_is_signed_out_in_time(demo, frozen, own, steps):
    phone = Phone(demo)
    await phone.sign_in("help", own=own)
    for step in steps[:-1]:
        frozen.now += step
        assert SIGNED_IN in (await phone.open("help")).text
    frozen.now += steps[-1] - TICK
    just_before = await phone.request("HEAD", phone.home + "nothing")
    frozen.now += TICK
    assert just_before.status == 404
    assert "Send code" in (await phone.open("help")).text


@pytest.mark.parametrize(("answer", "stays"), [("Yes", True), ("No, ", False), (None, False)])
async def test_only_someone_who_says_that_the_device_is_their_own_stays_signed_in(demo, frozen, answer, stays):
    phone = Phone(demo)
    await phone.open("help")
    entries = {"Code": await phone.ask_code()} | ({"Is this your own device?": answer} if answer else {})
    assert SIGNED_IN in (await phone.press("Sign in", entries)).text
    frozen.now += timedelta(hours=12)
    assert (SIGNED_IN in (await phone.open("help")).text) is stays


async def test_signing_out_ends_the_browser_and_a_later_press_says_that_nothing_was_recorded(demo, phone):
    page, copy = phone.page, Phone(demo, cookies=dict(phone.cookies))
    assert "You’re signed out." in (await phone.press("Sign out")).text
    assert "Nothing was recorded, because you were signed out." in (await copy.press("For", page=page)).text
    assert count_rows(demo, "ballots") == {"ballots": 5}


async def test_rule_6_signing_needs_a_code_from_the_last_fifteen_minutes(demo, request):
    await vote(demo, ["U0PHARMACY", "U0OPTOMETRY", "U0AHP", "U0THIRDSECTOR", "U0MENTALHEALTH"])
    await demo.advance(timedelta(days=5, hours=9))
    await demo.told("U0SIGNATORY", "Signature needed")
    clock = request.getfixturevalue("frozen")
    phone = await sign_in_as(demo, "U0SIGNATORY", f"decision/{demo.demo.opened}")
    clock.now += timedelta(minutes=15)
    assert "Sign for £12,500?" in (await phone.press("Sign")).text
    assert "This needs a new code" in (await phone.press("Sign")).text
    assert count_rows(demo, "signatures") == {"signatures": 0}
    await phone.type_code(await phone.ask_code("u0signatory@example.org"))
    clock.now += timedelta(minutes=15) - TICK
    await phone.press("Sign")
    await phone.press("Cancel")
    assert count_rows(demo, "signatures") == {"signatures": 0}
    await phone.press("Sign")
    assert "You signed" in (await phone.press("Sign")).text
    assert count_rows(demo, "signatures") == {"signatures": 1}


@pytest.mark.parametrize("service", [give_casting_vote, decline_casting_vote])
async def test_rule_6_a_casting_vote_never_reaches_the_store_without_a_fresh_code(service):
    store = AsyncMock()
    command = SimpleNamespace(act=Act(team="T", person="X"))
    with pytest.raises(StaleSignInError):
        await WebContext(store, None).run(service, command)
    store.run.assert_not_called()
    await WebContext(store, None, is_fresh=True).run(service, command)
    store.run.assert_called_once()


async def test_an_ordinary_vote_needs_no_fresh_code(demo, frozen, phone):
    frozen.now += timedelta(days=1)
    assert "You voted For." in (await phone.press("For")).text
    huw = await find_huw(demo)
    assert await run(demo, lambda tx: tx.address_of(huw).proven_at) is not None
