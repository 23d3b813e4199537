"""A restore names each ruling that it lost, to the officers who may know of it."""

from datetime import timedelta
from operator import itemgetter

import pytest

from bot.rules.facts.record import Ruling
from bot.services.agenda.confidentiality import KeepConfidential, keep_confidential
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.conflicts.declaring_and_ruling import (
    AnswerWithdrawal,
    ChangeRuling,
    WithdrawInterest,
    answer_withdrawal,
    change_ruling,
    withdraw_interest,
)
from bot.text import words
from bot.views.messages import render
from bot.views.notifications import guard_notification
from tests.operating.helpers.restore_changes import open_world, read_notices
from tests.support.databases import new_database
from tests.support.operating.restoring import Database
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.conflicts.lifting import defer_and_close, erase, rule_out, sit
from tests.support.services.corrections.correcting import LEAD, confirm, correct
from tests.support.services.meeting_world import called, put
from tests.support.services.meetings.proxy_world import DENTIST, GP, NURSE, add_under, plan, plan_parts
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import PEOPLE, SECRETARY, SIGNATORY

pytestmark = pytest.mark.e2e
PHARMACIST = PEOPLE["pharmacy"]
KEPT, LOST = " It still applies.", " Enter it again."
UNDECLARED = " Have the interest declared again, then enter this again."


@pytest.fixture
def database(tmp_path):
    return Database(new_database("sqlite", tmp_path), tmp_path)


def read_rulings(database, officer=SECRETARY):
    starts = ("Changes to interests", "The ruling that", "The interest that", "The withdrawal of")
    return [line for line in read_notices(database, "restore-redo")[officer].splitlines() if line.startswith(starts)]


async def change(world, declared, ruling):
    facts = {"conflict": declared.conflict, "ruling": ruling, "reason": "On advice"}
    accepted(await world.do(change_ruling, ChangeRuling, LEAD, **facts))


async def test_a_ruling_that_is_put_back_keeps_its_date(database):
    async with open_world(database) as world:
        await world.adopt()
        decision = await world.opened()
        await database.back_up()
        world.now += timedelta(days=1)
        accepted(await rule(world, await declare(world, decision, "gp")))
    (given,) = database.rows("matterrulings")

    await database.restore()

    assert [row["ruled_at"] for row in database.rows("matterrulings")] == [given["ruled_at"]]


async def test_a_ruling_is_not_put_back_with_a_date_before_one_that_the_backup_has(database):
    async with open_world(database) as world:
        await world.adopt()
        declared = await declare(world, await world.opened(), "gp")
        world.now += timedelta(days=2)
        accepted(await rule(world, declared, Ruling.SPEAK))
        await database.back_up()
        world.now -= timedelta(days=1)  # As if the two databases had gone separate ways after an earlier restore.
        await change(world, declared, Ruling.WITHDRAW)
    backed_up, lost = (row["ruled_at"] for row in sorted(database.rows("matterrulings"), key=itemgetter("ruling")))
    assert lost < backed_up

    await database.restore()

    assert max(database.rows("matterrulings"), key=itemgetter("ruled_at"))["ruling"] == Ruling.WITHDRAW


