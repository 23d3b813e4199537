"""Handlers for viewing the calendar, and for creating or stopping a private, unguessable calendar link."""

import hashlib
import secrets

from bot.handlers.core.commands import build_ephemeral
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.rules.facts.findings import Refusal
from bot.services.reminders.calendars import CalendarQuery, MakeFeed, StopFeed, calendar_of, make_feed, stop_feed
from bot.views.components import pages
from bot.views.duties import calendars

FEED_PATH = "/calendar/{feed}/{secret}.ics"
SECRET_BYTES = 32
"""256 bits, which is too many to guess."""


def new_secret() -> str:
    """Generate the random secret for a calendar link."""
    return secrets.token_urlsafe(SECRET_BYTES)


def digest_of(secret: str) -> str:
    """Return the SHA-256 of a secret in hex. It is stored instead of the secret."""
    return hashlib.sha256(secret.encode()).hexdigest()


def address(site: str, feed: str, secret: str) -> str:
    """Return the full URL of a calendar feed. `site` is Quorate's public URL, without a trailing slash."""
    return site + FEED_PATH.format(feed=feed, secret=secret)


async def show(context: HandlerContext, interaction: Interaction) -> Answer:
    """Show upcoming dates privately, for this channel's committee or all the user's (`/quorate calendar`)."""
    words = await context.words(interaction)
    brief = await context.read(calendar_of, CalendarQuery(act=interaction.act, channel=interaction.channel))
    if brief is None:
        return words.say("calendar-nobody")
    message = calendars.calendar(brief, words, site=context.site)
    return build_ephemeral(message.text, message.blocks)


async def make(context: HandlerContext, interaction: Interaction) -> Answer:
    """Create or replace the user's calendar link. Its secret is shown only in the user's own modal."""
    words, body = await context.words(interaction), _read_body_id(interaction)
    if not context.site:
        await context.open_modal(interaction, pages.receipt(words.say("feed-no-site", setting="QUORATE_URL"), words))
        return None
    secret = new_secret()
    digest = digest_of(secret)
    result = await context.run(make_feed, MakeFeed(act=interaction.act, digest=digest, body=body))
    if isinstance(result, Refusal):
        if not result.finding.clause:  # A refusal under a clause is sent as a direct message, as for any button.
            await context.open_modal(interaction, pages.refusal(result.finding, None, words))
        return None
    brief = await context.read(calendar_of, CalendarQuery(act=interaction.act))
    if brief is None or result.digest != digest:
        await context.open_modal(interaction, pages.receipt(words.say("feed-made-twice"), words))
        return None
    subject = calendars.what_of(brief, body, words)
    await context.open_modal(interaction, calendars.address(subject, address(context.site, result.feed, secret), words))
    return None


async def stop(context: HandlerContext, interaction: Interaction) -> Answer:
    """Stop the user's calendar link, and refresh the calendar modal if it is open."""
    words = await context.words(interaction)
    stopped = await context.run(stop_feed, StopFeed(act=interaction.act, body=_read_body_id(interaction)))
    done = words.say("feed-stopped" if stopped.count else "feed-stopped-already")
    brief = await context.read(calendar_of, CalendarQuery(act=interaction.act))
    if interaction.view.get("type") == "modal" and brief is not None:
        message = calendars.calendar(brief, words, site=context.site, first=done)
        await context.update_modal(interaction, pages.render_reply_page("calendar", message.blocks, words))
    else:
        await context.send_ephemeral(interaction, done)
    return None


def _read_body_id(interaction: Interaction) -> str:
    return "" if interaction.value == calendars.ALL else interaction.value


ACTIONS = {"feed.make": make, "feed.stop": stop}
VERBS = {"calendar": show}
