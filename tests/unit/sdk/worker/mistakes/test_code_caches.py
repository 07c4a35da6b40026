"""A fact about a piece of code is read once, and never taken for one about other code."""
# ruff: noqa: D103 - tests are named by what they do

import weakref

import pytest

from loom.worker.mistakes import code_caches
from tests.fixtures.mutants.rewriting import rewrite_in_place


def test_a_fact_is_read_once_for_each_place():
    reads = []
    read = code_caches.cache_by_code(lambda code, offset: reads.append(offset))
    code = compile("charge()", "shop.py", "exec")

    for offset in (2, 4, 2, 4):
        read(code, offset)

    assert reads == [2, 4]


def test_equal_code_in_two_files_has_its_own_facts():
    read = code_caches.cache_by_code(lambda code: code.co_filename)
    files = ["shop.py", "bank.py"]

    assert [read(compile("charge()", file, "exec")) for file in files] == files


def test_code_with_facts_keeps_its_id():
    read = code_caches.cache_by_code(lambda code: code.co_filename)
    code = compile("charge()", "shop.py", "exec")
    alive = weakref.ref(code)

    read(code)
    del code

    assert alive() is not None


def test_mutant_that_lets_the_code_go_is_caught():
    with rewrite_in_place(code_caches.cache_by_code, "*args), code", "*args), None"), pytest.raises(AssertionError):
        test_code_with_facts_keeps_its_id()
