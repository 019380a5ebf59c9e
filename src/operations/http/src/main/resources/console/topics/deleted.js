// The deleted topics that the bucket has, and their restores.

import { bytes, count, timestamp } from '../core/format.js'
import { api, send } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { confirmAction, openDialog } from '../ui/dialog.js'
import { checkbox, input } from '../ui/fields.js'
import { filteredPaging, filterField, pagedList } from '../ui/list.js'
import { badge, button, card, notice, pageHeader } from '../ui/page.js'
import { table } from '../ui/table.js'

/** @param {import('../core/scope.js').Scope} scope */
export function deletedTopicsPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'DeletedTopic'>>} */
  const topics = scope.resource(() => api('/deleted-topics', filteredPaging()))
  /** @type {import('../ui/list.js').PageResource<Api<'TopicRestore'>>} */
  const restores = scope.resource(() => api('/topic-restores'))
  return () => html`
    ${pageHeader({ title: 'Deleted topics', summary: 'The bucket keeps a deleted topic until it expires. A restored one appears among the topics.' })}
    ${restores.value?.items.length ? card('Restores', restoreTable(restores.value.items)) : nothing}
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
        ['Actions', topic => button('Restore', () => restore(topic), { kind: 'small', about: topic.name }), 'actions'],
      ],
    })}`
}

/** @param {Api<'TopicRestore'>[]} rows */
const restoreTable = rows => table({
  label: 'Running and failed restores',
  rows,
  key: job => job.name,
  columns: [
    ['Name', job => job.name, 'name'],
    ['State', job => job.failed ? badge('Failed', 'bad') : badge('Running')],
    ['Copied', job => `${bytes(job.copiedBytes)} of ${bytes(job.totalBytes)}`, 'nowrap'],
    ['Problem', job => job.problem],
    ['Actions', job => button('Remove', () => remove(job.name), { kind: 'small', about: job.name }), 'actions'],
  ],
})

/** @param {Api<'DeletedTopic'>} topic */
function restore({ name, id }) {
  openDialog({
    title: `Restore topic ${name}`,
    body: () => [
      input('Name', 'target', { required: true, value: name }),
      checkbox('Delete the topic that has this name now', 'replace'),
      notice('warning', 'Stop its consumers first. The restored topic retains all records until you set its retention again.'),
    ],
    action: {
      label: 'Restore',
      async run({ target, replace }) {
        await send('POST', api('/topic-restores'), { topic: name, id, target, replace: Boolean(replace) })
        return `Started to restore topic ${target}.`
      },
    },
  })
}

/** @param {string} name */
function remove(name) {
  confirmAction({
    title: `Remove the restore of ${name}?`,
    consequence: html`<p>This stops the copy, and frees the name. You can start again until the deleted topic expires.</p>`,
    label: 'Remove restore',
    async run() {
      await send('DELETE', api(path`/topic-restores/${name}`))
      return `Removed the restore of ${name}.`
    },
  })
}
