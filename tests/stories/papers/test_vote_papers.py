"""Papers on a vote, and Edit proposal, as people use them in Slack and on the web page."""

from datetime import datetime, timedelta

import pytest

from bot.handlers.decisions import proposals
from bot.rules.facts.record import Choice
from bot.services.votes.ballots import CastBallot, cast_ballot
from tests.support.outside.phone import Phone
from tests.support.outside.reach import act
from tests.support.simulated import hand_in, list_dms
from tests.support.stories.forms import read_store
from tests.support.stories.workspace import CHANNEL, open_prepared_workspace, shown
from tests.support.stories.years import YEAR
from tests.support.writers.uploaded import make_word

LEAD, GP, SECRETARY, SIGNATORY = "U0LEAD", "U0GP", "U0SECRETARY", "U0SIGNATORY"
WORD = make_word()
CLINIC = {"title": "Flu clinics", "text": "That we open on Saturdays."}


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as opened:
        yield opened


def read_fields(slack, person):
    blocks = (block for block in slack.view(person)["blocks"] if block["type"] == "input")
    return {block["block_id"]: block["element"] for block in blocks}


def read_deadline(slack):
    fields = read_fields(slack, LEAD)
    return fields["date"]["initial_date"], fields["time"]["initial_time"]


async def wait_for(workspace, person, text):
    await workspace.until(lambda: text in str(workspace.slack.view(person)), text)


async def open_change_form(workspace, person, card):
    await workspace.slack.press(person, CHANNEL, card["ts"], "decision.needed")
    await workspace.slack.press_view(person, "decision.change")


async def test_a_drafts_quote_reaches_members_in_slack_and_on_the_web_and_the_signatory(workspace):
    slack = workspace.slack
    await slack.command(SECRETARY, CHANNEL, "/quorate open")
    await slack.submit(SECRETARY, {**CLINIC, "amount": "900", "file": [hand_in(slack, "Quote.docx", WORD)]})
    await workspace.answer(LEAD, "Flu clinics", "proposal.papers")
    await wait_for(workspace, LEAD, "Quote")
    await slack.close(LEAD)
    await workspace.answer(LEAD, "Flu clinics", "proposal.take")
    card = await workspace.said("That we open on Saturdays.")
    assert ("Papers (1)" in str(card), "Quote" in str(card)) == (True, False)

    huw = Phone(workspace)
    await huw.sign_in()
    decision = next(b for b in card["blocks"] if b["block_id"].startswith("papers."))["elements"][0]["value"]
    await huw.open(f"decision/{decision}")
    assert "Quote" in (await huw.press("Papers (1)")).text
    assert (await huw.press("Download")).body == WORD

    members = await read_store(workspace, lambda tx: tx.holders(tx.decision(decision).body))
    for member in list(members.values())[:10]:
        await act(workspace, member, cast_ballot, CastBallot, decision=decision, choice=Choice.FOR)
    await workspace.move(seconds=12 * 86_400, settle=True)
    await workspace.answer(SIGNATORY, "That we open on Saturdays.", "decision.papers")
    await slack.press_view(SIGNATORY, "vote-papers.get")
    sent = await workspace.until(
        lambda: next((m for m in list_dms(slack, SIGNATORY) if m.get("files")), None), "the paper"
    )
    assert slack.stage.files[sent["files"][0]["id"]].data == WORD


async def test_a_vote_that_is_drafted_at_nine_is_carried_and_signed_by_ten_with_two_taps_from_the_chair(workspace):
    slack = workspace.slack
    drafted = datetime.fromisoformat((await workspace.move(seconds=1))["now"])
    assert drafted.hour == 9
    await slack.command(SECRETARY, CHANNEL, "/quorate open")
    await slack.submit(SECRETARY, {**CLINIC, "amount": "900", "file": [hand_in(slack, "Quote.docx", WORD)]})
    await workspace.answer(LEAD, "Flu clinics", "proposal.take")
    card = await workspace.said("That we open on Saturdays.")
    decision = next(b for b in card["blocks"] if b["block_id"].startswith("papers."))["elements"][0]["value"]
    members = await read_store(workspace, lambda tx: tx.holders(tx.decision(decision).body))
    await workspace.move(seconds=40 * 60, settle=True)
    for member in members.values():
        if member == LEAD:
            await slack.press(LEAD, CHANNEL, card["ts"], "vote.for")
        else:
            await act(workspace, member, cast_ballot, CastBallot, decision=decision, choice=Choice.FOR)
    await workspace.said("All 12 have voted")
    await workspace.move(seconds=6 * 60, settle=True)
    await workspace.answer(SIGNATORY, "That we open on Saturdays.", "signature.sign")
    await workspace.said("Spending can start")
    signature = await read_store(workspace, lambda tx: tx.signature(decision))
    assert signature.signed
    assert signature.at < drafted + timedelta(hours=1)


