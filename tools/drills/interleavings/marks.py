"""Instrumented copies of the store's SQL functions: a session stops between any two of their statements."""

from __future__ import annotations

import re

from loom_servicekit.database.tables import read_scripts

FUNCTIONS = read_scripts("loom_event_store.postgres", "functions")

MARKED = "loom.mark "
"""Prefix of the notice that a session sends at a mark; the mark's number follows."""
ODD = 1 << 32
"""Added to a session's lock number at odd marks. Two locks alternate, so that one of them is always held."""

MARK = f"""
CREATE OR REPLACE FUNCTION event_store.mark() RETURNS boolean
LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = event_store, pg_temp AS $$
DECLARE
    gate text := current_setting('loom.gate', true);
    number bigint;
    lock bigint;
BEGIN
    IF gate IS NULL OR gate = '' THEN
        RETURN false;
    END IF;
    number := nextval(('event_store.mark_' || gate)::regclass);
    lock := gate::bigint + number % 2 * {ODD};
    RAISE NOTICE '{MARKED}%', number;
    PERFORM pg_advisory_lock(lock);
    PERFORM pg_advisory_unlock(lock);
    RETURN false;
END
$$;
"""

# An IF leaves FOUND as the statement before it set it; a PERFORM would not.
_STOP = "IF event_store.mark() THEN NULL; END IF;"
_BODY = re.compile(r"(LANGUAGE plpgsql.*?AS \$\$)(.*?)(\$\$;)", re.DOTALL)
_SQL_BODY = re.compile(r"(LANGUAGE sql[^;]*?AS \$\$)(.*?)(\$\$;?)", re.DOTALL)
_STATEMENT = re.compile(
    r"(?:^|(?<=;)|(?<=\bTHEN)|(?<=\bELSE)|(?<=\bLOOP)|(?<=\bBEGIN))(\s*)"
    r"(?=(UPDATE|INSERT|DELETE|SELECT|PERFORM|WITH|RETURN QUERY|FOR \w+(?:, \w+)* IN"
    r"|\w+ := (?:lock_free|ARRAY|CASE WHEN first)|IF\b[^;]*?\bEXISTS)\b)"
)


def add_marks(text: str) -> str:
    """Insert a mark before every statement that reads a table, except the first one of each function."""
    return _SQL_BODY.sub(_mark_sql, _BODY.sub(_mark_body, text))


def _mark_body(match: re.Match[str]) -> str:
    head, body, tail = match.groups()
    if "STABLE" in head:  # all its statements see one snapshot
        return match[0]
    declared, begin, statements = body.partition("BEGIN")
    return f"{head}{declared}{begin}{_mark_statements(statements)}{tail}"


def _mark_statements(statements: str) -> str:
    quiet = _blank_out(statements)
    found = [at for at in _STATEMENT.finditer(quiet) if not _is_case(quiet, at) and not _is_plain(quiet, at)]
    marked = statements
    if "RETURN QUERY WITH" in quiet:  # its last statement writes, and rivals must meet those rows before the commit
        marked = f"{statements.rstrip().removesuffix('END')}{_STOP}\nEND\n"
    for at in reversed(found[1:]):
        start = at.end()
        marked = f"{marked[:start]}{_STOP} {marked[start:]}"
    return marked


def _is_case(text: str, at: re.Match[str]) -> bool:
    """Is this SELECT only a branch of an expression?"""
    return at.group(2) == "SELECT" and text[: at.start()].rstrip().endswith("(")


def _is_plain(text: str, at: re.Match[str]) -> bool:
    return text[at.end() :].startswith(("PERFORM check_isolation()", "PERFORM limit_waits(", "PERFORM epoch()"))


def _mark_sql(match: re.Match[str]) -> str:
    head, body, tail = match.groups()
    statements = [part for part in body.split(";") if part.strip()]
    return head + "; SELECT event_store.mark();".join(statements) + tail


def _blank_out(text: str) -> str:
    """Replace comments and strings by spaces, so that every character keeps its position."""
    return re.sub(r"--[^\n]*|'(?:[^']|'')*'", lambda match: " " * len(match.group()), text)
