<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-nexus-secrets</artifactId>
  <name>spike-nexus-secrets</name>
  <description>Secrets, watches, mounts, encryption as a service, and tenant moves</description>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-audit</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-identity</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId><scope>runtime</scope></dependency>
  </dependencies>
</project>
