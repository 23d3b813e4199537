"""A message's top-level text fits the 4,000 bytes that `chat.update` takes, in any script."""

import pytest

from bot.views.components.blocks import half, top_text


@pytest.mark.parametrize(("shorten", "limit"), [(lambda text: top_text([text]), 3_500), (half, 1_750)])
def test_text_is_whole_up_to_the_limit_in_bytes(shorten, limit):
    on = "ŵ" * (limit // 2)
    below, above = on[1:] + "w", on + "w"
    assert (shorten(below), shorten(on)) == (below, on)
    for text in (above, "委員会 " * limit, "😀" * limit):
        assert shorten(text).endswith("…")
        assert limit // 2 < len(shorten(text).encode()) <= limit
