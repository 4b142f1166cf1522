// @platformatic/kafka as a peer; peer.py says what is asked of it and how it answers.
import { readFileSync } from 'node:fs'
import { bootstrap, clientId, readRecord, serve, tell, tellRecord } from './contract.mjs'

const folder = `${process.env.NODE_PACKAGES}/node_modules/@platformatic/kafka`
const { version } = JSON.parse(readFileSync(`${folder}/package.json`))
const { Admin, Consumer, Producer } = await import(`${folder}/dist/index.js`)

const patience = { retries: 5, retryDelay: 100, timeout: 5000 }
const common = { clientId, bootstrapBrokers: bootstrap, ...patience }
const admin = new Admin(common)
let consumer
let positions = new Map()

async function send(topic, how, ...records) {
  const [codec, ...more] = how.split('+')
  const idempotent = more.includes('idempotent')
  const producer = new Producer({ ...common, compression: codec, idempotent })
  const messages = records.map(readRecord).map(one => ({
    topic,
    partition: one.partition,
    timestamp: BigInt(one.timestamp),
    key: one.key ?? undefined,
    value: one.value ?? undefined,
    headers: new Map(one.headers.map(([name, value]) => [Buffer.from(name), value]))
  }))
  const sent = []
  for (const some of more.includes('singly') ? messages.map(one => [one]) : [messages]) {
    // send() ignores the producer's own acks, and defaults to 1.
    const { offsets } = await producer.send({ messages: some, acks: -1 })
    for (const one of some)
      sent.push(Number(offsets.find(answer => answer.partition === one.partition)?.offset ?? -1))
  }
  await producer.close()
  return { sent }
}

async function join(group, topic) {
  consumer = new Consumer({
    ...common, groupId: group, sessionTimeout: 6000, rebalanceTimeout: 6000, heartbeatInterval: 300,
    metadataMaxAge: 1000, maxWaitTime: 100, autocommit: false
  })
  consumer.on('error', () => {}) // its stream tells it, too
  consumer.on('consumer:group:rebalance', () => tell({ assigned: [] }))
  consumer.on('consumer:group:join', ({ assignments }) => {
    positions = new Map()
    tell({ assigned: assignments?.find(one => one.topic === topic)?.partitions ?? [] })
  })
  // A leader that moves ends its stream with an error, and it never looks for its coordinator a
  // second time: an application begins anew, with another consumer.
  const again = async error => {
    process.stderr.write(`platformatic peer: ${error.message}\n`)
    consumer.close(true).catch(() => {})
    await join(group, topic).catch(again)
  }
  const stream = await consumer.consume({ topics: [topic], mode: 'committed', fallbackMode: 'earliest' })
  stream.once('error', again)
  stream.on('data', message => {
    tellRecord({ ...message, headers: [...message.headers] })
    positions.set(message.partition, {
      topic, partition: message.partition, offset: message.offset + 1n, leaderEpoch: -1
    })
  })
}

await serve(
  {
    library: `@platformatic/kafka ${version}`,
    lacks: [],
    codecs: ['none', 'gzip', 'snappy', 'lz4', ...(process.versions.node >= '22.15' ? ['zstd'] : [])]
  },
  {
    create: async (topic, partitions) => {
      await admin.createTopics({ topics: [topic], partitions: Number(partitions), replicas: 3 })
    },
    delete: topic => admin.deleteTopics({ topics: [topic] }),
    topics: async () => ({ topics: await admin.listTopics() }),
    offset: async (topic, partition, time) => {
      admin.clearMetadata() // else it goes on asking the leader that it remembers
      const asked = { partitionIndex: Number(partition), timestamp: BigInt(time) }
      const [found] = await admin.listOffsets({ topics: [{ name: topic, partitions: [asked] }] })
      return { offset: Number(found.partitions[0].offset) }
    },
    send,
    join,
    commit: () => consumer.commit({ offsets: [...positions.values()] }),
    leave: () => consumer.close(true)
  }
)
