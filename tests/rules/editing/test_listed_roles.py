"""A committee's own list of members replaces a model's roles, and leaves its other rules as they were."""

import pytest

from bot.rules.editing.edit import replace_roles
from bot.rules.editing.members import ListedRole, Membership
from bot.rules.editing.questions import UnfitAnswerError
from tests.support.rules.editing.editing import change, load, read

ROLES = [
    ListedRole(title="Chair", organisations=("Wessex ICB",), leads=True, offices=("first-alternate",)),
    ListedRole(title="Council", organisations=("Solent",), offices=("second-alternate",)),
    ListedRole(title="Director of Better Care Programme", votes=False),
    ListedRole(title="Analyst", organisations=("Healthwatch",), is_member=False, votes=False),
]
MEMBERSHIP = Membership(roles=ROLES, renamed={"ccg": "Wessex ICB", "council": "Solent"})


def test_new_roles_take_no_id_that_a_task_would_read_as_someone_else():
    written, ids = replace_roles(load("pmg"), MEMBERSHIP)
    terms = read(written)
    assert {"chair", "council"}.isdisjoint(ids)
    assert [place.title for place in (*terms.seats, *terms.attendees)] == [role.title for role in ROLES]
    assert (set(terms.units), terms.varied) == ({"ccg", "council"}, ("members",))
    (report,) = (duty for duty in terms.duties if duty.name == "progress-report")
    assert (report.owner, report.also) == (ids[2], ())


def test_a_list_cannot_remove_a_role_that_the_quorum_names():
    written = change(load("pmg"), "quorum", share="half", needs="role:ccg-chief-finance-officer")
    with pytest.raises(UnfitAnswerError, match="role-in-quorum"):
        replace_roles(written, MEMBERSHIP)
