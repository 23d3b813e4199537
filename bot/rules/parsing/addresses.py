"""Parse email addresses and the names beside them, as typed or as copied from an email's headers.

email-validator is not used, because it refuses addresses that end in ".local".
"""

import re
from collections.abc import Iterator

from bot.rules.parsing.text import lines_typed, seen

EMAIL = re.compile(r"\w[^@\s<>,;:\"()\[\]|“”]{0,63}@(?:[^\W_](?:[\w-]*[^\W_])?\.)+[^\W\d_]{2,}")
_ATOM = r"[A-Za-z0-9!#$%&'*+/=?^_`{|}~-]+"
_LABEL = r"[A-Za-z0-9](?:[A-Za-z0-9-]*[A-Za-z0-9])?"
_SENDABLE = re.compile(rf"{_ATOM}(?:\.{_ATOM})*@{_LABEL}(?:\.{_LABEL})*")
"""RFC 5321's mailbox, without quoted local parts and address literals."""
_MAX_LENGTH = 254
_CURLY_APOSTROPHE = re.compile("[\u2018\u2019\u02bc\u00b4\u2032]")
_FROM_SLACK = re.compile(r"<mailto:([^|<>\s]+)\|[^<>]*>")
_MAILTO = re.compile(r"\bmailto:", re.IGNORECASE)
_HEADING = re.compile(r"^\s*(?:to|cc|bcc|from|at|oddi wrth)\s*:", re.IGNORECASE)
_PUNCTUATION = " \t,;:.<>()[]\"'“”‘’-–—•*|"
"""The characters to strip from between and around names and addresses."""
_CARE_OF = re.compile(r"\b[cd]/o\s", re.IGNORECASE)
_JOINING_WORDS = frozenset({"", "and", "or", "a", "ac", "neu", "/", "&", "+"})
_LOWER_CASE_WORD = re.compile(r"(?<!\S)([a-z][\w./'-]*) +$")


class NoAddressError(ValueError):
    """Raised when a line contains no usable email address, or it is unclear whose an address is."""

    def __init__(self, line: str) -> None:
        self.line = line
        super().__init__(line)


def straighten(address: str) -> str:
    """Replace the curly apostrophe that a word processor puts in an address such as o'brien@example.org."""
    return _CURLY_APOSTROPHE.sub("'", address)


def to_sendable(address: str) -> str:
    """Return the ASCII form in which mail servers take an address, or "" if it has none."""
    local_part, _, domain = straighten(address).rpartition("@")
    try:
        encoded = domain.encode("idna")
        if not domain.isascii() and encoded.decode("idna") != domain.lower():
            return ""  # IDNA 2003 turns a few letters into others, which would name a different domain
    except UnicodeError:
        return ""
    sendable = f"{local_part}@{encoded.decode()}"
    return sendable if len(sendable) <= _MAX_LENGTH and _SENDABLE.fullmatch(sendable) else ""


def find_unsendable(text: str) -> str:
    """Return the first address in the text to which no email can be sent, or "" if there is none."""
    return next((address for address in EMAIL.findall(text) if not to_sendable(address)), "")


def email_typed(text: str) -> str:
    """Return the single email address in the text, without any name or brackets, or "" if it is not clear."""
    try:
        people = people_typed(text)
    except NoAddressError:
        return ""
    return people[0][1] if len(people) == 1 and not has_stray_words(text) else ""


def has_stray_words(text: str) -> bool:
    """Return whether words beside an address could be a mistyped part of it, or say that it is someone else's.

    Use this where only addresses were asked for. A name is safe there only if its address is in brackets.
    """
    plain = _to_plain(text)
    addresses, previous_end = _find_addresses(plain), 0
    for number, (_, start, end) in enumerate(addresses, 1):
        before, after, previous_end = plain[previous_end:start], plain[end:], end
        is_enclosed = before.rstrip(" '\"").endswith(("<", "(", "[")) and after.lstrip(" '\"").startswith(
            (">", ")", "]")
        )
        beside = {_clean_name(_HEADING.sub("", before)), _clean_name(after) if number == len(addresses) else ""}
        if _CARE_OF.search(before) or not (is_enclosed or beside <= _JOINING_WORDS):
            return True
    return False


