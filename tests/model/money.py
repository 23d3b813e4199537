"""The reference model's rules for money, written without reading Quorate's ledger.

A proposal and its replacements are one commitment. It counts the larger of the cost in force and what is recorded as
spent. The books are told of each event as it happens, and remember the most that anyone has been allowed to spend
since the Chair last gave a figure. That sum counts too, until the Chair gives another.

The terms of reference and docs/reference/budgets.md state the rules. Where no rule settled a case, the books release
no money, and the choice is marked "Not settled".
"""

from collections.abc import Hashable
from dataclasses import dataclass, field
from datetime import date

NOT_RATIFIED, REPLACED, RESCINDED, WITHDRAWN, FALLEN = "not ratified", "replaced", "rescinded", "withdrawn", "fallen"


@dataclass(frozen=True)
class Budget:
    name: str
    first: date
    last: date


@dataclass(eq=False)
class Version:
    """One proposal, motion or chair's action in a commitment."""

    key: Hashable
    commitment: Commitment
    cost: int
    budget: str | None
    needs_signature: bool
    is_chairs_action: bool
    signed: bool | None = None
    ended: str | None = None
    is_in_doubt: bool = False
    is_received: bool = False

    @property
    def can_be_in_force(self) -> bool:
        return self.signed is not False and self.ended is None


@dataclass(eq=False)
class Commitment:
    carried: list[Version] = field(default_factory=list)
    """In the order in which they were carried."""
    spent: int = 0
    allowed: int = 0
    """The largest cost on which spending could start since the Chair last said how much was spent."""
    last_spendable: Version | None = None

    @property
    def in_force(self) -> Version | None:
        return next((version for version in reversed(self.carried) if version.can_be_in_force), None)

    @property
    def counted(self) -> int:
        # Not settled: which is "the old cost" after several. It is the largest that anyone was allowed to spend.
        return max(self.in_force.cost if self.in_force else 0, self.spent, self.allowed)

    @property
    def is_amount_asked(self) -> bool:
        """Whether the Chair must say how much was spent, because less is authorised now than was before."""
        return self.allowed > (self.in_force.cost if self.in_force else 0)

    @property
    def spendable(self) -> Version | None:
        """The one decision on which spending can start, if any."""
        current = self.in_force
        if not current or not current.cost or current.is_in_doubt:
            return None
        return current if current.signed or not current.needs_signature else None

    @property
    def budget(self) -> str | None:
        # Not settled: a replacement that names another budget. It takes the whole commitment there while in force.
        # With nothing in force, what was spent stays in the budget from which it could last be spent.
        version = self.in_force or self.last_spendable
        return version.budget if version else None

    def update(self) -> None:
        if self.spendable:
            self.allowed, self.last_spendable = max(self.allowed, self.spendable.cost), self.spendable


