"""Old positional calls of the Slack simulator's records, which gained a `files` field in the middle."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from bot.compat.calls import old_constructor_of
from bot.slack_simulator.stage import Stage as CurrentStage
from bot.slack_simulator.workspace.ledger import Entry as CurrentEntry
from bot.slack_simulator.workspace.state import Message as CurrentMessage


def _is_plain(value: object) -> bool:
    return isinstance(value, bool | str | None)


def _holds_times(value: object) -> bool:
    return isinstance(value, dict) and any(isinstance(time, int | float) for time in value.values())


def _without_files(
    current: type, index: int, make_empty: Callable[[], object], is_next_field: Callable[[object], bool] = _is_plain
) -> Any:
    """Wrap a record class so that it accepts old positional calls, which lack the `files` argument at `index`.

    A call is old if the argument at that position can only be the field after `files`.
    """

    def is_old(*args: object, **_kwargs: object) -> bool:
        return len(args) > index and is_next_field(args[index])

    def construct(*args: Any, **kwargs: Any) -> Any:
        return current(*args[:index], make_empty(), *args[index:], **kwargs)

    return old_constructor_of(current, when=is_old)(construct)


Entry = _without_files(CurrentEntry, 14, tuple)
Message = _without_files(CurrentMessage, 5, list)
Stage = _without_files(CurrentStage, 9, dict, _holds_times)
