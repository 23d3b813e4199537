"""Fixtures for bodies with the other two shipped terms of reference."""

import pytest

from tests.services.duties.owing import CCG, COUNCIL, FUNDS
from tests.support.databases import sqlite_url
from tests.support.services.duties.confirming import FILL as PCPG_FILL
from tests.support.services.duties.confirming import SEATS as PCPG_SEATS
from tests.support.services.world import SECRETARY, World, terms_data

PMG_FILL = {"approved_on": "2017-03-30", "authorised_officers": "Two directors", "monitoring": "Schedule 4"}
PMG_SEATS = {"chief-operating-officer": "U01", "ccg-chief-finance-officer": CCG, "council-chief-executive": COUNCIL}


@pytest.fixture
async def planning(tmp_path):
    """Yield a world with a planning group of four members that adopted its terms on 24 November 2026."""
    group = await World.start(sqlite_url(tmp_path))
    await group.people()
    facts = {"terms": terms_data("pcpg"), "fill": PCPG_FILL, "seats": PCPG_SEATS, "meetings": ()}
    await group.adopt(plans_year=True, key="pcpg", attendees={}, officers={"secretariat": (SECRETARY,)}, **facts)
    yield group
    await group.store.stop()


@pytest.fixture
async def partners(tmp_path):
    """Yield a world with a partnership group of three members, one of whom has no vote."""
    group = await World.start(sqlite_url(tmp_path))
    officers = {"secretariat": (SECRETARY,), "pooled-fund-managers": (FUNDS,), "authorised-officers": ("U62",)}
    facts = {"terms": terms_data("pmg"), "fill": PMG_FILL, "seats": PMG_SEATS, "meetings": ()}
    await group.adopt(plans_year=True, key="pmg", attendees={}, officers=officers, **facts)
    yield group
    await group.store.stop()
