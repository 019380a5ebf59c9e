// The dialog that creates ACLs for one principal and one resource.

import { plural, words } from '../core/format.js'
import { api, send } from '../core/http.js'
import { html, keyed, nothing } from '../core/render.js'
import { openDialog } from '../ui/dialog.js'
import { checkbox, input, select } from '../ui/fields.js'

export const RESOURCE_TYPES = { topic: 'Topic', group: 'Group', 'transactional-id': 'Transactional id', cluster: 'Cluster' }

/** @type {Record<string, Api<'Acl'>['operation'][]>} */
const OPERATIONS = {
  topic: ['read', 'write', 'describe', 'create', 'delete', 'alter', 'describe-configs', 'alter-configs', 'all'],
  group: ['read', 'describe', 'delete', 'describe-configs', 'alter-configs', 'all'],
  'transactional-id': ['write', 'describe', 'two-phase-commit', 'all'],
  cluster: ['describe', 'create', 'alter', 'describe-configs', 'alter-configs', 'cluster-action', 'idempotent-write', 'all'],
}

export function createAcls() {
  openDialog({
    title: 'Create ACLs',
    body: ({ resourceType = 'topic' }) => html`
      ${input('Principal', 'principal', { required: true, placeholder: 'User:ada', hint: 'User:* matches every user.' })}
      <div class="fields">
        ${select('Resource type', 'resourceType', RESOURCE_TYPES)}
        ${resourceType === 'cluster' ? nothing : [
          input('Name', 'resourceName', { required: true, placeholder: 'orders, or * for all' }),
          select('Match', 'patternType', { literal: 'Exact name', prefixed: 'Prefix' }),
        ]}
      </div>
      <fieldset>
        <legend>Operations</legend>
        <div class="checks">${keyed(resourceType, OPERATIONS[resourceType].map(operation => checkbox(words(operation), operation)))}</div>
      </fieldset>
      <div class="fields">
        ${select('Permission', 'permission', { allow: 'Allow', deny: 'Deny' })}
        ${input('Client IP address', 'host', { placeholder: 'Any' })}
      </div>
      <p class="muted">A producer needs Write on the topic. A consumer needs Read on the topic and on its group.</p>`,
    action: {
      label: 'Create',
      async run(fields) {
        const { resourceType, resourceName = 'kafka-cluster', patternType, permission } = fields
        const typed = fields.principal.trim()
        const principal = typed.includes(':') && !typed.startsWith('system:serviceaccount:') ? typed : `User:${typed}`
        const acls = OPERATIONS[resourceType]
          .filter(operation => fields[operation])
          .map(operation => ({ principal, resourceType, resourceName, patternType, operation, permission, host: fields.host.trim() || '*' }))
        if (!acls.length) throw new Error('Choose at least one operation.')
        await send('POST', api('/acls'), { acls })
        return `Created ${plural(acls.length, 'ACL')}.`
      },
    },
  })
}
