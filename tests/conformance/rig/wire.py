"""Kafka's wire protocol, driven by the JSON schemas in the kafka-clients jar. It shares no code
with Brokerscope, so a mistake in Brokerscope's codec cannot cancel out."""

from __future__ import annotations

import io
import json
import re
import socket
import struct
import uuid
import zipfile
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Struct = dict[str, Any]

NO_ID = uuid.UUID(int=0)
NUMBERS = {
    "bool": ">?",
    "int8": ">b",
    "int16": ">h",
    "uint16": ">H",
    "int32": ">i",
    "int64": ">q",
    "float64": ">d",
}


def version_range(text: str) -> range:
    if text == "none":
        return range(0)
    if text.endswith("+"):
        return range(int(text[:-1]), 2**15)
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


@dataclass(frozen=True)
class Field:
    name: str
    type: str  # of the elements, if it is an array
    is_array: bool
    versions: range
    nullable: range
    tag: int | None
    default: Any
    fields: tuple[Field, ...]


def parse_default(spec: Struct, fields: tuple[Field, ...]) -> Any:
    kind, text = spec["type"], str(spec.get("default", ""))
    if text == "null" or kind == "records":
        return None
    if kind.startswith("[]"):
        return []
    if kind == "bool":
        return text.lower() == "true"
    if kind in NUMBERS:
        return int(text or "0", 0)
    if fields:
        return {field.name: field.default for field in fields}
    return {"string": text, "bytes": b"", "uuid": NO_ID}[kind]


def parse_fields(specs: list[Struct], common: dict[str, list[Struct]]) -> tuple[Field, ...]:
    result = []
    for spec in specs:
        kind = spec["type"].removeprefix("[]")
        fields = parse_fields(spec.get("fields", common.get(kind, [])), common)
        result.append(
            Field(
                spec["name"],
                kind,
                spec["type"].startswith("[]"),
                version_range(spec["versions"]),
                version_range(spec.get("nullableVersions", "none")),
                spec.get("tag"),
                parse_default(spec, fields),
                fields,
            )
        )
    return tuple(result)


@dataclass(frozen=True)
class Api:
    name: str
    key: int
    versions: range  # the stable ones
    flexible: range
    request: tuple[Field, ...]
    response: tuple[Field, ...]


def load_apis(jars: Path) -> dict[str, Api]:
    """Reads the schemas from the kafka-clients jar in the folder `jars`."""
    apis = {}
    with zipfile.ZipFile(next(jars.glob("kafka-clients-*.jar"))) as jar:

        def read(name: str) -> tuple[Struct, tuple[Field, ...]]:
            text = jar.read(f"common/message/{name}.json").decode()
            spec = json.loads(re.sub(r"(?m)^\s*//.*$", "", text))
            common = {each["name"]: each["fields"] for each in spec.get("commonStructs", [])}
            return spec, parse_fields(spec.get("fields", []), common)

        for name in re.findall(r"common/message/(\w+)Request\.json", " ".join(jar.namelist())):
            spec, request = read(name + "Request")
            versions = version_range(spec["validVersions"])
            if spec.get("latestVersionUnstable"):
                versions = versions[:-1]
            apis[name] = Api(
                name,
                spec["apiKey"],
                versions,
                version_range(spec.get("flexibleVersions", "none")),
                request,
                read(name + "Response")[1],
            )
    return apis


def varint(value: int) -> bytes:
    result = bytearray()
    while value >= 0x80:
        result.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes([*result, value])


def read_varint(data: io.BytesIO) -> int:
    value = shift = 0
    while True:
        byte = data.read(1)[0]
        value |= (byte & 0x7F) << shift
        shift += 7
        if byte < 0x80:
            return value


