"""A motion with no title of its own is shown by its wording, while the record and exports keep its item's name."""

import pytest

from bot.documents.model.kept import said_in
from bot.services.agenda.items import set_title
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.briefs.search import LogQuery, Search, search_log
from bot.services.checks.visibility import WITHHELD
from bot.services.corrections.drafts import DraftWording, draft_wording
from bot.text import own, words
from bot.views.decisions.card import card
from bot.views.decisions.log import render_modal
from bot.views.minutes.minutes import over
from bot.views.papers import original_minutes
from bot.views.papers.downloads import drawn
from tests.support.services.corrections.correcting import TEN, confirm, save
from tests.support.services.meeting_world import gathered, look, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import ATTENDING, SECRETARY, Query
from tests.support.services.write_up_world import SPENDING, answer, audit, enter_motion, finish_meeting, start_write_up
from tests.support.views.reading import read

ITEM, WORDING = "Application for six houses", "That the council objects to the application"


async def decide(world, title=""):
    await world.adopt(meetings=())
    meeting = await gathered(world, TEN, matters=ITEM)
    motion = await enter_motion(world, meeting, title=title, text=f"{WORDING}.")
    await finish_meeting(world, meeting)
    return meeting, motion


async def load(world, kind, about=""):
    return drawn(
        await world.ask(document, DocumentQuery, SECRETARY, document=kind, body=world.body, about=about), words()
    )


async def get_titles(world, motion):
    decision = await world.look(lambda tx: tx.decision(motion))
    return decision.title, decision.stored_title


@pytest.mark.parametrize("title", ["", ITEM], ids=["no title", "as earlier releases stored it"])
async def test_it_is_shown_by_its_wording_and_exported_under_its_items_name(either, tmp_path, title):
    meeting, motion = await decide(either, title)
    brief = await look(either, meeting)
    assert f"Carried: {WORDING} (item" in over(brief, {}, words()).text
    assert (await load(either, Document.NOTICE, motion)).subtitle == WORDING
    for typed in ("", "six houses", "objects"):
        log = await either.ask(search_log, LogQuery, SECRETARY, search=Search(words=typed))
        shown = read(render_modal(log, words())["blocks"])
        assert (shown.count(WORDING), shown.count(f"{ITEM} · cluster-2026-1")) == (1, 1)
    assert [row.title for row in await either.look(lambda tx: tx.latest([either.body], limit=5))] == [WORDING]

    book = await load(either, Document.DECISIONS)
    register, wordings = book.sheets
    assert (register.rows[0][2], book.csv_sheets) == (ITEM, (register,))
    assert wordings.rows == (("cluster-2026-1", ITEM, f"{WORDING}."),)
    assert said_in(original_minutes.minutes(brief, words().as_released())).count(WORDING) == 1
    assert await audit(either, tmp_path) == ""


async def test_a_title_of_its_own_is_kept(world):
    _, motion = await decide(world, "Objection to six houses")
    assert await get_titles(world, motion) == ("Objection to six houses",) * 2


async def test_a_card_gives_a_short_wording_once(world):
    meeting = await gathered(world, matters=ITEM)
    motion = accepted(await put(world, meeting, title="", text=f"{WORDING}."))
    assert motion.title == WORDING
    message = card(await world.brief(motion.decision), words())
    assert " ".join(read(message.blocks)).count(WORDING) == 1
    assert (message.text.count(WORDING), ITEM in str(message.blocks)) == (1, False)


async def test_a_long_wording_keeps_its_sense_in_any_room_and_is_quoted_in_full(world):
    text = f"That the application for {'six large detached houses and ' * 9}a shop be refused."
    motion = accepted(await put(world, await gathered(world), title="", text=text))
    brief = await world.brief(motion.decision)
    assert {own(brief.decision.title, most) for most in (40, 80, 150)} == {brief.decision.ref}
    assert own(brief.decision.title, 2900) == brief.decision.text.removesuffix(".")
    assert brief.decision.title == brief.decision.ref
    assert text in " ".join(read(card(brief, words()).blocks))


async def test_renaming_the_item_does_not_make_its_old_name_a_title(world):
    meeting = await gathered(world, matters=ITEM)
    motion = await put(world, meeting, title="", text=WORDING)
    (item,) = await matters(world, meeting)
    await world.do(lambda tx, _: set_title(tx, item, "Planning") and None, Query, SECRETARY)
    assert await get_titles(world, motion.decision) == (WORDING, ITEM)


async def test_a_confidential_motions_wording_and_item_stay_hidden(world):
    meeting = await gathered(world, matters=ITEM)
    (item,) = await matters(world, meeting)
    await world.do(lambda tx, _: tx.update_item(item.id, confidential="staff"), Query, SECRETARY)
    await put(world, meeting, title="", text=WORDING)
    log = await world.ask(search_log, LogQuery, ATTENDING["finance"])
    assert [line.decision.title for line in log.lines] == [WITHHELD]
    assert not {"objects", "houses"} & set(" ".join(read(render_modal(log, words())["blocks"])).split())


@pytest.mark.parametrize(
    ("before", "typed", "after"),
    [
        ("", "", ("That the council supports it", ITEM)),
        ("", ITEM, ("That the council supports it", ITEM)),
        ("", WORDING, ("That the council supports it", ITEM)),
        ("Objection", "", ("That the council supports it", ITEM)),
        ("", "Support", ("Support", "Support")),
    ],
)
async def test_the_name_follows_a_corrected_wording(world, tmp_path, before, typed, after):
    meeting, motion = await decide(world, before)
    form = {"decision": motion, "title": typed, "text": "That the council supports it.", "decision_class": "ordinary"}
    accepted(await world.do(draft_wording, DraftWording, SECRETARY, **form))
    if (await save(world, meeting)).is_waiting:
        accepted(await confirm(world, meeting))
    assert await get_titles(world, motion) == after
    assert await audit(world, tmp_path) == ""


async def test_the_financial_log_gives_the_wording_of_spending(world):
    meeting = await start_write_up(world)
    motion = await enter_motion(world, meeting, text="That we buy a swing.", **SPENDING)
    await finish_meeting(world, meeting)
    accepted(await answer(world, "lead", motion))
    assert [row[2] for row in (await load(world, Document.LOG)).sheets[-1].rows] == ["That we buy a swing."]
