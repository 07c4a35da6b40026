"""Rules for every pod that the charts create."""

from __future__ import annotations

import json
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest

from loom_cli.commands import load_commands
from loom_servicekit.database.migrations import DatabaseUnreachable, LockNotTaken, MigrationFault
from tests.fixtures.variables import PREPARING, SETTINGS, list_faults
from tests.long.chart.profile import list_violations
from tests.long.chart.rendering import (
    LOOM,
    LOOM_DEV,
    SCENARIOS,
    Object,
    containers_of,
    environ_of,
    list_mounted_secrets,
    of_kind,
    pods_of,
    render,
    scenario,
)

SECRETS = "/etc/loom/secrets/"
SECRET_VARIABLES = {"LOOM_DB_URL", "LOOM_DB_OWNER_URL", "LOOM_KAFKA_PASSWORD", "LOOM_API_KEY"}
SAMPLES = {"db-url": "postgresql://loom_app:x@db/loom", "db-owner-url": "postgresql://loom_owner:x@db/loom"}

loom_scenarios = pytest.mark.parametrize(
    "values", [values for chart, values in SCENARIOS if chart == LOOM], ids=lambda values: values.stem
)


def role_of(pod: Object) -> str:
    """Return which component, Job or test a pod belongs to."""
    role: str = pod["metadata"]["labels"]["app.kubernetes.io/component"]
    return role


@pytest.mark.parametrize(
    ("chart", "values"), SCENARIOS, ids=[f"{chart.name}-{values.stem}" for chart, values in SCENARIOS]
)
def test_pods_pass_the_restricted_profile(chart: Path, values: Path) -> None:
    """Deployments, Jobs and tests alike."""
    pods = pods_of(render(chart, values))

    assert {name: found for name, pod in pods.items() if (found := list_violations(pod))} == {}
    assert all(pod["spec"]["automountServiceAccountToken"] is False for pod in pods.values())


def test_every_violation_of_the_pod_security_profile_is_reported() -> None:
    """Negative control for the restricted profile: each violation alone is enough."""
    sound = pods_of(render(LOOM, scenario("minimal")))["Deployment/loom-event-store"]
    breaches: tuple[tuple[str, dict[str, Any]], ...] = (
        ("spec", {"hostNetwork": True}),
        ("spec", {"volumes": [{"name": "x", "hostPath": {"path": "/"}}]}),
        ("spec", {"securityContext": {}}),
        ("container", {"securityContext": {"allowPrivilegeEscalation": False}}),
        ("container", {"securityContext": {"capabilities": {"drop": ["ALL"]}}}),
        ("container", {"ports": [{"hostPort": 1}]}),
    )
    for where, breach in breaches:
        pod = deepcopy(sound)
        (pod["spec"] if where == "spec" else pod["spec"]["containers"][0]).update(breach)
        assert list_violations(pod), breach


@pytest.mark.parametrize(
    ("values", "listens"),
    [("database.pooler=session", True), ("database.pooler=transaction", False), ("kafka.bootstrap={k:9092}", False)],
)
def test_the_supervisor_only_gets_the_database_if_it_listens_there(values, listens):
    """It needs the Secret for nothing else."""
    pod = pods_of(render(LOOM, scenario("minimal"), "--set", values))["Deployment/loom-supervisor"]

    assert ("db-url" in [path for _, path in list_mounted_secrets(pod)]) == listens


@pytest.mark.parametrize(("value", "path"), [("false", "/healthz/ready"), ("true", "/healthz/ready?database=true")])
def test_the_database_only_affects_readiness_on_request(value, path):
    """Otherwise an outage of the database would empty the Service."""
    rendered = render(LOOM, scenario("minimal"), "--set", f"database.affectsReadiness={value}")
    (container,) = pods_of(rendered)["Deployment/loom-event-store"]["spec"]["containers"]

    assert container["readinessProbe"]["httpGet"]["path"] == path


def test_every_image_can_be_set_in_the_chart_values() -> None:
    """A cluster without access to public registries needs images of its own."""
    development = render(
        LOOM_DEV, LOOM_DEV / "ci" / "dev.yaml", "--set", "postgres.image=x,kafka.image=x,jaeger.image=x"
    )
    production = render(LOOM, scenario("dev"), "--set", "image.repository=x,image.tag=x")

    for objects, image in ((development, "x"), (production, "x:x")):
        assert {each["image"] for pod in pods_of(objects).values() for each in containers_of(pod)} == {image}


@loom_scenarios
def test_every_container_runs_a_command_with_settings_that_it_accepts(values: Path, tmp_path: Path) -> None:
    """A service gets only variables that it reads, and each path among them is a file of a mounted Secret."""
    objects = render(LOOM, values)
    commands = {command.name for command in load_commands()}
    for name, pod in pods_of(objects).items():
        role = role_of(pod)
        if role not in (*SETTINGS, *PREPARING):
            continue
        for _, path in list_mounted_secrets(pod):
            (tmp_path / path).write_text(SAMPLES.get(path, "x"))
        environ = {key: value.replace(SECRETS, f"{tmp_path}/") for key, value in environ_of(pod, objects).items()}
        ours = {key: value for key, value in environ.items() if key.startswith("LOOM_")}

        assert pod["spec"]["containers"][0]["args"][0] in commands, name
        assert list_faults(role, ours) == [], name
        assert all(Path(value).exists() for value in environ.values() if value.startswith(str(tmp_path))), name


