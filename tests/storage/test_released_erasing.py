"""Everything that people typed into a released version can be erased, from every table that copied it."""

import io
import json
from datetime import UTC, datetime
from itertools import count

import pytest
from sqlalchemy import select

from bot.evidence.bundle import Export, export
from bot.evidence.verifier.main import verify as verify_file
from bot.rules.parsing.agendas import SUB_ITEM
from bot.services.bodies.erasure import Erase, WordsErased, erase
from bot.services.briefs.explanation import VerifyQuery, verify
from storage.facts.base import METADATA
from storage.proof.erasing import OF_TEAM, TYPED
from storage.proof.scope import Scope
from storage.proof.text_columns import is_json
from tests.storage.released.kept import since, upgraded
from tests.support.services.logged import find_free_text
from tests.support.services.world import TEAM, World
from tests.support.traces import find_traces, read_columns

NEVER_ERASED = {"bodies.name", "drafts.name", "people.name", "formernames.name", "statements.organisation"}
"""Short columns that hold the name of a committee, a person in Slack, or an organisation in the terms."""
NOT_THE_RECORD = {"terms", "practices", "texts", "checkpoints", "installations"}
NOT_WORDS = {"addresses.email", "sittings.agenda_posts", "tableddecisions.covers"}
"""An address is deleted with its person. `agenda_posts` is a list of times, and `covers` a list of IDs."""


@pytest.fixture(params=since("0062"), ids="-".join)
async def world(request, tmp_path):
    url = upgraded(*request.param, tmp_path)
    world = await World.start(url)
    world.url, world.now = url, datetime(2026, 12, 5, tzinfo=UTC)
    world.release, _ = request.param
    world.requests = count(100_000)
    yield world
    await world.store.stop()


async def read_values(world, table, column):
    rows = METADATA.tables[table]
    statement = select(rows.c[column]).where(rows.c.team == TEAM).order_by(*rows.primary_key)
    return [value for (value,) in await world.store._read(lambda link: link.rows(statement)) if value]


async def test_one_text_from_every_typed_column_goes_from_every_table(world, tmp_path):
    before = await read_columns(world.store, TEAM)
    fixed = "\0".join(before[name] for name in ("terms.words", "drafts.terms", "people.name", "bodies.name"))
    texts = set()
    columns = [(table, column) for table in TYPED for column in TYPED[table] if not is_json(table, column)]
    for table, column in columns:
        values = (value for value in await read_values(world, table, column) if " " in value and "[" not in value)
        texts.update([value for value in values if value.lower() not in fixed][:1])
    assert len(texts) > 35

    bodies, in_log = await world.look(lambda tx: tx.bodies()), set()
    for text in sorted(texts, key=lambda text: (-len(text), text)):
        for body in bodies:
            facts = {"body": body.id, "words": text, "person": "", "reason": "Requested", "instead": "[Erased]"}
            result = await world.do(erase, Erase, "", **facts)
            if result.remains.log_entries if isinstance(result, WordsErased) else "only-in-log" in repr(result):
                in_log.add(text)

    after = await read_columns(world.store, TEAM)
    left = {(text, name) for text in texts for name, content in after.items() if f"{text}".lower() in content}
    assert left == {(text, "events.bytes") for text in in_log}
    assert bool(in_log) == (world.release == "0062"), "only that release logged why someone left"
    assert (await world.ask(verify, VerifyQuery)).problems == ()
    for body in bodies:
        path = await world.ask(export, Export, body=body.key, folder=tmp_path)
        assert verify_file(str(path), (), None, (), out := io.StringIO()) == 0, out.getvalue()


async def test_a_former_members_name_goes_from_every_table(world):
    person = await world.look(lambda tx: tx.person("U41"))
    assert "outbox.data" in await find_traces(world.store, TEAM, "", person.name)
    (body, *_) = await world.look(lambda tx: tx.bodies())

    def erase_although_still_a_deputy(tx, _):
        tx.apply_erasure(tx.plan_erasure(tx.describe_target(body.id, "", person.id, "[Erased]", Scope())))
        tx.log(body.id, "terminal:record:erased", {"person": person.id})

    await world.do(erase_although_still_a_deputy, VerifyQuery, "")
    assert not {"outbox.data", "people.name", "inbox.answer"} & set(
        await find_traces(world.store, TEAM, "", person.name)
    )
    assert (await world.ask(verify, VerifyQuery)).problems == ()


@pytest.mark.parametrize("world", since("0085"), indirect=True, ids="-".join)
async def test_an_address_goes_with_its_person(world):
    (person,) = await read_values(world, "addresses", "person")
    assert await read_values(world, "addresses", "email") == ["nia@dental.example"]
    for body in await world.look(lambda tx: tx.bodies()):
        await world.do(erase, Erase, "", body=body.id, words="", person=person, reason="Requested", instead="[Erased]")
    assert not await find_traces(world.store, TEAM, "", "@dental.example")


async def test_no_short_column_holds_free_text_that_erasure_does_not_know(world):
    unknown = []
    for table in METADATA.sorted_tables:
        if "team" not in table.c or table.name in NOT_THE_RECORD:
            continue
        known = {*TYPED.get(table.name, ()), *OF_TEAM.get(table.name, ()), "key", "answer_type"}
        for column in table.c:
            is_short = type(column.type).__name__ in ("AutoString", "String")
            if is_short and column.name not in known and f"{table.name}.{column.name}" not in NEVER_ERASED | NOT_WORDS:
                values = await read_values(world, table.name, column.name)
                if (table.name, column.name) == ("agendaitems", "label"):
                    values = [value for value in values if value != SUB_ITEM]  # A fixed code, though not ASCII.
                unknown += [f"{table.name}.{column.name}"] if find_free_text(values, column.name) else []
    assert unknown == []


async def test_the_released_log_holds_free_text_only_where_erasure_looks_for_it(world):
    events = [json.loads(bytes(event)) for event in await read_values(world, "events", "bytes")]
    found = {(event["type"], name) for event in events for name in find_free_text(event["data"])}
    assert found <= {("slack:appointment:ended", "why"), ("slack:meeting:presence", "person")}
