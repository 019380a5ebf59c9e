// The list of topics.

import { bytes, count } from '../core/format.js'
import { api } from '../core/http.js'
import { html } from '../core/render.js'
import { filteredPaging, filterField, pagedList } from '../ui/list.js'
import { addButton, badge, pageHeader } from '../ui/page.js'
import { sorting } from '../ui/table.js'
import { createTopic } from './dialogs.js'
import { topicLink } from './links.js'

/** @param {import('../core/scope.js').Scope} scope */
export function topicsPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'Topic'>>} */
  const topics = scope.resource(() => api('/topics', { ...filteredPaging(), ...sorting() }))

  return () => html`
    ${pageHeader({ title: 'Topics', actions: [html`<a class="button" href="#/deleted-topics">Deleted topics</a>`, addButton('Create topic', createTopic)] })}
    ${pagedList(topics, {
      label: 'Topics',
      key: topic => topic.name,
      toolbar: filterField('Filter topics'),
      empty: ['No topics', 'Create a topic to begin. A user sees only the topics that the ACLs allow.'],
      columns: [
        ['Name', topic => topicLink(topic.name), 'name', 'name'],
        ['Status', topicStatus],
        ['Partitions', topic => count(topic.partitions), 'number', 'partitions'],
        ['Replicas', topic => topic.replicationFactor, 'number minor', 'replicationFactor'],
        ['Records', topic => count(topic.records), 'number', 'records'],
        ['Size', topic => bytes(topic.sizeBytes), 'number lead', 'sizeBytes'],
      ],
    })}`
}

/** @param {Api<'Topic'>} topic */
export function topicStatus({ offlinePartitions, underReplicatedPartitions }) {
  if (offlinePartitions) return badge(`${count(offlinePartitions)} offline`, 'bad')
  return underReplicatedPartitions ? badge(`${count(underReplicatedPartitions)} under-replicated`, 'warning') : badge('Healthy', 'good')
}
