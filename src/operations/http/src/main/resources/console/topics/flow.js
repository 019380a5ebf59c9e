// A diagram of who writes to a topic and who reads it. It consists of lists and links, and flow.css draws the arrows.

import { count, plural, words } from '../core/format.js'
import { api } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing, repeat } from '../core/render.js'
import { card, notice } from '../ui/page.js'
import { consumerKey, consumerLink, lagText, problems, rate } from './consumer.js'
import { topicLink } from './links.js'

const MOST_BOXES = 5
const MOST_WRITERS = 1000

/** Each request for the consumers runs a query in PostgreSQL. */
export const CONSUMERS_POLL_MS = 10_000

const WRITER_NAMES = { client: 'No client id', outbox: 'Outbox', link: 'Link', 'dead-letters': 'Dead letters of a queue', others: 'Other writers' }

/** @param {Api<'TopicWriter'>[]} writers */
const sumOfRates = writers => rate(writers.reduce((sum, writer) => sum + writer.recordsPerSecond, 0))

/** @param {unknown} text */
const remark = text => html`<li><div class="box remark">${text}</div></li>`

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} topic
 */
export function topicFlow(scope, topic) {
  /** @type {import('../ui/list.js').PageResource<Api<'TopicWriter'>>} */
  const writers = scope.resource(() => api(path`/topics/${topic}/writers`, { limit: MOST_WRITERS }))
  /** @type {import('../core/resource.js').Resource<Api<'TopicConsumerPage'>>} */
  const consumers = scope.resource(
    () => api(path`/topics/${topic}/consumers`, { sort: 'lag', descending: true, limit: MOST_BOXES }), { pollMs: CONSUMERS_POLL_MS })

  return () => {
    const unreachable = writers.value?.unreachableNodes ?? []
    const missing = (/** @type {unknown} */ error) => remark(error ? 'Unavailable' : 'Loading…')
    return card('Flow', html`
      ${(writers.value && writers.error) || (consumers.value && consumers.error) ? notice('warning', 'The flow may be outdated, because its last request failed.') : nothing}
      ${unreachable.length ? notice('warning', `Writers may be missing, because these nodes do not respond: ${unreachable.join(', ')}.`) : nothing}
      <div class="flow">
        <h3 class="writers">Written by</h3>
        <ul class="writers" role="list" aria-label="Written by">${writers.value ? writerBoxes(writers.value.items) : missing(writers.error)}</ul>
        <div class="topic">
          <div class="box">
            <strong>${topic}</strong>
            <small>Topic${writers.value ? ` · ${sumOfRates(writers.value.items)} records/s` : nothing}</small>
          </div>
        </div>
        <h3 class="readers">Read by</h3>
        <ul class="readers" role="list" aria-label="Read by">${consumers.value ? consumerBoxes(consumers.value) : missing(consumers.error)}</ul>
      </div>`)
  }
}

/** @param {Api<'TopicWriter'>[]} writers highest rate first */
function writerBoxes(writers) {
  if (!writers.length) return remark('No recent writers')
  const rest = writers.slice(MOST_BOXES)
  return html`
    ${writers.slice(0, MOST_BOXES).map(({ kind, clientId, recordsPerSecond }) => html`
      <li>
        <div class="box">
          <span>${clientId || WRITER_NAMES[kind]}</span>
          <small>${kind === 'client' ? 'Client · ' : nothing}${rate(recordsPerSecond)} records/s</small>
        </div>
      </li>`)}
    ${rest.length ? remark(`${count(rest.length)} more, with ${sumOfRates(rest)} records/s`) : nothing}`
}

/** @param {Api<'TopicConsumerPage'>} page highest lag first */
function consumerBoxes({ items, total, hidden, warning }) {
  if (!total && !hidden) return remark(warning ? 'Unavailable' : 'No consumers')
  return html`
    ${repeat(items, consumerKey, consumer => html`
      <li>
        <div class="box">
          <span>${consumerLink(consumer)}${problems(consumer)}</span>
          <small>${words(consumer.kind)} · ${consumer.running ? `${rate(consumer.recordsPerSecond)} records/s` : 'stopped'} · ${lagText(consumer)}</small>
        </div>
        ${consumer.deadLetterTopic
          ? html`<div class="dead-letters"><div class="box"><small>Dead letters go to</small> ${topicLink(consumer.deadLetterTopic)}</div></div>`
          : nothing}
      </li>`)}
    ${total > items.length ? remark(`${count(total - items.length)} more in the list below`) : nothing}
    ${hidden ? remark(`${plural(hidden, 'consumer')} that you may not see`) : nothing}`
}
