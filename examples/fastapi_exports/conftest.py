import os

os.environ["DATABASE_URL"] = "sqlite:///test_exports.db"  # never your real database

pytest_plugins = ["loom.testing.fixtures"]
