from tests.integration.embedded.conftest import data, url, without_settings

__all__ = ["data", "url", "without_settings"]
