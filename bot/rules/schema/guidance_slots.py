"""Guidance and principles that the terms name."""

from __future__ import annotations

from typing import Annotated

from pydantic import Field

from bot.rules.schema.basics import Slot, Words


class GuidanceForm(Slot):
    """What members are to abide by besides the clauses. Without `points` the body enters where it can be read.

    `consulted`: whoever puts a matter that falls under it can say who was consulted.
    """

    title: Words
    clause: Annotated[str, Field(max_length=20)] = ""
    points: Annotated[tuple[Words, ...], Field(max_length=30)] = ()
    consulted: bool = False
