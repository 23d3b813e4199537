"""Recognise the sheets, columns, units and statuses of a workbook of earlier records, and collect its questions."""

import hashlib
import re
import unicodedata
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from enum import StrEnum
from functools import lru_cache
from typing import NamedTuple

from bot.imports.tables import Vocabulary, folded, word_set
from bot.rules.parsing.money import SIGN, STERLING, replace_own_marks

POUNDS = "pounds"
"""The scale of whole units, in any currency."""
SCALES = {
    "pence": Decimal("0.01"),
    POUNDS: Decimal(1),
    "thousands": Decimal(1_000),
    "millions": Decimal(1_000_000),
    "billions": Decimal(1_000_000_000),
}
_OWN = "¤"
"""Stands for any sign or word of the committee's currency."""
_SIGN = r"(?:[¤£€$]|\b(?:gbp|eur|usd))\s?'?"

_ENDED = (
    "closed|ended|finished|cancelled|withdrawn|expired|lapsed|archived|inactive|no longer|wedi cau|wedii gau|caewyd"
)

LEAVE_OUT, IMPORT = "leave-out", "import"


def _scale(letters: str, words: str) -> re.Pattern[str]:
    """Match a letter after a currency sign or alone in brackets, or a word that is not part of an amount."""
    return re.compile(
        rf"{_SIGN}(?:{letters})\b|[(\[]\s*(?:{letters})\s*[)\]]|^(?:{letters})$|\b(?:{letters})\s?(?:[¤£]|gbp\b)(?!\s?\d)"
        rf"|(?<=\s)(?:{letters})$|(?<![\d,.])(?<!\d )\b(?:{words})\b"
    )


_PATTERNS = {
    "millions": _scale("m|mn|mln|mil", r"millions?|[mf]iliynau|[mf]iliwn|000,000s?|mil"),
    "thousands": _scale(
        "k|mil|1,?000s?", r"thousands?|[mf]iloedd|[mf]il|000(?:'?s|oedd|au)?(?!,000)|(?:x ?|in )1,?000s?|1,?000s"
    ),
    "billions": _scale("bn", r"billions?|[bf]iliynau|[bf]iliwn"),
    "pence": _scale("p", r"(?<!and )(?:pence|cents)|(?<!a )ch?einiog(?:au)?"),
}
_FOREIGN = re.compile(
    rf"(?!£){SIGN}|%|\b(?:eur|euros?|ewros?|usd|dollars?|doleri|[d]?doler|chf|francs|jpy|yen|cad|aud|nzd|sek|nok|dkk|kr"
    r"|pln|zł|czk|huf|inr|rupees|cny|zar|aed|hkd|sgd|rs|lakhs?|crores?|hundreds|cannoedd)\b|[¤£] ?'?00s?\b"
)
_CURRENCY_CODE = re.compile(r"(?i:amount|cost|value|swm|gwerth)\s*\((?!VAT|TAW|NET|YTD)([A-Z]{3})\)")
_STERLING = re.compile(r"£|\b(?:gbp|sterling|pounds|[pb]unnoedd|[pb]unnau)\b")
_LITERALS = re.compile(r'"([^"]*)"|\\(.)|\[\$([^\]-]*)[^\]]*\]|\[[^\]]*\]|[_*].|General|([^\d#?.,;\s()+@-])')
_DISPLAY_SCALE = re.compile(r"[0#?],+(?![0#?,])")


class Unit(NamedTuple):
    """`text` is where the unit was found. A Welsh or English "mil" has two possible `scales`."""

    text: str
    scales: tuple[str, ...]
    is_foreign: bool
    """It is another currency, or a unit that Quorate does not convert."""


def _normalise(text: str) -> str:
    return re.sub("[’‘`´]", "'", unicodedata.normalize("NFKC", text).casefold()).strip()


@lru_cache(maxsize=256)
def find_unit(text: str, currency: str = STERLING) -> Unit | None:
    """Return the unit that a text states, or None if it states none or just the committee's currency."""
    normal = replace_own_marks(_normalise(text), currency, _OWN)
    scales = tuple(scale for scale, pattern in _PATTERNS.items() if pattern.search(normal))
    is_foreign = _FOREIGN.search(re.sub(r"\d\s?%", "", normal)) is not None
    is_foreign |= _STERLING.search(normal) is not None or any(code != currency for code in _CURRENCY_CODE.findall(text))
    return Unit(text, scales, is_foreign) if scales or is_foreign else None


