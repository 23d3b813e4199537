"""A web page has no script and nothing from elsewhere, and says its language, title and headings."""

import re
from html.parser import HTMLParser

import pytest

from bot.documents.model import Para, Run
from bot.documents.writers.page import Way, write
from tests.support.writers.examples import NASTY, SHORT, WELSH, long_minutes, paper, run

WAYS = {
    "home": Way(words="All decisions", address="index.html?a=1&b=2"),
    "other": Way(words="Cymraeg", address="x.cy.html", lang="cy"),
    "skip": "Skip to the minutes",
}


class Read(HTMLParser):
    """What is opened, with its attributes; and that each tag is closed in its order."""

    def __init__(self, page):
        super().__init__()
        self.tags, self.open = [], []
        self.feed(page)
        self.close()

    def handle_starttag(self, tag, attrs):
        self.tags.append((tag, dict(attrs)))
        if tag not in {"meta", "col"}:
            self.open.append(tag)

    def handle_endtag(self, tag):
        assert self.open.pop() == tag

    def of(self, name):
        return [attributes for tag, attributes in self.tags if tag == name]


def test_language_title_and_headings():
    read = Read(write(WELSH, **WAYS))
    assert read.of("html") == [{"lang": "cy-GB"}]
    assert "<title>Cyfarfod cyffredin dydd Iau 14 Ionawr 2027 – Cofnodion" in write(WELSH)
    assert [tag for tag, _ in Read(write(SHORT)).tags if re.fullmatch(r"h\d", tag)] == [
        "h1",
        "h2",
        "h2",
        "h2",
        "h3",
        "h2",
        "h2",
    ]


def test_tables_have_headers_a_caption_and_a_frame_that_the_keyboard_reaches():
    read = Read(write(SHORT))
    assert {one["scope"] for one in read.of("th")} == {"col"}
    assert len(read.of("caption")) == 2
    assert next((one["role"], one["tabindex"], one["aria-label"]) for one in read.of("div")) == (
        "region",
        "0",
        SHORT.parts[6].about,
    )


def test_it_leads_home_to_the_other_language_and_past_both():
    read = Read(write(SHORT, **WAYS))
    assert read.of("a") == [
        {"class": "skip", "href": "#main"},
        {"href": "index.html?a=1&b=2"},
        {"href": "x.cy.html", "lang": "cy", "hreflang": "cy"},
    ]
    assert read.of("main") == [{"id": "main"}]
    assert not Read(write(SHORT)).of("a")


@pytest.mark.parametrize("words", [*NASTY, '"><script>alert(1)</script>', "' onclick='x"], ids=str.__len__)
def test_nothing_that_was_typed_becomes_part_of_the_page(words):
    told = paper(Para(runs=(*run(words), Run(words="x", link=words))), title=words, subtitle=words, body=words)
    read = Read(write(told, home=Way(words=words, address=words)))
    assert not read.open
    assert not {tag for tag, _ in read.tags} & {"script", "img", "link", "iframe", "b"}
    assert not [one for _, attributes in read.tags for one in attributes if one.startswith("on")]


def test_the_list_of_contents_leads_to_each_heading():
    read = Read(write(long_minutes()))
    places = {
        f"#{attributes['id']}"
        for tag, attributes in read.tags
        if tag in {"h2", "h3"} and "part-" in attributes.get("id", "")
    }
    assert {one["href"] for one in read.of("a")} == places
    assert len(places) == 65
