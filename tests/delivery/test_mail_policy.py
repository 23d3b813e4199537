"""What each reply of a mail server means, and how long Quorate waits."""

from datetime import UTC, datetime, timedelta

import pytest

from bot.delivery.mail_server import (
    Failure,
    Pauses,
    RefusedError,
    classify_data_reply,
    classify_recipient_reply,
    plan_retry,
    read_failure,
)
from storage.facts import OutboxMessage

NOW, SECOND = datetime(2026, 12, 1, tzinfo=UTC), timedelta(seconds=1)


@pytest.mark.parametrize(
    ("reply", "why"),
    [
        ("550 5.1.1 <a@b.example>: Recipient address rejected: User unknown in relay recipient table", "no-address"),
        ("550 5.4.1 Recipient address rejected: Access denied", "no-address"),
        ("550 5.2.1 The email account that you tried to reach is disabled", "no-address"),
        ("550 Unrouteable address", "no-address"),
        ("552 5.2.2 Mailbox full", "full"),
        ("550 relay not permitted", "relay"),
        ("554 5.7.1 <a@b.example>: Relay access denied", "relay"),
        ("454 4.7.1 <a@b.example>: Relay access denied", "relay"),
        ("550 5.7.54 SMTP; Unable to relay recipient in non-accepted domain", "relay"),
        ("553 5.7.1 <q@c.example>: Sender address rejected: not owned by user clerk", "sender"),
        ("554 5.7.1 <unknown[192.0.2.1]>: Client host rejected: Access denied", "sender"),
        ("550 Sender verify failed", "sender"),
        ("530 5.7.0 Must issue a STARTTLS command first", "login"),
        ("450 4.7.1 Client host rejected: greylisted", "late"),
        ("554 5.7.1 <a@b.example>: Recipient address rejected: Access denied", "refused"),
        ("550 <user@b.example> Administrative prohibition", "refused"),
    ],
)
def test_a_reply_to_the_recipient_is_put_down_to_its_cause(reply, why):
    assert classify_recipient_reply(int(reply[:3]), reply[4:]) == why


def test_after_the_content_only_a_refusal_of_the_sender_pauses_other_email():
    replies = ("5.2.252 SendAsDenied", "5.4.5 Daily user sending limit exceeded", "5.3.4 Too big", "5.7.1 Spam")
    assert [classify_data_reply(reply) for reply in replies] == ["sender", "sender", "refused", "refused"]


def test_a_quoted_reply_names_no_recipient():
    error = RefusedError(554, "5.7.1 <nia@b.example>: Relay access denied for q@c.example.")
    assert read_failure(error, "q@c.example").said == "554 5.7.1 <[address]>: Relay access denied for q@c.example."


@pytest.mark.parametrize(
    ("why", "refused", "paused"),
    [
        ("login", "a@b.example", [True, True]),
        ("sender", "a@b.example", [True, True]),
        ("relay", "a@B.example", [True, False]),
        ("relay", "a%c@b.example", [False, False]),
        *((why, "a@b.example", [False, False]) for why in ("no-address", "full", "refused", "late")),
    ],
)
def test_a_refusal_pauses_only_whom_it_is_about(why, refused, paused):
    pauses = Pauses()
    pauses.note_failure(refused, Failure(why), NOW)
    assert [bool(pauses.find(other, NOW)) for other in ("z@b.example", "z@c.example")] == paused


def test_a_pause_doubles_up_to_an_hour_and_starts_again_after_a_success():
    pauses, now = Pauses(), NOW
    for lengths in ((15, 30, 60, 60), (15,)):
        for minutes in lengths:
            pauses.note_failure("a@b.example", Failure("login"), now)
            now += timedelta(minutes=minutes)
            assert [bool(pauses.find("a@b.example", now + step * SECOND)) for step in (-1, 0, 1)] == [
                True,
                False,
                False,
            ]
        pauses.note_success("a@b.example")


@pytest.mark.parametrize(
    ("why", "waited", "is_retried", "is_reported"),
    [
        *((why, timedelta(days=60), True, True) for why in ("login", "sender", "relay", "late")),
        *((why, timedelta(0), True, True) for why in ("login", "sender", "relay", "refused")),
        *((why, timedelta(0), False, True) for why in ("no-address", "full")),
        *(("late", timedelta(minutes=15) + step * SECOND, True, step >= 0) for step in (-1, 0, 1)),
        *((why, timedelta(days=7) + step * SECOND, step < 0, True) for step in (-1, 0, 1) for why in ("refused", "faulty")),
    ],
)  # fmt: skip
def test_only_a_fault_of_one_email_is_ever_given_up(why, waited, is_retried, is_reported):
    message = OutboxMessage(team="T", id="1", key="k", kind="k", body="b", to="X", attempts=2, tried_at=NOW - waited)
    retry = plan_retry(message, Failure(why), NOW)
    assert (retry.at is not None, retry.should_report) == (is_retried, is_reported)
