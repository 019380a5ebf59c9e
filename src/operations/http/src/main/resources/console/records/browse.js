// Reads records page by page.

import { plural } from '../core/format.js'
import { api } from '../core/http.js'
import { changeQuery, currentQuery, path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { button, notice } from '../ui/page.js'
import { emptyState, loaded } from '../ui/states.js'
import { directionOf, isWholeTopic } from './reader.js'
import { recordTable, statusLine } from './table.js'

const PAGE_SIZE = 50

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} topic
 * @param {import('./tab.js').Selection} selection without "from", the newest records come first
 */
export function browse(scope, topic, selection) {
  const direction = directionOf(selection)
  /** @type {string[]} the cursor of each page after the first */
  const cursors = []
  const url = () => api(path`/topics/${topic}/records`, { ...selection, direction, limit: PAGE_SIZE, cursor: cursors.at(-1) })
  /** @type {import('../core/resource.js').Resource<Api<'RecordPage'>>} */
  const page = scope.resource(url, { pollMs: 0 })

  const previous = () => cursors.pop() && page.refresh()
  const next = (/** @type {string} */ cursor) => cursors.at(-1) !== cursor && cursors.push(cursor) && page.refresh()
  const [back, onward] = selection.from ? ['Older', 'Newer'] : ['Newer', 'Older']
  const isAtOffset = /^\d+$/.test(selection.from ?? '') && /^\d+$/.test(selection.partitions ?? '')
  const showAll = button('Show the later records', () => changeQuery({ only: null }), { kind: 'small' })

  /** @param {Api<'RecordPage'>} shown */
  function gap({ items, unavailablePartitions }) {
    const isMissing = isAtOffset && !cursors.length && !unavailablePartitions.length && Number(items[0]?.offset) !== Number(selection.from)
    const causes = selection.isolation ? 'deleted or compacted' : 'deleted, compacted, aborted or uncommitted'
    return isMissing
      ? notice('warning', `Partition ${selection.partitions} has no readable record at offset ${selection.from}. It may be ${causes}, a transaction marker, or not written yet.`)
      : nothing
  }

  return () => loaded(page, ({ items, cursor, more, unavailablePartitions }) => html`
    ${statusLine(
      html`<span class="muted" role="status">
        ${plural(items.length, 'record')}, ${selection.from ? 'oldest' : 'newest'} first${cursors.length ? `, page ${cursors.length + 1}` : ''}
      </span>`,
      [
        currentQuery().only ? showAll : nothing,
        button('Refresh', () => page.refresh(), { kind: 'small' }),
        button(back, previous, { kind: 'small', unavailable: !cursors.length }),
        button(onward, () => next(cursor), { kind: 'small', unavailable: !more }),
      ],
      unavailablePartitions,
    )}
    ${page.value && gap(page.value)}
    ${items.length
      ? recordTable(topic, items, selection)
      : isWholeTopic(selection) && !more && !cursors.length && !unavailablePartitions.length
        ? emptyState('No records yet', 'Produce a record, or start the live tail to see records as they arrive.')
        : emptyState('No records here', more ? `Choose "${onward}" to read on.` : 'Choose another start, or other partitions.')}`)
}
