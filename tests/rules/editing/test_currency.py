"""Changing the currency converts nothing."""

from tests.support.rules.editing.editing import change, get_answers, read, refuse, start_own


def test_an_unknown_currency_is_refused():
    assert refuse(start_own(), "place", currency="seashells") == ("currency", "currency")


def test_sterling_is_not_written_into_the_terms():
    written = change(start_own(), "place", currency="EUR")
    assert read(written).currency == "EUR"
    assert "currency" not in change(written, "place", currency="GBP").data


def test_the_spending_limit_keeps_its_figure_and_only_its_own_rule_is_reworded():
    written = change(start_own(), "spending", limit="5000")
    written = change(written, "confirmed", words="Leases over £5,000 need consent.", applies="every")
    written = change(written, "place", currency="EUR")
    assert get_answers(written, "spending")["limit"] == "5000"
    assert [rule.words for rule in read(written).unchecked] == [
        "Spending over €5,000 needs approval from outside this committee.",
        "Leases over £5,000 need consent.",
    ]
