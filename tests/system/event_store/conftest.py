from tests.integration.event_store.conftest import subject

__all__ = ["subject"]
