"""The unrelated motions under each item are entered in the opposite order."""

from dataclasses import replace

from bot.rules.facts.findings import Finding
from bot.rules.facts.record import Choice
from bot.services.decisions.casting_vote import GiveCastingVote, give_casting_vote
from bot.services.decisions.costs import NONE
from bot.services.results.outcomes import ended
from bot.services.results.ties import is_waiting_tie
from tests.model.counting import PMG, PMG_VOTERS
from tests.write_ups.comparing import Differences, compare_plays
from tests.write_ups.description import Motion
from tests.write_ups.player import Player
from tests.write_ups.stories import Business, Story


class ThoroughPlayer(Player):
    """Gives the two answers that a motion needs only because of the one before it."""

    def answer(self, form: dict, name: str, question: Finding) -> dict:
        if question.code == "money-unsaid" and not form["amount"]:
            return form | {"money": NONE}
        return super().answer(form, name, question)

    def put_motion(self, item: str, motion: Motion) -> None:
        super().put_motion(item, motion)
        entry, tx = self.entry, self.entry.database.read()
        put = tx.decision(self.motions.get(motion.subject, ""))
        if put is not None and is_waiting_tie(ended(tx, put)):
            entry.require(give_casting_vote, GiveCastingVote, entry.presider, decision=put.id, choice=Choice.FOR)


def compare(story: Story) -> Differences:
    if story.meeting.committee is PMG:
        story = replace(story, business=tuple(map(_split_partners, story.business)))
    business = tuple(replace(item, motions=item.motions[::-1]) for item in story.business)
    return compare_plays(ThoroughPlayer(story), ThoroughPlayer(replace(story, business=business)))


def _split_partners(business: Business) -> Business:
    """Have one partner oppose an item's first motion, because random hands seldom mix a referral with an agreement."""
    motions = list(business.motions)
    if motions:
        motions[0] = replace(motions[0], hands=motions[0].hands | {PMG_VOTERS[0]: "against"})
    return replace(business, motions=tuple(motions))
