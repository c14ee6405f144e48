<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>spike-keeper</artifactId>
  <name>spike-keeper</name>
  <description>Shards: Shamir, the keeper server, the keeper client, unseal</description>
  <properties>
    <test.forks>2</test.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-api</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-identity</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-store</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-server-runtime</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>kms</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <!-- Exchanges a web identity token (IRSA) for temporary credentials. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId></dependency>
    <!-- What the development Workload API and authority need. -->
    <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
