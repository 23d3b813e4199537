"""Turn an outbox message into an email, for someone who takes part without Slack.

Mailboxes are shared, forwarded and archived, so an email says less than a notification in Slack. It never has a choice,
anything confidential, or the words of an interest or a view. Those are on the reader's page.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import partial
from html import unescape

from bot.rules.facts.findings import Outcome, Result, Waiting
from bot.rules.schema.calendar import OWN
from bot.services.briefs.decision import DecisionBrief
from bot.services.briefs.meeting import MeetingBrief
from bot.services.briefs.messages import CurrentData, ItemRequest
from bot.services.decisions.editing import MORE_TIME
from bot.services.decisions.reminders import OPENED
from bot.services.documents.attachments import Attachment
from bot.services.duties.duty import OF_THE_TERMS
from bot.services.participants.viewers import Seated
from bot.services.reminders.digests import DigestBrief, DigestLine
from bot.services.reminders.emails import OUTAGES, WELCOME, Envelope, Trouble
from bot.services.results.status import SUPERSEDED, MayAct, State
from bot.text import Words, cut, escape, own, own_lines, words
from bot.text.marks import as_text
from bot.views.components.message_parts import Data, text_of
from bot.views.decisions.card import format_title, summarise, summarise_proposal
from bot.views.decisions.layout import sitting
from bot.views.decisions.wording import by_when, read_in
from bot.views.duties.tasks import WITHOUT_DAY
from bot.views.email_subjects import shorten
from bot.views.email_urgency import describe_urgency
from bot.views.meetings.confidentiality import redact_for_email, remove_public_titles
from bot.views.messages import render
from storage.facts import DecisionState
from storage.message_kinds import get_weight, has_trait
from storage.message_traits import Mail, Spending, Weight

Subject = DecisionBrief | MeetingBrief | Seated | ItemRequest | CurrentData | DigestBrief | None

FIRST_REQUESTS = frozenset({OPENED, "extended", MORE_TIME, "discussion"})
"""The slots in which a request to vote is not a reminder."""
PUBLIC_TASKS = frozenset({*OF_THE_TERMS, "action"})
"""The tasks whose titles anyone may read. A confidential action's words are already withheld."""
MENTION = re.compile(r"<@(\w+)>")
_URL = re.compile("(?:[,;]?( ))?https?:\u2060//\\S*[^\\s.,;)]", re.IGNORECASE)
MAX_HEADLINE_LENGTH = 300
"""Enough for a task, its deadline and the longest title."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Email:
    subject: str
    text: str
    headlines: tuple[str, ...]
    link_label: str


def describe_news(kind: str, about: Subject, data: Data) -> str:
    """Return what an update must change before it is emailed, or "" if this update is never emailed."""
    if isinstance(about, DecisionBrief) and about.outcome is not None and _gives_result(kind, about, data):
        return _summarise_result(about, about.outcome)
    if kind == "person-alert":
        return Trouble.RESUMED.value if data.get("trouble") == Trouble.RESUMED else ""
    if kind == "proxy-votes" and "revision" in data and not data.get("state"):
        return f"{data['mandate']} {data['revision']}"
    is_repeated = has_trait(kind, Mail.ASKED_AGAIN) or has_trait(kind, Mail.TOLD_AGAIN)
    if not is_repeated or (message := render(kind, about, data, (words(),))) is None:
        return ""
    if has_trait(kind, Mail.TOLD_AGAIN):
        return "" if data.get("has_ended") else message.text  # It is not news that cover has run its course.
    is_over = (
        kind == "matter-told"
        and isinstance(about, DecisionBrief)
        and about.decision.current_state is not DecisionState.OPEN
    )
    is_over |= kind == "casting-request" and isinstance(about, DecisionBrief) and about.casting_voter is None
    is_asking = not is_over and any(block["type"] == "actions" for block in message.blocks)
    return re.split(r": |\n", message.text)[0] if is_asking else ""


def _gives_result(kind: str, brief: DecisionBrief, data: Data) -> bool:
    """The notice of a hold that has already ended says only that."""
    if kind == "result-corrected":
        return data.get("stage") != "held" or brief.decision.hold is not None
    return kind == "result-notice" or has_trait(kind, Spending.CHANGES_RESULT)


def list_told_already(kind: str, about: Subject) -> list[str]:
    """Return the earlier news that makes an update needless: the same result, before it was signed or ratified."""
    if kind != "result-notice" or not isinstance(about, DecisionBrief) or (outcome := about.outcome) is None:
        return []
    if about.status.may_act not in (MayAct.YES, MayAct.PROVISIONALLY, MayAct.ONCE_SIGNED):
        return []
    steps = ({Waiting.SIGNATURE}, {Waiting.RATIFICATION}, {Waiting.SIGNATURE, Waiting.RATIFICATION})
    return [_summarise_result(about, outcome, undone) for undone in steps]


def _summarise_result(brief: DecisionBrief, outcome: Outcome, undone: Collection[Waiting] = ()) -> str:
    """Sent emails are stored with a hash of this, so it must stay the same for a result whose status is unchanged."""
    if brief.status.conditions.is_ratification_unannounced:  # It is not news yet, so neither is its removal.
        undone = {*undone, Waiting.RATIFICATION}
    waits, status = sorted({*outcome.waiting_for, *undone}), brief.status
    signed = None if Waiting.SIGNATURE in undone else brief.signature and brief.signature.signed
    summary = f"{outcome.result} {waits} {signed} {brief.dispute is None or brief.dispute.stands}"
    is_in_summary = outcome.result is not Result.CARRIED or status.state in (
        State.DISPUTED,
        State.DECLINED,
        *SUPERSEDED,
    )
    is_held = not is_in_summary and status.may_act in (MayAct.NOT_YET, MayAct.STOP)
    return f"{summary} {status.may_act}" if is_held else summary


def write_text(kind: str, about: Subject, data: Data, words: Words) -> str | None:
    """Return what an email may say of a message, with Slack's mentions and escapes. None means nothing to send."""
    if kind == "file":
        return words.say("email-file") if data.get("unasked") else None
    about, data = _hide_private(kind, about, data, words)
    if kind == "receipt" and isinstance(about, DecisionBrief) and about.reader and about.reader.my_ballot:
        data = {**data, "ballot": about.reader.my_ballot[1]}  # The same vote may have been repeated since.
    if has_trait(kind, Mail.NEVER) or (message := render(kind, about, {**data, "numbered": True}, (words,))) is None:
        return None
    is_confidential = data.get("confidential") or (
        isinstance(about, DecisionBrief) and about.decision.confidential is not None
    )
    if has_trait(kind, Mail.TO_PROPOSER):
        text = _describe_own_proposal(kind, message.text, data, words, is_confidential=bool(is_confidential))
    elif has_trait(kind, Mail.IN_FULL) and not is_confidential:
        reason = as_text(own_lines(text_of(data, "reason"), 1000)) if kind == "withdrawn" else ""
        text = _separate_quotation(_fit_first_line(message.text, kind, about, words), reason)
        if kind == "receipt" and isinstance(about, DecisionBrief) and data.get("capacity") == "alternate":
            text += "\n" + as_text(words.say("email-as-deputy", member=sitting(about, str(data["seat"]), words)))
    else:
        text = _say_something_waits(kind, about, data, words)
    if has_trait(kind, Mail.RECEIPT) and data.get("replaced"):
        text = text.replace(words.say(f"{kind}-notified"), words.say(f"email-{kind}-changed"), 1)
    is_reminder = kind in {"reminder", "proxy-reminder"} and data.get("slot", OPENED) not in FIRST_REQUESTS
    return f"{words.say('email-reminder')}: {text}" if is_reminder else text


