"""Security rules 7 to 9 and 15: the page accepts only what it offered, and shows only what the reader may see."""

import pytest

from bot.demo import app as demo_command
from bot.handlers import ACTIONS
from bot.services.bodies.appointments import Appoint, EndAppointment, appoint, end_appointment
from bot.views.components.page_links import can_serve_pages
from storage.facts.addresses import Browser
from tests.support.outside.pages import act_of, count_rows, demo, find_decision, find_huw, phone, run, sign_in_as
from tests.support.outside.phone import Phone
from tests.support.stories.workspace import open_prepared_workspace

__all__ = ["demo", "phone"]
OUT_OF_DATE = "Nothing was recorded, because that page was out of date."


async def post(phone, page, form, **headers):
    return await phone.request("POST", page.actions[0], form, **headers)


async def test_rule_7_a_post_needs_our_origin_and_a_page_sealed_for_this_browser(demo, phone):
    page, tablet = phone.page, Phone(demo)
    form = page.encode(page.button("For"))
    await tablet.sign_in()
    before = count_rows(demo)
    for origin in (None, "null", "https://elsewhere.example", f"{phone.origin}.elsewhere.example"):
        assert (await post(phone, page, form, Origin=origin)).status == 403
    for origin, site in (
        ("null", "cross-site"),
        ("null", "same-site"),
        ("null", "none"),
        ("https://x.example", "same-origin"),
    ):
        assert (await post(phone, page, form, Origin=origin, **{"Sec-Fetch-Site": site})).status == 403
    sealed = dict(form)["page"]
    for browser, forged in ((tablet, sealed), (phone, ""), (phone, sealed[:40] + sealed[41:]), (phone, "é")):
        refused = await post(browser, page, list((dict(form) | {"page": forged}).items()))
        assert (refused.status, OUT_OF_DATE in refused.text) == (400, True)
    assert count_rows(demo) == before
    assert "You voted For." in (await post(phone, page, form)).text


async def test_a_vote_is_accepted_when_a_proxy_makes_the_browser_hide_its_origin(phone):
    form, headers = phone.page.encode(phone.page.button("For")), {"Origin": "null", "Sec-Fetch-Site": "same-origin"}
    assert "You voted For." in (await post(phone, phone.page, form, **headers)).text


async def test_rule_7_a_button_option_or_person_that_was_not_on_the_page_is_refused(demo, phone):
    card = phone.page
    first, _, last = [await phone.press(label) for label in ("Deputy or proxy", "Continue", "Continue")]
    before = count_rows(demo)
    assert [away.buttons[-3].attributes["value"] for away in (first, last)] == ["continue", "submit"]
    cases = [(card, {"press": name}) for name in ("99.0", "0.0", "vote.for", "submit", "close", "confirm", "")]
    later = [last.button(label).attributes["value"] for label in ("Add someone by email", "Change", "Ask deputy")]
    cases += [
        (card, {"press": "continue"}),
        (last, {"press": "continue"}),
        *((first, {"press": name}) for name in later),
    ]
    for away, label in ((first, "What will you miss?"), (last, "Deputy")):
        form = away.encode(away.buttons[-3])
        field, count = away.options(label)[0].attributes["name"], len(away.options(label))
        cases += [(away, {**dict(form), field: value}) for value in (str(count), "-1", "U0EXECUTIVESPONSOR")]
    for page, changes in cases:
        sent = dict(page.encode(page.buttons[0])) | changes
        assert (await post(phone, page, list(sent.items()))).status == 400, changes
    assert count_rows(demo) == before


async def test_rule_7_text_that_is_missing_or_too_long_is_refused_and_kept(demo, phone):
    await phone.press("Declare an interest")
    await phone.press("Continue")
    entries = {"Type of interest": phone.page.options("Type of interest")[0].label}
    assert (
        "What is your interest? – Fill this in" in (await phone.press("Declare", entries | {"What is your": " "})).text
    )
    refused = await phone.press("Declare", {"What is your": "y" * 5000})
    limit = int(refused.text.partition("Use at most ")[2].split()[0].replace(",", ""))
    assert "y" * 5000 in refused.text
    assert "Use at most" in (await phone.press("Declare", {"What is your": "y" * (limit + 1)})).text
    assert count_rows(demo, "conflicts") == {"conflicts": 0}
    page, longest = phone.page, {"What is your": "y" * (limit - 2) + "\r\ny"}
    for _ in range(2):  # A second tap on a slow phone is the same request.
        assert "Nothing was saved" not in (await phone.press("Declare", longest, page)).text
    assert count_rows(demo, "conflicts") == {"conflicts": 1}


async def test_rule_7_a_handler_gets_no_channel_and_the_log_names_the_browser(demo, phone, monkeypatch):
    taps, handler = [], ACTIONS["vote.for"]
    monkeypatch.setitem(ACTIONS, "vote.for", lambda context, tap: taps.append(tap) or handler(context, tap))
    await post(phone, phone.page, [*phone.page.encode(phone.page.button("For")), ("channel", "C0PCPG")])
    huw = await find_huw(demo)
    (browser,) = await run(demo, lambda tx: tx.all(Browser, person=huw))
    assert [(tap.channel, tap.act.person, tap.act.browser) for tap in taps] == [("", huw, browser.id)]
    await demo.card_says("6 of 12 have voted")


