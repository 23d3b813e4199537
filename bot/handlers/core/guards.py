"""Answer requests that no handler should get: from an unknown workspace, on hold after a restore, or out of date.

Slack keeps a select's choice, so a menu in a modal is also cleared here after it is used.
"""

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


def guard_lost_buttons(interaction: Interaction, handler: Handler | None) -> Handler | None:
    """Wrap the handler of a message's button.

    Practice votes are exempt, because they are deleted when they end. So is a button that opens its own message.
    """
    match = _SUBJECT.fullmatch(interaction.value)
    if (
        handler is None
        or match is None
        or not interaction.message
        or interaction.name.startswith(("practice", OPEN_MESSAGE))
    ):
        return handler

    async def handle(context: HandlerContext, interaction: Interaction) -> Answer:
        query = LostQuery(act=interaction.act, subject=match[1])
        if interaction.act.team not in context.restored_teams:
            context.restored_teams[interaction.act.team] = await context.read(was_restored, query)
        if context.restored_teams[interaction.act.team] and await context.read(is_missing, query):
            await context.send_ephemeral(interaction, (await context.words(interaction)).say("restore-button-lost"))
            return None
        return await handler(context, interaction)

    return handle


def needs_no_handler(interaction: Interaction) -> bool:
    """Return whether an action is only a link that Slack has opened, or a change to a field of a form."""
    fields = (block["element"] for block in interaction.view.get("blocks") or () if block.get("type") == "input")
    return interaction.name in LINK_BUTTONS or any(
        field.get("action_id", "").partition(MARK)[0] == interaction.name for field in fields
    )


async def answer_out_of_date(context: HandlerContext, interaction: Interaction) -> Answer:
    """Say that nothing was recorded, and where to go. A form stays open, so that what was typed can be copied."""
    words = await context.words(interaction)
    if interaction.act.via == "form":
        return show_in_form(interaction, words.say("out-of-date-form"), words, _TITLE, recorded=False)
    await show_after_button(context, interaction, words.say("out-of-date-button"), words, _TITLE)
    return None


async def check_request(
    context: HandlerContext, interaction: Interaction, handler: Handler
) -> tuple[Interaction, Handler]:
    """Return the request and the handler to run. Events are let through, and Home asks the gate when it is drawn."""
    if interaction.event or interaction.name in _PROTECTING:
        return interaction, handler
    query = GateQuery(
        act=interaction.act,
        ids=_ID.findall(f"{interaction.value} {interaction.view.get('private_metadata', '')} {interaction.text}")[
            :_MAX_IDS
        ],
        text=interaction.text,
        channel=interaction.channel,
        is_personal=interaction.name in _PERSONAL or interaction.name.partition(".")[0] in _PERSONAL,
    )
    passage = await pass_gate(context.store, query)
    if (pause := passage.pause) is not None:
        return interaction, lambda context, interaction: _answer(context, interaction, pause)
    return replace(interaction, act=passage.act) if passage.act.paused else interaction, handler


async def _answer(context: HandlerContext, interaction: Interaction, pause: Pause) -> Answer:
    words = await context.words(interaction)
    message = render_pause(pause, words)
    if interaction.act.via == "command":
        return build_ephemeral(message.text, message.blocks)
    if interaction.act.via == "form":
        return {"response_action": "update", "view": render_pause_page(pause, words)}
    await show_after_button(context, interaction, message.text, words, TITLE)
    return None


async def resolve_workspace(
    context: HandlerContext, interaction: Interaction, organisation: str, *, organisation_wide: bool
) -> Interaction:
    """Return the interaction with the workspace that it is about.

    On Enterprise Grid a payload can name a sister workspace, the organisation, or nothing. The record on the button or
    form then decides, or else the channel. The person's roles decide only if there is no usable workspace, or on the
    Home tab of an organisation-wide installation, which all its workspaces share.
    """
    if context.accounts is None or not organisation:
        return interaction
    named = interaction.act.team or organisation
    is_home = is_from_home(interaction) or interaction.name == "app_home_opened"
    person = interaction.act.person if not is_workspace(named) or (organisation_wide and is_home) else ""
    ids = _RECORD_ID.findall(f"{interaction.value} {interaction.view.get('private_metadata', '')}")[:MAX_IDS]
    teams = await context.store.installations.find_workspaces(organisation, ids, find_origin(interaction), person)
    return replace(interaction, act=replace(interaction.act, team=named if named in teams or not teams else teams[0]))


async def is_installed(context: HandlerContext, team: str) -> bool:
    """Return whether Quorate has a token for the workspace, and load it. This never waits for Slack."""
    if context.accounts is None:
        return True
    try:
        await context.accounts.load(team)
    except AbsentError:
        return False
    except WrongKeyError:
        return True  # The vote can still be recorded. Any call to Slack reports the wrong key.
    return True


async def answer_not_installed(context: HandlerContext, interaction: Interaction) -> Answer:
    """Say whether anything was recorded and where to install Quorate, by the means that need no token.

    Raise NotRecordedError if a button stored nothing, so that Slack shows its own warning too.
    """
    log.warning("a request came from a workspace that has not installed the app", team=interaction.act.team)
    words = await context.words(interaction)
    text = words.say(
        "not-installed-recorded" if context.recorded() else "not-installed", address=context.site + INSTALL
    )
    match interaction.act.via:
        case "command":
            return text
        case "form":
            return {"response_action": "update", "view": page_with(text, words, title="title-not-installed")}
        case "button":
            await context.send_ephemeral(interaction, text)
            if not context.recorded():
                raise NotRecordedError(interaction.act.team)
    return None


# Clears a page's select menu of commands after a choice.
# Slack keeps a select's choice while its block ID stays the same, and sends nothing if that choice is made again. So
# someone who cancelled a form could not reopen it.


def list_used_selects(interaction: Interaction) -> list[str]:
    """Return the IDs of the blocks in a Slack modal that have a select with the chosen command."""
    if interaction.act.via != "button" or interaction.act.browser or interaction.view.get("type") != "modal":
        return []
    return [
        block["block_id"]
        for block in interaction.view.get("blocks") or ()
        for element in list_elements(block)
        if element.get("type") == "static_select" and element.get("action_id") == MENU
        if any(option["value"] == f"{interaction.name}|{interaction.value}" for option in get_options(element))
    ]


async def clear_used_selects(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show the same modal with a new ID for the menu's block, unless the modal has changed since."""
    marks = {name: f"{name}{MARK}{interaction.act.request[:12]}" for name in list_used_selects(interaction)}
    view = replace_blocks(interaction.view, interaction.view["blocks"])
    await context.update_unchanged_modal(replace(interaction, marks={**interaction.marks, **marks}), view)
    return None
