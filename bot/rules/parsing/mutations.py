"""Finds a name in Welsh words, where its first letter changes after the word before it: Clwb, i Glwb, yng Nghlwb."""

from __future__ import annotations

_SOFT = {"ll": "l", "rh": "r", "p": "b", "t": "d", "c": "g", "b": "f", "d": "dd", "g": "", "m": "f"}
_NASAL = {"p": "mh", "t": "nh", "c": "ngh", "b": "m", "d": "n", "g": "ng"}
_ASPIRATE = {"p": "ph", "t": "th", "c": "ch"}
_AS_THEY_ARE = ("ch", "dd", "ph", "th", "ff", "ng")
"""Letters of their own, which never change."""
_VOWELS = tuple("aeiouwyâêîôûŵŷ")
"""After ei, ein and eu they have an h before them: ei Hysgol."""
_BEFORE = ("i", "o", "ar", "dros", "drwy", "gan", "heb", "neu", "yng", "ym", "yn", "gyda", "ei", "a")


def named_in(name: str, text: str) -> bool:
    """Whether plain words have a name (in small letters) as whole words, also with its first letter changed.

    A name of one word needs a capital and a Welsh word before it then, for “find” is no changed “Mind”.
    """
    words = f" {text.casefold()} "
    if f" {name} " in words:
        return True
    if " " in name:
        return any(f" {changed} " in words for changed in changed_names(name))
    return any(
        f" {before} {changed.capitalize()} " in f" {text} " for changed in changed_names(name) for before in _BEFORE
    )


def changed_names(name: str) -> tuple[str, ...]:
    """A name in small letters as it stands after the words that change its first letter."""
    if name.startswith(_AS_THEY_ARE):
        return ()
    found = [f"h{name}"] if name.startswith(_VOWELS) and " " in name else []
    for change in (_SOFT, _NASAL, _ASPIRATE):
        begins = next((letters for letters in change if name.startswith(letters)), "")
        if begins:
            found.append(change[begins] + name.removeprefix(begins))
    return tuple(found)
