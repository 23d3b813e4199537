"""Everything that someone without Slack may do is reached by buttons, and every press shows what came of it."""

import re
from unittest.mock import Mock

import pytest

from bot.delivery import outbox as delivery
from bot.handlers.core import incidents
from bot.rules.facts.record import Choice
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.alternates.nominations import NominateAlternate, nominate_alternate
from bot.services.checks.permissions import PERMISSIONS, Role
from bot.services.conflicts.declaring_and_ruling import DeclareConflict, declare_conflict
from bot.services.votes.ballots import CastBallot, cast_ballot
from bot.services.votes.proxies import GiveProxy, give_proxy
from bot.services.votes.recorded_votes import RecordVote, record_vote
from storage.facts import ReceivedBy
from tests.outside.crawl import Crawl, Watch, fill_in
from tests.support.databases import sqlite_url
from tests.support.outside.phone import HUW, Phone
from tests.support.outside.reach import (
    ATTENDEE,
    DEPUTY,
    LEAD,
    PREPARED,
    SECRETARY,
    SIGNATORY,
    act,
    find_subjects,
    sign_in_without_slack,
)
from tests.support.stories.forms import read_store
from tests.support.stories.workspace import open_workspace, text_of

OFFICERS = {Role.CHAIR, Role.VICE_CHAIR, Role.SECRETARIAT, Role.PRESIDING, Role.AGENDA_SETTER, Role.CHAIRS_ALTERNATE}
BETWEEN_MEETINGS = {
    "ballot": "vote.for",
    "conflict": "conflict.declare",
    "view": "view.share",
    "comment": "form:comment.add",
    "objection": "form:vote.object",
    **dict.fromkeys(("nomination", "proxy", "alternate-naming", "proxy-for-a-time"), "form:away.send"),
    "nomination-answer": "alternate.accept",
    "proxy-answer": "proxy.accept",
    "mandate-answer": "mandate.accept",
    "mandate-end": "mandate.end",
    "signature": "signature.sign",
    "interest": "form:interest.submit",
    "nothing-declared": "meeting.nothing-to-declare",
    "proposal": "form:decision.propose",
    "petition": "form:meeting.request",
    "calendar-address": "feed.make",
    "matter-marking": "form:matter.mark",
    "agenda-item": "form:agenda.add",
}
"""The button or form that the crawl must reach, for each act."""
AROUND_A_MEETING = {
    "item-conflict": "item.conflict",
    "presence": "meeting.leave",
    "correction": "form:minutes.correct",
    "agenda-after-vote": "agenda.bring",
}
ENDING = frozenset(
    {
        *(
            "language.cy",
            "browser.disown",
            "alternate.decline",
            "proxy.decline",
            "mandate.decline",
            "form:signature.decline",
        ),
        *("sure:mandate.end", "form:decision.withdraw", "form:meeting.stand-down", "form:record.erase"),
    }
)
BEYOND_MEETINGS = frozenset(
    {
        *("decision.new", "away.open", "file.ask", "committee.members", "home.go settings", "home.duties"),
        *("form:interest.submit", "form:agenda.add", "vote.for", "vote.against", "vote.abstain"),
        *(f"committee.{page}" for page in ("interests", "documents", "risks", "groups", "attendance")),
    }
)
"""What the crawl between meetings has covered, or would change the motion's count."""
NEEDS_SLACK = re.compile(
    r"/quorate(?! link)|(?<!-)\bchannel\b(?!-)|Home tab|only be filled in from Slack|can’t read uploads"
)
"""Moving to Slack is the one thing for which the page gives a command."""


@pytest.fixture
async def workspace(tmp_path, monkeypatch):
    monkeypatch.setattr(delivery, "CHANNEL_PACE_SECONDS", 0.0)
    async with open_workspace(sqlite_url(tmp_path), with_email=True) as opened:
        yield opened


@pytest.fixture
def crawl(monkeypatch):
    """A crawl that fails the test if anything was an incident, went unanswered or sent the reader to Slack."""
    monkeypatch.setattr(incidents, "log", Mock())
    crawling = Crawl(Watch().start(monkeypatch), ENDING)
    yield crawling
    assert incidents.log.error.call_args_list == []
    assert crawling.unanswered == []
    headings = (re.findall(r"<h[12][^>]*>(.*?)</h", page.html)[:2] for page in crawling.pages)
    assert [pair for pair in headings if len(set(pair)) < len(pair)] == []
    assert [page.text for page in crawling.pages if NEEDS_SLACK.search(page.text)] == []
    assert crawling.reached.isdisjoint({"setup.new", "home.go earlier", "home.go letterhead", "letterhead.ask"})


async def find_link(workspace, words: str) -> str:
    """Wait for an email to Huw with these words, and return its link."""
    return re.search(r"http\S+/me/\S+", text_of(await workspace.emailed(HUW, words)))[0]


def test_each_act_of_a_member_deputy_signatory_or_attendee_has_its_button():
    acts = {name for name, permission in PERMISSIONS.items() if permission.roles - OFFICERS}
    assert acts == BETWEEN_MEETINGS.keys() | AROUND_A_MEETING.keys() | PREPARED.keys()


