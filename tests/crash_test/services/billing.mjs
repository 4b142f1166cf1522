// A billing service with kafkajs. See ../services.py for its modes.
import { randomUUID } from 'node:crypto'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { setTimeout as sleep } from 'node:timers/promises'

const { Kafka, logLevel, Partitioners } = createRequire(import.meta.url)('kafkajs')

const mode = process.argv[2]
const isTransactional = mode === 'transactional' || mode === 'offsets-outside'
const kafka = new Kafka({
  clientId: 'billing',
  brokers: process.env.KAFKA_BOOTSTRAP_SERVERS.split(','),
  logLevel: logLevel.ERROR,
})
const transactional = {
  transactionalId: `billing-${process.env.BROKERSCOPE_INSTANCE}`,
  idempotent: true,
  maxInFlightRequests: 1,
}
const producer = kafka.producer({
  createPartitioner: Partitioners.DefaultPartitioner,
  ...(isTransactional ? transactional : {}),
})
const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 200 })
let isStopping = false
let work = Promise.resolve()

function fail(error) {
  console.error(error.message)
  process.exit(1)
}

async function charge(order) {
  await sleep(mode === 'thread-pool' ? 25 : 5)
  writeFileSync(`charges/${order}${mode === 'not-idempotent' ? `.${randomUUID()}` : ''}`, '')
}

async function handle({ topic, partition, messages }) {
  const offset = String(Number(messages.at(-1).offset) + 1)
  const commit = () => consumer.commitOffsets([{ topic, partition, offset }])
  if (mode === 'commits-first') await commit()
  for (const { value } of messages) await charge(value)
  const invoices = { topic: 'invoices', messages: messages.map(({ value }) => ({ value })) }
  if (isTransactional) {
    const transaction = await producer.transaction()
    await transaction.send(invoices)
    const topics = [{ topic, partitions: [{ partition, offset }] }]
    if (mode === 'transactional') await transaction.sendOffsets({ consumerGroupId: 'billing', topics })
    await transaction.commit()
  } else {
    const sent = producer.send(invoices)
    if (mode === 'ignores-send-errors') await sent.catch(() => {})
    else if (!(mode === 'no-flush' && isStopping)) await sent
  }
  if (!['commits-first', 'transactional', 'thread-pool'].includes(mode)) await commit()
}

process.on('SIGTERM', async () => {
  isStopping = true
  await work
  await consumer.disconnect()
  process.exit(0)
})
consumer.on(consumer.events.CRASH, ({ payload }) => fail(payload.error))

mkdirSync('charges', { recursive: true })
await producer.connect()
await consumer.connect()
await consumer.subscribe({ topic: 'orders', fromBeginning: true })
await consumer.run({
  autoCommit: mode === 'thread-pool',
  eachBatch: async ({ batch }) => {
    work = work.then(() => handle(batch)).catch(fail)
    if (mode !== 'thread-pool') await work
  },
})
