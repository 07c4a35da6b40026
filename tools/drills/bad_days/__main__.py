"""Healthy orders run beside one trouble at a time, on workers with default settings.

1. Healthy work ends within the bound that the trouble states.
2. If work can't go on without a person, `needs` lists the work or its cause, and `why` is true.
3. When the trouble ends, innocent work recovers unaided.

The trouble `mixes` has large and small executions of the same workflow, on virtual time.
"""

from tools.drills.bad_days.course import MIXES, run_course
from tools.drills.bad_days.day import FORMS
from tools.drills.bad_days.troubles import TROUBLES
from tools.drills.command import Command

if __name__ == "__main__":
    command = Command("bad-days", __doc__)
    names = [*TROUBLES, MIXES]
    command.add_argument("--only", nargs="+", choices=names, default=names, help="troubles to run")
    command.add_argument("--forms", nargs="+", choices=FORMS, default=FORMS, help="forms of Loom to run them on")
    command.add_argument("--together", type=int, default=10, help="waiting days that run at once, beside one busy day")
    command.run(run_course)
