"""Each page has an address, a form goes on from page to page, and Back and Reload repeat nothing."""

import os
from dataclasses import replace
from datetime import datetime, timedelta
from pathlib import Path
from unittest.mock import AsyncMock

import pytest
from playwright.async_api import expect

from bot.handlers import ACTIONS
from bot.services.alternates.nominations import NominateAlternate, nominate_alternate
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.views.components.blocks import button
from bot.web.portal import presses, visit
from bot.web.portal.addresses import Address, name_step
from bot.web.portal.page import Control, KeptPages
from bot.web.portal.reading import Reader
from bot.web.slack_http import MAX_BYTES
from storage.database.failures import NotStoredError
from tests.support.browsers import TIMEOUT_SECONDS, browser
from tests.support.outside.pages import (
    act_of,
    count_rows,
    demo,
    find_decision,
    find_huw,
    frozen,
    phone,
    run,
    sign_in_as,
)
from tests.support.outside.phone import HUW, Phone, list_codes
from tests.support.storage.raw import execute
from tests.support.stories.meetings.console import at_start
from tests.support.stories.meetings.running import LEAD
from tests.support.stories.workspace import CHANNEL

__all__ = ["browser", "demo", "frozen", "phone"]
ASKED = "Dewiswch iaith / Choose a language"
RESTARTED = "This form has started again"
UNSENT_REQUESTS = "SELECT 1 FROM outbox WHERE kind = 'cover-requested' AND state = 'pending'"
CLOSED = "SELECT 1 FROM events WHERE type = 'clock:decision:closed'"
INTEREST = {"Type of interest": "Financial", "What is your": "I own the room."}


def list_labels(page, field):
    return [option.label for option in page.options(field)]


async def test_a_page_that_is_only_read_has_an_address_that_works_in_another_browser_and_is_current(demo, phone):
    vote, details = phone.page, await phone.press("Details")
    await phone.open()
    await phone.press("Open")
    log = await phone.press("Decisions")
    explained = await phone.press("Details")
    assert len({phone.home, vote.url, details.url, log.url, explained.url}) == 5
    assert (await phone.press("Close")).url == log.url
    tablet = Phone(demo)
    assert (await tablet.sign_in(explained.url)).text == explained.text
    await phone.press("For", page=vote)
    assert ["You voted For" in page.text for page in (details, await phone.open(details.url))] == [False, True]
    stranger = await sign_in_as(demo, "U0SENIORNURSE")
    invented = f"decision/0123456789/view/{details.url.rpartition('/')[2]}"
    answers = {((page := await stranger.open(path)).status, page.text) for path in (details.url, invented)}
    assert [status for status, _ in answers] == [404]


async def test_rule_1_an_address_that_names_a_button_which_acts_does_nothing(demo, phone, monkeypatch):
    decision = await find_decision(demo)
    step = name_step(Control("0.0", {}, button("conflict.declare", "", decision)), None)
    address = Address(f"decision/{decision}", (step,))
    assert "What is it about?" in (await phone.open(str(address))).text

    async def post_to_channel(context, _tap):
        await context.client.chat_postMessage(channel=CHANNEL, text="Sent by a link")

    async def cast_vote(context, tap):
        await ACTIONS["vote.for"](context, replace(tap, name="vote.for"))

    before = count_rows(demo, "events", "ballots", "inbox")
    for handler in (cast_vote, post_to_channel):
        monkeypatch.setitem(ACTIONS, "conflict.declare", handler)
        assert (await phone.open(str(address))).status == 404
    assert count_rows(demo, *before) == before
    assert "Sent by a link" not in str(demo.slack.messages(CHANNEL, LEAD))


@pytest.mark.parametrize("action", ["vote.for", "proxyvote.against", "vote.abstain"])
def test_a_vote_is_never_in_an_address(action):
    assert name_step(Control("0.0", {}, button(action, "", "0123456789")), None) == ""


