"""A disputed result is a task for the Chair and secretary until it is settled."""

from datetime import timedelta

import pytest

from bot.services.decisions.objections import Deny, WithdrawObjection, deny, withdraw_objection
from bot.services.duties.decision_duties import SettleDecision, settle_decision
from bot.services.duties.lists import TaskQuery, find_task
from bot.services.duties.task_cache import load_tasks
from bot.services.duties.tasks import owed_by
from bot.services.meetings.running import CloseMeeting, close_meeting
from bot.services.reminders.digests import _owed_in
from bot.text import words
from bot.views.duties.tasks import duty_buttons
from storage.facts.around_meetings import Denies
from tests.model.counting import CLUSTER_SEATS
from tests.model.product import SECRETARY
from tests.services.meetings.helpers.show_of_hands import MATTER, OTHER_LEADS, Motion


def list_tasks(motion, person=SECRETARY):
    """Return the tasks on Home, after checking that digests have the same ones."""
    tx = motion.database.read(person)
    body = tx.body(motion.life.body)
    at_home = [duty for duty in load_tasks(tx, [body], ())[body.id] if duty.name.startswith("disputed")]
    if all(duty.name == "disputed-result" for duty in at_home):
        ((_, in_digests),) = _owed_in(tx, [body])
        assert [duty for duty in in_digests if duty.name.startswith("disputed")] == at_home
    return [duty for duty in at_home if duty.concerns(person)]


def list_buttons(motion, person):
    (task,) = list_tasks(motion, person)
    tx = motion.database.read(person)
    page = find_task(tx, TaskQuery(act=tx.act, body=task.body, key=task.key))
    return [(button["action_id"], button["value"]) for button in duty_buttons(page.line.owed, words())]


def settle(motion):
    """Run the scheduler's step, and return whether it has stopped watching the decision."""

    def run(tx, command):
        settle_decision(tx, command)

    motion.database.run(run, SettleDecision, "", decision=motion.id)
    return motion.id not in [decision.id for decision in motion.database.read().unsettled(motion.life.body)]


def test_the_task_lasts_from_the_objection_until_it_is_withdrawn():
    motion = Motion()
    motion.record(motion.enter(against=CLUSTER_SEATS[7:]))
    assert settle(motion)
    assert list_tasks(motion) == []
    objected = motion.dispute("dental")
    assert not settle(motion)
    meeting = motion.life.meeting_id
    assert list_buttons(motion, "lead") == list_buttons(motion, SECRETARY) == [("meeting.run", meeting)]
    assert list_tasks(motion, "gp") == []
    motion.life.run(close_meeting, CloseMeeting, SECRETARY, meeting=meeting, confirmed=True)
    on_the_agenda = [("correct.open", meeting), ("decision.explain", motion.id)]
    assert list_buttons(motion, "lead") == list_buttons(motion, SECRETARY) == on_the_agenda
    motion.life.run(withdraw_objection, WithdrawObjection, "dental", decision=motion.id, ballot=objected.ballot)
    assert list_tasks(motion) == []
    assert settle(motion)


def test_an_objection_that_cannot_change_the_result_is_no_task():
    motion = Motion()
    motion.record(motion.enter(against=CLUSTER_SEATS[8:]))
    motion.dispute("dental")
    assert list_tasks(motion) == []
    assert settle(motion)


@pytest.mark.parametrize("is_denial", [False, True])
def test_a_committee_that_only_decides_at_meetings_settles_it_at_the_next_one(is_denial):
    motion = Motion("pcpg")
    life = motion.life
    assert life.show_hands(
        life.chair, "for", dict(zip(OTHER_LEADS, ("against", "against", "abstain", "none"), strict=True))
    )
    assert life.close_meeting()
    if is_denial:
        life.run(deny, Deny, OTHER_LEADS[3], decision=motion.id, said=Denies.AGREEING)
    else:
        motion.dispute(OTHER_LEADS[2])
    correct, explain = list_buttons(motion, motion.chair)
    assert (correct[0], explain) == ("correct.open", ("decision.explain", motion.id))
    tx = motion.database.read()
    tasks = owed_by(tx, tx.body(life.body), tx.now(), tx.now() + timedelta(days=365))
    assert [(task.name, task.meeting) for task in tasks if task.name.startswith("disputed")] == [
        ("disputed-motion", life.meeting_id)
    ]
    life.model.add_item(MATTER)
    assert life.open_meeting([], [], [])
    assert list_buttons(motion, SECRETARY) == [("meeting.run", life.meeting_id)]
    assert life.put_again("again", "motion", False)
    assert list_tasks(motion) == []
