"""Put the answers and the worked examples into words."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import TYPE_CHECKING

from babel.dates import get_month_names

from bot.rules.parsing.money import read_cost_line, sum_typed
from bot.rules.parsing.numbers import Share
from bot.terms.interview.examples import MEETING_DAY, Example
from bot.terms.interview.phrases import parse_frequency, parse_number, parse_period, parse_share
from bot.terms.interview.roles import Committee, Role, read_committee
from bot.terms.interview.rule_data import (
    ORDINARY,
    OTHER_SPENDING,
    OWN_NUMBERS,
    RULE_OF_CLASS,
    SPECIAL,
    SPENDING,
    Attendance,
    Quorum,
    Tally,
    is_chair_left_out,
    read_majorities,
    read_quorum,
)

if TYPE_CHECKING:
    from bot.text import Words

Answers = Mapping[str, str]
_CLASS_OF_RULE = {rule: name for name, rule in RULE_OF_CLASS.items()}
_MAX_LISTED = 15
"""An example lists this many titles at most, and counts the rest."""


def name_classes(answers: Answers, words: Words) -> dict[str, str]:
    """Return the title of each class of decision."""
    typed = answers.get("money_from", "")
    pence = sum_typed(typed) if typed else None
    what = "sum" if isinstance(pence, int) else "class" if typed else "any"
    for word, pounds in (read_cost_line(typed) or {}).items():
        what, pence = "over" if word == "over" else "sum", pounds * 100
    return {
        ORDINARY: words.say("asked-title-ordinary"),
        SPENDING: words.say(
            "asked-title-money", what=what, sum=words.money(pence) if isinstance(pence, int) else typed
        ),
        OTHER_SPENDING: words.say("interview-other-spending"),
        SPECIAL: answers.get("special_title", ""),
    }


def describe_rule(rule: str, answers: Answers, words: Words) -> str:
    """State a rule that the answers give, in whole sentences."""
    return " ".join(_list_sentences(rule, answers, read_committee(answers), words))


def _list_sentences(rule: str, answers: Answers, committee: Committee, words: Words) -> Iterator[str]:
    key, value = f"interview-rule-{rule}", answers.get(rule, "")
    match rule:
        case "members" | "chair":
            yield from _describe_people(rule, committee, words)
        case "quorum":
            yield from _describe_quorum(read_quorum(answers, committee), answers, words)
        case "vote" | "money" | "special":
            yield from _describe_majority(_CLASS_OF_RULE[rule], answers, committee, words)
        case "notice" | "extra_notice" | "items" | "papers" | "minutes":
            period = _describe_period(value, words)
            yield words.say(f"{key}.period", period=period) if period else words.say(f"{key}.is-no")
        case "rhythm" | "review":
            yield words.say(f"{key}.often", often=_describe_frequency(value, words))
        case "request":
            yield from _describe_request(answers, words)
        case _:
            yield words.say(f"{key}.is-{value}")
    yield from _describe_details(rule, answers, committee, words)


def _describe_majority(name: str, answers: Answers, committee: Committee, words: Words) -> Iterator[str]:
    key, majority = "interview-rule-vote", read_majorities(answers)[name]
    sentence = words.say(f"{key}.needs", share=_describe_share(majority.share, words), of=majority.of)
    yield sentence if name == ORDINARY else words.say("colon", label=name_classes(answers, words)[name], said=sentence)
    if majority.of == "members":
        yield words.say(f"{key}.total", has_chair="no" if is_chair_left_out(answers, committee) else "yes")
    if majority.of == "present":
        yield words.say(f"{key}.{'present' if answers.get('proxies', 'no') == 'no' else 'proxies'}")
    if name == SPENDING and "money_from" in answers:
        yield words.say(f"interview-rule-money.{'by-cost' if read_cost_line(answers['money_from']) else 'other'}")


def _describe_details(rule: str, answers: Answers, committee: Committee, words: Words) -> Iterator[str]:
    """State the follow-up answers to a rule, and what is assumed about who can use it."""
    key = f"interview-rule-{rule}"
    if rule == "written" and answers[rule] != "no":
        yield words.say(f"{key}.open", period=_describe_period(f"{parse_number(answers['written_days'])} days", words))
        if is_chair_left_out(answers, committee):
            yield words.say("interview-rule-tie.is-casting-only")
    if rule == "urgent" and answers[rule] != "no":
        special = answers["special_title"] if SPECIAL in read_majorities(answers) else ""
        yield words.say(f"{key}.except", title=special) if special else words.say(f"{key}.any")
        if "urgent_consult" in answers:
            yield words.say(f"{key}.consult", whom=answers["urgent_consult"])
    if rule in {"notice", "extra_notice"}:
        yield words.say(f"interview-rule-notice.{'by' if committee.vice_chair else 'by-chair'}")


def _describe_people(rule: str, committee: Committee, words: Words) -> Iterator[str]:
    if rule == "chair":
        offices = {"chair": committee.chair, "vice": committee.vice_chair}
        yield from (words.say(f"interview-rule-chair.{key}", role=role.title) for key, role in offices.items() if role)
        return
    sets = {
        "voting": committee.voting,
        "voteless": [role for role in committee.members if not role.votes],
        "attending": [role for role in committee.roles if not role.is_member],
    }
    for key, roles in sets.items():
        if roles:
            yield words.say(f"interview-rule-members.{key}", count=len(roles), roles=_list_roles(roles, words))


def _list_roles(roles: Sequence[Role], words: Words) -> str:
    counts = Counter(role.group for role in roles)
    titles = [group if count == 1 else f"{group} ×{count}" for group, count in counts.items()]
    if rest := sum(list(counts.values())[_MAX_LISTED:]):
        titles[_MAX_LISTED:] = [words.say("interview-others", count=rest)]
    return "; ".join(titles) if any("," in title for title in titles) else ", ".join(titles)


def _describe_share(share: Share, words: Words) -> str:
    if share.is_all:
        return words.say("interview-share.all")
    fraction = words.share(f"{share.top}/{share.bottom}")
    return words.say(f"interview-share.{'more-than' if share.is_strict else 'at-least'}", share=fraction)


def _describe_quorum(quorum: Quorum, answers: Answers, words: Words) -> Iterator[str]:
    key = "interview-rule-quorum"
    if quorum.share is None:
        yield words.say(f"{key}.number", count=quorum.needed(), of=quorum.of)
    else:
        share = words.say(f"{key}.of", share=_describe_share(quorum.share, words), of=quorum.of)
        yield words.say(f"{key}.{quorum.both if quorum.number else 'share'}", share=share, count=quorum.number or 0)
        yield words.say(f"{key}.now", count=quorum.needed())
    if quorum.chair != "no":
        yield words.say(f"{key}.is-{quorum.chair}")
    if quorum.need == OWN_NUMBERS:
        for group, number in zip(quorum.groups, quorum.counts, strict=False):
            yield words.say(f"{key}.own", count=number, role=quorum.committee.groups[group][0].group)
    elif quorum.groups:
        roles = "; ".join(quorum.committee.groups[group][0].group for group in quorum.groups)
        need, _, count = quorum.need.rpartition("-")
        yield words.say(f"{key}.{'most' if count == 'most' else need or 'some'}", count=count, roles=roles)
    if "quorum_deputy" in answers:
        yield words.say(f"{key}.deputy-{answers['quorum_deputy']}")


def _describe_period(text: str, words: Words) -> str:
    period = parse_period(text)
    return words.say("rule-length", count=period.count, unit=period.unit) if period else ""


def _describe_frequency(text: str, words: Words) -> str:
    frequency = parse_frequency(text)
    if frequency is None:
        return text
    names = get_month_names(locale=words.locale)
    months = words.listing(names[month] for month in frequency.months)
    return words.say(f"interview-often.{frequency.unit}", count=frequency.count, months=months)


def _describe_request(answers: Answers, words: Words) -> Iterator[str]:
    if (share := parse_share(answers["request"])) is not None:
        yield words.say("interview-rule-request.share", share=_describe_share(share, words))
    else:
        yield words.say("interview-rule-request.number", count=parse_number(answers["request"]))
    if period := _describe_period(answers.get("request_days", ""), words):
        yield words.say("interview-rule-request.within", period=period)


def describe_example(example: Example, answers: Answers, words: Words) -> str:
    """Ask an example's question."""
    committee, situation = read_committee(answers), example.situation
    if isinstance(situation, Attendance):
        return " ".join(_describe_attendance(situation, committee, words))
    if isinstance(situation, date):
        return words.say(f"interview-example-{example.rule}", held=words.day(MEETING_DAY), given=words.day(situation))
    question = " ".join(_describe_tally(situation, committee, words))
    if example.rule in {"vote", "tie"}:
        return question
    return words.say("colon", label=name_classes(answers, words)[_CLASS_OF_RULE[example.rule]], said=question)


