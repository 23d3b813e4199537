"""Render the notices to members about publication, and the page where they withhold an interest's details."""

from __future__ import annotations

from typing import TYPE_CHECKING

from bot.services.interests.publication import NOTICE_PERIOD
from bot.text import own, person, strong
from bot.views.components.blocks import Message, actions, button, fitted, row_button, section, top_text
from bot.views.components.form import modal
from bot.views.components.message_data import renders, text_of
from storage.facts import Interest

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.interests.publication_notices import Declaration, OwnInterests, PublicInterest
    from bot.text import Words
    from bot.views.components.blocks import Block

MAX_NAME_LENGTH, MAX_NATURE_LENGTH = 150, 500
MAX_ROWS, MAX_CHARACTERS = 95, 60_000


def describe_declaration(declaration: Declaration, words: Words) -> str:
    """Return an interest's type, nature and organisation."""
    nature = own(declaration.nature, MAX_NATURE_LENGTH).removesuffix(".")
    line = words.say("interest-entry", kind=words.say(f"conflict-kind-{declaration.kind}"), nature=nature)
    if isinstance(declaration, Interest) and declaration.organisation:
        organisation = own(declaration.organisation, MAX_NAME_LENGTH)
        return f"{line} {words.say('interest-organisation.named', organisation=organisation)}"
    return line


def render_review_button(body: str, words: Words) -> Block:
    return button("interests.publication", words.say("button-withhold"), body)


def render_page(own_interests: OwnInterests | None, words: Words) -> Block:
    """Render a row for each of the reader's interests, with whether it is published and a button to change that."""
    blocks = [section(words.say("publication-none"))]
    if own_interests is not None:
        name = strong(words.called(own(own_interests.body.name, MAX_NAME_LENGTH)))
        rows = [_render_row(entry, own_interests, words) for entry in own_interests.interests]
        blocks = [section(name, words.say("publication-intro"))]
        blocks += fitted(rows, MAX_ROWS, MAX_CHARACTERS, words.say("publish-cut"))
    return modal("page.publication", words.say("button-withhold"), blocks, close=words.say("close-page"))


def _render_row(entry: PublicInterest, page: OwnInterests, words: Words) -> Block:
    publication, declaration = entry.publication, entry.declaration
    if publication.is_withheld:
        status = words.say("publication-withheld")
    elif not page.body.public:
        status = words.say("publish-off")
    elif publication.public_from is None:
        status = words.say("publication-waiting")
    elif publication.is_public(page.now):
        status = words.say("publication-public")
    else:
        status = words.say("publication-from", moment=words.deadline(publication.public_from, page.zone))
    action, label = ("allow", "button-allow-details") if publication.is_withheld else ("withhold", "button-withhold")
    toggle = row_button(f"interest.{action}", label, declaration.id, own(declaration.nature, 40), words)
    return section(describe_declaration(declaration, words), strong(status), accessory=toggle)


@renders("publishing-started")
def _render_started(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    lines = [
        words.say("publishing-started-by", who=person(text_of(data, "by"), words.say("somebody"))),
        words.say("publish-what"),
        words.say("publishing-notice-period", days=NOTICE_PERIOD.days),
    ]
    return _render(words.say("publishing-started"), data, lines, words)


@renders("publication-notice")
def _render_notice(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    count = int(str(data["count"]))
    if not count:
        lines = [words.say("publish-what"), words.say("publishing-notice-period", days=NOTICE_PERIOD.days)]
        return _render(words.say("publishing-started"), data, lines, words)
    heading = words.say("publication-notice", count=count, days=NOTICE_PERIOD.days)
    row = actions("publication", render_review_button(text_of(data, "body"), words))
    return _render(heading, data, [words.say("publication-notice-how")], words, row)


@renders("details-withheld")
def _render_withheld(_brief: object, data: Mapping[str, object], words: Words) -> Message:
    who = person(text_of(data, "person"), words.say("somebody"))
    lines = [words.say("republish-why", who=who), words.say("republish-how", key=text_of(data, "key"))]
    return _render(words.say("republish"), data, lines, words)


def _render(heading: str, data: Mapping[str, object], lines: list[str], words: Words, *after: Block) -> Message:
    name = words.called(own(text_of(data, "body_name"), MAX_NAME_LENGTH))
    return Message(top_text([heading, name, *lines]), [section(strong(heading), name), section(*lines), *after])
