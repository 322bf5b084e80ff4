<solr>
  <int name="maxBooleanClauses">${solr.max.booleanClauses:1024}</int>
  <solrcloud>
    <str name="host">127.0.0.1</str>
    <int name="hostPort">${port}</int>
    <str name="hostContext">solr</str>
    <int name="zkClientTimeout">15000</int>
    <bool name="distributedClusterStateUpdates">${distributedClusterStateUpdates:false}</bool>
  </solrcloud>
</solr>
