// The list of outboxes.

import { count, duration } from '../core/format.js'
import { api } from '../core/http.js'
import { linkTo } from '../core/location.js'
import { html } from '../core/render.js'
import { pagedList, paging } from '../ui/list.js'
import { alarming, badge, pageHeader } from '../ui/page.js'

/** The relay counts no further. */
const MAX_COUNT = 100_000

/** @param {number | null} rows */
const more = rows => (rows !== null && rows >= MAX_COUNT ? ' or more' : '')

/** @param {import('../core/scope.js').Scope} scope */
export function outboxesPage(scope) {
  /** @type {import('../ui/list.js').PageResource<Api<'Outbox'>>} */
  const outboxes = scope.resource(() => api('/outboxes', paging()))

  return () => html`
    ${pageHeader({ title: 'Outboxes', summary: html`Rows from <code>rowlock.produce</code> wait in an outbox until a node relays them.` })}
    ${pagedList(outboxes, {
      label: 'Outboxes',
      key: outbox => outbox.name,
      empty: ['No outboxes', 'The relay needs the feature rowlock.outbox.version.'],
      columns: [
        ['Outbox', outbox => html`<a href=${linkTo.outbox(outbox.name)}>${outbox.name}</a>`, 'name'],
        ['Relay', relay],
        ['Waiting rows', ({ backlogRecords }) => [count(backlogRecords), more(backlogRecords)], 'number'],
        ['Oldest row', outbox => duration(outbox.backlogRecords ? outbox.backlogAgeMs : null), 'number'],
        ['Parked rows', ({ name, parkedRecords }) => html`<a href=${linkTo.outbox(name, 'parked')}>${alarming(parkedRecords, 'warning')}${more(parkedRecords)}</a>`, 'number lead'],
      ],
    })}`
}

/** @param {Api<'Outbox'>} outbox */
function relay({ relayNode, failing }) {
  if (relayNode === null) return badge('No relay', 'bad')
  return failing ? badge(`Failing on node ${relayNode}`, 'bad') : badge(`Running on node ${relayNode}`, 'good')
}
