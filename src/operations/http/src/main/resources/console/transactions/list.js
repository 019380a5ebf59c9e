// The open transactions.

import { duration, timestamp, words } from '../core/format.js'
import { api } from '../core/http.js'
import { html } from '../core/render.js'
import { partitionLinks } from '../topics/links.js'
import { filteredPaging, filterField, pagedList } from '../ui/list.js'
import { badge, pageHeader } from '../ui/page.js'

/** @param {import('../core/scope.js').Scope} scope */
export function transactionsPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'Transaction'>>} */
  const transactions = scope.resource(() => api('/transactions', filteredPaging()))

  return () => html`
    ${pageHeader({
      title: 'Transactions',
      summary: 'An open transaction holds back read_committed consumers of its partitions, until it ends or times out.',
    })}
    ${pagedList(transactions, {
      label: 'Open transactions',
      key: each => each.transactionalId,
      toolbar: filterField('Filter transactions'),
      empty: ['No open transactions', 'A transaction appears here from its first record until its commit or abort. A user sees only those that the ACLs allow.'],
      columns: [
        ['Transactional id', each => each.transactionalId, 'name'],
        ['State', each => badge(words(each.state))],
        ['Partitions', each => partitionLinks(each.topics), 'name'],
        ['Open for', each => html`<span title="Since ${timestamp(each.startTimeMs)}">${duration(each.ageMs)}</span>`, 'number'],
        ['Timeout', each => duration(each.timeoutMs), 'number'],
        ['Producer id', each => each.producerId, 'number'],
        ['Epoch', each => each.producerEpoch, 'number'],
        ['Coordinator', each => `Node ${each.coordinator}`, 'nowrap'],
      ],
    })}`
}
