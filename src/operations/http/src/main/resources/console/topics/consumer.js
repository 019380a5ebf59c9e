// The parts that describe one consumer of a topic, of any kind.

import { compact, count, duration, plural } from '../core/format.js'
import { linkTo, withQuery } from '../core/location.js'
import { html } from '../core/render.js'
import { beyondEndBadge } from '../groups/list.js'
import { badge } from '../ui/page.js'

/** @typedef {Api<'TopicConsumer'>} Consumer */

/** @param {Consumer} consumer */
export const consumerKey = ({ kind, database, name }) => JSON.stringify([kind, database, name])

/** @param {number} perSecond */
export const rate = perSecond => (perSecond > 0 && perSecond < 0.1 ? '< 0.1' : compact(perSecond))

/**
 * A table has no page, and the group of a position may exist only while it runs.
 * @param {Consumer} consumer
 */
function pageOf({ kind, name, database, running }) {
  if (kind === 'inbox') return database && withQuery(linkTo.outbox(database, 'inbox'), { inbox: name })
  if (kind === 'intake') return linkTo.topic(name)
  return kind === 'table' || (kind === 'position' && !running) ? null : linkTo.group(name)
}

/** @param {Consumer} consumer */
export function consumerLink(consumer) {
  const link = pageOf(consumer)
  return link ? html`<a href=${link}>${consumer.name}</a>` : html`<span>${consumer.name}</span>`
}

/**
 * Returns a badge for each problem.
 * @param {Consumer} consumer
 */
export const problems = ({ lostRecords, partitionsBeyondEnd }) => [
  ...(lostRecords ? [html` ${badge(`Lost ${plural(lostRecords, 'record')}`, 'bad')}`] : []),
  ...(partitionsBeyondEnd ? [html` ${beyondEndBadge()}`] : []),
]

/** @param {Consumer} consumer */
export const lagText = ({ lag, lagMs }) => (lag === null ? 'lag unknown' : lag === 0 ? 'no lag' : `lag ${count(lag)}${lagMs ? ` (${duration(lagMs)})` : ''}`)
