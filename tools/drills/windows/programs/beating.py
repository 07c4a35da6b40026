"""A file that grows for as long as a process lives."""

import sys
import threading
import time


def beat(path: str) -> None:
    """Append to the file for ever."""
    with open(path, "ab", buffering=0) as file:
        while True:
            file.write(b".")
            time.sleep(0.2)


def start(path: str) -> None:
    """Beat in the background."""
    threading.Thread(target=beat, args=(path,), daemon=True).start()


if __name__ == "__main__":
    beat(sys.argv[1])
