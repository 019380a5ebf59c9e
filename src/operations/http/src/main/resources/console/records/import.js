// The dialog that produces the records of an exported file.

import { count, plural } from '../core/format.js'
import { messageOf } from '../core/http.js'
import { html, nothing, redraw } from '../core/render.js'
import { openDialog } from '../ui/dialog.js'
import { checkbox } from '../ui/fields.js'
import { readLines } from './lines.js'
import { idempotentWriter } from './writer.js'

const MAX_FILE_BYTES = 200 * 2 ** 20
const MAX_BATCH_RECORDS = 1000
/** A quarter of the node's default limit for a body. A larger record travels alone. */
const MAX_BATCH_CHARACTERS = 1_000_000
/** Each header is 3 of the 100,000 values that a body can have. */
const MAX_BATCH_HEADERS = 20_000

/** @typedef {import('./lines.js').Line} Line */

/** @param {Api<'Topic'>} topic */
export function importRecords({ name, partitions }) {
  const write = idempotentWriter(name)
  /** @type {File | undefined} */
  let file
  /** @type {Line[][] | undefined} the batches that are left, once the import has begun */
  let batches
  let total = 0
  let written = 0

  /** @param {Event} event */
  function chosen(event) {
    file = /** @type {HTMLInputElement} */ (event.target).files?.[0]
  }

  /** @param {boolean} keepsPartitions */
  async function begin(keepsPartitions) {
    if (!file) throw new Error('Choose a file.')
    if (file.size > MAX_FILE_BYTES) throw new Error('The file is larger than 200 MiB. Load it with rowlock produce --from-json.')
    const lines = await readLines(file, keepsPartitions ? partitions : undefined)
    total = lines.length
    return inBatches(lines)
  }

  /** @param {Line[]} batch */
  async function writeBatch(batch) {
    const { items } = await write({ records: batch.map(line => line.record) }).catch(error => {
      throw new Error(`The import has stopped at line ${batch[0].number}. ${messageOf(error)}`)
    })
    const failed = batch.filter((_, index) => items[index].error)
    if (failed.length) {
      const cause = items.find(item => item.error)?.detail
      const others = `Of the lines ${batch[0].number} to ${batch.at(-1)?.number}, ${count(batch.length - failed.length)} were written.`
      throw new Error(`The import has stopped, because line ${failed[0].number} has failed: ${cause} ${others}`)
    }
    written += batch.length
  }

  openDialog({
    title: `Import records to ${name}`,
    body: () => html`
      <p>The file has JSON lines, as Export and <code>rowlock consume --json</code> write them. The records keep their timestamps, and get new offsets.</p>
      <fieldset class="stack" ?disabled=${Boolean(batches)}>
        <label class="field"><span>File</span><input type="file" required @change=${chosen}></label>
        ${checkbox('Keep each record in the partition that its line names', 'keepsPartitions')}
      </fieldset>
      ${batches
        ? html`<div class="row" role="status"><progress aria-label="Import" value=${written / total}></progress>${count(written)} of ${plural(total, 'record')}</div>`
        : nothing}`,
    action: () => ({
      label: batches ? 'Continue' : 'Import',
      async run({ keepsPartitions }, { signal }) {
        for (batches ??= await begin(Boolean(keepsPartitions)); batches.length && !signal.aborted; batches.shift()) {
          redraw()
          await writeBatch(batches[0])
        }
        return batches.length ? `Stopped the import after ${count(written)} of ${plural(total, 'record')}.` : `Imported ${plural(written, 'record')}.`
      },
    }),
  })
}

/** @param {Line[]} lines */
function inBatches(lines) {
  /** @type {Line[][]} */
  const batches = []
  let characters = Infinity
  let headers = 0
  for (const line of lines) {
    characters += line.characters
    headers += line.record.headers.length
    if (characters > MAX_BATCH_CHARACTERS || headers > MAX_BATCH_HEADERS || batches.at(-1)?.length === MAX_BATCH_RECORDS) {
      batches.push([])
      characters = line.characters
      headers = line.record.headers.length
    }
    batches.at(-1)?.push(line)
  }
  return batches
}
