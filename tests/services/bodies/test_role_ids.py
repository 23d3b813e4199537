"""Terms from an interview take their role IDs from the terms in force."""

import pytest

from bot.rules.terms.reading import read_terms
from bot.services.setup.activation import keep_role_ids
from bot.terms.interview.terms import build_terms
from tests.support.interview.secretary import EN, PLAIN, answer_topics, begin


def build(members):
    answers = PLAIN | {"members": f"Chair\nVice-Chair\n{members}", "quorum_number": "2"}
    return build_terms(answer_topics(begin(), answers), EN)


@pytest.mark.parametrize(
    ("old", "members", "ids"),
    [
        ({"a": "Trustee", "b": "Trustee"}, "Trustee x3", ["a", "b", "trustee-3"]),
        ({"a": "Ward 3", "b": "Ward 4"}, "Ward 4\nWard 7", ["b", "ward-7"]),
        ({"treasurer": "Bursar"}, "Treasurer\nBursar", ["treasurer-2", "treasurer"]),
        ({"fd": "Finance  Director (non-voting)"}, "finance director (no vote)", ["fd"]),
    ],
)
def test_a_role_takes_the_id_of_the_role_with_its_title_and_of_no_other(old, members, ids):
    current = build("Trustee")
    current["seats"][2:] = [{"id": name, "title": title} for name, title in old.items()]
    terms = read_terms(keep_role_ids(build(members), read_terms(current)))
    assert [role.id for role in (*terms.seats, *terms.attendees)] == ["chair", "vice-chair", *ids]
