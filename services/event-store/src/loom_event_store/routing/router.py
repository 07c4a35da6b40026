"""The way of a request: to this shard's store, to another shard, or to all."""

from __future__ import annotations

import asyncio
import secrets
from contextlib import suppress
from dataclasses import replace
from functools import partial
from time import monotonic
from typing import Any

from starlette.responses import Response

from loom import tracing
from loom.client.http.connection import decode_response, error_of
from loom.errors import Contended, LoomError, StoreUnavailable
from loom.kernel import calls as c
from loom.wire.codec import FAIL_FAST_HEADER, NOWHERE, VIA_HEADER, body_of, url_of
from loom_event_store.routing.all_shards import ask_all
from loom_event_store.routing.hops import KEYS, VIA, Hop, Peer, respond_in_doubt
from loom_event_store.routing.merges import list_common
from loom_event_store.routing.reach import PATH_OF, Reach, classify
from loom_event_store.routing.shard_map import ShardMap
from loom_event_store.routing.waits import asks_to_wait, drop_wait, is_waiting_write
from loom_servicekit.api.routes import Act, Request, Route
from loom_servicekit.contact import Contact
from loom_servicekit.database.tables import Elsewhere, is_elsewhere
from loom_servicekit.http.hang_ups import wait_for_hang_up
from loom_servicekit.http.headers import Headers, read_header

MOVE_S = 5.0  # how long a request waits for a namespace that is between two shards; clients wait 10 s
AGAIN_S = 0.1  # between its attempts
ASK_S = 8.0  # for a shard's part of a list, so that the client still learns which one is missing
GLANCE_S = 2.0  # for a response that the caller can do without
SHUNNED_S = 10.0  # a shard that has missed that time isn't asked for such responses for so long

_FAIL_FAST = (FAIL_FAST_HEADER.lower().encode(), b"1")


