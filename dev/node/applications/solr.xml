<solr>
  <solrcloud>
    <str name="host">${host}</str>
    <int name="hostPort">8983</int>
    <str name="hostContext">solr</str>
  </solrcloud>
</solr>
