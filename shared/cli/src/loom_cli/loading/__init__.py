"""The loading of users' code: targets, their modules, and reloading after a change."""