class Router:
    """A background that takes requests to their shards, with the caller's key.

    The header Loom-Via names the shards that a request has passed, so that it passes none twice. Unless the router
    `forwards`, it serves the own shard only, like a request whose header says NOWHERE.
    """

    def __init__(self, shards: ShardMap, *, forwards: bool, contact: Contact | None = None) -> None:
        self.shards = shards
        self._contact = contact or Contact()
        self._forwards = forwards
        self._peers: dict[tuple[str, str], Peer] = {}
        self._waits: set[asyncio.Task[None]] = set()  # forwarded polls and streams
        self._features: dict[str, tuple[str, ...]] = {}  # of the other shards, as last seen
        self._shunned_until: dict[str, float] = {}
        self._is_stopping = False

    async def start(self) -> None:
        self._is_stopping = False
        if self._forwards:
            await self.shards.start()

    async def stop(self) -> None:
        self._is_stopping = True
        for task in self._waits:
            task.cancel()
        await asyncio.gather(self.shards.stop(), *(peer.stop() for peer in self._peers.values()))

    def why_unready(self) -> None:
        """Return None, because a shard works without the others."""

    def extend(self, route: Route) -> Route:
        """Return the route with its reach."""
        act = {Reach.LOCAL: self._act_here, Reach.FORWARDED: self.act_on_owner, Reach.ALL: self.act_on_all}
        extended = partial(act[classify(route.template)], route.template, route.act)
        return route if self.shards.is_fixed or not self._forwards else replace(route, act=extended)

    def list_others(self) -> list[str]:
        """Return the names of the other shards that requests may go to."""
        return [name for name in self.shards.placements.urls if name != self.shards.name and self._forwards]

    async def _act_here(self, template: str, act: Act, call: Any, request: Request) -> Any:
        _refuse_if_asked(self._contact, request.headers)
        if self.shards.is_known:
            self.shards.check(None)
        return await act(call, request)

    # One namespace.

    async def act_on_owner(self, template: str, act: Act, call: Any, request: Request) -> Any:
        """Carry out `act`, or forward the request to the shard of its namespace.

        `act` may only raise Elsewhere if the request can be made again. The first shard does that for up to MOVE_S.
        """
        deadline = None
        while True:
            try:
                return await self._attempt(template, act, call, request)
            except Elsewhere:
                if not self._forwards or self._is_stopping or _read_via(request.headers):
                    raise
                if deadline is None:
                    deadline = monotonic() + MOVE_S
                elif monotonic() > deadline or await _back_off(request):
                    raise
            await self.shards.read()

    async def _attempt(self, template: str, act: Act, call: Any, request: Request) -> Any:
        shards, namespace = self.shards, request.names["namespace"]
        if self._contact.loss and shards.placements.is_here(namespace):  # other shards work without this database
            _refuse_if_asked(self._contact, request.headers)
        if not shards.is_known or shards.placements.own != shards.name:
            await shards.read()
        shards.check(None)
        if shards.placements.is_here(namespace):
            answer = await act(call, request)
            if isinstance(call, c.Query) and isinstance(answer, Response):  # retention's, which no store has confirmed
                await shards.confirm(namespace)
        else:
            answer = await self._forward(template, call, request)
        if isinstance(answer, Response) and answer.status_code == Elsewhere.status:
            error = error_of(answer.status_code, bytes(answer.body))
            if is_elsewhere(error) or "copy_of" in error.extensions:
                raise Elsewhere(error.detail, **error.extensions)
        return answer

    async def _forward(self, template: str, call: Any, request: Request) -> Response:
        namespace, via = request.names["namespace"], _read_via(request.headers)
        shard = self.shards.placements.locate(namespace)
        if not self._forwards or NOWHERE in via or shard in via or self.shards.name in via:
            self.shards.check(namespace)
        if is_waiting_write(template, request):
            return await self._forward_waiting_write(shard, template, request)
        is_poll = bool(getattr(call, "wait_ms", 0))
        is_wait = is_poll or (request.method == "GET" and (call is None or isinstance(call, c.ReadEvents)))
        return await self._hop(shard, template, request, {}, is_wait=is_wait, is_poll=is_poll)

    async def _forward_waiting_write(self, shard: str, template: str, request: Request) -> Response:
        """If this process stops meanwhile, repeat the request without its wait, so that the caller gets its 202.

        A request without an idempotency key gets one for this. Its caller can't repeat it, so doubt is a 500.
        """
        key = {} if read_header(request.headers, b"idempotency-key") else {"idempotency-key": secrets.token_hex(16)}
        try:
            return await self._hop(shard, template, request, key, is_wait=True)
        except StoreUnavailable:
            if not self._is_stopping:
                raise
        with suppress(Contended):
            response = await self._hop(shard, template, drop_wait(request), key, is_wait=False)
            if "retry-after" not in response.headers:
                return response
        return respond_in_doubt(StoreUnavailable("the event store is stopping"), request, 500 if key else 503)

    async def _hop(
        self, shard: str, template: str, request: Request, more: dict[str, str], *, is_wait: bool, is_poll: bool = False
    ) -> Response:
        """Send the request with `more` headers. With `is_wait`, a stop of this process ends it."""
        if is_wait and self._is_stopping:
            raise StoreUnavailable("the event store is stopping: connect again")
        request.drop_body()  # a shard that is down must not use up the room of this one's requests
        request.may_wait()  # the same for a batch, whose body stays
        with tracing.client_request(request.method, template, stays_open=is_poll) as trace:
            tracing.annotate(shard=shard)
            headers = {**trace, **more, VIA.decode(): ",".join([*_read_via(request.headers), self.shards.name])}
            hop = Hop(self._open_peer(shard), request, headers, may_wait=is_poll or asks_to_wait(template, request))
            if is_wait:
                self._waits.add(hop.task)
                hop.task.add_done_callback(self._waits.discard)
            return await hop.respond()

    def _open_peer(self, shard: str) -> Peer:
        key = shard, self.shards.placements.urls[shard]
        return self._peers.get(key) or self._peers.setdefault(key, Peer(*key))

    # All shards.

    async def act_on_all(self, template: str, act: Act, call: Any, request: Request) -> Any:
        """Carry out `act` here, make the call on the other shards, and merge the responses."""
        _refuse_if_asked(self._contact, request.headers)
        await self.shards.confirm(None)
        if not self.list_others() or _read_via(request.headers):
            return await act(call, request)
        if isinstance(call, c.ReadStore):
            return await self._keep_common_gates(await act(call, request), request.headers)

        async def ask(shard: str, part: Any) -> Any:
            if shard != self.shards.name:
                return await self.ask(shard, part, request.headers)
            return _decode(part, await act(part, request))

        return await ask_all(call, self.shards.placements, ask)

    async def _keep_common_gates(self, info: c.StoreInfo, headers: Headers) -> c.StoreInfo:
        """Workers read this when they start, so a shard that is down counts with the gates that it last had."""
        path = PATH_OF[c.ReadStore]
        for shard, body in (await self.glance(path.template, headers)).items():
            self._features[shard] = decode_response(path, body).features
        others = (self._features[shard] for shard in self.list_others() if shard in self._features)
        return replace(info, features=list_common([info.features, *others]))

    async def ask(self, shard: str, call: Any, headers: Headers) -> Any:
        """Make a call on one other shard, with the key in `headers`."""
        path = PATH_OF[type(call)]
        with tracing.client_request(path.method, path.template) as trace:
            own = {**_make_headers(headers), **trace}
            body = await self._open_peer(shard).fetch(path.method, url_of(path, call), own, body_of(path, call), ASK_S)
        return decode_response(path, body)

    async def glance(self, target: str, headers: Headers) -> dict[str, bytes]:
        """GET this from the other shards, and return the bodies of those that respond quickly."""
        bodies: dict[str, bytes] = {}

        async def read(shard: str) -> None:
            began_at = monotonic()
            with suppress(LoomError):
                bodies[shard] = await self._open_peer(shard).fetch(
                    "GET", target, _make_headers(headers), None, GLANCE_S
                )
            if shard not in bodies and monotonic() - began_at > GLANCE_S / 2:
                self._shunned_until[shard] = monotonic() + SHUNNED_S

        await asyncio.gather(
            *(read(each) for each in self.list_others() if self._shunned_until.get(each, 0) < monotonic())
        )
        return bodies


