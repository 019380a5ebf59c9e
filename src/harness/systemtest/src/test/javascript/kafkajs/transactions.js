// Aborts, commits with offsets and fences, with kafkajs.
//
// Usage: transactions.js BOOTSTRAP SCENARIO TOPIC, where the topic has at least 2 partitions.
// Ends with the line 'passed SCENARIO', or with an error.
'use strict'

const assert = require('node:assert/strict')
const { Kafka, Partitioners, logLevel } = require('kafkajs')

const [bootstrap, scenario, topic] = process.argv.slice(2)
const kafka = new Kafka({ brokers: [bootstrap], logLevel: logLevel.NOTHING, connectionTimeout: 25_000 })
const consumerGroupId = `${topic}-offsets`

async function start() {
  const producer = kafka.producer({ transactionalId: topic, createPartitioner: Partitioners.DefaultPartitioner })
  await producer.connect()
  return producer
}

async function write(producer, value, offset) {
  const transaction = await producer.transaction()
  await transaction.send({ topic, messages: [0, 1].map(partition => ({ partition, value })) })
  await transaction.sendOffsets({ consumerGroupId, topics: [{ topic, partitions: [{ partition: 0, offset }] }] })
  return transaction
}

async function committedOffset(admin) {
  const [{ partitions }] = await admin.fetchOffsets({ groupId: consumerGroupId, topics: [topic] })
  return partitions.find(({ partition }) => partition === 0).offset
}

async function read(count) {
  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 })
  await consumer.connect()
  await consumer.subscribe({ topics: [topic], fromBeginning: true })
  const found = []
  await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, event => reject(event.payload.error))
    const eachMessage = async ({ partition, message }) => {
      if (found.push(`${partition} ${message.value}`) === count) resolve()
    }
    consumer.run({ eachMessage }).catch(reject)
  })
  await consumer.disconnect()
  return found.sort()
}

async function main() {
  const [first, second, admin] = [await start(), await start(), kafka.admin()]
  await admin.connect()
  await (await write(first, 'aborted', '1')).abort()
  const fenced = await write(first, 'fenced', '2')
  const last = await write(second, 'committed', '3')
  await assert.rejects(fenced.commit(), { type: 'INVALID_PRODUCER_EPOCH' })
  assert.equal(await committedOffset(admin), '-1')
  await last.commit()
  assert.deepEqual(await read(2), ['0 committed', '1 committed'])
  assert.equal(await committedOffset(admin), '3')
  await Promise.all([first, second, admin].map(client => client.disconnect()))
  console.log(`passed ${scenario}`)
}

main()
