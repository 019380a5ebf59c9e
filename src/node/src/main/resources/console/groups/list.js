// The list of groups.

import { count, words } from '../core/format.js'
import { api } from '../core/http.js'
import { currentQuery, linkTo } from '../core/location.js'
import { html } from '../core/render.js'
import { topicLink } from '../topics/links.js'
import { filterChoice, filteredPaging, filterField, pagedList } from '../ui/list.js'
import { badge, pageHeader, shortList } from '../ui/page.js'

const TYPES = { '': 'All types', classic: 'Classic', consumer: 'Consumer', share: 'Share', streams: 'Streams' }

/** @param {Api<'Group'>} group */
export const groupState = ({ state }) => badge(words(state), state === 'Stable' ? 'good' : state === 'Empty' ? 'info' : 'warning')

export const beyondEndBadge = () => badge('Beyond the end', 'bad')

/** @param {Api<'Group'>} group */
export const groupLag = group => (group.partitionsBeyondEnd ? html`${beyondEndBadge()} ${count(group.lag)}` : count(group.lag))

/** @param {import('../core/scope.js').Scope} scope */
export function groupsPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'Group'>>} */
  const groups = scope.resource(() => api('/groups', { ...filteredPaging(), type: currentQuery().type }))

  return () => html`
    ${pageHeader({ title: 'Groups' })}
    ${pagedList(groups, {
      label: 'Groups',
      key: group => group.id,
      toolbar: [filterField('Filter groups'), filterChoice('Type', 'type', TYPES)],
      empty: ['No groups', 'A group appears when a consumer joins it, or commits an offset.'],
      columns: [
        ['Group', group => html`<a href=${linkTo.group(group.id)}>${group.id}</a>`, 'name'],
        ['Type', group => words(group.type)],
        ['State', groupState],
        ['Topics', group => shortList((group.topics ?? []).map(topic => topicLink(topic)), 3), 'name'],
        ['Members', group => count(group.members), 'number'],
        ['Lag', groupLag, 'number'],
      ],
    })}`
}
