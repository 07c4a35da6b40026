"""The usage of requests and its prices, compared with genai-prices."""

import sys
from datetime import UTC, datetime
from decimal import Decimal

import pytest
from genai_prices import Usage, calc_price
from genai_prices.data import providers
from genai_prices.data_units import unit_data

from loom.agents import Price
from loom.agents.prices import locate_tariff
from loom.agents.providers import Provider
from loom.agents.requests import Tokens
from loom.agents.usage import count_tokens, read_variant

OPENAI = Provider("openai")
OF_XAI = {"prompt_tokens": 10, "completion_tokens": 5, "completion_tokens_details": {"reasoning_tokens": 85}}


def _list_tariffs():
    """Return a model of the library for each combination of priced kinds, and for each variant."""
    found = {}
    for provider in providers:
        for model in (each for each in provider.models if each.is_match(each.id)):
            for variant in ({}, *(each.when for each in model.price_variants or ())):
                price = model.get_prices(datetime.now(UTC), variant)
                if price.input_mtok and price.output_mtok:
                    kinds = frozenset(name for name, amount in vars(price).items() if amount)
                    found.setdefault(str(variant) if variant else kinds, (model.id, provider.id, variant))
    return found.values()


@pytest.mark.exhaustive(every=20, for_release=True)
@pytest.mark.parametrize("kind", sorted(unit_data.keys() - {"requests"}))
def test_each_kind_of_usage_has_the_librarys_price_and_tokens_fit_their_reservation(kind):
    """The kinds that include this one have the same count."""
    own = unit_data[kind]["dimensions"].items()
    counts = {name: 1_000 for name, unit in unit_data.items() if unit["dimensions"].items() <= own}
    sums = Tokens(input_tokens=1_000, output_tokens=1_000)

    for model, provider, variant in _list_tariffs():
        tariff = locate_tariff({}, [model], Provider(provider), read_variant(variant))
        bill = calc_price(Usage(**sums | counts), model, provider_id=provider, price_context=variant).total_price

        assert tariff.charge(Tokens(sums | counts)) == bill, model
        assert bill <= tariff.charge_most(sums) or not kind.endswith("_tokens"), model


@pytest.mark.parametrize(
    ("url", "usage", "counts"),
    [
        ("https://api.x.ai/v1", OF_XAI, {"output_tokens": 90, "output_reasoning_tokens": 85}),
        ("https://api.x.ai/v1", OF_XAI | {"total_tokens": 100}, {"output_tokens": 90}),
        (
            "https://api.perplexity.ai",
            OF_XAI | {"citation_tokens": 7, "num_search_queries": 2},
            {"output_tokens": 12, "web_searches": 2},
        ),
        (None, OF_XAI | {"prompt_tokens_details": {"audio_tokens": 4}}, {"input_audio_tokens": 4}),
        (None, OF_XAI | {"cache_read_input_tokens": 8}, {"input_tokens": 10, "cache_read_tokens": 8}),
        (
            None,
            {"input_tokens": 1, "output_tokens": 1, "server_tool_use": {"web_search_requests": 3}},
            {"web_searches": 3},
        ),
    ],
)
def test_the_extractor_is_that_of_the_url_or_else_of_the_format(url, usage, counts):
    """The client is always OpenAI's."""
    assert counts.items() <= count_tokens(Tokens(), {"usage": usage}, Provider("openai", url)).items()


def test_the_url_names_the_provider_behind_openais_client():
    """It decides about the price and the span."""
    xai, own = Provider("openai", "https://api.x.ai/v1"), Provider("openai", "https://api.openai.com/v1")

    assert (xai.standard_name, xai.is_custom, own.standard_name, own.is_custom) == ("x_ai", True, "openai", False)
    assert [bool(locate_tariff({}, ["grok-4.3"], each, {})) for each in (xai, own)] == [True, False]


def test_counts_that_contradict_each_other_cost_the_most():
    """The library refuses them."""
    tariff, sums = locate_tariff({}, ["gpt-5.5"], OPENAI, {}), Tokens(input_tokens=10, output_tokens=5)

    assert tariff.charge(Tokens(sums, cache_read_tokens=11)) == tariff.charge_most(sums) > 0


def test_without_the_library_tokens_count_and_only_the_user_s_prices_are_known(monkeypatch):
    """It is optional."""
    monkeypatch.setitem(sys.modules, "genai_prices", None)
    own = locate_tariff({"openai:gpt-5.5": Price(input=2, output=0, cache_read=0.1)}, ["gpt-5.5"], OPENAI, {})

    assert count_tokens(Tokens(), {"usage": OF_XAI | {"total_tokens": 100}}, OPENAI)["output_tokens"] == 90
    assert locate_tariff({}, ["gpt-5.5"], OPENAI, {}) is None
    assert own.charge(Tokens(input_tokens=3_000_000, cache_read_tokens=2_000_000, output_tokens=9)) == Decimal("2.2")
