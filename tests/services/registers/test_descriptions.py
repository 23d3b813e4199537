"""A sheet's description explains the cells that an auditor could misread."""

import pytest

from bot.services.registers.financial_log import FinancialLog, MeetingLog
from bot.services.registers.scope import Asked
from bot.text import words
from bot.views.papers.financial_log import financial_log
from storage.facts.record_corrections import HowDecided, ResultChange
from tests.services.decisions.helpers.how_reached import read_logs
from tests.services.meetings.helpers.meeting_others import partners
from tests.support.services.corrections.correcting import confirm, correct, hold_meeting
from tests.support.services.secrecy.months import accepted
from tests.support.services.world import World


async def test_the_decision_log_names_a_motion_that_was_never_put(world):
    meeting, motion = await hold_meeting(world)
    assert await correct(world, meeting, ResultChange(decision=motion, how=HowDecided.NOT_PUT))
    assert "never put" not in (await read_logs(world))[0].said
    accepted(await confirm(world, meeting))
    assert "never put to a meeting: cluster-2026-1." in (await read_logs(world))[0].said


@pytest.mark.parametrize(("adopt", "is_required"), [(World.adopt, True), (partners, False)])
async def test_the_financial_log_says_if_no_meeting_has_to_confirm_it(world, adopt, is_required):
    await adopt(world)
    body = await world.look(lambda tx: tx.body(world.body))
    asked = Asked(body=body, terms=await world.look(lambda tx: tx.terms(body.terms)), now=world.now)
    log = FinancialLog(asked=asked, meetings=(MeetingLog(day=asked.today),))
    (sheet,) = (sheet for sheet in financial_log(log, words()).sheets if sheet.key == "meetings")
    assert ("do not require a meeting to confirm" not in sheet.said) is is_required
