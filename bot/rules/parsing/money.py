"""Parse currencies, amounts of money and thresholds for spending, without rounding or guessing.

Babel's parser is not used, because it refuses "£5,000", "5k" and "five thousand".
"""

import re
import unicodedata
from dataclasses import dataclass
from decimal import Decimal
from fractions import Fraction
from functools import cache

from babel.core import Locale, UnknownLocaleError, get_global
from babel.numbers import format_currency, get_currency_name, get_currency_symbol

from bot.rules.parsing.numbers import SCALES, number_in_words
from bot.rules.parsing.text import plainly

STERLING = "GBP"
"""The currency of terms that name none."""
PENCE = 100
POUNDS = r"(?:pounds?|gbp|sterling|quid|punt|bunt|phunt|p?h?unnoedd|bunnoedd|bunnau|punnau|phunnau)"
SIGN = r"(?:(?:\b(?:a|au|aud|us|usd|c|ca|cad|nz|nzd|s|sg|hk|nt|mx|ec|r))?\$|[£€¥₹₩₽₺₪₦₱฿])"
COMMON_CODE = r"(?:gbp|eur|usd|aud|cad|nzd|chf|jpy|cny|inr|zar|sek|nok|dkk|pln|sgd|hkd)"
"""The codes that are taken for money in any committee's text. Many others are also words, such as ALL and TOP."""
_COUNTRY = r"(?:(?:us|u\.s\.|american|australian|canadian|new zealand|nz|singapore|hong kong|british) )"
COMMON_WORD = rf"(?:{_COUNTRY}?(?:dollars?|pounds?)|euros?|ewros?|doleri|{POUNDS})"
_CURRENCIES = """
    AED AMD AOA ARS AUD AWG AZN BAM BBD BDT BGN BMD BND BOB BRL BSD BTN BWP BYN BZD CAD CDF CHF CNY
    COP CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS GIP GMD GTQ GYD HKD HNL HTG
    HUF IDR ILS INR JMD KES KGS KHR KYD KZT LKR LRD LSL MAD MDL MKD MNT MOP MRU MUR MVR MWK MXN MYR
    MZN NAD NGN NIO NOK NPR NZD PAB PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP
    SLE SRD SSP STN SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD UYU UZS VES WST XCD XCG ZAR ZMW ZWG
"""
"""Those that Babel 2.18 or 2.19 has in use, with two decimal places. Never remove one: adopted terms may name it."""
_LOCALE = "en_GB"
_PRINTABLE = re.compile("[A-Z$£€¥]*[$£€¥]")
"""Matches the signs that the fonts of Word and PDF files have. Any other currency is shown by its code."""
_OTHER_NAMES = {
    STERLING: ("pound", "pounds", "sterling", "pounds sterling"),
    "EUR": ("ewro", "ewros"),
    "USD": ("u.s. dollars", "american dollars"),
    "NZD": ("nz dollars",),
}
_WELSH_DOLLARS = ("doler", "ddoler", "doleri", "ddoleri")

THOUSAND, MILLION = 1_000, 1_000_000
FIGURE = r"(?:\d{1,3}(?:,\d{3})+|\d{1,3}(?: \d{3})+|\d+)(?:\.\d+)?"
_FRACTIONS = {"1/2": Fraction(1, 2), "1/4": Fraction(1, 4), "3/4": Fraction(3, 4)}
_FRACTION_SIGNS = {"½": "1/2", "¼": "1/4", "¾": "3/4"}
_SUM = re.compile(
    rf"(?P<figure>{FIGURE})?(?: ?(?P<part>[13]/[24]))?(?: ?(?P<many>{'|'.join(SCALES)})|(?P<pence>p))?", re.ASCII
)
_UNCLEAR = re.compile(r"\bmil\b")
_MAX_DIGITS, _TOO_MUCH = 24, 10**24
"""The most digits parsed before the point, and the value returned for a longer number, which is simply too large."""
_END = " .,;:!?'\""

_MAX_POUNDS = 1_000_000_000
_LINE = re.compile(
    r"(?:(?:spending|expenditure|gwariant)(?: of| o)? )?"
    r"(?:(?P<over>over|above|more than|exceeding|dros|[mf]wy na|uwchlaw) |at least |from |o leiaf |leiaf )?"
    r"(?P<sum>.+?)"
    r"(?P<more> (?:or|and) (?:more|over|above)| neu fwy)?"
)


# Currencies: which ones a committee can use, how each is written, and how to tell its signs from another's.
# Every amount is a whole number of hundredths, which the code calls pence whatever the currency.


@dataclass(frozen=True, slots=True)
class Marks:
    """Regular expressions for the signs and the words of one currency, in lower case. Each includes its code."""

    signs: str
    words: str
    local_sign: str
    """The sign that is used in its own country, such as $ or kr."""


