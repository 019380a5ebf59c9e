// Reads all records of a selection.

import { readEvents } from '../core/events.js'
import { api, get } from '../core/http.js'
import { path } from '../core/location.js'
import { ranges } from '../topics/links.js'

const PAGE_SIZE = 1000

/** @param {import('./tab.js').Selection} selection */
export const directionOf = selection => (selection.from ? 'forward' : 'backward')

/** @param {import('./tab.js').Selection} selection */
export const isSearch = selection => Boolean(selection.q || selection.where)

/** @param {import('./tab.js').Selection} selection */
export const isWholeTopic = selection => !isSearch(selection) && !selection.partitions && !selection.until && (selection.from ?? 'earliest') === 'earliest'

/**
 * @param {string} topic
 * @param {import('./tab.js').Selection} selection
 * @param {AbortSignal} signal
 * @param {number} [pageSize]
 */
export async function* selectedRecords(topic, selection, signal, pageSize = PAGE_SIZE) {
  /** @type {Api<'RecordPage'> | undefined} */
  let page
  do {
    /** @type {import('../core/location.js').Parameters} */
    const parameters = { ...selection, direction: directionOf(selection), limit: pageSize, cursor: page?.cursor }
    const url = api(isSearch(selection) ? path`/topics/${topic}/search` : path`/topics/${topic}/records`, parameters)
    page = /** @type {Api<'RecordPage'>} */ (await (isSearch(selection) ? matches : get)(url, signal))
    if (page.unavailablePartitions.length) {
      throw new Error(`No leader responds for these partitions: ${ranges(page.unavailablePartitions)}. Try again, or select other partitions.`)
    }
    yield* page.items
  } while (page.more)
}

/**
 * Runs one search to its end, and returns its matches as a page.
 * @param {string} url
 * @param {AbortSignal} signal
 */
async function matches(url, signal) {
  /** @type {Api<'RecordPage'>} */
  const page = { items: [], cursor: '', more: false, unavailablePartitions: [] }
  await readEvents(url, signal, ({ name, data }) => {
    if (name === 'records') page.items.push(...data.items)
    if (name === 'end') Object.assign(page, { cursor: data.cursor, more: data.reason !== 'complete', unavailablePartitions: data.unavailablePartitions })
    return name !== 'end'
  })
  return page
}
