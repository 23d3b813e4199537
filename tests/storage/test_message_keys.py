"""The keys of messages are the ones that 0.5.0 stored. Otherwise an upgrade would send its messages again."""

import sqlite3
from contextlib import closing
from datetime import UTC, datetime

import pytest

from storage import message_keys as keys
from tests.storage.released.kept import opened

MEETING, VOTE = "PET9EPGAW0", "29SHKXS0SZ"
POSTED = datetime(2026, 11, 24, 9, 0, 0, 123, tzinfo=UTC)


def test_messages_in_the_released_database_are_found_by_their_keys(tmp_path):
    with closing(sqlite3.connect(opened("0139", "sqlite", tmp_path).removeprefix("sqlite:///"))) as database:
        stored = {key for (key,) in database.execute("SELECT key FROM outbox")}
    built = {
        keys.make_key("card", "N6STNQWEFP"),
        keys.make_key("absent-asked", MEETING, "U07"),
        keys.make_key("agenda", keys.name_agenda(MEETING, POSTED), "U01"),
        keys.make_key("agenda-asked", keys.name_late_item("D6KFQFPF6D", "GFWE8MZ8YZ"), "U01"),
        keys.make_key("appointed", keys.name_appointment("FZGSJHKQ5W", has_begun=False), "U65"),
        keys.make_key("conflict-ruling", keys.name_ruling_request("WFQFR1A6QR"), "U01"),
        keys.make_key("meeting-tomorrow", keys.name_scheduled_meeting("FG0D00FN2C", None), "U32"),
        keys.make_key("meeting-tomorrow", keys.name_scheduled_meeting(MEETING, "VRRKJKJPDC"), "U01"),
        keys.make_key("reminder", keys.name_vote_reminder("N6STNQWEFP", "ahp", "opened")),
        keys.make_key("minutes-draft", keys.name_draft_minutes("D6KFQFPF6D", None), "U01"),
        keys.make_key("proposal-sent", keys.name_sent_proposal("P2YW6QG14X", are_away=False), "U02"),
        keys.make_key("proxy-votes", keys.name_repeat("16GGM3EH9T", 0), "U04"),
        keys.make_key("recorded-receipt", keys.name_ballot(VOTE, "NQAB-84"), "U04"),
        keys.make_key("vote-objected", keys.name_withdrawn_objection(VOTE, "NQAB-84"), "U01"),
    }
    assert built - stored == set()


def test_subjects_that_the_released_database_lacks_are_as_its_code_wrote_them():
    assert keys.name_late_item("M", "I", with_later=True) == "M:I:since"
    assert keys.name_appointment("A", has_begun=True) == "A:begun"
    assert keys.name_draft_minutes("M", datetime(1970, 1, 2, 0, 0, 0, 600_000, tzinfo=UTC)) == "M:86401"
    assert keys.name_sent_proposal("P", are_away=True) == "P:away"
    assert keys.name_decision_at("D", "M") == "D:M"
    assert keys.name_corrected("D", "C") == "D:C"
    assert keys.name_address_check("B", "U1") == "B:U1"
    assert keys.name_vote_reminder("D", "gp", "1d", "2026-12-01T17:00") == "D:gp:1d:2026-12-01T17:00"
    assert keys.name_over_limit("N") == "N:over-limit"
    assert [keys.name_ruling_request("C", stage) for stage in keys.RulingStage] == ["C", "C:closed", "C:ratification"]
    assert keys.name_ruling_request("C", is_in_error=True) == "C:in-error"
    assert keys.name_ruling_request("C", keys.RulingStage.CLOSED, is_in_error=True) == "C:closed:in-error"


def test_a_vacant_role_is_not_taken_for_the_channel():
    assert keys.make_key("agenda", "M", "") == "agenda:M:"


@pytest.mark.parametrize(
    ("kind", "about", "matches"),
    [("proxy-votes", None, True), ("proxy", None, False), ("proxy-votes", "M1", True), ("proxy-votes", "M", False)],
)
def test_only_whole_parts_of_a_key_match(kind, about, matches):
    assert keys.is_key_of("proxy-votes:M1:0:U1", kind, about) is matches


def test_a_key_is_taken_apart():
    key = "proxy-votes:M1:0:U1"
    assert keys.get_subject(key) == "M1:0"
    assert keys.list_key_parts(key) == ["M1", "0", "U1"]
    assert keys.remove_recipient(key, "U1") == "proxy-votes:M1:0:"
    assert (keys.is_key_to(key, "U1"), keys.is_key_to(key, "1")) == (True, False)


@pytest.mark.parametrize(("key", "is_same"), [("reminder:D:gp:opened", True), ("reminder:D:gp-2:opened", False)])
def test_a_reminder_is_matched_with_the_requests_for_its_own_vote(key, is_same):
    assert keys.is_same_request(key, "reminder:D:gp:1d:2026-12-01T17:00", "1d") is is_same
