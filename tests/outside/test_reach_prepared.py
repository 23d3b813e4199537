"""The acts that need other terms or another history are reached from Home or an email too, and are recorded."""

import json
import re
from collections import deque
from dataclasses import dataclass
from datetime import timedelta

import pytest

from bot.delivery import outbox as delivery
from bot.rules.facts.record import Channel, Choice
from bot.services.agenda.adding_items import AddItem, add_item
from bot.services.agenda.guests import Invite, invite
from bot.services.alternates.chairs_deputy import ProposeDeputy, propose_deputy
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.adoption import AdoptBody, adopt_body
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.interests.declarations import DeclareInterest, declare_interest
from bot.services.meetings.attendance import NoteActing, NoteSelf, note_acting, note_self
from bot.services.meetings.calling import CallMeeting, call_meeting
from bot.services.meetings.chairing import Begin, begin
from bot.services.meetings.officer_cover import RecordAbsence, record_absence
from bot.services.petitions.meeting_requests import AskForMeeting, ask_for_meeting
from bot.services.votes.proxies import AnswerProxy, GiveProxy, answer_proxy, give_proxy
from bot.services.votes.recorded_votes import RecordVote, record_vote
from bot.web.portal.page import list_controls
from bot.web.portal.presses import CONFIRM, CONTINUE, SUBMIT
from storage.facts import PresenceState, ReceivedBy
from tests.outside.crawl import Watch, fill_in
from tests.support.outside.phone import Item, Phone, Shown
from tests.support.outside.reach import (
    DEPUTY,
    LEAD,
    PREPARED,
    SECRETARY,
    SIGNATORY,
    act,
    find_subjects,
    move_to_email,
    sign_in_without_slack,
)
from tests.support.services.world import FILL, terms_data
from tests.support.stories.forms import read_store
from tests.support.stories.workspace import Workspace, open_prepared_workspace, text_of

MEMBER, GP, GUEST, ZONE = "U0ALTERNATE2", "U0GP", "U0GUEST", "Europe/London"
SIGNPOSTS = re.compile(
    r"decision\.(needed|explain|change)|agenda\.show|task\.open|"
    r"committee\.(open|decisions|meetings|interests|duties)|home\.(?!go|admin).*"
)
"""The buttons that only lead to another page."""


@dataclass
class Committee:
    """A committee in which `phone` is the browser of someone without Slack."""

    workspace: Workspace
    watch: Watch
    body: str
    meeting: str
    phone: Phone
    person: str = MEMBER

    async def do(self, person: str, service, command, /, **facts):
        return await act(self.workspace, person, service, command, **facts)

    async def open_vote(self, by: str = LEAD, **changes) -> str:
        closes = (self.workspace.demo.clock.now() + timedelta(days=2)).date().isoformat()
        facts = {"title": "Flu clinics", "text": "Open on Saturdays.", "decision_class": "ordinary", "zone": ZONE}
        facts |= {"body": self.body, "channel": Channel.REMOTE, "date": closes, "time": "17:00", **changes}
        return (await self.do(by, open_decision, OpenDecision, **facts)).decision

    async def perform(self, name: str, entries: dict | None = None, *, emailed: str = "") -> None:
        """Find an act's button from Home, or from the email with these words. Press it, and check the record."""
        action, event = PREPARED[name]
        link = ""
        if emailed:
            letter = await self.workspace.emailed(f"{self.person.lower()}@", emailed)
            link = re.search(r"http\S+/me/\S+", text_of(letter))[0]
        shown, button = await self._find(action, link)
        before = len(await self._read_log())
        shown = await self.phone.press(button, page=shown)
        for last in (CONTINUE, CONTINUE, SUBMIT, CONFIRM):
            if button := next((button for button in shown.buttons if button.attributes["value"] == last), None):
                shown = await self.phone.press(button, fill_in(shown) | (entries or {} if last != CONTINUE else {}))
        recorded = [entry["type"] for entry in (await self._read_log())[before:] if '"web"' in json.dumps(entry)]
        assert f"slack:{event}" in recorded, f"{name}: {recorded} {shown.text}"

    async def _read_log(self) -> list[dict]:
        return await read_store(self.workspace, lambda tx: [json.loads(entry) for *_, entry in tx.written(self.body)])

    async def _find(self, action: str, link: str) -> tuple[Shown, Item]:
        shown, queue, seen = await self.phone.open(link), deque(), set()
        while True:
            for name, value, button in self._list_buttons(shown):
                if name == action:
                    return shown, button
                if (SIGNPOSTS.fullmatch(name) or value == "settings") and (name, value) not in seen:
                    seen.add((name, value))
                    queue.append((button, shown))
            assert queue, f"no button leads to {action}"
            button, page = queue.popleft()
            shown = await self.phone.press(button, page=page)

    def _list_buttons(self, shown: Shown):
        buttons = {button.attributes["value"]: button for button in shown.buttons}
        for control in list_controls(self.watch.find_page(shown).view):
            element = control.element
            if element["type"] == "button" and control.name in buttons:
                yield element["action_id"], element.get("value"), buttons[control.name]
            for index, option in enumerate(element.get("options", ())):
                if button := buttons.get(f"{control.name}.{index}"):
                    yield *option["value"].split("|", 1), button


