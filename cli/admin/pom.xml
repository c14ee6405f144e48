<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-cli-admin</artifactId>
  <name>spike-cli-admin</name>
  <description>The commands that need server libraries: setup, bootstrap, backup files and key shards</description>
  <properties>
    <skipModuleTests>${skipToolTests}</skipModuleTests>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-cli-framework</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-keeper</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-backup</artifactId></dependency>
  </dependencies>
</project>
