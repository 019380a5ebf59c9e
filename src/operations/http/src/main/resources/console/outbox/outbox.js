// The page of an outbox, with its backlog, its scheduled records, its parked rows and the inboxes of its database.

import { bytes, count, duration, plural, timestamp, words } from '../core/format.js'
import { api, send } from '../core/http.js'
import { linkTo, path, segments } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { topicLink } from '../topics/links.js'
import { confirmAction } from '../ui/dialog.js'
import { pagedList, paging } from '../ui/list.js'
import { badge, notice, pageHeader, rowButton, tabs } from '../ui/page.js'
import { content } from './content.js'
import { inboxTab } from './inbox.js'
import { scheduledTab } from './scheduled.js'

/** @typedef {import('../core/scope.js').Scope} Scope */

/**
 * @param {Scope} scope
 * @param {string} name
 */
export function outboxPage(scope, name) {
  const tabName = () => segments()[2] ?? 'backlog'
  /** @type {Map<string, (scope: Scope, name: string) => () => unknown>} */
  const views = new Map([['parked', parkedTab], ['scheduled', scheduledTab], ['inbox', inboxTab]])
  const tab = scope.switching(tabName, inner => (views.get(tabName()) ?? backlogTab)(inner, name))
  /** @type {import('../ui/list.js').PageResource<Api<'ParkedRow'>>} */
  const parked = scope.resource(() => api(path`/outboxes/${name}/parked`, { limit: 1 }))
  return () => {
    const total = parked.value?.total
    const link = linkTo.outbox(name, 'parked')
    return html`
      ${pageHeader({ title: name, parent: ['Outboxes', '#/outboxes'] })}
      ${tabs({
        Backlog: linkTo.outbox(name),
        Scheduled: linkTo.outbox(name, 'scheduled'),
        [total ? `Parked rows (${count(total)})` : 'Parked rows']: link,
        'Inbox keys': linkTo.outbox(name, 'inbox'),
      })}
      ${total && tabName() !== 'parked'
        ? notice('warning', html`The relay cannot write ${plural(total, 'row')}. <a href=${link}>Show parked rows</a>`)
        : nothing}
      ${tab()}`
  }
}

/**
 * @param {Scope} scope
 * @param {string} name
 */
function backlogTab(scope, name) {
  /** @type {import('../ui/list.js').PageResource<Api<'OutboxBacklog'>>} */
  const backlog = scope.resource(() => api(path`/outboxes/${name}/backlog`, paging()))

  return () => pagedList(backlog, {
    label: 'Backlog',
    key: each => each.topic,
    empty: ['No backlog', 'No committed row waits for the relay.'],
    columns: [
      ['Topic', each => topicLink(each.topic), 'name'],
      ['Waiting rows', each => count(each.records), 'number'],
      ['Size', each => bytes(each.bytes), 'number'],
      ['Oldest row', each => duration(each.ageMs), 'number'],
    ],
  })
}

/**
 * @param {Scope} scope
 * @param {string} name
 */
function parkedTab(scope, name) {
  /** @type {import('../ui/list.js').PageResource<Api<'ParkedRow'>>} */
  const parked = scope.resource(() => api(path`/outboxes/${name}/parked`, paging()))

  return () => html`
    ${parked.value?.total ? notice('info', 'Fix the cause of a row before you retry it. Otherwise the relay parks it again.') : nothing}
    ${pagedList(parked, {
      label: 'Parked rows',
      key: row => row.id,
      empty: ['No parked rows', 'The relay parks a row that it cannot write to its topic.'],
      columns: [
        ['Id', row => `Row ${row.id}`, 'nowrap'],
        ['Parked at', row => timestamp(row.parkedAtMs), 'nowrap'],
        ['Topic', row => html`${row.topic}${row.partition === null ? nothing : `, partition ${row.partition}`}`, 'name'],
        ['Role', row => row.role, 'minor'],
        ['Reason', row => html`${badge(words(row.reason), 'warning')}<br>${row.message}`, 'name'],
        ['Key', row => content(row.key), 'content'],
        ['Value', row => content(row.value), 'content'],
        ['Actions', row => [
          rowButton('Retry', `row ${row.id}`, () => retryRow(name, row)),
          rowButton('Discard', `row ${row.id}`, () => discardRow(name, row)),
        ], 'actions lead'],
      ],
    })}`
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
function discardRow(outbox, { id, topic }) {
  confirmAction({
    title: `Discard row ${id}?`,
    consequence: html`<p>This deletes the row, and the relay does not write it to ${topic}. You cannot undo it.</p>`,
    label: 'Discard',
    async run() {
      await send('DELETE', api(path`/outboxes/${outbox}/parked/${id}`))
      return `Discarded row ${id}.`
    },
  })
}
