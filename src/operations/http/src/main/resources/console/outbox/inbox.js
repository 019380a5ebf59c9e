// The waiting and held keys of the inboxes in an outbox's database.

import { count, timestamp } from '../core/format.js'
import { api, send } from '../core/http.js'
import { path } from '../core/location.js'
import { html } from '../core/render.js'
import { confirmAction } from '../ui/dialog.js'
import { pagedList, paging } from '../ui/list.js'
import { badge, rowButton } from '../ui/page.js'
import { content } from './content.js'

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} name
 */
export function inboxTab(scope, name) {
  /** @type {import('../ui/list.js').PageResource<Api<'InboxKey'>>} */
  const keys = scope.resource(() => api(path`/outboxes/${name}/inbox-keys`, paging()))

  return () => pagedList(keys, {
    label: 'Inbox keys',
    key: first => first.id,
    empty: ['No waiting or held keys', 'A key of an inbox appears here after a worker has failed on its first record.'],
    columns: [
      ['Inbox', first => first.inbox, 'name'],
      ['Key', first => content(first.key), 'content'],
      ['Value', first => content(first.value), 'content'],
      ['Records', first => count(first.records), 'number'],
      ['Attempts', first => count(first.attempts), 'number'],
      ['Next attempt', first => first.dueMs === null ? badge('Held', 'bad') : timestamp(first.dueMs), 'nowrap'],
      ['Last error', first => first.lastError ?? content(undefined), 'name'],
      ['Actions', first => [
        rowButton('Retry', `record ${first.id}`, () => retryRecord(name, first)),
        rowButton('Discard', `record ${first.id}`, () => discardRecord(name, first)),
      ], 'actions lead'],
    ],
  })
}

/**
 * @param {string} outbox
 * @param {Api<'InboxKey'>} first
 */
function retryRecord(outbox, { id }) {
  confirmAction({
    title: `Retry record ${id}?`,
    consequence: html`<p>The record is due at once, and has all its attempts again.</p>`,
    label: 'Retry',
    async run() {
      await send('POST', api(path`/outboxes/${outbox}/inbox-keys/${id}/retry`))
      return `Record ${id} is due.`
    },
  })
}

/**
 * @param {string} outbox
 * @param {Api<'InboxKey'>} first
 */
function discardRecord(outbox, { id, topic, partition, offset }) {
  confirmAction({
    title: `Discard record ${id}?`,
    consequence: html`<p>No worker processes offset ${offset} of ${topic}-${partition}, and its key continues without it. You cannot undo it.</p>`,
    label: 'Discard',
    async run() {
      await send('DELETE', api(path`/outboxes/${outbox}/inbox-keys/${id}`))
      return `Discarded record ${id}.`
    },
  })
}