@pytest.mark.parametrize("kind", ["sqlite", "postgresql"])
async def test_each_lost_ruling_and_declaration_on_a_vote_is_named_but_not_in_a_notification(kind, tmp_path, capsys):
    database = Database(new_database(kind, tmp_path), tmp_path)
    async with open_world(database) as world:
        await world.adopt()
        decision = await world.opened()
        accepted(await rule(world, await declare(world, decision, "nursing")))
        waiting = await declare(world, decision, "pharmacy")
        await database.back_up()
        accepted(await rule(world, waiting))
        accepted(await rule(world, await declare(world, decision, "gp"), Ruling.SPEAK))
        accepted(await declare(world, decision, "dental"))
    await database.restore()

    for officer in (LEAD, SECRETARY):
        assert read_rulings(database, officer) == [
            "Changes to interests in cluster-2026-1:",
            f"The ruling that @{PHARMACIST} must withdraw.{KEPT}",
            f"The ruling that @{GP} can speak but not vote.{KEPT}",
            f"The interest that @{DENTIST} declared. It had no ruling yet.{KEPT}",
        ]
    assert "dressings" not in str(database.rows("outbox", kind="restore-redo"))
    assert PHARMACIST not in capsys.readouterr().out
    for row in database.rows("outbox", kind="restore-redo"):
        for language in ("en", "cy"):
            languages = (words(language),)
            sent = guard_notification(row["kind"], render(row["kind"], None, row["data"], languages))
            assert PHARMACIST in str(sent.blocks)
            assert PHARMACIST not in sent.text
            assert {block["type"] for block in sent.blocks}.isdisjoint({"section", "header"})


async def test_a_changed_or_lifted_ruling_is_named_as_it_last_stood(database):
    async with open_world(database) as world:
        await world.adopt()
        decision = await world.opened()
        lifted, twice, mistaken = [await declare(world, decision, seat) for seat in ("gp", "dental", "nursing")]
        for declared in (lifted, twice):
            accepted(await rule(world, declared))
        await database.back_up()
        await change(world, lifted, Ruling.TAKE_PART)
        await change(world, twice, Ruling.SPEAK)
        await change(world, twice, Ruling.WITHDRAW)
        for member, declared in ((NURSE, mistaken), (PHARMACIST, await declare(world, decision))):
            accepted(await world.do(withdraw_interest, WithdrawInterest, member, conflict=declared.conflict))
            accepted(await world.do(answer_withdrawal, AnswerWithdrawal, LEAD, conflict=declared.conflict, agree=True))
    await database.restore()
    assert read_rulings(database)[1:] == [
        f"The ruling that @{GP} can vote.{LOST}",
        f"The withdrawal of an interest that was recorded in error for @{NURSE}.{LOST}",
    ]


async def test_a_ruling_on_an_item_is_named_once_although_its_motion_had_it_too(database):
    async with open_world(database) as world:
        await world.adopt()
        meeting, item, other = await sit(world)
        await rule_out(world, other, NURSE)
        await database.back_up()
        await rule_out(world, item, GP)
        accepted(await put(world, meeting, item=item, if_asked="different"))
    await database.restore()
    where, ruling = read_rulings(database)
    assert where.startswith("Changes to interests in item 3 at the meeting on Thu 3 Dec")
    assert ruling == f"The ruling that @{GP} must withdraw.{KEPT}"
    (title,) = database.rows("agendaitems", "title", id=item)
    assert title["title"] in read_notices(database, "restore-redo")[SECRETARY]


async def test_a_ruling_on_a_heading_is_not_repeated_for_its_parts(database):
    async with open_world(database) as world:
        await world.adopt()
        _, heading, rooms, _ = await plan_parts(world)
        await database.back_up()
        await rule_out(world, heading, GP)
        await rule_out(world, rooms, NURSE)
    await database.restore()
    (row,) = database.rows("outbox", kind="restore-redo", to=SECRETARY)
    named = [(entry["title"], [member["person"] for member in entry["members"]]) for entry in row["data"]["rulings"]]
    assert named == [("Physio", [GP]), ("Rooms", [NURSE])]


async def test_a_bar_that_a_correction_lifted_is_named(database):
    async with open_world(database) as world:
        await world.adopt()
        meeting, item, _ = await sit(world)
        await rule_out(world, item, GP)
        await defer_and_close(world, meeting, item)
        await database.back_up()
        assert await correct(world, meeting, erase(item, GP))
        accepted(await confirm(world, meeting))
    await database.restore()
    assert read_rulings(database)[1:] == [f"The withdrawal of an interest that was recorded in error for @{GP}.{LOST}"]


