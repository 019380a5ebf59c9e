// Produces records so that a repeated request writes none twice.

import { api, Problem, send } from '../core/http.js'
import { path } from '../core/location.js'

/**
 * Returns a function that sends one produce request at a time. After a failure without a clear outcome, it takes the same body for a repeat.
 * @param {string} topic
 * @returns {(body: object) => Promise<Api<'ProduceResults'>>}
 */
export function idempotentWriter(topic) {
  /** @type {string | undefined} */
  let producer
  let sequence = -1
  /** @type {string | undefined} */
  let inDoubt
  return async body => {
    producer ??= /** @type {Api<'CreatedProducer'>} */ (await send('POST', api(path`/topics/${topic}/producers`), {})).producer
    const text = JSON.stringify(body)
    if (text !== inDoubt) sequence++
    inDoubt = text
    try {
      /** @type {Api<'ProduceResults'>} */
      const results = await send('POST', api(path`/topics/${topic}/records`), { ...body, producer, sequence })
      if (!results.items.some(item => item.error)) inDoubt = undefined
      return results
    } catch (error) {
      if (error instanceof Problem && error.isTemporary) throw new Error(`${error.message} If you try again here, nothing is written twice.`)
      throw error
    }
  }
}

/** @param {Api<'ProduceResults'>} results of one record */
export const producedAt = ({ items: [{ partition, offset }] }) => `Produced to partition ${partition}${offset ? ` at offset ${offset}` : ''}.`
