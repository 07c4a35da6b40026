"""All that differs between Windows and the other systems. `posix.py` and `windows.py` define the same names.

Windows has no fork, no process groups and no signals between processes. A job object and an event replace them.
"""

import sys

if sys.platform == "win32":
    from loom.system.windows import *  # noqa: F403
else:
    from loom.system.posix import *  # noqa: F403
