// The dialog that saves the selected records as a file.

import { download } from '../core/download.js'
import { count, plural } from '../core/format.js'
import { api, get } from '../core/http.js'
import { currentQuery, path } from '../core/location.js'
import { html, nothing, redraw } from '../core/render.js'
import { openDialog } from '../ui/dialog.js'
import { input, select } from '../ui/fields.js'
import { FILE_FORMATS } from './files.js'
import { isSearch, selectedRecords } from './reader.js'

const MAX_RECORDS = 100_000
const MAX_CHARACTERS = 100_000_000
const RECORDS_PER_REDRAW = 1000

/**
 * @param {string} topic
 * @param {import('./tab.js').Selection} selection
 */
export function exportRecords(topic, selection) {
  /** @type {number | undefined} */
  let exported
  openDialog({
    title: `Export records of ${topic}`,
    body: () => html`
      <p>
        The file has the ${isSearch(selection) ? 'records that match the search' : 'selected records'}, oldest first.
        If there are more than you allow, it has the ${selection.from ? 'oldest' : 'newest'}. Only JSON lines can be imported again.
      </p>
      <div class="fields">
        ${select('File format', 'extension', { jsonl: 'JSON lines', csv: 'CSV' })}
        ${input('Most records', 'most', { type: 'number', min: 1, value: '10000', required: true })}
      </div>
      ${exported === undefined ? nothing : html`<div class="row" role="status"><progress aria-label="Export"></progress>${plural(exported, 'record')}</div>`}`,
    action: {
      label: 'Export',
      async run({ extension, most }, { signal }) {
        if (Number(most) > MAX_RECORDS) throw new Error(`An export has at most ${count(MAX_RECORDS)} records. Read more with a Kafka client.`)
        const { start, line } = FILE_FORMATS[extension]
        const shown = currentQuery()
        const lines = []
        let characters = 0
        let limit = ''
        try {
          for await (const record of selectedRecords(topic, selection, signal)) {
            if (lines.length === Number(most) || characters > MAX_CHARACTERS) {
              limit = characters > MAX_CHARACTERS ? ' The file has reached its size limit, so records are missing.' : ' The selection has more.'
              break
            }
            const text = line(await complete(topic, record, signal), { ...shown, topic })
            characters += text.length
            exported = lines.push(text)
            if (exported % RECORDS_PER_REDRAW === 1) redraw()
          }
        } catch (error) {
          if (signal.aborted) return undefined
          throw error
        } finally {
          exported = undefined
        }
        download(`${topic}.${extension}`, [start, ...(selection.from ? lines : lines.reverse())])
        return `Exported ${plural(lines.length, 'record')}.${limit}`
      },
    },
  })
}

/**
 * A list has only the start of a large record.
 * @param {string} topic
 * @param {Api<'Record'>} listed
 * @param {AbortSignal} signal
 */
async function complete(topic, listed, signal) {
  if (!listed.truncated) return listed
  const { partition, offset } = listed
  /** @type {Api<'Record'>} */
  const record = await get(api(path`/topics/${topic}/partitions/${partition}/records/${offset}`, { isolation: 'read_uncommitted' }), signal)
  if (record.truncated) throw new Error(`Offset ${offset} of partition ${partition} is too large to export. Read it with a Kafka client.`)
  return record
}
