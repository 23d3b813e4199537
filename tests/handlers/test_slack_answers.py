import pytest
from slack_sdk.errors import SlackApiError

from bot.delivery.slack_client import Meaning, code_of, is_retryable, meaning_of, seconds_to_wait, status_of


class CutOff:
    """What the SDK hands over where it could not read an answer: its transport's response, with names of its own."""

    status = 200


class Answered:
    def __init__(self, status, data):
        self.status_code, self.data = status, data


@pytest.mark.parametrize(
    ("response", "status", "code", "meaning"),
    [
        (CutOff(), 200, "", Meaning.OPEN),
        (Answered(200, {"ok": False, "error": "channel_not_found"}), 200, "channel_not_found", Meaning.FINAL),
        (Answered(200, {"ok": False, "error": "internal_error"}), 200, "internal_error", Meaning.OPEN),
        (Answered(200, {"ok": False, "error": "invented_tomorrow"}), 200, "invented_tomorrow", Meaning.UNKNOWN),
        (Answered(200, {"ok": False, "error": "rate_limited"}), 200, "rate_limited", Meaning.PATIENCE),
        (Answered(503, "busy"), 503, "", Meaning.OPEN),
        (Answered(503, {"error": "invented_tomorrow"}), 503, "invented_tomorrow", Meaning.OPEN),
        (Answered(503, {"error": "service_unavailable"}), 503, "service_unavailable", Meaning.PASSING),
        (Answered(429, {"error": "ratelimited"}), 429, "ratelimited", Meaning.PATIENCE),
        (Answered(429, "slow down"), 429, "", Meaning.PATIENCE),
    ],
)
def test_an_answer_is_believed_only_where_slack_gave_its_own_word(response, status, code, meaning):
    error = SlackApiError("trouble", response)
    assert (status_of(error), code_of(error), meaning_of(error)) == (status, code, meaning)


@pytest.mark.parametrize(
    ("code", "may"),
    [("internal_error", True), ("token_revoked", True), ("missing_scope", False), ("user_not_found", False)],
)
def test_what_the_app_may_not_do_at_all_does_not_pass_by_itself(code, may):
    assert is_retryable(SlackApiError("trouble", Answered(200, {"ok": False, "error": code}))) is may


@pytest.mark.parametrize(
    ("said", "seconds"),
    [
        ("0", 0),
        ("1", 1),
        ("30", 30),
        ("86400", 600),
        ("", 1),
        ("-5", 1),
        ("soon", 1),
        ("Sun, 22 Nov 2026 15:00:00 GMT", 1),
    ],
)
def test_slack_is_waited_for_as_long_as_it_says_and_never_for_more_than_ten_minutes(said, seconds):
    answer = Answered(429, {"ok": False, "error": "ratelimited"})
    answer.headers = {"Retry-After": said} if said else {}
    assert seconds_to_wait(SlackApiError("trouble", answer)) == seconds
