## The preview of an erasure

submit-erase-preview = Preview
erase-preview = This will erase text in { $count ->
    [one] 1 place
   *[other] { $count } places
 } for { $body }. You can’t undo it.
erase-preview-changed = Nothing was erased, because the form or the record has changed since the last preview.
erase-place = { $kind }: { $count }
erase-place-decision = { $kind } { $ref }: { $count }
erase-place-meeting = { $kind }, { $day }: { $count }
erase-more-places = Further places: { $count }
erase-in-name = The person’s name, in every committee
erase-in-decision = Decision
erase-in-comment = Reasons and comments given with votes
erase-in-interest = Declared interests
erase-in-agenda = Agenda
erase-in-meeting = Meeting details and attendance
erase-in-action = Actions and tasks
erase-in-proposal = Proposals and requests
erase-in-membership = Membership and contacts
erase-in-budget = Budgets
erase-in-translation = Translations
erase-in-other = Other notes and reports
erase-in-confidential = Confidential business (not shown)
erase-in-elsewhere = Other committees’ records (not shown)
erase-in-minutes = Minutes
erase-in-document = Quorate’s copies of issued documents (deleted whole)
erase-in-copy = Stored messages and earlier wording
erase-confirm = Erase permanently? [y/N]
erase-cancelled = Nothing was erased.

## What an erasure leaves

erase-stays = Not erased
erase-unsearched = Any business that you can’t read was not searched, nor were its Part II minutes. { $searchers_count ->
    [0] Your administrator can search it
   *[other] { $searchers } can search it, and so can your administrator
 }
erase-stays-log = The text stays in { $count ->
    [one] 1 audit log entry
   *[other] { $count } audit log entries
 } ({ $days }). Log entries can never be changed, and auditors’ files include them.
erase-stays-similar = Similar text stays in { $count ->
    [one] 1 place
   *[other] { $count } places
 }. It has other accents, is part of a longer name, or could mean someone else. Erase it separately if it must go.
erase-stays-interests = { $count ->
    [one] 1 interest or reason recorded in another committee stays.
   *[other] { $count } interests or reasons recorded in other committees stay.
 } Erase the person there too.
erase-stays-terms = The text stays in the committee’s name or terms of reference.
erase-stays-name = The text stays in someone’s name. To erase a name, erase the person.
erase-stays-parent = The text stays in a report on the parent committee’s agenda. Ask its secretary to erase it there too.
erase-stays-outside = Quorate deletes the files that it sent in Slack. Notifications, emails, downloaded copies and backups keep the text. So do people’s own Slack messages.
erase-file-not-cleared = The database file may still hold traces of the text. Your administrator can remove them: see Erasing in the manual.
erase-message-cleared = This message was out of date. It was cleared when text was erased from the record.

finding-erase-only-in-log = { $is_limited ->
    [yes] Enter different text. This text is only in audit log entries, which can never be changed. { erase-unsearched }
   *[no] Enter different text. This text is only in audit log entries, which can never be changed
 }
finding-erase-changed = Check the preview again. Nothing was erased, because the record has changed
