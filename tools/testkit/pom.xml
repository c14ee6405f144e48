<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-testkit</artifactId>
  <name>spike-testkit</name>
  <description>Cluster fixtures for the tests of the other modules; not part of the distribution</description>

  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-client</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId></dependency>
    <!-- For JwtSigner. The modules that use it have this library. -->
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <!-- Test code, which other modules use as a library. -->
    <sourceDirectory>src/fixtures/java</sourceDirectory>
  </build>

</project>
