<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.quorate.test</groupId>
  <artifactId>hdfs-lib</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <!-- The NameNode, the DataNode and the failover controller (ZKFC). -->
  <dependencies>
    <!-- Maven would choose Avro's older version, with which the NameNode does not start. -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>2.12.7</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-common</artifactId><version>3.4.1</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-hdfs</artifactId><version>3.4.1</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-hdfs-client</artifactId><version>3.4.1</version></dependency>
  </dependencies>
</project>
