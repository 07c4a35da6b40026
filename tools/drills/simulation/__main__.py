"""Run the stories of many seeds, and shrink the first that breaks each law: `python -m tools.drills.simulation`."""

from __future__ import annotations

import gc
import sys
import time
from argparse import ArgumentParser, Namespace
from collections import defaultdict
from itertools import count

from tools.drills.simulation.drawing import draw_story
from tools.drills.simulation.laws import LAWS, judge
from tools.drills.simulation.mutants import MUTANTS
from tools.drills.simulation.shrinking import format_story, shrink


def main() -> int:
    """Return 1 if a law was broken."""
    args = _parse_arguments()
    gc.freeze()  # the collector would look through all modules after each few stories
    return _search(args) if args.mutant is None else _catch(args.mutant, args.first)


def _search(args: Namespace) -> int:
    broken: dict[str, list[int]] = defaultdict(list)
    ends_at, tried = time.monotonic() + 60 * args.minutes, 0
    for seed in count(args.first) if args.seed is None else [args.seed]:
        for law in judge(draw_story(seed), args.law or LAWS):
            broken[law].append(seed)
            if len(broken[law]) == 1:
                print(explain(seed, law), flush=True)
        tried += 1
        if time.monotonic() > ends_at:
            break
    for law, seeds in broken.items():
        print(f"{law} is broken by {len(seeds)} seeds: {', '.join(map(str, seeds[:10]))}")
    print(f"{tried:,} stories up to seed {seed}: {len(broken)} of {len(args.law or LAWS)} laws are broken")
    return int(bool(broken))


def _catch(name: str, first: int) -> int:
    mutant = MUTANTS[name]
    with mutant.swap():
        print(explain(next(seed for seed in count(first) if judge(draw_story(seed), [mutant.law])), mutant.law))
    return 0


def explain(seed: int, law: str) -> str:
    """Return the violation of a law, the shortest story that was found for it, and the command that repeats it."""
    story = shrink(draw_story(seed), lambda story: bool(judge(story, [law])))
    return (
        f"seed {seed} breaks the law {law}: {LAWS[law].__doc__.splitlines()[0]}\n"
        f"{judge(story, [law])[law]}\n{format_story(story)}\n"
        f'repeat it with: make drill NAME=simulation ARGS="--seed {seed} --law {law}"\n'
    )


def _parse_arguments() -> Namespace:
    parser = ArgumentParser(
        prog="python -m tools.drills.simulation", description="Check Loom's laws on random stories."
    )
    parser.add_argument("--minutes", type=float, default=15, help="how long to try further seeds")
    parser.add_argument("--first", type=int, default=0, help="the first seed")
    parser.add_argument("--seed", type=int, help="run only this seed")
    parser.add_argument("--law", action="append", choices=LAWS, metavar="LAW", help="check only this law")
    parser.add_argument("--mutant", choices=MUTANTS, metavar="NAME", help="find a seed that catches this mutant")
    return parser.parse_args()


if __name__ == "__main__":
    sys.exit(main())
