"""A text search for an action ID or a form ID finds its handler."""

import ast
import inspect

from bot.handlers import ACTIONS, HANDLERS
from bot.rules.facts.record import Choice, Ruling
from bot.services.bodies.languages import ChannelLanguage, Language
from storage.facts import Notices


def list_written_ids(module, table):
    """Return the plain string keys in a module's `TABLE = {...}`, in order and with any repeats."""
    for node in ast.parse(inspect.getsource(module)).body:
        match node:
            case ast.Assign(targets=[ast.Name(id=name)], value=ast.Dict(keys=keys)) if name == table:
                return [key.value for key in keys if isinstance(key, ast.Constant)]
    return []


def test_every_id_is_written_out_once_in_the_table_that_registers_it():
    for module in HANDLERS:
        for table in ("ACTIONS", "VIEWS"):
            registered = list(getattr(module, table, {}))
            assert list_written_ids(module, table) == registered, f"write out each key of {module.__name__}.{table}"


def test_every_choice_that_has_its_own_button_has_a_handler():
    families = {
        "vote": Choice,
        "practice": Choice,
        "proxyvote": Choice,
        "conflict.rule": Ruling,
        "item.rule": Ruling,
        "notices": Notices,
        "language": Language,
        "channel.language": ChannelLanguage,
    }
    expected = {f"{prefix}.{choice.value}" for prefix, choices in families.items() for choice in choices}
    assert expected - ACTIONS.keys() == set()
