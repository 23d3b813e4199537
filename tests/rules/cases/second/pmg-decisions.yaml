# The Partnership Management Group's terms, by another hand: decisions. Written from the document and its readings alone.
terms: pmg
cases:
  - name: Unanimous on the second occasion carries
    clause: "4.3"
    decision: {class: ordinary, attempt: 2}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried, waiting_for: [], for: 2, against: 0, abstain: 0, needed: 2, base: 2}

  - name: CCG against and council for is referred
    clause: "4.3"
    decision: {class: ordinary}
    ballots: {council-chief-executive: for, ccg-chief-finance-officer: against}
    expect: {result: referred, for: 1, against: 1, needed: 2, base: 2}

  - name: An abstention on the second occasion is a dispute
    clause: "4.3"
    decision: {class: ordinary, attempt: 2}
    ballots: {council-chief-executive: for, ccg-chief-finance-officer: abstain}
    expect: {result: disputed, for: 1, against: 0, abstain: 1, cites: ["4.3"]}

  - name: Both abstaining is no unanimity
    clause: "4.3"
    decision: {class: ordinary}
    ballots: {council-chief-executive: abstain, ccg-chief-finance-officer: abstain}
    expect: {result: referred, for: 0, against: 0, abstain: 2}

  - name: Both present and only one voting is no unanimity
    clause: "4.3"
    decision: {class: ordinary}
    present: [council-chief-executive]
    ballots: {ccg-chief-finance-officer: for}
    expect: {result: referred, present: 2, quorate: true, for: 1}

  - name: A tie is never broken by a chair here
    clause: "4.3"
    decision: {class: ordinary}
    presiding: council-chief-executive
    casting: for
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: against}
    expect: {result: referred, waiting_for: []}

  - name: An inquorate second occasion is inquorate, not disputed
    clause: "4.2"
    decision: {class: ordinary, attempt: 2}
    ballots: {ccg-chief-finance-officer: for}
    expect: {result: inquorate, present: 1, quorum: 2, cites: ["4.2"]}

  - name: The other partner absent
    clause: "4.2"
    decision: {class: ordinary}
    present: [chief-operating-officer, council-s151-officer, deputy-director-of-social-care]
    ballots: {ccg-chief-finance-officer: for}
    expect: {result: inquorate, present: 1, quorum: 2, quorate: false}

  - name: Nobody with a vote in the room
    clause: "4.2"
    decision: {class: ordinary}
    present: [chief-operating-officer, council-s151-officer, director-of-better-care, director-of-quality, deputy-director-of-social-care]
    ballots: {}
    expect: {result: inquorate, present: 0, quorum: 2}

  - name: All seven present count as two
    clause: "4.2"
    decision: {class: ordinary}
    present: [chief-operating-officer, council-s151-officer, director-of-better-care, director-of-quality, deputy-director-of-social-care]
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried, present: 2, quorum: 2}

  - name: The s151 officer has no vote
    clause: "1.1"
    decision: {class: ordinary}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for, council-s151-officer: against}
    expect: {result: carried, for: 2, against: 0, refused: {council-s151-officer: not-entitled}}

  - name: None of the five members without a vote has one
    clause: "1.1"
    decision: {class: ordinary}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for, chief-operating-officer: against, council-s151-officer: against, director-of-better-care: against, director-of-quality: against, deputy-director-of-social-care: against}
    expect: {result: carried, for: 2, against: 0, refused: {chief-operating-officer: not-entitled, council-s151-officer: not-entitled, director-of-better-care: not-entitled, director-of-quality: not-entitled, deputy-director-of-social-care: not-entitled}}

  - name: The s151 officer does not stand in for an absent chief executive
    clause: "4.2"
    decision: {class: ordinary}
    ballots: {ccg-chief-finance-officer: for, council-s151-officer: for}
    expect: {result: inquorate, present: 1, for: 1, refused: {council-s151-officer: not-entitled}}

  - name: Deputies of both partners decide
    clause: "4.2"
    decision: {class: ordinary}
    alternates: {council-chief-executive: {}, ccg-chief-finance-officer: {}}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried, present: 2}

  - name: A notified deputy in the room who does not vote counts and does not agree
    clause: "4.2"
    decision: {class: ordinary}
    alternates: {council-chief-executive: {}}
    ballots: {ccg-chief-finance-officer: for}
    expect: {result: referred, present: 2, quorate: true, for: 1}

  - name: A deputy against is a partner against
    clause: "4.3"
    decision: {class: ordinary}
    alternates: {council-chief-executive: {}}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: against}
    expect: {result: referred, for: 1, against: 1}

  - name: A written position against does not stop both votes for
    clause: "4.4"
    decision: {class: ordinary}
    positions: {council: against}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried, for: 2}

  - name: A written position does not make an absent CCG present
    clause: "4.4"
    decision: {class: ordinary}
    positions: {ccg: for}
    ballots: {council-chief-executive: for}
    expect: {result: inquorate, present: 1, quorum: 2, for: 1, cites: ["4.2", "4.4"]}

  - name: Two written positions are no meeting
    clause: "4.4"
    decision: {class: ordinary}
    positions: {ccg: for, council: for}
    present: [chief-operating-officer]
    ballots: {}
    expect: {result: inquorate, present: 0, for: 0}

  - name: A written position does not turn an abstention into a vote
    clause: "4.4"
    decision: {class: ordinary}
    positions: {council: for}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: abstain}
    expect: {result: referred, for: 1, against: 0, abstain: 1}

  - name: The council's chief executive lacks the authority
    clause: "5.2"
    decision: {class: ordinary}
    lacks_authority: [council-chief-executive]
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: deferred, waiting_for: [], cites: ["5.2"]}

  - name: A want of authority on the second occasion defers again, and is no dispute
    clause: "5.2"
    decision: {class: ordinary, attempt: 2}
    lacks_authority: [council-chief-executive]
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: against}
    expect: {result: deferred}

  - name: Both lack the authority
    clause: "5.2"
    decision: {class: ordinary}
    lacks_authority: [council-chief-executive, ccg-chief-finance-officer]
    present: [council-chief-executive, ccg-chief-finance-officer]
    ballots: {}
    expect: {result: deferred, quorate: true, present: 2}

  - name: A want of authority in an inquorate meeting is inquorate
    clause: "4.2"
    decision: {class: ordinary}
    lacks_authority: [ccg-chief-finance-officer]
    present: [ccg-chief-finance-officer]
    ballots: {}
    expect: {result: inquorate, present: 1}

  - name: A deputy lacks the authority
    clause: "5.2"
    decision: {class: ordinary}
    alternates: {council-chief-executive: {}}
    lacks_authority: [council-chief-executive]
    ballots: {ccg-chief-finance-officer: for}
    expect: {result: deferred, present: 2}

  - name: A recused partner with a deputy has nobody to decide
    clause: "4.2"
    decision: {class: ordinary}
    conflicts: [council-chief-executive]
    alternates: {council-chief-executive: {}}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: inquorate, present: 1, for: 1, refused: {council-chief-executive: recused}}

  - name: Both partners recused
    clause: "4.2"
    decision: {class: ordinary}
    conflicts: [council-chief-executive, ccg-chief-finance-officer]
    present: [council-chief-executive, ccg-chief-finance-officer]
    ballots: {}
    expect: {result: inquorate, present: 0}

  - name: A non-voting member's conflict changes nothing
    clause: "4.2"
    decision: {class: ordinary}
    conflicts: [chief-operating-officer]
    present: [chief-operating-officer]
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried, present: 2}

  - name: A vacant chief executive's seat leaves the council without a representative
    clause: "4.2"
    decision: {class: ordinary}
    vacant: [council-chief-executive]
    ballots: {ccg-chief-finance-officer: for}
    expect: {result: inquorate, present: 1, quorum: 2}

  - name: A ballot for a vacant seat has no seat
    clause: "4.2"
    decision: {class: ordinary}
    vacant: [council-chief-executive]
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: inquorate, present: 1, refused: {council-chief-executive: no-seat}}

  - name: A vacant seat without a vote changes nothing
    clause: "4.2"
    decision: {class: ordinary}
    vacant: [director-of-quality]
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried, present: 2}

  - name: The voting chair votes while presiding
    clause: "1.1"
    decision: {class: ordinary}
    presiding: council-chief-executive
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried, for: 2}

  - name: Against twice over is a dispute
    clause: "4.3"
    decision: {class: ordinary, attempt: 2}
    ballots: {council-chief-executive: for, ccg-chief-finance-officer: against}
    expect: {result: disputed, waiting_for: [], for: 1, against: 1, quorate: true}

  - name: Both against on the second occasion is a unanimous refusal, and no dispute
    clause: "4.3"
    decision: {class: ordinary, attempt: 2}
    ballots: {ccg-chief-finance-officer: against, council-chief-executive: against}
    expect: {result: lost, for: 0, against: 2}

  - name: Both against through their deputies is a unanimous refusal
    clause: "4.3"
    decision: {class: ordinary}
    alternates: {ccg-chief-finance-officer: {}, council-chief-executive: {}}
    ballots: {ccg-chief-finance-officer: against, council-chief-executive: against}
    expect: {result: lost, against: 2, cites: ["4.3"]}

  - name: Both against is a unanimous refusal, whatever a member without a vote says
    clause: "4.3"
    decision: {class: ordinary}
    ballots: {ccg-chief-finance-officer: against, council-chief-executive: against, director-of-quality: for}
    expect: {result: lost, for: 0, against: 2}

  - name: One against and one abstaining is no unanimous refusal
    clause: "4.3"
    decision: {class: ordinary}
    ballots: {ccg-chief-finance-officer: against, council-chief-executive: abstain}
    expect: {result: referred, for: 0, against: 1, abstain: 1}

  - name: A third failure is in dispute still
    clause: "4.3"
    decision: {class: ordinary, attempt: 3}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: against}
    expect: {result: disputed, cites: ["4.3", "6.1"]}

  - name: Nobody objecting is no unanimous vote
    clause: "6.1"
    decision: {class: ordinary}
    present: [ccg-chief-finance-officer, council-chief-executive]
    objects: []
    expect: {result: referred, for: 0}

  - name: A member without a vote who lacks authority defers nothing
    clause: "5.2"
    decision: {class: ordinary}
    lacks_authority: [director-of-quality]
    present: [director-of-quality]
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: carried}

  - name: Two votes for that were given remotely decide nothing
    clause: "4.3"
    decision: {class: ordinary, channel: remote}
    ballots: {ccg-chief-finance-officer: for, council-chief-executive: for}
    expect: {result: inquorate}
