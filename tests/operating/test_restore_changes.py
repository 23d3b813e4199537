"""A restore names each decision that had changed since the backup, and repeats the erasure of a person in full."""

import pytest

from bot.rules.facts.record import Channel, Choice, Ruling
from bot.services.decisions.opening import WithdrawDecision, withdraw_decision
from bot.services.decisions.signature import Sign, sign
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.operating.helpers.restore_changes import open_world, read_notices
from tests.services.corrections.helpers.objection_form import hold_count
from tests.support.databases import new_database
from tests.support.operating.restoring import Database
from tests.support.services.conflicts.conflicts import declare, rule
from tests.support.services.corrections.correcting import LEAD, confirm, correct, draft, hold_meeting
from tests.support.services.corrections.slips import enter_spending, never_put
from tests.support.services.meetings.proxy_world import DENTIST, GP, NURSE, instruct, lodge, plan
from tests.support.services.personal_text import BUSINESS, SENTENCES, erase_tomos, record_about_tomos
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import CHANNEL, PEOPLE, SECRETARY, SIGNATORY, TEAM
from tests.support.services.write_up_world import enter_motion
from tests.support.traces import find_traces

pytestmark = pytest.mark.e2e


@pytest.fixture(params=["sqlite", "postgresql"])
def database(request, tmp_path):
    return Database(new_database(request.param, tmp_path), tmp_path)


async def take_signed_action(world, title):
    action = {"channel": Channel.URGENT, "reason": "It has failed.", "amount": "£4,000", "date": "", "time": ""}
    decision = await world.opened(title=title, text=f"That we pay for the {title.lower()}.", **action)
    accepted(await world.do(sign, Sign, SIGNATORY, decision=decision, signed=True))
    return decision


async def test_the_summary_names_a_result_that_was_corrected_to_carried_and_counts_its_hands(database, capsys):
    async with open_world(database) as world:
        meeting, motion = await hold_count(world, 8, 4)
        await database.back_up()
        assert await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.COUNTED, numbers=(9, 3, 0)))
        accepted(await confirm(world, meeting))

    await database.restore()

    (row,) = database.rows("decisions")
    assert f"Votes lost: 12\n  Decisions, results or changes to them lost: {row['ref']}\n" in capsys.readouterr().out


async def test_the_summary_counts_a_changed_vote_once(database, capsys):
    async with open_world(database) as world:
        await world.adopt()
        decision = await world.opened()
        await database.back_up()
        for person, choice in ((GP, Choice.FOR), (GP, Choice.AGAINST), (NURSE, Choice.FOR)):
            accepted(await world.vote(decision, person, choice))

    await database.restore()

    assert "Votes lost: 2\n" in capsys.readouterr().out


async def test_a_lost_withdrawal_and_a_lost_correction_are_named_to_everyone_who_could_spend(database, capsys):
    async with open_world(database) as world:
        meeting, newsletter = await hold_meeting(world)
        boiler, roof = await take_signed_action(world, "Boiler"), await take_signed_action(world, "Roof")
        await database.back_up()
        accepted(await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=boiler, reason="Under warranty"))
        assert await correct(world, meeting, ResultChange(decision=newsletter, how=HowDecided.NOT_PUT))
        accepted(await confirm(world, meeting))
        await world.do(sign, Sign, PEOPLE["gp"], decision=roof, signed=False)  # Quorate refuses this.

    await database.restore()

    refs = {row["id"]: row["ref"] for row in database.rows("decisions")}
    assert f"changes to them lost: {refs[newsletter]}\n" in capsys.readouterr().out
    assert [row["id"] for row in database.rows("decisions") if row["withdrawn_at"]] == [boiler]
    notices, lists = read_notices(database, "restore-notice"), read_notices(database, "restore-redo")
    assert set(notices) == {CHANNEL, SIGNATORY}
    for text in (*notices.values(), lists[LEAD], lists[SECRETARY]):
        assert [ident for ident in refs if f"A later change to {refs[ident]}," in text] == [newsletter]
        assert [ident for ident in refs if f"{refs[ident]} is not in force." in text] == [boiler]
        assert text.count("Do not act on it") == 2
    assert "Changes to proposals and decisions were lost. Withdrawals still apply." in lists[LEAD]
    assert "Corrections to a meeting’s record, or objections to it, were lost." in lists[LEAD]