def list_not_attached(attachments: Sequence[Attachment], words: Words) -> str:
    """Name the open papers and minutes that an email has no room for."""
    titles = (
        own(row.brief.uploads[0].upload.title, 100) if row.brief.uploads else words.say("document-minutes")
        for row in attachments
    )
    return as_text(words.say("email-not-attached", files="; ".join(dict.fromkeys(titles))))


def _hide_private(kind: str, about: Subject, data: Data, words: Words) -> tuple[Subject, Data]:
    if isinstance(about, CurrentData):
        return None, about.public
    if isinstance(about, MeetingBrief):
        return (redact_for_email if kind == "agenda" else remove_public_titles)(about), data
    if isinstance(about, DigestBrief):
        return replace(about, lines=tuple(_hide_private_task(line, words) for line in about.lines), settled=()), data
    return about, data


def _describe_own_proposal(kind: str, text: str, data: Data, words: Words, *, is_confidential: bool) -> str:
    """Give the outcome of the reader's proposal. Its title is left out once it is that of a confidential vote."""
    ref = text_of(data, "ref")
    state = "sent" if kind == "proposal-sent" else "started" if ref else "declined"
    lead = words.say(f"email-proposal-{state}")
    is_unknown = bool(ref) and "confidential" not in data  # queued by an earlier release
    matter = ref if is_confidential or is_unknown else as_text(own(text_of(data, "title"), 150))
    detail = words.say("email-proposal-declined.reason") if state == "declined" else text.partition("\n")[0]
    return f"{words.say('colon', label=lead, said=matter) if matter else lead}\n{detail}"


