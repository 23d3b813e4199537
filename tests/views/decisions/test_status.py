"""A decision's one status, for each row of the manual's table, and the words and codes that follow from it."""

from dataclasses import replace

import pytest

from bot.rules.facts.findings import Finding, Result, Waiting
from bot.services.briefs.search import list_outcomes
from bot.services.checks.visibility import redact
from bot.services.results.disputes import Dispute
from bot.services.results.status import Conditions, State, derive_status
from bot.text import words
from bot.views.decisions.status import describe_status, name_status
from storage.facts import DecisionState
from tests.support.views.every import line
from tests.views.decisions.helpers.status import OBJECTED, outcome

SIGN, RATIFY = Waiting.SIGNATURE, Waiting.RATIFICATION
VETO = (Finding(code="veto"),)
NOT_FINAL = "Carried, not yet final."


def status(ended, dispute=None, **conditions):
    return derive_status(DecisionState.CLOSED, ended, dispute, Conditions(is_spending=True, **conditions))


CASES = [
    (status(outcome()), "yes", "Carried and final.", {"carried"}),
    (status(outcome(), is_chairs_action=True), "yes", "Chair’s action taken.", {"carried"}),
    (status(outcome(), replace(OBJECTED, stands=True)), "yes", "Carried and final.", {"carried"}),
    (status(outcome(RATIFY)), "provisionally", f"{NOT_FINAL} It awaits ratification at the next meeting.", {"carried", "not-final"}),
    (status(outcome(SIGN)), "once-signed", f"{NOT_FINAL} It awaits a signature. Do not spend until this is signed.", {"carried", "not-final"}),
    (
        status(outcome(SIGN, findings=VETO)), "once-signed",
        f"{NOT_FINAL} It awaits the time for a veto to pass. Do not spend while this can be vetoed.", {"carried", "not-final"},
    ),
    (
        status(outcome(), needs_approval=True), "not-yet",
        f"{NOT_FINAL} It awaits approval by a member’s organisation. Do not spend yet.", {"carried", "not-final"},
    ),
    (
        status(outcome(SIGN), needs_approval=True), "not-yet",
        f"{NOT_FINAL} It awaits a signature and approval by a member’s organisation. Do not spend yet.", {"carried", "not-final"},
    ),
    (status(outcome(), awaits_chair=True), "not-yet", f"{NOT_FINAL} It awaits confirmation. Do not spend yet.", {"carried", "not-final"}),
    (
        status(outcome(RATIFY), has_waiting_refusal=True), "stop",
        f"{NOT_FINAL} A refusal to ratify it is to be confirmed. Do not spend.", {"carried", "not-final"},
    ),
    (
        status(outcome(RATIFY), Dispute(seats=(), stands=True, fallen="M1")), "stop",
        f"{NOT_FINAL} Its ratification is disputed. It awaits ratification at the next meeting. Do not spend.", {"carried", "not-final"},
    ),
    (status(outcome(), is_unauthorised=True), "stop", "Carried, but no spending is authorised. Do not spend.", {"carried"}),
    (status(outcome(SIGN), is_declined=True), "stop", "Signature declined. Do not spend.", {"not-final"}),
    (status(outcome(Waiting.CONFIRMATION, result=Result.UNDETERMINED)), "not-yet", "To be confirmed. Do not spend yet.", {"not-final"}),
    (status(outcome(Waiting.CASTING_VOTE, result=Result.TIED)), "no", "Tied. It awaits a casting vote.", {"not-final"}),
    (status(outcome(Waiting.CASTING_VOTE, result=Result.TIED), has_casting_lapsed=True), "no", "Tied, so not carried.", {"not-carried"}),
    (status(outcome(SIGN), OBJECTED), "stop", "Result disputed. Do not spend.", {"not-final"}),
    (status(outcome(SIGN), replace(OBJECTED, overtaken=True, again="c-2")), "stop", "Replaced by c-2. Do not spend.", {"replaced"}),
    (status(outcome(), replace(OBJECTED, overtaken=True, rescinded=True, again="c-2")), "stop", "Rescinded by c-2. Do not spend.", {"replaced"}),
    (status(outcome(result=Result.NOT_RATIFIED)), "stop", "Not ratified. Do not spend.", {"not-ratified"}),
    (status(outcome(result=Result.VETOED)), "stop", "Vetoed. Do not spend.", {"not-carried"}),
    (status(outcome(result=Result.LOST), awaits_chair=True, needs_approval=True), "no", "Not carried.", {"not-carried"}),
    (status(outcome(result=Result.DISPUTED)), "no", "Not agreed: dispute procedure applies.", {"not-carried"}),
]  # fmt: skip


@pytest.mark.parametrize(("standing", "may_act", "text", "found_as"), CASES)
def test_a_status_says_whether_money_can_be_spent(standing, may_act, text, found_as):
    assert standing.may_act == may_act
    assert describe_status(standing, words()) == text
    assert standing.is_final is (may_act == "yes")
    assert "Do not" not in describe_status(standing, words(), in_record=True)
    assert list_outcomes(_Line(standing)) == found_as


class _Line:
    decision = line("Clinic").decision

    def __init__(self, standing):
        self.status = standing


@pytest.mark.parametrize("language", ["en", "cy"])
@pytest.mark.parametrize("state", State)
def test_every_state_has_a_name(state, language):
    name = name_status(replace(status(outcome()), state=state), words(language))
    assert name
    assert "outcome-is" not in name


def test_a_line_of_the_log_has_the_status_of_its_conditions():
    held = line("Clinic", state=DecisionState.CLOSED, outcome=outcome(), conditions=Conditions(needs_approval=True))
    assert (held.status.state, held.status.steps) == (State.NOT_FINAL, ("approval",))


def test_someone_who_may_not_read_a_decision_learns_its_steps_but_not_that_it_is_spending():
    conditions = Conditions(is_spending=True, is_unauthorised=True, needs_approval=True)
    assert redact(conditions) == Conditions(needs_approval=True)
