"""The report that goes to the body above: whose words it has, where it begins, and who gets the file."""

from datetime import timedelta

import pytest

from bot.rules.facts.findings import Refusal
from bot.services.briefs.documents import Document, DocumentBrief, DocumentQuery, document
from bot.services.duties.parent_reports import SendingQuery, sending
from bot.text import words
from bot.views.papers.downloads import drawn
from tests.services.between.helpers.sending_up import UPDATE, above, send
from tests.services.duties.owing import owed
from tests.support.services.planning import CHAIR
from tests.support.services.world import COLLEAGUE, PEOPLE, SEATS, START

LEAD = PEOPLE["lead"]


@pytest.fixture
async def below(world):
    """A cluster under a planning group, two months on."""
    world.group = await above(world)
    world.now = START + timedelta(days=60)
    return world


async def decided(world, title):
    closes = world.now + timedelta(days=8)
    decision = await world.opened(title=title, date=closes.date().isoformat(), time="17:00", if_asked="different")
    await world.votes(decision, SEATS[:10])
    await world.close(decision, closes.replace(hour=17, minute=0, second=0, microsecond=0))


async def report(world, about="", by=LEAD):
    return await world.ask(document, DocumentQuery, by, document=Document.REPORT, body=world.body, about=about)


def said(found, language="en"):
    assert isinstance(found, DocumentBrief), found
    paper = drawn(found, words(language))
    parts = [getattr(one, "runs", ()) for one in paper.parts]
    return "\n".join("".join(run.words for run in runs) for runs in parts)


async def reported(world, about=""):
    return [one.decision.title for one in (await report(world, about)).about.decided]


async def test_each_report_begins_where_the_last_of_its_kind_ended(below):
    """A plan that is sent in between is no report: what was decided until then is still to be told."""
    await decided(below, "First")
    first = await send(below)
    assert await reported(below, first.sent) == ["First"]
    await decided(below, "Second")
    await send(below, duty="", title="A plan", asks="approve")
    later = await send(below, duty="programme-update:2027-05-10")
    assert await reported(below, later.sent) == ["Second"]
    await decided(below, "Third")
    assert await reported(below) == ["Third"], "a draft of the next"
    assert await reported(below, first.sent) == ["First"], "one that was sent stays as it was"


async def test_the_form_opens_with_the_words_of_the_last_one_and_the_report_has_them(below):
    own = {"attention": "Waits have grown.", "concern": "The rota is over its budget."}
    assert UPDATE in await owed(below, below.now + timedelta(days=40))
    sent = await send(below, words="", known="cluster-2027-1: carried", **own)
    assert UPDATE not in await owed(below, below.now + timedelta(days=40))
    told = said(await report(below, sent.sent))
    assert [one for one in own.values() if one not in told] == []
    assert "cluster-2027-1: carried" not in told, "the table says that"
    assert sent.words == "\n\n".join((*own.values(), "cluster-2027-1: carried"))
    brief = await below.ask(sending, SendingQuery, LEAD, body=below.body)
    assert (brief.last.attention, brief.last.concern) == tuple(own.values())


async def test_a_plan_to_be_approved_stands_on_the_agenda_in_its_own_words_alone(below):
    plan = {"title": "A plan", "words": "https://example.org/plan", "known": "cluster-2027-1: carried"}
    assert (await send(below, duty="", asks="approve", **plan)).words == "https://example.org/plan"


async def test_the_file_goes_to_its_sender_and_to_those_who_look_after_the_body_above(below):
    sent = await send(below)
    files = [one for one in await below.parcels("file") if one["data"]["document"] == "report"]
    assert sorted(one["to"] for one in files) == sorted((LEAD, COLLEAGUE))
    for person in (LEAD, COLLEAGUE, CHAIR):
        assert isinstance(await report(below, sent.sent, person), DocumentBrief)


async def test_nobody_else_reads_it_nor_a_draft_in_the_body_above(below):
    sent = await send(below)
    assert isinstance(await report(below, sent.sent, PEOPLE["gp"]), Refusal)
    assert isinstance(await report(below, "", COLLEAGUE), Refusal)


async def test_without_a_body_above_there_is_none(world):
    answer = await report(world)
    assert isinstance(answer, Refusal)
    assert answer.finding.code == "no-parent"
