"""Erasing a person removes what was recorded about them, and nothing that was recorded about anyone else."""

import zipfile

import pytest

from bot.evidence.bundle import Export, export
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.bodies.erasure import Erase, preview_erasure
from tests.support.databases import new_database
from tests.support.services.personal_text import (
    ABOUT_TOMOS,
    BUSINESS,
    ILLNESS,
    SENTENCES,
    TOMOS,
    build_erasure,
    erase_tomos,
    record_about_tomos,
    record_illness,
)
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, TEAM, World
from tests.support.services.write_up_world import audit
from tests.support.traces import find_traces, read_columns


@pytest.fixture(params=["sqlite", pytest.param("postgresql", marks=pytest.mark.postgres)])
async def world(request, tmp_path):
    world = await World.start(new_database(request.param, tmp_path))
    await world.people()
    yield world
    await world.store.stop()


async def read_auditors_file(world, folder):
    with zipfile.ZipFile(await world.ask(export, Export, body=world.body, folder=folder)) as archive:
        return "\n".join(archive.read(name).decode() for name in archive.namelist())


async def test_no_interest_or_reason_about_him_is_left_in_any_table_or_the_auditors_file(world, tmp_path):
    await record_about_tomos(world)
    before = await read_auditors_file(world, tmp_path)
    assert [text for text in ABOUT_TOMOS.values() if text not in before] == []

    await erase_tomos(world)

    assert {text: await find_traces(world.store, TEAM, "", text) for text in SENTENCES} == {
        text: [] for text in SENTENCES
    }
    after = await read_auditors_file(world, tmp_path)
    assert [text for text in SENTENCES if text in after] == []
    columns = await read_columns(world.store, TEAM)
    assert "retiring" not in columns["appointments.ended_why"]
    assert "retiring" not in columns["texts.words"].split("\0")
    assert BUSINESS.lower() in columns["decisions.title"]
    assert BUSINESS in after
    assert await audit(world, tmp_path) == ""


async def test_another_member_keeps_the_same_reason_for_her_own_absence(world):
    await record_about_tomos(world)
    await record_illness(world, PEOPLE["nursing"])
    await erase_tomos(world)
    assert await find_traces(world.store, TEAM, "", ILLNESS) == ["absences.reason", "outbox.data", "texts.words"]


async def test_the_preview_counts_the_reasons_that_stay_in_another_committee(world):
    await record_about_tomos(world)
    first, world.body = world.body, (await world.adopt(key="other", channel="C0OTHER")).body
    await record_illness(world, TOMOS)
    leaving = {"body": world.body, "place": "seat:dental", "agreed": "Moved away"}
    accepted(await world.do(end_appointment, EndAppointment, SECRETARY, **leaving))
    world.body = first

    preview = await world.ask(preview_erasure, Erase, SECRETARY, **build_erasure(world))

    assert preview.remains.other_interests == 2
    await erase_tomos(world)
    assert await find_traces(world.store, TEAM, "", ILLNESS) == ["absences.reason", "outbox.data", "texts.words"]
