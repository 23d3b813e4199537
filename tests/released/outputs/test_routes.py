"""Downloads in Slack, by a private link and on the web page have the released headings, and can be imported."""

import io
import re

import aiohttp
import openpyxl
import pytest

from bot.documents.writers import written
from bot.imports.earlier import lines_in
from bot.imports.files import read_workbook
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.released.outputs.commands import HEADING_ROW
from tests.released.outputs.samples import read_samples
from tests.support.outside.phone import Phone
from tests.support.simulated import list_dms
from tests.support.stories.workspace import open_prepared_workspace

MEMBER, CHANNEL = "U0PHARMACY", "C0CLUSTER"
HEADINGS = [line.split(" | ")[1] for line in read_samples("vocabulary")["log: budgets"] if not line.startswith("(")]


@pytest.fixture
async def workspace(tmp_path):
    async with open_prepared_workspace(tmp_path, with_email=True) as opened:
        yield opened


def read_headings(data):
    return [cell.value for cell in openpyxl.load_workbook(io.BytesIO(data))["Budgets"][HEADING_ROW]]


async def fetch(url):
    async with aiohttp.ClientSession() as session, session.get(url) as response:
        return await response.read()


async def ask_for_log(slack):
    await slack.command(MEMBER, CHANNEL, "/quorate file log")
    await slack.submit(MEMBER, {})


async def test_a_file_in_slack_and_a_private_link_have_the_released_headings(workspace):
    slack = workspace.slack
    await ask_for_log(slack)
    message = await workspace.until(
        lambda: next((m for m in list_dms(slack, MEMBER) if m.get("files")), None), "a file"
    )
    assert read_headings(await fetch(message["files"][0]["url_private"])) == HEADINGS

    slack.weather.add(method="files.getUploadURLExternal", kind="error", code="missing_scope")
    await ask_for_log(slack)
    message = await workspace.told(MEMBER, "private link")
    assert read_headings(await fetch(re.search(r"http://[^']+", str(message["blocks"]))[0])) == HEADINGS


async def test_a_download_on_the_web_page_has_the_released_headings(workspace):
    phone = Phone(workspace)
    await phone.sign_in()
    await phone.press("Agenda")
    await phone.press("Download")
    await phone.press("Continue", {"Document": "Financial log"})
    assert read_headings((await phone.press("Download")).body) == HEADINGS


@pytest.fixture(params=["en", "cy"])
def import_back(request, briefs):
    """Return a function that writes a workbook and reads its records, which must need no help."""

    def read(kind):
        result = lines_in(read_workbook(written(drawn(briefs[kind], words(request.param)), "workbook")))
        assert (result.known, result.lacking, result.faults, result.review.questions) == (True, {}, (), [])
        return [line.cells for line in result.lines]

    return read


def test_the_registers_can_be_imported(import_back):
    records = import_back("registers")
    (decision,) = (cells for cells in records if cells.get("ref") == "cluster-2026-1")
    assert (decision["day"], decision["amount"]) == ("2026-12-01", "12500.00")
    (interest,) = (cells for cells in records if cells["title"] == "Hanner")
    assert (interest["who"], interest["organisation"]) == ("Fferyllydd Pen‑y‑graig", "Fferyllfa’r Bont Cyf.")
    assert interest["kind"] in {"Financial", "Ariannol"}


def test_the_budgets_can_be_imported(import_back):
    days = {"begins": "2026-04-01", "ends": "2027-03-31"}
    amounts = {"amount": "40000.00", "decided": "25000.00"}
    assert import_back("log") == [{"title": "Arian y clwstwr", "source": "Y Grŵp", **days, **amounts}]


def test_the_examples_of_the_empty_workbook_are_not_imported(import_back):
    assert import_back("earlier") == []
