"""The released functions for the deputy, proxy and views forms render the "I'm away" form."""

from __future__ import annotations

from bot.text import words
from tests.released.old import old
from tests.support.views import acting_briefs, briefs
from tests.support.views.meetings import meeting_briefs


def test_each_old_form_presets_its_own_option():
    vote, acting, meeting = briefs.opened(reader=briefs.reader()), acting_briefs.brief(), meeting_briefs.called()
    for name, brief, presets in (
        ("decision_forms:alternate", vote, [f"vote:{vote.id}", "deputy"]),
        ("decision_forms:proxy", vote, [f"vote:{vote.id}", "proxy"]),
        ("statement_forms:views", vote, [f"vote:{vote.id}", "none"]),
        ("acting:name_alternate", acting, ["period", "deputy"]),
        ("acting:proxy_for_a_time", acting, ["period", "proxy"]),
        ("apologies:share_view", meeting, [f"meeting:{meeting.meeting.id}", "none"]),
    ):
        assert old(f"views.{name}")(brief, words())["private_metadata"].split()[1:] == presets, name


def test_only_someone_who_has_voted_is_told_so():
    has_voted = old("views.votes.decision_forms:has_voted")
    assert has_voted(briefs.opened(reader=briefs.reader()), words()) is None
    voter = briefs.reader(my_ballot=(briefs.Choice.FOR, "7Q3F-2K"))
    assert has_voted(briefs.opened(reader=voter), words())["callback_id"] == "page.refusal"
