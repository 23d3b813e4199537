"""Marking or erasing deletes the files that Quorate sent in Slack, and their readers can ask again."""

from datetime import timedelta

import pytest

from bot.delivery import uploading
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.erasure import Erase, ErasePaper, WordsErased, erase, erase_paper
from bot.services.briefs.documents import Document, DocumentQuery
from bot.services.documents.downloads import AskFile, FileAsked, ask_file
from bot.services.shared_writes import files
from storage.facts import Act
from storage.facts.acts import Outbox
from tests.support.faults.slack_requests import rows
from tests.support.services.world import Query
from tests.support.simulated import list_dms
from tests.support.stories.papers.uploaded_papers import MEMBER, SECRETARY, open_form, submit, wait_for
from tests.support.stories.workspace import open_prepared_workspace, shown
from tests.support.writers.uploaded import make_pdf

REMOVED = "This copy was removed"


class Office:
    """The demo's cluster, whose next agenda has Staffing, with the paper Winter rota."""

    def __init__(self, workspace):
        self.workspace, self.slack, self.store = workspace, workspace.slack, workspace.demo.bot.store

    def act(self, person):
        return Act(team=self.slack.world.team_id, person=person)

    async def load(self):
        def read(tx, _):
            (upload,) = tx.uploads(tx.body_by_key("cluster").id)
            return upload

        self.paper = await self.store.read(read, Query(act=self.act(SECRETARY)))

    async def ask(self, document, **more):
        paper, act = self.paper, self.act(MEMBER)
        about = {"paper": f"{paper.meeting} {paper.item} {paper.id}", "terms": ""}.get(document, paper.meeting)
        query = DocumentQuery(act=act, document=Document(document), body=paper.body, about=about, **more)
        form = {"paper": "original", "terms": "workbook"}.get(document, "word")
        asked = await self.store.run(ask_file, AskFile(act=act, query=query, forms=(form,)))
        assert isinstance(asked, FileAsked)
        return asked.message

    async def get(self, *documents, **more):
        for key in [await self.ask(document, **more) for document in documents]:
            await self.wait_until_sent(key)

    async def wait_until_sent(self, key):
        await self.workspace.until(lambda: rows(self.store, Outbox, "id", key=key, state="sent"), "the file")

    async def mark(self):
        command = KeepConfidential(act=self.act(SECRETARY), item=self.paper.item, reason="Personnel")
        assert (await self.store.run(keep_confidential, command)).confidential

    def list_names(self):
        return [
            file.name for file in self.slack.stage.files.values() if file.shared and file.name.startswith("cluster")
        ]

    async def wait_for_removals(self, count):
        def is_done():
            return sum(REMOVED in message["text"] for message in list_dms(self.slack, MEMBER)) == count

        await self.workspace.until(is_done, "the removals")


@pytest.fixture
async def office(tmp_path, monkeypatch):
    monkeypatch.setattr("bot.delivery.outbox.SEEN_SECONDS", 0.05)
    monkeypatch.setattr(files, "SHARING_TIME", timedelta())
    async with open_prepared_workspace(tmp_path) as workspace:
        await open_form(workspace.slack)
        await submit(workspace.slack, "rota.pdf", make_pdf("Rota"))
        await wait_for(workspace, "Paper added")
        office = Office(workspace)
        await office.load()
        yield office


async def test_marking_deletes_the_agenda_and_the_paper_however_old_and_a_member_can_ask_again(office):
    await office.get("agenda", "paper", "terms")
    await office.store.clearing.clear_all(await office.store.now() + timedelta(days=500))
    await office.mark()
    await office.wait_for_removals(2)
    (terms,) = office.list_names()
    assert "terms" in terms

    await office.get("paper")
    assert office.list_names()[1].endswith("-confidential.pdf")
    assert "rota" not in str(list_dms(office.slack, MEMBER)[-1]).lower()


async def test_erasing_words_deletes_only_the_files_that_have_them(office):
    await office.get("agenda", "paper", "terms")
    gone = {"words": "Staffing", "person": "", "reason": "A mistake", "instead": "Erased"}
    erased = await office.store.run(erase, Erase(act=office.act(SECRETARY), body=office.paper.body, **gone))
    assert isinstance(erased, WordsErased)
    await office.wait_for_removals(1)
    assert ["agenda" in name for name in office.list_names()] == [False, False]


async def test_erasing_a_paper_deletes_it_and_the_pack(office):
    await office.get("pack", "paper", "terms")
    command = ErasePaper(act=office.act(SECRETARY), body=office.paper.body, paper=office.paper.id, reason="Patients")
    assert isinstance(await office.store.run(erase_paper, command), WordsErased)
    await office.wait_for_removals(2)
    assert ["terms" in name for name in office.list_names()] == [True]


async def test_a_file_that_was_made_before_the_marking_is_never_shared(office, monkeypatch):
    upload, made = uploading.send_file_data, []

    async def mark_meanwhile(client, url, data):
        made.append(data)
        if len(made) == 1:
            await office.mark()
        await upload(client, url, data)

    monkeypatch.setattr(uploading, "send_file_data", mark_meanwhile)
    monkeypatch.setattr("bot.delivery.outbox.LEASE_SECONDS", 1)
    await office.get("agenda")
    (name,) = office.list_names()
    assert (len(made), name.endswith("-part-1.docx")) == (2, True)


async def test_a_document_that_came_as_text_is_removed_and_part_two_never_comes_as_text(office, monkeypatch):
    monkeypatch.setattr(office.workspace.demo.bot.delivery.uploads, "site", "")
    office.slack.weather.add(method="files.getUploadURLExternal", kind="error", code="file_type_not_allowed")
    await office.get("agenda")
    assert "Staffing" in shown(list_dms(office.slack, MEMBER)[-1])
    await office.mark()
    await office.wait_for_removals(1)
    await office.get("agenda", part_two=True)
    assert "quorate file agenda" in shown(list_dms(office.slack, MEMBER)[-1])
    assert "Staffing" not in str(list_dms(office.slack, MEMBER))


@pytest.mark.provokes("undeliverable")
@pytest.mark.parametrize("code", ["file_deleting_disabled", "missing_scope"])
async def test_the_officers_are_told_if_slack_refuses_to_delete(office, code):
    await office.get("paper")
    office.slack.weather.add(method="files.delete", kind="error", code=code)
    await office.mark()
    assert code in shown(await office.workspace.told(SECRETARY, "Slack has not deleted a file"))
