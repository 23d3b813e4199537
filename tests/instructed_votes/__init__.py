"""A property-based check that an instructed vote survives changes of cover, rulings and attendance."""
