// The key and the value of a row in an outbox.

import { html } from '../core/render.js'
import { preview } from '../records/content.js'
import { facts } from '../ui/page.js'

/** @typedef {{ key?: Api<'Bytes'>, value?: Api<'Bytes'> }} Row */

/** @param {Api<'Bytes'> | undefined} part undefined if the user may not read the topic */
export function content(part) {
  return part === undefined ? html`<span class="muted">hidden</span>` : preview(part)
}

/** @type {import('../ui/table.js').Column<Row>[]} */
export const CONTENT_COLUMNS = [
  ['Key', row => content(row.key), 'key'],
  ['Value', row => content(row.value), 'content'],
]

/** @param {Api<'Bytes'> | undefined} part */
const whole = part => (part?.text ? html`<code>${part.text}${part.truncated ? '…' : ''}</code>` : content(part))

/**
 * Shows which row a dialog is about.
 * @param {Row} row
 */
export const contentFacts = ({ key, value }) => facts({ Key: whole(key), Value: content(value) })
