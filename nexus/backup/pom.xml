<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-backup</artifactId>
  <name>spike-backup</name>
  <description>Backup targets, chains of increments and offline restore, for the server and the CLI</description>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-store</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-server-runtime</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-keeper</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-raft</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId></dependency>
    <!-- Exchanges a web identity token (IRSA) for temporary credentials. -->
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpg-jdk18on</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId></dependency>
  </dependencies>
</project>
