<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-client</artifactId>
  <name>spike-client</name>
  <description>The Java SDK: leader-aware routing, retries with request ids</description>
  <properties>
    <!-- Applications use this library on Java 21, and scripts/java21.sh runs its tests there. -->
    <maven.compiler.release>21</maven.compiler.release>
    <test.forks>2</test.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-api</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-identity</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><optional>true</optional></dependency>
    <!-- Tests use a real server and the development Workload API, whose libraries are optional in identity. -->
    <dependency><groupId>io.spiffe</groupId><artifactId>grpc-netty-linux</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
