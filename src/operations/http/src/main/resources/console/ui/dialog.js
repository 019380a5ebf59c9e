// Modal dialogs. The browser traps the focus, closes them on Escape, and returns the focus to the opener.

import { messageOf } from '../core/http.js'
import { html, mount, nothing, redraw, redrawNow } from '../core/render.js'
import { refreshAll } from '../core/resource.js'
import { Scope } from '../core/scope.js'
import { fieldsOf, input } from './fields.js'
import { button, notice } from './page.js'
import { toast } from './toasts.js'

/** @typedef {import('./fields.js').Fields} Fields */

/**
 * @typedef {object} Action
 * @property {string} label
 * @property {boolean} [danger]
 * @property {(fields: Fields, scope: Scope) => Promise<string | undefined>} run
 *     returns a message to close the dialog, or nothing to leave it open
 */

/**
 * @typedef {object} Dialog
 * @property {string} title
 * @property {(fields: Partial<Fields>) => unknown} body receives the form's values once the user has edited it
 * @property {Action | (() => Action | undefined)} [action]
 * @property {() => void} [edited]
 * @property {boolean} [wide]
 * @property {boolean} [atTop] keeps the first controls in place while the height changes
 */

/** A step that turns out to be destructive is locked for this time, so that a double click or tap cannot confirm it. */
const LOCK_MS = 700

let lastId = 0

export const closeDialogs = () => document.querySelectorAll('dialog').forEach(element => element.close())

/**
 * @param {Dialog | ((scope: Scope) => Dialog)} definition a function receives the scope that ends with the dialog
 */
export function openDialog(definition) {
  const scope = new Scope()
  const dialog = typeof definition === 'function' ? definition(scope) : definition
  const currentAction = () => (typeof dialog.action === 'function' ? dialog.action() : dialog.action)
  const titleId = `dialog-${++lastId}`
  const element = document.body.appendChild(document.createElement('dialog'))
  /** @type {Fields} */
  let fields = {}
  let failure = ''
  let isBusy = false
  let isLocked = false

  const edited = (/** @type {Event} */ event) => {
    fields = fieldsOf(event)
    dialog.edited?.()
    redraw()
  }

  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault()
    const action = currentAction()
    if (isBusy || isLocked || !action) return
    isBusy = true
    failure = ''
    redraw()
    try {
      const message = await action.run(fieldsOf(event), scope)
      if (message) {
        element.close()
        toast(message)
        refreshAll()
      }
    } catch (error) {
      failure = messageOf(error)
      if (!element.open) toast(failure, 'bad')
    }
    isBusy = false
    const next = currentAction()
    const needsConfirmation = Boolean(next?.danger && !action.danger)
    if (needsConfirmation) lock()
    redrawNow()
    // The last step removes the button that had the focus, and a repeated Enter must not confirm a destructive step.
    if (element.open && (!next || needsConfirmation)) element.querySelector('footer')?.querySelector('button')?.focus()
  }

  function lock() {
    isLocked = true
    setTimeout(() => {
      isLocked = false
      redraw()
    }, LOCK_MS)
  }

  const unmount = mount(element, () => {
    const action = currentAction()
    return html`
      <form @submit=${submit} @input=${edited} @keydown=${submitOnControlEnter}>
        <h2 id=${titleId}>${dialog.title}</h2>
        <div class="stack">${dialog.body(fields)}</div>
        ${failure ? notice('bad', failure) : nothing}
        <footer>
          ${button(action ? 'Cancel' : 'Close', () => element.close())}
          ${action
            ? html`<button class="primary ${action.danger ? 'danger' : ''}" aria-disabled=${isBusy || isLocked} @click=${ignoreSecondClick}>${action.label}</button>`
            : nothing}
        </footer>
      </form>`
  })
  element.classList.toggle('wide', dialog.wide ?? false)
  element.classList.toggle('at-top', dialog.atTop ?? false)
  element.setAttribute('aria-labelledby', titleId)
  element.addEventListener('close', () => {
    scope.close()
    unmount()
    element.remove()
  })
  element.showModal()
}

/**
 * The second click of a double click lands on whatever button the first one has brought up.
 * @param {MouseEvent} event
 */
function ignoreSecondClick(event) {
  if (event.detail > 1) event.preventDefault()
}

/** @param {KeyboardEvent} event */
function submitOnControlEnter(event) {
  if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
    event.preventDefault()
    const form = /** @type {HTMLFormElement} */ (event.currentTarget)
    if (!event.repeat) form.requestSubmit()
  }
}

/**
 * Reports an outcome that needs more attention than a toast gets.
 * @param {string} title
 * @param {unknown} content
 */
export const showWarning = (title, content) => openDialog({ title, body: () => notice('warning', content) })

/**
 * Asks before a destructive action. The focus starts on Cancel, or on the field for the name.
 * @param {object} question
 * @param {string} question.title
 * @param {unknown} question.consequence
 * @param {(scope: Scope) => import('../core/render.js').View} [question.details] loads more about the consequence
 * @param {string} question.label
 * @param {string} [question.name] the name that the user must type
 * @param {Action['run']} question.run
 */
export function confirmAction({ title, consequence, details, label, name, run }) {
  openDialog(scope => {
    const detailsView = details?.(scope)
    return {
      title,
      body: () => html`${consequence}${detailsView?.()}${name ? input('Type the name to confirm', 'confirmation', { required: true }) : nothing}`,
      action: {
        label,
        danger: true,
        run(fields) {
          if (name && fields.confirmation !== name) throw new Error(`The name does not match. Type ${name} to confirm.`)
          return run(fields, scope)
        },
      },
    }
  })
}
