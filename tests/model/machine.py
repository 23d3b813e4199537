"""The Hypothesis state machine. Each rule plays one episode of committee business."""

from collections import Counter
from dataclasses import dataclass, field
from random import Random

from hypothesis import HealthCheck, Phase, Verbosity, seed, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, precondition, rule, run_state_machine_as_test

from tests.model.comparing import check_money, compare, count_outcomes
from tests.model.counting import CLUSTER
from tests.model.episodes import Author
from tests.model.life import Life
from tests.model.replay import Failure, get_topic

EPISODES = 5


@dataclass
class Report:
    wanted: int
    has_same_words: bool = False
    sequences: int = 0
    seen: Counter[str] = field(default_factory=Counter)
    failures: list[Failure] = field(default_factory=list)


class CommitteeMachine(RuleBasedStateMachine):
    """A failure ends its sequence and goes into the report, so that one run finds every kind.

    Hypothesis chooses the committee, the episodes and a seed for their details. `replay.shrink` works on the resulting steps.
    """

    def __init__(self, report: Report, salt: int) -> None:
        super().__init__()
        self.report, self.salt = report, salt
        self.life = self.author = None
        self.has_failed = False

    @initialize(committee=st.sampled_from(("cluster", "cluster", "pcpg", "pmg")), number=st.integers(0, 2**32))
    def set_up(self, committee, number):
        self.life = Life(committee)
        # Hypothesis often repeats a number, so the count of sequences keeps any two from being alike.
        self.author = Author(self.life, Random(f"{self.salt}:{self.report.sequences}:{number}"))

    def play(self, episode) -> None:
        if self.has_failed or self.report.sequences >= self.report.wanted:
            return
        try:
            if self.report.has_same_words and not self.life.steps:
                self.author.start_with_same_words()
            episode()
            compare(self.life)
        except Exception as error:  # noqa: BLE001  a crash in a service is a failure like any other
            self.has_failed = True
            self.report.failures.append(
                Failure(self.life.committee.name, self.life.steps, get_topic(error), str(error))
            )

    @precondition(lambda self: self.life.committee is CLUSTER)
    @rule()
    def vote_between_meetings(self):
        self.play(self.author.vote_between_meetings)

    @rule()
    def act_between_meetings(self):
        self.play(self.author.act_between_meetings)

    @rule()
    def hold_meeting(self):
        self.play(self.author.hold_meetings)

    @precondition(lambda self: self.life.committee is CLUSTER)
    @rule()
    def change_spending(self):
        self.play(self.author.change_spending)

    def teardown(self):
        if self.life and self.life.steps:
            self.play(lambda: check_money(self.life))
            count_outcomes(self.life)
            self.report.sequences += 1
            self.report.seen += self.life.seen


def run_sequences(sequences: int, seed_number: int, *, has_same_words: bool = False) -> Report:
    report = Report(sequences, has_same_words)
    while report.sequences < sequences:
        options = settings(
            max_examples=sequences - report.sequences,
            stateful_step_count=EPISODES,
            phases=[Phase.generate],
            deadline=None,
            database=None,
            derandomize=False,
            verbosity=Verbosity.quiet,
            suppress_health_check=list(HealthCheck),
        )
        factory = seed(f"{seed_number}:{report.sequences}")(lambda: CommitteeMachine(report, seed_number))
        run_state_machine_as_test(factory, settings=options)
    return report
