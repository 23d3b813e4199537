"""Generate seeded stories: a cluster member instructs a vote, and then other things happen in a random order."""

import random
from collections.abc import Sequence
from dataclasses import dataclass, replace
from enum import StrEnum

from bot.rules.facts.record import Choice


class Taken(StrEnum):
    """How the question is decided."""

    OPEN_VOTE = "a vote between meetings"
    SLACK = "a vote in Slack at a meeting"
    HANDS = "a show of hands"
    CONSENSUS = "a consensus"
    RATIFICATION = "a ratification"
    OUTCOME = "a ratification entered with Record outcome"


class Given(StrEnum):
    """How the instruction is first given."""

    OWN = "on her own form"
    GENERAL = "as a general instruction"
    ON_LEAVE = "on the proxy for her leave"
    BY_EMAIL = "through the secretary"


class Place(StrEnum):
    """The agenda item of a motion."""

    ITEM = "a confidential item"
    HEADING = "a heading"
    PART = "a part, with her vote on its heading"


class Step(StrEnum):
    ACCEPTED = "requests for cover are accepted"
    DECLINED = "requests for cover are declined"
    HOLDER_DECLINES = "the holder declines"
    HOLDER_ENDS = "the holder ends the proxy"
    HOLDER_RESIGNS = "the holder leaves the committee"
    HOLDER_DEACTIVATED = "the holder's account is closed"
    HOLDER_ABOLISHED = "the holder's role is abolished"
    HOLDER_AWAY = "the holder goes on leave"
    HOLDER_RULED_OUT = "the holder is ruled out"
    HOLDER_REPLACED = "she chooses another holder"
    OFFICER_ENDS = "an officer ends her cover"
    OFFICER_RECORDS_ABSENCE = "an officer records her absence"
    LEAVE_WITH_PROXY = "she books leave with another proxy"
    LEAVE_WITH_DEPUTY = "she books leave with a deputy"
    LEAVE_WITH_NO_ONE = "she books leave with no cover"
    COMES_BACK = "she taps I'm back"
    NAMES_DEPUTY = "she names a deputy"
    ASKS_DEPUTY = "she asks a deputy for the vote or meeting"
    ASKS_NO_ONE = "she chooses no cover for the vote or meeting"
    ENDS_LEAVE_PROXY = "she ends the proxy for her leave"
    ENDS_DEPUTY = "she ends her deputy's cover"
    DEPUTY_VOTES = "her deputy votes"
    MEETING_MOVES = "the meeting moves out of her leave"
    WILL_COME = "she says that she will come"
    APOLOGIES = "the secretary takes her apologies"

    RULED_OUT = "she is ruled out"
    RULED_OUT_FOR_DEPUTY = "she is ruled out, and a deputy may vote"
    REVERSED = "the ruling is reversed"
    DECLARED_IN_ERROR = "her interest is withdrawn as an error"

    DEPUTY_ADDED = "the secretary adds her deputy"
    DEPUTY_ARRIVES = "her deputy checks in"
    DEPUTY_LEAVES = "her deputy leaves the meeting"
    HOLDER_GOES_HOME = "the holder leaves the meeting"
    ARRIVES = "she checks in"
    TICKED = "the secretary marks her present"
    GOES_HOME = "she leaves the meeting"
    NEVER_THERE = "the secretary says that she was never there"

    VOTES = "she votes herself"
    CHANGES = "she changes her instruction"
    CHANGES_BY_EMAIL = "the secretary records a change"
    WITHDRAWS = "she withdraws the proxy and its votes"
    WITHDRAWS_VOTES = "she withdraws her votes and keeps her cover"
    CLEARS = "she leaves the vote to her holder"
    CLEARS_BY_EMAIL = "the secretary records that she withdrew it"


