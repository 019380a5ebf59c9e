// Produces and consumes one record on a secured listener, with kafkajs.
//
// Usage: secured.js TOPIC NAME=VALUE..., with librdkafka's settings. For OAUTHBEARER, sasl.password is the token.
// Ends with the line 'passed', or with an error.
'use strict'

const assert = require('node:assert/strict')
const { readFileSync } = require('node:fs')
const { Kafka, Partitioners, logLevel } = require('kafkajs')

const TIMEOUT_MS = 25_000
const [topic, ...pairs] = process.argv.slice(2)
const settings = Object.fromEntries(pairs.map(pair => pair.match(/^([^=]+)=(.*)$/).slice(1)))
const file = name => settings[name] && readFileSync(settings[name])

const kafka = new Kafka({
  brokers: [settings['bootstrap.servers']],
  logLevel: logLevel.ERROR,
  connectionTimeout: TIMEOUT_MS,
  authenticationTimeout: TIMEOUT_MS,
  ssl: settings['security.protocol'].endsWith('SSL') && {
    ca: file('ssl.ca.location'),
    cert: file('ssl.certificate.location'),
    key: file('ssl.key.location'),
  },
  sasl: settings['sasl.mechanism'] && {
    mechanism: settings['sasl.mechanism'].toLowerCase(),
    username: settings['sasl.username'],
    password: settings['sasl.password'],
    oauthBearerProvider: async () => ({ value: settings['sasl.password'] }),
  },
})

async function main() {
  const producer = kafka.producer({ createPartitioner: Partitioners.DefaultPartitioner })
  await producer.connect()
  await producer.send({ topic, messages: [{ value: 'one' }] })
  await producer.disconnect()

  const consumer = kafka.consumer({ groupId: topic, maxWaitTimeInMs: 100 })
  await consumer.connect()
  await consumer.subscribe({ topics: [topic], fromBeginning: true })
  const value = await new Promise((resolve, reject) => {
    consumer.on(consumer.events.CRASH, event => reject(event.payload.error))
    consumer.run({ eachMessage: async ({ message }) => resolve(message.value.toString()) }).catch(reject)
  })
  await consumer.disconnect()
  assert.equal(value, 'one')
  console.log('passed')
}

main()
