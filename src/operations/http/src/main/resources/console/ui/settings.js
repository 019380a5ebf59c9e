// The settings of a topic, a group or a node.

import { bytes, duration } from '../core/format.js'
import { api, get, send } from '../core/http.js'
import { currentQuery } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { unitExamples, withoutUnit } from '../core/units.js'
import { openDialog } from './dialog.js'
import { input, select } from './fields.js'
import { filterChoice, filterField, pagedList, paging } from './list.js'
import { badge, notice, rowButton } from './page.js'

const MAX_SETTINGS = 1000
const LIMITS_RETENTION = /(^|\.)(retention\.|cleanup\.policy|min\.compaction\.lag\.ms|remote\.storage\.enable)/
const DELETION_WARNING = 'This setting can make the nodes delete records.'

/**
 * @param {import('../core/scope.js').Scope} scope
 * @param {string} owner the route of the topic, group or node
 * @param {Api<'Config'>['source']} ownSource the source of the values that are set on the owner itself
 */
export function settingsTab(scope, owner, ownSource) {
  const route = `${owner}/configs`
  const isOwn = (/** @type {Api<'Config'>} */ setting) => setting.source === ownSource

  /** @type {import('./list.js').PageResource<Api<'Config'>>} */
  const settings = scope.resource(() => api(route, { filter: currentQuery().filter, limit: MAX_SETTINGS }), {
    dependsOnQuery: true,
    async load(url, signal) {
      /** @type {Api<'ConfigPage'>} */
      const { items } = await get(url, signal)
      const others = items.filter(each => !isOwn(each) && (!currentQuery().show || each.source !== 'default'))
      const shown = [...items.filter(isOwn), ...others]
      const { skip, limit } = paging()
      return { items: shown.slice(skip, skip + limit), total: shown.length }
    },
  })

  return () => pagedList(settings, {
    label: 'Settings',
    key: setting => setting.name,
    toolbar: [filterField('Filter settings'), filterChoice('Show', 'show', { '': 'All settings', changed: 'Changed settings' })],
    empty: ['No settings', `This ${ownSource} has no settings.`],
    columns: [
      ['Name', setting => html`<span title=${setting.documentation ?? nothing}>${setting.name}</span>`, 'name mono'],
      ['Value', settingValue, 'name'],
      ['Source', setting => (isOwn(setting) ? badge(`Set on this ${ownSource}`, 'good') : html`<span class="muted">${setting.source}</span>`)],
      ['Actions', setting => setting.readOnly ? nothing : [
        isOwn(setting) ? rowButton('Reset', setting.name, () => resetSetting(route, setting)) : nothing,
        rowButton('Edit', setting.name, () => editSetting(route, setting)),
      ], 'actions'],
    ],
  })
}

/** @param {Api<'Config'>} setting */
function settingValue({ name, value, sensitive }) {
  if (!value) return html`<span class="muted">${sensitive ? 'hidden' : value === null ? 'not set' : 'empty'}</span>`
  const amount = Number(value)
  const unit = name.endsWith('.ms') ? duration : name.endsWith('.bytes') ? bytes : undefined
  const isReadable = unit && amount >= 1000 && Number.isSafeInteger(amount)
  return html`<code>${value}</code> ${isReadable ? html`<span class="muted nowrap">(${unit(amount)})</span>` : nothing}`
}

/**
 * @param {string} route
 * @param {Api<'Config'>} setting
 */
function editSetting(route, { name, value, type, sensitive, documentation }) {
  const options = { value: value ?? '', hint: documentation ?? undefined }
  openChange(route, name, fields => withoutUnit(name, fields.value), {
    title: `Edit ${name}`,
    body: () => [
      type === 'boolean'
        ? select('Value', 'value', { true: 'true', false: 'false' }, options)
        : input('Value', 'value', { ...options, type: sensitive ? 'password' : 'text' }),
      unitExamples(name) ? html`<small class="muted">You can add a unit, as in ${unitExamples(name)}.</small>` : nothing,
    ],
    label: 'Save',
    done: `Changed ${name}.`,
  })
}

/**
 * @param {string} route
 * @param {Api<'Config'>} setting
 */
function resetSetting(route, { name }) {
  openChange(route, name, () => null, {
    title: `Reset ${name}?`,
    body: () => html`<p>The default value applies again.</p>`,
    label: 'Reset',
    done: `Reset ${name}.`,
  })
}

/**
 * Opens a dialog that changes one setting. If that deletes records, it shows their number and asks again.
 * @param {string} route
 * @param {string} name
 * @param {(fields: import('./fields.js').Fields) => string | null} valueOf
 * @param {{ title: string, body: () => unknown, label: string, done: string }} texts
 */
function openChange(route, name, valueOf, { title, body, label, done }) {
  const canDelete = LIMITS_RETENTION.test(name) && !route.startsWith('/groups/')
  /** @type {{ value: string | null, warning: string } | undefined} */
  let shown
  openDialog({
    title,
    body: () => [body(), canDelete ? notice('warning', shown?.warning ?? DELETION_WARNING) : nothing],
    edited() {
      shown = undefined
    },
    action: () => ({
      label: shown ? 'Delete records' : label,
      danger: Boolean(shown),
      async run(fields) {
        const value = valueOf(fields)
        const changes = { configs: { [name]: value } }
        if (canDelete && shown?.value !== value) {
          /** @type {Api<'ConfigPreview'>} */
          const { warning } = await send('POST', api(`${route}/preview`), changes)
          shown = warning ? { value, warning } : undefined
          if (shown) return undefined
        }
        await send('PATCH', api(route), changes)
        return done
      },
    }),
  })
}
