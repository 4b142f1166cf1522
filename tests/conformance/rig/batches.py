"""Builds record batches, valid or not, and describes fetched ones as text."""

from __future__ import annotations

import gzip
import io
import struct
import zlib
from collections.abc import Sequence
from dataclasses import dataclass

from .wire import read_varint, varint

PAST = 1_700_000_000_000  # the timestamp of ordinary records
FUTURE = 4_100_000_000_000
CODECS = ["none", "gzip", "snappy", "lz4", "zstd"]
HEADER = struct.Struct(">qiibIhiqqqhii")
CRC_END = 21


def crc_of_byte(value: int) -> int:
    for _ in range(8):
        value = value >> 1 ^ (0x82F63B78 if value & 1 else 0)
    return value


CRC_TABLE = [crc_of_byte(byte) for byte in range(256)]


def crc32c(data: bytes) -> int:
    crc = 0xFFFFFFFF
    for byte in data:
        crc = CRC_TABLE[(crc ^ byte) & 0xFF] ^ crc >> 8
    return crc ^ 0xFFFFFFFF


def zigzag(value: int) -> bytes:
    return varint(value << 1 ^ value >> 63)


def sized(data: bytes | None) -> bytes:
    return zigzag(-1) if data is None else zigzag(len(data)) + data


@dataclass(frozen=True)
class Record:
    key: bytes | None = b"k"
    value: bytes | None = b"v"
    timestamp: int = PAST
    offset_delta: int | None = None  # default: its index in the batch


def compress(codec: str, data: bytes) -> bytes:
    """Stores `data` as one literal block, so that the bytes do not depend on a library."""
    size = len(data)
    match codec:
        case "gzip":
            return (
                b"\x1f\x8b\x08\0\0\0\0\0\0\xff\x01"
                + struct.pack("<HH", size, size ^ 0xFFFF)
                + data
                + struct.pack("<II", zlib.crc32(data), size)
            )
        case "snappy":
            return varint(size) + b"\xf4" + struct.pack("<H", size - 1) + data
        case "lz4":
            return (
                b"\x04\x22\x4d\x18\x60\x40\x82"
                + struct.pack("<I", size | 1 << 31)
                + data
                + bytes(4)
            )
        case "zstd":
            return b"\x28\xb5\x2f\xfd\x00\x38" + (size << 3 | 1).to_bytes(3, "little") + data
    return data


def batch(
    records: Sequence[Record] = (Record(),),
    *,
    codec: str = "none",
    producer: tuple[int, int, int] = (-1, -1, -1),
    attributes: int = 0,
    base_offset: int = 0,
    magic: int = 2,
    count: int | None = None,
    last_delta: int | None = None,
    max_timestamp: int | None = None,
    payload: bytes | None = None,
) -> bytes:
    """`producer` is the ID, epoch and first sequence. The arguments after it override what the
    records imply; the CRC is always right."""
    first = records[0].timestamp if records else -1
    if payload is None:
        payload = compress(
            codec,
            b"".join(
                sized(
                    b"\0"
                    + zigzag(record.timestamp - first)
                    + zigzag(index if record.offset_delta is None else record.offset_delta)
                    + sized(record.key)
                    + sized(record.value)
                    + b"\0"
                )
                for index, record in enumerate(records)
            ),
        )
    if max_timestamp is None:
        max_timestamp = max((record.timestamp for record in records), default=-1)
    data = (
        HEADER.pack(
            base_offset,
            HEADER.size - 12 + len(payload),
            -1,
            magic,
            0,
            attributes | CODECS.index(codec),
            len(records) - 1 if last_delta is None else last_delta,
            first,
            max_timestamp,
            *producer,
            len(records) if count is None else count,
        )
        + payload
    )
    return data[: CRC_END - 4] + crc32c(data[CRC_END:]).to_bytes(4) + data[CRC_END:]


def show_time(timestamp: int) -> int | str:
    """A time that a broker took from its clock becomes `<now>`."""
    return "<now>" if PAST + 10**10 < timestamp < FUTURE - 10**10 else timestamp


def show_records(payload: bytes, base_offset: int, count: int) -> str:
    data = io.BytesIO(payload)

    def signed() -> int:
        value = read_varint(data)
        return value >> 1 ^ -(value & 1)

    def text() -> str:
        size = signed()
        if size > 12:
            return f"({len(data.read(size))} bytes)"
        return "null" if size < 0 else data.read(size).decode()

    shown = []
    for _ in range(count):
        end = signed() + data.tell()
        data.read(1)
        signed()
        shown.append(f"{base_offset + signed()}:{text()}={text()}")
        data.seek(end)
    return " ".join(shown)


def describe(data: bytes) -> list[str]:
    """One line for each batch in a Fetch response."""
    lines = []
    while len(data) >= 12 and len(data) >= (size := 12 + int.from_bytes(data[8:12])):
        (
            base,
            _,
            epoch,
            _,
            crc,
            attributes,
            last_delta,
            _,
            latest,
            producer_id,
            producer_epoch,
            sequence,
            count,
        ) = HEADER.unpack_from(data)
        line = f"{base}..{base + last_delta} epoch {epoch} time {show_time(latest)}"
        if attributes:
            line += f" attributes {attributes}"
        if producer_id != -1:
            # A coordinator chooses the ID of a transactional producer.
            shown = "<id>" if attributes & 16 else producer_id
            line += f" producer {shown}/{producer_epoch}/{sequence}"
        if crc != crc32c(data[CRC_END:size]):
            line += " wrong CRC"
        payload, codec = data[HEADER.size : size], CODECS[attributes & 7]
        if codec in ("none", "gzip"):
            payload = gzip.decompress(payload) if codec == "gzip" else payload
            lines.append(f"{line} [{show_records(payload, base, count)}]")
        else:
            lines.append(f"{line} [{count} records]")
        data = data[size:]
    return [*lines, f"{len(data)} bytes of the next batch"] if data else lines
