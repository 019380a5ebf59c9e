// The dialog that previews and resets a group's offsets.

import { count, plural } from '../core/format.js'
import { api, send } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { openDialog } from '../ui/dialog.js'
import { input, select } from '../ui/fields.js'
import { notice } from '../ui/page.js'
import { table } from '../ui/table.js'

const MAX_LISTED = 200
const MAX_PER_REQUEST = 1000
const TARGETS = { earliest: 'Earliest offset', latest: 'Latest offset', time: 'A time', offset: 'An offset', shift: 'Shift by' }

/**
 * @param {string} id
 * @param {import('./group.js').GroupResource} group
 * @param {{ topic: string, partition: number }} [initial] the partition that is selected at first
 */
export function resetOffsets(id, group, initial) {
  /** @type {Api<'OffsetChange'>[] | undefined} */
  let changes
  let edits = 0

  /** @type {(body: object) => Promise<Api<'OffsetChanges'>>} */
  const request = body => send('POST', api(path`/groups/${id}/reset-offsets`), body)

  /** @type {import('../ui/dialog.js').Action} */
  const preview = {
    label: 'Preview',
    async run(fields) {
      const editsBefore = edits
      const { items } = await request({ ...requestBody(fields), dryRun: true })
      if (edits === editsBefore) changes = items
      return undefined
    },
  }

  /** @type {import('../ui/dialog.js').Action} */
  const apply = {
    label: 'Reset offsets',
    danger: true,
    async run() {
      const offsets = (changes ?? []).map(({ topic, partition, newOffset }) => ({ topic, partition, offset: newOffset }))
      const applied = []
      for (let start = 0; start < offsets.length; start += MAX_PER_REQUEST) {
        applied.push(...(await request({ offsets: offsets.slice(start, start + MAX_PER_REQUEST) })).items)
      }
      return `Reset ${plural(applied.length, 'offset')} of group ${id}. It reads ${count(moved(applied, -1))} again, and skips ${count(moved(applied, 1))}.`
    },
  }

  openDialog({
    title: `Reset offsets of ${id}`,
    wide: true,
    action: () => (changes ? apply : preview),
    edited() {
      edits++
      changes = undefined
    },
    body: ({ target }) => html`
      <div class="fields">
        ${input('Topic', 'topic', { value: initial?.topic, placeholder: 'All topics', suggestions: group.value?.topics ?? [] })}
        ${input('Partitions', 'partitions', { value: initial?.partition.toString(), placeholder: 'All, or 0,3', pattern: ' *\\d+( *, *\\d+)* *' })}
        ${select('Reset to', 'target', TARGETS)}
        ${target === 'time' ? input('Local time', 'time', { type: 'datetime-local', required: true }) : nothing}
        ${target === 'offset' ? input('Offset', 'offset', { pattern: '\\d+', required: true }) : nothing}
        ${target === 'shift' ? input('Records', 'shift', { type: 'number', required: true, placeholder: '-100' }) : nothing}
      </div>
      ${group.value?.members ? notice('warning', `The group has ${plural(group.value.members, 'member')}. Stop its consumers before the reset.`) : nothing}
      ${changes ? changeTable(changes) : html`<p class="muted">The preview shows the new offsets, and changes nothing.</p>`}`,
  })
}

/** @param {import('../ui/fields.js').Fields} fields */
function requestBody({ topic, partitions, target, time, offset, shift }) {
  if (partitions && !topic) throw new Error('Enter the topic of these partitions.')
  return {
    ...(topic && { topic }),
    ...(partitions && { partitions: partitions.split(',').map(Number) }),
    ...(target === 'shift' ? { shiftBy: Number(shift) } : { to: target === 'time' ? new Date(time).toISOString() : offset ?? target }),
  }
}

/**
 * @param {Api<'OffsetChange'>[]} changes
 * @param {1 | -1} sign 1 for the skipped records, and -1 for those that are read again
 */
const moved = (changes, sign) => changes.reduce((total, change) => total + Math.max(0, sign * change.skipped), 0)

/** @param {Api<'OffsetChange'>} change */
function effect({ skipped, oldOffset, newOffset }) {
  if (skipped === 0) return html`<span class="muted">${oldOffset === newOffset ? 'Unchanged' : 'New offset'}</span>`
  return skipped < 0 ? `Reads ${count(-skipped)} again` : html`<span class="warning">Skips ${count(skipped)}</span>`
}

/** @param {Api<'OffsetChange'>[]} changes */
function changeTable(changes) {
  return html`
    <p role="status">
      The group reads <strong>${plural(moved(changes, -1), 'record')}</strong> again and skips <strong>${plural(moved(changes, 1), 'record')}</strong>,
      in ${plural(changes.length, 'partition')}. ${changes.length > MAX_LISTED ? `The table has the first ${MAX_LISTED}.` : nothing}
    </p>
    <div class="card">${table({
      label: 'Preview',
      rows: changes.slice(0, MAX_LISTED),
      key: change => change,
      columns: [
        ['Topic', change => change.topic, 'name'],
        ['Partition', change => change.partition, 'number'],
        ['Current offset', change => change.oldOffset ?? '–', 'number'],
        ['New offset', change => change.newOffset, 'number'],
        ['Effect', effect, 'nowrap'],
      ],
    })}</div>`
}
