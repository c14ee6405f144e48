<?xml version="1.0" encoding="UTF-8"?>
<!-- Example program for SPIKE's Java client; not part of SPIKE's build. Set -Dspike.repository to the client's Maven repository. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.example</groupId>
  <artifactId>shop</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>21</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <spike.version>0.5.0</spike.version>
  </properties>

  <repositories>
    <repository>
      <id>spike</id>
      <url>file://${spike.repository}</url>
    </repository>
  </repositories>

  <dependencies>
    <dependency>
      <groupId>io.spike</groupId>
      <artifactId>spike-client</artifactId>
      <version>${spike.version}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>
