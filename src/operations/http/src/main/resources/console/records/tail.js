// Follows a topic. It shows only the newest records, and skips ahead if they arrive faster than a browser should read them.

import { readEvents } from '../core/events.js'
import { plural } from '../core/format.js'
import { api, Problem } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing, redraw } from '../core/render.js'
import { Scope } from '../core/scope.js'
import { button } from '../ui/page.js'
import { emptyState, errorState } from '../ui/states.js'
import { isSearch, selectedRecords } from './reader.js'
import { recordTable, statusLine } from './table.js'

const MAX_ROWS = 100
const MAX_RECORDS_PER_SECOND = 2000
const REDRAW_MS = 250
const RECONNECT_MS = 1000
const PHASES = {
  connecting: html`<span class="warning live">Connecting…</span>`,
  live: html`<span class="good live">Live</span>`,
  paused: html`<span class="muted live">Paused</span>`,
  failed: html`<span class="bad live">Stopped</span>`,
}

/**
 * @param {Scope} scope
 * @param {string} topic
 * @param {import('./tab.js').Selection} selection
 */
export function tail(scope, topic, selection) {
  /** @type {Api<'Record'>[]} newest first */
  let records = []
  /** @type {keyof typeof PHASES} */
  let phase = 'connecting'
  /** @type {string | undefined} */
  let cursor
  /** @type {number[]} */
  let unavailablePartitions = []
  /** @type {unknown} */
  let failure
  /** @type {Scope | undefined} */
  let connection
  const isFiltered = isSearch(selection)
  let total = 0
  let hasSkipped = false
  /** Whether the rows lack the records that the tail has skipped last. */
  let hasGap = false
  let second = { start: 0, records: 0 }
  let redrawTimer = 0

  /** @param {boolean} isWanted */
  function follow(isWanted) {
    connection?.close()
    phase = isWanted ? 'connecting' : 'paused'
    failure = undefined
    if (isWanted && !document.hidden) read((connection = new Scope(scope)).signal)
    redraw()
  }

  /** @param {AbortSignal} signal */
  async function read(signal) {
    while (!signal.aborted && !failure) {
      try {
        await readEvents(api(path`/topics/${topic}/tail`, { ...selection, from: 'latest', until: null, cursor }), signal, event => received(event, signal))
        hasSkipped = hasGap = true
        cursor = undefined
      } catch (error) {
        if (signal.aborted) return
        failure = error instanceof Problem && error.isTemporary ? undefined : error
        phase = failure ? 'failed' : 'connecting'
      }
      redraw()
      await new Promise(resume => setTimeout(resume, RECONNECT_MS))
    }
  }

  /**
   * @param {import('../core/events.js').ServerEvent} event
   * @param {AbortSignal} signal
   * @returns {boolean} false if the tail must skip ahead
   */
  function received({ name, id, data }, signal) {
    phase = 'live'
    cursor = id ?? cursor
    if (performance.now() - second.start > 1000) second = { start: performance.now(), records: 0 }
    if (name === 'position') unavailablePartitions = data.unavailablePartitions
    if (name === 'position' && hasGap) fillGap(signal)
    if (name === 'records') add(data.items)
    redrawTimer ||= setTimeout(() => {
      redrawTimer = 0
      redraw()
    }, REDRAW_MS)
    return second.records <= MAX_RECORDS_PER_SECOND
  }

  /** @param {Api<'Record'>[]} items */
  function add(items) {
    total += items.length
    second.records += items.length
    records = newest([...records, ...items])
  }

  /**
   * Reads the end of what the tail has skipped. The new stream has begun, so nothing falls between the two.
   * @param {AbortSignal} signal
   */
  async function fillGap(signal) {
    const found = []
    try {
      for await (const record of selectedRecords(topic, { ...selection, from: undefined, until: undefined }, signal, MAX_ROWS)) {
        if (found.push(record) === MAX_ROWS) break
      }
      hasGap = false
    } catch (error) {
      // The status keeps saying that records are skipped, and does not call the rows the newest.
      console.debug('Cannot read the skipped records', error)
    }
    records = newest([...records, ...found])
    redraw()
  }

  const isFollowing = () => phase === 'live' || phase === 'connecting'
  document.addEventListener('visibilitychange', () => isFollowing() && follow(true), { signal: scope.signal })
  follow(true)

  return () => html`
    ${statusLine(
      html`
        <strong role="status">${PHASES[phase]}</strong>
        <span class="muted">
          ${plural(total, isFiltered ? 'matching record' : 'record')} received${total > MAX_ROWS && !hasGap ? `, newest ${MAX_ROWS} shown` : ''}.
          ${hasSkipped ? 'The topic is fast, so the tail has skipped records.' : nothing}
        </span>`,
      button(isFollowing() ? 'Pause' : 'Resume', () => follow(!isFollowing()), { kind: 'small' }),
      unavailablePartitions,
    )}
    ${failure ? errorState(failure, false) : nothing}
    ${records.length ? recordTable(topic, records, selection) : failure ? nothing : emptyState('Waiting for records', `New records ${isFiltered ? 'that match ' : ''}appear here as they arrive.`)}`
}

/**
 * Merges the partitions by timestamp, newest first, like a page of the API. A backlog arrives one partition after the other.
 * @param {Api<'Record'>[]} records may have some twice
 */
function newest(records) {
  const distinct = new Map(records.map(record => [`${record.partition}:${record.offset}`, record]))
  /** @type {Map<number, number>} the lowest timestamp so far, so that a partition keeps its order */
  const ranks = new Map()
  return [...distinct.values()]
    .sort((a, b) => Number(b.offset) - Number(a.offset))
    .map(record => {
      const rank = Math.min(ranks.get(record.partition) ?? Infinity, Number(record.timestamp))
      ranks.set(record.partition, rank)
      return { record, rank }
    })
    .sort((a, b) => b.rank - a.rank)
    .slice(0, MAX_ROWS)
    .map(({ record }) => record)
}
