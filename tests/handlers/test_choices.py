"""A field that offers other choices is another field to Slack, and the same one to whoever reads the form."""

from bot.handlers.core.context import restore_slack_ids
from bot.handlers.core.interactions import Interaction, add_suffixes, strip_suffixes
from storage.facts import Act


def form(**fields):
    """A form with a select for each name."""
    return {
        "type": "modal",
        "blocks": [
            {
                "type": "input",
                "block_id": name,
                "element": {"type": "static_select", "options": [{"value": value} for value in values]},
            }
            for name, values in fields.items()
        ],
    }


def ids(view):
    return [block["block_id"] for block in view["blocks"]]


def test_only_what_offers_other_choices_gets_another_id():
    after = add_suffixes(form(kind="ab", body="xy", new="p"), form(kind="a", body="xy"), {})
    kind, body, new = ids(after)
    assert kind.startswith("kind~")
    assert (body, new) == ("body", "new")


def test_it_keeps_that_id_while_it_offers_the_same():
    first = add_suffixes(form(kind="ab"), form(kind="a"), {})
    seen, marks = strip_suffixes(first)
    assert ids(seen) == ["kind"]
    assert ids(add_suffixes(form(kind="ab"), seen, marks)) == ids(first)
    assert ids(add_suffixes(form(kind="a"), seen, marks)) != ids(first)


def test_what_was_entered_and_what_is_wrong_with_it_go_by_the_plain_name():
    shown = add_suffixes(form(kind="ab"), form(kind="a"), {})
    (known,) = ids(shown)
    state = {"values": {known: {"entry": {"selected_option": {"value": "b"}}}}}
    view, marks = strip_suffixes({**shown, "state": state})
    tap = Interaction(act=Act(team="T", person="U"), name="x", view=view, marks=marks)
    assert tap.entered("kind") == "b"
    answer = restore_slack_ids(tap, {"response_action": "errors", "errors": {"kind": "No.", "other": "No."}})
    assert answer["errors"] == {known: "No.", "other": "No."}
