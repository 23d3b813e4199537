"""Erasing covers every text column, unless that column is excused with a reason."""

from itertools import chain

from sqlalchemy import String
from sqlalchemy.types import TypeDecorator

from storage.columns import Instant, Words
from storage.facts.base import METADATA
from storage.proof.scope import BUSINESS_FIELDS, Scope
from storage.proof.text_columns import (
    COPIES,
    NOT_PERSONAL,
    NOT_SEARCHED,
    PERSONAL,
    SEARCHED,
    SHORT_TEXT,
    SUBJECT_COLUMNS,
)

ADVICE = "cover or excuse these columns in storage/proof/text_columns.py"
NOT_TYPED_BY_NAME = {
    "It holds IDs.": """
        about account adds_to again_of answers asked attendee author ballot became body bot budget channel corrected_as
        correction corrects cover decision earlier grantor holder holder_person id interest item key later mandate
        matter meeting meetings member message office origin owner parent person presenter presiding ref replaces
        request rule seat sent_channel sponsors subject named_votes not_taken taken_order team to uploads uuid was
        outside_approvals valid_approvals void_approvals
        covers heading motion_covers part authority_seat authority_person kept_from
    """,
    "It holds a code.": """
        answer_type claim clause consent decision_class document duty ended ending kind language money_class
        papers_withdrawn progress route source standing state type via zone
    """,
    "It holds dates or times.": """
        action_ts agenda_posts card_ts closes_as_entered deferred_until due end_time ends_on holds_from link_dates
        done_meeting first_day position result_ts sent_ts since stamp start_time until
    """,
    "It holds a hash or a secret.": """
        commitment digest electorate_sha interview_digest leaf lookup mark prev root salt seal sent_hash sha sha256
        text_sha tree
    """,
}
"""The names of short columns that hold no typed text in any table. So do foreign keys, and names that end in `_by`."""
SHORT_EXCUSED = {
    "It is replaced or deleted with its person.": "addresses.email formernames.name people.name",
    "It comes from the committee's name, channel or terms, which are never erased.": """
        bodies.name drafts.name drafts.channel_name statements.organisation
    """,
    "It holds an ID, a code or a number.": """
        appointments.place checkpoints.words codes.change dutiesdone.name handovers.place installations.organisation
        instance.location issued.form mandates.why passes.why proposals.amount proxies.unconfirmed_from proxyinstructions.answer
        meetingentries.deputy_seats meetingentries.nominee
        pendingupgrades.step proxyinstructions.received sendings.stand_in toldlines.name
        appointments.outgoing appointments.moved_to appointments.member_since appointments.member_until
        handovers.outgoing mandates.moved_seat mandates.moved_holder
        coverchoices.deputy mandates.called_for mandates.exceptions
        agendaitems.label agendaitems.letter agendaitems.task decisions.stand_in decisions.stand_in_seat
    """,
}


def name_columns(by_table):
    return {f"{table}.{column}" for table, columns in by_table.items() for column in columns}


def is_text(column):
    stored = column.type.impl_instance if isinstance(column.type, TypeDecorator) else column.type
    return isinstance(stored, String) and not isinstance(column.type, Instant | Words)


def test_every_text_column_is_searched_or_excused():
    names = " ".join(NOT_TYPED_BY_NAME.values()).split()
    known = {*name_columns(SEARCHED), *chain(*NOT_SEARCHED.values()), *" ".join(SHORT_EXCUSED.values()).split()}
    unknown = [
        str(column)
        for table in METADATA.sorted_tables
        for column in table.c
        if is_text(column) and str(column) not in known
        if not (column.name in names or column.name.endswith("_by") or column.foreign_keys)
    ]
    assert unknown == [], f"{ADVICE}, or list them in this file if they are short and no one types them"


def test_every_typed_column_is_erased_with_the_person_whom_it_is_about_or_is_excused():
    """Text can only be erased with a person if its row says whom it is about."""
    found_indirectly = {"matterrulings.reason", "recordcorrections.change"}
    unknown = [
        f"{table}.{column}"
        for table, columns in PERSONAL.items()
        for column in columns
        if not ("id" in (names := set(METADATA.tables[table].c.keys())) and names.intersection(SUBJECT_COLUMNS))
    ]
    assert set(unknown) == found_indirectly, ADVICE


def test_every_searched_column_says_which_business_it_is_about():
    """Otherwise only someone who may read all of its committee's business can erase from it."""
    unknown = {
        f"{table}.{column}"
        for table, columns in SEARCHED.items()
        for column in columns
        if table not in COPIES and BUSINESS_FIELDS.keys().isdisjoint((table, f"{table}.{column}"))
    }
    assert unknown == set(), "list these in storage/proof/scope.py"
    for name, fields in BUSINESS_FIELDS.items():
        assert name == "translations" or set(fields) <= set(METADATA.tables[name.partition(".")[0]].c.keys()), name


def test_text_whose_business_is_unknown_is_not_searched_for_someone_who_may_not_read_it_all():
    scope = Scope(hidden=frozenset({"ITEM"}), partly_hidden=frozenset({"CLUSTER", "MEETING"}))
    for body, is_searched in (("CLUSTER", False), ("COUNCIL", True)):
        assert scope.has_cell("newtable", "words", {"id": "ROW"}, body) is is_searched
        assert scope.has_cell("sittings", "new_column", {"meeting": "OTHER"}, body) is is_searched
        assert scope.has_event(body, "slack:new:event", '{"data": {"words": "0"}}') is is_searched


def test_the_lists_name_only_columns_that_exist():
    columns = {str(column) for table in METADATA.sorted_tables for column in table.c}
    assert {*SHORT_TEXT, *chain(*NOT_SEARCHED.values())} <= columns
    assert set(chain(*NOT_PERSONAL.values())) <= name_columns(SEARCHED)
