"""Exported tables and file names are those of the last release."""

import re

import pytest

from bot.text import catalogue, words
from tests.released.outputs.commands import record_files
from tests.released.outputs.samples import read_samples
from tests.released.outputs.vocabulary import record_vocabulary


@pytest.fixture
def reworded_screens(monkeypatch):
    """Put a word before every message and attribute of the screens' catalogue, in both languages."""
    source, caches = catalogue.source, (catalogue.catalogue, catalogue._format_constant)
    with monkeypatch.context() as patch:
        patch.setattr(catalogue, "source", lambda code: re.sub(r"(?m)^( *\.?[\w-]+ =)", r"\1 REWORDED", source(code)))
        for cache in caches:
            cache.cache_clear()
        yield
    for cache in caches:
        cache.cache_clear()


def test_every_heading_value_and_file_name_is_that_of_the_release(briefs):
    assert record_vocabulary(briefs) == read_samples("vocabulary")


def test_rewording_the_screens_changes_nothing(briefs, reworded_screens):
    assert [words(code).say("status-open") for code in ("en", "cy")] == ["REWORDED Open", "REWORDED Ar agor"]
    assert record_vocabulary(briefs) == read_samples("vocabulary")


def test_commands_write_the_files_of_the_release(database, tmp_path):
    assert record_files(tmp_path, database) == read_samples("files")
