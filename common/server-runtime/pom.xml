<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-server-runtime</artifactId>
  <name>spike-server-runtime</name>
  <description>Settings, logging, startup and shutdown of a server process</description>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-api</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-identity</artifactId></dependency>
    <dependency><groupId>io.spike</groupId><artifactId>spike-store</artifactId></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
  </dependencies>

</project>