@lru_cache(maxsize=256)
def find_format_unit(number_format: str, currency: str = STERLING) -> Unit | None:
    """Return the unit that a number format displays, unless the stored number is in `currency` all the same."""
    shown = "".join("".join(groups) for groups in _LITERALS.findall(number_format.partition(";")[0])).strip()
    unit = find_unit(shown.replace(",", " "), currency)
    if unit is not None and _DISPLAY_SCALE.search(number_format):  # `0.0,"k"` shows 12500 as 12.5k.
        return unit._replace(scales=()) if unit.is_foreign else None
    return unit and unit._replace(text=shown)


def is_money(text: str) -> bool:
    """Tell whether a heading or a cell names a currency or a multiple of one."""
    return "%" not in text and (find_unit(text) is not None or _STERLING.search(_normalise(text)) is not None)


def without_units(heading: str) -> str:
    text = _normalise(heading)
    for pattern in (*_PATTERNS.values(), _FOREIGN, _STERLING):
        text = pattern.sub(" ", text)
    return re.sub(r"\bmewn\b|(?<!\w)'?s\b", " ", text)


class Part(StrEnum):
    """The sheets, in the order in which they are imported."""

    DECISIONS = "decisions"
    MINUTES = "minutes"
    ACTIONS = "actions"
    INTERESTS = "interests"
    BUDGETS = "budgets"


