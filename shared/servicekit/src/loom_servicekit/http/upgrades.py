"""Requests that offer an upgrade, as those of Java's default client and of `curl --http2` do."""

from __future__ import annotations

from contextlib import suppress

from httptools import HttpParserError, HttpParserUpgrade, HttpRequestParser
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol

_INVALID = "Invalid HTTP request received."


class WithoutUpgrades(HttpToolsProtocol):
    """A connection that declines every upgrade, and serves the request with its body.

    The parser stops after the headers of such a request. So a new parser gets the request again, without the offer.
    """

    def data_received(self, data: bytes) -> None:
        self._unset_keepalive_if_required()
        while data:
            try:
                self.parser.feed_data(data)
                return
            except HttpParserUpgrade as stop:  # the method CONNECT also stops the parser, and has no body
                data = self._begin_again() + data[stop.args[0] :] if self._should_upgrade() else b""
            except HttpParserError:
                self.logger.warning(_INVALID)
                self.send_400_response(_INVALID)
                return

    def _should_upgrade(self) -> bool:
        """Return whether uvicorn must keep a request that has stopped the parser from the application."""
        return any(name == b"upgrade" for name, _ in self.headers)

    def _begin_again(self) -> bytes:
        """Replace the parser. Return the request up to its body, without the header Upgrade."""
        first = b"%s %s HTTP/%s" % (self.parser.get_method(), self.url, self.parser.get_http_version().encode())
        self.parser = HttpRequestParser(self)
        with suppress(AttributeError):  # uvicorn's own choice, which httptools has since 0.6.3
            self.parser.set_dangerous_leniencies(lenient_data_after_close=True)
        return b"\r\n".join([first, *(b"%s: %s" % each for each in self.headers if each[0] != b"upgrade"), b"", b""])
