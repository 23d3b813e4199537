## Confirming that minutes were approved

minutes-approval-waits = They can be amended until this is confirmed
minutes-approval-final = Approved as an accurate record. A mistake now needs a new decision.
minutes-withdraw-sure = The approval will not count. You can then record what happened.
minutes-confirming-draft = Confirming makes draft { $number } the approved minutes.
minutes-amended-since = The text was amended after the approval was recorded.
finding-minutes-amended = The minutes have been amended, so their approval is not confirmed
    .next = Read the new draft, then confirm it from the updated request.
