"""Welsh says all that English says, of the same facts, and as Welsh is written."""

import re
from datetime import UTC, date, datetime

import pytest

from bot.rules.facts.findings import Finding, Outcome, Result, Waiting
from bot.rules.terms.reading import read_terms
from bot.text import body_words, person, plainly, tongues, words
from bot.text.catalogue import languages, source
from bot.text.welsh import article, aspirate, soften
from tests.support.services.world import FILL, terms_data
from tests.support.views.handed_in import terms
from tests.text.helpers.welsh import PLURALS
from tests.text.sentences import sentences

SAY = words("cy")
LABEL, MODAL_WORD = 75, 24
OWN = ("alternate", "deputy", "substitute", "representative")
BRACED = {"date-token-short", "problem-name-or-blank", "problem-true-or-blank", "problem-number-or-blank"}
"""Braces that are meant: Slack's date, and how a blank is written in a file of terms."""


@pytest.mark.parametrize("language", languages())
@pytest.mark.parametrize("number", [0, 1, 2, 3, 6, 11])
def test_each_sentence_can_be_said_of_any_number(language, number):
    say = words(language)
    for key, found in sentences(language).items():
        if number and not found.facts:
            continue  # the same for every number
        chosen = {fact: next(iter(sorted(keys - PLURALS)), "x") for fact, keys in found.choices.items()}
        of_words = {fact for fact, keys in found.choices.items() if any(not key.isdigit() for key in keys - PLURALS)}
        facts = {fact: chosen[fact] if fact in of_words else number for fact in found.facts}
        said = say.say(key, **facts)
        assert key in BRACED or not re.search(r"[{}]|(?<!^)  ", said), key


def test_a_date_is_softened_after_a_preposition():
    """A date may start with its weekday, and "ar dydd Iau" must be "ar ddydd Iau"."""
    unsoftened = r"(?i)(?<![\w’-])(?:ar|o|i|hyd|tan) \{ \$(?:day|date|when|since|until|moment|held_at) \}"
    assert re.findall(unsoftened, source("cy")) == ["i { $until }"], "The first layout of minutes is frozen."
    assert (
        SAY.say("duty-ratification", date=SAY.day(date(2026, 12, 17))) == "I’w gadarnhau ar ddydd Iau 17 Rhagfyr 2026"
    )


@pytest.mark.parametrize("language", languages())
def test_labels_fit_where_slack_shows_them(language):
    say = words(language)
    for key, found in sentences(language).items():
        if found.facts - {"alternate", "chair"}:
            continue
        most = MODAL_WORD if key.startswith(("title-", "submit-", "close-")) else LABEL
        if most == LABEL and not re.fullmatch(r"button-.*(?<!-text)|.*\.gloss", key):
            continue
        for own in OWN:
            assert len(say.say(key, alternate=own, chair="Convenor")) <= most, key


def test_a_refusal_in_welsh_gives_the_clause_what_was_recorded_and_the_next_step():
    said = SAY.reason(Finding(code="not-a-voting-member", clause="2.2", met=False), terms(), act="ballot")
    assert said == (
        "Nid yw eich pleidlais wedi’i chofnodi. Dim ond aelodau all bleidleisio "
        "(dehongliad Quorate o gymal 2.2). "
        "I ddirprwyo dros aelod, gofynnwch i’r aelod ddewis “Rwy’n absennol”."
    )


def test_a_sum_in_welsh_mutates_what_follows_than():
    facts = {"present": 5, "needed": 9, "base": 12, "share": "2/3", "exact": "8", "of": "in_post"}
    said = SAY.finding(Finding(code="quorum-heads", facts=facts), terms())
    assert said == "Cymerodd 5 ran. Y rheol yw mwy na dwy ran o dair o 12, felly roedd angen 9 ar gyfer cworwm."
    facts |= {"share": "1/3", "exact": "4", "needed": 5}
    assert "mwy na thraean o 12, felly roedd angen 5" in SAY.finding(Finding(code="quorum-heads", facts=facts), terms())


@pytest.mark.parametrize("result", list(Result))
def test_every_result_has_welsh_words(result):
    for outcome in (Outcome(result=result), Outcome(result=result, waiting_for=frozenset(Waiting))):
        assert SAY.result(outcome) != words().result(outcome)
        assert SAY.heading(outcome) != words().heading(outcome)


def test_what_is_waited_for_reads_as_a_list():
    outcome = Outcome(result=Result.CARRIED, waiting_for=frozenset({Waiting.RATIFICATION, Waiting.SIGNATURE}))
    assert SAY.result(outcome) == ("Derbyniwyd, yn amodol ar hyn: llofnod a’r cadarnhad yn y cyfarfod nesaf")


