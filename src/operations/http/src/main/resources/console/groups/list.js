// The list of groups.

import { count, duration, words } from '../core/format.js'
import { api } from '../core/http.js'
import { currentQuery, linkTo } from '../core/location.js'
import { html } from '../core/render.js'
import { topicLink } from '../topics/links.js'
import { filterChoice, filteredPaging, filterField, pagedList } from '../ui/list.js'
import { badge, pageHeader, shortList } from '../ui/page.js'
import { sorting } from '../ui/table.js'

const TYPES = { '': 'All types', classic: 'Classic', consumer: 'Consumer', share: 'Share', streams: 'Streams' }

/** @param {Api<'Group'>} group */
export const groupState = ({ state }) => badge(words(state), state === 'Stable' ? 'good' : state === 'Empty' ? 'info' : 'warning')

export const beyondEndBadge = () => badge('Beyond the end', 'bad')

/** @param {Api<'Group'>} group */
export const groupLag = group => (group.partitionsBeyondEnd ? html`${beyondEndBadge()} ${count(group.lag)}` : count(group.lag))

/** @param {{ lagMs?: number | null }} lagging */
export const timeLag = ({ lagMs }) => (lagMs === 0 ? 'None' : duration(lagMs))

/** @type {import('../ui/table.js').Column<Api<'Group'>>[]} */
export const GROUP_COLUMNS = [
  ['Group', group => html`<a href=${linkTo.group(group.id)}>${group.id}</a>`, 'name', 'id'],
  ['Type', group => words(group.type), 'minor', 'type'],
  ['State', groupState, '', 'state'],
  ['Topics', group => shortList((group.topics ?? []).map(topic => topicLink(topic, 'consumers')), 3), 'name minor'],
  ['Members', group => count(group.members), 'number', 'members'],
  ['Lag', groupLag, 'number lead', 'lag'],
  ['Time lag', timeLag, 'number', 'lagMs'],
]

/** @param {import('../core/scope.js').Scope} scope */
export function groupsPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'Group'>>} */
  const groups = scope.resource(() => api('/groups', { ...filteredPaging(), ...sorting(), type: currentQuery().type, timeLag: true }))

  return () => html`
    ${pageHeader({ title: 'Groups' })}
    ${pagedList(groups, {
      label: 'Groups',
      key: group => group.id,
      toolbar: [filterField('Filter groups'), filterChoice('Type', 'type', TYPES)],
      empty: ['No groups', 'A group appears when a consumer joins it, or commits an offset. A user sees only the groups that the ACLs allow.'],
      columns: GROUP_COLUMNS,
    })}`
}
