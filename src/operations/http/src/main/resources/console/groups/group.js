// The page of a group, with its offsets, members and settings.

import { count, words } from '../core/format.js'
import { api, send } from '../core/http.js'
import { linkTo, navigate, path, segments, withQuery } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { partitionLinks, topicLink } from '../topics/links.js'
import { confirmAction } from '../ui/dialog.js'
import { pagedList, paging } from '../ui/list.js'
import { button, notice, pageHeader, rowButton, shortList, stats, tabs } from '../ui/page.js'
import { settingsTab } from '../ui/settings.js'
import { loaded } from '../ui/states.js'
import { sorting } from '../ui/table.js'
import { blockerNotices } from './blockers.js'
import { beyondEndBadge, groupState, timeLag } from './list.js'
import { resetOffsets } from './reset.js'

/** @typedef {import('../core/scope.js').Scope} Scope */
/** @typedef {import('../core/resource.js').Resource<Api<'Group'>>} GroupResource */

const BEYOND_END = 'An offset is beyond the end of its partition, so the group may skip new records. Stop its consumers, and reset the offset.'

/** @param {Api<'GroupOffset'>} offset */
function partitionLag({ lag, beyondEnd }) {
  if (beyondEnd) return beyondEndBadge()
  return lag ? html`<strong>${count(lag)}</strong>` : count(lag)
}

/**
 * @param {Scope} scope
 * @param {string} id
 */
export function groupPage(scope, id) {
  const route = path`/groups/${id}`
  /** @type {GroupResource} */
  const group = scope.resource(() => api(route, { timeLag: true }))
  const blockers = blockerNotices(scope, route)
  const tabName = () => segments()[2] ?? 'offsets'
  const tab = scope.switching(tabName, inner => {
    if (tabName() === 'members') return membersTab(inner, route)
    return tabName() === 'settings' ? settingsTab(inner, route, 'group') : offsetsTab(inner, id, group)
  })

  return () => html`
    ${pageHeader({
      title: id,
      parent: ['Groups', '#/groups'],
      actions: group.value ? [
        button('Reset offsets', () => resetOffsets(id, group)),
        button('Delete group', () => deleteGroup(id), { kind: 'danger' }),
      ] : nothing,
    })}
    ${loaded(group, value => html`
      ${value.partitionsBeyondEnd ? notice('bad', BEYOND_END) : nothing}
      ${blockers()}
      ${stats({
        State: groupState(value),
        Type: words(value.type),
        Members: count(value.members),
        Lag: count(value.lag),
        'Time lag': timeLag(value),
        Coordinator: `Node ${value.coordinator}`,
      })}
      ${tabs({ Offsets: linkTo.group(id), Members: linkTo.group(id, 'members'), Settings: linkTo.group(id, 'settings') })}
      ${tab()}`)}`
}

/**
 * @param {Scope} scope
 * @param {string} id
 * @param {GroupResource} group
 */
function offsetsTab(scope, id, group) {
  /** @type {import('../ui/list.js').PageResource<Api<'GroupOffset'>>} */
  const offsets = scope.resource(() => api(path`/groups/${id}/offsets`, { ...paging(), ...sorting(), timeLag: true }))
  const nextRecords = (/** @type {Api<'GroupOffset'>} */ { topic, partition, offset }) =>
    html`<a href=${withQuery(linkTo.topic(topic), { start: 'offset', offset, partitions: partition })}>${offset}</a>`

  return () => pagedList(offsets, {
    label: 'Offsets',
    key: each => `${each.topic}:${each.partition}`,
    empty: ['No offsets', 'The group has not committed an offset yet. "Reset offsets" can give it a start in a topic.'],
    columns: [
      ['Topic', each => topicLink(each.topic), 'name', 'topic'],
      ['Partition', each => each.partition, 'number', 'partition'],
      ['Offset', each => (each.offset === null ? '–' : nextRecords(each)), 'number'],
      ['End offset', each => each.endOffset ?? '–', 'number minor'],
      ['Lag', partitionLag, 'number lead', 'lag'],
      ['Time lag', timeLag, 'number', 'lagMs'],
      ['Assigned to', each => html`<span class="muted">${each.members.length ? shortList(each.members, 1) : 'No member'}</span>`, 'name minor'],
      ['Actions', each => [
        rowButton('Reset', `${each.topic}, partition ${each.partition}`, () => resetOffsets(id, group, each)),
        each.offset === null ? nothing : rowButton('Delete', `the offsets of ${each.topic}`, () => deleteOffsets(id, each.topic)),
      ], 'actions'],
    ],
  })
}

/**
 * @param {Scope} scope
 * @param {string} route
 */
function membersTab(scope, route) {
  /** @type {import('../ui/list.js').PageResource<Api<'Member'>>} */
  const members = scope.resource(() => api(`${route}/members`, paging()))

  return () => pagedList(members, {
    label: 'Members',
    key: member => member.id,
    empty: ['No members', 'No consumer of this group is running. You can reset its offsets now.'],
    columns: [
      ['Client id', member => member.clientId, 'name'],
      ['Member id', member => html`${member.id}${member.instanceId ? ` (instance ${member.instanceId})` : nothing}`, 'name mono'],
      ['Host', member => member.host.replace(/^\//, ''), 'mono'],
      ['Assignment', member => (member.assignment.length ? partitionLinks(member.assignment) : 'None'), 'name'],
    ],
  })
}

/**
 * @param {string} id
 * @param {string} topic
 */
function deleteOffsets(id, topic) {
  confirmAction({
    title: `Delete all offsets of ${id} in ${topic}?`,
    consequence: html`
      <p>
        This deletes the group's offsets in <strong>every partition</strong> of ${topic}, and retention no longer waits for the group there.
        Its offsets in other topics stay. You cannot undo it.
      </p>`,
    label: 'Delete offsets',
    async run() {
      await send('DELETE', api(path`/groups/${id}/offsets/${topic}`))
      return `Deleted the offsets of ${id} in ${topic}.`
    },
  })
}

/** @param {string} id */
function deleteGroup(id) {
  confirmAction({
    title: `Delete group ${id}?`,
    consequence: html`<p>This deletes the group's committed offsets. Stop its consumers first. You cannot undo it.</p>`,
    label: 'Delete group',
    async run() {
      await send('DELETE', api(path`/groups/${id}`))
      navigate('#/groups')
      return `Deleted group ${id}.`
    },
  })
}
