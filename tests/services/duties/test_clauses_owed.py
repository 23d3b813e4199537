"""Every clause of the three bodies that obliges somebody by a day: absent before, there with its owner, gone once done.

`ref` is the clause: C, CW: a cluster's terms and overview; P: the planning group's; M: the partnership group's.
"""

from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta

import pytest

from bot.rules.terms.interests import Confirms
from bot.services.alternates.mandates import NameAlternate, name_alternate
from bot.services.bodies.appointments import Appoint, appoint
from bot.services.duties.marking_done import DutySaidDone, SayDutyDone, say_duty_done
from bot.services.interests.confirmations import AskYearly, ConfirmYearly, ask_yearly, confirm_yearly
from tests.services.duties.owing import CCG, CHAIR, COUNCIL, FUNDS, LEAD, end, owed
from tests.support.databases import sqlite_url
from tests.support.services.duties.confirming import SEATS as PCPG_SEATS
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, START, World, terms_data


@dataclass(frozen=True, slots=True)
class Row:
    """A duty by the calendar that is settled by saying so: whose it is, and when it falls due for the first time."""

    ref: str
    duty: str
    on: str
    owners: tuple[str, ...]
    clause: str


CLUSTER = (
    Row("C title", "date-of-review", "2027-02-10", (LEAD,), ""),
    Row("C2.2", "public-engagement", "2027-02-10", (SECRETARY,), "2.2"),
    Row("C3.3.4", "financial-review", "2027-02-10", (LEAD,), "3.3.4"),
    Row("C3.3.5", "spending-plan", "2027-03-31", (LEAD,), "3.3.5"),
    Row("C4 Lead", "needs-assessment", "2027-02-10", (LEAD,), "4"),
    Row("C6.3", "programme-update", "2027-02-10", (LEAD,), "6.3"),
    Row("C7.1", "terms-review", "2027-02-10", (SECRETARY,), "7.1"),
    Row("C6.2", "improvement-plans", "2027-02-10", (LEAD,), "6.2"),
    Row("CW plan", "annual-plan", "2027-02-10", (LEAD,), ""),
    Row("CW peer review", "peer-review", "2027-02-10", (LEAD,), ""),
)
PLANNING = (
    Row("P3(c)", "membership-review", "2027-11-24", (CHAIR, "U02"), "3"),
    Row("P3(d)", "chair-rotation", "2028-11-24", tuple(PCPG_SEATS.values()), "3"),
    Row("P8(a)", "terms-review", "2027-11-24", (CHAIR,), "8"),
)
PARTNERS = (
    Row("M2.1.5", "risk-assessment", "2027-03-30", (CCG, COUNCIL), "2.1.5"),
    Row("M2.1.5 protocol", "payment-protocol", "2027-03-30", (CCG, COUNCIL), "2.1.5"),
    Row("M2.1.6", "schedules-review", "2027-03-30", (CCG, COUNCIL), "2.1.6"),
    Row("M2.1 plan", "business-plan", "2027-03-30", (CCG, COUNCIL), "2.1"),
    Row("M2.1 progress", "progress-report", "2026-12-30", ("U01",), "2.1"),
    Row("M10.1", "delivery-reports", "2026-12-30", (SECRETARY,), "10.1"),
    Row("M2.1 section 256", "section-256", "2026-12-30", ("U01",), "2.1"),
    Row("M2.1 risks", "risk-register", "2026-12-30", ("U01",), "2.1"),
    Row("M7.1", "pooled-fund-report", "2026-11-30", (FUNDS,), "7.1"),
    Row("M8.1.1 setting", "budget-setting", "2027-06-30", (COUNCIL,), "8.1.1"),
    Row("M8.1.1 plan", "budget-plan", "2026-12-31", (COUNCIL,), "8.1.1"),
    Row("M8.1.1 sign-off", "budget-sign-off", "2027-02-28", (COUNCIL,), "8.1.1"),
    Row("M8.1.2", "ccg-budget-start", "2027-10-31", (CCG,), "8.1.2"),
    Row("M version", "terms-review", "2029-03-30", ("U01", COUNCIL), "version"),
    Row("M App 1", "publication", "2027-03-30", ("U01",), "App 1"),
)
AROUND = frozenset({
    *("agenda-items", "items-asked", "call-for-items", "papers", "declarations", "apologies-cover", "chair-cover"),
    *("financial-log", "ratification", "minutes", "minutes-release", "minutes-copies", "report-up"),
    *("report-before-meeting",),
    *("vacancy", "alternate", "missed-meetings", "membership-confirmation", "declarations-refresh"),
})  # fmt: skip
"""Duties that are tried each by a test of its own: below, or in another file beside this one."""


