// The deleted topics that the bucket has.

import { bytes, count, timestamp } from '../core/format.js'
import { api } from '../core/http.js'
import { html } from '../core/render.js'
import { filteredPaging, filterField, pagedList } from '../ui/list.js'
import { badge, button, pageHeader } from '../ui/page.js'
import { restoresCard, restoreTopic } from './restores.js'

/** @param {import('../core/scope.js').Scope} scope */
export function deletedTopicsPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'DeletedTopic'>>} */
  const topics = scope.resource(() => api('/deleted-topics', filteredPaging()))
  const restores = restoresCard(scope)
  return () => html`
    ${pageHeader({ title: 'Deleted topics', summary: 'The bucket keeps a deleted topic until it expires. A restored one appears among the topics.' })}
    ${restores()}
    ${pagedList(topics, {
      label: 'Deleted topics',
      key: topic => topic.id,
      toolbar: filterField('Filter deleted topics'),
      empty: ['No deleted topics', 'Only a cluster with a bucket keeps them.'],
      columns: [
        ['Name', topic => topic.name, 'name'],
        ['Backup', topic => topic.complete ? badge('Complete', 'good') : badge('May lack records', 'warning')],
        ['Deleted', topic => timestamp(topic.deletedAtMs), 'nowrap'],
        ['Expires', topic => timestamp(topic.expiresAtMs), 'nowrap'],
        ['Partitions', topic => count(topic.partitions), 'number'],
        ['Size', topic => bytes(topic.sizeBytes), 'number'],
        ['Actions', topic => button('Restore', () => restoreTopic(topic), { kind: 'small', about: topic.name }), 'actions'],
      ],
    })}`
}
