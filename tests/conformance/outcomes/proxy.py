"""Carries every connection of one cluster, frame by frame, so that faults can act on it."""

from __future__ import annotations

import asyncio
import io
import re
import struct
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from .appends import Appends
from rig.wire import Api, Codec, Struct, read_varint

if TYPE_CHECKING:
    from .stage import Stage

# A server's client IDs: of a replica fetcher, for markers, of the metadata log, and toward a
# transaction coordinator or the controller.
BROKER_ID = re.compile(
    r"broker-(\d+)-(?:fetcher-\d+|txn-marker-sender)|(?:raft|AddPartitionsManager)-client-(\d+)"
    r"|(\d+)"
)


@dataclass(eq=False)
class Message:
    link: Link
    api: Api
    version: int
    frame: bytes
    request: Message | None = None  # of a response
    arrival: float = 0
    is_held: Callable[[], bool] = field(default=lambda: False)
    error: int = 0  # the proxy responds with it, and the broker never sees the request

    @property
    def ends(self) -> tuple[str, str]:
        link = self.link
        return (link.server, link.client) if self.request else (link.client, link.server)

    def fields(self) -> dict[str, str]:
        kind = "response" if self.request else "request"
        return {"from": self.ends[0], "to": self.ends[1], "api": self.api.name, "kind": kind}

    def body(self) -> Struct:
        data = io.BytesIO(self.frame)
        data.seek(4 if self.request else 10 + int.from_bytes(self.frame[8:10]))
        if flexible := self.version in self.api.flexible:
            read_varint(data)
        schema = self.api.response if self.request else self.api.request
        return Codec(self.version, flexible).decode(schema, data)

    def error_response(self) -> bytes:
        request, error = self.body(), {"ErrorCode": self.error}
        body: Struct = error
        if self.api.name == "Produce":
            topics = [
                {
                    "Name": topic["Name"],
                    "TopicId": topic["TopicId"],
                    "PartitionResponses": [
                        {"Index": each["Index"], "BaseOffset": -1, **error}
                        for each in topic["PartitionData"]
                    ],
                }
                for topic in request["TopicData"]
            ]
            body = {"Responses": topics}
        elif self.api.name == "OffsetCommit":
            for topic in request["Topics"]:
                indexes = (each["PartitionIndex"] for each in topic["Partitions"])
                topic["Partitions"] = [{"PartitionIndex": index, **error} for index in indexes]
            body = {"Topics": request["Topics"]}
        flexible = self.version in self.api.flexible
        encoded = Codec(self.version, flexible).encode(self.api.response, body)
        return self.frame[4:8] + b"\0" * flexible + encoded


class End(asyncio.Protocol):
    """One of a link's two sockets, and the messages on their way to it. None is the close."""

    def __init__(self, link: Link) -> None:
        self.link = link
        self.transport: asyncio.Transport | None = None
        self.received = b""
        self.inbound: deque[Message | None] = deque()
        self.is_closed = False

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        assert isinstance(transport, asyncio.Transport)
        self.transport = transport
        if self.is_closed:
            transport.abort()
        self.link.deliver()

    def data_received(self, data: bytes) -> None:
        self.received += data
        while not self.is_closed and len(self.received) >= (
            end := 4 + int.from_bytes(self.received[:4])
        ):
            frame, self.received = self.received[4:end], self.received[end:]
            self.link.on_frame(self, frame)

    def connection_lost(self, error: Exception | None) -> None:
        if error and not isinstance(error, OSError):  # raised by `data_received`
            self.link.stage.fail(error)
        self.close()

    def close(self) -> None:
        if not self.is_closed:
            self.is_closed = True
            self.inbound.clear()
            if self.transport:
                self.transport.close()
            self.link.other(self).inbound.append(None)
            asyncio.get_running_loop().call_soon(self.link.deliver)