def is_superfluous(kind: str, about: Subject, data: Data) -> bool:
    """Return whether a confirmation of the reader's own act is out of date, or another email gives it."""
    if kind == "cover-requested":  # The email about their apologies says whom they asked.
        return bool(data.get("meeting_id"))
    if not has_trait(kind, Mail.RECEIPT):
        return False
    current = (
        about.reader.my_ballot if kind == "receipt" and isinstance(about, DecisionBrief) and about.reader else None
    )
    is_overtaken = data.get("stands") is False or (current is not None and current[0] != data.get("choice"))
    return is_overtaken or data.get("replaced") == data.get("choice")


def is_overtaken(kind: str, about: Subject, data: Data, first_tried_at: datetime, now: datetime) -> bool:
    """Return whether a message went out of date while its email was failing. Most views work that out themselves."""
    if has_trait(kind, Mail.BEFORE_MEETING) and isinstance(about, MeetingBrief):
        return first_tried_at < about.meeting.held_at <= now
    return kind == "person-alert" and data.get("trouble") in OUTAGES


def _hide_private_task(line: DigestLine, words: Words) -> DigestLine:
    """Keep only the deadline of a task whose title may come from a confidential item."""
    task = line.owed
    if task.decision or task.title in {"", line.body.name} or task.name in PUBLIC_TASKS:
        return line
    name, title = task.name if task.name in WITHOUT_DAY else OWN, words.say("email-task")
    return replace(line, owed=replace(task, name=name, title=title, amount_pence=0, to_rule=None, words={}))


def _fit_first_line(text: str, kind: str, about: Subject, words: Words) -> str:
    """Make the first line, which becomes the subject, name the vote or meeting and stop there."""
    lead, *lines = text.split("\n")
    if isinstance(about, MeetingBrief) and lines[1:2] == [words.deadline(about.meeting.held_at, about.meeting.zone)]:
        return "\n".join([f"{lead.rstrip('.')}: {lines[0]}, {lines[1]}", *lines[2:]])
    if kind == "cover-requested" and lines:
        return "\n".join([f"{lead.rstrip('.')}: {lines[0]}", *lines[1:]])
    if isinstance(about, DecisionBrief):
        title = as_text(summarise(read_in(about, words), words, ""))
        text = text.replace(f"{title} ", title.removesuffix(".") + "\n", 1)
        if request := _get_plain_request(about, words):
            text = text.replace(f"{request}. ", f"{request}: ", kind == "vote-opened")
        return _separate_quotation(text, as_text(summarise_proposal(read_in(about, words), words)[0]))
    return text


def _separate_quotation(text: str, quotation: str) -> str:
    """Put someone's words on a line of their own, so that an email in two languages can give them once."""
    pattern = rf"(?:\n|(?<=[.?!…]) )({re.escape(quotation)}\.?)(?: |$)"
    return re.sub(pattern, r"\n\1\n", text, count=1).rstrip() if quotation else text


