// The dialog that shows one record.

import { copyText } from '../core/clipboard.js'
import { download } from '../core/download.js'
import { bytes, timestamp } from '../core/format.js'
import { api, messageOf } from '../core/http.js'
import { currentQuery, linkTo, path } from '../core/location.js'
import { html, nothing, redraw } from '../core/render.js'
import { openDialog } from '../ui/dialog.js'
import { button, facts, notice } from '../ui/page.js'
import { loaded } from '../ui/states.js'
import { table } from '../ui/table.js'
import { produceAgain } from './again.js'
import { contentBlock, formatsOf, preview, rawBytes, wholeText } from './content.js'
import { redriveOne } from './redrive.js'

/** @typedef {(part: string, text: string) => Promise<void>} Copy */

/**
 * @param {string} topic
 * @param {Api<'Record'>[]} records the table's rows, which may be truncated
 * @param {Api<'Record'>} selected
 */
export function showRecord(topic, records, selected) {
  let index = records.indexOf(selected)
  let status = ''
  /** @type {Partial<import('../ui/fields.js').Fields>} */
  let formats = {}

  /** @type {Copy} */
  const copy = async (part, text) => {
    status = await copyText(text).then(() => `Copied the ${part}.`, error => `Cannot copy the ${part}: ${messageOf(error)}`)
    redraw()
  }

  const stepButton = (/** @type {string} */ label, /** @type {number} */ target) => {
    const step = () => {
      index = target
      status = ''
      redraw()
    }
    return button(label, step, { kind: 'small', unavailable: !records[target] })
  }

  openDialog(scope => {
    const current = scope.switching(() => String(index), inner => {
      const listed = records[index]
      const url = api(path`/topics/${topic}/partitions/${listed.partition}/records/${listed.offset}`, { isolation: 'read_uncommitted' })
      /** @type {import('../core/resource.js').Resource<Api<'Record'>> | undefined} */
      const whole = listed.truncated ? inner.resource(() => url, { pollMs: 0 }) : undefined
      const view = (/** @type {Api<'Record'>} */ record) => recordView(topic, record, formats, copy)
      return () => (whole ? loaded(whole, view) : view(listed))
    })
    return {
      get title() {
        return `Offset ${records[index].offset} of partition ${records[index].partition}`
      },
      wide: true,
      atTop: true,
      body(fields) {
        formats = fields
        return html`
          <div class="row">
            ${stepButton('Previous', index - 1)}
            ${stepButton('Next', index + 1)}
            <small class="muted grow" aria-live="polite">Row ${index + 1} of ${records.length}</small>
            <small role="status">${status}</small>
          </div>
          ${current()}`
      },
    }
  })
}

/**
 * @param {string} topic
 * @param {Api<'Record'>} record
 * @param {Partial<import('../ui/fields.js').Fields>} formats the chosen format of "Key" and "Value"
 * @param {Copy} copy
 */
function recordView(topic, record, formats, copy) {
  const { deadLetter } = record
  const file = `${topic}-${record.partition}-${record.offset}`
  return html`
    ${facts({
      Record: html`
        ${recordLink(topic, record.partition, record.offset, Boolean(currentQuery().uncommitted))}
        ${record.truncated ? nothing : button('Produce again', () => produceAgain(topic, record), { kind: 'small' })}`,
      Time: html`${record.timestamp === '-1' ? 'None' : timestamp(Number(record.timestamp))}
        <span class="muted">(${record.timestamp}, ${record.timestampType})</span>`,
      ...(deadLetter && {
        'Dead letter of': html`
          ${recordLink(deadLetter.topic, deadLetter.partition, deadLetter.offset)}
          ${button('Redrive', () => redriveOne(topic, record), { kind: 'small' })}`,
        Failure: deadLetter.reason ?? 'Unknown',
      }),
    })}
    ${record.truncated ? notice('warning', 'This record is too large to show completely or to produce again. Read it with a Kafka client.') : nothing}
    ${contentSection('Key', record.key, formats.Key, `${file}.key`, copy)}
    ${contentSection('Value', record.value, formats.Value, `${file}.value`, copy)}
    ${record.headers.length ? html`
      <div class="card">${table({
        label: 'Headers',
        rows: record.headers,
        key: header => header,
        columns: [['Header', header => header.name, 'name mono'], ['Value', header => headerValue(header.value), 'name']],
      })}</div>` : nothing}`
}

/** @param {Api<'Bytes'>} value */
const headerValue = value => (value?.size && Object.keys(formatsOf(value))[0] !== 'hex' ? html`<code>${value.text}</code>` : preview(value))

/**
 * @param {string} topic
 * @param {number | null} partition
 * @param {string | null} offset
 * @param {boolean} [uncommitted]
 */
function recordLink(topic, partition, offset, uncommitted = false) {
  if (partition === null || offset === null) return html`<a href=${linkTo.topic(topic)}>${topic}</a>`
  const link = linkTo.record(topic, partition, offset, uncommitted)
  return html`<a href=${link}>${topic}, partition ${partition}, offset ${offset}</a>`
}

/**
 * @param {string} label
 * @param {Api<'Bytes'>} content
 * @param {string | undefined} chosenFormat
 * @param {string} fileName
 * @param {Copy} copy
 */
function contentSection(label, content, chosenFormat, fileName, copy) {
  if (!content?.size) return html`<div class="row"><h3>${label}</h3>${preview(content)}</div>`
  const formats = Object.entries(formatsOf(content))
  // The choice may be from another record.
  const [format] = formats.find(([name]) => name === chosenFormat) ?? formats[0]
  const whole = wholeText(content, format)
  const about = label.toLowerCase()
  return html`
    <div class="row">
      <h3>${label}</h3>
      <small class="muted grow">${bytes(content.size)}${content.schema ? `, schema id ${content.schema.id}` : nothing}</small>
      <select name=${label} class="small" aria-label="${label} format">
        ${formats.map(([name, text]) => html`<option value=${name} ?selected=${name === format}>${text}</option>`)}
      </select>
      ${whole ? button('Copy', () => copy(about, whole()), { kind: 'small', about }) : nothing}
      ${content.truncated ? nothing : button('Download', () => download(fileName, [rawBytes(content)]), { kind: 'small', about })}
    </div>
    ${contentBlock(label, content, format)}`
}
