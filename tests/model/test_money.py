"""The reference model's rules for money give the expected sums, which are model-labelled."""

from datetime import date

import pytest

from tests.model.counting import CLUSTER, FOR
from tests.model.money import Books, Budget
from tests.model.reference import FINANCIAL, ORDINARY, PLANNED, REMOTE, Model

THIS_YEAR = Budget("2026/27", date(2026, 4, 1), date(2027, 3, 31))
NEXT_YEAR = Budget("2027/28", date(2027, 4, 1), date(2028, 3, 31))


@pytest.fixture
def books():
    return Books((THIS_YEAR, NEXT_YEAR))


def agree(books, key, cost, *, signed=True, budget=THIS_YEAR.name, **options):
    books.propose(key, cost, budget, **options)
    books.carry(key)
    if signed is not None:
        assert books.sign(key, agrees=signed)


def read(books):
    """Return the sum counted, the decisions on which spending can start, and whether the Chair is asked."""
    commitments = books.list_commitments()
    return (
        sum(commitment.counted for commitment in commitments),
        [key for key in books.versions if books.can_spend(key)],
        any(commitment.is_amount_asked for commitment in commitments),
    )


def test_a_cost_counts_once_carried_and_can_be_spent_once_signed(books):
    books.propose("van", 6000)
    assert not books.sign("van")
    assert read(books) == (0, [], False)
    books.carry("van")
    assert read(books) == (6000, [], False)
    books.sign("van")
    assert read(books) == (6000, ["van"], False)


def test_without_a_signatory_spending_starts_when_carried_and_is_in_no_budget(books):
    agree(books, "hub", 20_000, signed=None, budget=None, needs_signature=False)
    assert read(books) == (20_000, ["hub"], False)
    assert (books.sum_budget(None), books.sum_budget(THIS_YEAR.name)) == (20_000, 0)


def test_a_declined_cost_does_not_count_until_it_is_signed_after_all(books):
    agree(books, "locum", 24_000, signed=False)
    assert read(books) == (0, [], False)
    assert books.sign("locum")
    assert read(books) == (24_000, ["locum"], False)


def test_a_declined_replacement_leaves_the_earlier_decision_in_force(books):
    agree(books, "first", 6000)
    agree(books, "second", 9000, signed=None, same_as="first")
    assert read(books) == (9000, [], False)
    books.sign("second", agrees=False)
    assert read(books) == (6000, ["first"], False)
    books.sign("second")
    assert read(books) == (9000, ["second"], False)


def test_a_declined_decision_cannot_be_signed_once_replaced(books):
    agree(books, "first", 6000, signed=False)
    agree(books, "second", 4000, signed=None, same_as="first")
    assert not books.sign("first")
    assert read(books) == (4000, [], False)


@pytest.mark.parametrize(
    ("cost", "counted", "is_asked"), [(5999, 6000, True), (6000, 6000, False), (6001, 6001, False)]
)
def test_the_chair_is_asked_only_if_a_replacement_costs_less(books, cost, counted, is_asked):
    agree(books, "first", 6000)
    agree(books, "second", cost, same_as="first")
    assert read(books) == (counted, ["second"], is_asked)


@pytest.mark.parametrize(("spent", "counted"), [(0, 4000), (3999, 4000), (4000, 4000), (4001, 4001)])
def test_a_reduced_commitment_counts_the_larger_of_its_cost_and_what_was_spent(books, spent, counted):
    agree(books, "first", 6000)
    agree(books, "second", 4000, same_as="first")
    assert books.record_spent("second", spent)
    assert read(books) == (counted, ["second"], False)


def test_the_chair_is_asked_again_if_spending_restarted_after_the_answer(books):
    agree(books, "first", 6000)
    agree(books, "second", 4000, signed=None, same_as="first")
    books.record_spent("second", 1000)
    books.sign("second", agrees=False)
    assert read(books) == (6000, ["first"], False)
    books.sign("second")
    assert read(books) == (6000, ["second"], True)


