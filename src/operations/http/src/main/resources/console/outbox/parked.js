// The rows that the relay of an outbox cannot write.

import { count, plural, timestamp, words } from '../core/format.js'
import { api, send } from '../core/http.js'
import { currentQuery, path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { confirmAction, showWarning } from '../ui/dialog.js'
import { filteredPaging, filterField, pagedList } from '../ui/list.js'
import { badge, button, notice, rowButton } from '../ui/page.js'
import { CONTENT_COLUMNS, contentFacts } from './content.js'

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} name
 */
export function parkedTab(scope, name) {
  /** @type {import('../ui/list.js').PageResource<Api<'ParkedRow'>>} */
  const parked = scope.resource(() => api(path`/outboxes/${name}/parked`, filteredPaging()))

  return () => html`
    ${parked.value?.total ? notice('info', 'Fix the cause of a row before you retry it. Otherwise the relay parks it again.') : nothing}
    ${pagedList(parked, {
      label: 'Parked rows',
      key: row => row.id,
      toolbar: [
        filterField('Filter by topic, reason or key'),
        html`<span class="grow"></span>`,
        button('Retry all', () => retryAll(name), { unavailable: !parked.value?.total }),
      ],
      empty: ['No parked rows', 'The relay parks a row that it cannot write to its topic.'],
      columns: [
        ['Id', row => `Row ${row.id}`, 'nowrap'],
        ['Topic', row => html`${row.topic}${row.partition === null ? nothing : `, partition ${row.partition}`}`, 'name'],
        ['Reason', row => badge(words(row.reason), 'warning')],
        ...CONTENT_COLUMNS,
        ['Actions', row => [
          rowButton('Retry', `row ${row.id}`, () => retryRow(name, row)),
          rowButton('Discard', `row ${row.id}`, () => discardRow(name, row)),
        ], 'actions lead'],
      ],
      detail: row => html`${row.message} <span class="muted nowrap">(role ${row.role}, parked at ${timestamp(row.parkedAtMs)})</span>`,
    })}`
}

/** @param {string} outbox */
function retryAll(outbox) {
  const { filter } = currentQuery()
  confirmAction({
    title: 'Retry all rows?',
    consequence: html`
      <p>
        The parked rows${filter ? html` that match <code>${filter}</code>` : nothing} return to the outbox. This covers all pages.
        A row stays if you may not write its topic, or if it may be in its topic already.
      </p>`,
    label: 'Retry all',
    async run() {
      /** @type {Api<'RetriedRows'>} */
      const { retried, denied, outcomeUnknown, remaining } = await send('POST', api(path`/outboxes/${outbox}/parked/retry`, { filter }))
      const left = [
        remaining ? `Choose Retry all again for ${count(remaining)} more.` : '',
        denied ? `You may not write the topic of ${plural(denied, 'row')}.` : '',
        outcomeUnknown ? `${plural(outcomeUnknown, 'row')} may have been written already. Check the topic, and retry each by itself.` : '',
      ].filter(Boolean)
      if (left.length) showWarning('Some rows are still parked', left.join(' '))
      return `Moved ${plural(retried, 'row')} to the outbox.`
    },
  })
}

/**
 * @param {string} outbox
 * @param {Api<'ParkedRow'>} row
 */
function retryRow(outbox, { id, topic, reason }) {
  confirmAction({
    title: `Retry row ${id}?`,
    consequence: html`
      <p>The row returns to the outbox, and reaches ${topic} before the rows that wait for it.</p>
      ${reason === 'OUTCOME_UNKNOWN' ? notice('warning', 'The record may already be in the topic. A retry then writes it twice.') : nothing}`,
    label: 'Retry',
    async run() {
      await send('POST', api(path`/outboxes/${outbox}/parked/${id}/retry`))
      return `Moved row ${id} to the outbox.`
    },
  })
}

/**
 * @param {string} outbox
 * @param {Api<'ParkedRow'>} row
 */
function discardRow(outbox, row) {
  const { id, topic } = row
  confirmAction({
    title: `Discard row ${id}?`,
    consequence: html`${contentFacts(row)}<p>This deletes the row, and the relay does not write it to ${topic}. You cannot undo it.</p>`,
    label: 'Discard',
    async run() {
      await send('DELETE', api(path`/outboxes/${outbox}/parked/${id}`))
      return `Discarded row ${id}.`
    },
  })
}