REQUESTS = (Step.HOLDER_REPLACED, Step.LEAVE_WITH_PROXY, Step.LEAVE_WITH_DEPUTY, Step.NAMES_DEPUTY, Step.ASKS_DEPUTY)
COVER = (
    *REQUESTS,
    *(Step.ACCEPTED, Step.DECLINED, Step.HOLDER_DECLINES, Step.HOLDER_ENDS, Step.HOLDER_RESIGNS),
    *(Step.HOLDER_DEACTIVATED, Step.HOLDER_AWAY, Step.HOLDER_RULED_OUT, Step.OFFICER_ENDS),
    *(Step.OFFICER_RECORDS_ABSENCE, Step.LEAVE_WITH_NO_ONE, Step.COMES_BACK, Step.ASKS_NO_ONE, Step.ENDS_DEPUTY),
    Step.ENDS_LEAVE_PROXY,
)
BARS = (Step.RULED_OUT, Step.RULED_OUT_FOR_DEPUTY)
REVERSALS = (Step.REVERSED, Step.DECLARED_IN_ERROR)
ARRIVALS = (Step.ARRIVES, Step.TICKED)
DEPARTURES = (Step.GOES_HOME, Step.NEVER_THERE)
DEPUTY_ARRIVALS = (Step.DEPUTY_ADDED, Step.DEPUTY_ARRIVES)

ANY_TIME = (*COVER, *BARS, Step.CHANGES, Step.WITHDRAWS, Step.WITHDRAWS_VOTES, Step.CLEARS)
BY_EMAIL = (Step.CHANGES_BY_EMAIL, Step.CLEARS_BY_EMAIL)
WHILE_VOTING = (Step.VOTES, Step.DEPUTY_VOTES, Step.DEPUTY_VOTES)
BETWEEN_MEETINGS = (*ANY_TIME, *WHILE_VOTING, Step.HOLDER_ABOLISHED)
BEFORE_MEETING = (*ANY_TIME, *BY_EMAIL, Step.HOLDER_ABOLISHED, Step.MEETING_MOVES, Step.WILL_COME, Step.APOLOGIES)
AT_MEETING = (*ANY_TIME, *BY_EMAIL, *(*ARRIVALS, *DEPUTY_ARRIVALS, Step.HOLDER_GOES_HOME) * 3)
SEQUELS = {
    **dict.fromkeys(REQUESTS, (Step.ACCEPTED,)),
    **dict.fromkeys(BARS, (Step.REVERSED, *REVERSALS)),
    **dict.fromkeys(ARRIVALS, DEPARTURES),
    Step.LEAVE_WITH_NO_ONE: (Step.COMES_BACK,),
    Step.DEPUTY_ADDED: (Step.DEPUTY_LEAVES, Step.DEPUTY_VOTES),
    Step.WITHDRAWS: (Step.CHANGES,),
}
"""Most of these steps are followed, sooner or later, by one of their sequels."""
DEPUTY_TRIES = (Step.DEPUTY_ADDED, Step.DEPUTY_VOTES)
PLOTS = (
    ((Step.LEAVE_WITH_DEPUTY, Step.ACCEPTED), DEPUTY_TRIES),
    ((Step.ASKS_DEPUTY, Step.ACCEPTED), (Step.DEPUTY_ARRIVES, Step.DEPUTY_VOTES)),
    ((Step.NAMES_DEPUTY, Step.ACCEPTED), (Step.RULED_OUT_FOR_DEPUTY, *DEPUTY_TRIES, Step.REVERSED)),
    ((Step.LEAVE_WITH_DEPUTY, Step.ACCEPTED), (Step.RULED_OUT_FOR_DEPUTY, *DEPUTY_TRIES, Step.REVERSED)),
    ((Step.LEAVE_WITH_DEPUTY, Step.ACCEPTED), (Step.WITHDRAWS, *DEPUTY_TRIES)),
    ((), (Step.ARRIVES, Step.VOTES, Step.RULED_OUT, Step.REVERSED)),
)
"""Runs of steps that chance alone would seldom give: how each is prepared, and how it ends."""


