// Draws the diagrams of a page. Mermaid is large, so only a page with a diagram loads it.

const diagrams = document.querySelectorAll('code.language-mermaid')

if (diagrams.length > 0 && document.currentScript instanceof HTMLScriptElement) {
  const script = document.createElement('script')
  script.src = new URL('mermaid.min.js', document.currentScript.src).href
  script.addEventListener('load', () => {
    const { mermaid } = /** @type {Window & { mermaid?: { run(options: { nodes: NodeList }): Promise<void> } }} */ (window)
    mermaid?.run({ nodes: diagrams })
  })
  document.head.append(script)
}
