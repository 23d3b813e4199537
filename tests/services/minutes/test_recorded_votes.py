"""A recorded vote names its voters to everyone who may read the item. Any other vote does not."""

from dataclasses import replace

import pytest

from bot.handlers.core.meeting_answers import save_corrections_and_store
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.briefs.documents import Document, DocumentQuery, document
from bot.services.checks.visibility import Readers
from bot.services.corrections.drafts import SaveCorrections
from bot.text import words
from bot.views.papers.downloads import drawn
from storage.facts import Sitting
from storage.facts.record_corrections import HowDecided, RecordedChange, ResultChange
from tests.services.meetings.helpers.show_of_hands import Motion
from tests.services.minutes import stored_world as stored
from tests.services.minutes.helpers import one_status as life
from tests.support.services.corrections import correcting
from tests.support.services.corrections.correcting import LEAD, correct, draft, hold_meeting, voted
from tests.support.services.meeting_world import close, gathered, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SEATS, SECRETARY, terms_data
from tests.support.services.write_up_world import audit, finish_meeting
from tests.support.views.papers.reading import lines

RECORDED = "This was a recorded vote. For: "


async def read(world, about, kind=Document.MINUTES, readers=Readers.OUTSIDE):
    brief = await world.ask(document, DocumentQuery, "", document=kind, about=about, owed=True, readers=readers)
    return "\n".join(lines(drawn(brief, words())))


async def get_name(world, seat):
    return (await world.look(lambda tx: tx.person(PEOPLE[seat]))).name


def mark(motion, *, is_recorded=True):
    return RecordedChange(decision=motion, is_recorded=is_recorded)


async def vote_in_slack(world, shown):
    terms = terms_data()
    terms["ballots"] |= {"shown": shown}
    world.body = (await world.adopt(key="other", channel="C0OTHER", terms=terms, meetings=())).body
    meeting = await gathered(world, SEATS[1:])
    motion = accepted(await put(world, meeting)).decision
    await world.votes(motion, [seat for seat in SEATS if seat != "gp"])
    await world.votes(motion, ["gp"], Choice.AGAINST)
    if (await world.brief(motion)).decision.current_state == "open":
        accepted(await close(world, motion))
    await finish_meeting(world, meeting)
    return meeting, motion


@pytest.mark.parametrize("is_recorded", [True, False])
def test_the_mark_names_even_a_unanimous_vote_to_outsiders_and_in_the_note(is_recorded):
    motion = Motion()
    motion.record(replace(motion.enter(), is_recorded=is_recorded))
    meeting = life.close(motion.life)
    for kind, readers in ((Document.MINUTES, Readers.OUTSIDE), (Document.NOTE, Readers.OUTSIDE)):
        text = life.read(motion.life, kind, meeting, readers=readers)
        assert (RECORDED in text, "For: " in text) == (is_recorded, is_recorded)


@pytest.mark.parametrize("is_recorded", [True, False])
def test_a_recorded_vote_is_not_called_a_show_of_hands(is_recorded):
    motion = Motion()
    motion.record(replace(motion.enter(against=["gp"]), is_recorded=is_recorded))
    text = life.read(motion.life, Document.MINUTES, life.close(motion.life), readers=Readers.OUTSIDE)
    assert "1 against" in text
    assert ("A show of hands was taken." in text) is not is_recorded


async def test_a_correction_sets_and_clears_the_mark_in_every_document_for_outsiders(world, tmp_path):
    meeting, motion = await hold_meeting(world)
    gp = await get_name(world, "gp")

    async def find_names():
        notice = (await read(world, motion, Document.NOTICE, Readers.PUBLIC)).splitlines()
        has_row = any(line.startswith(gp) and line.endswith("| Against") for line in notice)
        return f"Against: {gp}." in await read(world, meeting), has_row

    assert await find_names() == (False, False)
    assert not await correct(world, meeting, mark(motion))
    assert await find_names() == (True, True)
    assert (await draft(world, meeting, mark(motion))).errors["recorded"].code == "correction-unchanged"
    assert not await correct(world, meeting, mark(motion, is_recorded=False))
    assert await find_names() == (False, False)
    assert await audit(world, tmp_path) == ""


async def test_a_vote_in_slack_can_be_marked(world):
    meeting, motion = await vote_in_slack(world, "as-cast")
    assert not await correct(world, meeting, mark(motion))
    assert f"Against: {await get_name(world, 'gp')}." in await read(world, meeting)


async def test_a_secret_ballot_cannot_be_marked_and_a_stray_mark_shows_nothing(world):
    meeting, motion = await vote_in_slack(world, "never")
    assert (await draft(world, meeting, mark(motion))).errors["subject"].code == "correction-not-listed"
    await stored.change(world, lambda tx: tx.update(Sitting, meeting, named_votes=motion))
    assert "For: " not in await read(world, meeting, readers=Readers.MEMBERS)


async def test_names_that_replace_a_count_need_a_new_mark(world):
    meeting, motion = await hold_meeting(world)
    await correct(world, meeting, mark(motion))
    assert not await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(9, 1, 0)))
    assert (await draft(world, meeting, mark(motion))).errors["subject"].code == "correction-not-listed"
    hands = dict.fromkeys(SEATS[:10], "for") | {"gp": "against"}
    assert not await correct(world, meeting, voted(motion, **hands))
    assert "Against: " in await read(world, meeting, readers=Readers.MEMBERS)
    assert "Against: " not in await read(world, meeting)


async def test_the_names_stay_in_part_two_with_their_item(world):
    meeting, motion = await hold_meeting(world)
    await correct(world, meeting, mark(motion))
    item = (await matters(world, meeting))[0].id
    accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=item, reason="Staffing"))
    assert "For: " not in await read(world, meeting)
    assert "| Against" not in await read(world, motion, Document.NOTICE)


async def test_a_sent_draft_is_replaced_with_the_names_and_approval_fixes_them(world):
    held = await stored.hold_meeting(world, confidential=False)
    await stored.send(world, held)
    assert RECORDED not in await read(world, held.meeting)
    accepted(await draft(world, held.meeting, mark(held.decision)))
    shown = (await correcting.read(world, held.meeting)).drafts.fingerprint
    facts = {"meeting": held.meeting, "reason": "It was asked for.", "shown": shown}
    accepted(await world.do(save_corrections_and_store, SaveCorrections, SECRETARY, **facts))
    await stored.approve(world, held)
    assert isinstance(await draft(world, held.meeting, mark(held.decision, is_recorded=False)), Refusal)
    assert RECORDED in await read(world, held.meeting, readers=Readers.PUBLIC)