def write_terms(tomorrow: str) -> dict:
    """Return the cluster's terms, with every other provision that gives a member something to do."""
    terms, partnership, said = terms_data(), terms_data("pmg"), {"clause": "9", "words": "As agreed."}
    terms |= {"deferral": said, "approval": said, "absence": {**said, "written_position": "noted"}}
    terms["organisations"] = partnership["organisations"][:1]
    terms["seats"][3]["organisations"] = ["ccg"]
    terms["channels"]["remote"]["opened_by"] = ["chair", "member"]
    terms["meetings"]["on_request"] = {**said, "kind": "additional", "rule": {"count": "for", "at_least": 3}}
    terms["meetings"]["kinds"]["additional"]["short_notice"] = {**said, "rule": {"count": "for", "at_least": 1}}
    yearly = {**said, "due": {"each_year": tomorrow}}
    terms["duties"] += [
        {"name": "membership-confirmation", "owner": "members", **yearly},
        {"name": "survey", "title": "Patient survey", "owner": "dental", **yearly},
    ]
    return terms


@pytest.fixture
async def committee(request, tmp_path, monkeypatch):
    """The parameter says where the committee seeks consensus before it votes."""
    monkeypatch.setattr(delivery, "CHANNEL_PACE_SECONDS", 0.0)
    async with open_prepared_workspace(tmp_path, with_email=True) as workspace:
        cluster, now = (await find_subjects(workspace))[0], workspace.demo.clock.now()
        seats = {**await read_store(workspace, lambda tx: tx.holders(cluster.id)), "dental": MEMBER}
        terms = write_terms(f"{now + timedelta(days=1):%m-%d}")
        terms["consensus"]["before_a_vote"] = request.param
        world = workspace.slack.world
        world.join(world.channels["C0GENERAL"], world.app.bot_user)
        facts = {"key": "north", "name": "North", "channel": "C0GENERAL", "terms": terms, "fill": FILL, "seats": seats}
        facts |= {"attendees": {}, "officers": {"signatory": (SIGNATORY,), "secretariat": (SECRETARY,)}}
        facts["meetings"] = (("ordinary", (now + timedelta(days=3)).isoformat()),)
        body = (await act(workspace, LEAD, adopt_body, AdoptBody, **facts)).body
        (meeting,) = await read_store(workspace, lambda tx: tx.meetings(body))
        await workspace.demo.bot.sweep()  # The job asks members to confirm their membership.
        watch = Watch().start(monkeypatch)
        yield Committee(workspace, watch, body, meeting.id, await sign_in_without_slack(workspace, MEMBER))


