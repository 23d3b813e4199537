"""The pages that preview the public site and turn it on or off, and the notices that let members withhold details."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from bot.documents.model import Paper
from bot.services.interests.publication import NOTICE_PERIOD, Declaration, OwnInterests, PublicInterest, get_declarer
from bot.services.registers.public_site import SitePreview
from bot.text import Words, own, person, strong
from bot.views.components.blocks import (
    OPTIONS,
    Block,
    Message,
    actions,
    asking_first,
    button,
    divider,
    fitted,
    paragraph,
    primary,
    quote,
    rich,
    row_button,
    section,
    select_menu,
    top_text,
)
from bot.views.components.documents import blocks_of
from bot.views.components.form import modal
from bot.views.components.message_parts import renders, text_of
from bot.views.papers.public_site import list_titles
from storage.facts import Body, Interest

MAX_NAME_LENGTH, MAX_NATURE_LENGTH = 150, 500
MAX_ROWS, MAX_REVIEW_CHARACTERS = 95, 60_000

NAME, MAX_BODIES = 100, 20
MAX_BLOCKS, MAX_CHARACTERS = 90, 60_000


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
        blocks += fitted(rows, MAX_ROWS, MAX_REVIEW_CHARACTERS, words.say("publish-cut"))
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


def page(bodies: Sequence[Body], words: Words, *, first: str = "") -> Block:
    """List each committee with its publishing switch, and say what is and is not published."""
    blocks = [section(strong(first))] if first else []
    for body in bodies[:MAX_BODIES]:
        status = words.say("publish-on" if body.public else "publish-off")
        name = words.called(own(body.name, NAME))
        preview = row_button("publish.preview", "button-publish-preview", body.id, name, words)
        stop = row_button("publish.stop", "button-publish-stop", body.id, name, words) if body.public else None
        blocks += [section(strong(name), status), actions(f"body.{body.id}", preview, stop)]
    explanation = ("publish-what", "publish-what.never") if bodies else ("publish-nobody",)
    blocks.append(section(*map(words.say, explanation)))
    return modal("publish", words.say("title-publish"), blocks, close=words.say("close-page"))


def render_preview(preview: SitePreview, paper: Paper | None, words: Words) -> Block:
    """Render a page of the public site as a preview. If `paper` is None, list the interests awaiting publication."""
    site, body = preview.site, preview.site.asked.body
    pages = [("", words.say("publish-pending")), *list_titles(site, words)][:OPTIONS]
    choices = (button("publish.preview", title, f"{body.id} {name}") for name, title in pages)
    label = words.say("button-publish")
    start = primary(button("publish.start", label, body.id))
    start = asking_first(
        start, label, words.say("publish-sure", days=NOTICE_PERIOD.days), label, words.say("close-form")
    )
    controls = actions("preview", select_menu(words.say("publish-page"), *choices), None if body.public else start)
    counts = words.say("publish-contents", decisions=len(site.decisions), minutes=len(site.meetings))
    content = _render_pending(preview, words) if paper is None else blocks_of(_head_with_title(paper), label_cells=True)
    blocks = [section(strong(words.called(own(body.name, NAME))), counts), controls, divider()]
    blocks += fitted(content, MAX_BLOCKS, MAX_CHARACTERS, words.say("publish-cut"))
    return modal("publish.preview", words.say("button-publish-preview"), blocks, close=words.say("close-page"))


def _head_with_title(paper: Paper) -> Paper:
    """Slack heads a document with its subtitle, but a page of the site has its subject in the title."""
    return replace(paper, subtitle=paper.title)


def _render_pending(preview: SitePreview, words: Words) -> list[Block]:
    key = "publish-pending-about" if preview.pending else "publish-pending-none"
    blocks = [section(strong(words.say("publish-pending")), words.say(key, days=NOTICE_PERIOD.days))]
    for entry in preview.pending:
        name = person(get_declarer(entry.declaration), words.say("somebody"))
        blocks.append(rich(paragraph(name, bold=True), quote(describe_declaration(entry.declaration, words))))
    return blocks
