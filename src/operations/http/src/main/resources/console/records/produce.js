// The dialog that produces a record.

import { jsonError } from '../core/json.js'
import { html, nothing } from '../core/render.js'
import { SCHEMA_TYPES, typeOf } from '../schemas/registry.js'
import { openDialog } from '../ui/dialog.js'
import { input, optionalNumber, pairs, select, textArea } from '../ui/fields.js'
import { notice } from '../ui/page.js'
import { FIXED_FORMATS, fixedBytes, fixedLabels } from './numbers.js'
import { idempotentWriter, producedAt } from './writer.js'

const FORMATS = { text: 'Text', json: 'JSON', hex: 'Hex', base64: 'Base64', ...fixedLabels() }

/** @typedef {import('../schemas/registry.js').Version} Version */

/** @param {Version} [version] */
const formatsWith = version => ({ ...(version && { schema: `${SCHEMA_TYPES[typeOf(version)]} (version ${version.version})` }), ...FORMATS })

/**
 * Explains how a key or value is written, if the topic has a schema for it.
 * @param {'key' | 'value'} part
 * @param {Version | undefined} version
 * @param {string} [format]
 */
function schemaAdvice(part, version, format = 'schema') {
  if (!version || format === 'tombstone') return nothing
  if (format !== 'schema') return notice('warning', `This format ignores the schema ${version.subject}, so consumers may fail to read the ${part}.`)
  return html`
    <small class="muted">Enter the ${part} as JSON. The node encodes it with the latest schema of ${version.subject}.</small>
    ${typeOf(version) === 'PROTOBUF' ? input(`Message type of the ${part}`, `${part}Message`, { placeholder: 'The first in the schema' }) : nothing}`
}

/**
 * @param {Api<'Topic'>} topic
 * @param {import('../schemas/registry.js').TopicSchemas} [schemas] absent if the registry has not responded
 */
export function produceRecord({ name, partitions }, schemas) {
  const write = idempotentWriter(name)
  openDialog({
    title: `Produce a record to ${name}`,
    wide: true,
    body: ({ keyFormat, valueFormat }) => html`
      <div class="fields">
        ${input('Key', 'key', { placeholder: 'No key' })}
        ${select('Key format', 'keyFormat', formatsWith(schemas?.key))}
        ${select('Value format', 'valueFormat', { ...formatsWith(schemas?.value), tombstone: 'Tombstone (null)' })}
        ${input('Partition', 'partition', { type: 'number', min: 0, placeholder: `Automatic (0–${partitions - 1})` })}
      </div>
      ${schemas ? nothing : notice('warning', 'The console cannot read the schema registry, so it does not know whether this topic has a schema.')}
      ${schemaAdvice('key', schemas?.key, keyFormat)}
      ${schemaAdvice('value', schemas?.value, valueFormat)}
      ${valueFormat === 'tombstone' ? nothing : textArea('Value', 'value', { rows: 9 })}
      ${textArea('Headers', 'headers', { rows: 2, hint: 'One name=value on each line. Ctrl+Enter produces the record.' })}`,
    action: {
      label: 'Produce',
      async run(fields) {
        const record = {
          key: fields.key ? encode('key', fields.key, fields.keyFormat) : null,
          value: fields.valueFormat === 'tombstone' ? null : encode('value', fields.value, fields.valueFormat),
          headers: pairs(fields.headers).map(([header, value]) => ({ name: header, value })),
          partition: optionalNumber(fields.partition),
        }
        const results = await write({
          records: [record],
          ...(fields.keyFormat === 'schema' && { keySubject: schemas?.key?.subject, keySchemaId: schemas?.key?.id, keyMessage: fields.keyMessage || undefined }),
          ...(fields.valueFormat === 'schema' && { valueSubject: schemas?.value?.subject, valueMessage: fields.valueMessage || undefined }),
        })
        return producedAt(results)
      },
    },
  })
}

/**
 * JSON is sent as the text that the user typed, so that large numbers keep their digits.
 * @param {string} part "key" or "value"
 * @param {string} text
 * @param {string} format
 */
function encode(part, text, format) {
  const compact = text.replace(/\s/g, '')
  if (format === 'base64') return { base64: compact }
  if (format === 'hex') {
    if (compact.length % 2 || /[^0-9a-f]/i.test(compact)) throw new Error(`The ${part} is not hex. Use pairs of digits, such as 00 ff.`)
    return { base64: btoa(compact.replace(/../g, pair => String.fromCharCode(parseInt(pair, 16)))) }
  }
  if (format in FIXED_FORMATS) {
    const data = fixedBytes(format, text.trim())
    if (!data) throw new Error(`The ${part} is not a valid ${FIXED_FORMATS[format].label}. Check its digits and its range.`)
    return { base64: btoa(String.fromCharCode(...data)) }
  }
  const error = format === 'json' && jsonError(text)
  if (error) throw new Error(`The ${part} is not valid JSON: ${error}`)
  return { text }
}
