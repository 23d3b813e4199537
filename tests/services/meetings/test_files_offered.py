"""The download form offers only what can be downloaded. A form has no channel, and nor has a file's delivery."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.agenda.guests import Invite, invite
from bot.services.alternates.nominations import (
    AnswerNomination,
    NominateAlternate,
    answer_nomination,
    nominate_alternate,
)
from bot.services.briefs.documents import Document, DocumentQuery
from bot.services.briefs.meeting import meeting_brief
from bot.services.documents.downloads import AskFile, OfferQuery, ask_file, offered
from bot.services.meetings.attendance import InviteGuest, invite_guest
from bot.services.minutes.minutes import SendMinutes, send_minutes
from bot.services.participants.meeting_facts import MeetingQuery
from bot.text import words
from bot.views.meetings.pages import agenda
from tests.support.services.corrections.correcting import hold_meeting
from tests.support.services.meeting_world import LEAD, close, gathered, matters, put
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, COLLEAGUE, PEOPLE, SECRETARY, refused


async def download(world, person, document, about="", body=""):
    query = DocumentQuery(act=world.act(person, ""), document=document, about=about, body=body)
    return await world.do(ask_file, AskFile, person, query=query, forms=("pdf",))


async def list_offers(world, person, **where):
    """Return the document and subject of each offer, having checked that it can be downloaded."""
    offers = await world.ask(offered, OfferQuery, person, **where)
    for offer in offers:
        result = await download(world, person, offer.document, offer.about, "" if offer.about else offer.body.id)
        assert not isinstance(result, Refusal), (offer.document, result.finding.code)
    return [(offer.document, offer.about) for offer in offers]


async def test_a_guest_for_a_meeting_is_offered_its_agenda_and_no_other(world):
    meeting = await gathered(world)
    accepted(await world.do(invite_guest, InviteGuest, LEAD, meeting=meeting, person=COLLEAGUE))
    world.now = world.now.replace(minute=30)
    (following,) = await world.look(lambda tx: [later.id for later in tx.meetings(world.body, after=world.now)])
    own = [(Document.AGENDA, meeting), (Document.PACK, meeting)]
    assert await list_offers(world, COLLEAGUE, channel=CHANNEL) == own
    assert await list_offers(world, COLLEAGUE) == own
    assert await list_offers(world, COLLEAGUE, about=following, channel=CHANNEL) == []
    assert (Document.AGENDA, following) in await list_offers(world, PEOPLE["gp"], channel=CHANNEL)


@pytest.mark.parametrize(("is_invited", "code"), [(True, "file-not-for-you"), (False, "no-such-meeting-here")])
async def test_a_guest_for_one_item_or_in_the_channel_is_offered_no_agenda(world, is_invited, code):
    meeting = await gathered(world)
    if is_invited:
        accepted(await world.do(invite, Invite, LEAD, item=(await matters(world, meeting))[0].id, person=COLLEAGUE))
    assert await list_offers(world, COLLEAGUE, channel=CHANNEL) == []
    assert await list_offers(world, COLLEAGUE, about=meeting, channel=CHANNEL) == []
    refused(await download(world, COLLEAGUE, Document.AGENDA, meeting), code)


async def test_an_agenda_has_a_download_button_only_for_someone_who_can_download_it(world):
    meeting = await gathered(world)
    accepted(await world.do(invite, Invite, LEAD, item=(await matters(world, meeting))[0].id, person=COLLEAGUE))
    for person, has_button in (COLLEAGUE, False), (PEOPLE["gp"], True):
        brief = await world.ask(meeting_brief, MeetingQuery, person, meeting=meeting, reader=person)
        assert ("Download" in str(agenda(brief, words()))) is has_button


@pytest.mark.parametrize("is_invited", [True, False])
async def test_a_guest_is_offered_only_the_notice_of_a_decision_under_their_item(world, is_invited):
    meeting = await gathered(world)
    item = (await matters(world, meeting))[0].id
    if is_invited:
        accepted(await world.do(invite, Invite, LEAD, item=item, person=COLLEAGUE))
    motion = (await put(world, meeting, item=item)).decision
    accepted(await close(world, motion))
    expected = [(Document.NOTICE, motion)] if is_invited else []
    assert await list_offers(world, COLLEAGUE, about=motion, channel=CHANNEL) == expected


async def test_a_deputy_for_one_vote_is_offered_no_registers_or_minutes(world):
    meeting, _ = await hold_meeting(world)
    accepted(await world.do(send_minutes, SendMinutes, SECRETARY, meeting=meeting))
    await world.meets(world.now + timedelta(days=1))
    world.now += timedelta(days=2)
    decision = await world.opened(if_asked="different", date="2026-12-14")
    asked = await world.do(nominate_alternate, NominateAlternate, PEOPLE["gp"], decision=decision, person=COLLEAGUE)
    accepted(await world.do(answer_nomination, AnswerNomination, COLLEAGUE, nomination=asked.nomination, accept=True))
    assert await list_offers(world, COLLEAGUE, about=f"={world.body}") == []
