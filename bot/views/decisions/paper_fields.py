"""The fields for papers on the forms that propose, start or change a vote, and a paper's type and size."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING

from bot.services.agenda.uploads import MAX_UPLOADS
from bot.text import own, plainly
from bot.views.components import form
from bot.views.components.blocks import LABEL, Block
from bot.views.components.form import question
from bot.writers.uploads import ENDINGS, MAX_MEGABYTES

if TYPE_CHECKING:
    from collections.abc import Mapping

    from bot.text import Words
    from storage.facts.uploads import Upload

FILE, KEPT = "file", "kept"


@dataclass(frozen=True, slots=True)
class PaperOptions:
    """Whether files can be uploaded here, and the papers of the vote or proposal from which the form was filled in."""

    takes_files: bool = False
    earlier: tuple[Upload, ...] = ()


NO_PAPERS = PaperOptions()


def ask_files(options: PaperOptions, words: Words) -> list[Block]:
    field = question(FILE, "vote-files", words, optional=True, own={"most": str(MAX_MEGABYTES)})
    return [form.file(field, *ENDINGS, most=MAX_UPLOADS)] if options.takes_files else []


def ask_which_to_keep(options: PaperOptions, values: Mapping[str, str], words: Words) -> list[Block]:
    """List the earlier papers, all ticked at first."""
    choices = [(upload.id, plainly(own(upload.title, LABEL)), "") for upload in options.earlier]
    ticked = values[KEPT].split(",") if KEPT in values else [upload.id for upload in options.earlier]
    field = question(KEPT, "vote-papers-kept", words, optional=True)
    return [form.ticked(field, choices, entered=ticked)] if choices else []


def describe_file(upload: Upload, words: Words) -> str:
    megabytes = max(round(upload.size / 2**20, 1), 0.1)
    return words.say("upload-file-facts", type=words.say(f"upload-type-{upload.ending}"), size=f"{megabytes:g}")
