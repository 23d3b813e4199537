## Confirming that minutes were approved

minutes-approval-waits = They can be amended until this is confirmed
minutes-confirming-draft = Confirming makes draft { $number } the approved minutes.
minutes-amended-since = The text was amended after the approval was recorded.
finding-minutes-amended = The minutes have been amended, so their approval is not confirmed
    .next = Read the new draft, then confirm it from the updated request.
