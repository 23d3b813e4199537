"""Organisations' approval, confidential items, budgets and commissioning."""

from tests.clauses.pcpg.called import CHAIR, VICE
from tests.clauses.pcpg.held import puts, vote
from tests.clauses.rows import clause


@clause("4")
async def an_organisation_can_still_have_to_agree(room):
    """A member can hold up a decision until their organisation approves it. Its result says not to act yet."""
    await puts(room, title="One team", text="That we work as one team.", consensus="agreed")
    await room.opens_result(VICE, "Carried and final: One team")
    await room.taps(VICE, "approval.need")
    await room.leaves(VICE)
    assert "Do not act on this yet." in await room.explains("SENIORAHP", "Carried, not yet final: One team")
    assert "Get your organisation’s approval: One team" in await room.types(VICE, "/quorate duties")
    await room.types(VICE, "/quorate done")
    await room.sends(VICE, duty=room.choice(VICE, "Get your organisation’s approval"), note="Cabinet, 15 December")
    assert "Do not act" not in await room.explains("SENIORAHP", "Carried and final: One team")


@clause("4")
async def confidential_matters_stay_among_the_members(room):
    """Only members can read a confidential item. Everyone else sees only that it exists."""
    reason = {"reason": "It is being tendered."}
    await room.types(CHAIR, "/quorate run")
    await room.taps(CHAIR, "console.agenda")
    await room.taps(CHAIR, "agenda.confidential")
    await room.sends(CHAIR, item=room.choice(CHAIR, "Winter beds"), **reason)
    await puts(room, title="Jones Ltd", text="That Jones Ltd is asked.", amount="50,000", consensus="agreed")
    result = str(room.slack.messages(room.channel, "U0SECRETARY"))
    assert "onfidential" in result
    assert "Jones" not in result
    assert "50,000" not in result
    assert "Jones" not in room.heard("SENIORNURSE")  # Members' copies wait with the meeting's receipts.
    assert "That Jones Ltd is asked." in await room.explains("SENIORNURSE", "To be confirmed: Jones Ltd")
    await room.types(CHAIR, "/quorate run")
    await room.taps(CHAIR, "console.agenda")
    await room.taps(CHAIR, "agenda.confidential")
    await room.sends(CHAIR, item=room.choice(CHAIR, "Winter beds"), reason="")
    await room.sends(CHAIR)
    await room.said("Winter beds")


@clause("2")
async def delegated_budgets_are_watched(room):
    """Decisions can draw on delegated budgets, and all members can see what is left."""
    await room.types(CHAIR, "/quorate budgets")
    await room.taps(CHAIR, "budget.enter", on=" budgets")
    year = {"begins": "2026-04-01", "ends": "2027-03-31", "source": "Health Board"}
    await room.sends(CHAIR, name="Joint equipment", amount="80,000", **year)
    await room.sends(CHAIR)
    hoists = {"title": "Hoists", "text": "That we buy hoists.", "amount": "30,000"}
    await puts(room, **hoists, consensus="vote", replaces="separate decision")
    await vote(room, "we buy hoists", dict.fromkeys((VICE, "LEAD", CHAIR), "for"))
    explained = await room.explains("SENIORAHP", "Carried and final: Hoists")
    assert "Joint equipment: £50,000 left after this" in explained


@clause("Appendix 2")
async def commissioning_principles_are_read_and_answered(room):
    """The commissioning principles appear with the clauses. Commissioning decisions record who was consulted."""
    assert "Mapping the fullest possible range of providers" in await room.types("SENIORAHP", "/quorate clauses")
    sitters = {"title": "Night sitters", "text": "That we ask for night sitters.", "consulted": "Carers"}
    await puts(room, **sitters, consensus="agreed", replaces="separate decision")  # Jones Ltd is still unconfirmed.
    await room.sends(CHAIR, money="none")  # The motion before it had a cost, so this answer needs confirming.
    explanation = await room.explains("SENIORAHP", "To be confirmed: Night sitters")
    assert "Gwenllian Parry to confirm what Dr Kwame Boateng recorded" in explanation
    assert "Consulted under “Commissioning Principles” (Appendix 2): Carers" in explanation
