"""Every Python example in the manual compiles."""

import pytest

from tests.support.docs.pages import PAGES, ROOT, blocks, found, no

EXAMPLES = [block for page in PAGES for block in blocks(page, "python")]


@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: f"{example.page.name}:{example.line}")
def test_the_example_compiles(example):
    source = "\n" * (example.line - 1) + example.said  # So that an error gives the page's line number.
    compile(source, str(example.page.relative_to(ROOT)), "exec", dont_inherit=True)


def test_no_example_escapes_the_check():
    """`blocks` misses a fence that is indented, reflowed onto one line or labelled `py`."""
    assert EXAMPLES
    missed = [fence for page in PAGES for fence in found(r"(```\s*py.*)", page)]
    missed += [block for page in PAGES for block in blocks(page, "py")]
    no(missed, "Put each fence on a line of its own, without indentation, and label Python as `python`:")
