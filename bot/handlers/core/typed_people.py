"""Handle a field in which a person is either chosen from a list or typed in by name and email address."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any, TypeVar

from bot.handlers.core.check_step import rehearse
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.rules.parsing.addresses import email_typed
from bot.services.bodies.new_people import ForNewPerson, NewPersonRefusedError, run_for_new_person
from bot.text import own
from bot.views.components.person_field import EMAIL, swap_fields

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

    from bot.handlers.core.context import Answer, HandlerContext
    from bot.handlers.core.interactions import Interaction
    from bot.rules.facts.findings import Refusal
    from bot.services.common.fields import FieldErrors
    from bot.text import Words
    from storage.transaction import Transaction

R = TypeVar("R")


def read_typed_person(
    tap: Interaction, field: str, service: Callable[[Transaction, Any], R], command: Any
) -> ForNewPerson[R] | None:
    """Return the command for a person who was typed in, or None if the form has a picker or was left blank."""
    name, email = tap.entered(field), tap.entered(field + EMAIL)
    if field + EMAIL not in tap.all_entered or not (name or email):
        return None
    return ForNewPerson(act=command.act, field=field, name=name, email=email, service=service, command=command)


def describe_typed_address(tap: Interaction, words: Words, field: str = "person") -> str:
    """Repeat the address that was typed, so that a mistake is seen. Return "" if the person was chosen from a list."""
    email = email_typed(tap.entered(field + EMAIL))
    name = own(tap.entered(field), 100)
    return words.say("appoint-emailed", name=name, email=own(email.lower(), 254)) if email else ""


async def run_for_person(
    desk: HandlerContext,
    tap: Interaction,
    service: Callable[[Transaction, Any], R],
    command: Any,
    field: str = "person",
    *,
    is_rehearsal: bool = False,
) -> R | FieldErrors | Refusal:
    """Run a service whose command's `person` comes from this field."""
    typed = read_typed_person(tap, field, service, command)
    run: Callable[..., Awaitable[R]] = partial(rehearse, desk) if is_rehearsal else desk.run
    if typed is None:
        await fetch_person_if_unknown(desk, tap, tap.entered(field))
        return await run(service, command)
    try:
        return await run(run_for_new_person, typed)
    except NewPersonRefusedError as error:
        return error.result


async def on_swap(desk: HandlerContext, tap: Interaction) -> Answer:
    await desk.update_modal(tap, swap_fields(tap.view, await desk.words(tap), tap.value))
    return None


ACTIONS = {"person.swap": on_swap}
