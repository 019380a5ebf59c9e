// A table of one page of a long list. The filter and the page number are in the address.

import { count } from '../core/format.js'
import { changeQuery, currentQuery } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { button, notice } from './page.js'
import { emptyState, loaded } from './states.js'
import { sorting, table } from './table.js'

const PAGE_SIZE = 50
const TYPING_PAUSE_MS = 150

/** @type {[string, unknown]} */
const INCOMPLETE = ['Nothing to show', 'The list is incomplete, so there may be more.']

/**
 * @template T
 * @typedef {{ items: T[], total: number, unreachableNodes?: number[], warning?: string | null }} Page
 */

/**
 * @template T
 * @typedef {import('../core/resource.js').Resource<Page<T>>} PageResource
 */

const pageNumber = () => Math.max(1, parseInt(currentQuery().page ?? '', 10) || 1)

/** Returns the API's parameters for the current page. */
export const paging = () => ({ skip: (pageNumber() - 1) * PAGE_SIZE, limit: PAGE_SIZE })

/** Returns the API's parameters for the current page and filter. */
export const filteredPaging = () => ({ ...paging(), filter: currentQuery().filter })

let typingTimer = 0

/**
 * The field that filters a list. The key "/" moves the focus to it.
 * @param {string} label
 */
export function filterField(label) {
  const typed = (/** @type {Event} */ event) => {
    const input = /** @type {HTMLInputElement} */ (event.target)
    const apply = () => input.isConnected && changeQuery({ filter: input.value, page: null }, { replace: true })
    clearTimeout(typingTimer)
    typingTimer = setTimeout(apply, TYPING_PAUSE_MS)
  }
  return html`
    <input type="search" aria-label=${label} aria-keyshortcuts="/" placeholder=${label} maxlength="1000"
      .value=${currentQuery().filter ?? ''} @input=${typed}>`
}

/**
 * Names the parameter that a link has narrowed a list with, and offers to remove it.
 * @param {string} parameter
 * @param {string} text precedes the value
 * @param {string} label of the button
 */
export function scopeNote(parameter, text, label) {
  const value = currentQuery()[parameter]
  const remove = () => changeQuery({ [parameter]: null, page: null })
  return value ? html`<span>${text} <strong>${value}</strong></span>${button(label, remove, { kind: 'small quiet' })}` : nothing
}

/**
 * A choice that narrows a list.
 * @param {string} label
 * @param {string} parameter
 * @param {Record<string, string>} labels by value; the empty value is the default
 */
export function filterChoice(label, parameter, labels) {
  const chosen = (/** @type {Event} */ event) =>
    changeQuery({ [parameter]: /** @type {HTMLSelectElement} */ (event.target).value, page: null })
  const current = currentQuery()[parameter] ?? ''
  const values = ['', ...Object.keys(labels).filter(Boolean)]
  return html`
    <select aria-label=${label} @change=${chosen}>
      ${values.map(value => html`<option value=${value} .selected=${value === current}>${labels[value]}</option>`)}
    </select>`
}

/**
 * @template T
 * @param {PageResource<T>} resource
 * @param {object} list
 * @param {string} list.label
 * @param {(row: T) => unknown} list.key
 * @param {import('./table.js').Column<T>[]} list.columns
 * @param {(row: T) => unknown} [list.detail]
 * @param {[string, unknown]} list.empty the title and the advice for a list without items
 * @param {unknown} [list.toolbar]
 * @param {string} [list.scopedBy] a parameter that selects the list, and does not count as a filter
 */
export const pagedList = (resource, { label, key, columns, detail, empty, toolbar, scopedBy }) => html`
  <section class="card" aria-label=${label}>
    ${toolbar ? html`<div class="toolbar">${toolbar}</div>` : nothing}
    ${loaded(resource, page => html`
      ${gapsOf(page)}
      ${page.items.length
        ? table({ label, rows: page.items, key, columns, detail })
        : noRows(page.total, gapsOf(page).length ? INCOMPLETE : empty, scopedBy)}
      ${page.total ? pager(page.total) : nothing}`)}
  </section>`

/**
 * Returns a notice for each reason why a list is incomplete.
 * @param {Page<unknown>} page
 */
export const gapsOf = ({ warning, unreachableNodes = [] }) =>
  [warning, unreachableNodes.length && `This list may be incomplete, because these nodes do not respond: ${unreachableNodes.join(', ')}.`]
    .flatMap(text => (text ? [notice('warning', text)] : []))

/**
 * @param {number} total
 * @param {[string, unknown]} empty
 * @param {string} [scopedBy]
 */
function noRows(total, empty, scopedBy) {
  if (total) return emptyState('This page is empty', 'The list ends on an earlier page.')
  return Object.keys(currentQuery()).some(name => name !== scopedBy && !(name in sorting())) ? emptyState('No matches', 'Change or clear the filter.') : emptyState(...empty)
}

/** @param {number} total */
function pager(total) {
  const page = pageNumber()
  const last = Math.ceil(total / PAGE_SIZE)
  const range = `${count(Math.min(paging().skip + 1, total))}–${count(Math.min(page * PAGE_SIZE, total))}`
  const step = (/** @type {string} */ label, /** @type {number} */ target) =>
    button(label, () => changeQuery({ page: target > 1 && target }), {
      kind: 'small',
      unavailable: target < 1 || target > last || target === page,
    })
  return html`
    <footer class="toolbar pager">
      <small class="muted" role="status">${range} of ${count(total)}</small>
      <div class="row" ?hidden=${last === 1 && page === 1}>
        ${step('First', 1)}${step('Previous', Math.min(page - 1, last))}${step('Next', page + 1)}${step('Last', last)}
      </div>
    </footer>`
}
