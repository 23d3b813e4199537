"""Keep stored people in step with their Slack profiles, and read a field in which a person can be typed in."""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Mapping
from functools import partial
from typing import Any

import aiohttp
import structlog
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.core.answers import rehearse
from bot.handlers.core.context import Answer, HandlerContext, get_error_code
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.private_answers import is_outside_id
from bot.oauth.accounts import AbsentError
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.addresses import email_typed
from bot.services.bodies.languages import Language
from bot.services.bodies.profiles import (
    ForNewPerson,
    NewPersonRefusedError,
    PersonQuery,
    RememberPerson,
    is_known,
    remember_person,
    run_for_new_person,
)
from bot.services.checks.fields import FieldErrors
from bot.services.participants.contacts import parse_invitee
from bot.text import Words, own
from bot.views.components.fields import EMAIL, swap_fields
from storage.database.failures import NotStoredError
from storage.facts import Act, Person, PersonKind
from storage.transaction import Transaction

log = structlog.get_logger(__name__)

ENGLISH, WELSH = Language.ENGLISH.value, Language.WELSH.value
SLACKBOT = "USLACKBOT"
"""Slackbot's user ID in every workspace. Slack does not mark it as a bot."""
LOOK_UP_SECONDS = 1.0
PAGE = 200
PAGE_PAUSE = 3.0
"""Seconds between pages. Slack allows about 20 requests a minute."""
RETRY_SECONDS = 60.0
TEMPORARY = frozenset(
    {"", "fatal_error", "internal_error", "invalid_cursor", "ratelimited", "request_timeout", "service_unavailable"}
)
"""Slack's error codes after which listing goes on. An error page from a proxy has no code."""


def read_person(team: str, profile: Mapping[str, Any]) -> Person:
    """Build a `Person` from the user object in a `users.info` response, `team_join` or `user_change`.

    Slack's locale is only a first guess at the language: a choice made in Quorate overrides it. If the profile has no
    time zone, `zone` is empty and each committee's own zone is used.
    """
    kind = PersonKind.MEMBER
    if profile.get("deleted"):
        kind = PersonKind.DEACTIVATED
    elif profile.get("is_bot") or profile["id"] == SLACKBOT:
        kind = PersonKind.BOT
    elif profile.get("is_stranger") or not _is_in_workspace(team, profile):
        kind = PersonKind.STRANGER
    elif profile.get("is_restricted") or profile.get("is_ultra_restricted"):
        kind = PersonKind.GUEST
    # A deactivated account has its real name only in the nested profile.
    real_name = profile.get("real_name") or (profile.get("profile") or {}).get("real_name")
    name = real_name or profile.get("name") or profile["id"]
    zone = profile.get("tz") or ""
    language = WELSH if str(profile.get("locale") or "").startswith(WELSH) else ENGLISH
    return Person(team=team, id=str(profile["id"]), name=str(name), zone=str(zone), kind=kind, language=language)


def _is_in_workspace(team: str, profile: Mapping[str, Any]) -> bool:
    """Return whether the user belongs to the workspace. On Enterprise Grid, `team_id` names only one of theirs."""
    workspaces = (profile.get("enterprise_user") or {}).get("teams") or ()
    return profile.get("team_id", team) == team or team in workspaces


async def fetch_person_if_unknown(context: HandlerContext, interaction: Interaction, person: str) -> None:
    """Fetch and store a person's Slack profile if they are not known yet. Call this before giving them a role.

    If Slack fails or times out, the person stays unknown and the service refuses the action as usual.
    """
    if (
        not person
        or is_outside_id(person)
        or await context.read(is_known, PersonQuery(act=interaction.act, person=person))
    ):
        return

    async def look_up() -> None:
        response = await context.client.users_info(user=person, include_locale=True)
        await _store_profile(context, interaction.act.team, response["user"])

    try:
        await context.call_with_deadline(look_up(), LOOK_UP_SECONDS)
    except (SlackClientError, aiohttp.ClientError, TimeoutError) as error:
        log.warning("person not looked up", trouble=type(error).__name__)


async def fetch_people_if_unknown(context: HandlerContext, interaction: Interaction, people: Iterable[str]) -> None:
    """Do `fetch_person_if_unknown` for everyone chosen in a form, at the same time."""
    await asyncio.gather(
        *(fetch_person_if_unknown(context, interaction, person) for person in set(people) if not parse_invitee(person))
    )


