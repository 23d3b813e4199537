"""Answer requests that no handler should get: from an unknown workspace, on hold after a restore, or out of date."""

from __future__ import annotations

import re
from dataclasses import replace

import structlog

from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import Answer, Handler, HandlerContext, find_origin, is_from_home
from bot.handlers.core.incidents import NotRecordedError, show_after_button, show_in_form
from bot.handlers.core.interactions import MARK, Interaction, list_elements
from bot.oauth.accounts import AbsentError, WrongKeyError, is_workspace
from bot.oauth.routes import INSTALL
from bot.services.restore.holds import GateQuery, Pause, pass_gate
from bot.services.restore.lost_changes import LostQuery, is_missing, was_restored
from bot.views.bodies.restore import TITLE, render_pause, render_pause_page
from bot.views.components.blocks import LINK_BUTTONS, MENU, get_options
from bot.views.components.form import replace_blocks
from bot.views.components.message_parts import OPEN_MESSAGE
from bot.views.components.pages import page_with

_SUBJECT = re.compile(r"(?:[a-z]+:)?([0-9A-HJKMNP-TV-Z]{10})(?:\W.*)?")
"""A button's value that starts with an ID from `new_id`, perhaps after its type."""

_TITLE = "title-out-of-date"

_ID = re.compile(r"(?<![0-9A-Z])[0-9A-HJKMNP-TV-Z]{10}(?![0-9A-Z])")
_MAX_IDS = 20
_PROTECTING = frozenset({"interests.publication", "interest.withhold", "feed.stop"})
"""These show people only their own entries, and can't wait."""
_PERSONAL = frozenset(
    {
        *("help", "home.help", "language", "iaith", "notify", "notices", "setup", "web", "link"),
        *("access.own", "account.link", "address.own", "browser"),
    }
)
"""The handlers, or the families of them, that need no existing committee."""

log = structlog.get_logger(__name__)

_RECORD_ID = re.compile(r"(?<![0-9A-Za-z])[0-9A-Z]{10}(?![0-9A-Za-z])")
MAX_IDS = 3


def guard_lost_buttons(tap: Interaction, handler: Handler | None) -> Handler | None:
    """Wrap the handler of a message's button.

    Practice votes are exempt, because they are deleted when they end. So is a button that opens its own message.
    """
    match = _SUBJECT.fullmatch(tap.value)
    if handler is None or match is None or not tap.message or tap.name.startswith(("practice", OPEN_MESSAGE)):
        return handler

    async def handle(desk: HandlerContext, tap: Interaction) -> Answer:
        query = LostQuery(act=tap.act, subject=match[1])
        if tap.act.team not in desk.restored_teams:
            desk.restored_teams[tap.act.team] = await desk.read(was_restored, query)
        if desk.restored_teams[tap.act.team] and await desk.read(is_missing, query):
            await desk.send_ephemeral(tap, (await desk.words(tap)).say("restore-button-lost"))
            return None
        return await handler(desk, tap)

    return handle


def needs_no_handler(tap: Interaction) -> bool:
    """Return whether an action is only a link that Slack has opened, or a change to a field of a form."""
    fields = (block["element"] for block in tap.view.get("blocks") or () if block.get("type") == "input")
    return tap.name in LINK_BUTTONS or any(
        field.get("action_id", "").partition(MARK)[0] == tap.name for field in fields
    )


async def answer_out_of_date(desk: HandlerContext, tap: Interaction) -> Answer:
    """Say that nothing was recorded, and where to go. A form stays open, so that what was typed can be copied."""
    words = await desk.words(tap)
    if tap.act.via == "form":
        return show_in_form(tap, words.say("out-of-date-form"), words, _TITLE, recorded=False)
    await show_after_button(desk, tap, words.say("out-of-date-button"), words, _TITLE)
    return None


