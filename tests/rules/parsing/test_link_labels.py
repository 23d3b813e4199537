"""The parts of a link that are shown to a reader."""

import pytest

from bot.rules.parsing.text import get_host, strip_credentials


@pytest.mark.parametrize(
    ("link", "label", "host"),
    [
        ("https://user:p@ss@example.org:8443/a", "https://example.org:8443/a", "example.org:8443"),
        ("https://example.org/@mair", "https://example.org/@mair", "example.org"),
        ("https://example.org?to=a@b", "https://example.org?to=a@b", "example.org"),
        ("https://example[/a", "https://example[/a", "example["),
        ("Room 2", "Room 2", ""),
    ],
)
def test_the_label_and_host_leave_out_credentials(link, label, host):
    assert strip_credentials(link) == label
    assert get_host(link) == host
