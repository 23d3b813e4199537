"""A write-up says that a deputy voted instead. Nine of the cluster's 12 members attend, and spending needs nine."""

from datetime import UTC, timedelta
from unittest.mock import AsyncMock, patch

import pytest

from bot.delivery import outbox
from bot.services.alternates.mandate_answers import AnswerMandate, answer_mandate
from bot.services.alternates.mandates import NameAlternate, name_alternate
from tests.support.databases import sqlite_url
from tests.support.stories.workspace import open_workspace
from tests.write_ups.meetings.committees import ANN, CLUSTER, CLUSTER_FILL, CLUSTER_SEATS, DAN, fill_seats
from tests.write_ups.meetings.playing import DELAY, Committee, Story, identify
from tests.write_ups.models import STARTS, close, read_record

pytestmark = pytest.mark.e2e
DEPUTY = "Dee Standby"
INSTEAD = "Left the room, and their deputy voted instead"
INTEREST = {"member": DAN, "kind": "Personal", "nature": "Works there", "ruling": INSTEAD}


async def name_deputy(cluster):
    cover = {"body": cluster.body, "scope": "named", "person": identify(DEPUTY)}
    offer = await cluster.run(name_alternate, NameAlternate, DAN, **cover)
    await cluster.run(answer_mandate, AnswerMandate, DEPUTY, mandate=offer.mandate, accept=True)


@pytest.fixture
async def write_up(tmp_path):
    about = {"name": "Sampleton", "terms": CLUSTER, "fill": CLUSTER_FILL, "seats": fill_seats(CLUSTER_SEATS)}
    about |= {"caller": ANN, "has_signatory": True, "others": (DEPUTY,), "prepare": name_deputy}
    story = Story(**about, starts=STARTS, agenda=("Rooms", "Rota"), enter=AsyncMock(), events=())
    begins = (STARTS - timedelta(weeks=4)).astimezone(UTC)
    with patch.object(outbox.Delivery, "run", AsyncMock()), patch("bot.app.list_jobs", return_value=[]):
        async with open_workspace(sqlite_url(tmp_path), story=False, begins=begins) as workspace:
            cluster = Committee(workspace, story)
            await cluster.prepare(is_late=True)
            await cluster.move_to(STARTS + DELAY)
            screen = cluster.open_screen()
            screen.uses_agenda = True
            await screen.start(*CLUSTER_SEATS[:9], f"dental:{identify(DEPUTY)}")
            await screen.tap_row("Declarations", "None declared")
            yield cluster, screen


@pytest.mark.parametrize("is_after", [False, True])
async def test_the_deputy_casts_the_ninth_vote(write_up, is_after):
    cluster, screen = write_up
    if not is_after:
        await screen.tap_row("Rooms", "Record interest")
        await screen.submit(**INTEREST)
    await screen.tap_row("Rooms", "Decision")
    await screen.submit(next="hands", text="That the clinic move upstairs.", amount="£6,000")
    await screen.name_voters("for")
    await screen.submit()
    if is_after:
        await screen.tap_row("Rooms", "Record interest")
        await screen.submit(**INTEREST)
        assert DEPUTY in await screen.submit(when="Before the decision")
        (question,) = (block["block_id"] for block in screen.view["blocks"] if block["type"] == "input")
        assert "Entry changed." in await screen.submit(**{question: "For"})
    await close(screen, untouched="Dealt with", confirmed="yes")
    record = await read_record(cluster)
    minute = record.find("Rooms")
    assert "RESOLVED, unanimously" in minute
    assert f"Cat Specimen, {DEPUTY}, Eve Template" in minute
    assert f"{DEPUTY} (deputy for {DAN}, for item" in record.part_one