async def test_a_chairs_action_that_is_withdrawn_again_keeps_the_date_of_its_withdrawal(database):
    async with open_world(database) as world:
        await world.adopt()
        boiler = await take_signed_action(world, "Boiler")
        await database.back_up()
        accepted(await world.do(withdraw_decision, WithdrawDecision, LEAD, decision=boiler, reason="Under warranty"))
    (withdrawn,) = database.rows("decisions")

    await database.restore()

    assert [row["withdrawn_at"] for row in database.rows("decisions")] == [withdrawn["withdrawn_at"]]


async def test_a_lost_vote_names_no_decision_and_gives_the_officers_and_signatory_nothing_to_do(database):
    async with open_world(database) as world:
        await world.adopt()
        decision = await world.opened()
        await database.back_up()
        await world.votes(decision, ["gp"])
    await database.restore()
    assert {row["to"]: row["data"]["decisions"] for row in database.rows("outbox", kind="restore-notice")} == {
        CHANNEL: []
    }
    assert read_notices(database, "restore-redo") == {}


async def test_a_person_is_erased_again_with_everything_that_was_recorded_about_them(database, capsys):
    async with open_world(database) as world:
        await record_about_tomos(world)
        await database.back_up()
        await erase_tomos(world)

    await database.restore()

    output = capsys.readouterr().out
    assert "Erasures repeated: 1\n" in output
    assert "could not be repeated" not in output
    async with database.open() as store:
        assert await find_traces(store, TEAM, "", *SENTENCES) == []
    assert BUSINESS in [row["title"] for row in database.rows("decisions", "title")]


async def test_a_lost_proxy_vote_or_ruling_is_reported_to_its_maker_and_its_subject(database):
    async with open_world(database) as world:
        await world.adopt()
        meeting, item, _ = await plan(world)
        accepted(await instruct(world, meeting, {item: "for"}))
        interest = await declare(world, await world.opened(title="Grievance", confidential="Staffing"), "pharmacy")
        await database.back_up()
        accepted(await instruct(world, meeting, {item: "against"}))
        accepted(await lodge(world, meeting, {item: "against"}, member=NURSE, holder=PEOPLE["ahp"]))
        await rule(world, interest, Ruling.WITHDRAW)
    await database.restore()

    own, officers = read_notices(database, "restore-votes"), read_notices(database, "restore-redo")
    assert not own.keys() & officers.keys()
    notices = own | officers
    proxies = {person for person, text in notices.items() if "An earlier proxy vote may count again" in text}
    assert proxies == {DENTIST, GP, NURSE, PEOPLE["ahp"], SECRETARY}
    assert {person for person, text in notices.items() if "Keep to any ruling" in text} == {LEAD, PEOPLE["pharmacy"]}
    assert not [secret for secret in ("grievance", "against", "withdraw") if secret in str(own).lower()]


async def test_a_removed_motion_is_named_only_if_it_comes_back_and_never_by_its_title(tmp_path):
    database = Database(new_database("sqlite", tmp_path), tmp_path)
    async with open_world(database) as world:
        meeting, earlier = await enter_spending(world, title="Settle the grievance")
        await database.back_up()
        later = await enter_motion(world, meeting, 1, title="Hear the grievance", is_in_slack=False)
        refs = [(await world.brief(motion)).decision.ref for motion in (earlier, later)]
        for motion in (later, earlier):
            assert (await draft(world, meeting, never_put(motion))).is_saved

    await database.restore()

    notices = read_notices(database, "restore-notice")
    for text in (*notices.values(), *read_notices(database, "restore-votes").values()):
        assert "grievance" not in text
        assert refs[1] not in text
    assert refs[0] in notices[SIGNATORY]
