// The page of an outbox, with its backlog, its scheduled records, its parked rows and the inboxes of its database.

import { bytes, count, duration, plural } from '../core/format.js'
import { api } from '../core/http.js'
import { linkTo, path, segments } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { topicLink } from '../topics/links.js'
import { pagedList, paging } from '../ui/list.js'
import { notice, pageHeader, tabs } from '../ui/page.js'
import { inboxTab } from './inbox.js'
import { parkedTab } from './parked.js'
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
