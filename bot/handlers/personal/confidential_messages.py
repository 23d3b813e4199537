"""Open a confidential message in a window, and show there what each tap in it did."""

from bot.handlers.core.answers import render_decision_modal, render_refusal_page
from bot.handlers.core.context import Answer, HandlerContext
from bot.handlers.core.interactions import Interaction
from bot.message_loading import has_subject, load_message_data
from bot.rules.facts.findings import Refusal
from bot.rules.facts.record import Choice
from bot.services.briefs.decision import DecisionBrief
from bot.services.web.pages import OwnMessageQuery, find_own_message
from bot.views.components import pages
from bot.views.components.blocks import Block, divider
from bot.views.confidential_messages import is_about_own_vote, render_window
from bot.views.messages import render
from bot.views.votes import explanation

_ANSWERS = frozenset({"consensus.agree", *(f"vote.{choice.value}" for choice in Choice)})
"""Another message, such as a ruling, can have these buttons. Only Details shows what they did."""


async def open_message(context: HandlerContext, interaction: Interaction) -> Answer:
    await context.open_modal(interaction, await render_own_message(context, interaction, interaction.value))
    return None


async def refresh_window(context: HandlerContext, interaction: Interaction) -> Answer:
    """Render the message again. The window hides the conversation, so the tap's reply or refusal goes on top."""
    view = await render_own_message(context, interaction, interaction.view["private_metadata"])
    if reply := await _render_reply(context, interaction):
        view = {**view, "blocks": [*reply, divider(), *view["blocks"]]}
    await context.update_modal(interaction, view)
    return None


async def _render_reply(context: HandlerContext, interaction: Interaction) -> list[Block]:
    reply = context.get_reply()
    blocks = (
        (await render_refusal_page(context, interaction, reply.finding))["blocks"]
        if isinstance(reply, Refusal)
        else reply
    )
    words_only = (block for block in blocks if block["type"] != "actions")  # The message has its own buttons.
    return [{name: value for name, value in block.items() if name != "block_id"} for block in words_only]


async def render_own_message(context: HandlerContext, interaction: Interaction, ident: str) -> Block:
    """Render one of the person's own messages, or the Details that it leads to, as they may read it now."""
    words = await context.words(interaction)
    if (message := await context.read(find_own_message, OwnMessageQuery(act=interaction.act, id=ident))) is None:
        return pages.not_found(words)
    if not message.data and not message.decision:  # Old messages lose their data.
        return render_window(ident, [], words)
    about, _ = await load_message_data(context.store, message, owed=False, language=words.language)
    if about is None and has_subject(message):
        return pages.not_found(words)
    if isinstance(about, DecisionBrief) and (is_about_own_vote(message, about) or interaction.name in _ANSWERS):
        return dict(await render_decision_modal(context, interaction, about.decision.id, explanation.needed))
    shown = render(message.kind, about, message.data, (words,), again=True)
    return render_window(ident, shown.blocks if shown else [], words)


ACTIONS = {"message.open": open_message}
