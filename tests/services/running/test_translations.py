"""A proposal in two languages: each reader has their own, both are frozen, and one language is hashed as ever."""

from dataclasses import replace

from bot.rules.terms.titles import elsewhere_of
from bot.services.briefs.explanation import VerifyQuery, verify
from bot.services.briefs.search import LogQuery, Search
from bot.services.checks.fields import FieldErrors
from bot.services.decisions.opening import text_digest
from bot.text import words
from bot.views.decisions.log import register as drawn_register
from bot.views.messages import render
from tests.support.services.shown import list_log_lines
from tests.support.services.world import CHANNEL, PEOPLE

WELSH = {
    "elsewhere": "cy",
    "title_there": "Clinig clwyfau yn y ganolfan",
    "text_there": "Ein bod yn ariannu clinig clwyfau yn y ganolfan am flwyddyn.",
}


async def test_each_reader_has_the_proposal_in_their_own_language_and_it_is_frozen_in_both(either):
    decision = await either.opened(**WELSH)
    kept = await either.look(lambda tx: tx.decision(decision))
    assert (kept.title, elsewhere_of(kept.title)) == ("Wound clinic at the hub", {"cy": WELSH["title_there"]})
    brief = await either.brief(decision)
    english, welsh = (render("card", brief, {}, (words(one),)).text for one in ("en", "cy"))
    assert "Wound clinic at the hub" in english
    assert "Clinig" not in english
    assert "Clinig clwyfau yn y ganolfan" in welsh
    assert "Ein bod yn ariannu" in welsh
    assert "Wound" not in welsh
    both = str(render("card", brief, {}, (words("cy"), words("en"))).blocks)
    assert both.index("Ein bod yn ariannu") < both.index("That we fund a wound clinic")
    lines = await either.ask(list_log_lines, LogQuery, PEOPLE["gp"], channel=CHANNEL)
    assert "Clinig clwyfau" in drawn_register(lines, words("cy")).text
    found = await either.ask(
        list_log_lines, LogQuery, PEOPLE["gp"], channel=CHANNEL, search=Search(words="ariannu clinig")
    )
    assert [line.decision.id for line in found] == [decision]
    one_language = replace(kept, title="Wound clinic at the hub", text="".join(kept.text))
    assert kept.text_sha == text_digest(kept) != text_digest(one_language)
    report = await either.ask(verify, VerifyQuery)
    assert report.problems == ()


async def test_without_a_translation_the_words_are_hashed_as_in_every_released_version(world):
    decision = await world.opened()
    kept = await world.look(lambda tx: tx.decision(decision))
    assert kept.text_sha == "6ab55eecad253dbaedf60ed0d6f85ee4a891844da7ec9e413052400382747531"


async def test_the_same_words_translated_otherwise_leave_an_earlier_decision_as_it_was(world):
    first = await world.opened(**WELSH)
    second = await world.opened(**{**WELSH, "title_there": "Clinig newydd"}, if_asked="different")
    third = await world.opened(if_asked="different")
    for decision, title in ((first, WELSH["title_there"]), (second, "Clinig newydd"), (third, None)):
        kept = await world.look(lambda tx, one=decision: tx.decision(one))
        assert elsewhere_of(kept.title).get("cy") == title
        assert kept.text_sha == text_digest(kept)


async def test_a_sum_that_stands_in_one_language_alone_is_refused_at_its_field(world):
    text = "That we fund a clinic for £12,500."
    answer = await world.open(text=text, **{**WELSH, "text_there": "Ein bod yn ariannu clinig am £1,250."})
    assert isinstance(answer, FieldErrors)
    assert answer.errors["text_cy"].code == "sum-not-in-both"
    assert answer.errors["text_cy"].facts == {"named": "£1,250"}
    await world.opened(text=text, **{**WELSH, "text_there": "Ein bod yn ariannu clinig am £12,500."})