@dataclass(frozen=True, kw_only=True)
class Story:
    taken: Taken
    given: Given
    place: Place
    instruction: Choice
    rival: Choice
    """How every deputy and holder votes. Her own votes are never this."""
    is_written_up: bool
    """The meeting is entered two days after it was held."""
    is_deputy_ticked: bool
    """Any deputy on the list is ticked when the meeting starts."""
    before: tuple[Step, ...]
    """What happens before the meeting, or while a vote between meetings is open."""
    at_meeting: tuple[Step, ...] = ()
    during_motion: tuple[Step, ...] = ()

    @property
    def steps(self) -> tuple[Step, ...]:
        return (*self.before, *self.at_meeting, *self.during_motion)

    def list_shorter(self) -> list[Story]:
        """Return each story that has one step fewer. Acceptances stay, or a silent holder could hide the cause."""
        phases = {"before": self.before, "at_meeting": self.at_meeting, "during_motion": self.during_motion}
        shorter = [replace(self, is_deputy_ticked=False)] if self.is_deputy_ticked else []
        return shorter + [
            replace(self, **{name: (*steps[:index], *steps[index + 1 :])})
            for name, steps in phases.items()
            for index, step in enumerate(steps)
            if step is not Step.ACCEPTED
        ]

    def describe(self) -> str:
        setting = [f"{self.instruction.value} {self.given}, on {self.taken}"]
        setting += [f"under {self.place}"] if self.taken in MOTIONS else []
        setting += ["written up later"] if self.is_written_up else []
        setting += ["with any deputy ticked"] if self.is_deputy_ticked else []
        phases = {"first": self.before, "at the meeting": self.at_meeting, "during the motion": self.during_motion}
        return ". ".join([", ".join(setting), *(f"{name}: {'; '.join(s)}" for name, s in phases.items() if s)])


MOTIONS = (Taken.SLACK, Taken.HANDS, Taken.CONSENSUS)


def make_story(seed: int) -> Story:
    chance = random.Random(seed)
    taken = chance.choice((Taken.OPEN_VOTE, Taken.SLACK, *Taken))
    is_for = taken is not Taken.CONSENSUS and chance.random() < 0.6
    pools = [BETWEEN_MEETINGS] if taken is Taken.OPEN_VOTE else [BEFORE_MEETING]
    pools += [] if taken in (Taken.OPEN_VOTE, Taken.OUTCOME) else [AT_MEETING]
    pools += [(*AT_MEETING, *WHILE_VOTING * 3)] if taken in (Taken.SLACK, Taken.HANDS) else []
    before, at_meeting, during_motion = (*_draw_steps(chance, pools), (), ())[:3]
    can_be_later = taken in (Taken.HANDS, Taken.CONSENSUS, Taken.RATIFICATION)
    return Story(
        taken=taken,
        given=Given.OWN if taken is Taken.OPEN_VOTE else chance.choice((Given.OWN, *Given)),
        place=chance.choice(list(Place)),
        instruction=Choice.FOR if is_for else Choice.AGAINST,
        rival=Choice.AGAINST if is_for else Choice.FOR,
        is_written_up=taken is Taken.OUTCOME or (can_be_later and chance.random() < 0.4),
        is_deputy_ticked=taken is not Taken.OPEN_VOTE and chance.random() < 0.5,
        before=before,
        at_meeting=at_meeting,
        during_motion=during_motion,
    )


def _draw_steps(chance: random.Random, pools: list[tuple[Step, ...]]) -> list[tuple[Step, ...]]:
    """Return the steps of each phase."""
    phases = [chance.choices(pools[0], k=chance.randint(1, 5))]
    phases += [chance.choices(pool, k=chance.randint(0, 3)) for pool in pools[1:]]
    if chance.random() < 0.5:
        phases[0].insert(0, Step.ACCEPTED)
    for number, steps in enumerate(phases):
        for index, step in reversed(list(enumerate(steps))):
            if step in SEQUELS and chance.random() < 0.75:
                later = chance.choice([steps, *phases[number:]])
                position = chance.randint(index + 1 if later is steps else 0, len(later))
                later.insert(position, chance.choice(SEQUELS[step]))
    if chance.random() < 0.4:
        preparation, ending = chance.choice(PLOTS)
        _interleave(chance, phases[0], preparation)
        _interleave(chance, phases[-1], [step for step in ending if step in (*pools[-1], *REVERSALS, *DEPARTURES)])
    return [tuple(steps) for steps in phases]


def _interleave(chance: random.Random, steps: list[Step], more: Sequence[Step]) -> None:
    """Insert steps in their order, once the cover has been accepted."""
    start = max((index + 1 for index, step in enumerate(steps) if step is Step.ACCEPTED), default=0)
    positions = sorted(chance.randint(start, len(steps)) for _ in more)
    for offset, (position, step) in enumerate(zip(positions, more, strict=True)):
        steps.insert(position + offset, step)
