"""Draw a signature or type, a value and a refactoring. The value keeps its meaning, or the execution blocks.

The first letter of a name is its meaning, which a rename keeps. A harmless refactoring must not block.
Two changes in one deploy may look like a rename, so a stored value blocks after any rename.
"""
# ruff: noqa: D103 - the names say what is shown

from random import Random

import pytest

from loom.testing import Loom, run_virtually
from tests.fixtures.sdk.deploys import check_and_deploy, deploy, is_block, load

SEEDS = range(60)


def refactor(random, names, fresh="z"):
    """Return the kind of a change, and the names after it."""
    kind = random.choice(["shuffle", "shuffle", "insert", "insert", "remove", "remove", "append", "rename"])
    names, index = list(names), random.randrange(len(names))
    if kind == "shuffle":
        random.shuffle(names)
    elif kind == "append":
        names.append(fresh)
    else:
        old = names[index]
        names[index : index + 1] = {"insert": [fresh, old], "remove": [], "rename": [old + "2"]}[kind]
    return kind, names


def draw_call(random, names):
    """Return the names to pass by position, and those to pass as keywords."""
    count = random.randint(0, len(names))
    return names[:count], random.sample(names[count:], random.randint(not count, len(names) - count))


def write_call(positional, keywords):
    return ", ".join([*(repr(name[0]) for name in positional), *(f"{name}={name[0]!r}" for name in keywords)])


def write_function(start, names, wait):
    """Return a function that reports the value of each meaning."""
    pairs = ", ".join(f"({name[0]!r}, {name})" for name in names)
    parameters = ", ".join(f"{name}=None" for name in names)
    return f"async def {start}{parameters}):\n    {wait}\n    return {{key: it for key, it in [{pairs}] if it}}\n"


def draw_input(random, old, kind, new):
    positional, keywords = draw_call(random, old)
    sources = ["@loom.workflow\n" + write_function("main(ctx, ", each, "await ctx.sleep(60)") for each in (old, new)]
    may_block = not {*positional, *keywords} <= {*new} or (kind == "shuffle" and bool(positional))
    return sources, write_call(positional, keywords), {name: name for name in positional + keywords}, may_block


def draw_step(random, old, kind, new):
    """The step's second attempt comes after the deploy, whose author may have forgotten the call."""
    positional, keywords = draw_call(random, old)
    passed, is_forgotten = positional + keywords, not keywords and random.random() < 0.7
    call = write_call(positional, keywords)
    new_call = call if is_forgotten else write_call([], [name for name in new if name[0] in passed])
    sources = [
        f"@loom.step\n{write_function('pay(', names, wait)}"
        f"@loom.workflow\nasync def main(ctx): return await pay({args})"
        for names, wait, args in ((old, "raise loom.errors.RetryAfter(600)", call), (new, "pass", new_call))
    ]
    may_block = not {*passed} <= {*new} if kind == "remove" else is_forgotten and kind in ("shuffle", "insert")
    return sources, "", {name: name for name in passed}, may_block


PLACES = [  # a definition, the annotation, how to put a value there, and how to get it back
    ("", "Kind", "{}", "it"),
    ("", "list[Kind | None]", "[None, {}]", "it[1]"),
    ("", "set[Kind]", "{{{}}}", "it.pop()"),
    ("", "dict[Kind, int]", "{{{}: 1}}", "next(iter(it))"),
    ("class Box(BaseModel): inner: dict[str, Kind]", "Box", "Box(inner={{'k': {}}})", "it.inner['k']"),
    ("class Box(BaseModel, use_enum_values=True): inner: list[Kind]", "Box", "Box(inner=[{}])", "it.inner[0]"),
    ("class Box(RootModel[Kind]): pass", "Box", "Box({})", "it.root"),
    ("@dataclass\nclass Box: inner: Kind", "Box", "Box({})", "it.inner"),
]


def write_program(cls, place, report):
    definition, annotation, _, path = place
    body = f"await ctx.sleep(60); it = {path}; return {report}"
    return f"{cls}\n{definition}\n@loom.workflow\nasync def main(ctx, it: {annotation}): {body}"


def draw_enum(random, old, kind, new):
    base, place = random.choice(["Enum", "IntEnum", "Flag", "IntFlag"]), random.choice(PLACES)
    sent = random.sample(old, 2 if "Flag" in base else 1)
    report = f"{{each.name[0] for each in {'Kind(it)' if 'Flag' in base else '[Kind(it)]'}}}"
    classes = [f"class Kind({base}): {'; '.join(f'{name} = auto()' for name in names)}" for names in (old, new)]
    call = place[2].format(" | ".join(f"Kind.{name}" for name in sent))
    may_block = any(name not in new or new.index(name) != old.index(name) for name in sent)
    return [write_program(cls, place, report) for cls in classes], call, set(sent), may_block