async def test_rule_8_every_response_has_the_security_headers(demo, phone):
    pages = [phone.page, await Phone(demo).open(), await phone.open("nothing"), await phone.open("a/b/c")]
    pages.append(await phone.request("POST", phone.home, [], Origin=None))
    for page in pages:
        policy = dict(part.strip().partition(" ")[::2] for part in page.headers["Content-Security-Policy"].split(";"))
        assert (policy["default-src"], policy["frame-ancestors"], policy["form-action"]) == (
            "'none'",
            "'none'",
            "'self'",
        )
        assert "script-src" not in policy
        assert "script" not in page.tags
        assert page.headers["Cache-Control"] == "no-store"
        assert page.headers["X-Content-Type-Options"] == "nosniff"
        assert page.headers["Referrer-Policy"] == "same-origin"
        assert page.headers["Strict-Transport-Security"].startswith("max-age=")


async def test_rule_9_someone_elses_link_and_an_invented_one_get_the_same_404(demo, phone):
    receipt, decision = (await phone.press("For")).url, await find_decision(demo)
    meeting = await run(demo, lambda tx: tx.meetings(tx.body_by_key("cluster").id)[0].id)
    assert (await phone.open(f"meeting/{meeting}")).status == 200
    colleague, stranger = await sign_in_as(demo, "U0GP"), await sign_in_as(demo, "U0SENIORNURSE")
    for reader, paths in (
        (colleague, [receipt]),
        (stranger, [receipt, f"decision/{decision}", f"decision/{demo.demo.opened}", f"meeting/{meeting}"]),
    ):
        invented = [f"{kind}/0123456789" for kind in ("message", "decision", "meeting")]
        answers = {((page := await reader.open(path)).status, page.text) for path in [*paths, *invented]}
        assert [status for status, _ in answers] == [404]
    cookie = next(filter(None, phone.cookies.values()))
    elsewhere = Phone(demo, cookies={"quorate-browser-T0OTHER": cookie})
    assert "Send code" in (await elsewhere.request("GET", receipt.replace(demo.slack.world.team_id, "T0OTHER"))).text


async def test_rule_9_a_member_who_leaves_loses_that_committees_pages_and_at_last_the_sign_in(demo, phone):
    huw, store, act = await find_huw(demo), demo.demo.bot.store, act_of(demo, "U0SECRETARY")
    cluster, pcpg = await run(demo, lambda tx: [tx.body_by_key(key).id for key in ("cluster", "pcpg")])
    meeting = await run(demo, lambda tx: tx.meetings(cluster)[0].id)
    vote_page = phone.page
    await store.run(appoint, Appoint(act=act, body=pcpg, place="seat:team-leader", person=huw, agreed="Board"))
    await store.run(end_appointment, EndAppointment(act=act, body=cluster, place="seat:dental", agreed="Resigned"))
    (farewell, *_) = await run(demo, lambda tx: tx.messages_to(huw, cluster, None))
    assert [(await phone.open(path)).status for path in (f"meeting/{meeting}", f"message/{farewell.id}")] == [404, 404]
    assert "Your vote was not recorded" in (await phone.press("For", page=vote_page)).text
    await store.run(end_appointment, EndAppointment(act=act, body=pcpg, place="seat:team-leader", agreed="Resigned"))
    assert "Nothing was recorded. You’re signed out" in (await phone.press("For", page=vote_page)).text
    assert all(browser.ended_at for browser in await run(demo, lambda tx: tx.all(Browser, person=huw)))
    assert count_rows(demo, "ballots") == {"ballots": 5}


@pytest.mark.parametrize(
    ("site", "is_served"),
    [
        ("https://quorate.example.org", True),
        ("http://127.0.0.1:3978", True),
        ("http://localhost:3978", True),
        ("http://[::1]:3978", True),
        ("http://quorate.example.org", False),
        ("http://localhost.example.org", False),
        ("http://192.0.2.1", False),
        ("", False),
    ],
)
def test_rule_15_only_https_and_loopback_are_safe_for_pages(site, is_served):
    assert can_serve_pages(site) is is_served


async def test_rule_15_no_page_is_served_under_plain_http(tmp_path, monkeypatch):
    build = demo_command.build_settings
    monkeypatch.setattr(
        demo_command, "build_settings", lambda **values: build(**values, quorate_url="http://q.example")
    )
    async with open_prepared_workspace(tmp_path, with_email=True) as demo:
        phone = Phone(demo, origin="http://q.example")
        assert (await phone.open()).status == 404
        assert (
            await phone.request("POST", phone.home, [("press", "ask"), ("email", "huw.bevan@dental.example")])
        ).status == 404
        assert count_rows(demo, "codes") == {"codes": 0}
