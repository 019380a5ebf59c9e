// The console's address. Path and query are in the URL's fragment, so the node serves a single page.

/** @typedef {Record<string, string | number | boolean | null | undefined>} Parameters */

/**
 * Builds a path, and encodes each inserted value as one segment.
 * @param {TemplateStringsArray} parts
 * @param {...(string | number)} values
 */
export const path = (parts, ...values) => String.raw(parts, ...values.map(encodeURIComponent))

/**
 * Appends the parameters that have a value.
 * @param {string} base
 * @param {Parameters} parameters
 */
export function withQuery(base, parameters) {
  const present = Object.entries(parameters).filter(([, value]) => (value ?? '') !== '' && value !== false)
  const query = new URLSearchParams(present.map(([name, value]) => [name, String(value)])).toString()
  return query ? `${base}?${query}` : base
}

const currentPath = () => location.hash.slice(1).split('?')[0] || '/'

/** Returns the decoded segments of the path. A segment with a malformed escape is taken literally. */
export const segments = () =>
  currentPath().split('/').slice(1).map(segment => new URLSearchParams(`=${segment.replace(/[+&]/g, encodeURIComponent)}`).get('') ?? '')

/** @returns {Record<string, string | undefined>} */
export const currentQuery = () => Object.fromEntries(new URLSearchParams(location.hash.match(/\?.*/)?.[0]))

/** @param {string} target a link such as "#/topics" */
export function navigate(target) {
  location.hash = target
}

/**
 * Changes parameters of the current page.
 * @param {Parameters} changes
 * @param {{ replace?: boolean }} [options] replace adds no entry to the browser's history
 */
export function changeQuery(changes, { replace = false } = {}) {
  const target = withQuery(`#${currentPath()}`, { ...currentQuery(), ...changes })
  if (replace) {
    location.replace(target)
  } else {
    navigate(target)
  }
}

/** Links to the pages of named things. */
export const linkTo = {
  topic: (/** @type {string} */ name, tab = 'records') => path`#/topics/${name}/${tab}`,
  record: (/** @type {string} */ topic, /** @type {number} */ partition, /** @type {string} */ offset, uncommitted = false) =>
    withQuery(path`#/topics/${topic}/records`, { start: 'offset', offset, partitions: partition, uncommitted, only: true }),
  group: (/** @type {string} */ id, tab = 'offsets') => path`#/groups/${id}/${tab}`,
  client: (/** @type {string} */ id) => path`#/clients/${id}`,
  outbox: (/** @type {string} */ name, tab = 'backlog') => path`#/outboxes/${name}/${tab}`,
  link: (/** @type {string} */ name, tab = 'topics') => path`#/links/${name}/${tab}`,
  subject: (/** @type {string} */ name) => path`#/schemas/${name}`,
}
