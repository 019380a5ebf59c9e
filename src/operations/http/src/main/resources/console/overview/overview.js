// The cluster at a glance.

import { bytes, count, duration, timestamp, words } from '../core/format.js'
import { api } from '../core/http.js'
import { html, nothing } from '../core/render.js'
import { GROUP_COLUMNS } from '../groups/list.js'
import { gapsOf } from '../ui/list.js'
import { alarming, badge, card, facts, notice, pageHeader, stats } from '../ui/page.js'
import { emptyState, loaded } from '../ui/states.js'
import { table } from '../ui/table.js'
import { trafficCharts } from './traffic.js'

const POLL_MS = 4000
const LAG_POLL_MS = 15_000
const LAGGING_GROUPS = 5
const NODE_TONES = /** @type {const} */ ({ up: 'good', unreachable: 'warning', down: 'bad' })

/** @type {Partial<Record<Api<'Attention'>['kind'], [string, string]>>} */
const DETAILS = {
  'node-down': ['Show the balancer', '#/balancer'],
  'disk-full': ['Show the balancer', '#/balancer'],
  'offline-partitions': ['Show partitions', '#/partitions?state=offline'],
  'under-min-isr': ['Show partitions', '#/partitions'],
  'under-replicated-partitions': ['Show partitions', '#/partitions?state=under-replicated'],
  'long-transaction': ['Show transactions', '#/transactions'],
  'consumer-stalled': ['Show groups', '#/groups?sort=lagMs&descending=true'],
  'inbox-full': ['Show databases', '#/outboxes'],
  'inbox-stalled': ['Show databases', '#/outboxes'],
  'inbox-keys-held': ['Show databases', '#/outboxes'],
  'inbox-keys-waiting': ['Show databases', '#/outboxes'],
  'outbox-failing': ['Show outboxes', '#/outboxes'],
  'outbox-delayed': ['Show outboxes', '#/outboxes'],
  'outbox-parked': ['Show outboxes', '#/outboxes'],
  'link-problems': ['Show links', '#/links'],
  'link-delayed': ['Show links', '#/links'],
}

/** @param {import('../core/scope.js').Scope} scope */
export function overviewPage(scope) {
  /** @type {import('../core/resource.js').Resource<Api<'Cluster'>>} */
  const cluster = scope.resource(() => api('/cluster'), { pollMs: POLL_MS })
  const traffic = trafficCharts(scope, '/cluster')
  /** @type {import('../ui/list.js').PageResource<Api<'Group'>>} */
  const groups = scope.resource(() => api('/groups', { sort: 'lag', descending: true, limit: LAGGING_GROUPS, timeLag: true }), { pollMs: LAG_POLL_MS })

  return () => {
    const { value } = cluster
    return html`
      ${pageHeader({
        title: 'Overview',
        summary: value ? html`Cluster <code>${value.clusterId}</code>, seen from node ${value.nodeId}` : '\u00a0',
      })}
      ${loaded(cluster, each => html`
        ${cluster.error ? nothing : attention(each.attention)}
        ${figures(each)}
        ${traffic()}
        ${card('Highest lag', loaded(groups, lagTable), html`<a href="#/groups?sort=lag&descending=true">All groups</a>`)}
        ${card('Nodes', nodeTable(each.nodes), html`<a href="#/balancer">Balancer</a>`)}
        ${each.backup ? card('Backup', html`<div class="card-body">${backupFacts(each.backup)}</div>`) : nothing}`)}`
  }
}

/**
 * Gives each key that an inbox's problem quotes its own paragraph.
 * @param {Api<'Attention'>['kind']} kind
 * @param {string} message
 */
const paragraphs = (kind, message) => (kind.startsWith('inbox-keys-') ? message.split(/(?<=First records:|;) (?=key "|no key )/) : [message])

/** @param {Api<'Attention'>[]} items */
function attention(items) {
  const line = (/** @type {Api<'Attention'>} */ { severity, kind, message, remedy, id }) => {
    const [label, link] = DETAILS[kind] ?? []
    return notice(severity === 'critical' ? 'bad' : 'warning', html`
      ${paragraphs(kind, message).map(text => html`<p>${text}</p>`)}
      <p class="remedy">
        <strong>What to do:</strong> ${remedy} ${id ? html`<code>${id}</code>` : nothing} ${link ? html`<a href=${link}>${label}</a>` : nothing}
      </p>`)
  }
  return html`
    <section class="attention" aria-label="Needs attention">
      ${items.length ? items.map(line) : notice('good', 'The cluster is healthy. Nothing needs attention.')}
    </section>`
}

/** @param {Api<'Cluster'>} cluster */
function figures({ nodes, topics, partitions, underReplicatedPartitions, offlinePartitions }) {
  const up = nodes.filter(node => node.state === 'up').length
  return stats({
    'Nodes up': html`<span class=${up < nodes.length ? 'bad' : ''}>${up} of ${nodes.length}</span>`,
    Topics: count(topics),
    Partitions: count(partitions),
    'Under-replicated': alarming(underReplicatedPartitions, 'warning'),
    'Without a leader': alarming(offlinePartitions, 'bad'),
  })
}

/** @param {NonNullable<Api<'Backup'>>} backup */
const backupFacts = ({ location, manifest, recoverableAtMs, ageMs, bytes: size, problem }) =>
  facts({
    Location: location ?? '–',
    'Recoverable until': recoverableAtMs === null ? 'No backup is complete yet' : timestamp(recoverableAtMs),
    Age: duration(ageMs),
    Size: bytes(size),
    Manifest: manifest ?? '–',
    Problem: problem ?? 'None',
  })

/** @param {import('../ui/list.js').Page<Api<'Group'>>} groups */
function lagTable(groups) {
  const rows = groups.items.filter(group => group.lag !== 0 || group.partitionsBeyondEnd)
  const gaps = gapsOf(groups)
  if (!rows.length && !gaps.length) return emptyState('No lag', 'No group that you may see is behind the end of its topics.')
  const columns = GROUP_COLUMNS.map(([heading, cell, kind]) => /** @type {(typeof GROUP_COLUMNS)[number]} */ ([heading, cell, kind]))
  return [gaps, rows.length ? table({ label: 'Highest lag', rows, key: group => group.id, columns }) : nothing]
}

/** @param {Api<'Node'>[]} nodes */
const nodeTable = nodes =>
  table({
    label: 'Nodes',
    rows: nodes,
    key: node => node.id,
    columns: [
      ['Node', node => html`<a href="#/nodes/${node.id}">Node ${node.id}</a>`, 'nowrap'],
      ['State', node => badge(words(node.state), NODE_TONES[node.state]), 'lead'],
      ['Address', node => node.address, 'mono'],
      ['Rack', node => node.rack ?? '–', 'nowrap'],
      ['Lease', lease, 'nowrap'],
      ['Leaders', node => count(node.leaders), 'number'],
      ['Replicas', node => count(node.replicas), 'number'],
      ['Log size', node => bytes(node.logBytes), 'number'],
      ['Free disk', node => bytes(node.diskFreeBytes), 'number'],
    ],
  })

/** @param {Api<'Node'>} node */
function lease({ leaseHeld, leaseAgeMs }) {
  if (leaseHeld === null) return '–'
  const renewal = leaseAgeMs === null ? nothing : html`<span class="muted">renewed ${duration(leaseAgeMs)} ago</span>`
  return html`${leaseHeld ? 'Held,' : badge('Lost', 'bad')} ${renewal}`
}
