<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-nexus-cluster</artifactId>
  <name>spike-nexus-cluster</name>
  <description>Settings, status, membership, upgrades, erasure and scheduled backups</description>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-nexus-secrets</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-backup</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-console</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-keeper</artifactId></dependency>
  </dependencies>
</project>
