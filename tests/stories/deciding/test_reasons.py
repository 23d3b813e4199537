"""A body in which some alone vote on a matter, and a vote against counts only with its reason."""

from tests.stories.deciding.talks import GENERAL, general_card, opens, page, talks, workspace
from tests.support.services.deciding import casting_terms
from tests.support.simulated import list_dms

__all__ = ["workspace"]

VOTERS = {"lead": "U0LEAD", "gp": "U0GP", "dental": "U0DENTAL"}


async def some_alone(workspace):
    terms, _ = casting_terms()
    three = {"to_meet": {"clause": "3.1.1", "words": "Three", "rule": {"count": "present", "at_least": 3}}}
    own = {"voters": {"seats": [*VOTERS]}, "quorum": three}
    classes = [one | own if one["id"] == "ordinary" else one for one in terms["classes"]]
    ballots = {**terms["ballots"], "reasons": ["against"]}
    consensus = {**terms["consensus"], "before_a_vote": ["meeting"]}
    await talks(workspace, classes=classes, ballots=ballots, consensus=consensus)


async def test_a_reason_is_asked_of_whoever_votes_against_and_only_those_with_a_vote_are_asked(workspace):
    await some_alone(workspace)
    await opens(workspace, GENERAL)
    card = await general_card(workspace, "A second clinic")
    await workspace.told("U0GP", "A second clinic")
    await workspace.told("U0DENTAL", "A second clinic")
    asked = {
        who
        for who in ("U0GP", "U0DENTAL", "U0NURSING", "U0AHP")
        if "A second clinic" in str(list_dms(workspace.slack, who))
    }
    assert asked == {"U0GP", "U0DENTAL"}

    await workspace.slack.press("U0DENTAL", GENERAL, card["ts"], "vote.against")
    assert "A vote against needs a reason" in page(workspace, "U0DENTAL")
    assert (await workspace.fill_in("U0DENTAL")).errors == {"reason": "Please complete this required field."}
    await workspace.fill_in("U0DENTAL", reason="There is no parking.")
    await workspace.shown_privately("U0DENTAL", "Your reason is recorded", GENERAL)
    for voter in ("U0LEAD", "U0GP"):
        await workspace.slack.press(voter, GENERAL, card["ts"], "vote.for")
    await workspace.slack.press("U0NURSING", GENERAL, card["ts"], "vote.against")
    assert "There is no parking" not in str(workspace.slack.messages(GENERAL, "U0GP"))

    moments = await workspace.moments()
    await workspace.move(to=max(at for name, at in moments.items() if name.endswith(":close")))
    result = await workspace.until(
        lambda: next((m for m in workspace.slack.messages(GENERAL, "U0LEAD") if "2 for, 1 against" in str(m)), None),
        "the result",
    )
    await workspace.slack.press("U0GP", GENERAL, result["ts"], "decision.explain")
    assert "There is no parking." in page(workspace, "U0GP")
