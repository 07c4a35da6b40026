"""The archive's bucket in the chart."""

import pytest

from tests.long.chart.rendering import LOOM, NotRendered, pods_of, render, scenario, template
from tests.long.chart.traffic import is_allowed, labels_by_role


@pytest.mark.parametrize(("endpoint", "port"), [("https://objects:9000", 9000), ("http://objects", 80), ("", 443)])
def test_only_retention_gets_the_key_and_reaches_the_bucket(endpoint, port):
    """Without an endpoint the bucket is Amazon's."""
    objects = render(LOOM, scenario("s3"), "--set", f"archive.s3.endpoint={endpoint}")

    assert is_allowed(objects, labels_by_role(objects)["retention"], {}, port)
    assert not is_allowed(objects, labels_by_role(objects)["event-store"], {}, port)
    assert [name for name, pod in pods_of(objects).items() if "loom-archive" in str(pod)] == [
        "Deployment/loom-retention"
    ]


def test_without_a_key_retention_reaches_the_token_service_for_its_role():
    """It exchanges the token of its service account there."""
    role = "archive.s3.credentials.existingSecret=,archive.s3.serviceAccountName=archiver"
    objects = render(LOOM, scenario("s3"), "--set", role)

    assert is_allowed(objects, labels_by_role(objects)["retention"], {}, 443)
    assert pods_of(objects)["Deployment/loom-retention"]["spec"]["serviceAccountName"] == "archiver"


@pytest.mark.parametrize(
    ("wrong", "message"),
    [
        ("archive.volume.emptyDir.medium=Memory", "archive.volume and archive.s3.url"),
        ("archive.s3.url=", "archive.s3.url is missing"),
        ("archive.s3.url=my-bucket", "/archive/s3/url"),
    ],
)
def test_an_ambiguous_archive_is_refused(wrong, message):
    """Retention would otherwise delete executions without the copy that you expect."""
    with pytest.raises(NotRendered, match=message):
        template(LOOM, scenario("s3"), "--set", wrong)
