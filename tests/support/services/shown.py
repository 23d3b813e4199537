"""Queries that pick one list out of what a screen is given."""

from bot.services.briefs.search import search_log
from bot.services.conflicts.subjects import read_declaration_options
from bot.services.minutes.action_log import read_action_log


def list_log_lines(tx, query):
    """Return the first page of the decisions that match every word of a `LogQuery`."""
    log = search_log(tx, query)
    return () if log.is_partial else log.lines


def list_open_actions(tx, query):
    return read_action_log(tx, query).lines


def list_declarable_items(tx, query):
    """Return the agenda items that the form for declaring an interest offers."""
    options = read_declaration_options(tx, query)
    return options.items if options else ()
