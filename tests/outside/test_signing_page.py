"""A signatory without Slack reads who took part despite an interest on the page where they sign."""

from __future__ import annotations

from bot.rules.facts.record import Channel
from bot.services.decisions.opening import open_decision
from bot.services.decisions.proposal import OpenDecision
from bot.services.interests.declarations import DeclareInterest, declare_interest
from tests.databases import sqlite_url
from tests.outside.test_reach import LEAD, SIGNATORY, act, find_subjects, sign_in_without_slack
from tests.services.conflicts.sidesteps import NATURE, REWORDED
from tests.stories.workspace import open_workspace


async def test_the_page_has_an_entry_that_was_registered_after_the_request(tmp_path):
    async with open_workspace(sqlite_url(tmp_path), with_email=True) as workspace:
        phone = await sign_in_without_slack(workspace, SIGNATORY)
        body, *_ = await find_subjects(workspace)
        action = {"channel": Channel.URGENT, "reason": "The offer ends today.", "decision_class": "financial"}
        await act(
            workspace,
            LEAD,
            open_decision,
            OpenDecision,
            body=body.id,
            amount="£900",
            can_ask=True,
            **action,
            **REWORDED,
        )
        entry = {"kind": "financial", "nature": NATURE, "organisation": "Valley Motors"}
        await act(workspace, LEAD, declare_interest, DeclareInterest, body=body.id, **entry)
        await phone.request("GET", phone.home)
        page = await phone.press("Sign")
        assert "took part and declared no interest" in page.text
        assert NATURE not in page.text
        assert page.button("Decline to sign")