@dataclass(frozen=True)
class Codec:
    """Encodes and decodes one version. A request may give fields of other versions too."""

    version: int
    flexible: bool

    def length(self, size: int, form: str) -> bytes:
        return varint(size + 1) if self.flexible else struct.pack(form, size)

    def encode(self, fields: tuple[Field, ...], values: Struct) -> bytes:
        if unknown := values.keys() - {field.name for field in fields}:
            raise KeyError(f"the schema has no field {unknown}")
        plain, tagged = [], []
        for field in fields:
            if self.version not in field.versions:
                continue
            value = values.get(field.name, field.default)
            if field.tag is None:
                plain.append(self.encode_field(field, value))
            elif value != field.default:
                data = self.encode_field(field, value)
                tagged.append(varint(field.tag) + varint(len(data)) + data)
        return b"".join([*plain, varint(len(tagged)), *tagged] if self.flexible else plain)

    def encode_field(self, field: Field, value: Any) -> bytes:
        if field.is_array:
            items = (self.encode_item(field, item) for item in value or [])
            return self.length(-1 if value is None else len(value), ">i") + b"".join(items)
        if field.fields and self.version in field.nullable:
            return b"\xff" if value is None else b"\x01" + self.encode(field.fields, value)
        return self.encode_item(field, value)

    def encode_item(self, field: Field, value: Any) -> bytes:
        if field.fields:
            return self.encode(field.fields, value)
        if field.type in NUMBERS:
            return struct.pack(NUMBERS[field.type], value)
        if field.type == "uuid":
            return bytes(value.bytes)
        form = ">h" if field.type == "string" else ">i"
        if value is None:
            return self.length(-1, form)
        data = value.encode() if field.type == "string" else bytes(value)
        return self.length(len(data), form) + data

    def read_length(self, data: io.BytesIO, form: str) -> int:
        if self.flexible:
            return read_varint(data) - 1
        return int(struct.unpack(form, data.read(struct.calcsize(form)))[0])

    def decode(self, fields: tuple[Field, ...], data: io.BytesIO) -> Struct:
        values = {field.name: field.default for field in fields}
        for field in fields:
            if self.version in field.versions and field.tag is None:
                values[field.name] = self.decode_field(field, data)
        for _ in range(read_varint(data) if self.flexible else 0):
            tag = read_varint(data)
            content = io.BytesIO(data.read(read_varint(data)))
            field = next(field for field in fields if field.tag == tag)
            values[field.name] = self.decode_field(field, content)
        return values

    def decode_field(self, field: Field, data: io.BytesIO) -> Any:
        if field.is_array:
            count = self.read_length(data, ">i")
            return None if count < 0 else [self.decode_item(field, data) for _ in range(count)]
        if field.fields and self.version in field.nullable and data.read(1) == b"\xff":
            return None
        return self.decode_item(field, data)

    def decode_item(self, field: Field, data: io.BytesIO) -> Any:
        if field.fields:
            return self.decode(field.fields, data)
        if form := NUMBERS.get(field.type):
            return struct.unpack(form, data.read(struct.calcsize(form)))[0]
        if field.type == "uuid":
            return uuid.UUID(bytes=data.read(16))
        size = self.read_length(data, ">h" if field.type == "string" else ">i")
        if size < 0:
            return None
        return data.read(size).decode() if field.type == "string" else data.read(size)


class Connection:
    """One TCP connection to a broker. Responses are read in the order of their requests."""

    def __init__(self, port: int, client_id: str) -> None:
        self.client_id = client_id.encode()
        self.socket = socket.create_connection(("127.0.0.1", port), timeout=30)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.input = self.socket.makefile("rb")
        self.sent = 0

    def send(self, api: Api, version: int, body: Struct) -> int:
        """Returns the correlation ID."""
        self.sent += 1
        flexible = version in api.flexible
        frame = (
            struct.pack(">hhih", api.key, version, self.sent, len(self.client_id))
            + self.client_id
            + b"\0" * flexible
            + Codec(version, flexible).encode(api.request, body)
        )
        self.socket.sendall(struct.pack(">i", len(frame)) + frame)
        return self.sent

    def receive(self, api: Api, version: int, correlation_id: int) -> Struct | None:
        """Returns None if the broker closes the connection instead of responding."""
        try:
            size = self.input.read(4)
        except ConnectionResetError:
            return None
        if not size:
            return None
        data = io.BytesIO(self.input.read(int.from_bytes(size)))
        if int.from_bytes(data.read(4)) != correlation_id:
            raise ValueError(f"the response to {api.name} has the wrong correlation ID")
        if api.name == "ApiVersions":  # KIP-511: the oldest header, and version 0 if in doubt
            version = version if version in api.versions else 0
        elif version in api.flexible:
            read_varint(data)
        response = Codec(version, version in api.flexible).decode(api.response, data)
        if data.read(1):
            raise ValueError(f"the response to {api.name} {version} has trailing bytes")
        return response

    def close(self) -> None:
        self.input.close()
        self.socket.close()
