// The table of records that browsing, searching and tailing share.

import { timestamp } from '../core/format.js'
import { currentQuery } from '../core/location.js'
import { html, nothing, repeat } from '../core/render.js'
import { ranges } from '../topics/links.js'
import { badge, button, notice, rowButton } from '../ui/page.js'
import { excerpt, preview } from './content.js'
import { showRecord } from './details.js'
import { findersOf, firstMatch } from './matches.js'
import { isWholeTopic } from './reader.js'
import { redriveAll, redriveListed, redriveOne, redriveSelected } from './redrive.js'

const MAX_TITLE_CHARACTERS = 1000

/**
 * @param {string} topic
 * @param {Api<'Record'>[]} records
 * @param {import('./tab.js').Selection} selection what the records are a part of
 */
export function recordTable(topic, records, selection) {
  const { format, keyFormat = format } = currentQuery()
  const [inKeys, inValues, inHeaders] = [findersOf('key'), findersOf('value'), findersOf('headers')]
  const hasDeadLetters = records.some(record => record.deadLetter)

  const row = (/** @type {Api<'Record'>} */ record) => {
    const position = `partition ${record.partition}, offset ${record.offset}`
    const show = () => showRecord(topic, [...records], record)
    // A click anywhere opens the record, unless the user selects text or presses a button.
    const clicked = (/** @type {Event} */ event) =>
      getSelection()?.isCollapsed && !(/** @type {Element} */ (event.target).closest('button')) && show()
    return html`
      <tr @click=${clicked}>
        <td>${rowButton(record.timestamp === '-1' ? 'No timestamp' : timestamp(Number(record.timestamp)), position, show)}</td>
        <td class="number" data-label="Partition">${record.partition}</td>
        <td class="number" data-label="Offset" title=${record.offset}>${record.offset}</td>
        <td class="record-key" title=${record.key?.text?.slice(0, MAX_TITLE_CHARACTERS) ?? nothing}>${preview(record.key, keyFormat, inKeys)}</td>
        <td class="record-value">${matchingHeader(record, inHeaders)}${preview(record.value, format, inValues)}</td>
        ${hasDeadLetters ? html`
          <td title=${record.deadLetter?.reason ?? nothing}>${record.deadLetter?.reason}</td>
          <td class="actions">${record.deadLetter ? rowButton('Redrive', position, () => redriveOne(topic, record)) : nothing}</td>` : nothing}
      </tr>`
  }

  return html`
    ${hasDeadLetters ? notice('info', html`
      <div class="row">
        <span class="grow">This topic has dead letters. A redrive returns them to the consumers that have failed.</span>
        ${button('Redrive listed', () => redriveListed(topic, records), { kind: 'small' })}
        ${isWholeTopic(selection)
          ? button('Redrive all', () => redriveAll(topic), { kind: 'small' })
          : button('Redrive all matches', () => redriveSelected(topic, selection), { kind: 'small' })}
      </div>`) : nothing}
    <div class="table">
      <table aria-label="Records">
        <thead>
          <tr>
            <th scope="col">Time</th>
            <th scope="col" class="number">Partition</th>
            <th scope="col" class="number">Offset</th>
            <th scope="col">Key</th>
            <th scope="col">Value</th>
            ${hasDeadLetters ? html`<th scope="col">Failure</th><th scope="col"><span class="unseen">Actions</span></th>` : nothing}
          </tr>
        </thead>
        <tbody>${repeat(records, record => `${record.partition}:${record.offset}:${record.timestamp}`, row)}</tbody>
      </table>
    </div>`
}

/**
 * The table has no column for headers, so one that matches the search precedes the value.
 * @param {Api<'Record'>} record
 * @param {import('./matches.js').Finder[]} finders
 */
function matchingHeader({ key, value, headers }, finders) {
  const isMatch = (/** @type {string} */ text) => firstMatch(text, finders)
  if (!finders.length || (!currentQuery().in && [key, value].some(part => isMatch(part?.schema?.json ?? part?.text ?? '')))) return nothing
  const line = headers.map(header => `${header.name}: ${header.value?.text ?? ''}`).find(isMatch)
  return line ? html`${badge('Header')} ${excerpt(line, finders)} ` : nothing
}

/**
 * The line above the table.
 * @param {unknown} status
 * @param {unknown} actions
 * @param {number[]} [unavailablePartitions]
 */
export const statusLine = (status, actions, unavailablePartitions = []) => html`
  <div class="toolbar status"><div class="row grow">${status}</div><div class="row">${actions}</div></div>
  ${unavailablePartitions.length
    ? notice('warning', `Records may be missing, because no leader responds for these partitions: ${ranges(unavailablePartitions)}.`)
    : nothing}`
