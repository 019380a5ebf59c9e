// The dialog that changes a topic's replication factor, and follows the copies.

import { bytes, plural } from '../core/format.js'
import { api, send } from '../core/http.js'
import { path } from '../core/location.js'
import { nothing, redraw } from '../core/render.js'
import { openDialog } from '../ui/dialog.js'
import { input } from '../ui/fields.js'
import { notice } from '../ui/page.js'

const POLL_MS = 1000

/** @param {Api<'Topic'>} topic */
export function changeFactor({ name, replicationFactor }) {
  /** @type {Api<'ReplicationProgress'> | undefined} */
  let left
  let isLower = false
  openDialog({
    title: `Change the replication factor of ${name}`,
    body(fields) {
      isLower = Number(fields.count || replicationFactor) < replicationFactor
      return [
        input('Replication factor', 'count', { type: 'number', required: true, min: 1, hint: `The topic has ${plural(replicationFactor, 'replica')}.` }),
        isLower ? notice('warning', 'This deletes copies of the records, so the topic survives fewer lost disks.') : nothing,
        left ? notice('warning', progress(left)) : nothing,
      ]
    },
    action: () => ({
      label: isLower ? 'Remove replicas' : 'Add replicas',
      danger: isLower,
      async run(fields, scope) {
        const count = Number(fields.count)
        while (!scope.signal.aborted) {
          left = /** @type {Api<'ReplicationProgress'>} */ (await send('PUT', api(path`/topics/${name}/replication-factor`), { count }))
          if (left.partitionsLeft === 0) return `Topic ${name} has ${plural(count, 'replica')}.`
          redraw()
          await new Promise(resolve => setTimeout(resolve, POLL_MS))
        }
        return undefined
      },
    }),
  })
}

/** @param {Api<'ReplicationProgress'>} left */
function progress({ partitionsLeft, bytesLeft, nodesDown }) {
  const waiting = nodesDown.length ? ` Waiting for the nodes ${nodesDown.join(', ')}, which are down.` : ''
  return `${plural(partitionsLeft, 'partition')} and ${bytes(bytesLeft)} left.${waiting} The change continues if you close this dialog.`
}
