// The file formats of an export.

import { asFixed } from './content.js'

/** @typedef {{ topic: string, format?: string, keyFormat?: string }} Shown the topic, and the formats that the user has chosen for its table */

/**
 * @typedef {object} FileFormat
 * @property {string} start
 * @property {(record: Api<'Record'>, shown: Shown) => string} line
 */

/**
 * Returns a key or value as the field that `rowlock consume --json` prints for it.
 * @param {string} name
 * @param {Api<'Bytes'>} content
 */
const field = (name, content) => (content?.base64 === undefined ? { [name]: content?.text ?? null } : { [`${name}Base64`]: content.base64 })

/** @param {Api<'Record'>} record */
const headersOf = record => record.headers.map(({ name, value }) => ({ name, ...field('value', value) }))

/**
 * @param {Api<'Bytes'>} content
 * @param {string} [format]
 */
const cellText = (content, format) =>
  content ? asFixed(content, format) ?? content.schema?.json ?? content.text ?? `base64:${content.base64}` : ''

/**
 * A spreadsheet runs a cell that starts with an equals, plus, minus or at sign, even in quotes. An apostrophe makes it text.
 * @param {string} text
 */
function csvCell(text) {
  const isFormula = /^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(text) && !/^-\d+(\.\d+)?$/.test(text)
  return `"${isFormula ? "'" : ''}${text.replaceAll('"', '""')}"`
}

/** @param {string} millis */
function isoTime(millis) {
  const date = new Date(Number(millis))
  return millis === '-1' ? '' : Number.isNaN(date.getTime()) ? millis : date.toISOString()
}

/** @type {Record<string, FileFormat>} by the file's extension */
export const FILE_FORMATS = {
  jsonl: {
    start: '',
    line(record, { topic }) {
      const { partition, offset, timestamp, key, value } = record
      const content = JSON.stringify({ ...field('key', key), ...field('value', value), headers: headersOf(record) })
      // JavaScript's numbers would round a large offset or timestamp.
      return `{"topic":${JSON.stringify(topic)},"partition":${partition},"offset":${offset},"timestamp":${timestamp},${content.slice(1)}\n`
    },
  },
  csv: {
    // Excel reads a file as UTF-8 only after a byte order mark.
    start: '\ufeffpartition,offset,time,key,value,headers\r\n',
    line(record, { format, keyFormat = format }) {
      const texts = [cellText(record.key, keyFormat), cellText(record.value, format), record.headers.length ? JSON.stringify(headersOf(record)) : '']
      return `${[record.partition, record.offset, isoTime(record.timestamp), ...texts.map(csvCell)].join(',')}\r\n`
    },
  },
}