def _refuse_if_asked(contact: Contact, headers: Headers) -> None:
    """Raise StoreUnavailable if the database is silent, and the request has asked not to wait for it.

    Other callers count their attempts. Quick refusals would use these up, and fail calls that outlast a short outage.
    """
    if contact.loss and contact.is_silent and _FAIL_FAST in headers:
        raise StoreUnavailable(contact.loss, cut_off=True)


async def _back_off(request: Request) -> bool:
    """Wait for the next attempt. Return True if the caller has hung up."""
    with suppress(TimeoutError):
        await asyncio.wait_for(wait_for_hang_up(request.receive), AGAIN_S)
        return True
    return False


def _read_via(headers: Headers) -> list[str]:
    return via.decode("latin-1").split(",") if (via := read_header(headers, VIA)) else []


def _make_headers(headers: Headers) -> dict[str, str]:
    keys = {name.decode(): text.decode("latin-1") for name, text in headers if name in KEYS}
    return {**keys, VIA_HEADER: NOWHERE, "Content-Type": "application/json"}


def _decode(call: Any, answer: Any) -> Any:
    """Return the answer of a route, which is a whole response if it comes from retention."""
    if not isinstance(answer, Response):
        return answer
    if answer.status_code >= 300:
        raise error_of(answer.status_code, bytes(answer.body))
    return decode_response(PATH_OF[type(call)], bytes(answer.body))
