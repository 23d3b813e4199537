"""Doubtful points that a body reads otherwise: what people may do, and are told, follows its answers."""

from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.decisions.signature import Sign, sign
from bot.services.meetings.attendance import NoteActing, note_acting
from bot.services.meetings.chairing import Begin, begin
from bot.services.setup.drafts import FillBlanks, StartDraft, fill_blanks, start_draft
from bot.text import words
from bot.views.messages import render
from storage.facts import Draft
from tests.support.services.alternates.alternate_confirmations import named
from tests.support.services.meeting_world import HELD, LEAD, called, here, look
from tests.support.services.votes.urgent import URGENT
from tests.support.services.world import COLLEAGUE, FILL, OTHER, PEOPLE, SECRETARY, SIGNATORY, refused


async def reading(world, **answers):
    """A body that has chosen these answers when it was set up."""
    world.body = ""
    answer = await world.adopt(key="ours", channel="C0OURS", fill={**FILL, **answers})
    assert world.body, answer


async def test_where_the_signatory_is_asked_first_nothing_is_decided_until_then(either):
    await reading(either, signatory_asked="first")
    decision = await either.opened(**URGENT, decision_class="financial", amount="2,400")
    brief = await either.brief(decision)
    assert (brief.outcome.result, brief.outcome.waiting_for) == ("undetermined", {"signature"})
    told = render("urgent-decided", brief, {}, (words(),))
    assert "Chair’s action proposed" in told.text
    assert [one["to"] for one in await either.parcels("signature-request")] == [SIGNATORY]
    await either.do(sign, Sign, SIGNATORY, decision=decision, signed=True)
    assert (await either.brief(decision)).outcome.result == "carried"


async def test_where_deputies_are_named_before_the_meeting_nobody_is_seated_at_it(world):
    await reading(world, deputy_named="before")
    meeting = await called(world)
    await named(world, meeting, "gp")
    await begun_now(world, meeting)
    assert hasattr(await here(world, meeting, COLLEAGUE), "there")
    late = {"body": world.body, "scope": "meeting", "meeting": meeting, "person": OTHER}
    given = await world.do(name_alternate, NameAlternate, PEOPLE["dental"], **late)
    await world.do(answer_mandate, AnswerMandate, OTHER, mandate=given.mandate, accept=True)
    answer = await world.do(note_acting, NoteActing, LEAD, meeting=meeting, seat="dental", person=OTHER)
    refused(answer, "not-named-before", "3.2.2")
    assert {one.seat for one in (await look(world, meeting)).presences} == {"lead", "gp"}


async def begun_now(world, meeting):
    world.now = HELD
    await world.do(begin, Begin, LEAD, meeting=meeting)


async def test_the_usual_answer_is_not_kept_and_another_is(world):
    draft = (await world.do(start_draft, StartDraft, SECRETARY, body=world.body)).draft
    for answer, kept in (("members", None), ("votes", "votes"), ("members", None)):
        await world.do(fill_blanks, FillBlanks, SECRETARY, draft=draft, values={"majority_of": answer})
        assert (await world.look(lambda tx: tx.get(Draft, draft))).fill.get("majority_of") == kept
