// The users that have a password.

import { api, send } from '../core/http.js'
import { path, withQuery } from '../core/location.js'
import { html } from '../core/render.js'
import { confirmAction, openDialog } from '../ui/dialog.js'
import { input } from '../ui/fields.js'
import { filteredPaging, filterField, pagedList } from '../ui/list.js'
import { addButton, badge, pageHeader, rowButton } from '../ui/page.js'
import { unsecuredNotice } from './unsecured.js'

/** @param {import('../core/scope.js').Scope} scope */
export function usersPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'User'>>} */
  const users = scope.resource(() => api('/users', filteredPaging()))

  return () => html`
    ${pageHeader({ title: 'Users', actions: addButton('Create user', createUser) })}
    ${unsecuredNotice()}
    ${pagedList(users, {
      label: 'Users',
      key: user => user.name,
      toolbar: filterField('Filter users'),
      empty: ['No users', 'Create a user, and then give it ACLs.'],
      columns: [
        ['Name', user => user.name, 'name'],
        ['Mechanisms', user => html`<div class="row">${user.mechanisms.map(mechanism => badge(mechanism))}</div>`],
        ['ACLs', ({ name }) => html`<a href=${withQuery('#/acls', { user: name })} aria-label="Show ACLs of ${name}">Show ACLs</a>`, 'nowrap'],
        ['Actions', ({ name }) => [rowButton('Change password', name, () => changePassword(name)), rowButton('Delete', name, () => deleteUser(name))], 'actions'],
      ],
    })}`
}

const PASSWORD = { type: 'password', required: true, autocomplete: 'new-password' }
const passwordFields = () => [input('Password', 'password', PASSWORD), input('Repeat the password', 'repeated', PASSWORD)]

/** @param {import('../ui/fields.js').Fields} fields */
function passwordOf({ password, repeated }) {
  if (password !== repeated) throw new Error('The passwords differ. Type the same password twice.')
  return password
}

function createUser() {
  openDialog({
    title: 'Create user',
    body: () => [input('Name', 'name', { required: true }), passwordFields()],
    action: {
      label: 'Create',
      async run(fields) {
        const name = fields.name.trim()
        await send('POST', api('/users'), { name, password: passwordOf(fields) })
        return `Created user ${name}.`
      },
    },
  })
}

/** @param {string} name */
function changePassword(name) {
  openDialog({
    title: `Change the password of ${name}`,
    body: () => [passwordFields(), html`<p class="muted">Clients and sessions that use the old password are disconnected.</p>`],
    action: {
      label: 'Change password',
      async run(fields) {
        await send('PUT', api(path`/users/${name}`), { password: passwordOf(fields) })
        return `Changed the password of ${name}.`
      },
    },
  })
}

/** @param {string} name */
function deleteUser(name) {
  confirmAction({
    title: `Delete user ${name}?`,
    consequence: html`<p>The user is disconnected, and can no longer log in. Its ACLs and quotas remain. To use the name again, first delete them or grant them again.</p>`,
    label: 'Delete user',
    async run() {
      await send('DELETE', api(path`/users/${name}`))
      return `Deleted user ${name}.`
    },
  })
}
