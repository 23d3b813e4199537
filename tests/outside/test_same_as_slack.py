"""The page records what Slack would, follows a meeting, and gives a mail scanner nothing to act on."""

import json
import re
from datetime import datetime

from bot.rules.facts.record import Channel
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.participants.meeting_roles import load_meeting
from bot.services.shared_writes.meeting_messages import tell_at
from tests.support.outside.pages import act_of, count_rows, demo, find_huw, phone, run
from tests.support.outside.phone import HUW, Phone, list_codes
from tests.support.services.world import Query
from tests.support.stories.meetings.console import at_start
from tests.support.stories.meetings.running import THERE, console, day
from tests.support.stories.workspace import text_of

__all__ = ["demo", "phone"]
ANITA, INTEREST = "U0PHARMACY", "I own the room."


async def test_the_same_acts_in_slack_and_on_the_page_log_the_same_events(demo, phone):
    for choice in ("for", "against"):
        await demo.tap(ANITA, f"vote.{choice}")
    await demo.tap(ANITA, "conflict.declare")
    await demo.slack.submit(ANITA, {"kind": "financial", "nature": INTEREST})
    for label in ("For", "Change vote", "Against", "Declare an interest"):
        await phone.press(label)
    await phone.press("Continue")
    await phone.press("Declare", {"Type of interest": "Financial", "What is your": INTEREST})

    events = await run(demo, lambda tx: [json.loads(event.bytes) for event in tx.audit(tx.body_by_key("cluster").id)])
    by_person = [[event for event in events if event["actor"]["user"] == who] for who in (ANITA, await find_huw(demo))]
    in_slack, on_page = ([describe(event) for event in own] for own in by_person)
    assert len(in_slack) >= 3
    assert on_page == in_slack
    assert [{event["via"].get("door") for event in own} for own in by_person] == [{None}, {"web"}]


def describe(event):
    """Return an event without its IDs, hashes, times and role."""
    data = json.dumps([event["type"], event["via"]["kind"], event["actor"]["capacity"], event["data"]])
    return re.sub(r'"(?:[0-9a-f]{32,}|[0-9A-Z-]{7,}|\d{4}-\d\d-\d\dT[^"]+|pharmacy|dental)"', "?", data)


async def test_during_a_meeting_the_page_leads_with_attendance_and_the_open_vote(demo, phone):
    demo.now = datetime.fromisoformat((await demo.move(seconds=1))["now"])
    await at_start(demo)
    notice = await demo.emailed(HUW, "Additional meeting on ")
    cluster = await run(demo, lambda tx: tx.body_by_key("cluster").id)
    proposal = {"title": "A new fridge", "text": "Buy one.", "decision_class": "ordinary", "channel": Channel.REMOTE}
    closes = {"date": day(demo, 20), "time": "17:00"}
    await demo.demo.bot.store.run(
        open_decision, OpenDecision(act=act_of(demo, "U0LEAD"), body=cluster, can_ask=True, **proposal, **closes)
    )
    chair = console(demo)
    await chair.start("lead", *(seat for seat in THERE if seat != "dental"))
    assert (await phone.open()).buttons[2].label == "I’m here"
    await phone.press("I’m here")
    meeting, huw = chair.view["private_metadata"], await find_huw(demo)

    def queue_earlier_request(tx, _):
        """Only an earlier release queued this message with the person who asked."""
        tell_at(tx, "declare-asked", load_meeting(tx, meeting), huw, meeting, asked_by="U0LEAD")

    await demo.demo.bot.store.run(queue_earlier_request, Query(act=act_of(demo, "U0LEAD")))
    asked = await phone.open(find_links(await demo.emailed(HUW, "asked you"))[0])
    assert "asked you" in asked.text
    await chair.open_business()
    await chair.go_to("Winter pressures")
    await chair.put("That we open on Saturdays.")
    assert [button.label for button in (await phone.open(find_links(notice)[0])).buttons[2:5]] == [
        "For",
        "Against",
        "Abstain",
    ]
    assert "Venue: Town hall" in phone.page.text
    home = await phone.open()
    assert home.text.index("That we open on Saturdays") < home.text.index("A new fridge")
    assert "You voted Against." in (await phone.press("Against")).text
    await demo.said("1 of 7")


async def test_the_page_still_shows_a_vote_after_a_later_message(demo, phone):
    await phone.press("For")
    await demo.tap("U0OPTOMETRY", "away.open")
    await demo.ask_proxy("U0OPTOMETRY", await find_huw(demo), "free")
    page = await phone.open(f"decision/{demo.demo.opened}")
    assert page.text.count("You voted For.") == 1
    assert {"Accept", "Change vote"} <= {button.label for button in page.buttons}


async def test_a_member_who_is_ruled_out_is_offered_no_vote_and_a_refusal_stands_out(demo, phone):
    before = phone.page
    await phone.press("Declare an interest")
    await phone.press("Continue")
    await phone.press("Declare", {"Type of interest": "Financial", "What is your": INTEREST})
    await demo.answer("U0LEAD", INTEREST, "conflict.rule.speak")
    assert "For" not in [button.label for button in (await phone.open(before.url)).buttons]
    refused = await phone.press("For", page=before)
    assert "Your vote was not recorded" in refused.html.partition('role="alert"')[2]


def find_links(letter):
    return re.findall(r"https?://[^\s\"<]+", text_of(letter) + letter.get_body(("html",)).get_content())


async def test_a_scanner_that_follows_every_link_and_submits_every_form_changes_nothing(demo, phone):
    await phone.press("For")
    await demo.emailed(HUW, "Vote recorded")
    await demo.move(seconds=1, settle=True)
    scanner, letters, before = Phone(demo), len(demo.demo.mailbox.letters), count_rows(demo)
    waiting = [link.removeprefix(phone.origin) for letter in demo.demo.mailbox.letters for link in find_links(letter)]
    seen = set()
    while waiting:
        if (path := waiting.pop()) not in seen:
            seen.add(path)
            page = await scanner.request("GET", path)
            for answer in [page, *[await scanner.press(button, page=page) for button in page.buttons]]:
                assert "Wound-care" not in answer.text
                waiting += answer.links
    await demo.move(seconds=1, settle=True)
    assert len(seen) >= 9
    assert (count_rows(demo), len(demo.demo.mailbox.letters), len(list_codes(demo))) == (before, letters, 1)
