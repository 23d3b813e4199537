"""An urgent vote asks when it closes, and stays urgent until it is signed."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from bot.services.bodies.appointments import Appoint, appoint
from bot.services.bodies.profiles import store_invitee
from bot.services.reminders.preferences import ChooseNotices, choose_notices
from storage.facts import Notices
from tests.stories.helpers.new_decision import find_decision
from tests.support.outside.phone import HUW, Phone
from tests.support.outside.reach import act
from tests.support.services.world import Query
from tests.support.simulated import change_account, list_dms
from tests.support.stories.forms import read_store
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown

LEAD, GP, SECRETARY, SIGNATORY, ANN = "U0LEAD", "U0GP", "U0SECRETARY", "U0SIGNATORY", "ann@example.org"
TITLE, LONDON = "Standby generator", ZoneInfo("Europe/London")
PROPOSAL = {"title": TITLE, "text": "That we hire one tonight.", "amount": "900"}


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as opened:
        yield opened


async def open_form(workspace):
    await workspace.slack.command(LEAD, CHANNEL, "/quorate new")
    await workspace.slack.press_view(LEAD, "decision.urgent-vote")


async def appoint_ann(workspace):
    body = await read_store(workspace, lambda tx: tx.body_in_channel(CHANNEL).id)
    await act(workspace, SECRETARY, lambda tx, _: store_invitee(tx, f"Ann Lee <{ANN}>") and None, Query)
    ann = await read_store(workspace, lambda tx: tx.address_by_email(ANN).person)
    await act(workspace, SECRETARY, appoint, Appoint, body=body, place="office:signatory", person=ann, agreed="Minute")


async def test_a_vote_at_five_past_six_on_a_friday_reaches_the_signatories_by_ten_past_seven(workspace):
    slack = workspace.slack
    await appoint_ann(workspace)
    for person in (GP, SIGNATORY):
        await act(workspace, person, choose_notices, ChooseNotices, notices=Notices.DIGEST)
    now = datetime.fromisoformat((await workspace.move(seconds=1))["now"]).astimezone(LONDON)
    friday = (now + timedelta(days=(4 - now.weekday()) % 7)).replace(hour=18, minute=5, second=0)
    await workspace.move(to=friday.isoformat(), settle=True)
    await open_form(workspace)
    assert slack.view(LEAD)["title"] == "Urgent vote"
    await slack.submit(LEAD, {**PROPOSAL, "hours": "1"})
    vote = await find_decision(workspace, TITLE)

    members = await read_store(workspace, lambda tx: tx.holders(vote.body))
    for member in (person for seat, person in members.items() if seat != "dental"):
        assert "Urgent" in shown(await workspace.told(member, TITLE))
        if member != GP:
            await workspace.answer(member, TITLE, "vote.for")
    assert "Urgent" in (await workspace.emailed(HUW, TITLE))["Subject"]
    huw = Phone(workspace)
    await huw.sign_in(f"decision/{vote.id}")
    await huw.press("For")
    await workspace.said("11 of 12 have voted")

    await workspace.move(to=friday.replace(hour=19, minute=9).isoformat(), settle=True)
    assert TITLE in shown(await workspace.told(SIGNATORY, "Signature needed urgently"))
    await workspace.emailed(ANN, "Signature needed urgently")

    await workspace.move(to=(friday + timedelta(days=1)).replace(hour=8).isoformat(), settle=True)
    await workspace.told(LEAD, "Your urgent vote was carried, but is not signed yet.")
    await workspace.told(SIGNATORY, "replaced by a later message")
    (chaser,) = (message for message in list_dms(slack, SIGNATORY) if TITLE in shown(message))
    assert "Signature needed urgently" in shown(chaser)
    ann = Phone(workspace)
    await ann.sign_in(f"decision/{vote.id}", ANN)
    await ann.press("Sign")
    await ann.press("Sign")
    await workspace.told(LEAD, "has signed")
    assert "Signature needed" not in shown(await workspace.told(SIGNATORY, "Ann Lee"))


async def test_a_chair_abroad_chooses_a_time_in_the_committees_zone(workspace):
    slack = workspace.slack
    change_account(slack.world, LEAD, tz="America/Sao_Paulo")
    await workspace.until(lambda: read_store(workspace, lambda tx: tx.person(LEAD).zone != LONDON.key), "her zone")
    await open_form(workspace)
    await slack.submit(LEAD, {**PROPOSAL, "hours": "chosen"})  # She is quicker than the form's update.
    assert "GMT" in str(slack.view(LEAD))
    await slack.submit(LEAD, {"time": "12:00"})
    assert (await find_decision(workspace, TITLE)).closes_at.astimezone(LONDON).hour == 12