def _say_something_waits(kind: str, about: Subject, data: Data, words: Words) -> str:
    is_open = isinstance(about, DecisionBrief) and about.decision.current_state is DecisionState.OPEN
    is_request = get_weight(kind) is Weight.ASKS or has_trait(kind, Mail.ASKS)
    is_request |= kind == "matter-told" and is_open
    lead = words.say("email-saved" if kind.endswith("receipt") else "email-asks" if is_request else "email-waits")
    if has_trait(kind, Mail.DESCRIBED) and not (
        isinstance(about, DecisionBrief) and about.decision.confidential is not None
    ):
        lead = words.say(f"email-about-{kind}")
    if not isinstance(about, DecisionBrief):
        return lead
    closes_at = about.decision.closes_at if is_open else None
    deadline = words.say("email-closes", when=words.deadline(closes_at, about.decision.zone)) if closes_at else ""
    matter = (
        about.decision.ref
        if about.decision.confidential is not None
        else escape(own(read_in(about, words).decision.title, 200))
    )
    if has_trait(kind, Mail.RECEIPT):
        lead = words.say(f"{kind}-notified")
    elif urgency := describe_urgency(kind, about, data, words):
        lead = urgency
    elif about.decision.confidential is not None and is_open and has_trait(kind, Mail.ASKS_FOR_VOTE):
        lead = words.say("duty-vote-proxy" if kind.startswith("proxy-") else "card-confidential-title")
        return f"{lead}: {matter} · {as_text(by_when(about, words))}"
    elif (
        about.decision.confidential is not None
        and about.outcome is not None
        and kind in {"result-notice", "matter-told"}
    ):
        lead = words.say("email-confidential-result")
    return f"{words.say('colon', label=lead, said=matter)}\n{deadline}".strip()


def compose(
    kind: str,
    texts: Sequence[tuple[Words, str]],
    envelope: Envelope,
    names: Mapping[str, str],
    link: str,
    *,
    about: Subject = None,
    topic: str = "",
) -> Email:
    """Write the headline, the one link, the details and the small print. What the languages share is given once."""
    headlines, subjects, labels, details = [], [], [], []
    for language, text in texts:
        to_plain = partial(_to_plain, words=language, names=names, has_link=bool(link))
        headline, rest = _split_headline(to_plain(text), to_plain(as_text(_get_title(about, envelope, language))))
        if isinstance(about, DecisionBrief) and len(texts) > 1:  # A count after the title would stop it being shared.
            ending = to_plain(as_text(summarise(read_in(about, language), language, ""))).removesuffix(".")
            lead, found, count = headline.partition(f"{ending}, ")
            headline, rest = (lead + ending, f"{count}\n{rest}".strip()) if found else (headline, rest)
        request = to_plain(_get_plain_request(about, language))
        is_vote = bool(request) and f"{request}: " in headline
        headlines.append(headline)
        subjects.append(_shorten_subject(kind, headline, request, about, language) if len(texts) > 1 else headline)
        labels.append(language.say("email-vote.button" if is_vote else "email-open"))
        details.append(rest.splitlines())
    if isinstance(about, DecisionBrief):  # Lines of an agenda can be the same too, but belong in each list.
        shared = [line for line in details[0] if all(line in lines for lines in details)]
        details = [shared, *([line for line in lines if line not in shared] for lines in details)]
    headline, label = _merge(headlines, "\n"), " / ".join(labels)
    parts = [headline, f"{label}:\n{link}" if link else "", *("\n".join(lines) for lines in details)]
    parts += [_write_small_print(kind, envelope, language, has_link=bool(link)) for language, _ in texts]
    if len(texts) > 1:
        languages = [language for language, _ in texts]
        titles = [_name_vote(about, language) for language in languages]
        committee = " ".join(envelope.body.name.split()) if envelope.body else ""
        subjects = shorten(kind, list(zip(languages, subjects, strict=True)), about, titles, committee, topic=topic)
    subject = _merge([cut(line, MAX_HEADLINE_LENGTH) for line in subjects], " / ")
    return Email(subject=subject, text="\n\n".join(filter(None, parts)), headlines=(headline,), link_label=label)