def draw_tuple(random, old, kind, new):
    place, report = random.choice(PLACES), "{name[0]: value for name, value in it._asdict().items() if value}"
    classes = ["class Kind(NamedTuple): " + "; ".join(f"{name}: str = ''" for name in names) for names in (old, new)]
    sources, call = [write_program(cls, place, report) for cls in classes], f"Kind({write_call(old, [])})"
    return sources, place[2].format(call), {name: name for name in old}, kind != "append"


def run(sources, call):
    async def scenario():
        async with Loom() as env:
            return await deploy(env, *map(load, sources), call)

    return run_virtually(scenario)


@pytest.mark.exhaustive(every=3, for_release=True)
@pytest.mark.parametrize("draw", [draw_input, draw_step, draw_enum, draw_tuple])
def test_a_value_keeps_its_meaning_or_the_execution_blocks(draw):
    blocks = 0
    for seed in SEEDS:
        random = Random(seed)
        old = list("abcde"[: random.randint(2, 5)])
        sources, call, meaning, may_block = draw(random, old, *refactor(random, old))

        end = run(sources, call)

        assert end == meaning or (may_block and is_block(end)), "\n\n".join(
            [f"seed {seed}: {call}", *sources, str(end)]
        )
        blocks += is_block(end)
    assert 0 < blocks < len(SEEDS)


UNDONE = """
got = {{}}
@loom.step
async def refund({undo}):
    got.update({{name[0]: it for name, it in locals().items() if it}})
@loom.step
async def pay({step}): return "r"
@loom.workflow
async def main(ctx):
    try:
        async with ctx.saga():
            await pay.options(undo=refund)({call})
            await ctx.sleep(60)
            raise loom.Fatal("sold out")
    except loom.Fatal:
        return got
"""


def draw_undo(random, old, kind, new):
    """The deploy's author has changed the step and its call, and may have forgotten the undo. `r` is the result."""
    name, default = random.choice(old), random.choice(["", "", "=None"])
    renamed = next((each for each in new if each[0] == name), name)
    result = "r, " if default and random.random() < 0.5 else ""
    changed = random.choice([name, name, renamed, name + "3"]) + default + random.choice(["", ", x=None"])
    sources = [
        UNDONE.format(
            undo=result + undo,
            step=", ".join(f"{each}=None" for each in names),
            call=write_call([], [each for each in names if each[0] == name]),
        )
        for names, undo in ((old, name + default), (new, changed))
    ]
    return sources, "", {each: each for each in name + result[:1]}, True


def draw_model(random, old, kind, new):
    """The class may also move to another module, or get another name. A field that is only removed has no meaning."""
    module, cls = random.choice([("deployed", "Kind"), ("moved", "Kind"), ("deployed", "Other")])
    classes = [
        f"class {name}(BaseModel):\n    __module__ = {place!r}\n"
        + "".join(f"    {each}: str = ''\n" for each in names)
        + f"Kind = {name}"
        for place, name, names in (("deployed", "Kind", old), (module, cls, new))
    ]
    sources = [write_program(each, PLACES[0], "{name[0]: value for name, value in it if value}") for each in classes]
    return sources, f"Kind({write_call([], old)})", {name[0]: name[0] for name in new if name[0] in old}, True


def check_and_run(sources, call):
    async def scenario():
        async with Loom() as env:
            return await check_and_deploy(env, *map(load, sources), call)

    return run_virtually(scenario)


@pytest.mark.exhaustive(every=6, for_release=True)
@pytest.mark.parametrize("draw", [draw_undo, draw_step, draw_enum, draw_input, draw_tuple, draw_model])
def test_after_two_changes_a_value_keeps_its_meaning_or_the_replay_reports_it(draw):
    reports = 0
    for seed in SEEDS:
        random = Random(seed)
        old = list("abcde"[: random.randint(3, 5)])
        _, new = refactor(random, refactor(random, old)[1], "y")
        if seed % 6 == 0:  # the pair that looks most like a rename is rare otherwise
            new = [*old[:-1], "y"]
        sources, call, meaning, _ = draw(random, old, "two", new)

        verdict, end = check_and_run(sources, call)

        is_reported = verdict.result.stops_deploy or bool(verdict.warnings)
        assert end == meaning or is_reported, "\n\n".join([f"seed {seed}: {call}", *sources, str(end)])
        reports += is_reported
    assert 0 < reports < len(SEEDS)
