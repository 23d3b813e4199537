"""Read the words with which a list describes someone's role, such as "Co-opted Governor (Vice Chair)"."""

from __future__ import annotations

import re

from bot.imports.headings import folded
from bot.imports.list_headings import MEMBER_WORDS, word_set

CHAIR, VICE_CHAIR, CLERK, SECRETARY, TREASURER, HEAD = "chair", "vice chair", "clerk", "secretary", "treasurer", "head"
_OFFICERS = {
    CHAIR: r"(?:co |joint )?chair ?(?:man|woman|person)?|mayor|cadeirydd|maer",
    VICE_CHAIR: r"(?:vice|deputy|is|dirprwy) ?(?:chair ?(?:man|woman|person)?|mayor|[cg]adeirydd|[mf]aer)",
    CLERK: r"clerk|clerc|governance professional",
    SECRETARY: r"secretary|ysgrifennydd",
    TREASURER: r"treasurer|trysorydd",
    HEAD: r"head(?: ?(?:teacher|master|mistress))?|principal|pennaeth|prifathro|prifathrawes",
}
_AROUND_AN_OFFICER = (MEMBER_WORDS - word_set("representative representatives rep")) | word_set(
    "of to the board council committee governing body parish town community company full acting interim hon honorary"
    " independent non executive y yr ir cyngor bwrdd pwyllgor corff llywodraethol mygedol"
)
_SEPARATOR = re.compile(r"[,/;&+()\[\]]|\s[-–—]\s|\band\b", re.IGNORECASE)
_ASIDE = re.compile(r"\s*(?:[(\[]([^()\[\]]*)[)\]]|(?:\s[-–—]|,)\s([^()\[\],<@]*)$)")
_ANY_MEMBER = re.compile(
    r"(?:board|committee|council|ordinary|elected|co ?opted|independent|lay) member|co ?opted|elected|ex officio"
    r"|non exec(?:utive)?|ned|.+ ward|ward .+"
)
_SHORT_TITLES = {
    "councillor": word_set("cllr clr councilor cyng"),
    "governor": word_set("parent staff foundation partnership community la authority") | {"local authority"},
}
"""What else a list calls the ordinary members of a council or a school."""
_IN_A_HEADING = {word for word in MEMBER_WORDS if word.endswith(("s", "wyr", "au", "ion"))} | word_set(
    "council school academy board committee charity trust ltd limited cic list staff vacancies cyngor ysgol"
)
MAX_LENGTH = 150


def split_roles(text: str) -> list[str]:
    """Split "Trustee and Treasurer" or "Governor (Chair)" into its parts."""
    return [part.strip() for part in _SEPARATOR.split(text[:MAX_LENGTH]) if folded(part)]


def find_officer(part: str) -> str:
    """Return the officer that words such as "Clerk to the Governors" name, or "". "Chair of Finance" names none."""
    core = " ".join(word for word in folded(part).split() if word not in _AROUND_AN_OFFICER)
    return next((officer for officer, pattern in _OFFICERS.items() if re.fullmatch(pattern, core)), "")


def is_kind_of(part: str, title: str) -> bool:
    """Tell whether words name a role with this folded title, as "Parent Governor" and "Governor for Year 6" do."""
    text = folded(part)
    is_titled = re.search(rf"(?:^| ){re.escape(title)}s?$|^{re.escape(title)} (?:for|dros) ", text) is not None
    is_welsh = title in {"llywodraethwr", "cynghorydd", "ymddiriedolwr"} and text.startswith(f"{title} ")
    return is_titled or is_welsh or text in _SHORT_TITLES.get(title, ())


def means_any_member(part: str) -> bool:
    """Tell whether words such as "Board member" or "North Ward" suit an ordinary member of any committee."""
    return _ANY_MEMBER.fullmatch(folded(part)) is not None


def is_group_heading(text: str) -> bool:
    """Tell whether a line on its own, such as "Parent Governors" or "Elm Parish Council", is not someone's name."""
    return "@" not in text and not _IN_A_HEADING.isdisjoint(folded(text).split())


def list_asides(name: str) -> list[tuple[str, str]]:
    """Return each remark beside a name, as in "Ann Lee (Chair)": with its punctuation, and without."""
    return [(match[0], match[1] or match[2] or "") for match in _ASIDE.finditer(name[: 2 * MAX_LENGTH])]
