"""A key for each customer. Destroy it, and nobody can read that customer's data: in the store, archives or backups.

The worker needs the codec, so run `loom dev` without a file, and the worker in a terminal of its own.

loom dev
loom run examples/customer_keys.py --codec examples/customer_keys.py:codec
loom start welcome Ada --id ada --subject customer-17 --codec examples/customer_keys.py:codec --wait
python examples/customer_keys.py customer-17
loom result ada --codec examples/customer_keys.py:codec
"""

import os
import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from urllib.parse import quote

from cryptography.hazmat.primitives.ciphers.aead import AESSIV

import loom
from loom.subjects import KeyedCodec, Shredded


class CustomerKeys(KeyedCodec):
    """Encrypts with AES-SIV, which returns the same bytes for a retry. The folder stands for your key service."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def encode_for(self, subject: str | None, data: bytes) -> bytes:
        if not self._file_of(subject).exists():
            self._create_key(subject)
        return self._cipher_of(subject).encrypt(b"." + data, None)  # a checkpoint may be empty, but AES-SIV needs data

    def decode_for(self, subject: str | None, data: bytes) -> bytes:
        return self._cipher_of(subject).decrypt(data, None)[1:]

    def shred(self, subject: str) -> None:
        """Destroy the key. Its empty file stays, because a missing one may only mean that the folder isn't mounted."""
        os.truncate(self._file_of(subject), 0)

    def _cipher_of(self, subject: str | None) -> AESSIV:
        key = self._file_of(subject).read_bytes()
        if not key:
            raise Shredded(subject)
        return AESSIV(key)

    def _create_key(self, subject: str | None) -> None:
        """Make a key. If another process does so at the same time, the first one counts."""
        self.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        with tempfile.NamedTemporaryFile(dir=self.folder, buffering=0) as new, suppress(FileExistsError):
            new.write(AESSIV.generate_key(512))
            os.fsync(new.fileno())
            os.link(new.name, self._file_of(subject))

    def _file_of(self, subject: str | None) -> Path:
        return self.folder / ("shared" if subject is None else f"{quote(subject, safe='')}.key")


codec = CustomerKeys(Path(os.environ.get("CUSTOMER_KEYS", "customer-keys")))


@loom.step
async def write_letter(name: str) -> str:
    """Return a text with personal data, which the event log gets only in encrypted form."""
    return f"Welcome, {name}!"


@loom.workflow
async def welcome(ctx: loom.Context, name: str) -> str:
    """Greet a customer. Nothing here knows about keys."""
    return await write_letter(name)


if __name__ == "__main__":
    codec.shred(sys.argv[1])