async def settled(world, rows):
    """Each row in turn, in the order of their days."""
    for row in sorted(rows, key=lambda row: row.on):
        key, due = f"{row.duty}:{row.on}", end(row.on) + timedelta(seconds=1)
        assert key not in await owed(world, due - timedelta(hours=26)), row
        world.now = max(world.now, due - timedelta(days=300))
        found = (await owed(world, due))[key]
        assert (set(found.owners), found.clause, found.act) == (set(row.owners), row.clause, "duty-done"), row
        said = await world.do(say_duty_done, SayDutyDone, SECRETARY, body=world.body, duty=key)
        assert isinstance(said, DutySaidDone), (row, said)
        world.now = max(world.now, due)
        assert key not in await owed(world, due + timedelta(days=1)), row


def test_every_duty_of_the_three_bodies_is_tried():
    named = {duty["name"] for terms in ("cluster", "pcpg", "pmg") for duty in terms_data(terms)["duties"]}
    assert named == {row.duty for row in (*CLUSTER, *PLANNING, *PARTNERS)} | AROUND


async def test_what_a_clusters_clauses_oblige_somebody_to_by_the_calendar(world):
    await settled(world, CLUSTER)


async def test_what_a_planning_groups_clauses_oblige_somebody_to_by_the_calendar(planning):
    await settled(planning, PLANNING)


async def test_what_a_partnership_groups_clauses_oblige_somebody_to_by_the_calendar(partners):
    await settled(partners, PARTNERS)


@pytest.mark.parametrize("about", ["membership", "declarations"])
async def test_p3e_and_c327_each_member_confirms_once_a_year(planning, about):
    """Asked for four weeks before; owed by those who are silent, and by nobody once all have answered."""
    name = {"membership": "membership-confirmation", "declarations": "declarations-refresh"}[about]
    key = f"{name}:2027-11-24"
    assert key not in await owed(planning, end("2027-11-24"))
    planning.now = datetime(2027, 10, 27, 9, tzinfo=UTC)
    await planning.store.run(ask_yearly, AskYearly(act=planning.act("", ""), body=planning.body))
    found = (await owed(planning, end("2027-11-25")))[key]
    assert (set(found.owners), found.act) == (set(PCPG_SEATS.values()), f"confirm-{about}")
    for person in PCPG_SEATS.values():
        assert person in (await owed(planning, end("2027-11-25")))[key].owners
        await planning.do(confirm_yearly, ConfirmYearly, person, body=planning.body, confirms=Confirms(about))
    assert key not in await owed(planning, end("2027-11-25"))


async def test_p3f_each_member_names_an_alternate(planning):
    """Four weeks after taking the seat; asked of nobody who has named one."""
    key = "alternate:cluster-lead:U03"
    assert key not in await owed(planning, START + timedelta(days=27))
    found = (await owed(planning, START + timedelta(days=30)))[key]
    assert (found.owners, found.on, found.clause) == (("U03",), date(2026, 12, 22), "3")
    named = {"body": planning.body, "scope": "standing", "person": COLLEAGUE}
    await planning.do(name_alternate, NameAlternate, "U03", **named)
    left = await owed(planning, START + timedelta(days=30))
    assert key not in left
    assert "alternate:team-leader:U04" in left


async def test_m11_only_voting_members_must_appoint_a_deputy(partners):
    found = await owed(partners, START + timedelta(days=30))
    assert {one.owners[0] for key, one in found.items() if key.startswith("alternate:")} == {CCG, COUNCIL}


async def test_c1_a_vacant_seat_is_late_after_four_weeks_until_somebody_sits_there(tmp_path):
    world = await World.start(sqlite_url(tmp_path))
    await world.people()
    await world.adopt(seats={seat: person for seat, person in PEOPLE.items() if seat != "dental"})
    key = "vacancy:dental:2026-11-24"
    assert key not in await owed(world, START + timedelta(days=27))
    found = (await owed(world, START + timedelta(days=30)))[key]
    assert (found.owners, found.act, found.title) == ((SECRETARY,), "appoint", "Dental Collaborative Lead")
    facts = {"body": world.body, "place": "seat:dental", "person": PEOPLE["dental"], "agreed": "The Cluster"}
    answer = await world.do(appoint, Appoint, LEAD, since="", until="", **facts)
    assert type(answer).__name__ == "Appointed", answer
    assert key not in await owed(world, START + timedelta(days=30))
    await world.store.stop()
