<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.quorate.cluster</groupId>
  <artifactId>solr-lib</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <!-- The jars of a Solr node, and the servlet container that runs it. -->
  <dependencies>
    <dependency><groupId>org.apache.solr</groupId><artifactId>solr-core</artifactId><version>${application.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-servlet</artifactId><version>10.0.26</version></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>10.0.26</version></dependency>
  </dependencies>
</project>
