"""Correct, with aiokafka: it sends each order on and stores it, and only then commits."""

import asyncio
import os
from pathlib import Path

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer


async def main():
    servers = {"bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
    settings = {"group_id": "billing", "enable_auto_commit": False, "auto_offset_reset": "earliest"}
    async with (
        AIOKafkaProducer(**servers, enable_idempotence=True) as p,
        AIOKafkaConsumer("orders", **servers, **settings) as c,
    ):
        async for m in c:
            await p.send_and_wait("invoices", m.value)
            with Path("out.txt").open("ab") as file:
                file.write(m.value + b"\n")
            await c.commit()


asyncio.run(main())
