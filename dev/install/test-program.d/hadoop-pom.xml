<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.quorate.test</groupId>
  <artifactId>hadoop-lib</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <!-- HBase's and Hadoop's ZooKeeper client classes, with the ZooKeeper client that HBase depends on. -->
  <dependencies>
    <dependency><groupId>org.apache.hbase</groupId><artifactId>hbase-zookeeper</artifactId><version>2.6.3</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-common</artifactId><version>3.4.1</version></dependency>
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-auth</artifactId><version>3.4.1</version></dependency>
  </dependencies>
</project>
