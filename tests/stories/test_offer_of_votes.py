"""A committee whose majority counts heads takes up the offer to count votes, in Slack."""

from bot.services.bodies.terms import NewVersion, add_version
from bot.services.setup.terms_updates import OfferTerms, offer_terms
from tests.support.rules.editing.editing import change, load
from tests.support.rules.editing.head_counts import as_released
from tests.support.services.world import Query
from tests.support.stories.body_set_up import workspace
from tests.support.stories.forms import read_page, read_store
from tests.support.stories.hall import make_runner
from tests.support.stories.workspace import CHANNEL
from tests.support.stories.your_rules import CHAIR, USER, read_terms, send_change
from tests.support.views.reading import read

__all__ = ["workspace"]


async def test_the_secretary_sends_the_correction_and_the_chair_sees_both_rules(workspace):
    written = as_released(change(change(load("cluster"), "deputies", proxies="no"), "majority", base="present"))
    version = NewVersion(
        terms=written.data, fill=written.fill, holds_from="2026-01-01", agreed="Minute 3", entered_by=CHAIR
    )
    do, body = make_runner(workspace), await read_store(workspace, lambda tx: tx.body_in_channel(CHANNEL).id)
    await do(lambda tx, _: add_version(tx, tx.body(body), version) and None, Query, CHAIR)
    await do(offer_terms, OfferTerms, "", body=body)
    await workspace.answer(USER, "not the number of votes", "terms.change")
    assert "more than half of the voters present in favour" in read_page(workspace, USER)
    review = await send_change(workspace)
    request = "\n".join(read((await workspace.told(CHAIR, "Approve the new rules"))["blocks"]))
    for page in (review, request):
        assert "Old rule: Ordinary decisions: more than half of those present in favour" in page
        assert "New rule: Ordinary decisions: more than half of the voters present in favour" in page
        assert "Nothing else changes." in page
    await workspace.answer(CHAIR, "Approve the new rules", "setup.activate")
    await workspace.told(USER, "approved the rules")
    assert (await read_terms(workspace)).classes["ordinary"].vote.condition.base == "votes_present"
