from loom_cli.frame.command import timers_url


def test_cli_uses_loom_timers_url_for_the_timers_service() -> None:
    """`loom why` includes rows of timers, which has its own address when services run separately."""
    assert timers_url("http://all:7300", {}) == "http://all:7300"
    assert timers_url("http://store:7300", {"LOOM_TIMERS_URL": "http://timers:7302"}) == "http://timers:7302"
