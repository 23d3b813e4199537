## Minutes that are read from their stored copy.

stored-minutes-since = Recorded since (not part of the minutes)
stored-minutes-erased = Words or a name were erased from these minutes on { $day }. The text shows where.
stored-minutes-inquorate = The meeting that approved these minutes proved to have had no quorum, so they must be approved again.
    .approved = A meeting that approved these minutes proved to have had no quorum. They were validly approved on { $day }.
stored-minutes-not-approved = Not validly approved
stored-minutes-item = { CAP($item) } ({ $ref })
    .motion = { CAP($item) }, motion { $number } ({ $ref })
stored-minutes-stands = The meeting’s answer stands.
stored-minutes-unavailable = Not available
stored-minutes-confidential = CONFIDENTIAL · MEMBERS ONLY
stored-minutes-draft = This is the draft that was issued before these minutes were approved.
stored-minutes-issued = This is the first copy that was issued after these minutes were approved.
stored-minutes-reconstructed = These minutes were reconstructed from the record, because no copy was kept when they were approved. Details may differ from the approved draft.
finding-minutes-altered = The stored copy of these minutes is missing or has been altered, so Quorate can’t show it
    .next = Ask your Quorate administrator to verify the record and restore it from a backup.
finding-minutes-now-confidential = These minutes describe an item that was made confidential after they were approved
    .next = Members who may read that item can open the minutes in Slack. Otherwise, ask the secretary.
    .next-away = Members who may read that item can open the minutes from Meetings and minutes. Otherwise, ask the secretary.

# Frozen with the first layout of the minutes.
papers-none = No paper yet: { $items }
