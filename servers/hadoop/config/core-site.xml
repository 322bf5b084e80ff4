<configuration>
  <property><name>fs.defaultFS</name><value>hdfs://localhost:${port}</value></property>
  ${settings}
</configuration>