async def test_a_form_asks_the_questions_that_each_answer_leads_to_and_can_be_changed(demo, phone):
    first = await phone.press("Deputy or proxy")
    assert not first.options("Who will cover")
    second = await phone.press("Continue")
    assert (second.options("What will you miss?"), second.options("Deputy")) == ([], [])
    third = await phone.press("Continue", {"Who will cover": "A proxy"})
    assert [button.label for button in third.buttons[2:-1]] == ["Change", "Change", "Ask proxy", "Cancel"]
    assert "Anita Desai" in str(list_labels(third, "Proxy"))
    await phone.press(third.buttons[3], {"Proxy": "Anita Desai"})
    assert [option.label for option in phone.page.options("Who") if "checked" in option.attributes] == ["A proxy"]
    await phone.press("Continue")
    assert count_rows(demo, "proxies") == {"proxies": 0}
    await phone.press("Ask proxy", {"How": "Against"})
    for page in (first, second, third):
        assert (await phone.open(page.url)).status == 200
    assert count_rows(demo, "proxies") == {"proxies": 1}


async def test_a_change_that_adds_a_question_is_shown_before_anything_is_recorded_even_after_an_error(demo, phone):
    await phone.press("Declare an interest")
    await phone.press("Continue")
    ticked = INTEREST | {"Register": "A", "What is your": "y" * 5000}
    assert "Use at most" in (await phone.press("Declare", ticked)).text
    assert "Not sent yet" in (await phone.press("Declare", INTEREST)).text
    assert "it was not sent" in (await phone.open(phone.page.url)).text
    assert count_rows(demo, "conflicts") == {"conflicts": 0}


async def test_a_form_that_was_open_before_forms_had_pages_can_still_be_updated_and_sent(demo, phone, monkeypatch):
    with monkeypatch.context() as earlier:
        earlier.setattr(presses, "ANSWERED", "unused")
        form = await phone.press("Declare an interest")
    about = form.options("What is it about?")[0].attributes["name"]
    update = replace(form.button("Declare"), attributes={"value": about})
    assert "What is it about?" in (await phone.press(update, {"What is it about?": "The register"}, form)).text
    await phone.press("Declare", INTEREST, form)
    assert count_rows(demo, "conflicts") == {"conflicts": 1}


async def test_a_kept_form_is_private_and_goes_when_its_reader_may_no_longer_open_it(demo, phone):
    await phone.open()
    await phone.press("I’m away")
    away = await phone.press("Continue")
    await phone.open(f"decision/{demo.demo.opened}")
    await phone.press("Declare an interest")
    await phone.press("Continue")
    refused = await phone.press("Declare", {"What is your": "I own the room."})
    again = await phone.open(refused.url)
    assert ["Nothing was saved" in page.text for page in (refused, again)] == [True, False]
    assert "I own the room." in again.text
    assert "I own" not in repr(execute(demo.demo.database, "SELECT * FROM inbox"))
    assert "I own" not in (await Phone(demo).sign_in(refused.url)).text

    huw, store, act = await find_huw(demo), demo.demo.bot.store, act_of(demo, "U0SECRETARY")
    cluster, pcpg = await run(demo, lambda tx: [tx.body_by_key(key).id for key in ("cluster", "pcpg")])
    assert (await phone.open(away.url)).options("Who will cover")
    await store.run(appoint, Appoint(act=act, body=pcpg, place="seat:team-leader", person=huw, agreed="Board"))
    changed = await phone.open(away.url)  # The form now starts by asking which committee.
    assert (len(changed.options("Committee")), changed.options("Who will cover")) == (2, [])
    await store.run(end_appointment, EndAppointment(act=act, body=cluster, place="seat:dental", agreed="Resigned"))
    assert "Wound-care" in away.text
    assert "Wound-care" not in (await phone.open(away.url)).text


async def test_the_answer_to_a_press_is_shown_even_if_it_cannot_be_kept(phone, monkeypatch):
    monkeypatch.setattr(KeptPages, "keep", AsyncMock(side_effect=NotStoredError))
    assert "What is it about?" in (await phone.press("Declare an interest")).text


