"""People get a document as a file: beside what is shown in two taps, by a word that they type, and when a meeting closes."""

import io
from datetime import timedelta

import aiohttp
import docx
import pytest
from playwright.async_api import expect

from bot.evidence.verifier.main import verify
from tests.stories.steps import MESSAGES
from tests.support.simulated import list_dms
from tests.support.stories.workspace import shown

LEAD, PHARMACY, NOBODY = "U0LEAD", "U0PHARMACY", "U0ALTERNATE2"


async def _fetched(address):
    async with aiohttp.ClientSession() as session, session.get(address) as answer:
        return answer.status, await answer.read()


@pytest.mark.browser
async def test_an_agenda_comes_as_a_file_in_two_taps_and_a_register_as_a_workbook(demo, visit):
    window = await visit()
    await window.type("/quorate agenda")
    await expect(window.dialog).to_be_visible()
    await window.tap(window.dialog, "file.ask")
    await expect(window.field("form")).to_be_visible()
    await window.picture("file-form")
    await window.send()
    await window.sees("Your file is on its way.")
    await expect(window.dialog).to_have_count(0)
    await window.go(MESSAGES)
    message = await window.sees("Agenda", ".docx")
    await window.picture("file-in-message")
    status, data = await _fetched(demo.slack.url + await message.locator(".files a").get_attribute("href"))
    assert status == 200
    assert docx.Document(io.BytesIO(data)).paragraphs
    await window.type("/quorate file")
    await window.fill(what="Register of interests")
    kinds = window.dialog.locator('[data-input-block^="form~"]')  # a register offers others than an agenda
    await window.fill(**{await kinds.get_attribute("data-input-block"): "CSV", "tongue": "English and Welsh"})
    await window.picture("file-register")
    await window.send()
    message = await window.sees("interests.csv")
    await expect(message.locator(".files a")).to_have_count(2)


@pytest.mark.parametrize("code", ["missing_scope", "file_upload_quota_exceeded", "unknown_subtype"])
async def test_where_slack_takes_no_files_an_address_leads_to_it_for_a_day(demo, code):
    demo.slack.weather.add(method="files.getUploadURLExternal", kind="error", code=code)
    await demo.slack.command(PHARMACY, "C0CLUSTER", "/quorate file agenda")
    await demo.slack.submit(PHARMACY, {})
    message = await demo.told(PHARMACY, "private link")
    (address,) = {one["url"] for one in _links(message["blocks"])}
    status, data = await _fetched(address)
    assert (status, data[:2]) == (200, b"PK")
    secret = address.split("/")[-2]
    for other in (
        address.replace(secret, "x" * len(secret)),
        address.replace("en-word", "en-pdf"),
        address.replace(PHARMACY, LEAD),
    ):
        assert (await _fetched(other))[0] == 404
    await demo.advance(timedelta(hours=25))
    assert (await _fetched(address))[0] == 404


def _links(node):
    if isinstance(node, dict):
        if node.get("type") == "link":
            yield node
        node = list(node.values())
    for one in node if isinstance(node, list) else ():
        yield from _links(one)


async def test_a_stranger_to_the_body_is_offered_nothing(demo):
    await demo.slack.command(NOBODY, "C0GENERAL", "/quorate file minutes")
    assert "nothing for you to download" in str(demo.slack.view(NOBODY)["blocks"])


async def test_the_notice_of_a_decision_is_had_by_its_reference_once_it_is_closed(demo):
    ref = shown(demo.card()).rpartition(" · ")[2]
    await demo.slack.command(PHARMACY, "C0CLUSTER", f"/quorate file {ref}")
    assert "still open" in str(demo.slack.view(PHARMACY)["blocks"])
    await demo.slack.close(PHARMACY)
    await demo.slack.command(PHARMACY, "C0CLUSTER", "/quorate file notice")
    assert "Add the reference of a decision that has closed" in str(demo.slack.view(PHARMACY)["blocks"])
    await demo.slack.close(PHARMACY)
    await demo.advance(timedelta(days=14))
    for typed in (ref, f"notice {ref.upper()}"):
        await demo.slack.command(PHARMACY, "C0CLUSTER", f"/quorate file {typed}")
        assert f"Notice of decision, {ref}" in str(demo.slack.view(PHARMACY)["blocks"])
        await demo.slack.close(PHARMACY)
    await demo.slack.command(PHARMACY, "C0CLUSTER", "/quorate file notice")
    await demo.slack.submit(PHARMACY, {})
    message = await demo.until(
        lambda: next((m for m in list_dms(demo.slack, PHARMACY) if m.get("files")), None), "a file"
    )
    assert [one["name"] for one in message["files"]] == [f"{ref}-notice-of-decision.docx"]


async def test_an_officer_gets_the_evidence_of_the_record_and_an_auditor_finds_that_it_agrees(demo):
    await demo.slack.command(PHARMACY, "C0CLUSTER", "/quorate file evidence")
    assert "auditor" not in str(demo.slack.view(PHARMACY)), "it is for those in charge"
    await demo.slack.command(LEAD, "C0CLUSTER", "/quorate members")
    answer = demo.slack.messages("C0CLUSTER", LEAD)[-1]
    await demo.slack.press(LEAD, "C0CLUSTER", answer["ts"], "file.ask")
    assert "Give it only to an auditor" in str(demo.slack.view(LEAD)["blocks"])
    await demo.slack.submit(LEAD, {})
    message = await demo.until(lambda: next((m for m in list_dms(demo.slack, LEAD) if m.get("files")), None), "a file")
    assert "This file shows how named people voted" in message["text"]
    (file,) = message["files"]
    status, data = await _fetched(file["url_private"])
    said = io.StringIO()
    assert (status, verify(io.BytesIO(data), (), None, (), said)) == (200, 0), said.getvalue()
