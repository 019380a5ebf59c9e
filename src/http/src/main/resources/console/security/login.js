// The login form.

import { messageOf } from '../core/http.js'
import { html, nothing, redraw } from '../core/render.js'
import { logIn } from '../core/session.js'
import { brand } from '../ui/brand.js'
import { fieldsOf, input } from '../ui/fields.js'
import { notice } from '../ui/page.js'

const PLAIN_HTTP = 'This page does not use HTTPS, so your password travels unencrypted.'

export function loginPage() {
  let failure = ''
  let isBusy = false

  async function submit(/** @type {Event} */ event) {
    event.preventDefault()
    if (isBusy) return
    const { username, password } = fieldsOf(event)
    isBusy = true
    failure = ''
    redraw()
    await logIn(username, password).catch(error => (failure = messageOf(error)))
    isBusy = false
    redraw()
  }

  return () => html`
    <main class="login">
      ${brand()}
      <form class="card stack" @submit=${submit}>
        <h1>Log in</h1>
        ${location.protocol === 'http:' ? notice('warning', PLAIN_HTTP) : nothing}
        ${input('Username', 'username', { required: true, autocomplete: 'username' })}
        ${input('Password', 'password', { required: true, type: 'password', autocomplete: 'current-password' })}
        ${failure ? notice('bad', failure) : nothing}
        <button class="primary" aria-disabled=${isBusy}>Log in</button>
        <small class="muted">Use the password of your Kafka user.</small>
      </form>
    </main>`
}
