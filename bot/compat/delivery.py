"""The first release's positional call of `Delivery`, in which `carried` came after eight private fields."""

from __future__ import annotations

from typing import Any

from bot.compat.calls import old_constructor_of
from bot.delivery import outbox

_SHARED_FIELDS = 5
_CARRIED_INDEX = 13


def _is_old(*args: object, **_kwargs: object) -> bool:
    return len(args) > _SHARED_FIELDS and isinstance(args[_SHARED_FIELDS], list)


@old_constructor_of(outbox.Delivery, when=_is_old)
def Delivery(*args: Any, **kwargs: Any) -> outbox.Delivery:
    """Give the private fields their defaults."""
    if len(args) > _CARRIED_INDEX:
        kwargs["carried"] = args[_CARRIED_INDEX]
    return outbox.Delivery(*args[:_SHARED_FIELDS], **kwargs)
