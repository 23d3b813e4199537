"""Minutes that were approved under 0.1 are reconstructed in the same words, whichever release does the upgrade.

The first layout shares messages and functions with the screens. If one of these tests fails, don't edit the kept files:
give the screen a message or function of its own.

- `0025.txt` and `0062.txt` are what f93654ed stored for every closed meeting of those databases.
- `en.ftl` and `cy.ftl` are f93654ed's messages that the layout can use, including those for rarer business, such as a
  dispute or a veto. They were found by following the calls from `first_minutes.minutes`.
"""

from datetime import timedelta
from pathlib import Path

import pytest
from fluent.syntax import FluentParser
from fluent.syntax.ast import Message, Term

from bot.text.catalogue import source
from tests.released.first_minutes.sample import UPGRADED_AT, reconstruct_minutes

HERE = Path(__file__).parent


@pytest.mark.parametrize(("release", "days_later"), [("0025", 0), ("0062", 0), ("0062", 1000)])
async def test_minutes_are_reconstructed_as_the_release_did_it(release, days_later, tmp_path):
    lines = await reconstruct_minutes(release, tmp_path, now=UPGRADED_AT + timedelta(days=days_later))
    assert lines == (HERE / f"{release}.txt").read_text("utf-8").splitlines()


def parse_patterns(text):
    """Return the pattern of each message and attribute, without comments or layout."""
    patterns = {}
    for entry in FluentParser(with_spans=False).parse(text).body:
        if isinstance(entry, Message | Term):
            name = f"-{entry.id.name}" if isinstance(entry, Term) else entry.id.name
            patterns[name] = entry.value and entry.value.to_json()
            patterns |= {f"{name}.{attribute.id.name}": attribute.value.to_json() for attribute in entry.attributes}
    return patterns


@pytest.mark.parametrize("language", ["en", "cy"])
def test_no_message_of_the_first_layout_is_reworded(language):
    kept, current = parse_patterns((HERE / f"{language}.ftl").read_text("utf-8")), parse_patterns(source(language))
    assert {"paper-result", "result-in-dispute", "vetoed-by"} <= kept.keys()
    assert [name for name, pattern in kept.items() if current.get(name) != pattern] == []
