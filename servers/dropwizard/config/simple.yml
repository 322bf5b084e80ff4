server:
  type: simple
  maxThreads: 40
  enableVirtualThreads: yes
  connector:
    type: https
    bindHost: 127.0.0.1
    port: 0
    keyStorePath: PLANTED-keys.p12
    keyStoreType: PKCS12
    keyStorePassword: changeit
