// Dialogs that return dead letters to the consumers that have failed.

import { count, plural } from '../core/format.js'
import { api, Problem, send } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing, redraw } from '../core/render.js'
import { closeDialogs, openDialog } from '../ui/dialog.js'
import { checkbox } from '../ui/fields.js'
import { notice } from '../ui/page.js'
import { table } from '../ui/table.js'

const MAX_LISTED = 100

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

/**
 * @param {string} topic
 * @param {Api<'Record'>[]} [listed] the dead letters of a page or a search. Default is all
 */
export function redriveMany(topic, listed) {
  const letters = listed?.map(({ partition, offset }) => ({ partition, offset }))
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
    label: letters ? 'Redrive listed' : 'Redrive all',
    async run(fields, scope) {
      /** @type {Api<'RedriveResult'> | undefined} */
      let result
      phase = 'running'
      // Each run meets the unsent letters again.
      skipped = 0
      skippedRecords = []
      try {
        while (!result?.complete && !scope.signal.aborted) {
          const selection = letters ? { letters } : { all: true, until: result?.until ?? undefined }
          result = await redrive(topic, { ...selection, everyGroup: Boolean(fields.everyGroup) })
          addCounts(result)
        }
      } catch (error) {
        if (error instanceof Problem) addCounts(error.body)
        throw error
      } finally {
        phase = result?.complete ? 'done' : 'ready'
      }
      return scope.signal.aborted ? `Stopped the redrive after ${plural(redriven, 'dead letter')}.` : undefined
    },
  }

  const progress = () => `Sent ${plural(redriven, 'dead letter')}${skipped ? `, and skipped ${count(skipped)}` : ''}.`

  openDialog({
    title: `Redrive ${letters ? plural(letters.length, 'listed dead letter') : 'all dead letters'} of ${topic}?`,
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
