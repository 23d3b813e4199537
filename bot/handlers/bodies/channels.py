"""Handle events in a committee's channel or workspace, such as archiving or uninstalling, and its language."""

from contextlib import suppress
from dataclasses import replace

import aiohttp
from slack_sdk.errors import SlackApiError, SlackClientError

from bot.handlers.bodies.setup import look_at
from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext, get_error_code
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.people import fetch_person_if_unknown
from bot.oauth.accounts import GONE, Accounts
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.commands import body_typed, telling
from bot.services.bodies.channels import (
    ChannelBack,
    ChannelRenamed,
    ChannelTrouble,
    MoveBody,
    channel_back,
    channel_renamed,
    channel_trouble,
    move_body,
)
from bot.services.bodies.languages import (
    ChannelLanguage,
    ChooseLanguage,
    Language,
    LanguagesQuery,
    SetChannelLanguage,
    choose_language,
    languages_of,
    set_channel_language,
)
from bot.services.briefs.setup import DraftsQuery, bodies_in_charge_of
from bot.text import Words, own
from bot.views.components import languages, pages

_PROBLEM_BY_EVENT = {
    "channel_archive": "archived",
    "group_archive": "archived",
    "channel_left": "removed",
    "group_left": "removed",
    "channel_deleted": "gone",
    "group_deleted": "gone",
    "channel_shared": "shared",
}

_LANGUAGE_BY_NAME = {
    **dict.fromkeys(("en", "english", "saesneg"), Language.ENGLISH),
    **dict.fromkeys(("cy", "cymraeg", "welsh"), Language.WELSH),
}


