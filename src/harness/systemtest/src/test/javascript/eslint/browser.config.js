'use strict'

// ESLint's rules for browser code.

const js = require('@eslint/js')

const message = 'Record content must never be parsed as markup. Use a text binding.'

module.exports = [
  js.configs.recommended,
  {
    languageOptions: { sourceType: 'module' },
    rules: {
      // The type checker knows the browser's globals.
      'no-undef': 'off',
      eqeqeq: 'error',
      'prefer-const': 'error',
      'no-eval': 'error',
      'no-restricted-imports': ['error', { patterns: [{ regex: 'unsafe-|static-html', message }] }],
      'no-restricted-syntax': [
        'error',
        { selector: 'Identifier[name=/^(innerHTML|outerHTML|insertAdjacentHTML|setHTMLUnsafe)$/]', message },
        { selector: 'TemplateElement[value.raw=/innerHTML|outerHTML|srcdoc/]', message },
      ],
    },
  },
]
