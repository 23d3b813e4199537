# The cluster's terms, by another hand: decisions. Written from the document and its readings alone.
terms: cluster
cases:
  - name: Seven present with the Lead is above the quorum
    clause: "3.1.1"
    decision: {class: ordinary}
    present: [lead, gp, pharmacy, dental, optometry, nursing, ahp]
    objects: []
    expect: {result: carried, quorate: true, present: 7, quorum: 6, waiting_for: []}

  - name: With one vacancy half of eleven is six heads
    clause: "3.1.1"
    decision: {class: ordinary}
    vacant: [dental]
    present: [lead, gp, pharmacy, optometry, nursing, ahp]
    objects: []
    expect: {result: carried, quorate: true, present: 6, quorum: 6}

  - name: With one vacancy five heads are short of half of eleven
    clause: "3.1.1"
    decision: {class: ordinary}
    vacant: [dental]
    present: [lead, gp, pharmacy, optometry, nursing]
    objects: []
    expect: {result: inquorate, quorate: false, present: 5, quorum: 6}

  - name: With three vacancies five of nine are half, rounded up
    clause: "3.1.1"
    decision: {class: ordinary}
    vacant: [dental, medicines, ahp]
    present: [lead, gp, pharmacy, optometry, nursing]
    objects: []
    expect: {result: carried, quorate: true, present: 5, quorum: 5}

  - name: With three vacancies four of nine are too few
    clause: "3.1.1"
    decision: {class: ordinary}
    vacant: [dental, medicines, ahp]
    present: [lead, gp, pharmacy, optometry]
    objects: []
    expect: {result: inquorate, quorate: false, present: 4, quorum: 5}

  - name: With four vacancies four of eight are enough
    clause: "3.1.1"
    decision: {class: ordinary}
    vacant: [dental, medicines, ahp, nursing]
    present: [lead, gp, pharmacy, optometry]
    objects: []
    expect: {result: carried, quorate: true, present: 4, quorum: 4}

  - name: A vacant Lead's seat leaves nobody to meet the Lead condition
    clause: "3.1.1"
    decision: {class: ordinary}
    vacant: [lead]
    present: [gp, pharmacy, dental, optometry, nursing, ahp, third-sector]
    objects: []
    expect: {result: inquorate, quorate: false, present: 7, quorum: 6}

  - name: A deputy who was not notified does not stand in for the Lead
    clause: "3.1.1"
    decision: {class: ordinary}
    alternates: {lead: {notified: false}}
    present: [gp, pharmacy, dental, optometry, nursing, ahp]
    objects: []
    expect: {result: inquorate, quorate: false, present: 6, quorum: 6}

  - name: An ordinary member's deputy counts as one head
    clause: "3.2.2"
    decision: {class: ordinary}
    alternates: {gp: {}}
    present: [lead, pharmacy, dental, optometry, nursing]
    objects: []
    expect: {result: carried, quorate: true, present: 6}

  - name: Six votes are enough of a quorum, whoever they are for
    clause: "3.1.1"
    decision: {class: ordinary}
    ballots: {lead: for, gp: for, pharmacy: against, dental: against, optometry: abstain, nursing: abstain}
    expect: {result: lost, quorate: true, present: 6, quorum: 6, for: 2, against: 2, abstain: 2, needed: 7, base: 12}

  - name: Whoever is present and votes is one head
    clause: "3.1.1"
    decision: {class: ordinary}
    present: [lead, gp, pharmacy]
    ballots: {gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: lost, quorate: true, present: 6, for: 5}

  - name: A third of the members may meet, but not decide
    clause: "3.1.1"
    decision: {class: ordinary}
    present: [lead, gp, pharmacy, dental]
    objects: []
    expect: {result: inquorate, quorate: false, present: 4, quorum: 6, cites: ["3.1.1", "5.2"]}

  - name: An inquorate meeting may go ahead, and decides nothing by consensus either
    clause: "5.2"
    decision: {class: financial}
    present: [lead, gp, pharmacy, dental, optometry]
    objects: []
    expect: {result: inquorate, waiting_for: [], cites: ["5.2"]}

  - name: A quorate meeting has no need of the clause on those that are not
    clause: "5.2"
    decision: {class: ordinary}
    present: [lead, gp, pharmacy, dental, optometry, nursing]
    objects: []
    expect: {result: carried, cites: ["3.1.1"]}

  - name: All twelve for carry
    clause: "3.2.4"
    decision: {class: ordinary}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for, medicines: for, senior-manager: for, development-manager: for}
    expect: {result: carried, present: 12, for: 12, against: 0, needed: 7, base: 12, waiting_for: []}

  - name: Seven for and five against carry
    clause: "3.2.4"
    decision: {class: ordinary}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: against, mental-health: against, medicines: against, senior-manager: against, development-manager: against}
    expect: {result: carried, for: 7, against: 5}

  - name: Six for and six against is lost and not tied, for the share is of members
    clause: "3.2.4"
    decision: {class: ordinary}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: against, third-sector: against, mental-health: against, medicines: against, senior-manager: against, development-manager: against}
    expect: {result: lost, waiting_for: [], for: 6, against: 6, needed: 7, base: 12}

  - name: The Lead has no casting vote in the cluster
    clause: "3.2.4"
    decision: {class: ordinary}
    casting: for
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: against, third-sector: against, mental-health: against, medicines: against, senior-manager: against, development-manager: against}
    expect: {result: lost, waiting_for: [], for: 6, against: 6}

  - name: With one vacancy six of eleven are more than half
    clause: "3.2.4"
    decision: {class: ordinary}
    vacant: [medicines]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, for: 6, needed: 6, base: 11}

  - name: With one vacancy five of eleven are not more than half
    clause: "3.2.4"
    decision: {class: ordinary}
    vacant: [medicines]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, ahp: against}
    expect: {result: lost, for: 5, against: 1, needed: 6, base: 11}

  - name: With two vacancies six of ten carry
    clause: "3.2.4"
    decision: {class: ordinary}
    vacant: [medicines, ahp]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, for: 6, needed: 6, base: 10, quorum: 5}

  - name: Nobody for and nobody against is lost
    clause: "3.2.4"
    decision: {class: ordinary}
    ballots: {lead: abstain, gp: abstain, pharmacy: abstain, dental: abstain, optometry: abstain, nursing: abstain}
    expect: {result: lost, quorate: true, for: 0, against: 0, abstain: 6, needed: 7}

  - name: Everyone against is lost
    clause: "3.2.4"
    decision: {class: ordinary}
    ballots: {lead: against, gp: against, pharmacy: against, dental: against, optometry: against, nursing: against, ahp: against, third-sector: against, mental-health: against, medicines: against, senior-manager: against, development-manager: against}
    expect: {result: lost, for: 0, against: 12, waiting_for: []}

  - name: Ten of twelve are above three quarters
    clause: "3.2.4"
    decision: {class: financial}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for, medicines: for}
    expect: {result: carried, waiting_for: [signature], for: 10, needed: 9}

  - name: Of eleven in post nine carry a financial decision
    clause: "3.2.4"
    decision: {class: financial}
    vacant: [medicines]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: carried, waiting_for: [signature], for: 9, needed: 9, base: 11}

  - name: Of eleven in post eight do not carry a financial decision
    clause: "3.2.4"
    decision: {class: financial}
    vacant: [medicines]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for}
    expect: {result: lost, waiting_for: [], for: 8, needed: 9, base: 11}

  - name: Of nine in post seven carry a financial decision
    clause: "3.2.4"
    decision: {class: financial}
    vacant: [medicines, ahp, dental]
    ballots: {lead: for, gp: for, pharmacy: for, optometry: for, nursing: for, third-sector: for, mental-health: for}
    expect: {result: carried, for: 7, needed: 7, base: 9, quorum: 5}

  - name: Of eight in post six are exactly three quarters
    clause: "3.2.4"
    decision: {class: financial}
    vacant: [medicines, ahp, dental, nursing]
    ballots: {lead: for, gp: for, pharmacy: for, optometry: for, third-sector: for, mental-health: for}
    expect: {result: carried, for: 6, needed: 6, base: 8, quorum: 4}

  - name: Of eight in post five are short of three quarters
    clause: "3.2.4"
    decision: {class: financial}
    vacant: [medicines, ahp, dental, nursing]
    ballots: {lead: for, gp: for, pharmacy: for, optometry: for, third-sector: for}
    expect: {result: lost, for: 5, needed: 6, base: 8}

  - name: A lost financial decision needs no signature even where one was given
    clause: "3.2.4"
    decision: {class: financial}
    signed: true
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for}
    expect: {result: lost, waiting_for: []}

  - name: An inquorate financial decision waits for nobody
    clause: "3.2.2"
    decision: {class: financial}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for}
    expect: {result: inquorate, waiting_for: [], quorate: false, present: 5}

  - name: A consensus on money that the signatory has signed stands
    clause: "3.2.4"
    decision: {class: financial}
    signed: true
    present: [lead, gp, pharmacy, dental, optometry, nursing]
    objects: []
    expect: {result: carried, waiting_for: []}

  - name: An objection to money ends the consensus stage and waits for nobody
    clause: "3.2.4"
    decision: {class: financial}
    present: [lead, gp, pharmacy, dental, optometry, nursing, ahp, third-sector]
    objects: [dental]
    expect: {result: no-consensus, waiting_for: [], quorate: true, present: 8}

  - name: Two objections are no consensus either
    clause: "3.2.1"
    decision: {class: ordinary}
    present: [lead, gp, pharmacy, dental, optometry, nursing, ahp, third-sector]
    objects: [dental, gp]
    expect: {result: no-consensus}

  - name: An objection in an inquorate meeting is nothing but an inquorate meeting
    clause: "3.2.2"
    decision: {class: ordinary}
    present: [lead, gp, pharmacy, dental, optometry]
    objects: [gp]
    expect: {result: inquorate, quorate: false}

  - name: A financial decision that nobody signed waits for the signature
    clause: "3.2.4"
    decision: {class: financial}
    signed: false
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: carried, waiting_for: [signature]}

  - name: An ordinary decision needs no signature
    clause: "3.2.4"
    decision: {class: ordinary}
    signed: true
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, waiting_for: []}

  - name: What the IMTP has agreed is ratified by three quarters, as all spending is
    clause: "3.2.3"
    decision: {class: planned}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: carried, for: 9, needed: 9, base: 12, waiting_for: [signature], cites: ["3.2.3"]}

  - name: Eight of twelve do not ratify what the IMTP has agreed
    clause: "3.2.3"
    decision: {class: planned}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for}
    expect: {result: lost, for: 8, needed: 9}

  - name: Between meetings a vote in favour or an abstention does not defeat what the IMTP has agreed
    clause: "3.2.3"
    decision: {class: planned, channel: remote}
    ballots: {gp: for, dental: abstain}
    expect: {result: carried, waiting_for: [signature, ratification]}

  - name: Between meetings a vote against puts what the IMTP has agreed to the vote
    clause: "3.2.3"
    decision: {class: planned, channel: remote}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, medicines: against}
    expect: {result: lost, for: 7, needed: 9}

  - name: What the IMTP has agreed needs a quorum all the same
    clause: "3.2.3"
    decision: {class: planned}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for}
    expect: {result: inquorate}

  - name: What the IMTP has agreed may be ratified by consensus
    clause: "3.2.3"
    decision: {class: planned}
    present: [lead, gp, pharmacy, dental, optometry, nursing]
    objects: []
    expect: {result: carried}

  - name: With one recused six of eleven carry
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [ahp]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, for: 6, needed: 6, base: 11, quorum: 6, present: 6}

  - name: With one recused five of eleven do not carry
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [ahp]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, third-sector: against}
    expect: {result: lost, for: 5, against: 1, needed: 6, base: 11}

  - name: With two recused six of ten carry
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [ahp, medicines]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, for: 6, needed: 6, base: 10, quorum: 6}

  - name: With two recused seven of ten do not carry money
    clause: "3.2.7"
    decision: {class: financial}
    conflicts: [ahp, medicines]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, third-sector: for}
    expect: {result: lost, for: 7, needed: 8, base: 10}

  - name: With four recused six of eight carry money
    clause: "3.2.7"
    decision: {class: financial}
    conflicts: [mental-health, medicines, senior-manager, development-manager]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, waiting_for: [signature], for: 6, needed: 6, base: 8, quorum: 6, present: 6}

  - name: With seven recused nobody can make up the quorum of six
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [nursing, ahp, third-sector, mental-health, medicines, senior-manager, development-manager]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for}
    expect: {result: inquorate, present: 5, quorum: 6, for: 5, base: 5}

  - name: A vacancy and a conflict both leave the base, and only the vacancy leaves the quorum
    clause: "3.2.7"
    decision: {class: ordinary}
    vacant: [dental, medicines]
    conflicts: [ahp]
    ballots: {lead: for, gp: for, pharmacy: for, optometry: for, nursing: for}
    expect: {result: carried, for: 5, needed: 5, base: 9, quorum: 5, present: 5}

  - name: A recused member's deputy is recused as well
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [gp]
    alternates: {gp: {}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, present: 6, for: 6, needed: 6, base: 11, refused: {gp: recused}}

  - name: A recused Lead's deputy does not meet the Lead condition
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [lead]
    alternates: {lead: {}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: inquorate, quorate: false, present: 8, for: 8, refused: {lead: recused}}

  - name: A ballot cast before the ruling is taken out of the count
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [gp, dental]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for}
    expect: {result: carried, for: 6, needed: 6, base: 10, present: 6, refused: {gp: recused, dental: recused}}

  - name: A recused member's objection does not stop a consensus
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [gp]
    present: [lead, gp, pharmacy, dental, optometry, nursing, ahp]
    objects: [gp]
    expect: {result: carried, present: 6}

  - name: A ballot against by a recused member does not count against
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [gp]
    ballots: {lead: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, gp: against, third-sector: against}
    expect: {result: carried, for: 6, against: 1, needed: 6, refused: {gp: recused}}

  - name: An abstention is no recusal and stays in the base
    clause: "3.2.7"
    decision: {class: ordinary}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: abstain}
    expect: {result: lost, for: 6, abstain: 1, base: 12, needed: 7}

  - name: A recused seat in the room is no head
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [ahp, third-sector]
    present: [lead, gp, pharmacy, dental, optometry, nursing, ahp, third-sector]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, present: 6, quorum: 6, base: 10}

  - name: A proxy against is a vote against
    clause: "3.2.2"
    decision: {class: ordinary}
    proxies: {ahp: {holder: lead, instruct: against}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: lost, present: 6, for: 6, against: 1, needed: 7}

  - name: A proxy to abstain is an abstention and no head
    clause: "3.2.2"
    decision: {class: ordinary}
    proxies: {medicines: {holder: lead, instruct: abstain}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, present: 7, for: 7, abstain: 1}

  - name: Three proxies by three holders carry money that six in the room could not
    clause: "3.2.2"
    decision: {class: financial}
    proxies: {ahp: {holder: lead, instruct: for}, third-sector: {holder: gp, instruct: for}, medicines: {holder: dental, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, waiting_for: [signature], present: 6, for: 9, needed: 9, cites: ["3.2.2", "3.2.4"]}

  - name: A second proxy with one holder is not counted
    clause: "3.2.2"
    decision: {class: ordinary}
    proxies: {ahp: {holder: lead, instruct: for}, medicines: {holder: lead, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, for: 7, refused: {medicines: proxy-over-limit}}

  - name: A deputy in the room makes the quorum, and the member's instructed vote counts
    clause: "3.2.2"
    decision: {class: ordinary}
    alternates: {ahp: {}}
    proxies: {ahp: {holder: lead, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, present: 7, for: 7, needed: 7}

  - name: A deputy's ballot does not replace the member's instructed vote
    clause: "3.2.2"
    decision: {class: ordinary}
    alternates: {ahp: {}}
    proxies: {ahp: {holder: lead, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: against}
    expect: {result: carried, present: 7, for: 7, against: 0}

  - name: A member who came after all is present, and the lodged proxy is not counted
    clause: "3.2.2"
    decision: {class: ordinary}
    present: [ahp]
    proxies: {ahp: {holder: lead, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: lost, present: 7, for: 6}

  - name: A proxy lodged by the Lead does not meet the Lead condition
    clause: "3.1.1"
    decision: {class: ordinary}
    proxies: {lead: {holder: gp, instruct: for}}
    ballots: {gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for}
    expect: {result: inquorate, quorate: false, present: 7, for: 8}

  - name: A proxy of a recused member is refused as recused
    clause: "3.2.7"
    decision: {class: ordinary}
    conflicts: [ahp]
    proxies: {ahp: {holder: lead, instruct: against}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, for: 6, against: 0, refused: {ahp: recused}, base: 11}

  - name: A proxy counts in a remote decision and is no response
    clause: "3.2.2"
    decision: {class: ordinary, channel: remote}
    proxies: {ahp: {holder: lead, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, present: 6, for: 7, waiting_for: [ratification]}

  - name: Proxies do not make a remote decision quorate
    clause: "3.2.2"
    decision: {class: ordinary, channel: remote}
    proxies: {ahp: {holder: lead, instruct: for}, medicines: {holder: gp, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for}
    expect: {result: inquorate, present: 5, quorum: 6, for: 7}

  - name: A vacant seat's ballot has no seat
    clause: "3.1.1"
    decision: {class: ordinary}
    vacant: [ahp]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, for: 6, needed: 6, base: 11, refused: {ahp: no-seat}}

  - name: Deputies for half of the members make a quorum
    clause: "3.2.2"
    decision: {class: ordinary}
    alternates: {lead: {}, gp: {}, dental: {}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, present: 7, for: 7}

  - name: A deputy not notified has no vote
    clause: "3.2.2"
    decision: {class: ordinary}
    alternates: {gp: {notified: false}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: lost, present: 6, for: 6, needed: 7, refused: {gp: not-notified}}

  - name: A deputy of a vacant seat has nobody to stand in for
    clause: "3.2.2"
    decision: {class: ordinary}
    vacant: [gp]
    alternates: {gp: {}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, present: 6, for: 6, base: 11}

  - name: Attendees cannot object
    clause: "2.2"
    decision: {class: ordinary}
    present: [lead, gp, pharmacy, dental, optometry, nursing]
    objects: [finance]
    expect: {result: carried}

  - name: Six responses with the Lead are a quorum of participation
    clause: "3.2.6"
    decision: {class: ordinary, channel: remote}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: lost, quorate: true, present: 6, quorum: 6, for: 6, waiting_for: []}

  - name: An abstention is a response in a remote decision
    clause: "3.1.1"
    decision: {class: ordinary, channel: remote}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, ahp: abstain}
    expect: {result: lost, quorate: true, present: 6, for: 5, abstain: 1}

  - name: Eleven responses without the Lead's own are not enough
    clause: "3.1.1"
    decision: {class: ordinary, channel: remote}
    ballots: {gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for, medicines: for, senior-manager: for, development-manager: for}
    expect: {result: inquorate, present: 11, quorate: false, waiting_for: []}

  - name: The Lead's deputy responds for the Lead
    clause: "3.1.1"
    decision: {class: ordinary, channel: remote}
    alternates: {lead: {}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, present: 7, waiting_for: [ratification]}

  - name: The Lead's deputy who is silent is not present in a remote decision
    clause: "3.1.1"
    decision: {class: ordinary, channel: remote}
    alternates: {lead: {}}
    ballots: {gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for}
    expect: {result: inquorate, present: 7, quorate: false}

  - name: A ratified remote decision stands
    clause: "3.2.6"
    decision: {class: ordinary, channel: remote}
    ratified: true
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, waiting_for: []}

  - name: A ratified remote decision on money still waits for the signatory
    clause: "3.2.6"
    decision: {class: financial, channel: remote}
    ratified: true
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: carried, waiting_for: [signature]}

  - name: A signed remote decision on money still waits for ratification
    clause: "3.2.6"
    decision: {class: financial, channel: remote}
    signed: true
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: carried, waiting_for: [ratification]}

  - name: Signed and ratified, a remote decision on money stands
    clause: "3.2.6"
    decision: {class: financial, channel: remote}
    signed: true
    ratified: true
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: carried, waiting_for: []}

  - name: A signature does not save what the next meeting refuses
    clause: "5.1"
    decision: {class: financial, channel: remote}
    signed: true
    ratified: false
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: not-ratified, waiting_for: []}

  - name: An unsigned remote decision that is refused waits for nobody
    clause: "5.1"
    decision: {class: financial, channel: remote}
    ratified: false
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: for}
    expect: {result: not-ratified, waiting_for: []}

  - name: A lost remote decision is lost, and there is nothing to ratify
    clause: "3.2.6"
    decision: {class: ordinary, channel: remote}
    ratified: false
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: lost, waiting_for: []}

  - name: Conflicts count in remote decisions too
    clause: "3.2.7"
    decision: {class: ordinary, channel: remote}
    conflicts: [ahp]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, present: 6, for: 6, base: 11, refused: {ahp: recused}, cites: ["3.2.7", "3.2.6"]}

  - name: Eight of twelve do not carry money remotely
    clause: "3.2.6"
    decision: {class: financial, channel: remote}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, third-sector: for, mental-health: against, medicines: against, senior-manager: against, development-manager: against}
    expect: {result: lost, present: 12, for: 8, against: 4, needed: 9}

  - name: A remote consensus without objection is no consensus of the silent
    clause: "3.2.6"
    decision: {class: ordinary, channel: remote}
    objects: []
    ballots: {}
    expect: {result: inquorate, present: 0}

  - name: A remote decision is weighed like the same votes in the room
    clause: "5.1"
    decision: {class: ordinary, channel: remote}
    vacant: [medicines]
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, for: 6, needed: 6, base: 11, cites: ["5.1"]}

  - name: An urgent decision on money that was signed stands
    clause: "3.2.8"
    decision: {class: financial, channel: urgent, by: lead}
    signed: true
    expect: {result: carried, waiting_for: [], cites: ["3.2.8"]}

  - name: An urgent decision is not put to the next meeting for ratification
    clause: "3.2.8"
    decision: {class: ordinary, channel: urgent, by: lead}
    ratified: false
    expect: {result: carried, waiting_for: []}

  - name: What the plan agreed and the Lead decided in urgent need is still ratified
    clause: "3.2.8"
    decision: {class: planned, channel: urgent, by: lead}
    expect: {waiting_for: [signature, ratification], result: carried}

  - name: What the plan agreed and nobody put to a meeting waits for the next one
    clause: "3.2.3"
    decision: {class: planned}
    expect: {result: carried, waiting_for: [signature, ratification], cites: ["3.2.3", "3.2.4"]}

  - name: What the plan agreed still waits for the signatory once it is ratified
    clause: "3.2.4"
    decision: {class: planned}
    ratified: true
    expect: {result: carried, waiting_for: [signature]}

  - name: What the plan agreed still waits for the next meeting once it is signed
    clause: "3.2.3"
    decision: {class: planned}
    signed: true
    expect: {result: carried, waiting_for: [ratification]}

  - name: What the plan agreed stands once it is ratified and signed
    clause: "3.2.3"
    decision: {class: planned}
    ratified: true
    signed: true
    expect: {result: carried, waiting_for: []}

  - name: What the plan agreed ends if it is not ratified
    clause: "3.2.3"
    decision: {class: planned}
    ratified: false
    expect: {result: not-ratified, waiting_for: []}

  - name: A member who is not the Lead has no power to decide alone
    clause: "3.2.8"
    decision: {class: ordinary, channel: urgent, by: gp}
    expect: {result: inquorate, waiting_for: [], cites: ["3.2.8"]}

  - name: A recused Lead does not decide alone
    clause: "3.2.8"
    decision: {class: ordinary, channel: urgent, by: lead}
    conflicts: [lead]
    expect: {result: inquorate, cites: ["3.2.8"]}

  - name: The Lead's deputy does not decide alone
    clause: "3.2.8"
    decision: {class: ordinary, channel: urgent, by: lead}
    alternates: {lead: {}}
    expect: {result: inquorate, cites: ["3.2.8"]}

  - name: A proxy counts though its holder is away, for the vote was lodged
    clause: "3.2.2"
    decision: {class: ordinary}
    proxies: {ahp: {holder: medicines, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: carried, present: 6, for: 7}

  - name: A proxy lodged with somebody in attendance is no vote
    clause: "3.2.2"
    decision: {class: ordinary}
    proxies: {ahp: {holder: finance, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for}
    expect: {result: lost, for: 6, refused: {ahp: not-entitled}}

  - name: A proxy that gave way leaves its holder free for another
    clause: "3.2.2"
    decision: {class: ordinary}
    proxies: {ahp: {holder: lead, instruct: against}, medicines: {holder: lead, instruct: for}}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried, for: 8, against: 0, refused: {}}

  - name: Somebody without any seat has no vote
    clause: "2.2"
    decision: {class: ordinary}
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for, passer-by: against}
    expect: {result: carried, for: 7, against: 0, refused: {passer-by: no-seat}}
