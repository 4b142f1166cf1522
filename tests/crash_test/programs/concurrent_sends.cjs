// Correct, with KafkaJS. It sends the results of a batch concurrently, and awaits them all.
const { Kafka, logLevel } = require('kafkajs')

const brokers = process.env.KAFKA_BOOTSTRAP_SERVERS.split(',')
const kafka = new Kafka({ brokers, logLevel: logLevel.ERROR })
const consumer = kafka.consumer({ groupId: 'billing', maxWaitTimeInMs: 500 })
const producer = kafka.producer({ idempotent: true })

async function main() {
  await producer.connect()
  await consumer.connect()
  await consumer.subscribe({ topic: 'orders', fromBeginning: true })
  const send = ({ value }) => producer.send({ topic: 'invoices', messages: [{ value }] })
  await consumer.run({ eachBatch: ({ batch }) => Promise.all(batch.messages.map(send)) })
}

main()
