// The waiting and held keys of the inboxes in an outbox's database.

import { count, plural, timestamp } from '../core/format.js'
import { api, send } from '../core/http.js'
import { currentQuery, path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { confirmAction } from '../ui/dialog.js'
import { filteredPaging, filterField, pagedList, scopeNote } from '../ui/list.js'
import { badge, button, rowButton } from '../ui/page.js'
import { content, CONTENT_COLUMNS, contentFacts } from './content.js'

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} name
 */
export function inboxTab(scope, name) {
  /** @type {import('../ui/list.js').PageResource<Api<'InboxKey'>>} */
  const keys = scope.resource(() => api(path`/outboxes/${name}/inbox-keys`, { ...filteredPaging(), inbox: currentQuery().inbox }))

  return () => pagedList(keys, {
    label: 'Inbox keys',
    key: first => first.id,
    toolbar: [
      filterField('Filter by inbox, key or error'),
      scopeNote('inbox', 'Only the inbox', 'Show all inboxes'),
      html`<span class="grow"></span>`,
      button('Retry all', () => retryAll(name), { unavailable: !keys.value?.total }),
    ],
    scopedBy: 'inbox',
    empty: ['No waiting or held keys', 'A key of an inbox appears here after a worker has failed on its first record.'],
    columns: [
      ['Inbox', first => first.inbox, 'name'],
      ...CONTENT_COLUMNS,
      ['Records', first => count(first.records), 'number'],
      ['Attempts', first => count(first.attempts), 'number'],
      ['Next attempt', first => first.dueMs === null ? badge('Held', 'bad') : timestamp(first.dueMs), 'nowrap'],
      ['Actions', first => [
        rowButton('Retry', `record ${first.id}`, () => retryRecord(name, first)),
        rowButton('Discard', `record ${first.id}`, () => discardRecord(name, first)),
      ], 'actions lead'],
    ],
    detail: first => html`<pre><span class="muted">Last error:</span> ${first.lastError ?? content(undefined)}</pre>`,
  })
}

/** @param {string} outbox */
function retryAll(outbox) {
  const { inbox, filter } = currentQuery()
  confirmAction({
    title: 'Retry all keys?',
    consequence: html`
      <p>
        The waiting and held keys of ${inbox ? `the inbox ${inbox}` : 'all inboxes in this database'}${filter ? html` that match <code>${filter}</code>` : nothing}
        are due at once, and have all their attempts again. This covers all pages, and only the topics that you may read.
      </p>`,
    label: 'Retry all',
    async run() {
      /** @type {Api<'RetriedKeys'>} */
      const { retried, remaining } = await send('POST', api(path`/outboxes/${outbox}/inbox-keys/retry`, { inbox, filter }))
      return `Retried ${plural(retried, 'key')}.${remaining ? ` Choose Retry all again for ${count(remaining)} more.` : ''}`
    },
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
function discardRecord(outbox, first) {
  const { id, topic, partition, offset } = first
  confirmAction({
    title: `Discard record ${id}?`,
    consequence: html`${contentFacts(first)}<p>No worker processes offset ${offset} of ${topic}-${partition}, and its key continues without it. You cannot undo it.</p>`,
    label: 'Discard',
    async run() {
      await send('DELETE', api(path`/outboxes/${outbox}/inbox-keys/${id}`))
      return `Discarded record ${id}.`
    },
  })
}
