// Settings that are typed with a unit, such as "3d" or "1 GiB".

/** @type {{ name: RegExp, examples: string, factors: Record<string, number> }[]} */
const KINDS = [
  { name: /\.ms$/, examples: '90s, 12h or 3d', factors: { ms: 1, s: 1000, m: 60_000, min: 60_000, h: 3_600_000, d: 86_400_000, w: 604_800_000 } },
  {
    name: /\.bytes$/,
    examples: '500MB or 1GiB',
    factors: { b: 1, kb: 2 ** 10, mb: 2 ** 20, gb: 2 ** 30, tb: 2 ** 40, kib: 2 ** 10, mib: 2 ** 20, gib: 2 ** 30, tib: 2 ** 40 },
  },
]

/** @param {string} setting */
export const unitExamples = setting => KINDS.find(kind => kind.name.test(setting))?.examples

/**
 * Returns a duration in milliseconds or a size in bytes. Any other value stays as it is.
 * @param {string} setting
 * @param {string} value
 */
export function withoutUnit(setting, value) {
  const kind = KINDS.find(each => each.name.test(setting))
  const [, amount, unit] = value.trim().match(/^(\d+(?:\.\d+)?) ?([a-z]+)$/i) ?? []
  if (!kind || !unit) return value
  // "1M" could mean a month, and a minute would delete its records.
  const result = unit === 'M' ? NaN : Math.round(Number(amount) * kind.factors[unit.toLowerCase()])
  if (!Number.isSafeInteger(result)) throw new Error(`${setting} is "${value}". Write a number, or a value such as ${kind.examples}.`)
  return String(result)
}
