"""The written terms of a club with a Chair, a Vice-Chair and four trustees, in which any section can be replaced."""

from bot.rules.terms.reading import TermsError, read_terms

MAJORITY = {"count": "for", "more_than": "1/2", "of": "votes_cast"}
OFFICERS = [{"id": "head", "title": "Chair"}, {"id": "second", "title": "Vice-Chair"}]


def rule(**condition):
    return {"clause": "1", "rule": condition}


def decision_class(name="ordinary", **settings):
    return {"id": name, "title": name.capitalize(), "financial": False, "vote": rule(**MAJORITY), **settings}


def blank(name, kind, **settings):
    return {"name": name, "kind": kind, "question": "Which?", **settings}


def trustees(number, **settings):
    return {"id": "trustee", "title": "Trustee", "number": number, **settings}


def club_data(**sections):
    return {
        "id": "club",
        "title": "Club",
        "time_zone": "Europe/London",
        "holidays": "England",
        "seats": [*OFFICERS, trustees(4)],
        "offices": [{"office": "chair", "seat": "head"}, {"office": "vice-chair", "seat": "second"}],
        "membership": {"clause": "2"},
        "attendance": {"clause": "3"},
        "quorum": {"none": {"clause": "4"}},
        "classes": [decision_class()],
        **sections,
    }


def club(fill=None, **sections):
    return read_terms(club_data(**sections), fill)


def list_problem_paths(**sections):
    """Return the dotted path of each problem that stops the terms from being read."""
    try:
        club(**sections)
    except TermsError as error:
        return [".".join(map(str, problem.path)) for problem in error.problems]
    return []