async def trouble(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that a channel was archived, deleted or shared, or that Quorate was removed from it."""
    await context.run(
        channel_trouble,
        ChannelTrouble(act=interaction.act, channel=interaction.channel, why=_PROBLEM_BY_EVENT[interaction.name]),
    )
    return None


async def back(context: HandlerContext, interaction: Interaction) -> Answer:
    """Record that Quorate can post in a channel again."""
    await context.run(channel_back, ChannelBack(act=interaction.act, channel=interaction.channel))
    return None


async def restored(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle a channel being unarchived. Quorate can post there only once it is a member again."""
    if (await look_at(context, interaction.channel)).trouble is None:
        return await back(context, interaction)
    await context.run(channel_trouble, ChannelTrouble(act=interaction.act, channel=interaction.channel, why="restored"))
    return None


async def renamed(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle a private channel getting a new ID, which happens when it is shared.

    The event for the sharing may have arrived first, so check here whether the channel is shared.
    """
    before, after = (str(interaction.event[f"{which}_channel_id"]) for which in ("old", "new"))
    result = await context.run(channel_renamed, ChannelRenamed(act=interaction.act, before=before, channel=after))
    if result.bodies and (await look_at(context, after)).shared:
        shared = replace(interaction.act, request=f"{interaction.act.request}:shared")
        await context.run(channel_trouble, ChannelTrouble(act=shared, channel=after, why="shared"))
    return None


async def joined(context: HandlerContext, interaction: Interaction) -> Answer:
    """Resume posting in a channel if the user who joined it is Quorate itself."""
    return await back(context, interaction) if interaction.bot and interaction.act.person == interaction.bot else None


async def message_deleted(context: HandlerContext, interaction: Interaction) -> None:
    """Handle a deleted message. If it was one of Quorate's cards, post the card again."""
    before = interaction.event.get("previous_message") or {}
    if not before or before.get("user", interaction.bot) == interaction.bot:
        await context.run(channel_back, ChannelBack(act=interaction.act, channel=interaction.channel, quietly=True))


async def move(context: HandlerContext, interaction: Interaction) -> Answer:
    """Move a committee to the channel in which `/quorate move KEY` was typed."""
    words = await context.words(interaction)
    key = body_typed(interaction.text)
    own_keys = [body.key for body in await context.read(bodies_in_charge_of, DraftsQuery(act=interaction.act))]
    if not key and not own_keys:
        return words.say("appoint-nobody")
    if problem := await _check_destination(context, interaction.channel, words):
        return _explain_move(own_keys, words) if key and key not in own_keys else problem
    if not key and len(own_keys) > 1:
        return _explain_move(own_keys, words)
    answer = await context.run(
        move_body, MoveBody(act=interaction.act, key=key or own_keys[0], channel=interaction.channel)
    )
    if isinstance(answer, Refusal):
        is_unknown = answer.finding.code == "no-such-body"
        return _explain_move(own_keys, words) if is_unknown else words.reason(answer.finding, None)
    return words.say("moved-done", body=own(answer.name, 100))


async def _check_destination(context: HandlerContext, channel_id: str, words: Words) -> str:
    """Say why no committee can move to a channel, or return "" if one can."""
    if channel_id.startswith("D"):
        return words.say("move-not-here")
    channel = await look_at(context, channel_id)
    if channel.trouble is not None:
        return words.finding(channel.trouble, None)
    return "" if channel.is_channel else words.say("move-unconfirmed")


def _explain_move(keys: list[str], words: Words) -> str:
    which = [words.say("move-which", keys=words.listing(keys, of_choices=True))] if keys else []
    return " ".join([words.say("move-purpose"), *which, words.say("move-a-meeting")])


async def on_uninstall(context: HandlerContext, interaction: Interaction) -> Answer:
    """End the installation if its token is really revoked. The uninstall event can arrive after a reinstall."""
    # If Slack cannot be reached, the next outbox message will find out.
    with suppress(SlackClientError, aiohttp.ClientError, TimeoutError):
        if context.accounts is None:  # There is no installation to end, but a refusal shows in the metrics.
            await context.call_with_deadline(context.client.auth_test())
        else:
            await context.call_with_deadline(_end_if_revoked(context, context.accounts, interaction.act.team))
    return None


async def _end_if_revoked(context: HandlerContext, accounts: Accounts, team: str) -> None:
    account = await accounts.of(team)
    try:
        await context.client.auth_test(token=account.tokens.access)
    except SlackApiError as error:
        if get_error_code(error) in GONE:
            await accounts.end_revoked(account)


async def ask(context: HandlerContext, interaction: Interaction) -> Answer:
    """Handle `/quorate language`: set the language if one is named, or else open the language page."""
    typed = " ".join(telling(interaction.text))
    if typed in _LANGUAGE_BY_NAME:
        await _save_language(context, interaction, _LANGUAGE_BY_NAME[typed])
        return (await context.words(interaction)).say("language-chosen")
    words = await context.words(interaction)
    first = words.say("language-unknown", name=own(interaction.text, 40)) if typed else ""
    brief = await context.read(languages_of, LanguagesQuery(act=interaction.act, channel=interaction.channel))
    await context.open_modal(interaction, languages.page(brief, words, first=first))
    return None


async def choose(context: HandlerContext, interaction: Interaction) -> Answer:
    """Save the language that the user chose, and render the page again in that language."""
    await _save_language(context, interaction, Language(interaction.name.removeprefix("language.")))
    if interaction.view.get("type") == "home":
        return None
    words = await context.words(interaction)
    if not interaction.view:  # The button is on a message, such as the welcome for someone without Slack.
        await context.send_ephemeral(interaction, words.say("language-chosen"))
        return None
    brief = await context.read(languages_of, LanguagesQuery(act=interaction.act))
    await context.update_modal(interaction, languages.page(brief, words, first=words.say("language-chosen")))
    return None


async def set_channel(context: HandlerContext, interaction: Interaction) -> Answer:
    """Set the language of a committee's channel. Only the Chair or the secretariat may do this."""
    language = ChannelLanguage(interaction.name.removeprefix("channel.language."))
    result = await context.run(
        set_channel_language, SetChannelLanguage(act=interaction.act, body=interaction.value, language=language)
    )
    words = await context.words(interaction)
    if isinstance(result, Refusal):
        await context.update_modal(interaction, await render_refusal_page(context, interaction, result.finding))
        return None
    done = words.say("channel-language-set", languages=words.say(f"channel-language-{result.language}"))
    await context.update_modal(interaction, pages.receipt(done, words))
    return None


async def _save_language(context: HandlerContext, interaction: Interaction, language: Language) -> None:
    await fetch_person_if_unknown(context, interaction, interaction.act.person)
    await context.run(choose_language, ChooseLanguage(act=interaction.act, language=language))
    context.forget_language(interaction)


VERBS = {"move": move, "language": ask, "iaith": ask}
EVENTS = {
    **dict.fromkeys(_PROBLEM_BY_EVENT, trouble),
    "channel_id_changed": renamed,
    "channel_unarchive": restored,
    "group_unarchive": restored,
    "member_joined_channel": joined,
    "app_uninstalled": on_uninstall,
    "tokens_revoked": on_uninstall,
}
ACTIONS = {
    "language.en": choose,
    "language.cy": choose,
    "channel.language.en": set_channel,
    "channel.language.cy": set_channel,
    "channel.language.both": set_channel,
}
