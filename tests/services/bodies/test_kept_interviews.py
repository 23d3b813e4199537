"""An interview and its cases stay with the version of the terms that came from them."""

import json
from zipfile import ZipFile

import pytest

from bot.evidence.bundle import Export, export
from bot.services.bodies.erasure import Erase, erase
from bot.services.bodies.terms import find_interview, keep_interview, list_cases
from tests.services.bodies.helpers.versions import change, smaller
from tests.support.services.world import SECRETARY, Query

INTERVIEW = {"documents": [{"name": "terms.txt", "sentences": [{"text": "Olwen Pugh keeps the keys."}]}]}
CASES = [{"name": "Four are present", "expect": {"quorate": True}}]


async def keep(world, interview=INTERVIEW, cases=CASES):
    query = Query(act=world.act(SECRETARY, ""))
    await world.store.run(lambda tx, _: keep_interview(tx, world.body, interview, cases), query)


async def read_kept(world):
    return await world.look(lambda tx: (find_interview(tx, tx.body(world.body)), list_cases(tx, world.body)))


async def test_terms_from_elsewhere_carry_the_cases_forward_but_not_the_interview(either):
    today = either.now.date().isoformat()
    assert await read_kept(either) == (None, [])
    await keep(either)
    assert await read_kept(either) == (INTERVIEW, CASES)
    await change(either, today)
    assert await read_kept(either) == (INTERVIEW, CASES), "the same terms were adopted again"
    await change(either, today, terms=smaller())
    assert await read_kept(either) == (None, CASES)
    await change(either, today)
    await keep(either, {"confirmed": ["summary"]}, [{"name": "Newer"}])
    assert await read_kept(either) == ({"confirmed": ["summary"]}, [{"name": "Newer"}])
    assert await either.look(lambda tx: list_cases(tx, either.body, 3)) == CASES


async def test_an_interview_cannot_be_replaced_but_words_in_it_can_be_erased(either):
    await keep(either)
    with pytest.raises(Exception, match=r"(?i)unique"):
        await keep(either, {})
    request = {"words": "Olwen Pugh", "person": "", "reason": "She asked", "instead": "[Erased]"}
    await either.do(erase, Erase, SECRETARY, body=either.body, **request)
    interview, _ = await read_kept(either)
    assert interview["documents"][0]["sentences"] == [{"text": "[Erased] keeps the keys."}]


async def test_the_export_has_the_cases_beside_each_version_of_the_terms(world, tmp_path):
    today = world.now.date().isoformat()
    await change(world, today, terms=smaller())
    await keep(world)
    await change(world, today, values={"quorum": "5"})
    path = await world.store.read(export, Export(act=world.act("", ""), body=world.body, folder=tmp_path))
    _, *later = await world.look(lambda tx: tx.versions(world.body))
    with ZipFile(path) as file:
        cases = {name: json.loads(file.read(name)) for name in file.namelist() if name.startswith("cases/")}
    assert cases == {f"cases/{version.terms}.json": {"cases": CASES} for version in later}
    assert len(cases) == 2
