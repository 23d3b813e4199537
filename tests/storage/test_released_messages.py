"""Messages that an earlier release posted follow their meeting too."""

import json

import pytest

from bot.views.messages import AT_MEETINGS
from storage.facts.acts import Redraw
from tests.storage.released.kept import EACH, before, opened, upgraded
from tests.support.storage.raw import execute


@pytest.mark.parametrize("release", EACH, ids="-".join)
def test_each_message_about_a_meeting_is_given_its_id(release, tmp_path):
    url = upgraded(*release, tmp_path)
    meetings = {ident for (ident,) in execute(url, "SELECT id FROM meetings")}
    rows = execute(url, "SELECT kind, data, meeting, sent_ts, sent_hash, taken FROM outbox")
    about_meetings = [row for row in rows if row[0] in {*AT_MEETINGS, "item-ruling", "item-ruled"}]
    assert about_meetings
    assert [kind for kind, _, meeting, *_ in about_meetings if meeting not in meetings] == []
    for _, data, meeting, sent_ts, sent_hash, taken in rows:
        assert json.loads(data).get("meeting_id") in (None, "", meeting)
        if release in before("0111"):  # That migration added the hash.
            assert bool(sent_hash) == bool(sent_ts and taken), "Its first edit is sent, and it is never posted again."


@pytest.mark.parametrize("release", [("0147", "sqlite"), ("0147", "postgresql")], ids="-".join)
def test_the_direct_messages_about_confidential_items_are_redrawn_and_none_is_sent_again(release, tmp_path):
    (tmp_path / "old").mkdir()
    old_states = dict(execute(opened(*release, tmp_path / "old"), "SELECT number, state FROM outbox"))
    url = upgraded(*release, tmp_path)
    meetings = {ident for (ident,) in execute(url, "SELECT meeting FROM agendaitems WHERE confidential IS NOT NULL")}
    rows = execute(url, "SELECT number, state, redraw, sent_channel, meeting, kind FROM outbox")
    changed = {(state, redraw, place[:1]) for number, state, redraw, place, *_ in rows if state != old_states[number]}
    assert changed == {("pending", Redraw.OWN, "D")}
    direct = [(state, meeting, kind) for _, state, _, place, meeting, kind in rows if place.startswith("D")]
    assert {state for state, meeting, kind in direct if meeting in meetings and kind != "file"} == {"pending"}
    assert "receipt" not in {kind for number, state, *_, kind in rows if state != old_states[number]}, "none is secret"
