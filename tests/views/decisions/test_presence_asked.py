"""A member gave a proxy, and somebody else noted them as being there: they are asked, and all read what it waits for."""

from dataclasses import replace

import pytest

from bot.rules.facts.findings import Finding, Result, Waiting
from bot.text import words
from bot.views.decisions.wording import following
from bot.views.messages import RENDER
from tests.support.views import briefs as b
from tests.support.views.reading import buttons, read

SAY = words()
ASKED = {"meeting": "M0", "by": "U0LEAD", "how": "proxied", "held_at": "2026-12-10T14:00:00+00:00", "answer": ""}


@pytest.mark.parametrize("waits", [True, False])
def test_the_member_is_asked_whether_they_were_there_while_the_result_waits_for_it(waits):
    needed = Finding(code="presence-needed", clause="3.2.2", facts={"seats": ("dental",)})
    outcome = replace(
        b.closed().outcome, result=Result.UNDETERMINED, waiting_for=frozenset({Waiting.MEMBER}), findings=(needed,)
    )
    brief = b.closed(reader=b.reader(), **({"outcome": outcome, "announced": outcome} if waits else {}))
    asked = RENDER["counted"](brief, ASKED, SAY)
    assert "You had given a proxy, and you’re recorded as present but not voting" in asked.text
    assert ("Your proxy counts only if you were absent" in asked.text) is waits
    (one,) = buttons(asked.blocks)
    assert (one["action_id"], one["text"]["text"]) == (
        "vote.object",
        "Confirm attendance" if waits else "This is incorrect",
    )
    if waits:
        assert "to say whether they were present" in " ".join(following(brief, outcome, SAY))


def test_who_is_counted_as_agreeing_to_ratify_reads_one_line_and_finds_the_button():
    told = RENDER["counted"](b.closed(reader=b.reader()), {**ASKED, "how": "ratified", "answer": "agreed"}, SAY)
    lead, _title, recorded, _ref = read(told.blocks)
    assert lead.startswith("Check how @U0LEAD recorded you at the meeting on")
    assert recorded == "You’re recorded as present and agreeing to ratify this."
    assert [one["text"]["text"] for one in buttons(told.blocks)] == ["This is incorrect"]
