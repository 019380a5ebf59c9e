// Starts the restores of deleted topics, and follows them to their end.

import { bytes, plural, timestamp } from '../core/format.js'
import { api, get, Problem, send } from '../core/http.js'
import { linkTo, path } from '../core/location.js'
import { html, nothing } from '../core/render.js'
import { confirmAction, openDialog } from '../ui/dialog.js'
import { checkbox, input } from '../ui/fields.js'
import { badge, button, card, notice } from '../ui/page.js'
import { loaded } from '../ui/states.js'
import { table } from '../ui/table.js'
import { topicLink } from './links.js'

const POLL_MS = 1000

/** @typedef {Api<'TopicRestore'> & { state: keyof typeof STATES }} Restore */

const STATES = {
  running: badge('Running'),
  failed: badge('Failed', 'bad'),
  downloading: badge('Downloading'),
  restored: badge('Restored', 'good'),
  cancelled: badge('Cancelled', 'warning'),
}

/**
 * The cluster forgets a restore when it ends, so the console remembers those that it has seen, by name.
 * @type {Map<string, Restore>}
 */
const seen = new Map()

/** @type {Map<string, string | undefined>} what the preview has said about the retention, by name */
const retentions = new Map()

/** @param {import('../core/scope.js').Scope} scope */
export function restoresCard(scope) {
  const restores = scope.resource(() => api('/topic-restores'), { pollMs: POLL_MS, load: follow })
  return () => (restores.value?.length ? card('Restores', loaded(restores, restoreTable)) : nothing)
}

/**
 * @param {string} url
 * @param {AbortSignal} signal
 */
async function follow(url, signal) {
  /** @type {Api<'TopicRestorePage'>} */
  const { items } = await get(url, signal)
  items.forEach(job => seen.set(job.name, { ...job, state: job.failed ? 'failed' : 'running' }))
  for (const job of seen.values()) {
    const hasEnded = job.state === 'restored' || job.state === 'cancelled'
    if (!hasEnded && !items.some(({ name }) => name === job.name)) job.state = await outcome(job, signal)
  }
  return [...seen.values()]
}

/**
 * @param {Restore} job
 * @param {AbortSignal} signal
 * @returns {Promise<Restore['state']>}
 */
async function outcome({ name, id }, signal) {
  try {
    /** @type {Api<'Topic'>} */
    const topic = await get(api(path`/topics/${name}`), signal)
    return topic.id !== id ? 'cancelled' : topic.records === null ? 'downloading' : 'restored'
  } catch (error) {
    if (error instanceof Problem && error.status === 404) return 'cancelled'
    throw error
  }
}

/** @param {Restore} job */
const isListed = ({ state }) => state === 'running' || state === 'failed'

/** @param {Restore} job */
function note({ name, state, problem }) {
  if (state !== 'restored') return state === 'running' || state === 'failed' ? problem : nothing
  const text = retentions.get(name) ?? 'The restored topic retains all records until you set its retention again.'
  return html`${text} <a href="${linkTo.topic(name, 'settings')}?filter=retention">Set the retention</a>`
}

/** @param {Restore[]} rows */
const restoreTable = rows => table({
  label: 'Restores',
  rows,
  key: job => job.name,
  columns: [
    ['Name', job => (job.state === 'restored' ? topicLink(job.name) : job.name), 'name'],
    ['State', job => STATES[job.state]],
    ['Copied', job => (isListed(job) ? `${bytes(job.copiedBytes)} of ${bytes(job.totalBytes)}` : '–'), 'nowrap'],
    ['Note', note],
    ['Actions', job => (isListed(job) ? button('Remove', () => remove(job.name), { kind: 'small', about: job.name }) : nothing), 'actions'],
  ],
})

/** @param {Api<'DeletedTopic'>} topic */
export function restoreTopic({ name, id }) {
  /** @type {{ body: { target: string, replace: boolean }, plan: Api<'RestorePreview'> } | undefined} */
  let shown
  let edits = 0

  /** @type {import('../ui/dialog.js').Action} */
  const preview = {
    label: 'Preview',
    async run({ target, replace }) {
      const editsBefore = edits
      const body = { topic: name, id, target, replace: Boolean(replace) }
      const plan = await send('POST', api('/deleted-topics/preview'), body)
      if (edits === editsBefore) shown = { body, plan }
      return undefined
    },
  }

  /** @type {(previewed: NonNullable<typeof shown>) => import('../ui/dialog.js').Action} */
  const start = ({ body, plan }) => ({
    label: 'Restore',
    danger: body.replace,
    async run() {
      await send('POST', api('/topic-restores'), body)
      retentions.set(body.target, plan.warnings.at(-1))
      return `Started to restore topic ${body.target}.`
    },
  })

  openDialog({
    title: `Restore topic ${name}`,
    action: () => (shown ? start(shown) : preview),
    edited() {
      edits++
      shown = undefined
    },
    body: () => [
      input('Name', 'target', { required: true, value: name }),
      checkbox('Delete the topic that has this name now', 'replace'),
      shown ? planView(shown.plan) : html`<p class="muted">Stop the topic's consumers first. The preview changes nothing.</p>`,
    ],
  })
}

/** @param {Api<'RestorePreview'>} plan */
const planView = ({ savedAtMs, records, sizeBytes, warnings }) => html`
  <p role="status">The backup is from ${timestamp(savedAtMs)}, and has up to ${plural(records, 'record')} (${bytes(sizeBytes)}).</p>
  ${warnings.map(text => notice('warning', text))}`

/** @param {string} name */
function remove(name) {
  confirmAction({
    title: `Remove the restore of ${name}?`,
    consequence: html`<p>This stops the copy, and frees the name. You can start again until the deleted topic expires.</p>`,
    label: 'Remove restore',
    async run() {
      await send('DELETE', api(path`/topic-restores/${name}`))
      seen.delete(name)
      return `Removed the restore of ${name}.`
    },
  })
}
