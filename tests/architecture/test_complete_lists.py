"""Lists in the source that mirror a class, a schema or a folder. Each test names the entry that is missing."""

from pathlib import Path
from typing import get_args, get_origin

from pydantic import BaseModel

from bot.documents.model import Book, Paper, kept
from bot.evidence import one_file, verifier
from bot.rules.schema.form import TermsForm
from bot.rules.terms import titles
from bot.services.setup.drafts import KEPT_FIELDS, ChooseTerms
from bot.terms.cases import answers, form
from storage.facts import OutboxMessage
from storage.facts.base import METADATA
from storage.queries import claiming
from tests.support.type_graph import field_names, nested_classes


def test_every_part_of_a_document_can_be_read_back_from_storage():
    classes, waiting = set(), [Paper, Book]
    while waiting:
        classes.add(cls := waiting.pop())
        waiting += [nested for _, nested in nested_classes(cls) if nested not in classes]
    assert set(kept._KINDS.values()) == classes


def test_every_list_in_the_terms_whose_entries_have_titles_can_be_translated():
    titled = set()
    for name, field in TermsForm.model_fields.items():
        entry = get_args(field.annotation)[0] if get_origin(field.annotation) is tuple else object
        if isinstance(entry, type) and issubclass(entry, BaseModel) and "title" in entry.model_fields:
            titled.add(name)
    assert set(titles._BEARING) == titled


def test_uploading_terms_keeps_every_answer_from_the_first_step_of_setup():
    assert set(KEPT_FIELDS) == field_names(ChooseTerms) - {"act", "draft", "source", "terms"}


def test_the_single_file_verifier_has_every_module():
    modules = {path.stem for path in Path(verifier.__file__).parent.glob("*.py")}
    assert set(one_file.PARTS) == modules - {"__init__"}


def test_every_act_in_a_test_case_can_be_parsed_and_run():
    assert form.ACT_CASES.keys() == form.ACTS.keys()
    assert set(answers._ASKED) == set(form.ACTS.values())


def test_claiming_an_outbox_message_reads_every_field():
    assert set(claiming._COLUMNS) == field_names(OutboxMessage)


def test_erasure_knows_every_type_of_column():
    """The test of the erasure lists looks only at the types of column that hold free text."""
    free_text = {"Text", "Document", "Told", "Kept"}
    other = {"AutoString", "String", "Words", "Instant", "Date", "Integer", "BigInteger", "Boolean", "LargeBinary"}
    used = {type(column.type).__name__ for table in METADATA.sorted_tables for column in table.columns}
    assert used - other == free_text, "If the new type holds free text, add it in tests/services/proof/test_erasing.py"
