// Searches records, with progress.

import { readEvents } from '../core/events.js'
import { bytes, count, plural } from '../core/format.js'
import { api } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing, redraw } from '../core/render.js'
import { Scope } from '../core/scope.js'
import { button } from '../ui/page.js'
import { emptyState, errorState } from '../ui/states.js'
import { directionOf } from './reader.js'
import { recordTable, statusLine } from './table.js'

const MATCHES_PER_RUN = 200
const NOTHING_SCANNED = { records: 0, bytes: 0 }
const PHASES = {
  running: 'Searching…',
  complete: 'Search complete.',
  'match-limit': 'There may be more matches.',
  'time-limit': 'Paused at the time limit.',
  cancelled: 'Search cancelled.',
  failed: 'Search failed.',
}

/**
 * @param {Scope} scope
 * @param {string} topic
 * @param {import('./tab.js').Selection} selection without "from", the newest matches come first
 */
export function search(scope, topic, selection) {
  /** @type {Api<'Record'>[]} */
  let matches = []
  /** @type {keyof typeof PHASES} */
  let phase = 'running'
  /** @type {Api<'SearchProgress'> | undefined} */
  let progress
  /** @type {Api<'SearchEnd'> | undefined} */
  let end
  /** @type {number[]} */
  let unavailable = []
  /** @type {unknown} */
  let failure
  let running = scope
  /** What the runs before this one have scanned. */
  let earlier = NOTHING_SCANNED

  /** @param {Api<'SearchProgress'> | undefined} current */
  const sum = current => ({ records: earlier.records + (current?.scannedRecords ?? 0), bytes: earlier.bytes + (current?.scannedBytes ?? 0) })

  /** @param {string} [cursor] continues an earlier search */
  async function run(cursor) {
    const { signal } = (running = new Scope(scope))
    if (!cursor) [matches, unavailable] = [[], []]
    earlier = cursor && progress ? sum(progress) : NOTHING_SCANNED
    phase = 'running'
    progress = end = failure = undefined
    redraw()
    try {
      const url = api(path`/topics/${topic}/search`, { ...selection, direction: directionOf(selection), cursor, limit: MATCHES_PER_RUN })
      await readEvents(url, signal, received)
    } catch (error) {
      phase = signal.aborted ? 'cancelled' : 'failed'
      failure = signal.aborted ? undefined : error
      redraw()
    }
  }

  /** @param {import('../core/events.js').ServerEvent} event */
  function received({ name, data }) {
    if (name === 'records') matches = [...matches, ...data.items]
    if (name === 'progress') progress = data
    if (name === 'end') {
      end = data
      progress = data.progress
      unavailable = [...new Set([...unavailable, ...data.unavailablePartitions])]
      phase = data.reason
    }
    redraw()
    return name !== 'end'
  }

  function nextStep() {
    if (phase === 'running') return button('Cancel', () => running.close(), { kind: 'small' })
    const cursor = phase === 'complete' ? undefined : end?.cursor
    return button(cursor ? 'Continue' : 'Search again', () => run(cursor), { kind: 'small' })
  }

  function results() {
    if (matches.length) return recordTable(topic, matches, selection)
    return phase === 'complete' && !unavailable.length ? emptyState('No matches', 'Try another search, an earlier start, or all partitions.') : nothing
  }

  run()
  return () => html`
    ${statusLine(
      html`
        <progress aria-label="Search progress" value=${progress?.fraction ?? 0}></progress>
        <span role="status">${PHASES[phase]}</span>
        <span class="muted">
          ${count(matches.length)} ${matches.length === 1 ? 'match' : 'matches'} in
          ${plural(sum(progress).records, 'record')} (${bytes(sum(progress).bytes)}), ${selection.from ? 'oldest' : 'newest'} first
        </span>`,
      nextStep(),
      unavailable,
    )}
    ${failure ? errorState(failure, false) : nothing}
    ${results()}`
}
