// Dialogs that return dead letters to the consumers that have failed.

import { count, plural } from '../core/format.js'
import { api, Problem, send } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing, redraw } from '../core/render.js'
import { closeDialogs, openDialog } from '../ui/dialog.js'
import { checkbox } from '../ui/fields.js'
import { notice } from '../ui/page.js'
import { loaded } from '../ui/states.js'
import { table } from '../ui/table.js'
import { selectedRecords } from './reader.js'

const MAX_LISTED = 100
const MAX_PER_REQUEST = 1000
const MAX_SELECTED = 100_000

/**
 * @param {string} topic
 * @param {object} selection
 * @returns {Promise<Api<'RedriveResult'>>}
 */
const redrive = (topic, selection) => send('POST', api(path`/topics/${topic}/redrive`), selection)

const everyGroupChoice = () => checkbox('Copy to the source topic instead, where every consumer receives it', 'everyGroup', false)

/**
 * @param {string} topic
 * @param {Api<'Record'>} record
 */
export function redriveOne(topic, { partition, offset, deadLetter }) {
  openDialog({
    title: 'Redrive this dead letter?',
    body: () => html`
      <p>
        This returns offset ${offset} of partition ${partition} to the consumer of <strong>${deadLetter?.topic}</strong>
        that has failed. The dead letter stays in ${topic}.
      </p>
      ${everyGroupChoice()}`,
    action: {
      label: 'Redrive',
      async run(fields) {
        const { skippedRecords, targets } = await redrive(topic, { partition, offset, everyGroup: Boolean(fields.everyGroup) })
        if (skippedRecords.length) throw new Error(skippedRecords[0].reason)
        closeDialogs()
        return targets.length ? `Sent the record to ${targets[0]}.` : 'An earlier redrive has sent this dead letter.'
      },
    },
  })
}

/** @typedef {{ partition: number, offset: string }} Letter */

/** @param {string} topic */
export const redriveAll = topic => redriveMany(topic, `Redrive all dead letters of ${topic}?`, 'Redrive all')

/**
 * @param {string} topic
 * @param {Api<'Record'>[]} records
 */
export function redriveListed(topic, records) {
  const letters = records.filter(record => record.deadLetter).map(({ partition, offset }) => ({ partition, offset }))
  redriveMany(topic, `Redrive ${plural(letters.length, 'listed dead letter')} of ${topic}?`, 'Redrive listed', letters)
}

/**
 * Finds the letters first, so that the user confirms their number.
 * @param {string} topic
 * @param {import('./tab.js').Selection} selection
 */
export function redriveSelected(topic, selection) {
  /** @type {(url: string, signal: AbortSignal) => Promise<void>} */
  const find = async (_, signal) => {
    const letters = []
    for await (const { partition, offset, deadLetter } of selectedRecords(topic, { ...selection, from: selection.from ?? 'earliest' }, signal)) {
      if (deadLetter && letters.push({ partition, offset }) > MAX_SELECTED) {
        throw new Error(`More than ${count(MAX_SELECTED)} dead letters match. Narrow the search, or clear it to redrive all.`)
      }
    }
    if (signal.aborted) return
    closeDialogs()
    redriveMany(topic, `Redrive ${plural(letters.length, 'matching dead letter')} of ${topic}?`, 'Redrive matches', letters)
  }
  openDialog(scope => {
    const search = scope.resource(() => '', { pollMs: 0, load: find })
    return { title: 'Finding the dead letters that match', body: () => loaded(search, () => nothing) }
  })
}

/**
 * @param {string} topic
 * @param {string} title
 * @param {string} label
 * @param {Letter[]} [selected] default is all
 */
function redriveMany(topic, title, label, selected) {
  const letters = selected?.sort((a, b) => a.partition - b.partition || Number(a.offset) - Number(b.offset))
  let phase = 'ready'
  let redriven = 0
  let skipped = 0
  /** @type {Api<'SkippedRecord'>[]} */
  let skippedRecords = []

  /** @param {Pick<Api<'Problem'>, 'redriven' | 'skipped' | 'skippedRecords'>} call */
  function addCounts(call) {
    redriven += call.redriven ?? 0
    skipped += call.skipped ?? 0
    skippedRecords = [...skippedRecords, ...(call.skippedRecords ?? [])].slice(0, MAX_LISTED)
    redraw()
  }

  /** @type {import('../ui/dialog.js').Action} */
  const action = {
    label,
    async run(fields, scope) {
      /** @type {string | undefined} */
      let until
      let start = 0
      let isComplete = letters?.length === 0
      phase = 'running'
      // Each run meets the unsent letters again.
      skipped = 0
      skippedRecords = []
      try {
        while (!isComplete && !scope.signal.aborted) {
          const selection = letters ? { letters: letters.slice(start, start + MAX_PER_REQUEST) } : { all: true, until }
          const result = await redrive(topic, { ...selection, everyGroup: Boolean(fields.everyGroup) })
          addCounts(result)
          until = result.until ?? undefined
          if (result.complete) start += MAX_PER_REQUEST
          isComplete = result.complete && start >= (letters?.length ?? 0)
        }
      } catch (error) {
        if (error instanceof Problem) addCounts(error.body)
        throw error
      } finally {
        phase = isComplete ? 'done' : 'ready'
      }
      return scope.signal.aborted ? `Stopped the redrive after ${plural(redriven, 'dead letter')}.` : undefined
    },
  }

  const sentEarlier = () => (phase === 'done' && letters ? letters.length - redriven - skipped : 0)
  const progress = () => `Sent ${plural(redriven, 'dead letter')}${skipped ? `, and skipped ${count(skipped)}` : ''}.${sentEarlier() > 0 ? ` An earlier redrive has sent ${count(sentEarlier())}.` : ''}`

  openDialog({
    title,
    action: () => (phase === 'done' && !skipped ? undefined : action),
    body: () => html`
      <p>This returns each dead letter to the consumer that has failed, unless an earlier redrive has sent it. The dead letters stay in ${topic}.</p>
      ${everyGroupChoice()}
      <div role="status">
        ${phase === 'running' ? html`<div class="row"><progress aria-label="Redrive"></progress>${progress()}</div>` : nothing}
        ${phase === 'done' || (phase === 'ready' && redriven) ? notice(skipped ? 'warning' : 'good', progress()) : nothing}
      </div>
      ${skippedRecords.length ? html`
        <div class="card">${table({
          label: 'Skipped records',
          rows: skippedRecords,
          key: record => record,
          columns: [
            ['Partition', record => record.partition, 'number'],
            ['Offset', record => record.offset, 'number'],
            ['Reason', record => record.reason, 'name'],
          ],
        })}</div>` : nothing}`,
  })
}
