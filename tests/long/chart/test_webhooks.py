"""Webhooks in the chart."""

import tomllib

import pytest

from loom_event_store.webhooks.settings import read_webhooks
from loom_event_store.webhooks.signatures import PROVIDERS
from tests.long.chart.rendering import LOOM, NotRendered, of_kind, pods_of, render, scenario, template

PAYMENTS = "webhooks.payments.provider=stripe,webhooks.payments.workflow=settle@2"
SECRET = "webhooks.payments.secret.existingSecret=signing"


def test_the_event_store_reads_the_webhooks_and_alone_gets_their_secrets(tmp_path):
    """The settings only have the paths of the files."""
    issues = "webhooks.7.workflow=triage,webhooks.7.queue=bots,webhooks.7.secret.existingSecret=signing"
    values = f"{PAYMENTS},{SECRET},{issues},webhooks.7.secret.key=other,webhookDefaults.namespace=shop"
    objects = render(LOOM, scenario("minimal"), "--set", values)
    (pod,) = (pod for pod in pods_of(objects).values() if "signing" in str(pod))
    (text,) = filter(None, (each["data"].get("LOOM_WEBHOOKS") for each in of_kind(objects, "ConfigMap")))
    for source in pod["spec"]["volumes"][0]["projected"]["sources"]:
        for item in source["secret"]["items"]:
            (tmp_path / item["path"]).write_text({"secret": "one", "other": "whsec_dHdv"}.get(item["key"], ""))

    webhooks = read_webhooks(text.replace("/etc/loom/secrets", str(tmp_path)))

    assert pod == pods_of(objects)["Deployment/loom-event-store"]
    assert [(each.name, each.provider, each.namespace, each.workflow, each.queue, each.keys) for each in webhooks] == [
        ("7", PROVIDERS["standard"], "shop", "triage", "bots", (b"two",)),
        ("payments", PROVIDERS["stripe"], "shop", "settle@2", "default", (b"one",)),
    ]


@pytest.mark.parametrize(
    ("values", "message"),
    [
        (PAYMENTS, "webhooks.payments.secret.existingSecret is required"),
        (SECRET, "webhooks.payments.workflow is required"),
        (f"{PAYMENTS},{SECRET},webhooks.payments.provider=paypal", "/webhooks/payments/provider"),
    ],
)
def test_an_incomplete_webhook_is_refused(values, message):
    """The event store wouldn't start."""
    with pytest.raises(NotRendered, match=message):
        template(LOOM, scenario("minimal"), "--set", values)


def test_a_webhook_may_declare_that_it_shares_its_secret():
    """The event store refuses two webhooks with one secret otherwise."""
    objects = render(LOOM, scenario("minimal"), "--set", f"{PAYMENTS},{SECRET},webhooks.payments.sharesSecret=true")

    (text,) = filter(None, (each["data"].get("LOOM_WEBHOOKS") for each in of_kind(objects, "ConfigMap")))

    assert tomllib.loads(text)["payments"]["shares_secret"] is True
