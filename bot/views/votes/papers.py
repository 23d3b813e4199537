"""The Papers page of a vote or a proposal, and the form as it looks while its files are checked."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from bot.text import own, strong
from bot.views.components import form
from bot.views.components.blocks import Block, actions, asking_first, button, context, row_button, section
from bot.views.components.message_data import Data, text_of
from bot.views.decisions.layout import MAX_TITLE, join_facts
from bot.views.decisions.paper_fields import describe_file

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.services.read_models.uploads import ItemPaper
    from bot.services.read_models.vote_papers import VotePapers
    from bot.text import Words


def offer_proposal_papers(data: Data, words: Words) -> list[Block]:
    """Render a row with the button for a proposal's papers, if it has any. `data` is that of its message."""
    papers = button("proposal.papers", words.say("title-page-papers"), text_of(data, "proposal") or "-")
    return [actions("papers", papers)] if data.get("has_papers") else []


def render_vote_papers(vote: VotePapers, words: Words, outcome: str = "") -> Block:
    """Render each paper with its buttons. `outcome` says what the last one did."""
    blocks = [section(strong(words.called(own(vote.title, MAX_TITLE)))), *([section(outcome)] if outcome else [])]
    blocks += [block for paper in vote.papers for block in _render_paper(vote, paper, words)]
    blocks += [] if vote.papers else [context(words.say("uploads-none"))]
    blocks += [context(vote.ref)] if vote.ref else []
    title, close = words.say("title-page-papers"), words.say("close-page")
    return form.modal("page.vote-papers", title, blocks, close=close, about=vote.subject)


def _render_paper(vote: VotePapers, paper: ItemPaper, words: Words) -> list[Block]:
    upload = paper.upload
    title, value = own(upload.title, MAX_TITLE), f"{vote.subject} {upload.id}"
    is_later = vote.opened_at is not None and upload.added_at > vote.opened_at
    added = words.say("vote-paper-later" if is_later else "upload-added", day=words.past(upload.added_at, vote.zone))
    lines = [title, join_facts(describe_file(upload, words), added)]
    lines += [] if paper.is_open else [words.say("upload-confidential")]
    download = row_button("vote-papers.get", "button-file", value, title, words)
    if not vote.can_remove:
        return [section(*lines, accessory=download)]
    label, question = "button-remove-paper", "vote-paper-remove-sure" if vote.ref else "proposal-paper-remove-sure"
    remove = row_button("vote-papers.remove", label, value, title, words)
    remove = asking_first(remove, *map(words.say, (label, question, label, "close-form")))
    return [section(*lines), actions(f"paper.{upload.id}", download, remove)]


def render_waiting(view: Mapping[str, Any], words: Words) -> Block:
    """Render a submitted form so that it can't be sent twice. Its fields stay, or Slack would forget their files."""
    fields = [
        {name: value for name, value in block.items() if name != "dispatch_action"}
        for block in form.list_filled_blocks(view)
        if block["type"] == "input"
    ]
    notice = section(strong(words.say("upload-working")))
    close = {"type": "plain_text", "text": words.say("close-page")}
    return {**form.replace_blocks(view, [notice, *fields]), "callback_id": "vote-papers.wait", "close": close}
