// Says whose unread records a purge or a deletion removes.

import { count, plural } from '../core/format.js'
import { api, messageOf } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { notice } from '../ui/page.js'
import { CONSUMERS_POLL_MS } from './flow.js'

const MOST_NAMES = 10
const MOST_CONSUMERS = 1000

/**
 * A failure is only reported, because it must not prevent the deletion.
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} topic
 */
export function unreadRecords(scope, topic) {
  /** @type {import('../core/resource.js').Resource<Api<'TopicConsumerPage'>>} */
  const consumers = scope.resource(
    () => api(path`/topics/${topic}/consumers`, { sort: 'unreadRecords', descending: true, limit: MOST_CONSUMERS }), { pollMs: CONSUMERS_POLL_MS })

  return () => {
    const { value, error } = consumers
    const failure = notice('warning', `The console cannot check for unread records. ${messageOf(error)}`)
    return html`<div class="stack" role="status">${error ? failure : value ? losses(value) : html`<p class="muted">Checking for unread records…</p>`}</div>`
  }
}

/** @param {Api<'TopicConsumerPage'>} page most unread records first */
function losses({ items, total, hidden, warning }) {
  const losers = items.filter(each => each.unreadRecords !== 0)
  const more = losers.length - MOST_NAMES
  const isComplete = !hidden && !warning && total === items.length
  return html`
    ${losers.length ? notice('warning', html`
      These consumers lose records that they have not read:
      <ul>
        ${losers.slice(0, MOST_NAMES).map(({ kind, name, unreadRecords: unread }) => html`
          <li>The ${kind === 'position' ? 'group' : kind} <strong>${name}</strong>: ${unread === null ? 'an unknown number' : plural(unread, 'record')}</li>`)}
        ${more > 0 ? html`<li>${count(more)} more${total > items.length ? ', at least' : nothing}</li>` : nothing}
      </ul>`) : nothing}
    ${!losers.length && isComplete ? html`<p>No consumer has unread records.</p>` : nothing}
    ${hidden ? notice('warning', `${plural(hidden, 'consumer')} that you may not see can lose records.`) : nothing}
    ${warning ? notice('warning', warning) : nothing}`
}
