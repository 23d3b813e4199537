"""What is said where the answer of a ratifying meeting hangs on a ruling on a declared conflict."""

import dataclasses

import pytest

from bot.rules.facts.findings import Finding
from bot.services.briefs.decision import RatifyingBrief
from bot.services.shared_writes.ruling_requests import Answered
from bot.text import words
from bot.views.decisions.result import result
from bot.views.messages import RENDER
from bot.views.minutes.minutes import minutes_blocks
from storage.facts import ItemKind
from tests.support.views import briefs as b
from tests.support.views.meetings.meeting_briefs import brief as meeting
from tests.support.views.meetings.meeting_briefs import item
from tests.support.views.reading import buttons, read

SAY = words()
NEEDED = Finding(code="ruling-needed", clause="3.2.7", met=False, facts={"seats": ("dental",)})
SHORT = Finding(code="quorum-heads", clause="3.1.1", met=False, facts={"present": 5, "needed": 6, "of": "in_post",
                "base": 12, "share": "1/2", "exact": "6"})  # fmt: skip
VOTE = dataclasses.replace(b.MEETING_VOTE, recused=(), unruled=("dental",))


def answered(finding=NEEDED, at=b.MEETING) -> Answered:
    return Answered(answer=b.ratification(vote=VOTE), meeting=at, vote=VOTE, finding=finding, people={})


def waiting(finding=NEEDED, asked=b.MEETING, **changes):
    ratifying = RatifyingBrief(answered=answered(finding), asked_meeting=asked)
    return b.closed(**{"ratifying": ratifying, "conflicts": (b.conflict(),), **changes})


def told(kind, brief, **data):
    drawn = RENDER[kind](brief, data, SAY)
    return drawn.text, [one["action_id"] for one in buttons(drawn.blocks)]


def test_the_result_says_on_what_the_answer_depends_and_who_is_asked():
    said = result(waiting(), SAY).text
    assert "<@U0LEAD> to rule on <@U0DENTAL>’s interest, before the meeting’s answer counts" in said
    assert "Carried, not yet final" in said
    nobody = result(waiting(conflicts=(b.conflict(asked=None),)), SAY).text
    assert "The next meeting to ratify, as no one can rule" in nobody


def test_whoever_is_to_rule_reads_what_depends_on_it():
    text, acts = told("conflict-ruling", waiting(), conflict="C000000001")
    assert "The ratification on 14 Jan 2027 depends on your ruling." in text
    assert "the result depends on" not in text
    assert acts == ["conflict.rule.take-part", "conflict.rule.speak", "decision.explain"]


def test_whoever_recorded_the_answer_is_asked_nothing_until_it_falls_short():
    text, acts = told("ratification-prompt", waiting(), meeting="M0")
    assert "It depends on a ruling" in text
    assert acts == []
    text, acts = told("ratification-prompt", waiting(SHORT), meeting="M0")
    assert "does not count. 5 took part" in text
    assert acts == ["ratification.record"]
    text, acts = told("ratification-prompt", waiting(asked=dataclasses.replace(b.MEETING, id="M1")), meeting="M1")
    assert "go ahead?" in text
    assert len(acts) == 2


@pytest.mark.parametrize(("finding", "says"), [(NEEDED, "awaits a ruling"), (SHORT, "no longer stood after")])
def test_the_minutes_of_that_meeting_say_what_became_of_its_answer(finding, says):
    whole = meeting()
    asked = dataclasses.replace(whole.items[0], item=item("I9", ItemKind.RATIFICATION), about=None, ratification=None)
    for at, there in ((whole.meeting, True), (dataclasses.replace(whole.meeting, id="M9"), False)):
        line = dataclasses.replace(asked, answered=answered(finding, at))
        said = "\n".join(read(minutes_blocks(dataclasses.replace(whole, items=(line,)), SAY)))
        assert (f"The outcome {says}" in said) is there
