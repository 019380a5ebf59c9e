// The dialog that produces a copy of a record.

import { html } from '../core/render.js'
import { closeDialogs, openDialog } from '../ui/dialog.js'
import { idempotentWriter, producedAt } from './writer.js'

/**
 * The stored bytes. Decoded content would be encoded with the latest schema instead of the record's own.
 * @param {Api<'Bytes'>} content
 */
const stored = content => content && (content.text === undefined ? { base64: content.base64 } : { text: content.text })

/**
 * @param {string} topic
 * @param {Api<'Record'>} record must not be truncated
 */
export function produceAgain(topic, { partition, offset, key, value, headers }) {
  const write = idempotentWriter(topic)
  openDialog({
    title: 'Produce this record again?',
    body: () => html`
      <p>
        This appends a copy of offset ${offset} to partition ${partition} of <strong>${topic}</strong>, where every group consumes it.
        The copy has the same key, value and headers, and the current time.
      </p>
      <p>In a compacted topic, it replaces any newer value of its key.</p>`,
    action: {
      label: 'Produce',
      async run() {
        const copy = {
          partition,
          key: stored(key),
          value: stored(value),
          headers: headers.map(header => ({ name: header.name, value: stored(header.value) })),
        }
        const results = await write({ records: [copy] })
        closeDialogs()
        return producedAt(results)
      },
    },
  })
}
