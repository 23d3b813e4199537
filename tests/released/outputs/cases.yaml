terms: cluster
fill: {quorum: 4}
cases:
  - name: Seven of eight carry a motion
    decision: {class: ordinary}
    present: [lead, gp, pharmacy, dental, optometry, nursing, ahp, medicines]
    presiding: lead
    ballots: {lead: for, gp: for, pharmacy: for, dental: for, optometry: for, nursing: for, ahp: for}
    expect: {result: carried}
  - name: This case is wrong on purpose
    decision: {class: ordinary}
    present: [lead, gp, dental]
    ballots: {lead: for, gp: for, dental: for}
    expect: {result: carried}