async def test_a_list_of_deputies_has_no_member_in_it(demo, phone):
    cluster = await run(demo, lambda tx: tx.body_by_key("cluster").id)
    members = await run(
        demo, lambda tx: {p.name for p in tx.people(filter(None, tx.holders(cluster).values())).values()}
    )
    await phone.press("Deputy or proxy")
    await phone.press("Continue")
    lists = [list_labels(await phone.press("Continue"), "Deputy")]
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await at_start(demo)
    chair = await sign_in_as(demo, LEAD)
    await chair.press("Run meeting")
    await chair.press(next(item for item in chair.page.buttons if "eput" in item.label))
    lists.append(list_labels(chair.page, "Deputy"))
    assert "Huw Bevan" in members
    assert [(bool(names), members & set(names)) for names in lists] == [(True, set())] * 2


async def test_a_list_of_deputies_for_a_vote_leaves_out_someone_who_is_asked_by_another_member(demo, phone):
    async def list_deputies():
        await phone.open(f"decision/{demo.demo.opened}")
        for label in ("Deputy or proxy", "Continue", "Continue"):
            await phone.press(label)
        return list_labels(phone.page, "Deputy")

    before, decision, huw = await list_deputies(), await find_decision(demo), await find_huw(demo)
    asked = await run(demo, lambda tx: next(p for p in tx.everybody() if before[0].startswith(p.name)))
    for elector in await run(demo, lambda tx: tx.electorate(decision)):
        command = NominateAlternate(act=act_of(demo, elector.person), decision=decision, person=asked.id)
        if elector.person != huw:  # Those who have voted are refused.
            await demo.demo.bot.store.run(nominate_alternate, command)
    assert len(before) > 1
    assert await list_deputies() == before[1:]


async def ask_proxy(phone, meeting, name):
    await phone.open()
    await phone.press("I’m away")
    miss = next(label for label in list_labels(phone.page, "What will") if meeting in label)
    await phone.press("Continue", {"What will": miss})
    form = await phone.press("Continue", {"Who will cover": "A proxy"})
    return form, await phone.press("Ask proxy", {"Proxy": name})


async def test_asking_another_proxy_for_a_meeting_shows_the_new_request(demo, phone):
    await ask_proxy(phone, "17 Dec", "Carys Llewellyn")
    await demo.until(lambda: not execute(demo.demo.database, UNSENT_REQUESTS), "the request to be emailed")
    _, page = await ask_proxy(phone, "17 Dec", "Anita Desai")
    assert "Request sent to Anita Desai." in page.text
    assert page.button("Cancel request")


async def test_a_form_that_starts_again_says_so_and_chooses_no_subject(demo, phone):
    form, _ = await ask_proxy(phone, "11 Feb", "Anita Desai")
    again = await phone.open(form.url)
    assert [RESTARTED in page.text for page in (form, again)] == [False, True]
    assert {"checked", "selected"}.isdisjoint(name for item in again.options("What will") for name in item.attributes)
    assert "Nothing was saved. What will you miss? – Choose one" in (await phone.press("Continue")).text
    miss = next(label for label in list_labels(again, "What will") if "11 Feb" in label)
    await phone.press("Continue", {"What will": miss})
    last = await phone.press("Continue", {"Who will cover": "A proxy"})
    assert ("11 Feb" in last.text, "17 Dec" in last.text, bool(last.options("Proxy"))) == (True, False, True)


async def test_a_proposal_that_is_sent_twice_is_confirmed_twice_and_recorded_once(demo, phone):
    await phone.open()
    await phone.press("New decision")
    form, entries = await phone.press("Propose"), {"Title": "Leaflets", "Proposal": "Print them.", "Cost": "300"}
    first = await phone.press("Propose", entries)
    before = count_rows(demo, "events")
    second = await phone.press("Propose", entries, await phone.open(form.url))
    assert ["Proposal sent to" in page.text for page in (first, second)] == [True, True]
    assert count_rows(demo, "events") == before


async def test_a_committees_page_has_an_address_and_its_decisions_can_be_searched(phone):
    await phone.open()
    committee = await phone.press("Open")
    log = await phone.press("Decisions")
    assert len({phone.home, committee.url, log.url}) == 3
    for typed, text in (("zebra", "No decisions match"), ("12.5k", "Wound-care clinic")):
        await phone.press("Search")
        assert text in (await phone.press("Search", {"Search (optional)": typed})).html
    assert "Wound-care clinic" in (await phone.press("Details")).html
    assert (await phone.press("Back", page=log)).url == committee.url


