"""Build an email with plain text and HTML versions, attachments, and folded headers.

Headers are encoded and folded here, because the standard library decodes typed text that looks like an encoded word.
"""

from dataclasses import dataclass
from datetime import datetime
from email.charset import Charset
from email.headerregistry import Address
from email.message import EmailMessage
from email.policy import SMTP
from email.utils import format_datetime, quote
from html import escape
from itertools import groupby, repeat
from textwrap import wrap

from bot.documents.model import Paper
from bot.documents.model.paper import legible, line_of, mended
from bot.documents.writers import plain
from bot.documents.writers.page import inner

WIDTH = 66
"""With the header's name, a line stays within RFC 2047's 76 characters."""

STYLE = (
    "body{font:16px/1.5 Arial,sans-serif;color:#1a1a1a;max-width:44em;overflow-wrap:anywhere}"
    "h1,h2{color:#1d4e4a}p,li,td{white-space:pre-line}"
    "table{border-collapse:collapse}th,td{text-align:left;vertical-align:top;padding:6px 10px}"
    "th,td{border-bottom:1px solid #b1b4b6}"
    ".decision{border-left:4px solid #1d4e4a;padding-left:12px}"
    ".quiet,caption{color:#505a5f;text-align:left}.wide{overflow-x:auto}"
)


def format_subject(text: str) -> str:
    """Return the raw value of a Subject header."""
    return _fold(_encode(text, is_quoted=False))


def format_mailbox(name: str, address: str) -> str:
    """Return the raw value of a header with one ASCII address and, if there is one, its display name."""
    return _fold(f"{_encode(name, is_quoted=True)} <{address}>") if name else address


def _encode(text: str, *, is_quoted: bool) -> str:
    """Encode each run of words that needs it as a whole, because spaces between encoded words are dropped."""
    parts: list[str] = []
    for is_plain, words in groupby(filter(None, text.split(" ")), _is_plain):
        run = " ".join(words)
        if is_plain:
            parts.append(f'"{quote(run)}"' if is_quoted else run)
        else:
            parts += filter(None, Charset("utf-8").header_encode_lines(run, repeat(WIDTH)))
    return " ".join(parts)


def _is_plain(word: str) -> bool:
    return word.isascii() and word.isprintable() and "=?" not in word and len(quote(word)) < WIDTH


def _fold(value: str) -> str:
    return "\n ".join(wrap(value, WIDTH, break_long_words=False, break_on_hyphens=False))


@dataclass(frozen=True, slots=True, kw_only=True)
class File:
    """An attachment. `media` is its media type, such as application/pdf."""

    name: str
    media: str
    data: bytes


def write(
    *, sender: str, recipient: str, subject: str, body: Paper | str, at: datetime, message_id: str,
    lang: str = "en-GB", files: tuple[File, ...] = (), name: str = "", reply_to: str = "", link: str = "",
    invitation: tuple[str, str] | None = None, link_label: str = "", headlines: tuple[str, ...] = (),
) -> EmailMessage:  # fmt: skip
    """Build an email. Raises ValueError if `sender`, `recipient` or `reply_to` is not one plain address.

    `name` is the sender's display name. Use the same `message_id` for every attempt, so that duplicates can be
    detected. `lang` applies to a string `body`; a paper has its own. `link` is the one URL in a string `body` that
    becomes a hyperlink, and it replaces a line of `link_label` above it. `headlines` are bold where they start a
    paragraph. `invitation` is an iCalendar method and text.
    """
    letter = EmailMessage(policy=SMTP.clone(refold_source="none", cte_type="7bit"))
    letter.set_raw("From", format_mailbox(line_of(legible)(name).strip(), _parse_address(sender).addr_spec))
    letter["To"] = _parse_address(recipient)
    if reply_to:
        letter["Reply-To"] = _parse_address(reply_to)
    letter.set_raw("Subject", format_subject(line_of(legible)(subject).strip()))
    letter["Date"] = format_datetime(at)
    letter["Message-ID"] = f"<{message_id.strip('<>')}>"
    letter["Auto-Submitted"] = "auto-generated"  # suppresses out-of-office replies
    letter["X-Auto-Response-Suppress"] = "OOF, AutoReply"  # the same, for Exchange
    letter.set_content(plain.write(body) if isinstance(body, Paper) else legible(body))
    letter.add_alternative(_render_html(body, lang, link, link_label, headlines), subtype="html")
    if invitation is not None:
        letter.add_alternative(invitation[1], subtype="calendar", params={"method": invitation[0]})
    for file in files:
        kind, _, subtype = file.media.partition("/")
        letter.add_attachment(file.data, maintype=kind, subtype=subtype, filename=file.name)
    letter["Content-Language"] = body.lang if isinstance(body, Paper) else lang  # last, or it moves into a part
    for place, part in enumerate(node for node in letter.walk() if node.is_multipart()):
        part.set_boundary(f"=={message_id.partition('@')[0].strip('<>')[:40]}.{place}==")
    return letter


def _parse_address(text: str) -> Address:
    """Parse one email address, rejecting characters that could inject another address or header."""
    if any(char in text for char in "\r\n,;<>") or "@" not in text:
        raise ValueError(f"{text!r} is no e-mail address")
    return Address(addr_spec=text.strip())


def _render_html(body: Paper | str, lang: str, link: str, label: str, headlines: tuple[str, ...]) -> str:
    if isinstance(body, str):
        words = "".join(f"<p>{escape(paragraph)}</p>" for paragraph in legible(body).split("\n\n") if paragraph.strip())
        for headline in (escape(legible(line)) for line in headlines):
            words = words.replace(f"<p>{headline}", f"<p><strong>{headline}</strong>", 1)
        if link:
            written = escape(f"{label}:\n{link}" if label else link)
            words = f'<a href="{escape(link)}">{escape(label or link)}</a>'.join(words.rsplit(written, 1))
        words = words.replace("\n", "<br>")  # Some mail programs drop the style sheet.
        head = f'<meta name="viewport" content="width=device-width"><style>{STYLE}</style>'
        return f'<html lang="{escape(lang)}"><head>{head}</head><body>{words}</body></html>\n'
    paper = mended(body)
    lines = "".join(f"<p>{escape(line)}</p>" for line in (paper.subtitle, paper.status) if line)
    return (
        f'<html lang="{escape(paper.lang)}"><head><title>{escape(paper.title)}</title><style>{STYLE}</style></head>'
        f"<body><h1>{escape(paper.title)}</h1>{lines}\n{inner(paper)}</body></html>\n"
    )
