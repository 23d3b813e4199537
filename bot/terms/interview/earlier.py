"""Build terms from the ten questions, or the unfinished interview, that an earlier release left in a draft."""

import re
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

from bot.rules.editing.questions import ROLES, put
from bot.terms.interview.phrases import is_none, parse_number, parse_period, parse_share
from bot.terms.interview.roles import NO_VICE_CHAIR, Role, parse_roles, read_committee
from bot.terms.interview.state import Interview
from bot.terms.interview.terms import build_terms
from bot.terms.interview.topic_steps import list_settled_fields
from bot.terms.interview.topics import TOPICS, check_topic, list_topics, select_answers

if TYPE_CHECKING:
    from bot.text import Words

Fields = dict[str, str]
DEFAULTS: Mapping[str, str] = {
    "chair": "",
    "quorum": "majority",
    "vote": "majority",
    "money": "same",
    "tie": "casting",
    "between": "7",
    "notice": "7",
    "conflicts": "away",
}
UNASKED: Mapping[str, str] = {"deputies": "no", "proxies": "no", "urgent": "no", "ratify": "no", "consensus": "no"}
"""What the ten questions assumed about everything else."""
_SAME_NAME = ("name", "members", "money_from", "tie", "conflicts")
_BASE = re.compile(r"(?P<share>.+?)(?:[- ](?P<base>members|present))?")
_INCLUDING = re.compile(r"(?P<size>.+?),? including the chair(?P<vice> or (?:the )?(?:vice|deputy)[- ]chair)?")

_STAND_INS: Mapping[str, Mapping[str, str]] = {
    "members": {"members": "Chair, Member x4"},
    "quorum": {"quorum_share": "majority", "quorum_of": "voting", "quorum_chair": "no"},
    "quorum-roles": {"quorum_groups": ""},
    "vote": {"vote_share": "majority", "vote_of": "voting", "vote_other": "no", "consensus": "no"},
    "majorities": {"vote_other": "no"},
    "tie": {"tie": "lost"},
    "deputies": {"deputies": "no", "proxies": "no"},
    "conflicts": {"conflicts": "away"},
    "between": {"written": "no", "urgent": "no", "ratify": "no"},
    "notice": {"notice": "none"},
}
"""Answers that let terms be built. They are never shown, and the draft can't be sent until each is replaced."""
_QUESTIONS = {
    "members": ROLES,
    "chair_role": "members.chair",
    "vice_chair_role": "members.vice-chair",
    "quorum_share": "quorum.share",
    "vote_share": "majority.share",
    "vote_of": "majority.base",
    "consensus": "majority.consensus",
    "tie": "majority.tie",
    "vote_other": "spending.larger",
    "deputies": "deputies.deputies",
    "proxies": "deputies.proxies",
    "conflicts": "interests.counted",
    "written": "remote.carries",
    "urgent": "urgent.taker",
    "ratify": "remote.ratified",
}
"""The question on "Your rules" that each of the interview's fields answers."""
_FORMS = {
    "members": "members",
    "chair": "members",
    "quorum": "quorum",
    "quorum-roles": "quorum",
    "vote": "majority",
    "majorities": "spending",
    "tie": "majority",
    "deputies": "deputies",
    "conflicts": "interests",
    "between": "remote",
    "notice": "notice",
    "deadlines": "tasks",
}


# Translate answers to the ten questions that came before the interview.
# They remain as the flags of `quorate new-terms`, and in set-up forms that were open during an upgrade.


def from_ten_answers(answers: Mapping[str, str]) -> Interview:
    """Return an interview that has these answers filled in, with none of them confirmed."""
    roles = tuple(parse_roles(answers.get("members", "")))
    fields = {name: answers[name] for name in _SAME_NAME if answers.get(name)}
    for name in ("chair", "quorum", "vote", "money", "between", "notice"):
        if name in answers:
            fields |= translate(name, answers[name], roles) or {}
    return Interview(answers=fields)


def translate(name: str, answer: str, roles: tuple[Role, ...]) -> Fields | None:
    """Return the interview's fields for one earlier answer, or None if it can't be understood."""
    plain = " ".join(answer.casefold().split())
    if name == "chair":
        return _translate_chair(answer, roles)
    if name == "quorum":
        return _translate_quorum(plain)
    if name in {"vote", "money"}:
        return _translate_majority(name, plain)
    if name in {"between", "notice"}:
        return _translate_days(name, plain)
    return {name: answer}


