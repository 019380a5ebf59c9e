// The scheduled records of an outbox.

import { timestamp } from '../core/format.js'
import { api, send } from '../core/http.js'
import { currentQuery, path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { confirmAction } from '../ui/dialog.js'
import { filterField, pagedList, paging } from '../ui/list.js'
import { rowButton } from '../ui/page.js'
import { CONTENT_COLUMNS, contentFacts } from './content.js'

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} name
 */
export function scheduledTab(scope, name) {
  /** @type {import('../ui/list.js').PageResource<Api<'ScheduledRecord'>>} */
  const scheduled = scope.resource(() => api(path`/outboxes/${name}/scheduled`, { ...paging(), id: currentQuery().filter }))

  return () => pagedList(scheduled, {
    toolbar: filterField('Find by exact id'),
    label: 'Scheduled records',
    key: record => record.id,
    empty: ['No scheduled records', 'A record from rowlock.schedule waits here until it is due.'],
    columns: [
      ['Id', record => record.id, 'name'],
      ['Due', record => timestamp(record.dueMs), 'nowrap'],
      ['Topic', record => html`${record.topic}${record.partition === null ? nothing : `, partition ${record.partition}`}<br><small class="muted">by ${record.role}</small>`, 'name'],
      ...CONTENT_COLUMNS,
      ['Actions', record => rowButton('Cancel', record.id, () => cancelRecord(name, record)), 'actions lead'],
    ],
  })
}

/**
 * @param {string} outbox
 * @param {Api<'ScheduledRecord'>} record
 */
function cancelRecord(outbox, record) {
  const { id, topic } = record
  confirmAction({
    title: `Cancel ${id}?`,
    consequence: html`${contentFacts(record)}<p>This deletes the record, so it never reaches ${topic}. You cannot undo it.</p>`,
    label: 'Delete record',
    async run() {
      await send('DELETE', api(path`/outboxes/${outbox}/scheduled`, { id }))
      return `Cancelled ${id}.`
    },
  })
}
