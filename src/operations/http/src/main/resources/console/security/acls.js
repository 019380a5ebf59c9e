// The list of ACLs.

import { words } from '../core/format.js'
import { api, send } from '../core/http.js'
import { currentQuery } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { confirmAction } from '../ui/dialog.js'
import { filterChoice, filteredPaging, filterField, pagedList, scopeNote } from '../ui/list.js'
import { addButton, badge, facts, pageHeader, rowButton } from '../ui/page.js'
import { createAcls, RESOURCE_TYPES } from './create-acls.js'
import { unsecuredNotice } from './unsecured.js'

/** @param {import('../core/scope.js').Scope} scope */
export function aclsPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'Acl'>>} */
  const acls = scope.resource(() => api('/acls', { ...filteredPaging(), user: currentQuery().user, resourceType: currentQuery().type }))

  return () => html`
    ${pageHeader({ title: 'ACLs', actions: addButton('Create ACLs', createAcls) })}
    ${unsecuredNotice()}
    ${pagedList(acls, {
      label: 'ACLs',
      key: acl => JSON.stringify(acl),
      toolbar: [
        filterField('Filter by principal or resource'),
        filterChoice('Resource type', 'type', { '': 'All resources', ...RESOURCE_TYPES }),
        scopeNote('user', 'Only those that apply to', 'Show all users'),
      ],
      scopedBy: 'user',
      empty: ['No ACLs', 'Create ACLs to give users access. Super users need none.'],
      columns: [
        ['Principal', acl => acl.principal, 'name'],
        ['Permission', permission],
        ['Operation', acl => words(acl.operation), 'nowrap'],
        ['Resource type', acl => words(acl.resourceType), 'nowrap'],
        ['Resource', resource, 'name'],
        ['Host', host],
        ['Actions', acl => rowButton('Delete', `${acl.permission} ${acl.principal} ${acl.operation} ${acl.resourceName}`, () => deleteAcl(acl)), 'actions'],
      ],
    })}`
}

/** @param {Api<'Acl'>} acl */
const permission = acl => badge(words(acl.permission), acl.permission === 'allow' ? 'good' : 'bad')

/** @param {Api<'Acl'>} acl */
const host = acl => (acl.host === '*' ? 'Any' : acl.host)

/** @param {Api<'Acl'>} acl */
const resource = ({ resourceName, patternType }) =>
  html`<code>${resourceName}</code> ${patternType === 'prefixed' ? badge('Prefix') : resourceName === '*' ? badge('All') : nothing}`

/** @param {Api<'Acl'>} acl */
function deleteAcl(acl) {
  confirmAction({
    title: 'Delete this ACL?',
    consequence: html`
      ${facts({
        Principal: acl.principal,
        Permission: permission(acl),
        Operation: words(acl.operation),
        [words(acl.resourceType)]: resource(acl),
        Host: host(acl),
      })}
      <p>The change also applies to clients that are connected now.</p>`,
    label: 'Delete ACL',
    async run() {
      await send('POST', api('/acls/delete'), { acls: [acl] })
      return 'Deleted the ACL.'
    },
  })
}