@loom_scenarios
def test_secrets_are_referred_to_and_mounted_as_files(values: Path) -> None:
    """The chart makes no Secret but that of the keys, where it is wanted, and puts none into an environment."""
    objects = render(LOOM, values)

    made = {each["metadata"]["name"] for each in of_kind(objects, "Secret")}
    assert made == ({"loom-keys"} if values.stem == "dev" else set())
    for name, pod in pods_of(objects).items():
        assert SECRET_VARIABLES.isdisjoint(environ_of(pod, objects)), name
        if role_of(pod) in ("event-store", "timers", "retention"):
            assert "db-url" in {key for _, key in list_mounted_secrets(pod)}, name


@loom_scenarios
def test_hooks_need_nothing_that_the_release_creates(values: Path) -> None:
    """They run before everything else, so that a reference to it would hang the installation."""
    objects = render(LOOM, values)
    made = {each["metadata"]["name"] for each in objects if each["kind"] not in ("Job", "Pod")}
    for job in of_kind(objects, "Job"):
        if "helm.sh/hook" in job["metadata"].get("annotations", {}):
            names = {name for name, _ in list_mounted_secrets(job["spec"]["template"])}
            assert not names & made
            assert all("envFrom" not in container for container in containers_of(job["spec"]["template"]))


def test_jobs_and_tests_run_on_the_nodes_of_the_services_unless_they_have_their_own() -> None:
    """The migration would otherwise never start on a cluster whose nodes are all tainted."""
    fields = ("nodeSelector", "tolerations", "affinity", "priorityClassName")

    def placements(*options: str) -> dict[str, list[Any]]:
        pods = pods_of(render(LOOM, scenario("everything"), *options)).values()
        return {role_of(pod): [pod["spec"].get(field) for field in fields] for pod in pods}

    shared, own = placements(), placements("--set", "jobs.nodeSelector.pool=batch")

    assert all(shared["event-store"])
    assert shared["migrate"] == shared["topics"] == shared["test"] == shared["event-store"]
    assert own["migrate"] == [{"pool": "batch"}, *shared["event-store"][1:]]


def test_the_migration_grants_its_rights_to_the_role_of_the_values() -> None:
    """An owner that can't create roles may run the services itself."""
    pod = pods_of(render(LOOM, scenario("minimal"), "--set", "database.role=app"))["Job/loom-migrate"]

    assert pod["spec"]["containers"][0]["args"] == ["migrate", "--application", "app"]


def test_migration_job_retries_only_failures_that_can_pass() -> None:
    """The exit code decides: an upgrade with a broken migration must stop at once."""
    (job,) = of_kind(render(LOOM, scenario("minimal")), "Job")
    final = {
        fault.exit_code for fault in MigrationFault.__subclasses__() if fault not in (DatabaseUnreachable, LockNotTaken)
    }

    codes = [
        rule["onExitCodes"]["values"] for rule in job["spec"]["podFailurePolicy"]["rules"] if "onExitCodes" in rule
    ]
    assert codes == [sorted(final | {2})]


def test_a_migration_has_no_deadline_unless_the_values_change_it():
    """A migration that needs longer would be rolled back at each try."""

    def deadlines(*options):
        topics = ("--set", "jobs.createTopics=true,kafka.bootstrap={kafka:9092}")
        jobs = of_kind(render(LOOM, scenario("minimal"), *topics, *options), "Job")
        return {job["metadata"]["name"]: job["spec"].get("activeDeadlineSeconds") for job in jobs}

    assert deadlines() == {"loom-migrate": None, "loom-topics": 900}
    assert deadlines("--set", "jobs.deadlineSeconds=60") == {"loom-migrate": 60, "loom-topics": 60}


@loom_scenarios
def test_pods_have_enough_time_to_stop(values: Path) -> None:
    """docs/operate/operating.md: 40 s after SIGTERM, which comes after the sleep in which proxies forget the pod."""
    for each in of_kind(render(LOOM, values), "Deployment"):
        if role_of(each["spec"]["template"]) not in SETTINGS:
            continue
        spec = each["spec"]["template"]["spec"]
        sleep = spec["containers"][0]["lifecycle"]["preStop"]["sleep"]["seconds"]
        assert sleep >= 5
        assert spec["terminationGracePeriodSeconds"] == sleep + 40


@loom_scenarios
def test_large_numbers_in_chart_settings_keep_their_digits(values: Path) -> None:
    """Helm's templates write large numbers as 2.592e+09, which no service reads."""
    assert "e+" not in json.dumps([each["data"] for each in of_kind(render(LOOM, values), "ConfigMap")])
