import json

import pytest

from storage.proof import going_through
from storage.proof.going_through import GoingThrough
from storage.queries import log
from tests.support.services.world import SEATS


@pytest.mark.parametrize("page", [1, 2, 7, 1_000])
@pytest.mark.parametrize("near", [1, 3, 50])
async def test_what_is_said_of_a_decision_is_found_again_however_little_is_held(either, monkeypatch, page, near):
    monkeypatch.setattr(log, "PAGE_SIZE", page)
    monkeypatch.setattr(going_through, "NEAR", near)
    one, other = await either.opened(title="Minibus"), await either.opened(title="Wound clinic", if_asked="different")
    for seat in SEATS[:4]:
        await either.vote(one, seat)
        await either.vote(other, seat)
        await either.vote(other, seat)

    def gone_through(tx):
        through = GoingThrough(tx, either.body)
        return list(through.log()), through.events, {about: through.about(about) for about in (one, other, "none")}

    events, number, found = await either.look(gone_through)
    said = [json.loads(event.bytes) for event in events]
    assert number == len(events) == said[-1]["seq"] + 1
    assert len(found[one]) == 5
    assert found == {about: [e for e in said if e["data"].get("decision") == about] for about in (one, other, "none")}
