// The dialog that shows one record.

import { download } from '../core/download.js'
import { bytes, timestamp } from '../core/format.js'
import { api } from '../core/http.js'
import { linkTo, path, withQuery } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { openDialog } from '../ui/dialog.js'
import { button, facts, notice } from '../ui/page.js'
import { loaded } from '../ui/states.js'
import { table } from '../ui/table.js'
import { contentBlock, formatsOf, preview, rawBytes } from './content.js'
import { redriveOne } from './redrive.js'

/**
 * @param {string} topic
 * @param {Api<'Record'>} listed the record from a list, which may be truncated
 */
export function showRecord(topic, listed) {
  const { partition, offset } = listed
  openDialog(scope => {
    const url = api(path`/topics/${topic}/partitions/${partition}/records/${offset}`, { isolation: 'read_uncommitted' })
    /** @type {import('../core/resource.js').Resource<Api<'Record'>> | undefined} */
    const whole = listed.truncated ? scope.resource(() => url, { pollMs: 0 }) : undefined
    return {
      title: `Offset ${offset} of partition ${partition}`,
      wide: true,
      body(fields) {
        const view = (/** @type {Api<'Record'>} */ record) => recordView(topic, record, fields)
        return whole ? loaded(whole, view) : view(listed)
      },
    }
  })
}

/**
 * @param {string} topic
 * @param {Api<'Record'>} record
 * @param {Partial<import('../ui/fields.js').Fields>} formats the chosen format of "Key" and "Value"
 */
function recordView(topic, record, formats) {
  const { deadLetter } = record
  const file = `${topic}-${record.partition}-${record.offset}`
  return html`
    ${facts({
      Record: recordLink(topic, record.partition, record.offset),
      Time: html`${record.timestamp === '-1' ? 'None' : timestamp(Number(record.timestamp))}
        <span class="muted">(${record.timestamp}, ${record.timestampType})</span>`,
      ...(deadLetter && {
        'Dead letter of': html`
          ${recordLink(deadLetter.topic, deadLetter.partition, deadLetter.offset)}
          ${button('Redrive', () => redriveOne(topic, record), { kind: 'small' })}`,
        Failure: deadLetter.reason ?? 'Unknown',
      }),
    })}
    ${record.truncated ? notice('warning', 'This record is too large to show completely. Read it with a Kafka client.') : nothing}
    ${contentSection('Key', record.key, formats.Key, `${file}.key`)}
    ${contentSection('Value', record.value, formats.Value, `${file}.value`)}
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
 */
function recordLink(topic, partition, offset) {
  if (partition === null || offset === null) return html`<a href=${linkTo.topic(topic)}>${topic}</a>`
  const link = withQuery(linkTo.topic(topic), { start: 'offset', offset, partitions: partition })
  return html`<a href=${link}>${topic}, partition ${partition}, offset ${offset}</a>`
}

/**
 * @param {string} label
 * @param {Api<'Bytes'>} content
 * @param {string | undefined} chosenFormat
 * @param {string} fileName
 */
function contentSection(label, content, chosenFormat, fileName) {
  if (!content?.size) return html`<div class="row"><h3>${label}</h3>${preview(content)}</div>`
  const formats = Object.entries(formatsOf(content))
  return html`
    <div class="row">
      <h3>${label}</h3>
      <small class="muted grow">${bytes(content.size)}${content.schema ? `, schema id ${content.schema.id}` : nothing}</small>
      <select name=${label} class="small" aria-label="${label} format">
        ${formats.map(([name, text]) => html`<option value=${name}>${text}</option>`)}
      </select>
      ${content.truncated ? nothing : button('Download', () => download(fileName, [rawBytes(content)]), { kind: 'small', about: label.toLowerCase() })}
    </div>
    ${contentBlock(label, content, chosenFormat ?? formats[0][0])}`
}
