"""Fixed sequences that Quorate once got wrong, or that a small random sample rarely reaches."""

import pytest

from tests.model.replay import replay

pytestmark = pytest.mark.e2e
VAN = "Dental van"
OTHERS = ["lead", "gp", "pharmacy", "optometry", "nursing", "ahp", "third-sector", "mental-health"]


@pytest.mark.parametrize(
    ("person", "ruling"),
    [("dental-deputy", "may-vote"), ("dental", "may-vote"), ("dental", "deputy-instead")],
)
def test_a_deputy_votes_once_the_ruling_that_stopped_them_is_changed(person, ruling):
    before, during = ([], [["declare", VAN, person]]) if person == "dental-deputy" else ([["declare", VAN, person]], [])
    steps = [
        ["add_item", VAN],
        *before,
        ["open_meeting", [], ["dental"], []],
        *during,
        ["rule", VAN, person, "no-part"],
        ["put_motion", "d1", VAN, 6000, False],
        ["vote", "for", ["dental-deputy"]],
        ["rule", VAN, person, ruling],
        ["vote", "for", [*OTHERS, "dental-deputy"]],
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.model.get_result(life.decisions["d1"]) == "carried"


def test_a_predecessors_vote_stands_through_rulings_on_the_successor():
    steps = [
        ["start_vote", "d1", VAN, "financial", 4000, False],
        ["vote", "for", [*OTHERS, "dental"]],
        ["replace_member", "lead", "lead-2"],
        ["declare", VAN, "lead-2"],
        ["rule", VAN, "lead-2", "no-part"],
        ["rule", VAN, "lead-2", "may-vote"],
        ["vote", "against", ["lead-2"]],
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.model.get_result(life.decisions["d1"]) == "carried"


@pytest.mark.parametrize(
    ("then", "result"),
    [
        ([], "inquorate"),
        ([["vote", "abstain", ["dental"]], ["name_stand_in", "gp"]], "carried"),
        ([["name_stand_in", "gp"]], "carried"),
        ([["vote", "for", ["dental"]], ["declare", VAN, "dental"], ["rule", VAN, "dental", "no-part"]], "inquorate"),
        ([["replace_member", "dental", "dental-2"], ["vote", "for", ["dental-2"]]], "inquorate"),
    ],
)
def test_a_member_stands_in_for_a_lead_who_is_ruled_out(then, result):
    steps = [
        ["start_vote", "d1", VAN, "ordinary", None, False],
        ["declare", VAN, "lead"],
        ["rule", VAN, "lead", "no-part"],
        ["name_stand_in", "dental"],
        ["vote", "for", OTHERS],
        *then,
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.model.get_result(life.decisions["d1"]) == result


def test_an_item_that_was_deferred_on_a_tie_is_on_the_next_agenda():
    steps = [
        ["add_item", VAN],
        ["open_meeting", [], [], []],
        ["put_motion", "d1", VAN, None, False],
        ["vote", "for", ["cluster-lead"]],
        ["vote", "against", ["head-of-partnerships"]],
        ["close_vote"],
        ["finish_item", VAN, "deferred"],
        ["close_meeting"],
    ]
    assert replay("pcpg", steps).model.list_next_agenda() == {("item", VAN)}


def test_a_successor_must_seek_the_approval_that_their_predecessor_needed():
    seat = "ccg-chief-finance-officer"
    steps = [
        ["add_item", VAN],
        ["open_meeting", [], [], []],
        ["put_motion", "d1", VAN, None, False],
        ["need_authority", seat],
        ["close_vote"],
        ["close_meeting"],
        ["replace_member", seat, "successor"],
    ]
    assert [person for _, person in replay("pmg", steps).model.list_approvals_owed()] == ["successor"]


@pytest.mark.parametrize(
    ("absent", "deputies", "instruction", "result"),
    [
        ([], [], None, "carried"),
        (["dental"], [], None, "lost"),
        ([], ["dental"], None, "lost"),
        (["dental"], [], "for", "carried"),
    ],
    ids=["holder present", "holder absent", "holder sends a deputy", "instructed, holder absent"],
)
def test_only_a_free_proxy_needs_its_holder_at_the_meeting(absent, deputies, instruction, result):
    steps = [
        ["add_item", VAN],
        ["give_proxy", "meeting", "medicines", "dental", instruction],
        ["open_meeting", ["medicines", *absent], deputies, []],
        ["put_motion", "d1", VAN, 6000, False],
        ["vote", "for", OTHERS],
        ["vote_as_proxy", "medicines", "for"],
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.steps == steps
    assert life.model.get_result(life.decisions["d1"]) == result


@pytest.mark.parametrize(("general", "on_item", "result"), [(None, "for", "carried"), ("for", "against", "lost")])
def test_a_proxy_vote_on_an_item_overrides_the_rest_of_the_proxy(general, on_item, result):
    steps = [
        ["add_item", VAN],
        ["give_proxy", "meeting", "medicines", "dental", general],
        ["instruct_proxy", VAN, on_item],
        ["open_meeting", ["medicines", "dental"], [], []],
        ["put_motion", "d1", VAN, 6000, False],
        ["vote", "for", OTHERS],
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.steps == steps
    assert life.model.get_result(life.decisions["d1"]) == result


@pytest.mark.parametrize("how", ["back", "officer", "date"])
@pytest.mark.parametrize(("voter", "result"), [("dental-deputy", "carried"), ("dental", "lost")])
def test_after_cover_ends_only_the_member_can_change_the_deputys_vote(how, voter, result):
    steps = [
        ["name_deputy", "dental"],
        ["start_vote", "d1", VAN, "financial", 6000, False],
        ["vote", "against", ["dental-deputy"]],
        ["go_away", "dental", True],
        ["vote", "for", [*OTHERS, "dental-deputy"]],
        ["end_cover", "dental", how],
        ["vote", "against", [voter]],
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.model.get_result(life.decisions["d1"]) == result


def test_a_ruling_passes_from_a_lead_who_leaves_to_their_successor():
    steps = [
        ["start_vote", "d1", VAN, "financial", 6000, False],
        ["go_away", "lead", False],
        ["declare", VAN, "dental"],
        ["replace_member", "lead", "lead-2"],
        ["act_after_leaving", "lead"],
        ["rule", VAN, "dental", "no-part"],
    ]
    assert set.union(*replay("cluster", steps).model.list_rulers(VAN, "dental", None)) == {"lead-2"}


RULE_DEPUTY_IN = [["declare", VAN, "dental"], ["rule", VAN, "dental", "deputy-instead"]]
GO_AWAY, EXPIRE = ["go_away", "dental", True], ["end_cover", "dental", "date"]


@pytest.mark.parametrize(
    "steps",
    [
        [["name_deputy", "dental"], GO_AWAY, *RULE_DEPUTY_IN, EXPIRE],
        [["name_deputy", "dental"], GO_AWAY, EXPIRE, *RULE_DEPUTY_IN],
        [["vote", "against", ["dental"]], GO_AWAY, *RULE_DEPUTY_IN],
    ],
    ids=["the absence then ends", "the absence had ended", "the member had voted"],
)
def test_a_ruling_that_lets_a_deputy_vote_is_cover_for_that_matter(steps):
    start = ["start_vote", "d1", VAN, "financial", 6000, False]
    life = replay("cluster", [start, *steps, ["vote", "for", [*OTHERS, "dental-deputy"]], ["close_vote"]])
    assert life.model.get_result(life.decisions["d1"]) == "carried"


def test_an_instructed_proxy_returns_when_its_giver_is_cleared_although_its_holder_is_ruled_out():
    steps = [
        ["add_item", VAN],
        ["declare", VAN, "dental"],
        ["rule", VAN, "dental", "no-part"],
        ["give_proxy", "meeting", "dental", "development-manager", "for"],
        ["open_meeting", ["dental"], [], []],
        ["declare", VAN, "development-manager"],
        ["rule", VAN, "development-manager", "no-part"],
        ["put_motion", "d1", VAN, 6000, False],
        ["rule", VAN, "dental", "may-vote"],
        ["vote", "for", OTHERS],
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.model.get_result(life.decisions["d1"]) == "carried"  # The proxy is the ninth vote of eleven.


@pytest.mark.parametrize(("person", "is_called"), [("lead", True), ("lead-2", False)], ids=["proposer", "successor"])
def test_planned_spending_goes_to_a_vote_only_if_its_own_proposer_is_ruled_out(person, is_called):
    ruled_out, replace = (
        [["declare", VAN, person], ["rule", VAN, person, "no-part"]],
        ["replace_member", "lead", "lead-2"],
    )
    steps = [
        ["start_vote", "d1", VAN, "planned", 4000, False],
        *([*ruled_out, replace] if person == "lead" else [replace, *ruled_out]),
        ["close_vote"],
    ]
    life = replay("cluster", steps)
    assert life.model.get_result(life.decisions["d1"]) == ("inquorate" if is_called else "carried")


def test_a_successors_unruled_interest_does_not_call_a_vote_on_planned_spending():
    start = ["start_vote", "d1", VAN, "planned", 9000, False]
    life = replay("cluster", [start, ["replace_member", "lead", "lead-2"], ["declare", VAN, "lead-2"], ["close_vote"]])
    assert life.decisions["d1"].closed
    assert not life.decisions["d1"].is_called


def test_what_was_spent_stays_in_its_budget_whichever_version_the_answer_is_given_on():
    steps = [
        ["take_chairs_action", "d1", VAN, 2500],
        ["sign", "d1", True],
        ["choose_budget", "2027/28"],
        ["correct_action", "d2", "d1", 4000],
        ["sign", "d2", True],
        ["withdraw_action", "d2"],
        ["record_committed", "d1", 1000],
    ]
    assert replay("cluster", steps).model.books.sum_budget("2027/28") == 1000


def test_a_chairs_action_during_a_vote_moves_with_it_and_counts_once():
    steps = [
        ["start_vote", "d1", VAN, "financial", 8000, False],
        ["act_during_vote", "d2", 8000, True],
        ["sign", "d2", True],
        ["vote", "for", [*OTHERS, "dental"]],
        ["close_vote"],
        ["move", "d1", "2027/28"],
    ]
    assert replay("cluster", steps).model.books.sum_budget("2027/28") == 8000


def test_rescinding_a_declined_replacement_leaves_an_earlier_rescission_to_be_ratified():
    carry = [["vote", "for", [*OTHERS, "dental"]], ["close_vote"]]
    first = [["start_vote", "d1", VAN, "financial", 2500, False], *carry, ["rescind", "d2", "d1"], *carry]
    second = [["start_again", "d3", "d1", 1000, False], *carry, ["sign", "d3", False], ["rescind", "d4", "d3"], *carry]
    life = replay("cluster", first + second)
    assert life.model.is_due_for_ratification(life.decisions["d2"])


def test_rescinding_a_declined_decision_takes_its_declined_replacement_off_the_agenda():
    steps = [
        *(["start_vote", "d1", VAN, "planned", 1000, False], ["close_vote"]),
        *(["start_again", "d2", "d1", 2500, False], ["close_vote"], ["sign", "d2", False]),
        *(["start_again", "d3", "d2", 1000, False], ["close_vote"], ["sign", "d3", False]),
        *(["rescind", "d4", "d2"], ["vote", "for", [*OTHERS, "dental"]], ["close_vote"]),
    ]
    life = replay("cluster", steps)
    due = [label for label, decision in life.decisions.items() if life.model.is_due_for_ratification(decision)]
    assert due == ["d1", "d4"]


@pytest.mark.parametrize(("choice", "result"), [("for", "carried"), ("against", "lost")])
def test_a_joint_post_in_the_chair_has_the_planning_groups_deciding_vote(choice, result):
    steps = [
        ["add_item", VAN],
        ["open_meeting", ["chc-representative", "county-director", "executive-sponsor"], [], []],
        ["put_motion", "d1", VAN, 2500, False],
        ["declare", VAN, "director-of-public-health"],
        ["rule", VAN, "director-of-public-health", "no-part"],
        ["vote", "for", ["director-of-social-services", "cvc-chief-officer"]],
        ["vote", "against", ["cluster-lead", "head-of-partnerships"]],
        ["hand_over", VAN, "senior-ahp"],
        ["close_vote"],
        ["give_casting_vote", "d1", "senior-ahp", choice],
    ]
    life = replay("pcpg", steps)
    assert life.model.get_result(life.decisions["d1"]) == result


def test_whoever_chairs_the_item_can_record_a_ratification_that_left_the_agenda_and_came_back():
    carry = [["vote", "for", [*OTHERS, "dental"]], ["close_vote"]]
    steps = [
        *(["start_vote", "d1", VAN, "financial", 6000, False], *carry),
        *(["start_again", "d2", "d1", 6000, False], *carry, ["sign", "d2", False]),
        *(["open_meeting", [], [], []], ["declare", VAN, "lead"], ["rule", VAN, "lead", "deputy-instead"]),
        ["hand_over", VAN, "senior-manager"],
        ["ratify", "d1", ["mental-health", "development-manager", "ahp", "pharmacy", "dental"], [], False],
    ]
    assert replay("cluster", steps).decisions["d1"].ratified is False


def test_what_was_spent_under_a_chairs_action_moves_after_the_vote_that_replaced_it_is_rescinded():
    carry = [["vote", "for", [*OTHERS, "dental"]], ["close_vote"]]
    steps = [
        *(["start_vote", "d1", VAN, "financial", 2500, False], ["act_during_vote", "d2", 4000, True]),
        *(["sign", "d2", True], *carry, ["sign", "d1", True], ["rescind", "d3", "d1"], *carry),
        ["move", "d2", "2027/28"],
    ]
    assert replay("cluster", steps).model.books.sum_budget("2027/28") == 4000


def test_confirming_a_tie_whose_casting_vote_lapsed_leaves_its_item_deferred():
    hands = {"director-of-social-services": "against", "director-of-public-health": "none"}
    steps = [
        ["add_item", VAN],
        ["open_meeting", ["director-of-primary-care", "team-leader"], ["director-of-planning"], []],
        ["put_motion", "d1", VAN, 2500, False],
        *(["vote", "against", ["chc-representative"]], ["vote", "against", ["county-director"]]),
        ["show_hands", "director-of-public-health", "for", hands],
        *(["finish_item", VAN, "deferred"], ["close_meeting"]),
    ]
    assert replay("pcpg", steps).model.list_next_agenda() == {("item", VAN)}