def _describe_attendance(attendance: Attendance, committee: Committee, words: Words) -> Iterator[str]:
    key, total, vacancies = "interview-example-quorum", len(committee.voting), len(attendance.vacant)
    yield words.say(f"{key}.{'vacancies' if vacancies else 'full'}", total=total, filled=total - vacancies)
    officers = (committee.chair, committee.vice_chair)
    voting = sorted((role for role in attendance.present if role.votes), key=lambda role: role not in officers)
    if voting:
        yield words.say(f"{key}.present", count=len(voting), roles=_list_roles(voting, words))
    else:
        yield words.say(f"{key}.no-voters")
    if committee.has_non_voting_members:
        yield words.say(f"{key}.others", count=len(committee.members) - total)
    if voteless := [role for role in attendance.present if not role.votes]:
        yield words.say(f"{key}.voteless", roles=_list_roles(voteless, words))
    has_chair, has_vice_chair = (role in attendance.present for role in officers)
    if not has_chair:
        yield words.say(f"{key}.{'no-chair' if not committee.vice_chair else 'vice' if has_vice_chair else 'neither'}")
    elif committee.chair is not None and committee.chair.group != committee.chair.title:
        yield words.say(f"{key}.chair")
    if attendance.deputised is not None:
        yield words.say(f"{key}.deputy", role=attendance.deputised.title)
    yield words.say(key)


def _describe_tally(tally: Tally, committee: Committee, words: Words) -> Iterator[str]:
    key, total = "interview-example-vote", len(committee.voting)
    yield words.say(f"{key}.present", count=total - tally.absent, total=total)
    if tally.casting:
        yield words.say(f"{key}.chair")
    yield words.say(f"{key}.votes", yes=tally.in_favour, no=tally.against, abstaining=tally.abstaining)
    if tally.in_favour == tally.against:
        yield words.say(f"{key}.tie")
    yield words.say(key)