STATUS, CLOSED, UNIT = "status", "closed", "unit"
"""Columns that are not stored, but say whether a row is still current or what its amounts are in."""
CONFIDENTIAL = "confidential"
"""Columns that are not stored, but say which rows must be left out."""
_SHEETS = {
    Part.DECISIONS: word_set("decision decisions penderfyniad penderfyniadau"),
    Part.MINUTES: word_set("minutes cofnodion"),
    Part.ACTIONS: word_set("action actions gweithredu gweithredoedd"),
    Part.INTERESTS: word_set("interest interests buddiant buddiannau"),
    Part.BUDGETS: word_set("budget budgets cyllideb cyllidebau"),
}
_STATUS, _UNIT = word_set("status state statws"), word_set("currency unit units cyfred uned unedau")
COLUMNS: Mapping[Part, Vocabulary] = {
    Part.DECISIONS: {
        UNIT: _UNIT,
        "ref": word_set("reference ref number no id cyfeirnod rhif"),
        "day": word_set("day date dyddiad"),
        "result": word_set("result outcome canlyniad"),
        "amount": word_set("amount sum cost costs money value funding price spend swm arian gwerth cyllid pris"),
        "title": word_set("decision title what resolution motion proposal penderfyniad teitl beth cynnig"),
        "": word_set(
            "ex inc vat estimated approved awarded granted requested made minute net gross"
            " gymeradwywyd cymeradwywyd dyfarnwyd gofynnwyd"
        ),
    },
    Part.MINUTES: {
        STATUS: _STATUS,
        CLOSED: word_set("approved signed cymeradwywyd"),
        "link": word_set("link url where kept dolen ble"),
        "day": word_set("meeting day date held cyfarfod dyddiad cynhaliwyd"),
    },
    Part.ACTIONS: {
        STATUS: _STATUS,
        CLOSED: word_set("done complete completed closed finished cwblhawyd cwblhau gorffen"),
        "who": word_set("who whom name owner lead responsible assigned assignee person pwy enw cyfrifol perchennog"),
        "due": word_set("when due deadline target timescale erbyn pryd terfyn targed cau"),
        "day": word_set("agreed meeting noted raised cytunwyd cyfarfod nodwyd codwyd"),
        "title": word_set("action task what beth gweithredu gam cam tasg"),
        "": word_set("by required completion officer date dyddiad"),
    },
    Part.INTERESTS: {
        STATUS: _STATUS,
        CLOSED: word_set("left resigned gadawodd ymddiswyddodd"),
        "kind": word_set("kind type category math categori"),
        "organisation": word_set("organisation organization company employer sefydliad cwmni cyflogwr"),
        "declared": word_set("declared registered datganwyd datgan"),
        "begins": word_set("since from start started first ers dechrau"),
        "ends": word_set("until end ended ceased last hyd tan diwedd"),
        "who": word_set("name who member members person trustee enw pwy aelod"),
        "title": word_set("interest interests what nature buddiant buddiannau beth natur"),
        "": word_set("date day full dyddiad"),
    },
    Part.BUDGETS: {
        STATUS: _STATUS,
        UNIT: _UNIT,
        "decided": word_set(
            "decided spent spend spending expenditure committed commitments used penderfynwyd gwariwyd gwariant"
            " ymrwymwyd benderfynu actual actuals"
        ),
        "source": word_set("source funder whom ffynhonnell cyllidwr bwy oddi wrth"),
        "begins": word_set("first begins start starts cyntaf dechrau"),
        "ends": word_set("last ends end until olaf diwedd gorffen"),
        "amount": word_set("amount total sum value allocation allocated swm cyfanswm gwerth dyraniad"),
        "title": word_set("budget name fund title cyllideb enw cronfa"),
        "": word_set("date day so far funding approved original revised dyddiad diwrnod hyn yn hyd gan"),
    },
}
"""For each sheet, the words that identify a column. The first match wins. Words under "" identify nothing."""
_DESCRIPTION = word_set("description details disgrifiad manylion")
_FALLBACKS: Mapping[Part, Vocabulary] = {
    Part.DECISIONS: {
        "result": _STATUS,
        "amount": word_set("total pounds cyfanswm"),
        "day": word_set("decided agreed taken meeting when penderfynwyd cytunwyd cyfarfod"),
        "title": _DESCRIPTION | word_set("subject item summary pwnc eitem"),
    },
    Part.MINUTES: {"day": word_set("minutes cofnodion")},
    Part.ACTIONS: {"due": word_set("completion"), "title": _DESCRIPTION},
    Part.INTERESTS: {"title": _DESCRIPTION, "ends": word_set("to")},
    Part.BUDGETS: {"begins": word_set("from"), "ends": word_set("to"), "title": _DESCRIPTION},
}
"""Vaguer words, which identify a column only if the sheet has no better one."""
NEEDED = {
    Part.DECISIONS: ("title", "day"),
    Part.MINUTES: ("day",),
    Part.ACTIONS: ("title", "who"),
    Part.INTERESTS: ("who", "kind"),
    Part.BUDGETS: ("title", "begins", "ends", "amount"),
}
DAYS, SUMS = frozenset({"day", "due", "begins", "ends", "declared"}), frozenset({"amount", "decided"})
MAX_LINES = 2_000
"""The most records that one sheet may have. Titles, headings, examples and totals are not counted."""
_FILLERS = word_set("of the in on at to and or a for held y yr r o ar yn i ir wedi wedii neu")
_KNOWN = {part: _FILLERS.union(*COLUMNS[part].values(), *_FALLBACKS[part].values()) for part in Part}
_NOTES = word_set("notes nodiadau")
_MAX_HEADING_LENGTH = 100


def part_of(sheet: str) -> Part | None:
    """Return which sheet this is, by its name in English or Welsh."""
    name = set(folded(sheet).replace("gweithredu dros", "").split())  # That means "act for", and names deputies.
    parts = [part for part, words in _SHEETS.items() if name & words]
    return parts[0] if len(parts) == 1 else None


def is_notes(sheet: str) -> bool:
    return part_of(sheet) is None and not _NOTES.isdisjoint(folded(sheet).split())


def is_wanted(sheet: str) -> bool:
    """Tell whether a sheet's cells are needed. A sheet of notes is, because it can state the unit of the amounts."""
    return part_of(sheet) is not None or is_notes(sheet)


