"""Work that time makes due. `periodic` has the jobs, and `scheduler` runs them."""