@pytest.mark.parametrize(
    ("moment", "said"),
    [
        (datetime(2026, 12, 1, 17, tzinfo=UTC), "dydd Mawrth 1 Rhagfyr 2026 am 17:00 GMT"),
        (datetime(2026, 7, 1, 16, tzinfo=UTC), "dydd Mercher 1 Gorffennaf 2026 am 17:00 BST"),
        (datetime(2026, 10, 25, 1, 30, tzinfo=UTC), "dydd Sul 25 Hydref 2026 am 01:30 GMT"),
    ],
)
def test_a_moment_has_its_welsh_day_and_its_zone(moment, said):
    assert SAY.moment(moment, "Europe/London") == said


def test_days_and_money_are_written_in_welsh():
    assert SAY.day(date(2027, 2, 28)) == "dydd Sul 28 Chwefror 2027"
    assert SAY.money(1_250_000) == "£12,500"
    assert SAY.say("away-vote.closes", moment=SAY.day(date(2026, 12, 1))) == "Yn cau ddydd Mawrth 1 Rhagfyr 2026"


@pytest.mark.parametrize(
    ("names", "said"),
    [
        ((), "neb"),
        (("Dental",), "Dental"),
        (("Dental", "Nursing"), "Dental a Nursing"),
        (("Dental", "Optometry"), "Dental ac Optometry"),
        (("Dental", "Nursing", "AHP"), "Dental, Nursing ac AHP"),
        (("Dental", "Ymddiriedolaeth"), "Dental ac Ymddiriedolaeth"),
        (("Dental", "Youth"), "Dental a Youth"),
        (("Dental", "yr ysgrifenyddiaeth"), "Dental a’r ysgrifenyddiaeth"),
        (("Dental", "“Afal”"), "Dental ac “Afal”"),
        ((person("U0AHP"), person("U0LEAD")), f"{person('U0AHP')} a {person('U0LEAD')}"),
        (("10", "8"), "10 ac 8"),
        (("8", "10"), "8 a 10"),
        (("10", "11"), "10 ac 11"),
        (("10", "100"), "10 a 100"),
    ],
)
def test_a_list_ends_with_the_right_and(names, said):
    assert SAY.listing(names) == said


def test_choices_are_joined_by_or():
    assert SAY.listing(("o blaid", "yn erbyn"), of_choices=True) == "o blaid neu yn erbyn"


def test_words_meet_as_welsh_has_them_meet():
    assert [article(one) for one in ("Cadeirydd", "Arweinydd", "hwb", "Wyn")] == [
        "y Cadeirydd",
        "yr Arweinydd",
        "yr hwb",
        "y Wyn",
    ]
    assert [aspirate(one) for one in ("chwarter", "traean", "pob un", "Cynullydd", "hanner", "5")] == [
        "chwarter",
        "thraean",
        "phob un",
        "Chynullydd",
        "hanner",
        "5",
    ]
    assert [soften(one) for one in ("dydd Iau", "llofnod", "gair", "rheol", "chwarter", "hanner", "")] == [
        "ddydd Iau",
        "lofnod",
        "air",
        "reol",
        "chwarter",
        "hanner",
        "",
    ]


def test_the_bodys_own_words_are_said_in_welsh_where_welsh_knows_them():
    assert SAY.say("button-alternate", **body_words(terms("cluster"))) == "Anfon dirprwy"
    assert SAY.say("button-alternate", **body_words(terms("pcpg"))) == "Anfon dirprwy"
    assert SAY.say("actor-chair", **body_words(terms("cluster"))) == "yr Arweinydd"
    assert SAY.say("actor-chair", **body_words(terms("pmg"))) == "y Cadeirydd"
    assert SAY.say("actor-chair", chair="Ringmaster") == "y Ringmaster"
    assert words().say("actor-chair", chair="Lead") == "the Lead"


def test_terms_may_give_their_word_in_welsh():
    data = {**terms_data(), "words": {"chair": "Speaker", "chair-cy": "Llefarydd", "alternate": "deputy"}}
    given = body_words(read_terms(data, FILL))
    assert SAY.say("actor-chair", **given) == "y Llefarydd"
    assert words().say("actor-chair", **given) == "the Speaker"


def test_a_channel_that_reads_both_is_told_in_welsh_first():
    assert [one.language for one in tongues("both")] == ["cy", "en"]
    assert [one.language for one in tongues("cy")] == ["cy"]
    assert [one.language for one in tongues("both")] == ["cy", "en"]


def test_a_person_in_a_sentence_stays_a_person():
    said = SAY.finding(Finding(code="already-a-member", facts={"person": "U0NOBODY", "seat": "gp"}), terms())
    assert plainly(said) == ("Eisoes yn aelod o’r pwyllgor hwn: y person hwnnw.")


@pytest.mark.parametrize(("word", "said"), [("wythnos", "yr wythnos"), ("wyneb", "yr wyneb"), ("ward", "y ward")])
def test_a_word_that_begins_with_wy_begins_with_a_vowel(word, said):
    assert article(word) == said