def classify_heading(heading: str, part: Part) -> tuple[str, bool]:
    """Return the field that a heading names, or "", and whether the heading names it clearly."""
    if len(heading) > _MAX_HEADING_LENGTH:
        return "", False
    bare, has_money = without_units(heading), is_money(heading) and "amount" in COLUMNS[part]
    for phrase in (bare, re.sub(r"\(.*?\)", " ", bare), *re.split(r"[/|]", bare)):
        words = folded(phrase).split()
        if not _KNOWN[part].issuperset(words) or not (words or (has_money and phrase is bare)):
            continue
        for vocabulary in (COLUMNS[part], _FALLBACKS[part]):
            field = next((field for field, telling in vocabulary.items() if field and telling.intersection(words)), "")
            if has_money and field not in {*SUMS, UNIT}:  # "Budget (£)" is the amount, not the budget's name.
                field = "amount"
            if field:
                return field, vocabulary is COLUMNS[part]
    return "", False


_ENDED += "|wedi gorffen|wedi dod i ben|daeth i ben|canslwyd"
_DONE = "done|complete|completed|actioned|resolved|discharged|cwblhawyd|wedi(?:i|u)? [cg]wblhau|wedi(?:i|u)? g?wneud"
_LEFT = "former|formerly|ex|left|resigned|retired|stepped down|stood down|deceased|ceased|past|cyn aelod(?:au)?"
_LEFT += "|wedi gadael|gadawodd|ymddiswyddodd|wedi ymddiswyddo|wedi ymddeol"
_OVER = {
    Part.MINUTES: re.compile(r"(?:approved|signed|cymeradwywyd|wedi(?:i|u)? [cg]ymeradwyo)\b"),
    Part.ACTIONS: re.compile(rf"(?:{_ENDED}|{_DONE})\b"),
    Part.INTERESTS: re.compile(rf"(?:{_ENDED}|{_LEFT})\b"),
    Part.BUDGETS: re.compile(rf"(?:{_ENDED})\b"),
}
_CURRENT = re.compile(
    r"(?:open|ongoing|on going|in progress|in hand|on track|outstanding|pending|not (?:yet )?\w+|started|overdue|new"
    r"|to do|current|active|live|running|draft|awaiting \w+|no|n|n a|false|red|amber|ar agor|agored|ar y gweill"
    r"|parhaus|cyfredol|presennol|gweithredol|drafft|na|nac ydy|heb(?: \w+)+)?"
)
_UNFINISHED = re.compile(
    r"(?:a?waiting|on hold|paused|delayed|blocked|deferred|postponed|carried (?:forward|over)|under ?way|chasing"
    r"|ongoing|in progress|in hand|pending|outstanding|(?:yn )?aros|gohiriwyd|wedii ohirio|ar y gweill)\b"
)
_SECTION_NOUNS = re.compile(
    r"\b(?:actions?|items|members?|trustees|interests|budgets|minutes|camau|gweithredu|(?<!cyn )aelodau|buddiannau"
    r"|cyllidebau|cofnodion|\d+)\b"
)
_STILL = re.compile(r"(?:current|active|still|open|ongoing|(?:aelod )?(?:cyfredol|presennol))\b")
_BRACKETED = re.compile(r"\s*(?:\(([^()]*)\)|\s[-–]\s(.*))$")
_TAG = re.compile(r"[(\[]([^()\[\]]*)[)\]]|^(\w+)(?=:|\s[-–—]\s)|(?:\s[-–—]|[:.])\s([^-–—:.]*)\.?$")
_TAGGED_DONE = re.compile(rf"(?:now )?(?:{_ENDED}|{_DONE})(?: (?:on )?\d.*)?")
_NIL = re.compile(
    r"none|nil|nothing|n a|not applicable|no interests?|dim|(?:none|nothing|no interests?) (?:to declare|declared)"
    r"|dim iw ddatgan"
)
_NO_END = re.compile(
    r"on ?going|(?:to )?present|current|to date|continuing|indefinite|parhaus|yn parhau|presennol|cyfredol|hyd heddiw"
)


def says_over(text: str, part: Part) -> bool:
    """Tell whether a cell says that its row is finished, or that its member has left."""
    if part is Part.ACTIONS and (
        text == "100%" or _OVER[part].fullmatch(folded(re.split("[-–.,;/]", text.rstrip("."))[-1]))
    ):
        return True
    return part in _OVER and _OVER[part].match(folded(text)) is not None


