"""Every scenario of every chart, on every version of Kubernetes that the charts support."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.fixtures.kubernetes_schemas import MINORS
from tests.long.chart.rendering import LOOM, SCENARIOS, NotRendered, conform, helm, render, scenario, template

each_scenario = pytest.mark.parametrize(
    ("chart", "values"), SCENARIOS, ids=[f"{chart.name}-{values.stem}" for chart, values in SCENARIOS]
)


@each_scenario
def test_helm_lint_finds_no_fault(chart: Path, values: Path) -> None:
    """`helm lint --strict` counts warnings as faults."""
    assert "1 chart(s) linted, 0 chart(s) failed" in helm("lint", "--strict", chart, "--values", values)


@pytest.mark.parametrize("minor", MINORS)
@each_scenario
def test_manifests_are_valid_on_every_supported_version(chart: Path, values: Path, minor: str) -> None:
    """No unknown kind, no unknown field, no removed API."""
    assert conform(template(chart, values, "--kube-version", f"{minor}.0"), minor) == (0, "")


def test_kubeconform_rejects_unknown_fields_and_kinds() -> None:
    """Negative control: kubeconform must not pass over what it doesn't know."""
    known = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n"

    assert conform(known, MINORS[0]) == (0, "")
    assert conform(known + "date: {}\n", MINORS[0])[0] == 1
    assert conform(known.replace("ConfigMap", "ConfigMop"), MINORS[0])[0] == 1
    assert conform(known.replace("v1\nkind: ConfigMap", "policy/v1beta1\nkind: PodDisruptionBudget"), MINORS[0])[0] == 1


def test_unsupported_kubernetes_versions_are_refused_and_vendor_versions_are_not() -> None:
    """A vendor's suffix makes a version a pre-release, which ranges leave out by default."""
    with pytest.raises(NotRendered, match="incompatible with Kubernetes"):
        template(LOOM, scenario("minimal"), "--kube-version", "1.29.0")

    assert render(LOOM, scenario("minimal"), "--kube-version", "1.33.4-eks-abc")


def test_chart_renders_below_a_parent_chart(tmp_path: Path) -> None:
    """A closed schema must admit what Helm passes to a subchart."""
    (tmp_path / "charts").mkdir()
    (tmp_path / "charts" / "loom").symlink_to(LOOM)
    dependency = "{name: loom, version: '>=0.0.0-0', condition: loom.enabled}"
    (tmp_path / "Chart.yaml").write_text(f"apiVersion: v2\nname: all\nversion: 1.0.0\ndependencies: [{dependency}]\n")
    indented = "".join(f"  {line}\n" for line in scenario("minimal").read_text().splitlines())
    values = tmp_path / "parent.yaml"
    values.write_text(f"global: {{team: payments}}\nloom:\n  enabled: true\n  x-anchor: &a 1\n{indented}")

    assert len(render(tmp_path, values, release="all")) == len(render(LOOM, scenario("minimal")))


def test_chart_renders_without_the_defaults_that_are_new_since_the_release() -> None:
    """`helm upgrade --reuse-values` uses the defaults of the installed chart."""
    new = ("workers", "workerDefaults", "kafka.clientCertificate", "tracing.protocol", "jobs.nodeSelector")
    without = ",".join(f"{name}=null" for name in (*new, "jobs.tolerations", "database.role", "archive.s3"))
    without += ",monitoring.alerts.snapshotTransactions=null,logs=null"

    assert render(LOOM, scenario("gitops"), "--set", without) == render(LOOM, scenario("gitops"))


WRONG = {
    "jobs.mode=never": "at '/jobs/mode': value must be one of",
    "typo=1": "additional properties 'typo' not allowed",
    "components.timers.settings.LOOM_POLL=5": "additional properties 'LOOM_POLL' not allowed",
    "auth.tokens.groupScopes.finance=read": "auth.tokens.groupsClaim",
    "auth.tokens.jwks=https://id.example/keys": "auth.tokens.issuer",
    "auth.existingSecret=": "auth.existingSecret is required",
    "database.url.existingSecret=": "database.url.existingSecret is required",
    "kafka.clientCertificate.existingSecret=user": "kafka.clientCertificate needs TLS",
    "ingress.enabled=true": "ingress.host is required",
    "ingress.enabled=true,ingress.host=loom.example.com": "ingress.tlsSecret is required",
    "jobs.createTopics=true": "jobs.createTopics needs kafka.bootstrap",
}


@pytest.mark.parametrize(("wrong", "message"), WRONG.items(), ids=list(WRONG))
def test_invalid_chart_values_are_refused_with_an_explanation(wrong: str, message: str) -> None:
    """The message names the value, and says what to do where that isn't obvious."""
    with pytest.raises(NotRendered, match=message):
        template(LOOM, scenario("minimal"), "--set", wrong)


def test_development_servers_must_be_asked_for() -> None:
    """Nobody installs a database without a disk by mistake."""
    with pytest.raises(NotRendered, match="set dev=true"):
        helm("template", "dev", LOOM.with_name("loom-dev"))