class Books:
    """Every commitment of one committee. An act that returns False is out of order, and has changed nothing."""

    def __init__(self, budgets: tuple[Budget, ...] = ()) -> None:
        self.budgets = budgets
        self.versions: dict[Hashable, Version] = {}

    # Events

    def propose(self, key, cost=0, budget=None, *, same_as=None, needs_signature=True, is_chairs_action=False) -> None:
        """Enter new spending, or the same spending as another proposal. Whichever is carried later replaces the other."""
        commitment = Commitment() if same_as is None else self.get_commitment(same_as)
        self.versions[key] = Version(key, commitment, cost, budget, needs_signature, is_chairs_action)

    def name_cost(self, key, cost: int, budget=None) -> bool:
        """Only a decision that passed the rule for spending authorises any, so a cost named after the close is lost."""
        version = self.versions[key]
        if self.is_carried(key):
            return False
        version.cost, version.budget = cost, budget
        return True

    def carry(self, key) -> None:
        version = self.versions[key]
        version.commitment.carried.append(version)
        version.commitment.update()

    def can_sign(self, key) -> bool:
        """A signature that was declined can be given later, unless the decision has ended or been replaced."""
        version = self.versions[key]
        is_live = self.is_carried(key) and not (version.ended or self.is_replaced(key))
        return is_live and bool(version.cost) and version.needs_signature and not version.signed

    def sign(self, key, *, agrees: bool = True) -> bool:
        version = self.versions[key]
        if not self.can_sign(key) or version.signed is agrees:
            return False
        version.signed = agrees
        version.commitment.update()
        return True

    def rescind(self, key) -> None:
        """Enter a rescission that has been carried. It needs no signature.

        Not settled: the rest of the commitment. Nothing that the decision replaced comes back, and a declined
        replacement can no longer be signed. Rescinding a decision that is not in force leaves the earlier ones alone.
        """
        version = self.versions[key]
        affected = carried = version.commitment.carried
        if version is not version.commitment.in_force:
            later = carried[carried.index(version) + 1 :]
            affected = [version, *(other for other in later if other.signed is False)]
        for other in affected:
            other.ended = other.ended or RESCINDED
        version.commitment.update()

    def refuse_ratification(self, key) -> None:
        """The decision falls, and nothing that it replaced or rescinded is in force until a new decision.

        One whose signature stands declined had replaced nothing.
        """
        refused = self.versions[key]
        carried = refused.commitment.carried
        if refused in carried and refused.can_be_in_force:
            for version in carried[: carried.index(refused)]:
                version.ended = version.ended or REPLACED
        self._end(key, NOT_RATIFIED)

    def can_change_action(self, key) -> bool:
        version = self.versions[key]
        return version.is_chairs_action and not (version.is_received or version.ended)

    def withdraw_action(self, key) -> bool:
        return self.can_change_action(key) and self._end(key, WITHDRAWN)

    def correct_action(self, key, correction, cost: int, budget=None) -> bool:
        """Put a new chair's action, which needs its own signature, in place of a mistaken one.

        Not settled: the signatory declines the correction. The mistake does not come back into force.
        """
        carried = self.get_commitment(key).carried
        is_decided = any(not version.is_chairs_action and not version.ended for version in carried)
        if is_decided or not self.withdraw_action(key):  # It never replaces the committee's own decision.
            return False
        self.propose(correction, cost, budget, same_as=key, is_chairs_action=True)
        self.carry(correction)
        return True

    def receive_action(self, key) -> None:
        self.versions[key].is_received = True

    def set_doubt(self, key, *, is_in_doubt: bool) -> None:
        """A result that is disputed or to be confirmed counts as it did before, and its spending stops."""
        self.versions[key].is_in_doubt = is_in_doubt
        self.get_commitment(key).update()

    def fall(self, key) -> None:
        """A correction shows that the decision was never carried, so it replaced nothing."""
        self._end(key, FALLEN)

    def _end(self, key, reason: str) -> bool:
        self.versions[key].ended = reason
        self.get_commitment(key).update()
        return True

    def record_spent(self, key, amount: int) -> bool:
        """Enter the Chair's answer, which is the total for the whole commitment."""
        commitment = self.get_commitment(key)
        if not commitment.is_amount_asked or amount < 0:
            return False
        commitment.spent, commitment.allowed = amount, 0
        commitment.update()
        return True

    def move(self, key, budget: str) -> bool:
        commitment = self.get_commitment(key)
        if not commitment.counted or budget == commitment.budget:
            return False
        for version in commitment.carried:
            version.budget = budget
        return True

    # Answers

    def get_commitment(self, key) -> Commitment:
        return self.versions[key].commitment

    def list_commitments(self) -> list[Commitment]:
        return list(dict.fromkeys(version.commitment for version in self.versions.values()))

    def is_carried(self, key) -> bool:
        return self.versions[key] in self.get_commitment(key).carried

    def is_replaced(self, key) -> bool:
        carried = self.get_commitment(key).carried
        later = carried[carried.index(self.versions[key]) + 1 :] if self.is_carried(key) else []
        return any(version.can_be_in_force for version in later)

    def can_spend(self, key) -> bool:
        return self.get_commitment(key).spendable is self.versions[key]

    def sum_budget(self, budget: str | None) -> int:
        """Add up what is counted in one budget or, for None, in no budget."""
        return sum(commitment.counted for commitment in self.list_commitments() if commitment.budget == budget)

    def list_offered_budgets(self, today: date) -> list[str]:
        return [budget.name for budget in self.budgets if budget.last >= today]

    def find_preset_budget(self, day: date) -> str | None:
        """Find the budget that covers the day of the meeting, or the day on which the vote closes."""
        return next((budget.name for budget in self.budgets if budget.first <= day <= budget.last), None)
