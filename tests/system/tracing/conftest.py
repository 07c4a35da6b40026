from tests.integration.tracing.conftest import spans

__all__ = ["spans"]
