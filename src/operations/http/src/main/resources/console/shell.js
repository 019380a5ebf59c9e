// The frame around the pages: navigation, the user and the theme.

import { messageOf } from './core/http.js'
import { html, nothing } from './core/render.js'
import { logOut, session } from './core/session.js'
import { currentTheme, setTheme } from './core/theme.js'
import { chooseLandingPage } from './landing.js'
import { createPage, currentRoute, pageKey, ROUTES } from './routes.js'
import { brand } from './ui/brand.js'
import { icon } from './ui/icons.js'
import { badge, button } from './ui/page.js'
import { toast, toasts } from './ui/toasts.js'

const THEMES = { system: 'System', light: 'Light', dark: 'Dark' }

/** Moves the focus to the page's heading, or into the login form. */
export const focusPage = () => /** @type {HTMLElement | null} */ (document.querySelector('h1[tabindex], .login input'))?.focus()

/** @param {import('./core/scope.js').Scope} scope */
export function shell(scope) {
  const page = scope.switching(pageKey, createPage)
  chooseLandingPage(scope.signal)
  return () => html`
    <div class="shell">
      ${button('Skip to content', focusPage, { kind: 'skip' })}
      <aside class="sidebar">
        ${brand()}
        <nav aria-label="Main">${ROUTES.map(menuLink)}</nav>
        <div class="account">${themeChoice()}${account()}</div>
      </aside>
      <main>${page()}</main>
    </div>
    ${toasts()}`
}

/** @param {import('./routes.js').Route} route */
function menuLink(route) {
  if (!route.menu) return nothing
  const current = currentRoute()
  const isCurrent = route.segment === (current && !current.menu ? (current.parent ?? ROUTES[0].segment) : current?.segment)
  return html`<a href="#/${route.segment}" aria-current=${isCurrent ? 'page' : nothing}>${icon(route.menu[1])}${route.menu[0]}</a>`
}

const themeChoice = () => html`
  <label class="muted">
    Theme
    <select class="small" @change=${(/** @type {Event} */ event) => setTheme(/** @type {HTMLSelectElement} */ (event.target).value)}>
      ${Object.entries(THEMES).map(([theme, label]) => html`<option value=${theme} ?selected=${theme === currentTheme()}>${label}</option>`)}
    </select>
  </label>`

function account() {
  if (!session.value?.secured) return html`<div class="muted">Security ${badge('Off', 'warning')}</div>`
  const leave = () => logOut().catch(error => toast(messageOf(error), 'bad'))
  return html`<div><strong>${session.value.user?.replace(/^User:/, '')}</strong>${button('Log out', leave, { kind: 'small' })}</div>`
}
