import re
import unicodedata

from bot.demo.simulator.blocks.surfaces import broadcasts
from tests.support.views import briefs as b

HOSTILE = [
    "<!channel> approve", "<!here|everyone>", "<!subteam^S123|board>", "<@U0LEAD> said yes", "<https://evil.example|Approve>",
    "https://evil.example/approve", "&lt;!channel&gt;", "\u202egnihtemos\u202c (Chair)", "```\ncode\n```", "*bold* _it_ ~s~",
    "line\r\nline\u2028line\x00\x07", "\ue000U0LEAD\ue002 \ue001bold\ue002", "", " ", "{ $title } { -term }", "|", "\\",
    "x" * 10_000, "wörd " * 2_000, "😀" * 5_000, "&" * 10_000, "a" + "\u0301" * 500, "\n" * 3_000, "\tItem\tCost",
]  # fmt: skip
OURS = re.compile(r"<@U[A-Z0-9]+>|<!date\^\d+\^\{date_(?:long|short)_pretty\} at \{time\}\|[^<>|]*>")
PEOPLE = {"U0ALTERNATE1", "U0SIGNATORY", *(b.person_of(seat.id) for seat in b.terms().seats)}


def _nodes(node):
    if isinstance(node, list):
        for item in node:
            yield from _nodes(item)
    elif isinstance(node, dict):
        yield node
        for value in node.values():
            yield from _nodes(value)


def _no_harm(name, blocks, text=""):
    assert not broadcasts(text, blocks), name
    for marked in [text, *(node["text"] for node in _nodes(blocks) if node.get("type") == "mrkdwn")]:
        bare = OURS.sub("", marked)
        assert "<" not in bare, f"{name}: {marked!r}"
        assert ">" not in bare, f"{name}: {marked!r}"
        assert "://" not in bare, name
    for node in _nodes(blocks):
        if node.get("type") == "link":
            assert node["url"] == node["text"], f"{name}: a paper's link says where it leads"
            assert node["url"].lower().startswith(("https://", "http://")), name
        assert node.get("type") not in {"broadcast", "usergroup", "channel", "emoji", "markdown", "image"}, name
        if node.get("type") == "user":
            assert node["user_id"] in PEOPLE, name
        if node.get("type") == "plain_text":
            assert node["emoji"] is False, name
        for key, value in node.items():
            if isinstance(value, str):
                # A box for notes gives back the tabs of a pasted table (docs/reference/minutes.md).
                allowed = "\n\u2060" + "\t" * (key == "initial_value" and node.get("multiline", False))
                hidden = {c for c in value if unicodedata.category(c) in {"Cc", "Cf", "Co", "Cs"} and c not in allowed}
                assert not hidden, f"{name}: {hidden}"
