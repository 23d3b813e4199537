### Why a vote needs the number that it does.

needed-why = { $needs } ({ $share })
    .spending = { $needs } ({ $share } ar gyfer gwariant)
needed-result = Mae angen { $share } ar gyfer hyn.
    .spending = Mae angen { $share } ar gyfer gwariant.
    .band = Mae angen { $share } ar gyfer hyn, oherwydd { $why }.
needed-of-members = { $share } o’r { $base } aelod
    .fewer = { $share } o’r { $base } a oedd yn cael pleidleisio
needed-more-than = mwy na { LLAES($share) }
needed-silent = Ni phleidleisiodd { $count }.