def is_tagged_done(action: str) -> bool:
    """Tell whether an action's own text has a remark such as "(done)". "Complete the form" has none."""
    return any(_TAGGED_DONE.fullmatch(folded("".join(tag))) for tag in _TAG.findall(action))


def says_nil(text: str) -> bool:
    return _NIL.fullmatch(folded(text)) is not None


def denies_current(heading: str, text: str) -> bool:
    """Tell whether a cell answers no under a heading such as "Current member?"."""
    return text.casefold() in {"no", "n", "false", "na", "nac ydy"} and bool(_STILL.match(folded(heading)))


def says_current(text: str) -> bool:
    return _CURRENT.fullmatch(folded(text)) is not None and not re.search("[✓✔☑✅]", text)


def suggests_unfinished(status: str) -> bool:
    """Tell whether an action's status starts like "Waiting for a quote", and has no word such as "done" after that."""
    words = folded(status)
    return _UNFINISHED.match(words) is not None and not re.search(rf"\b(?:{_ENDED}|{_DONE})\b", words)


def says_no_end(text: str) -> bool:
    return _NO_END.fullmatch(folded(text)) is not None


def read_section(text: str, part: Part) -> bool | None:
    """Return True for a heading such as "Completed actions", False for "Open actions" and None for other text."""
    rest = " ".join(_SECTION_NOUNS.sub(" ", folded(text)).split())
    if part not in _OVER or not rest:
        return None
    if _OVER[part].fullmatch(rest):
        return True
    return False if says_current(rest) else None


def split_former(name: str) -> tuple[str, bool]:
    """Return a name without a remark such as "(resigned)", and whether it had one."""
    remark = _BRACKETED.search(name)
    if remark is not None and says_over(remark[1] or remark[2] or "", Part.INTERESTS):
        return name[: remark.start()], True
    return name, False


class Option(NamedTuple):
    """A possible answer. `kind` chooses its label if `value` does not, and `text` is quoted in the label."""

    value: str
    kind: str = ""
    text: str = ""


@dataclass(frozen=True, slots=True, kw_only=True)
class Question:
    """A question for the person importing. `subject` is its heading or field, and `detail` the text that raised it."""

    kind: str
    options: tuple[Option, ...]
    sheet: str = ""
    rows: tuple[int, ...] = ()
    subject: str = ""
    detail: str = ""
    default: str = ""
    """The answer that applies if none is given. Without one, the question holds up the import."""
    presumed: str = ""
    """The answer to take, with a warning, if no one can be asked. It is set only for rows that look ordinary."""

    @property
    def key(self) -> str:
        """A short ID that is the same each time the workbook is read."""
        identity = (self.kind, self.sheet, self.rows, self.subject, self.detail)
        return hashlib.sha256(repr(identity).encode()).hexdigest()[:8]


@dataclass(slots=True)
class Review:
    """Collects questions and notes while a workbook is read with the `answers` given so far."""

    answers: Mapping[str, str] = field(default_factory=dict)
    questions: list[Question] = field(default_factory=list)
    """The questions that have not been answered."""
    unused: dict[tuple[str, str, str], list[int]] = field(default_factory=dict)
    """What is not imported: the row numbers, if any, by sheet, reason and column."""
    readings: dict[tuple[str, str, str], list[int]] = field(default_factory=dict)
    """The same for what is imported, but not quite as it was written."""

    @property
    def open_questions(self) -> list[Question]:
        return [question for question in self.questions if not question.default]

    def copy(self) -> Review:
        unused, readings = ({key: [*rows] for key, rows in notes.items()} for notes in (self.unused, self.readings))
        return Review(self.answers, [*self.questions], unused, readings)

    def ask(self, question: Question) -> str:
        """Return the answer, or the default. Return "" while there is neither."""
        answer = self.answers.get(question.key, "")
        if any(answer == option.value for option in question.options):
            return answer
        self.questions.append(question)
        return question.default

    def skip(self, sheet: str, reason: str, rows: Iterable[int] = (), column: str = "") -> None:
        self.unused.setdefault((sheet, reason, column), []).extend(rows)

    def explain(self, sheet: str, reason: str, rows: Iterable[int] = (), column: str = "") -> None:
        self.readings.setdefault((sheet, reason, column), []).extend(rows)
