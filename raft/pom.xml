<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>spike-raft</artifactId>
  <name>spike-raft</name>
  <description>Replication on Apache Ratis: batching, reads, snapshots, membership, TLS</description>
  <properties>
    <test.forks>2</test.forks>
    <integration.test.gc>G1</integration.test.gc>
    <integration.test.jvm.flags>${optimize.cryptography}</integration.test.jvm.flags>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-store</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-identity</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <!-- The development authority signs with it. -->
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId></dependency>
  </dependencies>

</project>
