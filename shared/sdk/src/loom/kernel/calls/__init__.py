"""The calls of the event store and their results. `EventStore.ask` takes them, REST carries them as JSON.

The docstrings are descriptions in the OpenAPI document, so they are written for users of the REST API.

`namespace` and `execution_id` are parts of the path, `batch_id` is the Idempotency-Key header (I3). The owner of an
execution sends its `credential`. Other callers send the `incarnation` that they saw, or the `chain` that they mean.
"""

# ruff: noqa: F403 - a new call needs no line here
from loom.kernel.calls.approving import *
from loom.kernel.calls.asking import *
from loom.kernel.calls.auditing import *
from loom.kernel.calls.call import *
from loom.kernel.calls.describing import *
from loom.kernel.calls.ending import *
from loom.kernel.calls.expiring import *
from loom.kernel.calls.explaining import *
from loom.kernel.calls.exporting import *
from loom.kernel.calls.failing import *
from loom.kernel.calls.fleet import *
from loom.kernel.calls.keeping import *
from loom.kernel.calls.limiting import *
from loom.kernel.calls.listing import *
from loom.kernel.calls.migrating import *
from loom.kernel.calls.owning import *
from loom.kernel.calls.parking import *
from loom.kernel.calls.permitting import *
from loom.kernel.calls.reading import *
from loom.kernel.calls.rerunning import *
from loom.kernel.calls.scheduling import *
from loom.kernel.calls.staffing import *
from loom.kernel.calls.starting import *
from loom.kernel.calls.writing import *
