"""A member proposes a vote between meetings."""

from tests.clauses.rows import clause


@clause("3.2.6")
async def a_member_proposes_a_remote_decision(room):
    """A member can propose a vote between meetings. The Lead starts it, or declines with a reason."""
    asked = {"title": "Second fridge", "text": "That we buy a fridge.", "amount": "900"}
    assert "The Lead will decide whether to start this vote." in await room.types("GP", "/quorate open")
    await room.sends("GP", **asked)
    assert "Second fridge" in await room.types("LEAD", "/quorate duties")
    await room.taps("LEAD", "proposal.edit", on="Will you start this vote?")
    await room.taps("LEAD", "open.class", "financial")
    await room.sends("LEAD", date=room.day(2).isoformat(), time="12:00")
    assert "Proposed by Dr Rhodri Pugh and started by Carys" in await room.said("That we buy a fridge.")
    await room.told("GP", "started the vote")
    await room.types("GP", "/quorate open")
    await room.sends("GP", title="Boat", text="That we buy a boat.")
    await room.taps("LEAD", "proposal.decline", on="That we buy a boat.")
    await room.sends("LEAD", reason="There is no river.")
    await room.told("GP", "There is no river.")