async def test_a_bookmark_leads_to_its_vote_or_meeting_once_the_button_has_gone(demo, phone):
    await phone.press("For")
    votes = [await phone.press("Details")]
    home = await phone.open()
    votes.append(await phone.press("Details"))
    await phone.press("Open", page=home)
    await phone.press("Decisions")
    votes.append(await phone.press("Details"))
    agenda = await phone.press("Agenda", page=home)
    await demo.move(seconds=30 * 86_400)
    result = f"{phone.home}decision/{await find_decision(demo)}"
    await demo.until(lambda: execute(demo.demo.database, CLOSED), "the vote to close")
    assert [((page := await phone.open(vote.url)).status, page.url) for vote in votes] == [(200, result)] * 3
    meeting = await phone.open(agenda.url)
    assert (meeting.status, "/meeting/" in meeting.url, "17 Dec" in meeting.text) == (200, True, True)
    stranger = await sign_in_as(demo, "U0SENIORNURSE")
    paths = (votes[1].url, agenda.url, "view/00000000_decision_0123456789")
    pages = [await stranger.open(path) for path in paths]
    assert {(page.status, page.text) for page in pages} == {(404, pages[-1].text)}


async def test_reload_keeps_the_buttons_of_change_vote(demo, phone):
    await phone.press("For")
    change = await phone.press("Change vote")
    assert (await phone.open(change.url)).text == change.text
    receipt = await phone.press("Against")
    assert "You voted Against" in receipt.text


async def test_a_form_changes_language_with_its_answers_and_is_still_one_request(demo, phone):
    await phone.press("Deputy or proxy")
    await phone.press("Continue")
    english = await phone.press("Continue", {"Who will cover": "A proxy"})
    entries, before = {"Proxy": "Anita Desai", "How": "Against"}, count_rows(demo, "proxies", "ballots")
    welsh = await phone.press("Cymraeg", entries)
    assert count_rows(demo, *before) == before
    assert ("Ask proxy" in welsh.text, "Who will cover" in welsh.text, 'lang="cy"' in welsh.html) == (
        False,
        False,
        True,
    )
    assert (await phone.open(welsh.url)).text == welsh.text
    again = await phone.press("English")
    chosen = [item.label for item in again.items if {"checked", "selected"} & item.attributes.keys()]
    assert (again.text, [label[:7] for label in chosen]) == (
        english.text.replace(" English ", " "),
        ["Anita D", "Against"],
    )
    await phone.press(welsh.buttons[-3], page=welsh)
    sent = count_rows(demo, "events", "proxies")
    repeat = await phone.press("Ask proxy", entries, english)
    assert (count_rows(demo, *sent), sent["proxies"], "Anita Desai holds your proxy." in repeat.text) == (sent, 1, True)


async def test_back_after_a_change_of_language_shows_the_earlier_answers_in_that_language(phone):
    await phone.press("Deputy or proxy")
    await phone.press("Continue")
    english = await phone.press("Continue", {"Who will cover": "A proxy"})
    welsh = await phone.press("Cymraeg", {"Proxy": "Anita Desai", "How": "Against"})
    back = await phone.open(english.url)
    assert (back.text, "Who will cover" in back.text) == (welsh.text, False)
    await phone.press("English")
    again = await phone.open(welsh.url)
    chosen = [item.label[:7] for item in again.items if {"checked", "selected"} & item.attributes.keys()]
    assert chosen == ["Anita D", "Against"]
    assert "holds your proxy. Your instruction: Against." in (await phone.press("Ask proxy")).text


