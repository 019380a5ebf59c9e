// The console's sections and their pages.

import { clientPage } from './clients/client.js'
import { clientsPage } from './clients/list.js'
import { segments } from './core/location.js'
import { html } from './core/render.js'
import { groupPage } from './groups/group.js'
import { groupsPage } from './groups/list.js'
import { linkPage } from './links/link.js'
import { linksPage } from './links/list.js'
import { outboxesPage } from './outbox/list.js'
import { outboxPage } from './outbox/outbox.js'
import { balancerPage } from './overview/balancer.js'
import { nodePage } from './overview/node.js'
import { overviewPage } from './overview/overview.js'
import { unhealthyPartitionsPage } from './overview/partitions.js'
import { subjectsPage } from './schemas/list.js'
import { subjectPage } from './schemas/subject.js'
import { aclsPage } from './security/acls.js'
import { usersPage } from './security/users.js'
import { deletedTopicsPage } from './topics/deleted.js'
import { topicsPage } from './topics/list.js'
import { topicPage } from './topics/topic.js'
import { transactionsPage } from './transactions/list.js'
import { pageHeader } from './ui/page.js'
import { emptyState } from './ui/states.js'

/** @typedef {(scope: import('./core/scope.js').Scope, name: string) => import('./core/render.js').View} Page */

/**
 * @typedef {object} Route
 * @property {string} segment the first segment of the path
 * @property {Page} [list] the page at "/segment"
 * @property {Page} [item] the page at "/segment/name"
 * @property {string} [parent] the segment whose menu entry is marked, if that is not the overview
 * @property {[string, import('./ui/icons.js').IconName]} [menu] the label and the icon in the main navigation
 */

/** @type {Route[]} */
export const ROUTES = [
  { segment: '', list: overviewPage, menu: ['Overview', 'overview'] },
  { segment: 'nodes', item: nodePage },
  { segment: 'balancer', list: balancerPage },
  { segment: 'partitions', list: unhealthyPartitionsPage },
  { segment: 'topics', list: topicsPage, item: topicPage, menu: ['Topics', 'topics'] },
  { segment: 'deleted-topics', parent: 'topics', list: deletedTopicsPage },
  { segment: 'groups', list: groupsPage, item: groupPage, menu: ['Groups', 'groups'] },
  { segment: 'transactions', list: transactionsPage, menu: ['Transactions', 'transactions'] },
  { segment: 'clients', list: clientsPage, item: clientPage, menu: ['Clients', 'clients'] },
  { segment: 'outboxes', list: outboxesPage, item: outboxPage, menu: ['Outboxes', 'outbox'] },
  { segment: 'links', list: linksPage, item: linkPage, menu: ['Links', 'link'] },
  { segment: 'schemas', list: subjectsPage, item: subjectPage, menu: ['Schemas', 'schemas'] },
  { segment: 'users', list: usersPage, menu: ['Users', 'users'] },
  { segment: 'acls', list: aclsPage, menu: ['ACLs', 'lock'] },
]

export const currentRoute = () => ROUTES.find(route => route.segment === segments()[0])

/** Identifies the current page. Its tabs and parameters do not change the key. */
export const pageKey = () => JSON.stringify(segments().slice(0, 2))

/** @param {import('./core/scope.js').Scope} scope */
export function createPage(scope) {
  const name = segments()[1]
  const page = name ? currentRoute()?.item : currentRoute()?.list
  return page?.(scope, name) ?? unknownPage
}

const unknownPage = () => html`
  ${pageHeader({ title: 'Page not found' })}
  ${emptyState('The console has no page at this address', html`Check the link, or go to the <a href="#/">overview</a>.`)}`
