"""The page for choosing how many notifications to get."""

from bot.text import Words, strong
from bot.views.components.blocks import Block, button, section
from bot.views.components.form import modal
from storage.facts import Notices


def page(now: Notices, words: Words, *, recorded: bool = False, is_default: bool = False) -> Block:
    """Render a row for each choice. The current one has no button, unless it is only the default."""
    blocks = []
    for choice in Notices:
        name, label = words.say(f"notices-{choice}"), words.say("button-notices-choose")
        choose = button(f"notices.{choice}", label, choice.value, words.say("colon", label=label, said=name))
        status = words.say("notices-recorded" if recorded else "notices-now") if choice is now else ""
        if is_default and choice is now and choice is Notices.OWED:
            status = words.say("notices-default")
        lines = (strong(name), words.say(f"notices-{choice}-means"), status)
        blocks.append(section(*lines, accessory=None if choice is now and not is_default else choose))
    return modal("notices", words.say("go-notify"), blocks, close=words.say("close-page"))
