// The records of a topic: the form that selects them, and the choice between browsing, searching and tailing.

import { timestamp } from '../core/format.js'
import { currentQuery, linkTo, navigate, withQuery } from '../core/location.js'
import { html, keyed, nothing, redraw } from '../core/render.js'
import { checkbox, fieldsOf, input, select } from '../ui/fields.js'
import { filterChoice } from '../ui/list.js'
import { button } from '../ui/page.js'
import { browse } from './browse.js'
import { exportRecords } from './export.js'
import { fixedLabels } from './numbers.js'
import { isSearch } from './reader.js'
import { search } from './search.js'
import { tail } from './tail.js'

const STARTS = { '': 'Newest', oldest: 'Oldest', offset: 'Offset', time: 'Time' }
const PLACES = { '': 'All parts', key: 'Keys', value: 'Values', headers: 'Headers' }

const FORMATS = { text: 'text', hex: 'hex', ...fixedLabels() }

/** @typedef {Partial<Record<'partitions' | 'from' | 'until' | 'isolation' | 'q' | 'in' | 'regex' | 'caseSensitive' | 'where', string>>} Selection */

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} topic
 */
export function recordsTab(scope, topic) {
  /** @type {Record<string, string | undefined> | undefined} the form's values, while they differ from the address */
  let draft
  let shownAddress = address()
  let submissions = 0
  let navigations = 0

  const results = scope.switching(() => `${address()} ${submissions}`, inner => {
    const selection = currentSelection()
    if (currentQuery().live) return tail(inner, topic, selection)
    return (isSearch(selection) ? search : browse)(inner, topic, selection)
  })

  const edited = (/** @type {Event} */ event) => {
    draft = fieldsOf(event)
    redraw()
  }

  const submit = (/** @type {Event} */ event) => {
    event.preventDefault()
    const fields = fieldsOf(event)
    // A filter applies to a running tail, unless the user has chosen a start or an end.
    show({ ...fields, time: instant(fields.time), until: instant(fields.until), live: !fields.start && !fields.until && currentQuery().live })
  }

  const toggleTail = () => {
    const fields = { ...(draft ?? currentQuery()), start: null, offset: null, time: null, until: null, only: null }
    navigate(withQuery(linkTo.topic(topic), { ...fields, ...shownFormats(), live: !currentQuery().live }))
  }

  /** @param {import('../core/location.js').Parameters} parameters */
  function show(parameters) {
    navigate(withQuery(linkTo.topic(topic), { ...parameters, ...shownFormats() }))
    shownAddress = address()
    submissions++
    redraw()
  }

  return () => {
    // After Back or a link, the form is created again with the values of the address.
    if (shownAddress !== address()) {
      shownAddress = address()
      draft = undefined
      navigations++
    }
    const isLive = Boolean(currentQuery().live)
    return html`
      <section class="card records" aria-label="Records">
        <div class="toolbar selection">
          ${keyed(navigations, html`<form @input=${edited} @submit=${submit}>${selectionFields(draft ?? currentQuery())}</form>`)}
          <div class="row">
            ${button(isLive ? 'Stop tail' : 'Live tail', toggleTail, { icon: isLive ? 'pause' : 'play' })}
            ${button('Export', () => exportRecords(topic, currentSelection()))}
            <span class="grow"></span>
            ${filterChoice('Format', 'format', { '': 'Best format', ...formatLabels('As') })}
            ${filterChoice('Key format', 'keyFormat', { '': 'Keys like values', ...formatLabels('Keys as') })}
          </div>
        </div>
        ${results()}
      </section>`
  }
}

/** @param {string | undefined} local */
const instant = local => local && new Date(local).toISOString()

/** @param {string | undefined} time */
const localTime = time => time && timestamp(time).slice(0, 19).replace(' ', 'T')

/** @param {string} prefix */
const formatLabels = prefix => Object.fromEntries(Object.entries(FORMATS).map(([name, label]) => [name, `${prefix} ${label}`]))

const shownFormats = () => ({ format: currentQuery().format, keyFormat: currentQuery().keyFormat })

/** Returns the parameters that select records. The formats only change how they are shown. */
const address = () => withQuery('', { ...currentQuery(), format: null, keyFormat: null })

/** @returns {Selection} the API's parameters for the address */
function currentSelection() {
  const query = currentQuery()
  return {
    partitions: query.partitions?.replace(/\s/g, ''),
    from: { oldest: 'earliest', offset: query.offset, time: query.time }[query.start ?? ''],
    until: query.only && /^\d+$/.test(query.offset ?? '') ? String(BigInt(query.offset ?? '') + 1n) : query.until,
    isolation: query.uncommitted && 'read_uncommitted',
    where: query.where?.trim(),
    ...(query.q && { q: query.q, in: query.in, regex: query.regex, caseSensitive: query.caseSensitive }),
  }
}

/** @param {Record<string, string | undefined>} chosen the current values, which decide which fields are shown */
function selectionFields(chosen) {
  const query = currentQuery()
  return html`
    <div class="row main">
      ${select('Start', 'start', STARTS, { value: query.start })}
      ${chosen.start === 'offset' ? input('Offset', 'offset', { value: query.offset, required: true, pattern: '\\d+' }) : nothing}
      ${chosen.start === 'time' ? input('Local time', 'time', { value: localTime(query.time), required: true, type: 'datetime-local' }) : nothing}
      ${chosen.start === 'time' || query.until ? input('Until', 'until', { value: localTime(query.until), type: 'datetime-local' }) : nothing}
      ${input('Partitions', 'partitions', { value: query.partitions, placeholder: 'All, or 0,4-7' })}
      ${input('Search', 'q', { value: query.q, type: 'search', placeholder: 'Text in keys, values or headers' })}
      ${input('JSON field', 'where', { value: query.where, type: 'search', placeholder: 'status=PAID && total>100' })}
      <button>${chosen.q || chosen.where ? 'Search' : 'Show'}</button>
    </div>
    <div class="row options">
      ${checkbox('Include uncommitted records', 'uncommitted', Boolean(query.uncommitted))}
      ${chosen.q ? select('Search in', 'in', PLACES, { value: query.in }) : nothing}
      ${chosen.q ? checkbox('Regular expression', 'regex', Boolean(query.regex)) : nothing}
      ${chosen.q ? checkbox('Match case', 'caseSensitive', Boolean(query.caseSensitive)) : nothing}
    </div>`
}
