cluster_name: PLANTED cluster
num_tokens: 4
auto_bootstrap: false
partitioner: org.apache.cassandra.dht.${partitioner}Partitioner
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{seeds: 127.0.0.1}]
listen_address: ${address}
rpc_address: ${address}
native_transport_port: ${clients}
storage_port: ${nodes}
endpoint_snitch: SimpleSnitch
phi_convict_threshold: 5
commitlog_sync: periodic
commitlog_sync_period: 10000ms
auto_snapshot: false
${settings}
