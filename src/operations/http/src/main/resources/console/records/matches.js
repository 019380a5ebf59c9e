// Finds the text of a search in a record's content, so that a cell can show the match.

import { currentQuery } from '../core/location.js'

const MAX_REGEX_CHARACTERS = 2000

/** @typedef {(text: string) => [number, number] | undefined} Finder returns the start and the end of the first match */

/** @param {string} text */
const literal = text => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')

/**
 * Resolves JSON's escapes of visible characters beyond ASCII, which some serializers write. The result is the same JSON.
 * @param {string} json
 */
export const readable = json =>
  json.replace(/\\(?:u(d[89ab]..)\\u(d[c-f]..)|u(....)|.)/gi, (escape, high, low, single) => {
    const units = [high, low, single].filter(unit => /^[\da-f]{4}$/i.test(unit ?? ''))
    const character = String.fromCharCode(...units.map(unit => parseInt(unit, 16)))
    return /^[\p{L}\p{M}\p{N}\p{P}\p{S}]$/u.test(character) && character > '\x7f' ? character : escape
  })

/**
 * Returns the finders for the address's search, the preferred one first.
 * @param {'key' | 'value' | 'headers'} part
 * @returns {Finder[]}
 */
export function findersOf(part) {
  const { q, in: place, regex, caseSensitive, where } = currentQuery()
  const flags = caseSensitive ? 'u' : 'iu'
  return [
    ...(q && (!place || place === part) ? (regex ? regexFinder(q, flags) : [finder(literal(q.normalize()), flags)]) : []),
    ...(where && part === 'value' ? where.split(/&&|\|\||\s(?:and|or)\s/i).flatMap(fieldFinders) : []),
  ]
}

/**
 * @param {string} source
 * @param {string} flags
 * @param {number} [most] the characters to search
 * @returns {Finder}
 */
function finder(source, flags, most = Infinity) {
  const pattern = new RegExp(source, flags)
  return text => {
    const match = pattern.exec(text.slice(0, most))
    return match?.[0] ? [match.index, match.index + match[0].length] : undefined
  }
}

/**
 * A browser's expressions backtrack, unlike the node's. One with groups or several repetitions could freeze the page, so its
 * matches are not marked.
 * @param {string} source
 * @param {string} flags
 */
function regexFinder(source, flags) {
  const operators = source.replace(/\\./g, '')
  if (operators.includes('(') || (operators.match(/[*+?{]/g)?.length ?? 0) > 1) return []
  try {
    return [finder(source, flags, MAX_REGEX_CHARACTERS)]
  } catch {
    // RE2 has syntax that JavaScript lacks. The node reports an invalid expression.
    return []
  }
}

/**
 * Finds the field by the last name of its path, if possible with the condition's value.
 * @param {string} condition
 */
function fieldFinders(condition) {
  const [, path = '', value = ''] = condition.replaceAll('"', '').match(/^([^=!<>~:]*)[=!<>~:]*(.*)/) ?? []
  const name = `"${literal(path.trim().split('.').at(-1) ?? '')}"\\s*:\\s*`
  return [finder(`${name}"?${literal(value.trim())}(?:"|(?=[\\s,}]))`, 'u'), finder(`${name}(?:"[^"]*"|[^\\s,{}[\\]]*)`, 'u')]
}

/**
 * @param {string} text
 * @param {Finder[]} finders
 */
export const firstMatch = (text, finders) => finders.map(find => find(text)).find(Boolean)