class Link:
    """A connection. Its first request tells which node opened it."""

    def __init__(self, proxy: Proxy, server: str) -> None:
        self.proxy, self.stage = proxy, proxy.stage
        self.client, self.server = "", server
        self.near, self.far = End(self), End(self)  # the client's and the server's
        self.awaited: deque[Message] = deque()  # delivered requests without a response yet
        self.is_silent = False
        self.is_delivering = False

    def other(self, end: End) -> End:
        return self.far if end is self.near else self.near

    def on_frame(self, end: End, frame: bytes) -> None:
        if end is self.far:
            self.respond(frame)
        else:
            key, version, _, length = struct.unpack_from(">hhih", frame)
            if not self.client:
                name = frame[10 : 10 + length].decode()
                broker = BROKER_ID.fullmatch(name.removeprefix("Persister-client-"))
                servers = {str(each.number): each.name for each in self.stage.servers.values()}
                self.client = servers[broker[broker.lastindex or 0]] if broker else name
                if not self.stage.nodes[self.client].guests:
                    return self.near.close()  # from a process that has ended
            self.send(Message(self, self.proxy.apis[key], version, frame), self.far)
        self.deliver()

    def respond(self, frame: bytes | None) -> None:
        """Passes on a response of the server, and those of the proxy whose turn has come."""
        while self.awaited and (frame or self.awaited[0].error):
            request = self.awaited.popleft()
            response = frame or request.error_response()
            self.send(Message(self, request.api, request.version, response, request), self.near)
            frame = None

    def send(self, message: Message, to: End) -> None:
        if self.is_silent:
            return
        self.proxy.appends.observe(message)
        if self.other(to).is_closed or to.is_closed:
            return
        message.arrival = self.stage.now + self.stage.faults.latency(*message.ends)
        to.inbound.append(message)
        self.stage.faults.on_message("message.sent", message)
        if message.arrival > self.stage.now:
            self.stage.call_at(message.arrival, self.deliver)

    def deliver(self) -> None:
        """Delivers whatever no fault keeps back."""
        if self.is_delivering:
            return
        self.is_delivering = True
        while self.deliver_next(self.far) or self.deliver_next(self.near):
            pass
        self.is_delivering = False
        if self.near.is_closed and self.far.is_closed:
            self.proxy.links.discard(self)

    def is_blocked(self, to: End) -> bool:
        ends = (self.client, self.server) if to is self.far else (self.server, self.client)
        return self.stage.faults.blocks(*ends)

    def deliver_next(self, to: End) -> bool:
        if to.is_closed or self.is_silent or not (to.transport and to.inbound):
            return False
        if self.is_blocked(to):
            return False
        if (message := to.inbound[0]) is None:
            to.close()
            return False
        if message.is_held() or message.arrival > self.stage.now:
            return False
        to.inbound.popleft()
        self.stage.faults.on_message("message.delivered", message)
        if to.is_closed or self.is_silent:
            return False
        if not message.error:
            to.transport.write(len(message.frame).to_bytes(4) + message.frame)
        if to is self.far and (message.api.name != "Produce" or message.body()["Acks"]):
            self.awaited.append(message)
            self.respond(None)
        return True

    def lose(self, silently: bool) -> None:
        self.is_silent = silently
        if not silently:
            self.near.close()
            self.far.close()


class Proxy:
    def __init__(self, stage: Stage) -> None:
        self.stage = stage
        self.apis = {api.key: api for api in stage.apis.values()}
        self.appends = Appends(stage)
        self.listeners: dict[str, asyncio.Server] = {}
        self.links: set[Link] = set()

    async def listen(self, server: str, front: int, back: int) -> None:
        loop = asyncio.get_running_loop()

        async def connect(link: Link) -> None:
            try:
                await loop.create_connection(lambda: link.far, "127.0.0.1", back)
            except OSError:
                link.far.close()

        def accept() -> End:
            self.links.add(link := Link(self, server))
            self.stage.spawn(connect(link))
            return link.near

        self.listeners[server] = await loop.create_server(accept, "127.0.0.1", front)

    def disconnect(self, node: str) -> None:
        """The node's process has ended. What it has sent still arrives, unless it is blocked."""
        if listener := self.listeners.pop(node, None):
            listener.close()
        for link in self.links:
            for name, end in ((link.client, link.near), (link.server, link.far)):
                if name == node:
                    if link.is_blocked(link.other(end)):
                        link.other(end).inbound.clear()
                    end.close()

    def deliver(self) -> None:
        for link in list(self.links):
            link.deliver()

    def close(self) -> None:
        for link in list(self.links):
            link.lose(silently=False)
