# The check that ends a pasted agenda.

title-agenda-check = Check agenda
agenda-check = Which of your lines is each item? Your other lines become new items.
    .public = New items go in Part I, which is public. If any are confidential, list them last, under a line that says “Part II”.
    .effect = An item takes its line’s wording, and keeps its papers, interests, proxy votes and confidentiality.
    .keep = Not in my list: keep it
    .off = Not in my list: leave it off
    .confidential = If it’s in your list, choose its line, or that line will be public.
    .acted-on = If it’s in your list, choose its line, or that line won’t have its interests or proxy votes.
    .no-motions = No motion can be put under this item.
    .fixed = This item keeps its title.
    .matters-arising = Matters arising
    .page = Page { $page } of { $pages }
    .next = Next
agenda-check-part-two = Which line starts Part II (confidential)?
    .hint = That line and all after it go in Part II, except declarations of interest. New items above it are public.
    .none = None: new items are public
agenda-check-reason = Reason for Part II
    .hint = Needed if you choose a line. Everyone can see the reason.
agenda-titles-wait = Agenda saved. New titles need agreement before they’re used.
item-minutes-dated = { $title } (meeting on { $date })
    .long = Meeting on { $date }: { $title }
finding-agenda-unchecked = The agenda needs checking against the business that is waiting
    .next = Submit this form to check it.
finding-line-chosen-twice = Choose a different line. Two items can’t share one