@cache
def list_currencies() -> frozenset[str]:
    """Return the codes that a committee can use. They are not read from Babel, whose list changes between releases."""
    return frozenset(_CURRENCIES.split())


def find_country_currency(country: str) -> str | None:
    """Return the currency of a country, given by its two-letter code, or None if a committee can't use it."""
    rows = get_global("territory_currencies").get(country, ())
    codes = [code for code, _, ended, is_tender in rows if ended is None and is_tender]
    own = next((code for code in codes if code.startswith(country)), codes[0] if codes else None)
    return own if own in list_currencies() else None


def find_currency(typed: str) -> str | None:
    """Return the currency that a code, name or sign means, or None if it could be several, as "dollars" could."""
    text = " ".join(typed.casefold().split())
    if text.upper() in list_currencies():
        return text.upper()
    return next(
        (code for code in sorted(list_currencies()) if text in (*_list_names(code), get_sign(code).lower())), None
    )


@cache
def _list_names(currency: str) -> tuple[str, ...]:
    names = (get_currency_name(currency, count, _LOCALE).casefold() for count in (1, 2))
    return (*names, *_OTHER_NAMES.get(currency, ()))


@cache
def get_sign(currency: str) -> str:
    """Return what is written before a figure. No two currencies share it: £, €, A$, US$ or CHF."""
    sign = get_currency_symbol(currency, _LOCALE)
    return sign if _PRINTABLE.fullmatch(sign) else currency


def format_sum(pence: int, currency: str, locale: Locale | str = _LOCALE) -> str:
    """Format an amount, with decimals only if it has any: £12,500, A$75.50 or CHF 300."""
    is_whole = pence % PENCE == 0
    sign = "¤¤ " if get_sign(currency) == currency else "¤"
    pattern = f"{sign}#,##0" if is_whole else f"{sign}#,##0.00"
    return format_currency(Decimal(pence) / PENCE, currency, pattern, locale=locale, currency_digits=False)


@cache
def get_marks(currency: str) -> Marks:
    if currency == STERLING:
        return Marks(r"(?:£|\bgbp(?![^\W\d]))", rf"(?:british pounds?|{POUNDS})", "£")
    local = _find_local_sign(currency)
    signs = {currency, get_sign(currency), get_currency_symbol(currency, _LOCALE), local, local.rstrip(".")}
    names = {currency, *_list_names(currency), *(name.split()[-1] for name in _list_names(currency))}
    if local == "$":
        signs |= {f"{currency}$", f"{currency[:2]}$", *(("C$",) if currency == "CAD" else ())}
        signs |= {"S$"} if currency == "SGD" else set()
    if "dollar" in names:
        names.update(_WELSH_DOLLARS)
    return Marks(_match_any(signs), _match_any(names), local)


def _find_local_sign(currency: str) -> str:
    """A code starts with its country's code."""
    for name in (f"en_{currency[:2]}", f"und_{currency[:2]}"):
        try:
            locale = Locale.parse(name)
        except UnknownLocaleError, ValueError:
            continue
        if locale.territory == currency[:2]:
            return get_currency_symbol(currency, locale)
    return get_currency_symbol(currency, _LOCALE)


def _match_any(texts: set[str]) -> str:
    """Match any of these, the longest first, unless it is part of a longer word."""
    patterns = (
        (r"(?<![^\W\d])" if text[0].isalpha() else "")
        + re.escape(text)
        + (r"(?![^\W\d])" if text[-1].isalpha() else "")
        for text in sorted({text.casefold() for text in texts}, key=lambda text: (-len(text), text))
    )
    return f"(?:{'|'.join(patterns)})"


@cache
def _compile_marks(currency: str) -> tuple[re.Pattern[str], re.Pattern[str]]:
    """Return a pattern that finds any currency's mark, and one that matches only this currency's."""
    marks = get_marks(currency)
    words = rf"(?<![^\W\d])(?:{COMMON_WORD}|{COMMON_CODE})(?![^\W\d]|\$)"
    own = rf"{marks.signs}|(?<![^\W\d]){marks.words}(?![^\W\d])"
    return re.compile(f"{words}|{SIGN}|{own}", re.IGNORECASE), re.compile(own, re.IGNORECASE)


def replace_own_marks(text: str, currency: str, replacement: str) -> str:
    """Replace each sign, code and word of this currency. "US$" and "US dollars" are not those of Australia's."""
    any_mark, own = _compile_marks(currency)
    return any_mark.sub(lambda match: replacement if own.fullmatch(match[0]) else match[0], text)


def is_own_mark(text: str, currency: str) -> bool:
    return _compile_marks(currency)[1].fullmatch(text) is not None


