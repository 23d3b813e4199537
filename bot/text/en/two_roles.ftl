## Someone with two roles

two-roles-counts = { $who } has more than one role, and votes once, as { $role }.
two-roles-ask = Which organisation’s vote does { $who } cast?
    .hint = Someone with two roles has one vote.
two-roles-change = They can cast only one organisation’s vote. The secretary can choose which by changing the rules.
terms-part-counts_first = which vote someone with two roles casts
