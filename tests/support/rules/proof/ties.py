"""The rules for ties, each written as a change to a small body's terms, and all the primitives by name."""

from tests.support.rules.proof.primitives import (
    CHAIR,
    FRANCHISES,
    HEAVY,
    HOMES,
    LAY,
    LAY_ONLY,
    LED,
    MAJORITIES,
    QUORUMS,
    STAFF,
    STAFF_ONLY,
    votes,
)

TIES = {
    "a tie is lost": {},
    "the casting vote": {"tie": {"casting_vote": True, "clause": "1"}},
    "a tie is carried": {"tie": {"casting_vote": False, "otherwise": "carried", "clause": "1"}},
    "a tie is referred": {"tie": {"casting_vote": False, "otherwise": "referred", "clause": "1"}},
    "the casting vote as the only vote": {"tie": {"casting_vote": True, "only_vote": True, "clause": "1"}},
    "the only vote among all who may vote": {
        "tie": {"casting_vote": True, "only_vote": True, "clause": "1"},
        "vote": votes("more_than", "1/2", "eligible"),
    },
    "the casting vote where more is needed": {
        "tie": {"casting_vote": True, "clause": "1"},
        "vote": votes("at_least", "2/3", "eligible"),
    },
    "the casting vote where all who are there must agree": {
        "tie": {"casting_vote": True, "clause": "1"},
        "vote": votes("at_least", "all", "present"),
    },
    "a tie is carried where more is needed": {
        "tie": {"casting_vote": False, "otherwise": "carried", "clause": "1"},
        "vote": votes("at_least", "2/3", "votes_cast"),
    },
    "the casting vote among weights": {
        "tie": {"casting_vote": True, "clause": "1"},
        "vote": votes("more_than", "1/2", "votes_cast", by="size"),
        "ballots": {"by": "size"},
        "seats": HEAVY,
    },
    "the casting vote among the ballots' weights": {
        "tie": {"casting_vote": True, "clause": "1"},
        "ballots": {"by": "size"},
        "seats": HEAVY,
    },
    "the casting vote in a class": {
        "tie": {"casting_vote": True, "clause": "1"},
        "vote": votes("more_than", "1/2", "votes_cast", who=LAY_ONLY, of_who=LAY_ONLY),
        "seats": LAY,
    },
    "the casting vote among the lay members alone": {
        "tie": {"casting_vote": True, "clause": "1", "who": LAY_ONLY},
        "vote": {
            "all": [
                votes("at_least", "1/2", "votes_cast"),
                votes("more_than", "1/2", "votes_cast", who=LAY_ONLY, of_who=LAY_ONLY),
            ]
        },
        "seats": LAY,
    },
    "the casting vote in an electorate of its own": {
        "tie": {"casting_vote": True, "clause": "1"},
        "of_class": {"voters": STAFF_ONLY},
        "seats": STAFF,
    },
    "the casting vote where one counts of an organisation": {
        "tie": {"casting_vote": True, "clause": "1"},
        "vote": votes("more_than", "1/2", "votes_cast", each_organisation_at_most=1),
        "seats": HOMES,
    },
    "the casting vote of two majorities": {
        "tie": {"casting_vote": True, "clause": "1"},
        "vote": {"all": [votes("more_than", "1/2", "votes_cast"), votes("more_than", "1/2", "votes_cast", by="size")]},
        "seats": HEAVY,
    },
    "the casting vote of a chair without whom it is lost": {
        "tie": {"casting_vote": True, "only_vote": True, "clause": "1"},
        "vote": {"all": [votes("more_than", "1/2", "votes_cast"), votes("at_least", 1, who=CHAIR)]},
    },
    "a tie in a class is carried": {
        "tie": {"casting_vote": False, "otherwise": "carried", "clause": "1"},
        "vote": votes("more_than", "1/2", "votes_cast", who=LAY_ONLY, of_who=LAY_ONLY),
        "seats": LAY,
    },
    "the casting vote of an alternate": {
        "tie": {"casting_vote": True, "clause": "1"},
        "alternates": {"clause": "1"},
    },
    "the casting vote where no alternate may act": {
        "tie": {"casting_vote": True, "clause": "1"},
        "alternates": {"clause": "1", "at_most": 0},
    },
    "the casting vote of an organisation's seat": {
        "tie": {"casting_vote": True, "clause": "1"},
        "ballots": {"clause": "1", "unit": "organisation"},
        "seats": LED,
    },
}
PLAIN = (
    {f"quorum: {name}": changes for name, changes in QUORUMS.items()}
    | {f"majority: {name}": changes for name, changes in MAJORITIES.items()}
    | {f"franchise: {name}": changes for name, changes in FRANCHISES.items()}
    | {f"tie: {name}": changes for name, changes in TIES.items()}
)