async def test_an_unfit_file_keeps_the_form_whether_it_is_checked_quickly_or_slowly(workspace, monkeypatch):
    slack = workspace.slack
    await slack.command(LEAD, CHANNEL, "/quorate open")
    large = hand_in(slack, "Scan.pdf", b"%PDF-" + bytes(10 * 2**20 - 4))
    monkeypatch.setattr(proposals, "WAIT_SECONDS", 20)
    errors = (await slack.submit(LEAD, {**CLINIC, "file": [hand_in(slack, "Quote.docx", WORD), large]})).errors
    assert errors == {"file": "Choose a file of up to 10 MB. Split a larger paper, or link to it. File: Scan.pdf"}

    monkeypatch.setattr(proposals, "WAIT_SECONDS", 0)
    await slack.submit(LEAD, {**CLINIC, "file": [hand_in(slack, "Quote.docx", WORD[:200])]})
    assert "checking the file" in (await slack.submit(LEAD, {})).errors["file"]
    await wait_for(workspace, LEAD, "can’t read this file")
    assert read_fields(slack, LEAD)["text"]["initial_value"] == CLINIC["text"]
    await slack.submit(LEAD, {"file": [hand_in(slack, "Quote.docx", WORD)]})
    await wait_for(workspace, LEAD, "Saved, with your papers")
    assert "Papers (1)" in str(await workspace.said(CLINIC["text"]))


async def test_the_secretary_adds_a_paper_and_the_chair_restarts_an_urgent_vote_with_it(workspace):
    slack = workspace.slack
    await slack.command(LEAD, CHANNEL, "/quorate new")
    await slack.press_view(LEAD, "decision.urgent-vote")
    await slack.press_view(LEAD, "open.hours", "chosen")
    deadline = read_deadline(slack)
    await slack.submit(LEAD, CLINIC)
    card = await workspace.said(CLINIC["text"])
    await slack.press(GP, CHANNEL, card["ts"], "vote.for")

    await open_change_form(workspace, SECRETARY, card)
    assert list(read_fields(slack, SECRETARY)) == ["title", "file", "note"]
    assert "decision.correct" not in slack.actions(slack.view(SECRETARY))
    await slack.submit(SECRETARY, {"file": [hand_in(slack, "Quote.docx", WORD)]})
    assert {"decision.papers", "vote.change"} <= set(slack.actions(await workspace.told(GP, "added a paper")))

    await open_change_form(workspace, LEAD, card)
    assert list(read_fields(slack, LEAD)) == ["title", "date", "time", "file", "note"]
    await slack.press_view(LEAD, "decision.correct")
    assert "Votes already cast will not count" in str(slack.view(LEAD))
    assert read_deadline(slack) == deadline
    assert (await slack.submit(LEAD, {"text": "That we open on Sundays."})).result == "clear"
    card = await workspace.said("That we open on Sundays.")
    assert "Papers (1)" in str(card)

    await slack.command(LEAD, CHANNEL, f"/quorate withdraw cluster-{YEAR}-3")
    await workspace.fill_in(LEAD, reason="Wrong cost.")
    await workspace.until(
        lambda: any(c["ts"] == card["ts"] and "Withdrawn" in shown(c) for c in workspace.cards()), "it"
    )
    assert not any("decision.again" in slack.actions(c) for c in workspace.cards())
    await slack.press(GP, CHANNEL, card["ts"], "decision.explain")
    assert "decision.again" not in slack.actions(slack.view(GP))
    await slack.press(LEAD, CHANNEL, card["ts"], "decision.explain")
    await slack.press_view(LEAD, "decision.again")
    assert read_deadline(slack) == deadline
    assert [option["text"]["text"] for option in read_fields(slack, LEAD)["kept"]["initial_options"]] == ["Quote"]
    await slack.close(LEAD)
    await workspace.move(to=f"{deadline[0]}T{deadline[1]}:00+00:00")
    await slack.command(LEAD, CHANNEL, f"/quorate again cluster-{YEAR}-3")
    await slack.submit(LEAD, {"text": "That we open on Mondays.", "kept": [], "hours": "1"})
    card = await workspace.said("That we open on Mondays.")
    assert ("Urgent" in shown(card), "Papers (" in str(card)) == (True, False)