ENDINGS = {
    "not ratified": lambda books: books.refuse_ratification("van"),
    "rescinded": lambda books: books.rescind("van"),
    "withdrawn": lambda books: books.withdraw_action("van"),
    "fallen": lambda books: books.fall("van"),
}


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_cost_that_could_be_spent_counts_until_the_chair_answers(books, ending):
    agree(books, "van", 6000, is_chairs_action=ending == "withdrawn")
    ENDINGS[ending](books)
    assert read(books) == (6000, [], True)
    assert books.record_spent("van", 2000)
    assert read(books) == (2000, [], False)


@pytest.mark.parametrize("ending", ENDINGS)
def test_a_cost_that_could_never_be_spent_is_released_at_once(books, ending):
    agree(books, "van", 6000, signed=None, is_chairs_action=ending == "withdrawn")
    ENDINGS[ending](books)
    assert not books.sign("van")
    assert not books.record_spent("van", 2000)
    assert read(books) == (0, [], False)


def test_a_new_vote_after_a_refusal_includes_the_deposit(books):
    agree(books, "first", 6000)
    books.refuse_ratification("first")
    books.record_spent("first", 2000)
    agree(books, "second", 6000, same_as="first")
    assert read(books) == (6000, ["second"], False)


def test_rescinding_a_replacement_revives_nothing(books):
    agree(books, "first", 6000)
    agree(books, "second", 9000, signed=None, same_as="first")
    books.rescind("second")
    assert read(books) == (6000, [], True)
    books.record_spent("second", 0)
    assert read(books) == (0, [], False)


def test_rescinding_a_declined_decision_ends_its_declined_replacement_but_not_the_one_in_force(books):
    agree(books, "first", 6000)
    agree(books, "second", 9000, signed=False, same_as="first")
    agree(books, "third", 8000, signed=False, same_as="second")
    books.rescind("second")
    assert not books.sign("third")
    assert read(books) == (6000, ["first"], False)


def test_a_declined_replacement_cannot_be_signed_after_a_rescission(books):
    agree(books, "first", 6000)
    agree(books, "second", 9000, signed=False, same_as="first")
    books.rescind("first")
    assert not books.sign("second")


def test_spending_stays_stopped_if_a_rescission_is_not_ratified(books):
    agree(books, "first", 6000)
    books.propose("rescission", same_as="first")
    books.rescind("first")
    books.record_spent("first", 1000)
    books.refuse_ratification("rescission")
    assert read(books) == (1000, [], False)
    agree(books, "second", 5000, same_as="first")
    assert read(books) == (5000, ["second"], False)


def test_spending_stays_stopped_if_a_replacement_is_not_ratified(books):
    agree(books, "first", 6000)
    agree(books, "second", 9000, same_as="first")
    books.refuse_ratification("second")
    assert read(books) == (9000, [], True)
    books.record_spent("second", 1000)
    agree(books, "third", 7000, signed=False, same_as="second")
    assert read(books) == (1000, [], False)


def test_refusing_to_ratify_a_declined_replacement_leaves_the_earlier_decision_in_force(books):
    agree(books, "first", 6000)
    agree(books, "second", 9000, signed=False, same_as="first")
    books.refuse_ratification("second")
    assert read(books) == (6000, ["first"], False)


@pytest.mark.parametrize(
    ("signed", "expected"), [(False, (900, [], False)), (None, (900, [], False)), (True, (9000, [], True))]
)
def test_a_corrected_chairs_action_counts_once_and_needs_a_new_signature(books, signed, expected):
    agree(books, "slip", 9000, signed=signed, is_chairs_action=True)
    assert books.correct_action("slip", "right", 900)
    assert not books.sign("slip")
    assert read(books) == expected


def test_declining_a_correction_does_not_revive_the_mistake(books):
    agree(books, "slip", 24_000, is_chairs_action=True)
    books.correct_action("slip", "right", 2400)
    books.sign("right", agrees=False)
    assert read(books) == (24_000, [], True)


def test_the_chair_cannot_change_an_action_that_was_received_or_a_vote(books):
    agree(books, "action", 900, is_chairs_action=True)
    books.receive_action("action")
    agree(books, "vote", 6000)
    for key in ("action", "vote"):
        assert not books.withdraw_action(key)
        assert not books.correct_action(key, "correction", 1)
    assert read(books) == (6900, ["action", "vote"], False)


