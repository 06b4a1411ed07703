<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.quorate.test</groupId>
  <artifactId>storm-lib</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <!-- Nimbus, the Supervisor and the worker. -->
  <dependencies>
    <dependency><groupId>org.apache.storm</groupId><artifactId>storm-server</artifactId><version>2.8.3</version></dependency>
  </dependencies>
</project>
