// The balancer's refusals and moves.

import { bytes, count, timestamp, words } from '../core/format.js'
import { api } from '../core/http.js'
import { html, nothing } from '../core/render.js'
import { topicLink } from '../topics/links.js'
import { badge, card, notice, pageHeader } from '../ui/page.js'
import { emptyState, loaded } from '../ui/states.js'
import { table } from '../ui/table.js'

const POLL_MS = 4000
const MOVE_TONES = /** @type {const} */ ({ running: 'info', done: 'good', cancelled: 'warning', overridden: 'warning' })

/** @param {import('../core/scope.js').Scope} scope */
export function balancerPage(scope) {
  /** @type {import('../core/resource.js').Resource<Api<'Balancer'>>} */
  const balancer = scope.resource(() => api('/cluster/balancer'), { pollMs: POLL_MS })

  return () => html`
    ${pageHeader({ title: 'Balancer', parent: ['Overview', '#/'] })}
    ${loaded(balancer, ({ state, retiringNodes, refusals, moves }) => html`
      <section class="attention" aria-label="State">
        ${stateNotice(state)}
        ${retiringNodes.length ? notice('warning', `Retiring nodes: ${retiringNodes.join(', ')}. They get no replicas.`) : nothing}
      </section>
      ${refusals.length ? card('Refusals', refusalTable(refusals)) : nothing}
      ${card('Moves', moves.length ? moveTable(moves) : emptyState('No moves', 'The balancer has not moved a partition.'))}`)}`
}

/** @param {Api<'Balancer'>['state']} state */
function stateNotice(state) {
  if (state === 'on') return notice('good', 'The balancer is on.')
  return notice('warning', html`The balancer is off. To turn it on, run <code>rowlock cluster balancer on</code>.`)
}

/** @param {Api<'BalancerRefusal'>[]} refusals */
const refusalTable = refusals =>
  table({
    label: 'Refusals',
    rows: refusals,
    key: each => `${each.reason} ${each.explanation}`,
    columns: [
      ['Reason', each => words(each.reason), 'nowrap'],
      ['Explanation', each => each.explanation],
      ['Partitions', each => count(each.partitions), 'number'],
      ['First topic', each => (each.topic === null ? '–' : topicLink(each.topic, 'partitions')), 'name'],
    ],
  })

/** @param {Api<'BalancerMove'>[]} moves */
const moveTable = moves =>
  table({
    label: 'Moves',
    rows: moves,
    key: move => move.number,
    columns: [
      ['Topic', move => topicLink(move.topic, 'partitions'), 'name'],
      ['Partition', move => move.partition, 'number'],
      ['State', move => badge(words(move.state), MOVE_TONES[move.state]), 'lead'],
      ['From', move => move.from.join(', '), 'nowrap'],
      ['To', move => move.to.join(', '), 'nowrap'],
      ['Size', move => bytes(move.bytes), 'number'],
      ['Started', move => timestamp(move.startedAtMs), 'nowrap'],
      ['Explanation', move => move.explanation],
    ],
  })
