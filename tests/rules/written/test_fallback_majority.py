"""A fallback's vote may replace one majority. A file must say what happens to any other."""

from copy import deepcopy

import pytest

from bot.rules.lint.remarks import Grade
from bot.rules.lint.run import lint
from tests.support.rules.proof.small import body

MAJORITY = {"clause": "3", "rule": {"count": "for", "more_than": "1/2", "of": "votes_cast"}}
LARGER = {"clause": "4", "rule": {"count": "for", "at_least": "3/4", "of": "eligible"}}
QUORUM = {"to_meet": {"clause": "1", "rule": {"count": "present", "at_least": 3}}}
FALLBACK = {"clause": "2", "rule": {"count": "present", "at_least": 2}, "vote": MAJORITY}
SECOND = {"id": "second", "title": "Second", "financial": False, "vote": LARGER}
REMOTE = {"allowed": True, "opened_by": ["member"]}


def list_errors(*others, fallback=FALLBACK, meeting=None, remote=None, **ordinary):
    data = body(4, vote=MAJORITY["rule"], of_class=ordinary)
    data["classes"] += others
    data["quorum"] = QUORUM | ({"fallback": fallback} if fallback else {})
    data["channels"]["meeting"] |= meeting or {}
    data["channels"]["remote"] = REMOTE | (remote or {})
    remarks = [remark for remark in lint(deepcopy(data)) if remark.grade is Grade.ERROR]
    assert all(remark.kind != "malformed" for remark in remarks)
    return [remark.path[:-2] for remark in remarks if remark.kind == "fallback-for-all"]


@pytest.mark.parametrize(
    ("settings", "errors"),
    [({}, [("quorum",)]), ({"quorum": QUORUM}, []), ({"special": True}, []), ({"vote": MAJORITY}, [])],
)
def test_another_class_with_a_larger_majority(settings, errors):
    assert list_errors(SECOND | settings) == errors


def test_a_larger_majority_between_meetings():
    larger = {"vote_by_channel": {"remote": LARGER}}
    assert list_errors(**larger) == [("quorum",)]
    assert list_errors(**larger, remote={"quorum": QUORUM}) == []
    assert list_errors(**larger, fallback=FALLBACK | {"at_next_meeting": True}) == []


def test_a_fallback_in_a_channels_own_quorum():
    own = {"quorum": QUORUM | {"fallback": FALLBACK}}
    assert list_errors(SECOND, fallback=None, meeting=own) == [("channels", "meeting", "quorum")]
