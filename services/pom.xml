<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0-SNAPSHOT</version>
  </parent>
  <artifactId>spike-services</artifactId>
  <name>spike-services</name>
  <description>The server's authorization, services and periodic tasks</description>
  <properties>
    <test.forks>2</test.forks>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-store</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-server</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-keeper</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-raft</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-console</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-backup</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>nimbus-jose-jwt</artifactId></dependency>
    <dependency><groupId>com.nimbusds</groupId><artifactId>oauth2-oidc-sdk</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId></dependency>
  </dependencies>
</project>
