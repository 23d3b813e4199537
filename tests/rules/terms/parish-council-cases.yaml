terms: parish-council.yaml
cases:
  - name: Three of eleven are too few
    clause: "12"
    decision: {class: ordinary}
    ballots: {chair: for, cllr-1: for, cllr-2: for}
    expect: {result: inquorate, quorum: 4}
  - name: Five for and two abstaining need no names
    decision: {class: ordinary}
    present: [chair, cllr-1, cllr-2, cllr-3, cllr-4, cllr-5, cllr-6]
    count: {for: 5, abstain: 2}
    expect: {result: carried, for: 5, against: 0, abstain: 2}
  - name: Seven hands among six councillors decide nothing
    decision: {class: ordinary}
    present: [chair, cllr-1, cllr-2, cllr-3, cllr-4, cllr-5]
    count: {for: 5, against: 2}
    expect: {result: undetermined, waiting_for: []}
  - name: Two are fewer than there can ever be
    clause: "12"
    decision: {class: ordinary}
    ballots: {chair: for, cllr-1: for}
    expect: {result: inquorate, quorate: false}
  - name: Four are enough, and a majority of them carries
    clause: 39(1)
    decision: {class: ordinary}
    ballots: {chair: for, cllr-1: for, cllr-2: for, cllr-3: against}
    expect: {result: carried, quorate: true}
  - name: All five who are there agree
    clause: 39(1)
    decision: {class: ordinary}
    ballots: {chair: for, cllr-1: for, cllr-2: for, cllr-3: for, cllr-4: for}
    expect: {result: carried, needed: 3}
  - name: Vacant seats still count to the whole number
    clause: "12"
    decision: {class: ordinary}
    vacant: [cllr-5, cllr-6, cllr-7, cllr-8, cllr-9]
    ballots: {chair: for, cllr-1: for, cllr-2: for}
    expect: {result: inquorate, quorum: 4}
  - name: Two of five are no majority
    clause: 39(1)
    decision: {class: ordinary}
    ballots: {chair: against, cllr-1: for, cllr-2: for, cllr-3: against, cllr-4: against}
    expect: {result: lost}
  - name: The chairman breaks a tie, also after having voted
    clause: 39(2)
    decision: {class: ordinary}
    ballots: {chair: for, cllr-1: for, cllr-2: against, cllr-3: against}
    casting: for
    expect: {result: carried, for: 2, against: 2}
  - name: A pecuniary interest keeps a councillor out of the quorum too
    clause: LA 2011 s31
    decision: {class: ordinary}
    conflicts: [cllr-3]
    ballots: {chair: for, cllr-1: for, cllr-2: for, cllr-3: for}
    expect: {result: inquorate, refused: {cllr-3: recused}}
  - name: Notice on Monday for Friday is three clear days
    clause: 10(2)
    notice: {kind: ordinary, given: 2026-03-02T10:00, held: 2026-03-06T19:00}
    expect: {allowed: true, earliest: 2026-03-06}
  - name: Notice on Monday for Thursday is two
    clause: 10(2)
    notice: {kind: ordinary, given: 2026-03-02T10:00, held: 2026-03-05T19:00}
    expect: {allowed: false}
  - name: The summons names the business
    clause: 10(2)
    act: call-meeting
    by: chair
    with: {kind: ordinary}
    expect: {allowed: false, clause: 10(2)}
  - name: The annual meeting is held in May
    clause: 7(2)
    year: {from: 2026-01-01, to: 2027-12-31}
    expect: {due: {annual-meeting: [2026-05-25, 2027-05-25]}}
