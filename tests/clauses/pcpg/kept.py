"""Risks, sub-groups and reports to the parent committee."""

from tests.clauses.pcpg.called import CHAIR
from tests.clauses.rows import clause


@clause("2")
async def what_needs_others_attention_is_recalled(room):
    """Any member can flag a risk or a matter for executives or elected members. It stays on agendas until closed."""
    await room.types("SENIORAHP", "/quorate risks")
    await room.taps("SENIORAHP", "matter.mark")
    await room.sends("SENIORAHP", calls="attention", title="Two vacant posts", whom="The Executive Board")
    agenda = await room.types(CHAIR, "/quorate agenda")
    assert "For attention: Two vacant posts (for The Executive Board)" in agenda
    await room.taps(CHAIR, "matters.show")
    await room.taps(CHAIR, "matter.close")
    await room.sends(CHAIR, note="Both are filled.")
    await room.leaves()
    assert "Two vacant posts" not in await room.types(CHAIR, "/quorate agenda")


@clause("5")
async def sub_groups_have_a_purpose_and_an_end(room):
    """A sub-group has a purpose, members and an end date, when the Chair is asked to end or extend it."""
    await room.types(CHAIR, "/quorate groups")
    await room.taps(CHAIR, "group.new")
    falls = {"name": "Falls", "purpose": "A plan to prevent falls", "people": ["U0SENIORAHP", "U0LEAD"]}
    await room.sends(CHAIR, **falls, ends_on=room.day(14).isoformat())
    await room.leaves()
    assert "A plan to prevent falls" in await room.types("SENIORAHP", "/quorate groups")
    await room.leaves()
    assert "End or extend a sub-group: Falls" in await room.types(CHAIR, "/quorate duties")


@clause("7")
async def reports_go_to_the_committee_above(room):
    """Quorate records reports to the parent committee, and gives the secretary the text to send outside Slack."""
    form = await room.types("SECRETARY", "/quorate report")
    assert "Planning and Performance Committee isn’t in this workspace" in form
    sent = await room.sends("SECRETARY", title="Report of the last meeting", words="No fault.", asks="note")
    assert "Send this text to" in sent
