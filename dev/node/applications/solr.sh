#!/usr/bin/env bash
# Runs a SolrCloud node with the variables that the official image reads: ZK_HOST, SOLR_HOST and SOLR_OPTS.
set -eu
read -rd '' -a options <<<"${SOLR_OPTS:-}" || true
mkdir -p /var/solr/data
[[ -e /var/solr/data/solr.xml ]] || cp /opt/solr/solr.xml /var/solr/data/ # Solr's operator provides its own
exec java -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '/opt/solr:/opt/solr/libs/*' -Dsolr.install.dir=/opt/solr \
  -Dsolr.solr.home=/var/solr/data -Dsolr.http1=true -Dorg.apache.logging.log4j.level=WARN "-DzkHost=$ZK_HOST" "-Dhost=$SOLR_HOST" \
  "${options[@]}" SolrServer
