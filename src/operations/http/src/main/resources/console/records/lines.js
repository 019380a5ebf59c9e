// Reads a file of JSON lines as records.

import { plural } from '../core/format.js'
import { messageOf } from '../core/http.js'

const BASE64 = /^[A-Za-z\d+/]*={0,2}$/

/** @typedef {string | { base64: string } | null} Content */
/** @typedef {{ key: Content, value: Content, headers: { name: string, value: Content }[], partition?: number, timestamp?: string }} NewRecord */
/** @typedef {{ number: number, characters: number, record: NewRecord }} Line */

/**
 * Checks the whole file, so that a bad line is found before any record is written.
 * @param {File} file
 * @param {number} [partitions] those of the topic, if the records keep theirs
 * @returns {Promise<Line[]>}
 */
export async function readLines(file, partitions) {
  const lines = decode(await file.arrayBuffer()).split('\n').flatMap((text, index) => {
    try {
      return text.trim() ? [{ number: index + 1, characters: text.length, record: parse(JSON.parse(text), partitions) }] : []
    } catch (error) {
      const cause = error instanceof SyntaxError ? 'it is not JSON. Each line must be one complete object' : messageOf(error)
      throw new Error(`Cannot read line ${index + 1}: ${cause}. Nothing was imported.`)
    }
  })
  if (!lines.length) throw new Error('The file has no records.')
  return lines
}

/** @param {ArrayBuffer} bytes */
function decode(bytes) {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    throw new Error('The file is not UTF-8. Save it as UTF-8.')
  }
}

/**
 * @param {any} line
 * @param {number} [partitions]
 * @returns {NewRecord}
 */
function parse(line, partitions) {
  if (line?.value === undefined && line?.valueBase64 === undefined) throw new Error('it has no field "value". For a tombstone, write "value":null')
  const { partition, timestamp, headers = [] } = line
  if (!Array.isArray(headers) || headers.some(header => typeof header?.name !== 'string')) throw new Error('"headers" is not an array of objects with a "name"')
  if (!/^(-1|\d{1,15})$/.test(timestamp ?? '-1')) throw new Error('"timestamp" is not a number of milliseconds')
  if (partitions && !(Number.isInteger(partition) && partition >= 0 && partition < partitions)) {
    throw new Error(`it names ${partition === undefined ? 'no partition' : `partition ${partition}`}, and the topic has ${plural(partitions, 'partition')}`)
  }
  return {
    key: content(line, 'key'),
    value: content(line, 'value'),
    headers: headers.map(header => ({ name: header.name, value: content(header, 'value') })),
    partition: partitions && partition,
    timestamp: timestamp?.toString(),
  }
}

/**
 * A browser would round the numbers in a key or value that is JSON itself.
 * @param {any} object
 * @param {string} name
 * @returns {Content}
 */
function content(object, name) {
  const plain = object[name] ?? null
  const base64 = object[`${name}Base64`] ?? (Object.keys(plain ?? {}).length === 1 ? plain.base64 : undefined)
  if (base64 !== undefined) {
    if (typeof base64 !== 'string' || !BASE64.test(base64)) throw new Error(`its ${name} is not Base64`)
    return { base64 }
  }
  if (`${name}SchemaId` in object || (plain !== null && typeof plain !== 'string')) {
    throw new Error(`its ${name} is not a string, or is decoded. Load such a file with rowlock produce --from-json`)
  }
  return plain
}
