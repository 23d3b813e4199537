"""What is said where nobody had ruled on a declared conflict when the vote closed."""

import dataclasses
from datetime import timedelta

import pytest

from bot.rules.facts.findings import Finding, Result, Waiting
from bot.rules.facts.record import Ruling
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.result import result
from bot.views.duties.tasks import duty_buttons, duty_name
from bot.views.messages import RENDER
from bot.views.votes import explanation as pages
from storage.facts import DecisionState
from tests.support.views import briefs as b
from tests.support.views.duty_briefs import waiting
from tests.support.views.reading import buttons, read

SAY = words()
NEEDED = Finding(code="ruling-needed", clause="3.2.7", facts={"seats": ("dental",)})
OPEN = dataclasses.replace(
    b.CARRIED, result=Result.UNDETERMINED, waiting_for=frozenset({Waiting.RULING}), needed=None, base=None,
    refused={}, findings=(NEEDED,),
)  # fmt: skip
ASKED = {"conflict": "C000000001"}


def undetermined(**changes):
    facts = {"outcome": OPEN, "announced": OPEN, "conflicts": (b.conflict(),), "seats": b.seats(voted=b.VOTED)}
    return b.closed(**{**facts, **changes})


def asked(brief):
    drawn = RENDER["conflict-ruling"](brief, ASKED, SAY)
    return drawn.text, [one["action_id"] for one in buttons(drawn.blocks)], drawn.blocks


def test_the_result_says_that_it_waits_for_whom_and_by_which_clause():
    assert read(result(undetermined(), SAY).blocks)[0] == "⏳ Result awaiting a ruling"
    said = read(pages.explanation(undetermined(), SAY)["blocks"])
    assert any(
        "Dental Collaborative Lead declared an interest. There is no ruling yet, and the result depends on it" in line
        for line in said
    )
    assert "@U0LEAD to rule on @U0DENTAL’s interest" in said
    assert "Result awaiting a ruling" in card(undetermined(), SAY).text


def test_where_nobody_is_left_to_rule_it_says_so():
    said = read(result(undetermined(conflicts=(b.conflict(asked=None),)), SAY).blocks)
    assert any("No one can rule" in line for line in said)


def test_the_question_has_two_answers_after_the_close_and_each_is_asked_about_first():
    text, acts, blocks = asked(undetermined())
    assert "the result depends on your ruling" in text
    assert acts == ["conflict.rule.take-part", "conflict.rule.speak", "decision.explain"]
    assert [("confirm" in one) for one in buttons(blocks)] == [True, True, False]


def test_a_final_ruling_names_whoever_it_is_about():
    brief = undetermined(names={"U0DENTAL": "Huw Bevan"})
    _, _, blocks = asked(brief)
    told = [one["confirm"]["text"]["text"] for one in buttons(blocks) if "confirm" in one]
    declared = "Huw Bevan and any vote they cast will "
    assert [one.startswith(f"{declared}{how}") for one, how in zip(told, ("count", "not count"), strict=True)] == [
        True,
        True,
    ]


@pytest.mark.parametrize(("ruling", "said"), [(Ruling.TAKE_PART, "counts"), (Ruling.SPEAK, "does not count")])
def test_a_ruling_after_the_close_is_told_in_the_words_in_which_it_was_asked_for(ruling, said):
    at = b.CLOSES + timedelta(microseconds=1)
    brief = b.closed(conflicts=(b.conflict(ruling=ruling, ruled_at=at, asked=None),))
    assert f"You ruled that <@U0DENTAL> {said}." in asked(brief)[0]
    lines = read(pages.explanation(brief, SAY)["blocks"])
    assert any("After the close" in line and line.endswith(f"@U0DENTAL {said}.") for line in lines)
    in_time = b.closed(conflicts=(b.conflict(ruling=ruling, ruled_at=b.CLOSES, asked=None),))
    assert said not in asked(in_time)[0] + card(in_time, SAY).text


def test_a_duty_to_rule_after_the_close_has_the_same_two_buttons():
    asked = dataclasses.replace(b.to_rule(), final=True, seat="Dental")
    owed = waiting("rule-after-close", subject="C000000001", to_rule=asked).owed
    drawn = duty_buttons(owed, SAY)
    assert [(one["action_id"], one["value"], "confirm" in one) for one in drawn] == [
        ("conflict.rule.take-part", "C000000001", True),
        ("conflict.rule.speak", "C000000001", True),
    ]
    assert duty_name(owed, SAY) == "Rule on Huw Bevan’s interest: Wound clinic"
    assert all("Huw Bevan (Dental) and any vote" in one["confirm"]["text"]["text"] for one in drawn)


@pytest.mark.parametrize(
    ("brief", "says"),
    [
        (b.closed(conflicts=(b.conflict(asked=None),)), "No ruling is needed"),
        (b.closed(conflicts=(b.conflict(asked=None, ruling=Ruling.SPEAK),)), "can speak but not vote"),
        (
            b.opened(conflicts=(b.conflict(asked=None),), state=DecisionState.WITHDRAWN, outlook=None),
            "No ruling is needed",
        ),
    ],
)
def test_no_question_keeps_its_buttons_once_nothing_depends_on_it(brief, says):
    text, acts, _ = asked(brief)
    assert says in text
    assert not [act for act in acts if act.startswith("conflict.rule")]


@pytest.mark.parametrize(("ruling", "counted"), [("take-part", True), ("speak", False), ("withdraw", False)])
def test_the_channel_and_the_member_hear_what_the_ruling_made_of_the_result(ruling, counted):
    data = {"conflict": "C000000001", "ruling": ruling, "of_seat": "dental", "by": "U0LEAD"}
    told, own = (RENDER[kind](b.closed(), data, SAY).text for kind in ("ruling-given", "ruled-after-close"))
    assert ("Dental Collaborative Lead counts." in told, "You count in" in own) == (counted, counted)
    assert "Outcome: Carried, not yet final" in told
    assert "Outcome: Carried, not yet final" in own


def test_views_of_a_member_with_a_conflict_say_so_and_who_is_to_leave_is_offered_none():
    view = b.statement(kind=b.Said.VIEW, seat="dental", person="U0DENTAL", words="Think of the parking.")
    barred = b.seats(answered=b.ANSWERED, recused=("dental",))
    reader = b.reader(recused=True)
    for ruling, offered in ((Ruling.SPEAK, True), (Ruling.WITHDRAW, False)):
        conflicts = (b.conflict(ruling=ruling, asked=None),)
        brief = b.opened(seats=barred, statements=(view,), reader=reader, conflicts=conflicts)
        page = pages.needed(brief, SAY)
        assert any("(conflict of interest): “Think of the parking.”" in line for line in read(page["blocks"]))
        assert ("view.share" in [one["action_id"] for one in buttons(page["blocks"])]) is offered
        receipt = RENDER["statement-receipt"](brief, {"statement": view.id}, SAY).text
        assert "you have an interest and can’t vote" in receipt
        assert "you can still vote" not in receipt
