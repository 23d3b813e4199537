"""Read the choices for "Who must not read this?", and a form's answer to it."""

from collections.abc import Callable
from functools import partial

from bot.handlers.core.context import Answer, Handler, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.meeting_answers import open_meeting_modal
from bot.services.participants.kept_out import (
    KEPT_FROM,
    KeptOutChange,
    KeptOutChoices,
    KeptOutQuery,
    read_kept_out_choices,
)
from bot.views.components.blocks import Block


async def offer_kept_out(context: HandlerContext, interaction: Interaction, about: str) -> KeptOutChoices:
    """`about` is as in `KeptOutQuery`."""
    return await context.read(read_kept_out_choices, KeptOutQuery(act=interaction.act, about=about))


def read_kept_from(interaction: Interaction) -> tuple[str, ...]:
    return tuple(filter(None, interaction.entered(KEPT_FROM).split(",")))


def read_kept_out_change(interaction: Interaction, *, is_refilled: bool = False) -> KeptOutChange:
    """Someone is removed only if the form showed them as chosen, and they no longer are.

    A form that `is_refilled` with its own answers no longer shows that, so anyone who is not chosen is removed.
    """
    chosen = read_kept_from(interaction)
    shown = _list_options(interaction, "options" if is_refilled else "initial_options")
    return KeptOutChange(added=chosen, removed=tuple(person for person in shown if person not in chosen))


def list_newly_ticked(interaction: Interaction) -> list[str]:
    preset = _list_options(interaction, "initial_options")
    return [person for person in read_kept_from(interaction) if person not in preset]


def _list_options(interaction: Interaction, key: str) -> list[str]:
    fields = (block["element"] for block in interaction.view["blocks"] if block.get("block_id") == KEPT_FROM)
    return [option["value"] for field in fields for option in field.get(key, ())]


def make_kept_out_handler(draw: Callable[..., Block], to: str) -> Handler:
    """Like `make_meeting_handler`, for a form that adds business. `draw` also takes the choices as `kept_out`."""

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        kept_out = await offer_kept_out(context, interaction, interaction.value)
        await open_meeting_modal(context, interaction, partial(draw, kept_out=kept_out), to)
        return None

    return handle
