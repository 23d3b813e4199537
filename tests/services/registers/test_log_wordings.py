"""Wherever people read a log, it says what was decided. The values that programs read stay as they are."""

import io

import pytest
from openpyxl import load_workbook

from bot.documents.model.kept import packed, said_in, unpacked
from bot.documents.writers import tables, workbook
from bot.services.bodies.erasure import Erase, erase
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.search import LogQuery, search_log
from bot.services.registers.public_site import SiteQuery, site
from bot.text import words
from bot.views.decisions.log import render_modal
from bot.views.papers import public_site
from bot.views.papers.downloads import drawn
from tests.support.services.corrections.correcting import TEN
from tests.support.services.meeting_world import gathered, matters
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, SECRETARY, Query
from tests.support.services.write_up_world import SPENDING, enter_motion, finish_meeting

WORDING = "That we pay Hafan Care for mornings only"


async def decide(world, title="", confidential=None):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN, matters="Physio")
    (item,) = await matters(world, meeting)
    await world.do(lambda tx, _: tx.update_item(item.id, confidential=confidential), Query, SECRETARY)
    await enter_motion(world, meeting, **{**SPENDING, "title": title, "text": WORDING})
    await finish_meeting(world, meeting)


async def load(world, kind, person=SECRETARY):
    return drawn(await world.ask(document, DocumentQuery, person, document=kind, body=world.body), words())


async def read_logs(world, person=SECRETARY):
    """Return the text of the screen, the two logs and the site's two pages."""
    texts = [str(render_modal(await world.ask(search_log, LogQuery, person), words()))]
    texts += [said_in((await load(world, kind, person)).sheets[0]) for kind in (Document.DECISIONS, Document.LOG)]
    public = await world.ask(site, SiteQuery, body="cluster")
    money = await world.look(lambda tx: document(tx, public_site.list_documents(public, tx.act)["money"]))
    texts.append(said_in(public_site.render_lists(public, words())["index"]))
    texts.append(said_in(public_site.render_document(public, "money", money, words())))
    return texts


@pytest.mark.parametrize("title", ["", "Physio contract"])
async def test_each_log_gives_the_wording_once(world, title):
    await decide(world, title)
    assert [text.count(WORDING) for text in await read_logs(world)] == [1] * 5
    for kind in (Document.DECISIONS, Document.LOG):
        book = unpacked(packed(await load(world, kind)))
        cell = load_workbook(io.BytesIO(workbook.write(book))).worksheets[0]["C4"]
        assert (cell.value, cell.comment.text) == (title or "Physio", WORDING)
        assert b"Hafan" not in tables.sheet(book.sheets[0])


async def test_a_confidential_wording_is_only_for_its_readers(world):
    await decide(world, "Physio contract", confidential="staff")
    assert WORDING in said_in(await load(world, Document.DECISIONS))
    assert "Hafan" not in str(await read_logs(world, ATTENDING["finance"]))


async def test_erased_words_leave_every_log(world):
    await decide(world, "Physio contract")
    accepted(
        await world.do(
            erase, Erase, SECRETARY, body=world.body, words="Hafan Care", person="", instead="[erased]", reason="Asked"
        )
    )
    assert "Hafan" not in str(await read_logs(world))
