"""A school's Vice Chair acts for an absent Chair, and a company's other directors decide on an interest."""

import pytest

from bot.rules.facts.findings import Result
from bot.rules.facts.record import Channel, Ruling
from bot.services.bodies.appointments import EndAppointment, end_appointment
from bot.services.conflicts.declaring_and_ruling import DeclareOnItem, RuleOnItem, declare_on_item, rule_on_item
from bot.services.decisions.form_data import OpenDecision
from bot.services.decisions.opening import open_decision
from bot.services.decisions.opening_options import may_open_in
from bot.services.meetings.officer_cover import RecordAbsence, record_absence
from tests.write_ups.meetings.committees import ANN, BEN, CAT
from tests.write_ups.meetings.playing import SECRETARY, identify
from tests.write_ups.models import close, open_write_up, read_record, start

pytestmark = pytest.mark.e2e
ACTION = {
    "title": "Roof",
    "text": "Mend it.",
    "decision_class": "ordinary",
    "reason": "A flood",
    "channel": Channel.URGENT,
}


async def act_alone(school, name):
    command = OpenDecision(act=school.make_act(name), body=school.body, money="none", can_ask=True, **ACTION)
    return await school.workspace.demo.bot.store.run(open_decision, command)


async def read_result(school, opened):
    return await school.read(lambda tx: tx.decision(opened.decision).outcome.result)


async def test_the_vice_chair_takes_chairs_action_only_while_the_chair_is_away(tmp_path):
    async with open_write_up(tmp_path, ("Budget",), "school") as (school, _):

        def is_offered(tx):
            return may_open_in(tx, tx.body(school.body), identify(BEN), Channel.URGENT).met

        assert ((await act_alone(school, BEN)).finding.code, await school.read(is_offered)) == ("chair-not-away", False)
        await school.run(record_absence, RecordAbsence, SECRETARY, body=school.body, member=identify(ANN), reason="Ill")
        assert await school.read(is_offered)
        assert (await act_alone(school, CAT)).finding.code == "may-not-open"
        assert await read_result(school, await act_alone(school, BEN)) is Result.CARRIED


async def test_the_vice_chair_takes_chairs_action_while_the_office_is_vacant(tmp_path):
    async def prepare(school):
        await school.run(end_appointment, EndAppointment, ANN, body=school.body, place="seat:chair", agreed="Resigned")

    async with open_write_up(tmp_path, ("Budget",), "school", prepare=prepare) as (school, _):
        assert await school.read(lambda tx: tx.holders(school.body).get("chair")) is None
        assert await read_result(school, await act_alone(school, BEN)) is Result.CARRIED


@pytest.mark.parametrize(
    ("articles", "member", "asked", "minute"),
    [
        (
            "private",
            ANN,
            SECRETARY,
            f"The other directors (as recorded by {SECRETARY}) ruled that {ANN} could speak and",
        ),
        ("private", CAT, ANN, f"The Chair ruled that {CAT} could speak and vote"),
        ("cic", CAT, SECRETARY, f"The other directors (as recorded by {SECRETARY}) ruled that {CAT} could speak and"),
    ],
)
async def test_the_secretary_records_what_the_other_directors_decided(tmp_path, articles, member, asked, minute):
    async with open_write_up(tmp_path, ("Pay",), "company", fill={"articles": articles}) as (board, screen):
        await start(screen)
        interest = {"item": await board.find_item("Pay"), "kind": "financial", "nature": "My pay"}
        declared = await board.run(declare_on_item, DeclareOnItem, member, **interest)
        assert (declared.asked, declared.is_for_directors) == (identify(asked), asked == SECRETARY)
        await screen.tap_row("Pay", "Decision")
        if asked == SECRETARY:
            assert screen.field("ruling")["label"]["text"] == "What did the other directors decide?"
            ruling = RuleOnItem(act=board.make_act(ANN), conflict=declared.conflict, ruling=Ruling.TAKE_PART)
            assert (await board.workspace.demo.bot.store.run(rule_on_item, ruling)).finding.met is False
        await board.run(rule_on_item, RuleOnItem, asked, conflict=declared.conflict, ruling=Ruling.TAKE_PART)
        await screen.press("console.rows")
        await close(screen, untouched="Dealt with")
        assert minute in (await read_record(board)).find("Declarations")


async def test_a_chair_who_took_part_is_minuted_as_allowed_by_the_other_directors(tmp_path):
    async with open_write_up(tmp_path, ("Pay", "Lease"), "company") as (board, screen):
        await start(screen)
        for title, happened in (("Pay", "Took part"), ("Lease", "Left the room")):
            await screen.tap_row(title, "Record interest")
            assert "The other directors decide on the Chair’s interest" in screen.field("ruling")["hint"]["text"]
            await screen.submit(member=ANN, kind="Financial", nature=title, ruling=happened)
        await close(screen, untouched="Dealt with")
        declarations = (await read_record(board)).find("Declarations")
        assert f"(“Pay”). The other directors ruled that {ANN} could speak and vote." in declarations
        assert (
            f"{ANN} declared a financial interest in item 4 (“Lease”), and left the room for the item." in declarations
        )
