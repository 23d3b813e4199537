"""The link to a confidential vote never offers the vote buttons again to someone who has voted."""

import pytest

from bot.services.decisions.confidentiality import MarkDecision, mark_decision
from bot.services.decisions.opening import OpenDecision, open_decision
from tests.support.outside.pages import act_of, demo, find_decision, find_huw, run
from tests.support.outside.phone import Phone
from tests.support.services.secrecy.months import accepted

__all__ = ["demo"]

VOTING = {"For", "Against", "Abstain"}


@pytest.mark.parametrize("is_marked_late", [True, False])
async def test_the_same_link_then_has_the_proposal_the_readers_vote_and_only_change_vote(demo, is_marked_late):
    store, act, ident = demo.demo.bot.store, act_of(demo, "U0LEAD"), await find_decision(demo)
    decision = await run(demo, lambda tx: tx.decision(ident))
    if is_marked_late:
        accepted(await store.run(mark_decision, MarkDecision(act=act, decision=ident, reason="Staffing")))
    else:
        form = {"title": "A grievance", "text": "That it is upheld.", "decision_class": "ordinary", "money": "none"}
        command = OpenDecision(
            act=act, body=decision.body, date="2026-12-01", time="17:00", confidential="Staffing", can_ask=True, **form
        )
        ident = accepted(await store.run(open_decision, command)).decision
        decision = await run(demo, lambda tx: tx.decision(ident))
    huw, phone = await find_huw(demo), Phone(demo)
    messages = await run(demo, lambda tx: tx.messages_to(huw, decision.body, ident))
    link = next(f"message/{message.id}" for message in messages if message.kind == "matter-told")
    await phone.sign_in(link)
    await phone.press("For")

    page = await phone.open(link)
    assert (VOTING | {"Change vote"}) & {button.label for button in page.buttons} == {"Change vote"}
    assert page.text.count(decision.title) == 1
    assert page.text.index(decision.text[:20]) < page.text.index("You voted For.")
    await phone.press("Change vote")
    assert "You voted Against." in (await phone.press("Against")).text