def names_other_currency(amount: str, currency: str) -> bool:
    """Return whether an amount has the sign, code or word of a different currency."""
    rest = replace_own_marks(amount, currency, " ")
    codes = re.findall(r"(?<![A-Za-z])[A-Z]{3}(?![A-Za-z])", rest)
    return _compile_marks(currency)[0].search(rest) is not None or not list_currencies().isdisjoint(codes)


@dataclass(frozen=True, slots=True)
class Unclear:
    """The two possible values, in pence, of an amount with "mil": a thousand in Welsh, or a million in English."""

    less: int
    more: int


def sum_typed(text: str, currency: str = STERLING) -> int | Unclear | None:
    """Parse a typed amount of money into pence, which may be negative. Return None if it cannot be read reliably.

    A point comes before pence, and a comma or space separates thousands. "2 mil" means thousands in Welsh and millions
    in English, so it is `Unclear` unless the other words are Welsh. Another currency's sign or word is not read.
    """
    if _has_superscript(text):
        return None
    amount = plainly(_expand_fractions(text)).casefold().rstrip(_END).lstrip("'\"")
    if amount.startswith("(") and amount.endswith(")"):
        amount = f"-{amount[1:-1]}"
    marks = get_marks(currency)
    negative = re.match(rf"{marks.signs}? ?-", amount) is not None
    amount = re.sub(rf"^({marks.signs})? ?[-+] ?", r"\1", amount, count=1)
    welsh = re.search(rf"\bo {marks.words}$", amount) is not None
    with_currency = amount
    while (
        bare := re.sub(
            rf"^{marks.signs} ?|(?: o)? ?{marks.words}$|(?<=\d) ?{marks.signs}$", "", amount, count=1
        ).strip()
    ) != amount:
        amount = bare
    if currency != STERLING and re.search(r"\d ?p$", amount):
        return None
    if amount != with_currency and re.search(r"\.\d\d ?p$", amount):  # £12.50p
        amount = amount.rstrip(" p")
    elif amount != with_currency and re.search(r"\d ?p$", amount):
        return None
    pence = _parse_pence(amount, welsh=welsh)
    if pence is None or isinstance(pence, Unclear):
        return pence
    return -pence if negative else pence


def _parse_pence(text: str, *, welsh: bool) -> int | Unclear | None:
    match = _SUM.fullmatch(text)
    if match is None or not (match["figure"] or match["part"]):
        return _parse_words(text)
    scale, figure = match["many"] or "", re.sub(r"^0+(?=\d)|[, ]", "", match["figure"] or "0")
    if len(figure.partition(".")[0]) > _MAX_DIGITS:
        return _TOO_MUCH
    if (match["part"] and "." in figure) or (not scale and len(figure.partition(".")[2]) > 2):  # noqa: PLR2004  pence
        return None
    number = Fraction(figure) + _FRACTIONS.get(match["part"] or "", Fraction(0))
    if match["part"] and match["part"] not in _FRACTIONS:
        return None
    if match["pence"]:
        return _to_whole_pence(number)
    if _UNCLEAR.fullmatch(scale) and not welsh:
        less, more = _to_whole_pence(number * PENCE * THOUSAND), _to_whole_pence(number * PENCE * MILLION)
        return None if less is None or more is None else Unclear(less, more)
    return _to_whole_pence(number * PENCE * SCALES.get(scale, 1))


def _parse_words(text: str) -> int | Unclear | None:
    counted = number_in_words(text)
    if counted is not None:
        return _to_whole_pence(counted * PENCE)
    less, more = (number_in_words(_UNCLEAR.sub(scale, text)) for scale in ("thousand", "million"))
    if less is None or more is None:
        return None
    return Unclear(int(less * PENCE), int(more * PENCE))


def _to_whole_pence(pence: Fraction) -> int | None:
    """Return the amount as whole pence, or None if it includes a fraction of a penny."""
    return int(pence) if pence.denominator == 1 else None


def _has_superscript(text: str) -> bool:
    """Return whether the text has a superscript or subscript character, such as a footnote number."""
    return any(unicodedata.decomposition(c).startswith(("<super>", "<sub>")) for c in text)


def _expand_fractions(text: str) -> str:
    """Replace ½ with 1/2 and so on, and normalise other characters, such as full-width digits."""
    return "".join(f" {_FRACTION_SIGNS[c]}" if c in _FRACTION_SIGNS else unicodedata.normalize("NFKC", c) for c in text)


def read_cost_line(text: str, currency: str = STERLING) -> dict[str, int] | None:
    """Return a class's `cost` in English or Welsh words, or None if they say anything else. A bare sum is included."""
    match = _LINE.fullmatch(" ".join(text.casefold().split()))
    if match is None or (match["over"] and match["more"]):
        return None
    pence = sum_typed(match["sum"], currency)
    if not isinstance(pence, int) or pence % PENCE or not 0 < pence // PENCE <= _MAX_POUNDS:
        return None
    return {"over" if match["over"] else "at_least": pence // PENCE}
