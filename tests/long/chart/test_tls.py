"""The value `tls.existingSecret` turns TLS on for every hop."""

import re

import yaml

from tests.long.chart.rendering import (
    LOOM,
    environ_of,
    list_mounted_secrets,
    of_kind,
    pods_of,
    render,
    scenario,
    with_worker,
)

SERVICES = {"event-store", "supervisor", "timers", "retention"}
ON = (
    "--set",
    "tls.existingSecret=own-tls,ingress.enabled=true,ingress.host=loom.example.com,ingress.withoutSecret=true",
)


def role_of(pod):
    """Return the name of the pod's service, Job, test or worker."""
    return pod["metadata"]["labels"]["app.kubernetes.io/component"]


def test_every_url_of_a_service_has_https_and_the_manual_has_its_host():
    """That includes those of the workers, of KEDA and of `helm test`."""
    text = yaml.safe_dump_all(with_worker("--namespace", "loom", *ON, keda={"enabled": True}))
    page = (LOOM.parents[1] / "docs/operate/tls.md").read_text()
    certificate = yaml.safe_load(page.split("```yaml")[1].partition("```")[0])

    urls = set(re.findall(r"(https?)://(loom-[\w.-]+):73\d\d", text))

    assert {scheme for scheme, _ in urls} == {"https"}
    assert {host for _, host in urls} == set(certificate["spec"]["dnsNames"]) - {"localhost"}


def test_only_the_services_get_the_private_key():
    """The settings name exactly the files that are mounted."""
    objects = with_worker(*ON)
    expected = {service: {"ca.crt", "tls.crt", "tls.key"} for service in SERVICES}
    expected |= {"worker-orders": {"ca.crt"}, "test": {"ca.crt"}}

    for pod in pods_of(objects).values():
        mounted = {file for secret, file in list_mounted_secrets(pod) if secret == "own-tls"}
        settings = environ_of(pod, objects).items()
        named = {value.removeprefix("/etc/loom/secrets/") for name, value in settings if name.startswith("LOOM_TLS_")}
        assert mounted == named == expected.get(role_of(pod), set()), role_of(pod)


def test_the_authorities_can_come_from_a_secret_of_their_own():
    """It can hold an old and a new authority, unlike the Secret that cert-manager writes."""
    objects = with_worker(*ON, "--set", "tls.ca.existingSecret=bundle,tls.ca.key=all.pem", keda={"enabled": True})
    (login,) = of_kind(objects, "TriggerAuthentication")

    for pod in pods_of(objects).values():
        sources = [secret for secret, file in list_mounted_secrets(pod) if file == "ca.crt"]
        assert sources == ["bundle"] * (role_of(pod) in {*SERVICES, "worker-orders", "test"}), role_of(pod)
    assert {"parameter": "ca", "name": "bundle", "key": "all.pem"} in login["spec"]["secretTargetRef"]


def test_probes_the_ingress_and_keda_speak_https():
    """The kubelet would otherwise restart every service for ever."""
    objects = with_worker(*ON, keda={"enabled": True})
    containers = [pod["spec"]["containers"][0] for pod in pods_of(objects).values() if role_of(pod) in SERVICES]
    probes = [each[f"{kind}Probe"] for each in containers for kind in ("startup", "liveness", "readiness")]
    ((ingress,), (login,)) = (of_kind(objects, kind) for kind in ("Ingress", "TriggerAuthentication"))

    assert [probe["httpGet"]["scheme"] for probe in probes] == ["HTTPS"] * 12
    assert ingress["metadata"]["annotations"]["nginx.ingress.kubernetes.io/backend-protocol"] == "HTTPS"
    assert {"parameter": "ca", "name": "own-tls", "key": "ca.crt"} in login["spec"]["secretTargetRef"]
    assert {each["spec"]["ports"][0]["appProtocol"] for each in of_kind(objects, "Service")} == {"https"}


def test_without_the_value_nothing_speaks_https():
    """An upgrade with --reuse-values lacks the whole section."""
    for options in ((), ("--set", "tls=null")):
        text = yaml.safe_dump_all(render(LOOM, scenario("dev"), *options))

        assert not re.search(r"LOOM_TLS|HTTPS|https://loom-|appProtocol", text)


def test_only_the_service_of_the_event_store_gets_its_annotations():
    """Traefik reads them to reach the pods over TLS."""
    objects = with_worker(*ON, "--set", "components.event-store.serviceAnnotations.scheme=https")

    annotations = {
        each["metadata"]["name"]: each["metadata"].get("annotations") for each in of_kind(objects, "Service")
    }

    assert annotations.pop("loom-event-store") == {"scheme": "https"}
    assert not any(annotations.values())
