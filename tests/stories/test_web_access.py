"""A member changes his address, moves from email to Slack and back, and his officers look after his browsers."""

import re
from datetime import timedelta

import pytest

from bot.demo.simulator.workspace.world import Person
from tests.stories.acts import HOME, MESSAGES, OPEN, Step, play
from tests.support.databases import sqlite_url
from tests.support.outside.phone import HUW, Phone
from tests.support.outside.seating import MEMBER, NIA, NIA_EMAIL, name_deputy
from tests.support.simulated import add_account, change_account
from tests.support.stories.workspace import CHANNEL, open_workspace, shown, text_of

NEW, LAST, ACCOUNT = "huw@bevan.example", "huw@retired.example", "U0HUW"
CHAIR, SECRETARY = "U0LEAD", "U0SECRETARY"
LONG_CODE = re.compile(r"\w{4}-\w{4}-\w{4}")


@pytest.fixture
async def demo(tmp_path):
    async with open_workspace(sqlite_url(tmp_path), with_email=True) as workspace:
        yield workspace


async def open_sign_in_settings(phone: Phone):
    await phone.open()
    await phone.press("Settings / Gosodiadau")
    return await phone.press([button for button in phone.page.buttons if button.label == "Open"][-1])


async def test_rule_12_and_13_a_member_changes_address_joins_slack_and_leaves_it(demo, visit, tmp_path):
    window, phone = await visit(SECRETARY), Phone(demo)
    await change_own_address(demo, phone)
    await move_to_slack(demo, phone)
    await use_the_page_from_slack(demo, tmp_path)

    change_account(demo.slack.world, ACCOUNT, kind="deactivated")
    secretary, chair = (demo.slack.world.people[user].real_name for user in (SECRETARY, CHAIR))
    steps = [
        Step(who=secretary, at=MESSAGES, on=("take part by email",), taps="address.change", fills={"email": LAST}),
        Step(who=chair, at=MESSAGES, on=(LAST,), taps="address.agree", sees=("has been made",)),
    ]
    await play(window, steps)
    await demo.said("Huw Bevan now takes part from a new email address")
    await demo.emailed(LAST, "Quorate now writes to Huw Bevan at this address")
    assert "Huw Bevan" in (await phone.sign_in(email=LAST)).text
    steps = [
        Step(who=secretary, types="/quorate members", on=("Members",), taps="access.people", shows=(LAST,), keeps=True),
        Step(who=secretary, at=OPEN, taps="attaching.start", sure=True, shows=("minutes attached",), keeps=True),
        Step(who=secretary, at=OPEN, taps="attaching.stop", shows=("don’t attach them",), keeps=True),
        Step(who=secretary, at=OPEN, taps="browser.end-all", shows=("signed out of every browser",)),
    ]
    await play(window, steps)
    assert "Send code" in (await phone.open()).text


async def test_officers_check_the_address_of_a_deputy(demo, visit):
    await name_deputy(demo, NIA, NIA_EMAIL)
    await demo.told(MEMBER, "An officer must confirm the email address of Nia Puw")
    secretary = demo.slack.world.people[SECRETARY].real_name
    steps = [
        Step(who=secretary, at=HOME, taps="address.review", shows=(NIA_EMAIL,), keeps=True),
        Step(who=secretary, at=OPEN, taps="address.refuse", shows=("can’t take part in confidential business",)),
        Step(who=secretary, at=MESSAGES, on=("did not confirm",), taps="address.confirm", sees=("can now read",)),
    ]
    await play(await visit(SECRETARY), steps)
    await demo.emailed(NIA_EMAIL, "confirmed your email address")


async def change_own_address(demo, phone: Phone) -> None:
    await phone.sign_in()
    await demo.emailed(HUW, "A new browser signed in")
    await demo.advance(timedelta(minutes=16))
    for is_fresh in (False, True):
        await open_sign_in_settings(phone)
        await phone.press("Change email address")
        page = await phone.press("Continue", {"New email address": NEW})
        assert ("has not changed yet" in page.text) is is_fresh
        if not is_fresh:
            await phone.type_code(await phone.ask_code())
    await phone.press("Sign out")
    await phone.sign_in(email=NEW)
    await demo.said("Huw Bevan has changed their own email address")
    notice = text_of(await demo.emailed(HUW, "no longer signs in"))
    assert NEW not in notice
    assert "/me/" not in notice


async def move_to_slack(demo, phone: Phone) -> None:
    add_account(demo.slack.world, Person(id=ACCOUNT, name="huw", real_name="Huw Bevan"))
    demo.slack.world.join(demo.slack.world.channels[CHANNEL], ACCOUNT)
    await open_sign_in_settings(phone)
    code = LONG_CODE.search((await phone.press("Move to Slack")).text)[0]
    await demo.slack.command(ACCOUNT, CHANNEL, f"/quorate link {code.lower()}")
    await demo.shown_privately(ACCOUNT, "You now take part from this Slack account")
    await demo.said(f"Huw Bevan now takes part in Slack instead of by email, as <@{ACCOUNT}>")
    await demo.emailed(NEW, "no longer signs in")
    assert "Send code" in (await phone.open()).text
    await demo.tap(ACCOUNT, "vote.for")
    await demo.card_says("6 of 12 have voted")
    assert "Dental" in str(await demo.slack.home(ACCOUNT))


async def use_the_page_from_slack(demo, folder) -> None:
    phones, codes = [Phone(demo), Phone(demo)], []
    for phone in phones:
        await demo.slack.command(ACCOUNT, CHANNEL, "/quorate web")
        answer = [message for message in demo.slack.messages(CHANNEL, ACCOUNT) if message["ephemeral"]][-1]
        codes.append(LONG_CODE.search(shown(answer))[0])
        assert phone.home in answer["text"]
        page = await phone.open()
        form = [("press", "slack-code"), ("code", codes[-1])]
        assert "Huw Bevan" in (await phone.request("POST", page.actions[-1], form)).text
    stored = b"".join(file.read_bytes() for file in folder.glob("*.db*"))
    assert b"Huw Bevan" in stored
    assert not any(text.encode() in stored for code in codes for text in (code, code.replace("-", "")))

    page = await open_sign_in_settings(phones[0])
    await phones[0].press(
        next(button for button in page.buttons if button.attributes.get("aria-label", "").startswith("Sign out:"))
    )
    assert ["Send code" in (await phone.open()).text for phone in phones] == [False, True]
    await demo.answer(ACCOUNT, "A new browser signed in", "browser.disown")
    await demo.told(SECRETARY, f"<@{ACCOUNT}> says that someone else signed in")
    assert "Send code" in (await phones[0].open()).text
