"""Exported tables and file names are those of the releases."""

from __future__ import annotations

from tests.released.outputs.commands import record_files
from tests.released.outputs.samples import read_samples
from tests.released.outputs.vocabulary import record_vocabulary


def test_every_heading_value_and_file_name_is_that_of_0_2_0(briefs):
    assert record_vocabulary(briefs) == read_samples("0.2.0", "vocabulary")


def test_commands_write_the_files_of_0_2_0(database, tmp_path):
    assert record_files(tmp_path, database) == read_samples("0.2.0", "files")