async def test_a_form_that_does_two_things_reports_both_and_its_request_stays_in_view(demo, phone):
    await phone.press("Deputy or proxy")
    await phone.press("Continue")
    await phone.press("Continue", {"Who will cover": "A proxy"})
    sent = await phone.press("Ask proxy", {"Proxy": "Anita Desai", "How": "Let them decide", "Your views": "Too dear."})
    lines = ("Request sent to Anita Desai.", "not covered until Anita", "You shared your views")
    for page in (sent, await phone.open(sent.url), await phone.open(f"decision/{demo.demo.opened}")):
        assert [page.text.count(line) for line in lines] == [1, 1, 1]
    assert sent.text.index(lines[0]) < sent.text.index(lines[2])
    stranger = await sign_in_as(demo, LEAD)
    assert (await stranger.open(sent.url)).status == 404
    assert "Your cover" not in (await stranger.open()).text
    assert "Your cover Your proxy: Anita Desai (not accepted yet) Wound-care" in (await phone.open()).text
    await phone.press("Cancel request")
    assert "Your cover" not in (await phone.open()).text


async def test_a_meeting_says_once_that_apologies_were_sent(phone):
    _, page = await ask_proxy(phone, "17 Dec", "Anita Desai")
    assert [page.text.count(line) for line in ("sent apologies", "Anita Desai (not accepted")] == [1, 1], page.text


async def test_a_deputy_for_a_period_is_confirmed_with_its_dates_and_then_the_apologies(phone):
    await phone.open()
    await phone.press("I’m away")
    await phone.press("Continue", {"What will": list_labels(phone.page, "What will")[-1]})
    start, end = (item.group for item in phone.page.items if item.attributes.get("type") == "date")
    await phone.press("Continue", {start: "2026-12-12", end: "2026-12-25"})
    await phone.press("Add someone by email")
    page = await phone.press("Ask deputy", {"Deputy (full name)": "Sian Rees", "Email address": "sian@dental.example"})
    lines = ("Emails for Sian Rees go to sian@", "Request sent to Sian Rees", "12 Dec", "25 Dec", "Apologies sent for")
    assert [page.text.count(line) for line in lines] == [1] * 5, page.text
    assert sorted(lines, key=page.text.index) == list(lines)


async def test_a_choice_that_was_not_yet_sent_survives_a_change_of_language(phone):
    await phone.press("Deputy or proxy")
    await phone.press("Continue")
    await phone.press("Cymraeg", {"Who will cover": "A proxy"})
    await phone.press("English")
    assert (await phone.press("Continue")).options("Proxy")


async def test_a_form_that_cannot_be_translated_keeps_its_answers_and_says_so(demo, phone, monkeypatch):
    await phone.press("Declare an interest")
    await phone.press("Continue")
    monkeypatch.setattr(visit, "rebuild_form", AsyncMock(return_value=False))
    kept = await phone.press("Cymraeg", INTEREST)
    assert "Cymraeg yw eich iaith nawr" in kept.text
    assert "I own the room." in (await phone.open(kept.url)).text
    assert count_rows(demo, "conflicts") == {"conflicts": 0}


async def test_an_end_before_the_start_does_not_pass_continue(phone):
    await phone.open()
    await phone.press("I’m away")
    await phone.press("Continue", {"What will": list_labels(phone.page, "What will")[-1]})
    start, end = (item.group for item in phone.page.items if item.attributes.get("type") == "date")
    assert "can’t be before the start" in (await phone.press("Continue", {start: "2027-01-12", end: "2027-01-11"})).text
    assert (await phone.press("Continue", {end: "2027-01-12"})).options("Deputy")


@pytest.mark.parametrize("cause", ["namesakes", "too many"])
async def test_a_list_that_slack_cannot_show_still_offers_only_those_who_can_be_chosen(demo, phone, monkeypatch, cause):
    async def list_proxies():
        await phone.open(f"decision/{demo.demo.opened}")
        await phone.press("Deputy or proxy")
        await phone.press("Continue")
        return list_labels(await phone.press("Continue", {"Who will cover": "A proxy"}), "Proxy")

    before = await list_proxies()
    if cause == "too many":
        monkeypatch.setattr("bot.views.components.form._is_listable", lambda _people: False)
    else:
        monkeypatch.setattr("bot.views.components.fields.carrier", lambda *_: "Sam Jones")
    labels = await list_proxies()
    assert len(set(labels)) == len(labels) == len(before)
    assert labels == before if cause == "too many" else all(label.startswith("Sam Jones (") for label in labels)
    await phone.press("Ask proxy", {"Proxy": labels[0], "How": "Against"})
    assert count_rows(demo, "proxies") == {"proxies": 1}


