"""Quorate agrees with the reference model on a seeded sample of random committee lives."""

from unittest.mock import patch

import pytest

from bot.services.registers.financial_log import LogLine, MeetingLog
from bot.views.decisions.next_steps import NextSteps
from tests.model.comparing import DisagreementError
from tests.model.machine import run_sequences
from tests.model.replay import Failure, parse, replay, shrink
from tests.support.money_checks import CAN_START

SEQUENCES = 26


def test_quorate_agrees_with_the_model():
    report = run_sequences(SEQUENCES, 1)
    assert not report.failures, f"\n{shrink(report.failures[0])}"
    assert report.seen["ratification: carried"]
    assert report.seen["step: show_hands"] > report.seen["refused: show of hands"]
    assert report.seen["without Slack: a member votes"]
    assert report.seen["without Slack: a deputy votes"]
    assert report.seen["outcome: repeat with someone ruled out"]
    assert report.seen["step: rescind"]


@pytest.mark.long(of="test_quorate_agrees_with_the_model")
@pytest.mark.parametrize("seed", range(2, 12))
def test_quorate_agrees_with_the_model_on_more_sequences(seed):
    report = run_sequences(15, seed)
    assert not report.failures, f"\n{shrink(report.failures[0])}"


def test_between_meetings_the_alternate_chair_who_presided_last_rules():
    member = "ccg-chief-finance-officer"
    steps = [["open_meeting", ["chief-operating-officer"], [], []], ["close_meeting"], ["add_item", "Flu clinics"]]
    steps += [["declare", "Flu clinics", member], ["rule", "Flu clinics", member, "no-part"]]
    assert replay("pmg", steps).steps == steps


def test_a_printed_sequence_can_be_replayed():
    steps = [["start_vote", "d1", "Dental van", "financial", 6000, False], ["vote", "for", ["lead"]], ["close_vote"]]
    life = replay(*parse(str(Failure("cluster", steps, "topic", "message"))))
    assert life.steps == steps
    assert life.model.get_result(life.decisions["d1"]) == "inquorate"


@pytest.mark.parametrize(
    ("owner", "name", "mistake", "topic"),
    [
        (LogLine, "pence", property(lambda _: 100, lambda *_: None), "commitments"),
        (MeetingLog, "pence", property(lambda _: 100, lambda *_: None), "the books differ: the log and the meetings"),
        (NextSteps, "get_instruction", lambda _: CAN_START, "spending can start"),
    ],
)
def test_a_planted_mistake_about_money_is_caught(owner, name, mistake, topic):
    steps = [["start_vote", "d1", "Dental van", "planned", 6000, False], ["close_vote"]]
    replay("cluster", steps)
    with patch.object(owner, name, mistake), pytest.raises(DisagreementError, match=topic):
        replay("cluster", steps)
