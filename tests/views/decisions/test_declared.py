"""Who declared an interest, and what was ruled on it, stands wherever a decision is judged; what it is stands nowhere."""

import dataclasses

import pytest

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Ruling
from bot.services.briefs.explanation import Explanation
from bot.text import words
from bot.views.decisions.card import card
from bot.views.decisions.result import explanation_lines
from bot.views.votes import explanation as pages
from bot.views.votes import rulings as asking
from tests.support.views import briefs as b
from tests.support.views.reading import read

SAY = words()
MANY = Finding(code="many-recused", clause="3.2.7", facts={"recused": 5, "in_post": 12})


def explained(brief, said=SAY):
    return "\n".join(
        explanation_lines(Explanation(brief=brief, outcome=brief.outcome, announced_equals_replay=True), said)
    )


UNRULED = "unruled"


def how_decided(brief, said=SAY):
    return "\n".join(read(pages.explanation(brief, said)["blocks"]))


@pytest.mark.parametrize(
    ("ruling", "said"),
    [
        (None, "No ruling has been given."),
        (Ruling.TAKE_PART, "could vote."),
        (Ruling.SPEAK, "could speak but not vote."),
        (Ruling.WITHDRAW, "had to withdraw."),
        (Ruling.SEND_ALTERNATE, "a deputy could vote instead."),
    ],
)
def test_the_explanation_says_who_declared_an_interest_and_the_ruling(ruling, said):
    brief = b.closed(conflicts=(b.conflict(ruling=ruling),))
    lines = how_decided(brief).split("\n")
    line = lines[lines.index("Interests") + 1]
    assert (line.startswith("@U0DENTAL: financial."), line.endswith(said)) == (True, True)
    assert f"Dental Collaborative Lead ({SAY.say(f'declared-{ruling or UNRULED}', alternate='deputy')})" in explained(
        brief
    )
    assert "rent the room" not in how_decided(brief) + explained(brief)


@pytest.mark.parametrize("told", [how_decided, explained])
def test_without_a_declaration_there_is_no_section_on_interests(told):
    assert "Interests" not in told(b.closed())


def test_an_alternates_own_interest_is_not_laid_at_the_seats_door():
    theirs = b.conflict(seat="optometry", declared_by="U0ALTERNATE1")
    text = how_decided(b.closed(conflicts=(theirs,), nominations=(b.nomination(),)))
    assert "@U0ALTERNATE1: financial. No ruling has been given." in text


@pytest.mark.parametrize("language", ["en", "cy"])
@pytest.mark.parametrize("ruling", Ruling)
def test_there_are_words_for_every_ruling_wherever_one_is_told(ruling, language):
    assert [key for key in ("declared", "ruled", "item-ruled") if not words(language).has(f"{key}-{ruling}")] == []


def test_the_same_is_said_in_welsh():
    brief = b.closed(conflicts=(b.conflict(),))
    told = how_decided(brief, words("cy"))
    assert "Buddiannau\n" in told
    assert "Nid oes dyfarniad." in told


def test_the_card_and_whoever_rules_are_warned_when_more_than_a_third_may_not_vote():
    seats = ("dental", "gp", "pharmacy", "nursing", "ahp")
    ruled = b.conflict(ruling=Ruling.WITHDRAW)
    few = b.opened(outlook=b.outlook(findings=(MANY,)), seats=b.seats(recused=seats), conflicts=(ruled,))
    warning = "More than a third of members could not vote because of an interest: 5 of 12."
    told = asking.conflict_ruling(few, {"conflict": ruled.declaration.id}, SAY).text
    assert warning in card(few, SAY).text
    assert f"{warning}\nIf too few are left to decide fairly, you can withdraw" in told
    enough = dataclasses.replace(few, outlook=b.outlook())
    assert (
        "third of the members"
        not in card(enough, SAY).text + asking.conflict_ruling(enough, {"conflict": ruled.declaration.id}, SAY).text
    )


def test_the_explanation_keeps_the_warning():
    outcome = dataclasses.replace(b.CARRIED, findings=(MANY,))
    assert "More than a third of members" in how_decided(b.closed(outcome=outcome))
