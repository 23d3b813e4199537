"""The country, region and time zone on "Your rules"."""

from datetime import date

import pytest

from bot.rules.editing.edit import Written, edit_rule, list_questions, list_unset, start_from_nothing
from bot.rules.editing.questions import UnfitAnswerError
from bot.rules.terms.reading import read_terms
from bot.services.setup.rule_changes import read_place
from bot.terms.countries import bank_holidays, list_countries, list_regions, name_calendar, split_calendar
from bot.terms.reading import read_terms_data
from bot.text import words
from bot.views.bodies.rule_changes import describe_place, render_calendar
from bot.views.components.blocks import get_options


def load(**stored):
    return Written(data={**read_terms_data("company"), **stored})


def save(written, **values):
    data = edit_rule(written, "place", read_place(written, values)).data
    return data["holidays"], data["time_zone"]


def refuse(written, **values):
    with pytest.raises(UnfitAnswerError) as caught:
        save(written, **values)
    return caught.value.name, caught.value.why, caught.value.facts.get("zone") or caught.value.facts.get("region")


@pytest.mark.parametrize(
    ("country", "region", "zone", "saved"),
    [
        ("Scotland", "", "Europe/London", ("Scotland", "Europe/London")),
        ("Germany", "by", "", ("Germany, Bayern", "Europe/Berlin")),
        ("India", "", "", ("India", "Asia/Kolkata")),
        ("United States", "new york", "New York", ("United States, New York", "America/New_York")),
        ("Canada", "Québec", "America/Toronto", ("Canada, Quebec", "America/Toronto")),
        ("France", "", "London", ("France", "Europe/London")),
        ("none", "", "Etc/UTC", ("none", "Etc/UTC")),
        ("keep", "", "Europe/London", ("England", "Europe/London")),
    ],
)
def test_any_country_or_none_can_be_chosen(country, region, zone, saved):
    assert save(load(), holidays=country, region=region, time_zone=zone) == saved


def test_a_state_adds_its_own_holidays():
    labour_day = date(2027, 3, 8)  # Victoria's is the second Monday in March.
    assert labour_day in bank_holidays(name_calendar("Australia", "VIC"), 2027)
    assert labour_day not in bank_holidays(name_calendar("Australia", ""), 2027)


def test_every_region_is_shown_by_a_name_that_is_accepted_again():
    for country in set(list_countries()) - {"United Kingdom"}:
        for region in list_regions(country):
            assert split_calendar(name_calendar(country, region)) == (country, region)


@pytest.mark.parametrize(
    ("country", "typed", "meant"),
    [
        ("England", "GMT", "Europe/London"),
        ("England", "Etc/GMT", "Europe/London"),
        ("England", "greenwich", "Europe/London"),
        ("England", "BST", "Europe/London"),
        ("England", "GMT+1", "Europe/London"),
        ("Ireland", "GMT", "Europe/Dublin"),
        ("United States", "EST", "America/New_York"),
        ("United States", "mst", "America/Denver"),
        ("United States", "PDT", "America/Los_Angeles"),
        ("Canada", "EST", "America/Toronto"),
        ("Australia", "EST", "Australia/Sydney"),
        ("none", "EST", "America/New_York"),
    ],
)
def test_an_abbreviation_is_refused_with_the_zone_that_it_means_there(country, typed, meant):
    assert refuse(load(), holidays=country, time_zone=typed) == ("time_zone", "zone-fixed", meant)


def test_what_is_stored_keeps_working():
    assert save(load(time_zone="EST"), holidays="Wales", region="", time_zone="EST") == ("Wales", "EST")
    stored = load(holidays="DE-BY", time_zone="Etc/GMT")
    assert save(stored, holidays="Germany", region="Bayern", time_zone="Etc/GMT") == ("DE-BY", "Etc/GMT")


def test_a_move_abroad_does_not_leave_london_time_or_the_old_region():
    zone = refuse(load(), holidays="Australia", time_zone="Europe/London")
    assert zone == ("time_zone", "zone-abroad", "Australia/Sydney")
    assert refuse(load(), holidays="Canada", time_zone="") == ("time_zone", "zone-unknown", "America/Toronto")
    assert refuse(load(), holidays="Canada", region="Ontaro") == ("region", "region", "Ontario")
    assert refuse(load(), holidays="Wales", region="Gwynedd") == ("region", "no-regions", None)
    assert refuse(load(), holidays="Atlantis") == ("holidays", "unanswered", None)


def test_a_committee_without_a_model_must_say_where_it_is():
    written = Written(data=start_from_nothing("Hall"))
    assert "place" in list_unset(written.data)
    assert [row.value for row in list_questions(written, "place")][:2] == ["", ""]
    assert refuse(written) == ("holidays", "unanswered", None)
    answered = edit_rule(written, "place", read_place(written, {"holidays": "England", "time_zone": ""}))
    assert ("unanswered" in answered.data, answered.data["time_zone"]) == (False, "Europe/London")


def test_a_committee_that_an_earlier_release_set_up_from_nothing_is_not_asked():
    data = {key: value for key, value in start_from_nothing("Hall").items() if key != "unanswered"}
    assert "place" not in list_unset(data)


@pytest.mark.parametrize(("language", "name"), [("en", "Germany"), ("cy", "Yr Almaen")])
def test_the_menu_has_every_country_within_slacks_limits(language, name):
    menu, region = (block["element"] for block in render_calendar("DE-BY", words(language)))
    assert max(len(group["options"]) for group in menu["option_groups"]) <= 100
    assert {option["value"] for option in get_options(menu)} >= {*list_countries(), "none"} - {"United Kingdom"}
    assert (menu["initial_option"]["text"]["text"], region["initial_value"]) == (name, "Bayern")


def test_the_page_names_the_place():
    lines = [describe_place(read_terms(load(holidays=name).data), words("en")) for name in ("US-TX", "none")]
    assert lines == [
        "Europe/London, with the public holidays of Texas, United States",
        "Europe/London, with no public holidays",
    ]
