<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.spike</groupId>
    <artifactId>spike</artifactId>
    <version>0.5.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>spike-bench</artifactId>
  <name>spike-bench</name>
  <description>Benchmarks over mTLS HTTP from another process</description>
  <properties>
    <test.forks>2</test.forks>
    <skipModuleTests>${skipToolTests}</skipModuleTests>
  </properties>
  <dependencies>
    <dependency><groupId>io.spike</groupId><artifactId>spike-client</artifactId></dependency>
    <!-- Finds and controls a development cluster. -->
    <dependency><groupId>io.spike</groupId><artifactId>spike-dev</artifactId></dependency>
    <!-- The store and the compactor, for the benchmarks that need no cluster. -->
    <dependency><groupId>io.spike</groupId><artifactId>spike-nexus</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- The MinIO server of `bench.sh restore`, and the identity provider of `bench.sh scale`. -->
    <dependency><groupId>io.spike</groupId><artifactId>spike-testkit</artifactId><scope>compile</scope></dependency>
  </dependencies>

  <!-- What `bench.sh` needs beyond the distribution; scripts/bench.sh puts it behind the distribution's jars. -->
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>remove-old-jars</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets><fileset><directory>${project.build.directory}/dist</directory></fileset></filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><outputDirectory>${project.build.directory}/dist/lib</outputDirectory></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <id>flags</id>
            <phase>package</phase>
            <goals><goal>copy-resources</goal></goals>
            <configuration>
              <outputDirectory>${project.build.directory}/dist</outputDirectory>
              <resources><resource><directory>src/main/dist</directory></resource></resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>jars</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeArtifactIds>HdrHistogram,spike-testkit</includeArtifactIds>
              <outputDirectory>${project.build.directory}/dist/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

</project>
