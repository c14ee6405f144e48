<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
  </parent>
  <artifactId>spike-cli</artifactId>
  <name>spike-cli</name>
  <description>The spike command</description>
  <properties>
    <test.forks>2</test.forks>
    <integration.test.jvm.flags>${optimize.cryptography}</integration.test.jvm.flags>
    <skipModuleTests>${skipToolTests}</skipModuleTests>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-client</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-console</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-cli-framework</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-importers</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-cli-admin</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-nexus</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.re2j</groupId><artifactId>re2j</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <!-- Tests run the development Workload API server, which needs the optional dependencies of identity. -->
    <dependency><groupId>io.spiffe</groupId><artifactId>java-spiffe-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.spiffe</groupId><artifactId>grpc-netty-linux</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId></dependency>
  </dependencies>
</project>
