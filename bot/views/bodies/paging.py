"""Split a long set-up step into pages. Each page is saved in the draft, and the open form says which page it is."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, TypeVar

from bot.views.components.form import MAX_FIELDS

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

T = TypeVar("T")


@dataclass(frozen=True, slots=True, kw_only=True)
class Page:
    number: int = 1
    count: int = 1
    is_short: bool = True
    """Whether the fields that are rarely needed are hidden."""
    later: bool = False
    """Whether required details may be left blank for now."""

    @property
    def block_id(self) -> str:
        return f"page {self.number} {self.count} {self.is_short:d} {self.later:d}"


FIRST_PAGE = Page()


def read_page(view: Mapping[str, Any]) -> Page:
    """Return the page that an open form shows. A form without the marker is its step's only page."""
    for block in view.get("blocks") or ():
        match str(block.get("block_id")).split():
            case ["page", number, count, is_short, later]:
                return Page(number=int(number), count=int(count), is_short=is_short == "1", later=later == "1")
    return FIRST_PAGE


def paginate(*groups: Sequence[T]) -> list[Sequence[T]]:
    """Return one page if everything fits. Otherwise each group starts a new page."""
    if sum(map(len, groups)) <= MAX_FIELDS:
        return [[field for group in groups for field in group]]
    return [group[start : start + MAX_FIELDS] for group in groups for start in range(0, len(group), MAX_FIELDS)]
