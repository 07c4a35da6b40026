import codecs

import pytest

from loom.client.http.keys import ApiKey
from loom.errors import Unauthenticated
from loom.text_files import decode_text

TEXT = '{"city": "Tromsø 🙂"}\r\n'
WIDE = ["utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"]


@pytest.mark.parametrize("encoding", ["utf-8", *WIDE])
@pytest.mark.parametrize("mark", ["", "\ufeff", "\ufeff\ufeff"])
@pytest.mark.parametrize("text", [TEXT, "k", ""])
def test_text_is_read_with_or_without_a_byte_order_mark(encoding, mark, text):
    """Notepad, PowerShell and Excel each have their own default."""
    assert decode_text((mark + text).encode(encoding)) == text


@pytest.mark.parametrize(
    ("data", "cause"),
    [
        ("hidden\nTromsø".encode("cp1252"), r"isn't UTF-8 text \(line 2\): save it as UTF-8"),
        (codecs.BOM_UTF8 + b"hidden\n\n\xff", r"isn't UTF-8 text \(line 3\)"),
        ("hidden\nkey".encode("utf-16")[:-1], r"isn't UTF-16 text \(line 2\)"),
        (b"hidden\n" + "key".encode("utf-16-le"), r"has a NUL character \(line 2\)"),
    ],
)
def test_other_data_is_refused_without_quoting_it(data, cause):
    """The file may have a password."""
    with pytest.raises(ValueError, match=cause) as refused:
        decode_text(data)

    assert "hidden" not in str(refused.value)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_clients_key_file_may_come_from_windows(tmp_path, encoding):
    """`loom key create shop > key` writes UTF-16 in Windows PowerShell."""
    (tmp_path / "key").write_text("loom_a_b\r\n", encoding)

    assert ApiKey(file=tmp_path / "key").header() == {"Authorization": "Bearer loom_a_b"}
    assert ApiKey("\ufeffloom_a_b").header() == {"Authorization": "Bearer loom_a_b"}


def test_a_key_file_that_is_no_text_is_refused_with_the_cause(tmp_path):
    """The message says how to save it."""
    (tmp_path / "key").write_bytes(b"loom_\xe4")

    with pytest.raises(Unauthenticated, match="isn't UTF-8 text"):
        ApiKey(file=tmp_path / "key").header()
