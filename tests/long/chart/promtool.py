"""Evaluate PromQL on series of samples, one a minute, with Prometheus' own engine."""

from __future__ import annotations

import re
import subprocess
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from tests.fixtures.go_programs import binary

Series = Mapping[str, str]
"""Samples by series, in promtool's notation: `0+5x30` counts up by 5 thirty times, `_x30` has no samples."""

NO_METRIC = {"or", "and", "unless"}


def check_rules(groups: Any, folder: Path) -> str:
    """Return what `promtool check rules` finds wrong; empty if nothing."""
    return _run("check", "rules", "--lint=all", "--lint-fatal", str(_write(folder / "rules.yaml", groups)))


def list_differences(series: Series, expected: Mapping[str, Mapping[str, float]], at: str, folder: Path) -> str:
    """Compare each expression's result at a time, by labels, with the expected one. Empty if all are equal.

    The rules that `check_rules` checked in this folder are evaluated, too.
    """
    checks = [
        {
            "expr": expr,
            "eval_time": at,
            "exp_samples": [{"labels": of, "value": value} for of, value in samples.items()],
        }
        for expr, samples in expected.items()
    ]
    test = {"input_series": [{"series": name, "values": values} for name, values in series.items()]}
    tests = {"rule_files": ["rules.yaml"], "tests": [{"interval": "1m", **test, "promql_expr_test": checks}]}
    return _run("test", "rules", str(_write(folder / "tests.yaml", tests)))


def metrics_in(expr: str) -> set[str]:
    """Return the names of the metrics in an expression: what is no function, label or string."""
    bare = re.sub(r"\{[^}]*\}|\[[^]]*\]|\bby \([^)]*\)", "", expr)
    return set(re.findall(r"\b[a-z]\w*\b(?!\s*\()", bare)) - NO_METRIC


def labels_in(expr: str) -> set[str]:
    """Return the labels that an expression selects or groups by."""
    grouped = ",".join(re.findall(r"\bby \(([^)]*)\)", expr))
    return set(re.findall(r"\w+", grouped)) | set(re.findall(r'(\w+)=~?"', expr))


def _write(path: Path, document: Any) -> Path:
    path.write_text(yaml.safe_dump(document), "utf-8")
    return path


def _run(*words: str) -> str:
    done = subprocess.run([binary("promtool"), *words], capture_output=True, text=True, check=False)
    return done.stdout + done.stderr if done.returncode else ""