def test_a_chairs_action_during_a_vote_on_the_same_spending_counts_once(books):
    books.propose("vote", 8000)
    agree(books, "action", 8000, same_as="vote", is_chairs_action=True)
    assert read(books) == (8000, ["action"], False)  # And so it stays if the vote is not carried.
    books.carry("vote")
    assert not books.correct_action("action", "correction", 9000)
    assert read(books) == (8000, [], False)
    books.sign("vote")
    assert read(books) == (8000, ["vote"], False)


def test_a_disputed_decision_still_counts_but_cannot_be_spent(books):
    agree(books, "van", 6000)
    books.set_doubt("van", is_in_doubt=True)
    assert read(books) == (6000, [], False)
    books.set_doubt("van", is_in_doubt=False)
    assert read(books) == (6000, ["van"], False)


def test_a_replacement_that_falls_after_a_correction_replaced_nothing(books):
    agree(books, "first", 6000)
    agree(books, "second", 9000, signed=None, same_as="first")
    books.fall("second")
    assert read(books) == (6000, ["first"], False)


@pytest.mark.parametrize(
    ("day", "offered", "preset"),
    [
        (date(2027, 3, 31), ["2026/27", "2027/28"], "2026/27"),
        (date(2027, 4, 1), ["2027/28"], "2027/28"),
        (date(2028, 4, 1), [], None),
    ],
)
def test_current_and_future_budgets_are_offered(books, day, offered, preset):
    assert (books.list_offered_budgets(day), books.find_preset_budget(day)) == (offered, preset)


def test_a_commitment_is_in_the_chosen_budget_until_it_is_moved(books):
    agree(books, "plan", 12_000, budget=NEXT_YEAR.name)
    assert [books.sum_budget(budget.name) for budget in books.budgets] == [0, 12_000]
    agree(books, "more", 15_000, signed=None, budget=NEXT_YEAR.name, same_as="plan")
    assert books.move("more", THIS_YEAR.name)
    assert [books.sum_budget(budget.name) for budget in books.budgets] == [15_000, 0]
    books.sign("more", agrees=False)
    assert [books.sum_budget(budget.name) for budget in books.budgets] == [12_000, 0]


@pytest.mark.parametrize(("signed", "sums"), [(None, [6000, 0]), (True, [0, 6000])])
def test_a_refused_replacement_keeps_money_in_its_budget_only_if_it_could_be_spent_there(books, signed, sums):
    agree(books, "first", 6000)
    agree(books, "second", 6000, signed=signed, budget=NEXT_YEAR.name, same_as="first")
    books.refuse_ratification("second")
    assert [books.sum_budget(budget.name) for budget in books.budgets] == sums


def hold_vote(model, decision, in_favour):
    for person in CLUSTER.voters[:in_favour]:
        model.vote(decision, person, FOR)
    model.close(decision)
    return model.get_result(decision)


def test_a_cost_named_after_an_ordinary_decision_closed_authorises_nothing():
    model = Model(CLUSTER)
    first = model.propose("Hall", REMOTE, ORDINARY)
    assert hold_vote(model, first, 7) == "carried"
    second = model.propose("Hall", REMOTE, ORDINARY, replaces=first)
    model.flag_spending(second, 5000)
    assert hold_vote(model, second, 7) == "lost"
    assert not model.books.name_cost(first, 5000)
    assert read(model.books) == (0, [], False)


@pytest.mark.parametrize("kind", [FINANCIAL, PLANNED])
@pytest.mark.parametrize(("in_favour", "counted"), [(8, 6000), (9, 0), (10, 0)])
def test_rescinding_spending_needs_nine_votes_and_no_signature(kind, in_favour, counted):
    model = Model(CLUSTER)
    original = model.propose("Van", REMOTE, kind, 6000)
    hold_vote(model, original, 9)
    rescission = model.propose("Van", REMOTE, kind, rescinds=original)
    hold_vote(model, rescission, in_favour)
    assert read(model.books) == (counted, [], False)
    assert "signature" not in model.list_waits(rescission)
