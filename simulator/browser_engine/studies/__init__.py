"""Any study in the browser. This package is downloaded on first use, and then the folder of each study; see ../runtime/contents.py.

computation.py is the loop, and routes.py answers /api/studies/ with it. The stress test is the only study with a page here, whose routes
are in page_routes.py. Nothing is stored: the id of a study (links.py) is enough to compute it again.
"""

from simulator.reports.language import add_catalogues

# In the browser, the texts of studies come with this package. Elsewhere there is no such catalogue, and the main one has them.
add_catalogues("studies")