def _shorten_subject(kind: str, headline: str, request: str, about: Subject, words: Words) -> str:
    """Leave the date to the body. Given in two languages, it would push the title out of sight in an inbox."""
    if has_trait(kind, Mail.SHORT_SUBJECT):
        return words.say(f"email-subject-{kind}")
    if not request or not isinstance(about, DecisionBrief):
        return headline
    label = words.say("email-vote.urgent" if about.periods.is_urgent else "email-vote")
    return headline.removesuffix(f" · {request}").replace(f"{request}: ", f"{label}: ", 1)


def _name_vote(about: Subject, words: Words) -> str:
    """Return a vote's title as an email may give it, or "" if this is not a vote."""
    if not isinstance(about, DecisionBrief):
        return ""
    title = as_text(format_title(read_in(about, words), words))
    return about.decision.ref if about.decision.confidential is not None else _to_plain(title, words, {}, has_link=True)


def _get_title(about: Subject, envelope: Envelope, words: Words) -> str:
    if isinstance(about, DecisionBrief):
        return format_title(read_in(about, words), words)
    return own(envelope.body.name, 100) if envelope.body else ""


def _get_plain_request(about: Subject, words: Words) -> str:
    """Return "Vote by" and the deadline, or "" if this is not an open vote."""
    if (
        not isinstance(about, DecisionBrief)
        or about.decision.current_state is not DecisionState.OPEN
        or about.decision.closes_at is None
    ):
        return ""
    is_special = about.needs_no_vote or about.consenting or about.periods.discussed_until
    return "" if is_special or about.is_being_recorded else as_text(by_when(about, words))


def _split_headline(text: str, title: str) -> tuple[str, str]:
    """Split off the first line's first sentence. A full stop in the title or the first few words ends nothing."""
    line = text.partition("\n")[0]
    end = line.find(". ", max(45, line.find(title) + len(title) - 1 if title in line else 0))
    return (line, text[len(line) :].strip()) if end < 0 else (line[:end], text[end + 1 :].strip())


def _merge(headlines: Sequence[str], separator: str) -> str:
    """Join a headline's languages. If they end with the same title after a colon, it is given once."""
    first = headlines[0]
    for colon in re.finditer(": ", first):
        ending = first[colon.start() :]
        if all(line.endswith(ending) for line in headlines):
            return " / ".join(line.removesuffix(ending) for line in headlines) + ending
    return separator.join(headlines)


def _to_plain(text: str, words: Words, names: Mapping[str, str], *, has_link: bool) -> str:
    """Replace mentions with names. Links that people typed stay on the page, if there is one."""
    text = _URL.sub(r"\1" + words.say("email-link-on-page"), text) if has_link else text.replace("\u2060", "")
    parts = MENTION.split(text)
    parts[::2] = map(unescape, parts[::2])
    parts[1::2] = (own(names.get(ident, ""), 100) or words.say("email-someone") for ident in parts[1::2])
    return "".join(parts)


def _write_small_print(kind: str, envelope: Envelope, words: Words, *, has_link: bool) -> str:
    who = words.listing((own(name, 100) for name in envelope.contacts), of_choices=True)
    who = words.say("email-secretary.named", name=who) if envelope.has_secretary else who
    who = who if envelope.contacts else words.say("email-secretary")
    who = words.say("contact-called", name=who, email=envelope.reply_to) if envelope.reply_to else who
    keys = ["email-sign-in"] if kind == WELCOME and has_link else []
    keys += ["email-language"] if has_link and envelope.both_languages else []
    keys += ["email-invitation"] if envelope.meeting is not None and not envelope.meeting.cancelled else []
    lines = [words.say(key) for key in (*keys, "email-not-a-vote")]
    return "\n".join(
        [*lines, words.say("email-help" if has_link or not envelope.can_open else "email-no-page", who=who)]
    )
