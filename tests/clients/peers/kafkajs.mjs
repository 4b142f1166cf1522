// kafkajs as a peer; peer.py says what is asked of it and how it answers.
import { createRequire } from 'node:module'
import { bootstrap, clientId, readRecord, serve, tell, tellRecord } from './contract.mjs'

const require = createRequire(process.env.NODE_PACKAGES + '/')
const { CompressionTypes, Kafka, logLevel } = require('kafkajs')

const retry = { initialRetryTime: 50, maxRetryTime: 1000, retries: 12 }
const kafka = new Kafka({ clientId, brokers: bootstrap, logLevel: logLevel.NOTHING, retry })
let consumer
let positions = new Map()

async function withAdmin(use) {
  const admin = kafka.admin()
  await admin.connect()
  try {
    return await use(admin)
  } finally {
    await admin.disconnect()
  }
}

async function send(topic, how, ...records) {
  const [codec, ...more] = how.split('+')
  const idempotent = more.includes('idempotent')
  const producer = kafka.producer({ idempotent, maxInFlightRequests: 1, retry })
  await producer.connect()
  const messages = records.map(readRecord).map(one => ({ ...one, headers: headersOf(one) }))
  // One partition at a time: where a leader moves to a broker that has answered this send()
  // already, kafkajs loses its records and reports success (github.com/tulios/kafkajs/issues/1303).
  const partitions = [...new Set(messages.map(one => one.partition))]
  const together = partitions.map(number => messages.filter(one => one.partition === number))
  const sent = []
  for (const some of more.includes('singly') ? messages.map(one => [one]) : together) {
    const compression = codec === 'gzip' ? CompressionTypes.GZIP : CompressionTypes.None
    const answers = await producer.send({ topic, compression, messages: some })
    for (const one of some) {
      const answer = answers.find(({ partition }) => partition === one.partition)
      sent.push(Number(answer?.baseOffset ?? -1))
    }
  }
  await producer.disconnect()
  return { sent }
}

async function transact(topic, end, record) {
  const producer = kafka.producer({ transactionalId: clientId, maxInFlightRequests: 1, retry })
  await producer.connect()
  const transaction = await producer.transaction()
  const one = readRecord(record)
  await transaction.send({ topic, messages: [{ ...one, headers: headersOf(one) }] })
  if (end !== 'never') await transaction[end]()
  await producer.disconnect()
}

const headersOf = record => Object.fromEntries(record.headers)

async function join(group, topic) {
  consumer = kafka.consumer({
    groupId: group, sessionTimeout: 6000, rebalanceTimeout: 6000, heartbeatInterval: 300,
    metadataMaxAge: 1000, maxWaitTimeInMs: 100, retry
  })
  consumer.on(consumer.events.REBALANCING, () => tell({ assigned: [] }))
  consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
    positions = new Map()
    tell({ assigned: payload.memberAssignment[topic] ?? [] })
  })
  await consumer.connect()
  await consumer.subscribe({ topic, fromBeginning: true })
  await consumer.run({
    autoCommit: false,
    eachMessage: async ({ partition, message }) => {
      tellRecord({ ...message, partition, headers: Object.entries(message.headers) })
      positions.set(partition, { topic, partition, offset: String(Number(message.offset) + 1) })
    }
  })
}

const { version } = require('kafkajs/package.json')

await serve(
  { library: `kafkajs ${version}`, lacks: ['null-header'], codecs: ['none', 'gzip'], transacts: true },
  {
    create: (topic, partitions) => withAdmin(async admin => {
      const topics = [{ topic, numPartitions: Number(partitions), replicationFactor: 3 }]
      await admin.createTopics({ topics })
    }),
    delete: topic => withAdmin(admin => admin.deleteTopics({ topics: [topic] })),
    topics: () => withAdmin(async admin => ({ topics: await admin.listTopics() })),
    offset: (topic, partition, time) => withAdmin(async admin => {
      const all = await admin.fetchTopicOffsetsByTimestamp(topic, Number(time))
      return { offset: Number(all.find(one => one.partition === Number(partition)).offset) }
    }),
    send,
    transact,
    join,
    commit: () => consumer.commitOffsets([...positions.values()]),
    leave: () => consumer.disconnect()
  }
)
