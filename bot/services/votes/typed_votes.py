"""Detect messages that look like votes, and send their authors the real buttons. Typed text never counts as a vote."""

import re
import unicodedata
from dataclasses import dataclass

from babel.dates import get_day_names, get_month_names

from bot.rules.facts.findings import Finding
from bot.services.participants.decision_roles import right_to_vote
from bot.services.results.rules_input import load_facts
from bot.services.shared_writes.messages import notify
from storage.facts import Act, Decision, DecisionState, Person
from storage.queries.inbox import service_result
from storage.transaction import Transaction

LIKE_A_VOTE = frozenset(
    {
        *("agree", "agreed", "i agree", "fully agree", "aye", "yes", "ok", "okay", "happy", "fine by me"),
        *("yep", "yup", "yeah", "all agreed", "fine with me", "im happy", "i am happy", "i am content", "im content"),
        *(
            "happy to agree",
            "happy to support",
            "happy to approve",
            "fully support",
            "i fully support",
            "fully supportive",
        ),
        *("not agreed", "i dont agree", "i do not agree", "i cant support", "i cannot support", "i do not support"),
        *("+1", "plus one", "thumbsup", "support", "supported", "i support", "i support this", "for", "in favour"),
        *("i vote for", "vote for", "approve", "approved", "i approve", "no objection", "no objections", "seconded"),
        *("im for", "im in favour", "i am in favour", "i vote in favour", "count me in favour", "my vote is for"),
        *("im against", "i am against", "count me against", "my vote is against"),
        *("against", "i vote against", "vote against", "no", "nay", "disagree", "i disagree", "object", "i object"),
        *("-1", "oppose", "opposed", "abstain", "i abstain", "abstention"),
        *(
            "cytuno",
            "cytunaf",
            "rwyn cytuno",
            "dw in cytuno",
            "dwin cytuno",
            "yn cytuno",
            "hapus",
            "rwyn hapus",
            "dwin hapus",
            "ydw",
            "o blaid",
            "cefnogi",
            "cefnogaf",
            "ie",
            "iawn",
        ),
        *("anghytuno", "yn erbyn", "rwyn erbyn", "gwrthwynebu", "na", "nage", "ymatal", "dim gwrthwynebiad"),
    }
)
"""English and Welsh phrases that people type as votes, in normalised form."""
_FOR = re.compile(
    r":(?:\+1|thumbsup|white_check_mark|heavy_check_mark|ballot_box_with_check|ok_hand):(?::skin-tone-\d:)?"
    "|[\U0001f44d\U0001f44c][\U0001f3fb-\U0001f3ff]?|[\u2705\u2714\u2611]\ufe0f?"
)
_AGAINST = re.compile(
    r":(?:-1|thumbsdown|x|negative_squared_cross_mark):(?::skin-tone-\d:)?"
    "|\U0001f44e[\U0001f3fb-\U0001f3ff]?|[\u274c\u274e\u2716]\ufe0f?"
)
_COURTESY = re.compile(
    r"\b(?:(?:many |with )?thanks(?: all| everyone| everybody)?|thank you|please|from me|100"
    r"|with (?:this|it|that)|(?:to )?this"
    r"|diolch(?: yn fawr)?|yn llwyr|gen i|gyda hyn|a hyn|os gwelwch yn dda)$|n llwyr$"
)
"""Matches a trailing courtesy or filler, such as "thanks", that does not change the meaning."""
_BREAKS = re.compile(r"[,.;!\n]")
_SIGN_OFF = re.compile(r"\b(?:(?:kind |best )?regards|best(?: wishes)?|cheers|cofion(?: gorau)?)\W*$", re.IGNORECASE)
_DASHES = "-~\N{EN DASH}\N{EM DASH}"
_WORD = re.compile(r"[^\W\d_][\w'\N{RIGHT SINGLE QUOTATION MARK}]*")
_TITLES = frozenset({"dr", "mr", "mrs", "ms", "miss", "mx", "prof", "cllr", "cyng"})
_NOT_NAMES = frozenset(
    name.casefold()
    for language in ("en", "cy")
    for names in (get_day_names, get_month_names)
    for width in ("wide", "abbreviated")
    for name in names(width, locale=language).values()
) | {"today", "tomorrow", "but", "if", "not"}
_ALSO_ANSWERS = frozenset({"yes", "no", "ok", "okay", "yep", "yup", "yeah", "ie", "iawn", "na", "nage"})
"""These also answer ordinary questions, as in "No - Carys", so only the sender's own name counts as signing them."""
MAX_SIGNATURE_WORDS = 4
_PUNCTUATION = re.compile(r"[^\w+\- ]|_")


