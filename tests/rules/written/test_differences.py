"""What new terms change for a body is told clause by clause, and nothing is told that is the same."""

import copy
from dataclasses import fields

import pytest

from bot.rules.schema.basics import Said
from bot.rules.terms.differences import _COMPARED_WHOLE, _REPORTED_AS, Change, changes
from bot.rules.terms.reading import read_terms
from bot.terms.reading import read_terms_data
from bot.text import words
from bot.views.bodies.draft_summary import change_lines


def after(change, name="cluster"):
    """What is told once `change` was made to a copy of the shipped terms."""
    data = copy.deepcopy(dict(read_terms_data(name)))
    before = read_terms(data)
    changed = {**copy.deepcopy(data), "titles": {}}
    change(changed)
    return changes(before, read_terms(changed))


def drops(slot, name):
    def drop(data):
        data[slot] = [one for one in data[slot] if name not in (one.get("id"), one.get("name"))]
        data["readings"] = [{**one, "setting": ""} for one in data["readings"]]

    return drop


def test_the_same_terms_change_nothing_and_neither_do_other_words_for_the_same_rule():
    assert after(lambda data: None) == ()
    assert after(lambda data: data["proxies"].update(words="Proxies may be given.")) == ()


@pytest.mark.parametrize(
    ("change", "told"),
    [
        (drops("attendees", "finance"), ("attendee-gone", "2.2", "Finance")),
        (lambda data: data["seats"].append({"id": "carers", "title": "Carers"}), ("seat-new", "2.2", "Carers")),
        (
            drops("duties", "missed-meetings"),
            (
                "duty-gone",
                "4",
                "Ensure appropriate attendance from relevant health board staff (workforce and OD, Finance, Comms etc)",
            ),
        ),
        (lambda data: data["proxies"].update(per_holder=2), ("part", "3.2.2", "proxies")),
        (lambda data: data["tie"].update(otherwise="carried"), ("part", "", "tie")),
    ],
)
def test_each_change_is_told_with_its_clause(change, told):
    assert Change(*told) in after(change)


def test_a_new_reading_speaks_for_the_rule_that_it_explains():
    def strict(data):
        data["readings"].append({"name": "two-each", "number": 4, "clause": "3.2.2", "words": "A holder carries two."})
        data["proxies"].update(per_holder=2, reading="two-each")

    assert after(strict) == (Change("reading", "3.2.2", "A holder carries two."),)


def test_clauses_come_in_their_order():
    def renamed(data):
        for one in data["readings"]:
            one["words"] += " So it is."

    clauses = [one.clause for one in after(renamed)]
    assert clauses.index("3.1.1") < clauses.index("3.2.4") < clauses.index("5.1") < clauses.index("")


@pytest.mark.parametrize("language", ["en", "cy"])
def test_every_part_has_a_name_that_people_know(language):
    parts = [name for name in _COMPARED_WHOLE if name not in _REPORTED_AS]
    assert [f"terms-part-{part}" for part in parts if not words(language).has(f"terms-part-{part}")] == []


def set_first(key, **values):
    return lambda data: data[key][0].update(values)


@pytest.mark.parametrize(
    ("change", "english", "welsh"),
    [
        (
            lambda data: data.update(approval={"clause": "9", "words": "Partners may have to agree."}),
            "Rules changed: approval by a member’s organisation",
            "Rheolau wedi newid: cymeradwyaeth gan sefydliad aelod",
        ),
        (
            lambda data: data.update(guidance=[{"title": "Nolan principles"}]),
            "guidance and principles",
            "canllawiau ac",
        ),
        (set_first("offices", seat="gp"), "the Chair and Vice-Chair", "y Cadeirydd a’r Is-gadeirydd"),
        (
            set_first("seats", classes=["core", "clinical"]),
            "vote or organisation changed: ",
            "pleidlais neu sefydliad wedi newid: ",
        ),
        (set_first("attendees", title="Observer"), "organisation changed: Observer", "mynychwr wedi newid: Observer"),
        (lambda data: data.update(time_zone="Europe/Dublin"), "the time zone", "y gylchfa amser"),
        (
            lambda data: data.update(ladder={"of": {"action": {"before": [2]}}}),
            "timing of reminders",
            "amseru nodiadau",
        ),
        (
            set_first(
                "classes", seconded={"clause": "9", "words": "Three must ask.", "rule": {"count": "for", "at_least": 3}}
            ),
            "support needed for a request",
            "sydd ei hangen i gais",
        ),
    ],
)
def test_a_change_is_shown_in_both_languages(change, english, welsh):
    differences = after(change)
    assert english in "\n".join(change_lines(differences, words("en")))
    assert welsh in "\n".join(change_lines(differences, words("cy")))


@pytest.mark.parametrize(
    ("change", "kind"),
    [
        (drops("duties", "missed-meetings"), "duty-gone"),
        (lambda data: data["duties"].append({**data["duties"][0], "name": "copy", "title": "A copy"}), "duty-new"),
        (set_first("duties", ladder={"before": [30]}), "duty-other"),
        (lambda data: data["blanks"].append({"name": "venue", "clause": "5", "question": "Where?"}), "question"),
    ],
)
def test_a_change_to_a_duty_or_a_blank_is_reported_once(change, kind):
    assert [difference.kind for difference in after(change)] == [kind]


def test_every_field_of_the_terms_is_compared_or_deliberately_left_out():
    terms = read_terms(read_terms_data("cluster"))
    ignored = set()
    for name in {field.name for field in fields(terms)} - {"readings", "seats", "attendees", "blanks", "duties"}:
        changed = copy.copy(terms)
        different = {"membership": Said(clause="0"), "attendance": Said(clause="0"), "ladders": {"new": 1}}
        object.__setattr__(changed, name, different.get(name, object()))
        if not changes(terms, changed):
            ignored.add(name)
    descriptive = {"id", "title", "source", "titles", "agreed", "membership", "attendance", "clauses", "varied"}
    lookups = {"seat_by_id", "seat_ids", "attendee_ids", "places", "voters", "units", "unit_ids", "leads", "told_apart"}
    assert ignored == descriptive | lookups | {"bands", "special", "casting_among", "source_bytes", "edition"}
