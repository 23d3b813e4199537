"""Marking or erasing deletes the files that Quorate sent in Slack, and their readers can ask again."""

from datetime import timedelta

import pytest

from bot.delivery import uploading
from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.bodies.erasure import Erase, ErasePaper, WordsErased, erase, erase_paper
from bot.services.briefs.documents import Document, DocumentQuery
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.documents.downloads import AskFile, FileAsked, ask_file
from bot.services.meetings.agenda_editing import EditItem, edit_item
from bot.services.participants.kept_out import KeptOutChange
from bot.services.shared_writes import files
from bot.upgrades.runner import upgrade_data
from storage.facts import Act
from storage.facts.acts import Outbox
from storage.migrations.versions.r0172_hiding_first import RECALL_EARLIER
from tests.support.faults.slack_requests import rows
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import Query
from tests.support.simulated import list_dms
from tests.support.storage.raw import execute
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

    async def ask(self, document, person=MEMBER, **more):
        paper, act = self.paper, self.act(person)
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


async def get_in_confidence(office):
    await office.mark()
    await office.get("paper", "terms")
    await office.get("pack", part_two=True)
    assert len(office.list_names()) == 3


async def test_a_confidential_file_is_deleted_after_24_hours_and_a_member_can_ask_again(office):
    await get_in_confidence(office)
    assert sum("deleted from Slack in 24 hours" in message["text"] for message in list_dms(office.slack, MEMBER)) == 2
    await office.workspace.move(seconds=24 * 3600 - 120, settle=True)
    assert len(office.list_names()) == 3

    await office.workspace.move(seconds=120, settle=True)
    await office.wait_for_removals(2)
    assert ["terms" in name for name in office.list_names()] == [True]
    await office.get("paper")
    assert len(office.list_names()) == 2


async def rule_out(office):
    item = {"item": office.paper.item, "kind": "personal", "nature": "My sister."}
    declared = await office.store.run(declare_on_item, DeclareOnItem(act=office.act(MEMBER), **item))
    ruling = RuleOnItem(act=office.act("U0LEAD"), conflict=declared.conflict, ruling=Ruling.WITHDRAW)
    accepted(await office.store.run(rule_on_item, ruling))


async def resign(office):
    def read(tx, _):
        return next(seat for seat, person in tx.holders(office.paper.body).items() if person == MEMBER)

    seat = await office.store.read(read, Query(act=office.act(SECRETARY)))
    command = EndAppointment(act=office.act(SECRETARY), body=office.paper.body, place=f"seat:{seat}", agreed="Resigned")
    accepted(await office.store.run(end_appointment, command))


@pytest.mark.parametrize("lose_right", [rule_out, resign])
async def test_a_confidential_file_is_deleted_once_its_reader_loses_the_right(office, lose_right):
    await get_in_confidence(office)
    await lose_right(office)
    await office.wait_for_removals(2)
    assert ["terms" in name for name in office.list_names()] == [True]


@pytest.mark.parametrize("is_confirmed", [True, False], ids=["later", "as it arrives"])
async def test_keeping_the_secretary_out_deletes_only_her_file_and_sends_no_other(office, monkeypatch, is_confirmed):
    monkeypatch.setattr(files, "SHARING_TIME", timedelta(seconds=30))
    await office.mark()
    await office.get("agenda", part_two=True)
    monkeypatch.setattr("bot.delivery.outbox.SEEN_SECONDS", 0.05 if is_confirmed else 3)
    key = await office.ask("agenda", SECRETARY, part_two=True)
    await office.workspace.until(lambda: len(office.list_names()) == 2, "her file")
    if is_confirmed:
        await office.wait_until_sent(key)
    else:
        await office.workspace.until(lambda: rows(office.store, Outbox, "id", key=key, why="to be seen"), "the share")
    before = list_dms(office.slack, SECRETARY)
    position, count = next(at for at, message in enumerate(before) if "24 hours" in message["text"]), len(before)

    command = EditItem(act=office.act("U0LEAD"), item=office.paper.item, kept_out=KeptOutChange(added=(SECRETARY,)))
    accepted(await office.store.run(edit_item, command))
    await office.workspace.until(lambda: REMOVED in list_dms(office.slack, SECRETARY)[position]["text"], "the removal")
    await office.workspace.move(seconds=60, settle=True)
    assert (len(office.list_names()), len(list_dms(office.slack, SECRETARY))) == (1, count)
    assert not any(REMOVED in message["text"] for message in list_dms(office.slack, MEMBER))


async def test_a_file_is_not_shared_if_its_reader_loses_the_right_during_the_upload(office, monkeypatch):
    upload = uploading.send_file_data

    async def rule_meanwhile(client, url, data):
        await rule_out(office)
        await upload(client, url, data)

    await office.mark()
    monkeypatch.setattr(uploading, "send_file_data", rule_meanwhile)
    monkeypatch.setattr("bot.delivery.outbox.LEASE_SECONDS", 1)
    await office.get("paper")
    assert office.list_names() == []
    assert not any(REMOVED in message["text"] for message in list_dms(office.slack, MEMBER))


async def test_the_upgrade_recalls_earlier_confidential_files_and_no_others(office):
    await get_in_confidence(office)
    await office.get("agenda")
    database = office.workspace.demo.database
    execute(database, "DELETE FROM outbox WHERE kind = 'file-expiry'")
    execute(database, RECALL_EARLIER)
    await upgrade_data(office.store, is_server=True)
    await office.wait_for_removals(2)
    assert sorted(name.endswith("-part-1.docx") or "terms" in name for name in office.list_names()) == [True, True]


@pytest.mark.provokes("undeliverable")
@pytest.mark.parametrize("can_delete", [True, False])
async def test_a_document_that_came_as_text_is_deleted_if_it_cannot_be_edited(office, monkeypatch, can_delete):
    monkeypatch.setattr(office.workspace.demo.bot.delivery.uploads, "site", "")
    office.slack.weather.add(method="files.getUploadURLExternal", kind="error", code="file_type_not_allowed")
    await office.get("agenda")
    text = list_dms(office.slack, MEMBER)[-1]
    office.slack.weather.add(method="chat.update", kind="error", code="edit_window_closed")
    if not can_delete:
        office.slack.weather.add(method="chat.delete", kind="error", code="cant_delete_message")
    await office.mark()
    await office.workspace.move(seconds=1, settle=True)
    assert (text in list_dms(office.slack, MEMBER)) is not can_delete
    alerts = [message for message in list_dms(office.slack, SECRETARY) if "would not edit" in message["text"]]
    assert any(MEMBER in str(alert) for alert in alerts) is not can_delete