def _translate_chair(answer: str, roles: tuple[Role, ...]) -> Fields | None:
    """Read "Chair, Vice-Chair". With no answer, the first two voting roles hold those offices."""
    known = {role.title.casefold(): role.id for role in roles}
    names = [" ".join(piece.casefold().split()) for piece in re.split(r"[,\n]", answer) if piece.strip()]
    splits = ([", ".join(part) for part in (names[:at], names[at:]) if part] for at in range(len(names)))
    # A title can contain commas of its own.
    titles = next((titles for titles in splits if all(title in known for title in titles)), [])
    ids = [known[title] for title in titles] if names else [role.id for role in roles if role.votes][:2]
    if not ids or len(set(ids)) < len(ids):
        return None
    return {"chair_role": ids[0], "vice_chair_role": next(iter(ids[1:]), NO_VICE_CHAIR)}


def _translate_quorum(answer: str) -> Fields | None:
    including = _INCLUDING.fullmatch(answer)
    size = including["size"] if including else answer
    fields = {
        "quorum_of": "voting",
        "quorum_chair": "no" if not including else "either" if including["vice"] else "chair",
    }
    if (number := parse_number(size)) is not None:
        return fields | {"quorum_number": str(number)}
    return fields | {"quorum_share": size} if parse_share(size) else None


def _translate_majority(name: str, answer: str) -> Fields | None:
    if (name, answer) == ("money", "same"):
        return {"vote_other": "no"}
    if (name, answer) == ("vote", "consensus"):
        return {"consensus": "yes", "vote_share": "all", "vote_of": "voting"}
    match = _BASE.fullmatch(answer)
    if match is None or parse_share(match["share"]) is None:
        return None
    fields = {f"{name}_share": match["share"], f"{name}_of": match["base"] or "voting"}
    return fields | ({"vote_other": "yes"} if name == "money" else {})


def _translate_days(name: str, answer: str) -> Fields | None:
    """Read a number of days. For notice these have always been clear days, unless another unit is named."""
    days = parse_number(answer)
    if name == "between":
        if is_none(answer):
            return {"written": "no"}
        return {"written": "same", "written_days": str(days)} if days else None
    if is_none(answer):
        return {"notice": "none"}
    return {"notice": f"{days} clear days"} if days else {"notice": answer} if parse_period(answer) else None


def build_unfinished_terms(interview: Interview, words: Words) -> dict[str, Any]:
    """Return terms with every usable answer, in which `unanswered` names the rest."""
    answers, unanswered = dict(interview.answers), []
    for topic in TOPICS:
        if topic not in list_topics(answers):
            continue
        completed = _complete(topic, answers)
        used = select_answers(completed)
        replaced = [field for field in completed if completed[field] != answers.get(field, "")]
        unanswered += [
            _QUESTIONS.get(field, _FORMS[topic]) for field in replaced if field in used or answers.get(field)
        ]
        unanswered += _list_unconfirmed(interview, topic)
        answers = completed
    data = build_terms(interview.change(answers=answers), words)
    put(data, "unanswered", list(dict.fromkeys(unanswered)))
    return data


def _complete(topic: str, answers: dict[str, str]) -> dict[str, str]:
    """Return the answers with stand-ins for a topic's missing ones or, if that is not enough, for all of them."""
    if not check_topic(topic, answers):
        return answers
    stand_ins = _STAND_INS.get(topic, {})
    if topic == "chair":
        stand_ins = {"chair_role": read_committee(answers).voting[0].id, "vice_chair_role": NO_VICE_CHAIR}
    filled = answers | {field: value for field, value in stand_ins.items() if not answers.get(field)}
    if not check_topic(topic, filled):
        return filled
    cleared = {question.field: "" for question in TOPICS[topic] if question.field != "name"}
    return answers | cleared | dict(stand_ins)


def _list_unconfirmed(interview: Interview, topic: str) -> Iterator[str]:
    """Yield the forms to check because a topic was reopened, or was not reached. They show any answers that it has."""
    if topic in interview.confirmed:
        return
    if topic == "deadlines":
        yield _FORMS[topic]
    for field in sorted({question.field for question in TOPICS[topic]} - list_settled_fields(interview) - {"name"}):
        if interview.answers.get(field):
            yield _QUESTIONS.get(field, _FORMS[topic]).partition(".")[0]