@pytest.mark.parametrize("committee", [["meeting"]], indirect=True)
async def test_a_member_reaches_the_acts_of_a_vote_before_and_after_it_closes(committee):
    workspace = committee.workspace
    await committee.open_vote(MEMBER, confidential="It names staff.")
    await committee.perform("disclosure")
    await committee.perform("title", {"Title": "Flu clinics in winter"})
    await committee.perform("vote-paper", {"Note to members": "See the rota."})
    await committee.perform("mistake", {"Title": "Flu clinic"})
    await committee.perform("marking", {"Reason": "It names staff."})
    await committee.perform("withdrawal")

    vote = await committee.open_vote(MEMBER)
    given = await committee.do(MEMBER, give_proxy, GiveProxy, decision=vote, holder_person=LEAD, instruction=None)
    await committee.do(LEAD, answer_proxy, AnswerProxy, proxy=given.proxy, accept=True)
    await committee.perform("proxy-revocation", emailed="proxy")
    given = await committee.do(GP, give_proxy, GiveProxy, decision=vote, holder_person=MEMBER, instruction=None)
    await committee.do(MEMBER, answer_proxy, AnswerProxy, proxy=given.proxy, accept=True)
    for name in ("proxy-vote", "money", "money-end", "position", "approval"):
        await committee.perform(name)
    await workspace.advance(timedelta(days=1))
    await committee.perform("reminding")
    by_phone = {"choice": Choice.FOR, "received": ReceivedBy.PHONE, "evidence": "Rang at 9am"}
    await committee.do(SECRETARY, record_vote, RecordVote, decision=vote, seat="dental", **by_phone)
    await workspace.move(to=(await read_store(workspace, lambda tx: tx.decision(vote))).closes_at.isoformat())
    await committee.perform("objection")
    await committee.perform("objection-end", {"What is true?": "I withdraw my objection"})

    await committee.open_vote(
        title="Falls classes", decision_class="planned", amount="900", plan_line="IMTP 4.2", text="Weekly."
    )
    await committee.perform("vote-calling")
    await committee.perform("authority")


@pytest.mark.parametrize("committee", [["remote"]], indirect=True)
async def test_a_member_reaches_consensus_their_tasks_and_a_meeting_and_so_does_a_guest(committee):
    workspace, body, meeting = committee.workspace, {"body": committee.body}, {"meeting": committee.meeting}
    await committee.do(MEMBER, declare_interest, DeclareInterest, kind="personal", nature="Trustee", **body)
    await committee.perform("interest-change", {"What": "Chair of trustees"})
    for name in ("membership-confirmation", "duty-done", "duty-undone"):
        await committee.perform(name)
    await committee.do(GP, ask_for_meeting, AskForMeeting, title="The roof", **body)
    await committee.perform("petition-joining", emailed="The roof")
    await committee.open_vote()
    await committee.perform("consensus")

    await committee.do(MEMBER, add_item, AddItem, title="Staffing", **meeting)
    await committee.perform("confidence", {"What everyone sees": "It names staff."})
    item = (await committee.do(LEAD, add_item, AddItem, title="Parking", **meeting)).item
    await committee.do(MEMBER, note_self, NoteSelf, state=PresenceState.APOLOGIES, **meeting)
    await committee.perform("view-shared", {"Your views": "Keep it free."}, emailed="pologies")
    await workspace.advance(timedelta(days=3))
    await committee.do(LEAD, begin, Begin, **meeting)
    await committee.do(LEAD, note_acting, NoteActing, seat="dental", person=DEPUTY, **meeting)
    await committee.perform("alternate-confirmation")
    named = await committee.do(MEMBER, name_alternate, NameAlternate, person=DEPUTY, scope="meeting", **body, **meeting)
    await committee.do(DEPUTY, answer_mandate, AnswerMandate, mandate=named.mandate, accept=True)
    await committee.perform("return")

    address = await move_to_email(workspace, GUEST)
    await committee.do(LEAD, invite, Invite, item=item, person=GUEST)
    committee.person, committee.phone = GUEST, Phone(workspace)
    await committee.phone.sign_in(email=address)
    await committee.perform("presence", emailed="Parking")
    assert "open the link in your invitation" in (await committee.phone.open()).text


@pytest.mark.parametrize("committee", [["meeting"]], indirect=True)
async def test_a_member_withdraws_consent_to_short_notice_from_the_email_that_reports_it(committee):
    day = (committee.workspace.demo.clock.now() + timedelta(days=2)).date().isoformat()
    facts = {"body": committee.body, "kind": "additional", "date": day, "time": "19:00", "matters": "The roof"}
    await committee.do(LEAD, call_meeting, CallMeeting, consent=(MEMBER,), **facts)
    await committee.perform("short-notice", emailed="consent to short notice")


@pytest.mark.parametrize("committee", [["meeting"]], indirect=True)
async def test_a_member_agrees_to_a_deputy_for_the_absent_chair(committee):
    await committee.do(SECRETARY, record_absence, RecordAbsence, body=committee.body, member=LEAD, reason="Unwell")
    await committee.do(SECRETARY, propose_deputy, ProposeDeputy, body=committee.body, person=DEPUTY)
    await committee.perform("deputy-agreement")
