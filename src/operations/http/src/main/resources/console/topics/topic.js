// The page of a topic, with its tabs.

import { bytes, count, plural } from '../core/format.js'
import { api, Problem } from '../core/http.js'
import { linkTo, path, segments } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { trafficCharts } from '../overview/traffic.js'
import { importRecords } from '../records/import.js'
import { produceRecord } from '../records/produce.js'
import { recordsTab } from '../records/tab.js'
import { schemasOf } from '../schemas/registry.js'
import { addButton, button, pageHeader, tabs } from '../ui/page.js'
import { settingsTab } from '../ui/settings.js'
import { errorState } from '../ui/states.js'
import { consumersTab } from './consumers.js'
import { addPartitions, deleteTopic, purgeTopic } from './dialogs.js'
import { changeFactor } from './factor.js'
import { topicStatus } from './list.js'
import { partitionsTab } from './partitions.js'

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} name
 */
export function topicPage(scope, name) {
  const route = path`/topics/${name}`
  /** @type {import('../core/resource.js').Resource<Api<'Topic'>>} */
  const topic = scope.resource(() => api(route))
  const schemas = schemasOf(scope, name)
  const isMissing = () => topic.error instanceof Problem && topic.error.status === 404
  const tabName = () => (isMissing() ? 'missing' : segments()[2] ?? 'records')
  const tab = scope.switching(tabName, inner => {
    if (isMissing()) return () => errorState(topic.error)
    if (tabName() === 'partitions') return partitionsTab(inner, name)
    if (tabName() === 'traffic') return trafficCharts(inner, route)
    if (tabName() === 'consumers') return consumersTab(inner, name)
    return tabName() === 'settings' ? settingsTab(inner, route, 'topic') : recordsTab(inner, name)
  })
  const links = {
    Records: linkTo.topic(name),
    Consumers: linkTo.topic(name, 'consumers'),
    Traffic: linkTo.topic(name, 'traffic'),
    Partitions: linkTo.topic(name, 'partitions'),
    Settings: linkTo.topic(name, 'settings'),
  }

  return () => {
    const { value } = topic
    return html`
      ${pageHeader({
        title: name,
        parent: ['Topics', '#/topics'],
        summary: value ? summary(value) : '\u00a0',
        actions: value && (schemas.value || schemas.error) ? [
          addButton('Produce record', () => produceRecord(value, schemas.value)),
          button('Import', () => importRecords(value)),
          button('Add partitions', () => addPartitions(value)),
          button('Change replicas', () => changeFactor(value)),
          button('Purge records', () => purgeTopic(name), { kind: 'danger' }),
          button('Delete topic', () => deleteTopic(name), { kind: 'danger' }),
        ] : nothing,
      })}
      ${isMissing() ? nothing : tabs(links)}
      ${tab()}`
  }
}

/** @param {Api<'Topic'>} topic */
function summary(topic) {
  const figures = [
    plural(topic.partitions, 'partition'),
    `replication factor ${count(topic.replicationFactor)}`,
    ...(topic.records === null ? [] : [plural(topic.records, 'record')]),
    ...(topic.sizeBytes === null ? [] : [bytes(topic.sizeBytes)]),
  ]
  return html`${topicStatus(topic)} ${figures.join(' · ')}`
}
