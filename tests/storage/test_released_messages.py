"""Messages that an earlier release posted follow their meeting too."""

from __future__ import annotations

import json

import pytest

from bot.views.messages import AT_MEETINGS
from tests.storage.released.kept import EACH, before, upgraded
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