@dataclass(frozen=True, slots=True, kw_only=True)
class TypedWords:
    """A message that looks like a vote. `thread` is its parent message's timestamp, or "" outside a thread."""

    act: Act
    channel: str
    thread: str
    signature: str = ""
    """Words after the vote, which must be the sender's name for it to count as one."""


@service_result
@dataclass(frozen=True, slots=True, kw_only=True)
class Nudged:
    refs: tuple[str, ...]


def is_like_a_vote(text: str) -> bool:
    """Return whether text looks like an attempt to vote: it has only short phrases of assent or dissent."""
    marked = _AGAINST.sub("\n-1\n", _FOR.sub("\n+1\n", text))
    parts = [core for part in _BREAKS.split(marked) if (bare := _normalise(part)) and (core := _strip_courtesy(bare))]
    return bool(parts) and LIKE_A_VOTE.issuperset(parts)


def find_signature(text: str) -> str | None:
    """Return the words after a typed vote that may be its sender's name, or None if the text is not a vote.

    The result is empty if there is nothing to check: the vote is unsigned, or clearly signed, as in "Agreed - Huw".
    """
    if is_like_a_vote(text):
        return ""
    for word in list(_WORD.finditer(text))[: -MAX_SIGNATURE_WORDS - 1 : -1]:
        before, signature = text[: word.start()].rstrip(), text[word.start() :]
        vote = _SIGN_OFF.sub("", before.rstrip(f"{_DASHES}( \n"))
        if "?" not in text and is_like_a_vote(vote):
            is_clear = before.endswith(tuple(_DASHES)) and _normalise(vote) not in _ALSO_ANSWERS
            return "" if is_clear and _is_like_a_name(signature) else signature
    return None


def _is_like_a_name(text: str) -> bool:
    return all(word[0].isupper() and word.strip(".,!").casefold() not in _NOT_NAMES for word in text.split())


def _is_own_name(signature: str, sender: Person | None) -> bool:
    """Return whether a signature has only parts of the sender's name or their initials, ignoring titles and accents."""
    names, signed = _split_name(sender.name if sender else ""), _split_name(signature)
    initials = [name[0] for name in names]
    return bool(signed) and {*names, *initials, "".join(initials)}.issuperset(signed)


def _split_name(name: str) -> list[str]:
    unaccented = "".join(char for char in unicodedata.normalize("NFKD", name) if not unicodedata.combining(char))
    return [word for word in re.findall(r"\w+", unaccented.casefold()) if word not in _TITLES]


def _strip_courtesy(phrase: str) -> str:
    while phrase not in LIKE_A_VOTE and (shorter := _COURTESY.sub("", phrase).strip(" -")) != phrase:
        phrase = shorter
    return phrase


def _normalise(text: str) -> str:
    """Normalise text to lower case and single spaces, without punctuation."""
    plain = unicodedata.normalize("NFKC", text).casefold()
    return " ".join(_PUNCTUATION.sub("", plain.replace("\N{RIGHT SINGLE QUOTATION MARK}", "")).split())


def nudge(tx: Transaction, command: TypedWords) -> Nudged | None:
    """Send the voting buttons privately to a voter who typed a vote, at most once for each decision.

    In a card's thread, that decision is meant. In the channel itself, it is every open one that they have not answered.
    """
    if command.signature and not _is_own_name(command.signature, tx.person(command.act.person)):
        return None
    if command.thread:
        ident = tx.decision_of_card(command.channel, command.thread)
        decisions = [parent] if ident and (parent := tx.decision(ident)) is not None else []
    else:
        body = tx.body_in_channel(command.channel)
        decisions = [*tx.decisions(body=body.id, state=DecisionState.OPEN)] if body else []
    refs = []
    for decision in decisions:
        seat = _find_voting_seat(tx, decision, command.act.person)
        if seat and (command.thread or seat not in load_facts(tx, decision).responded):
            notify(tx, "nudge", decision, command.act.person, decision.id, data={"seat": seat})
            refs.append(decision.ref)
    return Nudged(refs=tuple(refs)) if refs else None


def _find_voting_seat(tx: Transaction, decision: Decision, person: str) -> str:
    """Return the seat in which a person may vote on the decision now, or "" if there is none."""
    closes = decision.closes_at
    if decision.state is not DecisionState.OPEN or (closes is not None and tx.now() >= closes):
        return ""
    if decision.discussed_at(tx.now()):
        return ""
    right = right_to_vote(tx, decision, tx.terms_on(decision), person, None)
    return "" if isinstance(right, Finding) else right.seat
