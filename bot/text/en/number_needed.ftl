### Why a vote needs the number that it does.

needed-why = { $needs } ({ $share })
    .spending = { $needs } ({ $share } for spending)
needed-result = This needs { $share }.
    .spending = Spending needs { $share }.
    .band = This needs { $share }, because { $why }.
needed-of-members = { $share } of all { $base } members
    .fewer = { $share } of the { $base } who could vote
needed-more-than = more than { $share }
needed-silent = { $count } did not vote.
