"""Say which vote must count in the member's role, from the steps that happened. This reads nothing from Quorate.

The rule: an instructed vote belongs to the member and the item, and cover decides only what she left open. It counts
unless she withdrew it, voted herself, was in the room or is still barred.
"""

from dataclasses import dataclass

from bot.rules.facts.record import Choice
from tests.instructed_votes.stories import ARRIVALS, BARS, REVERSALS, Step, Story

WITHDRAWALS = (Step.WITHDRAWS, Step.WITHDRAWS_VOTES, Step.CLEARS)
AWAY_FORMS = (Step.CHANGES, Step.CLEARS, Step.HOLDER_REPLACED, Step.ASKS_DEPUTY, Step.ASKS_NO_ONE)
"""These send her apologies for the meeting. During it, that means that she has left."""


@dataclass
class Facts:
    story: Story
    instruction: Choice | None
    own_vote: Choice | None = None
    bar: Step | None = None
    deputy_vote_stands: bool = False
    is_in_room: bool = False
    is_motion_open: bool = False
    left_during_motion: bool = False
    is_meeting_over: bool = False

    @property
    def other_choice(self) -> Choice:
        """The choice that is neither her instruction nor the rival's, so that the count shows whose vote was used."""
        return self.story.instruction if self.instruction is Choice.ABSTAIN else Choice.ABSTAIN

    def record(self, step: Step) -> None:
        if step in AWAY_FORMS and self.is_in_room and not self.is_meeting_over:
            self.record(Step.GOES_HOME)
        if step in BARS or step in REVERSALS:
            self.bar = step if step in BARS else None
        elif step in ARRIVALS:
            self.is_in_room = True
        elif step in (Step.GOES_HOME, Step.NEVER_THERE):
            self.is_in_room = False
            self.left_during_motion |= self.is_motion_open and step is Step.GOES_HOME
        elif step is Step.DEPUTY_VOTES:
            # If a ruling let her deputy vote, the rule for a returning member applies: at a meeting, that vote stands.
            self.deputy_vote_stands |= self.is_motion_open and self.bar is Step.RULED_OUT_FOR_DEPUTY
        elif step is Step.VOTES:
            self.own_vote = self.other_choice
        elif step in (Step.CHANGES, Step.CHANGES_BY_EMAIL):
            self.instruction = self.other_choice
        elif step is Step.CLEARS_BY_EMAIL or (step in WITHDRAWALS and not self.is_meeting_over):
            self.instruction = None  # What she does to her cover afterwards doesn't change a meeting's record.

    def list_allowed(self) -> set[Choice | None]:
        """Return each vote that may count in her role. None is no vote."""
        left_to_cover = {None, self.story.rival}
        if self.bar:
            return left_to_cover if self.bar is Step.RULED_OUT_FOR_DEPUTY else {None}
        if self.deputy_vote_stands:
            return {self.story.rival}
        if self.own_vote:
            return {self.own_vote}
        if self.instruction is None:
            return left_to_cover
        if self.is_in_room:
            return {None}
        # The rule doesn't say whether someone who leaves during a vote was in the room for it.
        return {self.instruction, None} if self.left_during_motion else {self.instruction}
