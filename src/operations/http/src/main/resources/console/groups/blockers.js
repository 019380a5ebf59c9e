// The failing records and the open transactions that consumers wait for.

import { count, timestamp } from '../core/format.js'
import { api } from '../core/http.js'
import { linkTo, withQuery } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { notice } from '../ui/page.js'

const MOST_SHOWN = 5

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} owner the route of a group or a topic
 */
export function blockerNotices(scope, owner) {
  /** @type {import('../ui/list.js').PageResource<Api<'Blocker'>>} */
  const blockers = scope.resource(() => api(`${owner}/blockers`, { limit: MOST_SHOWN }))
  return () => {
    const { value, error } = blockers
    if (error || !value?.total) return nothing
    return html`
      <section class="attention" aria-label="Blocked partitions">
        ${value.items.map(each => (each.kind === 'failure' ? failure(each) : transaction(each)))}
        ${value.total > MOST_SHOWN ? notice('info', `More blocked partitions: ${count(value.total - MOST_SHOWN)}.`) : nothing}
      </section>`
  }
}

/** @param {Api<'Blocker'>} blocker */
const failure = ({ consumer, topic, partition, offset, sinceMs, exception }) =>
  notice('bad', html`
    <p>
      <strong>${consumer}</strong> has been failing on <a href=${linkTo.record(topic, partition, offset)}>offset ${offset} of ${topic}-${partition}</a>
      since ${timestamp(sinceMs)}. The later records of the partition wait for it.
    </p>
    <p>${exception === null ? 'You need Read on the topic to see the exception.' : html`<code>${exception}</code>`}</p>`)

/** @param {Api<'Blocker'>} blocker */
const transaction = ({ consumer, topic, partition, offset, sinceMs, transactionalId }) =>
  notice('warning', html`
    <p>
      <strong>${consumer}</strong> cannot read committed records of ${topic}-${partition} from offset ${offset} until
      ${transactionalId === null
        ? html`an open transaction ends. <code>rowlock topic producers ${topic}</code> shows its producer.`
        : html`the <a href=${withQuery('#/transactions', { filter: transactionalId })}>transaction ${transactionalId}</a> ends.
          It has been open since ${timestamp(sinceMs)}.`}
    </p>`)
