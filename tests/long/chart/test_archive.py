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


def test_retention_reaches_the_bucket_of_large_values_without_an_archive():
    """With the endpoint and the key of `archive.s3`."""
    objects = render(LOOM, scenario("s3"), "--set", "archive.s3.url=,largeValues.url=s3://loom/values")

    (settings,) = [each["data"] for each in objects if "LOOM_LARGE_VALUES" in each.get("data", {})]
    assert (settings["LOOM_LARGE_VALUES"], settings["LOOM_S3_REGION"]) == ("s3://loom/values", "eu-central-1")
    assert "LOOM_ARCHIVE" not in settings
    assert is_allowed(objects, labels_by_role(objects)["retention"], {}, 9000)


def test_retention_mounts_the_volume_of_large_values():
    """A bucket beside it is refused."""
    volume = "largeValues.volume.persistentVolumeClaim.claimName=shared-values"
    objects = render(LOOM, scenario("s3"), "--set", volume)

    pod = str(pods_of(objects)["Deployment/loom-retention"])
    assert "shared-values" in pod
    assert "/var/lib/loom/values" in pod
    assert "'LOOM_LARGE_VALUES': '/var/lib/loom/values'" in str(objects)
    with pytest.raises(NotRendered, match="both set"):
        template(LOOM, scenario("s3"), "--set", f"{volume},largeValues.url=s3://loom")