async def test_an_officer_who_had_to_withdraw_from_a_confidential_vote_hears_only_of_their_own_ruling(database):
    async with open_world(database) as world:
        await world.adopt()
        decision = await world.opened(title="Grievance", confidential="Staffing")
        await database.back_up()
        accepted(await rule(world, await declare(world, decision, "gp")))
        accepted(await rule(world, await declare(world, decision, "lead"), who=SECRETARY))
    await database.restore()
    own = f"The ruling that @{LEAD} must withdraw.{KEPT}"
    assert read_rulings(database, LEAD) == ["Changes to interests in cluster-2026-1:", own]
    assert read_rulings(database)[1:] == [f"The ruling that @{GP} must withdraw.{KEPT}", own]
    assert "Grievance" not in str(database.rows("outbox", kind="restore-redo"))


async def test_confidential_items_have_no_title_whether_or_not_the_backup_has_them(database):
    async with open_world(database) as world:
        await world.adopt()
        meeting, item, _ = await plan(world)
        await database.back_up()
        for ident in (item, await add_under(world, meeting, None, "Grievance")):
            accepted(await world.do(keep_confidential, KeepConfidential, LEAD, item=ident, reason="Staffing"))
            await rule_out(world, ident, GP)
    await database.restore()
    kept, applies, lost, undeclared = read_rulings(database)
    assert (applies.endswith(KEPT), undeclared.endswith(UNDECLARED)) == (True, True)
    assert kept.startswith("Changes to interests in item ")
    assert lost.startswith("Changes to interests in an item at the meeting on ")
    for row in database.rows("outbox", kind="restore-redo"):
        assert [business["title"] for business in row["data"]["rulings"]] == ["", ""]


async def test_a_secretary_who_had_left_is_told_of_no_ruling(database):
    async with open_world(database) as world:
        await world.adopt(officers={"signatory": (SIGNATORY,), "secretariat": (SECRETARY, NURSE)})
        decision = await world.opened()
        await database.back_up()
        leaving = {"body": world.body, "place": "office:secretariat", "person": SECRETARY, "agreed": "Moved away"}
        accepted(await world.do(end_appointment, EndAppointment, LEAD, **leaving))
        accepted(await rule(world, await declare(world, decision)))
    await database.restore()
    assert [len(read_rulings(database, officer)) for officer in (LEAD, NURSE, SECRETARY)] == [2, 2, 0]


async def test_a_ruling_that_only_followed_its_business_to_a_lost_agenda_is_not_lost(database):
    async with open_world(database) as world:
        await world.adopt()
        meeting, item, _ = await sit(world)
        await rule_out(world, item, GP)
        await database.back_up()
        await defer_and_close(world, meeting, item)
        await called(world, date="2027-02-10")
        assert len(database.rows("item_conflicts")) == 2
    await database.restore()
    assert read_rulings(database) == []


async def test_without_the_old_database_the_officers_are_told_to_check_rulings(database):
    async with open_world(database) as world:
        await world.adopt()
        await database.back_up()
    await database.restore(is_lost=True)
    assert "Ask the members about rulings" in read_notices(database, "restore-redo")[SECRETARY]


async def test_a_newer_backup_loses_no_ruling_to_the_older_one_that_it_replaces(database, tmp_path):
    older, newer = database.backup, tmp_path / "newer.backup"
    async with open_world(database) as world:
        await world.adopt()
        decision = await world.opened()
        changed, waiting = await declare(world, decision, "gp"), await declare(world, decision)
        accepted(await rule(world, changed, Ruling.TAKE_PART))
        await database.back_up()
        await change(world, changed, Ruling.WITHDRAW)
        accepted(await rule(world, waiting))
        database.backup = newer
        await database.back_up()
    for backup, is_lost in ((older, True), (newer, False)):
        database.backup = backup
        await database.restore(is_lost=is_lost)
    assert read_rulings(database) == []