async def test_the_language_is_asked_after_signing_in_and_never_once_it_is_chosen(demo, frozen, phone):
    assert ASKED in phone.page.text
    frozen.now += timedelta(minutes=15)
    assert ASKED not in (await phone.open()).text
    assert ASKED in (await phone.sign_in("?sign-in=en")).text
    assert ASKED not in (await phone.press("English")).text
    assert ASKED not in (await Phone(demo).sign_in()).text
    assert not await run(demo, lambda tx: tx.address_by_email(HUW).both_languages)


async def test_reloading_a_sign_in_page_sends_no_code_and_uses_no_try(demo):
    phone = Phone(demo)
    await phone.open()
    code = await phone.ask_code()
    pages = [phone.page, await phone.type_code("0")]
    for page in pages * 5:
        assert (await phone.request("GET", page.url)).text == page.text
    assert "Signed in as" in (await phone.type_code(code)).text
    assert "Signed in as" in (await phone.request("GET", pages[1].url)).text
    assert list_codes(demo) == [code]


@pytest.mark.browser
@pytest.mark.provokes("incident")
async def test_back_and_reload_in_a_browser_and_its_error_pages(demo, phone, browser, monkeypatch):
    context = await browser.new_context(viewport={"width": 320, "height": 640}, java_script_enabled=False)
    context.set_default_timeout(TIMEOUT_SECONDS * 1000)
    await context.add_cookies([{"name": n, "value": v, "url": phone.origin} for n, v in phone.cookies.items() if v])
    page, seen = await context.new_page(), []

    async def sees(text):
        await expect(page.locator("main")).to_contain_text(text)
        assert await page.evaluate("document.documentElement.scrollWidth") <= 320
        seen.append(await page.content())

    async def press(label, text):
        async with page.expect_navigation():
            await page.get_by_role("button", name=label).first.click()
        await sees(text)

    await page.goto(phone.origin + phone.home.rstrip("/"))
    await press("Open", "Terms of reference")
    await press("Decisions", "Decision log")
    await press("Details", "Vote details")
    await page.go_back()
    await expect(page.locator("h1")).to_have_text("Decision log")
    await page.goto(phone.origin + phone.page.url)
    await press("Deputy or proxy", "What will you miss?")
    await press("Continue", "Who will cover")
    await page.get_by_role("radio", name="A proxy").check()
    await press("Continue", "Ask proxy")
    await page.get_by_label("Proxy", exact=True).select_option(index=1)
    await page.get_by_role("radio", name="Against").check()
    await press("Ask proxy", "Wound-care")
    posts = []
    page.on("request", lambda request: posts.append(request.url) if request.method == "POST" else None)
    for move in (page.reload, page.go_back, page.reload, page.go_back, page.go_back, page.go_forward):
        assert (await move()).status == 200
    assert (posts, count_rows(demo, "proxies")) == ([], {"proxies": 1})

    errors = [await phone.request("GET", path) for path in ("/me", "/me/", f"{phone.home}a/b/c")]
    assert all("Page not found Open the link in your latest email." in error.text for error in errors)
    assert errors[-1].links == [phone.home]
    errors += [await phone.open(path) for path in ("nothing", "view/00000000")]
    errors += [await phone.request("POST", phone.home, [], Origin=origin) for origin in (None, phone.origin)]
    errors.append(await phone.request("POST", phone.home, [("page", "x" * 3 * MAX_BYTES)]))
    monkeypatch.setattr(Reader, "load", AsyncMock(side_effect=RuntimeError))
    errors.append(await phone.open())
    assert [error.status for error in errors] == [404] * 5 + [403, 400, 413, 500]
    await context.close()
    if axe := os.environ.get("QUORATE_AXE"):
        page = await browser.new_page()
        await page.add_script_tag(path=Path(axe))
        for html in (*seen, *(error.html for error in errors)):
            await page.set_content(html)
            assert await page.evaluate("async () => (await axe.run()).violations.map((rule) => rule.id)") == []
        await page.close()