async def fetch_all_people(context: HandlerContext, team: str) -> None:
    """Fetch and store everyone in the workspace, page by page, retrying failed pages. Runs in the background.

    With many workspaces, an error that no retry will soon fix is raised, so that the others do not wait for this one.
    """
    cursor = ""
    while True:
        try:
            page = await context.client.users_list(limit=PAGE, cursor=cursor, include_locale=True)
            await asyncio.gather(*(_store_profile(context, team, profile) for profile in page.get("members") or ()))
        except (SlackClientError, aiohttp.ClientError, TimeoutError, NotStoredError) as error:
            if context.accounts is not None and _is_lasting(error):
                raise
            log.warning("people not listed", trouble=type(error).__name__)
            if isinstance(error, SlackApiError) and get_error_code(error) == "invalid_cursor":
                cursor = ""  # An expired cursor never works again, so start from the first page.
            await asyncio.sleep(_get_retry_delay(error))
            continue
        cursor = str((page.get("response_metadata") or {}).get("next_cursor") or "")
        if not cursor:
            return
        await asyncio.sleep(PAGE_PAUSE)


def _is_lasting(error: Exception) -> bool:
    if isinstance(error, SlackApiError):
        return get_error_code(error) not in TEMPORARY
    return isinstance(error, AbsentError)


def _get_retry_delay(error: Exception) -> float:
    """Return the seconds to wait: Slack's `Retry-After` if it sent one, or else a minute."""
    retry_after = error.response.headers.get("Retry-After", "") if isinstance(error, SlackApiError) else ""
    return float(retry_after) if str(retry_after).isdecimal() else RETRY_SECONDS


async def _store_profile(context: HandlerContext, team: str, profile: Mapping[str, Any]) -> None:
    act = Act(team=team, person="", request="", via="directory")
    await _remember(context, RememberPerson(act=act, person=read_person(team, profile)))


async def _remember(context: HandlerContext, command: RememberPerson) -> None:
    remembered = await context.run(remember_person, command)
    context.forget_profile(command.act.team, remembered.person)


async def on_user_change(context: HandlerContext, interaction: Interaction) -> Answer:
    person = read_person(interaction.act.team, interaction.event["user"])
    await _remember(context, RememberPerson(act=interaction.act, person=person))
    return None


def read_typed_person[R](
    interaction: Interaction, field: str, service: Callable[[Transaction, Any], R], command: Any
) -> ForNewPerson[R] | None:
    """Return the command for a person who was typed in, or None if the form has a picker or was left blank."""
    name, email = interaction.entered(field), interaction.entered(field + EMAIL)
    if field + EMAIL not in interaction.all_entered or not (name or email):
        return None
    return ForNewPerson(act=command.act, field=field, name=name, email=email, service=service, command=command)


def describe_typed_address(interaction: Interaction, words: Words, field: str = "person") -> str:
    """Repeat the address that was typed, so that a mistake is seen. Return "" if the person was chosen from a list."""
    email = email_typed(interaction.entered(field + EMAIL))
    name = own(interaction.entered(field), 100)
    return words.say("appoint-emailed", name=name, email=own(email.lower(), 254)) if email else ""


async def run_for_person[R](
    context: HandlerContext,
    interaction: Interaction,
    service: Callable[[Transaction, Any], R],
    command: Any,
    field: str = "person",
    *,
    is_rehearsal: bool = False,
) -> R | FieldErrors | Refusal:
    """Run a service whose command's `person` comes from this field."""
    typed = read_typed_person(interaction, field, service, command)
    run: Callable[..., Awaitable[R]] = partial(rehearse, context) if is_rehearsal else context.run
    if typed is None:
        await fetch_person_if_unknown(context, interaction, interaction.entered(field))
        return await run(service, command)
    try:
        return await run(run_for_new_person, typed)
    except NewPersonRefusedError as error:
        return error.result


async def on_swap(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.update_modal(
        interaction, swap_fields(interaction.view, await context.words(interaction), interaction.value)
    )
    return None


EVENTS = {"team_join": on_user_change, "user_change": on_user_change}
ACTIONS = {"person.swap": on_swap}
