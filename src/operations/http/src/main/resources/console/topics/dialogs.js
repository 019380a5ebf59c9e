// Dialogs that create, grow and delete a topic.

import { plural } from '../core/format.js'
import { api, send } from '../core/http.js'
import { linkTo, navigate, path } from '../core/location.js'
import { html } from '../core/render.js'
import { withoutUnit } from '../core/units.js'
import { confirmAction, openDialog, showWarning } from '../ui/dialog.js'
import { input, optionalNumber, pairs, select, textArea } from '../ui/fields.js'
import { notice } from '../ui/page.js'
import { unreadRecords } from './unread.js'

const DEFAULT = 'Cluster default'
const DAY_MS = 86_400_000
const CLEANUP = { '': DEFAULT, delete: 'Delete old records', compact: 'Compact by key', 'compact,delete': 'Compact and delete' }
const RETENTION = {
  '': DEFAULT,
  ...Object.fromEntries([1, 7, 30].map(days => [`${days}d`, plural(days, 'day')])),
  forever: 'Forever',
}

export function createTopic() {
  openDialog({
    title: 'Create topic',
    body: () => html`
      ${input('Name', 'name', { required: true, hint: 'Letters, digits, dots, underscores and hyphens.' })}
      <div class="fields">
        ${input('Partitions', 'partitions', { type: 'number', min: 1, placeholder: DEFAULT })}
        ${input('Replication factor', 'replicationFactor', { type: 'number', min: 1, placeholder: DEFAULT })}
      </div>
      <div class="fields">${select('Cleanup', 'cleanup', CLEANUP)}${select('Retention', 'retention', RETENTION)}</div>
      ${textArea('Other settings', 'configs', { placeholder: 'min.insync.replicas=2', hint: 'One name=value on each line.' })}`,
    action: {
      label: 'Create',
      async run({ name, partitions, replicationFactor, cleanup, retention, configs }) {
        await send('POST', api('/topics'), {
          name,
          partitions: optionalNumber(partitions),
          replicationFactor: optionalNumber(replicationFactor),
          configs: {
            ...(cleanup && { 'cleanup.policy': cleanup }),
            ...(retention && { 'retention.ms': retention === 'forever' ? -1 : parseInt(retention, 10) * DAY_MS }),
            ...Object.fromEntries(pairs(configs).map(([setting, value]) => [setting, withoutUnit(setting, value)])),
          },
        })
        navigate(linkTo.topic(name))
        return `Created topic ${name}.`
      },
    },
  })
}

/** @param {Api<'Topic'>} topic */
export function addPartitions({ name, partitions }) {
  openDialog({
    title: `Add partitions to ${name}`,
    body: () => [
      input('New total', 'count', { type: 'number', required: true, min: partitions + 1, hint: `The topic has ${plural(partitions, 'partition')}.` }),
      notice('warning', 'You cannot remove partitions. New records of a key may go to another partition than its earlier records.'),
    ],
    action: {
      label: 'Add partitions',
      async run(fields) {
        await send('POST', api(path`/topics/${name}/partitions`), { count: Number(fields.count) })
        return `Topic ${name} has ${plural(Number(fields.count), 'partition')}.`
      },
    },
  })
}

/** @param {string} name */
export function purgeTopic(name) {
  confirmAction({
    title: `Purge topic ${name}?`,
    consequence: html`<p>This deletes all records of the topic. Its settings and offsets stay. Only an earlier backup can restore the records.</p>`,
    details: scope => unreadRecords(scope, name),
    label: 'Purge records',
    name,
    async run() {
      await send('POST', api(path`/topics/${name}/purge`), {})
      return `Purged topic ${name}.`
    },
  })
}

/** @param {string} name */
export function deleteTopic(name) {
  confirmAction({
    title: `Delete topic ${name}?`,
    consequence: html`
      <p>This deletes all records of the topic, and its committed offsets. Without a bucket, you cannot undo it.</p>
      <p>With a bucket, the topic accepts no more records, and is deleted once the bucket has all of them.</p>`,
    details: scope => unreadRecords(scope, name),
    label: 'Delete topic',
    name,
    async run() {
      /** @type {Partial<Api<'PendingDeletion'>>} */
      const { detail } = await send('DELETE', api(path`/topics/${name}`))
      if (detail) {
        showWarning(`The deletion of ${name} waits`, detail)
        return `Started to delete topic ${name}.`
      }
      navigate('#/topics')
      return `Deleted topic ${name}.`
    },
  })
}
