"""Run the full stack through random faults and check its clients' histories.

Afterwards a store without one of its guards has a short storm, in which the check must find violations.
"""

from __future__ import annotations

import sys
from argparse import ArgumentParser, Namespace
from random import SystemRandom

from tools.drills.storm.aftermath import Aftermath
from tools.drills.storm.course import storm
from tools.drills.storm.forms import CONTROL, EMBEDDED, FORMS
from tools.drills.storm.reports import list_faults, list_results, list_violations
from tools.drills.storm.schedules import storm_schedules

TOO_FEW_FAULTS = 2
SHOWN = 5


def main() -> int:
    """Return 0 if every promise was kept and the broken store was caught, 1 if not, 2 if there were too few faults."""
    options = _options()
    if options.schedules:
        return 0 if _storm_schedules(options) else 1
    if not options.broken:
        print(f"seed {options.seed}, form {options.form}", flush=True)
        aftermath = storm(FORMS[options.form], options.seed, say=_print)
        _print_aftermath(aftermath)
        if aftermath.missing:
            print(f"too few faults happened to prove anything: {'; '.join(aftermath.missing)}")
            return TOO_FEW_FAULTS
        if FORMS[options.form] is EMBEDDED:  # the other parts are the same for every form
            return 0 if aftermath.holds else 1
        if not aftermath.holds or not _storm_schedules(options):
            return 1
    print("\nnegative control: a store that doesn't check the grants of writes", flush=True)
    return _report_control(storm(CONTROL, options.seed, broken=True, say=_print))


def _storm_schedules(options: Namespace) -> bool:
    print(f"\nschedules, with a clock that jumps; seed {options.seed}", flush=True)
    return storm_schedules(options.seed, min(FORMS[options.form].length_s, 90), _print)


def _print(text: str) -> None:
    print(text, flush=True)


def _options() -> Namespace:
    parser = ArgumentParser(
        prog="storm", description="Run the full stack through random faults, then check its clients' histories."
    )
    parser.add_argument(
        "--seed", type=int, default=SystemRandom().randrange(10**6), help="repeat the storm of this seed"
    )
    parser.add_argument("--form", choices=sorted(FORMS), default="long", help="kind of storm (default: long)")
    parser.add_argument("--broken", action="store_true", help="run only the negative control")
    parser.add_argument("--schedules", action="store_true", help="run only the storm of schedules")
    return parser.parse_args()


def _print_aftermath(aftermath: Aftermath) -> None:
    for line in (*list_faults(aftermath), *list_results(aftermath), *list_violations(aftermath, SHOWN)):
        print(line)


def _report_control(aftermath: Aftermath) -> int:
    _print_aftermath(aftermath)
    noticed = len(aftermath.violations)
    print(
        f"negative control: the check detected the fault, with {noticed} violations"
        if noticed
        else "NEGATIVE CONTROL FAILED: the check didn't detect the fault"
    )
    return 0 if noticed else 1


if __name__ == "__main__":
    sys.exit(main())