def find_split_start(before: str, address: str) -> str:
    """Return the word before an address if it looks like the address's own start, as in `ola kent@example.org`."""
    match = _LOWER_CASE_WORD.search(before)
    is_start = match and match[1] not in _JOINING_WORDS and match[1] not in address.lower().partition("@")[0]
    return match[1] if match and is_start else ""


def people_typed(text: str) -> tuple[tuple[str, str], ...]:
    """Parse a list of people into (name, address) pairs. A missing name is replaced by the address.

    Accept one person per line, or the header form `Ann Lee <ann@example.org>; Bob Ray <bob@example.org>`. Raise
    NoAddressError if anyone has no valid address.
    """
    plain = _to_plain(text)
    people = [
        person for part in re.split(r"[;\r\n]", plain) if part.strip(_PUNCTUATION) for person in _parse_people(part)
    ]
    return tuple(dict.fromkeys(people))


def _to_plain(text: str) -> str:
    return "\n".join(lines_typed(_MAILTO.sub("", _FROM_SLACK.sub(r"\1", seen(text)))))


def _parse_people(part: str) -> Iterator[tuple[str, str]]:
    """Yield the (name, address) pairs in one line or semicolon-separated part. A name may be on either side."""
    part = _HEADING.sub("", part)
    addresses = _find_addresses(part)
    if not addresses or part.count("@") != len(EMAIL.findall(part)) or find_unsendable(part):
        raise NoAddressError(part.strip())
    ends = [0, *(end for _, _, end in addresses)]
    starts = [*(start for _, start, _ in addresses), len(part)]
    between = [part[end:start] for end, start in zip(ends, starts, strict=True)]
    if any(find_split_start(words, address) for words, (address, _, _) in zip(between, addresses, strict=False)):
        raise NoAddressError(part.strip())
    names = [""] * len(addresses)
    for at, words in enumerate(between):
        if name := _clean_name(words):
            whose = _find_owner(
                words, at, name_last=bool(_clean_name(between[-1])), name_first=bool(_clean_name(between[0]))
            )
            if whose is None or whose == len(names) or names[whose]:
                raise NoAddressError(part.strip())
            names[whose] = name
    for name, (address, _, _) in zip(names, addresses, strict=True):
        yield name or straighten(address), straighten(address)


def _find_owner(words: str, at: int, *, name_last: bool, name_first: bool) -> int | None:
    """Return the index of the address that this name belongs to: `at` (the next), `at - 1`, or None if unclear."""
    if at == 0 or (words.startswith(">") and "<" in words):
        return at
    parted, ended = words.lstrip(" >)'\"").startswith(","), words.rstrip(" <('\"").endswith(",")
    if parted != ended:
        return at if parted else at - 1
    if name_last != name_first:
        return at - 1 if name_last else at
    return None


def _clean_name(words: str) -> str:
    """Strip the punctuation around a name, and close any bracket left open in it."""
    name = " ".join(words.strip(_PUNCTUATION).split())
    return f"{name})" if name.count("(") > name.count(")") else name


def _find_addresses(part: str) -> list[tuple[str, int, int]]:
    """Return each address with its start and end. One repeated in a row, as mail programs do, is listed once."""
    addresses: list[tuple[str, int, int]] = []
    for match in EMAIL.finditer(part):
        address, start, end = match[0], *match.span()
        if (
            addresses
            and addresses[-1][0].casefold() == address.casefold()
            and not part[addresses[-1][2] : start].strip(_PUNCTUATION)
        ):
            addresses[-1] = (address, addresses[-1][1], end)
        else:
            addresses.append((address, start, end))
    return addresses