async def test_rule_11_people_reach_their_acts_by_buttons_and_meet_no_one_outside_their_committee(workspace, crawl):
    body, vote, meeting = await find_subjects(workspace)
    huw, deputy = Phone(workspace), {"person": DEPUTY}
    await huw.sign_in()
    holders = await read_store(workspace, lambda tx: tx.holders(body.id))
    by_phone = {"choice": Choice.FOR, "received": ReceivedBy.PHONE, "evidence": "Rang at 9am"}
    await act(workspace, SECRETARY, record_vote, RecordVote, decision=vote.id, seat="dental", **by_phone)
    proxy = {"holder_person": holders["dental"], "instruction": None}
    await act(workspace, "U0PHARMACY", give_proxy, GiveProxy, decision=vote.id, **proxy)
    await act(workspace, "U0OPTOMETRY", nominate_alternate, NominateAlternate, decision=vote.id, **deputy)
    cover = {"body": body.id, "scope": "meeting", "meeting": meeting.id}
    await act(workspace, "U0OPTOMETRY", name_alternate, NameAlternate, **cover, **deputy)
    links = [await find_link(workspace, words) for words in ("Croeso", "Anita Desai", "Mair Hopkin recorded")]

    await crawl.run(huw, f"decision/{vote.id}", *links)
    for person in (DEPUTY, ATTENDEE):
        await crawl.run(await sign_in_without_slack(workspace, person))
    for seat in ("pharmacy", "ahp", "third-sector", "mental-health", "senior-manager", "development-manager"):
        await act(workspace, holders[seat], cast_ballot, CastBallot, decision=vote.id, choice=Choice.FOR)
    await workspace.move(to=vote.closes_at.isoformat())
    await workspace.told(SIGNATORY, "Sign")
    await crawl.run(await sign_in_without_slack(workspace, SIGNATORY))

    assert {name for name, button in BETWEEN_MEETINGS.items() if button not in crawl.reached} == set()
    assert {"choose_language", "cast_ballot", "propose", "add_item", "sign"} <= set(crawl.watch.services)
    attendees = await read_store(workspace, lambda tx: tx.attendees(body.id))
    colleagues = {*holders.values(), *attendees.values(), SECRETARY, SIGNATORY, DEPUTY}
    everyone = await read_store(workspace, lambda tx: tx.everybody())
    strangers = {person.name for person in everyone if person.id not in colleagues and person.id.startswith("U0")}
    strangers -= {"Quorate"}
    assert len(strangers) > 20
    assert {name for name in strangers for page in crawl.pages if name in page.text} == set()


async def test_a_chair_without_slack_starts_a_vote_rules_on_an_interest_and_runs_a_meeting(workspace, crawl):
    _, vote, meeting = await find_subjects(workspace)
    chair, huw = await sign_in_without_slack(workspace, LEAD), Phone(workspace)
    await huw.sign_in()

    async def press(label: str, entries: dict | None = None) -> str:
        crawl.pages.append(await chair.press(label, entries))
        return chair.page.text

    async def walk(*labels: str) -> None:
        """Press these buttons in turn, starting from Home."""
        await chair.open()
        for label in labels:
            await press(label)

    await walk("New decision", "Start vote")
    assert "Vote started" in await press("Start vote", {"Title": "Flu clinics", "Proposal": "Open on Saturdays."})
    interest = {"decision": vote.id, "kind": "financial", "nature": "My practice would host it"}
    await act(workspace, "U0PHARMACY", declare_conflict, DeclareConflict, **interest)
    await walk("Give ruling", "Can vote")
    assert (await read_store(workspace, lambda tx: tx.conflicts(vote.id)))[0].ruling == "take-part"
    await huw.open()
    await huw.press("Agenda")
    await huw.press("Add item")
    await huw.press("Add item", {"Title": "Winter pressures"})
    flu = await read_store(workspace, lambda tx: next(d for d in tx.unsettled(vote.body) if d.id != vote.id))
    await huw.open(f"decision/{flu.id}")
    assert "What spending does it involve?" in (await huw.press("This involves spending")).text

    await workspace.move(to=meeting.held_at.isoformat())
    await walk("Run meeting", "Everyone is here", "Start meeting")
    await press("Continue", {"Any interests": "None"})
    await press("Put motion", {"Motion": "Open a second clinic."})
    await press("Continue", {"How": "Vote online"})
    await huw.open()
    assert "You voted For" in (await huw.press("For")).text
    crawl.spared |= BEYOND_MEETINGS
    await crawl.run(huw, f"meeting/{meeting.id}", f"decision/{vote.id}")
    await walk("Run meeting", "Attendance", "Save")
    assert "Not carried 1 for, 0 against" in await press("Close vote anyway")
    await press("Close meeting")
    await press("Close meeting", fill_in(chair.page))
    await press("Correct minutes")
    await press("Edit notes")
    await press("Save", {"Winter pressures": "Staffing is the limit."})
    await walk("Open", "Meetings", "Minutes")
    assert "Staffing is the limit." in chair.page.text
    await press("Send as it is")
    await press("Send draft")
    await crawl.run(huw)

    assert {name for name, button in AROUND_A_MEETING.items() if button not in crawl.reached} == set()
    assert {"close_meeting", "correct", "bring_to_meeting"} <= set(crawl.watch.services)