async def check_request(desk: HandlerContext, tap: Interaction, handler: Handler) -> tuple[Interaction, Handler]:
    """Return the request and the handler to run. Events are let through, and Home asks the gate when it is drawn."""
    if tap.event or tap.name in _PROTECTING:
        return tap, handler
    query = GateQuery(
        act=tap.act,
        ids=_ID.findall(f"{tap.value} {tap.view.get('private_metadata', '')} {tap.text}")[:_MAX_IDS],
        text=tap.text,
        channel=tap.channel,
        is_personal=tap.name in _PERSONAL or tap.name.partition(".")[0] in _PERSONAL,
    )
    passage = await pass_gate(desk.store, query)
    if (pause := passage.pause) is not None:
        return tap, lambda desk, tap: _answer(desk, tap, pause)
    return replace(tap, act=passage.act) if passage.act.paused else tap, handler


async def _answer(desk: HandlerContext, tap: Interaction, pause: Pause) -> Answer:
    words = await desk.words(tap)
    message = render_pause(pause, words)
    if tap.act.via == "command":
        return build_ephemeral(message.text, message.blocks)
    if tap.act.via == "form":
        return {"response_action": "update", "view": render_pause_page(pause, words)}
    await show_after_button(desk, tap, message.text, words, TITLE)
    return None


async def resolve_workspace(
    desk: HandlerContext, tap: Interaction, organisation: str, *, organisation_wide: bool
) -> Interaction:
    """Return the interaction with the workspace that it is about.

    On Enterprise Grid a payload can name a sister workspace, the organisation, or nothing. The record on the button or
    form then decides, or else the channel. The person's roles decide only if there is no usable workspace, or on the
    Home tab of an organisation-wide installation, which all its workspaces share.
    """
    if desk.accounts is None or not organisation:
        return tap
    named = tap.act.team or organisation
    is_home = is_from_home(tap) or tap.name == "app_home_opened"
    person = tap.act.person if not is_workspace(named) or (organisation_wide and is_home) else ""
    ids = _RECORD_ID.findall(f"{tap.value} {tap.view.get('private_metadata', '')}")[:MAX_IDS]
    teams = await desk.store.installations.find_workspaces(organisation, ids, find_origin(tap), person)
    return replace(tap, act=replace(tap.act, team=named if named in teams or not teams else teams[0]))


async def is_installed(desk: HandlerContext, team: str) -> bool:
    """Return whether Quorate has a token for the workspace, and load it. This never waits for Slack."""
    if desk.accounts is None:
        return True
    try:
        await desk.accounts.load(team)
    except AbsentError:
        return False
    except WrongKeyError:
        return True  # The vote can still be recorded. Any call to Slack reports the wrong key.
    return True


async def answer_not_installed(desk: HandlerContext, tap: Interaction) -> Answer:
    """Say whether anything was recorded and where to install Quorate, by the means that need no token.

    Raise NotRecordedError if a button stored nothing, so that Slack shows its own warning too.
    """
    log.warning("a request came from a workspace that has not installed the app", team=tap.act.team)
    words = await desk.words(tap)
    text = words.say("not-installed-recorded" if desk.recorded() else "not-installed", address=desk.site + INSTALL)
    match tap.act.via:
        case "command":
            return text
        case "form":
            return {"response_action": "update", "view": page_with(text, words, title="title-not-installed")}
        case "button":
            await desk.send_ephemeral(tap, text)
            if not desk.recorded():
                raise NotRecordedError(tap.act.team)
    return None


# Clears a page's select menu of commands after a choice.
# Slack keeps a select's choice while its block ID stays the same, and sends nothing if that choice is made again. So
# someone who cancelled a form could not reopen it.


def list_used_selects(tap: Interaction) -> list[str]:
    """Return the IDs of the blocks in a Slack modal that have a select with the chosen command."""
    if tap.act.via != "button" or tap.act.browser or tap.view.get("type") != "modal":
        return []
    return [
        block["block_id"]
        for block in tap.view.get("blocks") or ()
        for element in list_elements(block)
        if element.get("type") == "static_select" and element.get("action_id") == MENU
        if any(option["value"] == f"{tap.name}|{tap.value}" for option in get_options(element))
    ]


async def clear_used_selects(desk: HandlerContext, tap: Interaction) -> Answer:
    """Show the same modal with a new ID for the menu's block, unless the modal has changed since."""
    marks = {name: f"{name}{MARK}{tap.act.request[:12]}" for name in list_used_selects(tap)}
    view = replace_blocks(tap.view, tap.view["blocks"])
    await desk.update_unchanged_modal(replace(tap, marks={**tap.marks, **marks}), view)
    return None
