"""Loses nothing, with aiokafka: it sends orders on, and commits them in the same transaction."""

import asyncio
import os
from pathlib import Path

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer


async def main():
    servers = {"bootstrap_servers": os.environ["KAFKA_BOOTSTRAP_SERVERS"]}
    settings = {"group_id": "billing", "enable_auto_commit": False, "auto_offset_reset": "earliest"}
    p = AIOKafkaProducer(**servers, transactional_id="billing")
    await p.start()
    c = AIOKafkaConsumer("orders", **servers, **settings)
    await c.start()
    while True:
        for partition, batch in (await c.getmany(timeout_ms=200, max_records=7)).items():
            async with p.transaction():
                await asyncio.gather(*[await p.send("invoices", m.value) for m in batch])
                with Path("out.txt").open("ab") as file:
                    file.write(b"".join(m.value + b"\n" for m in batch))
                await p.send_offsets_to_transaction({partition: batch[-1].offset + 1}, "billing")


asyncio.run(main())
