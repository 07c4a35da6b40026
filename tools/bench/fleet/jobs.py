"""The program of the fleet's workers: a job that all of them know, and one that needs FLEET_HAS_RARE."""

import os

import loom


@loom.job
async def common() -> None:
    """Do nothing."""


if os.environ.get("FLEET_HAS_RARE"):

    @loom.job
    async def rare() -> None:
        """Do nothing."""
