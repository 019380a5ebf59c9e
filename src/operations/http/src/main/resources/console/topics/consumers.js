// The flow through a topic, and its consumers of all kinds.

import { count, duration, plural, words } from '../core/format.js'
import { api } from '../core/http.js'
import { path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { blockerNotices } from '../groups/blockers.js'
import { timeLag } from '../groups/list.js'
import { filteredPaging, filterField, pagedList } from '../ui/list.js'
import { badge } from '../ui/page.js'
import { sorting } from '../ui/table.js'
import { consumerKey, consumerLink, problems, rate } from './consumer.js'
import { CONSUMERS_POLL_MS, topicFlow } from './flow.js'
import { topicLink } from './links.js'

/** @type {import('../ui/table.js').Column<Api<'TopicConsumer'>>[]} */
const COLUMNS = [
  ['Consumer', each => html`${consumerLink(each)}${each.deadLetterTopic
    ? html`<br><small class="muted">Dead letters go to ${topicLink(each.deadLetterTopic)}</small>`
    : nothing}`, 'name', 'name'],
  ['Kind', each => html`${words(each.kind)}${each.database ? html` <span class="muted">in ${each.database}</span>` : nothing}`, '', 'kind'],
  ['State', each => html`${each.running ? badge('Running', 'good') : badge('Stopped')}${problems(each)}`],
  ['Lag', each => count(each.lag), 'number lead', 'lag'],
  ['Time lag', timeLag, 'number', 'lagMs'],
  ['Records/s', each => rate(each.recordsPerSecond), 'number', 'recordsPerSecond'],
  ['Last progress', each => (each.progressAtMs === null ? '–' : `${roughly(Date.now() - each.progressAtMs)} ago`), 'nowrap minor'],
  ['Retention', retention],
]

/**
 * The browser's clock differs from the node's, so a short time may be negative.
 * @param {number} millis
 */
const roughly = millis => duration(Math.max(1, Math.round(millis / 1000)) * 1000)

/** @param {Api<'TopicConsumer'>} consumer */
function retention({ retentionWaits, expiresAtMs }) {
  if (expiresAtMs === null) return retentionWaits ? 'Waits' : '–'
  const left = expiresAtMs - Date.now()
  if (left <= 0) return badge('Can overtake it now', 'warning')
  return `${retentionWaits ? 'Waits up to' : 'Overtakes it in'} ${roughly(left)}`
}

/**
 * @param {Api<'TopicConsumerPage'> | undefined} page
 * @returns {[string, unknown]}
 */
function noConsumers(page) {
  return page?.hidden
    ? ['No consumers that you may see', 'You need Describe on the group of a consumer.']
    : ['No consumers', 'No group, queue, inbox, table or intake reads this topic.']
}

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} topic
 */
export function consumersTab(scope, topic) {
  const flow = topicFlow(scope, topic)
  const blockers = blockerNotices(scope, path`/topics/${topic}`)
  /** @type {import('../core/resource.js').Resource<Api<'TopicConsumerPage'>>} */
  const consumers = scope.resource(() => api(path`/topics/${topic}/consumers`, { ...filteredPaging(), ...sorting() }), { pollMs: CONSUMERS_POLL_MS })

  return () => {
    const { value } = consumers
    return html`
      ${blockers()}
      ${flow()}
      ${pagedList(consumers, {
        label: 'Consumers',
        key: consumerKey,
        toolbar: [
          filterField('Filter consumers'),
          value?.hidden ? html`<small class="muted">The list omits ${plural(value.hidden, 'consumer')} that you may not see.</small>` : nothing,
        ],
        empty: noConsumers(value),
        columns: COLUMNS,
      })}`
  }
}
