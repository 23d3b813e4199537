"""An interview in progress: its documents, what they seem to say, and what the secretary has confirmed."""

import hashlib
from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from functools import cached_property

from pydantic import BaseModel, ConfigDict, Field


class Record(BaseModel):
    """An immutable value that can be stored as JSON."""

    model_config = ConfigDict(frozen=True, extra="forbid")


class Sentence(Record):
    """A sentence, list item, table row or heading, without its clause number."""

    text: str
    clause: str = ""
    """The number of the nearest numbered paragraph or heading, such as "3.2" or "4(b)". At most 20 characters."""
    heading: str = ""
    """The text of the nearest heading above."""
    lead_in: str = ""
    """For a list item, the sentence that introduces the list."""
    is_heading: bool = False
    heading_level: int = 0
    """For a heading, a higher level ranks lower. Zero in a document that was stored without levels."""
    starts_paragraph: bool = False
    marker: str = ""
    """For the first sentence of a paragraph, its bullet or its number as printed. A table row has a bullet."""


class Caveat(Record):
    """Something that the secretary should know about how a file was read, such as a page without text."""

    code: str
    """The message is `document-caveat-CODE`."""
    facts: dict[str, str | int] = {}


class Document(Record):
    """Everything that was read from one file or pasted text."""

    name: str
    sentences: tuple[Sentence, ...]
    pages: int = 0
    """Zero if the format doesn't say."""
    caveats: tuple[Caveat, ...] = ()


@dataclass(frozen=True, slots=True, kw_only=True)
class RuleEvidence:
    """The sentences that seem to state one rule, best first."""

    sentences: tuple[int, ...]
    likely: frozenset[int] = frozenset()
    """The sentences that are more than a weak match."""


@dataclass(frozen=True, slots=True, kw_only=True)
class Evidence:
    """Everything that was found in a committee's documents."""

    rules: Mapping[str, RuleEvidence] = field(default_factory=dict)
    """By the name of the rule. A rule on which the documents are silent is absent."""
    flagged: frozenset[int] = frozenset()
    """Sentences that may state a rule on meetings or decisions, so someone must account for them."""
    unsupported: Mapping[int, str] = field(default_factory=dict)
    """Sentences with a rule that the interview can't express. The message is `interview-unsupported-VALUE`."""
    references: tuple[str, ...] = ()
    """Other documents that hold some of the rules, as the text names them, such as "standing orders"."""


class Interview(Record):
    """The whole state of an interview. It is stored as JSON, so a new field needs a default."""

    documents: tuple[Document, ...] = ()
    answers: dict[str, str] = Field(default_factory=dict)
    """By field. An answer counts only once its step is in `confirmed`."""
    confirmed: tuple[str, ...] = ()
    """The steps that a person has submitted, and that nothing has reopened since."""
    declined: tuple[str, ...] = ()
    """The optional rules that the committee doesn't have, so that their own questions are skipped."""
    sources: dict[str, tuple[str, ...]] = Field(default_factory=dict)
    """For each rule, the keys of the sentences that state it."""
    examples: dict[str, str] = Field(default_factory=dict)
    """The answer to each worked example, by its key: `yes`, `no` or `unsaid`. See also `list_inexpressible`."""
    marks: dict[str, str] = Field(default_factory=dict)
    """By sentence key: `left` (to people), `none`, `covered` (in full), or the rule that it was pointed out for."""

    @cached_property
    def sentences(self) -> tuple[Sentence, ...]:
        """The sentences of all the documents, in order."""
        return tuple(sentence for document in self.documents for sentence in document.sentences)

    @cached_property
    def keys(self) -> tuple[str, ...]:
        """A key for each sentence. It survives renumbering, but not a change to its words, lead-in or list items."""
        items: defaultdict[str, list[str]] = defaultdict(list)
        for sentence in self.sentences:
            items[sentence.lead_in].append(sentence.text)
        seen: Counter[str] = Counter()
        keys = []
        for sentence in self.sentences:
            text = "\n".join((sentence.lead_in, sentence.text, *items.get(sentence.text, ())))
            digest = hashlib.sha256(text.encode()).hexdigest()[:10]
            seen[digest] += 1
            keys.append(digest if seen[digest] == 1 else f"{digest}-{seen[digest]}")
        return tuple(keys)

    def change(self, **changes: object) -> Interview:
        """Return a copy with some fields replaced. Unlike `model_copy`, this drops the cached properties."""
        return Interview.model_validate({**{name: getattr(self, name) for name in Interview.model_fields}, **changes})
