// The modules that Quarkus' Dev UI provides to the card.

declare module 'jsonrpc' {
  type Method = (params: object) => Promise<{ result: { value?: any; error?: string | null } }>
  export const JsonRpc: new (namespace: string, logTraffic: boolean) => Record<string, Method>
}

declare module 'qwc-hot-reload-element' {
  export { LitElement as QwcHotReloadElement } from 'lit'
}

declare module 'build-time-data' {
  export const payloadTypes: Record<string, string[] | undefined>
}
