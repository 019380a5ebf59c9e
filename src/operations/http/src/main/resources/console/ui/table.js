// Tables.

import { changeQuery, currentQuery } from '../core/location.js'
import { html, nothing, repeat } from '../core/render.js'
import { icon } from './icons.js'

/**
 * The heading, the content of a cell, the cell's CSS classes, and the API's name of the field if the column can be sorted.
 * The classes are "name", "key", "content", "number", "actions", "mono" and "nowrap". A phone shows "lead" beside the first column,
 * and hides "minor".
 * @template T
 * @typedef {[string, (row: T) => unknown, string?, string?]} Column
 */

/** Returns the API's parameters for the order in the address. */
export const sorting = () => ({ sort: currentQuery().sort, descending: currentQuery().descending })

/**
 * A number sorts with the highest first, and a second click reverses the order.
 * @template T
 * @param {Column<T>} column
 */
function heading([label, , kind = '', field]) {
  const isNumber = kind.includes('number')
  const { sort, descending } = sorting()
  const isSorted = Boolean(field) && sort === field
  const choose = () => changeQuery({ sort: field, descending: isSorted ? !descending : isNumber, page: null })
  return html`
    <th scope="col" class=${isNumber ? 'number' : nothing} aria-sort=${isSorted ? (descending ? 'descending' : 'ascending') : nothing}>
      ${field
        ? html`<button type="button" class="sort" aria-label="Sort by ${label}" @click=${choose}>${label}${icon(isSorted ? (descending ? 'down' : 'up') : 'sort')}</button>`
        : html`<span class=${kind.includes('actions') ? 'unseen' : nothing}>${label}</span>`}
    </th>`
}

/**
 * @template T
 * @param {object} table
 * @param {string} table.label
 * @param {T[]} table.rows
 * @param {(row: T) => unknown} table.key identifies a row, so that it keeps the focus when rows move
 * @param {Column<T>[]} table.columns
 * @param {(row: T) => unknown} [table.detail] a long text, which gets the whole width below its row
 */
export const table = ({ label, rows, key, columns, detail }) => html`
  <div class="table">
    <table aria-label=${label}>
      <thead>
        <tr>${columns.map(heading)}</tr>
      </thead>
      <tbody>
        ${repeat(rows, key, row => html`
          <tr>${columns.map(([name, cell, kind]) => html`<td class=${kind ?? nothing} data-label=${name}>${cell(row)}</td>`)}</tr>
          ${detail ? html`<tr class="detail"><td colspan=${columns.length}>${detail(row)}</td></tr>` : nothing}`)}
      </tbody>
    </table>
  </div>`
