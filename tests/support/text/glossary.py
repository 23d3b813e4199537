"""Phrases that Quorate's English never uses, each with what to write instead."""

import re

NEVER = {
    r"\bbod(?:y|ies)\b": "committee",
    r"\b(?:the|your|these|its|their|our) terms\b(?! of (?:reference|office)| file)": "terms of reference, or rules",
    r"\bwhoever\b|\bpresid(?:e|es|ed|ing)\b": "the Chair, in the chair, or anyone who",
    r"\b(?:some|any|every|no)body\b|\boneself\b|\bone’s own\b": "someone, anyone, everyone, no one, or you",
    r"\bholders?\b|\bseats?\b|\bwho sits where\b": "member, or role",
    r"\bthe wording\b": "the proposal, or the motion",
    r"\b(?:open|opens|opened|put|puts) (?:a|the) decision\b": "start a vote, or put a motion",
    r"\bremote(?:ly)? decision\b|\bdecides? (?:alone|urgently)\b|\bdecided alone\b": "vote between meetings, or chair’s action",
    r"(?<!secret )\bballots?\b": "vote",
    r"\bthe decision (?:ends|has ended)\b": "falls, or not ratified",
    r"\bthere (?:is|was) no quorum\b": "not quorate",
    r"\b(?:take|takes|took|taken) down\b": "record",
    r"\bdeclared? a conflict\b": "declare an interest",
    r"\bacts? for you\b|\bcarr(?:y|ies) (?:a|your|the|their) vote\b": "deputise, or hold a proxy",
    r"\bwho (?:is here|was there)\b": "attendance",
    r"\b(?:put|call|called) off\b|\b(?:stand|stood) down\b": "defer, postpone, or cancel",
    r"\bdut(?:y|ies)\b|\bowe[ds]?\b": "task, or due",
    r"\bcommits? money\b|\ba sum\b": "spending, or cost",
    r"\bwhat became of\b|\bnote an action\b": "Mark as done, or Add action",
    r"\bwhat is still needed\b": "Details",
    r"\bbeg(?:in|ins|un|an)\b|\bgo on\b(?! the agenda| an agenda)|\bsend off\b|\bgive up\b|\btaken? in\b(?! Part)|\bas a file\b": "start, continue, submit, discard, import, or download",
    r"\bkinds?\b|\bin short\b|\bone a line\b|\bstands on\b": "type, summary, one per line, or is on",
    r"\bcheck words\b|\bfour words\b": "verification code",
    r"\bcalendar address\b|\be-mail|\brehearsal\b": "calendar link, email, or demo",
    r"\bplease\b|\bsorry\b|\bsuccessfully\b|!": "nothing",
    r"\banew\b|(?<!\bis )\bno more\b(?! than)|\bbesides\b": "again, no longer, or also",
}
_QUOTED = re.compile(r"“[^”]*”|`[^`]*`|/quorate [a-z-]+|--[a-z-]+|\b[\w.-]+:(?= [\[{\d])")
"""Quoted clauses, and the names of commands, flags and keys, which are not Quorate's own prose."""


def find_banned(text: str) -> list[str]:
    """Return a line of advice for each banned phrase in the text."""
    prose = _QUOTED.sub(" ", text)
    matches = ((re.search(pattern, prose, re.IGNORECASE), instead) for pattern, instead in NEVER.items())
    return [f"“{match[0]}” (write {instead})" for match, instead in matches if match]
