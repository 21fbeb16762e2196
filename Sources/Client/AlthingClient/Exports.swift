// `NodeTransport` and `ProxyExemption` are part of this library's API.
@_exported import AlthingHTTP
