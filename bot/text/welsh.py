"""Welsh grammar for adjacent words: the article, "a" or "ac", mutations, and the case of day names."""

import re

WELSH = "cy"
PERSON = "\ue000"
"""The character that marks a person in a sentence (see `marks`)."""
_VOWELS = "aeiouâêîôûáéíóúàèìòùäëïöü"
_WY = "wyŵŷ"
_AND = re.compile(r",? a\(c\) (\W*)([\w’-]*)")
_EIGHT_OR_ELEVEN = re.compile(r"8\d?|11?|1[1-9]")
"""Numbers whose name begins with a vowel: un, wyth, un ar ddeg (un deg un), wyth deg."""
_RUN_TOGETHER = {"y": "’r", "yr": "’r", "ei": "’i", "eich": "’ch", "eu": "’u"}
_ASPIRATE = {"c": "ch", "p": "ph", "t": "th"}
_SOFT = {
    "ll": "l", "rh": "r", "ch": "ch", "ph": "ph", "th": "th", "dd": "dd", "ff": "ff",
    "p": "b", "t": "d", "c": "g", "b": "f", "d": "dd", "g": "", "m": "f",
}  # fmt: skip
"""Soft mutations. Digraphs come first, because they are single letters in Welsh."""
_DIGRAPHS = ("ch", "ph", "th")


def starts_with_vowel(word: str) -> bool:
    """Return whether a Welsh word starts with a vowel sound.

    That includes "wy", and "y" when no vowel follows it. The name Wyn starts with a consonant.
    """
    lower = word.lower()
    if lower.startswith("wy") and lower.split()[0] != "wyn":
        return True
    if lower[:1] in _WY:
        return lower[:1] in "yŷ" and lower[1:2] not in _VOWELS
    return lower[:1] != "" and lower[0] in _VOWELS


def article(word: object) -> str:
    """Put the Welsh definite article before a word: y Cadeirydd, yr Arweinydd, yr hwb."""
    text = str(word)
    return f"{'yr' if starts_with_vowel(text) or text[:1].lower() == 'h' else 'y'} {text}"


def aspirate(word: object) -> str:
    """Apply the aspirate mutation, as after "a" and "na": chwarter, thraean. Do not use it on user text."""
    text = str(word)
    if text[:2].lower() in _DIGRAPHS or text[:1].lower() not in _ASPIRATE:
        return text
    first = _ASPIRATE[text[0].lower()]
    return (first.capitalize() if text[0].isupper() else first) + text[1:]


def soften(word: object) -> str:
    """Apply the soft mutation, as after "o" and "hyd": ddydd Mawrth. Do not use it on user text."""
    text = str(word)
    first = next((letters for letters in _SOFT if text.startswith(letters)), "")
    return _SOFT.get(first, "") + text[len(first) :]


def at_the_end(name: str, *, of_choices: bool) -> str:
    """Mutate the last name in a Welsh list: a Chyfarwyddwr, neu Gyfarwyddwr. Abbreviations are unchanged."""
    if name[1:2].isupper():
        return name
    if not of_choices:
        return aspirate(name)
    softened = soften(name[:1].lower() + name[1:])
    return softened[:1].upper() + softened[1:] if name[:1].isupper() else softened


def joined(listed: str) -> str:
    """Replace the "a(c)" in a list that Babel joined with the form that the next word needs: a, ac or a’r."""
    return _AND.sub(_choose_conjunction, listed)


def _choose_conjunction(match: re.Match[str]) -> str:
    before, word = match[1], match[2]
    if not before and word in _RUN_TOGETHER:
        return f" a{_RUN_TOGETHER[word]}"
    if PERSON in before:  # Slack shows a name that we do not know
        return f" a {before}{word}"
    vowel = bool(_EIGHT_OR_ELEVEN.fullmatch(word)) if word[:1].isdigit() else starts_with_vowel(word)
    return f" {'ac' if vowel else 'a'} {before}{word}"


def within(day: str) -> str:
    """Lower-case the first letter of a Welsh day name, for use inside a sentence: dydd Mawrth."""
    return day[:1].lower() + day[1:]
