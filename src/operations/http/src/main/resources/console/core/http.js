// Requests to the node that served the console.

import { withQuery } from './location.js'

const READ_TIMEOUT_MS = 20_000

/** A failed request. The status is 0 if the node did not respond. */
export class Problem extends Error {
  /**
   * @param {number} status
   * @param {string} detail
   * @param {Partial<Api<'Problem'>>} [body]
   */
  constructor(status, detail, body = {}) {
    super(detail)
    this.status = status
    this.body = body
  }

  /** Whether the same request can succeed later. */
  get isTemporary() {
    return this.status === 0 || this.status === 429 || this.status >= 500
  }
}

/** @param {unknown} error */
export const messageOf = error => (error instanceof Error ? error.message : String(error))

export const noResponse = () => new Problem(0, 'The node does not respond. Check that it runs, or open the console of another node.')

/** Dispatches "unauthorized" when a response has the status 401. */
export const httpEvents = new EventTarget()

/**
 * Returns the URL of a route of the HTTP API.
 * @param {string} route
 * @param {import('./location.js').Parameters} [parameters]
 */
export const api = (route, parameters = {}) => withQuery(`api/v1${route}`, parameters)

/**
 * Returns the URL of a route of the schema registry.
 * @param {string} route
 * @param {import('./location.js').Parameters} [parameters]
 */
export const registry = (route, parameters = {}) => withQuery(`registry${route}`, parameters)

/**
 * Returns a successful response, or throws a Problem.
 * @param {string} url
 * @param {RequestInit} options
 */
export async function open(url, options) {
  const response = await fetch(url, { cache: 'no-store', ...options }).catch(() => Promise.reject(noResponse()))
  if (response.ok) return response
  if (response.status === 401) httpEvents.dispatchEvent(new Event('unauthorized'))
  // The API describes an error in "detail", and the registry in "message". A proxy may send no JSON at all.
  const body = response.headers.get('Content-Type')?.includes('json') ? await readJson(response) : {}
  throw new Problem(response.status, body.detail ?? body.message ?? `The request failed with HTTP status ${response.status}.`, body)
}

/**
 * @param {Response} response
 * @returns {Promise<any>}
 */
async function readJson(response) {
  const text = await response.text().catch(() => Promise.reject(noResponse()))
  return text ? JSON.parse(text) : {}
}

/**
 * @param {string} url
 * @param {AbortSignal} [signal]
 */
export async function get(url, signal) {
  const signals = [AbortSignal.timeout(READ_TIMEOUT_MS), ...(signal ? [signal] : [])]
  return readJson(await open(url, { signal: AbortSignal.any(signals) }))
}

/**
 * @param {'POST' | 'PUT' | 'PATCH' | 'DELETE'} method
 * @param {string} url
 * @param {object} [body]
 */
export async function send(method, url, body) {
  const content = body ? { headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) } : {}
  try {
    return await readJson(await open(url, { method, ...content }))
  } catch (error) {
    throw error instanceof Problem && error.status === 0 ? new Problem(0, `${error.message} The request may have taken effect.`) : error
  }
}
