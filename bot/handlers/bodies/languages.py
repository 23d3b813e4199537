"""Slack handlers for choosing a person's language, and the language of a committee's channel."""

from __future__ import annotations

from bot.handlers.core.answers import render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.handlers.core.slack_people import fetch_person_if_unknown
from bot.rules.facts.findings import Refusal
from bot.rules.parsing.references import telling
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
from bot.text import own
from bot.views.components import languages as views
from bot.views.components import pages

_LANGUAGE_BY_NAME = {
    **dict.fromkeys(("en", "english", "saesneg"), Language.ENGLISH),
    **dict.fromkeys(("cy", "cymraeg", "welsh"), Language.WELSH),
}


async def ask(desk: HandlerContext, tap: Interaction) -> Answer:
    """Handle `/quorate language`: set the language if one is named, or else open the language page."""
    typed = " ".join(telling(tap.text))
    if typed in _LANGUAGE_BY_NAME:
        await _save_language(desk, tap, _LANGUAGE_BY_NAME[typed])
        return (await desk.words(tap)).say("language-chosen")
    words = await desk.words(tap)
    first = words.say("language-unknown", name=own(tap.text, 40)) if typed else ""
    brief = await desk.read(languages_of, LanguagesQuery(act=tap.act, channel=tap.channel))
    await desk.open_modal(tap, views.page(brief, words, first=first))
    return None


async def choose(desk: HandlerContext, tap: Interaction) -> Answer:
    """Save the language that the user chose, and render the page again in that language."""
    await _save_language(desk, tap, Language(tap.name.removeprefix("language.")))
    if tap.view.get("type") == "home":
        return None
    words = await desk.words(tap)
    if not tap.view:  # The button is on a message, such as the welcome for someone without Slack.
        await desk.send_ephemeral(tap, words.say("language-chosen"))
        return None
    brief = await desk.read(languages_of, LanguagesQuery(act=tap.act))
    await desk.update_modal(tap, views.page(brief, words, first=words.say("language-chosen")))
    return None


async def set_channel(desk: HandlerContext, tap: Interaction) -> Answer:
    """Set the language of a committee's channel. Only the Chair or the secretariat may do this."""
    language = ChannelLanguage(tap.name.removeprefix("channel.language."))
    result = await desk.run(set_channel_language, SetChannelLanguage(act=tap.act, body=tap.value, language=language))
    words = await desk.words(tap)
    if isinstance(result, Refusal):
        await desk.update_modal(tap, await render_refusal_page(desk, tap, result.finding))
        return None
    done = words.say("channel-language-set", languages=words.say(f"channel-language-{result.language}"))
    await desk.update_modal(tap, pages.receipt(done, words))
    return None


async def _save_language(desk: HandlerContext, tap: Interaction, language: Language) -> None:
    await fetch_person_if_unknown(desk, tap, tap.act.person)
    await desk.run(choose_language, ChooseLanguage(act=tap.act, language=language))
    desk.forget_language(tap)


ACTIONS = {
    "language.en": choose,
    "language.cy": choose,
    "channel.language.en": set_channel,
    "channel.language.cy": set_channel,
    "channel.language.both": set_channel,
}
VERBS = {"language": ask, "iaith": ask}
