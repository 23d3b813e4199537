# Standing items, and editing an agenda.

item-standing-welcome = Welcome and apologies
item-standing-matters-arising = Minutes and matters arising
item-standing-other-business = Any other business
finding-standing-item = Nothing can be decided under a standing item
    .next = Add the business to the agenda as an item of its own.
