"""A secretary who writes her own minutes needs few taps: one for a button, tick or field, and two for a menu.

Counting starts with `/quorate run` and ends when her file has gone to the members. The agenda is already prepared.
"""

import pytest

from bot.services.results.outcomes import ended
from tests.write_ups.meetings.committees import FAY, GUS
from tests.write_ups.models import close, open_write_up, read_record, read_states, send_own_minutes, start

pytestmark = pytest.mark.e2e
TIMES = {"started": "19:00", "ended": "21:05"}
COUNCIL_AGENDA = (
    *("Public questions", "County report", "Police report", "Mill Lane", "Top Field", "Footpaths", "Bus shelter"),
    *("Play area", "Allotments", "Village hall", "Street lights", "Speeding", "Flooding", "Notice board", "Website"),
    *("Payments", "Bank balances", "Precept", "Insurance", "Grants", "Correspondence", "Training"),
)
"""Quorate adds the welcome, declarations, the last minutes and other business, which makes 26."""
COUNCIL_DECISIONS = {
    "Mill Lane": ("That the council objects to the six houses.", {}),
    "Top Field": ("That the council supports the new stable.", {}),
    "Play area": ("That a swing be bought.", {"amount": "450"}),
    "Speeding": ("That the county be asked for a lower limit.", {}),
    "Payments": ("That the listed invoices be paid.", {"amount": "663.50"}),
    "Insurance": ("That the policy be renewed.", {"amount": "769.93"}),
    "Training": ("That new councillors attend the induction.", {}),
}
SCHOOL_AGENDA = (
    *("Headteacher's report", "Safeguarding", "Budget monitoring", "Premises", "Attendance policy", "Pay policy"),
    *("Residential trip", "Link visits", "Governor training", "Term dates"),
)
SCHOOL_DECISIONS = {
    "Premises": ("That the boiler be serviced.", {"amount": "1,200"}),
    "Attendance policy": ("That the revised text be adopted.", {}),
    "Residential trip": ("That Year 6 may go in June.", {}),
}


@pytest.mark.parametrize(
    ("model", "agenda", "count", "decisions", "deferrals", "taps"),
    [
        ("council", COUNCIL_AGENDA, 26, COUNCIL_DECISIONS, ("Bus shelter", "Grants"), 49),
        ("council", COUNCIL_AGENDA, 26, {"Payments": COUNCIL_DECISIONS["Payments"]}, (), 23),
        ("school", SCHOOL_AGENDA, 14, SCHOOL_DECISIONS, ("Pay policy",), 32),
        ("school", SCHOOL_AGENDA, 14, {"Premises": SCHOOL_DECISIONS["Premises"]}, (), 23),
    ],
    ids=["council, seven decisions", "council, one decision", "school, three decisions", "school, one decision"],
)
async def test_a_write_up_keeps_to_its_taps(tmp_path, *, model, agenda, count, decisions, deferrals, taps):
    async with open_write_up(tmp_path, agenda, model, earlier_minutes="sent") as (committee, clerk):
        await start(clerk, GUS)
        await clerk.tap_row("Declarations", "None declared")
        await clerk.tap_row("Minutes of", "Record outcome")
        await clerk.submit(minutes="approved")
        for title in agenda:
            if title in decisions:
                motion, cost = decisions[title]
                await clerk.add_decision(title, motion, **cost)
            elif title in deferrals:
                await clerk.add_deferral(title)
        await close(clerk, untouched="Dealt with", **TIMES)
        await send_own_minutes(clerk)
        assert clerk.taps == taps

        states, record = await read_states(committee), await read_record(committee)
        assert len(states) == count
        assert {title: state for title, state in states.items() if state != "done"} == dict.fromkeys(
            deferrals, "deferred"
        )

        def read_results(tx):
            motions = (tx.decision(tabled.decision) for tabled in tx.tabled_at(committee.meeting))
            return {motion.text: (ended(tx, motion).result, ended(tx, motion).votes_for) for motion in motions}

        await committee.give_confirmations()
        present = len(committee.story.seats) - 1
        assert await committee.read(read_results) == {text: ("carried", present) for text, _ in decisions.values()}
        assert await committee.read(lambda tx: tx.sitting(committee.meeting).minutes) == "draft"
        assert f"Apologies: {GUS}" in record.part_one
        assert FAY in record.part_one.partition("Apologies:")[0]
