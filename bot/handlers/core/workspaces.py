"""Decides which workspace a request belongs to, and answers requests from a workspace that has no token."""

from __future__ import annotations

import re
from dataclasses import replace

import structlog

from bot.handlers.core.context import Answer, HandlerContext, find_origin, is_from_home
from bot.handlers.core.incidents import NotRecordedError
from bot.handlers.core.interactions import Interaction
from bot.oauth.accounts import AbsentError, is_workspace
from bot.oauth.routes import INSTALL
from bot.oauth.vault import WrongKeyError
from bot.views.components.incidents import page_with

log = structlog.get_logger(__name__)

_RECORD_ID = re.compile(r"(?<![0-9A-Za-z])[0-9A-Z]{10}(?![0-9A-Za-z])")
MAX_IDS = 3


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
