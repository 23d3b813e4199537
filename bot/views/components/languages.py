"""The page for choosing a language, and the merging of two versions of a message for a bilingual channel."""

from bot.services.bodies.languages import LanguagesBrief
from bot.text import BOTH, Words, own, tongues, width
from bot.views.components.blocks import (
    BLOCKS_IN_MESSAGE,
    CONFIRM_TEXT,
    CONFIRM_TITLE,
    CONFIRM_WORD,
    FOOTER,
    LABEL,
    TEXT_IN_MESSAGE,
    Block,
    Message,
    actions,
    button,
    context,
    divider,
    fitted,
    half,
    paragraph,
    rich,
    weight,
)
from bot.views.components.form import modal

CHANNEL = ("en", "cy", "both")

_MAX_CONFIRM_LENGTHS = {"title": CONFIRM_TITLE, "text": CONFIRM_TEXT, "confirm": CONFIRM_WORD, "deny": CONFIRM_WORD}


def page(brief: LanguagesBrief, words: Words, *, first: str = "") -> Block:
    """Render the language modal, with a button per language. `first` confirms a change just made."""
    lead = [first] if first else []
    blocks = [rich(paragraph("\n".join([*lead, words.say("language-now")]))), choosing(words, everyone=True)]
    if brief.body is None:
        blocks += [] if words.is_away else [context(words.say("language-channel"))]
    else:
        current = words.say(f"channel-language-{brief.body.language}")
        sentence = words.say("channel-language", body=own(brief.body.name, 100), languages=current)
        row = [
            button(f"channel.language.{code}", words.say(f"button-channel-{code}"), brief.body.id) for code in CHANNEL
        ]
        blocks += [divider(), rich(paragraph(sentence)), actions("channel-language", *row)]
    return modal("language", words.say("language-title"), blocks, close=words.say("close-page"))


def choosing(words: Words, *, everyone: bool = False) -> Block:
    """Render a button for each other language, labelled in that language. `everyone` adds the current one."""
    offered = [tongue for tongue in tongues(BOTH) if everyone or tongue.language != words.language]
    return actions("language", *(_render_button(tongue) for tongue in offered))


def channel_languages(words: Words) -> list[tuple[str, str]]:
    """Return a (code, label) pair for each language setting that a channel can have."""
    return [(code, words.say(f"channel-language-{code}")) for code in CHANNEL]


def _render_button(tongue: Words) -> Block:
    return button(f"language.{tongue.language}", tongue.say("language-read"), tongue.language)


def both(first: Message, second: Message, tongues: tuple[Words, Words]) -> Message:
    """Merge two language versions of a message, the first above the second, with shared buttons.

    Each version gets half of the space. If it is too long, it is cut and ends with a note that there is more.
    """
    contents = [[block for block in version.blocks if not _is_row(block)] for version in (first, second)]
    contents[1] = _drop_repeated_quotes(contents[1], [part for block in contents[0] for part in _list_parts(block)])
    rows = _merge_rows(first, second, tongues[0])
    footers = [block for version in (first, second) for block in version.blocks if block.get("block_id") == FOOTER]
    rows += [*footers[:1], *(_suffix_block_id(block) for block in footers[1:] if block != footers[0])]
    blocks = (BLOCKS_IN_MESSAGE - len(rows) - 1) // 2
    room = (TEXT_IN_MESSAGE - weight(divider()) - sum(map(weight, rows))) // 2
    above, below = (
        fitted(part, blocks, room, words.say("cut-explained")) for part, words in zip(contents, tongues, strict=True)
    )
    used_ids = {block["block_id"] for block in above if "block_id" in block}
    below = [_suffix_block_id(block) if block.get("block_id") in used_ids else block for block in below]
    text = f"{half(first.text)}\n\n{half(second.text)}"
    return Message(text, [*above, divider(), *below, *rows])


def _is_row(block: Block) -> bool:
    return block["type"] == "actions" or block.get("block_id") == FOOTER


def _list_parts(block: Block) -> list[Block]:
    """Return the elements of a rich text block, or an empty list for any other block."""
    return list(block["elements"]) if block["type"] == "rich_text" else []


def _drop_repeated_quotes(blocks: list[Block], above: list[Block]) -> list[Block]:
    """Remove quotes that already appear in `above`, because user text is not translated.

    Keep a quote that follows a heading or a colon, which would otherwise introduce nothing.
    """
    result: list[Block] = []
    for block in blocks:
        parts = _list_parts(block)
        remaining = [
            part
            for before, part in zip([None, *parts], parts, strict=False)
            if part["type"] != "rich_text_quote" or part not in above or _is_lead_in(before)
        ]
        if remaining != parts:
            block = {**block, "elements": remaining}  # noqa: PLW2901  # the same block without the repeats
        if remaining or block["type"] != "rich_text":
            result.append(block)
    return result


def _is_lead_in(part: Block | None) -> bool:
    """Return whether a paragraph introduces what follows: it is all bold, or ends with a colon."""
    elements = part["elements"] if part is not None and part["type"] == "rich_text_section" else []
    if not elements:
        return False
    bold = all(element.get("style", {}).get("bold") for element in elements)
    return bold or str(elements[-1].get("text", "")).rstrip().endswith(":")


def _merge_rows(first: Message, second: Message, words: Words) -> list[Block]:
    """Return the first message's button rows, with each button labelled in both languages."""
    second_rows = {block.get("block_id"): block for block in second.blocks if block["type"] == "actions"}
    rows = [block for block in first.blocks if block["type"] == "actions"]
    return [_merge_row(row, second_rows.get(row.get("block_id"), row), words) for row in rows]


def _merge_row(row: Block, second_row: Block, words: Words) -> Block:
    by_action = {item["action_id"]: item for item in second_row["elements"]}
    return {
        **row,
        "elements": [_merge_element(item, by_action.get(item["action_id"], item), words) for item in row["elements"]],
    }


def _merge_element(first: Block, second: Block, words: Words) -> Block:
    """Label a button or overflow menu in both languages. Return any other element unchanged."""
    if first["type"] == "overflow" and len(first["options"]) == len(second["options"]):
        pairs = zip(first["options"], second["options"], strict=True)
        return {**first, "options": [{**a, "text": _merge_texts(a["text"], b["text"], LABEL, words)} for a, b in pairs]}
    if first["type"] != "button" or first == second:
        return first
    merged = {**first, "text": _merge_texts(first["text"], second["text"], LABEL, words)}
    spoken = words.say("both", first=first.get("accessibility_label", ""), second=second.get("accessibility_label", ""))
    merged.pop("accessibility_label", None)
    if "accessibility_label" in first and "accessibility_label" in second and width(spoken) <= LABEL:
        merged["accessibility_label"] = spoken
    if "confirm" in first and "confirm" in second:
        dialog = {
            name: _merge_texts(first["confirm"][name], second["confirm"][name], limit, words)
            for name, limit in _MAX_CONFIRM_LENGTHS.items()
        }
        merged["confirm"] = {**first["confirm"], **dialog}
    return merged


def _merge_texts(first: Block, second: Block, limit: int, words: Words) -> Block:
    """Join two text objects, or return only the first if they are equal or exceed `limit` together."""
    if first["text"] == second["text"]:
        return first
    joined = words.say("both", first=first["text"], second=second["text"])
    return {**first, "text": joined} if width(joined) <= limit else first


def _suffix_block_id(block: Block) -> Block:
    return {**block, "block_id": f"{block['block_id']}.2"}
