"""Generate stories about one piece of spending in the cluster, which has 12 members and needs 9 votes for it."""

from dataclasses import dataclass
from enum import StrEnum
from random import Random

from storage.facts import Notices
from tests.support.services.world import COLLEAGUE, PEOPLE, SECRETARY, SIGNATORY

EVERYONE = (*PEOPLE.values(), SECRETARY, SIGNATORY, COLLEAGUE)


class Step(StrEnum):
    VOTE = "a vote on the spending starts, in place of any earlier decision"
    RESCISSION = "a vote to rescind it starts"
    CARRY = "the open vote is carried"
    DEFEAT = "the open vote is defeated"
    ACTION = "the Lead takes chair's action"
    WITHDRAW_ACTION = "the Lead withdraws her action"
    MOTION = "a meeting carries the spending, in place of any earlier decision"
    RESCINDING_MOTION = "a meeting rescinds it"
    RATIFY = "a meeting ratifies"
    REFUSE = "a meeting refuses to ratify"
    SIGN = "the signatory signs"
    DECLINE = "the signatory declines"
    OBJECT = "the ninth voter objects"
    WITHDRAW_OBJECTION = "the objection is withdrawn"
    CORRECT = "the ninth vote on a motion is corrected"
    CONFIRM = "the correction is confirmed"
    REJECT = "the correction is rejected"
    FALL_ILL = "the Lead falls ill"
    COME_BACK = "the Lead comes back"


OPENINGS = {
    (Step.VOTE, Step.CARRY): ((Step.RATIFY,), (Step.REFUSE,), (Step.OBJECT, Step.WITHDRAW_OBJECTION), (Step.OBJECT,)),
    (Step.MOTION,): ((Step.CORRECT, Step.CONFIRM), (Step.CORRECT, Step.REJECT), (Step.OBJECT, Step.WITHDRAW_OBJECTION)),
    (Step.ACTION,): ((Step.WITHDRAW_ACTION,), (Step.REFUSE,)),
}
"""Each way to agree the spending, with the episodes that can then stop or confirm it."""
EPISODES = (
    (Step.VOTE, Step.CARRY, Step.SIGN),
    (Step.VOTE, Step.CARRY, Step.SIGN, Step.REFUSE),
    (Step.VOTE, Step.CARRY, Step.DECLINE),
    (Step.VOTE, Step.CARRY, Step.DECLINE, Step.SIGN),
    (Step.VOTE, Step.DEFEAT),
    (Step.RESCISSION, Step.CARRY),
    (Step.RESCISSION, Step.CARRY, Step.REFUSE),
    (Step.RESCISSION, Step.CARRY, Step.OBJECT),
    (Step.MOTION, Step.SIGN),
    (Step.MOTION, Step.SIGN, Step.CORRECT, Step.CONFIRM),
    (Step.RESCINDING_MOTION,),
    (Step.RESCINDING_MOTION, Step.CORRECT, Step.CONFIRM),
)
"""Each episode keeps its own order, and is shuffled in with the others."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Story:
    seed: int
    steps: tuple[Step, ...]
    notices: dict[str, Notices]
    """The settings of those who have chosen one."""
    has_deputy: bool
    is_confidential: bool

    def describe(self) -> str:
        facts = [f"The Lead has {'a' if self.has_deputy else 'no'} deputy", *(["confidential"] * self.is_confidential)]
        return "; ".join((*facts, *self.steps))


def make_story(seed: int) -> Story:
    random = Random(seed)
    opening = random.choice(list(OPENINGS))
    steps = [*opening, *random.choices((Step.SIGN, Step.DECLINE), weights=(5, 1))]
    episodes = [list(episode) for episode in (random.choice(OPENINGS[opening]), *random.sample(EPISODES, 2))]
    episode = episodes[0]
    while episodes:
        if not episode or random.random() < 0.25:
            episode = random.choice(episodes)
        steps.append(episode.pop(0))
        episodes = [rest for rest in episodes if rest]
    if random.random() < 0.6:
        steps.insert(ill := random.randrange(1, len(steps)), Step.FALL_ILL)
        if random.random() < 0.3:
            steps.insert(random.randrange(ill, len(steps)) + 1, Step.COME_BACK)
    return Story(
        seed=seed,
        steps=tuple(steps),
        notices={person: random.choice(list(Notices)) for person in EVERYONE if random.random() < 0.5},
        has_deputy=random.random() < 0.7,
        is_confidential=random.random() < 0.15,
    )
