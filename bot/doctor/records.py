"""Reads the committees and installations that the other checks need, and checks each committee's records."""

from __future__ import annotations

from dataclasses import dataclass

from bot.delivery.trouble import in_plain_words
from bot.doctor.backups import check_backup_age
from bot.doctor.cover import check_cover
from bot.doctor.mail import check_waiting_emails
from bot.doctor.remark import Remark, trouble
from bot.doctor.results import check_results
from bot.doctor.rulings import check_rulings
from bot.doctor.spending import check_spending
from bot.doctor.terms import check_shipped_terms
from bot.services.consequences import open_store
from bot.services.web.parts import OwnQuery, list_addresses
from storage.facts import Act, Body
from storage.facts.addresses import Address
from storage.facts.installed import Installed


@dataclass(frozen=True, slots=True)
class Records:
    """The committees and installations in the database. `installations` is None if it could not be read."""

    bodies: tuple[Body, ...] = ()
    installations: tuple[Installed, ...] | None = None
    remarks: tuple[Remark, ...] = ()
    addresses: tuple[Address, ...] = ()
    """Those of the people who take part by email."""


async def read_records(database: str, team: str = "") -> Records:
    """Read an existing database. With `team`, only that workspace's committees are checked."""
    store = open_store(database)
    try:
        await store.start()
        bodies = tuple(body for body in await store.bodies() if team in ("", body.team))
        remarks = (
            check_backup_age(await store.last_backup_at(), await store.now()),
            *await check_shipped_terms(store, bodies),
            *await check_rulings(store, bodies),
            *await check_cover(store, bodies),
            *await check_results(store, bodies),
            *await check_spending(store, bodies),
            *await check_waiting_emails(store, team),
        )
        addresses: list[Address] = []
        for workspace in dict.fromkeys(body.team for body in bodies):
            addresses += await store.read(list_addresses, OwnQuery(act=Act(team=workspace, person="", via="cli")))
        return Records(bodies, await store.installations.all(), remarks, tuple(addresses))
    except Exception as error:
        if (problem := in_plain_words(error)) is None:
            raise
        return Records(remarks=(trouble(problem, "The committees and installations were not checked."),))
    finally:
        await store.stop()
