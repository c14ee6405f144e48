<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-identity</artifactId>
  <name>spike-identity</name>
  <description>SPIFFE: SVID source, trust bundles, roles, mTLS contexts; the development Workload API server</description>
  <properties>
    <!-- Applications use this library on Java 21. -->
    <maven.compiler.release>21</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <test.forks>2</test.forks>
  </properties>
  <dependencies>
    <!-- Only for Backoff and Platform, as ArchitectureTest checks. -->
    <dependency><groupId>io.spike</groupId><artifactId>spike-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-core</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.spiffe</groupId><artifactId>grpc-netty-linux</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-protobuf</artifactId><optional>true</optional></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><optional>true</optional></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><optional>true</optional></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
  </dependencies>

</project>
